//! The Dashboard, SQL, exports and the audit report agree with a national sale's own books, venue by venue.

mod sale;

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, isolated_command, succeeds, until};

use self::sale::{Books, NationalSale, VENUES, VenueBook};
use crate::releases::upgrade::previous_binary;
use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const OPENING: &str = "national";

/// Converts rows with the columns of `venue_demand_v1`.
fn books_from(rows: &[Value]) -> Books {
    let book = |row: &Value| {
        let figures: VenueBook =
            serde_json::from_value(row.clone()).unwrap_or_else(|error| panic!("{error}: {row}"));
        let venue = row["venue"].as_str().map(str::to_owned);
        (venue, VenueBook { has_sold_out: !row["sold_out_at"].is_null(), ..figures })
    };
    rows.iter().map(book).collect()
}

/// Asserts that rows with the columns of `visitor_venues_v1` have the fans who still wait, each with her venue.
fn assert_lists_waiting_fans(rows: &[Value], sale: &NationalSale) {
    let text = |value: &Value| value.as_str().map(str::to_owned);
    let waiting = rows.iter().filter(|row| row["outcome"] == "asked_to_wait");

    assert_eq!(
        BTreeMap::from_iter(waiting.map(|row| (text(&row["ticket"]).unwrap(), text(&row["venue"])))),
        sale.waiting_tickets().collect()
    );
}

/// Asserts that rows with the columns of `venue_waits_v1` and `venue_calls_v1` have the open waits, and the one call that
/// a fan answered.
fn assert_lists_waits_and_calls(waits: &[Value], calls: &[Value], sale: &NationalSale) {
    let open = waits.iter().filter(|wait| wait["outcome"].is_null());
    let wanted: usize = sale.books.values().map(|book| book.seats_wanted).sum();
    assert_eq!(open.map(|wait| wait["seats"].as_u64().unwrap()).sum::<u64>(), wanted as u64);

    let ended = calls.iter().filter(|call| !call["outcome"].is_null());
    let ended = Vec::from_iter(ended.map(|call| json!([call["showing"], call["outcome"]])));
    assert_eq!(ended, Vec::from_iter(sale.has_waits.then(|| json!(["extra", "held"]))));
}

async fn assert_dashboard_agrees(api: &ApiClient, sale: &NationalSale) {
    let path = format!("/sales/venues?after={}", sale.as_of);
    let sales = until("the counts of fans", async || {
        Some(api.query(&path, OPERATOR_KEY).await.body).filter(|body| body["others_asked_to_wait"].is_u64())
    })
    .await;

    assert_eq!(sales["others_asked_to_wait"], sale.books[&None].asked_to_wait);
    assert_eq!(sales["venues"].as_array().unwrap().len(), VENUES);
    for venue in sales["venues"].as_array().unwrap() {
        let book = &sale.books[&venue["venue"].as_str().map(str::to_owned)];
        assert_eq!(
            json!([venue["asked_to_wait"], venue["seats_wanted"], venue["booked"], venue["sold_out"]]),
            json!([
                book.asked_to_wait,
                book.seats_wanted,
                book.seats_booked,
                book.seats_booked == book.seats
            ]),
            "{venue}"
        );
    }
}

async fn assert_export_and_report_agree(sale: &NationalSale, environment: &[(String, String)]) {
    let dir = tempfile::tempdir().unwrap();
    let report = dir.path().join("report.json");
    let out = dir.path().to_str().unwrap();
    succeeds(&["export", "--opening", OPENING, "--format", "jsonl", "--out", out], environment).await;
    succeeds(&["audit", "report", "--opening", OPENING, "--json", report.to_str().unwrap()], environment)
        .await;

    let table = |name: &str| -> Vec<Value> {
        let text = std::fs::read_to_string(dir.path().join(format!("{name}.jsonl"))).unwrap();
        text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    };
    assert_eq!(books_from(&table("venue_demand_v1")), sale.books);
    assert_lists_waiting_fans(&table("visitor_venues_v1"), sale);
    assert_lists_waits_and_calls(&table("venue_waits_v1"), &table("venue_calls_v1"), sale);

    let fans: u64 = table("venue_demand_v1").iter().map(|row| row["fans"].as_u64().unwrap()).sum();
    assert_eq!(table("funnel_v1")[0]["joined"], fans, "the parts must add up to the released total");

    let report: Value = serde_json::from_slice(&std::fs::read(&report).unwrap()).unwrap();
    assert_eq!(books_from(report["venues"].as_array().unwrap()), sale.books);
}

