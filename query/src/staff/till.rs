//! The route for the till of all openings. One drawer serves them all, and may refund a ticket of one that closed long ago.

mod download;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use axum::extract::State;
use axum::response::Response;
use jiff::ToSpan;
use serde::{Deserialize, Serialize};
use usher_events::calendar::{BusinessDay, business_day_at};
use usher_events::halls::ShownNames;
use usher_events::ids::OpeningId;
use usher_events::till::{KeyTill, KeyTillLine, Till, TillLine};
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::directory::{DirectoryEntries, OpeningSelection};
use usher_projector::store;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use self::download::Grouping;
use crate::callers::DeploymentStaff;
use crate::directory::{VenueKey, latest_names};
use crate::response::private_json;
use crate::staff::spreadsheet::{DecimalSeparator, ResponseFormat};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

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

    fn all(lines: impl Iterator<Item = (OpeningId, TillLine)>, names: &ShownNames) -> Vec<Self> {
        let till = Till::from_iter(lines.map(|(_, line)| line));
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
#[derive(Serialize, ToSchema)]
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
/// over never changes. An opening's report has its own share.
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
    for partition in 0..state.config.partitions {
        state.require_filled(partition, RequiredViews::Both).await?;
        state.wait_for_position(partition, after.position(partition), RequiredViews::Both).await?;
    }

    let mut lines = Vec::new();
    let mut positions = Vec::new();
    for partition in 0..state.config.partitions {
        let booked = state.bookings.reached(partition).await.map_err(view_unavailable)?;
        let read = || state.till.till_openings(partition, &days);
        let store::AsOf { position, value: mut openings, .. } =
            state.poll_until_position("till", partition, booked.position, read).await?;
        positions.push((partition, position));

        openings.retain(|opening| staff.venues_in(opening).is_ok());
        if !openings.is_empty() {
            lines.extend(state.till_lines(&openings, partition, &days, position).await?.value);
        }
    }
    lines.retain(|(opening, line)| staff.covers(opening, line.venue.as_deref()));

    let has_directory = state.wait_for_directory(&after).await.is_ok();
    let with_money = BTreeSet::from_iter(lines.iter().map(|(opening, _)| opening.clone()));
    let with_money = Vec::from_iter(with_money);
    let entries = state.directory_entries(OpeningSelection::Named(&with_money)).await?;
    let names = state.with_current_names(latest_names(&entries)).await;
    let openings = state.without_rehearsals(with_money, &entries).await?;
    lines.retain(|(opening, _)| openings.binary_search(opening).is_ok());

    let mut by_key =
        if has_directory { Some(state.key_lines(&staff, &openings, &days, &names).await?) } else { None };
    if let Some(VenueKey(venue)) = &params.venue {
        let is_at_venue = |line: &TillLine| venue_key(line.venue.as_deref()) == *venue;
        let keys = BTreeSet::from_iter(
            by_key.iter().flatten().filter(|it| is_at_venue(&it.named.line)).map(|it| it.key.clone()),
        );
        lines.retain(|(_, line)| is_at_venue(line));
        by_key.iter_mut().for_each(|all| all.retain(|it| keys.contains(&it.key) || it.key == staff.key_name));
    }

    let till = NamedTillLine::all(lines.into_iter(), &names);
    let document = TillDocument { till, by_key, as_of: AsOf::several(positions) };

    let table = |decimal| download::table(&document, params.by.unwrap_or_default(), decimal);
    match params.format.unwrap_or(ResponseFormat::Json) {
        ResponseFormat::Json => private_json(&document),
        ResponseFormat::Csv => Ok(table(params.decimal.unwrap_or(DecimalSeparator::Point))?.into_csv()),
        ResponseFormat::Xlsx => table(DecimalSeparator::Point)?.into_xlsx().await,
    }
}

impl QueryState {
    /// The queue view stands in for an opening that is not in the directory's `entries` yet.
    async fn without_rehearsals(
        &self,
        openings: Vec<OpeningId>,
        entries: &DirectoryEntries,
    ) -> Result<Vec<OpeningId>, Problem> {
        let mut sales = Vec::new();
        for opening in openings {
            let is_rehearsal = if let Some(entry) = entries.get(&opening) {
                entry.is_rehearsal
            } else {
                let queue =
                    self.queue_status(&opening, self.partition_of(&opening), Freshness::at_least(0)).await?;
                queue.value.status.as_ref().is_some_and(|status| status.is_rehearsal)
            };
            sales.extend((!is_rehearsal).then_some(opening));
        }
        Ok(sales)
    }

    async fn key_lines(
        &self,
        staff: &DeploymentStaff,
        openings: &[OpeningId],
        days: &RangeInclusive<BusinessDay>,
        names: &ShownNames,
    ) -> Result<Vec<KeyLineDocument>, Problem> {
        // The lines do not name their openings, so read those with the same venues together.
        let mut by_venues = BTreeMap::<_, Vec<_>>::new();
        for opening in openings {
            by_venues.entry(staff.venues_in(opening)?).or_default().push(opening.clone());
        }

        let mut lines = Vec::new();
        for (venues, openings) in by_venues {
            let found = self.directory.key_till(&openings, days).await.map_err(view_unavailable)?;
            lines.extend(found.into_iter().filter(|it| venues.includes(it.line.venue.as_deref())));
        }

        Ok(KeyTill::from_iter(lines)
            .lines()
            .iter()
            .map(|KeyTillLine { key, line }| KeyLineDocument {
                key: key.clone(),
                named: NamedTillLine::new(line, names),
            })
            .collect())
    }

    /// Returns the whole till of one opening.
    pub(super) async fn opening_till(
        &self,
        opening: &OpeningId,
        booking_position: Offset,
    ) -> Result<Vec<NamedTillLine>, Problem> {
        let days = BusinessDay::MIN..=BusinessDay::MAX;
        let openings = std::slice::from_ref(opening);
        let partition = self.partition_of(opening);
        let found = self.till_lines(openings, partition, &days, booking_position).await?;
        let names = self.with_current_names(self.shown_names(opening, partition).await?).await;
        Ok(NamedTillLine::all(found.value.into_iter(), &names))
    }

    /// Waits for the till to reach the booking view's position, so that it never lacks a sale that staff can see.
    async fn till_lines(
        &self,
        openings: &[OpeningId],
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
        booking_position: Offset,
    ) -> Result<store::AsOf<Vec<(OpeningId, TillLine)>>, Problem> {
        self.poll_until_position("till", partition, booking_position, || {
            self.till.till(openings, partition, days)
        })
        .await
    }
}
