//! Writes the directory to Postgres. `migrations/0040_directory.sql` has its tables.

mod read;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use async_trait::async_trait;
use serde::Serialize;
use sqlx::PgConnection;
use sqlx::types::Json;
use usher_events::halls::{hall_key, hall_name};
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;
use usher_outbound::database::Database;

use super::{DirectoryEntry, showings_in};
use crate::checkpoints::Checkpoints;
use crate::json_rows::{TableRow, insert_rows};
use crate::store::Batch;
use crate::tables::{
    FREQUENT_QUEUE_EVENTS, REPORTING_BATCH_INTERVAL, TableWriteError, Tables, clear_before_replay,
};
use crate::till::postgres::{by_key, plans_in};

pub(crate) const DIRECTORY_TABLES: &[&str] = &[
    "directory_openings",
    "directory_halls",
    "directory_showings",
    // Only releases up to 0.9.0 write this table. It can be dropped once rollback to them is unsupported.
    "directory_payments",
    "directory_facts",
    "analytics.key_till",
];

#[derive(Serialize)]
struct HallRow<'a> {
    opening: &'a OpeningId,
    plan: &'a PlanName,
    hall: &'a str,
    hall_key: String,
}

impl TableRow for HallRow<'_> {
    const TABLE: &'static str = "directory_halls";
}

#[derive(Serialize)]
struct ShowingRow<'a> {
    opening: &'a OpeningId,
    showing: &'a ShowingId,
    title: &'a str,
    plan: &'a PlanName,
    venue: Option<&'a str>,
    venue_key: String,
    region: Option<&'a str>,
    time_zone: Option<&'a str>,
    starts_at: Timestamp,
    ends_at: Option<Timestamp>,
    cancelled: bool,
    external_id: Option<&'a str>,
    shares_hall: bool,
    sale_ended: bool,
    film_code: Option<&'a str>,
    age_rating: Option<&'a str>,
    distributor: Option<&'a str>,
}

impl TableRow for ShowingRow<'_> {
    const TABLE: &'static str = "directory_showings";
}

#[derive(Serialize)]
struct EntryRow<'a> {
    opening: &'a str,
    current_until: Timestamp,
    venue_keys: Vec<&'a str>,
    entry: &'a DirectoryEntry,
}

impl TableRow for EntryRow<'_> {
    const TABLE: &'static str = "directory_openings";
}

const REPLACE_SHOWING: &str = "
    (opening, showing) DO UPDATE
    SET title = excluded.title, plan = excluded.plan, venue = excluded.venue, venue_key = excluded.venue_key,
        region = excluded.region, time_zone = excluded.time_zone, starts_at = excluded.starts_at,
        ends_at = excluded.ends_at, cancelled = excluded.cancelled, external_id = excluded.external_id,
        shares_hall = excluded.shares_hall, sale_ended = excluded.sale_ended, film_code = excluded.film_code,
        age_rating = excluded.age_rating, distributor = excluded.distributor";

const REPLACE_ENTRY: &str = "
    (opening) DO UPDATE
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

/// Writes the batch's halls and showings.
async fn write_details(connection: &mut PgConnection, batch: &Batch) -> Result<(), sqlx::Error> {
    let mut halls = Vec::new();
    let mut showings = BTreeMap::new();
    for located in &batch.events {
        let opening = &located.opening;
        for (name, plan) in plans_in(&located.event) {
            let hall = hall_name(name, plan);
            halls.push(HallRow { opening, plan: name, hall, hall_key: hall_key(hall) });
        }
        for showing in showings_in(&located.event) {
            showings.insert((opening, &showing.showing), showing_row(opening, showing));
        }
    }

    let partition = batch.partition.cast_signed();
    insert_rows(connection, partition, &halls, "DO NOTHING").await?;
    insert_rows(connection, partition, &Vec::from_iter(showings.into_values()), REPLACE_SHOWING).await
}

fn showing_row<'a>(opening: &'a OpeningId, showing: &'a Showing) -> ShowingRow<'a> {
    ShowingRow {
        opening,
        showing: &showing.showing,
        title: &showing.title,
        plan: &showing.plan,
        venue: showing.venue.as_deref(),
        venue_key: venue_key(showing.venue.as_deref()),
        region: showing.region.as_deref(),
        time_zone: showing.time_zone.as_deref(),
        starts_at: showing.starts_at,
        ends_at: showing.ends_at,
        cancelled: showing.cancelled,
        external_id: showing.external_id.as_deref(),
        shares_hall: showing.shares_hall,
        sale_ended: showing.sale_ended,
        film_code: showing.film_code.as_deref(),
        age_rating: showing.age_rating.as_deref(),
        distributor: showing.distributor.as_deref(),
    }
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
    for (opening, entry) in &mut entries {
        load_places(connection, opening, entry).await?;
        let venue_keys = entry.venue_keys().collect();
        rows.push(EntryRow { opening, current_until: entry.current_until(), venue_keys, entry });
    }
    insert_rows(connection, batch.partition.cast_signed(), &rows, REPLACE_ENTRY).await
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
