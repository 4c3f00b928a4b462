//! Passes event metadata to the views. [`PositionedEvent`] is exhaustive, so it cannot get a field for it.

use usher_events::demand::DemandRecord;
use usher_events::metadata::Metadata;
use usher_log::record::StoredRecord;

use crate::store::PositionedEvent;

/// The metadata of a batch's events. It is decoded on request, so views that ignore it pay nothing.
#[derive(Debug, Clone, Copy, Default)]
pub struct BatchMetadata<'a>(&'a [StoredRecord]);

impl<'a> BatchMetadata<'a> {
    /// `records` are the batch's records, in the order of their offsets.
    pub fn new(records: &'a [StoredRecord]) -> Self {
        Self(records)
    }

    /// What the sender of `event` stated.
    pub(crate) fn of(self, event: &PositionedEvent) -> Metadata {
        let found = self.0.binary_search_by_key(&event.offset, |stored| stored.offset);

        found.map(|index| self.0[index].record.metadata()).unwrap_or_default()
    }
}

impl PositionedEvent {
    pub(crate) fn demand_record<'a>(&'a self, metadata: &'a Metadata) -> DemandRecord<'a> {
        DemandRecord { offset: self.offset, event: &self.event, metadata, by_visitor: self.by_visitor }
    }
}
