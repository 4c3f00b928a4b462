//! The operator-only routes.

use serde_json::json;
use usher_events::event::*;
use usher_events::time::Timestamp;
use usher_testing::events::parse_time;

use crate::fixtures::*;
use crate::requests::{MERCHANT_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, get, visitor_secret_and_ticket};
use crate::test_app::{PREMIERE_PATH, TestApp};

#[tokio::test]
async fn console_route_returns_the_keys_name_and_permissions() {
    let world = TestApp::new();
    let may = ["see", "guests", "sell", "check-in", "manage"];
    let expected = json!({"name": "theatre", "role": "operator", "may": may, "prefixes": ["play-"]});
    assert_eq!(world.send(&get("/v1/console").bearer(PLAYS_OPERATOR_KEY)).await.expect_status(200), expected);
    world.send(&get("/v1/console")).await.expect_problem(401, "unauthorized");
    world.send(&get("/v1/console").bearer(MERCHANT_KEY)).await.expect_problem(403, "forbidden");
}

#[tokio::test]
async fn staff_actions_are_visible_only_to_the_openings_operators() {
    let world = TestApp::new();
    let message = MessageChanged { at: at(5), message: Some("Soon".to_owned()) };
    let as_of = world
        .apply_operator_events("box-office", "premiere", &[opening_scheduled().into(), message.into()])
        .await;
    let path = format!("{PREMIERE_PATH}/acts?after={as_of}");
    let actions = world.send(&get(&path).bearer(OPERATOR_KEY)).await.expect_status(200);
    let newest = &actions["acts"][0];
    assert_eq!((&newest["who"], &newest["what"]), (&json!("box-office"), &json!("MessageChanged")));
    assert_eq!(
        (newest["at"].as_str(), actions["as_of"].as_str()),
        (Some(&*at(5).to_rfc3339()), Some(&*as_of))
    );
    world.send(&get(&path)).await.expect_problem(401, "unauthorized");
    for other in [PLAYS_OPERATOR_KEY, MERCHANT_KEY, &visitor_secret_and_ticket('a').0] {
        world.send(&get(&path).bearer(other)).await.expect_problem(403, "forbidden");
    }
}

#[tokio::test]
async fn halls_are_listed_only_for_the_openings_staff() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    let path = format!("{PREMIERE_PATH}/halls");
    let listed = world.send(&get(&path).bearer(OPERATOR_KEY)).await.expect_status(200);
    assert_eq!(listed["halls"][0]["standard"]["source"], "plan");

    world.send(&get(&path)).await.expect_problem(401, "unauthorized");
    world.send(&get(&path).bearer(PLAYS_OPERATOR_KEY)).await.expect_problem(403, "forbidden");
    world
        .send(&get("/v1/openings/nowhere/halls").bearer(OPERATOR_KEY))
        .await
        .expect_problem(404, "not-found");
}

#[tokio::test]
async fn each_views_lag_is_measured_against_the_end_of_the_log() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    world.apply_to_queue_view("premiere", &[joined(ANN, None), joined(BEN, None)]).await;
    world.grow_log("premiere", 5);
    let response =
        world.send(&get(format!("{PREMIERE_PATH}/views")).bearer(OPERATOR_KEY)).await.expect_status(200);
    let behind = |view: &str| (&response["views"][view]["position"], &response["views"][view]["behind"]);
    assert_eq!(behind("queue"), (&json!(3), &json!(2)));
    assert_eq!(behind("booking"), (&json!(1), &json!(4)));
    assert!(parse_time(&response["views"]["queue"]["seen_at"]) <= parse_time(&response["server_time"]));
}

