//! Tests of `usher serve`, which runs in one process without external servers.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_log::embedded::EmbeddedLog;
use usher_log::partition::partition_of;
use usher_testing::{
    ApiClient, OPERATOR_KEY, Process, Visitor, binary, halls, isolated_command, seed_count, until,
};
use uuid::Uuid;

use crate::support::crowd::VisitorLoad;
use crate::support::{log, machine};

/// The settings for a single process with its log in `dir`.
pub(crate) fn environment(dir: &tempfile::TempDir) -> Vec<(String, String)> {
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_LOG__PARTITIONS", "4".to_owned()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
    ];
    settings.map(|(name, value)| (name.to_owned(), value)).to_vec()
}

#[tokio::test]
async fn a_full_purchase_works_in_a_single_process() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve", "--sample"], &environment(&dir));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    crate::support::roles::assert_full_purchase_flow(&doors).await;
    let sample = ApiClient { opening: "concert".to_owned(), ..doors.clone() };
    assert_eq!(sample.query("", "").await.body["seats"]["free"], 974);
    usher.stop().await;
    assert!(
        usher.output().contains("stopped: every acknowledged command is in the log"),
        "{}",
        usher.output()
    );
}

#[tokio::test]
async fn samples_and_demos_of_every_start_find_their_halls_free() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve", "--sample", "--demo"], &environment(&dir));
    usher.ready().await;
    let url = usher.url();
    let at = |opening| ApiClient::new(vec![url.clone()], url.clone(), opening);

    let close = at("demo").client.post(format!("{url}/v1/openings/demo/close")).bearer_auth(OPERATOR_KEY);
    let closed = close.header("idempotency-key", Uuid::new_v4().to_string()).send().await.unwrap();
    assert_eq!(closed.status(), 200);
    until("the next demo", async || at("demo-2").query("", "").await.status == 200).await;

    usher.stop_and_restart().await;
    usher.ready().await;
    until("the next sample", async || at("concert-2").query("", "").await.status == 200).await;

    let printed = isolated_command(binary()).arg("sample").output().unwrap().stdout;
    let body = serde_json::from_slice(&printed).unwrap();
    let scheduled = at("premiere").command(Method::PUT, "", OPERATOR_KEY, Some(body)).await;
    assert_eq!(scheduled.status, 201, "{scheduled:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_acknowledged_is_lost_when_the_process_is_killed_repeatedly() {
    let _permit = machine::heavy_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    doors.schedule(2_000, 200).await;
    let load = VisitorLoad::start(&doors, 16, 2_000);
    let kills = seed_count(4, 10);
    for _ in 0..kills {
        load.wait_for_progress(150, Duration::from_secs(60)).await;
        usher.kill_and_restart();
    }
    usher.ready().await;
    load.wait_for_progress(150, Duration::from_secs(60)).await;
    let acknowledged = load.stop().await;
    let visitor = Visitor::new();
    let as_of = visitor.join(&doors).await.as_of();
    let status = doors.query(&format!("?after={as_of}"), "").await;
    let booked = acknowledged
        .iter()
        .filter(|what| matches!(what, crate::support::crowd::AcknowledgedCommand::Booked { .. }))
        .count();
    assert!(status.body["seats"]["booked"].as_u64().unwrap() >= booked as u64, "{status:?}");
    usher.stop().await;

    let reopened = EmbeddedLog::open(&dir.path().join("log.usher"), 4).unwrap();
    let events = log::valid_events(&log::read_all(&reopened, 4).await);
    log::assert_nothing_lost(&events, &acknowledged);
    println!("killed {kills} times: {} acknowledged, none lost", acknowledged.len());
}

/// Lists the files and directories at or below `path` that group or others can access.
fn paths_accessible_to_others(path: &Path) -> Vec<String> {
    let metadata = std::fs::metadata(path).unwrap();
    let mode = metadata.permissions().mode() & 0o777;
    let mut open = Vec::new();
    if mode & 0o077 != 0 {
        open.push(format!("{}: {mode:o}", path.display()));
    }
    if metadata.is_dir() {
        let entries = std::fs::read_dir(path).unwrap();
        open.extend(entries.flat_map(|entry| paths_accessible_to_others(&entry.unwrap().path())));
    }
    open
}

#[tokio::test]
async fn data_files_are_private_even_in_a_previously_readable_directory() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let data = dir.path().join("data");
    let receivers = format!(
        "[{{name = \"shop\", url = \"http://127.0.0.1:1\", secrets = [\"whsec_{}\"]}}]",
        "A".repeat(32)
    );
    let settings =
        [("USHER_DATA__DIR", data.display().to_string()), ("USHER_WEBHOOKS__RECEIVERS", receivers)];
    let settings = settings.map(|(name, value)| (name.to_owned(), value));
    for _ in 0..2 {
        let mut usher = Process::start(&["serve", "--sample"], &settings);
        usher.ready().await;
        for made in ["log.usher", "webhooks.redb", "draw.key", "pass.key", "operator.sha256"] {
            assert!(data.join(made).exists(), "{made}");
        }
        assert_eq!(paths_accessible_to_others(&data), [""; 0], "{}", usher.output());
        usher.stop().await;
        // Simulate the permissions that an older usher left under the default umask.
        for (path, mode) in [("", 0o755), ("log.usher", 0o644), ("webhooks.redb", 0o644)] {
            std::fs::set_permissions(data.join(path), Permissions::from_mode(mode)).unwrap();
        }
    }
}

