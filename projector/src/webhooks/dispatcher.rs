//! Takes what waits for a receiver from the outbox to it, in order per opening.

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
use usher_reach::backoff::Backoff;
use usher_reach::trust;

use super::message::Message;
use super::naming::{self, Naming};
use super::outbox::{Failure, Line, Outbox, OutboxError, in_time};
use super::receiver::Receiver;
use crate::booking::SeatNames;

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_projector::webhooks::courier";

/// How often to look whether there is something to send.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// The most messages of one line before others have their turn.
const AT_ONCE: usize = 128;
/// The most of an answer that is read, for the sake of its connection.
const ANSWER_BYTES: usize = 64 * 1024;
/// A lease is longer than an attempt by this.
const LEASE_BEYOND: Duration = Duration::from_secs(30);
/// The most of a fault that is kept.
const FAULT_CHARS: usize = 300;

/// How messages are sent.
#[derive(Debug, Clone, Copy)]
pub struct RetryPolicy {
    /// How long an attempt may take.
    pub timeout: Duration,
    /// How many lines of a receiver are told at once.
    pub lines: usize,
    /// How long to wait after a failure: at first, at most; twice as long
    /// after each, with jitter.
    pub back_off: (Duration, Duration),
    /// A message that the receiver refuses so often is a dead letter.
    pub refusals: u32,
    /// A message that waits for so long, when an attempt fails, is one too.
    pub give_up_after: Duration,
    /// How old a message may be that waits for what people call its seats.
    pub names_within: Duration,
    /// Whether a receiver that answers 410 is sent nothing more.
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
            names_within: Duration::from_mins(1),
            stop_when_gone: false,
        }
    }
}

/// Tells one receiver.
pub struct Dispatcher {
    outbox: Arc<dyn Outbox>,
    receivers: Arc<Vec<Receiver>>,
    /// Which of them.
    index: usize,
    policy: RetryPolicy,
    /// Who knows what people call seats.
    names: Option<Naming>,
    client: Client<HttpsConnector<HttpConnector>, Full<Bytes>>,
    /// Whether the last attempt failed, so that an outage is told once.
    is_away: AtomicBool,
    /// Whether the receiver has said that it is gone for good.
    is_gone: AtomicBool,
}

/// Why an attempt failed, and when to try again at the earliest.
struct Fault {
    failure: Failure,
    not_before: Duration,
    /// It answered 410: it is gone for good.
    gone: bool,
}

impl Fault {
    fn away(fault: impl std::fmt::Display) -> Self {
        let failure = Failure { fault: fault.to_string(), refused: false };
        Self { failure, not_before: Duration::ZERO, gone: false }
    }

    /// What an answer means that does not say that the message was taken.
    fn answered(status: StatusCode, not_before: Duration) -> Self {
        use StatusCode as S;
        let passing = matches!(status, S::REQUEST_TIMEOUT | S::TOO_EARLY | S::TOO_MANY_REQUESTS);
        let refused = status.is_client_error() && !passing;
        let failure = Failure { fault: format!("answered {status}"), refused };
        Self { failure, not_before, gone: status == S::GONE }
    }
}

impl Dispatcher {
    /// A courier for each of `receivers`.
    ///
    /// # Errors
    /// The cryptography of TLS cannot be used.
    pub fn for_all(
        outbox: &Arc<dyn Outbox>,
        receivers: &Arc<Vec<Receiver>>,
        policy: RetryPolicy,
    ) -> Result<Vec<Self>, rustls::Error> {
        let tls = HttpsConnectorBuilder::new().with_tls_config(trust::tls()?);
        let client = Client::builder(TokioExecutor::new()).build(tls.https_or_http().enable_http1().build());
        let dispatcher = |index| Self {
            outbox: Arc::clone(outbox),
            receivers: Arc::clone(receivers),
            index,
            policy,
            names: None,
            client: client.clone(),
            is_away: AtomicBool::new(false),
            is_gone: AtomicBool::new(false),
        };
        Ok((0..receivers.len()).map(dispatcher).collect())
    }

