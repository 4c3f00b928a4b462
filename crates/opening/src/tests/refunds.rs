//! Tests of who repays a refund.

use usher_events::event::Event;
use usher_events::ids::{Actor, RefundId, Ticket};
use usher_events::takings::PaymentPlace;

use super::fixtures::*;
use super::{Command, Refusal, Scenario, given};

fn shop() -> Actor {
    Actor::Merchant("shop".into())
}

fn till(name: &str) -> Actor {
    Actor::Operator(name.into())
}

/// A booking of `owner` that `seller` took the money for has been cancelled.
fn refund_due(owner: Ticket, seller: Actor) -> Scenario {
    let mut sale = given(if owner == ANN { ann_inside() } else { open_events() });
    sale.execute(hold(1, owner, &["A1"]));
    sale.execute_as(seller, confirm(1, 1, "card"));
    sale.execute(cancel(1));
    sale
}

fn pay_back(take_over: bool) -> Command {
    Command::PayBack { refund: RefundId { booking: booking_id(1), seats_left: 0 }, take_over }
}

#[test]
fn whoever_took_the_money_repays_it() {
    let online = refund_due(ANN, shop());
    let elsewhere = |payment_place| Refusal::RepaidElsewhere { payment_place };
    online.when_by(till("till-1"), pay_back(false)).then_refused(elsewhere(PaymentPlace::Online));
    online.when_by(shop(), pay_back(false)).then_accepted();

    let at_venue = refund_due(Ticket::HOUSE, till("till-1"));
    at_venue.when_by(shop(), pay_back(true)).then_refused(elsewhere(PaymentPlace::Venue));
    at_venue.when_by(till("till-2"), pay_back(false)).then_accepted();
}

#[test]
fn the_shop_is_refused_once_staff_have_taken_its_refund_over() {
    let mut sale = refund_due(ANN, shop());
    assert!(
        matches!(sale.execute_as(till("till-1"), pay_back(true)), Event::RefundPaid(paid) if paid.taken_over)
    );

    sale.when_by(shop(), pay_back(false))
        .then_refused(Refusal::AlreadyRepaid { paid_at: sale.now, by_staff: true });
}

#[test]
fn staff_cannot_take_over_a_refund_that_the_shop_has_paid() {
    let mut sale = refund_due(ANN, shop());
    sale.execute_as(shop(), pay_back(false));

    sale.when_by(shop(), pay_back(false)).then_repeated();
    let repaid = Refusal::AlreadyRepaid { paid_at: sale.now, by_staff: false };
    sale.when_by(till("till-1"), pay_back(true)).then_refused(repaid);
}

#[test]
fn a_till_can_repeat_its_refund_but_a_second_till_is_refused() {
    let mut sale = refund_due(Ticket::HOUSE, till("till-1"));
    let paid = sale.execute_as(till("till-1"), pay_back(true));
    assert_eq!(paid.format(), 2, "a refund that needed no takeover must not end rollback");

    sale.when_by(till("till-1 with a reason"), pay_back(false)).then_repeated();
    let repaid = Refusal::AlreadyRepaid { paid_at: sale.now, by_staff: true };
    sale.when_by(till("till-2"), pay_back(false)).then_refused(repaid);
}

#[test]
fn the_shop_and_a_kiosk_cannot_both_repay_the_kiosks_sale() {
    let ticket = Ticket::for_channel("kiosk").unwrap();
    let kiosk = || Actor::Channel(ticket);

    for (first, second) in [(kiosk(), shop()), (shop(), kiosk())] {
        let mut sale = refund_due(ticket, kiosk());
        sale.execute_as(first.clone(), pay_back(false));

        sale.when_by(first, pay_back(false)).then_repeated();
        sale.when_by(second, pay_back(false))
            .then_refused(Refusal::AlreadyRepaid { paid_at: sale.now, by_staff: false });
    }
}

fn fail_refund() -> Command {
    Command::FailRefund { refund: RefundId { booking: booking_id(1), seats_left: 0 } }
}

const LEFT_TO_STAFF: Refusal = Refusal::RepaidElsewhere { payment_place: PaymentPlace::Venue };

#[test]
fn a_refund_that_fails_after_it_was_paid_is_repaid_once_by_staff() {
    let mut sale = refund_due(ANN, shop());
    sale.execute_as(shop(), pay_back(false));
    assert!(matches!(sale.execute_as(shop(), fail_refund()), Event::RefundFailed(failed) if failed.was_paid));

    sale.when_by(shop(), fail_refund()).then_repeated();
    sale.when_by(shop(), pay_back(false)).then_refused(LEFT_TO_STAFF);
    sale.execute_as(till("till-1"), pay_back(true));

    let repaid = Refusal::AlreadyRepaid { paid_at: sale.now, by_staff: true };
    sale.when_by(shop(), fail_refund()).then_refused(repaid.clone());
    sale.when_by(till("till-2"), pay_back(true)).then_refused(repaid);
}

#[test]
fn a_report_of_payment_that_arrives_after_the_failure_is_refused() {
    let mut sale = refund_due(ANN, shop());
    assert!(
        matches!(sale.execute_as(shop(), fail_refund()), Event::RefundFailed(failed) if !failed.was_paid)
    );

    sale.when_by(shop(), pay_back(false)).then_refused(LEFT_TO_STAFF);
    let repaid = sale.execute_as(till("till-1"), pay_back(false));
    assert!(matches!(repaid, Event::RefundPaid(paid) if paid.taken_over));
}

#[test]
fn only_the_shop_or_kiosk_that_paid_a_refund_can_make_it_due_again() {
    let ticket = Ticket::for_channel("kiosk").unwrap();
    let mut sale = refund_due(ticket, Actor::Channel(ticket));
    sale.execute_as(Actor::Channel(ticket), pay_back(false));

    let repaid = Refusal::AlreadyRepaid { paid_at: sale.now, by_staff: false };
    sale.when_by(shop(), fail_refund()).then_refused(repaid);
    let other_kiosk = Actor::Channel(Ticket::for_channel("other").unwrap());
    sale.when_by(other_kiosk, fail_refund()).then_refused(Refusal::UnknownRefund);
    sale.when_by(Actor::Channel(ticket), fail_refund()).then_accepted();

    let mut at_venue = refund_due(Ticket::HOUSE, till("till-1"));
    at_venue.when_by(shop(), fail_refund()).then_refused(LEFT_TO_STAFF);
    at_venue.execute_as(till("till-1"), pay_back(false));
    at_venue.when_by(till("till-1"), fail_refund()).then_refused(LEFT_TO_STAFF);
}
