//! Writes an extract in chunks, so that it can be sent while the log is being read.

use std::time::Duration;

use serde::Serialize;
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::OpeningId;
use usher_log::copy::{CopyError, Source};
use usher_log::record::{DecodeError, Offset, Record, StoredRecord};
use usher_log::tenure::{Cursor, FencingToken, Verdict};
use usher_log::{Partition, wire};

use super::{
    HEADER_TAG, Header, MAGIC, MAX_OMITTED_RUN_RECORDS, OMITTED_TAG, OmittedRun, RECORD_TAG, TRAILER_TAG,
    Trailer,
};

const CHUNK_BYTES: usize = 256 * 1024;
/// How long a source may take to deliver records that it is known to have.
const READ_TIMEOUT: Duration = Duration::from_secs(30);

/// An error in writing an extract.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    #[error("the log has no records of opening `{0}`")]
    UnknownOpening(OpeningId),
    #[error("the log ends at {partition}.{end}, before position {partition}.{until}")]
    EndsEarly { partition: Partition, end: Offset, until: Offset },
    #[error("records {from} to {to} of partition {partition} are missing: use the complete log")]
    Missing { partition: Partition, from: Offset, to: Offset },
    #[error("the takeover at offset {0} cannot be read: {1}")]
    Takeover(Offset, DecodeError),
    #[error("no record arrived within {READ_TIMEOUT:?}: check that the log is reachable")]
    TimedOut,
    #[error(transparent)]
    Source(#[from] CopyError),
    #[error("an item cannot be encoded: {0}")]
    Encoding(#[from] serde_json::Error),
}

/// The next bytes of an extract.
pub struct Chunk {
    pub bytes: Vec<u8>,
    /// The extract's trailer, set only in the last chunk.
    pub trailer: Option<Trailer>,
}

/// Converts a partition's records into an extract, one chunk at a time.
pub struct ExtractWriter {
    header: Header,
    partition: Partition,
    end_offset: Option<Offset>,
    excluded_records: Vec<(Partition, Offset)>,
    fencing_cursor: Cursor,
    omitted_run: OmittedRun,
    trailer: Trailer,
    buffer: Vec<u8>,
    hasher: blake3::Hasher,
}

impl ExtractWriter {
    /// Creates a writer for the records before `end_offset`, or for all. The entries of `excluded_records`
    /// that belong to the opening are listed in the trailer.
    pub fn new(
        header: Header,
        end_offset: Option<Offset>,
        excluded_records: Vec<(Partition, Offset)>,
    ) -> Result<Self, WriteError> {
        let mut extraction = Self {
            partition: header.partition(),
            header: header.clone(),
            end_offset,
            excluded_records,
            fencing_cursor: Cursor::default(),
            omitted_run: OmittedRun::default(),
            trailer: Trailer::default(),
            buffer: MAGIC.to_vec(),
            hasher: blake3::Hasher::new(),
        };
        extraction.put_json(HEADER_TAG, &header)?;
        Ok(extraction)
    }

    /// Reads more from `source`, which must start at the beginning of the partition, and returns the next
    /// chunk. A chunk also ends after a long run of omitted records, so that a download never stalls.
    pub async fn next_chunk(&mut self, source: &mut dyn Source) -> Result<Chunk, WriteError> {
        let begin = self.trailer.end;
        while self.buffer.len() < CHUNK_BYTES
            && (self.buffer.is_empty() || self.trailer.end - begin < MAX_OMITTED_RUN_RECORDS)
        {
            let more = tokio::time::timeout(READ_TIMEOUT, source.more()).await;
            let Some(appended) = more.map_err(|_| WriteError::TimedOut)?? else { return self.finish() };
            if appended.partition != self.partition {
                continue;
            }
            let until = self.end_offset.unwrap_or(Offset::MAX);
            for stored in appended.records.iter().filter(|stored| stored.offset < until) {
                self.add_record(stored, source.has_gaps())?;
            }
            if appended.records.last().is_some_and(|last| last.offset + 1 >= until) {
                self.end_offset = None;
                return self.finish();
            }
        }
        Ok(Chunk { bytes: self.take_buffer(), trailer: None })
    }

    fn add_record(&mut self, stored: &StoredRecord, has_gaps: bool) -> Result<(), WriteError> {
        let offset = stored.offset;
        let record = &stored.record;
        let from = self.trailer.end;
        if offset > from && (from == 0 || !has_gaps) {
            return Err(WriteError::Missing { partition: self.partition, from, to: offset - 1 });
        }
        self.trailer.end = offset + 1;

        let verdict = self.fencing_cursor.advance(offset, record.stamp());
        if record.key.as_ref() == Some(&self.header.opening) {
            if verdict != Verdict::Void {
                self.trailer.seq = record.headers.seq;
            }
            if self.excluded_records.contains(&(self.partition, offset)) {
                self.trailer.pass_over.push(offset);
            }
            self.put_record(stored, record);
        } else if verdict == Verdict::Takeover {
            let event = record.event().map_err(|error| WriteError::Takeover(offset, error))?;
            // Keep the writer's version and the pause, on which the rules depend, but drop its address, which is
            // internal to the deployment.
            let (version, sales_paused) = if let Event::WriterClaimed(claim) = &*event {
                (claim.version.clone(), claim.sales_paused)
            } else {
                (String::new(), false)
            };
            let address = String::new();
            let partitions = self.header.partitions;
            let takeover = WriterClaimed { at: event.at(), address, version, partitions, sales_paused };
            self.put_record(stored, &Record::for_writer(record.stamp(), &Event::WriterClaimed(takeover))?);
        } else {
            self.omit_record(offset, record.stamp());
        }

        Ok(())
    }

    fn omit_record(&mut self, offset: Offset, FencingToken { tenure, n }: FencingToken) {
        let run = self.omitted_run;
        let continues = run.first_offset + run.count == offset
            && run.tenure == tenure
            && run.first_fencing_counter.checked_add(run.count) == Some(n);
        if !continues || run.count == MAX_OMITTED_RUN_RECORDS {
            self.flush_omitted_run();
            self.omitted_run =
                OmittedRun { first_offset: offset, tenure, first_fencing_counter: n, count: 0 };
        }
        self.omitted_run.count += 1;
    }

    fn flush_omitted_run(&mut self) {
        let OmittedRun { first_offset, tenure, first_fencing_counter, count } =
            std::mem::take(&mut self.omitted_run);
        if count > 0 {
            self.put_item(OMITTED_TAG, |out| {
                out.extend(
                    [first_offset, tenure, first_fencing_counter, count].map(u64::to_be_bytes).as_flattened(),
                )
            });
        }
    }

    fn put_record(&mut self, at: &StoredRecord, record: &Record) {
        self.flush_omitted_run();
        self.put_item(RECORD_TAG, |out| {
            out.extend(at.offset.to_be_bytes());
            out.extend(at.appended_at.0.to_be_bytes());
            wire::write(record, out);
        });
    }

    fn put_json(&mut self, kind: u8, value: &impl Serialize) -> Result<(), WriteError> {
        let json = serde_json::to_vec(value)?;
        self.put_item(kind, |out| out.extend(json));
        Ok(())
    }

    fn put_item(&mut self, kind: u8, content: impl FnOnce(&mut Vec<u8>)) {
        self.buffer.extend([kind, 0, 0, 0, 0]);
        let start = self.buffer.len();
        content(&mut self.buffer);
        let length = u32::try_from(self.buffer.len() - start).unwrap_or(u32::MAX);
        self.buffer[start - 4..start].copy_from_slice(&length.to_be_bytes());
    }

    fn take_buffer(&mut self) -> Vec<u8> {
        self.hasher.update(&self.buffer);
        std::mem::take(&mut self.buffer)
    }

    fn finish(&mut self) -> Result<Chunk, WriteError> {
        let trailer = self.trailer.clone();
        // Allow `until` to be one past the end, because Kafka may have written a control record after the
        // last record.
        if let Some(until) = self.end_offset.filter(|until| trailer.end + 1 < *until) {
            return Err(WriteError::EndsEarly { partition: self.partition, end: trailer.end, until });
        }
        if trailer.seq == 0 {
            return Err(WriteError::UnknownOpening(self.header.opening.clone()));
        }
        self.flush_omitted_run();
        self.put_json(TRAILER_TAG, &trailer)?;
        let mut bytes = self.take_buffer();
        bytes.extend(self.hasher.finalize().as_bytes());
        Ok(Chunk { bytes, trailer: Some(trailer) })
    }
}
