//! Tests that inject one fault per rule into a log, and check that the audit detects and names it.

use serde_json::{Value, json};
use usher_audit::published_heads::ChainHead;
use usher_audit::rule_checker::Rule;
use usher_audit::validation::{LogValidationError, LogValidator};
use usher_log::record::StoredRecord;
use usher_log::tenure::tenure_id;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, rechain, staff};
use usher_testing::small_sale::small_sale;

use crate::report_statements::join_and_enter;
use crate::{validate_log, violated_rules};

/// Edits the `nth` event (from 0) of type `kind`, without updating the hash chain.
pub(crate) fn tamper_event(
    log: &mut [StoredRecord],
    kind: &str,
    nth: usize,
    change: impl FnOnce(&mut Value),
) {
    let head = format!(r#"{{"type":"{kind}","#);
    let mut found = log.iter_mut().filter(|stored| stored.record.value.starts_with(head.as_bytes()));
    let stored = found.nth(nth).unwrap_or_else(|| panic!("the log has no {kind} event at index {nth}"));
    // Serialise by hand, so that `type` and `v` remain the first fields.
    let text = std::str::from_utf8(&stored.record.value).unwrap();
    let mut event: Value = serde_json::from_str(text).unwrap();
    change(&mut event);
    let (version, fields) = (event["v"].clone(), event.as_object_mut().unwrap());
    fields.retain(|field, _| field != "type" && field != "v");
    let rest = serde_json::to_string(fields).unwrap();
    let value = format!(r#"{{"type":"{kind}","v":{version},{}"#, &rest[1..]);
    stored.record.value = value.into_bytes().into();
}

/// Edits one event, recomputes the hash chain, and returns the violated rules and the first violation.
fn violations_after_rewrite(kind: &str, nth: usize, edit: impl FnOnce(&mut Value)) -> (Vec<Rule>, String) {
    let mut log = small_sale().log;
    tamper_event(&mut log, kind, nth, edit);
    rechain(&mut log);
    violated_rules(&log)
}

#[test]
fn an_unmodified_log_violates_no_rule() {
    assert_eq!(violated_rules(&small_sale().log), (vec![], String::new()));
}

#[test]
fn a_modified_record_breaks_the_hash_chain() {
    let mut log = small_sale().log;
    tamper_event(&mut log, "BookingConfirmed", 0, |event| event["payment_reference"] = json!("p-9"));
    let (rules, message) = violated_rules(&log);
    assert_eq!(rules, [Rule::Unchanged]);
    assert!(message.contains("does not follow from the previous record"), "{message}");
}

#[test]
fn a_removed_record_is_detected_even_if_later_offsets_are_renumbered() {
    let mut log = small_sale().log;
    let removed = log.remove(9);
    let missing = validate_log(&log).err().unwrap();
    assert!(matches!(missing, LogValidationError::Missing { from: 9, .. }), "{missing}");
    for stored in &mut log[9..] {
        stored.offset -= 1;
        stored.record.headers.n -= 1;
    }
    let (rules, message) = violated_rules(&log);
    assert!(rules.contains(&Rule::Unchanged), "removing {removed:?} violated only {rules:?}");
    assert!(message.contains("records were removed or inserted"), "{message}");
}

#[test]
fn published_chain_heads_expose_a_rewritten_or_truncated_log() {
    let log = small_sale().log;
    let published_heads: Vec<ChainHead> = validate_log(&log[..log.len() - 4]).unwrap().heads().collect();
    let validate_with_heads = |log: &[StoredRecord]| {
        let mut validator = LogValidator::new(None, Vec::new());
        published_heads.iter().cloned().for_each(|head| validator.add_published_head(head));
        log.iter().for_each(|stored| drop(validator.validate(0, stored).unwrap()));
        validator.finish();
        validator.referee.violations().first().map(ToString::to_string)
    };
    assert_eq!(validate_with_heads(&log), None);
    let mut other = log.clone();
    tamper_event(&mut other, "BookingConfirmed", 0, |event| event["payment_reference"] = json!("p-9"));
    rechain(&mut other);
    assert_eq!(
        violated_rules(&other),
        (vec![], String::new()),
        "a rechained log must pass without published heads"
    );
    assert!(validate_with_heads(&other).unwrap().ends_with("the log was rewritten"));
    let cut_off = validate_with_heads(&log[..log.len() - 9]).unwrap();
    assert!(cut_off.ends_with("the log ends earlier"), "{cut_off}");
}

#[test]
fn a_record_chained_to_a_fenced_out_record_is_reported_with_that_offset() {
    let mut sim = ScriptedSale::new(json!({}));
    sim.advance_to(-60);
    for visitor in 1..=3 {
        sim.join(visitor);
    }
    let mut log = sim.log;
    // Insert a writer takeover between the first and the second join. Fencing then rejects the second join,
    // but the third is hash-chained to it.
    let takeover = log.len() - 2;
    let mut second = log[0].clone();
    second.record.headers.tenure = 5_000;
    log.insert(takeover, second);
    (0..).zip(&mut log).for_each(|(offset, stored)| stored.offset = offset);
    let obeys = &mut log.last_mut().unwrap().record.headers;
    (obeys.tenure, obeys.n) = (tenure_id(5_000, takeover as u64), 1);
    // Move the second join before the takeover, with a record number that fencing rejects. The third join
    // stays valid because it follows the takeover.
    let late = log.remove(takeover + 1);
    log.insert(takeover, late);
    (0..).zip(&mut log).for_each(|(offset, stored)| stored.offset = offset);
    log[takeover].record.headers.n = 9;
    log[takeover + 2].record.headers.tenure = tenure_id(5_000, takeover as u64 + 1);
    let (rules, message) = violated_rules(&log);
    assert_eq!(rules, [Rule::Unchanged], "{message}");
    assert!(message.contains(&format!("at offset {takeover}, which a replaced writer wrote")), "{message}");
}

#[test]
fn a_draw_with_a_different_seed_is_detected() {
    let (rules, message) =
        violations_after_rewrite("DrawHeld", 0, |event| event["seed"] = json!("07".repeat(32)));
    assert!(rules.contains(&Rule::Draw), "{rules:?}");
    assert!(message.contains("the seed is not the one that was promised"), "{message}");
}

#[test]
fn a_ticket_omitted_from_the_lobby_count_is_detected() {
    let (rules, message) = violations_after_rewrite("LobbyClosed", 0, |event| event["count"] = json!(3));
    assert_eq!(rules, [Rule::Draw], "{message}");
}

#[test]
fn an_out_of_sequence_queue_number_is_detected() {
    let (rules, message) = violations_after_rewrite("VisitorJoined", 4, |event| event["number"] = json!(9));
    assert!(
        rules.contains(&Rule::Numbers) && message.contains("got number 9, but the next number was 5"),
        "{message}"
    );
}

#[test]
fn an_out_of_order_admission_is_detected() {
    let mut log = small_sale().log;
    let tickets = small_sale().tickets;
    tamper_event(&mut log, "VisitorsAdmitted", 0, |event| {
        event["admitted"] = json!([{"ticket": tickets[3], "number": 4}, {"ticket": tickets[0], "number": 1}]);
    });
    rechain(&mut log);
    let (rules, message) = violated_rules(&log);
    assert!(rules.contains(&Rule::Order) && message.contains("number 4 was admitted before 1"), "{message}");
}

#[test]
fn exceeding_the_seat_window_capacity_is_detected() {
    let (rules, message) =
        violations_after_rewrite("OpeningScheduled", 0, |event| event["policy"]["capacity"] = json!(1));
    assert_eq!(rules, [Rule::Capacity], "{message}");
}

#[test]
fn entering_without_an_admission_is_detected() {
    let tickets = small_sale().tickets;
    let (rules, message) =
        violations_after_rewrite("VisitorEntered", 0, |event| event["ticket"] = json!(tickets[3]));
    assert!(rules.contains(&Rule::Entry) && message.contains("entered while it was waiting"), "{message}");
}

#[test]
fn a_seat_with_two_holders_is_detected() {
    let (rules, message) = violations_after_rewrite("SeatsHeld", 2, |event| event["seats"] = json!(["A3"]));
    assert!(
        rules.contains(&Rule::Seats) && message.contains("seat A3 of evening was given to hold"),
        "{message}"
    );
}

#[test]
fn exceeding_max_seats_is_detected() {
    let (rules, message) =
        violations_after_rewrite("OpeningScheduled", 0, |event| event["policy"]["max_seats"] = json!(1));
    assert_eq!(rules, [Rule::Shares, Rule::Events], "{message}");
    assert!(message.ends_with("SeatsHeld was not possible: it requires room under `max_seats`"), "{message}");
}

#[test]
fn a_payment_settled_twice_or_refunded_for_a_false_reason_is_detected() {
    let (rules, message) =
        violations_after_rewrite("RefundDue", 0, |event| event["payment_reference"] = json!("p-2"));
    assert_eq!(rules, [Rule::Payments], "{message}");
    let (rules, message) =
        violations_after_rewrite("RefundDue", 0, |event| event["reason"] = json!("seats-taken"));
    assert_eq!(rules, [Rule::Payments], "{message}");
}

#[test]
fn a_hold_that_expires_before_its_deadline_is_detected() {
    let later = OPENS_AT.plus_s(101).0;
    let (rules, message) =
        violations_after_rewrite("SeatsHeld", 1, |event| event["expires_at"] = json!(later));
    assert_eq!(rules, [Rule::Deadlines, Rule::Events], "{message}");
    assert!(
        message.contains("SeatsHeld has `expires_at` \"2026-12-15T11:01:41Z\", but it must be"),
        "{message}"
    );
}

#[test]
fn a_missing_log_start_or_a_newer_event_version_is_an_error() {
    let log = small_sale().log;
    let error = validate_log(&log[3..]).err().unwrap();
    assert!(matches!(error, LogValidationError::NoBeginning { offset: 3, .. }), "{error}");
    let mut newer = log;
    tamper_event(&mut newer, "OpeningOpened", 0, |event| event["v"] = json!(9));
    let error = validate_log(&newer).err().unwrap().to_string();
    assert!(error.contains("a newer usher wrote this record, OpeningOpened of version 9"), "{error}");
}

#[test]
fn a_hold_after_the_showings_end_is_a_violation_from_release_0_10_0_on() {
    let audit = |version| {
        let mut sale = ScriptedSale::new(json!({}));
        sale.take_over_as(version);
        let (starts_at, ends_at) = (Some(OPENS_AT), Some(Some(OPENS_AT.plus_s(600))));
        let patch = ShowingPatch { starts_at, ends_at, ..ShowingPatch::default() };
        sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
        let ticket = join_and_enter(&mut sale, 1);
        sale.hold(ticket, "A1");

        tamper_event(&mut sale.log, "ShowingChanged", 0, |event| {
            event["showing"]["ends_at"] = json!(OPENS_AT.plus_s(10))
        });
        sale.rechain();
        violated_rules(&sale.log).1
    };

    assert_eq!(audit("0.9.0"), "");
    assert!(audit("0.10.0").contains("a showing that is on sale"));
}
