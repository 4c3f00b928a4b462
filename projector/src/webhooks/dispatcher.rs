//! Delivers a receiver's pending messages from the outbox, in order per opening.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, SystemTime};

use axum::http::{Request, StatusCode, header};
use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;
use tracing::{error, info, warn};
use usher_events::time::Timestamp;
use usher_outbound::backoff::Backoff;
use usher_outbound::trust;
use usher_telemetry::LogContext;

use super::enrichment::{MessageEnricher, ViewNotReady};
use super::message::Message;
use super::outbox::{DeliveryFailure, DeliveryQueue, Outbox, OutboxError, with_outbox_timeout};
use super::receiver::Receiver;

/// How often the outbox is polled for messages to send.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Maximum number of messages sent for one opening before other openings get a turn.
const MAX_MESSAGES_PER_LEASE: usize = 128;
/// Maximum number of response bytes that are drained so that the connection can be reused.
const MAX_RESPONSE_BYTES: usize = 64 * 1024;
/// How much longer than one delivery attempt's timeout a dispatcher reserves an opening's messages.
const LEASE_MARGIN: Duration = Duration::from_secs(30);
/// Maximum length of a stored error message.
const MAX_ERROR_CHARS: usize = 300;
/// Delay before reading the views again when they have not caught up with a new message.
const VIEW_RETRY_DELAY: Duration = Duration::from_millis(20);
/// From this age, a message that the views have not caught up with counts as waiting for them.
const LONG_VIEW_WAIT: Duration = Duration::from_mins(1);
/// Delay before reading the views again for such a message.
const LONG_VIEW_RETRY_DELAY: Duration = Duration::from_secs(1);
/// The stored `fault` of such a message. It tells operators, and the dispatcher that finds the views ready again.
const WAITING_FOR_VIEWS: &str = "waiting for the views";

/// Timeouts, concurrency and retry limits for webhook delivery.
#[derive(Debug, Clone, Copy)]
pub struct RetryPolicy {
    /// Timeout for one delivery attempt.
    pub timeout: Duration,
    /// The maximum number of openings whose messages are delivered to one receiver concurrently.
    pub lines: usize,
    /// Initial and maximum delay after a failure. The delay doubles after each failure, with jitter.
    pub back_off: (Duration, Duration),
    /// A message becomes a dead letter after the receiver has rejected it this many times.
    pub refusals: u32,
    /// A message is given up as a dead letter if an attempt fails after it has been pending this long. The time
    /// starts again after a long wait for the views.
    pub give_up_after: Duration,
    /// Whether to suspend delivery to a receiver that responds with 410 Gone.
    pub stop_when_gone: bool,
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self {
            timeout: Duration::from_secs(10),
            lines: 8,
            back_off: (Duration::from_secs(1), Duration::from_mins(5)),
            refusals: 8,
            give_up_after: Duration::from_hours(72),
            stop_when_gone: false,
        }
    }
}

/// Delivers webhooks to one receiver.
pub struct Dispatcher {
    outbox: Arc<dyn Outbox>,
    receivers: Arc<Vec<Receiver>>,
    /// The index of this dispatcher's receiver in `receivers`.
    receiver_index: usize,
    policy: RetryPolicy,
    /// Adds seat labels and amounts to messages, and recognises rehearsals.
    enricher: Option<Arc<MessageEnricher>>,
    client: Client<HttpsConnector<HttpConnector>, Full<Bytes>>,
    /// Whether the last attempt failed, so that an outage is logged only once.
    is_failing: AtomicBool,
    /// Whether the receiver has responded with 410 Gone.
    is_receiver_gone: AtomicBool,
}

/// Why a delivery attempt failed, and the minimum delay before a retry.
struct DeliveryError {
    failure: DeliveryFailure,
    min_retry_delay: Duration,
    /// Whether the receiver responded with 410 Gone.
    is_receiver_gone: bool,
}

impl DeliveryError {
    fn transient(fault: impl std::fmt::Display) -> Self {
        let failure = DeliveryFailure { fault: fault.to_string(), refused: false };
        Self { failure, min_retry_delay: Duration::ZERO, is_receiver_gone: false }
    }

