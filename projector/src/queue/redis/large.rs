//! Large changes (closing the lobby and the draw), which are written in hidden chunks and then published
//! atomically.
//!
//! The chunks depend only on the log, so they may be written twice or by two projectors at once, and whatever
//! a crash leaves behind is reused by the next attempt. Each chunk checks the position that the change
//! follows, so none is written after publication. The lists' indexes follow later, in `indexer.rs`.

use ::redis::{AsyncCommands, Pipeline};
use usher_events::draw::drawn_indices;
use usher_events::draw::large_lobby::run_exclusively;
use usher_events::event::BeaconValue;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::states::OpeningState;
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::{DrawView, QueueChange};
use super::draw_lists::TICKETS_PER_CHUNK;
use super::encode::{self, ChangeGroup, StatusField, status_field};
use super::lobby::Lobby;
use super::{ApplyOutcome, OpeningKeys, RedisQueues, poison_error, store_error, unexpected_response};
use crate::store::{PositionedEvent, StoreError};

/// Maximum number of queue numbers that one script call marks as not waiting.
const ABSENT_NUMBERS_PER_SCRIPT: usize = 1_000;
const CHUNK_BYTES: usize = TICKETS_PER_CHUNK * 32;

/// Why writing a lobby close or draw was abandoned: Redis is at another position, or failed.
enum LargeChangeError {
    PositionMismatch(Offset),
    Failed(StoreError),
}

impl From<StoreError> for LargeChangeError {
    fn from(error: StoreError) -> Self {
        Self::Failed(error)
    }
}

/// The opening, event and expected log position of a lobby close or draw that is being written.
struct LargeChangeContext<'a> {
    partition: Partition,
    opening: &'a OpeningId,
    event: &'a PositionedEvent,
    expected_position: Offset,
    keys: OpeningKeys,
}

impl RedisQueues {
    pub(super) async fn apply_lobby_close_or_draw(
        &self,
        partition: Partition,
        opening: &OpeningId,
        located: &PositionedEvent,
        step: QueueChange,
        follows: Offset,
    ) -> Result<ApplyOutcome, StoreError> {
        let context = LargeChangeContext {
            partition,
            opening,
            event: located,
            expected_position: follows,
            keys: self.keys(opening),
        };

        let applied = match step {
            QueueChange::LobbyClosed { cohort_root, count } => {
                self.close_lobby(&context, cohort_root, count).await
            }
            QueueChange::DrawHeld { seed, beacon, order_root } => {
                self.hold_draw(&context, seed, beacon, order_root).await
            }
            QueueChange::Small { .. } => Ok(ApplyOutcome::Applied(follows)),
        };

        match applied {
            Ok(applied) => Ok(applied),
            Err(LargeChangeError::PositionMismatch(stored)) => Ok(ApplyOutcome::PositionMismatch(stored)),
            Err(LargeChangeError::Failed(error)) => Err(error),
        }
    }

    /// Writes the list of tickets that take part in the draw, then publishes that the lobby has closed.
    async fn close_lobby(
        &self,
        context: &LargeChangeContext<'_>,
        cohort_root: Hash,
        count: u32,
    ) -> Result<ApplyOutcome, LargeChangeError> {
        let mut draw = self.read_draw(context).await?;
        let lobby = self.read_lobby(&context.keys).await?;
        let cohort = compute(move || lobby.into_cohort()).await?;
        self.check_cohort_size(context, cohort.len(), count).await?;
        self.write_tickets(context, &context.keys.draw_cohort, cohort.iter()).await?;
        self.request_index(context.partition, context.opening, count).await?;
        draw.cohort_root = Some(cohort_root);
        draw.count = Some(count);
        let state = encode_field(context, "state", &OpeningState::Drawing)?;
        let fields = [state, encode_field(context, "draw", &draw)?, ("cohort_count", count.to_string())];
        let mut group = ChangeGroup::starting_with(context.event);
        group.set_fields(fields);
        Ok(self.run_change_script(context.opening, &group, context.expected_position).await?)
    }

    /// Writes the drawn order and each ticket's number, then publishes the draw.
    async fn hold_draw(
        &self,
        context: &LargeChangeContext<'_>,
        seed: Hash,
        beacon: Option<BeaconValue>,
        order_root: Hash,
    ) -> Result<ApplyOutcome, LargeChangeError> {
        let mut draw = self.read_draw(context).await?;
        let (Some(root), Some(count)) = (draw.cohort_root, draw.count) else {
            return Err(poison_error(context.event, "a draw before the lobby closed").into());
        };

        let keys = &context.keys;
        let lobby = self.read_lobby(&context.keys).await?;
        let cohort = if lobby.remaining_count() == count as usize {
            Vec::new()
        } else {
            self.read_ticket_list(&keys.draw_cohort, count as usize).await.map_err(store_error)?
        };
        let randomness = beacon.as_ref().map(|value| value.randomness);
        let shuffle = move |members: &[Ticket]| drawn_indices(&seed, &root, randomness.as_ref(), members);
        let drawn = compute(move || lobby.draw(cohort, shuffle)).await?;
        self.check_cohort_size(context, drawn.tickets().len(), count).await?;

        self.write_tickets(context, &keys.drawn_order, drawn.tickets()).await?;
        self.write_in_chunks(context, &keys.drawn_numbers, &encode::pack_numbers(&drawn.numbers)).await?;
        self.save_absent_numbers(context, &drawn.absent_numbers).await?;
        self.request_index(context.partition, context.opening, count).await?;

        draw.seed = Some(seed);
        draw.beacon_value = beacon;
        draw.order_root = Some(order_root);
        let mut group = ChangeGroup::starting_with(context.event);
        group.set_fields([encode_field(context, "draw", &draw)?]);
        group.publish_numbers();
        Ok(self.run_change_script(context.opening, &group, context.expected_position).await?)
    }