#[tokio::test]
async fn serve_prints_the_console_address_and_where_its_key_is() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let settings = [("USHER_DATA__DIR".to_owned(), dir.path().display().to_string())];
    for is_first_start in [true, false] {
        let mut usher = Process::start(&["serve"], &settings);
        usher.ready().await;
        usher.stop().await;
        let output = usher.output();
        assert!(output.contains(&format!("{}/console\n", usher.url())), "{output}");
        assert_eq!(output.contains("usher_op_"), is_first_start, "{output}");
        assert_eq!(output.contains("printed above"), is_first_start, "{output}");
        assert_eq!(output.contains("generated on the first start"), !is_first_start, "{output}");
    }
}

#[tokio::test]
async fn a_second_process_on_the_same_data_directory_exits_with_an_error() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let first = Process::start(&["serve"], &environment(&dir));
    first.ready().await;
    let mut second = Process::start(&["serve"], &environment(&dir));
    assert_eq!(second.exited().await, Some(1));
    let output = second.output();
    assert!(output.contains("another process has") && output.lines().count() == 1, "{output}");
    let doors = ApiClient::new(vec![first.url()], first.url(), "journey");
    let hold = format!("/holds/{}", Uuid::new_v4());
    let unknown = doors.once(&first.url(), Method::PUT, &hold, &Visitor::new().secret, None).await.unwrap();
    assert_eq!(unknown.status, 422, "the first process must keep serving: {unknown:?}");
}

/// The request body for an opening that opens in a year.
fn far_future_opening() -> Value {
    let in_days = |days: i64| {
        let at = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24 * days);
        at.to_string()
    };
    json!({"title": "A journey", "opens_at": in_days(365), "closes_at": in_days(366)})
}

/// Returns a data directory whose opening uses the automatically generated draw key, and an environment that
/// configures other draw keys.
async fn with_draw_keys_added_later() -> (tempfile::TempDir, Vec<(String, String)>) {
    let dir = tempfile::tempdir().unwrap();
    let mut environment = environment(&dir);
    let mut usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    assert_eq!(doors.command(Method::PUT, "", OPERATOR_KEY, Some(far_future_opening())).await.status, 201);
    usher.stop().await;
    let keys = format!("[{{id = \"a\", secret = \"{}\"}}]", "k".repeat(40));
    environment.push(("USHER_DRAW__KEYS".to_owned(), keys));
    (dir, environment)
}

#[tokio::test]
async fn existing_openings_keep_their_draw_key_when_keys_are_configured_later() {
    let _permit = machine::light_permit().await;
    let (_dir, environment) = with_draw_keys_added_later().await;
    let usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    assert!(usher.readiness().await.unwrap()["parts"]["writer"].is_null());
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    assert_eq!(Visitor::new().join(&doors).await.status, 201);
}

#[tokio::test]
async fn a_partition_with_a_missing_draw_key_is_reported_and_others_keep_working() {
    let _permit = machine::light_permit().await;
    let (dir, environment) = with_draw_keys_added_later().await;
    std::fs::remove_file(dir.path().join("draw.key")).unwrap();
    let usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    let partition = |name: &str| partition_of(&OpeningId::new(name).unwrap(), 4);
    let named = usher.readiness().await.unwrap()["parts"]["writer"].to_string();
    let expected = format!("partition {}: draw key `local` is missing", partition("journey"));
    assert!(named.contains(&expected), "{named}");
    let other = (0..).map(|n| format!("other-{n}")).find(|name| partition(name) != partition("journey"));
    let doors = ApiClient::new(vec![usher.url()], usher.url(), &other.unwrap());
    assert_eq!(doors.command(Method::PUT, "", OPERATOR_KEY, Some(far_future_opening())).await.status, 201);
    assert_eq!(Visitor::new().join(&doors).await.status, 201);
    let stuck = ApiClient { opening: "journey".to_owned(), ..doors };
    assert_eq!(
        stuck.query("", "").await.body["state"],
        "scheduled",
        "an opening with a wrong draw key must stay readable"
    );
}

#[tokio::test]
async fn a_full_disk_logs_one_error_and_exits_without_losing_acknowledged_data() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    // Limit the file size, in KiB, so that log writes fail as on a full disk.
    let limited = ["bash", "-c", "trap '' XFSZ; ulimit -f 4096; exec \"$0\" \"$@\""];
    let mut usher = Process::start_via(&limited, &["serve"], &environment(&dir));
    usher.ready().await;
    let mut body = far_future_opening();
    body["title"] = "x".repeat(2_000).into();
    body["plans"] = json!({"hall": halls::one_row(&halls::numbered("S", 0..5_000))});
    let mut acknowledged_openings = Vec::new();
    for n in 0..200 {
        let doors = ApiClient::new(vec![usher.url()], usher.url(), &format!("journey-{n}"));
        match doors.once(&usher.url(), Method::PUT, "", OPERATOR_KEY, Some(body.clone())).await {
            Some(response) if response.status == 201 => acknowledged_openings.push(doors.opening),
            _ => break,
        }
    }
    assert_eq!(usher.exited().await, Some(1), "{}", usher.output());
    let log = usher.output();
    let errors: Vec<&str> = log.lines().filter(|line| line.contains("ERROR")).collect();
    assert!(matches!(errors[..], [one] if one.contains("the log's storage failed")), "{log}");

    let again = Process::start(&["serve"], &environment(&dir));
    again.ready().await;
    for opening in acknowledged_openings {
        let doors = ApiClient::new(vec![again.url()], again.url(), &opening);
        assert_eq!(doors.query("", "").await.status, 200, "the acknowledged opening {opening} was lost");
    }
}
