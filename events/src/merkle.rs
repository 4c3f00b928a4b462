//! The nodes of a Merkle tree of tickets, as in RFC 6962.

use sha2::{Digest, Sha256};

use crate::ids::{Hash, Ticket};

/// Hashes a ticket as a leaf.
pub fn leaf_hash(ticket: &Ticket) -> Hash {
    Hash(Sha256::new().chain_update([0]).chain_update(ticket.0).finalize().into())
}

/// An unpaired last node moves up a level unchanged. This yields the same tree as RFC 6962, which splits at
/// the largest power of two.
pub fn parent_level(level: &[Hash]) -> Vec<Hash> {
    level
        .chunks(2)
        .map(|pair| match pair {
            [left, right] => parent_hash(left, right),
            _ => pair[0],
        })
        .collect()
}

pub(crate) fn parent_hash(left: &Hash, right: &Hash) -> Hash {
    Hash(Sha256::new().chain_update([1]).chain_update(left.0).chain_update(right.0).finalize().into())
}
