//! Queries on the `usher_snapshots` tables.
//!
//! An upload is one transaction that locks the snapshot's head, and a download is one statement. Instances
//! therefore need no other coordination, no reader sees a partial snapshot, and an interrupted upload leaves
//! nothing behind.

use std::collections::HashSet;

use futures::TryStreamExt;
use sqlx::{Postgres, Transaction};
use tokio::sync::mpsc;
use usher_log::Partition as PartitionId;
use usher_log::tenure::FencingToken;
use usher_outbound::database::Database;
use usher_spill::Packed;

use super::{RESPONSE_TIMEOUT, Result, SnapshotHead, snapshot_version, with_timeout};

const CHUNK_BYTES: usize = 1 << 20;
/// Longer timeouts for transfers, because a snapshot can be gigabytes in size.
const TRANSFER_TIMEOUTS_SQL: &str =
    "SET LOCAL statement_timeout = '15min'; SET LOCAL idle_in_transaction_session_timeout = '1min'";

/// A snapshot in the database.
pub(super) struct StoredSnapshot {
    pub(super) version: String,
    pub(super) partition: PartitionId,
    pub(super) head: SnapshotHead,
}

/// One chunk of a snapshot part, stored as a single row.
pub(super) struct SnapshotChunk {
    pub(super) part: String,
    pub(super) digest: Vec<u8>,
    pub(super) bytes: Vec<u8>,
}

fn head_from_row((position, tenure, rank): (i64, i64, i64)) -> Option<SnapshotHead> {
    let last = FencingToken { tenure: tenure.cast_unsigned(), n: rank.cast_unsigned() };
    (position > 0).then_some(SnapshotHead { position: position.cast_unsigned(), last_token: last })
}

async fn begin(database: &Database) -> Result<Transaction<'static, Postgres>> {
    with_timeout("connecting to Postgres", RESPONSE_TIMEOUT, async {
        let mut connection = database.acquire().await?;
        // Unlike sqlx's return to the pool, closing has a timeout. Transfers are too rare to need reuse.
        connection.close_on_drop();
        let mut transaction = Transaction::begin(connection, None).await?;
        sqlx::raw_sql(TRANSFER_TIMEOUTS_SQL).execute(&mut *transaction).await?;
        Ok(transaction)
    })
    .await
}

/// Lists the snapshots of all versions.
pub(super) async fn list_snapshots(database: &Database) -> Result<Vec<StoredSnapshot>> {
    let query = sqlx::query_as::<_, (String, i64, i64, i64, i64)>(
        "SELECT version, partition, position, tenure, rank FROM usher_snapshots.heads",
    );
    let rows =
        with_timeout("Postgres", RESPONSE_TIMEOUT, async { Ok(query.fetch_all(database).await?) }).await?;
    let listed = rows.into_iter().filter_map(|(version, partition, position, tenure, rank)| {
        Some(StoredSnapshot {
            version,
            partition: partition.try_into().ok()?,
            head: head_from_row((position, tenure, rank))?,
        })
    });
    Ok(listed.collect())
}

/// Sends a snapshot's chunks in order, until they end or the receiver is dropped.
pub(super) async fn stream_chunks(
    database: &Database,
    partition: PartitionId,
    to: mpsc::Sender<SnapshotChunk>,
) -> Result<()> {
    let mut transaction = begin(database).await?;
    let mut rows = sqlx::query_as(
        "SELECT part, digest, bytes FROM usher_snapshots.chunks
         WHERE version = $1 AND partition = $2 ORDER BY part, n",
    )
    .bind(snapshot_version())
    .bind(i64::from(partition))
    .fetch(&mut *transaction);
    while let Some((part, digest, bytes)) =
        with_timeout("Postgres", RESPONSE_TIMEOUT, async { Ok(rows.try_next().await?) }).await?
    {
        if to.send(SnapshotChunk { part, digest, bytes }).await.is_err() {
            break;
        }
    }
    Ok(())
}

/// Marks a damaged snapshot as unusable, so that the next upload replaces all of its parts.
pub(super) async fn invalidate(database: &Database, partition: PartitionId) -> Result<()> {
    let query =
        sqlx::query("UPDATE usher_snapshots.heads SET position = 0 WHERE version = $1 AND partition = $2");
    let query = query.bind(snapshot_version()).bind(i64::from(partition));
    with_timeout("Postgres", RESPONSE_TIMEOUT, async { Ok(query.execute(database).await.map(drop)?) }).await
}

