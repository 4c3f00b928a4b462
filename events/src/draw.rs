//! The verifiable shuffle of the lobby. Writers and views share this implementation.

pub mod large_lobby;

use std::num::NonZero;
use std::thread;

use sha2::{Digest as _, Sha256};

use self::large_lobby::sort_in_buckets;
use crate::ids::{Hash, Ticket};
use crate::merkle::{leaf_hash, parent_hash, parent_level};

/// The tickets in one unit of parallel hashing work. Each unit forms a complete Merkle subtree, so this must
/// be a power of two.
const TICKETS_PER_SLICE: usize = 1 << 14;

/// Returns the lobby's tickets (`cohort`) in drawn order: sorted by `SHA-256(seed || cohort_root || beacon ||
/// ticket)` over raw bytes. The first gets number 1. `beacon` is the public randomness beacon's value, or
/// empty.
pub fn drawn_order(seed: &Hash, cohort_root: &Hash, beacon: Option<&Hash>, cohort: &[Ticket]) -> Vec<Ticket> {
    let order = drawn_indices(seed, cohort_root, beacon, cohort);
    order.into_iter().map(|at| cohort[at as usize]).collect()
}

/// Like [`drawn_order`], but returns indices into `cohort`.
pub fn drawn_indices(seed: &Hash, cohort_root: &Hash, beacon: Option<&Hash>, cohort: &[Ticket]) -> Vec<u32> {
    sorted_by_key(cohort, sort_key(seed, cohort_root, beacon), key_prefix)
}

/// Returns the function that gives a ticket's key in the drawn order; see [`drawn_order`].
pub fn sort_key(
    seed: &Hash,
    cohort_root: &Hash,
    beacon: Option<&Hash>,
) -> impl Fn(&Ticket) -> [u8; 32] + Send + Sync + use<> {
    let mut prefix = Sha256::new();
    prefix.update(seed.0);
    prefix.update(cohort_root.0);
    if let Some(beacon) = beacon {
        prefix.update(beacon.0);
    }
    move |ticket| prefix.clone().chain_update(ticket.0).finalize().into()
}

/// Returns the indices of `cohort`, sorted by ticket key. Only each key's 8-byte prefix (`head`) is sorted,
/// which moves a quarter of the data. Keys with equal prefixes are recomputed and compared in full.
fn sorted_by_key(
    cohort: &[Ticket],
    key: impl Fn(&Ticket) -> [u8; 32] + Sync,
    head: impl Fn(&[u8; 32]) -> u64 + Sync,
) -> Vec<u32> {
    let mut heads: Vec<(u64, u32)> =
        map_slices_in_parallel(cohort, hashing_thread_count(cohort.len()), |first, slice| {
            (first..).zip(slice).map(|(at, ticket)| (head(&key(ticket)), at)).collect()
        });
    sort_in_buckets(&mut heads, |(head, _)| (head >> 56) as u8);
    for same in heads.chunk_by_mut(|one, next| one.0 == next.0).filter(|same| same.len() > 1) {
        same.sort_unstable_by_key(|(_, at)| (key(&cohort[*at as usize]), cohort[*at as usize]));
    }
    heads.into_iter().map(|(_, at)| at).collect()
}

fn key_prefix(key: &[u8; 32]) -> u64 {
    key[..8].iter().fold(0, |head, byte| head << 8 | u64::from(*byte))
}

/// The Merkle tree hash of RFC 6962, section 2.1, over the tickets' bytes in
/// the given order.
pub fn merkle_root(tickets: &[Ticket]) -> Hash {
    if tickets.is_empty() {
        return Hash(Sha256::digest([]).into());
    }
    let mut level = map_slices_in_parallel(tickets, hashing_thread_count(tickets.len()), |_, slice| {
        slice.chunks(TICKETS_PER_SLICE).map(subtree_root).collect()
    });
    while level.len() > 1 {
        level = parent_level(&level);
    }
    level[0]
}