    /// Classifies a response whose status is not a success.
    fn from_status(status: StatusCode, not_before: Duration) -> Self {
        use StatusCode as S;
        let is_transient = matches!(status, S::REQUEST_TIMEOUT | S::TOO_EARLY | S::TOO_MANY_REQUESTS);
        let refused = status.is_client_error() && !is_transient;
        let failure = DeliveryFailure { fault: format!("answered {status}"), refused };
        Self { failure, min_retry_delay: not_before, is_receiver_gone: status == S::GONE }
    }
}

impl Dispatcher {
    /// Creates a dispatcher for each of `receivers`.
    ///
    /// # Errors
    /// TLS cannot be initialised.
    pub fn for_all(
        outbox: &Arc<dyn Outbox>,
        receivers: &Arc<Vec<Receiver>>,
        policy: RetryPolicy,
    ) -> Result<Vec<Self>, rustls::Error> {
        let tls = HttpsConnectorBuilder::new().with_tls_config(trust::tls_client_config()?);
        let client = Client::builder(TokioExecutor::new()).build(tls.https_or_http().enable_http1().build());
        let dispatcher = |index| Self {
            outbox: Arc::clone(outbox),
            receivers: Arc::clone(receivers),
            receiver_index: index,
            policy,
            enricher: None,
            client: client.clone(),
            is_failing: AtomicBool::new(false),
            is_receiver_gone: AtomicBool::new(false),
        };
        Ok((0..receivers.len()).map(dispatcher).collect())
    }

    /// Makes the dispatcher complete its messages from the views, and drop those of rehearsals unless its receiver
    /// asks for them.
    #[must_use]
    pub fn with_enricher(self, enricher: &Arc<MessageEnricher>) -> Self {
        Self { enricher: Some(Arc::clone(enricher)), ..self }
    }

    fn receiver(&self) -> &Receiver {
        &self.receivers[self.receiver_index]
    }

    fn lease_duration(&self) -> Duration {
        self.policy.timeout + LEASE_MARGIN
    }

    /// Delivers messages until `stop` is cancelled. Attempts in progress are finished first.
    pub async fn run(self, stop: CancellationToken) {
        LogContext::webhooks(&self.receiver().name).scope(self.dispatch(stop)).await;
    }

    async fn dispatch(self, stop: CancellationToken) {
        let dispatcher = Arc::new(self);
        let mut deliveries = JoinSet::new();
        let mut is_outbox_down = false;

        while !stop.is_cancelled() {
            if dispatcher.policy.stop_when_gone && dispatcher.is_receiver_gone.load(Ordering::Relaxed) {
                // Send nothing more. Pending messages stay in the outbox until the receiver is reconfigured.
                stop.cancelled().await;
                break;
            }

            let capacity = dispatcher.policy.lines - deliveries.len();
            let name = &dispatcher.receiver().name;
            let taken =
                with_outbox_timeout(dispatcher.outbox.take(name, capacity, dispatcher.lease_duration()))
                    .await;
            if let Err(error) = &taken
                && !is_outbox_down
            {
                warn!(receiver = name, %error, "cannot dispatch webhooks; retrying");
            }
            is_outbox_down = taken.is_err();

            for queue in taken.unwrap_or_default() {
                let delivery = Arc::clone(&dispatcher).deliver_queue(queue, stop.clone());
                deliveries.spawn(LogContext::current().scope(delivery));
            }

            tokio::select! {
                () = stop.cancelled() => {}
                Some(_) = deliveries.join_next() => {}
                () = tokio::time::sleep(POLL_INTERVAL) => {}
            }
        }

        deliveries.join_all().await;
    }

    /// Delivers the next messages of an opening whose webhook queue this dispatcher has reserved.
    async fn deliver_queue(self: Arc<Self>, queue: DeliveryQueue, stop: CancellationToken) {
        match self.try_deliver_queue(&queue, &stop).await {
            Ok(()) | Err(OutboxError::Lost) => {}
            // A delivery that could not be recorded is repeated when the lease expires.
            Err(error) => {
                warn!(
                    receiver = queue.receiver, opening = %queue.opening, %error,
                    "failed to store a webhook's state"
                )
            }
        }
    }

