//! Describes an enumeration that is flattened into a struct in a form that all client generators accept.
//!
//! Such a struct is an `allOf` with a reference to a `oneOf`. Some generators drop it, because they can merge only
//! objects.

use serde_json::{Map, Value, json};

use super::{entries, entries_mut, items, referenced_name};

/// Replaces each such reference with an object that has the fields of all variants, and keeps the `oneOf`.
pub(super) fn inline(document: &mut Value) {
    let schemas = document["components"]["schemas"].clone();
    let Some(components) = document.get_mut("components") else { return };
    for (_, schema) in entries_mut(components, "schemas") {
        for part in schema.get_mut("allOf").and_then(Value::as_array_mut).into_iter().flatten() {
            let Some(variants) = referenced_name(part).and_then(|name| schemas[name].get("oneOf")) else {
                continue;
            };
            let fields = items(variants).flat_map(|variant| entries(&variant["properties"]));
            let fields: Map<_, _> = fields.map(|(name, field)| (name.clone(), field.clone())).collect();
            *part = json!({"type": "object", "properties": fields, "oneOf": variants});
        }
    }
}