/// Marks the current snapshot version as in use, and deletes the versions that no instance has used for a
/// week. The delay allows for a rolling upgrade or a rollback. Snapshots that are being uploaded are left
/// alone.
pub(super) async fn prune_old_versions(database: &Database) -> Result<()> {
    let mut transaction = begin(database).await?;
    for statement in [
        "UPDATE usher_snapshots.heads SET used_at = now() WHERE (version, partition) IN (
             SELECT version, partition FROM usher_snapshots.heads WHERE version = $1 FOR UPDATE SKIP LOCKED)",
        "DELETE FROM usher_snapshots.heads WHERE (version, partition) IN (
             SELECT version, partition FROM usher_snapshots.heads
             WHERE version <> $1 AND used_at < now() - interval '7 days' FOR UPDATE SKIP LOCKED)",
    ] {
        sqlx::query(statement).bind(snapshot_version()).execute(&mut *transaction).await?;
    }
    Ok(transaction.commit().await?)
}

/// A transaction that replaces one snapshot. Dropping it rolls back.
pub(super) struct SnapshotUpload {
    transaction: Transaction<'static, Postgres>,
    partition: i64,
}

impl SnapshotUpload {
    /// Starts an upload once other uploads of this snapshot have finished. Also returns where the currently
    /// stored snapshot ends in the log.
    pub(super) async fn begin(
        database: &Database,
        partition: PartitionId,
    ) -> Result<(Self, Option<SnapshotHead>)> {
        let mut upload = Self { transaction: begin(database).await?, partition: partition.into() };
        let stored = sqlx::query_as(
            "INSERT INTO usher_snapshots.heads (version, partition) VALUES ($1, $2)
             ON CONFLICT (version, partition) DO UPDATE SET used_at = now() RETURNING position, tenure, rank",
        )
        .bind(snapshot_version())
        .bind(upload.partition)
        .fetch_one(&mut *upload.transaction)
        .await?;
        Ok((upload, head_from_row(stored)))
    }

    /// Returns the names of the snapshot's stored parts.
    pub(super) async fn part_names(&mut self) -> Result<HashSet<String>> {
        let query = sqlx::query_scalar(
            "SELECT part FROM usher_snapshots.chunks WHERE version = $1 AND partition = $2 AND n = 0",
        );
        let parts =
            query.bind(snapshot_version()).bind(self.partition).fetch_all(&mut *self.transaction).await?;
        Ok(parts.into_iter().collect())
    }

    /// Deletes all of the snapshot's parts except `parts`.
    pub(super) async fn retain_parts(&mut self, parts: &[String]) -> Result<()> {
        let query = sqlx::query(
            "DELETE FROM usher_snapshots.chunks WHERE version = $1 AND partition = $2 AND part IN (
                 SELECT part FROM usher_snapshots.chunks WHERE version = $1 AND partition = $2
                 EXCEPT SELECT unnest($3::text[]))",
        );
        query
            .bind(snapshot_version())
            .bind(self.partition)
            .bind(parts)
            .execute(&mut *self.transaction)
            .await?;
        Ok(())
    }

    pub(super) async fn add_part(&mut self, part: &str, value: &Packed) -> Result<()> {
        let digest = value.digest();
        for (n, bytes) in (0_i32..).zip(value.bytes().chunks(CHUNK_BYTES)) {
            let query = sqlx::query(
                "INSERT INTO usher_snapshots.chunks (version, partition, part, n, digest, bytes)
                 VALUES ($1, $2, $3, $4, $5, $6)",
            );
            let query = query.bind(snapshot_version()).bind(self.partition).bind(part).bind(n);
            query.bind(&digest[..]).bind(bytes).execute(&mut *self.transaction).await?;
        }
        Ok(())
    }

    pub(super) async fn commit(mut self, head: SnapshotHead) -> Result<()> {
        sqlx::query(
            "UPDATE usher_snapshots.heads SET position = $3, tenure = $4, rank = $5
             WHERE version = $1 AND partition = $2",
        )
        .bind(snapshot_version())
        .bind(self.partition)
        .bind(head.position.cast_signed())
        .bind(head.last_token.tenure.cast_signed())
        .bind(head.last_token.n.cast_signed())
        .execute(&mut *self.transaction)
        .await?;
        Ok(self.transaction.commit().await?)
    }
}
