//! A showing's sales figures come from one moment, also while its seats change.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::PaymentReference;

use crate::fixtures::*;
use crate::staff::get_as_operator;
use crate::test_app::TestApp;

/// Ann cancels her two seats, and then holds three others.
fn cancellation_and_hold() -> [Event; 2] {
    let cancelled = BookingCancelled {
        at: at(130),
        booking: booking_id(1),
        ticket: ANN,
        payment_reference: PaymentReference::new("pay-1").unwrap(),
        showing: evening(),
        freed: seats(&["A1", "A2"]),
        remaining: Vec::new(),
        fares: Default::default(),
        unpaid: false,
        blocked: None,
        exchanged_for: None,
    };
    [cancelled.into(), held(ANN, hold_id(2), &["B1", "B2", "B3"])]
}

#[tokio::test]
async fn seats_that_change_during_a_count_are_counted_as_before_or_as_after() {
    // The count lets other tasks run between showings, so the evening goes last.
    let mut scheduled = opening_scheduled();
    scheduled.showings.reverse();
    let mut events = events_until_hold(ANN);
    events[0] = scheduled.into();
    events.push(booking_confirmed(ANN, hold_id(1), &["A1", "A2"]));

    for turns in 0..6 {
        let app = TestApp::with_events(events.clone()).await;
        get_as_operator(&app, "policy").await;
        let change = async {
            for _ in 0..turns {
                tokio::task::yield_now().await;
            }
            app.apply_to_booking_view("premiere", &cancellation_and_hold()).await;
        };
        let (sales, ()) = tokio::join!(get_as_operator(&app, "sales"), change);

        let figures = json!(["free", "held", "booked", "bookings"].map(|name| &sales["showings"][1][name]));
        assert!(
            [json!([5, 0, 2, 1]), json!([4, 3, 0, 0])].contains(&figures),
            "after {turns} turns: {figures}"
        );
    }
}
