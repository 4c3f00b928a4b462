//! Tests of the rules for refunds that apply only to writers of 0.10.0 and later.

use serde_json::json;
use usher_events::event::{Event, RefundPaid};
use usher_events::ids::{Actor, RefundId, Ticket};
use usher_log::record::encode;
use usher_opening::Command;
use usher_testing::simulated_sale::{ScriptedSale, seats, shop, staff};

use crate::violated_rules;

/// A sale by a writer of `version`, with a visitor who is inside.
fn sale_by(version: &str) -> (ScriptedSale, Ticket) {
    let mut sale = ScriptedSale::new(json!({}));
    sale.take_over_as(version);
    let visitor = sale.join(1);
    sale.advance_to(10);
    sale.enter(visitor);
    (sale, visitor)
}

/// Returns the first violation if `payer` repays a booking, without taking the refund over.
fn violation_of_refund(version: &str, is_sold_at_venue: bool, payer: &Actor) -> String {
    let (mut sale, visitor) = sale_by(version);
    let hold = sale.hold(if is_sold_at_venue { Ticket::HOUSE } else { visitor }, "A1");
    let booking = sale.pay(hold, "p-1");
    sale.submit(staff(), Command::Cancel { booking, seat: None, as_visitor: false });

    let refund = RefundId { booking, seats_left: 0 };
    let event = sale.submit(staff(), Command::PayBack { refund, take_over: true });
    let Event::RefundPaid(paid) = Event::clone(&event) else { panic!("the refund must be paid") };
    let record = &mut sale.log.last_mut().unwrap().record;
    record.value = encode(&RefundPaid { taken_over: false, ..paid }.into()).unwrap().into();
    record.headers.actor = payer.header();
    sale.rechain();

    violated_rules(&sale.log).1
}

#[test]
fn repaying_a_payment_that_somebody_else_took_is_a_violation_from_0_10_on() {
    for (is_sold_at_venue, taker, other, expected) in
        [(true, staff(), shop(), "staff to repay"), (false, shop(), staff(), "`taken_over`")]
    {
        assert_eq!(violation_of_refund("0.10.0", is_sold_at_venue, &taker), "");
        assert_eq!(violation_of_refund("0.9.0", is_sold_at_venue, &other), "");

        let violation = violation_of_refund("0.10.0", is_sold_at_venue, &other);
        assert!(violation.contains(expected), "{violation}");
    }
}

#[test]
fn refusing_a_payment_because_a_swap_raised_the_price_is_a_violation_before_0_10() {
    let violation = |version| {
        let (mut sale, ticket) = sale_by(version);
        let hold = sale.hold(ticket, "A1");
        let ticket_types = Default::default();
        let swap = Command::Swap { hold, ticket, seats: seats("A1 A2"), wheelchair: false, ticket_types };
        sale.submit(Actor::Visitor(ticket), swap);
        sale.pay(hold, "p-1");
        violated_rules(&sale.log).1
    };

    assert_eq!(violation("0.10.0"), "");
    let before = violation("0.9.0");
    assert!(before.contains("other-seats, which did not apply"), "{before}");
}

#[test]
fn after_a_refund_has_failed_only_staff_may_pay_it() {
    let (mut sale, visitor) = sale_by("0.10.0");
    let hold = sale.hold(visitor, "A1");
    let booking = sale.pay(hold, "p-1");
    sale.submit(staff(), Command::Cancel { booking, seat: None, as_visitor: false });
    let refund = RefundId { booking, seats_left: 0 };
    let by_shop = sale.submit(shop(), Command::PayBack { refund, take_over: false });
    sale.submit(shop(), Command::FailRefund { refund });
    sale.submit(staff(), Command::PayBack { refund, take_over: true });
    assert_eq!(violated_rules(&sale.log).1, "");

    let record = &mut sale.log.last_mut().unwrap().record;
    record.value = encode(&by_shop).unwrap().into();
    record.headers.actor = shop().header();
    sale.rechain();

    let violation = violated_rules(&sale.log).1;
    assert!(violation.contains("staff to repay a refund that has failed"), "{violation}");
}