    async fn try_deliver_queue(
        &self,
        queue: &DeliveryQueue,
        stop: &CancellationToken,
    ) -> Result<(), OutboxError> {
        let mut is_rehearsal = None;
        for message in with_outbox_timeout(self.outbox.next(queue, MAX_MESSAGES_PER_LEASE)).await? {
            if stop.is_cancelled() {
                break;
            }

            let Ok(body) = self.outgoing_body(queue, &message, &mut is_rehearsal).await else {
                return with_outbox_timeout(self.wait_for_views(queue, &message)).await;
            };
            let Some(body) = body else {
                with_outbox_timeout(self.outbox.delivered(queue, &message, self.lease_duration())).await?;
                continue;
            };
            if is_waiting_for_views(&message) {
                // The wait was not the receiver's fault, so it must not use up the retries of any message behind this one.
                with_outbox_timeout(self.outbox.restart_retries(queue)).await?;
                break;
            }

            // The outbox must keep the stored body, because a retry needs the fares that enrichment removes.
            let outgoing = Message { body, ..message.clone() };
            let sent = tokio::time::timeout(self.policy.timeout, self.send(&outgoing)).await;
            let sent = sent.unwrap_or_else(|_| {
                Err(DeliveryError::transient(format_args!("no response within {:?}", self.policy.timeout)))
            });
            let Err(fault) = sent else {
                self.record_success();
                self.increment_counter("usher_webhooks_delivered_total");
                with_outbox_timeout(self.outbox.delivered(queue, &message, self.lease_duration())).await?;
                continue;
            };

            self.increment_counter("usher_webhooks_failed_total");
            if fault.is_receiver_gone {
                self.record_gone(queue);
                if self.policy.stop_when_gone {
                    let delay = self.retry_delay(&message, &fault);
                    return with_outbox_timeout(self.outbox.failed(queue, &message, &fault.failure, delay))
                        .await;
                }
            }
            if !self.should_dead_letter(&message, &fault) {
                self.record_failure(queue, &message, &fault);
                let delay = self.retry_delay(&message, &fault);
                return with_outbox_timeout(self.outbox.failed(queue, &message, &fault.failure, delay)).await;
            }

            with_outbox_timeout(self.outbox.bury(queue, &message, &fault.failure, self.lease_duration()))
                .await?;
            self.increment_counter("usher_webhooks_dead_total");
            let receiver = &queue.receiver;
            let id = &message.id;
            let fault = &fault.failure.fault;
            error!(
                receiver, opening = %queue.opening, id, fault,
                "dead-lettered a webhook; an operator can redrive it"
            );
        }

        with_outbox_timeout(self.outbox.give_back(queue, Duration::ZERO)).await
    }

    /// Returns the body to send, or `None` if the receiver does not get the message. `is_rehearsal` caches whether the
    /// queue's opening is one.
    async fn outgoing_body(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        is_rehearsal: &mut Option<bool>,
    ) -> Result<Option<String>, ViewNotReady> {
        let Some(enricher) = &self.enricher else { return Ok(Some(message.unmarked_body())) };
        let is_rehearsal = match *is_rehearsal {
            Some(known) => known,
            None => *is_rehearsal.insert(enricher.is_rehearsal(&queue.opening, message).await?),
        };

        if is_rehearsal && message.is_withholdable() && !self.receiver().wants_rehearsals {
            return Ok(None);
        }
        enricher.enriched_body(&queue.opening, message, is_rehearsal).await.map(Some)
    }

    /// Releases a queue whose next `message` the views cannot describe yet.
    async fn wait_for_views(&self, queue: &DeliveryQueue, message: &Message) -> Result<(), OutboxError> {
        if !message.is_older_than(LONG_VIEW_WAIT) {
            tokio::time::sleep(VIEW_RETRY_DELAY).await;
            return self.outbox.give_back(queue, Duration::ZERO).await;
        }
        if is_waiting_for_views(message) {
            return self.outbox.give_back(queue, LONG_VIEW_RETRY_DELAY).await;
        }

        warn!(
            receiver = queue.receiver, opening = %queue.opening,
            "webhooks wait for the booking view or the directory; check the projectors"
        );
        let failure = DeliveryFailure { fault: WAITING_FOR_VIEWS.to_owned(), refused: false };
        self.outbox.failed(queue, message, &failure, LONG_VIEW_RETRY_DELAY).await
    }

