//! A view that has stalled behind the log serves what it has, and never says that something does not exist.

use std::time::{Duration, Instant};

use crate::fixtures::*;
use crate::requests::{OPERATOR_KEY, TestRequest, get};
use crate::test_app::{PREMIERE_PATH, TestApp};

fn as_staff(path: &str) -> TestRequest {
    let path = if path.starts_with("/v1") { path.to_owned() } else { format!("{PREMIERE_PATH}{path}") };
    get(path).bearer(OPERATOR_KEY)
}

/// Lets the views' positions be polled for `seconds` of the paused clock.
async fn pass(seconds: u64) {
    tokio::time::sleep(Duration::from_secs(seconds)).await;
}

/// Repeats a request until it gets `status`. Cached responses expire by the real clock, not by the paused one.
async fn wait_for_status(app: &TestApp, path: &str, status: u16) {
    let deadline = Instant::now() + Duration::from_secs(20);
    while app.send(&as_staff(path)).await.status != status {
        assert!(Instant::now() < deadline, "{path} never responded with {status}");
        tokio::task::yield_now().await;
    }
}

#[tokio::test(start_paused = true)]
async fn booking_that_a_stalled_view_lacks_gets_503_until_the_view_has_caught_up() {
    let (known, sale) = (events_until_hold(ANN), [booking_confirmed(ANN, hold_id(1), &["A1", "A2"])]);
    let app = TestApp::without_views("premiere", known.len() + sale.len());
    app.apply_events("premiere", known).await;
    app.apply_to_queue_view("premiere", &sale).await;
    pass(32).await;

    let lookups = [
        format!("/bookings/{}", booking_id(1)),
        format!("/bookings?reference={BOOKING_REFERENCE}"),
        "/bookings?payment_reference=pay-1".to_owned(),
        "/refunds?payment_reference=pay-1".to_owned(),
        format!("/v1/search?q={BOOKING_REFERENCE}"),
    ];
    for path in &lookups {
        app.send(&as_staff(path)).await.expect_problem(503, "view-filling");
    }
    for path in ["", "/showings/evening/seats", "/holds", "/refunds", &format!("/holds/{}", hold_id(1))] {
        app.send(&as_staff(path)).await.expect_status(200);
    }
    // The queue view is healthy.
    app.send(&as_staff(&format!("/tickets/{BEN}"))).await.expect_problem(404, "not-found");

    app.apply_to_booking_view("premiere", &sale).await;
    pass(2).await;
    for path in &lookups {
        app.send(&as_staff(path)).await.expect_status(200);
    }
    app.send(&as_staff(&format!("/bookings/{}", booking_id(2)))).await.expect_problem(404, "not-found");
}

#[tokio::test(start_paused = true)]
async fn views_that_stall_while_they_are_served_deny_no_ticket_or_showing() {
    let known = events_until_hold(ANN);
    let app = TestApp::without_views("premiere", known.len());
    app.apply_events("premiere", known).await;
    let missing =
        [format!("/tickets/{BEN}"), "/showings/late/seats".to_owned(), "/updates?showing=late".to_owned()];

    pass(60).await;
    app.grow_log("premiere", 1);
    pass(2).await;
    for path in &missing {
        app.send(&as_staff(path)).await.expect_problem(404, "not-found");
    }

    pass(30).await;
    for path in &missing {
        app.send(&as_staff(path)).await.expect_problem(503, "view-filling");
    }
    app.send(&as_staff(&format!("/tickets/{ANN}"))).await.expect_status(200);
}

#[tokio::test(start_paused = true)]
async fn showings_that_were_refused_before_the_stall_was_noticed_are_served_afterwards() {
    let (known, sale) = (events_until_hold(ANN), [booking_confirmed(ANN, hold_id(1), &["A1", "A2"])]);
    let app = TestApp::without_views("premiere", known.len() + sale.len());
    app.apply_events("premiere", known).await;
    app.apply_to_queue_view("premiere", &sale).await;

    for status in [503, 200] {
        for path in ["/showings", "/venues"] {
            wait_for_status(&app, path, status).await;
        }
        pass(32).await;
    }
}

#[tokio::test(start_paused = true)]
async fn opening_that_the_stalled_booking_view_lacks_does_not_look_empty() {
    let app = TestApp::without_views("premiere", 0);
    let scheduled = [opening_scheduled().into()];
    pass(2).await;
    app.grow_log("premiere", 1);
    app.apply_to_queue_view("premiere", &scheduled).await;
    app.send(&as_staff("")).await.expect_status(200);
    let paths = ["/showings", "/venues", "/halls", "/sales"];

    pass(32).await;
    for path in paths {
        wait_for_status(&app, path, 503).await;
    }
    assert_eq!(app.send(&as_staff("")).await.expect_status(200)["seats_unknown"], true);

    app.apply_to_booking_view("premiere", &scheduled).await;
    pass(2).await;
    for path in paths {
        wait_for_status(&app, path, 200).await;
    }
    assert!(app.send(&as_staff("")).await.expect_status(200).get("seats_unknown").is_none());
}
