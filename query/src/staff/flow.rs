//! How an opening's visitors flow: what operators see over time.

use axum::extract::State;
use axum::http::HeaderMap;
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

use crate::answer::json;
use crate::queue::pace::{Eta, Pace};
use crate::state::{QueryState, away};
use crate::status::Status;
use crate::views::after::{After, Views};
use crate::views::cache::Wanted;

/// Whose turn is expected in about so long is watched: soon enough to be
/// compared, and late enough to be a guess.
const WATCHED_IN_S: f64 = 60.0;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(flow))
}

/// Counts for one time bucket.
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
struct WatchedDocument {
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
    /// Total admissions, including repeat admissions after a miss.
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
    /// The last five minutes, oldest first. The last bucket is incomplete.
    buckets: Vec<BucketDocument>,
    /// Null if no waiting visitor has an estimate.
    #[schema(required = true)]
    watched: Option<WatchedDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get visitor flow statistics.
///
/// Returns totals since the opening was scheduled, joins and admissions in the last few minutes, and a sample
/// visitor for measuring the accuracy of wait estimates.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/flow", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path), ("after" = Option<String>, Query)),
    responses(
        (status = 200, description = "A receipt for the current state", body = FlowDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn flow(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<After>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    state.keys.caller(&headers)?.reading_operator(Some(&opening))?;
    let (partition, at_least) = after.wait(&state, &opening, Views::Queue).await?;
    let line = state.line(&opening, partition, Wanted::at(at_least)).await?;
    let Some(status) = &line.value.status else {
        return Err(state.missing("opening", partition, line.position));
    };
    let watched = match &line.value.pace {
        Some(pace) => state.watched(&opening, partition, status, pace).await?,
        None => None,
    };
    let totals = status.totals;
    json(&FlowDocument {
        joined: totals.joined,
        admitted: totals.admitted,
        entered: totals.entered,
        missed: totals.missed,
        bucket_s: u32::try_from(BUCKET_MS / 1_000).unwrap_or_default(),
        buckets: buckets(status, Timestamp::now()),
        watched,
        as_of: AsOf::one(partition, line.position),
    })
}

fn buckets(status: &OpeningStatus, now: Timestamp) -> Vec<BucketDocument> {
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
    /// Somebody who waits, with what they are told now.
    async fn watched(
        &self,
        opening: &OpeningId,
        partition: Partition,
        status: &OpeningStatus,
        pace: &Pace,
    ) -> Result<Option<WatchedDocument>, Problem> {
        let Some(last) = status.count(TicketState::Waiting).checked_sub(1) else { return Ok(None) };
        #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "saturates")]
        let ahead = ((pace.speed().expected * WATCHED_IN_S) as u32).min(last);
        let number = self.queues.nth_waiting(opening, partition, ahead).await.map_err(away)?;
        let kept = self.statuses.known(opening, &());
        let enough_for = kept.as_ref().and_then(|kept| kept.value.as_ref()).and_then(Status::enough_for);
        let eta = pace.eta(ahead, enough_for, Timestamp::now());
        Ok(number.map(|number| WatchedDocument { number, ahead, eta }))
    }
}
