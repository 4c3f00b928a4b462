//! Routes that list openings and return their status and showings.

pub(crate) mod listing;
pub(crate) mod policy;
mod showing;
pub(crate) mod unknown;

use std::collections::BTreeMap;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use usher_events::ids::{OpeningId, ShowingId};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::openings::listing::{ListQuery, OpeningsDocument};
use crate::response::PreparedResponse;
use crate::seats::only::ShowingFilter;
use crate::state::QueryState;
use crate::status::StatusDocument;
use crate::status::showings::{ShowingDocument, ShowingList};
use crate::views::after::AfterParam;
use crate::views::breaker;
use crate::views::cache::{CACHE_TTL, Freshness};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new()
        .routes(routes!(list_openings))
        .routes(routes!(get_status))
        .routes(routes!(list_showings))
        .merge(showing::routes())
}

/// Query parameters of the status route.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct StatusQuery {
    #[serde(default)]
    compact: bool,
    after: Option<AsOf>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ShowingsQuery {
    #[serde(default)]
    seats_left: bool,
    #[serde(default)]
    only: ShowingFilter,
    after: Option<AsOf>,
}

/// An opening's showings.
#[derive(Serialize, ToSchema)]
pub(crate) struct ShowingsDocument<'a> {
    #[schema(value_type = Vec<ShowingDocument>)]
    showings: &'a RawValue,
    /// A hash of the list of showings, which changes whenever the list does. The compact status has the same
    /// value in `showings_version`.
    #[schema(example = "3f1b6c0d9a27e854")]
    showings_version: &'a str,
    /// Only with `seats_left=true`: the free seats of each showing, without unreleased `house` seats. 0 for a
    /// showing that is cancelled, has ended or is no longer sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = std::collections::BTreeMap<String, u64>, required = false, example = json!({"gangnam-1-1900": 212}))]
    seats_left: Option<&'a BTreeMap<&'a ShowingId, u64>>,
    /// Only with `seats_left=true`: the seats left that anybody may hold, without those that are reserved for
    /// wheelchair users.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = std::collections::BTreeMap<String, u64>, required = false, example = json!({"gangnam-1-1900": 208}))]
    available: Option<&'a BTreeMap<&'a ShowingId, u64>>,
    /// Only with `seats_left=true`: how many of the seats left are set aside for called visitors, in the showings that
    /// have any. Subtract them for everybody else.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = std::collections::BTreeMap<String, u64>, required = false, example = json!({"gangnam-1-1900": 4}))]
    set_aside: Option<&'a BTreeMap<&'a ShowingId, u64>>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// The counts that `seats_left=true` adds to a list of showings.
#[derive(Serialize)]
pub(crate) struct SeatsByShowing<'a> {
    pub(crate) left: BTreeMap<&'a ShowingId, u64>,
    pub(crate) available: BTreeMap<&'a ShowingId, u64>,
    pub(crate) set_aside: BTreeMap<&'a ShowingId, u64>,
}

impl ShowingsDocument<'_> {
    pub(crate) fn prepare(
        list: &ShowingList,
        only: &ShowingFilter,
        seats: Option<&SeatsByShowing<'_>>,
        as_of: AsOf,
    ) -> Result<PreparedResponse, Problem> {
        let selected = (!only.includes_all()).then(|| list.select(only));
        let selected = selected.transpose()?;
        let showings = selected.as_ref().unwrap_or(&list.json);
        let version = &list.version;
        let document = ShowingsDocument {
            showings,
            showings_version: version,
            seats_left: seats.map(|seats| &seats.left),
            available: seats.map(|seats| &seats.available),
            set_aside: seats.map(|seats| &seats.set_aside),
            as_of,
        };
        PreparedResponse::with_weak_etag(&document, &(version, seats))
    }
}

