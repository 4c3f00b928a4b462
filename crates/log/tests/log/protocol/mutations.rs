//! Mutation tests: disabling any protocol rule must make the model checker find a violation.

use std::time::Instant;

use stateright::{Checker, Model};
use usher_log::tenure::CursorRules;

use super::properties::{
    CONFIRMED_RECORDS_ARE_VALID, FAILOVER_IS_POSSIBLE, NO_STALE_RECORD_IS_VALID, REFUSALS_MATCH_A_LOG_STATE,
    REFUSED_COMMANDS_NEVER_APPLY, SERVES_AFTER_FULL_REPLAY, SUCCESSES_MATCH_A_CURRENT_LOG_STATE,
    VALID_RECORDS_AT_EXPECTED_OFFSETS, WRITER_IS_NEVER_STUCK,
};
use super::world::{Bounds, NonceStrategy, Protocol};

/// The model's bounds, in order: takeovers, records per tenure, faults and read-only commands.
const fn model_bounds(max_takeovers: u64, max_records: u64, max_faults: u8, max_read_commands: u8) -> Bounds {
    Bounds { max_takeovers, max_records, max_faults, max_read_commands }
}

/// Disables a rule, asserts that the invariant `broken` is then violated, and prints the shortest
/// counterexample.
fn assert_rule_is_needed(rule: &str, bounds: Bounds, broken: &'static str, disable_rule: fn(&mut Protocol)) {
    let start = Instant::now();
    let mut protocol = Protocol::with_bounds(bounds);
    disable_rule(&mut protocol);
    // Iterative deepening finds the shortest counterexample first.
    for depth in 1..MAX_SEARCH_DEPTH {
        let checker = protocol.checker().target_max_depth(depth + 1).spawn_bfs().join();
        if let Some(path) = checker.discovery(broken) {
            let steps = path.into_actions();
            println!(
                "without `{rule}`, `{broken}` is violated after {} steps ({:.1?})\n    {steps:?}",
                steps.len(),
                start.elapsed()
            );
            return;
        }
    }
    panic!("disabling `{rule}` must violate `{broken}`, but no counterexample was found");
}

/// A search depth limit that exceeds the longest path in these models.
const MAX_SEARCH_DEPTH: usize = 50;

#[test]
fn using_the_node_name_as_tenure_id_lets_stale_records_count_as_valid() {
    assert_rule_is_needed(
        "tenure ids are unique",
        model_bounds(2, 2, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.driver_rules.nonce_strategy = NonceStrategy::NodeName;
            protocol.driver_rules.tenure_includes_offset = false;
        },
    );
}

#[test]
fn a_tenure_id_without_the_takeover_offset_lets_stale_records_count_as_valid() {
    assert_rule_is_needed(
        "a tenure id includes its takeover's offset",
        model_bounds(2, 1, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.driver_rules.tenure_includes_offset = false;
        },
    );
}

#[test]
fn disabling_reader_fencing_lets_stale_records_count_as_valid() {
    assert_rule_is_needed(
        "readers fence records",
        model_bounds(2, 1, 0, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.cursor_rules = CursorRules::NOTHING_IS_VOID;
        },
    );
}

#[test]
fn readers_must_ignore_records_from_a_superseded_tenure() {
    assert_rule_is_needed(
        "records of another tenure are void",
        model_bounds(2, 2, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.cursor_rules.tenure = false;
        },
    );
}

#[test]
fn readers_must_ignore_records_after_a_gap_in_sequence_numbers() {
    assert_rule_is_needed(
        "records after a sequence gap are void",
        model_bounds(1, 2, 1, 0),
        NO_STALE_RECORD_IS_VALID,
        |protocol| {
            protocol.cursor_rules.rank = false;
        },
    );
}

#[test]
fn an_invalid_record_must_end_the_current_tenure() {
    assert_rule_is_needed(
        "a void record ends the tenure",
        model_bounds(2, 1, 0, 0),
        VALID_RECORDS_AT_EXPECTED_OFFSETS,
        |protocol| {
            protocol.cursor_rules.closes = false;
        },
    );
}

