//! Backs up *summaries* to Postgres: the data that stays in Redis after an opening is archived. An empty Redis is
//! restored from them, so the projection replays the log only from the first event of the oldest opening that is not
//! archived.

use ::redis::{AsyncCommands, RedisResult};
use futures::{StreamExt, TryStreamExt, stream};
use sha2::{Digest, Sha256};
use tracing::info;
use usher_events::ids::OpeningId;
use usher_log::record::Offset;
use usher_log::{Log, Partition};

use super::super::checkpoint::parse_checkpoint;
use super::super::{LAYOUT_VERSION, MAX_CONCURRENT_OPENINGS};
use super::listing::PartitionListing;
use super::{Archive, ArchiveError, RedisQueues};
use crate::checkpoints::{from_bigint, store_error, to_bigint};
use crate::lineage::checkpoint_matches_log;
use crate::store::{Checkpoint, StoreError};

/// Describes a partition's saved summaries.
pub(super) struct SummariesHeader {
    /// A hash that identifies this set of summaries. It changes when an opening is archived or the view is rebuilt.
    fingerprint: Vec<u8>,
    /// Every opening that was scheduled before this checkpoint has a summary.
    replay_from: Checkpoint,
    /// The checkpoint after the newest record that the summaries reflect, used to check that they match the log.
    pub(super) furthest: Checkpoint,
}

struct Summary {
    opening: OpeningId,
    position: Offset,
    packed_keys: Vec<u8>,
}

fn fingerprint(listing: &PartitionListing) -> Vec<u8> {
    let mut hasher = Sha256::new_with_prefix(listing.generation.as_deref().unwrap_or_default());
    listing
        .openings
        .iter()
        .filter_map(|listed| listed.archive_source.as_ref())
        .for_each(|it| hasher.update(it));
    hasher.finalize().to_vec()
}

/// Returns the checkpoint before the first event of the oldest opening that is not archived.
fn replay_start(listing: &PartitionListing) -> Checkpoint {
    let live = listing.openings.iter().filter(|listed| listed.archive_source.is_none());
    let starts = live.map(|listed| listed.start.unwrap_or_default()).chain([listing.checkpoint]);
    starts.min_by_key(|start| start.position).unwrap_or_default()
}

impl RedisQueues {
    /// Saves the partition's summaries to Postgres, unless they equal the `saved` ones. Also saves nothing if Redis has
    /// lost writes, was rebuilt meanwhile or does not match `log`.
    pub(super) async fn save_summaries(
        &self,
        archive: &Archive,
        log: &dyn Log,
        partition: Partition,
        listing: &PartitionListing,
        saved: Option<&SummariesHeader>,
    ) -> Result<(), ArchiveError> {
        let fingerprint = fingerprint(listing);
        let openings = &listing.openings;
        if saved.is_some_and(|saved| saved.fingerprint == fingerprint)
            || openings.iter().any(|listed| listed.is_stale)
            || openings.iter().all(|listed| listed.archive_source.is_none())
        {
            return Ok(());
        }

        let mut summaries = Vec::new();
        let mut furthest = listing.checkpoint;
        for listed in openings {
            let Some(source) = &listed.archive_source else { continue };
            let mut invocation = self.scripts.summaries.key(self.keys(&listed.opening).all_keys());
            let dump: Option<(Offset, String, Vec<u8>)> =
                invocation.arg("dump").arg(source).invoke_async(&mut self.connection.clone()).await?;
            let dump = dump.filter(|(position, ..)| *position >= listed.recorded_position);
            let Some((position, checkpoint, packed_keys)) = dump else { return Ok(()) };
            if position > furthest.position {
                furthest = parse_checkpoint(Some(&checkpoint))?;
            }
            summaries.push(Summary { opening: listed.opening.clone(), position, packed_keys });
        }

        let generation: Option<String> =
            self.connection.clone().hget(self.checkpoint_key(partition), "generation").await?;
        if generation != listing.generation || !checkpoint_matches_log(log, partition, furthest).await? {
            return Ok(());
        }

        let header = SummariesHeader { fingerprint, replay_from: replay_start(listing), furthest };
        archive.write_summaries(partition, &header, summaries).await
    }

