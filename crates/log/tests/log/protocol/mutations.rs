//! Each rule taken away in turn: the checker must notice.

use std::time::Instant;

use stateright::{Checker, Model};
use usher_log::tenure::CursorRules;

use super::properties::{
    CONFIRMED_RECORDS_ARE_VALID, FAILOVER_IS_POSSIBLE, NEVER_STUCK, NO_STALE_RECORD_IS_VALID,
    REFUSALS_WERE_TRUE, REFUSED_COMMANDS_NEVER_APPLY, SERVES_AFTER_FULL_REPLAY, SUCCESSES_WERE_TRUE,
    VALID_RECORDS_AT_EXPECTED_OFFSETS,
};
use super::world::{Bounds, NonceStrategy, Protocol};

/// What is enough to break one rule: takeovers, records of a tenure, faults,
/// questions.
const fn with_bounds(takeovers: u64, records: u64, faults: u8, questions: u8) -> Bounds {
    Bounds { takeovers, records, faults, questions }
}

/// Takes a rule away and asserts that `broken`, which must always be so, is
/// not, by the shortest way there is.
fn assert_rule_is_needed(rule: &str, bounds: Bounds, broken: &'static str, disable_rule: fn(&mut Protocol)) {
    let start = Instant::now();
    let mut protocol = Protocol::within(bounds);
    disable_rule(&mut protocol);
    // A search that goes one step deeper each time finds the shortest way first.
    for depth in 1..MAX_SEARCH_DEPTH {
        let checker = protocol.checker().target_max_depth(depth + 1).spawn_bfs().join();
        if let Some(path) = checker.discovery(broken) {
            let steps = path.into_actions();
            println!(
                "without `{rule}`, after {} steps ({:.1?}), not: {broken}\n    {steps:?}",
                steps.len(),
                start.elapsed()
            );
            return;
        }
    }
    panic!("without `{rule}` it is still so: {broken}");
}

/// More steps than any of these worlds lasts.
const MAX_SEARCH_DEPTH: usize = 50;

#[test]
fn a_writer_must_not_be_recognised_by_its_nodes_name() {
    assert_rule_is_needed(
        "a node's name is no tenure",
        with_bounds(2, 2, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.driver.mint = NonceStrategy::NodeName;
            protocol.driver.tenure_includes_offset = false;
        },
    );
}

#[test]
fn a_tenure_must_be_named_by_where_its_takeover_landed_too() {
    assert_rule_is_needed(
        "a record names its takeover's place",
        with_bounds(2, 1, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.driver.tenure_includes_offset = false;
        },
    );
}

#[test]
fn readers_must_void_records() {
    assert_rule_is_needed(
        "some records are void",
        with_bounds(2, 1, 0, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.cursor = CursorRules::NOTHING_IS_VOID;
        },
    );
}

#[test]
fn readers_must_void_records_of_another_tenure() {
    assert_rule_is_needed(
        "records of another tenure are void",
        with_bounds(2, 2, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.cursor.tenure = false;
        },
    );
}

#[test]
fn readers_must_void_records_behind_a_gap() {
    assert_rule_is_needed(
        "records out of their rank are void",
        with_bounds(1, 2, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.cursor.rank = false;
        },
    );
}

#[test]
fn a_void_record_must_close_the_tenure() {
    assert_rule_is_needed(
        "a void record closes the tenure",
        with_bounds(2, 1, 0, 0),
        VALID_RECORDS_AT_EXPECTED_OFFSETS,
        |protocol| {
            protocol.cursor.closes = false;
        },
    );
}

#[test]
fn a_takeover_must_win_over_a_tenure_that_is_open() {
    let mut protocol = Protocol::within(with_bounds(2, 1, 0, 0));
    let possible =
        |protocol: Protocol| protocol.checker().spawn_dfs().join().discovery(FAILOVER_IS_POSSIBLE).is_some();
    assert!(possible(protocol));
    protocol.cursor.takeover_wins = false;
    assert!(!possible(protocol), "a takeover does not win over a node that is gone");
}

#[test]
fn a_writer_must_fold_up_to_its_takeover_before_it_serves() {
    assert_rule_is_needed("fold first", with_bounds(2, 1, 0, 0), SERVES_AFTER_FULL_REPLAY, |protocol| {
        protocol.rules.fold_first = false
    });
}

#[test]
fn a_writer_must_not_believe_a_success_out_of_its_place() {
    assert_rule_is_needed(
        "a success counts in its place",
        with_bounds(2, 1, 0, 0),
        CONFIRMED_RECORDS_ARE_VALID,
        |protocol| {
            protocol.rules.in_place = false;
        },
    );
}

#[test]
fn a_writer_must_not_confirm_over_a_gap() {
    assert_rule_is_needed(
        "every earlier one is confirmed",
        with_bounds(2, 2, 1, 0),
        CONFIRMED_RECORDS_ARE_VALID,
        |protocol| {
            protocol.rules.no_gap = false;
        },
    );
}

#[test]
fn a_writer_must_end_its_tenure_at_the_first_failure() {
    assert_rule_is_needed("the first failure latches", with_bounds(1, 1, 1, 0), NEVER_STUCK, |protocol| {
        protocol.rules.latch = false
    });
}

#[test]
fn what_was_decided_in_a_tenure_that_is_over_must_be_dropped() {
    assert_rule_is_needed(
        "dirty state dies",
        with_bounds(2, 1, 1, 0),
        SERVES_AFTER_FULL_REPLAY,
        |protocol| {
            protocol.driver.drops_dirty_state = false;
        },
    );
}

#[test]
fn answers_must_wait_until_what_they_tell_is_confirmed() {
    assert_rule_is_needed("answers wait", with_bounds(1, 1, 1, 1), REFUSALS_WERE_TRUE, |protocol| {
        protocol.driver.responses_wait = false
    });
}

#[test]
fn a_positive_answer_from_state_must_wait_for_an_own_record() {
    assert_rule_is_needed(
        "a positive answer shows ownership",
        with_bounds(2, 1, 0, 1),
        SUCCESSES_WERE_TRUE,
        |protocol| {
            protocol.driver.proves_ownership = false;
        },
    );
}

/// A refusal promises nothing: the same command may be accepted at any later
/// time, when its caller has long done something else.
#[test]
fn a_forwarder_must_not_send_again_what_was_refused() {
    assert_rule_is_needed(
        "a forwarder sends once",
        with_bounds(1, 1, 0, 1),
        REFUSED_COMMANDS_NEVER_APPLY,
        |protocol| {
            protocol.driver.forwards_once = false;
        },
    );
}

/// The same takeover in two places is two tenures, so nobody depends on it that
/// a takeover of unknown outcome is followed by one that drew another number.
#[test]
fn a_takeover_that_is_sent_again_harms_nobody() {
    let mut protocol = Protocol::within(with_bounds(2, 1, 1, 0));
    protocol.driver.mint = NonceStrategy::ReuseIfUnknown;
    let checker = protocol.checker().spawn_dfs().join();
    let properties = checker.model().properties();
    let broken = properties.iter().filter(|property| property.expectation.discovery_is_failure());
    let broken: Vec<_> = broken.filter(|property| checker.discovery(property.name).is_some()).collect();
    assert!(broken.is_empty(), "{}", broken[0].name);
}
