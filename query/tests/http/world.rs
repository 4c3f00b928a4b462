//! Views, the events that feed them, and the routes over them.

use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::http::header;
use bytes::Bytes;
use http_body_util::BodyExt;
use secrecy::SecretString;
use serde_json::Value as Json;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt;
use usher_events::event::Event;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::auth::{KeyConfig, KeyKind, Keys, Scope};
use usher_http::cors::Cors;
use usher_http::openapi::check::{Answered, ApiSpec};
use usher_http::server::{Gate, layered};
use usher_log::partition::partition_of;
use usher_log::record::{Headers, Record, Value};
use usher_log::simulated::{SimulatedLog, SimulatedNode};
use usher_log::{Log, Partition, ReportSink};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::history::memory::LoggedHistory;
use usher_projector::progress::Beside;
use usher_projector::projection::Announcer;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::{Batch, Changed, Checkpoint, Located, Store, Takeover};
use usher_query::{QueryConfig, QueryState, Readers, router};
use uuid::Uuid;

use crate::calls::{Answer, Call, DOOR, MERCHANT, OPERATOR, OTHER_OPERATOR, WRITER};
use crate::counting::CountingQueues;
use crate::listener::Listener;

pub(crate) const PARTITIONS: u32 = 4;
/// The opening of most tests.
pub(crate) const PREMIERE: &str = "/v1/openings/premiere";

/// Both views, the routes over them, and how far the log is.
pub(crate) struct World {
    pub(crate) router: Router,
    pub(crate) spec: ApiSpec,
    pub(crate) announcer: Announcer,
    /// Told when the instance ends.
    pub(crate) stop: CancellationToken,
    pub(crate) cohort_reads: Arc<AtomicUsize>,
    log: SimulatedNode,
    /// What the queue view has, as records.
    told: SimulatedNode,
    queues: MemoryQueues,
    bookings: MemoryBookings,
    /// By partition: the place of the queue view, and of the booking view.
    checkpoints: Mutex<Vec<[Checkpoint; 2]>>,
}

/// The settings of most tests.
pub(crate) fn config() -> QueryConfig {
    QueryConfig {
        partitions: PARTITIONS,
        after_timeout: Duration::from_secs(20),
        after_waiters: 100,
        updates_connections: 1_000,
    }
}

impl World {
    pub(crate) fn new() -> Self {
        Self::with(config())
    }

    pub(crate) fn with(config: QueryConfig) -> Self {
        Self::beside(SimulatedLog::new(PARTITIONS).node(0), config)
    }

    /// One whose views are new beside a log that has so many records of the opening.
    pub(crate) fn without_views(opening: &str, records: usize) -> Self {
        let log = SimulatedLog::new(PARTITIONS).node(0);
        grow(&log, opening, records);
        Self::beside(log, config())
    }

    fn beside(log: SimulatedNode, config: QueryConfig) -> Self {
        let (queues, bookings) = (MemoryQueues::new(PARTITIONS), MemoryBookings::new(PARTITIONS));
        let (announcer, stop) = (Announcer::default(), CancellationToken::new());
        let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
        let told = SimulatedLog::new(PARTITIONS).node(0);
        let cohort_reads = Arc::default();
        let readers = Readers {
            queues: Arc::new(CountingQueues {
                queues: queues.clone(),
                cohort_reads: Arc::clone(&cohort_reads),
            }),
            bookings: Arc::new(bookings.clone()),
            histories: Arc::new(LoggedHistory { queues: queues.clone(), log: Arc::new(told.clone()) }),
            progress: Arc::new(Beside { log: Arc::new(log.clone()), stores }),
        };
        let state = QueryState::new(readers, announcer.clone(), keys(), config, stop.clone());
        let (routes, openapi) = router(state);
        let checkpoints = Mutex::new(vec![[Checkpoint::default(); 2]; PARTITIONS as usize]);
        let (router, spec) = (
            layered(routes, Duration::from_secs(60), Gate::new(true), &Cors::default()),
            ApiSpec::new(&openapi),
        );
        Self { router, spec, announcer, stop, cohort_reads, log, told, queues, bookings, checkpoints }
    }

    /// One in which this happened to the premiere.
    pub(crate) async fn after(events: impl IntoIterator<Item = Event>) -> Self {
        let world = Self::new();
        world.happen("premiere", events).await;
        world
    }

    /// What happened, in both views; the `as_of` of what has seen it.
    pub(crate) async fn happen(&self, opening: &str, events: impl IntoIterator<Item = Event>) -> String {
        let events: Vec<Event> = events.into_iter().collect();
        self.project(&self.bookings, 1, opening, &events, None).await;
        self.project(&self.queues, 0, opening, &events, None).await
    }

    /// The same, and the key of this name caused it.
    pub(crate) async fn happen_by(&self, operator: &str, opening: &str, events: &[Event]) -> String {
        self.project(&self.bookings, 1, opening, events, Some(operator)).await;
        self.project(&self.queues, 0, opening, events, Some(operator)).await
    }

