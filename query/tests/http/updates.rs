//! What changes, told to many at once. The clock is paused: waiting costs
//! nothing, and how long it was is exact.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::Instant;
use usher_events::event::*;
use usher_query::QueryConfig;

use crate::fixtures::*;
use crate::requests::{TestRequest, get};
use crate::test_app::{PREMIERE_PATH, TestApp, config, partition};

fn status_updates_request() -> TestRequest {
    get(format!("{PREMIERE_PATH}/updates"))
}

fn evening_updates_request() -> TestRequest {
    get(format!("{PREMIERE_PATH}/updates?showing=evening"))
}

fn seat_changes(data: &Value) -> Vec<(&str, &str)> {
    let seats = data["seats"].as_array().unwrap();
    seats.iter().map(|seat| (seat["seat"].as_str().unwrap(), seat["state"].as_str().unwrap())).collect()
}

/// Ann gives her seats back, and takes them again, so many times.
async fn release_and_rehold(world: &TestApp, times: u128) {
    for n in 0..times {
        world.apply_events("premiere", [hold_released(ANN, hold_id(n + 1), &["A1", "A2"])]).await;
        world.apply_events("premiere", [held(ANN, hold_id(n + 2), &["A1", "A2"])]).await;
    }
}

/// Lets `seconds` pass.
async fn advance_seconds(seconds: u64) {
    tokio::time::sleep(Duration::from_secs(seconds)).await;
}

#[tokio::test(start_paused = true)]
async fn who_comes_gets_the_status_at_once_and_again_when_it_changes() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&status_updates_request()).await;
    let first = listener.expect("status").await;
    assert!((1_000..5_000).contains(&listener.retry_ms.unwrap()));
    assert_eq!((&first.data["inside"], &*first.id), (&json!(1), "8"));
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    let next = listener.expect("status").await;
    assert_eq!((&next.data["waiting"], &*next.id), (&json!(1), "9"));
    assert_eq!(next.data["as_of"], format!("{}.9", partition("premiere")));
}

#[tokio::test(start_paused = true)]
async fn everyone_is_told_the_same_bytes_as_the_status_query_tells() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (mut one, mut other) =
        (world.subscribe(&status_updates_request()).await, world.subscribe(&status_updates_request()).await);
    let first = one.expect("status").await;
    assert_eq!(first, other.expect("status").await);
    let mut polled = world.send(&get(PREMIERE_PATH)).await.expect(200);
    polled["server_time"] = first.data["server_time"].clone();
    assert_eq!(first.data, polled);
}

#[tokio::test(start_paused = true)]
async fn a_status_is_told_once_a_second_however_much_happens() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&status_updates_request()).await;
    listener.expect("status").await;
    let started = Instant::now();
    let mut received = Vec::new();
    for number in 2..402u32 {
        let mut ticket = ANN;
        ticket.0[..4].copy_from_slice(&number.to_be_bytes());
        world.apply_events("premiere", [joined(ticket, Some(number))]).await;
        tokio::time::sleep(Duration::from_millis(10)).await;
        if number % 100 == 0 {
            received.push((listener.expect("status").await, started.elapsed()));
        }
    }
    received.push((listener.expect("status").await, started.elapsed()));
    assert_eq!(received.last().unwrap().0.data["waiting"], 400, "the last change is not lost");
    assert!(
        received.len() as u64 <= started.elapsed().as_secs() + 1,
        "{} in {:?}",
        received.len(),
        started.elapsed()
    );
}

#[tokio::test(start_paused = true)]
async fn what_changes_nothing_is_not_told_and_the_connection_is_shown_to_be_well() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&status_updates_request()).await;
    listener.expect("status").await;
    let started = Instant::now();
    world.apply_events("encore", [opening_scheduled().into()]).await;
    advance_seconds(40).await;
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    listener.expect("status").await;
    assert_eq!(listener.keepalives as u64, started.elapsed().as_secs() / 15);
}

