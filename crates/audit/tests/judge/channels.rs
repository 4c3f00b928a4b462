//! Tests that reports and explanations distinguish sales channels from visitors and staff.

use serde_json::json;
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, Ticket};
use usher_opening::Command;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, seats, staff};

use crate::explain_ticket;
use crate::report_statements::{assert_contains_all, join_and_enter, reports};

pub(crate) fn sell_through_channel(sale: &mut ScriptedSale, channel: &str, names: &str) -> BookingId {
    let (ticket, hold, booking) =
        (Ticket::for_channel(channel).unwrap(), HoldId(sale.id()), BookingId(sale.id()));
    let (showing, seats, ticket_types) = (evening_showing(), seats(names), Default::default());
    sale.submit(
        Actor::Channel(ticket),
        Command::Hold { hold, ticket, showing, seats, wheelchair: false, ticket_types },
    );
    let payment_reference = PaymentReference::new(&format!("till-{}", sale.log.len())).unwrap();
    sale.submit(
        Actor::Channel(ticket),
        Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() },
    );
    booking
}

/// A visitor books A1, `kiosk-1` sells A2, and `phone` sells A3 to A5, of which staff cancel A5.
fn sale_with_two_channels() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(1);
    let visitor = join_and_enter(&mut sale, 1);
    let hold = sale.hold(visitor, "A1");
    sale.pay(hold, "p-1");
    sell_through_channel(&mut sale, "kiosk-1", "A2");
    let booking = sell_through_channel(&mut sale, "phone", "A3 A4 A5");
    sale.submit(staff(), Command::Cancel { booking, seat: seats("A5").pop(), as_visitor: false });
    sale
}

#[test]
fn the_report_counts_each_channels_sales_apart_from_the_visitors_bookings() {
    let [english, korean] = reports(&sale_with_two_channels().log);
    assert_contains_all(
        &english,
        &[
            "Sold: 4 of 5 seats (1 through the queue, 0 at the box office, 3 by sales channels).",
            "Of these, sold by sales channel kiosk-1",
        ],
    );
    assert_contains_all(&korean, &["(대기열 1석, 매표소 0석, 판매 창구 3석)", "그중 판매 창구 phone 판매분"]);
}

#[test]
fn the_explanation_of_a_channels_ticket_lists_only_its_own_holds_and_bookings() {
    let [english, korean] =
        explain_ticket(&sale_with_two_channels().log, &Ticket::for_channel("phone").unwrap());
    assert_contains_all(
        &english,
        &[
            "belongs to sales channel `phone`, which sells seats in `lights` without queueing.",
            "Sales channel `phone` confirmed the booking of A3 A4 A5",
            "Staff key `kim` cancelled the booking of A5",
        ],
    );
    assert_eq!(english.matches("SeatsHeld").count(), 1, "{english}");
    assert_contains_all(&korean, &["`phone` 판매 창구가 A3 A4 A5 (evening) 좌석의 예매를 확정했습니다."]);
}

#[test]
fn the_box_offices_ticket_is_explained_without_the_channels_sales() {
    let mut sale = sale_with_two_channels();
    sale.hold(Ticket::HOUSE, "A5");
    let [english, korean] = explain_ticket(&sale.log, &Ticket::HOUSE);
    assert_contains_all(&english, &["belongs to the box office", "Staff key `kim` held A5"]);
    assert_eq!(english.matches("SeatsHeld").count(), 1, "{english}");
    assert_contains_all(&korean, &["매표소입니다."]);
}

#[test]
fn the_ticket_of_a_channel_that_sold_nothing_gets_an_error_that_names_the_channel() {
    let [english, korean] =
        explain_ticket(&sale_with_two_channels().log, &Ticket::for_channel("idle").unwrap());
    assert_eq!(english, "this ticket belongs to sales channel `idle`, which held no seats in this opening");
    assert_contains_all(&korean, &["`idle` 판매 창구의 것이며"]);
}
