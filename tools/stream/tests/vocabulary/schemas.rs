//! Tests that the generated documents are current, and that the public events of every stored event version match the
//! schemas.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use usher_stream::description::{SCHEMA_FILE, asyncapi, json_schema};
use usher_testing::small_sale::small_sale;

use crate::support::{renumber, translate};

/// Fields of log events whose values must never appear in a public event.
const PRIVATE_FIELDS: [&str; 9] = [
    "payment_reference",
    "reference",
    "subject",
    "source",
    "until",
    "door",
    "message",
    "blocked",
    "draw_key_id",
];

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns each stored fixture of an opening's event, with the public events that it produces when it is appended to
/// the log of a sample sale.
fn translated_fixtures() -> Vec<(Value, Vec<Value>)> {
    let list = |dir: PathBuf| std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
    let files = list(repository().join("events/fixtures")).filter(|path| path.is_dir()).flat_map(list);
    let sale = small_sale().log;
    let earlier = translate(&sale);
    let refund = &earlier.iter().find(|event| event["type"] == "refund.due").unwrap()["data"];
    let mut translated = Vec::new();
    for file in files {
        let mut fixture: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
        if ["WriterClaimed", "WriterAlive", "KeysChanged"].contains(&fixture["type"].as_str().unwrap()) {
            continue;
        }
        refer_to(&mut fixture, refund);
        let mut log = sale.clone();
        log.push(sale[1].clone());
        log.last_mut().unwrap().record.value = with_type_first(&fixture).into();
        renumber(&mut log);
        translated.push((fixture, translate(&log).split_off(earlier.len())));
    }
    translated
}

/// Replaces the fixture's showing, hold and refund ids with those in `known`.
fn refer_to(fixture: &mut Value, known: &Value) {
    match fixture {
        Value::Array(items) => items.iter_mut().for_each(|item| refer_to(item, known)),
        Value::Object(fields) => fields.iter_mut().for_each(|(name, value)| match name.as_str() {
            "showing" | "hold" | "refund" if value.is_string() => *value = known[name].clone(),
            _ => refer_to(value, known),
        }),
        _ => {}
    }
}

fn with_type_first(fixture: &Value) -> String {
    let mut rest = fixture.as_object().unwrap().clone();
    let (kind, version) = (rest.remove("type").unwrap(), rest.remove("v").unwrap());
    format!(r#"{{"type":{kind},"v":{version},{}"#, &json!(rest).to_string()[1..])
}

#[test]
fn the_documents_in_docs_are_generated_from_the_current_types() {
    let mut stale = Vec::new();
    for (name, document) in [(SCHEMA_FILE, json_schema()), ("asyncapi.json", asyncapi())] {
        let path = repository().join("docs/events").join(name);
        let stored = std::fs::read(&path).ok().and_then(|text| serde_json::from_slice::<Value>(&text).ok());
        if stored.as_ref() != Some(&document) {
            std::fs::write(path, format!("{document:#}\n")).unwrap();
            stale.push(name);
        }
    }
    assert!(stale.is_empty(), "rewrote {stale:?} in docs/events: review and commit them");
}

#[test]
fn every_type_is_produced_and_matches_its_schema() {
    let validator = jsonschema::options().should_validate_formats(true).build(&json_schema()).unwrap();
    let events: Vec<Value> = translated_fixtures().into_iter().flat_map(|(_, events)| events).collect();
    for event in &events {
        assert!(validator.is_valid(event), "{event}");
        let mut incomplete = event.clone();
        incomplete["data"].as_object_mut().unwrap().remove("opening");
        assert!(!validator.is_valid(&incomplete), "{incomplete}");
        incomplete["type"] = json!("added.later");
        assert!(validator.is_valid(&incomplete), "an unknown type is accepted: {incomplete}");
    }
    let produced: BTreeSet<_> = events.iter().filter_map(|event| event["type"].as_str()).collect();
    let document = asyncapi();
    let described = document["channels"]["events"]["messages"].as_object().unwrap().values();
    let names = described.map(|message| message["name"].as_str().unwrap());
    let missing: Vec<_> = names.filter(|name| !produced.contains(name)).collect();
    assert_eq!(missing, ["event.withdrawn"], "only the publisher makes withdrawals");
}

#[test]
fn no_event_has_a_private_field_or_a_reason_that_staff_typed() {
    for (fixture, events) in translated_fixtures() {
        let typed_reason = (fixture["type"] != "RefundDue").then_some("reason");
        for (event, field) in events
            .iter()
            .flat_map(|event| PRIVATE_FIELDS.into_iter().chain(typed_reason).map(move |field| (event, field)))
        {
            // An exchange nests the old and the new booking.
            let values = [&fixture, &fixture["old"], &fixture["new"]].map(|part| &part[field]);
            let has_value =
                values.iter().any(|value| !value.is_null() && event.to_string().contains(&value.to_string()));
            assert!(event["data"].get(field).is_none() && !has_value, "{field} of {fixture} is in {event}");
        }
    }
}
