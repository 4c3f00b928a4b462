//! The route for the till of all openings. One drawer serves them all, and may refund a ticket of one that closed long ago.

mod download;
mod pages;
mod streamed;

use std::ops::RangeInclusive;

use axum::extract::State;
use axum::response::Response;
use jiff::ToSpan;
use serde::{Deserialize, Serialize};
use usher_events::calendar::{BusinessDay, business_day_at};
use usher_events::halls::ShownNames;
use usher_events::ids::OpeningId;
use usher_events::till::{Till, TillLine};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_log::record::Offset;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use self::download::Grouping;
use self::pages::TillPages;
use crate::callers::DeploymentStaff;
use crate::directory::VenueKey;
use crate::staff::spreadsheet::{DecimalSeparator, ResponseFormat};
use crate::state::QueryState;
use crate::views::after::AfterParam;

const DEFAULT_DAYS: i32 = 14;
const MAX_DAYS: i32 = 366;
/// The time zone in which each day begins first.
const EARLIEST_ZONE: &str = "Pacific/Kiritimati";

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_till))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct TillParams {
    /// The first business day, such as `2026-03-01`. A request covers at most 366 days, and by default 14
    #[param(value_type = Option<String>, format = Date)]
    from: Option<BusinessDay>,
    /// The last business day. By default, the latest that has begun in any time zone
    #[param(value_type = Option<String>, format = Date)]
    to: Option<BusinessDay>,
    /// Only this venue's lines. `by_key` then has all lines of the keys that moved money for it, and of the calling key
    #[param(value_type = Option<String>)]
    venue: Option<VenueKey>,
    /// Response format: `json`, or `xlsx` or `csv` for a table with columns for each payment method
    #[param(value_type = Option<String>)]
    format: Option<ResponseFormat>,
    /// The table's rows: `venue` (the default) for those of `till`, or `key` for those of `by_key`
    #[param(value_type = Option<String>)]
    by: Option<Grouping>,
    /// Decimal separator for amounts in CSV: `point` or `comma`
    #[param(value_type = Option<String>)]
    decimal: Option<DecimalSeparator>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

impl TillParams {
    fn days(&self) -> Result<RangeInclusive<BusinessDay>, Problem> {
        let to = self.to.unwrap_or_else(|| business_day_at(Timestamp::now(), Some(EARLIEST_ZONE)));
        let first_of = |count: i32| to.saturating_sub((count - 1).days());
        let from = self.from.unwrap_or_else(|| first_of(DEFAULT_DAYS));
        if !(first_of(MAX_DAYS)..=to).contains(&from) {
            return Err(Problem::invalid(
                "from",
                format!("expected one of the {MAX_DAYS} days up to `to` ({to})"),
            ));
        }
        Ok(from..=to)
    }
}

/// A line of the till.
#[derive(Serialize, ToSchema)]
pub(super) struct NamedTillLine {
    #[serde(flatten)]
    line: TillLine,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<String>,
}

impl NamedTillLine {
    fn new(line: &TillLine, names: &ShownNames) -> Self {
        Self { line: line.clone(), venue_name: names.venue(line.venue.as_deref()).map(str::to_owned) }
    }

    fn all(lines: impl IntoIterator<Item = TillLine>, names: &ShownNames) -> Vec<Self> {
        let till = Till::from_iter(lines);
        till.lines().iter().map(|line| Self::new(line, names)).collect()
    }
}

/// The part of a line of the till that one staff key moved.
#[derive(Serialize, ToSchema)]
struct KeyLineDocument {
    /// The key's name.
    #[schema(example = "jeju-box-office")]
    key: String,
    #[serde(flatten)]
    named: NamedTillLine,
}

/// The money taken and paid out.
#[derive(ToSchema)]
#[allow(dead_code, reason = "only describes a response, which `streamed::json` writes")]
struct TillDocument {
    /// A line for each day, venue, place of payment and currency in which money moved, earliest day first.
    till: Vec<NamedTillLine>,
    /// The money that each staff key recorded, whichever venue the showing was at. Null while that is unavailable.
    by_key: Option<Vec<KeyLineDocument>>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// Get the money taken and paid out on each business day.
///
/// It covers every opening and venue that the key may read, including closed openings, but no rehearsal. A day that is
/// over changes only when an offline door uploads its payments. An opening's report has its own share.
#[utoipa::path(
    get, path = "/v1/till", operation_id = "till", tag = "seats",
    security(("operator" = [])),
    params(TillParams),
    responses(
        (status = 200, description = "The current state",
         content((TillDocument = "application/json"), (String = "text/csv"),
                 (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"))),
        (status = 403, description = "Problem `forbidden`"),
        (status = 422, description = "Problem `invalid`: `from` is after `to`, or too long before it")
    )
)]
async fn get_till(
    State(state): State<QueryState>,
    Query(params): Query<TillParams>,
    staff: DeploymentStaff,
) -> Result<Response, Problem> {
    let days = params.days()?;
    let after = AfterParam::new(params.after);
    let till = TillPages::find(state, &staff, days, params.venue, &after).await?;

    let grouping = params.by.unwrap_or_default();
    match params.format.unwrap_or(ResponseFormat::Json) {
        ResponseFormat::Json => streamed::json(&till).await,
        ResponseFormat::Csv => {
            download::csv(&till, grouping, params.decimal.unwrap_or(DecimalSeparator::Point)).await
        }
        ResponseFormat::Xlsx => download::xlsx(&till, grouping).await,
    }
}

impl QueryState {
    /// Returns the whole till of one opening. It waits for the till to reach the booking view's position, so that it never
    /// lacks a sale that staff can see.
    pub(super) async fn opening_till(
        &self,
        opening: &OpeningId,
        booking_position: Offset,
    ) -> Result<Vec<NamedTillLine>, Problem> {
        let partition = self.partition_of(opening);
        let read = || self.till.till(opening, partition);
        let found = self.poll_until_position("till", partition, booking_position, read).await?;

        let names = self.with_current_names(self.shown_names(opening, partition).await?).await;
        Ok(NamedTillLine::all(found.value, &names))
    }
}
