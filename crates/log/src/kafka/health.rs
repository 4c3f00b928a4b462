//! Tracks broker reachability and throttles librdkafka's logging, so that an outage produces one log line
//! instead of one per second from each client.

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
use usher_telemetry::LogThrottle;

use super::broker_clocks::BrokerClocks;
use super::reasons;
use super::security::Security;

/// The minimum interval between log lines of the same kind.
const LOG_THROTTLE_INTERVAL: Duration = Duration::from_secs(60);
/// The maximum number of client events handled in one call.
const MAX_EVENTS_PER_DRAIN: usize = 256;
/// How long a diagnosed cause is used to explain generic connection errors.
const FAILURE_CAUSE_TTL: Duration = Duration::from_secs(30);

/// Broker reachability and log throttling, shared by all clients of one log. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(super) struct BrokerHealth(Arc<HealthState>);

#[derive(Debug, Default)]
struct HealthState {
    security: Security,
    is_unreachable: AtomicBool,
    throttle: LogThrottle<String>,
    clocks: BrokerClocks,
    /// The latest diagnosed cause of a connection failure, with its time.
    last_failure_cause: Mutex<Option<(Instant, String)>>,
}

impl BrokerHealth {
    /// Creates the state for clients that authenticate with `security`.
    pub(super) fn new(security: &Security) -> Self {
        Self(Arc::new(HealthState { security: security.clone(), ..HealthState::default() }))
    }

    pub(super) fn clocks(&self) -> &BrokerClocks {
        &self.0.clocks
    }

    /// Records a response from a broker, and logs the end of an outage.
    pub(super) fn mark_reachable(&self) {
        self.0.security.record_connection();
        if self.0.is_unreachable.load(Ordering::Relaxed)
            && self.0.is_unreachable.swap(false, Ordering::Relaxed)
        {
            info!("reconnected to Kafka");
        }
    }

    /// Records that no broker is reachable, and logs the start of an outage.
    fn mark_unreachable(&self, reason: &str) {
        if !self.0.is_unreachable.swap(true, Ordering::Relaxed) {
            warn!(reason, "Kafka cannot be reached; retrying");
        }
    }

    /// The diagnosed cause of a recent connection failure, if any.
    fn recent_failure_cause(&self) -> Option<String> {
        let why = self.0.last_failure_cause.lock();
        why.as_ref().filter(|(at, _)| at.elapsed() < FAILURE_CAUSE_TTL).map(|(_, why)| why.clone())
    }

    /// Explains a connection error. A broker that stops or starts hangs up just like one that expects another protocol,
    /// so that is not blamed on settings that have worked.
    fn diagnose(&self, reason: &str) -> Option<String> {
        if self.0.security.has_connected() && reasons::is_hang_up(reason) {
            return None;
        }
        reasons::diagnose_connection_error(reason)
    }

    /// Records and logs that a broker rejected the connection.
    fn record_refusal(&self, why: String) {
        if let Some(held_back) = self.throttle_log(&why) {
            warn!(held_back, "Kafka: {why}");
        }
        *self.0.last_failure_cause.lock() = Some((Instant::now(), why));
    }

    /// Whether a recent connection failure has a diagnosed cause.
    pub(super) fn has_recent_failure_cause(&self) -> bool {
        self.recent_failure_cause().is_some()
    }

    /// Describes `fault`. librdkafka gives callers only a generic "transport failure", so this substitutes
    /// the cause from its callbacks.
    pub(super) fn explain_error(&self, fault: &KafkaError) -> String {
        use RDKafkaErrorCode::{
            AllBrokersDown, Authentication, BrokerTransportFailure, OperationTimedOut, SSL,
        };
        let is_connection_error = matches!(
            fault.rdkafka_error_code(),
            Some(AllBrokersDown | Authentication | BrokerTransportFailure | OperationTimedOut | SSL)
        );
        self.recent_failure_cause().filter(|_| is_connection_error).unwrap_or_else(|| fault.to_string())
    }

    /// Returns `None` if this log line should be suppressed. Otherwise returns how many lines of its kind
    /// were suppressed since the last one.
    pub(super) fn throttle_log(&self, kind: &str) -> Option<u64> {
        self.0.throttle.admit(kind.to_owned(), LOG_THROTTLE_INTERVAL)
    }
}

impl ClientContext for BrokerHealth {
    const ENABLE_REFRESH_OAUTH_TOKEN: bool = true;

