//! Reads queue views from Redis, with one round trip per query.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use std::sync::Arc;

use ::redis::{AsyncCommands, FromRedisValue, Pipeline, RedisError, ScriptInvocation, ServerErrorKind};
use async_trait::async_trait;
use serde::de::DeserializeOwned;
use usher_events::ids::{OpeningId, ShowingId, Ticket};
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::{DrawBlock, DrawList, HallChanges, OpeningStatus, QueueReader, TicketView, VisitorTotals};
use super::checkpoint::parse_checkpoint;
use super::{RedisQueues, encode, view_error};
use crate::store::{AsOf, Checkpoint, Takeover, ViewError};

/// Join or admission counts, keyed by the start of their 10-second interval.
type CountsByTimeBucket = BTreeMap<i64, u32>;

pub(super) fn corrupt_view_error(what: &str) -> ViewError {
    ViewError { view: "queue view", reason: format!("Redis: {what}") }
}

/// The log position of a read: the later of the opening's and its partition's checkpoints.
pub(super) struct ReadPosition {
    position: Offset,
    takeover: Option<Takeover>,
}

impl ReadPosition {
    pub(super) fn later_of(
        partition: &StoredCheckpoint,
        opening: &StoredCheckpoint,
    ) -> Result<Self, ViewError> {
        let later = if opening.position > partition.position { opening } else { partition };
        let checkpoint = parse_checkpoint(later.checkpoint.as_deref()).map_err(view_error)?;
        Ok(Self { position: checkpoint.position, takeover: checkpoint.takeover })
    }

    pub(super) fn with_value<T>(self, value: T) -> AsOf<T> {
        AsOf { position: self.position, takeover: self.takeover, value }
    }
}

/// A checkpoint as stored in Redis, not yet parsed.
pub(super) struct StoredCheckpoint {
    pub(super) position: Offset,
    pub(super) checkpoint: Option<String>,
}

impl RedisQueues {
    /// Reads the partition's checkpoint and then runs a script, in one round trip. This order ensures that
    /// the result is at least as recent as the checkpoint.
    pub(super) async fn run_with_checkpoint<T: FromRedisValue>(
        &self,
        invocation: &ScriptInvocation<'_>,
        partition: Partition,
    ) -> Result<(StoredCheckpoint, T), ViewError> {
        type CheckpointFields = (Option<Offset>, Option<String>);
        let mut pipeline = Pipeline::new();
        pipeline.hmget(self.checkpoint_key(partition), &["position", "place"]).invoke_script(invocation);
        let mut connection = self.connection.clone();
        let response: Result<(CheckpointFields, T), RedisError> = pipeline.query_async(&mut connection).await;
        let ((position, checkpoint), value) = match response {
            // Load the script and retry, because a restarted Redis server has lost its script cache.
            Err(error) if is_unknown_script(&error) => {
                invocation.load_async(&mut connection).await.map_err(view_error)?;
                pipeline.query_async(&mut connection).await.map_err(view_error)?
            }
            response => response.map_err(view_error)?,
        };
        Ok((StoredCheckpoint { position: position.unwrap_or(0), checkpoint }, value))
    }
}

fn is_unknown_script(error: &RedisError) -> bool {
    error.kind() == ::redis::ErrorKind::Server(ServerErrorKind::NoScript)
        // A pipeline error reveals NOSCRIPT only in its message.
        || error.to_string().to_ascii_lowercase().contains("noscript")
}

fn parse_status_field<T: DeserializeOwned + Default>(
    fields: &HashMap<String, String>,
    name: &str,
) -> Result<T, ViewError> {
    let broken = |_| corrupt_view_error(&format!("the status's `{name}` is unreadable"));
    fields.get(name).map_or(Ok(T::default()), |text| serde_json::from_str(text).map_err(broken))
}

fn status(
    fields: &HashMap<String, String>,
    [inflow, outflow]: [CountsByTimeBucket; 2],
) -> Result<OpeningStatus, ViewError> {
    let count = |(name, count): (&String, &String)| {
        let letter = *name.strip_prefix("n:")?.as_bytes().first()?;
        Some((encode::decode_state(letter)?, count.parse().ok().filter(|count| *count > 0)?))
    };

    Ok(OpeningStatus {
        title: parse_status_field(fields, "title")?,
        titles: parse_status_field(fields, "titles")?,
        poster: parse_status_field(fields, "poster")?,
        is_rehearsal: parse_status_field(fields, "rehearsal")?,
        state: parse_status_field(fields, "state")?,
        opens_at: parse_status_field(fields, "opens_at")?,
        drains_at: parse_status_field(fields, "drains_at")?,
        closes_at: parse_status_field(fields, "closes_at")?,
        closed_at: parse_status_field(fields, "closed_at")?,
        policy: parse_status_field(fields, "policy")?,
        message: parse_status_field(fields, "message")?,
        serving_number: parse_status_field(fields, "serving_number")?,
        admits_since: parse_status_field(fields, "admits_since")?,
        draw: parse_status_field(fields, "draw")?,
        counts: fields.iter().filter_map(count).collect(),
        called: parse_status_field(fields, "called")?,
        totals: VisitorTotals {
            joined: parse_status_field(fields, "joined")?,
            admitted: parse_status_field(fields, "admitted")?,
            entered: parse_status_field(fields, "entered")?,
            missed: parse_status_field(fields, "missed")?,
        },
        inflow,
        outflow,
    })
}