async fn assert_sql_agrees(url: &str, sale: &NationalSale) {
    let pool = sqlx::PgPool::connect(url).await.unwrap();
    let rows = async |view: &str| -> Vec<Value> {
        let query = format!("SELECT to_jsonb(rows) FROM analytics.{view} AS rows WHERE opening = $1");
        sqlx::query_scalar(sqlx::AssertSqlSafe(query)).bind(OPENING).fetch_all(&pool).await.unwrap()
    };
    let position = |as_of: &str| as_of.split_once('.').unwrap().1.parse::<u64>().unwrap();
    let has_sale = |row: &Value| position(row["as_of"].as_str().unwrap()) >= position(&sale.as_of);

    let venues = until("the SQL views to catch up", async || {
        Some(rows("venue_demand_v1").await).filter(|rows| rows.first().is_some_and(has_sale))
    })
    .await;

    assert_eq!(books_from(&venues), sale.books);
    assert_lists_waiting_fans(&rows("visitor_venues_v1").await, sale);
    assert_lists_waits_and_calls(&rows("venue_waits_v1").await, &rows("venue_calls_v1").await, sale);
}

/// Runs the sale on `serve`, and returns it with the running process.
async fn sell_in_one_process(
    environment: &[(String, String)],
    has_waits: bool,
) -> (NationalSale, Process, ApiClient) {
    let usher = Process::start(&["serve"], environment);
    usher.ready().await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), OPENING);

    (NationalSale::run(&api, 1, has_waits).await, usher, api)
}

#[tokio::test]
async fn every_report_agrees_with_the_books_in_a_single_process_and_after_a_restart() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let environment = environment(&dir);
    let (sale, mut usher, api) = sell_in_one_process(&environment, true).await;

    assert_dashboard_agrees(&api, &sale).await;
    assert_export_and_report_agree(&sale, &environment).await;

    let (ticket, _) = sale.waiting_tickets().next().unwrap();
    let public = api.query(&format!("/tickets/{ticket}"), "").await;
    assert!(["waiting", "admitted"].map(Value::from).contains(&public.body["state"]), "{public:?}");
    assert!(!public.body.to_string().contains("Cinema"), "her venue must not be public: {public:?}");

    usher.stop_and_restart().await;
    usher.ready().await;
    assert_dashboard_agrees(&api, &sale).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_report_agrees_with_the_books_when_commands_are_forwarded_and_after_a_rebuild() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await.with_one_partition();
    let roles = RoleProcesses::start(&deployment, 2).await;
    let api = roles.api_client(OPENING);
    let postgres = deployment.setting("USHER_POSTGRES__URL");
    let sale = NationalSale::run(&api, 2, true).await;

    assert_dashboard_agrees(&api, &sale).await;
    assert_sql_agrees(postgres, &sale).await;
    assert_export_and_report_agree(&sale, &deployment.environment).await;
    for output in roles.commands.iter().map(Process::output) {
        assert!(!output.contains("takes no batches"), "{output}");
    }

    succeeds(&["projector", "rebuild", "--projection", "demand"], &deployment.environment).await;
    assert_dashboard_agrees(&api, &sale).await;
    assert_sql_agrees(postgres, &sale).await;
}

/// Runs a command of an earlier release in `dir`, which must succeed.
fn run_released(binary: &str, dir: &Path, words: &[&str]) {
    let output = isolated_command(binary).args(words).current_dir(dir).output().unwrap();
    assert!(output.status.success(), "{words:?}: {output:?}");
}

/// The audit of 0.9.0 expects references in a sequence, so it reports one violation for each booking.
fn assert_only_references_are_reported(binary: &str, dir: &Path) {
    let output =
        isolated_command(binary).args(["audit", "check", "--log", "."]).current_dir(dir).output().unwrap();
    let report = String::from_utf8(output.stdout).unwrap();
    let (before, _) = report.split_once(" bookings, ").unwrap();
    let bookings = before.rsplit(' ').next().unwrap();

    assert_eq!(report.matches("  BROKEN  ").count(), 1, "{report}");
    assert!(
        report.contains(&format!("({bookings} violations)")) && report.contains("has `reference`"),
        "{report}"
    );
}

#[tokio::test]
#[ignore = "trial: needs the binary of the previous release"]
async fn the_previous_release_audits_copies_and_serves_a_log_with_metadata() {
    let _permit = machine::exclusive_permit().await;
    let original = tempfile::tempdir().unwrap();
    let (sale, mut usher, _) = sell_in_one_process(&environment(&original), false).await;
    usher.stop().await;

    let old = previous_binary();
    let copy = tempfile::tempdir().unwrap();
    let copy_path = copy.path().to_str().unwrap();
    assert_only_references_are_reported(&old, original.path());
    run_released(&old, original.path(), &["log", "copy", "--from", ".", "--to", copy_path]);

    let mut served = Process::start_other(&old, &["serve"], &environment(&copy));
    served.ready().await;
    let api = ApiClient::new(vec![served.url()], served.url(), OPENING);
    let sales = ApiClient { calls_older_release: true, ..api }.query("/sales", OPERATOR_KEY).await;
    let booked: usize = sale.books.values().map(|book| book.seats_booked).sum();
    assert_eq!(sales.body["total"]["booked"], booked, "{sales:?}");
    served.stop().await;

    assert_export_and_report_agree(&sale, &environment(&copy)).await;
}
