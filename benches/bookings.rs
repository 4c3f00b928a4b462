//! Bookings projected into Postgres, against a bare COPY of the same rows.
//!
//! `benches/run bookings`. Both sides write the
//! rows in transactions of as many bookings, into tables with the same keys.
//! How many: `USHER_BENCH_BOOKINGS`.

use std::time::{Duration, Instant};

use crate::shared::stage::ticket;
use crate::shared::{Limit, Pairs, ROUNDS, from_environment};
use sqlx::postgres::PgPoolCopyExt;
use usher_events::event::{BookingConfirmed, Event, OpeningScheduled, SeatsHeld, WriterClaimed};
use usher_events::ids::{
    BookingId, CommandId, Hash, HoldId, OpeningId, PaymentReference, PlanName, SeatId, ShowingId,
};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record, StoredRecord, encode};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints;
use usher_projector::judge::judge;
use usher_projector::store::{Checkpoint, Store};
use uuid::Uuid;

/// The records of one step, as a reader hands them over.
const STEP: usize = 4_096;
/// The tables that a booking has rows in.
const TABLES: [&str; 5] = ["changed_seats", "holds", "bookings", "settlements", "seat_steps"];

fn records(events: impl IntoIterator<Item = Event>) -> Vec<StoredRecord> {
    let takeover =
        WriterClaimed { at: Timestamp(0), address: String::new(), version: String::new(), partitions: 1 };
    let all = std::iter::once(Event::from(takeover)).chain(events);
    let opening = OpeningId::new("premiere").unwrap();
    let record = |(n, event): (u64, Event)| StoredRecord {
        offset: n,
        appended_at: Timestamp(0),
        record: Record {
            key: (n > 0).then(|| opening.clone()),
            value: encode(&event).unwrap().into(),
            headers: Headers {
                tenure: 1,
                n,
                seq: n,
                command_id: CommandId(Uuid::nil()),
                digest: Hash::default(),
                actor: "timer:bench".into(),
                chain: Hash::default(),
            },
        },
    };
    (0..).zip(all).map(record).collect()
}

fn scheduled(seats: usize) -> Event {
    let row: Vec<_> = (0..seats).map(|i| serde_json::json!({"seat_guid": format!("S{i}")})).collect();
    let plan: Plan = serde_json::from_value(serde_json::json!({
        "seating": {"name": "Hall", "zones": [{"rows": [{"seats": row}]}]}
    }))
    .unwrap();
    OpeningScheduled {
        titles: Default::default(),
        at: Timestamp(0),
        title: "The premiere".to_owned(),
        opens_at: Timestamp(1),
        drains_at: None,
        closes_at: Timestamp(2),
        policy: Policy::default(),
        seed_commitment: Hash::default(),
        draw_key_id: "key".to_owned(),
        beacon: None,
        plans: [(PlanName::new("hall").unwrap(), plan)].into(),
        showings: vec![Showing {
            cancelled: false,
            released: Default::default(),
            titles: Default::default(),
            showing: ShowingId::new("evening").unwrap(),
            title: "Evening".to_owned(),
            starts_at: Timestamp(3),
            time_zone: None,
            plan: PlanName::new("hall").unwrap(),
            ends_at: None,
            prices: Default::default(),
            region: None,
            external_id: None,
            venue: None,
        }],
        poster: None,
    }
    .into()
}

fn sold(bookings: u32) -> Vec<StoredRecord> {
    let showing = ShowingId::new("evening").unwrap();
    let seat = |i: u32| vec![SeatId::new(&format!("S{i}")).unwrap()];
    let events = (0..bookings).flat_map(|i| {
        let (hold, at) = (HoldId(Uuid::from_u128(u128::from(i) + 1)), Timestamp(5));
        let held = SeatsHeld {
            at,
            hold,
            ticket: ticket(i.into()),
            showing: showing.clone(),
            seats: seat(i),
            expires_at: at,
            leave_by: at,
            fares: Default::default(),
        };
        let booked = BookingConfirmed {
            at,
            booking: BookingId(Uuid::from_u128(u128::from(i) + 1)),
            hold,
            ticket: ticket(i.into()),
            showing: showing.clone(),
            seats: seat(i),
            payment_reference: PaymentReference::new(&format!("pay-{i}")).unwrap(),
            late: false,
            visit_ended: true,
            reference: None,
            fares: Default::default(),
        };
        [Event::from(held), Event::from(booked)]
    });
    records(std::iter::once(scheduled(bookings as usize)).chain(events))
}

