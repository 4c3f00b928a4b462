//! Tests that payments at the venue are checked, explained and counted.

use usher_events::event::{BookingPaid, Event};
use usher_events::ids::{Actor, Ticket};
use usher_log::record::{StoredRecord, encode};
use usher_testing::simulated_sale::rechain;
use usher_testing::small_sale::pay_at_venue_sale;

use crate::report_statements::{assert_contains_all, reports};
use crate::{explain_ticket, violated_rules};

/// Returns the first violation after `forge` has changed the sale's payment or its actor.
fn violation_after(forge: impl FnOnce(&mut BookingPaid, &mut Box<str>)) -> String {
    let mut log = pay_at_venue_sale().0.log;
    let is_payment = |stored: &&mut StoredRecord| stored.record.event().unwrap().kind() == "BookingPaid";
    let record = &mut log.iter_mut().find(is_payment).unwrap().record;
    let Event::BookingPaid(mut paid) = Event::clone(&record.event().unwrap()) else { unreachable!() };
    forge(&mut paid, &mut record.headers.actor);
    record.value = encode(&paid.into()).unwrap().into();
    rechain(&mut log);
    violated_rules(&log).1
}

#[test]
fn a_payment_of_less_than_was_due_or_recorded_by_its_visitor_is_a_violation() {
    assert_eq!(violation_after(|_, _| ()), "");
    assert_contains_all(&violation_after(|paid, _| paid.amount.amount = 11_000), &["BookingPaid", "amount"]);
    let by_visitor = violation_after(|paid, actor| *actor = Actor::Visitor(paid.ticket).header());
    assert_contains_all(&by_visitor, &["BookingPaid"]);
}

#[test]
fn the_explanation_says_who_recorded_a_payment_and_its_amount() {
    let [english, korean] = explain_ticket(&pay_at_venue_sale().0.log, &Ticket::from_secret(&[1; 32]));
    assert_contains_all(&english, &["Staff key `kim` recorded a payment of 22,000 won at the venue."]);
    assert_contains_all(&korean, &["현장 결제(22,000원)를 기록했습니다."]);
}

#[test]
fn the_explanation_says_when_an_offline_door_took_a_payment() {
    let mut log = pay_at_venue_sale().0.log;
    let is_payment = |stored: &&mut StoredRecord| stored.record.event().unwrap().kind() == "BookingPaid";
    let record = &mut log.iter_mut().find(is_payment).unwrap().record;
    let metadata = br#","metadata":{"taken_at":"2026-12-14T03:04:05Z"}}"#;
    record.value = [&record.value[..record.value.len() - 1], metadata].concat().into();
    rechain(&mut log);

    let [english, _] = explain_ticket(&log, &Ticket::from_secret(&[1; 32]));
    assert_contains_all(&english, &["stated that it was taken at", ":04:05"]);
}

#[test]
fn the_report_counts_only_the_money_that_was_collected() {
    let [english, _] = reports(&pay_at_venue_sale().0.log);
    for (label, amount) in [("Reported", "22,000"), ("sales channels", "11,000"), ("Refunds due", "11,000")] {
        let row = format!(r#"{label}</th><td class="n">1</td><td class="n"><div>{amount} won</div>"#);
        assert_contains_all(&english, &[&row]);
    }
}
