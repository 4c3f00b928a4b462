//! Forwards heartbeats in batches to the instance that owns their opening.

use std::sync::Arc;
use std::time::Duration;

use axum::http::HeaderMap;
use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};
use usher_events::ids::OpeningId;
use usher_http::auth;
use usher_http::problem::Problem;

use super::batcher::Batcher;
use super::{Forwarder, PostError};
use crate::http::heartbeats::{Heartbeat, HeartbeatBatchOutcome, HeartbeatOutcome, Heartbeats};
use crate::http::problems;

/// How long a heartbeat may wait for its batch to fill.
const MAX_BATCH_DELAY: Duration = Duration::from_millis(50);
/// The maximum number of heartbeats that this instance is forwarding at once.
const MAX_PENDING_HEARTBEATS: usize = 16_384;
/// How long an owner may take to respond.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(3);

/// Forwards heartbeats to their partitions' owners.
#[derive(Debug)]
pub(in crate::http) struct HeartbeatRelay {
    permits: Arc<Semaphore>,
    batcher: Arc<Batcher<Arc<str>, PendingHeartbeat>>,
}

struct PendingHeartbeat {
    heartbeat: Heartbeat,
    reply: oneshot::Sender<HeartbeatOutcome>,
    permit: OwnedSemaphorePermit,
}

impl HeartbeatRelay {
    pub(in crate::http) fn new(forwarder: Forwarder) -> Self {
        let by_address = Batcher::new(move |address, batch| send_batch(forwarder.clone(), address, batch));
        Self { permits: Arc::new(Semaphore::new(MAX_PENDING_HEARTBEATS)), batcher: by_address }
    }

    /// Sends the heartbeat of the visitor whose secret is in `headers` to the instance at `address`.
    pub(in crate::http) async fn forward_heartbeat(
        &self,
        address: Arc<str>,
        opening: OpeningId,
        headers: &HeaderMap,
    ) -> Result<HeartbeatOutcome, Problem> {
        let secret = auth::credential(headers)?.unwrap_or_default().to_owned();
        let permit = Arc::clone(&self.permits).try_acquire_owned().map_err(|_| problems::overloaded())?;
        let (reply, response) = oneshot::channel();
        self.batcher.push(
            address,
            PendingHeartbeat { heartbeat: Heartbeat { opening, secret }, reply, permit },
            MAX_BATCH_DELAY,
        );
        // A heartbeat is safe to repeat, so report any failure as "owner unreachable", not as an unknown
        // outcome.
        response.await.map_err(|_| problems::owner_unreachable())
    }
}

async fn send_batch(forwarder: Forwarder, address: Arc<str>, batch: Vec<PendingHeartbeat>) {
    let (heartbeats, replies): (Vec<_>, Vec<_>) =
        batch.into_iter().map(|pending| (pending.heartbeat, (pending.reply, pending.permit))).unzip();
    match post_heartbeats(&forwarder, &address, Heartbeats { heartbeats }).await {
        Ok(answers) => {
            for ((reply, _permit), outcome) in replies.into_iter().zip(answers) {
                drop(reply.send(outcome));
            }
        }
        Err(fault) => forwarder.warn_throttled(&address, &fault.to_string(), "failed to forward heartbeats"),
    }
}

async fn post_heartbeats(
    forwarder: &Forwarder,
    address: &str,
    heartbeats: Heartbeats,
) -> Result<Vec<HeartbeatOutcome>, PostError> {
    let body = serde_json::to_vec(&heartbeats)?;
    let posted = forwarder.post(address, "/v1/heartbeats", Bytes::from(body));
    let response = tokio::time::timeout(RESPONSE_TIMEOUT, posted).await;
    let body =
        response.inspect_err(|_| forwarder.record_timeout(address)).map_err(|_| PostError::TimedOut)??;
    let batch_outcome: HeartbeatBatchOutcome = serde_json::from_slice(&body)?;
    if batch_outcome.answers.len() == heartbeats.heartbeats.len() {
        Ok(batch_outcome.answers)
    } else {
        Err(PostError::ResponseMismatch)
    }
}
