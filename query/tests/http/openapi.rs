//! Tests the OpenAPI document itself. The other tests validate each response against it.

use std::collections::BTreeSet;

use crate::test_app::TestApp;

#[tokio::test]
async fn openapi_lists_exactly_the_expected_get_routes() {
    let world = TestApp::new();
    let routes = world.spec.operations();
    assert!(routes.iter().all(|(_, method, _)| *method == "get"), "the query API must have only GET routes");
    let routes: BTreeSet<&str> = routes.iter().map(|(path, _, _)| *path).collect();
    let expected = BTreeSet::from([
        "/v1/openings",
        "/v1/openings/{opening}",
        "/v1/openings/{opening}/tickets/{ticket}",
        "/v1/openings/{opening}/tickets/{ticket}/history",
        "/v1/openings/{opening}/tickets/{ticket}/proof",
        "/v1/openings/{opening}/draw",
        "/v1/openings/{opening}/draw/cohort",
        "/v1/openings/{opening}/showings",
        "/v1/openings/{opening}/showings/{showing}",
        "/v1/openings/{opening}/showings/{showing}/seats",
        "/v1/openings/{opening}/venues",
        "/v1/openings/{opening}/plans/{plan}",
        "/v1/openings/{opening}/holds/{hold}",
        "/v1/openings/{opening}/bookings",
        "/v1/openings/{opening}/bookings/{booking}",
        "/v1/openings/{opening}/updates",
        "/v1/openings/{opening}/acts",
        "/v1/openings/{opening}/views",
        "/v1/openings/{opening}/flow",
        "/v1/openings/{opening}/halls",
        "/v1/openings/{opening}/policy",
        "/v1/openings/{opening}/holds",
        "/v1/openings/{opening}/refunds",
        "/v1/openings/{opening}/refunds/{refund}",
        "/v1/openings/{opening}/visitors",
        "/v1/openings/{opening}/sales",
        "/v1/openings/{opening}/sales/venues",
        "/v1/openings/{opening}/report",
        "/v1/openings/{opening}/showings/{showing}/seats/{seat}",
        "/v1/console",
        "/v1/till",
        "/v1/venues",
        "/v1/onsales",
        "/v1/films",
        "/v1/timetable",
        "/v1/showings",
        "/v1/overlaps",
        "/v1/search",
    ]);
    assert_eq!(routes, expected);
}

#[tokio::test]
async fn every_route_documents_its_response_and_problem_schemas() {
    let world = TestApp::new();
    for (path, _, operation) in world.spec.operations() {
        for (status, response) in operation["responses"].as_object().unwrap() {
            let what = format!("{path} {status}: {response}");
            if status == "200" {
                let content = response["content"].as_object().unwrap();
                let has_type = |schema| {
                    let schema = world.spec.schema(schema);
                    schema["type"].is_string() || schema["allOf"].is_array()
                };
                assert!(content.values().all(|content| has_type(&content["schema"])), "{what}");
            } else if status.starts_with(['4', '5']) {
                let schema = &response["content"]["application/problem+json"]["schema"];
                assert_eq!(schema["$ref"], "#/components/schemas/Problem", "{what}");
            }
        }
        assert!(
            operation["responses"]["400"].is_object() && operation["responses"]["503"].is_object(),
            "{path}"
        );
    }
}

#[tokio::test]
async fn every_required_response_field_has_an_example() {
    let world = TestApp::new();
    let schemas = world.spec.document()["components"]["schemas"].as_object().unwrap();
    // A schema composed with `allOf` has its own fields in one of its parts.
    let parts = schemas.iter().flat_map(|(name, schema)| {
        let parts = schema["allOf"].as_array().map_or(std::slice::from_ref(schema), Vec::as_slice);
        parts.iter().filter(|part| part.get("$ref").is_none()).map(move |part| (name, part))
    });
    for (name, schema) in parts {
        let is_file = schema["format"] == "binary";
        if name == "Problem" || is_file || schema.get("example").is_some() || schema.get("enum").is_some() {
            continue;
        }
        let required = schema["required"].as_array().cloned().unwrap_or_default();
        for (field, property) in schema["properties"].as_object().unwrap() {
            let is_reference = property.to_string().contains("$ref");
            let has_example = property.get("example").is_some()
                || property["format"] == "uuid"
                || property["type"] == "boolean";
            let optional = !required.contains(&field.as_str().into());
            assert!(has_example || is_reference || optional, "{name}.{field}: {property}");
        }
    }
}
