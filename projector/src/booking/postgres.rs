//! Booking views in Postgres.

mod bookings;
mod columns;
mod hall_changes;
mod hall_history;
mod halls;
mod lists;
mod purchases;
mod read;
mod seats;
mod showing_stock;
mod showings;
mod shown_names;
mod write;

use async_trait::async_trait;
use sqlx::PgConnection;
use usher_outbound::database::Database;

use self::halls::HallCache;
use super::rows::BookingRows;
use crate::checkpoints::Checkpoints;
use crate::lost_records::ProtectedTopic;
use crate::store::Batch;
use crate::tables::{FREQUENT_QUEUE_EVENTS, TableWriteError, Tables};

/// Booking views in Postgres. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresBookings {
    checkpoints: Checkpoints,
    halls: HallCache,
}

impl PostgresBookings {
    /// Uses the views in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "booking"), halls: HallCache::default() }
    }

    /// Halts the projection, instead of rebuilding the view, if `topic` loses records that the view has applied.
    #[must_use]
    pub fn protecting(self, topic: ProtectedTopic) -> Self {
        Self { checkpoints: Checkpoints { protection: Some(topic), ..self.checkpoints }, ..self }
    }
}

#[async_trait]
impl Tables for PostgresBookings {
    const IGNORED_EVENTS: &'static [&'static str] = FREQUENT_QUEUE_EVENTS;

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        hall_history::write(connection, &batch.events).await?;
        let parts = BookingRows::from_events(&batch.events);
        for rows in parts.map_err(|error| TableWriteError::MissingRow(error.to_string()))? {
            write::write_rows(connection, &self.halls, rows).await?;
        }
        Ok(())
    }
}
