//! Names the constants of an enumeration whose values a client generator cannot use as names.

use serde_json::{Value, json};

use super::{entries_mut, items};

/// Every generated Kotlin enumeration has these properties, and the generator names its constants like their values.
const RESERVED_IN_KOTLIN: [&str; 3] = ["name", "ordinal", "value"];

/// Uses upper case, which is what generated Java and Python clients already have.
pub(super) fn add(document: &mut Value) {
    let Some(components) = document.get_mut("components") else { return };

    for (_, schema) in entries_mut(components, "schemas") {
        let values = Vec::from_iter(items(&schema["enum"]).filter_map(Value::as_str));
        if values.iter().any(|value| RESERVED_IN_KOTLIN.contains(value)) {
            let names = Vec::from_iter(values.iter().map(|value| value.to_uppercase().replace('-', "_")));
            schema["x-enum-varnames"] = json!(names);
        }
    }
}
