//! Lets any origin read public data.
//!
//! The headers are the same for all origins, so a shared cache cannot serve a response that was meant for
//! another site.

use std::collections::HashSet;
use std::future::{Ready, ready};
use std::sync::Arc;
use std::task::{Context, Poll};

use axum::extract::{MatchedPath, Request};
use axum::http::{HeaderMap, HeaderValue, Method, header};
use axum::response::Response;
use futures::TryFutureExt;
use futures::future::{Either, MapOk};
use tower::{Layer, Service};

use super::{ALLOWED_HEADERS, EXPOSED_HEADERS, PREFLIGHT_MAX_AGE};

/// A layer that wraps a route in [`PublicCors`]. Its field holds the path templates of the public `GET` routes.
#[derive(Debug, Clone, Default)]
pub(crate) struct PublicCorsLayer(pub(super) Arc<HashSet<String>>);

impl<S> Layer<S> for PublicCorsLayer {
    type Service = PublicCors<S>;

    fn layer(&self, inner: S) -> PublicCors<S> {
        PublicCors { inner, routes: Arc::clone(&self.0) }
    }
}

/// Allows any origin to read every response of a public route, and any publicly cacheable response.
#[derive(Clone)]
pub(crate) struct PublicCors<S> {
    inner: S,
    routes: Arc<HashSet<String>>,
}

type AddHeaders = fn(Response) -> Response;

impl<S: Service<Request, Response = Response>> Service<Request> for PublicCors<S> {
    type Response = Response;
    type Error = S::Error;
    type Future = Either<Ready<Result<Response, S::Error>>, MapOk<S::Future, AddHeaders>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let is_preflight = request.method() == Method::OPTIONS;
        let method = match request.headers().get(header::ACCESS_CONTROL_REQUEST_METHOD) {
            Some(announced) if is_preflight => announced.as_bytes(),
            _ => request.method().as_str().as_bytes(),
        };
        let route = request.extensions().get::<MatchedPath>();
        let is_public = matches!(method, b"GET" | b"HEAD")
            && route.is_some_and(|route| self.routes.contains(route.as_str()));
        if is_public && is_preflight {
            return Either::Left(ready(Ok(preflight_response())));
        }
        let add_headers: AddHeaders = if is_public { allow_any_origin } else { allow_if_cacheable };
        Either::Right(self.inner.call(request).map_ok(add_headers))
    }
}

/// Lets any origin read `response`.
pub(crate) fn allow_any_origin(mut response: Response) -> Response {
    let headers = response.headers_mut();
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    headers.insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static(EXPOSED_HEADERS));
    merge_vary(headers);
    response
}

/// Joins several `Vary` headers into one. The CORS layer appends its own, and nginx before 1.23 reads only the last,
/// so its cache would send one client's encoding to all.
fn merge_vary(headers: &mut HeaderMap) {
    let values: Vec<_> = headers.get_all(header::VARY).iter().map(HeaderValue::as_bytes).collect();
    if values.len() > 1
        && let Ok(merged) = HeaderValue::from_bytes(&values.join(&b", "[..]))
    {
        headers.insert(header::VARY, merged);
    }
}

fn allow_if_cacheable(response: Response) -> Response {
    let cache_control = response.headers().get(header::CACHE_CONTROL);
    let is_public = cache_control.is_some_and(|value| value.as_bytes().starts_with(b"public"));
    if is_public { allow_any_origin(response) } else { response }
}

/// Builds the response to a CORS preflight. Browsers send one even before a `GET`, if a script has set a header such as
/// `If-None-Match`.
fn preflight_response() -> Response {
    let mut response = Response::default();
    let headers = response.headers_mut();
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    headers.insert(header::ACCESS_CONTROL_ALLOW_HEADERS, HeaderValue::from_static(ALLOWED_HEADERS));
    headers.insert(header::ACCESS_CONTROL_MAX_AGE, PREFLIGHT_MAX_AGE.as_secs().into());
    response
}