#[test]
fn failover_requires_that_a_takeover_can_end_another_writers_tenure() {
    let mut protocol = Protocol::with_bounds(model_bounds(2, 1, 0, 0));
    let possible =
        |protocol: Protocol| protocol.checker().spawn_dfs().join().discovery(FAILOVER_IS_POSSIBLE).is_some();
    assert!(possible(protocol));
    protocol.cursor_rules.takeover_wins = false;
    assert!(!possible(protocol), "failover must be impossible if a takeover cannot end a tenure");
}

#[test]
fn a_writer_must_replay_the_log_up_to_its_takeover_before_serving() {
    assert_rule_is_needed(
        "replay before serving",
        model_bounds(2, 1, 0, 0),
        SERVES_AFTER_FULL_REPLAY,
        |protocol| protocol.writer_rules.fold_first = false,
    );
}

#[test]
fn a_writer_must_reject_an_acknowledgement_at_an_unexpected_offset() {
    assert_rule_is_needed(
        "an acknowledgement must have the expected offset",
        model_bounds(2, 1, 0, 0),
        CONFIRMED_RECORDS_ARE_VALID,
        |protocol| {
            protocol.writer_rules.in_place = false;
        },
    );
}

#[test]
fn a_writer_must_confirm_a_record_only_after_all_earlier_records() {
    assert_rule_is_needed(
        "records are confirmed in order",
        model_bounds(2, 2, 1, 0),
        CONFIRMED_RECORDS_ARE_VALID,
        |protocol| {
            protocol.writer_rules.no_gap = false;
        },
    );
}

#[test]
fn a_writer_must_end_its_tenure_at_the_first_failure() {
    assert_rule_is_needed(
        "the first failure ends the tenure",
        model_bounds(1, 1, 1, 0),
        WRITER_IS_NEVER_STUCK,
        |protocol| protocol.writer_rules.latch = false,
    );
}

#[test]
fn unconfirmed_state_must_be_discarded_when_a_tenure_ends() {
    assert_rule_is_needed(
        "unconfirmed state is discarded",
        model_bounds(2, 1, 1, 0),
        SERVES_AFTER_FULL_REPLAY,
        |protocol| {
            protocol.driver_rules.discards_unconfirmed_state = false;
        },
    );
}

#[test]
fn responses_must_wait_until_the_state_they_reflect_is_confirmed() {
    assert_rule_is_needed(
        "responses wait for confirmation",
        model_bounds(1, 1, 1, 1),
        REFUSALS_MATCH_A_LOG_STATE,
        |protocol| protocol.driver_rules.responses_wait_for_confirmation = false,
    );
}

#[test]
fn a_success_without_an_event_must_wait_for_proof_of_ownership() {
    assert_rule_is_needed(
        "a success needs proof of ownership",
        model_bounds(2, 1, 0, 1),
        SUCCESSES_MATCH_A_CURRENT_LOG_STATE,
        |protocol| {
            protocol.driver_rules.proves_ownership = false;
        },
    );
}

/// A refusal is not permanent, so a resent command could be accepted long after its caller has moved on.
#[test]
fn a_forwarder_must_not_resend_a_refused_command() {
    assert_rule_is_needed(
        "a forwarder never resends",
        model_bounds(1, 1, 0, 1),
        REFUSED_COMMANDS_NEVER_APPLY,
        |protocol| {
            protocol.driver_rules.forwards_once = false;
        },
    );
}

/// A takeover record stored at two offsets starts two separate tenures. So after an unknown append outcome,
/// it is safe to resend it with the same nonce.
#[test]
fn resending_a_takeover_violates_no_invariant() {
    let mut protocol = Protocol::with_bounds(model_bounds(2, 1, 1, 0));
    protocol.driver_rules.nonce_strategy = NonceStrategy::ReuseIfUnknown;
    let checker = protocol.checker().spawn_dfs().join();
    let properties = checker.model().properties();
    let broken = properties.iter().filter(|property| property.expectation.discovery_is_failure());
    let broken: Vec<_> = broken.filter(|property| checker.discovery(property.name).is_some()).collect();
    assert!(broken.is_empty(), "{}", broken[0].name);
}
