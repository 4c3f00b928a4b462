//! Publishes enumerations as strings with a list of known values.
//!
//! A generated client fails to parse a value that is not in an `enum`, so a new state would break it.

use serde_json::{Map, Value, json};
use usher_http::openapi::OPEN_ENUM_KEYWORD;

use super::{entries_mut, items, referenced_name};

/// Longer lists of values are not repeated in a field's description.
const MAX_DESCRIBED_VALUES: usize = 20;

/// Replaces `enum` with a list of known values in the named schemas, and inlines those schemas so that every client
/// generator makes their fields plain strings.
pub(super) fn open(document: &mut Value) {
    let mut opened = Map::new();
    let Some(components) = document.get_mut("components") else { return };
    for (name, schema) in entries_mut(components, "schemas") {
        if let Some(values) = schema.as_object_mut().and_then(|keywords| keywords.remove("enum")) {
            schema[OPEN_ENUM_KEYWORD] = values;
            opened.insert(name.clone(), schema.clone());
        }
    }
    inline_references(document, &opened);
}

fn inline_references(value: &mut Value, opened: &Map<String, Value>) {
    if let Some(inlined) = inlined(value, opened) {
        *value = inlined;
        return;
    }
    match value {
        Value::Object(members) => members.values_mut().for_each(|member| inline_references(member, opened)),
        Value::Array(elements) => elements.iter_mut().for_each(|element| inline_references(element, opened)),
        _ => {}
    }
}

/// If `schema` refers to one of the extensible enumerations in `opened`, directly or as a nullable `oneOf`, returns a
/// copy of that enumeration's schema to use in place of the reference.
fn inlined(schema: &Value, opened: &Map<String, Value>) -> Option<Value> {
    let (reference, is_nullable) = match schema["oneOf"].as_array().map(Vec::as_slice) {
        Some([null, reference] | [reference, null]) if null["type"] == "null" => (reference, true),
        _ => (schema, false),
    };
    let mut inlined = opened.get(referenced_name(reference)?)?.clone();
    if is_nullable {
        inlined["type"] = json!(["string", "null"]);
    }
    let description = [schema, reference, &inlined].into_iter().find_map(|part| part["description"].as_str());
    let mut description = description.unwrap_or_default().to_owned();
    let values: Vec<_> = items(&inlined[OPEN_ENUM_KEYWORD]).filter_map(Value::as_str).collect();
    if values.len() <= MAX_DESCRIBED_VALUES {
        description = format!("{description}\n\nKnown values: `{}`.", values.join("`, `"));
    }
    inlined["description"] = description.into();
    Some(inlined)
}
