//! Tests of the OpenAPI document, and a check that responses conform to it.

use std::collections::BTreeSet;

use usher_http::openapi::check::{AnsweredRequest, ApiSpec};

use crate::http::instance::Instance;
use crate::http::requests::{TestRequest, TestResponse};

/// Panics unless the response matches the route's OpenAPI description.
#[track_caller]
pub(crate) fn assert_matches_spec(spec: &ApiSpec, call: &TestRequest, actual: &TestResponse) {
    let answered = AnsweredRequest {
        method: call.method.as_str(),
        path: &call.path,
        status: actual.status,
        media_type: if actual.status < 400 { "application/json" } else { "application/problem+json" },
        body: &actual.body,
    };
    spec.check(&answered).unwrap_or_else(|fault| panic!("{fault}"));
}

#[tokio::test]
async fn the_openapi_document_lists_exactly_the_expected_routes() {
    let instance = Instance::new().await;
    let routes = instance.api_spec.operations();
    let routes: BTreeSet<(&str, &str)> = routes.iter().map(|(path, method, _)| (*path, *method)).collect();
    let expected = BTreeSet::from([
        ("/.well-known/jwks.json", "get"),
        ("/.well-known/usher-receipts.json", "get"),
        ("/v1/heartbeats", "post"),
        ("/v1/openings/{opening}", "put"),
        ("/v1/openings/{opening}", "patch"),
        ("/v1/openings/{opening}/policy", "patch"),
        ("/v1/openings/{opening}/plans/{plan}", "put"),
        ("/v1/openings/{opening}/halls", "patch"),
        ("/v1/openings/{opening}/showings", "patch"),
        ("/v1/openings/{opening}/showings/{showing}", "put"),
        ("/v1/openings/{opening}/showings/{showing}", "patch"),
        ("/v1/openings/{opening}/showings/{showing}/seats", "patch"),
        ("/v1/openings/{opening}/codes", "post"),
        ("/v1/openings/{opening}/member-tickets", "post"),
        ("/v1/openings/{opening}/tickets/{ticket}/details", "post"),
        ("/v1/openings/{opening}/bookings/{booking}/visitor-cancellation", "post"),
        ("/v1/openings/{opening}/pause", "post"),
        ("/v1/openings/{opening}/resume", "post"),
        ("/v1/openings/{opening}/drain", "post"),
        ("/v1/openings/{opening}/close", "post"),
        ("/v1/openings/{opening}/message", "put"),
        ("/v1/openings/{opening}/gate/bypass", "put"),
        ("/v1/openings/{opening}/gate/bypass", "delete"),
        ("/v1/openings/{opening}/beacon", "put"),
        ("/v1/openings/{opening}/admissions/{admission}", "put"),
        ("/v1/openings/{opening}/tickets/{ticket}", "put"),
        ("/v1/openings/{opening}/tickets/{ticket}", "delete"),
        ("/v1/openings/{opening}/tickets/{ticket}/presence", "post"),
        ("/v1/openings/{opening}/tickets/{ticket}/receipt", "post"),
        ("/v1/openings/{opening}/tickets/{ticket}/showings", "post"),
        ("/v1/openings/{opening}/tickets/{ticket}/waitlist", "put"),
        ("/v1/openings/{opening}/tickets/{ticket}/admission", "delete"),
        ("/v1/openings/{opening}/tickets/{ticket}/venue-wait", "delete"),
        ("/v1/openings/{opening}/source-reports", "post"),
        ("/v1/openings/{opening}/sources/{source}", "put"),
        ("/v1/openings/{opening}/sources/{source}/tickets", "delete"),
        ("/v1/openings/{opening}/tickets/{ticket}/entry", "put"),
        ("/v1/openings/{opening}/tickets/{ticket}/entry", "delete"),
        ("/v1/openings/{opening}/holds/{hold}", "put"),
        ("/v1/openings/{opening}/holds/{hold}", "patch"),
        ("/v1/openings/{opening}/holds/{hold}", "delete"),
        ("/v1/openings/{opening}/holds/{hold}/extensions/{extension}", "put"),
        ("/v1/openings/{opening}/holds/{hold}/payments/{payment}", "put"),
        ("/v1/openings/{opening}/holds/{hold}/payments/{payment}", "delete"),
        ("/v1/openings/{opening}/bookings/{booking}", "put"),
        ("/v1/openings/{opening}/bookings/{booking}", "delete"),
        ("/v1/openings/{opening}/bookings/{booking}/seats/{seat}", "delete"),
        ("/v1/openings/{opening}/bookings/{booking}/code", "post"),
        ("/v1/openings/{opening}/bookings/{booking}", "patch"),
        ("/v1/openings/{opening}/bookings/{booking}/code", "delete"),
        ("/v1/openings/{opening}/bookings/{booking}/payment", "put"),
        ("/v1/openings/{opening}/bookings/{booking}/exchanges/{new_booking}", "put"),
        ("/v1/openings/{opening}/bookings/{booking}/exchanges/{new_booking}", "delete"),
        ("/v1/openings/{opening}/check-ins/{check_in}", "put"),
        ("/v1/openings/{opening}/check-ins/{check_in}", "delete"),
        ("/v1/openings/{opening}/refunds/{refund}/payment", "put"),
        ("/v1/openings/{opening}/refunds/{refund}/payment", "delete"),
    ]);
    assert_eq!(routes, expected);
}

