//! Fetches the beacon rounds that draws wait for from a drand relay, and warns when one is overdue.
//!
//! A fetched round is verified and decided as if an operator had submitted it, so the relay need not be
//! trusted.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use serde::Deserialize;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_command::http::{CommandState, Round, submit_beacon_as};
use usher_command::quicknet;
use usher_events::event::Beacon;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_outbound::backoff::Backoff;
use usher_outbound::fetch::Fetcher;

/// How often to check whether a draw is waiting for a beacon round that has been published.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The timeout for a request to the relay.
const RELAY_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum size of a relay's response, in bytes; a round has about 300.
const MAX_RESPONSE_BYTES: usize = 16 * 1024;
/// The backoff between attempts to fetch one opening's beacon round.
const RETRY_BACKOFF: Backoff =
    Backoff::new(Duration::from_secs(1), Duration::from_secs(60)).with_jitter(0.75, 1.25);
/// How long after its publication time a missing beacon round is reported as overdue.
const OVERDUE_AFTER: Duration = Duration::from_secs(600);

/// The fields that usher needs from a relay's response.
#[derive(Deserialize)]
struct RelayRound {
    round: u64,
    signature: String,
}

/// A drand relay from which rounds are fetched.
struct Relay {
    fetcher: Fetcher,
    base_url: String,
}

impl Relay {
    async fn fetch_round(&self, round: u64) -> Result<Round, String> {
        let url = format!("{}/{}/public/{round}", self.base_url, quicknet::CHAIN_HASH);
        let response = self.fetcher.get(&url, MAX_RESPONSE_BYTES, RELAY_TIMEOUT).await;
        let response = response.map_err(|error| error.to_string())?;
        let RelayRound { round, signature } = serde_json::from_slice(&response)
            .map_err(|error| format!("the response is not a beacon round: {error}"))?;
        Ok(Round { round, signature, randomness: None })
    }
}

/// The retry state of a draw that is waiting for its beacon round.
#[derive(Default)]
struct PendingDraw {
    failed_attempts: u32,
    next_attempt_at: Option<Instant>,
    has_warned_overdue: bool,
}

/// Fetches the randomness beacon rounds that this instance's draws are waiting for.
pub(crate) struct BeaconFetcher {
    state: CommandState,
    relay: Option<Relay>,
    pending_draws: HashMap<OpeningId, PendingDraw>,
}

impl BeaconFetcher {
    /// Creates a fetcher for the relay at the base URL `relay`. If that is empty, operators must submit the
    /// rounds.
    pub(crate) fn new(state: CommandState, relay: &str) -> Result<Self, rustls::Error> {
        let relay = match relay.trim().trim_end_matches('/') {
            "" => None,
            base => Some(Relay { fetcher: Fetcher::new()?, base_url: base.to_owned() }),
        };
        Ok(Self { state, relay, pending_draws: HashMap::new() })
    }

