//! The routes that a reverse proxy calls to authorise each request to the protected site.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use usher_http::problem::{Problem, ProblemType};

use super::pages::{self, Notice};
use super::request::{self, RequestKind};
use super::site::Site;
use super::{entrance, readmission};

/// Handles nginx's `auth_request`, which does not accept a redirect. Responds with 204 or 401.
pub(super) async fn auth_request(State(site): State<Arc<Site>>, request: Request) -> Response {
    if has_session(&site, request.headers()) {
        return pages::empty_response(StatusCode::NO_CONTENT);
    }
    // Box this future, so that it does not enlarge the future of every check.
    let allowed = Box::pin(allow_without_session(&site, &request.into_parts().0)).await;
    allowed.unwrap_or_else(|| pages::empty_response(StatusCode::UNAUTHORIZED))
}

/// Handles the forward authentication of Caddy and Traefik. Responds with 204, or with the response to pass
/// on to the visitor.
pub(super) async fn forward_auth(State(site): State<Arc<Site>>, request: Request) -> Response {
    if has_session(&site, request.headers()) {
        return pages::empty_response(StatusCode::NO_CONTENT);
    }
    let visitor = request.into_parts().0;
    let allowed = Box::pin(allow_without_session(&site, &visitor)).await;
    allowed.unwrap_or_else(|| denied_response(&site, &visitor))
}

fn has_session(site: &Site, headers: &HeaderMap) -> bool {
    site.is_inside(headers, is_done(site, headers))
}

fn is_done(site: &Site, headers: &HeaderMap) -> bool {
    site.config.is_done_path(request::target(headers)) && !request::is_prefetch(headers)
}

/// Returns the response that lets a request without a live session through, or `None` to deny it.
async fn allow_without_session(site: &Site, visitor: &Parts) -> Option<Response> {
    let headers = &visitor.headers;
    let mut response = pages::empty_response(StatusCode::NO_CONTENT);
    let status = site.known_status();
    if site.is_open_to_all(status.as_ref()) {
        return Some(response);
    }
    let previous = site.latest_session(headers);
    if status.is_none() || !readmission::is_eligible(site, visitor, previous.as_ref()) {
        return None;
    }
    let session = readmission::readmit(site, visitor, previous.as_ref()).await?;
    site.record_request(&session, &site.session_keys.sign(&session)?, is_done(site, headers));
    let cookie = site.session_cookie(site.origins.resolve(headers), &session).ok()?;
    response.headers_mut().insert(header::SET_COOKIE, cookie);
    Some(response)
}

/// The response to a request that was denied.
pub(super) fn denied_response(site: &Site, visitor: &Parts) -> Response {
    let headers = &visitor.headers;
    let origin = site.origins.resolve(headers);
    let target = request::target(headers);
    // A form's target may accept only POST, so link back to the page that the form was on. Do not link to one of the
    // `done_paths`, which would end the new visit at once.
    let form_page = || {
        let referrer = request::header_text(headers, header::REFERER).unwrap_or_default();
        referrer.strip_prefix(&origin.url).filter(|path| !site.config.is_done_path(path)).unwrap_or_default()
    };

    let response = match (site.known_status(), RequestKind::of(visitor)) {
        (Some(_), RequestKind::PageLoad) => entrance::redirect_with_probe_cookie(site, headers, target),
        (None, RequestKind::PageLoad) => Ok(pages::notice_page(site, origin, Notice::Unavailable, target)),
        (Some(_), RequestKind::Form) => {
            Ok(pages::notice_page(site, origin, Notice::FormNotSent, form_page()))
        }
        (None, RequestKind::Form) => {
            Ok(pages::notice_page(site, origin, Notice::FormUnavailable, form_page()))
        }
        (Some(status), _) => Err(Problem::of(ProblemType::QueueFirst)
            .detail("this site admits visitors through a waiting room; open `waiting_room` in a browser")
            .with("waiting_room", pages::room_url(site, origin, &status, ""))),
        (None, _) => {
            Err(Problem::of(ProblemType::QueueUnavailable).detail("the waiting room is unavailable"))
        }
    };
    response.into_response()
}
