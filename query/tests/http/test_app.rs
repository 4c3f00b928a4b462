//! The test application: in-memory views, the events that feed them, and the routes over them.

use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::http::header;
use bytes::Bytes;
use secrecy::SecretString;
use serde_json::Value as Json;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;
use usher_events::event::Event;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::metadata::{Metadata, PaymentMethod};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::auth::{KeyConfig, KeyKind, Keys, Scope};
use usher_http::cors::Cors;
use usher_http::openapi::check::{AnsweredRequest, ApiSpec};
use usher_http::server::{ApiGate, with_middleware};
use usher_log::partition::partition_of;
use usher_log::record::described::described_value;
use usher_log::record::{Headers, Record, Value};
use usher_log::simulated::{SimulatedLog, SimulatedNode};
use usher_log::{Log, Partition, ReportSink};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::history::memory::LogBackedHistory;
use usher_projector::progress::InProcessProgress;
use usher_projector::projection::Announcer;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::{Batch, Checkpoint, PositionedEvent, Store, Takeover, ViewChange};
use usher_query::{QueryConfig, QueryState, Readers, router};
use uuid::Uuid;

use crate::counting::CountingQueues;
use crate::listener::SseClient;
use crate::requests::{
    DOOR_KEY, JEJU_OPERATOR_KEY, MERCHANT_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, TestRequest, TestResponse,
    WRITE_ONLY_KEY,
};

pub(crate) const PARTITION_COUNT: u32 = 4;
/// The path of the opening that most tests use.
pub(crate) const PREMIERE_PATH: &str = "/v1/openings/premiere";

/// The query routes over in-memory queue and booking views, with a simulated log.
pub(crate) struct TestApp {
    pub(crate) router: Router,
    pub(crate) spec: ApiSpec,
    pub(crate) announcer: Announcer,
    /// Cancelled to simulate the instance's shutdown.
    pub(crate) shutdown_token: CancellationToken,
    pub(crate) cohort_read_count: Arc<AtomicUsize>,
    log: SimulatedNode,
    /// The queue view's events as log records, from which histories are read.
    history_log: SimulatedNode,
    queues: MemoryQueues,
    bookings: MemoryBookings,
    /// For each partition, the checkpoints of the queue view and the booking view.
    checkpoints: Mutex<Vec<[Checkpoint; 2]>>,
}

/// The settings that most tests use.
pub(crate) fn config() -> QueryConfig {
    QueryConfig {
        partitions: PARTITION_COUNT,
        after_timeout: Duration::from_secs(20),
        after_waiters: 100,
        updates_connections: 1_000,
    }
}

impl TestApp {
    pub(crate) fn new() -> Self {
        Self::with_config(config())
    }

    pub(crate) fn with_config(config: QueryConfig) -> Self {
        Self::with_log(SimulatedLog::new(PARTITION_COUNT).node(0), config)
    }

    /// Creates an app with empty views, whose log already has `records` records for the opening.
    pub(crate) fn without_views(opening: &str, records: usize) -> Self {
        let log = SimulatedLog::new(PARTITION_COUNT).node(0);
        append_empty_records(&log, opening, records);
        Self::with_log(log, config())
    }

    fn with_log(log: SimulatedNode, config: QueryConfig) -> Self {
        let (queues, bookings) = (MemoryQueues::new(PARTITION_COUNT), MemoryBookings::new(PARTITION_COUNT));
        let (announcer, stop) = (Announcer::default(), CancellationToken::new());
        let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
        let history_log = SimulatedLog::new(PARTITION_COUNT).node(0);
        let cohort_reads = Arc::default();
        let readers = Readers {
            queues: Arc::new(CountingQueues {
                queues: queues.clone(),
                cohort_read_count: Arc::clone(&cohort_reads),
            }),
            bookings: Arc::new(bookings.clone()),
            hall_histories: Arc::new(bookings.clone()),
            directory: Arc::new(bookings.clone()),
            till: Arc::new(bookings.clone()),
            demand: Arc::new(bookings.clone()),
            histories: Arc::new(LogBackedHistory {
                queues: queues.clone(),
                log: Arc::new(history_log.clone()),
            }),
            progress: Arc::new(InProcessProgress { log: Arc::new(log.clone()), stores }),
        };
        let state = QueryState::new(readers, announcer.clone(), test_api_keys(), config, stop.clone());
        let (routes, openapi) = router(state);
        let checkpoints = Mutex::new(vec![[Checkpoint::default(); 2]; PARTITION_COUNT as usize]);
        let (router, spec) = (
            with_middleware(routes, Duration::from_secs(60), ApiGate::new(true), &Cors::default()),
            ApiSpec::new(&openapi),
        );
        Self {
            router,
            spec,
            announcer,
            shutdown_token: stop,
            cohort_read_count: cohort_reads,
            log,
            history_log,
            queues,
            bookings,
            checkpoints,
        }
    }