/// Computes the Merkle root of one or more tickets on this thread, without storing whole tree levels.
pub fn subtree_root<'a>(tickets: impl IntoIterator<Item = &'a Ticket>) -> Hash {
    // A stack of complete subtrees that still need a right sibling. The set bits of the leaf count give their
    // sizes.
    let mut waiting: Vec<Hash> = Vec::with_capacity(usize::BITS as usize);
    for (leaves, ticket) in (1usize..).zip(tickets) {
        let mut node = leaf_hash(ticket);
        for _ in 0..leaves.trailing_zeros() {
            let Some(left) = waiting.pop() else { break };
            node = parent_hash(&left, &node);
        }
        waiting.push(node);
    }
    waiting.into_iter().rev().reduce(|right, left| parent_hash(&left, &right)).unwrap_or_default()
}

/// The number of threads that hash `count` tickets.
fn hashing_thread_count(count: usize) -> usize {
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    cores.min(count.div_ceil(TICKETS_PER_SLICE).max(1))
}

/// Runs `work` on slices of `tickets` in parallel and concatenates the results in order. `work` also receives
/// the index of its slice's first ticket.
fn map_slices_in_parallel<T: Send>(
    tickets: &[Ticket],
    threads: usize,
    work: impl Fn(u32, &[Ticket]) -> Vec<T> + Sync,
) -> Vec<T> {
    if threads == 1 {
        return work(0, tickets);
    }

    let share = tickets.len().div_ceil(TICKETS_PER_SLICE).div_ceil(threads) * TICKETS_PER_SLICE;
    let firsts = (0..).step_by(share);
    thread::scope(|scope| {
        let started: Vec<_> = firsts
            .zip(tickets.chunks(share))
            .map(|(first, slice)| {
                let work = &work;
                (first, slice, thread::Builder::new().spawn_scoped(scope, move || work(first, slice)))
            })
            .collect();

        let mut all = Vec::with_capacity(tickets.len());
        for (first, slice, started) in started {
            // If the worker thread failed, process its slice on this thread.
            let done = started.ok().and_then(|thread| thread.join().ok());
            all.extend(done.unwrap_or_else(|| work(first, slice)));
        }
        all
    })
}

/// The inclusion proof (audit path of RFC 6962, section 2.1.1) for the ticket
/// at `index`, from the leaf's sibling up; none when there is no such ticket.
pub fn inclusion_proof(tickets: &[Ticket], index: usize) -> Option<Vec<Hash>> {
    if index >= tickets.len() {
        return None;
    }
    let mut level: Vec<Hash> = tickets.iter().map(leaf_hash).collect();
    let mut index = index;
    let mut path = Vec::new();
    while level.len() > 1 {
        if let Some(sibling) = level.get(index ^ 1) {
            path.push(*sibling);
        }
        level = parent_level(&level);
        index /= 2;
    }
    Some(path)
}

