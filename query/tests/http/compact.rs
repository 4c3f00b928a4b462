//! Tests the compact status, whose size is independent of the number of showings, and how often the booking
//! view is read for it.

use metrics_exporter_prometheus::PrometheusBuilder;
use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::ShowingId;
use usher_events::plan::Showing;

use crate::fixtures::*;
use crate::listener::SseClient;
use crate::requests::{OPERATOR_KEY, TestRequest, get};
use crate::test_app::{PREMIERE_PATH, TestApp};

fn showing_updates_request(showing: &str) -> TestRequest {
    get(format!("{PREMIERE_PATH}/updates?compact=true&showing={showing}"))
}

fn late_showing_added() -> Event {
    let [mut showing, ..] = <[Showing; 2]>::try_from(opening_scheduled().showings).unwrap();
    showing.showing = ShowingId::new("late").unwrap();
    ShowingAdded { at: at(95), showing }.into()
}

/// Subscribes, consumes the initial events, and returns the first status.
async fn subscribe(world: &TestApp, call: &TestRequest) -> (SseClient, Value) {
    let mut listener = world.subscribe(call).await;
    let status = listener.expect_event("status").await.data;
    if call.path.contains("showing=") {
        listener.expect_event("seats").await;
    }
    (listener, status)
}

#[tokio::test]
async fn compact_status_replaces_showings_with_their_version_and_is_otherwise_equal() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut whole = world.send(&get(PREMIERE_PATH)).await.expect_status(200);
    let mut compact = world.send(&get(format!("{PREMIERE_PATH}?compact=true"))).await.expect_status(200);
    let listed = world.send(&get(format!("{PREMIERE_PATH}/showings"))).await.expect_status(200);
    assert_eq!(whole["showings_version"], json!(null), "the full status must not have `showings_version`");
    let fields = |status: &mut Value, name: &str| status.as_object_mut().unwrap().remove(name).unwrap();
    assert_eq!(fields(&mut whole, "showings"), listed["showings"]);
    assert_eq!(fields(&mut compact, "showings"), json!([]));
    assert_eq!(fields(&mut compact, "showings_version"), listed["showings_version"]);
    for status in [&mut whole, &mut compact] {
        fields(status, "server_time");
    }
    assert_eq!(whole, compact);
}

#[tokio::test]
async fn showings_version_changes_with_a_new_showing_but_not_a_join() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let version = async |as_of: &str| {
        let status = world.get_after(&format!("{PREMIERE_PATH}?compact=true"), as_of).await;
        let listed = world.get_after(&format!("{PREMIERE_PATH}/showings"), as_of).await;
        assert_eq!(status["showings_version"], listed["showings_version"]);
        (listed["showings"].as_array().unwrap().len(), status["showings_version"].clone())
    };
    let first = version(&world.apply_events("premiere", [joined(BEN, Some(2))]).await).await;
    assert_eq!(first, version(&world.apply_events("premiere", [joined(CAT, Some(3))]).await).await);
    let (count, other) = version(&world.apply_events("premiere", [late_showing_added()]).await).await;
    assert_eq!(count, 3);
    assert_ne!(other, first.1);
}

#[tokio::test]
async fn the_showings_of_an_unknown_opening_are_404() {
    TestApp::new().send(&get(format!("{PREMIERE_PATH}/showings"))).await.expect_problem(404, "not-found");
}

#[tokio::test(start_paused = true)]
async fn each_subscriber_receives_the_status_in_the_requested_form() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (mut old, first) = subscribe(&world, &get(format!("{PREMIERE_PATH}/updates?showing=evening"))).await;
    let (mut new, compact) = subscribe(&world, &showing_updates_request("evening")).await;
    assert_eq!((first["showings"].as_array().unwrap().len(), &first["showings_version"]), (2, &json!(null)));
    assert_eq!((&compact["showings"], compact["showings_version"].is_string()), (&json!([]), true));
    world.apply_events("premiere", [late_showing_added()]).await;
    assert_eq!(old.expect_event("status").await.data["showings"].as_array().unwrap().len(), 3);
    assert_ne!(new.expect_event("status").await.data["showings_version"], compact["showings_version"]);
}

/// Parses the number of booking view reads by kind from rendered metrics.
fn booking_view_reads(metrics_text: &str) -> Vec<(String, u64)> {
    let lines =
        metrics_text.lines().filter_map(|line| line.strip_prefix("usher_booking_view_reads_total{of=\""));
    let read = |line: &str| {
        let (kind, count) = line.split_once("\"} ").unwrap();
        (kind.to_owned(), count.parse().unwrap())
    };
    let mut reads: Vec<_> = lines.map(read).collect();
    reads.sort();
    reads
}

