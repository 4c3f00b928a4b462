//! A machine whose clock is wrong or corrected, which is suspended, or whose disk or log reader hangs.

pub(crate) mod host;

use std::io::{BufRead, BufReader};
use std::time::Duration;

use reqwest::Method;
use serde_json::json;
use tempfile::TempDir;
use usher_testing::{ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, Wait, succeeds, until};
use uuid::Uuid;

use self::host::Host;
use super::outages::{wait_for_component_error, wait_for_component_health};
use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::{RoleProcesses, assert_full_purchase_flow};
use crate::support::servers::Deployment;

/// A server with a running sale that closes in an hour.
struct Venue {
    usher: Process,
    sale: ApiClient,
    host: Host,
    data: TempDir,
}

impl Venue {
    async fn start() -> Self {
        let host = Host::new();
        let data = tempfile::tempdir().unwrap();
        let usher = Process::start(&["serve"], &host.environment(&environment(&data)));
        usher.ready().await;
        let sale = ApiClient::new(vec![usher.url()], usher.url(), "running");
        sale.schedule_in(0, 10, 10).await;
        let venue = Self { usher, sale, host, data };
        venue.enter().await;
        venue
    }

    fn client(&self, opening: &str) -> ApiClient {
        ApiClient { opening: opening.to_owned(), ..self.sale.clone() }
    }

    async fn enter(&self) -> Visitor {
        let visitor = Visitor::new();
        assert_eq!(visitor.join(&self.sale).await.status, 201);
        assert_eq!(visitor.enter(&self.sale).await.status, 201);
        visitor
    }

    async fn buy(&self, visitor: &Visitor) {
        let hold = Uuid::new_v4();
        assert_eq!(visitor.hold(&self.sale, hold, &["S1"]).await.status, 201);
        assert_eq!(visitor.book(&self.sale, Uuid::new_v4(), hold).await.status, 201);
    }

    async fn boot_with_clock_ahead(&mut self, seconds: i64) {
        self.usher.stop().await;
        self.host.set_clock_ahead(seconds);
        self.usher.start_again();
        self.usher.ready().await;
    }

    /// How far the `Date` header, by which pages count down, is ahead of the true time.
    async fn minutes_ahead(&self) -> i64 {
        let response = reqwest::get(format!("{}/v1/openings/running", self.usher.url())).await.unwrap();
        let date = jiff::fmt::rfc2822::parse(response.headers()["date"].to_str().unwrap()).unwrap();
        (date.timestamp().as_second() - jiff::Timestamp::now().as_second() + 30) / 60
    }

    async fn audit(mut self) {
        self.usher.stop().await;
        succeeds(&["audit", "check"], &environment(&self.data)).await;
    }
}

#[tokio::test]
async fn a_large_step_of_the_clock_is_reported_and_changes_no_sale() {
    let _permit = machine::light_permit().await;
    let venue = Venue::start().await;
    let upcoming = venue.client("upcoming");
    upcoming.schedule_in(LONG_LOBBY_S, 10, 10).await;
    for (step_s, report) in [(9 * 3_600, "32400 s ahead"), (-900, "900 s back")] {
        venue.host.set_clock_ahead(step_s);
        assert!(wait_for_component_error(&venue.usher, "clock").await.contains(report));
        venue.usher.ready().await;
        venue.enter().await;
        assert_eq!(venue.minutes_ahead().await, 0);
        venue.host.set_clock_ahead(0);
        wait_for_component_health(&venue.usher, "clock", true).await;
    }
    assert_eq!(Visitor::new().join(&upcoming).await.body["state"], "lobby");
    venue.buy(&venue.enter().await).await;
    venue.audit().await;
}

