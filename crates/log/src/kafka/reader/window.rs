//! The most recently fetched records of a partition, so that readers at nearby
//! offsets share one fetch.

use std::collections::VecDeque;
use std::time::Instant;

use crate::record::{Offset, StoredRecord};

/// The size limit for a partition's cached records and for one response. One record may exceed it.
pub(super) const MAX_WINDOW_BYTES: usize = 2 * 1024 * 1024;

/// A cache of all records with offsets in `start..end`.
pub(super) struct RecordWindow {
    start: Offset,
    end: Offset,
    /// The records, each with the time when it was fetched.
    records: VecDeque<(StoredRecord, Instant)>,
    total_bytes: usize,
}

/// Roughly the memory that a record occupies.
pub(super) fn estimated_record_bytes(stored: &StoredRecord) -> usize {
    size_of::<StoredRecord>() + stored.record.value.len()
}

impl RecordWindow {
    pub(super) fn starting_at(offset: Offset) -> Self {
        Self { start: offset, end: offset, records: VecDeque::new(), total_bytes: 0 }
    }

    pub(super) fn start(&self) -> Offset {
        self.start
    }

    pub(super) fn end(&self) -> Offset {
        self.end
    }

    pub(super) fn push(&mut self, stored: StoredRecord, fetched_at: Instant) {
        self.end = stored.offset + 1;
        self.total_bytes += estimated_record_bytes(&stored);
        self.records.push_back((stored, fetched_at));
    }

    fn records_from(&self, offset: Offset) -> impl Iterator<Item = &(StoredRecord, Instant)> {
        self.records.range(self.records.partition_point(|(stored, _)| stored.offset < offset)..)
    }

    /// Whether the window has the first record at or after `offset`, fetched no earlier than `since`.
    pub(super) fn contains(&self, offset: Offset, since: Instant) -> bool {
        offset >= self.start && self.records_from(offset).next().is_some_and(|(_, at)| *at >= since)
    }

    /// The records from `offset` on: at least one, if the window contains it.
    pub(super) fn read(&self, offset: Offset) -> Vec<StoredRecord> {
        let mut bytes = 0;
        let has_room = |stored: &&StoredRecord| {
            let before = bytes;
            bytes += estimated_record_bytes(stored);
            before < MAX_WINDOW_BYTES
        };
        self.records_from(offset).map(|(stored, _)| stored).take_while(has_room).cloned().collect()
    }

    /// Evicts the oldest records until the cache is within its size limit.
    pub(super) fn evict_oldest(&mut self) {
        while self.total_bytes > MAX_WINDOW_BYTES
            && let Some((oldest, _)) = self.records.pop_front()
        {
            self.start = oldest.offset + 1;
            self.total_bytes -= estimated_record_bytes(&oldest);
        }
    }
}
