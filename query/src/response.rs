//! How answers are sent: as JSON, for caches or for one caller only.

use std::sync::OnceLock;

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use bytes::Bytes;
use serde::Serialize;
use usher_http::compressed::GzipCache;
use usher_http::etag;
use usher_http::problem::Problem;

/// What everyone may keep for a second. A content network that shows it some
/// seconds longer while it asks again lets nobody wait.
pub(crate) const SHORT_CACHE_CONTROL: HeaderValue =
    HeaderValue::from_static("public, max-age=1, stale-while-revalidate=4");

/// A document ready to send: the same bytes for everyone.
#[derive(Debug)]
pub(crate) struct PreparedResponse {
    /// None: there is no such thing.
    pub(crate) body: Option<Bytes>,
    pub(crate) etag: HeaderValue,
    compressed: GzipCache,
}

impl PreparedResponse {
    /// There is no such thing.
    pub(crate) fn missing() -> Self {
        Self { body: None, etag: HeaderValue::from_static("\"\""), compressed: GzipCache::default() }
    }

    /// A document with the weak tag of `content`: what is new in the rest of
    /// it is worth no second answer.
    pub(crate) fn with_weak_etag(
        document: &impl Serialize,
        content: &impl Serialize,
    ) -> Result<Self, Problem> {
        let (body, etag) = (Some(to_json_bytes(document)?), etag::weak(&to_json_bytes(content)?));
        Ok(Self { body, etag, compressed: GzipCache::default() })
    }

    /// The answer, if there is such a thing; 304 when the caller has it.
    pub(crate) fn to_response(&self, headers: &HeaderMap) -> Option<Response> {
        let body = self.body.as_ref()?;
        let is_not_modified = etag::matches(headers, &self.etag);
        let mut response = Response::new(Body::empty());
        if !is_not_modified {
            let body = self.compressed.negotiate(headers, body, response.headers_mut());
            *response.body_mut() = Body::from(body);
        }
        let response_headers = response.headers_mut();
        response_headers.insert(header::CACHE_CONTROL, SHORT_CACHE_CONTROL);
        response_headers.insert(header::ETAG, self.etag.clone());
        if is_not_modified {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
        } else {
            response_headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
        }
        Some(response)
    }
}

/// What `once` holds; if nothing yet, what `make` makes. Two who come at once
/// may both make it.
pub(crate) fn get_or_try_init<T>(
    cell: &OnceLock<T>,
    make: impl FnOnce() -> Result<T, Problem>,
) -> Result<&T, Problem> {
    if let Some(value) = cell.get() {
        return Ok(value);
    }
    let value = make()?;
    Ok(cell.get_or_init(|| value))
}

fn to_json_bytes(document: &impl Serialize) -> Result<Bytes, Problem> {
    let mut body = Vec::with_capacity(512);
    serde_json::to_writer(&mut body, document).map_err(Problem::internal)?;
    Ok(body.into())
}

/// A JSON answer for its caller only.
pub(crate) fn private_json(document: &impl Serialize) -> Result<Response, Problem> {
    let mut response = Response::new(Body::from(to_json_bytes(document)?));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}
