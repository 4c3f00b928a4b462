//! Checks that data stored by released builds opens and keeps working with this build.
//!
//! `tests/released/COMMIT/` holds what that commit's binary wrote: `serve`'s data directory, a full and an
//! incremental backup, an extract, and the roles' topic and database. To add a release, generate its folder
//! as follows and commit it:
//!
//! ```text
//! USHER_RELEASED=COMMIT=path/to/usher compose/stack run -- cargo test --test journeys released::
//! ```

mod every_command;
mod format_3;
mod format_4;
mod hall_records;
mod retries;
mod staff;
mod till;
mod venues;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, Wait, binary, succeeds};
use uuid::Uuid;

use crate::support::roles::PARTITIONS;
use crate::support::servers::Deployment;
use crate::support::shop::WebhookReceiver;
use crate::support::{machine, raw_topic};

/// The shop's public key. It signed the claim below, which is valid until 2100.
const SHOP_JWKS: &str = r#"{"keys":[{"kty":"OKP","crv":"Ed25519","kid":"a","alg":"EdDSA","x":"iojj3XQJ8ZX9UtstPLpdcspnCb8dlBIb83SIAbQPb1w"}]}"#;
pub(crate) const CLAIM_OF_ANN: &str = "eyJhbGciOiJFZERTQSIsInR5cCI6IkpXVCIsImtpZCI6ImEifQ.eyJpc3MiOiJzaG9wIiwiYXVkIjoiY2xhaW1zIiwic3ViIjoiYW5uIiwiZXhwIjo0MTAyNDQ0ODAwfQ.TQcNPejTBwxxdSMgUBDoQRSwmc7S8CQZx-50JylhlgEDYSB40_OKclUc1L0hP5DF7twhUIGF2rwChI_ZxP2YBQ";
/// The backup files of a release. Restored in this order, they give the same log as its data directory.
pub(crate) const BACKUP_FILES: [&str; 2] = ["full.usher", "incremental.usher"];
/// The roles' database, as gzipped SQL.
const DATABASE_DUMP: &str = "database.sql.gz";
/// The timeout for the draw and for pending webhook deliveries.
const TIMEOUT: Duration = Duration::from_secs(60);

/// The old build's responses and its pending work.
#[derive(Serialize, Deserialize)]
pub(crate) struct RecordedState {
    /// Query responses, by path below `/v1/openings/`.
    answers: Vec<(String, Value)>,
    /// The ticket of Ann, who joined with an entry claim.
    ann: String,
    lobby: Vec<String>,
    /// Undelivered webhooks, as (type, subject).
    waiting: Vec<(String, String)>,
    /// The recorded staff scenario; `None` for releases with event format 1.
    staff: Option<staff::RecordedStaff>,
    /// The recorded scenario of event format 3; `None` for earlier releases.
    format_3: Option<format_3::RecordedFormat3>,
    /// The recorded scenario of event format 4; `None` for earlier releases.
    format_4: Option<format_4::RecordedFormat4>,
    /// `None` for releases before 0.7.0.
    halls: Option<hall_records::RecordedHalls>,
    /// `None` for releases before 0.9.0.
    venues: Option<venues::RecordedVenues>,
    /// Empty for releases before 0.9.0.
    #[serde(default)]
    commands: Vec<retries::RecordedCommands>,
}

impl RecordedState {
    /// Runs every scenario on the release `binary`. `halfway` runs during the first.
    async fn record(at: impl Fn(&str) -> ApiClient, binary: &str, halfway: impl FnOnce()) -> Self {
        let staff = Some(staff::record_scenario(&at(staff::OPENING_ID), halfway).await);
        let format_3 = Some(format_3::record_scenario(&at(format_3::OPENING_ID)).await);
        let format_4 = Some(format_4::record_scenario(&at(format_4::OPENING_ID)).await);
        let halls = Some(hall_records::record_scenario(&at(hall_records::OPENING_ID), binary).await);
        let (venues, venue_commands) = venues::record_scenario(&at(venues::OPENING_ID)).await;
        let mut commands = Vec::from(every_command::record_scenario(&at).await);
        commands.push(venue_commands);

        Self { staff, format_3, format_4, halls, venues: Some(venues), commands, ..record_scenario(at).await }
    }

