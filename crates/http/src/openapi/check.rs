//! A test helper that validates responses against the OpenAPI document.

use std::collections::HashMap;
use std::sync::Arc;

use jsonschema::{Draft, Keyword, ValidationError, Validator};
use parking_lot::Mutex;
use serde_json::Value;
use usher_events::time::Timestamp;
use utoipa::openapi::OpenApi;

use super::OPEN_ENUM_KEYWORD;
use crate::problem::TYPE_PREFIX;

/// How a response differs from the OpenAPI document.
#[derive(Debug, thiserror::Error)]
enum SpecError {
    #[error("the status is not announced")]
    UndocumentedStatus,
    #[error("the announced body is missing")]
    MissingBody,
    #[error("the media type is not announced")]
    UndocumentedMediaType,
    #[error("`{0}` is no `{1}`")]
    UndocumentedProblemType(String, String),
    #[error("body{0}: {1}")]
    BodyMismatch(String, String),
}

/// An OpenAPI document that responses can be validated against.
#[derive(Debug, Clone)]
pub struct ApiSpec {
    document: Value,
    /// Compiled schemas, by their JSON text.
    validators: Arc<Mutex<HashMap<String, Arc<Validator>>>>,
}

/// One route: its path template, its method in lower case, and its OpenAPI operation.
pub type Route<'a> = (&'a str, &'a str, &'a Value);

/// A request and its response, to be validated.
#[derive(Debug, Clone, Copy)]
pub struct AnsweredRequest<'a> {
    /// The request's method.
    pub method: &'a str,
    /// The request's path, without the query.
    pub path: &'a str,
    /// The response's status.
    pub status: u16,
    /// The response's media type; empty when it has no body.
    pub media_type: &'a str,
    /// The response's body; null when it is not JSON.
    pub body: &'a Value,
}

impl ApiSpec {
    /// Creates a validator for the routes that `openapi` describes.
    pub fn new(openapi: &OpenApi) -> Self {
        Self::from_json(serde_json::to_value(openapi).unwrap_or_default())
    }

    /// Creates a validator from the document that a server publishes at `/openapi.json`.
    pub fn from_json(document: Value) -> Self {
        Self { document, validators: Arc::default() }
    }

    /// The OpenAPI document as JSON.
    pub fn document(&self) -> &Value {
        &self.document
    }

