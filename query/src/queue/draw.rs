//! Routes that publish the draw: its data, its cohort (the lobby's tickets) and inclusion proofs.

mod cohort;
mod cohorts;
#[cfg(test)]
mod tests;
mod tree;

use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use serde::Serialize;
use usher_events::event::{Beacon, BeaconValue};
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::etag;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_projector::queue::DrawView;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::openapi::Binary;
use crate::response::{PreparedResponse, private_json};
use crate::state::{DocumentKey, QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

use self::cohort::{Cohort, DrawRoots, InclusionProof};
pub(crate) use self::cohorts::CohortCache;

/// Maximum number of ticket transfers that a proof follows back.
const MAX_TRANSFERS_FOLLOWED: usize = 1_000;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_draw)).routes(routes!(cohort)).routes(routes!(get_proof))
}

/// The draw's published data. Hashes are lower-case hexadecimal, and null until available.
#[derive(Serialize, ToSchema)]
struct DrawDocument<'a> {
    /// SHA-256 of the seed.
    #[schema(value_type = String, example = "66687aadf862bd776c8fc18b8e9f8e20089714856ee233b3902a591d0d5f2925")]
    seed_commitment: &'a Hash,
    /// Id of the operator's draw key from which the seed is derived.
    #[schema(example = "2026-a")]
    draw_key_id: &'a str,
    #[schema(value_type = Option<String>, required = true, example = json!(null))]
    seed: Option<&'a Hash>,
    /// The public randomness beacon used in the draw. Null if the opening has none; the draw then gives no
    /// guarantee against anyone who knows the draw key.
    #[schema(required = true)]
    beacon: Option<BeaconDocument<'a>>,
    /// RFC 6962 Merkle root of the cohort (the lobby's tickets) in ascending order.
    #[schema(value_type = Option<String>, required = true, example = json!(null))]
    cohort_root: Option<&'a Hash>,
    /// Merkle root of the lobby's tickets in drawn order.
    #[schema(value_type = Option<String>, required = true, example = json!(null))]
    order_root: Option<&'a Hash>,
    /// Number of tickets in the draw.
    #[schema(required = true, example = json!(null))]
    count: Option<u32>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// The public randomness beacon that the draw waits for.
#[derive(Serialize, ToSchema)]
struct BeaconDocument<'a> {
    #[schema(example = "drand-quicknet")]
    source: &'a str,
    /// The number of the beacon round whose randomness the draw must use.
    #[schema(example = 15_750_000)]
    round: u64,
    /// When the beacon publishes the round that the draw uses.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:00:09Z")]
    round_at: Timestamp,
    /// The verified signature of the beacon's round, in hexadecimal.
    #[schema(required = true, example = json!(null))]
    signature: Option<&'a str>,
    /// SHA-256 of the beacon's signature, used as input to the draw.
    #[schema(value_type = Option<String>, required = true, example = json!(null))]
    randomness: Option<&'a Hash>,
}

impl<'a> BeaconDocument<'a> {
    fn new(beacon_spec: &'a Beacon, value: Option<&'a BeaconValue>) -> Self {
        let Beacon { source, round, round_at } = beacon_spec;
        Self {
            source,
            round: *round,
            round_at: *round_at,
            signature: value.map(|value| &*value.signature),
            randomness: value.map(|value| &value.randomness),
        }
    }
}

/// Returns the draw's Merkle roots; `None` while the lobby is open.
fn draw_roots(view: &DrawView) -> Option<DrawRoots> {
    view.cohort_root.map(|root| (root, view.order_root))
}

fn render_draw(view: &DrawView, as_of: AsOf) -> Result<PreparedResponse, Problem> {
    let document = DrawDocument {
        seed_commitment: &view.seed_commitment,
        draw_key_id: &view.draw_key_id,
        seed: view.seed.as_ref(),
        beacon: view
            .beacon
            .as_ref()
            .map(|beacon_spec| BeaconDocument::new(beacon_spec, view.beacon_value.as_ref())),
        cohort_root: view.cohort_root.as_ref(),
        order_root: view.order_root.as_ref(),
        count: view.count,
        as_of,
    };
    PreparedResponse::with_weak_etag(&document, view)
}

/// Get the draw's published data.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/draw", operation_id = "draw", tag = "draw",
    params(
        ("opening" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The data published so far", body = DrawDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn get_draw(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;
    let read = |_| async {
        let queue_status = state.queue_status(&opening, partition, Freshness::latest(at_least)).await?;
        let as_of = AsOf::one(partition, queue_status.position);
        let ready = queue_status.value.status.as_ref().map(|status| render_draw(&status.draw, as_of));
        Ok::<_, Problem>((ready.unwrap_or_else(|| Ok(PreparedResponse::missing()))?, queue_status.position))
    };
    let cached =
        state.documents.get(&opening, DocumentKey::Draw, Freshness::at_least(at_least), read).await?;
    cached
        .value
        .to_response(&headers)
        .ok_or_else(|| state.not_found_as_of("opening", partition, cached.position))
}

/// Get all tickets of the cohort in ascending order, 32 raw bytes each.
///
/// The cohort is immutable and can be cached indefinitely.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/draw/cohort", tag = "draw",
    params(
        ("opening" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "32 bytes for each ticket",
            body = inline(Binary), content_type = "application/octet-stream"),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such opening, or its lobby is still open, at `as_of`")
    )
)]
async fn cohort(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;
    let queue_status = state.queue_status(&opening, partition, Freshness::at_least(at_least)).await?;
    let draw = queue_status.value.status.as_ref().map(|status| &status.draw);
    let Some((draw, roots @ (root, _))) = draw.zip(draw.and_then(draw_roots)) else {
        return Err(state.not_found_as_of("cohort", partition, queue_status.position));
    };

    let tag = etag::strong(&root.0);
    let mut response = if etag::matches(&headers, &tag) {
        let mut response = Response::new(Body::empty());
        *response.status_mut() = StatusCode::NOT_MODIFIED;
        response
    } else {
        download(state.cohort(&opening, draw, roots).await?).await?
    };

    let forever = HeaderValue::from_static("public, max-age=86400, immutable");
    response.headers_mut().insert(header::CACHE_CONTROL, forever);
    response.headers_mut().insert(header::ETAG, tag);
    Ok(response)
}

