//! The gate: protects an unmodified site through its reverse proxy (`docs/gate.md`).
//!
//! Checking a session costs one HMAC and one lookup in memory. It never waits for
//! a writer or another instance. The routes are outside `/v1/`, so sessions stay
//! valid while the API refuses commands.

mod activity;
mod bypass;
mod check;
mod config;
mod entrance;
mod origins;
mod pages;
mod readmission;
mod request;
mod rollover;
mod room;
mod session;
mod site;
mod ticket_client;
mod upkeep;

use std::future::ready;
use std::sync::Arc;

use axum::Router;
use axum::extract::State;
use axum::http::request::Parts;
use axum::http::{HeaderMap, header};
use axum::response::IntoResponse;
use axum::routing::{any, get, post};
use futures::future::join_all;
use serde::Deserialize;
use serde_json::json;
use usher_events::ids::OpeningId;
use usher_http::body::{Json, Query};
use usher_http::problem::Problem;

pub(super) use bypass::routes as api_routes;
pub use config::{InvalidSetting, OnFailure, SiteConfig, check_origin};

use super::{CommandState, Forwarder};
use activity::{ActivityReport, ActivityResponse};
use entrance::ReturnQuery;
use pages::Notice;
use site::Site;

/// Returns the gate's routes for the validated `sites`, and a future that runs their background work until it
/// is dropped. `room_url` is the origin of usher's pages, and `api` is [`super::router`].
pub fn router(
    room_url: &str,
    sites: &[SiteConfig],
    state: &CommandState,
    api: &Router,
    forwarder: Option<&Forwarder>,
) -> (Router, impl Future<Output = ()> + Send + use<>) {
    let site = |config: &SiteConfig| {
        Arc::new(Site::new(config.clone(), room_url, state.clone(), api.clone(), forwarder.cloned()))
    };
    let sites: Arc<[Arc<Site>]> = sites.iter().map(site).collect();
    let shared = Router::new()
        .route(activity::REPORT_PATH, post(receive_activity_report))
        .route("/gate/status", get(get_bypass_status))
        .with_state(Arc::clone(&sites));
    let routes = sites.iter().map(site_routes).fold(shared, Router::merge);
    (routes, async move { drop(join_all(sites.iter().cloned().map(upkeep::run_upkeep)).await) })
}

/// Builds one site's routes. The paths are literal, so a check need not parse its path and metrics are
/// labelled by site.
fn site_routes(site: &Arc<Site>) -> Router {
    let path = |name: &str| format!("/gate/{}/{name}", site.config.name);
    let denied =
        |State(site): State<Arc<Site>>, visitor: Parts| ready(check::denied_response(&site, &visitor));
    let entry_page = |State(site): State<Arc<Site>>, Query(query): Query<ReturnQuery>, headers: HeaderMap| {
        ready(pages::notice_page(&site, site.origins.resolve(&headers), Notice::EntryFailed, &query.target))
    };
    let queue = |State(site): State<Arc<Site>>, Query(query): Query<ReturnQuery>, headers: HeaderMap| {
        ready(entrance::redirect_with_probe_cookie(&site, &headers, &query.target))
    };
    Router::new()
        .route(&path("auth-request"), any(check::auth_request))
        .route(&path("forward-auth"), any(check::forward_auth))
        .route(&path("denied"), any(denied))
        .route(&path("queue"), get(queue))
        .route(&path("start"), get(entrance::start_visit))
        .route(&path("enter"), get(entry_page).post(entrance::exchange_pass_for_session))
        .route(&path("enter.js"), get(|| ready(pages::entry_script())))
        .with_state(Arc::clone(site))
}

#[derive(Deserialize)]
struct StatusQuery {
    opening: OpeningId,
}

/// Tells an open waiting room page whether its visitor can go to the site without waiting.
async fn get_bypass_status(
    State(sites): State<Arc<[Arc<Site>]>>,
    Query(StatusQuery { opening }): Query<StatusQuery>,
) -> Result<impl IntoResponse, Problem> {
    let site = sites.iter().find(|site| site.has_opening(&opening));
    let site = site.ok_or_else(|| Problem::not_found("no site in `gate.sites` uses this opening"))?;
    let bypass = site.is_bypassed(site.known_status().as_ref());
    Ok(([(header::CACHE_CONTROL, pages::NO_STORE)], axum::Json(json!({ "bypass": bypass }))))
}

async fn receive_activity_report(
    State(sites): State<Arc<[Arc<Site>]>>,
    Json(report): Json<ActivityReport>,
) -> Result<axum::Json<ActivityResponse>, Problem> {
    let site = sites.iter().find(|site| site.config.name == report.site);
    let site = site.ok_or_else(|| Problem::not_found("`gate.sites` has no such site on this instance"))?;
    activity::apply_report(site, &report).map(axum::Json)
}