    /// The same, with what people call the seats that it tells of.
    #[must_use]
    pub fn naming(self, names: &Arc<SeatNames>) -> Self {
        Self { names: Some(Naming::new(names)), ..self }
    }

    fn receiver(&self) -> &Receiver {
        &self.receivers[self.index]
    }

    fn lease(&self) -> Duration {
        self.policy.timeout + LEASE_BEYOND
    }

    /// Sends what waits, and what will, until told to stop; an attempt under
    /// way is finished first.
    pub async fn run(self, stop: CancellationToken) {
        let dispatcher = Arc::new(self);
        let mut lines = JoinSet::new();
        let mut is_outbox_away = false;
        while !stop.is_cancelled() {
            if dispatcher.policy.stop_when_gone && dispatcher.is_gone.load(Ordering::Relaxed) {
                // What waits stays, for whoever comes in its place.
                stop.cancelled().await;
                break;
            }
            let capacity = dispatcher.policy.lines - lines.len();
            let name = &dispatcher.receiver().name;
            let taken = in_time(dispatcher.outbox.take(name, capacity, dispatcher.lease())).await;
            if let Err(error) = &taken
                && !is_outbox_away
            {
                warn!(target: LOG_TARGET, receiver = name, %error, "cannot dispatch webhooks; retrying");
            }
            is_outbox_away = taken.is_err();
            for line in taken.unwrap_or_default() {
                lines.spawn(Arc::clone(&dispatcher).tell(line, stop.clone()));
            }
            tokio::select! {
                () = stop.cancelled() => {}
                Some(_) = lines.join_next() => {}
                () = tokio::time::sleep(LOOK_EVERY) => {}
            }
        }
        lines.join_all().await;
    }

    /// Tells a line's next messages.
    async fn tell(self: Arc<Self>, line: Line, stop: CancellationToken) {
        match self.tell_line(&line, &stop).await {
            Ok(()) | Err(OutboxError::Lost) => {}
            // What was sent and not kept is sent again when the lease is over.
            Err(error) => {
                warn!(
                    target: LOG_TARGET, receiver = line.receiver, opening = %line.opening, %error,
                    "failed to store a webhook's state"
                )
            }
        }
    }

    async fn tell_line(&self, line: &Line, stop: &CancellationToken) -> Result<(), OutboxError> {
        for mut message in in_time(self.outbox.next(line, AT_ONCE)).await? {
            if stop.is_cancelled() {
                break;
            }
            if let Some(names) = &self.names {
                let Some(body) = names.body(&line.opening, &message, self.policy.names_within).await else {
                    tokio::time::sleep(naming::ASK_AGAIN).await;
                    break;
                };
                message.body = body;
            }
            let sent = tokio::time::timeout(self.policy.timeout, self.send(&message)).await;
            let sent = sent.unwrap_or_else(|_| {
                Err(Fault::away(format_args!("no response within {:?}", self.policy.timeout)))
            });
            let Err(fault) = sent else {
                self.is_there();
                self.count("usher_webhooks_delivered_total");
                in_time(self.outbox.delivered(line, &message, self.lease())).await?;
                continue;
            };
            self.count("usher_webhooks_failed_total");
            if fault.gone {
                self.leaves(line);
                if self.policy.stop_when_gone {
                    let again_in = self.again_in(&message, &fault);
                    return in_time(self.outbox.failed(line, &message, &fault.failure, again_in)).await;
                }
            }
            if !self.is_lost(&message, &fault) {
                self.is_not_there(line, &message, &fault);
                let again_in = self.again_in(&message, &fault);
                return in_time(self.outbox.failed(line, &message, &fault.failure, again_in)).await;
            }
            in_time(self.outbox.bury(line, &message, &fault.failure, self.lease())).await?;
            self.count("usher_webhooks_dead_total");
            let (receiver, id, fault) = (&line.receiver, &message.id, &fault.failure.fault);
            error!(
                target: LOG_TARGET, receiver, opening = %line.opening, id, fault,
                "dead-lettered a webhook; an operator can redrive it"
            );
        }
        in_time(self.outbox.give_back(line)).await
    }

