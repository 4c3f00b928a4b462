//! `?after=`: responses reach the requested position, or report that the view lags.

use std::sync::Arc;
use std::time::Duration;

use usher_query::QueryConfig;
use usher_testing::Wait;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::{PREMIERE_PATH, TestApp, config, partition};

const WAIT: Wait = Wait::DEFAULT.every_ms(2);

fn next_position(as_of: &str) -> String {
    let (partition, position) = as_of.split_once('.').unwrap();
    format!("{partition}.{}", position.parse::<u64>().unwrap() + 1)
}

#[tokio::test]
async fn request_with_a_later_position_waits_for_the_view() {
    let world = Arc::new(TestApp::new());
    let as_of = world.apply_events("premiere", [opening_scheduled().into()]).await;
    let path = format!("{PREMIERE_PATH}/tickets/{ANN}?after={}", next_position(&as_of));
    let (server, call) = (Arc::clone(&world), get(path.clone()));
    let pending = tokio::spawn(async move { server.send(&call).await });
    // Wait until the request has subscribed, so that it receives the next notification.
    WAIT.until("the request to subscribe", async || world.announcer.listeners() > 1).await;
    assert!(!pending.is_finished());
    world.apply_events("premiere", [joined(ANN, None)]).await;
    assert_eq!(pending.await.unwrap().expect_status(200)["as_of"], next_position(&as_of));
}

#[tokio::test]
async fn lagging_view_returns_503_after_the_timeout() {
    let config = QueryConfig { after_timeout: Duration::from_millis(50), ..config() };
    let world = TestApp::with_config(config);
    let as_of = world.apply_events("premiere", events_until_hold(ANN)).await;
    let later = next_position(&as_of);
    for path in [
        String::new(),
        format!("/tickets/{ANN}"),
        format!("/tickets/{ANN}/proof"),
        "/draw".to_owned(),
        "/draw/cohort".to_owned(),
        "/showings/evening/seats".to_owned(),
        "/showings/evening/seats?since=1".to_owned(),
        "/plans/hall-1".to_owned(),
        format!("/holds/{}", hold_id(1)),
        format!("/bookings/{}", booking_id(1)),
    ] {
        let separator = if path.contains('?') { '&' } else { '?' };
        let response = world.send(&get(format!("{PREMIERE_PATH}{path}{separator}after={later}"))).await;
        assert!(response.header("retry-after").parse::<u64>().unwrap() >= 1, "{path}");
        assert_eq!(response.expect_problem(503, "view-behind")["after"], later, "{path}");
    }
    let response = world.send(&get(format!("/v1/openings?after={later}"))).await;
    response.expect_problem(503, "view-behind");
}

#[tokio::test]
async fn status_requires_both_views_to_reach_the_requested_position() {
    let config = QueryConfig { after_timeout: Duration::from_millis(50), ..config() };
    let world = TestApp::with_config(config);
    world.apply_events("premiere", [opening_scheduled().into()]).await;
    let events = [joined(ANN, None)];
    let as_of = world.apply_to_queue_view("premiere", &events).await;
    let of_ticket = get(format!("{PREMIERE_PATH}/tickets/{ANN}?after={as_of}"));
    world.send(&of_ticket).await.expect_status(200);
    let of_both = get(format!("{PREMIERE_PATH}?after={as_of}"));
    world.send(&of_both).await.expect_problem(503, "view-behind");
    let of_seats = get(format!("{PREMIERE_PATH}/showings/evening/seats?after={as_of}"));
    world.send(&of_seats).await.expect_problem(503, "view-behind");
    world.apply_to_booking_view("premiere", &events).await;
    assert_eq!(world.send(&of_both).await.expect_status(200)["lobby"], 1);
    assert_eq!(world.send(&of_seats).await.expect_status(200)["as_of"], as_of);
}

#[tokio::test]
async fn positions_of_other_partitions_are_ignored() {
    let world = TestApp::with_events([opening_scheduled().into()]).await;
    let other = (partition("premiere") + 1) % 4;
    let path = format!("{PREMIERE_PATH}?after={other}.99_{}.1", partition("premiere"));
    world.send(&get(path)).await.expect_status(200);
}

#[tokio::test]
async fn request_beyond_the_waiter_limit_gets_503_immediately() {
    let world = Arc::new(TestApp::with_config(QueryConfig { after_waiters: 2, ..config() }));
    let as_of = world.apply_events("premiere", [opening_scheduled().into()]).await;
    let call = get(format!("{PREMIERE_PATH}/draw?after={}", next_position(&as_of)));
    let mut pending: Vec<_> = (0..3)
        .map(|_| {
            let (world, call) = (Arc::clone(&world), call.clone());
            tokio::spawn(async move { world.send(&call).await })
        })
        .collect();
    WAIT.until("a response", async || pending.iter().any(|pending| pending.is_finished())).await;
    let refused = pending.iter().position(|pending| pending.is_finished()).unwrap();
    pending.swap_remove(refused).await.unwrap().expect_problem(503, "view-behind");
    assert!(pending.iter().all(|pending| !pending.is_finished()));
    world.apply_events("premiere", [joined(ANN, None)]).await;
    for pending in pending {
        pending.await.unwrap().expect_status(200);
    }
}

/// Simulates an emptied Redis or a new database. Without the 503, visitors who are waiting or hold seats
/// would be told that they have no place in the queue.
#[tokio::test]
async fn view_being_refilled_returns_503_instead_of_stale_data() {
    let world = TestApp::without_views("premiere", 3);
    let paths =
        [PREMIERE_PATH.to_owned(), format!("{PREMIERE_PATH}/tickets/{ANN}"), "/v1/openings".to_owned()];
    world.apply_events("premiere", [opening_scheduled().into()]).await;
    for path in &paths {
        let response = world.send(&get(path.as_str())).await;
        assert_ne!(response.header("retry-after"), "", "{path}");
        response.expect_problem(503, "view-filling");
    }
    world.apply_events("premiere", [joined(ANN, None), joined(BEN, None)]).await;
    for path in &paths {
        WAIT.until("status 200", async || world.send(&get(path.as_str())).await.status == 200).await;
    }
}

/// `serve` reports ready as soon as its views are filled, and a client may read at once.
#[tokio::test(start_paused = true)]
async fn view_that_was_filled_right_after_a_503_is_served_at_the_next_request() {
    let world = TestApp::without_views("premiere", 2);
    world.apply_events("premiere", [opening_scheduled().into()]).await;
    world.send(&get(PREMIERE_PATH)).await.expect_problem(503, "view-filling");

    world.apply_events("premiere", [joined(ANN, None)]).await;

    assert_eq!(world.send(&get(PREMIERE_PATH)).await.expect_status(200)["lobby"], 1);
}
