//! Uses every item that docs/audit/rust.md lists as supported. If a test here has to change for another reason than its
//! setup, users' programs break too.

use std::sync::{Arc, Mutex};

use async_trait::async_trait;
use cqrs_es::persist::{PersistedEventRepository, QueryReplay};
use cqrs_es::{Aggregate, EventEnvelope, Query, View};
use serde::{Deserialize, Serialize};
use serde_json::json;
use usher_events::event::{BookingPaid, Event, OpeningScheduled, SeatsHeld};
use usher_events::ledger::{self, Cause, Entry};
use usher_log::record::Record;
use usher_replay::{Config, LogRepository, Opening};

use crate::sale::{OPENING, Sale};

#[derive(Clone, Default)]
struct Recorder(Arc<Mutex<Vec<EventEnvelope<Opening>>>>);

#[async_trait]
impl Query<Opening> for Recorder {
    async fn dispatch(&self, _: &str, events: &[EventEnvelope<Opening>]) {
        self.0.lock().unwrap().extend_from_slice(events);
    }
}

impl Recorder {
    fn take(&self) -> Vec<EventEnvelope<Opening>> {
        std::mem::take(&mut self.0.lock().unwrap())
    }
}

#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
struct Summary {
    max_seats: u32,
    held_seats: usize,
    paid: u64,
}

impl View<Opening> for Summary {
    fn update(&mut self, envelope: &EventEnvelope<Opening>) {
        match &*envelope.payload.event {
            Event::OpeningScheduled(OpeningScheduled { policy, .. }) => self.max_seats = policy.max_seats,
            Event::SeatsHeld(SeatsHeld { seats, .. }) => self.held_seats += seats.len(),
            Event::BookingPaid(BookingPaid { amount, .. }) => self.paid += amount.amount,
            _ => {}
        }
    }
}

fn repository(sale: &Sale) -> LogRepository {
    LogRepository::new(Config::load(None).unwrap(), sale.directory().parse().unwrap())
}

async fn envelopes(sale: &Sale) -> Vec<EventEnvelope<Opening>> {
    let recorder = Recorder::default();
    repository(sale).replay(Some(OPENING), recorder.clone()).await.unwrap();
    recorder.take()
}

#[tokio::test]
async fn a_view_reads_the_fields_of_events() {
    let summary: Summary = repository(&Sale::new()).load_view(OPENING).await.unwrap();

    assert_eq!(summary, Summary { max_seats: 4, held_seats: 2, paid: 22_000 });
}

#[tokio::test]
async fn the_repository_works_with_the_replay_of_cqrs_es() {
    let sale = Sale::new();
    let recorder = Recorder::default();

    QueryReplay::new(repository(&sale), recorder.clone()).replay_all().await.unwrap();
    let stored = repository(&sale).get_events::<Opening>(OPENING).await.unwrap();

    let replayed = recorder.take();
    assert_eq!(stored.len(), sale.event_count());
    assert!(replayed.iter().map(|envelope| envelope.sequence).eq(1..=sale.event_count()));
    assert!(replayed.iter().all(|envelope| envelope.aggregate_id == OPENING));
}

#[tokio::test]
async fn applying_the_events_rebuilds_the_opening() {
    let sale = Sale::with_exchange();
    let mut opening = Opening::default();

    for envelope in envelopes(&sale).await {
        opening.apply(envelope.payload);
    }

    assert_eq!(json!(opening), json!(sale.opening));
}

#[tokio::test]
async fn the_ledger_says_what_happened_to_seats_and_money() {
    let envelopes = envelopes(&Sale::new()).await;

    let entries = envelopes.iter().flat_map(|envelope| ledger::entries(&envelope.payload.event, None));
    let described = entries.filter_map(|Entry { cause, seats, .. }| match cause {
        Cause::Held => Some(format!("held {}", seats.len())),
        Cause::Booked { late, .. } => Some(format!("booked {}, late: {late}", seats.len())),
        Cause::Paid(money) => Some(format!("paid {} {}", money.amount, money.currency)),
        _ => None,
    });

    assert_eq!(Vec::from_iter(described), ["held 2", "booked 2, late: false", "paid 22000 KRW"]);
}

#[tokio::test]
async fn an_envelope_has_the_actor_the_position_and_what_the_sender_stated() {
    let sale = Sale::new();
    let envelopes = envelopes(&sale).await;

    let venues = envelopes.iter().filter_map(|envelope| {
        let is_entry = matches!(*envelope.payload.event, Event::VisitorEntered(_));
        Some((is_entry, envelope.metadata.get("venue")?.as_str()))
    });
    assert_eq!(Vec::from_iter(venues), [(true, "제주")]);

    let position = format!("0.{}", sale.log.len() - 1);
    let payment = envelopes.last().unwrap();
    assert_eq!(
        json!(payment.metadata),
        json!({"actor": "operator:kim", "position": position, "method": "cash"})
    );
}

#[test]
fn a_record_has_what_the_sender_stated() {
    let stated = Vec::from_iter(Sale::new().log.iter().map(|stored| Record::metadata(&stored.record)));

    let venues = Vec::from_iter(stated.iter().filter_map(|metadata| metadata.venue.as_deref()));
    let methods = Vec::from_iter(stated.iter().filter_map(|metadata| metadata.method));

    assert_eq!(venues, ["제주"]);
    assert_eq!(json!(methods), json!(["cash"]));
}

#[tokio::test]
async fn with_the_feature_servers_a_log_in_kafka_replays_like_a_file() {
    let sale = Sale::new();
    let location = format!("kafka:{}", sale.copy_to_kafka().await.display());
    let recorder = Recorder::default();

    let repository = LogRepository::new(Config::load(None).unwrap(), location.parse().unwrap());
    repository.replay(None, recorder.clone()).await.unwrap();

    let contents = |envelope: EventEnvelope<Opening>| (envelope.payload.event, envelope.metadata);
    let from_file = Vec::from_iter(envelopes(&sale).await.into_iter().map(contents));
    assert_eq!(Vec::from_iter(recorder.take().into_iter().map(contents)), from_file);
    assert_eq!(from_file.len(), sale.event_count());
}