/// List openings, ordered by id.
///
/// By default, all openings except rehearsals are returned. Pages for visitors should pass `closed=false`.
/// Pagination uses an id as the cursor, with at most 100 openings per page, so openings that are added or closed
/// meanwhile do not shift entries between pages. Without `limit`, a list of over 100 openings (1,000 if compact) is sent
/// slowly, and has no `ETag`.
#[utoipa::path(
    get, path = "/v1/openings", operation_id = "openings", tag = "openings",
    params(
        ("closed" = Option<bool>, Query, description = "`false`: current and upcoming openings; `true`: closed ones"),
        ("compact" = Option<bool>, Query, description = "`true`: omit the list of showings from each status"),
        ("rehearsals" = Option<bool>, Query, description = "`true`: include rehearsals"),
        ("current" = Option<bool>, Query, description = "`true`: omit closed openings whose sale and showings are over a week past"),
        ("venue" = Option<String>, Query, description = "Only openings with a showing at this venue, and those that name none"),
        ("prefix" = Option<String>, Query, description = "Only openings whose id starts with one of these comma-separated prefixes"),
        ("limit" = Option<usize>, Query, description = "Page size, at most 100"),
        ("cursor" = Option<String>, Query, description = "`next` from the previous page"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The status of each opening", body = OpeningsDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 422, description = "Problem `invalid`: the page size is out of range")
    )
)]
async fn list_openings(
    State(state): State<QueryState>,
    Query(query): Query<ListQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.list_response(query, &headers).await
}

/// Get an opening's status.
///
/// The response is identical for all callers, so a CDN can cache it. The compact form stays small regardless of the
/// number of showings. With more than 500 showings, the status is always compact.
#[utoipa::path(
    get, path = "/v1/openings/{opening}", operation_id = "status", tag = "openings",
    params(
        ("opening" = String, Path),
        ("compact" = Option<bool>, Query, description = "`true`: return `showings_version` and leave `showings` empty"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = StatusDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn get_status(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(StatusQuery { compact, after }): Query<StatusQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);
    let at_least = AfterParam::new(after).position(partition);
    state.wait_for_status(partition, at_least).await?;
    let cached = state.status(&opening, partition, Freshness::at_least(at_least)).await?;
    let not_found = || state.not_found_as_of("opening", partition, cached.position);
    cached
        .value
        .as_ref()
        .ok_or_else(not_found)?
        .prepared_response(compact)?
        .to_response(&headers)
        .ok_or_else(not_found)
}

/// List an opening's showings, in the order they were added.
///
/// They rarely change, and the compact status indicates when they do.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/showings", operation_id = "showings", tag = "openings",
    params(
        ("opening" = String, Path),
        ("seats_left" = Option<bool>, Query, description = "`true`: add the number of seats left in each showing"),
        ("only" = Option<String>, Query, description = "Up to 100 showing ids, separated by commas: list only these"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "Current state", body = ShowingsDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn list_showings(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(ShowingsQuery { seats_left, only, after }): Query<ShowingsQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);
    let at_least = AfterParam::new(after).position(partition);
    state.wait_for_status(partition, at_least).await?;

    if seats_left {
        let availability = state.availability(&opening, partition, at_least).await?;
        let not_found = || state.not_found_as_of("opening", partition, availability.position);
        return availability.value.to_response(&only, &headers)?.ok_or_else(not_found);
    }

    let cached = state.status(&opening, partition, Freshness::at_least(at_least)).await?;
    let not_found = || state.not_found_as_of("opening", partition, cached.position);
    let showings = cached.value.as_ref().ok_or_else(not_found)?.showings();
    // The list of showings cannot be flagged as stale, so fail unless it has reached the log position that
    // the caller requested.
    let showings = showings
        .filter(|showings| showings.position >= at_least)
        .ok_or_else(breaker::booking_view_unavailable)?;

    let position = cached.position.min(showings.position);
    let ready = || ShowingsDocument::prepare(&showings.value, &only, None, AsOf::one(partition, position));
    if !only.includes_all() {
        return ready()?.to_response(&headers).ok_or_else(not_found);
    }

    // Every visitor loads this list, which can reach a megabyte, so cache it and compress it only once.
    let version = showings.value.version.clone();
    let freshness = Freshness { at_least, max_staleness: CACHE_TTL };
    let write = |_| async { Ok::<_, Problem>((ready()?, position)) };
    state
        .showings
        .get(&opening, version, freshness, write)
        .await?
        .value
        .to_response(&headers)
        .ok_or_else(not_found)
}
