//! Extracts: one opening's records with the public receipt keys, in a file for auditors.
//!
//! Of the partition's other records, an extract keeps only what fencing needs: takeovers, and the tenure and
//! counter `n` of the rest, run-length encoded. The reader substitutes placeholders for them, so an audit
//! sees the same positions and void records as in the log. `docs/reference/log.md` specifies the format.

mod reader;
#[cfg(test)]
mod tests;
mod writer;

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_http::key_ring::PublicKey;
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_log::record::{MAX_RECORD_BYTES, Offset};

pub use self::reader::{Extract, ExtractSource, ReadError};
pub use self::writer::{Chunk, ExtractWriter, WriteError};

/// The first bytes of an extract. They differ from a log file's, so that no release mistakes an extract for a
/// backup.
const MAGIC: &[u8; 16] = b"usher extract 1\n";
/// The prefix of the magic bytes that all format versions share.
const MAGIC_PREFIX: &[u8] = b"usher extract ";

const HEADER_TAG: u8 = b'H';
const RECORD_TAG: u8 = b'R';
const OMITTED_TAG: u8 = b'O';
const TRAILER_TAG: u8 = b'T';

/// Maximum size of one item in an extract file: a record's value, plus room for its header and key.
const MAX_ITEM_BYTES: usize = MAX_RECORD_BYTES + 256 * 1024;
/// Maximum number of omitted records in one run. It keeps the time to read an extract proportional to its
/// size.
const MAX_OMITTED_RUN_RECORDS: u64 = 65_536;

/// The first item of an extract, which identifies its opening and holds the public receipt keys.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Header {
    pub opening: OpeningId,
    /// The log's partition count.
    pub partitions: u32,
    receipt_keys: Vec<ReceiptKey>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct ReceiptKey {
    id: String,
    public_key: String,
}

impl Header {
    pub fn new(opening: OpeningId, partitions: u32, mut receipt_keys: Vec<PublicKey>) -> Self {
        receipt_keys.sort_by(|one, other| (&one.id, &one.x).cmp(&(&other.id, &other.x)));
        receipt_keys.dedup();
        let stored = |PublicKey { id, x }| ReceiptKey { id, public_key: x };
        Self { opening, partitions, receipt_keys: receipt_keys.into_iter().map(stored).collect() }
    }

    pub fn partition(&self) -> Partition {
        partition_of(&self.opening, self.partitions)
    }

    pub fn receipt_keys(&self) -> impl Iterator<Item = PublicKey> {
        self.receipt_keys.iter().map(|key| PublicKey { id: key.id.clone(), x: key.public_key.clone() })
    }
}

/// The last item of an extract, followed only by the checksum.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Trailer {
    /// The offset after the last record of the partition that the extract accounts for.
    pub end: Offset,
    /// The sequence number of the opening's last valid record.
    pub seq: u64,
    /// Offsets of the opening's records that the operator excluded with the setting `writer.pass_over`.
    pub pass_over: Vec<Offset>,
}

/// A run of records left out of an extract, with consecutive offsets and fencing counters in one tenure.
#[derive(Debug, Clone, Copy, Default)]
struct OmittedRun {
    first_offset: Offset,
    tenure: u64,
    first_fencing_counter: u64,
    count: u64,
}

/// Returns whether the file at `path` starts like an extract. Damage is only detected by [`Extract::open`].
pub fn is_extract(path: &Path) -> bool {
    read_magic(path).is_ok_and(|magic| magic.starts_with(MAGIC_PREFIX))
}

/// Returns the error message for an extract that was given where a log or a backup is needed.
pub fn not_a_log_message(path: &Path) -> String {
    format!(
        "{} is an extract for auditors, not a log or a backup: it has one opening and no private keys. Only \
         `usher audit`, `usher events` and `usher export` read it",
        path.display()
    )
}

/// Reads the file's magic bytes, or fewer if the file is shorter.
fn read_magic(path: &Path) -> io::Result<Vec<u8>> {
    let mut magic = Vec::new();
    File::open(path)?.take(MAGIC.len() as u64).read_to_end(&mut magic)?;
    Ok(magic)
}
