//! Writes the directory to Postgres. `migrations/0040_directory.sql` has its tables.

mod read;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use async_trait::async_trait;
use serde_json::{Value, json};
use sqlx::PgConnection;
use sqlx::types::Json;
use usher_events::ids::OpeningId;
use usher_events::ledger::Cause;
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_halls::internal::{hall_key, hall_name, venue_key};
use usher_reach::database::Database;

use super::{DirectoryEntry, showings_in};
use crate::checkpoints::Checkpoints;
use crate::store::Batch;
use crate::tables::{
    FREQUENT_QUEUE_EVENTS, REPORTING_BATCH_INTERVAL, TableWriteError, Tables, clear_before_replay,
};
use crate::till::{by_key, plans_in, write_rows};

pub(crate) const DIRECTORY_TABLES: &[&str] = &[
    "directory_openings",
    "directory_halls",
    "directory_showings",
    "directory_payments",
    "directory_facts",
    "analytics.key_till",
];

const ADD_HALLS_SQL: &str = "
    INSERT INTO directory_halls (opening, partition, plan, hall, hall_key)
    SELECT opening, $2, plan, hall, hall_key FROM jsonb_populate_recordset(NULL::directory_halls, $1)
    ON CONFLICT DO NOTHING";

const SET_SHOWINGS_SQL: &str = "
    INSERT INTO directory_showings (opening, partition, showing, title, plan, venue, venue_key, region, time_zone,
                                    starts_at, ends_at, cancelled, external_id)
    SELECT opening, $2, showing, title, plan, venue, venue_key, region, time_zone, starts_at, ends_at, cancelled, external_id
    FROM jsonb_populate_recordset(NULL::directory_showings, $1)
    ON CONFLICT (opening, showing) DO UPDATE
    SET title = excluded.title, plan = excluded.plan, venue = excluded.venue, venue_key = excluded.venue_key,
        region = excluded.region, time_zone = excluded.time_zone, starts_at = excluded.starts_at,
        ends_at = excluded.ends_at, cancelled = excluded.cancelled, external_id = excluded.external_id";

/// Only `query` of 0.7.0 reads this table, during a rolling upgrade or after a rollback.
const ADD_PAYMENTS_SQL: &str = "
    INSERT INTO directory_payments (opening, partition, payment_reference)
    SELECT payment ->> 0, $2, payment ->> 1 FROM jsonb_array_elements($1) payment
    ON CONFLICT DO NOTHING";

const SET_ENTRIES_SQL: &str = "
    INSERT INTO directory_openings (opening, partition, current_until, venue_keys, entry)
    SELECT opening, $2, current_until, venue_keys, entry FROM jsonb_populate_recordset(NULL::directory_openings, $1)
    ON CONFLICT (opening) DO UPDATE
    SET current_until = excluded.current_until, venue_keys = excluded.venue_keys, entry = excluded.entry";

/// The directory in Postgres. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresDirectory {
    checkpoints: Checkpoints,
}

impl PostgresDirectory {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "directory") }
    }
}

#[async_trait]
impl Tables for PostgresDirectory {
    const STEP_INTERVAL: Duration = REPORTING_BATCH_INTERVAL;
    const IGNORED_EVENTS: &'static [&'static str] = FREQUENT_QUEUE_EVENTS;

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        clear_before_replay(connection, batch, DIRECTORY_TABLES).await?;
        if batch.events.is_empty() {
            return Ok(());
        }

        write_details(connection, batch).await?;
        write_entries(connection, batch).await?;
        by_key::write(connection, batch).await
    }
}

/// Writes the batch's halls, showings and payment references.
async fn write_details(connection: &mut PgConnection, batch: &Batch) -> Result<(), sqlx::Error> {
    let mut halls = Vec::new();
    let mut showings = BTreeMap::new();
    let mut payments = Vec::new();
    for located in &batch.events {
        let opening = &located.opening;
        for (name, plan) in plans_in(&located.event) {
            let hall = hall_name(name, plan);
            halls.push(json!({"opening": opening, "plan": name, "hall": hall, "hall_key": hall_key(hall)}));
        }
        for showing in showings_in(&located.event) {
            showings.insert((opening, &showing.showing), showing_row(opening, showing));
        }
        let settled = located
            .ledger()
            .into_iter()
            .filter(|it| matches!(it.cause, Cause::Booked { .. } | Cause::Unbooked(_)));
        payments.extend(settled.filter_map(|entry| Some((opening, entry.payment?))));
    }

    let partition = batch.partition.cast_signed();
    write_rows(connection, ADD_HALLS_SQL, partition, &halls).await?;
    write_rows(connection, SET_SHOWINGS_SQL, partition, &Vec::from_iter(showings.into_values())).await?;
    write_rows(connection, ADD_PAYMENTS_SQL, partition, &payments).await
}

fn showing_row(opening: &OpeningId, showing: &Showing) -> Value {
    let Showing {
        showing,
        title,
        plan,
        venue,
        region,
        time_zone,
        starts_at,
        ends_at,
        cancelled,
        external_id,
        ..
    } = showing;
    json!({
        "opening": opening, "showing": showing, "title": title, "plan": plan, "venue": venue,
        "venue_key": venue_key(venue.as_ref()), "region": region, "time_zone": time_zone, "starts_at": starts_at,
        "ends_at": ends_at, "cancelled": cancelled, "external_id": external_id,
    })
}

/// Updates the entries of the batch's openings. Their showings must have been written.
async fn write_entries(connection: &mut PgConnection, batch: &Batch) -> Result<(), sqlx::Error> {
    let openings = BTreeSet::from_iter(batch.events.iter().map(|located| located.opening.as_str()));
    let query = sqlx::query_as("SELECT opening, entry FROM directory_openings WHERE opening = ANY($1)");
    let stored: Vec<(String, Json<DirectoryEntry>)> =
        query.bind(Vec::from_iter(openings)).persistent(false).fetch_all(&mut *connection).await?;
    let mut entries =
        BTreeMap::from_iter(stored.iter().map(|(opening, entry)| (opening.as_str(), entry.0.clone())));

    let mut changed = BTreeSet::new();
    for located in &batch.events {
        let opening = located.opening.as_str();
        if entries.entry(opening).or_default().apply(located) {
            changed.insert(opening);
        }
    }
    entries.retain(|opening, _| changed.contains(opening));

    let mut rows = Vec::new();
    for (opening, mut entry) in entries {
        load_places(connection, opening, &mut entry).await?;
        rows.push(json!({
            "opening": opening, "current_until": entry.current_until(),
            "venue_keys": Vec::from_iter(entry.venue_keys()), "entry": entry,
        }));
    }
    write_rows(connection, SET_ENTRIES_SQL, batch.partition.cast_signed(), &rows).await
}

async fn load_places(
    connection: &mut PgConnection,
    opening: &str,
    entry: &mut DirectoryEntry,
) -> Result<(), sqlx::Error> {
    let query = sqlx::query_as(
        "SELECT venue, region, max(starts_at) FROM directory_showings WHERE opening = $1 GROUP BY venue, region",
    );
    let places: Vec<(Option<String>, Option<String>, i64)> =
        query.bind(opening).persistent(false).fetch_all(connection).await?;

    entry.set_places(
        places.iter().map(|(venue, region, at)| (venue.as_deref(), region.as_deref(), Timestamp(*at))),
    );
    Ok(())
}
