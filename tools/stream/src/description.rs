//! Generates the JSON Schemas and the AsyncAPI document in `docs/events/` from the vocabulary's types.

use serde_json::{Map, Value, json};
use usher_events::policy::Policy;
use usher_http::openapi::register;
use usher_projector::webhooks::Attributes;
use utoipa::ToSchema;
use utoipa::openapi::Components;

use crate::vocabulary::{BookingDetails, EventType, OpeningContext, Payload, PaymentStatus};

/// The file name of [`json_schema`], by which the AsyncAPI document refers to it.
pub const SCHEMA_FILE: &str = "schema.json";

/// Returns a JSON Schema that accepts every public event. Its `definitions` have one schema per type. An event of an
/// unknown type is valid if it has the CloudEvents attributes, so that new types do not break validating consumers.
pub fn json_schema() -> Value {
    let mut components = Components::new();
    let attributes = register::<Attributes>(&mut components);
    let context = register::<OpeningContext>(&mut components);
    let types = Payload::types(&mut components);

    let mut definitions = json!(components.schemas);
    // Make all policy fields optional. The API returns every field, but an event may omit those with default values.
    definitions[&*Policy::name()]["required"] = json!([]);
    // The topic still has events that an older release published without these fields.
    definitions[&*PaymentStatus::name()]["required"] = json!([]);
    definitions[&*BookingDetails::name()]["required"] = json!([]);

    let envelope = &mut definitions[&*Attributes::name()];
    envelope["description"] = json!("The CloudEvents attributes, which are those of the webhooks.");
    envelope["properties"]["subject"]["description"] = json!(
        "What the event is about: `openings/`, `showings/`, `tickets/`, `holds/` or `bookings/`, and the id."
    );

    for EventType { schema_name, name, summary, payload } in &types {
        definitions[schema_name] = json!({
            "description": summary,
            "type": "object",
            "allOf": [attributes],
            "required": ["data"],
            "properties": {
                "type": {"const": name},
                "position": {"type": "string", "description": "The log position after the event, as in `as_of`."},
                "cursor": {"type": "string", "description": "Where `usher events --after` continues."},
                "data": {"allOf": [context, payload]},
            },
        });
    }

    let by_type = types.iter().map(|kind| {
        json!({
            "if": {"required": ["type"], "properties": {"type": {"const": kind.name}}},
            "then": {"$ref": format!("#/definitions/{}", kind.schema_name)},
        })
    });
    let mut schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "A public event of usher",
        "allOf": std::iter::once(json!(attributes)).chain(by_type).collect::<Vec<_>>(),
        "definitions": definitions,
    });
    point_references_at_definitions(&mut schema);
    schema
}

/// Rewrites OpenAPI's references as those of a standalone JSON Schema.
fn point_references_at_definitions(schema: &mut Value) {
    match schema {
        Value::String(text) => {
            if let Some(name) = text.strip_prefix("#/components/schemas/") {
                *text = format!("#/definitions/{name}");
            }
        }
        Value::Array(items) => items.iter_mut().for_each(point_references_at_definitions),
        Value::Object(fields) => fields.values_mut().for_each(point_references_at_definitions),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Returns the AsyncAPI document of the Kafka topic.
pub fn asyncapi() -> Value {
    let message = |EventType { schema_name, name, summary, .. }| {
        let message = json!({
            "name": name,
            "summary": summary,
            "payload": {"$ref": format!("{SCHEMA_FILE}#/definitions/{schema_name}")},
            "traits": [{"$ref": "#/components/messageTraits/keyedByOpening"}],
        });
        (schema_name, message)
    };
    let messages: Map<String, Value> =
        Payload::types(&mut Components::new()).into_iter().map(message).collect();

    json!({
        "asyncapi": "3.1.0",
        "id": "urn:usher:events",
        "info": {
            "title": "usher's public events",
            "version": "1",
            "description": "CloudEvents in structured JSON mode. Consume with `isolation.level=read_committed`, \
                            drop repeated ids, and ignore unknown types and fields.",
            "license": {"name": env!("CARGO_PKG_LICENSE")},
        },
        "defaultContentType": "application/cloudevents+json",
        "channels": {
            "events": {
                "address": "usher-events",
                "description": "The topic named by `kafka.events_topic`. Each opening's events are in order.",
                "messages": messages,
            },
        },
        "operations": {"publishEvents": {"action": "send", "channel": {"$ref": "#/channels/events"}}},
        "components": {
            "messageTraits": {
                "keyedByOpening": {
                    "bindings": {"kafka": {"key": {"type": "string", "description": "The opening's id."}}},
                },
            },
        },
    })
}