    /// Checks every scenario that the release has recorded, and then audits `log`.
    async fn assert_still_valid(
        &self,
        at: impl Fn(&str) -> ApiClient,
        shop: &WebhookReceiver,
        log: &str,
        settings: &[(String, String)],
    ) {
        assert_scenario_continues(self, &at, shop).await;
        for sent in &self.commands {
            sent.assert_retries_change_nothing(&at(&sent.opening), log, settings).await;
        }

        if let Some(issued) = &self.staff {
            issued.assert_still_valid(&at(staff::OPENING_ID), log, settings).await;
        }
        if let Some(issued) = &self.format_3 {
            issued.assert_still_valid(&at(format_3::OPENING_ID)).await;
        }
        if let Some(issued) = &self.format_4 {
            issued.assert_still_valid(&at(format_4::OPENING_ID)).await;
        }
        if let Some(stated) = &self.halls {
            stated.assert_still_valid(&at(hall_records::OPENING_ID)).await;
        }
        if let Some(issued) = &self.venues {
            issued.assert_still_valid(&at(venues::OPENING_ID)).await;
        }

        till::assert_matches_log(self, at, log, settings).await;
        succeeds(&["audit", "check", "--log", log], settings).await;
    }
}

pub(crate) fn released_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released")
}

/// The folder and binary of the release to record, if `USHER_RELEASED` is set.
fn release_to_record() -> Option<(PathBuf, String)> {
    let recorded = std::env::var("USHER_RELEASED").ok()?;
    let (commit, binary) = recorded.split_once('=').expect("USHER_RELEASED must be COMMIT=path/to/usher");
    fs::create_dir_all(released_dir().join(commit)).unwrap();
    Some((released_dir().join(commit), binary.to_owned()))
}

/// The folders of all released commits.
fn release_folders() -> Vec<PathBuf> {
    let folders: Vec<_> = fs::read_dir(released_dir()).unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(!folders.is_empty());
    folders
}

fn run_program(program: &str, arguments: &[&str]) {
    let output = Command::new(program)
        .args(arguments)
        .env_remove("USHER_RELEASED")
        .output()
        .unwrap_or_else(|error| panic!("cannot run {program}: {error}"));
    assert!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr));
}

