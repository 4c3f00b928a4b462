//! The route for an opening's report, with the same figures as the analytics views.

pub(crate) mod counts;
mod download;
mod totals;

use std::cmp::Reverse;

use axum::extract::State;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_projector::history::OpeningFunnel;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use self::download::{FigureSet, Grouping};
use self::totals::{DayCollection, DaySales, FilmSales, by_day, by_film, collected_by_day};
use crate::callers::OpeningStaff;
use crate::response::private_json;
use crate::seats::only::ShowingFilter;
use crate::staff::sales::tickets::{ChannelSales, Subtotal, TicketTotals, TicketTypeSales};
use crate::staff::sales::{SalesTotal, ShowingSales};
use crate::staff::spreadsheet::{DecimalSeparator, ResponseFormat};
use crate::staff::till::NamedTillLine;
use crate::state::QueryState;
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
    /// The booked seats by film, ordered by title, and within a film by day and ticket type.
    films: Vec<FilmSales>,
    /// The booked seats of all films by day, earliest first.
    days: Vec<DaySales>,
    /// `total.takings.collected` by the day of the payment, earliest first. Cancellations change it, so close a day from
    /// `till` instead.
    collected_by_day: Vec<DayCollection>,
    /// The money that this opening took and paid out on each day, earliest first. Null while the till is unavailable or
    /// catching up with the log, as after an upgrade.
    till: Option<Vec<NamedTillLine>>,
    /// The booked seats of all films by ticket type, ordered by name.
    ticket_types: Vec<TicketTypeSales>,
    /// The booked seats that staff and sales channels sold.
    box_office: Subtotal,
    /// The booked seats that are unpaid: `due` and `never_collected` in `total.takings`.
    unpaid: Subtotal,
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

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct ReportParams {
    /// Up to 100 showing ids, separated by commas. Only these showings appear in `showings` and in the `by=showing`
    /// table
    #[serde(default)]
    #[param(value_type = Option<String>)]
    only: ShowingFilter,
    /// Response format: `json`, or `xlsx` or `csv` for a table of the tickets sold
    #[param(value_type = Option<String>)]
    format: Option<ResponseFormat>,
    /// The table's rows: `film` (the default) for one per film, day and ticket type, or `showing` for one per showing and
    /// ticket type
    #[param(value_type = Option<String>)]
    by: Option<Grouping>,
    /// The table's figures: `revenue` for those that the console shows, or `booked` (the default) to begin with all booked
    /// seats, even those that were never paid for
    #[param(value_type = Option<String>)]
    figures: Option<FigureSet>,
    /// Decimal separator for amounts in CSV: `point` or `comma`
    #[param(value_type = Option<String>)]
    decimal: Option<DecimalSeparator>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// Get an opening's report: sales by film, day and ticket type, funnel, sell-through, no-shows and refusals.
///
/// A large opening's funnel, sell-through, refusals and refunds can be up to ten seconds old, unless `after` requires newer
/// data.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/report", operation_id = "report", tag = "seats",
    security(("operator" = [])),
    params(("opening" = String, Path), ReportParams),
    responses(
        (status = 200, description = "The current state",
         content((OpeningReport<'static> = "application/json"), (String = "text/csv"),
                 (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"))),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`"),
        (status = 422, description = "Problem `invalid`: the table is too long for xlsx")
    )
)]
async fn get_report(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(ReportParams { only, format, by, figures, decimal, after }): Query<ReportParams>,
    staff: OpeningStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) =
        AfterParam::new(after).wait_for_views(&state, &opening, RequiredViews::Both).await?;
    let sales = state.sales(&opening, partition, at_least).await?;

    let table = async |decimal| {
        let table = download::table(
            &state,
            &opening,
            &sales.value,
            by.unwrap_or_default(),
            figures.unwrap_or_default(),
            &only,
            decimal,
        )
        .await?;
        staff.check_again(&state).await.map(|()| table)
    };
    match format.unwrap_or(ResponseFormat::Json) {
        ResponseFormat::Csv => {
            return Ok(table(decimal.unwrap_or(DecimalSeparator::Point)).await?.into_csv());
        }
        ResponseFormat::Xlsx => return table(DecimalSeparator::Point).await?.into_xlsx().await,
        ResponseFormat::Json => {}
    }

    let counts = state.report_counts(&opening, at_least).await?;
    let OpeningFunnel { funnel, refusals, minutes } = &counts.value.course;
    let [joined, admitted, entered, held, booked] = *funnel;

    let mut refusals: Vec<_> = refusals
        .iter()
        .map(|(reason, count)| RefusalCount { reason: reason.clone(), count: *count })
        .collect();
    refusals.sort_by_key(|refused| Reverse(refused.count));

    let mut sell_through: Vec<SoldMinute> = Vec::with_capacity(minutes.len());
    for ((showing, minute), &(booked, cancelled)) in minutes {
        let before = sell_through.last().filter(|last| last.showing == *showing).map_or(0, |last| last.sold);
        let sold = (before + booked).saturating_sub(cancelled);
        sell_through.push(SoldMinute { showing: showing.clone(), minute: *minute, booked, cancelled, sold });
    }

    let till = state.opening_till(&opening, sales.position).await.ok();
    staff.check_again(&state).await?;

    let showings = &sales.value.showings;
    let tickets = TicketTotals::of(showings.iter().map(ShowingSales::tickets));
    private_json(&OpeningReport {
        total: &sales.value.total,
        showings: &sales.value.filtered(&only).showings,
        films: by_film(showings),
        days: by_day(showings),
        collected_by_day: collected_by_day(showings),
        till,
        ticket_types: tickets.ticket_types,
        box_office: tickets.figures.box_office,
        unpaid: tickets.figures.unpaid,
        channels: ChannelSales::of(showings.iter().map(ShowingSales::tickets)),
        funnel: Funnel { joined, admitted, entered, held, booked },
        refusals,
        sell_through,
        refunds: RefundCounts { due: counts.value.refunds_due, paid: counts.value.refunds_paid },
        as_of: AsOf::one(partition, sales.position.min(counts.position)),
    })
}
