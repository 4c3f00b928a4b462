//! Sends visitors' commands to their owner in batches.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::http::{HeaderMap, Response, StatusCode};
use bytes::Bytes;
use futures::future::join_all;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::{OwnedSemaphorePermit, oneshot};
use usher_events::ids::OpeningId;
use usher_http::pass::PassKeys;
use usher_http::problem::Problem;
use usher_http::request_id::BatchRequestIds;
use usher_telemetry::LogContext;

use super::batch::{self, Batch, BatchMember, MemberResponse};
use super::batch_metadata::{self, Statement};
use super::batcher::Batcher;
use super::client::{self, ChannelKey, MAX_RESPONSE_BYTES};
use super::{Forwarder, signature};
use crate::http::problems;
use crate::writer::Priority;

/// How long a join or receipt request may wait for a batch to fill. Entries and holds never wait.
const MAX_BATCH_DELAY: Duration = Duration::from_millis(20);
/// How long to forward commands individually to an instance after it rejects a batch.
const RETRY_BATCHES_AFTER: Duration = Duration::from_secs(30);

/// The destination of a batch. Each opening is batched separately, so that one opening's draw does not delay
/// the others.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Destination {
    pub(super) address: Arc<str>,
    pub(super) opening: OpeningId,
    pub(super) channel_key: ChannelKey,
}

/// A batched command's response; `None` if the owner does not accept batches and so has not seen the command.
type BatchOutcome = Result<Option<Response<Bytes>>, Problem>;

struct PendingCommand {
    member: BatchMember,
    statement: Statement,
    log_context: LogContext,
    reply: oneshot::Sender<BatchOutcome>,
    permit: OwnedSemaphorePermit,
}

impl PendingCommand {
    fn headers(&self) -> (&Statement, &str) {
        (&self.statement, self.log_context.request_id().unwrap_or_default())
    }
}

#[derive(Debug)]
pub(super) struct BatchSender {
    transport: Arc<BatchTransport>,
    batcher: Arc<Batcher<Destination, PendingCommand>>,
}

#[derive(Debug)]
struct BatchTransport {
    forwarder: Forwarder,
    pass_keys: Arc<PassKeys>,
    /// When each instance last rejected a batch.
    rejected_at: Mutex<HashMap<Arc<str>, Instant>>,
}

impl BatchSender {
    pub(super) fn new(forwarder: Forwarder, pass_keys: Arc<PassKeys>) -> Self {
        let transport = Arc::new(BatchTransport { forwarder, pass_keys, rejected_at: Mutex::default() });
        let sending = Arc::clone(&transport);
        Self { transport, batcher: Batcher::new(move |to, batch| Arc::clone(&sending).send(to, batch)) }
    }

    pub(super) async fn send(
        &self,
        to: Destination,
        member: BatchMember,
        statement: Statement,
    ) -> BatchOutcome {
        if self.transport.recent_rejections().contains_key(&to.address) {
            return Ok(None);
        }
        let permit = self.transport.forwarder.reserve(to.channel_key)?;
        let linger = match to.channel_key.priority {
            Priority::High => Duration::ZERO,
            Priority::Low => MAX_BATCH_DELAY,
        };
        let (reply, outcome) = oneshot::channel();
        let log_context = LogContext::current();
        self.batcher.push(to, PendingCommand { member, statement, log_context, reply, permit }, linger);
        outcome.await.unwrap_or_else(|_| Err(problems::outcome_unknown()))
    }
}

impl BatchTransport {
    fn recent_rejections(&self) -> MutexGuard<'_, HashMap<Arc<str>, Instant>> {
        let mut rejected_at = self.rejected_at.lock();
        rejected_at.retain(|_, at| at.elapsed() < RETRY_BATCHES_AFTER);
        rejected_at
    }

    async fn send(self: Arc<Self>, to: Destination, commands: Vec<PendingCommand>) {
        let batches = batch_metadata::split_to_fit(commands, PendingCommand::headers);
        join_all(batches.into_iter().map(|batch| self.send_batch(&to, batch))).await;
    }

    async fn send_batch(&self, to: &Destination, batch: Vec<PendingCommand>) {
        let mut headers = HeaderMap::new();
        BatchRequestIds::new(batch.iter().map(|pending| pending.log_context.request_id()))
            .add_to(&mut headers);
        batch_metadata::add_to(&mut headers, batch.iter().map(|pending| &pending.statement));

        let (members, replies): (Vec<_>, Vec<_>) =
            batch.into_iter().map(|pending| (pending.member, (pending.reply, pending.permit))).unzip();
        let count = members.len();
        let posting = LogContext::opening(&to.opening).scope(self.post_batch(to, members, headers));
        let outcomes = posting.await.unwrap_or_else(|problem| vec![Err(problem); count]);
        for ((reply, permit), outcome) in replies.into_iter().zip(outcomes) {
            drop(permit);
            drop(reply.send(outcome));
        }
    }

    /// Sends a batch to the owner and returns one outcome for each member.
    async fn post_batch(
        &self,
        to: &Destination,
        members: Vec<BatchMember>,
        headers: HeaderMap,
    ) -> Result<Vec<BatchOutcome>, Problem> {
        let count = members.len();
        let body =
            serde_json::to_vec(&Batch { opening: to.opening.clone(), members }).map_err(Problem::internal)?;
        let signature = signature::sign(self.pass_keys.ring(), &body);
        let mut request = client::post_json(batch::BATCH_PATH, body.into());
        request.headers_mut().extend(headers);
        request.headers_mut().extend(signature.map(|signature| (signature::SIGNATURE_HEADER, signature)));

        let response =
            self.forwarder.send(to.channel_key, &to.address, request, count * MAX_RESPONSE_BYTES).await?;
        match response.status() {
            StatusCode::OK => {}
            status if status.is_client_error() => {
                let cause = match status {
                    StatusCode::UNAUTHORIZED => "it has other `pass.keys`; give all instances the same",
                    _ => "it runs another version",
                };
                self.forwarder.warn_throttled(
                    &to.address,
                    cause,
                    "the owner takes no batches; forwarding commands singly",
                );
                self.recent_rejections().insert(Arc::clone(&to.address), Instant::now());
                return Ok(vec![Ok(None); count]);
            }
            // An error for the whole batch, such as `log-endangered`, is the response to each of its
            // commands.
            _ => return Ok(vec![Ok(Some(response)); count]),
        }

        let responses: Vec<MemberResponse> = serde_json::from_slice(response.body()).unwrap_or_default();
        let responses = responses.into_iter().filter_map(MemberResponse::into_http);
        let outcomes: Vec<BatchOutcome> = responses.map(|response| Ok(Some(response))).collect();
        if outcomes.len() != count {
            self.forwarder.warn_throttled(
                &to.address,
                "it does not match the batch",
                "the owner's response is invalid",
            );
            return Err(problems::outcome_unknown());
        }
        Ok(outcomes)
    }
}