    /// Lists every documented route.
    pub fn operations(&self) -> Vec<Route<'_>> {
        let of_path = |(path, methods)| {
            object_entries(methods).map(move |(method, spec_entry)| (path, method, spec_entry))
        };
        object_entries(&self.document["paths"]).flat_map(of_path).collect()
    }

    /// Resolves `schema` if it is a `$ref`.
    pub fn schema<'a>(&'a self, schema: &'a Value) -> &'a Value {
        let named = schema["$ref"].as_str().map(|name| name.trim_start_matches('#'));
        named.map_or(schema, |name| self.document.pointer(name).unwrap_or(&Value::Null))
    }

    /// Finds the operation that describes a request for `path`, which has no query.
    pub fn operation(&self, method: &str, path: &str) -> Option<&Value> {
        let method = method.to_lowercase();
        let mut paths = object_entries(&self.document["paths"]);
        paths
            .find_map(|(template, methods)| methods.get(&method).filter(|_| matches_template(template, path)))
    }

    /// Validates a response against its route's description, and returns the first mismatch. A response for
    /// an undocumented route, such as its 404, passes.
    pub fn check(&self, exchange: &AnsweredRequest<'_>) -> Result<(), String> {
        let Some(operation) = self.operation(exchange.method, exchange.path) else { return Ok(()) };
        self.check_operation(operation, exchange).map_err(|fault| format!("{fault}: {exchange:?}"))
    }

    fn check_operation(&self, operation: &Value, exchange: &AnsweredRequest<'_>) -> Result<(), SpecError> {
        let spec_entry = &operation["responses"][exchange.status.to_string()];
        let description = spec_entry["description"].as_str().ok_or(SpecError::UndocumentedStatus)?;
        if exchange.media_type.is_empty() {
            let none = spec_entry.get("content").is_none();
            return if none { Ok(()) } else { Err(SpecError::MissingBody) };
        }
        let content =
            spec_entry["content"].get(exchange.media_type).ok_or(SpecError::UndocumentedMediaType)?;
        if exchange.status >= 400 {
            let kind = exchange.body["type"].as_str().unwrap_or_default().trim_start_matches(TYPE_PREFIX);
            if !description.contains(&format!("`{kind}`")) {
                return Err(SpecError::UndocumentedProblemType(description.to_owned(), kind.to_owned()));
            }
        }
        if !exchange.media_type.ends_with("/json") && !exchange.media_type.ends_with("+json") {
            return Ok(());
        }
        self.validate(&content["schema"], exchange.body)
            .map_err(|(at, fault)| SpecError::BodyMismatch(at, fault))
    }

    /// Validates `value` against `schema`. An error has a JSON pointer and a reason.
    pub fn validate(&self, schema: &Value, value: &Value) -> Result<(), (String, String)> {
        let explain = |error: ValidationError<'_>| (error.instance_path().to_string(), error.to_string());
        self.validator(schema).map_err(explain)?.validate(value).map_err(explain)
    }

    fn validator(&self, schema: &Value) -> Result<Arc<Validator>, ValidationError<'static>> {
        let mut validators = self.validators.lock();
        let key = schema.to_string();
        if let Some(validator) = validators.get(&key) {
            return Ok(Arc::clone(validator));
        }
        let validator = jsonschema::options()
            .with_draft(Draft::Draft202012)
            .should_validate_formats(true)
            .with_format("date-time", |text| Timestamp::parse_rfc3339(text).is_ok())
            .with_keyword(NO_FLOAT_KEYWORD, |_, _, _| Ok(Box::new(NoFloatKeyword)))
            .build(&self.strict_schema(schema, true))?;
        Ok(Arc::clone(validators.entry(key).or_insert(Arc::new(validator))))
    }

    /// Returns a stricter `schema`, with references inlined, that also rejects undocumented fields, unlisted
    /// values of an open enumeration, and `1.0` as an integer. `whole` is false for a part of an `allOf`, which
    /// must allow the other parts' fields.
    fn strict_schema(&self, schema: &Value, whole: bool) -> Value {
        let mut schema = self.schema(schema).clone();
        let Some(keywords) = schema.as_object_mut() else { return schema };

        for (keyword, value) in keywords.iter_mut() {
            let (subschemas, whole): (Vec<_>, _) = match (keyword.as_str(), value) {
                ("properties", Value::Object(properties)) => (properties.values_mut().collect(), true),
                ("items" | "additionalProperties", subschema) => (vec![subschema], true),
                ("prefixItems", Value::Array(items)) => (items.iter_mut().collect(), true),
                ("oneOf" | "anyOf", Value::Array(choices)) => (choices.iter_mut().collect(), whole),
                ("allOf", Value::Array(parts)) => (parts.iter_mut().collect(), false),
                _ => continue,
            };
            for subschema in subschemas {
                *subschema = self.strict_schema(subschema, whole);
            }
        }

        let has_fields = keywords.contains_key("properties") || keywords.contains_key("allOf");
        if whole && has_fields && !keywords.contains_key("additionalProperties") {
            keywords.insert("unevaluatedProperties".to_owned(), false.into());
        }

        if let Some(Value::Array(mut values)) = keywords.remove(OPEN_ENUM_KEYWORD) {
            // Allow null in the `enum`, so that only the schema's `type` decides whether null is valid.
            values.push(Value::Null);
            keywords.insert("enum".to_owned(), values.into());
        }

        let is_integer = |kind: &Value| {
            kind == "integer" || kind.as_array().is_some_and(|kinds| kinds.contains(&"integer".into()))
        };
        if keywords.get("type").is_some_and(is_integer) {
            keywords.insert(NO_FLOAT_KEYWORD.to_owned(), true.into());
        }

        schema
    }
}

const NO_FLOAT_KEYWORD: &str = "x-no-float";

/// A schema keyword that rejects floats, because typed clients fail to parse `1.0` as an integer.
struct NoFloatKeyword;