#[tokio::test]
async fn a_suspend_is_no_step_and_a_correction_is_followed_and_neither_ends_a_visit() {
    let _permit = machine::light_permit().await;
    let venue = Venue::start().await;
    let visitor = venue.enter().await;

    venue.host.suspend_for(1_800);
    venue.usher.logged("the writer was paused").await;
    assert!(!venue.usher.output().contains("clock jumped"));
    venue.buy(&visitor).await;

    venue.host.set_clock_ahead(120);
    venue.usher.logged("keeps the old time for 10 s").await;
    until("the correction to be accepted", async || venue.minutes_ahead().await == 32).await;
    venue.audit().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ordinary_records_show_a_few_seconds_of_skew_to_kafka_and_a_restart_stops_no_sale() {
    let _permit = machine::light_permit().await;
    let host = Host::new();
    let mut deployment = Deployment::new().await;
    deployment.environment = host.environment(&deployment.environment);
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let sale = roles.api_client("running");
    sale.schedule_in(LONG_LOBBY_S, 10, 10).await;

    host.set_clock_ahead(-4);
    roles.commands[0].logged("following it").await;
    until("a warning", async || {
        assert!(Visitor::new().join(&sale).await.status < 300);
        roles.commands[0].readiness().await.is_some_and(|it| it["parts"]["clock-skew"].is_string())
    })
    .await;

    roles.commands[0].stop().await;
    roles.commands[0].start_again();
    roles.commands[0].ready().await;
    assert!(Visitor::new().join(&sale).await.status < 300);
}

#[tokio::test]
async fn a_stalled_log_reader_stops_no_sale_and_later_learns_of_the_dropped_lines() {
    let _permit = machine::light_permit().await;
    let data = tempfile::tempdir().unwrap();
    let filter = ("USHER_TRACE__FILTER".to_owned(), "info,usher_http=debug".to_owned());
    let mut usher = Process::start(&["serve"], &[environment(&data), vec![filter]].concat());
    let log = usher.restart_with_piped_log();
    usher.ready().await;
    let sale = ApiClient::new(vec![usher.url()], usher.url(), "running");

    let request = async |_| sale.client.get(format!("{}/v1/unknown", usher.url())).send().await.unwrap();
    for _ in 0..100 {
        futures::future::join_all((0..50).map(&request)).await;
    }
    assert_full_purchase_flow(&sale).await;

    let reading = tokio::task::spawn_blocking(move || {
        BufReader::new(log).lines().any(|line| line.unwrap().contains("log lines were dropped"))
    });
    assert!(tokio::time::timeout(Duration::from_mins(1), reading).await.unwrap().unwrap());
}

/// Follows "If the log is ahead of the clock" in `docs/operate/clock.md`.
#[tokio::test]
async fn after_a_boot_with_a_wrong_clock_sales_continue_by_hand_or_in_a_new_opening() {
    let _permit = machine::light_permit().await;
    let mut venue = Venue::start().await;
    venue.boot_with_clock_ahead(1_800).await;
    venue.enter().await;
    venue.boot_with_clock_ahead(0).await;
    let report = wait_for_component_error(&venue.usher, "log-time").await;
    assert!(report.contains("time stands still in running"), "{report}");

    let visitor = Visitor::new();
    visitor.join(&venue.sale).await;
    let path = format!("/admissions/{}", Uuid::new_v4());
    venue.sale.command(Method::PUT, &path, OPERATOR_KEY, Some(json!({"count": 1}))).await;
    assert_eq!(visitor.enter(&venue.sale).await.status, 201);
    venue.buy(&visitor).await;
    assert_full_purchase_flow(&venue.client("replacement")).await;

    // Half an hour later, the first sale admits by itself again.
    venue.boot_with_clock_ahead(1_800).await;
    wait_for_component_health(&venue.usher, "log-time", true).await;
    venue.enter().await;
    venue.audit().await;
}

#[tokio::test]
#[ignore = "trial: takes five minutes"]
async fn a_step_that_lasts_is_accepted_and_ends_no_visit() {
    let _permit = machine::light_permit().await;
    let venue = Venue::start().await;
    let visitor = venue.enter().await;
    venue.host.set_clock_ahead(1_800);
    wait_for_component_error(&venue.usher, "clock").await;
    let is_accepted = async || venue.minutes_ahead().await == 30;
    Wait::up_to(Duration::from_mins(6)).every_ms(1_000).until("the step to be accepted", is_accepted).await;
    venue.buy(&visitor).await;
    venue.audit().await;
}

#[tokio::test]
async fn a_hung_disk_is_reported_until_it_works_again() {
    let _permit = machine::light_permit().await;
    let venue = Venue::start().await;
    venue.host.set_disk_hung(true);
    let outage = async {
        wait_for_component_error(&venue.usher, "disk").await;
        assert_eq!(venue.usher.readiness().await.unwrap()["ready"], false);
        venue.usher.logged("sales have stalled").await;
        venue.host.set_disk_hung(false);
    };
    let visitor = Visitor::new();
    let (joined, ()) = tokio::join!(visitor.join(&venue.sale), outage);
    assert!(joined.status < 300, "{joined:?}");
    venue.usher.ready().await;
    venue.audit().await;
}
