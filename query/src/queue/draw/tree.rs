//! A Merkle tree that is built once and then gives inclusion proofs for any leaf.

use sha2::{Digest, Sha256};
use usher_events::ids::{Hash, Ticket};

/// Each proof rehashes one block of this many leaves (a power of two). The levels inside blocks are not
/// stored, which saves nine tenths of the memory.
pub(super) const LEAVES_PER_BLOCK: usize = 8;

/// The Merkle tree of RFC 6962, section 2.1, over a sequence of tickets.
#[derive(Debug)]
pub(super) struct MerkleTree {
    leaf_count: usize,
    /// The stored levels, from the blocks' roots up to the tree's root.
    levels: Vec<Vec<Hash>>,
}

impl MerkleTree {
    pub(super) fn new(tickets: &[Ticket]) -> Self {
        let mut level: Vec<Hash> = tickets.chunks(LEAVES_PER_BLOCK).map(block_root).collect();
        let mut levels = Vec::new();
        while level.len() > 1 {
            let above = parent_level(&level);
            levels.push(std::mem::replace(&mut level, above));
        }
        levels.push(level);
        Self { leaf_count: tickets.len(), levels }
    }

    pub(super) fn root(&self) -> Hash {
        let root = self.levels.last().and_then(|level| level.first()).copied();
        root.unwrap_or_else(|| Hash(Sha256::digest([]).into()))
    }

    /// Returns the audit path of RFC 6962, section 2.1.1, for the leaf at `index`: sibling hashes from the
    /// leaf up. `leaf` returns the ticket at an index.
    pub(super) fn audit_path(&self, index: usize, leaf: impl Fn(usize) -> Ticket) -> Vec<Hash> {
        let first = index / LEAVES_PER_BLOCK * LEAVES_PER_BLOCK;
        let block = first..self.leaf_count.min(first + LEAVES_PER_BLOCK);
        let mut level: Vec<Hash> = block.map(|at| leaf_hash(&leaf(at))).collect();
        let (mut at, mut path) = (index - first, Vec::with_capacity(32));
        while level.len() > 1 {
            path.extend(level.get(at ^ 1));
            level = parent_level(&level);
            at /= 2;
        }
        let mut at = index / LEAVES_PER_BLOCK;
        for level in &self.levels {
            path.extend(level.get(at ^ 1));
            at /= 2;
        }
        path
    }
}

fn block_root(tickets: &[Ticket]) -> Hash {
    let mut level: Vec<Hash> = tickets.iter().map(leaf_hash).collect();
    while level.len() > 1 {
        level = parent_level(&level);
    }
    level.first().copied().unwrap_or_default()
}

fn leaf_hash(ticket: &Ticket) -> Hash {
    Hash(Sha256::new().chain_update([0]).chain_update(ticket.0).finalize().into())
}

/// Hashes a level in pairs. An unpaired last node moves up unchanged.
fn parent_level(level: &[Hash]) -> Vec<Hash> {
    let parent = |pair: &[Hash]| match pair {
        [left, right] => {
            Hash(Sha256::new().chain_update([1]).chain_update(left.0).chain_update(right.0).finalize().into())
        }
        _ => pair[0],
    };
    level.chunks(2).map(parent).collect()
}

#[cfg(test)]
mod tests {
    use usher_events::draw::{inclusion_proof, merkle_root};

    use super::*;

    #[test]
    fn root_and_audit_paths_match_the_reference_implementation() {
        for count in (0..70).chain([511, 512, 513]) {
            let tickets: Vec<Ticket> =
                (0..count).map(|i: u32| Ticket::from_secret(&[i as u8 ^ (i >> 8) as u8; 32])).collect();
            let tree = MerkleTree::new(&tickets);
            assert_eq!(tree.root(), merkle_root(&tickets), "{count} tickets");
            for index in (0..tickets.len()).step_by(if count < 70 { 1 } else { 37 }) {
                let path = tree.audit_path(index, |at| tickets[at]);
                assert_eq!(Some(path), inclusion_proof(&tickets, index), "{index} of {count}");
            }
        }
    }
}
