//! Runs each role as a separate process, with Kafka, Redis and Postgres.

use reqwest::Method;
use usher_events::event::Event;
use usher_events::ids::OpeningId;
use usher_log::kafka::{KafkaConfig, KafkaLog};
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, binary, until};
use uuid::Uuid;

use crate::support::crowd::AcknowledgedCommand;
use crate::support::log;
use crate::support::servers::Deployment;

/// Number of log partitions in the end-to-end tests.
pub(crate) const PARTITIONS: u32 = 4;

/// The running processes of a deployment: `command` instances, a projector and a `query` instance.
pub(crate) struct RoleProcesses {
    pub(crate) commands: Vec<Process>,
    pub(crate) projector: Process,
    pub(crate) query: Process,
    pub(crate) log: KafkaLog,
    partitions: u32,
    /// Whether a process runs an older release at some point in the test.
    pub(crate) includes_older_release: bool,
}

impl RoleProcesses {
    pub(crate) async fn start(deployment: &Deployment, commands: usize) -> Self {
        Self::start_binary(binary(), deployment, commands).await
    }

    /// Migrates, starts the roles from `binary`, and waits until they are ready.
    pub(crate) async fn start_binary(binary: &str, deployment: &Deployment, commands: usize) -> Self {
        let mut migrate = Process::start_other(binary, &["migrate"], &deployment.environment);
        assert_eq!(migrate.exited().await, Some(0), "{}", migrate.output());
        let start = |role: &str| Process::start_other(binary, &[role], &deployment.environment);
        let commands: Vec<Process> = (0..commands).map(|_| start("command")).collect();
        let (projector, query) = (start("projector"), start("query"));
        for process in commands.iter().chain([&projector, &query]) {
            process.ready().await;
        }
        let config = KafkaConfig {
            topic: deployment.topic.clone(),
            partitions: deployment.partitions(),
            ..KafkaConfig::new(&deployment.brokers)
        };
        Self {
            commands,
            projector,
            query,
            log: KafkaLog::new(config).unwrap(),
            partitions: deployment.partitions(),
            includes_older_release: binary != usher_testing::binary(),
        }
    }

    pub(crate) fn api_client(&self, opening: &str) -> ApiClient {
        let client =
            ApiClient::new(self.commands.iter().map(Process::url).collect(), self.query.url(), opening);
        ApiClient { calls_older_release: self.includes_older_release, ..client }
    }

    /// Returns the index of the `command` instance that last took over the opening's partition.
    pub(crate) async fn owner_index(&self, opening: &str) -> usize {
        let partition = partition_of(&OpeningId::new(opening).unwrap(), self.partitions);
        let mut owner = None;
        for stored in log::read_partition(&self.log, partition).await {
            if let Event::WriterClaimed(takeover) = &*stored.record.event().unwrap() {
                owner = self.commands.iter().position(|command| command.url() == takeover.address);
            }
        }
        owner.expect("the partition must have an owner")
    }

    /// Asserts that every acknowledged command is in the log and in the queue or booking view.
    pub(crate) async fn assert_nothing_lost(&self, api: &ApiClient, acknowledged: &[AcknowledgedCommand]) {
        let events = log::valid_events(&log::read_all(&self.log, self.partitions).await);
        log::assert_nothing_lost(&events, acknowledged);
        let last = Visitor::new().join(api).await.as_of();
        let lag = api.caught_up(&last).await;
        println!("the queue view had all of it after {lag:.1?}");

        // The booking view has its own server and checkpoint, so it may be further behind than a query waits.
        let has_caught_up = async || {
            let response = api.query(&format!("/bookings?limit=1&after={last}"), OPERATOR_KEY).await;
            assert!(matches!(response.status, 200 | 503), "{response:?}");
            response.status == 200
        };
        until("the booking view to catch up", has_caught_up).await;

        for command in acknowledged {
            match command {
                AcknowledgedCommand::Joined(ticket) => {
                    let response = api.query(&format!("/tickets/{ticket}?after={last}"), "").await;
                    assert_eq!(response.status, 200, "{command:?} is not in the queue view");
                }
                AcknowledgedCommand::Booked { booking, .. } => {
                    let key = OPERATOR_KEY;
                    let response = api.query(&format!("/bookings/{booking}?after={last}"), key).await;
                    assert_eq!(response.body["state"], "booked", "{command:?} is not in the booking view");
                }
                AcknowledgedCommand::Held { hold, .. } => {
                    let key = OPERATOR_KEY;
                    let response = api.query(&format!("/holds/{hold}?after={last}"), key).await;
                    assert_eq!(response.status, 200, "{command:?} is not in the booking view");
                }
            }
        }
    }
}

/// Takes one visitor from the lobby to a booking, and checks every response.
pub(crate) async fn assert_full_purchase_flow(api: &ApiClient) {
    let scheduled = api.schedule_in(LONG_LOBBY_S, 40, 10).await;
    assert_eq!(scheduled.body["state"], "scheduled");
    let visitor = Visitor::new();
    let joined = visitor.join(api).await;
    assert_eq!((joined.status, &joined.body["state"]), (201, &"lobby".into()));
    let path = format!("/tickets/{}", visitor.ticket);
    let response = api.query(&format!("{path}?after={}", joined.as_of()), "").await;
    assert_eq!((response.status, &response.body["state"]), (200, &"lobby".into()));
    let again = visitor.join(api).await;
    assert_eq!(again.status, 200, "a repeated join must be idempotent");
    api.open_now().await;
    let entered = visitor.enter(api).await;
    assert_eq!((entered.status, &entered.body["state"]), (201, &"inside".into()));
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    let held = visitor.hold(api, hold, &["S7", "S8"]).await;
    assert_eq!((held.status, &held.body["state"]), (201, &"live".into()));
    let other = Visitor::new();
    other.join(api).await;
    other.enter(api).await;
    let refused = other.hold(api, Uuid::new_v4(), &["S8", "S9"]).await;
    assert_eq!(refused.status, 409);
    assert_eq!(refused.body["seats"], serde_json::json!([{"seat": "S8", "why": "held"}]));
    let booked = visitor.book(api, booking, hold).await;
    assert_eq!((booked.status, &booked.body["state"]), (201, &"booked".into()));
    let after = booked.as_of();
    let response = api.query(&format!("/bookings/{booking}?after={after}"), &visitor.secret).await;
    assert_eq!((response.status, &response.body["seats"]), (200, &serde_json::json!(["S7", "S8"])));
    let hidden = api.query(&format!("/bookings/{booking}"), &other.secret).await;
    assert_eq!(hidden.status, 404, "a booking must be hidden from other visitors");
    let status = api.query(&format!("?after={after}"), "").await;
    assert_eq!(status.body["seats"], serde_json::json!({"free": 38, "held": 0, "booked": 2}));
    let seats = api.query(&format!("/showings/evening/seats?since=0&after={after}"), "").await;
    let sold =
        seats.body["seats"].as_array().unwrap().iter().filter(|seat| seat["state"] == "booked").count();
    assert_eq!(sold, 2);
    let proof = api.query(&format!("{path}/proof?after={after}"), "").await;
    assert_eq!((proof.status, &proof.body["order"]["index"]), (200, &0.into()));
    let done = api.query(&path, "").await;
    assert_eq!(done.body["state"], "done");
    let gone = api.command(Method::PUT, &format!("{path}/entry"), &visitor.secret, None).await;
    assert_eq!(gone.status, 410);
}
