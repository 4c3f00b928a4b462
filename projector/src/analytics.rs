//! The projection that fills the `analytics` schema in Postgres. `migrations/0004_analytics.sql` documents
//! its SQL views.

mod analyst;
mod changes;
mod outcome_rows;
mod outcomes;
mod retired;
mod rows;
mod seat_events;

use std::time::Duration;

use async_trait::async_trait;
use sqlx::PgConnection;
use usher_outbound::database::Database;

use crate::checkpoints::Checkpoints;
use crate::store::Batch;
use crate::tables::{BUSY_REPORTING_BATCH_INTERVAL, REPORTING_BATCH_INTERVAL, TableWriteError, Tables};

pub use crate::ANALYST;
pub use analyst::{AnalystError, AnalystWriteAccess, analysts_without_temp_file_limit, grant_analyst_access};
pub use outcomes::PostgresOutcomes;
pub use retired::{RetiredView, remaining_retired_views};
pub use seat_events::PostgresSeatEvents;

use changes::AnalyticsChanges;
use rows::JoinWriteMode;

/// The analysts' tables in Postgres. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresAnalytics {
    checkpoints: Checkpoints,
}

impl PostgresAnalytics {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "analytics") }
    }
}

#[async_trait]
impl Tables for PostgresAnalytics {
    const STEP_INTERVAL: Duration = REPORTING_BATCH_INTERVAL;
    const BUSY_STEP_INTERVAL: Duration = BUSY_REPORTING_BATCH_INTERVAL;
    const IS_DEFERRABLE: bool = true;

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        Ok(rows::write_changes(connection, batch, AnalyticsChanges::from_batch(batch), JoinWriteMode::Upsert)
            .await?)
    }

    async fn write_optimistically(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        Ok(rows::write_changes(connection, batch, AnalyticsChanges::from_batch(batch), JoinWriteMode::Insert)
            .await?)
    }
}
