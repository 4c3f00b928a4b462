//! An evening under other rules, against the same people really going through it so.

use serde_json::json;
use usher_audit::history::History;
use usher_audit::what_if::{Outcome, Rules};
use usher_events::event::TicketState;
use usher_events::ids::{Actor, PaymentId, Ticket};
use usher_opening::Command;
use usher_testing::sale::{ScriptedSale, shop};

use crate::history;

/// Six come to the lobby for five seats. Each comes in ten seconds after the call,
/// takes a seat, and has paid twenty seconds later; who finds none leaves.
fn small_sale(capacity: u32) -> History {
    let mut house = ScriptedSale::new(json!({"capacity": capacity, "enter_within_s": 30}));
    house.advance_to(-60);
    let everybody: Vec<Ticket> = (1..=6).map(|who| house.join(who)).collect();
    let (mut free, mut held) = ((1..=5).map(|seat| format!("A{seat}")), Vec::new());
    for second in (0..200).step_by(10) {
        house.advance_to(second);
        for (since, hold) in &held {
            if since + 20 == second {
                house.pay(*hold, &format!("p-{hold}"));
            }
        }
        for ticket in &everybody {
            let called = house.state(ticket) == Some(TicketState::Admitted);
            if !called || house.admitted_at(ticket) == house.now {
                continue;
            }
            house.enter(*ticket);
            match free.next() {
                Some(seat) => held.push((second, house.hold(*ticket, &seat))),
                None => drop(house.submit(Actor::Visitor(*ticket), Command::LeaveWindow { ticket: *ticket })),
            }
        }
    }
    history(&house.log)
}

#[test]
fn under_the_rules_that_were_it_is_as_it_was() {
    let opening = small_sale(2);
    let was = Outcome::of(&opening);
    assert_eq!((was.sold_out_after_ms, was.buyers, was.called), (Some(90_000), 5, 6));
    assert_eq!(Outcome::under(&opening, &Rules::default()), was);
}

#[test]
fn under_another_rule_it_is_as_when_it_is_really_played_so() {
    let rules = Rules { capacity: Some(4), ..Rules::default() };
    let really = Outcome::of(&small_sale(4));
    assert_eq!(really.sold_out_after_ms, Some(60_000));
    assert_eq!(Outcome::under(&small_sale(2), &rules), really);
}

#[test]
fn who_may_have_fewer_seats_leaves_more_for_others() {
    let opening = history(&usher_testing::small_sale::small_sale().log);
    let rules = Rules { max_seats: Some(1), ..Rules::default() };
    let (was, would_be) = (Outcome::under(&opening, &Rules::default()), Outcome::under(&opening, &rules));
    assert!(would_be.buyers > was.buyers, "{would_be:?} after {was:?}");
}

/// Four take a seat each, and pay after 20, 50, 80 and 110 seconds. The last two told usher that they were paying.
fn paid_slowly(hold_for_s: u32, late_payment_grace_s: u32) -> History {
    let mut house =
        ScriptedSale::new(json!({"hold_for_s": hold_for_s, "late_payment_grace_s": late_payment_grace_s}));
    house.advance_to(-60);
    let everybody: Vec<Ticket> = (1..=4).map(|who| house.join(who)).collect();
    house.advance_to(1);
    let mut holds = Vec::new();
    for (seat, ticket) in (1..).zip(everybody) {
        house.enter(ticket);
        let hold = house.hold(ticket, &format!("A{seat}"));
        if seat > 2 {
            let payment = PaymentId(house.id());
            house.submit(shop(), Command::StartPayment { hold, payment, pay_by: None });
        }
        holds.push(hold);
    }
    for (second, hold) in (21..).step_by(30).zip(holds) {
        house.advance_to(second);
        house.pay(hold, &format!("p-{hold}"));
    }
    house.advance_to(3_600);
    history(&house.log)
}

#[test]
fn another_hold_length_sells_what_it_really_sells_to_slow_payers() {
    for (grace_s, sold) in [(0, [0, 2, 4]), (15, [1, 3, 4])] {
        let lengths = [10, 45, 120];
        let openings = lengths.map(|hold_for_s| paid_slowly(hold_for_s, grace_s));
        assert_eq!(openings.each_ref().map(|opening| Outcome::of(opening).seats_sold), sold);
        for opening in &openings {
            let rules = lengths.map(|length| Rules { hold_for_s: Some(length), ..Rules::default() });
            assert_eq!(rules.map(|rules| Outcome::under(opening, &rules).seats_sold), sold);
        }
    }
}