async fn download(cohort: Arc<Cohort>) -> Result<Response, Problem> {
    let bytes = cohort.len() * 32;
    let mut response = Response::new(Body::from_stream(cohort.download().await?));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
    headers.insert(header::CONTENT_LENGTH, HeaderValue::from(bytes));
    Ok(response)
}

/// A Merkle inclusion proof.
#[derive(Serialize, ToSchema)]
struct InclusionDocument {
    /// Leaf index, from 0. In the drawn order, this is the ticket's number minus one.
    #[schema(example = 2099)]
    index: usize,
    /// Sibling hashes from the leaf up: the audit path of RFC 6962.
    #[schema(
        value_type = Vec<String>,
        example = json!(["66687aadf862bd776c8fc18b8e9f8e20089714856ee233b3902a591d0d5f2925"])
    )]
    path: Vec<Hash>,
}

/// Merkle proofs that a ticket was in the lobby, and of its drawn position.
#[derive(Serialize, ToSchema)]
struct ProofDocument {
    /// The ticket that took part in the draw. Differs from the requested ticket if its place was later
    /// transferred to the requested one.
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: Ticket,
    /// Number of tickets in the draw.
    #[schema(example = 8912)]
    count: usize,
    /// Proof that the ticket is in the cohort (the lobby's tickets).
    cohort: InclusionDocument,
    /// Proof of the drawn position; null before the draw.
    #[schema(required = true)]
    order: Option<InclusionDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

impl From<InclusionProof> for InclusionDocument {
    fn from(InclusionProof { index, path }: InclusionProof) -> Self {
        Self { index, path }
    }
}

/// Get proofs of a ticket's inclusion in the cohort and of its drawn position.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/tickets/{ticket}/proof", operation_id = "proof", tag = "draw",
    params(
        ("opening" = String, Path), ("ticket" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "Audit paths to the two roots of the draw", body = ProofDocument),
        (status = 404, description = "Problem `not-found`: the ticket is not in the cohort at `as_of`")
    )
)]
async fn get_proof(
    State(state): State<QueryState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Query(after): Query<AfterParam>,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;
    let queue_status = state.queue_status(&opening, partition, Freshness::at_least(at_least)).await?;
    let not_found = || state.not_found_as_of("ticket in the cohort", partition, queue_status.position);
    let draw = queue_status.value.status.as_ref().map(|status| &status.draw).ok_or_else(not_found)?;
    let cohort = state.cohort(&opening, draw, draw_roots(draw).ok_or_else(not_found)?).await?;
    let (cohort_ticket, in_cohort) =
        state.find_cohort_ticket(&opening, partition, ticket, &cohort).await?.ok_or_else(not_found)?;
    let order = cohort.prove_position(&cohort_ticket).await?;
    private_json(&ProofDocument {
        ticket: cohort_ticket,
        count: cohort.len(),
        cohort: in_cohort.into(),
        order: order.map(InclusionDocument::from),
        as_of: AsOf::one(partition, queue_status.position),
    })
}

impl QueryState {
    /// Returns the closed lobby's index, from a cache that all requests share.
    async fn cohort(
        &self,
        opening: &OpeningId,
        draw: &DrawView,
        roots: DrawRoots,
    ) -> Result<Arc<Cohort>, Problem> {
        let read = || Cohort::read(Arc::clone(&self.queues), opening.clone(), draw.clone());
        self.cohorts.get(opening, roots, read).await
    }

    /// Follows transfers back from `ticket` to the ticket that took part in the draw, which may be `ticket` itself.
    /// Returns that ticket with its inclusion proof.
    async fn find_cohort_ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: Ticket,
        cohort: &Cohort,
    ) -> Result<Option<(Ticket, InclusionProof)>, Problem> {
        let mut at = ticket;
        for _ in 0..MAX_TRANSFERS_FOLLOWED {
            if let Some(proof) = cohort.prove_membership(&at).await? {
                return Ok(Some((at, proof)));
            }
            let view = self.queues.ticket(opening, partition, &at).await.map_err(view_unavailable)?;
            match view.value.and_then(|view| view.moved_from) {
                Some(from) => at = from,
                None => return Ok(None),
            }
        }
        Ok(None)
    }
}
