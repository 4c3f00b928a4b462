//! The gate: protects an unmodified site through its reverse proxy (`docs/gate.md`).
//!
//! A check costs one HMAC and one lookup in memory. It never waits for a writer
//! or another instance. The routes are outside `/v1/`, so sessions stay valid
//! while the API refuses commands.

mod activity;
mod check;
mod config;
mod entrance;
mod pages;
mod rollover;
mod room;
mod session;
mod site;
mod upkeep;

use std::future::ready;
use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::response::Response;
use axum::routing::{any, get, post};
use futures::future::join_all;
use usher_http::body::{Json, Query};
use usher_http::problem::Problem;

pub use config::{InvalidSetting, OnFailure, SiteConfig, check_origin};

use super::{CommandState, Forwarder};
use activity::{ActivityReport, ActivityResponse};
use entrance::ReturnQuery;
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
    let between_instances = Router::new()
        .route(activity::REPORT_PATH, post(receive_activity_report))
        .with_state(Arc::clone(&sites));
    let routes = sites.iter().map(site_routes).fold(between_instances, Router::merge);
    (routes, async move { drop(join_all(sites.iter().cloned().map(upkeep::run_upkeep)).await) })
}

/// Builds one site's routes. The paths are literal, so a check need not parse its path and metrics are
/// labelled by site.
fn site_routes(site: &Arc<Site>) -> Router {
    let path = |name: &str| format!("/gate/{}/{name}", site.config.name);
    let handler = |respond: fn(&Site, &Request) -> Response| {
        any(move |State(site): State<Arc<Site>>, request: Request| ready(respond(&site, &request)))
    };
    let entry_page = |State(site): State<Arc<Site>>, Query(query): Query<ReturnQuery>| {
        ready(pages::entry_page(&site, &query.target))
    };
    let queue = |State(site): State<Arc<Site>>, Query(query): Query<ReturnQuery>| {
        ready(entrance::redirect_with_probe_cookie(&site, &query.target))
    };
    Router::new()
        .route(&path("auth-request"), handler(check::auth_request))
        .route(&path("forward-auth"), handler(check::forward_auth))
        .route(&path("denied"), handler(check::denied_response))
        .route(&path("queue"), get(queue))
        .route(&path("start"), get(entrance::start_visit))
        .route(&path("enter"), get(entry_page).post(entrance::exchange_pass_for_session))
        .route(&path("enter.js"), get(|| ready(pages::entry_script())))
        .with_state(Arc::clone(site))
}

async fn receive_activity_report(
    State(sites): State<Arc<[Arc<Site>]>>,
    Json(report): Json<ActivityReport>,
) -> Result<axum::Json<ActivityResponse>, Problem> {
    let site = sites.iter().find(|site| site.config.name == report.site);
    let site = site.ok_or_else(|| Problem::not_found("`gate.sites` has no such site on this instance"))?;
    activity::apply_report(site, &report).map(axum::Json)
}
