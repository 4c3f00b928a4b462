//! Tests which keys may list and redrive which webhooks.

use axum::body::Body;
use axum::http::{Request, StatusCode, header};
use serde_json::{Value, json};
use tower::ServiceExt;
use usher_http::auth::{KeyConfig, KeyKind, Scope};
use usher_projector::webhooks::{
    MessageOrder, OutboxContents, ReceiverConfig, UndeliveredMessage, generate_secret,
};

use super::*;

const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
const READ_ONLY_KEY: &str = "a-key-that-only-reads-32-characters-long";
const OTHER_OPENINGS_OPERATOR_KEY: &str = "an-operator-key-that-is-for-plays-only";
const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";

fn test_keys() -> Keys {
    let key = |name, kind, text: &str| Keys::config_from_plaintext(name, kind, &text.into()).unwrap();
    Keys::new(vec![
        key("desk", KeyKind::Operator, OPERATOR_KEY),
        KeyConfig { scopes: vec![Scope::Read], ..key("screen", KeyKind::Operator, READ_ONLY_KEY) },
        KeyConfig {
            prefixes: vec!["play-".to_owned()],
            ..key("theatre", KeyKind::Operator, OTHER_OPENINGS_OPERATOR_KEY)
        },
        key("till", KeyKind::Merchant, MERCHANT_KEY),
    ])
    .unwrap()
}

fn dead_letter(receiver: &str, opening: &str, offset: u64) -> UndeliveredMessage {
    let message = Message {
        order: MessageOrder { offset, part: 0 },
        id: format!("{opening}-{offset}-0"),
        kind: WebhookKind::BookingConfirmed,
        body: "{}".into(),
        since: Timestamp(0),
        attempts: 8,
        refusals: 8,
        fault: None,
    };
    UndeliveredMessage { receiver: receiver.into(), opening: opening.parse().unwrap(), message, dead: true }
}

/// Returns the routes of an outbox in `dir` that has `messages`. Its only receiver is `shop`.
fn routes_with(dir: &Path, messages: Vec<UndeliveredMessage>) -> Router {
    let shop = ReceiverConfig {
        name: "shop".into(),
        url: "http://127.0.0.1:1/".into(),
        secrets: vec![generate_secret()],
        prefixes: Vec::new(),
        types: Vec::new(),
        rehearsals: false,
    };
    let file = dir.join("webhooks.redb");
    EmbeddedOutbox::restore(&file, &OutboxContents { messages, ..OutboxContents::default() }).unwrap();

    let outbox = EmbeddedOutbox::open(&file, Arc::new(Receiver::from_configs(vec![shop]).unwrap())).unwrap();
    routes(Some(Arc::new(outbox)), None, None, test_keys()).split_for_parts().0
}

async fn send(routes: &Router, method: &str, path: &str, key: &str) -> (StatusCode, Value) {
    let mut request = Request::builder().method(method).uri(path);
    if !key.is_empty() {
        request = request.header(header::AUTHORIZATION, format!("Bearer {key}"));
    }

    let response = routes.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
    let status = response.status();
    let body = axum::body::to_bytes(response.into_body(), 10_000).await.unwrap();
    (status, serde_json::from_slice(&body).unwrap())
}

#[tokio::test]
async fn other_openings_with_dead_letters_are_listed_on_request_if_the_key_covers_them() {
    let dir = tempfile::tempdir().unwrap();
    let dead = [
        ("shop", "play-1"),
        ("shop", "play-2"),
        ("shop", "play-2"),
        ("shop", "concert"),
        ("removed", "play-3"),
    ];
    let dead = (0..).zip(dead).map(|(offset, (receiver, opening))| dead_letter(receiver, opening, offset));
    let routes = routes_with(dir.path(), dead.collect());
    let elsewhere = async |query: &str, key| {
        send(&routes, "GET", &format!("/v1/openings/play-1/webhooks{query}"), key).await.1["dead_elsewhere"]
            .take()
    };

    let play = json!({"opening": "play-2", "dead_count": 2});
    assert_eq!(
        elsewhere("?elsewhere=true", OPERATOR_KEY).await,
        json!([{"opening": "concert", "dead_count": 1}, play])
    );
    assert_eq!(elsewhere("?elsewhere=true", OTHER_OPENINGS_OPERATOR_KEY).await, json!([play]));
    assert_eq!(elsewhere("", OPERATOR_KEY).await, Value::Null);
}

#[tokio::test]
async fn listing_and_redriving_webhooks_require_the_right_key_for_the_opening() {
    let dir = tempfile::tempdir().unwrap();
    let routes = routes_with(dir.path(), Vec::new());
    let (list_path, redriven) =
        ("/v1/openings/concert/webhooks", "/v1/openings/concert/webhooks/shop/redrive");
    for (method, path, key, status, problem) in [
        ("GET", list_path, OPERATOR_KEY, 200, ""),
        ("GET", list_path, READ_ONLY_KEY, 200, ""),
        ("GET", list_path, "", 401, "unauthorized"),
        ("GET", list_path, "somebody-somebody-somebody-somebody", 401, "unauthorized"),
        ("GET", list_path, OTHER_OPENINGS_OPERATOR_KEY, 403, "forbidden"),
        ("GET", list_path, MERCHANT_KEY, 403, "forbidden"),
        ("GET", "/v1/openings/Concert/webhooks", OPERATOR_KEY, 400, "malformed"),
        ("POST", redriven, OPERATOR_KEY, 200, ""),
        ("POST", redriven, "", 401, "unauthorized"),
        ("POST", redriven, READ_ONLY_KEY, 403, "forbidden"),
        ("POST", redriven, OTHER_OPENINGS_OPERATOR_KEY, 403, "forbidden"),
        ("POST", redriven, MERCHANT_KEY, 403, "forbidden"),
        ("POST", redriven.replace("concert", "%00").as_str(), OPERATOR_KEY, 400, "malformed"),
        ("POST", redriven.replace("shop", "nobody").as_str(), OPERATOR_KEY, 404, "not-found"),
    ] {
        let (found, body) = send(&routes, method, path, key).await;
        assert_eq!(found, status, "{method} {path} {key}");
        let told = body["type"].as_str().unwrap_or_default();
        assert_eq!(told.trim_start_matches("urn:usher:problem:"), problem, "{method} {path} {key}");
    }
}