    /// Polls for awaited rounds until `stop` is cancelled.
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        loop {
            tokio::select! {
                () = tokio::time::sleep(POLL_INTERVAL) => {}
                () = stop.cancelled() => return,
            }
            tokio::select! {
                () = self.poll() => {}
                () = stop.cancelled() => return,
            }
        }
    }

    async fn poll(&mut self) {
        let awaited = self.state.writers.awaited_beacons();
        self.pending_draws.retain(|opening, _| awaited.iter().any(|(waiting, _)| waiting == opening));
        let mut overdue = 0;
        for (opening, beacon) in awaited {
            let now = Timestamp::now();
            if now < beacon.round_at {
                continue;
            }
            if now >= beacon.round_at + OVERDUE_AFTER {
                overdue += 1;
                self.warn_overdue(&opening, &beacon);
            }
            self.fetch_and_submit(opening, &beacon).await;
        }
        metrics::gauge!("usher_beacons_overdue").set(f64::from(overdue));
    }

    fn warn_overdue(&mut self, opening: &OpeningId, beacon: &Beacon) {
        let waiting = self.pending_draws.entry(opening.clone()).or_default();
        if !std::mem::replace(&mut waiting.has_warned_overdue, true) {
            warn!(
                %opening, round = beacon.round, round_at = %beacon.round_at,
                "the beacon round is overdue: the draw cannot run without it, and waits until it arrives or the \
                 opening is closed"
            );
        }
    }

    /// Fetches and submits the opening's beacon round, unless a recent failure delays the next attempt.
    async fn fetch_and_submit(&mut self, opening: OpeningId, beacon: &Beacon) {
        let Some(relay) = &self.relay else { return };
        let waiting = self.pending_draws.entry(opening.clone()).or_default();
        if waiting.next_attempt_at.is_some_and(|at| Instant::now() < at) {
            return;
        }
        let submitted = match relay.fetch_round(beacon.round).await {
            Ok(round) => submit_beacon_as("fetch-beacon", &self.state, &opening, &round)
                .await
                .map_err(|problem| format!("{problem:?}")),
            Err(reason) => Err(reason),
        };
        match submitted {
            Ok(()) => info!(%opening, round = beacon.round, "submitted the beacon round from the relay"),
            Err(reason) => {
                let pause = RETRY_BACKOFF.jittered(waiting.failed_attempts, rand::random());
                if waiting.failed_attempts == 0 {
                    warn!(%opening, round = beacon.round, reason, "cannot use the relay's beacon round; retrying");
                }
                waiting.failed_attempts += 1;
                waiting.next_attempt_at = Some(Instant::now() + pause);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use axum::http::StatusCode;
    use axum::routing::get;
    use secrecy::SecretString;
    use serde_json::{Value, json};
    use usher_command::claims::Claims;
    use usher_command::draw_keys::DrawKeys;
    use usher_command::http::JoinRateLimits;
    use usher_command::writer::{WriterConfig, WriterThreads};
    use usher_http::auth::Keys;
    use usher_http::pass::PassKeys;
    use usher_http::receipt::ReceiptKeys;
    use usher_log::embedded::EmbeddedLog;
    use usher_testing::Wait;

    use super::*;

    const ROUND_1000_SIGNATURE: &str =
        "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";

    /// Starts a relay that sends `responses` in order and then repeats the last one.
    async fn start_fake_relay(responses: Vec<Value>) -> (String, Arc<AtomicUsize>) {
        let request_count = Arc::new(AtomicUsize::new(0));
        let counted = Arc::clone(&request_count);
        let response = move || {
            let at = counted.fetch_add(1, Ordering::Relaxed).min(responses.len() - 1);
            let response = responses[at].clone();
            let status = if response.is_null() { StatusCode::NOT_FOUND } else { StatusCode::OK };
            std::future::ready((status, response.to_string()))
        };
        let path = format!("/{}/public/1000", quicknet::CHAIN_HASH);
        let routes = axum::Router::new().route(&path, get(response));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = format!("http://{}/", listener.local_addr().unwrap());
        tokio::spawn(async move { axum::serve(listener, routes).await });
        (address, request_count)
    }

    /// Starts writers with one opening whose draw is waiting for round 1,000.
    async fn opening_awaiting_beacon(dir: &tempfile::TempDir) -> (WriterThreads, CommandState) {
        let log = Arc::new(EmbeddedLog::open(&dir.path().join("log.usher"), 1).unwrap());
        let key = SecretString::from("a-draw-key-of-at-least-32-characters");
        let draw_keys = Arc::new(DrawKeys::new(vec![("test".to_owned(), key)]).unwrap());
        let config = WriterConfig::new(1, "http://127.0.0.1:1".to_owned(), Arc::clone(&draw_keys));
        let threads = WriterThreads::start(config, log).unwrap();
        threads.set_wanted_partitions(&[0]);
        let keys = Keys::new(Vec::new()).unwrap();
        let pass_key = SecretString::from(format!("{}A", "p".repeat(42)));
        let passes = Arc::new(PassKeys::new("test", vec![("test".to_owned(), pass_key)]).unwrap());
        let (claims, join_rates) = (Arc::new(Claims::none()), Arc::new(JoinRateLimits::unlimited()));
        let writers = threads.writers();
        let receipts = Arc::new(ReceiptKeys::without_secrets("test"));
        let state = CommandState { writers, keys, draw_keys, passes, receipts, claims, join_rates };
        let body = json!({
            "title": "Northern Lights", "opens_at": "2023-08-23T15:58:24Z",
            "closes_at": Timestamp::now().plus_s(3_600).to_rfc3339(),
            "beacon": {"source": "drand-quicknet", "round": 1_000, "round_at": "2023-08-23T15:59:24Z"},
        });
        let opening = OpeningId::new("concert").unwrap();
        assert!(usher_command::http::schedule_as("test", &state, &opening, &body).await.unwrap());
        WAIT.until("a request for a beacon", async || !state.writers.awaited_beacons().is_empty()).await;
        (threads, state)
    }

    const WAIT: Wait = Wait::DEFAULT.every_ms(2);

    #[tokio::test]
    async fn the_relay_is_retried_until_it_returns_a_valid_round() {
        let dir = tempfile::tempdir().unwrap();
        let (threads, state) = opening_awaiting_beacon(&dir).await;
        let (address, request_count) = start_fake_relay(vec![
            Value::Null,
            json!("no round"),
            json!({"round": 1_000, "signature": "00".repeat(48)}),
            json!({"round": 999, "signature": ROUND_1000_SIGNATURE}),
            json!({"round": 1_000, "randomness": "not looked at", "signature": ROUND_1000_SIGNATURE}),
        ])
        .await;
        let mut beacons = BeaconFetcher::new(state.clone(), &address).unwrap();
        let concert = OpeningId::new("concert").unwrap();
        for tries in 1..=4 {
            beacons.poll().await;
            assert_eq!(beacons.pending_draws[&concert].failed_attempts, tries);
            beacons.poll().await;
            assert_eq!(
                request_count.load(Ordering::Relaxed) as u32,
                tries,
                "a failed fetch must not be retried before its backoff ends"
            );
            beacons.pending_draws.get_mut(&concert).unwrap().next_attempt_at = None;
            assert_eq!(
                state.writers.awaited_beacons().len(),
                1,
                "the draw must keep waiting for a valid beacon"
            );
        }
        beacons.poll().await;
        WAIT.until("the beacon to be accepted", async || state.writers.awaited_beacons().is_empty()).await;
        beacons.poll().await;
        assert_eq!(request_count.load(Ordering::Relaxed), 5);
        assert!(beacons.pending_draws.is_empty());
        threads.stop();
    }

    #[tokio::test]
    async fn without_a_relay_an_overdue_round_is_logged_and_the_draw_keeps_waiting() {
        let dir = tempfile::tempdir().unwrap();
        let (threads, state) = opening_awaiting_beacon(&dir).await;
        let mut beacons = BeaconFetcher::new(state.clone(), "").unwrap();
        beacons.poll().await;
        assert!(
            beacons
                .pending_draws
                .values()
                .all(|waiting| waiting.has_warned_overdue && waiting.failed_attempts == 0)
        );
        assert_eq!(
            state.writers.awaited_beacons().len(),
            1,
            "an overdue draw must keep waiting for its beacon"
        );
        threads.stop();
    }

    #[tokio::test]
    async fn an_oversized_relay_response_is_rejected() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        let endless = "x".repeat(MAX_RESPONSE_BYTES + 1);
        let routes = axum::Router::new().fallback(move || std::future::ready(endless.clone()));
        tokio::spawn(async move { axum::serve(listener, routes).await });
        let read = Fetcher::new().unwrap().get(&address, MAX_RESPONSE_BYTES, RELAY_TIMEOUT).await;
        assert!(matches!(read, Err(usher_outbound::fetch::FetchError::Body(_))), "{read:?}");
    }
}
