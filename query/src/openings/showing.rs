//! The route for one showing, with the prices that apply to it.

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::Serialize;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::prices::Prices;
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::response::PreparedResponse;
use crate::state::{QueryState, view_unavailable};
use crate::status::showings::ShowingDocument;
use crate::views::after::AfterParam;
use crate::views::breaker;
use crate::views::cache::Freshness;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_showing))
}

/// A showing with its prices.
#[derive(Serialize, ToSchema)]
struct PricedShowingDocument {
    #[serde(flatten)]
    showing: ShowingDocument,
    /// The plan's prices and ticket types, with the showing's own `prices` applied.
    effective_prices: Prices,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a showing, with its effective prices.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/showings/{showing}", tag = "openings",
    params(
        ("opening" = String, Path), ("showing" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = PricedShowingDocument),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such opening or showing at `as_of`")
    )
)]
async fn get_showing(
    State(state): State<QueryState>,
    Path((opening, id)): Path<(OpeningId, ShowingId)>,
    Query(after): Query<AfterParam>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);
    let at_least = after.position(partition);
    state.wait_for_status(partition, at_least).await?;

    let cached = state.status(&opening, partition, Freshness::at_least(at_least)).await?;
    let status =
        cached.value.as_ref().ok_or_else(|| state.not_found_as_of("opening", partition, cached.position))?;
    let showings = status
        .showings()
        .filter(|it| it.position >= at_least)
        .ok_or_else(breaker::booking_view_unavailable)?;

    let position = cached.position.min(showings.position);
    let not_found = || state.not_found_as_of("showing", partition, position);
    let showing = showings.value.showings.iter().find(|it| it.showing == id).ok_or_else(not_found)?;
    let hall = state.seat_names.hall(&opening, &showing.plan).await.map_err(view_unavailable)?;

    let document = PricedShowingDocument {
        showing: showings.value.document(showing),
        effective_prices: showing.prices.merged_over(&hall.details.prices()),
        as_of: AsOf::one(partition, position),
    };
    let content = (&document.showing, &document.effective_prices);
    PreparedResponse::with_weak_etag(&document, &content)?.to_response(&headers).ok_or_else(not_found)
}