    /// Creates an application in which `events` have been applied to the opening `premiere`.
    pub(crate) async fn with_events(events: impl IntoIterator<Item = Event>) -> Self {
        let app = Self::new();
        app.apply_events("premiere", events).await;
        app
    }

    /// Applies events to both views, and returns the resulting `as_of` token.
    pub(crate) async fn apply_events(
        &self,
        opening: &str,
        events: impl IntoIterator<Item = Event>,
    ) -> String {
        let events: Vec<Event> = events.into_iter().collect();
        self.apply_to_store(&self.bookings, 1, opening, &events, None).await;
        self.apply_to_store(&self.queues, 0, opening, &events, None).await
    }

    /// Applies events to both views, attributed to the operator key named `operator`.
    pub(crate) async fn apply_operator_events(
        &self,
        operator: &str,
        opening: &str,
        events: &[Event],
    ) -> String {
        self.apply_to_store(&self.bookings, 1, opening, events, Some((operator, Metadata::default()))).await;
        self.apply_to_store(&self.queues, 0, opening, events, Some((operator, Metadata::default()))).await
    }

    /// Applies an event of the key `box-office` to both views of `premiere`, with the payment method that it stated.
    pub(crate) async fn apply_with_method(&self, method: PaymentMethod, event: impl Into<Event>) {
        let events = [event.into()];
        let staff = Some(("box-office", Metadata { method: Some(method), ..Metadata::default() }));
        self.apply_to_store(&self.bookings, 1, "premiere", &events, staff.clone()).await;
        self.apply_to_store(&self.queues, 0, "premiere", &events, staff).await;
    }

    /// Applies events to the queue view only, so that the booking view lags.
    pub(crate) async fn apply_to_queue_view(&self, opening: &str, events: &[Event]) -> String {
        self.apply_to_store(&self.queues, 0, opening, events, None).await
    }

    /// Applies events to the booking view only.
    pub(crate) async fn apply_to_booking_view(&self, opening: &str, events: &[Event]) -> String {
        self.apply_to_store(&self.bookings, 1, opening, events, None).await
    }

    /// Appends records to the opening's partition without applying them to any view.
    pub(crate) fn grow_log(&self, opening: &str, records: usize) {
        append_empty_records(&self.log, opening, records);
    }

    /// Simulates a new writer taking over the opening's partition.
    pub(crate) fn record_takeover(&self, opening: &str, at: Timestamp) {
        let (partition, mut checkpoints) = (partition(opening), self.checkpoints.lock().unwrap());
        for checkpoint in &mut checkpoints[partition as usize] {
            checkpoint.takeover = Some(Takeover { offset: checkpoint.position, at });
        }
    }

    async fn apply_to_store(
        &self,
        store: &dyn Store,
        view: usize,
        opening: &str,
        events: &[Event],
        staff: Option<(&str, Metadata)>,
    ) -> String {
        let (partition, opening) = (partition(opening), OpeningId::new(opening).unwrap());
        let (operator, stated) = staff.unzip();
        let stated = stated.unwrap_or_default();

        for event in events {
            let before = self.checkpoints.lock().unwrap()[partition as usize][view];
            let follows = store.checkpoint(partition).await.unwrap();
            let located = PositionedEvent {
                offset: before.position,
                opening: opening.clone(),
                event: event.clone().into(),
                value: described_value(event.clone().into(), &stated).unwrap(),
                operator: operator.map(Box::from),
                // When a visitor confirms a booking, the page sends a payment reference that starts with `none-`.
                by_visitor: matches!(event, Event::BookingConfirmed(it) if it.payment_reference.as_str().starts_with("none-")),
                before,
            };
            let to = located.checkpoint_after();
            if view == 0 {
                append_records(
                    &self.history_log,
                    &opening,
                    Value::from_event(event.clone().into()).unwrap(),
                    1,
                );
            }
            store.apply(&Batch { partition, follows, to, events: vec![located] }).await.unwrap();
            self.checkpoints.lock().unwrap()[partition as usize][view] = to;
        }
        let position = self.checkpoints.lock().unwrap()[partition as usize][view].position;
        self.announcer.announce(ViewChange { partition, position, openings: vec![opening] });
        AsOf::one(partition, position).to_string()
    }

