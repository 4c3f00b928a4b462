//! The routes that a reverse proxy calls to authorise each request to the protected site.

use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, StatusCode, header};
use axum::response::{IntoResponse, Response};
use usher_http::problem::Problem;

use super::config::OnFailure;
use super::entrance;
use super::pages::{self, Notice};
use super::site::Site;

const FORWARDED_METHOD_HEADER: HeaderName = HeaderName::from_static("x-forwarded-method");
const FORWARDED_URI_HEADER: HeaderName = HeaderName::from_static("x-forwarded-uri");
const FETCH_MODE_HEADER: HeaderName = HeaderName::from_static("sec-fetch-mode");
/// The header that browsers send with prefetches.
const SEC_PURPOSE_HEADER: HeaderName = HeaderName::from_static("sec-purpose");
const REQUESTED_WITH_HEADER: HeaderName = HeaderName::from_static("x-requested-with");

pub(super) fn header_text(headers: &HeaderMap, name: HeaderName) -> Option<&str> {
    headers.get(name)?.to_str().ok()
}

fn is_allowed(site: &Site, headers: &HeaderMap) -> bool {
    let is_done = header_text(headers, FORWARDED_URI_HEADER)
        .is_some_and(|target| site.config.is_done_path(target))
        && !headers.contains_key(SEC_PURPOSE_HEADER);
    site.is_inside(headers, is_done)
        || site.config.on_failure == OnFailure::Open && site.known_status().is_none()
}

/// Handles nginx's `auth_request`, which does not accept a redirect. Responds with 204 or 401.
pub(super) fn auth_request(site: &Site, request: &Request) -> Response {
    let is_allowed = is_allowed(site, request.headers());
    pages::empty_response(if is_allowed { StatusCode::NO_CONTENT } else { StatusCode::UNAUTHORIZED })
}

/// Handles Caddy's `forward_auth`. Responds with 204, or with the response to pass on to the visitor.
pub(super) fn forward_auth(site: &Site, request: &Request) -> Response {
    if is_allowed(site, request.headers()) {
        pages::empty_response(StatusCode::NO_CONTENT)
    } else {
        denied_response(site, request)
    }
}

/// The response to a request without a session.
pub(super) fn denied_response(site: &Site, request: &Request) -> Response {
    let target = header_text(request.headers(), FORWARDED_URI_HEADER).unwrap_or_default();
    let response = match (site.known_status(), is_navigation(request)) {
        (Some(_), true) => entrance::redirect_with_probe_cookie(site, target),
        (None, true) => Ok(pages::notice_page(site, Notice::Unavailable, target)),
        (Some(status), false) => Err(Problem::new(StatusCode::UNAUTHORIZED, "queue-first", "Waiting room")
            .detail("this site admits visitors through a waiting room; open `waiting_room` in a browser")
            .with("waiting_room", pages::room_url(site, &status, ""))),
        (None, false) => Err(Problem::unavailable("queue-unavailable", "the waiting room is unavailable")),
    };
    response.into_response()
}

/// Whether a browser is loading a page, so that it can follow a redirect without losing anything.
fn is_navigation(request: &Request) -> bool {
    let headers = request.headers();
    header_text(headers, FORWARDED_METHOD_HEADER).unwrap_or(request.method().as_str()) == "GET"
        && header_text(headers, header::ACCEPT).is_some_and(|accepted| accepted.contains("text/html"))
        && !matches!(header_text(headers, FETCH_MODE_HEADER), Some("cors" | "no-cors"))
        && header_text(headers, REQUESTED_WITH_HEADER) != Some("XMLHttpRequest")
        && !headers.contains_key(SEC_PURPOSE_HEADER)
}