#[tokio::test(start_paused = true)]
async fn join_causes_no_booking_view_read_and_a_hold_reads_only_its_showing() {
    let recorder = PrometheusBuilder::new().build_recorder();
    let (metrics, _local) = (recorder.handle(), metrics::set_default_local_recorder(&recorder));
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (mut evening, _) = subscribe(&world, &showing_updates_request("evening")).await;
    let (mut matinee, _) = subscribe(&world, &showing_updates_request("matinee")).await;
    let before = booking_view_reads(&metrics.render());
    assert_eq!(before.len(), 4, "{before:?}");

    for (ticket, number) in [(BEN, 2), (CAT, 3)] {
        world.apply_events("premiere", [joined(ticket, Some(number))]).await;
        for listener in [&mut evening, &mut matinee] {
            assert_eq!(listener.expect_event("status").await.data["waiting"], number - 1);
        }
    }
    assert_eq!(booking_view_reads(&metrics.render()), before);

    world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    assert_eq!(evening.expect_event("seats").await.data["version"], 2);
    for listener in [&mut evening, &mut matinee] {
        assert_eq!(listener.expect_event("status").await.data["seats"]["held"], 0);
    }
    let after = booking_view_reads(&metrics.render());
    let increase = |kind: &str| {
        let count =
            |reads: &[(String, u64)]| reads.iter().find(|(name, _)| name == kind).map_or(0, |(_, n)| *n);
        count(&after) - count(&before)
    };
    assert_eq!(
        [increase("changes"), increase("counts"), increase("seats"), increase("showings")],
        [1, 1, 0, 0]
    );
}

#[tokio::test]
async fn a_status_lists_up_to_500_showings_and_is_compact_with_more() {
    let mut premiere = opening_scheduled();
    let first = premiere.showings[0].clone();
    let numbered = |nth| Showing { showing: ShowingId::new(&format!("s-{nth}")).unwrap(), ..first.clone() };
    premiere.showings = (0..500).map(numbered).collect();
    let world = TestApp::with_events([premiere.into()]).await;
    let count = |document: &Value| document["showings"].as_array().unwrap().len();
    assert_eq!(count(&world.send(&get(PREMIERE_PATH)).await.expect_status(200)), 500);

    let as_of = world.apply_events("premiere", [late_showing_added()]).await;
    let status = world.get_after(PREMIERE_PATH, &as_of).await;
    let listed = world.get_after(&format!("{PREMIERE_PATH}/showings"), &as_of).await;
    assert_eq!((count(&status), count(&listed)), (0, 501));
    assert_eq!(status["showings_version"], listed["showings_version"]);
    let (_, pushed) = subscribe(&world, &get(format!("{PREMIERE_PATH}/updates"))).await;
    assert_eq!(count(&pushed), 0);
}

#[tokio::test]
async fn only_parameter_filters_showings_but_not_totals() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let read =
        async |path: &str| world.send(&get(format!("{PREMIERE_PATH}/{path}")).bearer(OPERATOR_KEY)).await;
    for route in ["showings?", "showings?seats_left=true&", "sales?", "report?"] {
        let all = read(route.trim_end_matches(['?', '&'])).await.expect_status(200);
        let some = read(&format!("{route}only=matinee,unknown")).await.expect_status(200);
        assert_eq!(some["showings"], json!([all["showings"][1]]), "{route}");
        assert_eq!(some["total"], all["total"], "{route}");
        assert_eq!(some["seats_left"]["matinee"], all["seats_left"]["matinee"], "{route}");
        assert_eq!(some["seats_left"]["evening"], json!(null), "{route}");
    }
    read(&format!("sales?only={}", ["a"; 101].join(","))).await.expect_problem(400, "malformed");
}

#[tokio::test]
async fn status_seat_counts_include_both_changed_and_unchanged_showings() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let before = world.send(&get(PREMIERE_PATH)).await.expect_status(200)["seats"].clone();
    let as_of = world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    let free = before["free"].as_u64().unwrap() + 2;
    assert_eq!(
        world.get_after(PREMIERE_PATH, &as_of).await["seats"],
        json!({"free": free, "held": 0, "booked": 0})
    );
}

#[tokio::test]
async fn the_seats_of_a_cancelled_showing_are_not_free_until_its_sale_resumes() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let before = world.send(&get(PREMIERE_PATH)).await.expect_status(200)["seats"]["free"].as_u64().unwrap();
    for cancelled in [true, false] {
        let showing = Showing { cancelled, ..opening_scheduled().showings[1].clone() };
        let as_of = world.apply_events("premiere", [ShowingChanged { at: at(96), showing }.into()]).await;
        let free = world.get_after(PREMIERE_PATH, &as_of).await["seats"]["free"].clone();
        let sales = world
            .send(&get(format!("{PREMIERE_PATH}/sales?after={as_of}")).bearer(OPERATOR_KEY))
            .await
            .expect_status(200);
        assert_eq!(free, sales["total"]["free"]);
        assert_eq!(free == before, !cancelled);
    }
}

#[tokio::test(start_paused = true)]
async fn an_unchanged_programme_is_not_read_again_unless_the_queue_view_falls_behind() {
    let recorder = PrometheusBuilder::new().build_recorder();
    let _local = metrics::set_default_local_recorder(&recorder);
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let held_a_minute_later = async |events: &[Event]| {
        tokio::time::advance(std::time::Duration::from_mins(1)).await;
        world.apply_to_booking_view("premiere", events).await;
        let after = world.apply_to_queue_view("premiere", &events[..1]).await;
        world.send(&get(format!("{PREMIERE_PATH}?after={after}"))).await.expect_status(200)["seats"]["held"]
            .clone()
    };

    world.send(&get(PREMIERE_PATH)).await.expect_status(200);
    let before = booking_view_reads(&recorder.handle().render());
    assert_eq!(held_a_minute_later(&[joined(BEN, Some(2))]).await, 2);
    assert_eq!(booking_view_reads(&recorder.handle().render()), before);

    let missed_by_queue_view = hold_released(ANN, hold_id(1), &["A1", "A2"]);
    assert_eq!(held_a_minute_later(&[joined(CAT, Some(3)), missed_by_queue_view]).await, 0);
}
