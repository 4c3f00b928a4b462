//! Snapshot tests of the explanations that `usher audit why` prints.

use insta::assert_snapshot;
use serde_json::json;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::why::Explainer;
use usher_events::event::Event;
use usher_opening::Command;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, seats, staff};
use usher_testing::small_sale::small_sale;

use crate::steps::Steps;
use crate::valid_history;

fn with_explainer(explain: impl FnOnce(Explainer<'_>, &[usher_events::ids::Ticket]) -> String) -> String {
    let small = small_sale();
    let (history, clock) = (valid_history(&small.log), TimeFormatter::new("Asia/Seoul").unwrap());
    explain(Explainer { history: &history, clock: &clock }, &small.tickets)
}

fn explain_queue_number(number: usize) -> String {
    with_explainer(|explainer, tickets| {
        explainer.ticket(&tickets[number - 1]).unwrap().text(explainer.clock, 0)
    })
}

#[test]
fn explains_a_ticket_that_missed_its_first_admission() {
    assert_snapshot!(explain_queue_number(2));
}

#[test]
fn explains_the_payments_of_a_visitor_who_paid_late() {
    assert_snapshot!(explain_queue_number(3));
}

#[test]
fn explains_when_a_visitor_who_never_entered_was_admitted() {
    assert_snapshot!(explain_queue_number(6));
}

#[test]
fn explains_how_many_were_ahead_of_a_visitor_who_was_never_admitted() {
    let mut sim = ScriptedSale::new(json!({"capacity": 1, "enter_within_s": 30}));
    sim.advance_to(-60);
    for visitor in 1..=3 {
        sim.join(visitor);
    }
    sim.advance_to(20);
    let first = sim.number(1);
    sim.enter(first);
    let hold = sim.hold(first, "A1");
    sim.advance_to(30);
    sim.pay(hold, "p-1");
    sim.advance_to(40);
    sim.submit(staff(), Command::Close);
    let (history, clock) = (valid_history(&sim.log), TimeFormatter::new("Asia/Seoul").unwrap());
    let explainer = Explainer { history: &history, clock: &clock };
    assert_snapshot!(explainer.ticket(&sim.number(3)).unwrap().text(&clock, 0));
}

#[test]
fn explains_a_seats_holders_and_its_state_at_a_given_time() {
    assert_snapshot!(with_explainer(|explainer, _| {
        let at = Some(OPENS_AT.plus_s(59));
        explainer.seat("a4", at).unwrap().text(explainer.clock, 0)
    }));
}

#[test]
fn explains_a_booking_by_payment_reference_and_rejects_unknown_names() {
    let by_payment =
        with_explainer(|explainer, _| explainer.booking("p-3").unwrap().text(explainer.clock, 0));
    assert_snapshot!(by_payment);
    let unknown = with_explainer(|explainer, _| explainer.booking("p-7").unwrap_err().to_string());
    assert_eq!(unknown, "no booking has the reference, id or payment reference `p-7`");
    let unknown = with_explainer(|explainer, _| explainer.seat("Z9", None).unwrap_err().to_string());
    assert_eq!(unknown, "no showing has a seat `Z9`: use SHOWING/SEAT, such as `evening/A1`");
}

#[test]
fn explanations_and_errors_are_translated_into_korean() {
    assert_snapshot!(with_explainer(|explainer, tickets| {
        let korean = explainer.in_language(Language::Korean);
        let explanations = [korean.ticket(&tickets[1]), korean.seat("A3", Some(OPENS_AT.plus_s(59)))];
        let unknown = korean.seat("Z9", None).unwrap_err().text(Language::Korean);
        explanations.map(|explanation| explanation.unwrap().text(explainer.clock, 0)).join("\n") + &unknown
    }));
}

#[test]
fn a_seats_explanation_has_the_references_that_its_booking_had_meanwhile() {
    let mut sale = ScriptedSale::open(json!({}));
    let visitor = sale.arrive(1);
    let booking = sale.buy(visitor, "A1");
    let replaced = sale.submit(staff(), Command::ReplaceCode { booking });
    let Event::CodeReplaced(replaced) = &*replaced else { panic!("{replaced:?}") };
    sale.submit(staff(), Command::Move { booking, seats: seats("A2"), block: None, block_seats: Vec::new() });
    let history = valid_history(&sale.log);
    let clock = TimeFormatter::default();
    let references = [history.sales.bookings[0].reference.as_ref().unwrap(), &replaced.reference];
    for (seat, expected) in [("A1", [true, true]), ("A2", [false, true])] {
        let text = Explainer { history: &history, clock: &clock }.seat(seat, None).unwrap().text(&clock, 0);
        assert_eq!(references.map(|reference| text.contains(reference)), expected, "{text}");
    }
}
