//! End-to-end tests of `usher rehearse`: the documented command, and runs in which the partition's owner is
//! killed.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::Value;
use usher_events::event::Event;
use usher_events::ids::SeatId;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Wait, binary};

use crate::setup::readme::{run_shell, shell_blocks};
use crate::support::authority::CertificateAuthority;
use crate::support::proxy::Proxy;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

const MERCHANT_KEY: &str = "merchant-key-merchant-key-merchant-key";
const OPENING_ID: &str = "rehearsal-of-a-journey";
/// A timeout that allows for the largest rehearsal on a busy machine.
const REHEARSAL_TIMEOUT: Duration = Duration::from_secs(900);

fn read_report(dir: &tempfile::TempDir) -> Value {
    let text =
        std::fs::read_to_string(dir.path().join("rehearsal.json")).expect("cannot read rehearsal.json");
    serde_json::from_str(&text).unwrap()
}

/// Formats the parts of a rehearsal report that explain a failure.
fn failure_summary(report: &Value) -> String {
    format!(
        "unfinished: {}\nends: {:#}\nverdict: {:#}",
        report["unfinished"], report["ends"], report["verdict"]
    )
}

/// Asserts that every rule held, and that the run had enough activity to be meaningful.
fn assert_all_rules_held(report: &Value, visitors: u64) {
    let verdict = &report["verdict"];
    assert_eq!(verdict["held"], true, "{verdict:#}");
    assert_eq!(verdict["rules"].as_array().unwrap().len(), 8);
    let total = |what: &str| verdict["totals"][what].as_u64().unwrap();
    assert_eq!(total("joined"), visitors, "{verdict:#}");
    assert!(total("entered") > visitors / 2 && total("booked") > visitors / 4, "{verdict:#}");
    assert!(verdict["acknowledged"].as_u64().unwrap() > 2 * visitors, "{verdict:#}");
    assert_eq!(report["unfinished"], 0, "every visitor must finish: {:#}", report["ends"]);
    assert!(report["ends"]["astray"].is_null(), "{:#}", report["ends"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_documented_rehearsal_starts_its_own_usher_and_passes() {
    let _permit = machine::heavy_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let lines = shell_blocks("docs/run/rehearsal.md", "A rehearsal on this machine").remove(0);
    let (written, smaller) =
        ("--visitors 20000", "--visitors 400 --over 4 --rate 6000 --visit 1 --capacity 120");
    assert!(lines.contains(written) && lines.contains("--html rehearsal.html"), "{lines}");
    let lines = lines.replace(written, &format!("{smaller} --json rehearsal.json"));
    let lines = lines.replace("cargo run --release --", binary());
    let lines = format!("cd {}\n{lines}", dir.path().display());
    let output = tokio::task::block_in_place(|| run_shell(&lines, &[]));
    assert!(output.contains("Verdict: every rule held"), "{output}");
    let report = read_report(&dir);
    assert_all_rules_held(&report, 400);
    assert_eq!(report["verdict"]["totals"]["most_in_window"], 120, "the seat window must fill up");
    let page = std::fs::read_to_string(dir.path().join("rehearsal.html")).unwrap();
    assert!(page.contains("Every rule held") && page.matches("<svg").count() >= 5);
    for outside in ["<script", "<link", "src=", "href=", "url("] {
        assert!(!page.contains(outside), "the report must be self-contained, but contains {outside}");
    }
}

/// Rehearses against separate roles, and kills the partition's owner after `killed_at` visitors have entered.
/// Returns the report and the entry count at the kill.
async fn rehearse_and_kill_owner(
    deployment: &Deployment,
    roles: &mut RoleProcesses,
    mix: &str,
    killed_at: u64,
) -> (Value, u64) {
    let dir = tempfile::tempdir().unwrap();
    let (commands, query) =
        (format!("{},{}", roles.commands[0].url(), roles.commands[1].url()), roles.query.url());
    let json = dir.path().join("rehearsal.json").display().to_string();
    let at =
        ["rehearse", "--commands", &commands, "--queries", &query, "--opening", OPENING_ID, "--json", &json];
    let words: Vec<&str> = at.into_iter().chain(mix.split_whitespace()).collect();
    let mut rehearsal = Process::start(&words, &deployment.environment);
    let killed = wait_for_entries(&roles.api_client(OPENING_ID), &mut rehearsal, killed_at).await;
    let owner = roles.owner_index(OPENING_ID).await;
    roles.commands[owner].kill();
    let ended = rehearsal.exited_within(REHEARSAL_TIMEOUT).await;
    let written = dir.path().join("rehearsal.json").exists().then(|| failure_summary(&read_report(&dir)));
    let written = written.as_deref().unwrap_or("no report was written");
    let meaning = "exit code (1: a rule was broken, 2: the rehearsal failed, 3: no verdict, none: killed)";
    assert_eq!(ended, Some(0), "{meaning}\n{}\n{written}", rehearsal.output());
    (read_report(&dir), killed)
}

async fn deployment_with_merchant() -> Deployment {
    let mut deployment = Deployment::new().await;
    deployment.environment.push(("USHER_AUTH__MERCHANT_KEY".to_owned(), MERCHANT_KEY.to_owned()));
    deployment
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: its visitors miss their turns on a busy machine"]
async fn a_rehearsal_loses_no_visitor_when_the_partition_owner_is_killed() {
    let _permit = machine::exclusive_permit().await;
    let deployment = deployment_with_merchant().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    let mix = "--visitors 600 --over 6 --rate 2400 --visit 2 --cut 5 --repeat 10";
    let (report, killed) = rehearse_and_kill_owner(&deployment, &mut roles, mix, 200).await;
    assert_all_rules_held(&report, 600);
    assert!(report["verdict"]["source"].as_str().unwrap().contains(&deployment.topic));
    let after = report["verdict"]["totals"]["entered"].as_u64().unwrap();
    assert!(
        after > killed,
        "entries must continue after the owner is killed: {killed} before, {after} in total"
    );
}

/// Each seat's final state, according to the log.
fn seat_states_from_log(events: &[Event]) -> BTreeMap<String, &'static str> {
    let mut seats = BTreeMap::new();
    let mut set = |ids: &[SeatId], state| {
        seats.extend(ids.iter().map(|id| (id.to_string(), state)));
    };
    for event in events {
        match event {
            Event::OpeningScheduled(event) => {
                let all = event.plans.values().flat_map(|plan| plan.seating.seats());
                set(&all.map(|seat| seat.seat_guid.clone()).collect::<Vec<_>>(), "free");
            }
            Event::SeatsHeld(event) => set(&event.seats, "held"),
            Event::HoldReleased(event) => set(&event.released.seats, "free"),
            Event::HoldsExpired(event) => {
                event.holds.iter().for_each(|hold| set(&hold.released.seats, "free"));
            }
            Event::VisitsEnded(event) => {
                let released = event.visits.iter().flat_map(|visit| &visit.released);
                released.for_each(|hold| set(&hold.seats, "free"));
            }
            Event::VisitorLeft(event) => event.released.iter().for_each(|hold| set(&hold.seats, "free")),
            Event::BookingConfirmed(event) => set(&event.seats, "booked"),
            Event::HoldSwapped(_) | Event::BookingCancelled(_) => {
                panic!("unexpected event in a rehearsal: {event:?}")
            }
            _ => {}
        }
    }
    seats
}

/// Waits until the seat window is empty and no seat is held. Returns the opening's status.
async fn wait_until_idle(doors: &ApiClient) -> Value {
    let released = async || {
        let status = doors.query("", "").await.body;
        if status["inside"] == 0 && status["seats"]["held"] == 0 { Ok(status) } else { Err(status) }
    };
    Wait::up_to(REHEARSAL_TIMEOUT).every_ms(200).until("all visits and holds to end", released).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs the whole machine"]
async fn three_thousand_visitors_share_three_hundred_seats_and_none_is_sold_twice_or_lost() {
    run_contended_sale(3_000, 300).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "takes minutes: `.ci/trials` runs it"]
async fn ten_thousand_visitors_share_a_thousand_seats_and_none_is_sold_twice_or_lost() {
    run_contended_sale(10_000, 1_000).await;
}

/// Runs a sale with more visitors than seats, and kills the partition's owner midway.
async fn run_contended_sale(visitors: u64, seats: u64) {
    let _permit = machine::exclusive_permit().await;
    let deployment = deployment_with_merchant().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    let mix = format!(
        "--visitors {visitors} --seats {seats} --over 20 --rate 20000 --capacity 800 --visit 2 \
         --pay-late 10 --no-pay 20 --cut 2 --repeat 5"
    );
    let (report, killed) = rehearse_and_kill_owner(&deployment, &mut roles, &mix, visitors / 10).await;
    let verdict = &report["verdict"];
    let outcome = failure_summary(&report);
    assert_eq!(verdict["held"], true, "a rule was broken\n{outcome}");
    assert_eq!(verdict["totals"]["joined"], visitors, "not every visitor joined\n{outcome}");
    assert_eq!(report["unfinished"], 0, "not every visitor finished\n{outcome}");
    let entered = verdict["totals"]["entered"].as_u64().unwrap();
    assert!(entered > killed + visitors / 5, "too few entered after the kill at {killed}\n{outcome}");

    let doors = roles.api_client(OPENING_ID);
    let status = wait_until_idle(&doors).await;
    let events = log::valid_events(&log::read_all(&roles.log, PARTITIONS).await);
    let count = |is: fn(&Event) -> bool| events.iter().filter(|event| is(event)).count();
    let late = count(|event| matches!(event, Event::BookingConfirmed(event) if event.late));
    let (refunds, expired) = (
        count(|event| matches!(event, Event::RefundDue(_))),
        count(|event| matches!(event, Event::HoldsExpired(_))),
    );
    println!("{late} booked late, {refunds} refunds due, {expired} times holds ran out: {}", status["seats"]);
    assert!(late + refunds > 0 && expired > 0, "no payment came late, or no hold expired\n{outcome}");
    let by_the_log = seat_states_from_log(&events);
    let map = doors.query("/showings/showing-1/seats", "").await.body;
    let shown = map["seats"].as_array().unwrap().iter();
    let seen: BTreeMap<String, &str> = shown
        .map(|seat| (seat["seat"].as_str().unwrap().to_owned(), seat["state"].as_str().unwrap()))
        .collect();
    assert_eq!(seen.len() as u64, seats);
    assert_eq!(seen, by_the_log, "the seat map must match the log");
    let many = |state| by_the_log.values().filter(|known| **known == state).count();
    assert_eq!(
        status["seats"],
        serde_json::json!({"free": many("free"), "held": 0, "booked": many("booked")})
    );
    assert_eq!((many("free") + many("booked")) as u64, seats);
}

#[tokio::test]
async fn a_rehearsal_needs_the_log_for_a_verdict_and_an_operator_key_to_start() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let key = ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned());
    let data = ("USHER_DATA__DIR".to_owned(), dir.path().display().to_string());
    let usher = Process::start(&["serve"], &[data, key.clone()]);
    usher.ready().await;
    let url = usher.url();
    let small =
        ["--visitors", "20", "--over", "4", "--visit", "1", "--no-show", "0", "--no-pay", "0", "--away", "0"];
    let arguments = [&["rehearse", "--url", &url][..], &small[..]].concat();
    let mut played = Process::start(&arguments, &[key]);
    assert_eq!(played.exited().await, Some(3), "{}", played.output());
    assert!(
        played.output().contains("Verdict: NOT GIVEN, as the log cannot be reached"),
        "{}",
        played.output()
    );
    let mut refused = Process::start(&arguments, &[]);
    assert_eq!(refused.exited().await, Some(2));
    assert!(refused.output().contains("USHER_AUTH__OPERATOR_KEY"), "{}", refused.output());
}

#[tokio::test]
async fn a_rehearsal_runs_over_https_only_if_the_certificate_is_trusted() {
    let _permit = machine::light_permit().await;
    let (dir, authority) = (tempfile::tempdir().unwrap(), CertificateAuthority::new());
    let key = ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned());
    let data = ("USHER_DATA__DIR".to_owned(), dir.path().display().to_string());
    let usher = Process::start(&["serve"], &[data, key.clone()]);
    usher.ready().await;
    authority.issue_certificate("proxy", &["127.0.0.1"]);
    let proxy = Proxy::start_tls(&usher.address(), &authority.file_path("proxy.both.pem")).await;
    let (url, json) = (proxy.url(), dir.path().join("rehearsal.json").display().to_string());
    let small = "--visitors 20 --over 4 --visit 1 --no-show 0 --no-pay 0 --away 0".split(' ');
    let arguments: Vec<_> = ["rehearse", "--url", &url, "--json", &json].into_iter().chain(small).collect();

    let mut refused = Process::start(&arguments, std::slice::from_ref(&key));
    assert_eq!(refused.exited().await, Some(2), "{}", refused.output());
    assert!(refused.output().contains("SSL_CERT_FILE"), "{}", refused.output());

    let trust = ("SSL_CERT_FILE".to_owned(), authority.file_path("authority.pem"));
    let mut played = Process::start(&arguments, &[key, trust]);
    assert_eq!(
        played.exited().await,
        Some(3),
        "a rehearsal without access to the log must exit with 3: {}",
        played.output()
    );
    let report = read_report(&dir);
    assert_eq!(report["unfinished"], 0, "{report:#}");
    assert!(report["verdict"]["acknowledged"].as_u64().unwrap() > 40, "{report:#}");
}

#[tokio::test]
async fn sigterm_stops_a_rehearsal_whose_deployment_does_not_respond() {
    let _permit = machine::light_permit().await;
    let silent = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", silent.local_addr().unwrap());
    let key = ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned());
    let mut rehearsal = Process::start(&["rehearse", "--url", &url], &[key]);
    let _connection = tokio::time::timeout(REHEARSAL_TIMEOUT, silent.accept()).await.unwrap().unwrap();

    rehearsal.signal("TERM");

    assert_eq!(rehearsal.exited().await, Some(2), "{}", rehearsal.output());
    assert!(rehearsal.output().contains("stopped before its first visitor"), "{}", rehearsal.output());
}

/// Waits until at least `min_entered` visitors have entered the seat window, and returns the count.
async fn wait_for_entries(doors: &ApiClient, rehearsal: &mut Process, min_entered: u64) -> u64 {
    let check = async || {
        let status = doors.query("", "").await.body;
        let count = |what: &str| status[what].as_u64().unwrap_or(0);
        let entered = count("inside") + count("done") + count("left");
        assert!(
            entered >= min_entered || rehearsal.is_running(),
            "the rehearsal ended before enough visitors entered: {}",
            rehearsal.output()
        );
        if entered >= min_entered { Ok(entered) } else { Err(status) }
    };
    Wait::up_to(REHEARSAL_TIMEOUT).until("visitors to enter", check).await
}
