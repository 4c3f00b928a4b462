//! An index of a draw's ticket lists, so that building a ticket's Merkle proof needs only one block of the list.

use std::sync::Arc;

use usher_events::draw::large_lobby::run_exclusively;
use usher_events::draw::subtree_root;
use usher_events::ids::{Hash, Ticket};

use crate::store::ViewError;

/// The number of tickets in a block. It is a power of two, so that each block is a Merkle subtree. Stored
/// indexes depend on it.
pub const TICKETS_PER_BLOCK: usize = 32;

/// One of a draw's two ticket lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DrawList {
    /// The lobby's tickets in ascending order.
    Cohort,
    /// The same tickets in drawn order.
    Order,
}

/// The index entry for a block of [`TICKETS_PER_BLOCK`] consecutive tickets. A list's last block may be shorter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DrawBlock {
    /// The block's first ticket.
    pub first: Ticket,
    /// The Merkle root of the block's tickets.
    pub root: Hash,
}

impl DrawBlock {
    /// Indexes a list. Hashing a million tickets takes up to a second.
    pub(super) fn index<'a>(tickets: impl IntoIterator<Item = &'a Ticket>) -> Vec<Self> {
        let mut tickets = tickets.into_iter().peekable();
        let mut blocks = Vec::new();
        while let Some(first) = tickets.peek().map(|first| **first) {
            blocks.push(Self { first, root: subtree_root(tickets.by_ref().take(TICKETS_PER_BLOCK)) });
        }
        blocks
    }

    /// Like [`Self::index`], but off the async threads.
    pub(super) async fn index_in_background(tickets: Arc<[Ticket]>) -> Result<Vec<Self>, ViewError> {
        let indexed = tokio::task::spawn_blocking(move || run_exclusively(|| Self::index(&*tickets))).await;
        indexed.map_err(|error| ViewError { view: "queue view", reason: error.to_string() })
    }

    /// Encodes an index with 64 bytes per block.
    pub(super) fn pack(blocks: &[Self]) -> Vec<u8> {
        blocks.iter().flat_map(|block| [block.first.0, block.root.0]).flatten().collect()
    }

    /// Decodes an index that was read as a list of 32-byte values.
    pub(super) fn unpack(values: &[Ticket]) -> Vec<Self> {
        values.as_chunks().0.iter().map(|[first, root]| Self { first: *first, root: Hash(root.0) }).collect()
    }
}
