//! Server-sent events. The clock is paused, so waiting is free and elapsed times are exact.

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

/// Ann releases her seats and holds them again, `times` times.
async fn release_and_rehold(world: &TestApp, times: u128) {
    for n in 0..times {
        world.apply_events("premiere", [hold_released(ANN, hold_id(n + 1), &["A1", "A2"])]).await;
        world.apply_events("premiere", [held(ANN, hold_id(n + 2), &["A1", "A2"])]).await;
    }
}

async fn advance_seconds(seconds: u64) {
    tokio::time::sleep(Duration::from_secs(seconds)).await;
}

#[tokio::test(start_paused = true)]
async fn subscriber_gets_the_status_on_connect_and_on_each_change() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&status_updates_request()).await;
    let first = listener.expect_event("status").await;
    assert!((1_000..5_000).contains(&listener.retry_ms.unwrap()));
    assert_eq!((&first.data["inside"], &*first.id), (&json!(1), "8"));
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    let next = listener.expect_event("status").await;
    assert_eq!((&next.data["waiting"], &*next.id), (&json!(1), "9"));
    assert_eq!(next.data["as_of"], format!("{}.9", partition("premiere")));
}

#[tokio::test(start_paused = true)]
async fn streamed_status_matches_the_status_route() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (mut one, mut other) =
        (world.subscribe(&status_updates_request()).await, world.subscribe(&status_updates_request()).await);
    let first = one.expect_event("status").await;
    assert_eq!(first, other.expect_event("status").await);
    let mut polled = world.send(&get(PREMIERE_PATH)).await.expect_status(200);
    polled["server_time"] = first.data["server_time"].clone();
    assert_eq!(first.data, polled);
}

#[tokio::test(start_paused = true)]
async fn status_is_sent_at_most_once_a_second() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&status_updates_request()).await;
    listener.expect_event("status").await;
    let started = Instant::now();
    let mut received = Vec::new();
    for number in 2..402u32 {
        let mut ticket = ANN;
        ticket.0[..4].copy_from_slice(&number.to_be_bytes());
        world.apply_events("premiere", [joined(ticket, Some(number))]).await;
        tokio::time::sleep(Duration::from_millis(10)).await;
        if number % 100 == 0 {
            received.push((listener.expect_event("status").await, started.elapsed()));
        }
    }
    received.push((listener.expect_event("status").await, started.elapsed()));
    assert_eq!(received.last().unwrap().0.data["waiting"], 400, "the last change must be sent");
    assert!(
        received.len() as u64 <= started.elapsed().as_secs() + 1,
        "{} events in {:?}",
        received.len(),
        started.elapsed()
    );
}

#[tokio::test(start_paused = true)]
async fn unchanged_opening_sends_only_keepalives() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&status_updates_request()).await;
    listener.expect_event("status").await;
    let started = Instant::now();
    world.apply_events("encore", [opening_scheduled().into()]).await;
    advance_seconds(40).await;
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    listener.expect_event("status").await;
    assert_eq!(listener.keepalive_count as u64, started.elapsed().as_secs() / 15);
}

#[tokio::test(start_paused = true)]
async fn showing_stream_sends_a_base_version_and_then_seat_changes() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&evening_updates_request()).await;
    listener.expect_event("status").await;
    let begin = listener.expect_event("seats").await;
    assert_eq!(
        (&begin.data["version"], &begin.data["since"], &begin.data["seats"]),
        (&json!(1), &json!(1), &json!([]))
    );
    assert_eq!(begin.id, "8-1");
    world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    world.apply_events("premiere", [held(ANN, hold_id(2), &["B1"])]).await;
    let changes = listener.expect_event("seats").await;
    assert_eq!(
        (&changes.data["since"], &changes.data["version"], &*changes.id),
        (&json!(1), &json!(3), "8-3")
    );
    assert_eq!(seat_changes(&changes.data), [("A1", "free"), ("A2", "free"), ("B1", "held")]);
    assert_eq!(changes.data["showing"], "evening");
    // The status also changes, since it counts seats. An event id is the log position plus the seat map
    // version.
    assert_eq!(listener.expect_event("status").await.id, "10-3");
}

