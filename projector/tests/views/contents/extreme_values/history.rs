//! Builds histories with extreme values. No list names the text fields: a field counts as text if its event still decodes
//! with another text in it. So a new field is covered once it has a fixture.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use usher_events::event::Event;
use usher_events::ids::OpeningId;

use crate::contents::every_event::every_event;
use crate::support::history::LogEntry;

/// Strings that the writer chooses itself, or accepts only from a fixed list.
const NOT_FREE_TEXT: [&str; 6] = ["type", "currency", "time_zone", "reference", "changed", "by_reason"];
/// The venue for which the visitors of `every_event` wait.
pub(super) const VENUE: &str = "Gangnam";

/// An event as JSON, with the id of its opening.
pub(super) type JsonEvent = (String, Value);

/// Returns a history with every event type, in which every optional text is present.
pub(super) fn complete_history() -> Vec<JsonEvent> {
    let fixtures = fixtures();
    let mut field_names = BTreeSet::new();
    for fixture in &fixtures {
        let texts = pointers(fixture).into_iter().filter(|at| fixture.pointer(at).unwrap().is_string());
        field_names.extend(texts.filter(|at| is_free_text(at)).map(|at| last_key(&at).to_owned()));
    }

    let sale = every_event().0.into_iter().filter_map(|entry| {
        let LogEntry::Event(opening, event) = entry else { return None };
        Some((opening.to_string(), with_optional_fields(with_money(json!(event)), &field_names)))
    });
    sale.chain(programmes(fixtures)).collect()
}

pub(super) fn to_entries(history: Vec<JsonEvent>) -> Vec<LogEntry> {
    let entry = |(opening, event): JsonEvent| {
        LogEntry::Event(OpeningId::new(&opening).unwrap(), decode(&event).unwrap())
    };
    history.into_iter().map(entry).collect()
}

/// Replaces each text, and each key of a map, with the first of its `variants` that the field accepts.
pub(super) fn replace_texts(event: &Value, variants: impl Fn(&str) -> Vec<String>) -> Value {
    let mut replaced = event.clone();

    // Children come first, because renaming a key changes the pointers below it.
    for at in pointers(event).into_iter().rev().filter(|at| is_free_text(at)) {
        if let Some(text) = event.pointer(&at).unwrap().as_str() {
            let mut variants = variants(text).into_iter().map(Value::from);
            if let Some(variant) = variants.find(|variant| accepts(event, &at, variant)) {
                *replaced.pointer_mut(&at).unwrap() = variant;
            }
        }

        let Some((parent, key)) = at.rsplit_once('/') else { continue };
        let Some(map) = event.pointer(parent).unwrap().as_object() else { continue };
        let is_key = |variant: &String| {
            let mut extended = map.clone();
            extended.insert(variant.clone(), map[key].clone());
            accepts(event, parent, &extended.into())
        };
        if is_key(&"any".to_owned())
            && let Some(variant) = variants(key).into_iter().find(is_key)
        {
            let map = replaced.pointer_mut(parent).unwrap().as_object_mut().unwrap();
            let value = map.remove(key).unwrap();
            map.insert(variant, value);
        }
    }
    replaced
}

/// Replaces each number for whose JSON pointer `extreme` returns a value.
pub(super) fn replace_numbers(event: &Value, extreme: impl Fn(&str) -> Option<Value>) -> Value {
    let mut replaced = event.clone();
    for at in pointers(event).into_iter().filter(|at| event.pointer(at).unwrap().is_number()) {
        if let Some(number) = extreme(&at) {
            *replaced.pointer_mut(&at).unwrap() = number;
        }
    }
    replaced
}

fn fixtures() -> Vec<Value> {
    let list = |directory: &Path| {
        BTreeSet::from_iter(fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()))
    };
    let versions = list(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../events/fixtures"));

    let files = versions.iter().flat_map(|version| list(version));
    files.map(|file| json!(serde_json::from_slice::<Event>(&fs::read(file).unwrap()).unwrap())).collect()
}

