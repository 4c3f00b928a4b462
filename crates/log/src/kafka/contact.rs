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

/// For how long the same kind of line is not said again.
const QUIET: Duration = Duration::from_secs(60);
/// The most kinds of lines that are told apart.
const KINDS: usize = 256;
/// The most errors taken off a client at once.
const EVENTS_TAKEN: usize = 256;
/// For how long a known reason explains faults that have none of their own.
const EXPLAINS_FOR: Duration = Duration::from_secs(30);

/// Shared by all clients of one log. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(super) struct Contact(Arc<State>);

#[derive(Debug, Default)]
struct State {
    security: Security,
    away: AtomicBool,
    said: Mutex<HashMap<String, Said>>,
    /// Why a broker could not be reached, in plain words, and when.
    why: Mutex<Option<(Instant, String)>>,
}

#[derive(Debug)]
struct Said {
    at: Instant,
    held_back: u64,
}

impl Contact {
    /// For clients that log in as `security` says.
    pub(super) fn new(security: &Security) -> Self {
        Self(Arc::new(State { security: security.clone(), ..State::default() }))
    }

    /// Something came back from a broker.
    pub(super) fn reached(&self) {
        if self.0.away.load(Ordering::Relaxed) && self.0.away.swap(false, Ordering::Relaxed) {
            info!("reconnected to Kafka");
        }
    }

    /// No broker is reached at all.
    fn lost(&self, reason: &str) {
        if !self.0.away.swap(true, Ordering::Relaxed) {
            warn!(reason, "Kafka cannot be reached; retrying");
        }
    }

    /// Why brokers could not be reached a moment ago, where that has a name.
    fn why(&self) -> Option<String> {
        let why = self.0.why.lock();
        why.as_ref().filter(|(at, _)| at.elapsed() < EXPLAINS_FOR).map(|(_, why)| why.clone())
    }

    /// A broker does not take us.
    fn refused(&self, why: String) {
        if let Some(held_back) = self.may_say(&why) {
            warn!(held_back, "Kafka: {why}");
        }
        *self.0.why.lock() = Some((Instant::now(), why));
    }

    /// Whether a broker said no a moment ago, or something like it.
    pub(super) fn knows_why(&self) -> bool {
        self.why().is_some()
    }

    /// What is said of `fault`: librdkafka answers "transport failure" to
    /// whoever asks, and tells the reason here.
    pub(super) fn explain(&self, fault: &KafkaError) -> String {
        use RDKafkaErrorCode::{
            AllBrokersDown, Authentication, BrokerTransportFailure, OperationTimedOut, SSL,
        };
        let is_distance = matches!(
            fault.rdkafka_error_code(),
            Some(AllBrokersDown | Authentication | BrokerTransportFailure | OperationTimedOut | SSL)
        );
        self.why().filter(|_| is_distance).unwrap_or_else(|| fault.to_string())
    }

    /// How many lines of this kind were held back since the last one that was
    /// said, or none when this one is to be held back too.
    pub(super) fn may_say(&self, kind: &str) -> Option<u64> {
        self.may_say_at(kind, Instant::now())
    }

    fn may_say_at(&self, kind: &str, now: Instant) -> Option<u64> {
        let mut said = self.0.said.lock();
        if let Some(before) = said.get_mut(kind) {
            if now.duration_since(before.at) < QUIET {
                before.held_back += 1;
                return None;
            }
            before.at = now;
            return Some(std::mem::take(&mut before.held_back));
        }
        if said.len() >= KINDS {
            said.clear();
        }
        said.insert(kind.to_owned(), Said { at: now, held_back: 0 });
        Some(0)
    }
}

impl ClientContext for Contact {
    const ENABLE_REFRESH_OAUTH_TOKEN: bool = true;

