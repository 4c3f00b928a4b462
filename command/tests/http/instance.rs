//! A test instance of the command role: routes, writers and a log.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use secrecy::SecretString;
use tempfile::TempDir;
use tower::ServiceExt;
use usher_command::claims::Claims;
use usher_command::draw_keys::DrawKeys;
use usher_command::http::{CommandState, Forwarder, JoinRateLimits, router};
use usher_command::writer::tick_presence_clock;
use usher_command::writer::{WriterConfig, WriterThreads, Writers};
use usher_http::auth::{KeyConfig, KeyKind, Keys};
use usher_http::cors::Cors;
use usher_http::openapi::check::ApiSpec;
use usher_http::pass::PassKeys;
use usher_http::receipt::ReceiptKeys;
use usher_http::server::{ApiGate, with_middleware};
use usher_log::Log;
use usher_log::embedded::EmbeddedLog;
use usher_log::record::Record;
use usher_testing::Wait;

use crate::http::openapi::assert_matches_spec;
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, RESTRICTED_OPERATOR_KEY, TestRequest, TestResponse};

pub(crate) const PARTITION_COUNT: u32 = 4;
/// Far above the default, which a burst of commands can exceed on a busy machine.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(60);

/// A test instance with routes, writers and a log. Dropping it stops the writers.
pub(crate) struct Instance {
    pub(crate) router: Router,
    pub(crate) api_spec: ApiSpec,
    log: Arc<dyn Log>,
    writers: Option<WriterThreads>,
    _directory: Option<TempDir>,
}

impl Instance {
    /// Starts an instance that owns every partition of its own embedded log.
    pub(crate) async fn new() -> Self {
        Self::with_config(|_| {}).await
    }

    /// Starts an instance with adjusted writer settings.
    pub(crate) async fn with_config(configure: impl FnOnce(&mut WriterConfig)) -> Self {
        Self::with_claims_and_limits(Claims::none(), JoinRateLimits::unlimited(), configure).await
    }

    /// Starts an instance that accepts entry claims.
    pub(crate) async fn with_claims(claims: Claims, configure: impl FnOnce(&mut WriterConfig)) -> Self {
        Self::with_claims_and_limits(claims, JoinRateLimits::unlimited(), configure).await
    }

    /// Starts an instance with the given join rate limits.
    pub(crate) async fn with_limits(limits: impl Into<Arc<JoinRateLimits>>) -> Self {
        Self::with_claims_and_limits(Claims::none(), limits, |_| {}).await
    }

    async fn with_claims_and_limits(
        claims: Claims,
        limits: impl Into<Arc<JoinRateLimits>>,
        configure: impl FnOnce(&mut WriterConfig),
    ) -> Self {
        let directory = TempDir::new().unwrap();
        let log = embedded_log(directory.path());
        let mut config = writer_config("http://127.0.0.1:1");
        configure(&mut config);
        let mut instance = Self::build(log, config, None, claims, limits);
        instance._directory = Some(directory);
        instance.own_all_partitions().await;
        instance
    }

    /// Starts an instance on `log` that owns no partition yet.
    pub(crate) fn on_log(log: Arc<dyn Log>, config: WriterConfig, forwarder: Option<Forwarder>) -> Self {
        Self::on_log_with_limits(log, config, forwarder, JoinRateLimits::unlimited())
    }

    /// Starts an instance on `log` with join rate limits. It owns no partition yet.
    pub(crate) fn on_log_with_limits(
        log: Arc<dyn Log>,
        config: WriterConfig,
        forwarder: Option<Forwarder>,
        limits: JoinRateLimits,
    ) -> Self {
        Self::build(log, config, forwarder, Claims::none(), limits)
    }

    fn build(
        log: Arc<dyn Log>,
        config: WriterConfig,
        forwarder: Option<Forwarder>,
        claims: Claims,
        limits: impl Into<Arc<JoinRateLimits>>,
    ) -> Self {
        let draw_keys = Arc::clone(&config.draw_keys);
        let writers = WriterThreads::start(config, Arc::clone(&log)).unwrap();
        let passes = Arc::new(pass_keys("usher", 'p'));
        let (claims, join_rates) = (Arc::new(claims), limits.into());
        let writers_handle = writers.writers();
        let receipts = Arc::new(receipt_keys());
        let state = CommandState {
            writers: writers_handle,
            keys: api_keys(),
            draw_keys,
            passes,
            receipts,
            claims,
            join_rates,
        };
        let (routes, openapi) = router(state, forwarder);
        Self {
            router: with_middleware(routes, 2 * COMMAND_TIMEOUT, ApiGate::new(true), &Cors::default()),
            api_spec: ApiSpec::new(&openapi),
            log,
            writers: Some(writers),
            _directory: None,
        }
    }

    pub(crate) fn writers(&self) -> Writers {
        self.threads().writers()
    }

    fn threads(&self) -> &WriterThreads {
        self.writers.as_ref().unwrap()
    }

