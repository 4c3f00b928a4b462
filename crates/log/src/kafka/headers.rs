//! Maps a record to a Kafka message: the key, the value, and one header for all metadata.
//!
//! One header per field halved a producer's throughput. Older topics use that layout, so it is still read:
//! `tenure`, `n`, `seq` (8 bytes big-endian each), `command_id` (16), `digest` (32), `actor` (UTF-8) and
//! `chain` (32). Unknown headers are ignored.

use bytes::Bytes;
use rdkafka::message::{BorrowedMessage, Header, Headers as _, Message, OwnedHeaders};
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use uuid::Uuid;

use crate::record::{DecodeError, Headers, Record, StoredRecord};
use crate::tenure::FencingToken;
use crate::wire;

/// The name of the Kafka header that holds the record's metadata; see [`wire`].
const HEADER_NAME: &str = "usher";
/// The bytes to reserve for a record's encoded metadata, enough for a typical sender name.
const HEADER_CAPACITY_BYTES: usize = 192;

/// The fencing token given to messages that usher did not write. No tenure reaches its sequence number, so
/// every reader ignores those messages.
pub(super) const FOREIGN_FENCING_TOKEN: FencingToken = FencingToken { tenure: 0, n: u64::MAX };

/// Encodes `headers` as Kafka headers, reserving capacity for `more` additional ones.
pub(super) fn encode(headers: &Headers, more: usize) -> OwnedHeaders {
    let mut head = Vec::with_capacity(HEADER_CAPACITY_BYTES);
    wire::write_head(headers, &mut head);
    OwnedHeaders::new_with_capacity(1 + more).insert(header(HEADER_NAME, &head))
}

pub(super) fn header<'a>(key: &'a str, value: &'a [u8]) -> Header<'a, &'a [u8]> {
    Header { key, value: Some(value) }
}

/// Decodes a Kafka message as a record.
pub(super) fn decode<M: Message>(message: &M) -> Result<Record, DecodeError> {
    let named = |name: &'static str| {
        let headers = message.headers().into_iter().flat_map(|headers| headers.iter());
        headers.filter(|header| header.key == name).find_map(|header| header.value)
    };
    let headers = match named(HEADER_NAME) {
        Some(mut head) => wire::read_head(&mut head)?,
        None => decode_legacy_headers(|name| named(name).ok_or(DecodeError::Header(name)))?,
    };
    let key = message.key().map(wire::opening).transpose()?;
    Ok(Record { key, value: Bytes::copy_from_slice(message.payload().unwrap_or_default()).into(), headers })
}

/// Decodes the older layout, which has one Kafka header per field.
fn decode_legacy_headers<'a>(
    named: impl Fn(&'static str) -> Result<&'a [u8], DecodeError>,
) -> Result<Headers, DecodeError> {
    Ok(Headers {
        tenure: u64::from_be_bytes(wire::field(named("tenure")?, "tenure")?),
        n: u64::from_be_bytes(wire::field(named("n")?, "n")?),
        seq: u64::from_be_bytes(wire::field(named("seq")?, "seq")?),
        command_id: CommandId(Uuid::from_bytes(wire::field(named("command_id")?, "command_id")?)),
        digest: Hash(wire::field(named("digest")?, "digest")?),
        actor: wire::actor(named("actor")?)?,
        chain: Hash(wire::field(named("chain")?, "chain")?),
    })
}

/// Converts a Kafka message to a stored record. An undecodable message becomes a record that readers ignore,
/// and is returned with its error.
pub(super) fn to_stored_record(message: &BorrowedMessage<'_>) -> (StoredRecord, Option<DecodeError>) {
    let (record, foreign) = match decode(message) {
        Ok(record) => (record, None),
        Err(fault) => (foreign_record(message.payload().unwrap_or_default()), Some(fault)),
    };
    let offset = message.offset().max(0).cast_unsigned();
    let appended_at = Timestamp(message.timestamp().to_millis().unwrap_or_default());
    (StoredRecord { offset, appended_at, record }, foreign)
}

fn foreign_record(value: &[u8]) -> Record {
    let headers = Headers {
        tenure: FOREIGN_FENCING_TOKEN.tenure,
        n: FOREIGN_FENCING_TOKEN.n,
        seq: 0,
        command_id: CommandId(Uuid::nil()),
        digest: Hash::default(),
        actor: "foreign:".into(),
        chain: Hash::default(),
    };
    Record { key: None, value: Bytes::copy_from_slice(value).into(), headers }
}