/// A schema of its own, with the tables of the views.
struct Database {
    schema: String,
    pool: usher_reach::database::Database,
}

impl Database {
    async fn new() -> Self {
        let url = std::env::var("USHER_POSTGRES__URL").expect("run me in `compose/stack run -- `");
        let schema = format!("bench_{}", Uuid::new_v4().simple());
        let outside = checkpoints::pool(&url, 1).unwrap();
        let create = format!("CREATE SCHEMA {schema}");
        sqlx::query(sqlx::AssertSqlSafe(create)).execute(&outside).await.unwrap();
        let pool = checkpoints::pool(&format!("{url}?options[search_path]={schema}"), 4).unwrap();
        checkpoints::migrate(&pool).await.unwrap();
        Self { schema, pool }
    }

    async fn run(&self, sql: String) {
        sqlx::query(sqlx::AssertSqlSafe(sql)).execute(&self.pool).await.unwrap();
    }

    /// Applies records that follow `checkpoint`.
    async fn project(&self, mut checkpoint: Checkpoint, records: &[StoredRecord]) -> Duration {
        let store = PostgresBookings::new(self.pool.clone());
        let begun = Instant::now();
        for part in records.chunks(STEP) {
            let judged = judge(0, checkpoint, part);
            store.apply(&judged.batch).await.unwrap();
            checkpoint = judged.batch.to;
        }
        begun.elapsed()
    }

    /// The rows of a table, as COPY writes them.
    async fn rows(&self, table: &str) -> Vec<Vec<u8>> {
        let copied = self.pool.copy_out_raw(&format!("COPY {table} TO STDOUT")).await.unwrap();
        let mut copied = std::pin::pin!(copied);
        let mut rows = Vec::new();
        while let Some(row) = futures::StreamExt::next(&mut copied).await {
            rows.push(row.unwrap().to_vec());
        }
        rows
    }

    /// Copies the same rows into empty tables, in the same transactions.
    async fn copy(&self) -> Duration {
        let mut copies = Vec::new();
        for table in TABLES {
            let rows = self.rows(table).await;
            self.run(format!("CREATE TABLE {table}_copy (LIKE {table} INCLUDING ALL)")).await;
            // Each event leaves a step of its seats; a hold and its booking one row of all else.
            let at_once = if table == "seat_steps" { STEP } else { STEP / 2 };
            let steps: Vec<Vec<u8>> = rows.chunks(at_once).map(<[Vec<u8>]>::concat).collect();
            copies.push((format!("COPY {table}_copy FROM STDIN"), steps));
        }
        let begun = Instant::now();
        for step in 0..copies[0].1.len() {
            let mut transaction = self.pool.begin().await.unwrap();
            for (statement, steps) in &copies {
                let mut copy = transaction.copy_in_raw(statement).await.unwrap();
                copy.send(&steps[step][..]).await.unwrap();
                copy.finish().await.unwrap();
            }
            transaction.commit().await.unwrap();
        }
        begun.elapsed()
    }

    async fn drop(self) {
        self.run(format!("DROP SCHEMA {} CASCADE", self.schema)).await;
    }
}

pub(crate) fn run() {
    let bookings = u32::try_from(from_environment("USHER_BENCH_BOOKINGS", 100_000)).unwrap();
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let mut pairs = Pairs::new("Bookings projected into Postgres / `COPY` of the same rows", "/s");
    runtime.block_on(async {
        let records = sold(bookings);
        let (first, rest) = records.split_at(2);
        for _ in 0..ROUNDS {
            let database = Database::new().await;
            database.project(Checkpoint::default(), first).await;
            let checkpoint = PostgresBookings::new(database.pool.clone()).checkpoint(0).await.unwrap();
            let projected = database.project(checkpoint, rest).await;
            let copied = database.copy().await;
            database.drop().await;
            pairs.add(
                f64::from(bookings) / projected.as_secs_f64(),
                f64::from(bookings) / copied.as_secs_f64(),
            );
        }
    });
    pairs.tell(Limit::AtLeast(0.4));
}
