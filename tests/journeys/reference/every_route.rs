//! Sends each route's example request for an opening that does not exist.

use reqwest::{Method, RequestBuilder};
use serde_json::Value;
use usher_testing::{OPERATOR_KEY, Process, Visitor, api_description, read_validated, send_validated};
use uuid::Uuid;

use super::items;
use crate::selling::embedded::environment;
use crate::support::machine;

const MERCHANT_KEY: &str = "merchant-key-merchant-key-merchant-key";
const OTHER_ORIGIN: &str = "https://elsewhere.example";
const ALLOWED_ORIGIN: &str = "https://cinema.example";

async fn start_serve(dir: &tempfile::TempDir) -> Process {
    let mut settings = environment(dir);
    settings.push(("USHER_HTTP__ALLOWED_ORIGINS".to_owned(), format!(r#"["{ALLOWED_ORIGIN}"]"#)));
    settings.push(("USHER_AUTH__MERCHANT_KEY".to_owned(), MERCHANT_KEY.to_owned()));
    let usher = Process::start(&["serve"], &settings);
    usher.ready().await;
    usher
}

/// Builds a request for a path template, with well-formed ids that name nothing.
fn request(usher: &Process, method: Method, template: &str, visitor: &Visitor) -> RequestBuilder {
    let id = Uuid::new_v4().to_string();
    let path = template.split('/').map(|part| match part {
        "{ticket}" => visitor.ticket.to_string(),
        "{refund}" => format!("{id}.0"),
        "{source}" => "9f31c2aa0b8e4c9f".to_owned(),
        part if part.starts_with('{') => id.clone(),
        part => part.to_owned(),
    });
    let url = usher.url() + &path.collect::<Vec<_>>().join("/");
    reqwest::Client::new().request(method, url).header("idempotency-key", Uuid::new_v4().to_string())
}

fn header<'a>(response: &'a reqwest::Response, name: &str) -> &'a str {
    response.headers().get(name).map_or("", |value| value.to_str().unwrap())
}

#[tokio::test]
async fn every_route_reports_an_unknown_opening_as_unknown() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (usher, visitor) = (start_serve(&dir).await, Visitor::new());
    let mut wrong = Vec::new();
    for (path, method, operation) in api_description().operations() {
        // Skip `schedule`, which creates the opening instead of reporting it as unknown.
        if !path.contains("{opening}") || operation["operationId"] == "schedule" {
            continue;
        }
        let method: Method = method.to_uppercase().parse().unwrap();
        let security = operation["security"].to_string();
        let is_for_staff = security.contains("operator");
        let key = if is_for_staff {
            OPERATOR_KEY
        } else if security.contains("merchant") && !security.contains("visitor") {
            MERCHANT_KEY
        } else {
            &visitor.secret
        };
        let mut request = request(&usher, method.clone(), path, &visitor).bearer_auth(key);
        if is_for_staff && method == Method::DELETE {
            request = request.query(&[("reason", "a test")]);
        }
        if let example @ Value::Object(_) =
            &operation["requestBody"]["content"]["application/json"]["example"]
        {
            request = request.json(example);
        }
        let problem = read_validated(&method, request.send().await.unwrap()).await;
        let names_opening = problem["type"] == "urn:usher:problem:unknown-opening"
            || problem["detail"].as_str().is_some_and(|detail| detail.contains("opening"));
        if problem["status"] != 404 || !names_opening {
            wrong.push(format!("{method} {path}: {problem}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[tokio::test]
async fn cors_allows_any_origin_only_on_public_routes_and_exposes_the_date_header() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (usher, visitor) = (start_serve(&dir).await, Visitor::new());
    for (path, method, operation) in api_description().operations() {
        let is_public = method == "get" && operation.get("security").is_none();
        let method = method.to_uppercase();
        let from = |origin, method| request(&usher, method, path, &visitor).header("origin", origin);
        let response = from(OTHER_ORIGIN, method.parse().unwrap()).send().await.unwrap();
        let preflight = from(OTHER_ORIGIN, Method::OPTIONS).header("access-control-request-method", &method);
        for response in [&response, &preflight.send().await.unwrap()] {
            let expected = if is_public { "*" } else { "" };
            assert_eq!(header(response, "access-control-allow-origin"), expected, "{method} {path}");
        }

        let readable = if is_public {
            response
        } else {
            from(ALLOWED_ORIGIN, method.parse().unwrap()).send().await.unwrap()
        };
        assert_ne!(header(&readable, "access-control-allow-origin"), "", "{method} {path}");
        let exposed = header(&readable, "access-control-expose-headers");
        assert!(exposed.split(',').any(|name| name == "date"), "{method} {path}: {exposed}");
    }
}

#[tokio::test]
async fn the_examples_schedule_an_opening_and_hold_and_book_its_seats() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = start_serve(&dir).await;
    for (method, template) in [
        ("put", "/v1/openings/{opening}"),
        ("put", "/v1/openings/{opening}/holds/{hold}"),
        ("put", "/v1/openings/{opening}/bookings/{booking}"),
    ] {
        let operation = &api_description().document()["paths"][template][method];
        let path = items(&operation["parameters"]).fold(template.to_owned(), |path, parameter| {
            let [name, example] =
                ["name", "example"].map(|field| parameter[field].as_str().unwrap_or_default());
            path.replace(&format!("{{{name}}}"), example)
        });
        let request = reqwest::Client::new()
            .request(method.to_uppercase().parse().unwrap(), usher.url() + &path)
            .header("idempotency-key", Uuid::new_v4().to_string())
            .json(&operation["requestBody"]["content"]["application/json"]["example"]);
        let (status, body) = send_validated(request.bearer_auth(OPERATOR_KEY)).await;
        assert!(status < 300, "{method} {path}: {body}");
    }
}
