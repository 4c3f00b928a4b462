//! Implements `Store` for views in Postgres. Each batch is written in one transaction with its checkpoint.

use std::time::Duration;

use async_trait::async_trait;
use sqlx::{AssertSqlSafe, PgConnection};
use usher_log::Partition;
use usher_log::record::Offset;
use usher_outbound::database::pooled_connection::PooledConnection;
use usher_outbound::database::{timeout_error, with_response_timeout};

use crate::checkpoints::{Checkpoints, store_error};
use crate::progress::EndOffsets;
use crate::repair::Repair;
use crate::store::{
    Batch, Checkpoint, DEFAULT_BATCH_INTERVAL, Halt, OperatorAction, Skip, Store, StoreError,
};

/// Why rows could not be written.
#[derive(Debug)]
pub(crate) enum TableWriteError {
    Database(sqlx::Error),
    /// A row that an event must update does not exist.
    MissingRow(String),
}

impl From<sqlx::Error> for TableWriteError {
    fn from(error: sqlx::Error) -> Self {
        Self::Database(error)
    }
}

impl From<serde_json::Error> for TableWriteError {
    fn from(error: serde_json::Error) -> Self {
        Self::MissingRow(error.to_string())
    }
}

/// The tables of one view.
#[async_trait]
pub(crate) trait Tables: Send + Sync + 'static {
    /// The minimum time between the view's batches; see [`Store::step_interval`].
    const STEP_INTERVAL: Duration = DEFAULT_BATCH_INTERVAL;

    /// What that time grows to during a sale; see [`Store::busy_step_interval`].
    const BUSY_STEP_INTERVAL: Duration = Self::STEP_INTERVAL;

    /// The event types that the view skips; see [`Store::ignored_events`].
    const IGNORED_EVENTS: &'static [&'static str] = &[];

    /// Whether the view may fall behind during a burst of writes; see [`Store::is_deferrable`].
    const IS_DEFERRABLE: bool = false;

    /// Returns the view's checkpoint storage.
    fn checkpoints(&self) -> &Checkpoints;

    /// Writes the batch's rows within the caller's transaction.
    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError>;

    /// Like [`Self::write_in_transaction`], but may assume that rows which are normally new do not exist, because
    /// `ON CONFLICT` doubles the cost of an insert. After a unique violation, the batch is rolled back and
    /// repeated with [`Self::write_in_transaction`].
    async fn write_optimistically(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        self.write_in_transaction(connection, batch).await
    }

    /// How the view recovers after the log was restored from a backup; see [`Store::repair`].
    fn repair_strategy(&self) -> Repair<'_> {
        Repair::Rebuild(self.checkpoints())
    }

    /// Stores the log's end offsets, for views that expose their own lag.
    async fn save_end_offsets(&self, _: &EndOffsets) -> Result<(), StoreError> {
        Ok(())
    }
}

/// Minimum time between batches for views that the sale does not depend on. Fewer, larger transactions leave
/// more CPU for the sale.
pub(crate) const REPORTING_BATCH_INTERVAL: Duration = Duration::from_millis(100);
/// The same while records keep arriving, for views that no public route waits for.
pub(crate) const BUSY_REPORTING_BATCH_INTERVAL: Duration = Duration::from_millis(500);

/// Frequent queue event types that affect no seat, hold or booking, so seat views can skip them.
pub(crate) const FREQUENT_QUEUE_EVENTS: &[&str] = &[
    "VisitorJoined",
    "TicketMoved",
    "VisitorsWentAway",
    "VisitorsReturned",
    "AdmissionsExpired",
    "VisitorEntered",
    "VisitorWaitlisted",
    "VisitorsRequeued",
    "VenueWaitStarted",
    "VenueWaitStopped",
];

/// Timeout for writing one batch. A batch has at most a few thousand records and takes about a second, so
/// this only catches a server that has silently disappeared.
const BATCH_TIMEOUT: Duration = Duration::from_secs(20);

/// Applies a batch within `BATCH_TIMEOUT`. After a timeout, the stored checkpoint shows whether the batch was
/// committed.
async fn apply_with_timeout(tables: &impl Tables, batch: &Batch) -> Result<(), StoreError> {
    let mut connection = PooledConnection::acquire(&tables.checkpoints().pool).await.map_err(store_error)?;
    match tokio::time::timeout(BATCH_TIMEOUT, write_in_transaction(tables, &mut connection, batch)).await {
        Ok(applied) => applied,
        Err(_) => {
            // Close the connection, because it may be stuck in the middle of a message.
            connection.close_on_drop();
            Err(store_error(timeout_error(BATCH_TIMEOUT)))
        }
    }
}

