//! The roles as processes of their own, over Kafka, Redis and Postgres.

use reqwest::Method;
use usher_events::event::Event;
use usher_events::ids::OpeningId;
use usher_log::Log;
use usher_log::kafka::{KafkaConfig, KafkaLog};
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, binary};
use uuid::Uuid;

use crate::support::crowd::Acknowledged;
use crate::support::log;
use crate::support::servers::Deployment;

/// How many partitions the journeys' logs have.
pub(crate) const PARTITIONS: u32 = 4;

/// Two commands, a projector and a query, ready.
pub(crate) struct Roles {
    pub(crate) commands: Vec<Process>,
    pub(crate) projector: Process,
    pub(crate) query: Process,
    pub(crate) log: KafkaLog,
}

impl Roles {
    pub(crate) async fn start(place: &Deployment, commands: usize) -> Self {
        Self::start_other(binary(), place, commands).await
    }

    /// The same with another binary.
    pub(crate) async fn start_other(binary: &str, place: &Deployment, commands: usize) -> Self {
        let mut migrate = Process::start_other(binary, &["migrate"], &place.environment);
        assert_eq!(migrate.exited().await, Some(0), "{}", migrate.log());
        let start = |role: &str| Process::start_other(binary, &[role], &place.environment);
        let commands: Vec<Process> = (0..commands).map(|_| start("command")).collect();
        let (projector, query) = (start("projector"), start("query"));
        for process in commands.iter().chain([&projector, &query]) {
            process.ready().await;
        }
        let config = KafkaConfig {
            topic: place.topic.clone(),
            partitions: place.partitions(),
            ..KafkaConfig::new(&place.brokers)
        };
        Self { commands, projector, query, log: KafkaLog::new(config).unwrap() }
    }

    pub(crate) fn doors(&self, opening: &str) -> ApiClient {
        ApiClient::new(self.commands.iter().map(Process::url).collect(), self.query.url(), opening)
    }

    /// Which instance's takeover is the newest in the opening's partition.
    pub(crate) async fn owner(&self, opening: &str) -> usize {
        let partition = partition_of(&OpeningId::new(opening).unwrap(), PARTITIONS);
        let end = self.log.end(partition).await.unwrap();
        let (mut reader, mut at, mut owner) = (self.log.read(partition, 0), 0, None);
        while at < end {
            for stored in reader.next().await.unwrap() {
                at = stored.offset + 1;
                if let Event::WriterClaimed(takeover) = &*stored.record.event().unwrap() {
                    owner = self.commands.iter().position(|command| command.url() == takeover.address);
                }
            }
        }
        owner.expect("somebody owns the partition")
    }

    /// Everything acknowledged is in the log and in both views.
    pub(crate) async fn check(&self, doors: &ApiClient, acknowledged: &[Acknowledged]) {
        let events = log::valid_events(&log::read_all(&self.log, PARTITIONS).await);
        log::check(&events, acknowledged);
        let last = Visitor::new().join(doors).await.as_of();
        let behind = doors.caught_up(&last).await;
        println!("the views had all of it after {behind:.1?}");
        for what in acknowledged {
            match what {
                Acknowledged::Joined(ticket) => {
                    let seen = doors.query(&format!("/tickets/{ticket}?after={last}"), "").await;
                    assert_eq!(seen.status, 200, "{what:?} is not in the queue view");
                }
                Acknowledged::Booked { booking, .. } => {
                    let key = OPERATOR_KEY;
                    let seen = doors.query(&format!("/bookings/{booking}?after={last}"), key).await;
                    assert_eq!(seen.body["state"], "booked", "{what:?} is not in the booking view");
                }
                Acknowledged::Held { hold, .. } => {
                    let key = OPERATOR_KEY;
                    let seen = doors.query(&format!("/holds/{hold}?after={last}"), key).await;
                    assert_eq!(seen.status, 200, "{what:?} is not in the booking view");
                }
            }
        }
    }
}

/// One visitor from the lobby to the booking, every answer looked at.
pub(crate) async fn whole_journey(doors: &ApiClient) {
    let scheduled = doors.schedule_in(LONG_LOBBY_S, 40, 10).await;
    assert_eq!(scheduled.body["state"], "scheduled");
    let visitor = Visitor::new();
    let joined = visitor.join(doors).await;
    assert_eq!((joined.status, &joined.body["state"]), (201, &"lobby".into()));
    let path = format!("/tickets/{}", visitor.ticket);
    let seen = doors.query(&format!("{path}?after={}", joined.as_of()), "").await;
    assert_eq!((seen.status, &seen.body["state"]), (200, &"lobby".into()));
    let again = visitor.join(doors).await;
    assert_eq!(again.status, 200, "the same ticket again has no second effect");
    doors.open_now().await;
    let entered = visitor.enter(doors).await;
    assert_eq!((entered.status, &entered.body["state"]), (201, &"inside".into()));
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    let held = visitor.hold(doors, hold, &["S7", "S8"]).await;
    assert_eq!((held.status, &held.body["state"]), (201, &"live".into()));
    let other = Visitor::new();
    other.join(doors).await;
    other.enter(doors).await;
    let refused = other.hold(doors, Uuid::new_v4(), &["S8", "S9"]).await;
    assert_eq!(refused.status, 409);
    assert_eq!(refused.body["seats"], serde_json::json!([{"seat": "S8", "why": "held"}]));
    let booked = visitor.book(doors, booking, hold).await;
    assert_eq!((booked.status, &booked.body["state"]), (201, &"booked".into()));
    let after = booked.as_of();
    let seen = doors.query(&format!("/bookings/{booking}?after={after}"), &visitor.secret).await;
    assert_eq!((seen.status, &seen.body["seats"]), (200, &serde_json::json!(["S7", "S8"])));
    let hidden = doors.query(&format!("/bookings/{booking}"), &other.secret).await;
    assert_eq!(hidden.status, 404, "a booking is its visitor's to read");
    let status = doors.query(&format!("?after={after}"), "").await;
    assert_eq!(status.body["seats"], serde_json::json!({"free": 38, "held": 0, "booked": 2}));
    let seats = doors.query(&format!("/showings/evening/seats?since=0&after={after}"), "").await;
    let sold =
        seats.body["seats"].as_array().unwrap().iter().filter(|seat| seat["state"] == "booked").count();
    assert_eq!(sold, 2);
    let proof = doors.query(&format!("{path}/proof?after={after}"), "").await;
    assert_eq!((proof.status, &proof.body["order"]["index"]), (200, &0.into()));
    let done = doors.query(&path, "").await;
    assert_eq!(done.body["state"], "done");
    let gone = doors.command(Method::PUT, &format!("{path}/entry"), &visitor.secret, None).await;
    assert_eq!(gone.status, 410);
}
