//! The route for the till of all openings. One drawer serves them all, and may refund a ticket of one that closed long ago.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use jiff::ToSpan;
use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::internal::{BusinessDay, Till, TillLine, business_day_at};
use usher_events::rehearsal::is_rehearsal;
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::store;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::response::private_json;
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

/// The money taken and paid out.
#[derive(Serialize, ToSchema)]
struct TillDocument {
    /// A line for each day, venue, place of payment and currency in which money moved, earliest day first.
    #[schema(value_type = Vec<TillLine>)]
    till: Till,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// Get the money taken and paid out on each business day.
///
/// It covers every opening that the key may read, including closed ones, but no rehearsal. A day that is over never
/// changes. An opening's report has its own share.
#[utoipa::path(
    get, path = "/v1/till", operation_id = "till", tag = "seats",
    security(("operator" = [])),
    params(TillParams),
    responses(
        (status = 200, description = "The current state", body = TillDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 422, description = "Problem `invalid`: `from` is after `to`, or too long before it")
    )
)]
async fn get_till(
    State(state): State<QueryState>,
    Query(params): Query<TillParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let caller = state.api_keys.caller(&headers)?;
    caller.authorize_staff_read(None)?;
    let days = params.days()?;
    let after = AfterParam::new(params.after);
    for partition in 0..state.config.partitions {
        state.require_filled(partition, RequiredViews::Both).await?;
        state.wait_for_position(partition, after.position(partition), RequiredViews::Both).await?;
    }
    let mut by_partition = BTreeMap::<_, Vec<_>>::new();
    for opening in state.queues.openings().await.map_err(view_unavailable)? {
        if caller.authorize_staff_read(Some(&opening)).is_ok() {
            by_partition.entry(state.partition_of(&opening)).or_default().push(opening);
        }
    }
    let mut lines = Vec::new();
    let mut positions = Vec::new();
    for (partition, openings) in by_partition {
        let booked = state.bookings.reached(partition).await.map_err(view_unavailable)?;
        let found = state.till_lines(&openings, partition, &days, booked.position).await?;
        positions.push((partition, found.position));
        for (opening, line) in found.value {
            let queue = state.queue_status(&opening, partition, Freshness::at_least(0)).await?;
            let title = queue.value.status.as_ref().map_or("", |status| status.title.as_str());
            if !is_rehearsal(opening.as_str(), title) {
                lines.push(line);
            }
        }
    }
    private_json(&TillDocument { till: lines.into_iter().collect(), as_of: AsOf::several(positions) })
}

impl QueryState {
    /// Returns the whole till of one opening.
    pub(super) async fn opening_till(
        &self,
        opening: &OpeningId,
        booking_position: Offset,
    ) -> Result<Till, Problem> {
        let days = BusinessDay::MIN..=BusinessDay::MAX;
        let openings = std::slice::from_ref(opening);
        let found = self.till_lines(openings, self.partition_of(opening), &days, booking_position).await?;
        Ok(found.value.into_iter().map(|(_, line)| line).collect())
    }

    /// Waits for the till to reach the booking view's position, so that it never lacks a sale that staff can see.
    async fn till_lines(
        &self,
        openings: &[OpeningId],
        partition: Partition,
        days: &RangeInclusive<BusinessDay>,
        booking_position: Offset,
    ) -> Result<store::AsOf<Vec<(OpeningId, TillLine)>>, Problem> {
        self.rebuild_tracker.ensure_not_rebuilding(partition, &["till"])?;
        self.poll_until_position(partition, booking_position, || {
            self.bookings.till(openings, partition, days)
        })
        .await
    }
}
