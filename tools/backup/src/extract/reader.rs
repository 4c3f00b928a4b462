//! Reads an extract as a log with one partition.

use std::fs::File;
use std::io::{self, BufReader, ErrorKind, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use async_trait::async_trait;
use bytes::Bytes;
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use usher_log::copy::{CopyError, Source};
use usher_log::embedded::Appended;
use usher_log::record::{Headers, Offset, Record, StoredRecord};
use usher_log::wire;
use uuid::Uuid;

use super::{
    HEADER_TAG, Header, MAGIC, MAGIC_PREFIX, MAX_ITEM_BYTES, MAX_OMITTED_RUN_RECORDS, OMITTED_TAG,
    OmittedRun, RECORD_TAG, TRAILER_TAG, Trailer, read_magic,
};

/// The maximum allowed value of `log.partitions`.
const MAX_PARTITIONS: u32 = 1_024;
const BATCH_RECORDS: usize = 1_024;
const BATCH_BYTES: usize = 4 * 1024 * 1024;
/// The event that stands in for an omitted record. It belongs to no opening and changes nothing.
const PLACEHOLDER_EVENT_JSON: &[u8] = br#"{"type":"WriterAlive","v":1,"at":0}"#;

/// An error in reading an extract.
#[derive(Debug, thiserror::Error)]
#[error("{}: {cause}", path.display())]
pub struct ReadError {
    path: PathBuf,
    cause: ReadErrorCause,
}

#[derive(Debug, thiserror::Error)]
enum ReadErrorCause {
    #[error("the file is truncated or damaged: it ends too early. Get a complete copy")]
    Truncated,
    #[error("the extract is damaged: {0}. Get a new copy, and transfer it as a binary file")]
    Damaged(&'static str),
    #[error("the extract has a newer format: use the usher that wrote it")]
    NewerFormat,
    #[error(transparent)]
    Io(io::Error),
}

impl From<io::Error> for ReadErrorCause {
    fn from(error: io::Error) -> Self {
        if error.kind() == ErrorKind::UnexpectedEof { Self::Truncated } else { Self::Io(error) }
    }
}

/// An extract whose checksum has been verified, so that no command reports results for a damaged or partial
/// file.
pub struct Extract {
    pub header: Header,
    pub trailer: Trailer,
    path: PathBuf,
    /// The open file, positioned after the header.
    file: BufReader<File>,
}

impl Extract {
    /// Opens and verifies an extract. Returns `None` if `path` is not an extract.
    pub fn open(path: &Path) -> Result<Option<Self>, ReadError> {
        let Ok(magic) = read_magic(path) else { return Ok(None) };
        let verified = match magic.strip_prefix(MAGIC_PREFIX) {
            _ if magic == MAGIC => Self::verify(path),
            _ if MAGIC.starts_with(&magic) => Err(ReadErrorCause::Truncated),
            Some([b'2'..=b'9', b'\n']) => Err(ReadErrorCause::NewerFormat),
            Some(_) => Err(ReadErrorCause::Damaged("its first line was changed")),
            None => return Ok(None),
        };
        verified.map(Some).map_err(|cause| ReadError { path: path.to_owned(), cause })
    }

    fn verify(path: &Path) -> Result<Self, ReadErrorCause> {
        let mut file = BufReader::with_capacity(256 * 1024, File::open(path)?);
        file.seek_relative(MAGIC.len() as i64)?;
        let (HEADER_TAG, header) = read_item(&mut file)? else {
            return Err(ReadErrorCause::Damaged("it has no header"));
        };

        let first = file.stream_position()?;
        let trailer = loop {
            if let (TRAILER_TAG, trailer) = read_item(&mut file)? {
                break trailer;
            }
        };

        let length = file.stream_position()?;
        let mut checksum = [0; blake3::OUT_LEN];
        file.read_exact(&mut checksum)?;
        if file.read(&mut [0])? > 0 {
            return Err(ReadErrorCause::Damaged("more data follows its end"));
        }
        file.rewind()?;
        if blake3::Hasher::new().update_reader(file.by_ref().take(length))?.finalize() != checksum {
            return Err(ReadErrorCause::Damaged("its checksum does not match"));
        }

        file.seek(SeekFrom::Start(first))?;
        let header = serde_json::from_slice(&header)
            .ok()
            .filter(|header: &Header| (1..=MAX_PARTITIONS).contains(&header.partitions))
            .ok_or(ReadErrorCause::Damaged("its header is invalid"))?;
        let trailer = serde_json::from_slice(&trailer)
            .map_err(|_| ReadErrorCause::Damaged("its trailer is invalid"))?;
        Ok(Self { header, trailer, path: path.to_owned(), file })
    }

    pub fn into_source(self) -> ExtractSource {
        ExtractSource {
            extract: self,
            pending_omitted_run: OmittedRun::default(),
            next_offset: 0,
            has_ended: false,
        }
    }
}

/// Reads the next item's tag and content.
fn read_item(file: &mut impl Read) -> Result<(u8, Bytes), ReadErrorCause> {
    let mut head = [0; 5];
    file.read_exact(&mut head)?;
    let [kind, length @ ..] = head;
    let length = u32::from_be_bytes(length) as usize;
    if length > MAX_ITEM_BYTES || ![HEADER_TAG, RECORD_TAG, OMITTED_TAG, TRAILER_TAG].contains(&kind) {
        return Err(ReadErrorCause::Damaged("an item has an invalid kind or length"));
    }
    let mut content = vec![0; length];
    file.read_exact(&mut content)?;
    Ok((kind, content.into()))
}

/// An extract's records, with a placeholder for each omitted one.
pub struct ExtractSource {
    extract: Extract,
    /// The omitted records for which placeholders have yet to be produced.
    pending_omitted_run: OmittedRun,
    /// The log offset that the extract has reached. Records that the extract leaves out count too.
    next_offset: Offset,
    has_ended: bool,
}

impl ExtractSource {
    fn read_batch(&mut self) -> Result<Vec<StoredRecord>, ReadErrorCause> {
        let mut records = Vec::with_capacity(BATCH_RECORDS);
        let mut bytes = 0;
        while !self.has_ended && records.len() < BATCH_RECORDS && bytes < BATCH_BYTES {
            if self.pending_omitted_run.count > 0 {
                records.push(self.next_placeholder());
                continue;
            }
            let (kind, content) = read_item(&mut self.extract.file)?;
            bytes += content.len();
            match kind {
                RECORD_TAG => records.push(self.parse_record(&content)?),
                OMITTED_TAG => self.pending_omitted_run = self.parse_omitted_run(&content)?,
                TRAILER_TAG if self.next_offset == self.extract.trailer.end => self.has_ended = true,
                _ => return Err(ReadErrorCause::Damaged("its items are out of order")),
            }
        }
        Ok(records)
    }

    fn parse_record(&mut self, content: &Bytes) -> Result<StoredRecord, ReadErrorCause> {
        let invalid = || ReadErrorCause::Damaged("a record is invalid");
        let ([offset, time, ..], _) = content.as_chunks::<8>() else { return Err(invalid()) };
        let opening = &self.extract.header.opening;
        let record = wire::read(&content.slice(16..), Some(opening)).map_err(|_| invalid())?;
        // Reject a record of another opening, because an audit of one opening would skip it unchecked.
        if record.key.as_ref().is_some_and(|key| key != opening) {
            return Err(ReadErrorCause::Damaged("it has a record of another opening"));
        }
        let offset = u64::from_be_bytes(*offset);
        self.advance_offset(offset, 1)?;
        Ok(StoredRecord { offset, appended_at: Timestamp(i64::from_be_bytes(*time)), record })
    }

    fn parse_omitted_run(&mut self, content: &[u8]) -> Result<OmittedRun, ReadErrorCause> {
        let invalid = || ReadErrorCause::Damaged("a run of omitted records is invalid");
        let (&[offset, tenure, n, count], []) = content.as_chunks::<8>() else { return Err(invalid()) };
        let [offset, tenure, n, count] = [offset, tenure, n, count].map(u64::from_be_bytes);
        // A record whose fencing counter is 0 is a writer's takeover, which an extract never omits.
        if n == 0 || !(1..=MAX_OMITTED_RUN_RECORDS).contains(&count) || n.checked_add(count - 1).is_none() {
            return Err(invalid());
        }
        self.advance_offset(offset, count)?;
        Ok(OmittedRun { first_offset: offset, tenure, first_fencing_counter: n, count })
    }

    fn advance_offset(&mut self, offset: Offset, count: u64) -> Result<(), ReadErrorCause> {
        let next = offset.checked_add(count).filter(|next| offset >= self.next_offset && *next < Offset::MAX);
        self.next_offset = next.ok_or(ReadErrorCause::Damaged("its items are out of order"))?;
        Ok(())
    }

    fn next_placeholder(&mut self) -> StoredRecord {
        let OmittedRun { first_offset: offset, tenure, first_fencing_counter: n, count } =
            self.pending_omitted_run;
        self.pending_omitted_run = OmittedRun {
            first_offset: offset + 1,
            tenure,
            first_fencing_counter: n.wrapping_add(1),
            count: count - 1,
        };
        let headers = Headers {
            tenure,
            n,
            seq: 0,
            command_id: CommandId(Uuid::nil()),
            digest: Hash::default(),
            actor: Box::default(),
            chain: Hash::default(),
        };
        let record = Record { key: None, value: PLACEHOLDER_EVENT_JSON.into(), headers };
        StoredRecord { offset, appended_at: Timestamp(0), record }
    }
}

#[async_trait]
impl Source for ExtractSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        let records = self.read_batch().map_err(|cause| {
            usher_log::ReadError::Terminal(ReadError { path: self.extract.path.clone(), cause }.to_string())
        })?;
        Ok((!records.is_empty()).then(|| Appended { partition: self.extract.header.partition(), records }))
    }

    /// An extract keeps Kafka's offsets, which can have gaps. Records missing from a log file are rejected
    /// when the extract is written.
    fn has_gaps(&self) -> bool {
        true
    }

    fn so_far(&self) -> (u64, u64) {
        (self.next_offset, self.extract.trailer.end)
    }
}
