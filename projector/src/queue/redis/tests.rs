//! Tests of Redis-specific bookkeeping that `tests/views` does not compare. They need a real Redis: run them
//! through `compose/stack run`.

use std::collections::BTreeMap;

use ::redis::AsyncCommands;
use usher_events::event::*;
use usher_events::ids::{Hash, HoldId, OpeningId, SeatId, ShowingId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use uuid::Uuid;

use super::super::memory::MemoryQueues;
use super::super::{HallChanges, QueueReader};
use super::{RedisQueues, client};
use crate::store::{Batch, Checkpoint, PositionedEvent, Store};

pub(super) const PARTITION: u32 = 3;
pub(super) const EVENT_TIME: Timestamp = Timestamp(1_800_000_000_000);

pub(super) fn opening_id(name: &str) -> OpeningId {
    OpeningId::new(name).unwrap()
}

pub(super) fn scheduled_event() -> Event {
    OpeningScheduled {
        titles: Default::default(),
        at: EVENT_TIME,
        title: "The premiere".to_owned(),
        opens_at: EVENT_TIME,
        drains_at: None,
        closes_at: EVENT_TIME,
        policy: Policy::default(),
        seed_commitment: Hash::default(),
        draw_key_id: "key-1".to_owned(),
        beacon: None,
        showings: Vec::new(),
        plans: BTreeMap::new(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
    .into()
}

fn closed_event() -> Event {
    OpeningClosed { at: EVENT_TIME }.into()
}

fn joined_event(ticket: u8) -> Event {
    VisitorJoined { at: EVENT_TIME, ticket: Ticket([ticket; 32]), number: None, subject: None, source: None }
        .into()
}

fn released_event(showing: &str) -> Event {
    let released = ReleasedHold {
        hold: HoldId(Uuid::nil()),
        showing: ShowingId::new(showing).unwrap(),
        seats: vec![SeatId::new("A1").unwrap()],
    };
    HoldReleased { at: EVENT_TIME, ticket: Ticket([1; 32]), released }.into()
}

/// A unique key prefix for one test. Its keys are deleted on drop.
pub(super) struct RedisFixture(String);

impl RedisFixture {
    pub(super) fn new() -> Self {
        Self(format!("test-{}", Uuid::new_v4().simple()))
    }

    fn client() -> ::redis::Client {
        let url = std::env::var("USHER_REDIS__URL");
        client(&url.expect("USHER_REDIS__URL is not set: run through compose/stack run")).unwrap()
    }

    /// Returns a new client of the views, as another process would have.
    pub(super) fn queues(&self) -> RedisQueues {
        RedisQueues::new(Self::client(), &self.0).unwrap()
    }
}

impl Drop for RedisFixture {
    fn drop(&mut self) {
        let Ok(mut connection) = Self::client().get_connection() else { return };
        let keys: Vec<String> =
            ::redis::cmd("KEYS").arg(format!("{}*", self.0)).query(&mut connection).unwrap_or_default();
        drop(::redis::cmd("UNLINK").arg(keys).query::<()>(&mut connection));
    }
}

/// Applies `events` after the store's checkpoint, in batches of `size`.
pub(super) async fn apply_events(store: &dyn Store, events: &[(&str, Event)], size: usize) {
    for events in events.chunks(size) {
        let follows = store.recover(PARTITION).await.unwrap();
        let mut to = follows;
        let mut located = Vec::new();
        for (name, event) in events {
            let event = event.clone().into();
            let next = PositionedEvent {
                offset: to.position,
                opening: opening_id(name),
                event,
                value: Vec::new().into(),
                operator: None,
                by_visitor: false,
                before: to,
            };
            to = next.checkpoint_after();
            located.push(next);
        }
        store.apply(&Batch { partition: PARTITION, follows, to, events: located }).await.unwrap();
    }
}

async fn current_openings(queues: &dyn QueueReader) -> Vec<String> {
    let found = queues.current(PARTITION).await.unwrap();
    found.value.iter().map(ToString::to_string).collect()
}

#[tokio::test]
async fn redis_reports_the_same_unclosed_openings_and_hall_changes_as_the_in_memory_view() {
    let history = [
        ("premiere", scheduled_event()),
        ("encore", scheduled_event()),
        ("premiere", joined_event(1)),
        ("premiere", released_event("evening")),
        ("premiere", released_event("matinee")),
        ("encore", closed_event()),
        ("premiere", released_event("evening")),
        ("premiere", joined_event(2)),
        ("third", scheduled_event()),
    ];
    let memory = MemoryQueues::new(PARTITION + 1);
    apply_events(&memory, &history, 1).await;
    assert_eq!(current_openings(&memory).await, ["premiere", "third"]);
    let changes = memory.hall_changes(&opening_id("premiere"), PARTITION, 4).await.unwrap().value;
    let evening = ShowingId::new("evening").unwrap();
    let matinee = ShowingId::new("matinee").unwrap();
    assert_eq!(changes, HallChanges { listed: Some(1), seats: [(evening, 7), (matinee, 5)].into() });
    for size in [1, 2, 100] {
        let fixture = RedisFixture::new();
        apply_events(&fixture.queues(), &history, size).await;
        let redis = fixture.queues();
        assert_eq!(redis.current(PARTITION).await.unwrap(), memory.current(PARTITION).await.unwrap());
        for (name, since) in
            [("premiere", 0), ("premiere", 5), ("premiere", 7), ("encore", 0), ("nowhere", 0)]
        {
            let actual = redis.hall_changes(&opening_id(name), PARTITION, since).await.unwrap();
            let expected = memory.hall_changes(&opening_id(name), PARTITION, since).await.unwrap();
            assert_eq!(actual, expected, "{name} since {since}, in batches of {size}");
        }
    }
}

/// Deletes the set of current openings and the hall changes, to mimic views written before those existed.
async fn delete_keys_missing_in_older_views(queues: &RedisQueues, openings: &[&str]) {
    let mut keys = vec![queues.unclosed_set_key(PARTITION)];
    keys.extend(openings.iter().map(|name| queues.keys(&opening_id(name)).hall_changes));
    let deleted: usize = queues.connection.clone().del(keys).await.unwrap();
    assert_eq!(deleted, openings.len() + 1);
}

#[tokio::test]
async fn without_the_set_of_unclosed_openings_readers_scan_and_recovery_rebuilds_it() {
    let fixture = RedisFixture::new();
    let queues = fixture.queues();
    let history =
        [("premiere", scheduled_event()), ("encore", scheduled_event()), ("encore", closed_event())];
    apply_events(&queues, &history, 2).await;
    delete_keys_missing_in_older_views(&queues, &["premiere", "encore"]).await;
    assert_eq!(current_openings(&queues).await, ["premiere"]);
    let listed = async || -> bool {
        queues.connection.clone().exists(queues.unclosed_set_key(PARTITION)).await.unwrap()
    };
    assert!(!listed().await, "a read must not recreate the set");

    let recovered: Checkpoint = fixture.queues().recover(PARTITION).await.unwrap();
    assert_eq!((recovered.position, listed().await), (3, true));
    assert_eq!(current_openings(&queues).await, ["premiere"]);
    apply_events(&queues, &[("third", scheduled_event()), ("premiere", closed_event())], 2).await;
    assert_eq!(current_openings(&queues).await, ["third"]);
}

#[tokio::test]
async fn missing_hall_changes_read_as_unknown_until_the_next_seat_change() {
    let fixture = RedisFixture::new();
    let queues = fixture.queues();
    apply_events(&queues, &[("premiere", scheduled_event()), ("premiere", released_event("evening"))], 1)
        .await;
    delete_keys_missing_in_older_views(&queues, &["premiere"]).await;
    let changes = async || queues.hall_changes(&opening_id("premiere"), PARTITION, 0).await.unwrap().value;
    assert_eq!(changes().await, HallChanges::default());
    apply_events(
        &queues,
        &[("premiere", released_event("matinee")), ("premiere", released_event("matinee"))],
        1,
    )
    .await;
    let matinee = ShowingId::new("matinee").unwrap();
    assert_eq!(changes().await, HallChanges { listed: Some(3), seats: [(matinee, 4)].into() });
}
