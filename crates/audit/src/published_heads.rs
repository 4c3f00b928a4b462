//! What others were told of the log when it was shorter: the log must still say so.

use std::collections::BTreeMap;

pub use crate::deprecated::published_heads::*;
use serde::{Deserialize, Serialize};
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition;
use usher_log::record::Offset;

/// Where an opening's chain stood at a position, as a receipt or a checkpoint tells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChainHead {
    /// Which opening.
    pub opening: OpeningId,
    /// In which partition.
    pub partition: Partition,
    /// What is before this position is in it.
    pub position: Offset,
    /// How many records the opening had.
    pub seq: u64,
    /// The chain value of the last of them.
    pub chain: Hash,
}

/// Heads that a log has yet to come to.
#[derive(Debug, Default)]
pub(crate) struct PublishedHeads(BTreeMap<Partition, BTreeMap<Offset, Vec<ChainHead>>>);

impl PublishedHeads {
    pub(crate) fn add(&mut self, head: ChainHead) {
        let heads = self.0.entry(head.partition).or_default();
        heads.entry(head.position).or_default().push(head);
    }

    /// Those that a partition has come to, if everything before `position` is read.
    pub(crate) fn take_due(&mut self, partition: Partition, position: Offset) -> Vec<ChainHead> {
        let Some(heads) = self.0.get_mut(&partition) else { return Vec::new() };
        if heads.first_key_value().is_none_or(|(first, _)| *first > position) {
            return Vec::new();
        }
        let later = heads.split_off(&(position + 1));
        std::mem::replace(heads, later).into_values().flatten().collect()
    }

    /// Those that are left.
    pub(crate) fn take_remaining(&mut self) -> Vec<ChainHead> {
        std::mem::take(&mut self.0).into_values().flat_map(BTreeMap::into_values).flatten().collect()
    }
}
