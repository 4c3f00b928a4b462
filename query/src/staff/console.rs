//! What operators see beside what everybody sees: who did what, and how far
//! the views are.

use std::collections::BTreeMap;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::auth::{KeyKind, Right};
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::record::Offset;
use usher_projector::progress::Progress;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::answer::json;
use crate::state::{QueryState, away};
use crate::views::after::{After, Views};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(console)).routes(routes!(acts)).routes(routes!(views))
}

/// Query parameters where there are none.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Nothing {}

/// The calling API key.
#[derive(Serialize, utoipa::ToSchema)]
struct ConsoleDocument {
    /// Key name, as recorded in staff actions.
    #[schema(example = "box-office")]
    name: String,
    role: KeyKind,
    /// The key's permissions.
    may: Vec<Right>,
    /// Opening id prefixes that the key is restricted to; empty if unrestricted.
    #[schema(example = json!(["concert-"]))]
    prefixes: Vec<String>,
}

/// Get the calling API key's name and permissions.
#[utoipa::path(
    get, path = "/v1/console", tag = "console",
    security(("operator" = [])),
    responses(
        (status = 200, description = "The key is a valid staff key", body = ConsoleDocument),
        (status = 403, description = "Problem `forbidden`")
    )
)]
async fn console(
    State(state): State<QueryState>,
    Query(Nothing {}): Query<Nothing>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let caller = state.keys.caller(&headers)?;
    let key = caller.staff()?.config();
    let (name, prefixes) = (key.name.clone(), key.prefixes.clone());
    json(&ConsoleDocument { name, role: key.kind, may: key.rights().collect(), prefixes })
}

/// A staff action.
#[derive(Serialize, utoipa::ToSchema)]
struct ActDocument {
    /// Time of the action.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:02:00Z")]
    at: Timestamp,
    /// The name of the operator's key.
    #[schema(example = "box-office")]
    who: String,
    /// The event's type.
    #[schema(example = "PolicyChanged")]
    what: String,
    /// Human-readable details; may be empty.
    #[schema(example = "capacity 300")]
    detail: String,
}

/// Staff actions, newest first.
#[derive(Serialize, utoipa::ToSchema)]
struct ActsDocument {
    acts: Vec<ActDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// List the latest 200 staff actions, with actor and time.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/acts", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path), ("after" = Option<String>, Query)),
    responses(
        (status = 200, description = "Newest first; empty if the opening does not exist", body = ActsDocument),
        (status = 403, description = "Problem `forbidden`")
    )
)]
async fn acts(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<After>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.keys.caller(&headers)?.reading_operator(Some(&opening))?;
    let (partition, _) = after.wait(&state, &opening, Views::Booking).await?;
    let found = state.bookings.operated(&opening, partition).await.map_err(away)?;
    let acts = found.value.into_iter().map(|act| ActDocument {
        at: act.at,
        who: act.by,
        what: act.what,
        detail: act.detail,
    });
    json(&ActsDocument { acts: acts.collect(), as_of: AsOf::one(partition, found.position) })
}

/// A view's position and lag.
#[derive(Serialize, utoipa::ToSchema)]
struct ViewDocument {
    /// The next offset that the view will apply from the opening's partition.
    #[schema(value_type = u64, example = 1042)]
    position: Offset,
    /// Lag behind the log, in records; null if never measured.
    #[schema(required = true, example = 0)]
    behind: Option<u64>,
    /// When the projector last measured the lag, which it does every second while running. An old timestamp means
    /// that the current lag is unknown.
    #[serde(with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T11:04:32Z")]
    seen_at: Option<Timestamp>,
    /// Present while `history` or `analytics` deliberately waits for a stampede to pass. It catches up afterwards.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    deferred: bool,
}

/// The position and lag of the views of the opening's partition.
#[derive(Serialize, utoipa::ToSchema)]
struct ViewsDocument {
    /// By projection: `queue`, `booking`, and any others that are running.
    views: BTreeMap<String, ViewDocument>,
    /// The server's clock, to compare `seen_at` with.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:04:32.118Z")]
    server_time: Timestamp,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get the lag of each of an opening's views behind the log.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/views", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    responses(
        (status = 200, description = "Lag per view", body = ViewsDocument),
        (status = 403, description = "Problem `forbidden`")
    )
)]
async fn views(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(Nothing {}): Query<Nothing>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.keys.caller(&headers)?.reading_operator(Some(&opening))?;
    let partition = state.partition_of(&opening);
    let progress = state.progress.progress(partition).await.map_err(away)?;
    let deferred = state.progress.deferred(partition).await.map_err(away)?;
    let last = progress.iter().map(|known| known.position).min().unwrap_or(0);
    let view = |known: Progress| {
        let document = ViewDocument {
            position: known.position,
            behind: known.end.map(|end| end.offset.saturating_sub(known.position)),
            seen_at: known.end.map(|end| end.at),
            deferred: deferred.contains(&known.projection),
        };
        (known.projection, document)
    };
    let views = progress.into_iter().map(view).collect();
    json(&ViewsDocument { views, server_time: Timestamp::now(), as_of: AsOf::one(partition, last) })
}
