//! A Merkle tree that is built once and then gives inclusion proofs for any leaf.

use sha2::{Digest, Sha256};
use usher_events::ids::{Hash, Ticket};
use usher_events::merkle::{leaf_hash, parent_level};

/// The Merkle tree of RFC 6962, section 2.1, over a sequence of tickets. To save memory, it stores only the root of
/// each block of 32 tickets and the levels above. A proof rehashes the tickets of one block.
#[derive(Debug)]
pub(super) struct MerkleTree {
    /// The stored levels, from the blocks' roots up to the tree's root.
    levels: Vec<Vec<Hash>>,
}

impl MerkleTree {
    pub(super) fn new(block_roots: Vec<Hash>) -> Self {
        let mut level = block_roots;
        let mut levels = Vec::new();
        while level.len() > 1 {
            let above = parent_level(&level);
            levels.push(std::mem::replace(&mut level, above));
        }
        levels.push(level);
        Self { levels }
    }

    pub(super) fn root(&self) -> Hash {
        let root = self.levels.last().and_then(|level| level.first()).copied();
        root.unwrap_or_else(|| Hash(Sha256::digest([]).into()))
    }

    /// Returns the audit path of RFC 6962, section 2.1.1, for `tickets[at]`: sibling hashes from the leaf up. Returns
    /// `None` if `tickets` do not hash to the stored root of `block`.
    pub(super) fn audit_path(
        &self,
        mut block: usize,
        tickets: &[Ticket],
        mut at: usize,
    ) -> Option<Vec<Hash>> {
        let mut level: Vec<Hash> = tickets.iter().map(leaf_hash).collect();
        let mut path = Vec::with_capacity(32);
        while level.len() > 1 {
            path.extend(level.get(at ^ 1));
            level = parent_level(&level);
            at /= 2;
        }
        if level.first()? != self.levels.first()?.get(block)? {
            return None;
        }
        for level in &self.levels {
            path.extend(level.get(block ^ 1));
            block /= 2;
        }
        Some(path)
    }
}

#[cfg(test)]
mod tests {
    use usher_events::draw::{inclusion_proof, merkle_root};
    use usher_projector::queue::TICKETS_PER_BLOCK;

    use super::*;

    #[test]
    fn root_and_audit_paths_match_the_reference_implementation() {
        for count in (0..70).chain([511, 512, 513]) {
            let tickets: Vec<Ticket> =
                (0..count).map(|i: u32| Ticket::from_secret(&[i as u8 ^ (i >> 8) as u8; 32])).collect();
            let blocks: Vec<&[Ticket]> = tickets.chunks(TICKETS_PER_BLOCK).collect();
            let tree = MerkleTree::new(blocks.iter().map(|block| merkle_root(block)).collect());
            assert_eq!(tree.root(), merkle_root(&tickets), "{count} tickets");
            for index in (0..tickets.len()).step_by(if count < 70 { 1 } else { 37 }) {
                let (block, at) = (index / TICKETS_PER_BLOCK, index % TICKETS_PER_BLOCK);
                let path = tree.audit_path(block, blocks[block], at);
                assert_eq!(path, inclusion_proof(&tickets, index), "{index} of {count}");
                assert_eq!(
                    tree.audit_path(block, &blocks[block][1..], at),
                    None,
                    "a block with other tickets must have no audit path"
                );
            }
        }
    }
}