    /// Sends a request, and validates the response against the OpenAPI document.
    pub(crate) async fn send(&self, request: &TestRequest) -> TestResponse {
        let response = self.router.clone().oneshot(request.to_http_request()).await.unwrap();
        let test_response = TestResponse::read(response).await;
        self.validate_against_openapi(request, &test_response);
        test_response
    }

    /// Opens a stream of server-sent events.
    pub(crate) async fn subscribe(&self, request: &TestRequest) -> SseClient {
        let response = self.router.clone().oneshot(request.to_http_request()).await.unwrap();
        let (head, body) = response.into_parts();
        let bytes = Bytes::new();
        let test_response = TestResponse {
            status: head.status.as_u16(),
            headers: head.headers,
            raw_body: bytes,
            body: Json::Null,
        };
        self.validate_against_openapi(request, &test_response);
        assert_eq!(test_response.header("content-type"), "text/event-stream");
        SseClient::new(body)
    }

    #[track_caller]
    fn validate_against_openapi(&self, request: &TestRequest, test_response: &TestResponse) {
        let observed = AnsweredRequest {
            method: "GET",
            path: request.path.split('?').next().unwrap(),
            status: test_response.status,
            media_type: test_response.header(header::CONTENT_TYPE.as_str()).split(';').next().unwrap(),
            body: &test_response.body,
        };
        self.spec.check(&observed).unwrap_or_else(|error| panic!("{error}"));
    }

    /// Sends a GET with `?after=`, and returns the body of its 200 response.
    pub(crate) async fn get_after(&self, path: &str, after: &str) -> Json {
        let separator = if path.contains('?') { '&' } else { '?' };
        self.send(&crate::requests::get(format!("{path}{separator}after={after}"))).await.expect_status(200)
    }
}

pub(crate) fn partition(opening: &str) -> Partition {
    partition_of(&OpeningId::new(opening).unwrap(), PARTITION_COUNT)
}

fn test_api_keys() -> Keys {
    let key =
        |name, kind, text: &str| Keys::config_from_plaintext(name, kind, &SecretString::from(text)).unwrap();
    Keys::new(vec![
        key("box-office", KeyKind::Operator, OPERATOR_KEY),
        key("north", KeyKind::Door, DOOR_KEY),
        key("till", KeyKind::Merchant, MERCHANT_KEY),
        KeyConfig {
            prefixes: vec!["play-".to_owned()],
            ..key("theatre", KeyKind::Operator, PLAYS_OPERATOR_KEY)
        },
        KeyConfig { prefixes: vec!["@Jeju".to_owned()], ..key("jeju", KeyKind::Operator, JEJU_OPERATOR_KEY) },
        KeyConfig { scopes: vec![Scope::Write], ..key("robot", KeyKind::Operator, WRITE_ONLY_KEY) },
    ])
    .unwrap()
}

fn append_empty_records(log: &SimulatedNode, opening: &str, records: usize) {
    append_records(log, &OpeningId::new(opening).unwrap(), Bytes::new().into(), records);
}

fn append_records(log: &SimulatedNode, opening: &OpeningId, value: Value, records: usize) {
    let headers = Headers {
        tenure: 1,
        n: 1,
        seq: 1,
        command_id: CommandId(Uuid::nil()),
        digest: Hash::default(),
        actor: "timer:test".into(),
        chain: Hash::default(),
    };
    let record = Record { key: Some(opening.clone()), value, headers };
    let sink: ReportSink = Arc::new(|_| {});
    log.append(partition(opening.as_str()), vec![record; records], &sink);
}
