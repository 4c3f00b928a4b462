//! The route for an opening's report, with the same figures as the analytics views.

use std::cmp::Reverse;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::Serialize;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_projector::booking::{RefundFilter, RefundState};
use usher_projector::history::OpeningFunnel;
use usher_projector::page::Paging;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::response::private_json;
use crate::seats::only::ShowingFilterQuery;
use crate::staff::lists::channels::{ChannelSales, channel_sales};
use crate::staff::sales::{SalesTotal, ShowingSales};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_report))
}

/// Number of visitors who reached each stage, as in the analytics view `funnel_v1`.
#[derive(Serialize, ToSchema)]
struct Funnel {
    #[schema(example = 4193)]
    joined: u64,
    #[schema(example = 660)]
    admitted: u64,
    #[schema(example = 629)]
    entered: u64,
    #[schema(example = 565)]
    held: u64,
    /// Number of visitors who booked, even if the booking was later cancelled.
    #[schema(example = 457)]
    booked: u64,
}

/// The number of commands refused for one reason, as in the analytics view `refusals_v1`.
#[derive(Serialize, ToSchema)]
struct RefusalCount {
    /// The reason for the refusal: its problem type, without the URN prefix.
    #[schema(example = "seats-taken")]
    reason: String,
    #[schema(example = 1204)]
    count: u64,
}

/// A minute in which seats of a showing were booked or cancelled, as in `sell_through_v1`.
#[derive(Serialize, ToSchema)]
struct SoldMinute {
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    /// Start of the minute.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:04:00Z")]
    minute: Timestamp,
    #[schema(example = 17)]
    booked: u64,
    #[schema(example = 2)]
    cancelled: u64,
    /// Seats booked as of the end of the minute, including house bookings.
    #[schema(example = 61)]
    sold: u64,
}

/// Refund counts.
#[derive(Serialize, ToSchema)]
struct RefundCounts {
    #[schema(example = 5)]
    due: u64,
    #[schema(example = 12)]
    paid: u64,
}

/// An opening's results so far.
#[derive(Serialize, ToSchema)]
struct OpeningReport<'a> {
    total: &'a SalesTotal,
    showings: &'a [ShowingSales],
    /// The part of `total` that each sales channel sold, ordered by name. Omitted if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    channels: Vec<ChannelSales>,
    funnel: Funnel,
    /// Refused commands by reason, most frequent first. The counts are updated about once a minute.
    refusals: Vec<RefusalCount>,
    /// Seats booked and cancelled, by showing and minute.
    sell_through: Vec<SoldMinute>,
    refunds: RefundCounts,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get an opening's report: funnel, sell-through, revenue by category, no-shows and refusals.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/report", operation_id = "report", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path),
        ("only" = Option<String>, Query, description = "Up to 100 showing ids, separated by commas: list only these in `showings`"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = OpeningReport<'static>),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn get_report(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(ShowingFilterQuery { only, after }): Query<ShowingFilterQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.api_keys.caller(&headers)?.authorize_staff_read(Some(&opening))?;
    let (partition, at_least) =
        AfterParam::new(after).wait_for_views(&state, &opening, RequiredViews::Both).await?;
    let sales = state.sales(&opening, partition, at_least).await?;
    let funnel_report = state
        .poll_until_position(partition, at_least, || state.histories.course(&opening, partition))
        .await?;
    let OpeningFunnel { funnel: [joined, admitted, entered, held, booked], refusals, minutes } =
        funnel_report.value;

    let mut refusals: Vec<_> =
        refusals.into_iter().map(|(reason, count)| RefusalCount { reason, count }).collect();
    refusals.sort_by_key(|refused| Reverse(refused.count));
    let mut sell_through: Vec<SoldMinute> = Vec::with_capacity(minutes.len());
    for ((showing, minute), (booked, cancelled)) in minutes {
        let before = sell_through.last().filter(|last| last.showing == showing).map_or(0, |last| last.sold);
        let sold = (before + booked).saturating_sub(cancelled);
        sell_through.push(SoldMinute { showing, minute, booked, cancelled, sold });
    }
    private_json(&OpeningReport {
        total: &sales.value.total,
        showings: &sales.value.filtered(&only).showings,
        channels: channel_sales(&state, &opening).await.map_err(view_unavailable)?,
        funnel: Funnel { joined, admitted, entered, held, booked },
        refusals,
        sell_through,
        refunds: RefundCounts {
            due: count_refunds(&state, &opening, RefundState::Due).await?,
            paid: count_refunds(&state, &opening, RefundState::Paid).await?,
        },
        as_of: AsOf::one(partition, sales.position.min(funnel_report.position)),
    })
}

async fn count_refunds(
    state: &QueryState,
    opening: &OpeningId,
    refund_state: RefundState,
) -> Result<u64, Problem> {
    let filter = RefundFilter { state: Some(refund_state), ..RefundFilter::default() };
    let found = state.bookings.refunds(opening, state.partition_of(opening), &filter, Paging::first(1)).await;
    Ok(found.map_err(view_unavailable)?.value.total.unwrap_or(0))
}