#[tokio::test(start_paused = true)]
async fn reconnecting_subscriber_gets_exactly_the_missed_events() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&evening_updates_request()).await;
    listener.expect_event("status").await;
    let last_id = listener.expect_event("seats").await.id;
    drop(listener);
    let mut other = world.subscribe(&evening_updates_request()).await;
    release_and_rehold(&world, 1).await;
    advance_seconds(2).await;
    world.apply_events("premiere", [booking_confirmed(ANN, hold_id(2), &["A1", "A2"])]).await;
    advance_seconds(2).await;
    let mut resumed = world.subscribe(&evening_updates_request().header("last-event-id", &last_id)).await;
    let (first, second) = (resumed.expect_event("seats").await, resumed.expect_event("seats").await);
    assert_eq!((&first.data["since"], &first.data["version"]), (&json!(1), &json!(3)));
    assert_eq!((&second.data["since"], &second.data["version"]), (&json!(3), &json!(4)));
    assert_eq!(seat_changes(&second.data), [("A1", "booked"), ("A2", "booked")]);
    let status = resumed.expect_event("status").await;
    assert_eq!(status.data["seats"]["booked"], 2);
    // The replayed events match those of a subscriber who stayed connected, and resuming again replays
    // nothing.
    let stayed: Vec<_> = [
        other.next_event().await,
        other.next_event().await,
        other.next_event().await,
        other.next_event().await,
    ]
    .into();
    assert_eq!(stayed[2].as_ref().unwrap(), &first);
    let mut again = world.subscribe(&evening_updates_request().header("last-event-id", &status.id)).await;
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    assert_eq!(again.expect_event("status").await.data["waiting"], 1);
}

#[tokio::test(start_paused = true)]
async fn subscriber_whose_missed_events_were_discarded_gets_a_reset() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listener = world.subscribe(&evening_updates_request()).await;
    listener.expect_event("status").await;
    let last_id = listener.expect_event("seats").await.id;
    for n in 0..150 {
        release_and_rehold_slowly(&world, n).await;
    }
    let mut resumed = world.subscribe(&evening_updates_request().header("last-event-id", &last_id)).await;
    resumed.expect_event("reset").await;
    resumed.expect_event("status").await;
    let begin = resumed.expect_event("seats").await;
    assert_eq!((&begin.data["version"], &begin.data["since"]), (&json!(301), &json!(301)));
}

/// Releases and holds seats a second apart, so that each change is its own event.
async fn release_and_rehold_slowly(world: &TestApp, n: u128) {
    world.apply_events("premiere", [hold_released(ANN, hold_id(n + 1), &["A1", "A2"])]).await;
    advance_seconds(1).await;
    world.apply_events("premiere", [held(ANN, hold_id(n + 2), &["A1", "A2"])]).await;
    advance_seconds(1).await;
}

#[tokio::test(start_paused = true)]
async fn invalid_or_future_last_event_id_causes_a_reset() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for (call, id) in [
        (status_updates_request(), "yesterday"),
        (status_updates_request(), "9"),
        (evening_updates_request(), "8"),
        (evening_updates_request(), "8-2"),
        (evening_updates_request(), "18446744073709551616-1"),
    ] {
        let mut listener = world.subscribe(&call.header("last-event-id", id)).await;
        listener.expect_event("reset").await;
        listener.expect_event("status").await;
    }
}

#[tokio::test(start_paused = true)]
async fn stream_can_be_resumed_on_another_instance() {
    let (one, other) = (
        TestApp::with_events(events_until_hold(ANN)).await,
        TestApp::with_events(events_until_hold(ANN)).await,
    );
    let mut listener = one.subscribe(&evening_updates_request()).await;
    listener.expect_event("status").await;
    let last_id = listener.expect_event("seats").await.id;
    let mut moved = other.subscribe(&evening_updates_request().header("last-event-id", &last_id)).await;
    other.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    assert_eq!(moved.expect_event("seats").await.data["since"], 1);
}

