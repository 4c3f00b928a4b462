//! The on-disk format of one append.
//!
//! A frame is a header followed by the records, each preceded by its 4-byte length. All numbers are
//! big-endian. The header:
//!
//! ```text
//! magic 4 | size of the records 4 | check 8 | partition 4 | count 4
//! | offset of the first record 8 | appended at, in ms 8
//! ```
//!
//! `check` is the first 8 bytes of the BLAKE3 hash of everything after it.

use std::io;

use bytes::Bytes;
use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;

use crate::record::{Offset, Record, StoredRecord};
use crate::wire;
use crate::{Partition, ReadError};

/// The bytes with which each frame starts.
pub(super) const FRAME_MAGIC: [u8; 4] = *b"ushr";
pub(super) const FRAME_HEADER_BYTES: usize = 40;
/// The offset in a frame at which the checksummed bytes start.
const CHECKSUMMED_START_OFFSET: usize = 16;

/// The metadata that precedes a frame's records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FrameHeader {
    /// The total size of the records, in bytes.
    size: u32,
    check: [u8; 8],
    pub(super) partition: Partition,
    pub(super) count: u32,
    pub(super) first: Offset,
    appended_at: Timestamp,
}

impl FrameHeader {
    /// Parses the header at the start of `bytes`, if there is one.
    pub(super) fn parse(bytes: &[u8]) -> Option<Self> {
        let mut rest = bytes.get(..FRAME_HEADER_BYTES)?.strip_prefix(&FRAME_MAGIC)?;
        let size = u32::from_be_bytes(take_array(&mut rest)?);
        let check = take_array(&mut rest)?;
        let partition = u32::from_be_bytes(take_array(&mut rest)?);
        let count = u32::from_be_bytes(take_array(&mut rest)?);
        let first = u64::from_be_bytes(take_array(&mut rest)?);
        let appended_at = Timestamp(i64::from_be_bytes(take_array(&mut rest)?));
        Some(Self { size, check, partition, count, first, appended_at })
    }

    /// The size of the whole frame, in bytes.
    pub(super) fn frame_size(&self) -> usize {
        FRAME_HEADER_BYTES + self.size as usize
    }

    /// The checksum of the frame's position in its partition, its time and its records.
    pub(super) fn checksum(&self) -> u64 {
        u64::from_be_bytes(self.check)
    }

    /// Whether `frame` has this header's size and checksum.
    pub(super) fn matches_frame(&self, frame: &[u8]) -> bool {
        frame.len() == self.frame_size() && check(&frame[CHECKSUMMED_START_OFFSET..]) == self.check
    }
}

fn take_array<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    let (head, rest) = bytes.split_first_chunk::<N>()?;
    *bytes = rest;
    Some(*head)
}

fn check(bytes: &[u8]) -> [u8; 8] {
    let mut check = [0; 8];
    check.copy_from_slice(&blake3::hash(bytes).as_bytes()[..8]);
    check
}

/// Appends a frame of `records` to `out`.
pub(super) fn write_frame<'a>(
    partition: Partition,
    first: Offset,
    at: Timestamp,
    records: impl ExactSizeIterator<Item = &'a Record>,
    out: &mut Vec<u8>,
) -> io::Result<FrameHeader> {
    let begin = out.len();
    out.extend_from_slice(&FRAME_MAGIC);
    out.extend_from_slice(&[0; CHECKSUMMED_START_OFFSET - FRAME_MAGIC.len()]);
    out.extend_from_slice(&partition.to_be_bytes());
    out.extend_from_slice(&encode_length(records.len())?);
    out.extend_from_slice(&first.to_be_bytes());
    out.extend_from_slice(&at.0.to_be_bytes());

    for record in records {
        let start = out.len();
        out.extend_from_slice(&[0; 4]);
        wire::write(record, out);
        let size = encode_length(out.len() - start - 4)?;
        out[start..start + 4].copy_from_slice(&size);
    }

    let frame = &mut out[begin..];
    let size = encode_length(frame.len() - FRAME_HEADER_BYTES)?;
    let check = check(&frame[CHECKSUMMED_START_OFFSET..]);
    frame[4..8].copy_from_slice(&size);
    frame[8..CHECKSUMMED_START_OFFSET].copy_from_slice(&check);
    FrameHeader::parse(frame).ok_or_else(|| io::Error::other("a frame is truncated"))
}

fn encode_length(of: usize) -> io::Result<[u8; 4]> {
    u32::try_from(of).map(u32::to_be_bytes).map_err(io::Error::other)
}

/// Decodes the records of one partition's `frames` from offset `from`, and adds them to `records`. They share
/// the frames' memory.
pub(super) fn read(frames: &Bytes, from: Offset, records: &mut Vec<StoredRecord>) -> Result<(), ReadError> {
    let mut rest = &frames[..];
    while !rest.is_empty() {
        let head = FrameHeader::parse(rest).filter(|head| {
            let frame = rest.get(..head.frame_size());
            frame.is_some_and(|frame| head.matches_frame(frame))
        });
        let head = head.ok_or_else(|| ReadError::Terminal(format!("the file is damaged near {from}")))?;
        let (frame, after) = rest.split_at(head.frame_size());
        rest = after;
        records.reserve(head.count as usize);
        for (offset, blob) in (head.first..)
            .zip(encoded_records(&frame[FRAME_HEADER_BYTES..]))
            .filter(|(offset, _)| *offset >= from)
        {
            // Consecutive records usually belong to the same opening.
            let key_hint = records.last().and_then(|last| last.record.key.as_ref());
            let record = wire::read(&frames.slice_ref(blob), key_hint);
            let record = record.map_err(|error| ReadError::Terminal(format!("record {offset}: {error}")))?;
            records.push(StoredRecord { offset, appended_at: head.appended_at, record });
        }
    }
    Ok(())
}

/// Splits a frame's body into encoded records.
fn encoded_records(mut rest: &[u8]) -> impl Iterator<Item = &[u8]> {
    std::iter::from_fn(move || {
        let (length, after) = rest.split_first_chunk::<4>()?;
        let (blob, after) = after.split_at_checked(u32::from_be_bytes(*length) as usize)?;
        rest = after;
        Some(blob)
    })
}