    /// Takes over every partition and waits until it owns them.
    pub(crate) async fn own_all_partitions(&self) {
        self.threads().set_wanted_partitions(&(0..PARTITION_COUNT).collect::<Vec<_>>());
        let writers = self.writers();
        POLLING_WAIT
            .until("the instance to own all partitions", async || {
                writers.owned_count() == PARTITION_COUNT as usize
            })
            .await;
    }

    /// Simulates the consumer group assigning `partitions` to this instance.
    pub(crate) fn assign(&self, partitions: &[u32]) {
        self.threads().assign(partitions);
    }

    /// Lets `seconds` pass on the presence clock. The next command sees who went away or returned.
    pub(crate) fn pass_seconds(&self, seconds: u32) {
        for _ in 0..seconds {
            tick_presence_clock(self.threads());
        }
    }

    /// Gives up all partitions.
    pub(crate) fn release_partitions(&self) {
        self.threads().set_wanted_partitions(&[]);
    }

    /// Sends a request and validates the response against the OpenAPI document.
    pub(crate) async fn send(&self, call: &TestRequest) -> TestResponse {
        let response = self.router.clone().oneshot(call.to_http_request()).await.unwrap();
        let test_response = read_response(response).await;
        assert_matches_spec(&self.api_spec, call, &test_response);
        test_response
    }

    /// Counts the events of all openings. Writer heartbeats are excluded, because an idle writer appends one
    /// before it refuses a command.
    pub(crate) async fn event_count(&self) -> u64 {
        self.records().await.len() as u64
    }

    /// Returns the records of all openings.
    pub(crate) async fn records(&self) -> Vec<Record> {
        let mut all = Vec::new();
        for partition in 0..PARTITION_COUNT {
            let (end, mut read) = (self.log.end(partition).await.unwrap(), 0);
            let mut reader = self.log.read(partition, 0);
            while read < end {
                let records = reader.next().await.unwrap();
                read += records.len() as u64;
                all.extend(
                    records.iter().map(|stored| stored.record.clone()).filter(|record| record.key.is_some()),
                );
            }
        }
        all
    }

    /// Sends a request and asserts that it fails and appends no event.
    #[track_caller]
    pub(crate) fn send_expecting_refusal(&self, call: TestRequest) -> impl Future<Output = TestResponse> {
        let from = std::panic::Location::caller();
        async move {
            let before = self.event_count().await;
            let test_response = self.send(&call).await;
            assert!(test_response.status >= 400, "{from}: expected a refusal, got {}", test_response.body);
            assert_eq!(
                self.event_count().await,
                before,
                "{from}: a refused request must not append an event"
            );
            test_response
        }
    }
}

impl Drop for Instance {
    fn drop(&mut self) {
        if let Some(writers) = self.writers.take() {
            writers.stop();
        }
    }
}

/// Reads a response, parses its JSON body and checks its content type.
pub(crate) async fn read_response(response: axum::response::Response) -> TestResponse {
    let is_success = response.status().is_success();
    let response = TestResponse::read(response).await;
    let expected = if is_success { "application/json" } else { "application/problem+json" };
    assert_eq!(response.header("content-type"), expected, "{} {}", response.status, response.body);
    response
}

pub(crate) const POLLING_WAIT: Wait = Wait::DEFAULT.every_ms(2);

fn embedded_log(directory: &Path) -> Arc<dyn Log> {
    Arc::new(EmbeddedLog::open(&directory.join("log.usher"), PARTITION_COUNT).unwrap())
}

/// Returns the writer settings of an instance that advertises `address`.
pub(crate) fn writer_config(address: &str) -> WriterConfig {
    let key = SecretString::from("a-draw-key-of-at-least-32-characters");
    let draw_keys = Arc::new(DrawKeys::new(vec![("test".to_owned(), key)]).unwrap());
    WriterConfig {
        patience: COMMAND_TIMEOUT,
        ..WriterConfig::new(PARTITION_COUNT, address.to_owned(), draw_keys)
    }
}

/// Leaves the presence clock to [`Instance::pass_seconds`].
pub(crate) fn stop_presence_clock(config: &mut WriterConfig) {
    config.presence_second = Duration::from_hours(240);
}

/// Returns the pass signing keys for `issuer`, derived from a seed that repeats `letter`.
pub(crate) fn pass_keys(issuer: &str, letter: char) -> PassKeys {
    let seed = SecretString::from(format!("{}A", letter.to_string().repeat(42)));
    PassKeys::new(issuer, vec![("test".to_owned(), seed)]).unwrap()
}

fn api_keys() -> Keys {
    let key =
        |name, kind, text: &str| Keys::config_from_plaintext(name, kind, &SecretString::from(text)).unwrap();
    Keys::new(vec![
        key("box-office", KeyKind::Operator, OPERATOR_KEY),
        key("till", KeyKind::Merchant, MERCHANT_KEY),
        KeyConfig {
            prefixes: vec!["play-".to_owned()],
            ..key("theatre", KeyKind::Operator, RESTRICTED_OPERATOR_KEY)
        },
    ])
    .unwrap()
}

pub(crate) fn receipt_keys() -> ReceiptKeys {
    let seed = SecretString::from(format!("{}A", "r".repeat(42)));
    ReceiptKeys::new("usher", vec![("receipts".to_owned(), seed)]).unwrap()
}
