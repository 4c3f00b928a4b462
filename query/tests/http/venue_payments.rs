//! What bookings and their lists say about payments at the venue.

use serde_json::{Value, json};
use usher_events::event::{BookingConfirmed, BookingPaid, Event};
use usher_events::ids::PaymentReference;
use usher_events::plan::Money;
use usher_events::prices::Fares;

use crate::fixtures::*;
use crate::staff::{csv_lines, get_as_operator, money_in_krw, select_fields};
use crate::test_app::TestApp;

/// Ann holds and books one seat. If `payment` starts with `none-`, she confirms it herself.
fn book(n: u128, seat: &str, payment: &str, fares: Fares) -> [Event; 2] {
    let Event::BookingConfirmed(booked) = booking_confirmed(ANN, hold_id(n), &[seat]) else { unreachable!() };
    let (booking, payment_reference) = (booking_id(n), PaymentReference::new(payment).unwrap());
    let booked =
        BookingConfirmed { booking, payment_reference, reference: None, visit_ended: false, fares, ..booked };
    [held(ANN, hold_id(n), &[seat]), booked.into()]
}

/// Booking 1 is free, 2 and 5 are due, 3 was paid for in the shop, and 4 at the venue.
async fn app_with_unpaid_bookings() -> TestApp {
    let free = serde_json::from_value(json!({"A1": {"price": money_in_krw(0)}})).unwrap();
    let bookings = [
        book(1, "A1", "none-1", free),
        book(2, "A2", "none-2", Fares::default()),
        book(3, "A3", "card", Fares::default()),
        book(4, "A4", "none-4", Fares::default()),
        book(5, "B1", "none-5", Fares::default()),
    ];
    let paid = BookingPaid {
        at: at(120),
        booking: booking_id(4),
        ticket: ANN,
        payment_reference: PaymentReference::new("none-4").unwrap(),
        showing: evening(),
        amount: Money { amount: 19_000, currency: "KRW".to_owned() },
    };
    let inside = [joined(ANN, Some(1)), visitor_admitted(ANN, 1, at(70)), entered(ANN)];
    TestApp::with_events(open_queue_with(inside.into_iter().chain(bookings.concat()).chain([paid.into()])))
        .await
}

#[tokio::test]
async fn a_booking_and_its_row_show_the_amount_due_or_when_it_was_paid() {
    let (app, due) = (app_with_unpaid_bookings().await, money_in_krw(19_000));
    let expected =
        json!([[null, null], [due, null], [null, null], [null, at(120).to_rfc3339()], [due, null]]);
    assert_eq!(
        select_fields(&get_as_operator(&app, "bookings").await["bookings"], &["due", "paid_at"]),
        expected
    );
    let mut bookings = Vec::new();
    for n in 1..=5 {
        bookings.push(get_as_operator(&app, &format!("bookings/{}", booking_id(n))).await);
    }
    assert_eq!(select_fields(&Value::from(bookings), &["due", "paid_at"]), expected);
}

#[tokio::test]
async fn the_unpaid_list_neither_shows_nor_counts_free_bookings() {
    let app = app_with_unpaid_bookings().await;
    for list in ["bookings?unpaid=true&limit=1", "bookings?unpaid=true&limit=1&changed_after=start"] {
        let mut page = get_as_operator(&app, list).await;
        assert_eq!(page["total"], 2);
        for expected in [booking_id(2), booking_id(5)] {
            assert_eq!(select_fields(&page["bookings"], &["booking"]), json!([[expected]]));
            page = get_as_operator(&app, &format!("{list}&cursor={}", page["next"].as_str().unwrap())).await;
        }
        assert_eq!((&page["bookings"], &page["next"]), (&json!([]), &Value::Null));
    }
}

#[tokio::test]
async fn the_csv_has_the_amount_due_the_time_of_payment_and_the_hall() {
    let lines = csv_lines(&app_with_unpaid_bookings().await, "bookings?unpaid=true&format=csv").await;
    assert_eq!(lines.len(), 3);
    assert!(lines[0].contains("\tchannel\tdue\tpaid_at\thall\t"), "{lines:?}");
    assert!(lines[1].contains("\t19000\t\tHall\t"), "{lines:?}");
}
