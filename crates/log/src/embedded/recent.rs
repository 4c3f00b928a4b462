//! Caches a partition's newest records, so that readers at the end need not read, verify and decode them from
//! the file.

use std::collections::VecDeque;
use std::mem::size_of;
use std::sync::Arc;

use parking_lot::Mutex;
use usher_events::event::Event;

use crate::record::{Offset, StoredRecord};

const MAX_CACHED_BYTES: usize = 4 * 1024 * 1024;

/// The records of a partition's latest appends.
#[derive(Debug, Default)]
pub(super) struct RecentRecords(Mutex<CachedAppends>);

#[derive(Debug, Default)]
struct CachedAppends {
    appends: VecDeque<Arc<[StoredRecord]>>,
    total_bytes: usize,
}

impl RecentRecords {
    /// Caches one append's records, which must directly follow those already cached.
    pub(super) fn add(&self, records: Vec<StoredRecord>) {
        let mut recent = self.0.lock();
        recent.total_bytes += memory_size(&records);
        recent.appends.push_back(records.into());
        while recent.total_bytes > MAX_CACHED_BYTES
            && let Some(oldest) = recent.appends.pop_front()
        {
            recent.total_bytes -= memory_size(&oldest);
        }
    }

    /// All records from offset `next`, if that record is still cached.
    pub(super) fn records_from(&self, next: Offset) -> Option<Vec<StoredRecord>> {
        let appends: Vec<_> = {
            let recent = self.0.lock();
            let first_of = |append: &Arc<[StoredRecord]>| append.first().map(|stored| stored.offset);
            let after = recent.appends.partition_point(|append| first_of(append) <= Some(next));
            recent.appends.range(after.checked_sub(1)?..).cloned().collect()
        };
        let records = appends.iter().flat_map(|append| append.iter());
        Some(records.filter(|stored| stored.offset >= next).cloned().collect())
    }
}

fn memory_size(records: &[StoredRecord]) -> usize {
    // Each record also holds its parsed event.
    let of_one = size_of::<StoredRecord>() + size_of::<Event>();
    records.iter().map(|stored| of_one + stored.record.value.len()).sum()
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::record::{Headers, Record};
    use usher_events::time::Timestamp;

    /// Records that each take a quarter of the cache.
    fn records(offsets: std::ops::Range<Offset>) -> Vec<StoredRecord> {
        let value = Bytes::from_static(&[0; MAX_CACHED_BYTES / 4]);
        let headers = Headers {
            tenure: 0,
            n: 0,
            seq: 0,
            command_id: usher_events::ids::CommandId(uuid::Uuid::nil()),
            digest: usher_events::ids::Hash::default(),
            actor: "timer:test".into(),
            chain: usher_events::ids::Hash::default(),
        };
        let record = Record { key: None, value: value.into(), headers };
        let stored = |offset| StoredRecord { offset, appended_at: Timestamp(0), record: record.clone() };
        offsets.map(stored).collect()
    }

    #[test]
    fn the_cache_serves_recent_records_and_evicts_old_ones() {
        let recent = RecentRecords::default();
        let since = |next| {
            let found = recent.records_from(next)?;
            Some(found.iter().map(|stored| stored.offset).collect::<Vec<_>>())
        };
        assert_eq!(since(0), None, "an empty cache must miss");
        recent.add(records(7..8));
        recent.add(records(8..10));
        assert_eq!(since(6), None);
        assert_eq!((since(7), since(9)), (Some(vec![7, 8, 9]), Some(vec![9])));
        recent.add(records(10..11));
        assert_eq!(since(7), None, "the oldest record must be evicted from a full cache");
        assert_eq!(since(8), Some(vec![8, 9, 10]));
        recent.add(records(11..16));
        assert_eq!(since(11), None, "an append larger than the cache must not be kept whole");
    }
}
