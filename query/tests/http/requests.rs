//! Requests as a client makes them, and what comes back.

use axum::body::Body;
use axum::http::{HeaderMap, Request, header};
use bytes::Bytes;
use serde_json::Value;
use usher_events::ids::Ticket;
use usher_http::auth::decode_secret;

pub(crate) const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
pub(crate) const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";
pub(crate) const DOOR_KEY: &str = "a-key-for-a-door-of-at-least-32-characters";
/// Manages openings whose ids begin with `play-` only.
pub(crate) const PLAYS_OPERATOR_KEY: &str = "an-operator-key-that-is-for-plays-only";
/// Gives commands, and reads nothing that is not public.
pub(crate) const WRITE_ONLY_KEY: &str = "an-operator-key-that-only-gives-commands";

/// The secret that is made of `letter`, and its ticket.
pub(crate) fn visitor(letter: char) -> (String, Ticket) {
    let text = format!("{}A", letter.to_string().repeat(42));
    let ticket = Ticket::from_secret(&decode_secret(&text).unwrap());
    (text, ticket)
}

/// A request to be sent.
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
        self.header(header::AUTHORIZATION.as_str(), &format!("Bearer {credential}"))
    }

    pub(crate) fn header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.append(name, value.parse().unwrap());
        self
    }

    pub(crate) fn request(&self) -> Request<Body> {
        let mut request = Request::new(Body::empty());
        *request.uri_mut() = self.path.parse().unwrap();
        *request.headers_mut() = self.headers.clone();
        request
    }
}

/// What came back.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct TestResponse {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) bytes: Bytes,
    /// Null when it is not JSON.
    pub(crate) body: Value,
}

impl TestResponse {
    /// The body, if the status is this one.
    #[track_caller]
    pub(crate) fn expect(self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.body);
        self.body
    }

    /// The problem document, if it is of this kind.
    #[track_caller]
    pub(crate) fn problem(self, status: u16, kind: &str) -> Value {
        let body = self.expect(status);
        assert_eq!(body["type"], format!("urn:usher:problem:{kind}"), "{body}");
        body
    }

    #[track_caller]
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }
}
