//! Golden tests of a record's binary encoding and of its hash chain value.

use std::fs;
use std::path::Path;

use bytes::Bytes;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::metadata::Metadata;
use usher_log::record::described::described_value;
use usher_log::record::{Headers, Record, chain};
use usher_log::wire;
use uuid::Uuid;

/// A record whose fields all have distinct byte patterns.
fn sample_record() -> Record {
    let counting = |from: u8| std::array::from_fn(|i| from.wrapping_add(u8::try_from(i).unwrap()));
    Record {
        key: Some(OpeningId::new("concert-2026").unwrap()),
        value: Bytes::from_static(br#"{"type":"OpeningPaused","v":1,"at":5}"#).into(),
        headers: Headers {
            tenure: 0x0102_0304_0506_0708,
            n: 0x1112_1314_1516_1718,
            seq: 0x2122_2324_2526_2728,
            command_id: CommandId(Uuid::from_u128(0x3132_3334_3536_3738_393a_3b3c_3d3e_3f40)),
            digest: Hash(counting(0x50)),
            actor: "operator:box-office".into(),
            chain: Hash(counting(0x80)),
        },
    }
}

/// Reads a hexadecimal fixture, in which `#` starts a comment.
fn hex_fixture(fixture: &str) -> Vec<u8> {
    let text =
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures").join(fixture)).unwrap();
    let digits: String = text
        .lines()
        .flat_map(|line| line.split('#').next().unwrap().chars())
        .filter(|char| !char.is_whitespace())
        .collect();
    const_hex::decode(digits).unwrap()
}

#[test]
fn an_openings_record_encodes_to_the_golden_bytes() {
    let (mut blob, expected) = (Vec::new(), hex_fixture("record/v1.hex"));
    wire::write(&sample_record(), &mut blob);
    assert_eq!(const_hex::encode(blob), const_hex::encode(&expected));
    assert_eq!(wire::read(&expected.into(), None).unwrap(), sample_record());
}

#[test]
fn a_record_without_a_key_encodes_to_the_golden_bytes() {
    let record = Record { key: None, ..sample_record() };
    let (mut blob, expected) = (Vec::new(), hex_fixture("record/v1-without-key.hex"));
    wire::write(&record, &mut blob);
    assert_eq!(const_hex::encode(blob), const_hex::encode(&expected));
    assert_eq!(wire::read(&expected.into(), None).unwrap(), record);
}

#[test]
fn decoding_a_record_with_an_unknown_header_version_fails() {
    let mut blob = hex_fixture("record/v1.hex");
    for version in [0, 2, 255] {
        blob[0] = version;
        assert!(wire::read(&blob.clone().into(), None).is_err(), "{version}");
    }
}

#[test]
fn an_event_from_a_newer_build_is_distinguished_from_a_damaged_one() {
    let event = |value: &'static str| {
        let key = (!value.contains("Writer")).then(|| OpeningId::new("concert-2026").unwrap());
        Record { key, value: Bytes::from_static(value.as_bytes()).into(), ..sample_record() }.event()
    };
    for (newer, named) in [
        (r#"{"type":"OpeningPaused","v":2,"at":5,"until":6}"#, "OpeningPaused of version 2"),
        (r#"{"type":"DoorsPainted","v":1}"#, "DoorsPainted of version 1"),
        (r#"{"type":"WriterClaimed","v":9}"#, "WriterClaimed of version 9"),
    ] {
        let fault = event(newer).unwrap_err();
        assert!(fault.is_newer() && fault.to_string().contains(named), "{fault}");
    }
    for damaged in [r#"{"type":"OpeningPaused","v":1}"#, r#"{"type":"OpeningPaused"}"#, "{}", "paused"] {
        let fault = event(damaged).unwrap_err();
        assert!(!fault.is_newer(), "{damaged}: {fault}");
    }
}

/// The sample record's chain hash, computed independently from the definition in `chain`'s docs.
const EXPECTED_CHAIN_VALUE: &str = "75457efa04b4be782bb4c973cc1f9b274f5ba2f4ada19efc91f74e12946cd9f6";

#[test]
fn a_records_chain_value_matches_the_golden_hash() {
    let Record { key, value, headers } = sample_record();
    let (key, previous) = (key.unwrap(), Hash([0xaa; 32]));
    assert_eq!(chain(&previous, &key, &value, &headers).to_string(), EXPECTED_CHAIN_VALUE);
}

#[test]
fn the_chain_hash_covers_every_record_field_except_the_fencing_token() {
    let original = sample_record();
    let (key, previous) = (original.key.clone().unwrap(), Hash([0xaa; 32]));
    let of = |key: &OpeningId, previous: &Hash, change: &dyn Fn(&mut Record)| {
        let mut changed = sample_record();
        change(&mut changed);
        chain(previous, key, &changed.value, &changed.headers).to_string()
    };
    let unchanged = of(&key, &previous, &|_| {});
    for changed in [
        of(&OpeningId::new("concert-202").unwrap(), &previous, &|_| {}),
        of(&key, &Hash([0xab; 32]), &|_| {}),
        of(&key, &previous, &|record| record.value = Bytes::from_static(b"{}").into()),
        of(&key, &previous, &|record| record.headers.seq += 1),
        of(&key, &previous, &|record| record.headers.command_id = CommandId(Uuid::nil())),
        of(&key, &previous, &|record| record.headers.digest = Hash::default()),
        of(&key, &previous, &|record| record.headers.actor = "operator:other".into()),
    ] {
        assert_ne!(changed, unchanged);
    }
    let elsewhere = of(&key, &previous, &|record| (record.headers.tenure, record.headers.n) = (9, 9));
    assert_eq!(elsewhere, unchanged, "the fencing token must not affect the chain hash");
}

#[test]
fn metadata_is_the_last_member_of_a_value_and_leaves_its_event_unchanged() {
    let plain = sample_record();
    let described = |stated: &Metadata| {
        let value = described_value(plain.event().unwrap(), stated).unwrap();
        Record { value: value.without_cached_event(), ..sample_record() }
    };
    let stated = Metadata::from_members([("venue", "Jeju")]);

    let record = described(&stated);

    assert_eq!(&*record.value, br#"{"type":"OpeningPaused","v":1,"at":5,"metadata":{"venue":"Jeju"}}"#);
    assert_eq!(record.event().unwrap(), plain.event().unwrap());
    assert_eq!(record.metadata(), stated);
    assert_eq!(described(&Metadata::default()), plain);
}

#[test]
fn metadata_that_cannot_be_read_counts_as_not_stated() {
    for member in
        [r#""metadata":7"#, r#""metadata":{"venue":{}}"#, r#""other":{"a":1,"metadata":{"venue":"Jeju"}}"#]
    {
        let value = format!(r#"{{"type":"OpeningPaused","v":1,"at":5,{member}}}"#).into();
        let record = Record { value, ..sample_record() };

        assert!(record.metadata().is_empty(), "{member}");
        assert!(record.event().is_ok(), "{member}");
    }
}
