//! Tests of admissions that stop before the seat window is full, as release 0.3.0 did when it reached a
//! visitor whom it had promised not to admit for a while.

use serde_json::json;
use usher_audit::rule_checker::Rule;
use usher_events::ids::{Actor, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::Command;
use usher_testing::simulated_sale::{ScriptedSale, rechain};

use crate::faults::tamper_event;
use crate::report_statements::{assert_contains_all, english_report};
use crate::{validate_log, violated_rules};

/// Builds a log with 600 visitors in the lobby and a seat window for 600, in which only the first `admitted`
/// are admitted. Writers of the given `versions` take over in turn before the draw.
fn log_with_partial_admission(admitted: usize, versions: &[&str]) -> Vec<StoredRecord> {
    let mut sim = ScriptedSale::new(json!({"capacity": 600}));
    for visitor in 0..600_u16 {
        let ticket = Ticket::from_secret(&std::array::from_fn(|at| visitor.to_le_bytes()[at % 2]));
        sim.submit(Actor::Visitor(ticket), Command::join(ticket));
    }
    versions.iter().for_each(|version| sim.take_over_as(version));
    sim.advance_to(10);
    tamper_event(&mut sim.log, "VisitorsAdmitted", 0, |event| {
        event["admitted"].as_array_mut().unwrap().truncate(admitted);
        event["serving_number"] = json!(admitted);
    });
    rechain(&mut sim.log);
    sim.log
}

#[track_caller]
fn assert_stopped_too_early(admitted: usize, versions: &[&str]) {
    let (rules, message) = violated_rules(&log_with_partial_admission(admitted, versions));
    assert_eq!(rules, [Rule::Events], "{versions:?}");
    assert!(message.contains("everybody whose turn it is"), "{versions:?}: {message}");
}

#[test]
fn writers_from_release_0_4_0_on_must_admit_up_to_the_seat_window_capacity() {
    for version in ["0.4.0", "0.10.0", "1.0.0"] {
        assert_stopped_too_early(599, &[version]);
    }
}

#[test]
fn a_writer_with_an_unparsable_version_must_admit_up_to_capacity() {
    for version in ["", "0.3", "0.3.x", "0.3.0.1", "0.4.0-rc.1"] {
        assert_stopped_too_early(599, &[version]);
    }
}

#[test]
fn a_release_0_3_0_writer_may_stop_admitting_early_only_after_500_visitors() {
    assert_eq!(violated_rules(&log_with_partial_admission(500, &["0.3.0"])), (vec![], String::new()));
    assert_stopped_too_early(499, &["0.3.0"]);
}

#[test]
fn the_admission_rule_follows_the_writers_version_on_upgrade_and_rollback() {
    assert_stopped_too_early(500, &["0.3.0", "0.4.0"]);
    assert_eq!(
        violated_rules(&log_with_partial_admission(500, &["0.4.0", "0.3.0"])),
        (vec![], String::new())
    );
}

#[test]
fn the_report_counts_admissions_that_an_older_release_stopped_early() {
    let short = english_report(&log_with_partial_admission(500, &["0.3.0"]));
    let (header, body) = short.split_once("</header>").unwrap();
    assert_contains_all(header, &["usher 0.3 or older left slots free", "Admissions that stopped early: 1."]);
    assert_contains_all(body, &["Did admissions stop early for a good reason?"]);

    let whole = log_with_partial_admission(600, &["0.3.0"]);
    assert_eq!(validate_log(&whole).unwrap().referee.short_admissions(), 0);
    assert!(!english_report(&whole).contains("stopped early"));
}