/// Returns openings made of the fixtures that describe a programme. Their plans, prices and hall facts have nested texts.
fn programmes(fixtures: Vec<Value>) -> Vec<JsonEvent> {
    let (scheduled, others): (Vec<_>, Vec<_>) =
        fixtures.into_iter().partition(|event| event["type"] == "OpeningScheduled");
    let mut history = Vec::from_iter((0..).map(|nth| format!("programme-{nth}")).zip(scheduled));
    let (opening, _) =
        history.iter().find(|(_, event)| event["plans"]["hall-1"].is_object()).unwrap().clone();

    for (nth, mut event) in others.into_iter().enumerate() {
        match event["type"].as_str().unwrap() {
            "PlanAdded" => event["name"] = json!(format!("plan-{nth}")),
            "ShowingAdded" => event["showing"]["showing"] = json!(format!("showing-{nth}")),
            "ShowingChanged" | "HallFactsStated" | "PolicyChanged" | "OpeningRescheduled" => {}
            _ => continue,
        }
        history.push((opening.clone(), event));
    }
    history
}

/// Gives the seats prices, and lets staff take the difference of an exchange, so that both tills have lines.
fn with_money(mut event: Value) -> Value {
    let price = json!({"amount": 14_000, "currency": "KRW"});
    // A2 stays free of charge. Its booking is paid both online and at the venue, so its refund has no single place.
    for at in pointers(&event).into_iter().filter(|at| at.ends_with("/details")) {
        event.pointer_mut(&at).unwrap()["seat_prices"] = json!({"A1": price, "A3": price, "C1": price});
    }
    if event["type"] == "BookingExchanged" {
        event["new"]["exchanged_from"]["difference"] = price;
    }
    event
}

/// Gives each object in `event` those of the text fields `names` that it can have, and a fare to each seat.
fn with_optional_fields(mut event: Value, names: &BTreeSet<String>) -> Value {
    let fare = json!({"ticket_type": "Youth", "price": {"amount": 9_000, "currency": "KRW"}});

    for at in pointers(&event).into_iter().filter(|at| !at.contains("/seating")) {
        let Some(object) = event.pointer(&at).unwrap().as_object().cloned() else { continue };
        let accepts_field = |name: &str, value: &Value| {
            let mut extended = object.clone();
            extended.insert(name.to_owned(), value.clone()).is_none()
                && accepts(&event, &at, &extended.into())
        };
        let is_map = accepts_field("any", &json!(VENUE));

        let seats = object.get("seats").and_then(Value::as_array).into_iter().flatten();
        let fares = Value::from_iter(seats.filter_map(Value::as_str).map(|seat| (seat, fare.clone())));
        let fields =
            names.iter().map(|name| (name.clone(), json!(VENUE))).chain([("fares".to_owned(), fares)]);
        let added = Vec::from_iter(fields.filter(|(name, value)| !is_map && accepts_field(name, value)));
        event.pointer_mut(&at).unwrap().as_object_mut().unwrap().extend(added);
    }
    event
}

/// Whether `event` can have `value` at the JSON pointer `at`, and keeps it.
fn accepts(event: &Value, at: &str, value: &Value) -> bool {
    let mut changed = event.clone();
    *changed.pointer_mut(at).unwrap() = value.clone();

    // A new field raises the event's version.
    let without_version = |mut event: Value| {
        event["v"].take();
        event
    };
    decode(&changed).is_some_and(|decoded| without_version(json!(decoded)) == without_version(changed))
}

fn decode(event: &Value) -> Option<Event> {
    let (kind, newest) = Event::TYPES.iter().find(|(kind, _)| event["type"] == *kind)?;
    let mut fields = event.as_object()?.clone();
    fields.retain(|name, _| name != "type" && name != "v");

    // The type and the version must come first.
    let fields = Value::from(fields).to_string();
    serde_json::from_str(&format!(r#"{{"type":"{kind}","v":{newest},{}"#, &fields[1..])).ok()
}

/// Returns the JSON pointers of `value` and everything in it, each before its children.
fn pointers(value: &Value) -> Vec<String> {
    let children = match value {
        Value::Object(fields) => Vec::from_iter(fields.iter().map(|(key, child)| (key.clone(), child))),
        Value::Array(items) => Vec::from_iter((0..).map(|nth| nth.to_string()).zip(items)),
        _ => Vec::new(),
    };
    let below = children
        .into_iter()
        .flat_map(|(key, child)| pointers(child).into_iter().map(move |rest| format!("/{key}{rest}")));
    [String::new()].into_iter().chain(below).collect()
}

fn is_free_text(at: &str) -> bool {
    !at.split('/').any(|key| NOT_FREE_TEXT.contains(&key))
}

fn last_key(at: &str) -> &str {
    at.rsplit('/').next().unwrap()
}