#[tokio::test(start_paused = true)]
async fn with_a_showing_the_changes_of_its_seats_are_told_from_the_version_on_that_it_begins_with() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&evening_updates_request()).await;
    listener.expect("status").await;
    let begin = listener.expect("seats").await;
    assert_eq!(
        (&begin.data["version"], &begin.data["since"], &begin.data["seats"]),
        (&json!(1), &json!(1), &json!([]))
    );
    assert_eq!(begin.id, "8-1");
    world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    world.apply_events("premiere", [held(ANN, hold_id(2), &["B1"])]).await;
    let changes = listener.expect("seats").await;
    assert_eq!(
        (&changes.data["since"], &changes.data["version"], &*changes.id),
        (&json!(1), &json!(3), "8-3")
    );
    assert_eq!(seat_changes(&changes.data), [("A1", "free"), ("A2", "free"), ("B1", "held")]);
    assert_eq!(changes.data["showing"], "evening");
    // The status counts seats, too; the id of each tells both.
    assert_eq!(listener.expect("status").await.id, "10-3");
}

#[tokio::test(start_paused = true)]
async fn who_comes_back_is_told_what_they_missed_and_no_more() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&evening_updates_request()).await;
    listener.expect("status").await;
    let last_id = listener.expect("seats").await.id;
    drop(listener);
    let mut other = world.subscribe(&evening_updates_request()).await;
    release_and_rehold(&world, 1).await;
    advance_seconds(2).await;
    world.apply_events("premiere", [booking_confirmed(ANN, hold_id(2), &["A1", "A2"])]).await;
    advance_seconds(2).await;
    let mut resumed = world.subscribe(&evening_updates_request().header("last-event-id", &last_id)).await;
    let (first, second) = (resumed.expect("seats").await, resumed.expect("seats").await);
    assert_eq!((&first.data["since"], &first.data["version"]), (&json!(1), &json!(3)));
    assert_eq!((&second.data["since"], &second.data["version"]), (&json!(3), &json!(4)));
    assert_eq!(seat_changes(&second.data), [("A1", "booked"), ("A2", "booked")]);
    let status = resumed.expect("status").await;
    assert_eq!(status.data["seats"]["booked"], 2);
    // The same as who had stayed, and all there is.
    let stayed: Vec<_> =
        [other.next().await, other.next().await, other.next().await, other.next().await].into();
    assert_eq!(stayed[2].as_ref().unwrap(), &first);
    let mut again = world.subscribe(&evening_updates_request().header("last-event-id", &status.id)).await;
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    assert_eq!(again.expect("status").await.data["waiting"], 1);
}

#[tokio::test(start_paused = true)]
async fn who_missed_more_than_is_kept_is_told_to_ask_again() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&evening_updates_request()).await;
    listener.expect("status").await;
    let last_id = listener.expect("seats").await.id;
    for n in 0..150 {
        release_and_rehold_slowly(&world, n).await;
    }
    let mut resumed = world.subscribe(&evening_updates_request().header("last-event-id", &last_id)).await;
    resumed.expect("reset").await;
    resumed.expect("status").await;
    let begin = resumed.expect("seats").await;
    assert_eq!((&begin.data["version"], &begin.data["since"]), (&json!(301), &json!(301)));
}

/// Two changes that are told apart.
async fn release_and_rehold_slowly(world: &TestApp, n: u128) {
    world.apply_events("premiere", [hold_released(ANN, hold_id(n + 1), &["A1", "A2"])]).await;
    advance_seconds(1).await;
    world.apply_events("premiere", [held(ANN, hold_id(n + 2), &["A1", "A2"])]).await;
    advance_seconds(1).await;
}

#[tokio::test(start_paused = true)]
async fn an_id_that_says_nothing_here_is_a_reset() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for (call, id) in [
        (status_updates_request(), "yesterday"),
        (status_updates_request(), "9"),
        (evening_updates_request(), "8"),
        (evening_updates_request(), "8-2"),
        (evening_updates_request(), "18446744073709551616-1"),
    ] {
        let mut listener = world.subscribe(&call.header("last-event-id", id)).await;
        listener.expect("reset").await;
        listener.expect("status").await;
    }
}