impl<'i> Keyword<'i> for NoFloatKeyword {
    fn validate(&self, value: &'i Value) -> Result<(), ValidationError<'i>> {
        if value.is_f64() { Err(ValidationError::custom(format!("{value} is a float"))) } else { Ok(()) }
    }

    fn is_valid(&self, value: &'i Value) -> bool {
        !value.is_f64()
    }
}

fn object_entries(object: &Value) -> impl Iterator<Item = (&str, &Value)> {
    object.as_object().into_iter().flatten().map(|(name, value)| (name.as_str(), value))
}

/// Whether `path` matches a route's path template.
fn matches_template(template: &str, path: &str) -> bool {
    let template = template.split('/');
    let path = path.split('/');
    template.clone().count() == path.clone().count()
        && template.zip(path).all(|(expected, part)| expected.starts_with('{') || expected == part)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn spec() -> ApiSpec {
        ApiSpec {
            validators: Arc::default(),
            document: json!({
                "paths": {"/v1/things/{thing}": {"get": {"responses": {
                    "200": {"description": "", "content": {"application/json": {"schema": {"$ref": "#/s/Thing"}}}},
                    "304": {"description": "Not modified"},
                    "404": {"description": "Problem `not-found`", "content": {"application/problem+json": {
                        "schema": {"type": "object", "properties": {"type": {"type": "string"}}},
                    }}},
                }}}},
                "s": {"Thing": {"type": "object", "required": ["at", "parts"], "properties": {
                    "at": {"type": ["string", "null"], "format": "date-time"},
                    "parts": {"type": "array", "items": {"oneOf": [{"type": "null"}, {"$ref": "#/s/Part"}]}},
                    "state": {"type": "string", "x-extensible-enum": ["on", "off"]},
                    "prices": {"type": "object", "additionalProperties": {"type": "integer"}},
                    "flat": {"allOf": [
                        {"type": "object", "properties": {"a": {"type": "string", "format": "uuid"}}},
                        {"type": "object", "properties": {"b": {"type": "boolean"}}},
                    ]},
                }}, "Part": {"type": "string", "enum": ["a", "b"]}},
            }),
        }
    }

    fn check_get_response(status: u16, media_type: &str, body: &Value) -> Result<(), String> {
        spec().check(&AnsweredRequest { method: "GET", path: "/v1/things/7", status, media_type, body })
    }

    #[test]
    fn a_response_that_matches_the_document_passes() {
        let body = json!({"at": "2026-03-01T11:00:00Z", "parts": ["a", null], "prices": {"x": 3},
            "flat": {"a": uuid::Uuid::nil(), "b": true}});
        assert_eq!(check_get_response(200, "application/json", &body), Ok(()));
        assert_eq!(check_get_response(304, "", &Value::Null), Ok(()));
        let problem = json!({"type": "urn:usher:problem:not-found"});
        assert_eq!(check_get_response(404, "application/problem+json", &problem), Ok(()));
    }

    #[test]
    fn an_undocumented_response_is_reported_with_the_location_of_the_mismatch() {
        for (body, place, culprit) in [
            (json!({"at": null}), "body:", "parts"),
            (json!({"at": null, "parts": [], "more": 1}), "body:", "more"),
            (json!({"at": "yesterday", "parts": []}), "body/at:", "date-time"),
            (json!({"at": null, "parts": ["c"]}), "body/parts/0:", "\"c\""),
            (json!({"at": null, "parts": [], "prices": {"x": "3"}}), "body/prices/x:", "integer"),
            (json!({"at": null, "parts": [], "prices": {"x": 3.0}}), "body/prices/x:", "float"),
            (json!({"at": null, "parts": [], "flat": {"more": 1}}), "body/flat:", "more"),
            (json!({"at": null, "parts": [], "flat": {"a": "7"}}), "body/flat/a:", "uuid"),
            (json!({"at": null, "parts": [], "state": "dim"}), "body/state:", "dim"),
            (json!([]), "body:", "object"),
        ] {
            let error = check_get_response(200, "application/json", &body).unwrap_err();
            let (reason, _) = error.split_once(": Answered").unwrap();
            assert!(reason.starts_with(place) && reason.contains(culprit), "{error}");
        }
        assert!(
            check_get_response(200, "", &Value::Null)
                .unwrap_err()
                .starts_with("the announced body is missing")
        );
        assert!(
            check_get_response(200, "text/plain", &Value::Null).unwrap_err().starts_with("the media type")
        );
        assert!(check_get_response(418, "", &Value::Null).unwrap_err().starts_with("the status"));
        let problem = json!({"type": "urn:usher:problem:gone"});
        assert!(
            check_get_response(404, "application/problem+json", &problem)
                .unwrap_err()
                .contains("is no `gone`")
        );
        let problem = json!({"type": "urn:usher:problem:not-found", "more": 1});
        assert!(
            check_get_response(404, "application/problem+json", &problem).unwrap_err().starts_with("body:")
        );
    }
}
