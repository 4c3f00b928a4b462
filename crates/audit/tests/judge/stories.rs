//! What people are told when they ask why.

use insta::assert_snapshot;
use serde_json::json;
use usher_audit::why::Explainer;
use usher_audit::words::{Clock, Language};
use usher_opening::Command;
use usher_testing::sale::{OPENS, ScriptedSale, staff};
use usher_testing::small_sale::small_sale;

use crate::history;

fn told(tell: impl FnOnce(Explainer<'_>, &[usher_events::ids::Ticket]) -> String) -> String {
    let small = small_sale();
    let (history, clock) = (history(&small.log), Clock::new("Asia/Seoul").unwrap());
    tell(Explainer { history: &history, clock: &clock }, &small.tickets)
}

fn of_number(number: usize) -> String {
    told(|explainer, tickets| explainer.ticket(&tickets[number - 1]).unwrap().text(explainer.clock, 0))
}

#[test]
fn who_missed_the_first_call_is_told_why_it_went_on_as_it_did() {
    assert_snapshot!(of_number(2));
}

#[test]
fn who_paid_late_is_told_what_became_of_the_payments() {
    assert_snapshot!(of_number(3));
}

#[test]
fn who_did_not_come_in_is_told_when_they_could_have() {
    assert_snapshot!(of_number(6));
}

#[test]
fn who_was_never_called_is_told_who_was_ahead_of_them() {
    let mut house = ScriptedSale::new(json!({"capacity": 1, "enter_within_s": 30}));
    house.advance_to(-60);
    for who in 1..=3 {
        house.join(who);
    }
    house.advance_to(20);
    let first = house.number(1);
    house.enter(first);
    let hold = house.hold(first, "A1");
    house.advance_to(30);
    house.pay(hold, "p-1");
    house.advance_to(40);
    house.submit(staff(), Command::Close);
    let (history, clock) = (history(&house.log), Clock::new("Asia/Seoul").unwrap());
    let explainer = Explainer { history: &history, clock: &clock };
    assert_snapshot!(explainer.ticket(&house.number(3)).unwrap().text(&clock, 0));
}

#[test]
fn a_seat_says_who_had_it_and_who_at_a_time() {
    assert_snapshot!(told(|explainer, _| {
        let at = Some(OPENS.plus_s(59));
        explainer.seat("a4", at).unwrap().text(explainer.clock, 0)
    }));
}

#[test]
fn a_booking_is_found_by_what_people_read_out_and_by_the_payment() {
    let by_payment = told(|explainer, _| explainer.booking("p-3").unwrap().text(explainer.clock, 0));
    assert_snapshot!(by_payment);
    let unknown = told(|explainer, _| explainer.booking("p-7").unwrap_err().to_string());
    assert_eq!(unknown, "no booking has the reference, id or payment reference `p-7`");
    let unknown = told(|explainer, _| explainer.seat("Z9", None).unwrap_err().to_string());
    assert_eq!(unknown, "no showing has a seat `Z9`: use SHOWING/SEAT, such as `evening/A1`");
}

#[test]
fn stories_and_errors_are_told_in_korean() {
    assert_snapshot!(told(|explainer, tickets| {
        let korean = explainer.in_language(Language::Korean);
        let stories = [korean.ticket(&tickets[1]), korean.seat("A3", Some(OPENS.plus_s(59)))];
        let unknown = korean.seat("Z9", None).unwrap_err().text(Language::Korean);
        stories.map(|story| story.unwrap().text(explainer.clock, 0)).join("\n") + &unknown
    }));
}
