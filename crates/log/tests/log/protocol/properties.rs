//! The model's invariants and reachability properties.

use std::collections::BTreeSet;

use stateright::Property;
use usher_log::tenure::Verdict;

use super::world::{LastRecordId, ModelRecord, Protocol, StoredModelRecord, World};

type NamedProperty = (&'static str, fn(&Protocol, &World) -> bool);

pub(crate) const CONFIRMED_RECORDS_ARE_VALID: &str = "confirmed records are valid, at their expected offsets";
pub(crate) const SERVES_AFTER_FULL_REPLAY: &str =
    "a writer serves only after replaying all valid records before its takeover";
pub(crate) const NO_STALE_RECORD_IS_VALID: &str = "no record decided on stale state is valid";
pub(crate) const VALID_RECORDS_AT_EXPECTED_OFFSETS: &str = "valid records are at their expected offsets";
pub(crate) const WRITERS_AND_READERS_AGREE: &str = "writers and readers agree on the state";
pub(crate) const REFUSALS_MATCH_A_LOG_STATE: &str = "every refusal matches some state of the log";
pub(crate) const SUCCESSES_MATCH_A_CURRENT_LOG_STATE: &str =
    "every success matches a state of the log since its request";
pub(crate) const REFUSED_COMMANDS_NEVER_APPLY: &str =
    "a refused command that its caller sent once is never applied";
pub(crate) const WRITER_IS_NEVER_STUCK: &str =
    "a serving writer has confirmed all its records once they are reported";
pub(crate) const FAILOVER_IS_POSSIBLE: &str = "two nodes confirmed records, one after the other";

/// The invariants, which must hold in every state.
const INVARIANTS: [NamedProperty; 9] = [
    (CONFIRMED_RECORDS_ARE_VALID, confirmed_records_are_valid),
    (SERVES_AFTER_FULL_REPLAY, serves_after_full_replay),
    (NO_STALE_RECORD_IS_VALID, no_stale_record_is_valid),
    (VALID_RECORDS_AT_EXPECTED_OFFSETS, valid_records_at_expected_offsets),
    (WRITERS_AND_READERS_AGREE, writers_and_readers_agree),
    (REFUSALS_MATCH_A_LOG_STATE, refusals_match_a_log_state),
    (SUCCESSES_MATCH_A_CURRENT_LOG_STATE, successes_match_a_current_log_state),
    (REFUSED_COMMANDS_NEVER_APPLY, refused_commands_never_apply),
    (WRITER_IS_NEVER_STUCK, writer_is_never_stuck),
];

/// Cases that must be reachable, or the model is too weak to prove anything.
const REACHABLE_CASES: [NamedProperty; 8] = [
    (FAILOVER_IS_POSSIBLE, two_nodes_confirmed_records),
    ("a node confirmed records in two tenures", one_node_confirmed_in_two_tenures),
    ("a former owner's record was stored and is void", a_former_owners_record_is_void),
    ("a void record ended the newest tenure", newest_tenure_has_a_void_record),
    ("a record was stored without its predecessor", a_record_lacks_its_predecessor),
    ("a record was stored twice", a_record_was_stored_twice),
    ("a record was stored after a later one of its tenure", a_record_was_overtaken),
    ("a takeover was stored after a later one", a_takeover_was_late),
];

const REACHABLE_READ_CASES: [NamedProperty; 2] = [
    ("a read succeeded", |_, world| world.read_responses.iter().any(|answer| answer.is_success)),
    ("a read was refused", |_, world| world.read_responses.iter().any(|answer| !answer.is_success)),
];

/// The properties that apply within the protocol's bounds.
pub(crate) fn applicable_properties(protocol: &Protocol) -> Vec<Property<Protocol>> {
    let always = INVARIANTS.into_iter().map(|(name, rule)| Property::always(name, rule));
    let possible =
        if protocol.bounds.max_read_commands > 0 { &REACHABLE_READ_CASES[..] } else { &REACHABLE_CASES };
    let sometimes = possible.iter().map(|(name, rule)| Property::sometimes(name, *rule));
    always.chain(sometimes).collect()
}

fn valid_records(world: &World) -> impl Iterator<Item = &StoredModelRecord> {
    world.log.iter().filter(|landed| landed.verdict == Verdict::Valid)
}

fn confirmed_records_are_valid(_: &Protocol, world: &World) -> bool {
    world.confirmations.iter().all(|promise| {
        let stands = world.log.get(usize::try_from(promise.offset).unwrap());
        stands.is_some_and(|StoredModelRecord { entry, verdict, .. }| {
            *verdict == Verdict::Valid && entry.id() == (promise.tenure, promise.sequence)
        })
    })
}

fn serves_after_full_replay(protocol: &Protocol, world: &World) -> bool {
    let beginning =
        world.nodes.iter().filter(|node| node.tenure_state.is_serving() && node.tenure_state.sent() == 0);
    beginning.into_iter().all(|node| {
        let epoch = node.tenure_state.epoch().expect("a serving node must have an epoch");
        world
            .reader_at(protocol, epoch + 1)
            .is_some_and(|reader| reader.last_valid_record == node.last_decided_record)
    })
}

fn no_stale_record_is_valid(_: &Protocol, world: &World) -> bool {
    let mut last: LastRecordId = None;
    valid_records(world).all(|landed| {
        let knew = landed.entry.last_record_seen;
        knew == last.replace(landed.entry.id())
    })
}

fn valid_records_at_expected_offsets(_: &Protocol, world: &World) -> bool {
    let mut places = (0..).zip(&world.log).filter(|(_, landed)| landed.verdict == Verdict::Valid);
    places.all(|(offset, landed)| landed.entry.takeover_offset + landed.entry.sequence == offset)
}

fn writers_and_readers_agree(protocol: &Protocol, world: &World) -> bool {
    world.nodes.iter().all(|node| world.reader_at(protocol, node.next_offset) == Some(node.confirmed_reader))
}

fn refusals_match_a_log_state(_: &Protocol, world: &World) -> bool {
    let mut refusals = world.read_responses.iter().filter(|answer| !answer.is_success);
    refusals.all(|answer| {
        answer
            .last_record_seen
            .is_none_or(|known| valid_records(world).any(|landed| landed.entry.id() == known))
    })
}

fn successes_match_a_current_log_state(_: &Protocol, world: &World) -> bool {
    world.read_responses.iter().filter(|answer| answer.is_success).all(|answer| answer.was_current)
}

fn refused_commands_never_apply(_: &Protocol, world: &World) -> bool {
    world.resent_command_record.is_none()
        || valid_records(world).all(|l| Some(l.entry.id()) != world.resent_command_record)
}

/// Once all of a serving writer's records are reported, all are confirmed, so no caller waits forever.
fn writer_is_never_stuck(_: &Protocol, world: &World) -> bool {
    let mut serving = world.nodes.iter().filter(|node| node.tenure_state.is_serving());
    serving.all(|node| {
        let mut unreported = node.in_flight.iter().chain(node.queued_reports.iter().map(|(entry, _)| entry));
        let waits = unreported.any(|entry| node.awaits_report_for(entry));
        waits || node.tenure_state.confirmed() == node.tenure_state.sent()
    })
}

// Properties that at least one state of the model must satisfy.

fn two_nodes_confirmed_records(_: &Protocol, world: &World) -> bool {
    let mut nodes = world.confirmations.iter().map(|promise| promise.node);
    let first = nodes.next();
    nodes.any(|node| Some(node) != first)
}

fn one_node_confirmed_in_two_tenures(_: &Protocol, world: &World) -> bool {
    let mut pairs = world.confirmations.iter().zip(world.confirmations.iter().skip(1));
    pairs.any(|(one, next)| one.node == next.node && one.tenure != next.tenure)
}

fn a_former_owners_record_is_void(_: &Protocol, world: &World) -> bool {
    let mut voids = world.log.iter().filter(|landed| landed.verdict == Verdict::Void);
    voids.any(|landed| landed.entry.tenure != landed.reader.cursor.tenure && landed.reader.cursor.tenure != 0)
}

fn newest_tenure_has_a_void_record(_: &Protocol, world: &World) -> bool {
    world.log.last().is_some_and(|landed| {
        let own = landed.entry.tenure == landed.reader.cursor.tenure;
        landed.verdict == Verdict::Void && own
    })
}

fn a_record_lacks_its_predecessor(_: &Protocol, world: &World) -> bool {
    let landed = |known| world.log.iter().any(|landed| landed.entry.id() == known);
    let mut of_same = world.log.iter().filter_map(|landed| {
        let before = landed.entry.last_record_seen?;
        (before.0 == landed.entry.tenure).then_some(before)
    });
    of_same.any(|before| !landed(before))
}

fn a_record_was_stored_twice(_: &Protocol, world: &World) -> bool {
    let distinct: BTreeSet<ModelRecord> = world.log.iter().map(|landed| landed.entry).collect();
    distinct.len() < world.log.len()
}

fn a_record_was_overtaken(_: &Protocol, world: &World) -> bool {
    let mut pairs = world.log.iter().zip(world.log.iter().skip(1)).map(|(one, next)| (one.entry, next.entry));
    pairs.any(|(one, next)| one.tenure == next.tenure && one.sequence > next.sequence && next.sequence > 0)
}

fn a_takeover_was_late(_: &Protocol, world: &World) -> bool {
    let takeovers =
        world.log.iter().filter(|landed| landed.entry.sequence == 0).map(|landed| landed.entry.tenure);
    !takeovers.is_sorted()
}
