//! Compares what-if simulations with real sales in which the same visitors act under the changed rules.

use serde_json::json;
use usher_audit::history::History;
use usher_audit::what_if::{RuleOverrides, SaleOutcome};
use usher_events::event::TicketState;
use usher_events::ids::{Actor, PaymentId, Ticket};
use usher_opening::Command;
use usher_testing::simulated_sale::{ScriptedSale, shop};

use crate::valid_history;

/// Builds a sale in which six visitors join the lobby for five seats. Each enters ten seconds after
/// admission, holds a seat, and pays twenty seconds later. A visitor who finds no seat leaves.
fn small_sale(capacity: u32) -> History {
    let mut sim = ScriptedSale::new(json!({"capacity": capacity, "enter_within_s": 30}));
    sim.advance_to(-60);
    let everybody: Vec<Ticket> = (1..=6).map(|visitor| sim.join(visitor)).collect();
    let (mut free, mut held) = ((1..=5).map(|seat| format!("A{seat}")), Vec::new());
    for second in (0..200).step_by(10) {
        sim.advance_to(second);
        for (since, hold) in &held {
            if since + 20 == second {
                sim.pay(*hold, &format!("p-{hold}"));
            }
        }
        for ticket in &everybody {
            let is_admitted = sim.state(ticket) == Some(TicketState::Admitted);
            if !is_admitted || sim.admitted_at(ticket) == sim.now {
                continue;
            }
            sim.enter(*ticket);
            match free.next() {
                Some(seat) => held.push((second, sim.hold(*ticket, &seat))),
                None => drop(sim.submit(Actor::Visitor(*ticket), Command::LeaveWindow { ticket: *ticket })),
            }
        }
    }
    valid_history(&sim.log)
}

#[test]
fn simulating_unchanged_rules_reproduces_the_actual_outcome() {
    let opening = small_sale(2);
    let actual = SaleOutcome::actual(&opening);
    assert_eq!((actual.sold_out_after_ms, actual.buyers, actual.called), (Some(90_000), 5, 6));
    assert_eq!(SaleOutcome::simulate(&opening, &RuleOverrides::default()), actual);
}

#[test]
fn simulating_another_capacity_matches_a_real_sale_with_that_capacity() {
    let rules = RuleOverrides { capacity: Some(4), ..RuleOverrides::default() };
    let actual_outcome = SaleOutcome::actual(&small_sale(4));
    assert_eq!(actual_outcome.sold_out_after_ms, Some(60_000));
    assert_eq!(SaleOutcome::simulate(&small_sale(2), &rules), actual_outcome);
}

#[test]
fn simulating_a_lower_max_seats_gives_more_buyers() {
    let opening = valid_history(&usher_testing::small_sale::small_sale().log);
    let rules = RuleOverrides { max_seats: Some(1), ..RuleOverrides::default() };
    let (actual, simulated) =
        (SaleOutcome::simulate(&opening, &RuleOverrides::default()), SaleOutcome::simulate(&opening, &rules));
    assert!(simulated.buyers > actual.buyers, "expected more buyers in {simulated:?} than in {actual:?}");
}

/// Four visitors hold a seat each, and pay after 20, 50, 80 and 110 seconds. The shop reports the start of
/// the last two payments.
fn history_with_slow_payers(hold_for_s: u32, late_payment_grace_s: u32) -> History {
    let mut sim =
        ScriptedSale::new(json!({"hold_for_s": hold_for_s, "late_payment_grace_s": late_payment_grace_s}));
    sim.advance_to(-60);
    let everybody: Vec<Ticket> = (1..=4).map(|visitor| sim.join(visitor)).collect();
    sim.advance_to(1);
    let mut holds = Vec::new();
    for (seat, ticket) in (1..).zip(everybody) {
        sim.enter(ticket);
        let hold = sim.hold(ticket, &format!("A{seat}"));
        if seat > 2 {
            let payment = PaymentId(sim.id());
            sim.submit(shop(), Command::StartPayment { hold, payment, pay_by: None });
        }
        holds.push(hold);
    }
    for (second, hold) in (21..).step_by(30).zip(holds) {
        sim.advance_to(second);
        sim.pay(hold, &format!("p-{hold}"));
    }
    sim.advance_to(3_600);
    valid_history(&sim.log)
}

#[test]
fn simulating_another_hold_duration_matches_real_sales_to_slow_payers() {
    for (grace_s, sold) in [(0, [0, 2, 4]), (15, [1, 3, 4])] {
        let lengths = [10, 45, 120];
        let openings = lengths.map(|hold_for_s| history_with_slow_payers(hold_for_s, grace_s));
        assert_eq!(openings.each_ref().map(|opening| SaleOutcome::actual(opening).seats_sold), sold);
        for opening in &openings {
            let rules =
                lengths.map(|length| RuleOverrides { hold_for_s: Some(length), ..RuleOverrides::default() });
            assert_eq!(rules.map(|rules| SaleOutcome::simulate(opening, &rules).seats_sold), sold);
        }
    }
}