    /// Copies the saved summaries from Postgres into Redis, unless that was already done, and advances the partition's
    /// checkpoint to where the replay must start.
    ///
    /// This is safe while a projection runs: the projection skips events that a restored opening already reflects, and
    /// reloads its checkpoint when it finds that it has moved.
    pub(super) async fn restore_summaries(
        &self,
        archive: &Archive,
        log: &dyn Log,
        partition: Partition,
        header: &SummariesHeader,
    ) -> Result<(), ArchiveError> {
        let key = self.checkpoint_key(partition);
        let mut connection = self.connection.clone();
        let restored: Option<Vec<u8>> = connection.hget(&key, "restored").await?;
        // A view that does not match the log must be cleared first, because moving its checkpoint would
        // hide the mismatch.
        if restored.as_ref() == Some(&header.fingerprint)
            || !checkpoint_matches_log(log, partition, header.furthest).await?
            || !checkpoint_matches_log(log, partition, self.read_checkpoint(partition).await?).await?
        {
            return Ok(());
        }

        let Some(summaries) = archive.read_summaries(partition, header).await? else { return Ok(()) };
        let steps: Vec<_> = summaries.iter().map(|summary| self.restore_summary(summary)).collect();
        stream::iter(steps).buffer_unordered(MAX_CONCURRENT_OPENINGS).try_collect::<()>().await?;

        let mut invocation = self.scripts.summaries.key(key);
        invocation.key(self.positions_key(partition)).key(self.unclosed_set_key(partition));
        invocation.arg("advance").arg(&header.fingerprint[..]).arg(header.replay_from.position);
        invocation.arg(serde_json::to_string(&header.replay_from)?);
        for summary in &summaries {
            invocation.arg(summary.opening.as_str()).arg(summary.position);
        }
        invocation.invoke_async::<()>(&mut connection).await?;

        let openings = summaries.len();
        let position = header.replay_from.position;
        info!(partition, openings, position, "restored closed openings from Postgres; replaying the rest");
        Ok(())
    }

    pub(crate) async fn delete_summaries(&self, partition: Partition) -> Result<(), StoreError> {
        let Some(archive) = &self.archive else { return Ok(()) };
        let delete = sqlx::query("DELETE FROM queue_summaries WHERE partition = $1");
        delete.bind(partition.cast_signed()).execute(&archive.pool).await.map(drop).map_err(store_error)
    }

    async fn restore_summary(&self, summary: &Summary) -> RedisResult<()> {
        let mut connection = self.connection.clone();
        let () = connection.sadd(self.openings_key(), summary.opening.as_str()).await?;
        let mut invocation = self.scripts.summaries.key(self.keys(&summary.opening).all_keys());
        invocation.arg("restore").arg(summary.position).arg(&summary.packed_keys[..]);
        invocation.invoke_async(&mut connection).await
    }
}

impl Archive {
    pub(super) async fn summaries_header(
        &self,
        partition: Partition,
    ) -> Result<Option<SummariesHeader>, ArchiveError> {
        let query = sqlx::query_as(
            "SELECT fingerprint, replay_from, furthest FROM queue_summaries WHERE partition = $1 AND layout = $2",
        );
        let query = query.bind(partition.cast_signed()).bind(LAYOUT_VERSION.cast_signed());
        let row: Option<(Vec<u8>, String, String)> = query.fetch_optional(&self.pool).await?;
        let Some((fingerprint, replay_from, furthest)) = row else { return Ok(None) };
        let replay_from = serde_json::from_str(&replay_from)?;
        let furthest = serde_json::from_str(&furthest)?;
        Ok(Some(SummariesHeader { fingerprint, replay_from, furthest }))
    }

    /// Returns the summaries that `header` describes, or `None` if they have been replaced.
    async fn read_summaries(
        &self,
        partition: Partition,
        header: &SummariesHeader,
    ) -> Result<Option<Vec<Summary>>, ArchiveError> {
        let query = sqlx::query_as(
            "SELECT opening, position, packed FROM queue_summaries,
                 UNNEST(openings, positions, packed_keys) AS summary (opening, position, packed)
             WHERE partition = $1 AND fingerprint = $2 AND furthest = $3",
        );
        let query = query.bind(partition.cast_signed()).bind(&header.fingerprint);
        let query = query.bind(serde_json::to_string(&header.furthest)?);
        let rows: Vec<(String, i64, Vec<u8>)> = query.fetch_all(&self.pool).await?;
        let summaries = rows.into_iter().map(|(opening, position, packed_keys)| {
            Some(Summary {
                opening: OpeningId::new(&opening).ok()?,
                position: from_bigint(position),
                packed_keys,
            })
        });
        Ok(summaries.collect::<Option<Vec<_>>>().filter(|summaries| !summaries.is_empty()))
    }

    async fn write_summaries(
        &self,
        partition: Partition,
        header: &SummariesHeader,
        summaries: Vec<Summary>,
    ) -> Result<(), ArchiveError> {
        let upsert = sqlx::query(
            "INSERT INTO queue_summaries
                 (partition, layout, fingerprint, replay_from, furthest, openings, positions, packed_keys)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
             ON CONFLICT (partition) DO UPDATE
             SET (layout, fingerprint, replay_from, furthest, openings, positions, packed_keys)
                 = ($2, $3, $4, $5, $6, $7, $8)",
        );

        let upsert = upsert
            .bind(partition.cast_signed())
            .bind(LAYOUT_VERSION.cast_signed())
            .bind(&header.fingerprint)
            .bind(serde_json::to_string(&header.replay_from)?)
            .bind(serde_json::to_string(&header.furthest)?)
            .bind(summaries.iter().map(|summary| summary.opening.to_string()).collect::<Vec<_>>())
            .bind(summaries.iter().map(|summary| to_bigint(summary.position)).collect::<Vec<_>>())
            .bind(summaries.into_iter().map(|summary| summary.packed_keys).collect::<Vec<_>>());
        upsert.execute(&self.pool).await?;
        Ok(())
    }
}