    /// The same, but the view of seats is behind.
    pub(crate) async fn happen_in_queue(&self, opening: &str, events: &[Event]) -> String {
        self.project(&self.queues, 0, opening, events, None).await
    }

    /// The view of seats has this now.
    pub(crate) async fn happen_in_booking(&self, opening: &str, events: &[Event]) -> String {
        self.project(&self.bookings, 1, opening, events, None).await
    }

    /// The log of the opening's partition has so many records more, which no
    /// view has yet.
    pub(crate) fn log_grows(&self, opening: &str, records: usize) {
        grow(&self.log, opening, records);
    }

    /// A writer took the opening's partition over.
    pub(crate) fn taken_over(&self, opening: &str, at: Timestamp) {
        let (partition, mut checkpoints) = (partition(opening), self.checkpoints.lock().unwrap());
        for checkpoint in &mut checkpoints[partition as usize] {
            checkpoint.takeover = Some(Takeover { offset: checkpoint.position, at });
        }
    }

    async fn project(
        &self,
        store: &dyn Store,
        view: usize,
        opening: &str,
        events: &[Event],
        operator: Option<&str>,
    ) -> String {
        let (partition, opening) = (partition(opening), OpeningId::new(opening).unwrap());
        for event in events {
            let before = self.checkpoints.lock().unwrap()[partition as usize][view];
            let follows = store.checkpoint(partition).await.unwrap();
            let located = Located {
                offset: before.position,
                opening: opening.clone(),
                event: event.clone().into(),
                operator: operator.map(Box::from),
                before,
            };
            let to = located.after();
            if view == 0 {
                put(&self.told, &opening, Value::of(event.clone().into()).unwrap(), 1);
            }
            store.apply(&Batch { partition, follows, to, events: vec![located] }).await.unwrap();
            self.checkpoints.lock().unwrap()[partition as usize][view] = to;
        }
        let position = self.checkpoints.lock().unwrap()[partition as usize][view].position;
        self.announcer.announce(Changed { partition, position, openings: vec![opening] });
        AsOf::one(partition, position).to_string()
    }

    /// Sends a request, and compares the answer with the description.
    pub(crate) async fn send(&self, call: &Call) -> Answer {
        let response = self.router.clone().oneshot(call.request()).await.unwrap();
        let (head, body) = response.into_parts();
        let bytes = body.collect().await.unwrap().to_bytes();
        let body = serde_json::from_slice(&bytes).unwrap_or(Json::Null);
        let answer = Answer { status: head.status.as_u16(), headers: head.headers, bytes, body };
        self.check(call, &answer);
        answer
    }

    /// Listens to what changes.
    pub(crate) async fn listen(&self, call: &Call) -> Listener {
        let response = self.router.clone().oneshot(call.request()).await.unwrap();
        let (head, body) = response.into_parts();
        let bytes = Bytes::new();
        let answer = Answer { status: head.status.as_u16(), headers: head.headers, bytes, body: Json::Null };
        self.check(call, &answer);
        assert_eq!(answer.header("content-type"), "text/event-stream");
        Listener::new(body)
    }

    #[track_caller]
    fn check(&self, call: &Call, answer: &Answer) {
        let answered = Answered {
            method: "GET",
            path: call.path.split('?').next().unwrap(),
            status: answer.status,
            media_type: answer.header(header::CONTENT_TYPE.as_str()).split(';').next().unwrap(),
            body: &answer.body,
        };
        self.spec.check(&answered).unwrap_or_else(|fault| panic!("{fault}"));
    }

    /// The answer to a question after which the view has `after`.
    pub(crate) async fn get_after(&self, path: &str, after: &str) -> Json {
        let separator = if path.contains('?') { '&' } else { '?' };
        self.send(&crate::calls::get(format!("{path}{separator}after={after}"))).await.expect(200)
    }
}

pub(crate) fn partition(opening: &str) -> Partition {
    partition_of(&OpeningId::new(opening).unwrap(), PARTITIONS)
}

fn keys() -> Keys {
    let key = |name, kind, text: &str| Keys::hashed(name, kind, &SecretString::from(text)).unwrap();
    Keys::new(vec![
        key("box-office", KeyKind::Operator, OPERATOR),
        key("north", KeyKind::Door, DOOR),
        key("till", KeyKind::Merchant, MERCHANT),
        KeyConfig { prefixes: vec!["play-".to_owned()], ..key("theatre", KeyKind::Operator, OTHER_OPERATOR) },
        KeyConfig { scopes: vec![Scope::Write], ..key("robot", KeyKind::Operator, WRITER) },
    ])
    .unwrap()
}

fn grow(log: &SimulatedNode, opening: &str, records: usize) {
    put(log, &OpeningId::new(opening).unwrap(), Bytes::new().into(), records);
}

fn put(log: &SimulatedNode, opening: &OpeningId, value: Value, records: usize) {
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