    /// Checks that the closed lobby's size, `found`, equals the event's `count`. A mismatch is reported as a poison
    /// event. If the opening's log position in Redis has moved, it is a `PositionMismatch` instead, because another
    /// projector may have changed the lobby while it was being read.
    async fn check_cohort_size(
        &self,
        context: &LargeChangeContext<'_>,
        found: usize,
        count: u32,
    ) -> Result<(), LargeChangeError> {
        if found == count as usize {
            return Ok(());
        }
        let position: Option<Offset> =
            self.connection.clone().hget(&context.keys.status, "position").await.map_err(store_error)?;
        Err(match position.unwrap_or(0) {
            stored if stored == context.expected_position => {
                poison_error(context.event, format!("the cohort has {found} tickets, not {count}")).into()
            }
            stored => LargeChangeError::PositionMismatch(stored),
        })
    }

    /// Records the drawn numbers whose visitors are no longer waiting.
    async fn save_absent_numbers(
        &self,
        context: &LargeChangeContext<'_>,
        numbers: &[u32],
    ) -> Result<(), LargeChangeError> {
        for chunk in numbers.chunks(ABSENT_NUMBERS_PER_SCRIPT) {
            let mut invocation = self.scripts.mark_numbers_absent.key(&context.keys.status);
            invocation
                .key(&context.keys.absent_numbers)
                .arg(context.expected_position)
                .arg(encode::pack_numbers(chunk));
            let response: String =
                invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
            check_chunk_response(&response, context)?;
        }
        Ok(())
    }

    /// Reads the tickets that joined without a number. If another projector publishes the draw meanwhile, the
    /// list is deleted and later writes are refused.
    async fn read_lobby(&self, keys: &OpeningKeys) -> Result<Lobby, StoreError> {
        let (states, bytes): (Vec<u8>, usize) = Pipeline::new()
            .get(&keys.lobby_states)
            .strlen(&keys.lobby)
            .query_async(&mut self.connection.clone())
            .await
            .map_err(store_error)?;
        Ok(Lobby {
            tickets: self.read_ticket_list(&keys.lobby, bytes / 32).await.map_err(store_error)?,
            states,
        })
    }

    /// Writes `bytes` to `key` in chunks. Readers ignore the key until the change is published.
    async fn write_in_chunks(
        &self,
        context: &LargeChangeContext<'_>,
        key: &str,
        bytes: &[u8],
    ) -> Result<(), LargeChangeError> {
        for (start, chunk) in (0..).step_by(CHUNK_BYTES).zip(bytes.chunks(CHUNK_BYTES)) {
            self.write_chunk(context, key, bytes.len(), start, chunk).await?;
        }
        Ok(())
    }

    /// Writes `tickets` to `key` like [`Self::write_in_chunks`], but without copying them all into one buffer first.
    async fn write_tickets<'a>(
        &self,
        context: &LargeChangeContext<'_>,
        key: &str,
        mut tickets: impl ExactSizeIterator<Item = &'a Ticket>,
    ) -> Result<(), LargeChangeError> {
        let mut chunk = Vec::new();
        let list_bytes = tickets.len() * 32;
        for start in (0..list_bytes).step_by(CHUNK_BYTES) {
            chunk.clear();
            for ticket in tickets.by_ref().take(TICKETS_PER_CHUNK) {
                chunk.extend(ticket.0);
            }
            self.write_chunk(context, key, list_bytes, start, &chunk).await?;
        }
        Ok(())
    }

    async fn write_chunk(
        &self,
        context: &LargeChangeContext<'_>,
        key: &str,
        list_bytes: usize,
        start: usize,
        chunk: &[u8],
    ) -> Result<(), LargeChangeError> {
        let mut invocation = self.scripts.write_list_chunk.key(&context.keys.status);
        invocation.key(key).arg(context.expected_position).arg(start).arg(chunk).arg(list_bytes);
        let response: String =
            invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
        check_chunk_response(&response, context)
    }

    async fn read_draw(&self, context: &LargeChangeContext<'_>) -> Result<DrawView, StoreError> {
        let draw: Option<String> =
            self.connection.clone().hget(&context.keys.status, "draw").await.map_err(store_error)?;
        let draw = draw.ok_or_else(|| poison_error(context.event, "the opening was never scheduled"))?;
        serde_json::from_str(&draw).map_err(unexpected_response)
    }
}

/// Runs `work` off the async threads, because sorting or hashing a million tickets takes a second.
async fn compute<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, LargeChangeError> {
    Ok(tokio::task::spawn_blocking(|| run_exclusively(work)).await.map_err(unexpected_response)?)
}

/// Fails unless the script's response confirms that the chunk was written.
fn check_chunk_response(response: &str, context: &LargeChangeContext<'_>) -> Result<(), LargeChangeError> {
    match ApplyOutcome::from_response(response, context.event, context.expected_position)? {
        ApplyOutcome::Applied(_) => Ok(()),
        ApplyOutcome::PositionMismatch(stored) => Err(LargeChangeError::PositionMismatch(stored)),
    }
}

fn encode_field(
    context: &LargeChangeContext<'_>,
    name: &'static str,
    value: &impl serde::Serialize,
) -> Result<StatusField, StoreError> {
    status_field(name, value).map_err(|error| poison_error(context.event, error))
}
