//! What `/openapi.json` promises to its readers and to client generators.

use serde_json::{Value, json};
use usher_http::openapi::OPEN_ENUM_KEYWORD;
use usher_http::problem::ProblemType;
use usher_testing::api_description;

use super::{entries, items};

/// Lists `value` and everything in it, each with its JSON pointer.
fn descendants(pointer: String, value: &Value) -> Vec<(String, &Value)> {
    let members = entries(value).map(|(name, member)| (name.clone(), member));
    let elements = items(value).enumerate().map(|(index, element)| (index.to_string(), element));
    let mut all: Vec<_> = members
        .chain(elements)
        .flat_map(|(step, child)| descendants(format!("{pointer}/{step}"), child))
        .collect();
    all.push((pointer, value));
    all
}

fn everything() -> Vec<(String, &'static Value)> {
    descendants(String::new(), api_description().document())
}

#[test]
fn every_reference_resolves() {
    for (pointer, value) in everything() {
        assert!(
            value.get("$ref").is_none() || api_description().schema(value).is_object(),
            "{pointer}: {value}"
        );
    }
}

#[test]
fn all_of_combines_only_objects_because_some_generators_drop_other_combinations() {
    for (pointer, value) in everything() {
        for part in items(&value["allOf"]).map(|part| api_description().schema(part)) {
            assert!(part["type"] == "object" || part["allOf"].is_array(), "{pointer}: {part}");
        }
    }
}

#[test]
fn the_scheduling_request_lists_every_rule_of_the_policy_as_optional() {
    let schemas = &api_description().document()["components"]["schemas"];
    let settings = api_description().schema(&schemas["ScheduleBody"]["properties"]["policy"]);
    let rules =
        |schema: &Value| entries(&schema["properties"]).map(|(name, _)| name.clone()).collect::<Vec<_>>();
    assert_eq!(rules(settings), rules(&schemas["RulesDocument"]));
    assert_eq!(settings["required"], Value::Null);
}

#[test]
fn every_json_request_response_and_webhook_has_an_example_that_fits_its_schema() {
    let is_body = |pointer: &str| {
        pointer.ends_with("/content/application/json") || pointer.ends_with("/application/cloudevents+json")
    };
    let bodies: Vec<_> = everything().into_iter().filter(|(pointer, _)| is_body(pointer)).collect();
    assert!(bodies.len() > 100);
    let misfits: Vec<_> = bodies
        .iter()
        .filter_map(|(pointer, body)| {
            Some((pointer, api_description().validate(&body["schema"], &body["example"]).err()?))
        })
        .collect();
    assert!(misfits.is_empty(), "{misfits:#?}");
}

#[test]
fn every_problem_type_has_an_example_that_fits_the_problem_schema() {
    let spec = api_description();
    for problem in ProblemType::ALL {
        let example = &spec.document()["components"]["examples"][problem.name()]["value"];
        assert_eq!(
            spec.validate(&json!({"$ref": "#/components/schemas/Problem"}), example),
            Ok(()),
            "{example}"
        );
    }
}

#[test]
fn every_error_response_names_a_problem_type_with_its_status() {
    for (path, method, operation) in api_description().operations() {
        for (status, response) in
            entries(&operation["responses"]).filter(|(status, _)| status.as_str() >= "400")
        {
            let examples = &response["content"]["application/problem+json"]["examples"];
            assert!(examples.is_object(), "{method} {path} {status}: {}", response["description"]);
        }
    }
}

#[test]
fn every_operation_is_listed_under_an_audience_on_the_docs_page() {
    for (path, method, operation) in api_description().operations() {
        assert!(items(&operation["x-readers"]).next().is_some(), "{method} {path}");
    }
}

#[test]
fn no_named_schema_is_a_closed_enum() {
    let closed = everything().into_iter().filter(|(pointer, schema)| {
        pointer.strip_prefix("/components/schemas/").is_some_and(|name| !name.contains('/'))
            && schema.get("enum").is_some()
    });
    assert_eq!(Vec::from_iter(closed.map(|(pointer, _)| pointer)), [""; 0]);
}

#[test]
fn every_state_field_is_an_open_enum() {
    for (pointer, field) in
        everything().into_iter().filter(|(pointer, _)| pointer.ends_with("/properties/state"))
    {
        assert!(field[OPEN_ENUM_KEYWORD].is_array() && field.get("enum").is_none(), "{pointer}: {field}");
    }
}
