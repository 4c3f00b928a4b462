//! What people are told when they ask why.

use insta::assert_snapshot;
use serde_json::json;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::why::Explainer;
use usher_opening::Command;
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, staff};
use usher_testing::small_sale::small_sale;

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
fn who_missed_the_first_call_is_told_why_it_went_on_as_it_did() {
    assert_snapshot!(explain_queue_number(2));
}

#[test]
fn who_paid_late_is_told_what_became_of_the_payments() {
    assert_snapshot!(explain_queue_number(3));
}

#[test]
fn who_did_not_come_in_is_told_when_they_could_have() {
    assert_snapshot!(explain_queue_number(6));
}

#[test]
fn who_was_never_called_is_told_who_was_ahead_of_them() {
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
fn a_seat_says_who_had_it_and_who_at_a_time() {
    assert_snapshot!(with_explainer(|explainer, _| {
        let at = Some(OPENS_AT.plus_s(59));
        explainer.seat("a4", at).unwrap().text(explainer.clock, 0)
    }));
}

#[test]
fn a_booking_is_found_by_what_people_read_out_and_by_the_payment() {
    let by_payment =
        with_explainer(|explainer, _| explainer.booking("p-3").unwrap().text(explainer.clock, 0));
    assert_snapshot!(by_payment);
    let unknown = with_explainer(|explainer, _| explainer.booking("p-7").unwrap_err().to_string());
    assert_eq!(unknown, "no booking has the reference, id or payment reference `p-7`");
    let unknown = with_explainer(|explainer, _| explainer.seat("Z9", None).unwrap_err().to_string());
    assert_eq!(unknown, "no showing has a seat `Z9`: use SHOWING/SEAT, such as `evening/A1`");
}

#[test]
fn stories_and_errors_are_told_in_korean() {
    assert_snapshot!(with_explainer(|explainer, tickets| {
        let korean = explainer.in_language(Language::Korean);
        let explanations = [korean.ticket(&tickets[1]), korean.seat("A3", Some(OPENS_AT.plus_s(59)))];
        let unknown = korean.seat("Z9", None).unwrap_err().text(Language::Korean);
        explanations.map(|explanation| explanation.unwrap().text(explainer.clock, 0)).join("\n") + &unknown
    }));
}
