//! Test requests and responses.

use axum::body::Body;
use axum::http::{HeaderMap, Request, header};
use bytes::Bytes;
use serde_json::Value;
use usher_events::ids::Ticket;
use usher_http::auth::decode_secret;

pub(crate) const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
pub(crate) const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";
pub(crate) const DOOR_KEY: &str = "a-key-for-a-door-of-at-least-32-characters";
/// An operator key restricted to openings whose ids begin with `play-`.
pub(crate) const PLAYS_OPERATOR_KEY: &str = "an-operator-key-that-is-for-plays-only";
/// An operator key that can send commands, but can read only public data.
pub(crate) const WRITE_ONLY_KEY: &str = "an-operator-key-that-only-gives-commands";

/// Returns a visitor secret made of `letter`, and its ticket.
pub(crate) fn visitor_secret_and_ticket(letter: char) -> (String, Ticket) {
    let text = format!("{}A", letter.to_string().repeat(42));
    let ticket = Ticket::from_secret(&decode_secret(&text).unwrap());
    (text, ticket)
}

/// A GET request to send to the test server.
#[derive(Debug, Clone)]
pub(crate) struct TestRequest {
    pub(crate) path: String,
    headers: HeaderMap,
}

pub(crate) fn get(path: impl Into<String>) -> TestRequest {
    TestRequest { path: path.into(), headers: HeaderMap::new() }
}

impl TestRequest {
    pub(crate) fn with_bearer(self, credential: &str) -> Self {
        self.with_header(header::AUTHORIZATION.as_str(), &format!("Bearer {credential}"))
    }

    pub(crate) fn with_header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.append(name, value.parse().unwrap());
        self
    }

    pub(crate) fn to_http_request(&self) -> Request<Body> {
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = self.path.parse().unwrap();
        *request.headers_mut() = self.headers.clone();
        request
    }
}

/// A response from the test server.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct TestResponse {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) raw_body: Bytes,
    /// The parsed body, or null if it is not JSON.
    pub(crate) body: Value,
}

impl TestResponse {
    /// Asserts the status and returns the body.
    #[track_caller]
    pub(crate) fn expect_status(self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.body);
        self.body
    }

    /// Asserts the status and problem type, and returns the problem document.
    #[track_caller]
    pub(crate) fn expect_problem(self, status: u16, kind: &str) -> Value {
        let body = self.expect_status(status);
        assert_eq!(body["type"], format!("urn:usher:problem:{kind}"), "{body}");
        body
    }

    #[track_caller]
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }
}