#[tokio::test(start_paused = true)]
async fn slow_subscriber_is_disconnected_while_others_get_every_event() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (mut slow, mut quick) = (
        world.subscribe(&evening_updates_request()).await,
        world.subscribe(&evening_updates_request()).await,
    );
    quick.expect_event("status").await;
    let mut version = quick.expect_event("seats").await.data["version"].as_u64().unwrap();
    for n in 0..60 {
        release_and_rehold_slowly(&world, n).await;
        while version < 1 + 2 * (n as u64 + 1) {
            let received = quick.next_event().await.unwrap();
            if received.name == "seats" {
                assert_eq!(received.data["since"], version);
                version = received.data["version"].as_u64().unwrap();
            }
        }
    }
    slow.expect_event("status").await;
    slow.expect_event("seats").await;
    assert_eq!(slow.next_event().await, None, "the slow subscriber must be disconnected");
}

#[tokio::test(start_paused = true)]
async fn subscriber_beyond_the_limit_gets_503_until_another_disconnects() {
    let world = TestApp::with_config(QueryConfig { updates_connections: 2, ..config() });
    world.apply_events("premiere", events_until_hold(ANN)).await;
    let (one, _other) =
        (world.subscribe(&status_updates_request()).await, world.subscribe(&evening_updates_request()).await);
    let refused = world.send(&status_updates_request()).await;
    assert!(refused.header("retry-after").parse::<u64>().unwrap() >= 10);
    refused.expect_problem(503, "too-many-listeners");
    drop(one);
    world.subscribe(&status_updates_request()).await.expect_event("status").await;
}

#[tokio::test(start_paused = true)]
async fn unknown_opening_or_showing_returns_404_and_frees_its_connection_slot() {
    let world = TestApp::with_config(QueryConfig { updates_connections: 1, ..config() });
    world.apply_events("premiere", events_until_hold(ANN)).await;
    for path in ["/v1/openings/encore/updates", "/v1/openings/premiere/updates?showing=midnight"] {
        world.send(&get(path)).await.expect_problem(404, "not-found");
    }
    world.subscribe(&status_updates_request()).await.expect_event("status").await;
}

#[tokio::test(start_paused = true)]
async fn one_seat_change_reaches_hundreds_of_subscribers() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listeners = Vec::new();
    for _ in 0..500 {
        listeners.push(world.subscribe(&evening_updates_request()).await);
    }
    world.apply_events("premiere", [hold_released(ANN, hold_id(1), &["A1", "A2"])]).await;
    for listener in &mut listeners {
        listener.expect_event("status").await;
        listener.expect_event("seats").await;
        assert_eq!(listener.expect_event("seats").await.data["version"], 2);
    }
}

#[tokio::test(start_paused = true)]
async fn shutdown_closes_all_streams_with_randomised_retry_delays() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let mut listeners = Vec::new();
    for _ in 0..10 {
        listeners.extend([
            world.subscribe(&status_updates_request()).await,
            world.subscribe(&evening_updates_request()).await,
        ]);
    }
    for listener in &mut listeners {
        listener.expect_event("status").await;
        listener.retry_ms = None;
    }
    world.shutdown_token.cancel();
    let mut times = std::collections::BTreeSet::new();
    for listener in &mut listeners {
        while listener.next_event().await.is_some() {}
        times.insert(listener.retry_ms.expect("a closing stream must send a retry delay"));
    }
    assert!(times.len() > 10, "retry delays must be spread out: {times:?}");
}

#[tokio::test(start_paused = true)]
async fn stream_without_subscribers_is_dropped_and_recreated_on_demand() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    world.subscribe(&evening_updates_request()).await.expect_event("status").await;
    advance_seconds(60).await;
    world.apply_events("premiere", [joined(BEN, Some(2)), OpeningPaused { at: at(99) }.into()]).await;
    let mut listener = world.subscribe(&evening_updates_request().header("last-event-id", "8-1")).await;
    assert_eq!(listener.expect_event("status").await.data["state"], "paused");
}
