//! Operator-only routes: the calling key, staff actions and the views' lag.

use std::collections::BTreeMap;

use axum::extract::State;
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

use crate::callers::{OpeningStaff, StaffKey, VenueStaff};
use crate::response::private_json;
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new()
        .routes(routes!(get_calling_key))
        .routes(routes!(staff_actions))
        .routes(routes!(view_lag))
}

/// Query parameters of a route that accepts none.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NoParams {}

/// The calling API key.
#[derive(Serialize, utoipa::ToSchema)]
struct ConsoleDocument {
    /// Key name, as recorded in staff actions.
    #[schema(example = "box-office")]
    name: String,
    role: KeyKind,
    /// The key's permissions. For a venue's key, `manage` applies only in openings whose showings it all reaches.
    may: Vec<Right>,
    /// Opening id prefixes that the key is restricted to, each optionally followed by `@` and a venue; empty if unrestricted.
    #[schema(example = json!(["concert-"]))]
    prefixes: Vec<String>,
}

/// Get the calling API key's name and permissions.
#[utoipa::path(
    get, path = "/v1/console", operation_id = "console", tag = "console",
    security(("operator" = [])),
    responses(
        (status = 200, description = "The key is a valid staff key", body = ConsoleDocument),
        (status = 403, description = "Problem `forbidden`")
    )
)]
async fn get_calling_key(
    Query(NoParams {}): Query<NoParams>,
    StaffKey(key): StaffKey,
) -> Result<Response, Problem> {
    let may = key.rights().collect();
    private_json(&ConsoleDocument { name: key.name, role: key.kind, may, prefixes: key.prefixes })
}

/// A staff action.
#[derive(Serialize, utoipa::ToSchema)]
#[schema(as = ActDocument)]
struct StaffActionDocument {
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
#[schema(as = ActsDocument)]
struct StaffActionsDocument {
    acts: Vec<StaffActionDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// List the latest 200 staff actions, with actor and time.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/acts", operation_id = "acts", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path), ("after" = Option<String>, Query)),
    responses(
        (status = 200, description = "Newest first", body = StaffActionsDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn staff_actions(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    staff: OpeningStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Booking).await?;
    let found = state.bookings.operated(&opening, partition).await.map_err(view_unavailable)?;
    staff.check_again(&state).await?;
    if found.value.is_empty() {
        state.reject_unknown_opening(&opening, at_least).await?;
    }
    let acts = found.value.into_iter().map(|action| StaffActionDocument {
        at: action.at,
        who: action.by,
        what: action.what,
        detail: action.detail,
    });
    private_json(&StaffActionsDocument { acts: acts.collect(), as_of: AsOf::one(partition, found.position) })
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
    /// True while the `history` or `analytics` view is paused for peak load; otherwise omitted. The view
    /// catches up afterwards.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    deferred: bool,
}

/// The position and lag of the views of the opening's partition.
#[derive(Serialize, utoipa::ToSchema)]
struct ViewsDocument {
    /// Each view's position and lag, keyed by projection: `queue`, `booking`, and any others that are
    /// running.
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
    get, path = "/v1/openings/{opening}/views", operation_id = "views", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    responses(
        (status = 200, description = "Lag per view", body = ViewsDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn view_lag(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(NoParams {}): Query<NoParams>,
    _: VenueStaff,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);
    let progress = state.progress.progress(partition).await.map_err(view_unavailable)?;
    // A stalled queue view may lack the opening, and the caller then needs to see the lag. So respond 404 only if the
    // view has reached the end of the log.
    let log_end = progress.iter().filter_map(|entry| entry.end).map(|end| end.offset).max();
    state.reject_unknown_opening(&opening, log_end.unwrap_or(0)).await?;

    let deferred = state.progress.deferred(partition).await.map_err(view_unavailable)?;
    let min_position = progress.iter().map(|entry| entry.position).min().unwrap_or(0);
    let view = |entry: Progress| {
        let document = ViewDocument {
            position: entry.position,
            behind: entry.end.map(|end| end.offset.saturating_sub(entry.position)),
            seen_at: entry.end.map(|end| end.at),
            deferred: deferred.contains(&entry.projection),
        };
        (entry.projection, document)
    };
    let views = progress.into_iter().map(view).collect();

    private_json(&ViewsDocument {
        views,
        server_time: Timestamp::now(),
        as_of: AsOf::one(partition, min_position),
    })
}