pub(crate) fn claim_issuer_setting(dir: &Path) -> (String, String) {
    let jwks = dir.join("jwks.json");
    fs::write(&jwks, SHOP_JWKS).unwrap();
    let issuer = format!(r#"[{{issuer = "shop", audience = "claims", jwks = "{}"}}]"#, jwks.display());
    ("USHER_CLAIMS__ISSUERS".to_owned(), issuer)
}

/// An opening whose lobby is open until the year 2100.
async fn schedule_far_future(doors: &ApiClient, join: &str) {
    let mut hall = staff::hall(10);
    hall["name"] = json!(format!("Hall of {}", doors.opening));
    let body = json!({
        "title": "For years", "opens_at": "2100-01-01T20:00:00Z", "closes_at": "2100-01-02T20:00:00Z",
        "policy": {"capacity": 10, "join": join, "payment": "none"},
        "plans": {"hall": hall},
        "showings": [{"showing": "evening", "title": "Evening", "starts_at": "2100-02-01T20:00:00Z", "plan": "hall"}],
    });
    let scheduled = doors.command(Method::PUT, "", OPERATOR_KEY, Some(body)).await;
    assert_eq!(scheduled.status, 201, "{scheduled:?}");
}

/// Creates a paid booking, a visitor who joined with a claim, and five visitors in a lobby, and records the
/// responses.
pub(crate) async fn record_scenario(at: impl Fn(&str) -> ApiClient) -> RecordedState {
    let (evening, claims, lobby) = (at("evening"), at("claims"), at("lobby"));
    schedule_far_future(&evening, "anyone").await;
    let (visitor, hold, booking) = (Visitor::new(), Uuid::new_v4(), Uuid::new_v4());
    visitor.join(&evening).await;
    evening.open_now().await;
    visitor.enter(&evening).await;
    visitor.hold(&evening, hold, &["S7", "S8"]).await;
    let booked = visitor.book(&evening, booking, hold).await;
    assert_eq!(booked.status, 201, "{booked:?}");
    schedule_far_future(&claims, "claim").await;
    let ann = Visitor::new();
    let claim = json!({ "claim": CLAIM_OF_ANN });
    let joined = claims.command(Method::PUT, &format!("/tickets/{}", ann.ticket), "", Some(claim)).await;
    assert_eq!(joined.status, 201, "{joined:?}");
    schedule_far_future(&lobby, "anyone").await;
    let five: Vec<Visitor> = (0..5).map(|_| Visitor::new()).collect();
    for visitor in &five {
        visitor.join(&lobby).await;
    }
    let mut answers = Vec::new();
    for path in [
        format!("evening/bookings/{booking}"),
        format!("evening/tickets/{}", visitor.ticket),
        "evening/showings/evening/seats?since=0".to_owned(),
        format!("claims/tickets/{}", ann.ticket),
        "lobby/draw".to_owned(),
    ] {
        let (opening, rest) = path.split_once('/').unwrap();
        let doors = at(opening);
        doors.caught_up(&booked.as_of()).await;
        doors.caught_up(&joined.as_of()).await;
        let answer = doors.query(&format!("/{rest}"), OPERATOR_KEY).await;
        assert_eq!(answer.status, 200, "{path}: {answer:?}");
        answers.push((path, answer.body));
    }
    RecordedState {
        answers,
        staff: None,
        format_3: None,
        format_4: None,
        halls: None,
        venues: None,
        commands: Vec::new(),
        ann: ann.ticket.to_string(),
        lobby: five.iter().map(|visitor| visitor.ticket.to_string()).collect(),
        waiting: vec![
            ("seats.held".to_owned(), format!("holds/{hold}")),
            ("booking.confirmed".to_owned(), format!("bookings/{booking}")),
        ],
    }
}

/// Whether `now` contains everything in `then`, ignoring `as_of`. Extra fields are allowed. A hall's `revision` is
/// ignored too: only clients that wrote hall records needed it, and it went with them in 0.10.0.
fn is_json_subset(then: &Value, now: &Value) -> bool {
    match (then, now) {
        (Value::Object(then), Value::Object(now)) => then.iter().all(|(name, then)| {
            name == "as_of"
                || name == "revision"
                || now.get(name).is_some_and(|now| is_json_subset(then, now))
        }),
        (Value::Array(then), Value::Array(now)) => {
            then.len() == now.len() && then.iter().zip(now).all(|(then, now)| is_json_subset(then, now))
        }
        _ => then == now,
    }
}

/// Asserts that the recorded responses still hold and that work continues: a claim transfers its place, the
/// lobby is drawn with the stored key, and pending webhooks are delivered.
pub(crate) async fn assert_scenario_continues(
    recorded: &RecordedState,
    at: impl Fn(&str) -> ApiClient,
    shop: &WebhookReceiver,
) {
    for (path, then) in &recorded.answers {
        let (opening, rest) = path.split_once('/').unwrap();
        let now = at(opening).query(&format!("/{rest}"), OPERATOR_KEY).await;
        assert!(
            now.status == 200 && is_json_subset(then, &now.body),
            "the response of {path} changed\nrecorded: {then:#}\nactual: {:#}",
            now.body
        );
    }
    let (again, claim) = (Visitor::new(), json!({ "claim": CLAIM_OF_ANN }));
    let path = format!("/tickets/{}", again.ticket);
    let moved = at("claims").command(Method::PUT, &path, "", Some(claim)).await;
    assert_eq!(moved.status, 201, "{moved:?}");
    at("claims").caught_up(&moved.as_of()).await;
    let left = at("claims").query(&format!("/tickets/{}", recorded.ann), "").await;
    assert_eq!(left.body["moved_to"], json!(again.ticket), "{left:?}");
    at("lobby").open_now().await;
    let drawn = async || {
        let mut numbers = Vec::new();
        for ticket in &recorded.lobby {
            numbers
                .extend(at("lobby").query(&format!("/tickets/{ticket}"), "").await.body["number"].as_u64());
        }
        numbers.sort_unstable();
        if numbers == [1, 2, 3, 4, 5] { Ok(()) } else { Err(numbers) }
    };
    Wait::up_to(TIMEOUT).until("the draw", drawn).await;
    shop.assert_receives("evening", &recorded.waiting, TIMEOUT).await;
}

fn write_recorded(folder: &Path, name: &str, recorded: &RecordedState) {
    fs::write(folder.join(name), format!("{}\n", serde_json::to_string_pretty(recorded).unwrap())).unwrap();
}

fn read_recorded(folder: &Path, name: &str) -> RecordedState {
    serde_json::from_str(&fs::read_to_string(folder.join(name)).unwrap()).unwrap()
}

/// Returns the settings with which `usher serve` wrote the fixtures. Files that the settings refer to are
/// created in `scratch`.
fn serve_settings(data: &Path, scratch: &Path, shop: &WebhookReceiver) -> Vec<(String, String)> {
    let settings = [
        ("USHER_DATA__DIR", data.display().to_string()),
        ("USHER_LOG__PARTITIONS", PARTITIONS.to_string()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
    ];
    let mut settings = settings.map(|(name, value)| (name.to_owned(), value)).to_vec();
    settings.extend([shop.receiver_setting(), claim_issuer_setting(scratch), staff::retired_key_setting()]);
    settings
}

/// Runs a released binary to write a data directory and its backups into `folder`.
async fn record_serve_fixtures(folder: &Path, binary: &str) {
    let (shop, dir) = (WebhookReceiver::start().await, tempfile::tempdir().unwrap());
    let data = dir.path().join("data");
    let [full, incremental] = BACKUP_FILES.map(|name| dir.path().join(name).display().to_string());
    let back_up =
        |to: &[&str]| run_program(binary, &[&["log", "copy", "--from", data.to_str().unwrap()], to].concat());
    shop.refuse();
    let mut usher = Process::start_other(binary, &["serve"], &serve_settings(&data, dir.path(), &shop));
    usher.ready().await;
    let at = |opening: &str| ApiClient {
        calls_older_release: true,
        ..ApiClient::new(vec![usher.url()], usher.url(), opening)
    };
    let recorded = RecordedState::record(at, binary, || back_up(&["--to", &full])).await;
    write_recorded(folder, "serve.json", &recorded);
    usher.stop().await;
    let extract = folder.join(format_3::EXTRACT_FILE).display().to_string();
    let log = data.to_str().unwrap();
    run_program(
        binary,
        &[
            "audit",
            "extract",
            "--log",
            log,
            "--opening",
            format_3::OPENING_ID,
            "--to",
            &extract,
            "--include-valid-references",
        ],
    );
    back_up(&["--to", &incremental, "--since", &full]);
    pack_archive(&folder.join("serve.tar.gz"), dir.path(), &["data"]);
    pack_archive(&folder.join("backups.tar.gz"), dir.path(), &BACKUP_FILES);
}

/// Log files are stored compressed, because each is preallocated to 4 MiB.
fn pack_archive(archive: &Path, from: &Path, names: &[&str]) {
    run_program("tar", &[&["-czf", archive.to_str().unwrap(), "-C", from.to_str().unwrap()], names].concat());
}

/// Unpacks `serve.tar.gz` (a directory `data`) or `backups.tar.gz` (the files [`BACKUP_FILES`]).
pub(crate) fn unpack_archive(archive: &Path, into: &Path) {
    run_program("tar", &["-xzf", archive.to_str().unwrap(), "-C", into.to_str().unwrap()]);
}

fn dump_database(url: &str, folder: &Path) {
    let dump = folder.join(DATABASE_DUMP).display().to_string();
    run_program("pg_dump", &["--no-owner", "--inserts", "--compress=9", "--file", &dump, url]);
}

fn restore_database(url: &str, folder: &Path) {
    let dump = folder.join(DATABASE_DUMP).display().to_string();
    let script = r#"gzip --decompress --stdout "$1" | psql --quiet --set ON_ERROR_STOP=1 "$2""#;
    run_program("bash", &["-o", "pipefail", "-c", script, "bash", &dump, url]);
}

/// Unpacks the data directory of the release in `folder` below `into`, and returns its path.
pub(crate) fn unpack_data_directory(folder: &Path, into: &Path) -> PathBuf {
    unpack_archive(&folder.join("serve.tar.gz"), into);
    into.join("data")
}

/// Starts `serve` on `data`, and checks it against `serve.json` of the release in `folder`.
pub(crate) async fn check_released_data_directory(folder: &Path, data: &Path) {
    let (shop, scratch) = (WebhookReceiver::start().await, tempfile::tempdir().unwrap());
    let settings = serve_settings(data, scratch.path(), &shop);
    let usher = Process::start(&["serve"], &settings);
    usher.ready().await;
    let recorded = read_recorded(folder, "serve.json");
    let at = |opening: &str| ApiClient::new(vec![usher.url()], usher.url(), opening);
    recorded.assert_still_valid(at, &shop, data.to_str().unwrap(), &settings).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn data_directories_of_earlier_releases_open_intact_and_keep_working() {
    let _permit = machine::light_permit().await;
    if let Some((folder, binary)) = release_to_record() {
        record_serve_fixtures(&folder, &binary).await;
    }
    for folder in release_folders() {
        let dir = tempfile::tempdir().unwrap();
        check_released_data_directory(&folder, &unpack_data_directory(&folder, dir.path())).await;
        if let Some(issued) = read_recorded(&folder, "serve.json").format_3 {
            issued.check_extract(&folder.join(format_3::EXTRACT_FILE)).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn topics_and_databases_of_earlier_releases_open_intact_and_keep_working() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let deployment = async || {
        let (mut deployment, shop) =
            (Deployment::with_empty_database().await, WebhookReceiver::start().await);
        deployment.environment.extend([
            shop.receiver_setting(),
            claim_issuer_setting(dir.path()),
            staff::retired_key_setting(),
        ]);
        (deployment, shop)
    };
    let start = async |binary: &str, deployment: &Deployment| {
        let mut migrate = Process::start_other(binary, &["migrate"], &deployment.environment);
        assert_eq!(migrate.exited().await, Some(0), "{}", migrate.output());
        let roles = ["command", "projector", "query"]
            .map(|role| Process::start_other(binary, &[role], &deployment.environment));
        for role in &roles {
            role.ready().await;
        }
        roles
    };
    if let Some((folder, binary)) = release_to_record() {
        let (deployment, shop) = deployment().await;
        shop.refuse();
        let mut roles = start(&binary, &deployment).await;
        let at = |opening: &str| ApiClient {
            calls_older_release: true,
            ..ApiClient::new(vec![roles[0].url()], roles[2].url(), opening)
        };
        let recorded = RecordedState::record(at, &binary, || ()).await;
        for role in &mut roles {
            role.stop().await;
        }
        write_recorded(&folder, "roles.json", &recorded);
        raw_topic::save(&deployment, &folder.join("topic.jsonl"));
        dump_database(deployment.setting("USHER_POSTGRES__URL"), &folder);
    }
    for folder in release_folders() {
        let (deployment, shop) = deployment().await;
        raw_topic::restore(&deployment, &folder.join("topic.jsonl")).await;
        restore_database(deployment.setting("USHER_POSTGRES__URL"), &folder);
        let roles = start(binary(), &deployment).await;
        let recorded = read_recorded(&folder, "roles.json");
        let at = |opening: &str| ApiClient::new(vec![roles[0].url()], roles[2].url(), opening);
        // Wait for the Redis views to be rebuilt.
        at("evening").caught_up(recorded.answers[0].1["as_of"].as_str().unwrap()).await;
        at("claims").caught_up(recorded.answers[3].1["as_of"].as_str().unwrap()).await;
        recorded.assert_still_valid(at, &shop, "kafka", &deployment.environment).await;
    }
}
