//! Heads of openings' hash chains that were published in receipts and checkpoints. The log must still match
//! them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition;
use usher_log::record::Offset;

/// The head of an opening's hash chain at a log position, as stated in a receipt or checkpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChainHead {
    /// The opening that the chain belongs to.
    pub opening: OpeningId,
    /// The opening's partition.
    pub partition: Partition,
    /// The log position of this chain head, which covers all records before this offset.
    pub position: Offset,
    /// Number of records that the opening had at this position.
    pub seq: u64,
    /// The chain hash of the opening's last record before this position.
    pub chain: Hash,
}

/// Published hash chain heads whose log positions the validator has not reached yet.
#[derive(Debug, Default)]
pub(crate) struct PublishedHeads(BTreeMap<Partition, BTreeMap<Offset, Vec<ChainHead>>>);

impl PublishedHeads {
    pub(crate) fn add(&mut self, head: ChainHead) {
        let heads = self.0.entry(head.partition).or_default();
        heads.entry(head.position).or_default().push(head);
    }

    /// Removes and returns the partition's chain heads at or before the log offset `position`.
    pub(crate) fn take_due(&mut self, partition: Partition, position: Offset) -> Vec<ChainHead> {
        let Some(heads) = self.0.get_mut(&partition) else { return Vec::new() };
        if heads.first_key_value().is_none_or(|(first, _)| *first > position) {
            return Vec::new();
        }
        let later = heads.split_off(&(position + 1));
        std::mem::replace(heads, later).into_values().flatten().collect()
    }

    /// Removes and returns all remaining chain heads.
    pub(crate) fn take_remaining(&mut self) -> Vec<ChainHead> {
        std::mem::take(&mut self.0).into_values().flat_map(BTreeMap::into_values).flatten().collect()
    }
}