/// The SHA-256 of the draw's seed. This hash is published before the draw.
pub fn commitment(seed: &Hash) -> Hash {
    Hash(Sha256::digest(seed.0).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_tickets(count: u8) -> Vec<Ticket> {
        (0..count).map(|i| Ticket([i; 32])).collect()
    }

    fn sample_ticket(i: u32) -> Ticket {
        Ticket(Sha256::digest(i.to_le_bytes()).into())
    }

    /// A literal implementation of RFC 6962's recursive definition.
    fn reference_merkle_root(leaves: &[Ticket]) -> Hash {
        match leaves {
            [] => Hash(Sha256::digest([]).into()),
            [one] => leaf_hash(one),
            _ => {
                let k = leaves.len().next_power_of_two() / 2;
                let (left, right) =
                    (reference_merkle_root(&leaves[..k]), reference_merkle_root(&leaves[k..]));
                Hash(
                    Sha256::new()
                        .chain_update([1])
                        .chain_update(left.0)
                        .chain_update(right.0)
                        .finalize()
                        .into(),
                )
            }
        }
    }

    fn root_from_proof(ticket: &Ticket, index: usize, size: usize, path: &[Hash]) -> Hash {
        // Follows the inclusion proof verification algorithm of RFC 9162, section 2.1.3.2.
        let (mut node, mut at, mut last) = (leaf_hash(ticket), index, size - 1);
        for sibling in path {
            let pair = |l: &Hash, r: &Hash| {
                Hash(Sha256::new().chain_update([1]).chain_update(l.0).chain_update(r.0).finalize().into())
            };
            if at % 2 == 1 || at == last {
                node = pair(sibling, &node);
                while at % 2 == 0 && at != 0 {
                    at /= 2;
                    last /= 2;
                }
            } else {
                node = pair(&node, sibling);
            }
            at /= 2;
            last /= 2;
        }
        node
    }

    #[test]
    fn merkle_root_matches_rfc_6962_and_every_proof_verifies() {
        for count in 0..40 {
            let tickets = sample_tickets(count);
            let root = merkle_root(&tickets);
            assert_eq!(root, reference_merkle_root(&tickets), "{count} tickets");
            for (index, ticket) in tickets.iter().enumerate() {
                let path = inclusion_proof(&tickets, index).unwrap();
                assert_eq!(root_from_proof(ticket, index, tickets.len(), &path), root);
            }
        }
    }

    #[test]
    fn a_large_tree_has_the_same_root_in_any_number_of_threads() {
        let tickets: Vec<Ticket> = (0..3 * TICKETS_PER_SLICE as u32 + 5).map(sample_ticket).collect();
        for count in [
            TICKETS_PER_SLICE - 1,
            TICKETS_PER_SLICE,
            TICKETS_PER_SLICE + 1,
            2 * TICKETS_PER_SLICE,
            tickets.len(),
        ] {
            assert_eq!(
                merkle_root(&tickets[..count]),
                reference_merkle_root(&tickets[..count]),
                "{count} tickets"
            );
        }
        let alone: Vec<Hash> = map_slices_in_parallel(&tickets, 1, |_, slice| {
            slice.chunks(TICKETS_PER_SLICE).map(subtree_root).collect()
        });
        for threads in 2..6 {
            let slices = |_, slice: &[Ticket]| slice.chunks(TICKETS_PER_SLICE).map(subtree_root).collect();
            assert_eq!(map_slices_in_parallel(&tickets, threads, slices), alone, "{threads} threads");
            let indices: Vec<u32> = map_slices_in_parallel(&tickets, threads, |first, slice| {
                (first..).take(slice.len()).collect()
            });
            assert!(indices.into_iter().eq(0..tickets.len() as u32), "{threads} threads");
        }
    }

    #[test]
    fn keys_with_equal_prefixes_are_compared_in_full() {
        let cohort: Vec<Ticket> = (0..500).map(sample_ticket).collect();
        let key = |ticket: &Ticket| -> [u8; 32] { Sha256::digest(ticket.0).into() };
        let mut expected: Vec<u32> = (0..500).collect();
        expected.sort_by_key(|at| key(&cohort[*at as usize]));
        assert_eq!(sorted_by_key(&cohort, key, key_prefix), expected);
        assert_eq!(sorted_by_key(&cohort, key, |key| u64::from(key[0] >> 6)), expected);
    }

    #[test]
    fn the_order_depends_on_seed_cohort_and_beacon_and_keeps_every_ticket() {
        let cohort = sample_tickets(50);
        let (seed, root) = (Hash([1; 32]), merkle_root(&cohort));
        let order = drawn_order(&seed, &root, None, &cohort);
        assert_ne!(order, drawn_order(&Hash([2; 32]), &root, None, &cohort));
        assert_ne!(order, drawn_order(&seed, &Hash([2; 32]), None, &cohort));
        assert_ne!(order, drawn_order(&seed, &root, Some(&Hash([2; 32])), &cohort));
        let mut sorted = order;
        sorted.sort_unstable();
        assert_eq!(sorted, cohort);
    }
}
