//! The two ways in which a page load gets a session: directly while the room has space, or with a pass from
//! the waiting room.

use std::sync::Arc;

use axum::extract::State;
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, header};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use serde_json::json;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::auth;
use usher_http::body::Query;
use usher_http::problem::Problem;

use super::origins::Origin;
use super::pages::{self, Notice};
use super::site::Site;
use super::ticket_client::TicketApiClient;
use super::{activity, readmission, request};

#[derive(Deserialize)]
pub(super) struct ReturnQuery {
    #[serde(default, rename = "return")]
    pub(super) target: String,
}

#[derive(Deserialize)]
pub(super) struct StartQuery {
    #[serde(default, rename = "return")]
    target: String,
    /// Present if the gate did not recognise the request's hostname, so that its test cookie may have been set on the
    /// wrong one. If the test cookie is missing, the gate then sets it again instead of reporting that cookies are off.
    reprobe: Option<String>,
}

/// Sets a cookie that tests whether the client stores cookies, and redirects to [`start_visit`].
pub(super) fn redirect_with_probe_cookie(
    site: &Site,
    headers: &HeaderMap,
    target: &str,
) -> Result<Response, Problem> {
    let origin = site.origins.resolve(headers);
    let reprobe = if site.origins.find(headers).is_some() { "" } else { "&reprobe" };
    probe(site, origin, pages::start_url(site, origin, target) + reprobe)
}

fn probe(site: &Site, origin: &Origin, start_url: String) -> Result<Response, Problem> {
    pages::redirect(start_url, Some(site.probe_cookie(origin, &auth::generate_secret())?))
}

/// Handles `/.usher/start`, to which a page load without a session is redirected. A client that sends none of the
/// gate's cookies gets a notice, so that it neither takes a slot in the seat window nor enters a redirect loop.
pub(super) async fn start_visit(
    State(site): State<Arc<Site>>,
    Query(StartQuery { target, reprobe }): Query<StartQuery>,
    visitor: Parts,
) -> Result<Response, Problem> {
    let headers = &visitor.headers;
    let origin = site.origins.resolve(&visitor.headers);
    let return_url = pages::return_url(&site, origin, &target);
    let notice = |notice| Ok(pages::notice_page(&site, origin, notice, &target));

    // Ask the partition's owner whether the session is live, because this instance's state may be stale. Sending the
    // visitor back to the site with a session that the owner denies would start a redirect loop.
    if activity::is_inside_for_owner(&site, headers).await {
        return pages::redirect(return_url, None);
    }
    if request::is_crawler(headers) {
        return notice(Notice::Unavailable);
    }

    // The test cookie's value is also the visitor's secret, so a repeated request does not join twice.
    let secret = site.probe_secret(headers);
    let Some((secret, bytes)) = secret.and_then(|secret| Some((secret, auth::decode_secret(secret)?))) else {
        return match reprobe {
            Some(_) => probe(&site, origin, pages::start_url(&site, origin, &target)),
            None => notice(Notice::CookiesNeeded),
        };
    };

    let status = activity::fetch_status(&site).await.or_else(|| site.known_status());
    if site.is_open_to_all(status.as_ref()) {
        return pages::redirect(return_url, None);
    }
    let Some(status) = status else { return notice(Notice::Unavailable) };

    let mut session = match site.latest_session(headers) {
        Some(previous) => readmission::readmit(&site, &visitor, Some(&previous)).await,
        None => None,
    };
    if session.is_none() && status.has_space {
        let caller = TicketApiClient {
            site: &site,
            visitor_request: &visitor,
            opening: &status.opening,
            ticket: Ticket::from_secret(&bytes),
            credential: secret,
        };
        session = caller.join_and_enter().await?;
    }

    match session {
        Some(session) => pages::redirect(return_url, Some(site.session_cookie(origin, &session)?)),
        None => pages::redirect(pages::room_url(&site, origin, &status, &target), None),
    }
}

#[derive(Deserialize)]
pub(super) struct ExchangeQuery {
    opening: OpeningId,
    #[serde(default, rename = "return")]
    target: String,
}

/// Exchanges the pass in `Authorization` for a session cookie, and responds with the URL to return to.
pub(super) async fn exchange_pass_for_session(
    State(site): State<Arc<Site>>,
    Query(ExchangeQuery { opening, target }): Query<ExchangeQuery>,
    visitor: Parts,
) -> Result<Response, Problem> {
    if !site.has_opening(&opening) {
        return Err(Problem::forbidden("this opening does not admit visitors to this site"));
    }
    let pass =
        auth::credential(&visitor.headers)?.ok_or_else(|| Problem::unauthorized("a pass is required"))?;
    let ticket = site.state.passes.verify(pass, &opening, Timestamp::now())?.sub;

    // Call the entry route, because the pass shows neither the visit's deadline nor whether it has already
    // ended.
    let caller = TicketApiClient {
        site: &site,
        visitor_request: &visitor,
        opening: &opening,
        ticket,
        credential: pass,
    };
    let entry = caller.call(Method::PUT, "/entry").await?;
    if !entry.status().is_success() {
        return Ok(entry);
    }

    let origin = site.origins.resolve(&visitor.headers);
    let cookie = site.session_cookie(origin, &caller.session_from_entry(entry).await?)?;
    let headers = [(header::SET_COOKIE, cookie), (header::CACHE_CONTROL, pages::NO_STORE)];
    Ok((headers, axum::Json(json!({ "url": pages::return_url(&site, origin, &target) }))).into_response())
}
