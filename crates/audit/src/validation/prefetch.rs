//! Decodes and hashes records on worker threads, ahead of the rule checks, which must run in order.

use std::num::NonZero;
use std::sync::mpsc::sync_channel;
use std::sync::{Arc, LazyLock};
use std::thread;

use hashbrown::HashMap;
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition;
use usher_log::record::StoredRecord;

use super::{LogValidationError, LogValidator, RecordClass, chain_hash};

/// Number of records that a worker thread prepares at a time.
const RECORDS_PER_CHUNK: usize = 256;
/// Maximum number of prepared chunks queued per worker thread. It is large so that workers rarely block,
/// because one that does is often woken on the rule checker's CPU core.
const MAX_QUEUED_CHUNKS: usize = 128;
/// Maximum number of worker threads. The rule checker cannot keep up with more.
const MAX_DECODE_THREADS: usize = 3;

/// Number of worker threads. One core is left for the rule checker.
static DECODE_THREAD_COUNT: LazyLock<usize> = LazyLock::new(|| {
    (thread::available_parallelism().map_or(1, NonZero::get) - 1).clamp(1, MAX_DECODE_THREADS)
});

/// Results computed in advance for one record. The validator computes whatever is missing, and reports any
/// error.
#[derive(Debug, Default)]
pub(super) struct PreparedRecord {
    pub(super) event: Option<Arc<Event>>,
    /// The previous chain hash against which this record's chain hash was verified.
    pub(super) verified_previous_hash: Option<Hash>,
}

fn prepare_records(records: &[StoredRecord], only: Option<&OpeningId>) -> Vec<PreparedRecord> {
    let mut previous = HashMap::new();
    let mut prepared = Vec::with_capacity(records.len());
    for StoredRecord { record, .. } in records {
        let opening = record.key.as_ref().filter(|key| only.is_none_or(|only| only == *key));
        prepared.push(opening.map_or_else(PreparedRecord::default, |opening| {
            let before = previous.insert(opening, record.headers.chain);
            let follows = before.filter(|before| chain_hash(before, opening, record) == record.headers.chain);
            PreparedRecord { event: record.event().ok(), verified_previous_hash: follows }
        }));
    }
    prepared
}

impl LogValidator {
    /// Calls [`LogValidator::validate`] on each of a partition's next records, and passes the results to
    /// `each` in order, on the calling thread. Other threads decode and hash meanwhile, which pays off from a
    /// few thousand records per call.
    pub fn validate_batch(
        &mut self,
        partition: Partition,
        records: &[StoredRecord],
        mut each: impl FnMut(&RecordClass<'_>),
    ) -> Result<(), LogValidationError> {
        // Validate the first chunk on this thread while the workers start.
        let (first, rest) = records.split_at(records.len().min(RECORDS_PER_CHUNK));
        let only = self.only_opening.clone();
        let threads = rest.len().div_ceil(RECORDS_PER_CHUNK).min(*DECODE_THREAD_COUNT);

        thread::scope(|scope| {
            let start = |nth| {
                let (sender, receiver) = sync_channel(MAX_QUEUED_CHUNKS);
                let only = only.as_ref();
                let mut chunks = rest.chunks(RECORDS_PER_CHUNK).skip(nth).step_by(threads);
                let work = move || chunks.all(|chunk| sender.send(prepare_records(chunk, only)).is_ok());
                // If a worker cannot be started, its channel closes and the calling thread decodes its
                // chunks.
                drop(thread::Builder::new().name("audit-decode".to_owned()).spawn_scoped(scope, work));
                receiver
            };
            let receivers: Vec<_> = (0..threads).map(start).collect();

            let later = rest.chunks(RECORDS_PER_CHUNK).zip(receivers.iter().cycle());
            let later = later.map(|(chunk, receiver)| (chunk, receiver.recv().unwrap_or_default()));
            for (chunk, prepared) in [(first, Vec::new())].into_iter().chain(later) {
                let mut prepared = prepared.into_iter();
                for stored in chunk {
                    each(&self.validate_prepared(partition, stored, prepared.next().unwrap_or_default())?);
                }
            }
            Ok(())
        })
    }
}