    fn generate_oauth_token(&self, _: Option<&str>) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        self.0.security.token()
    }

    fn log(&self, level: RDKafkaLogLevel, facility: &str, line: &str) {
        use RDKafkaLogLevel::{Alert, Critical, Debug, Emerg, Error, Info, Notice, Warning};
        // Some failures appear only in log lines, not in the error callback.
        if facility == "FAIL"
            && let Some(why) = self.diagnose(line)
        {
            return self.record_refusal(why);
        }
        // CONFWARN is expected, because some shared options apply only to producers or only to consumers.
        // librdkafka's own line about a hang-up guesses at settings too.
        if matches!(level, Notice | Info | Debug) || facility == "CONFWARN" || reasons::is_hang_up(line) {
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
        // Reaching a partition's end is not an error; readers ask to be notified of it.
        if code == Some(RDKafkaErrorCode::PartitionEOF) {
            return;
        }

        if matches!(code, Some(RDKafkaErrorCode::Authentication | RDKafkaErrorCode::SSL)) {
            self.0.security.notify_rejected();
        }
        if code == Some(RDKafkaErrorCode::AllBrokersDown) {
            return self.mark_unreachable(self.recent_failure_cause().as_deref().unwrap_or(reason));
        }
        if let Some(why) = self.diagnose(reason) {
            return self.record_refusal(why);
        }

        *self.0.last_failure_cause.lock() = None;
        match code {
            // An "all brokers down" error follows if this was the last reachable broker.
            Some(RDKafkaErrorCode::BrokerTransportFailure | RDKafkaErrorCode::Resolve) => {
                tracing::debug!(target: "librdkafka", "{reason}");
            }
            _ if reasons::is_hang_up(reason) => tracing::debug!(target: "librdkafka", "{reason}"),
            code => {
                let kind = code.map_or_else(|| fault.to_string(), |code| format!("{code:?}"));
                if let Some(held_back) = self.throttle_log(&kind) {
                    warn!(%fault, held_back, "Kafka: {reason}");
                }
            }
        }
    }
}

impl ConsumerContext for BrokerHealth {}

/// Handles the pending events of a client that is not otherwise polled: log lines and errors, which would
/// accumulate, and token refresh requests.
pub(super) fn drain_events(client: &BaseConsumer<BrokerHealth>) {
    // With a zero timeout, each poll would handle only one event.
    let taken = |_: &usize| client.poll(Duration::from_millis(1)).is_some();
    (0..MAX_EVENTS_PER_DRAIN).take_while(taken).for_each(drop);
}

/// The number of clients that are closing in the background.
static CLOSING_CLIENTS: (Mutex<usize>, Condvar) = (Mutex::new(0), Condvar::new());

fn lock_closing_client_count() -> MutexGuard<'static, usize> {
    CLOSING_CLIENTS.0.lock()
}

/// A guard that counts a Kafka client as closing until the guard is dropped.
struct ClosingGuard;

impl Drop for ClosingGuard {
    fn drop(&mut self) {
        *lock_closing_client_count() -= 1;
        CLOSING_CLIENTS.1.notify_all();
    }
}

/// Drops a client on its own thread, because dropping blocks until librdkafka's threads end.
pub(super) fn drop_in_background<T: Send + 'static>(client: T) {
    *lock_closing_client_count() += 1;
    let counted = ClosingGuard;
    let dropper = std::thread::Builder::new().name("usher-kafka-end".to_owned());
    let end = move || {
        drop(client);
        drop(counted);
    };
    if let Err(fault) = dropper.spawn(end) {
        warn!(%fault, "cannot start a thread to close a Kafka client; closed it synchronously");
    }
}

/// Waits up to `timeout` for all dropped clients to finish closing, and returns whether they did.
///
/// Call this before the process exits. Exiting frees resources that librdkafka's threads still use, which
/// would crash it.
pub fn wait_for_closed_clients(timeout: Duration) -> bool {
    let mut count = lock_closing_client_count();
    CLOSING_CLIENTS.1.wait_while_for(&mut count, |count| *count > 0, timeout);
    *count == 0
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[test]
    fn a_hang_up_is_blamed_on_the_settings_only_until_any_client_has_connected() {
        for line in [
            "a:1/1: Disconnected: connection reset by peer (after 4ms in state APIVERSION_QUERY)",
            "a:1/1: Disconnected: connection closed by peer (after 300ms in state UP)",
            "ssl://a:1/1: SSL handshake failed: Disconnected: connecting to a PLAINTEXT broker listener?",
        ] {
            let security = Security::default();
            let health = BrokerHealth::new(&security);
            assert!(health.diagnose(line).is_some(), "{line}");
            BrokerHealth::new(&security).mark_reachable();
            assert_eq!(health.diagnose(line), None);
            assert!(
                health.diagnose("sasl_ssl://a:1/1: SASL authentication error: Invalid password").is_some()
            );
        }
    }

    #[test]
    fn dropping_a_kafka_client_in_the_background_does_not_block() {
        /// Blocks in `drop` until the test releases it.
        struct SlowDrop(mpsc::Receiver<()>, mpsc::Sender<bool>);
        impl Drop for SlowDrop {
            fn drop(&mut self) {
                let _ = self.1.send(self.0.recv_timeout(Duration::from_secs(120)).is_ok());
            }
        }
        let ((go_on, waits), (says, ended)) = (mpsc::channel(), mpsc::channel());
        drop_in_background(SlowDrop(waits, says));
        assert!(
            !wait_for_closed_clients(Duration::from_millis(1)),
            "the client must count as open until its drop ends"
        );
        let _ = go_on.send(());
        assert_eq!(ended.recv(), Ok(true), "the drop must not block the caller");
        assert!(wait_for_closed_clients(Duration::from_secs(10)));
    }
}
