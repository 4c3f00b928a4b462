//! Tests the public events of exchanges, and of refunds that staff take over.

use serde_json::{Value, json};
use usher_events::ids::{BookingId, HoldId, PaymentReference, RefundId, Ticket};
use usher_opening::{Command, ExchangeRequest};
use usher_testing::simulated_sale::{ScriptedSale, opening, seats, shop, staff};

use crate::support::{data_of, krw, translate};

/// A sale with one booking of A1 and A2, at 11,000 won each. The box office sold it, unless it `is_online`.
fn sale_with_booking(is_online: bool) -> (ScriptedSale, BookingId) {
    let mut sale = ScriptedSale::new(json!({}));
    let visitor = sale.join(1);
    sale.advance_to(10);
    sale.enter(visitor);

    let hold = sale.hold(if is_online { visitor } else { Ticket::HOUSE }, "A1 A2");
    let booking = sale.pay(hold, "p-1");
    (sale, booking)
}

/// Exchanges `booking`, and returns the events of that one record.
fn exchange(
    sale: &mut ScriptedSale,
    booking: BookingId,
    hold: Option<HoldId>,
    keep: Option<&str>,
) -> Vec<Value> {
    let earlier = translate(&sale.log).len();
    let exchange = Box::new(ExchangeRequest {
        new_booking: BookingId(sale.id()),
        hold,
        keep: keep.map(seats).unwrap_or_default(),
        ticket_types: Default::default(),
        paid: Default::default(),
        difference: None,
        payment_reference: PaymentReference::new("exchange").unwrap(),
    });

    sale.submit(staff(), Command::Exchange { opening: opening(), booking, exchange });
    translate(&sale.log).split_off(earlier)
}

fn types(events: &[Value]) -> Vec<&str> {
    events.iter().map(|event| event["type"].as_str().unwrap()).collect()
}

#[test]
fn an_exchange_ends_the_old_booking_without_a_refund_and_then_confirms_the_new_one() {
    let (mut sale, booking) = sale_with_booking(false);
    let hold = sale.hold(Ticket::HOUSE, "A3");

    let events = exchange(&mut sale, booking, Some(hold), None);

    assert_eq!(types(&events), ["booking.cancelled", "booking.confirmed"]);
    assert_ne!(events[0]["id"], events[1]["id"]);

    let [old, new] = [&events[0]["data"], &events[1]["data"]];
    let link_to = |other: &Value| {
        json!({"opening": "lights", "booking": other["booking"], "showing": "evening",
               "credit": krw(22_000), "difference": krw(-11_000)})
    };
    assert_eq!(old["exchanged_for"], link_to(new));
    assert_eq!(new["exchanged_from"], link_to(old));
    assert_eq!(json!([old["seats"], old["refund"], old["amount"]]), json!([[], null, null]));
    assert_eq!(json!([new["seats"], new["collected"]]), json!([["A3"], krw(11_000)]));
}

#[test]
fn an_exchanged_online_booking_is_refunded_and_gives_no_credit() {
    let (mut sale, booking) = sale_with_booking(true);
    let hold = sale.hold(Ticket::HOUSE, "A3");

    let old = &exchange(&mut sale, booking, Some(hold), None)[0]["data"];

    assert_eq!(json!([old["refund"], old["amount"]]), json!([format!("{booking}.0"), krw(22_000)]));
    assert_eq!(old["exchanged_for"].get("credit"), None);
    assert_eq!(old["exchanged_for"]["difference"], krw(11_000));
}

#[test]
fn kept_seats_join_the_new_bookings_hold_which_gives_up_nothing() {
    for (held, freed) in [(None, json!(null)), (Some("A3"), json!([]))] {
        let (mut sale, booking) = sale_with_booking(false);
        let hold = held.map(|names| sale.hold(Ticket::HOUSE, names));

        let events = exchange(&mut sale, booking, hold, Some("A1"));

        assert_eq!(types(&events), ["booking.cancelled", "seats.held", "booking.confirmed"]);
        let [hold, new] = [&events[1]["data"], &events[2]["data"]];
        for field in ["hold", "seats", "places", "amount"] {
            assert_eq!(hold[field], new[field], "{field}");
        }
        assert_eq!(hold["freed"], freed);
    }
}

#[test]
fn a_move_that_blocks_one_seat_reports_all_seats_that_were_given_up() {
    let (mut sale, booking) = sale_with_booking(false);
    let block = Some("broken".to_owned());

    sale.submit(staff(), Command::Move { booking, seats: seats("A3 A4"), block, block_seats: seats("A2") });

    let events = translate(&sale.log);
    let moved = data_of(&events, "booking.moved")[0];
    assert_eq!(json!([moved["left"], moved["taken"]]), json!([["A1", "A2"], ["A3", "A4"]]));
}

#[test]
fn a_paid_refund_says_whether_staff_took_it_over() {
    for (payer, taken_over) in [(shop(), json!(null)), (staff(), json!(true))] {
        let (mut sale, booking) = sale_with_booking(true);
        sale.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });

        sale.submit(payer, Command::PayBack { refund: RefundId { booking, seats_left: 0 }, take_over: true });

        assert_eq!(data_of(&translate(&sale.log), "refund.paid")[0]["taken_over"], taken_over);
    }
}

#[test]
fn a_refund_that_fails_and_is_then_paid_by_staff_keeps_its_amount() {
    let (mut sale, booking) = sale_with_booking(true);
    sale.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
    let refund = RefundId { booking, seats_left: 0 };

    sale.submit(shop(), Command::PayBack { refund, take_over: false });
    sale.submit(shop(), Command::FailRefund { refund });
    sale.submit(staff(), Command::PayBack { refund, take_over: true });

    let events = translate(&sale.log);
    let paid = data_of(&events, "refund.paid");
    let failed = data_of(&events, "refund.failed")[0];
    assert_eq!(failed["was_paid"], true);
    assert_eq!([&failed["amount"], &paid[1]["amount"]], [&paid[0]["amount"]; 2]);
}