#[async_trait]
impl QueueReader for RedisQueues {
    async fn openings(&self) -> Result<Vec<OpeningId>, ViewError> {
        let names: Vec<String> =
            self.connection.clone().smembers(self.openings_key()).await.map_err(view_error)?;
        let mut openings: Vec<OpeningId> =
            names.iter().filter_map(|name| OpeningId::new(name).ok()).collect();
        openings.sort_unstable();
        Ok(openings)
    }

    async fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.read_unclosed_openings(partition).await
    }

    async fn hall_changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        since: Offset,
    ) -> Result<AsOf<HallChanges>, ViewError> {
        type ScriptResponse = (Offset, Option<String>, Option<Offset>, Vec<(String, Offset)>);
        let keys = self.keys(opening);
        let mut invocation = self.scripts.read_hall_changes.key(keys.status);
        invocation.key(keys.hall_changes).arg(since);
        let (checkpoint, (position, own, listed, seats)): (StoredCheckpoint, ScriptResponse) =
            self.run_with_checkpoint(&invocation, partition).await?;
        let showing = |(name, at): (String, Offset)| Some((ShowingId::new(&name).ok()?, at));
        let changes = HallChanges { listed, seats: seats.into_iter().filter_map(showing).collect() };
        Ok(ReadPosition::later_of(&checkpoint, &StoredCheckpoint { position, checkpoint: own })?
            .with_value(changes))
    }

    async fn status(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<OpeningStatus>>, ViewError> {
        type ScriptResponse = (HashMap<String, String>, CountsByTimeBucket, CountsByTimeBucket);
        let keys = self.keys(opening);
        let mut invocation = self.scripts.read_status.key(keys.status);
        invocation.key(keys.join_counts).key(keys.admission_counts);
        let (checkpoint, (mut fields, inflow, outflow)): (StoredCheckpoint, ScriptResponse) =
            self.run_with_checkpoint(&invocation, partition).await?;
        let own = StoredCheckpoint {
            position: parse_status_field(&fields, "position")?,
            checkpoint: fields.remove("place"),
        };
        let value = if own.position > 0 { Some(status(&fields, [inflow, outflow])?) } else { None };
        Ok(ReadPosition::later_of(&checkpoint, &own)?.with_value(value))
    }

    async fn ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Option<TicketView>>, ViewError> {
        self.read_ticket(opening, partition, *ticket).await
    }

    async fn nth_waiting(
        &self,
        opening: &OpeningId,
        _: Partition,
        skip: u32,
    ) -> Result<Option<u32>, ViewError> {
        let keys = self.keys(opening);
        let mut invocation = self.scripts.read_nth_waiting.key(&keys.status);
        invocation.key(keys.absent_numbers).arg(skip);
        let number: u32 = invocation.invoke_async(&mut self.connection.clone()).await.map_err(view_error)?;
        // Check the archive flag afterwards, in case the opening was archived in between.
        let archived: Option<String> =
            self.connection.clone().hget(&keys.status, "archived").await.map_err(view_error)?;
        match archived {
            Some(source) => self.archived_nth_waiting(opening, &source, skip).await,
            None => Ok((number > 0).then_some(number)),
        }
    }

    async fn cohort(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError> {
        self.read_draw_list(opening, DrawList::Cohort).await
    }

    async fn order(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError> {
        self.read_draw_list(opening, DrawList::Order).await
    }

    async fn draw_index(&self, opening: &OpeningId, list: DrawList) -> Result<Vec<DrawBlock>, ViewError> {
        self.read_draw_index(opening, list).await
    }

    async fn draw_slice(
        &self,
        opening: &OpeningId,
        list: DrawList,
        range: Range<usize>,
    ) -> Result<Vec<Ticket>, ViewError> {
        self.read_draw_slice(opening, list, range).await
    }

    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.read_checkpoint(partition).await.map_err(view_error)
    }
}
