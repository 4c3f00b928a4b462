//! The binary encoding of a record. The embedded log stores the whole blob, and Kafka stores its head as a
//! message header.
//!
//! The head is versioned, and all numbers are big-endian: `version u8, tenure u64, n u64, seq u64, command_id
//! 16, digest 32, chain 32, actor (u16 length)`. In a blob it is followed by
//! `key (u16 length, 0: none), value (the rest)`.

use bytes::Bytes;
use usher_events::ids::{CommandId, Hash, OpeningId};
use uuid::Uuid;

use crate::record::{DecodeError, Headers, Record};
use crate::tenure::FencingToken;

/// The version of the binary header format that this build writes.
const HEADER_VERSION: u8 = 1;

/// Appends the record's binary encoding to `out`.
pub fn write(record: &Record, out: &mut Vec<u8>) {
    write_head(&record.headers, out);
    write_length_prefixed(record.key.as_ref().map_or(&[], |key| key.as_str().as_bytes()), out);
    out.extend_from_slice(&record.value);
}

/// Appends the binary encoding of a record's headers to `out`.
pub(crate) fn write_head(headers: &Headers, out: &mut Vec<u8>) {
    out.push(HEADER_VERSION);
    out.extend_from_slice(&headers.tenure.to_be_bytes());
    out.extend_from_slice(&headers.n.to_be_bytes());
    out.extend_from_slice(&headers.seq.to_be_bytes());
    out.extend_from_slice(headers.command_id.0.as_bytes());
    out.extend_from_slice(&headers.digest.0);
    out.extend_from_slice(&headers.chain.0);
    write_length_prefixed(headers.actor.as_bytes(), out);
}

fn write_length_prefixed(bytes: &[u8], out: &mut Vec<u8>) {
    let bytes = &bytes[..bytes.len().min(usize::from(u16::MAX))];
    out.extend_from_slice(&u16::try_from(bytes.len()).unwrap_or(u16::MAX).to_be_bytes());
    out.extend_from_slice(bytes);
}

/// Decodes a record encoded by [`write()`]. Its value shares `whole`'s memory. If its key equals `key_hint`,
/// that id is reused to save an allocation.
pub fn read(whole: &Bytes, key_hint: Option<&OpeningId>) -> Result<Record, DecodeError> {
    let mut blob = &whole[..];
    let headers = read_head(&mut blob)?;
    let key = take_length_prefixed(&mut blob, "key")?;
    let key = match key_hint {
        _ if key.is_empty() => None,
        Some(key_hint) if key_hint.as_str().as_bytes() == key => Some(key_hint.clone()),
        _ => Some(opening(key)?),
    };
    Ok(Record { key, value: whole.slice_ref(blob).into(), headers })
}

/// Decodes and consumes the headers that [`write_head()`] wrote at the start of `blob`.
pub(crate) fn read_head(blob: &mut &[u8]) -> Result<Headers, DecodeError> {
    let stamp = read_stamp(blob)?;
    let seq = u64::from_be_bytes(take_array(blob, "seq")?);
    let command_id = CommandId(Uuid::from_bytes(take_array(blob, "command_id")?));
    let digest = Hash(take_array(blob, "digest")?);
    let chain = Hash(take_array(blob, "chain")?);
    let actor = actor(take_length_prefixed(blob, "actor")?)?;
    Ok(Headers { tenure: stamp.tenure, n: stamp.n, seq, command_id, digest, actor, chain })
}

/// Decodes and consumes the version and fencing token at the start of the encoded headers.
pub(crate) fn read_stamp(blob: &mut &[u8]) -> Result<FencingToken, DecodeError> {
    match take_array(blob, "version")? {
        [HEADER_VERSION] => {}
        // A first byte of 0x20 or more is text from another producer, not a newer version.
        [newer @ ..b' '] if newer > HEADER_VERSION => return Err(DecodeError::Newer(newer)),
        _ => return Err(DecodeError::Header("version")),
    }
    let tenure = u64::from_be_bytes(take_array(blob, "tenure")?);
    let n = u64::from_be_bytes(take_array(blob, "n")?);
    Ok(FencingToken { tenure, n })
}

/// Parses a record key as an opening id.
pub fn opening(key: &[u8]) -> Result<OpeningId, DecodeError> {
    let text = std::str::from_utf8(key).map_err(|_| DecodeError::Key)?;
    OpeningId::new(text).map_err(|_| DecodeError::Key)
}

/// Parses the actor header as UTF-8.
pub fn actor(bytes: &[u8]) -> Result<Box<str>, DecodeError> {
    std::str::from_utf8(bytes).map(Into::into).map_err(|_| DecodeError::Header("actor"))
}

/// A header field of exactly `N` bytes.
pub fn field<const N: usize>(bytes: &[u8], name: &'static str) -> Result<[u8; N], DecodeError> {
    bytes.try_into().map_err(|_| DecodeError::Header(name))
}

fn take_array<const N: usize>(blob: &mut &[u8], name: &'static str) -> Result<[u8; N], DecodeError> {
    let (head, rest) = blob.split_first_chunk::<N>().ok_or(DecodeError::Header(name))?;
    *blob = rest;
    Ok(*head)
}

fn take_length_prefixed<'a>(blob: &mut &'a [u8], name: &'static str) -> Result<&'a [u8], DecodeError> {
    let len = usize::from(u16::from_be_bytes(take_array(blob, name)?));
    let (head, rest) = blob.split_at_checked(len).ok_or(DecodeError::Header(name))?;
    *blob = rest;
    Ok(head)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn any_record() -> impl Strategy<Value = Record> {
        let ids = (
            any::<u64>(),
            any::<u64>(),
            any::<u64>(),
            any::<[u8; 16]>(),
            any::<[u8; 32]>(),
            any::<[u8; 32]>(),
        );
        let texts = ("[a-z]{1,20}:[a-z]{0,20}", prop::option::of("[a-z0-9][a-z0-9-]{0,63}"));
        (ids, texts, prop::collection::vec(any::<u8>(), 0..300)).prop_map(|(ids, (actor, key), value)| {
            let (tenure, n, seq, command_id, digest, chain) = ids;
            Record {
                key: key.map(|key| OpeningId::new(&key).unwrap()),
                value: value.into(),
                headers: Headers {
                    tenure,
                    n,
                    seq,
                    command_id: CommandId(Uuid::from_bytes(command_id)),
                    digest: Hash(digest),
                    actor: actor.into(),
                    chain: Hash(chain),
                },
            }
        })
    }

    proptest! {
        #[test]
        fn a_record_round_trips_through_its_binary_encoding(record in any_record()) {
            let mut blob = Vec::new();
            write(&record, &mut blob);
            let (blob, other) = (Bytes::from(blob), OpeningId::new("other").unwrap());
            for like in [None, record.key.as_ref(), Some(&other)] {
                prop_assert_eq!(&read(&blob, like).unwrap(), &record);
            }
        }

        #[test]
        fn decoding_random_bytes_does_not_panic(blob in prop::collection::vec(any::<u8>(), 0..300)) {
            drop(read(&blob.into(), None));
        }

        #[test]
        fn decoding_a_truncated_record_header_fails(record in any_record(), cut in 1usize..120) {
            let mut blob = Vec::new();
            write(&record, &mut blob);
            let fixed = blob.len() - record.value.len();
            blob.truncate(fixed.saturating_sub(cut));
            prop_assert!(read(&blob.into(), None).is_err());
        }
    }
}