    async fn send(&self, message: &Message) -> Result<(), DeliveryError> {
        let receiver = self.receiver();
        let now = Timestamp::now();
        let signature = receiver.sign(message, now).map_err(DeliveryError::transient)?;
        let request = Request::post(receiver.url.clone())
            .header(header::CONTENT_TYPE, "application/cloudevents+json; charset=utf-8")
            .header(header::USER_AGENT, concat!("usher/", env!("CARGO_PKG_VERSION")))
            .header("webhook-id", &message.id)
            .header("webhook-timestamp", now.0.div_euclid(1_000).to_string())
            .header("webhook-signature", signature)
            .body(Full::new(Bytes::from(message.body.clone())))
            .map_err(DeliveryError::transient)?;
        let response = self
            .client
            .request(request)
            .await
            .map_err(|error| DeliveryError::transient(error_chain(&error)))?;
        let status = response.status();
        let after = response.headers().get(header::RETRY_AFTER).and_then(|after| after.to_str().ok());
        let not_before = after.and_then(parse_retry_after).unwrap_or_default().min(self.policy.back_off.1);
        // Only the status matters, but draining the body lets the connection be reused.
        drop(Limited::new(response.into_body(), MAX_RESPONSE_BYTES).collect().await);
        if status.is_success() { Ok(()) } else { Err(DeliveryError::from_status(status, not_before)) }
    }

    /// Whether a message has used up its retries.
    fn should_dead_letter(&self, message: &Message, fault: &DeliveryError) -> bool {
        let refused = fault.failure.refused && message.refusals + 1 >= self.policy.refusals;
        refused || message.is_older_than(self.policy.give_up_after)
    }

    /// Returns the delay before a failed message is sent again.
    fn retry_delay(&self, message: &Message, fault: &DeliveryError) -> Duration {
        let (first, max) = self.policy.back_off;
        let backoff = Backoff::new(first, max).with_jitter(0.75, 1.25);
        backoff.jittered(message.attempts, rand::random()).max(fault.min_retry_delay)
    }

    fn increment_counter(&self, metric: &'static str) {
        metrics::counter!(metric, "receiver" => self.receiver().name.clone()).increment(1);
    }

    fn record_success(&self) {
        if self.is_receiver_gone.swap(false, Ordering::Relaxed) {
            metrics::gauge!("usher_webhooks_gone", "receiver" => self.receiver().name.clone()).set(0.0);
        }
        if self.is_failing.swap(false, Ordering::Relaxed) {
            info!(receiver = self.receiver().name, "the webhook receiver has recovered");
        }
    }

    /// Logs and reports that the receiver responded with 410 Gone.
    fn record_gone(&self, queue: &DeliveryQueue) {
        metrics::gauge!("usher_webhooks_gone", "receiver" => self.receiver().name.clone()).set(1.0);
        if !self.is_receiver_gone.swap(true, Ordering::Relaxed) {
            let what_to_do = match self.policy.stop_when_gone {
                true => "delivery is suspended until usher restarts: remove the receiver, or change its url",
                false => "rejected webhooks are dead-lettered: remove the receiver, or change its url",
            };
            error!(receiver = queue.receiver, what_to_do, "the webhook receiver responded with 410 Gone");
        }
    }

    fn record_failure(&self, queue: &DeliveryQueue, message: &Message, fault: &DeliveryError) {
        if !self.is_failing.swap(true, Ordering::Relaxed) {
            let receiver = &queue.receiver;
            let id = &message.id;
            let fault = &fault.failure.fault;
            warn!(
                receiver, opening = %queue.opening, id, fault,
                "webhook delivery failed; retrying"
            );
        }
    }
}

fn is_waiting_for_views(message: &Message) -> bool {
    message.fault.as_deref() == Some(WAITING_FOR_VIEWS)
}

/// Parses a `Retry-After` value, given in seconds or as a date.
fn parse_retry_after(after: &str) -> Option<Duration> {
    let after = after.trim();
    let until = |at: SystemTime| at.duration_since(SystemTime::now()).unwrap_or_default();
    after.parse().map(Duration::from_secs).ok().or_else(|| httpdate::parse_http_date(after).ok().map(until))
}

/// Formats an error and its sources on one line, truncated.
fn error_chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        text.push_str(": ");
        text.push_str(&error.to_string());
        cause = error.source();
    }
    text.chars().take(MAX_ERROR_CHARS).collect()
}
