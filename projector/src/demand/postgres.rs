//! The demand for each venue, in Postgres. `migrations/0047_demand.sql` and `0060_venue_waits.sql` define its
//! tables and SQL views.

mod load;
mod save;
mod waits;

use std::collections::BTreeMap;
use std::time::Duration;

use async_trait::async_trait;
use sqlx::{PgConnection, Row};
use usher_events::demand::{DemandRecord, VenueKey, Waiting, WaitingFans};
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_outbound::database::Database;

use super::DemandReader;
use crate::checkpoints::{Checkpoints, from_bigint};
use crate::store::{AsOf, Batch, PositionedEvent, ViewError};
use crate::tables::{
    BUSY_REPORTING_BATCH_INTERVAL, REPORTING_BATCH_INTERVAL, TableWriteError, Tables, clear_before_replay,
};
use crate::view_queries::{decode_rows, fetch_rows, with_checkpoint};

pub(crate) const DEMAND_TABLES: &[&str] = &[
    "analytics.demand_venues",
    "analytics.demand_fans",
    "analytics.demand_showings",
    "analytics.demand_plans",
    "analytics.demand_policies",
    "analytics.demand_waits",
    "analytics.demand_calls",
];

/// Stands for the [`VenueKey`] `None` in primary keys. No real key contains punctuation.
const NO_VENUE: &str = "-";

/// The projection of which venue each fan came for, of their waits and calls, and of when each venue sold out. Cheap to
/// clone.
#[derive(Debug, Clone)]
pub struct PostgresDemand {
    checkpoints: Checkpoints,
}

impl PostgresDemand {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "demand") }
    }
}

#[async_trait]
impl Tables for PostgresDemand {
    const STEP_INTERVAL: Duration = REPORTING_BATCH_INTERVAL;
    const BUSY_STEP_INTERVAL: Duration = BUSY_REPORTING_BATCH_INTERVAL;
    const IGNORED_EVENTS: &'static [&'static str] =
        &["VisitorsAdmitted", "VisitorsReturned", "VisitorWaitlisted"];

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        clear_before_replay(connection, batch, DEMAND_TABLES).await?;

        let stated = Vec::from_iter(batch.events.iter().map(PositionedEvent::metadata));
        let mut by_opening = BTreeMap::<_, Vec<DemandRecord<'_>>>::new();
        for (located, stated) in batch.events.iter().zip(&stated) {
            by_opening.entry(&located.opening).or_default().push(located.demand_record(stated));
        }

        for (opening, records) in by_opening {
            let before = load::state_for(connection, opening, &records).await?;
            let mut after = before.clone();
            records.iter().for_each(|record| after.apply(record));

            let partition = batch.partition.cast_signed();
            save::changes(connection, opening, partition, &before, &after).await?;
            waits::follow_moves(connection, opening, &before, &records).await?;
            waits::save(connection, opening, partition, &after).await?;
        }
        Ok(())
    }
}

fn venue_column(key: &VenueKey) -> &str {
    key.as_deref().unwrap_or(NO_VENUE)
}

#[async_trait]
impl DemandReader for PostgresDemand {
    async fn waiting_fans(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<WaitingFans>>, ViewError> {
        // Every opening that the projection has reached has the row for no venue.
        let query = with_checkpoint!(
            "demand",
            "SELECT true AS found, nullif(coalesce(whole_venue_key, venue_key), $3) AS venue_key,
                    asked_to_wait, asked_to_wait + extra_seats AS seats
             FROM analytics.demand_venues WHERE opening = $2 AND (asked_to_wait > 0 OR venue_key = $3)"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(NO_VENUE);

        decode_rows(fetch_rows(&self.checkpoints.pool, query).await?, |rows| {
            let mut waiting = WaitingFans::new();
            for row in &rows {
                let fans = from_bigint(row.try_get("asked_to_wait")?);
                let seats = from_bigint(row.try_get("seats")?);
                waiting.insert(row.try_get("venue_key")?, Waiting { fans, seats });
            }
            waiting.retain(|_, waiting| waiting.fans > 0);

            Ok((!rows.is_empty()).then_some(waiting))
        })
    }
}
