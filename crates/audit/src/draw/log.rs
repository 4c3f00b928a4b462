//! Wrappers that run the draw verification on the types used in log events.

use usher_events::event::{Beacon, BeaconValue};
use usher_events::ids::{Hash, Ticket};

use super::published::{Beacon as PublishedBeacon, Bytes32};
use super::{quicknet, tree};

/// The Merkle root over tickets in the given order.
pub(crate) fn merkle_root_of(tickets: &[Ticket]) -> Hash {
    let leaves: Vec<Bytes32> = tickets.iter().map(|ticket| Bytes32(ticket.0)).collect();
    Hash(tree::merkle_tree_hash(&leaves).0)
}

/// Returns whether the seed's SHA-256 equals the published commitment.
pub(crate) fn matches_commitment(seed: &Hash, commitment: &Hash) -> bool {
    tree::sha256(&[&seed.0]).0 == commitment.0
}

/// The tickets in the order of `SHA-256(seed || cohort root || beacon || ticket)`.
pub(crate) fn compute_drawn_order(
    seed: &Hash,
    cohort_root: &Hash,
    beacon: Option<&Hash>,
    cohort: Vec<Ticket>,
) -> Vec<Ticket> {
    let beacon: &[u8] = beacon.map_or(&[], |randomness| &randomness.0);
    let key = |ticket: &Ticket| tree::sha256(&[&seed.0, &cohort_root.0, beacon, &ticket.0]);
    let mut keyed: Vec<(Bytes32, Ticket)> = cohort.into_iter().map(|ticket| (key(&ticket), ticket)).collect();
    keyed.sort_unstable();
    keyed.into_iter().map(|(_, ticket)| ticket).collect()
}

/// Verifies that `value` is the announced round of the randomness beacon, with a valid signature.
pub(crate) fn verify_beacon(named: &Beacon, value: &BeaconValue) -> Result<(), quicknet::BeaconError> {
    let beacon = PublishedBeacon {
        source: value.source.clone(),
        round: value.round,
        round_at: named.round_at.to_rfc3339(),
        signature: Some(value.signature.clone()),
        randomness: Some(Bytes32(value.randomness.0)),
    };
    quicknet::check_round_time(&beacon)?;
    quicknet::verify_randomness(&beacon).map(drop)
}