    async fn send(&self, message: &Message) -> Result<(), Fault> {
        let (receiver, now) = (self.receiver(), Timestamp::now());
        let signature = receiver.sign(message, now).map_err(Fault::away)?;
        let request = Request::post(receiver.url.clone())
            .header(header::CONTENT_TYPE, "application/cloudevents+json; charset=utf-8")
            .header(header::USER_AGENT, concat!("usher/", env!("CARGO_PKG_VERSION")))
            .header("webhook-id", &message.id)
            .header("webhook-timestamp", now.0.div_euclid(1_000).to_string())
            .header("webhook-signature", signature)
            .body(Full::new(Bytes::from(message.body.clone())))
            .map_err(Fault::away)?;
        let answer = self.client.request(request).await.map_err(|error| Fault::away(causes(&error)))?;
        let status = answer.status();
        let after = answer.headers().get(header::RETRY_AFTER).and_then(|after| after.to_str().ok());
        let not_before = after.and_then(wait).unwrap_or_default().min(self.policy.back_off.1);
        // Its status has said all; a connection whose answer was read serves again.
        drop(Limited::new(answer.into_body(), ANSWER_BYTES).collect().await);
        if status.is_success() { Ok(()) } else { Err(Fault::answered(status, not_before)) }
    }

    /// Whether a message is not sent again.
    fn is_lost(&self, message: &Message, fault: &Fault) -> bool {
        let waited = Timestamp::now().0.saturating_sub(message.since.0);
        let refused = fault.failure.refused && message.refusals + 1 >= self.policy.refusals;
        refused || u128::try_from(waited).is_ok_and(|waited| waited >= self.policy.give_up_after.as_millis())
    }

    /// When to send a message again that was sent in vain.
    fn again_in(&self, message: &Message, fault: &Fault) -> Duration {
        let (first, most) = self.policy.back_off;
        let backoff = Backoff::new(first, most).with_jitter(0.75, 1.25);
        backoff.jittered(message.attempts, rand::random()).max(fault.not_before)
    }

    fn count(&self, what: &'static str) {
        metrics::counter!(what, "receiver" => self.receiver().name.clone()).increment(1);
    }

    fn is_there(&self) {
        if self.is_gone.swap(false, Ordering::Relaxed) {
            metrics::gauge!("usher_webhooks_gone", "receiver" => self.receiver().name.clone()).set(0.0);
        }
        if self.is_away.swap(false, Ordering::Relaxed) {
            info!(target: LOG_TARGET, receiver = self.receiver().name, "the webhook receiver has recovered");
        }
    }

    /// The receiver says that it is gone for good.
    fn leaves(&self, line: &Line) {
        metrics::gauge!("usher_webhooks_gone", "receiver" => self.receiver().name.clone()).set(1.0);
        if !self.is_gone.swap(true, Ordering::Relaxed) {
            let what_to_do = match self.policy.stop_when_gone {
                true => "delivery is suspended until usher restarts: remove the receiver, or change its url",
                false => "rejected webhooks are dead-lettered: remove the receiver, or change its url",
            };
            error!(
                target: LOG_TARGET, receiver = line.receiver, what_to_do,
                "the webhook receiver responded with 410 Gone"
            );
        }
    }

    fn is_not_there(&self, line: &Line, message: &Message, fault: &Fault) {
        if !self.is_away.swap(true, Ordering::Relaxed) {
            let (receiver, id, fault) = (&line.receiver, &message.id, &fault.failure.fault);
            warn!(
                target: LOG_TARGET, receiver, opening = %line.opening, id, fault,
                "webhook delivery failed; retrying"
            );
        }
    }
}

/// What `Retry-After` says: seconds, or a date.
fn wait(after: &str) -> Option<Duration> {
    let after = after.trim();
    let until = |at: SystemTime| at.duration_since(SystemTime::now()).unwrap_or_default();
    after.parse().map(Duration::from_secs).ok().or_else(|| httpdate::parse_http_date(after).ok().map(until))
}

/// An error with what caused it, in a line.
fn causes(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        text.push_str(": ");
        text.push_str(&error.to_string());
        cause = error.source();
    }
    text.chars().take(FAULT_CHARS).collect()
}