#[cfg(test)]
mod tests {
    use rdkafka::Timestamp as KafkaTimestamp;
    use rdkafka::message::OwnedMessage;

    use super::*;
    use usher_events::ids::OpeningId;

    fn sample_record() -> Record {
        let headers = Headers {
            tenure: 0x0102_0304_0506_0708,
            n: 0x1112_1314_1516_1718,
            seq: 0x2122_2324_2526_2728,
            command_id: CommandId(Uuid::from_u128(0x3132_3334_3536_3738_393a_3b3c_3d3e_3f40)),
            digest: Hash([0x55; 32]),
            actor: "operator:box-office".into(),
            chain: Hash([0x88; 32]),
        };
        Record {
            key: Some(OpeningId::new("concert-2026").unwrap()),
            value: Bytes::from_static(b"{}").into(),
            headers,
        }
    }

    fn kafka_message(headers: OwnedHeaders) -> OwnedMessage {
        let Record { key, value, .. } = sample_record();
        let key = key.map(|key| key.as_str().as_bytes().to_vec());
        let at = KafkaTimestamp::NotAvailable;
        OwnedMessage::new(Some(value.to_vec()), key, "usher".to_owned(), at, 0, 0, Some(headers))
    }

    /// Sample Kafka headers in the older layout, which has one header per field.
    fn legacy_headers() -> Vec<(&'static str, Vec<u8>)> {
        vec![
            ("tenure", vec![1, 2, 3, 4, 5, 6, 7, 8]),
            ("n", (0x11..0x19).collect()),
            ("seq", (0x21..0x29).collect()),
            ("command_id", (0x31..0x41).collect()),
            ("digest", vec![0x55; 32]),
            ("actor", b"operator:box-office".to_vec()),
            ("chain", vec![0x88; 32]),
        ]
    }

    fn message_with_headers(headers: &[(&'static str, Vec<u8>)]) -> OwnedMessage {
        let add =
            |all: OwnedHeaders, (name, value): &(&'static str, Vec<u8>)| all.insert(header(name, value));
        kafka_message(headers.iter().fold(OwnedHeaders::new(), add))
    }

    /// Pins the format that existing topics contain.
    #[test]
    fn the_kafka_header_encoding_matches_the_expected_bytes() {
        let written = encode(&sample_record().headers, 0);
        let written: Vec<(&str, String)> =
            written.iter().map(|header| (header.key, const_hex::encode(header.value.unwrap()))).collect();
        let fields = [
            "01",
            "0102030405060708",
            "1112131415161718",
            "2122232425262728",
            "3132333435363738393a3b3c3d3e3f40",
            &"55".repeat(32),
            &"88".repeat(32),
            "0013",
            "6f70657261746f723a626f782d6f6666696365",
        ];
        assert_eq!(written, [("usher", fields.concat())]);
    }

    #[test]
    fn decoding_finds_headers_by_name_and_ignores_unknown_ones() {
        let mut head = Vec::new();
        wire::write_head(&sample_record().headers, &mut head);
        let trace = ("trace", b"x".to_vec());
        assert_eq!(
            decode(&message_with_headers(&[trace.clone(), (HEADER_NAME, head)])).unwrap(),
            sample_record()
        );
        let mut separate = legacy_headers();
        separate.push(trace);
        separate.reverse();
        assert_eq!(decode(&message_with_headers(&separate)).unwrap(), sample_record());
    }

    #[test]
    fn decoding_fails_if_a_header_field_is_missing_or_too_short() {
        let mut head = Vec::new();
        wire::write_head(&sample_record().headers, &mut head);
        head.pop();
        assert!(decode(&message_with_headers(&[(HEADER_NAME, head)])).is_err());
        for left_out in 0..legacy_headers().len() {
            let (mut without, mut short) = (legacy_headers(), legacy_headers());
            let (name, _) = without.remove(left_out);
            assert!(decode(&message_with_headers(&without)).is_err(), "{name}");
            short[left_out].1 = b"short".to_vec();
            assert!(name == "actor" || decode(&message_with_headers(&short)).is_err(), "{name}");
        }
    }
}
