//! Gives every JSON request, response, webhook and path parameter an example, composed from its fields' examples.

use serde_json::{Map, Value, json};
use usher_http::openapi::OPEN_ENUM_KEYWORD;

use super::{entries, entries_mut, items, operations_mut, referenced_name};

/// Adds the examples that the routes do not declare themselves.
pub(super) fn add(document: &mut Value) {
    let composer = ExampleComposer { schemas: document["components"]["schemas"].clone() };
    for (_, operation) in operations_mut(document, "paths") {
        let parameters = operation.get_mut("parameters").and_then(Value::as_array_mut).into_iter().flatten();
        for parameter in
            parameters.filter(|parameter| parameter["in"] == "path" && parameter["example"].is_null())
        {
            let name = parameter["name"].as_str().unwrap_or_default();
            parameter["example"] = composer.compose(name, &parameter["schema"]);
        }
        if let Some(body) = operation.get_mut("requestBody") {
            composer.add_to(body, "application/json");
        }
        for (_, response) in entries_mut(operation, "responses") {
            composer.add_to(response, "application/json");
        }
    }
    for (webhook_type, operation) in operations_mut(document, "webhooks") {
        if let Some(example) = composer.add_to(&mut operation["requestBody"], "application/cloudevents+json")
        {
            example["type"] = webhook_type.as_str().into();
        }
    }
}

/// Returns an example UUID that differs for each field name, because usher refuses a booking id that equals a hold id.
fn example_uuid(field: &str) -> String {
    let digits = match field {
        // Use the same hold id as the examples that the routes declare themselves.
        "hold" => 0x4a3b_a2e1,
        _ => field.bytes().fold(7_u32, |hash, byte| hash.wrapping_mul(16_777_619) ^ u32::from(byte)),
    };
    format!("{digits:08x}-7c0d-4f6b-9a55-0d1f3c8e2b47")
}

struct ExampleComposer {
    /// The document's named schemas.
    schemas: Value,
}

impl ExampleComposer {
    /// Adds an example to a request or response that has `media_type`, and returns it.
    fn add_to<'a>(&self, body: &'a mut Value, media_type: &str) -> Option<&'a mut Value> {
        let content = body.get_mut("content")?.get_mut(media_type)?;
        if content.get("example").is_none() {
            content["example"] = self.compose("", &content["schema"]);
        }
        content.get_mut("example")
    }

    /// Composes an example of `schema`, which describes a field called `field`.
    fn compose(&self, field: &str, schema: &Value) -> Value {
        let declared = schema.get("example").or(schema["enum"].get(0)).or(schema[OPEN_ENUM_KEYWORD].get(0));
        if let Some(example) = declared {
            return example.clone();
        }

        if let Some(name) = referenced_name(schema) {
            return self.compose(field, &self.schemas[name]);
        }
        if let Some(choice) = items(&schema["oneOf"]).find(|choice| choice["type"] != "null") {
            return self.compose(field, choice);
        }
        if let Some(parts) = schema["allOf"].as_array() {
            let parts: Vec<_> = parts.iter().map(|part| self.compose(field, part)).collect();
            return parts
                .iter()
                .flat_map(entries)
                .map(|(name, value)| (name.clone(), value.clone()))
                .collect();
        }

        // A nullable type is a list that ends with `null`.
        let json_type = schema["type"].get(0).unwrap_or(&schema["type"]);
        match (json_type.as_str(), schema["format"].as_str()) {
            (Some("string"), Some("uuid")) => example_uuid(field).into(),
            (Some("string"), Some("date-time")) => "2026-03-01T11:15:00Z".into(),
            (Some("string"), _) => self.borrow_example(field, schema).unwrap_or_else(|| "...".into()),
            (Some("array"), _) if schema["items"]["type"] == "string" => {
                self.borrow_example(field, schema).unwrap_or_else(|| json!([]))
            }
            (Some("array"), _) => json!([self.compose(field, &schema["items"])]),
            (Some("integer" | "number"), _) => schema.get("minimum").cloned().unwrap_or(0.into()),
            (Some("boolean"), _) => false.into(),
            _ => self.compose_object(schema).into(),
        }
    }

    /// Composes an example object from the schema's required fields, and the optional ones that have an example.
    /// Optional booleans are left out, because they are set only in unusual cases.
    fn compose_object(&self, schema: &Value) -> Map<String, Value> {
        entries(&schema["properties"])
            .filter(|(name, field)| {
                items(&schema["required"]).any(|required| required == *name)
                    || field.get("example").is_some_and(|example| !example.is_boolean())
            })
            .map(|(name, field)| (name.clone(), self.compose(name, field)))
            .collect()
    }

    /// Finds the example of a field with the same name and type in another schema.
    fn borrow_example(&self, field: &str, schema: &Value) -> Option<Value> {
        entries(&self.schemas)
            .map(|(_, other)| &other["properties"][field])
            .filter(|other| other["type"] == schema["type"] && other["items"] == schema["items"])
            .find_map(|other| other.get("example").cloned())
    }
}