#[tokio::test(start_paused = true)]
async fn another_instance_goes_on_where_the_first_one_was() {
    let (one, other) = (
        TestApp::with_events(events_until_hold(ANN)).await,
        TestApp::with_events(events_until_hold(ANN)).await,
    );
    let mut listener = one.subscribe(&evening_updates_request()).await;
    listener.expect("status").await;
    let last_id = listener.expect("seats").await.id;
    let mut moved = other.subscribe(&evening_updates_request().header("last-event-id", &last_id)).await;
    other.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    assert_eq!(moved.expect("seats").await.data["since"], 1);
}

#[tokio::test(start_paused = true)]
async fn a_slow_reader_is_dropped_and_the_others_are_told_everything() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (mut slow, mut quick) = (
        world.subscribe(&evening_updates_request()).await,
        world.subscribe(&evening_updates_request()).await,
    );
    quick.expect("status").await;
    let mut version = quick.expect("seats").await.data["version"].as_u64().unwrap();
    for n in 0..60 {
        release_and_rehold_slowly(&world, n).await;
        while version < 1 + 2 * (n as u64 + 1) {
            let received = quick.next().await.unwrap();
            if received.name == "seats" {
                assert_eq!(received.data["since"], version);
                version = received.data["version"].as_u64().unwrap();
            }
        }
    }
    slow.expect("status").await;
    slow.expect("seats").await;
    assert_eq!(slow.next().await, None, "it was too far behind");
}

#[tokio::test(start_paused = true)]
async fn one_more_than_may_listen_is_503_until_another_leaves() {
    let world = TestApp::with_config(QueryConfig { updates_connections: 2, ..config() });
    world.apply_events("premiere", events_until_hold(ANN)).await;
    let (one, _other) =
        (world.subscribe(&status_updates_request()).await, world.subscribe(&evening_updates_request()).await);
    let refused = world.send(&status_updates_request()).await;
    assert!(refused.header("retry-after").parse::<u64>().unwrap() >= 10);
    refused.problem(503, "too-many-listeners");
    drop(one);
    world.subscribe(&status_updates_request()).await.expect("status").await;
}

#[tokio::test(start_paused = true)]
async fn what_is_not_there_is_404_and_takes_no_place() {
    let world = TestApp::with_config(QueryConfig { updates_connections: 1, ..config() });
    world.apply_events("premiere", events_until_hold(ANN)).await;
    for path in ["/v1/openings/encore/updates", "/v1/openings/premiere/updates?showing=midnight"] {
        world.send(&get(path)).await.problem(404, "not-found");
    }
    world.subscribe(&status_updates_request()).await.expect("status").await;
}

#[tokio::test(start_paused = true)]
async fn hundreds_are_told_by_one_look_at_the_view() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listeners = Vec::new();
    for _ in 0..500 {
        listeners.push(world.subscribe(&evening_updates_request()).await);
    }
    world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    for listener in &mut listeners {
        listener.expect("status").await;
        listener.expect("seats").await;
        assert_eq!(listener.expect("seats").await.data["version"], 2);
    }
}

#[tokio::test(start_paused = true)]
async fn when_the_instance_ends_so_do_all_connections_and_each_is_told_another_time_to_come_back() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listeners = Vec::new();
    for _ in 0..10 {
        listeners.extend([
            world.subscribe(&status_updates_request()).await,
            world.subscribe(&evening_updates_request()).await,
        ]);
    }
    for listener in &mut listeners {
        listener.expect("status").await;
        listener.retry_ms = None;
    }
    world.stop.cancel();
    let mut times = std::collections::BTreeSet::new();
    for listener in &mut listeners {
        while listener.next().await.is_some() {}
        times.insert(listener.retry_ms.expect("it is told when"));
    }
    assert!(times.len() > 10, "they would all come at once: {times:?}");
}

#[tokio::test(start_paused = true)]
async fn a_stream_that_nobody_listens_to_ends_and_begins_anew_for_who_comes_later() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    world.subscribe(&evening_updates_request()).await.expect("status").await;
    advance_seconds(60).await;
    world.apply_events("premiere", [joined(BEN, Some(2)), OpeningPaused { at: at(99) }.into()]).await;
    let mut listener = world.subscribe(&evening_updates_request().header("last-event-id", "8-1")).await;
    assert_eq!(listener.expect("status").await.data["state"], "paused");
}
