//! The two ways to get a session: directly while the room has space, or with a
//! pass from the waiting room.
//!
//! Both call the public API in process, on the visitor's behalf. Its rate limits,
//! rules and forwarding therefore apply exactly as to the visitor's own requests.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{ConnectInfo, Request, State};
use axum::http::request::Parts;
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use serde_json::json;
use tower::ServiceExt;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::auth;
use usher_http::body::{self, Query};
use usher_http::peer::Peer;
use usher_http::problem::Problem;

use super::activity;
use super::check::header_text;
use super::config::OnFailure;
use super::pages::{self, Notice};
use super::session::Session;
use super::site::Site;

/// How often to try entering the seat window. The attempts span the interval between admissions: at least 100
/// ms, and half a second while the opening is being replaced.
const MAX_ENTRY_ATTEMPTS: u32 = 12;
const ENTRY_RETRY_DELAY: Duration = Duration::from_millis(125);
/// Parts of the `User-Agent` with which crawlers and link previews identify themselves.
const CRAWLER_USER_AGENT_PARTS: [&str; 5] = ["bot/", "crawler", "spider", "+http", "facebookexternalhit"];
/// The headers copied to API requests, which carry the visitor's address and the request id.
const FORWARDED_HEADERS: [&str; 4] = ["x-forwarded-for", "forwarded", "via", "x-request-id"];

#[derive(Deserialize)]
pub(super) struct ReturnQuery {
    #[serde(default, rename = "return")]
    pub(super) target: String,
}

/// Sets a cookie that tests whether the client stores cookies, and redirects to [`start_visit`].
pub(super) fn redirect_with_probe_cookie(site: &Site, target: &str) -> Result<Response, Problem> {
    pages::redirect(pages::start_url(site, target), Some(site.probe_cookie(&auth::generate_secret())?))
}

/// Handles the redirect after a denied page load. Only a client that returns the test cookie proceeds, so a
/// client without cookies neither occupies the seat window nor loops.
pub(super) async fn start_visit(
    State(site): State<Arc<Site>>,
    Query(ReturnQuery { target }): Query<ReturnQuery>,
    visitor: Parts,
) -> Result<Response, Problem> {
    let return_url = pages::return_url(&site, &target);
    if site.is_inside(&visitor.headers, false) {
        return pages::redirect(return_url, None);
    }
    let agent = header_text(&visitor.headers, header::USER_AGENT).unwrap_or_default().to_ascii_lowercase();
    if CRAWLER_USER_AGENT_PARTS.iter().any(|part| agent.contains(part)) {
        return Ok(pages::notice_page(&site, Notice::Unavailable, &target));
    }
    // The test cookie's value is also the visitor's secret, so a repeated request does not join twice.
    let probe = site.probe_secret(&visitor.headers);
    let Some((secret, bytes)) = probe.and_then(|probe| Some((probe, auth::decode_secret(probe)?))) else {
        return Ok(pages::notice_page(&site, Notice::CookiesNeeded, &target));
    };
    let Some(status) = activity::fetch_status(&site).await.or_else(|| site.known_status()) else {
        return match site.config.on_failure {
            OnFailure::Open => pages::redirect(return_url, None),
            OnFailure::Closed => Ok(pages::notice_page(&site, Notice::Unavailable, &target)),
        };
    };
    let ticket = Ticket::from_secret(&bytes);
    let caller = TicketApiClient {
        site: &site,
        visitor_request: &visitor,
        opening: &status.opening,
        ticket,
        credential: secret,
    };
    if status.has_space
        && let Some(session) = caller.try_direct_entry().await?
    {
        return pages::redirect(return_url, Some(site.session_cookie(&session)?));
    }
    pages::redirect(pages::room_url(&site, &status, &target), None)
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
    let cookie = site.session_cookie(&caller.session_from_entry(entry).await?)?;
    let headers = [(header::SET_COOKIE, cookie), (header::CACHE_CONTROL, pages::NO_STORE)];
    Ok((headers, axum::Json(json!({ "url": pages::return_url(&site, &target) }))).into_response())
}

/// Calls one ticket's API routes in process, on the visitor's behalf.
struct TicketApiClient<'a> {
    site: &'a Site,
    visitor_request: &'a Parts,
    opening: &'a OpeningId,
    ticket: Ticket,
    credential: &'a str,
}

#[derive(Deserialize)]
struct EntryDeadline {
    #[serde(with = "rfc3339")]
    leave_by: Timestamp,
}

impl TicketApiClient<'_> {
    /// Joins the queue and tries to enter the seat window. A visitor who is not admitted promptly leaves the
    /// queue again, because the waiting room page is on another origin and joins with its own secret.
    async fn try_direct_entry(&self) -> Result<Option<Session>, Problem> {
        if !self.call(Method::PUT, "").await?.status().is_success() {
            return Ok(None);
        }
        for _ in 0..MAX_ENTRY_ATTEMPTS {
            let entry = self.call(Method::PUT, "/entry").await?;
            match entry.status() {
                status if status.is_success() => return self.session_from_entry(entry).await.map(Some),
                StatusCode::FORBIDDEN => tokio::time::sleep(ENTRY_RETRY_DELAY).await,
                _ => break,
            }
        }
        self.call(Method::DELETE, "").await.map(|_| None)
    }

    async fn session_from_entry(&self, entry: Response) -> Result<Session, Problem> {
        let entry = body::read(entry.into_body(), body::SMALL_LIMIT_BYTES).await?;
        let EntryDeadline { leave_by } = serde_json::from_slice(&entry).map_err(Problem::internal)?;
        Ok(Session { opening: self.opening.clone(), ticket: self.ticket, expires_at: leave_by })
    }

    async fn call(&self, method: Method, suffix: &str) -> Result<Response, Problem> {
        let mut request = Request::builder()
            .method(method)
            .uri(format!("/v1/openings/{}/tickets/{}{suffix}", self.opening, self.ticket))
            .header(header::AUTHORIZATION, format!("Bearer {}", self.credential));
        for name in FORWARDED_HEADERS {
            for value in self.visitor_request.headers.get_all(name) {
                request = request.header(name, value);
            }
        }
        if let Some(peer) = self.visitor_request.extensions.get::<ConnectInfo<Peer>>() {
            request = request.extension(*peer);
        }
        let request = request.body(Body::empty()).map_err(Problem::internal)?;
        let Ok(response) = self.site.api_router.clone().oneshot(request).await;
        Ok(response)
    }
}
