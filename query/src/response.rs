//! Builds JSON responses, either publicly cacheable or private to one caller.

use std::sync::OnceLock;

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use bytes::Bytes;
use serde::Serialize;
use usher_http::compressed::GzipCache;
use usher_http::etag;
use usher_http::problem::Problem;

/// Lets any cache store a response for a second. A CDN may serve it a few seconds longer while it
/// revalidates, so that no client waits.
pub(crate) const SHORT_CACHE_CONTROL: HeaderValue =
    HeaderValue::from_static("public, max-age=1, stale-while-revalidate=4");

/// A serialised document that is sent to all callers unchanged.
#[derive(Debug)]
pub(crate) struct PreparedResponse {
    /// The serialised JSON; `None` if the resource does not exist.
    pub(crate) body: Option<Bytes>,
    pub(crate) etag: HeaderValue,
    gzip_cache: GzipCache,
}

impl PreparedResponse {
    /// Represents a resource that does not exist.
    pub(crate) fn missing() -> Self {
        Self { body: None, etag: HeaderValue::from_static("\"\""), gzip_cache: GzipCache::default() }
    }

    /// Serialises `document` with a weak ETag that depends only on `content`, so that a change elsewhere in
    /// the document still gives 304.
    pub(crate) fn with_weak_etag(
        document: &impl Serialize,
        content: &impl Serialize,
    ) -> Result<Self, Problem> {
        let body = Some(to_json_bytes(document)?);
        let etag = etag::weak(&to_json_bytes(content)?);
        Ok(Self { body, etag, gzip_cache: GzipCache::default() })
    }

    /// Builds the response, or 304 if the caller's ETag matches. Returns `None` if the resource does not
    /// exist.
    pub(crate) fn to_response(&self, headers: &HeaderMap) -> Option<Response> {
        let body = self.body.as_ref()?;
        let is_not_modified = etag::matches(headers, &self.etag);
        let mut response = Response::new(Body::empty());
        if is_not_modified {
            // A cache replaces its stored `Vary` with that of a 304. Negotiating without `Accept-Encoding` sets only that.
            self.gzip_cache.negotiate(&HeaderMap::new(), body, response.headers_mut());
        } else {
            let body = self.gzip_cache.negotiate(headers, body, response.headers_mut());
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

/// Returns the cell's value, initialising it with `make` if it is empty. Concurrent callers may both run
/// `make`.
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

/// Builds a JSON response that must not be cached.
pub(crate) fn private_json(document: &impl Serialize) -> Result<Response, Problem> {
    let mut response = Response::new(Body::from(to_json_bytes(document)?));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}