#[tokio::test]
async fn every_route_documents_its_success_and_problem_schemas() {
    let instance = Instance::new().await;
    for (path, method, spec_entry) in instance.api_spec.operations() {
        for (status, response) in spec_entry["responses"].as_object().unwrap() {
            let what = format!("{method} {path} {status}: {response}");
            if status.starts_with('2') {
                let schema = &response["content"]["application/json"]["schema"];
                assert!(instance.api_spec.schema(schema)["properties"].is_object(), "{what}");
            } else {
                let schema = &response["content"]["application/problem+json"]["schema"];
                assert_eq!(schema["$ref"], "#/components/schemas/Problem", "{what}");
            }
        }
    }
    assert!(instance.api_spec.document()["components"]["schemas"]["Problem"].is_object());
}

#[tokio::test]
async fn every_request_and_response_schema_has_an_example() {
    let instance = Instance::new().await;
    let schemas = instance.api_spec.document()["components"]["schemas"].as_object().unwrap();
    for (name, schema) in schemas {
        if name == "Problem" || schema.get("example").is_some() || schema.get("enum").is_some() {
            continue;
        }
        for (field, spec_entry) in schema["properties"].as_object().unwrap() {
            let has_example = spec_entry.get("example").is_some()
                || instance.api_spec.schema(spec_entry).get("enum").is_some()
                || spec_entry["format"] == "uuid"
                || spec_entry["type"] == "boolean";
            let required =
                schema["required"].as_array().is_some_and(|all| all.contains(&field.as_str().into()));
            assert!(has_example || !required, "{name}.{field}: {spec_entry}");
        }
    }
}

/// Generated clients need both rules: they set the token of only one security scheme, and they send an unset
/// collection as empty unless it is nullable.
#[tokio::test]
async fn there_is_one_security_scheme_and_optional_patch_collections_are_nullable() {
    let instance = Instance::new().await;
    let schemes = instance.api_spec.document()["components"]["securitySchemes"].as_object().unwrap();
    assert_eq!(schemes.keys().collect::<Vec<_>>(), ["bearer"]);
    for (path, _, spec_entry) in
        instance.api_spec.operations().into_iter().filter(|(_, method, _)| *method == "patch")
    {
        let body =
            instance.api_spec.schema(&spec_entry["requestBody"]["content"]["application/json"]["schema"]);
        for (name, field) in body["properties"].as_object().into_iter().flatten() {
            let required = body["required"].as_array().is_some_and(|all| all.contains(&name.as_str().into()));
            assert!(required || (field["type"] != "object" && field["type"] != "array"), "{path}: {name}");
        }
    }
}
