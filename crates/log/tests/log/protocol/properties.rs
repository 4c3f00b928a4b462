//! The model's invariants and reachability properties.

use std::collections::BTreeSet;

use stateright::Property;
use usher_log::tenure::Verdict;

use super::world::{Entry, LastRecordId, Protocol, StoredEntry, World};

type Rule = (&'static str, fn(&Protocol, &World) -> bool);

pub(crate) const CONFIRMED_RECORDS_ARE_VALID: &str = "what was confirmed counts, in its place";
pub(crate) const SERVES_AFTER_FULL_REPLAY: &str =
    "who begins to serve has folded all that counts before its takeover";
pub(crate) const NO_STALE_RECORD_IS_VALID: &str = "nothing counts that was decided from another state";
pub(crate) const VALID_RECORDS_AT_EXPECTED_OFFSETS: &str = "what counts stands in its place";
pub(crate) const READERS_AGREE: &str = "a writer that folds what it confirms knows what readers know";
pub(crate) const REFUSALS_WERE_TRUE: &str = "a refusal was true of a state of the log";
pub(crate) const SUCCESSES_WERE_TRUE: &str = "a positive answer was true at some time since the question";
pub(crate) const REFUSED_COMMANDS_NEVER_APPLY: &str =
    "what was refused to who asked once is not done afterwards";
pub(crate) const NEVER_STUCK: &str = "a writer all of whose records are reported has confirmed them";
pub(crate) const FAILOVER_IS_POSSIBLE: &str = "two nodes confirmed records, one after the other";

/// The invariants, which must hold in every state.
const ALWAYS: [Rule; 9] = [
    (CONFIRMED_RECORDS_ARE_VALID, confirmed_records_are_valid),
    (SERVES_AFTER_FULL_REPLAY, serves_after_full_replay),
    (NO_STALE_RECORD_IS_VALID, no_stale_record_is_valid),
    (VALID_RECORDS_AT_EXPECTED_OFFSETS, valid_records_at_expected_offsets),
    (READERS_AGREE, readers_agree),
    (REFUSALS_WERE_TRUE, refusals_were_true),
    (SUCCESSES_WERE_TRUE, successes_were_true),
    (REFUSED_COMMANDS_NEVER_APPLY, refused_commands_never_apply),
    (NEVER_STUCK, never_stuck),
];

/// Cases that must be reachable, or the model is too weak to prove anything.
const SOMETIMES: [Rule; 8] = [
    (FAILOVER_IS_POSSIBLE, two_nodes_confirmed_records),
    ("a node confirmed records in two tenures", one_node_confirmed_in_two_tenures),
    ("a record of a node that lost the partition landed void", a_zombies_record_is_void),
    ("the newest tenure was closed by a record that does not count", newest_tenure_has_a_void_record),
    ("a later record of a burst landed, and no earlier one", a_burst_has_a_gap),
    ("a record landed twice", a_record_was_stored_twice),
    ("a record landed after a later one of its tenure", a_record_was_overtaken),
    ("a takeover landed after a later one", a_takeover_was_late),
];

const SOMETIMES_WITH_READS: [Rule; 2] = [
    ("a positive answer was given", |_, world| world.answers.iter().any(|answer| answer.positive)),
    ("a refusal was given", |_, world| world.answers.iter().any(|answer| !answer.positive)),
];

/// The properties that apply within the protocol's bounds.
pub(crate) fn all(protocol: &Protocol) -> Vec<Property<Protocol>> {
    let always = ALWAYS.into_iter().map(|(name, rule)| Property::always(name, rule));
    let possible = if protocol.bounds.questions > 0 { &SOMETIMES_WITH_READS[..] } else { &SOMETIMES };
    let sometimes = possible.iter().map(|(name, rule)| Property::sometimes(name, *rule));
    always.chain(sometimes).collect()
}

fn valid_records(world: &World) -> impl Iterator<Item = &StoredEntry> {
    world.log.iter().filter(|landed| landed.verdict == Verdict::Valid)
}

fn confirmed_records_are_valid(_: &Protocol, world: &World) -> bool {
    world.confirmations.iter().all(|promise| {
        let stands = world.log.get(usize::try_from(promise.offset).unwrap());
        stands.is_some_and(|StoredEntry { entry, verdict, .. }| {
            *verdict == Verdict::Valid && entry.id() == (promise.tenure, promise.n)
        })
    })
}

fn serves_after_full_replay(protocol: &Protocol, world: &World) -> bool {
    let beginning =
        world.nodes.iter().filter(|node| node.tenure_state.is_serving() && node.tenure_state.sent() == 0);
    beginning.into_iter().all(|node| {
        let epoch = node.tenure_state.epoch().expect("it serves");
        world.reader_at(protocol, epoch + 1).is_some_and(|reader| reader.last == node.working)
    })
}

fn no_stale_record_is_valid(_: &Protocol, world: &World) -> bool {
    let mut last: LastRecordId = None;
    valid_records(world).all(|landed| {
        let knew = landed.entry.based_on;
        knew == last.replace(landed.entry.id())
    })
}

fn valid_records_at_expected_offsets(_: &Protocol, world: &World) -> bool {
    let mut places = (0..).zip(&world.log).filter(|(_, landed)| landed.verdict == Verdict::Valid);
    places.all(|(offset, landed)| landed.entry.epoch + landed.entry.n == offset)
}

fn readers_agree(protocol: &Protocol, world: &World) -> bool {
    world.nodes.iter().all(|node| world.reader_at(protocol, node.position) == Some(node.confirmed))
}

fn refusals_were_true(_: &Protocol, world: &World) -> bool {
    let mut refusals = world.answers.iter().filter(|answer| !answer.positive);
    refusals.all(|answer| {
        answer.based_on.is_none_or(|known| valid_records(world).any(|landed| landed.entry.id() == known))
    })
}

fn successes_were_true(_: &Protocol, world: &World) -> bool {
    world.answers.iter().filter(|answer| answer.positive).all(|answer| answer.was_current)
}

fn refused_commands_never_apply(_: &Protocol, world: &World) -> bool {
    world.refused_before.is_none() || valid_records(world).all(|l| Some(l.entry.id()) != world.refused_before)
}

/// Once all of a serving writer's records are reported, all are confirmed, so no caller waits forever.
fn never_stuck(_: &Protocol, world: &World) -> bool {
    let mut serving = world.nodes.iter().filter(|node| node.tenure_state.is_serving());
    serving.all(|node| {
        let mut unreported = node.in_flight.iter().chain(node.reports.iter().map(|(entry, _)| entry));
        let waits = unreported.any(|entry| node.awaits_report_for(entry));
        waits || node.tenure_state.confirmed() == node.tenure_state.sent()
    })
}

// --- reachability properties ---

fn two_nodes_confirmed_records(_: &Protocol, world: &World) -> bool {
    let mut nodes = world.confirmations.iter().map(|promise| promise.node);
    let first = nodes.next();
    nodes.any(|node| Some(node) != first)
}

fn one_node_confirmed_in_two_tenures(_: &Protocol, world: &World) -> bool {
    let mut pairs = world.confirmations.iter().zip(world.confirmations.iter().skip(1));
    pairs.any(|(one, next)| one.node == next.node && one.tenure != next.tenure)
}

fn a_zombies_record_is_void(_: &Protocol, world: &World) -> bool {
    let mut voids = world.log.iter().filter(|landed| landed.verdict == Verdict::Void);
    voids.any(|landed| landed.entry.tenure != landed.reader.cursor.tenure && landed.reader.cursor.tenure != 0)
}

fn newest_tenure_has_a_void_record(_: &Protocol, world: &World) -> bool {
    world.log.last().is_some_and(|landed| {
        let own = landed.entry.tenure == landed.reader.cursor.tenure;
        landed.verdict == Verdict::Void && own
    })
}

fn a_burst_has_a_gap(_: &Protocol, world: &World) -> bool {
    let landed = |known| world.log.iter().any(|landed| landed.entry.id() == known);
    let mut of_same = world.log.iter().filter_map(|landed| {
        let before = landed.entry.based_on?;
        (before.0 == landed.entry.tenure).then_some(before)
    });
    of_same.any(|before| !landed(before))
}

fn a_record_was_stored_twice(_: &Protocol, world: &World) -> bool {
    let distinct: BTreeSet<Entry> = world.log.iter().map(|landed| landed.entry).collect();
    distinct.len() < world.log.len()
}

fn a_record_was_overtaken(_: &Protocol, world: &World) -> bool {
    let mut pairs = world.log.iter().zip(world.log.iter().skip(1)).map(|(one, next)| (one.entry, next.entry));
    pairs.any(|(one, next)| one.tenure == next.tenure && one.n > next.n && next.n > 0)
}

fn a_takeover_was_late(_: &Protocol, world: &World) -> bool {
    let takeovers = world.log.iter().filter(|landed| landed.entry.n == 0).map(|landed| landed.entry.tenure);
    !takeovers.is_sorted()
}
