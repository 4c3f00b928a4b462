//! Whether brokers can be reached, and what librdkafka says, without its
//! repeating itself: one outage is one line, not one a second from each of
//! twenty clients.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use parking_lot::{Condvar, Mutex, MutexGuard};
use rdkafka::ClientContext;
use rdkafka::client::OAuthToken;
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::consumer::{BaseConsumer, ConsumerContext};
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use tracing::{error, info, warn};

use super::reasons;
use super::security::Security;

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_log::kafka::contact";

/// For how long the same kind of line is not said again.
const LOG_THROTTLE_INTERVAL: Duration = Duration::from_secs(60);
/// The most kinds of lines that are told apart.
const MAX_LOG_KINDS: usize = 256;
/// The most errors taken off a client at once.
const MAX_EVENTS_PER_DRAIN: usize = 256;
/// For how long a known reason explains faults that have none of their own.
const FAILURE_CAUSE_TTL: Duration = Duration::from_secs(30);

/// Shared by all clients of one log. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(super) struct BrokerHealth(Arc<State>);

#[derive(Debug, Default)]
struct State {
    security: Security,
    is_unreachable: AtomicBool,
    throttles: Mutex<HashMap<String, LogThrottle>>,
    /// Why a broker could not be reached, in plain words, and when.
    last_cause: Mutex<Option<(Instant, String)>>,
}

#[derive(Debug)]
struct LogThrottle {
    at: Instant,
    held_back: u64,
}

impl BrokerHealth {
    /// For clients that log in as `security` says.
    pub(super) fn new(security: &Security) -> Self {
        Self(Arc::new(State { security: security.clone(), ..State::default() }))
    }

    /// Something came back from a broker.
    pub(super) fn mark_reachable(&self) {
        if self.0.is_unreachable.load(Ordering::Relaxed)
            && self.0.is_unreachable.swap(false, Ordering::Relaxed)
        {
            info!(target: LOG_TARGET, "reconnected to Kafka");
        }
    }

    /// No broker is reached at all.
    fn mark_unreachable(&self, reason: &str) {
        if !self.0.is_unreachable.swap(true, Ordering::Relaxed) {
            warn!(target: LOG_TARGET, reason, "Kafka cannot be reached; retrying");
        }
    }

    /// Why brokers could not be reached a moment ago, where that has a name.
    fn recent_cause(&self) -> Option<String> {
        let why = self.0.last_cause.lock();
        why.as_ref().filter(|(at, _)| at.elapsed() < FAILURE_CAUSE_TTL).map(|(_, why)| why.clone())
    }

    /// A broker does not take us.
    fn record_refusal(&self, why: String) {
        if let Some(held_back) = self.throttle_log(&why) {
            warn!(target: LOG_TARGET, held_back, "Kafka: {why}");
        }
        *self.0.last_cause.lock() = Some((Instant::now(), why));
    }

    /// Whether a broker said no a moment ago, or something like it.
    pub(super) fn has_recent_cause(&self) -> bool {
        self.recent_cause().is_some()
    }

    /// What is said of `fault`: librdkafka answers "transport failure" to
    /// whoever asks, and tells the reason here.
    pub(super) fn explain(&self, fault: &KafkaError) -> String {
        use RDKafkaErrorCode::{
            AllBrokersDown, Authentication, BrokerTransportFailure, OperationTimedOut, SSL,
        };
        let is_connection_error = matches!(
            fault.rdkafka_error_code(),
            Some(AllBrokersDown | Authentication | BrokerTransportFailure | OperationTimedOut | SSL)
        );
        self.recent_cause().filter(|_| is_connection_error).unwrap_or_else(|| fault.to_string())
    }

    /// How many lines of this kind were held back since the last one that was
    /// said, or none when this one is to be held back too.
    pub(super) fn throttle_log(&self, kind: &str) -> Option<u64> {
        self.throttle_log_at(kind, Instant::now())
    }

    fn throttle_log_at(&self, kind: &str, now: Instant) -> Option<u64> {
        let mut throttles = self.0.throttles.lock();
        if let Some(before) = throttles.get_mut(kind) {
            if now.duration_since(before.at) < LOG_THROTTLE_INTERVAL {
                before.held_back += 1;
                return None;
            }
            before.at = now;
            return Some(std::mem::take(&mut before.held_back));
        }
        if throttles.len() >= MAX_LOG_KINDS {
            throttles.clear();
        }
        throttles.insert(kind.to_owned(), LogThrottle { at: now, held_back: 0 });
        Some(0)
    }
}

impl ClientContext for BrokerHealth {
    const ENABLE_REFRESH_OAUTH_TOKEN: bool = true;

