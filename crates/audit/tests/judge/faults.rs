//! For each rule a log with that one fault: it is found, and named.

use serde_json::{Value, json};
use usher_audit::judge::{Fault, Judge};
use usher_audit::referee::Rule;
use usher_audit::told::Head;
use usher_log::record::StoredRecord;
use usher_log::tenure::named;
use usher_testing::sale::{OPENS, ScriptedSale, rechain};
use usher_testing::small_sale::small_sale;

use crate::{broken, judged};

/// Changes the event of this type that comes `nth`, from 0, and says so to nobody.
pub(crate) fn change(log: &mut [StoredRecord], kind: &str, nth: usize, change: impl FnOnce(&mut Value)) {
    let head = format!(r#"{{"type":"{kind}","#);
    let mut found = log.iter_mut().filter(|stored| stored.record.value.starts_with(head.as_bytes()));
    let stored = found.nth(nth).unwrap_or_else(|| panic!("no {kind} {nth}"));
    // What begins an event stays its beginning.
    let text = std::str::from_utf8(&stored.record.value).unwrap();
    let mut event: Value = serde_json::from_str(text).unwrap();
    change(&mut event);
    let (version, fields) = (event["v"].clone(), event.as_object_mut().unwrap());
    fields.retain(|field, _| field != "type" && field != "v");
    let rest = serde_json::to_string(fields).unwrap();
    let value = format!(r#"{{"type":"{kind}","v":{version},{}"#, &rest[1..]);
    stored.record.value = value.into_bytes().into();
}

/// What is found when one event says something else, and the log was chained anew.
fn rewritten(kind: &str, nth: usize, how: impl FnOnce(&mut Value)) -> (Vec<Rule>, String) {
    let mut log = small_sale().log;
    change(&mut log, kind, nth, how);
    rechain(&mut log);
    broken(&log)
}

#[test]
fn the_opening_as_it_was_keeps_every_rule() {
    assert_eq!(broken(&small_sale().log), (vec![], String::new()));
}

#[test]
fn a_changed_byte_is_found_where_it_stands() {
    let mut log = small_sale().log;
    change(&mut log, "BookingConfirmed", 0, |event| event["payment_reference"] = json!("p-9"));
    let (rules, said) = broken(&log);
    assert_eq!(rules, [Rule::Unchanged]);
    assert!(said.contains("does not follow from the previous record"), "{said}");
}

#[test]
fn a_removed_record_is_found_whether_or_not_the_others_close_ranks() {
    let mut log = small_sale().log;
    let removed = log.remove(9);
    let missing = judged(&log).err().unwrap();
    assert!(matches!(missing, Fault::Missing { from: 9, .. }), "{missing}");
    for stored in &mut log[9..] {
        stored.offset -= 1;
        stored.record.headers.n -= 1;
    }
    let (rules, said) = broken(&log);
    assert!(rules.contains(&Rule::Unchanged), "{rules:?} without {removed:?}");
    assert!(said.contains("records were removed or inserted"), "{said}");
}

#[test]
fn a_log_that_is_rewritten_or_cut_off_after_somebody_was_told_of_it_is_found_out() {
    let log = small_sale().log;
    let told: Vec<Head> = judged(&log[..log.len() - 4]).unwrap().heads().collect();
    let judged_again = |log: &[StoredRecord]| {
        let mut judge = Judge::new(None, Vec::new());
        told.iter().cloned().for_each(|head| judge.told(head));
        log.iter().for_each(|stored| drop(judge.see(0, stored).unwrap()));
        judge.end();
        judge.referee.violations().first().map(ToString::to_string)
    };
    assert_eq!(judged_again(&log), None);
    let mut other = log.clone();
    change(&mut other, "BookingConfirmed", 0, |event| event["payment_reference"] = json!("p-9"));
    rechain(&mut other);
    assert_eq!(broken(&other), (vec![], String::new()), "the log alone does not show it");
    assert!(judged_again(&other).unwrap().ends_with("the log was rewritten"));
    let cut_off = judged_again(&log[..log.len() - 9]).unwrap();
    assert!(cut_off.ends_with("the log ends earlier"), "{cut_off}");
}

#[test]
fn a_replaced_writer_that_is_obeyed_is_found_and_named() {
    let mut house = ScriptedSale::new(json!({}));
    house.advance_to(-60);
    for who in 1..=3 {
        house.join(who);
    }
    let mut log = house.log;
    // Between the first and the second of them another writer took over: what the
    // first writer sent then must not count, but the third one follows from it.
    let takeover = log.len() - 2;
    let mut second = log[0].clone();
    second.record.headers.tenure = 5_000;
    log.insert(takeover, second);
    (0..).zip(&mut log).for_each(|(offset, stored)| stored.offset = offset);
    let obeys = &mut log.last_mut().unwrap().record.headers;
    (obeys.tenure, obeys.n) = (named(5_000, takeover as u64), 1);
    // It needs a new takeover to count at all.
    let late = log.remove(takeover + 1);
    log.insert(takeover, late);
    (0..).zip(&mut log).for_each(|(offset, stored)| stored.offset = offset);
    log[takeover].record.headers.n = 9;
    log[takeover + 2].record.headers.tenure = named(5_000, takeover as u64 + 1);
    let (rules, said) = broken(&log);
    assert_eq!(rules, [Rule::Unchanged], "{said}");
    assert!(said.contains(&format!("at offset {takeover}, which a replaced writer wrote")), "{said}");
}

#[test]
fn a_draw_with_another_seed_is_found() {
    let (rules, said) = rewritten("DrawHeld", 0, |event| event["seed"] = json!("07".repeat(32)));
    assert!(rules.contains(&Rule::Draw), "{rules:?}");
    assert!(said.contains("the seed is not the one that was promised"), "{said}");
}

#[test]
fn a_lobby_that_somebody_was_left_out_of_is_found() {
    let (rules, said) = rewritten("LobbyClosed", 0, |event| event["count"] = json!(3));
    assert_eq!(rules, [Rule::Draw], "{said}");
}

#[test]
fn a_number_out_of_turn_is_found() {
    let (rules, said) = rewritten("VisitorJoined", 4, |event| event["number"] = json!(9));
    assert!(
        rules.contains(&Rule::Numbers) && said.contains("got number 9, but the next number was 5"),
        "{said}"
    );
}

#[test]
fn an_overtaking_is_found() {
    let mut log = small_sale().log;
    let tickets = small_sale().tickets;
    change(&mut log, "VisitorsAdmitted", 0, |event| {
        event["admitted"] = json!([{"ticket": tickets[3], "number": 4}, {"ticket": tickets[0], "number": 1}]);
    });
    rechain(&mut log);
    let (rules, said) = broken(&log);
    assert!(rules.contains(&Rule::Order) && said.contains("number 4 was admitted before 1"), "{said}");
}

#[test]
fn one_too_many_in_the_seat_window_is_found() {
    let (rules, said) = rewritten("OpeningScheduled", 0, |event| event["policy"]["capacity"] = json!(1));
    assert_eq!(rules, [Rule::Capacity], "{said}");
}

#[test]
fn who_comes_in_uncalled_is_found() {
    let tickets = small_sale().tickets;
    let (rules, said) = rewritten("VisitorEntered", 0, |event| event["ticket"] = json!(tickets[3]));
    assert!(rules.contains(&Rule::Entry) && said.contains("entered while it was waiting"), "{said}");
}

#[test]
fn a_second_holder_is_found() {
    let (rules, said) = rewritten("SeatsHeld", 2, |event| event["seats"] = json!(["A3"]));
    assert!(rules.contains(&Rule::Seats) && said.contains("seat A3 of evening was given to hold"), "{said}");
}

#[test]
fn one_seat_too_many_is_found() {
    let (rules, said) = rewritten("OpeningScheduled", 0, |event| event["policy"]["max_seats"] = json!(1));
    assert_eq!(rules, [Rule::Shares, Rule::Events], "{said}");
    assert!(said.ends_with("SeatsHeld was not possible: it requires room under `max_seats`"), "{said}");
}

#[test]
fn a_payment_that_is_settled_twice_is_found() {
    let (rules, said) = rewritten("RefundDue", 0, |event| event["payment_reference"] = json!("p-2"));
    assert_eq!(rules, [Rule::Payments], "{said}");
    let (rules, said) = rewritten("RefundDue", 0, |event| event["reason"] = json!("seats-taken"));
    assert_eq!(rules, [Rule::Payments], "{said}");
}

#[test]
fn a_hold_that_ends_too_early_is_found() {
    let later = OPENS.plus_s(101).0;
    let (rules, said) = rewritten("SeatsHeld", 1, |event| event["expires_at"] = json!(later));
    assert_eq!(rules, [Rule::Deadlines, Rule::Events], "{said}");
    assert!(said.contains("SeatsHeld has `expires_at` \"2026-12-15T11:01:41Z\", but it must be"), "{said}");
}

#[test]
fn a_log_without_its_beginning_and_one_of_a_newer_usher_are_told_of() {
    let log = small_sale().log;
    let fault = judged(&log[3..]).err().unwrap();
    assert!(matches!(fault, Fault::NoBeginning { offset: 3, .. }), "{fault}");
    let mut newer = log;
    change(&mut newer, "OpeningOpened", 0, |event| event["v"] = json!(9));
    let fault = judged(&newer).err().unwrap().to_string();
    assert!(fault.contains("a newer usher wrote this record, OpeningOpened of version 9"), "{fault}");
}