    fn generate_oauth_token(&self, _: Option<&str>) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        self.0.security.token()
    }

    fn log(&self, level: RDKafkaLogLevel, facility: &str, line: &str) {
        use RDKafkaLogLevel::{Alert, Critical, Debug, Emerg, Error, Info, Notice, Warning};
        // Some faults are only told here.
        if facility == "FAIL"
            && let Some(why) = reasons::plain(line)
        {
            return self.refused(why);
        }
        // Options may be for producers only, or for consumers.
        if matches!(level, Notice | Info | Debug) || facility == "CONFWARN" {
            tracing::debug!(target: "librdkafka", facility, "{line}");
            return;
        }
        let Some(held_back) = self.may_say(facility) else { return };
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
            self.0.security.refused();
        }
        if code == Some(RDKafkaErrorCode::AllBrokersDown) {
            return self.lost(self.why().as_deref().unwrap_or(reason));
        }
        if let Some(why) = reasons::plain(reason) {
            return self.refused(why);
        }
        *self.0.why.lock() = None;
        match code {
            // Each is followed by "all brokers down" if it was the last one.
            Some(RDKafkaErrorCode::BrokerTransportFailure | RDKafkaErrorCode::Resolve) => {
                tracing::debug!(target: "librdkafka", "{reason}");
            }
            code => {
                let kind = code.map_or_else(|| fault.to_string(), |code| format!("{code:?}"));
                if let Some(held_back) = self.may_say(&kind) {
                    warn!(%fault, held_back, "Kafka: {reason}");
                }
            }
        }
    }
}

impl ConsumerContext for Contact {}

/// Takes what a client says that nobody reads from: log lines and errors, which
/// would pile up, and its wish for a token.
pub(super) fn serve(client: &BaseConsumer<Contact>) {
    // Without a time it would take one of them.
    let taken = |_: &usize| client.poll(Duration::from_millis(1)).is_some();
    (0..EVENTS_TAKEN).take_while(taken).for_each(drop);
}

/// How many clients are being ended.
static ENDING: (Mutex<usize>, Condvar) = (Mutex::new(0), Condvar::new());

fn ending() -> MutexGuard<'static, usize> {
    ENDING.0.lock()
}

/// Counts a client while it is being ended.
struct Ending;

impl Drop for Ending {
    fn drop(&mut self) {
        *ending() -= 1;
        ENDING.1.notify_all();
    }
}

/// Drops a client in a thread of its own: that waits for librdkafka's threads.
pub(super) fn drop_elsewhere<T: Send + 'static>(client: T) {
    *ending() += 1;
    let (client, counted) = (client, Ending);
    let dropper = std::thread::Builder::new().name("usher-kafka-end".to_owned());
    let end = move || {
        drop(client);
        drop(counted);
    };
    if let Err(fault) = dropper.spawn(end) {
        warn!(%fault, "cannot start a thread to close a Kafka client; closed it synchronously");
    }
}

/// Waits until all clients that were dropped are ended, at most so long; whether they are.
///
/// For a process that exits: what librdkafka's threads still use is taken down then, and
/// the process would crash.
pub fn wait_for_ended(patience: Duration) -> bool {
    let mut count = ending();
    ENDING.1.wait_while_for(&mut count, |count| *count > 0, patience);
    *count == 0
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[test]
    fn the_same_kind_of_line_is_said_once_a_minute_with_the_number_held_back() {
        let (contact, start) = (Contact::default(), Instant::now());
        assert_eq!(contact.may_say_at("FAIL", start), Some(0));
        assert_eq!(contact.may_say_at("FAIL", start + QUIET / 2), None);
        assert_eq!(contact.may_say_at("FAIL", start + QUIET / 2), None);
        assert_eq!(contact.may_say_at("REQTMOUT", start + QUIET / 2), Some(0), "another kind");
        assert_eq!(contact.may_say_at("FAIL", start + QUIET), Some(2));
    }

    #[test]
    fn whoever_drops_a_client_does_not_wait_for_its_end() {
        /// Its end takes until the test goes on.
        struct Slow(mpsc::Receiver<()>, mpsc::Sender<bool>);
        impl Drop for Slow {
            fn drop(&mut self) {
                let _ = self.1.send(self.0.recv_timeout(Duration::from_secs(10)).is_ok());
            }
        }
        let ((go_on, waits), (says, ended)) = (mpsc::channel(), mpsc::channel());
        drop_elsewhere(Slow(waits, says));
        assert!(!wait_for_ended(Duration::from_millis(1)), "whoever exits waits for it");
        let _ = go_on.send(());
        assert_eq!(ended.recv(), Ok(true), "it ended on the spot");
        assert!(wait_for_ended(Duration::from_secs(10)));
    }

    #[test]
    fn kinds_are_bounded() {
        let (contact, now) = (Contact::default(), Instant::now());
        for i in 0..10 * KINDS {
            assert_eq!(contact.may_say_at(&i.to_string(), now), Some(0));
        }
        assert!(contact.0.said.lock().len() <= KINDS);
    }
}