    fn generate_oauth_token(&self, _: Option<&str>) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        self.0.security.token()
    }

    fn log(&self, level: RDKafkaLogLevel, facility: &str, line: &str) {
        use RDKafkaLogLevel::{Alert, Critical, Debug, Emerg, Error, Info, Notice, Warning};
        // Some faults are only told here.
        if facility == "FAIL"
            && let Some(why) = reasons::diagnose(line)
        {
            return self.record_refusal(why);
        }
        // Options may be for producers only, or for consumers.
        if matches!(level, Notice | Info | Debug) || facility == "CONFWARN" {
            tracing::debug!(target: "librdkafka", facility, "{line}");
            return;
        }
        let Some(held_back) = self.throttle_log(facility) else { return };
        match level {
            Emerg | Alert | Critical => error!(target: "librdkafka", facility, held_back, "{line}"),
            Error | Warning | Notice | Info | Debug => {
                warn!(target: "librdkafka", facility, held_back, "{line}");
            }
        }
    }

    fn error(&self, fault: KafkaError, reason: &str) {
        let code = fault.rdkafka_error_code();
        // Not an error: readers ask to be notified of it.
        if code == Some(RDKafkaErrorCode::PartitionEOF) {
            return;
        }
        if matches!(code, Some(RDKafkaErrorCode::Authentication | RDKafkaErrorCode::SSL)) {
            self.0.security.notify_rejected();
        }
        if code == Some(RDKafkaErrorCode::AllBrokersDown) {
            return self.mark_unreachable(self.recent_cause().as_deref().unwrap_or(reason));
        }
        if let Some(why) = reasons::diagnose(reason) {
            return self.record_refusal(why);
        }
        *self.0.last_cause.lock() = None;
        match code {
            // Each is followed by "all brokers down" if it was the last one.
            Some(RDKafkaErrorCode::BrokerTransportFailure | RDKafkaErrorCode::Resolve) => {
                tracing::debug!(target: "librdkafka", "{reason}");
            }
            code => {
                let kind = code.map_or_else(|| fault.to_string(), |code| format!("{code:?}"));
                if let Some(held_back) = self.throttle_log(&kind) {
                    warn!(target: LOG_TARGET, %fault, held_back, "Kafka: {reason}");
                }
            }
        }
    }
}

impl ConsumerContext for BrokerHealth {}

/// Takes what a client says that nobody reads from: log lines and errors, which
/// would pile up, and its wish for a token.
pub(super) fn drain_events(client: &BaseConsumer<BrokerHealth>) {
    // Without a time it would take one of them.
    let taken = |_: &usize| client.poll(Duration::from_millis(1)).is_some();
    (0..MAX_EVENTS_PER_DRAIN).take_while(taken).for_each(drop);
}

/// How many clients are being ended.
static CLOSING_CLIENTS: (Mutex<usize>, Condvar) = (Mutex::new(0), Condvar::new());

fn closing_count() -> MutexGuard<'static, usize> {
    CLOSING_CLIENTS.0.lock()
}

/// Counts a client while it is being ended.
struct ClosingGuard;

impl Drop for ClosingGuard {
    fn drop(&mut self) {
        *closing_count() -= 1;
        CLOSING_CLIENTS.1.notify_all();
    }
}

/// Drops a client in a thread of its own: that waits for librdkafka's threads.
pub(super) fn drop_in_background<T: Send + 'static>(client: T) {
    *closing_count() += 1;
    let (client, counted) = (client, ClosingGuard);
    let dropper = std::thread::Builder::new().name("usher-kafka-end".to_owned());
    let end = move || {
        drop(client);
        drop(counted);
    };
    if let Err(fault) = dropper.spawn(end) {
        warn!(target: LOG_TARGET, %fault, "cannot start a thread to close a Kafka client; closed it synchronously");
    }
}

/// Waits until all clients that were dropped are ended, at most so long; whether they are.
///
/// For a process that exits: what librdkafka's threads still use is taken down then, and
/// the process would crash.
pub fn wait_for_closed_clients(timeout: Duration) -> bool {
    let mut count = closing_count();
    CLOSING_CLIENTS.1.wait_while_for(&mut count, |count| *count > 0, timeout);
    *count == 0
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[test]
    fn the_same_kind_of_line_is_said_once_a_minute_with_the_number_held_back() {
        let (contact, start) = (BrokerHealth::default(), Instant::now());
        assert_eq!(contact.throttle_log_at("FAIL", start), Some(0));
        assert_eq!(contact.throttle_log_at("FAIL", start + LOG_THROTTLE_INTERVAL / 2), None);
        assert_eq!(contact.throttle_log_at("FAIL", start + LOG_THROTTLE_INTERVAL / 2), None);
        assert_eq!(
            contact.throttle_log_at("REQTMOUT", start + LOG_THROTTLE_INTERVAL / 2),
            Some(0),
            "another kind"
        );
        assert_eq!(contact.throttle_log_at("FAIL", start + LOG_THROTTLE_INTERVAL), Some(2));
    }

    #[test]
    fn whoever_drops_a_client_does_not_wait_for_its_end() {
        /// Its end takes until the test goes on.
        struct SlowDrop(mpsc::Receiver<()>, mpsc::Sender<bool>);
        impl Drop for SlowDrop {
            fn drop(&mut self) {
                let _ = self.1.send(self.0.recv_timeout(Duration::from_secs(10)).is_ok());
            }
        }
        let ((go_on, waits), (says, ended)) = (mpsc::channel(), mpsc::channel());
        drop_in_background(SlowDrop(waits, says));
        assert!(!wait_for_closed_clients(Duration::from_millis(1)), "whoever exits waits for it");
        let _ = go_on.send(());
        assert_eq!(ended.recv(), Ok(true), "it ended on the spot");
        assert!(wait_for_closed_clients(Duration::from_secs(10)));
    }

    #[test]
    fn kinds_are_bounded() {
        let (contact, now) = (BrokerHealth::default(), Instant::now());
        for i in 0..10 * MAX_LOG_KINDS {
            assert_eq!(contact.throttle_log_at(&i.to_string(), now), Some(0));
        }
        assert!(contact.0.throttles.lock().len() <= MAX_LOG_KINDS);
    }
}
