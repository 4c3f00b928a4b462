//! The route for an opening's join and admission rates over time.

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_projector::queue::{BUCKET_MS, BUCKETS, OpeningStatus};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::callers::OpeningStaff;
use crate::queue::admission_rate::{AdmissionRate, Eta};
use crate::response::private_json;
use crate::state::{QueryState, view_unavailable};
use crate::status::CachedStatus;
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

/// The expected wait, in seconds, of the visitor who is sampled to check wait estimates: short enough to
/// verify soon, and long enough to be a real test.
const SAMPLE_WAIT_S: f64 = 60.0;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_flow_statistics))
}

/// The numbers of joins and admissions in one time bucket.
#[derive(Serialize, ToSchema)]
struct BucketDocument {
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:04:20Z")]
    starts_at: Timestamp,
    #[schema(example = 140)]
    joined: u32,
    #[schema(example = 100)]
    admitted: u32,
}

/// A waiting visitor whose admission is expected in about a minute.
///
/// Record when the serving number reaches their number to measure the accuracy of estimates.
#[derive(Serialize, ToSchema)]
#[schema(as = WatchedDocument)]
struct SampleVisitorDocument {
    #[schema(example = 1860)]
    number: u32,
    /// Number of present visitors ahead.
    #[schema(example = 609)]
    ahead: u32,
    eta: Eta,
}

/// An opening's visitor flow statistics.
#[derive(Serialize, ToSchema)]
struct FlowDocument {
    /// Total number of visitors who joined.
    #[schema(example = 10_160)]
    joined: u32,
    /// Total admissions, including repeat admissions after a miss, and calls to a venue.
    #[schema(example = 1310)]
    admitted: u32,
    /// Total number of visitors who entered the seat window.
    #[schema(example = 1188)]
    entered: u32,
    /// Number of missed admissions.
    #[schema(example = 70)]
    missed: u32,
    /// Bucket length in seconds.
    #[schema(example = 10)]
    bucket_s: u32,
    /// Joins and admissions per bucket over the last five minutes, oldest first. The last bucket is
    /// incomplete. Calls to a venue are left out, because they do not move the queue.
    buckets: Vec<BucketDocument>,
    /// A sample visitor for checking wait estimates. Null if no waiting visitor has an estimate.
    #[schema(required = true)]
    watched: Option<SampleVisitorDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get visitor flow statistics.
///
/// Returns totals since the opening was scheduled, joins and admissions in the last few minutes, and a sample
/// visitor for measuring the accuracy of wait estimates.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/flow", operation_id = "flow", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path), ("after" = Option<String>, Query)),
    responses(
        (status = 200, description = "The current state", body = FlowDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn get_flow_statistics(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    _: OpeningStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;

    let queue_status = state.queue_status(&opening, partition, Freshness::at_least(at_least)).await?;
    let Some(status) = &queue_status.value.status else {
        return Err(state.not_found_as_of("opening", partition, queue_status.position));
    };

    let watched = match &queue_status.value.admission_rate {
        Some(rate) => state.sample_visitor(&opening, partition, status, rate).await?,
        None => None,
    };

    let totals = status.totals;
    private_json(&FlowDocument {
        joined: totals.joined,
        admitted: totals.admitted,
        entered: totals.entered,
        missed: totals.missed,
        bucket_s: u32::try_from(BUCKET_MS / 1_000).unwrap_or_default(),
        buckets: recent_buckets(status, Timestamp::now()),
        watched,
        as_of: AsOf::one(partition, queue_status.position),
    })
}

fn recent_buckets(status: &OpeningStatus, now: Timestamp) -> Vec<BucketDocument> {
    let last = now.0.div_euclid(BUCKET_MS) * BUCKET_MS;
    let starts = (0..BUCKETS as i64).rev().map(|back| last - back * BUCKET_MS);
    let bucket = |start| BucketDocument {
        starts_at: Timestamp(start),
        joined: status.inflow.get(&start).copied().unwrap_or(0),
        admitted: status.outflow.get(&start).copied().unwrap_or(0),
    };
    starts.map(bucket).collect()
}

impl QueryState {
    /// Picks a waiting visitor as a sample, with their current wait estimate.
    async fn sample_visitor(
        &self,
        opening: &OpeningId,
        partition: Partition,
        status: &OpeningStatus,
        rate: &AdmissionRate,
    ) -> Result<Option<SampleVisitorDocument>, Problem> {
        let Some(last) = status.count(TicketState::Waiting).checked_sub(1) else { return Ok(None) };
        #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
        let ahead = ((rate.rate_bounds().expected * SAMPLE_WAIT_S) as u32).min(last);
        let number = self.queues.nth_waiting(opening, partition, ahead).await.map_err(view_unavailable)?;
        let cached = self.statuses.peek(opening, &());
        let visitors_until_sold_out = cached
            .as_ref()
            .and_then(|cached| cached.value.as_ref())
            .and_then(CachedStatus::visitors_until_sold_out);
        let eta = rate.eta(ahead, visitors_until_sold_out, Timestamp::now());
        Ok(number.map(|number| SampleVisitorDocument { number, ahead, eta }))
    }
}
