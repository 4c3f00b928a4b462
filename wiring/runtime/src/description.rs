//! Turns the OpenAPI document that a role's routes declare into the one that is published. No route is listed
//! here, so a new route or enumeration needs no change here.

mod examples;
mod flattened_enums;
mod open_enums;
mod problems;
mod readers;

use serde_json::{Value, json};
use utoipa::openapi::OpenApi;

const INTRODUCTION: &str = "\
Queues and seats for ticket openings.

* **Authentication.** Send a visitor's secret, a pass or an API key as `Authorization: Bearer`.
* **Retries.** The client generates the ids in the path. After a lost response or a 503, repeat the request with \
the same id.
* **Consistency.** To read your own write, pass its `as_of` to a query as `?after=`.
* **Errors** are RFC 9457 problem documents. Branch on `type`: `urn:usher:problem:` followed by a stable name.
* **Compatibility.** Later releases add fields, problem types and states. Ignore fields that you do not know, and \
give every switch a default case.";

/// Returns the document to serve at `/openapi.json`.
pub(crate) fn publish(openapi: &OpenApi) -> serde_json::Result<Value> {
    let mut document = serde_json::to_value(openapi)?;
    document["info"] = json!({
        "title": "usher",
        "version": env!("CARGO_PKG_VERSION"),
        "description": INTRODUCTION,
        "license": {"name": "Apache-2.0", "identifier": "Apache-2.0"},
    });
    open_enums::open(&mut document);
    flattened_enums::inline(&mut document);
    examples::add(&mut document);
    problems::add(&mut document);
    readers::add(&mut document);
    Ok(document)
}

/// Lists the path templates of public data: the description itself, and every `GET` that takes no credentials.
pub(crate) fn public_routes(document: &Value) -> impl Iterator<Item = String> {
    entries(&document["paths"])
        .filter(|(_, methods)| methods.get("get").is_some_and(|get| get.get("security").is_none()))
        .map(|(path, _)| path.clone())
        .chain(["/openapi.json".to_owned()])
}

fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Iterates over the object in `parent[key]`, if there is one.
fn entries_mut<'a>(
    parent: &'a mut Value,
    key: &str,
) -> impl Iterator<Item = (&'a String, &'a mut Value)> + use<'a> {
    parent.get_mut(key).and_then(Value::as_object_mut).into_iter().flatten()
}

/// Iterates over the operations in the document's `paths` or `webhooks`, each with its path or webhook type.
fn operations_mut<'a>(
    document: &'a mut Value,
    section: &str,
) -> impl Iterator<Item = (&'a String, &'a mut Value)> + use<'a> {
    entries_mut(document, section).flat_map(|(path, methods)| {
        methods.as_object_mut().into_iter().flatten().map(move |(_, operation)| (path, operation))
    })
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// Returns the name of the schema that `schema` refers to.
fn referenced_name(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.strip_prefix("#/components/schemas/")
}
