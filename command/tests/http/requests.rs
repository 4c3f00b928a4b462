//! Test requests and responses.

use axum::body::Body;
use axum::http::{HeaderMap, Method, Request, header};
use serde_json::Value;
use usher_events::ids::Ticket;
use usher_http::auth::decode_secret;
use uuid::Uuid;

pub(crate) const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
pub(crate) const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";
/// An operator key that manages only openings whose ids begin with `play-`.
pub(crate) const RESTRICTED_OPERATOR_KEY: &str = "an-operator-key-that-is-for-plays-only";

/// A test visitor's secret and queue ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Visitor {
    pub(crate) secret: String,
    pub(crate) ticket: String,
}

/// Returns the visitor whose secret is `letter` repeated.
pub(crate) fn visitor(letter: char) -> Visitor {
    let text = format!("{}A", letter.to_string().repeat(42));
    let ticket = Ticket::from_secret(&decode_secret(&text).unwrap()).to_string();
    Visitor { secret: text, ticket }
}

/// Returns a deterministic client-generated id for the number `n`.
pub(crate) fn test_id(n: u128) -> Uuid {
    Uuid::from_u128(0x0190_163d_8694_7000_8000_0000_0000_0000 + n)
}

/// An HTTP request for a test to send.
#[derive(Debug, Clone)]
pub(crate) struct TestRequest {
    pub(crate) method: Method,
    pub(crate) path: String,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Vec<u8>,
}

fn new_request(method: Method, path: impl Into<String>) -> TestRequest {
    TestRequest { method, path: path.into(), headers: HeaderMap::new(), body: Vec::new() }
}

pub(crate) fn put(path: impl Into<String>) -> TestRequest {
    new_request(Method::PUT, path)
}

pub(crate) fn post(path: impl Into<String>) -> TestRequest {
    new_request(Method::POST, path)
}

pub(crate) fn patch(path: impl Into<String>) -> TestRequest {
    new_request(Method::PATCH, path)
}

pub(crate) fn delete(path: impl Into<String>) -> TestRequest {
    new_request(Method::DELETE, path)
}

impl TestRequest {
    pub(crate) fn bearer(self, credential: &str) -> Self {
        self.header(header::AUTHORIZATION.as_str(), &format!("Bearer {credential}"))
    }

    pub(crate) fn header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.insert(name, value.parse().unwrap());
        self
    }

    pub(crate) fn idempotency_key(self, n: u128) -> Self {
        self.header("idempotency-key", &test_id(n).to_string())
    }

    pub(crate) fn json(self, body: &Value) -> Self {
        self.raw_json(&body.to_string())
    }

    pub(crate) fn raw_json(mut self, body: &str) -> Self {
        self.body = body.as_bytes().to_vec();
        self.header("content-type", "application/json")
    }

    pub(crate) fn to_http_request(&self) -> Request<Body> {
        let mut request = Request::new(Body::from(self.body.clone()));
        *request.method_mut() = self.method.clone();
        *request.uri_mut() = self.path.parse().unwrap();
        *request.headers_mut() = self.headers.clone();
        request
    }
}

/// An HTTP response with its JSON body parsed.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct TestResponse {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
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
}