async fn write_in_transaction(
    tables: &impl Tables,
    connection: &mut PgConnection,
    batch: &Batch,
) -> Result<(), StoreError> {
    let mut transaction = tables.checkpoints().begin_batch(connection, batch).await?;
    let mut written = tables.write_optimistically(&mut transaction, batch).await;
    if written.as_ref().is_err_and(is_unique_violation) {
        transaction.rollback().await.map_err(store_error)?;
        transaction = tables.checkpoints().begin_batch(connection, batch).await?;
        written = tables.write_in_transaction(&mut transaction, batch).await;
    }
    written.map_err(|write_error| match write_error {
        TableWriteError::Database(error) if is_data_error(&error) => poison_error(batch, error.to_string()),
        TableWriteError::Database(error) => store_error(error),
        TableWriteError::MissingRow(what) => poison_error(batch, what),
    })?;
    transaction.commit().await.map_err(store_error)
}

fn is_unique_violation(write_error: &TableWriteError) -> bool {
    matches!(write_error, TableWriteError::Database(sqlx::Error::Database(error)) if error.is_unique_violation())
}

/// Whether the batch's own values caused `error`, so that every retry would fail too. Other errors, such as an outage or a
/// missing grant, end without a change to the batch, and the view then resumes by itself.
fn is_data_error(error: &sqlx::Error) -> bool {
    /// Cardinality violation, data exception, constraint violation, limit exceeded, and an error that a function raised.
    const SQLSTATE_CLASSES: [&str; 5] = ["21", "22", "23", "54", "P0"];

    let code = error.as_database_error().and_then(|error| error.code());
    code.is_some_and(|code| SQLSTATE_CLASSES.iter().any(|class| code.starts_with(class)))
        || matches!(error, sqlx::Error::Encode(_) | sqlx::Error::Decode(_) | sqlx::Error::ColumnDecode { .. })
}

fn poison_error(batch: &Batch, reason: String) -> StoreError {
    let offset = batch.events.first().map_or(batch.follows.position, |located| located.offset);
    StoreError::Poison { offset, reason }
}

#[async_trait]
impl<T: Tables> Store for T {
    fn projection(&self) -> &'static str {
        self.checkpoints().projection
    }

    fn step_interval(&self) -> Duration {
        T::STEP_INTERVAL
    }

    fn busy_step_interval(&self) -> Duration {
        T::BUSY_STEP_INTERVAL
    }

    fn ignored_events(&self) -> &'static [&'static str] {
        T::IGNORED_EVENTS
    }

    fn is_deferrable(&self) -> bool {
        T::IS_DEFERRABLE
    }

    fn is_transactional(&self) -> bool {
        true
    }

    async fn note_deferred(&self, partition: Partition) -> Result<(), StoreError> {
        self.checkpoints().note_deferred(partition).await
    }

    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.checkpoints().get(partition).await.map_err(store_error)
    }

    async fn positions(&self, partitions: u32) -> Result<Vec<Offset>, StoreError> {
        self.checkpoints().positions(partitions).await.map_err(store_error)
    }

    fn repair(&self) -> Repair<'_> {
        self.repair_strategy()
    }

    async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
        match apply_with_timeout(self, batch).await {
            // One of the batch's events cannot be applied, so apply them one at a time up to that event.
            Err(StoreError::Poison { .. }) if batch.events.len() > 1 => {
                for single in batch.split_per_event() {
                    apply_with_timeout(self, &single).await?;
                }
                Ok(())
            }
            other => other,
        }
    }

    async fn keep_ends(&self, ends: &EndOffsets) -> Result<(), StoreError> {
        self.checkpoints().save_end_offsets(ends).await?;
        self.save_end_offsets(ends).await
    }

    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        self.checkpoints().record_halt(partition, stop).await
    }

    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        self.checkpoints().halt_state(partition).await
    }

    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        with_response_timeout(self.checkpoints().resume(partition, skip, act), store_error).await
    }

    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError> {
        self.checkpoints().operator_actions(partition).await
    }
}

/// Deletes the partition's rows if the log is being replayed from the start, so that nothing counts twice.
pub(crate) async fn clear_before_replay(
    connection: &mut PgConnection,
    batch: &Batch,
    tables: &[&str],
) -> Result<(), sqlx::Error> {
    if batch.follows.position == 0 {
        for table in tables {
            let delete = sqlx::query(AssertSqlSafe(format!("DELETE FROM {table} WHERE partition = $1")));
            delete.bind(batch.partition.cast_signed()).execute(&mut *connection).await?;
        }
    }
    Ok(())
}