#[tokio::test]
async fn flow_reports_total_joins_admissions_entries_and_misses() {
    let entered = VisitorEntered { at: at(71), ticket: ANN, leave_by: at(600) };
    let missed = AdmissionsExpired { at: at(95), away: vec![BEN], spent: Vec::new() };
    let returned = VisitorsReturned { at: at(96), tickets: vec![BEN] };
    let world = TestApp::with_events(three_waiting_visitors()).await;
    let rest = [
        visitor_admitted(ANN, 1, at(70)),
        visitor_admitted(BEN, 2, at(70)),
        entered.into(),
        missed.into(),
        returned.into(),
    ];
    let as_of =
        world.apply_events("premiere", rest.into_iter().chain([visitor_admitted(BEN, 2, at(97))])).await;
    let path = format!("{PREMIERE_PATH}/flow?after={as_of}");
    let flow = world.send(&get(&path).bearer(OPERATOR_KEY)).await.expect_status(200);
    let counts = ["joined", "admitted", "entered", "missed"].map(|name| flow[name].as_u64().unwrap());
    assert_eq!(counts, [3, 3, 1, 1], "a visitor readmitted after a miss must count as two admissions");
    world.send(&get(&path)).await.expect_problem(401, "unauthorized");
    world.send(&get(&path).bearer(PLAYS_OPERATOR_KEY)).await.expect_problem(403, "forbidden");
    let elsewhere = get("/v1/openings/nowhere/flow").bearer(OPERATOR_KEY);
    world.send(&elsewhere).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn flow_statistics_have_buckets_for_only_the_last_five_minutes() {
    let ago = |seconds: i64| Timestamp(Timestamp::now().0 - seconds * 1_000);
    let join = |ticket, seconds| VisitorJoined {
        at: ago(seconds),
        ticket,
        number: None,
        subject: None,
        source: None,
    };
    let events = [join(ANN, 3_600), join(BEN, 120), join(CAT, 120)].map(Event::from);
    let world = TestApp::with_events([opening_scheduled().into()].into_iter().chain(events)).await;
    let flow =
        world.send(&get(format!("{PREMIERE_PATH}/flow")).bearer(OPERATOR_KEY)).await.expect_status(200);
    let buckets = flow["buckets"].as_array().unwrap();
    assert_eq!((buckets.len(), &flow["bucket_s"], &flow["joined"]), (30, &json!(10), &json!(3)));
    let recent_joins: u64 = buckets.iter().map(|bucket| bucket["joined"].as_u64().unwrap()).sum();
    assert_eq!(recent_joins, 2, "a join from an hour ago must not be in any bucket");
}

#[tokio::test]
async fn flow_statistics_include_a_sample_wait_estimate_unless_paused() {
    let world = TestApp::with_events(three_waiting_visitors()).await;
    let flow =
        world.send(&get(format!("{PREMIERE_PATH}/flow")).bearer(OPERATOR_KEY)).await.expect_status(200);
    // At one admission a second, all three visitors are admitted within a minute, so the last is sampled.
    let watched = &flow["watched"];
    assert_eq!((&watched["number"], &watched["ahead"]), (&json!(3), &json!(2)));
    assert!(watched["eta"]["expected"].is_string(), "{watched}");
    let as_of = world.apply_events("premiere", [OpeningPaused { at: at(70) }.into()]).await;
    let paused = world
        .send(&get(format!("{PREMIERE_PATH}/flow?after={as_of}")).bearer(OPERATOR_KEY))
        .await
        .expect_status(200);
    assert_eq!(paused["watched"], json!(null), "there must be no estimate while the opening is paused");
}

#[tokio::test]
async fn policy_route_includes_fields_with_default_values() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    let path = format!("{PREMIERE_PATH}/policy");
    let policy = world.send(&get(&path).bearer(OPERATOR_KEY)).await.expect_status(200)["policy"].clone();
    assert_eq!((&policy["capacity"], &policy["admissions_per_minute"]), (&json!(4), &json!(60)));
    assert_eq!((&policy["no_single_seat"], &policy["join"]), (&json!(false), &json!("anyone")));
    assert_eq!(policy["wheelchair_until_s"], json!(null));
    world.send(&get(&path)).await.expect_problem(401, "unauthorized");
}

/// Returns events that leave three visitors waiting and none admitted.
fn three_waiting_visitors() -> Vec<Event> {
    open_queue_with([(ANN, 1), (BEN, 2), (CAT, 3)].map(|(ticket, number)| joined(ticket, Some(number))))
}
