//! Requests and responses for tests that call an axum router in their own process.

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, Method, Request, header};
use axum::response::Response;
use serde_json::Value;
use uuid::Uuid;

/// Returns a deterministic client-generated id for the number `n`.
pub fn test_id(n: u128) -> Uuid {
    Uuid::from_u128(0x0190_163d_8694_7000_8000_0000_0000_0000 + n)
}

/// An HTTP request for a test to send.
#[derive(Debug, Clone)]
pub struct TestRequest {
    pub method: Method,
    pub path: String,
    pub headers: HeaderMap,
    pub body: Vec<u8>,
}

fn new_request(method: Method, path: impl Into<String>) -> TestRequest {
    TestRequest { method, path: path.into(), headers: HeaderMap::new(), body: Vec::new() }
}

pub fn get(path: impl Into<String>) -> TestRequest {
    new_request(Method::GET, path)
}

pub fn put(path: impl Into<String>) -> TestRequest {
    new_request(Method::PUT, path)
}

pub fn post(path: impl Into<String>) -> TestRequest {
    new_request(Method::POST, path)
}

pub fn patch(path: impl Into<String>) -> TestRequest {
    new_request(Method::PATCH, path)
}

pub fn delete(path: impl Into<String>) -> TestRequest {
    new_request(Method::DELETE, path)
}

impl TestRequest {
    pub fn bearer(self, credential: &str) -> Self {
        self.header(header::AUTHORIZATION.as_str(), &format!("Bearer {credential}"))
    }

    pub fn header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.insert(name, value.parse().unwrap());
        self
    }

    /// Adds a header line, and keeps earlier ones of the same name.
    pub fn append_header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.append(name, value.parse().unwrap());
        self
    }

    pub fn idempotency_key(self, n: u128) -> Self {
        self.header("idempotency-key", &test_id(n).to_string())
    }

    pub fn json(self, body: &Value) -> Self {
        self.raw_json(&body.to_string())
    }

    pub fn raw_json(mut self, body: &str) -> Self {
        self.body = body.as_bytes().to_vec();
        self.header("content-type", "application/json")
    }

    pub fn to_http_request(&self) -> Request<Body> {
        let mut request = Request::new(Body::from(self.body.clone()));
        *request.method_mut() = self.method.clone();
        *request.uri_mut() = self.path.parse().unwrap();
        *request.headers_mut() = self.headers.clone();
        request
    }
}

/// An HTTP response with its JSON body parsed.
#[derive(Debug, Clone, PartialEq)]
pub struct TestResponse {
    pub status: u16,
    pub headers: HeaderMap,
    pub raw_body: Bytes,
    /// The parsed body, or null if it is not JSON.
    pub body: Value,
}

impl TestResponse {
    pub async fn read(response: Response) -> Self {
        let (head, body) = response.into_parts();
        let raw_body = axum::body::to_bytes(body, usize::MAX).await.unwrap();
        let body = serde_json::from_slice(&raw_body).unwrap_or(Value::Null);
        Self { status: head.status.as_u16(), headers: head.headers, raw_body, body }
    }

    /// Returns a header's value, or an empty string if the header is absent.
    #[track_caller]
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }

    /// Asserts the status and returns the body.
    #[track_caller]
    pub fn expect_status(self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.body);
        self.body
    }

    /// Asserts the status and problem type, and returns the problem document.
    #[track_caller]
    pub fn expect_problem(self, status: u16, kind: &str) -> Value {
        let body = self.expect_status(status);
        assert_eq!(body["type"], format!("urn:usher:problem:{kind}"), "{body}");
        body
    }
}
