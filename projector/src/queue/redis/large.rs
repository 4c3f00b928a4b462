//! Large changes (closing the lobby and the draw), which are written in hidden chunks and then published
//! atomically.
//!
//! The chunks depend only on the log, so they may be written twice or by two projectors at once, and whatever
//! a crash leaves behind is reused by the next attempt. Each chunk checks the position that the change
//! follows, so none is written after publication.

use ::redis::AsyncCommands;
use usher_events::background::run_exclusively;
use usher_events::draw::drawn_order;
use usher_events::event::BeaconValue;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::states::OpeningState;
use usher_log::record::Offset;

use super::super::{DrawView, QueueChange};
use super::encode::{self, ChangeGroup, StatusField, status_field};
use super::lobby::Lobby;
use super::{ApplyOutcome, OpeningKeys, RedisQueues, poison_error, store_error, unexpected_response};
use crate::store::{PositionedEvent, StoreError};

/// Maximum number of queue numbers that one script call marks as not waiting.
const ABSENT_NUMBERS_PER_SCRIPT: usize = 1_000;
/// Maximum number of tickets written or read in one Redis command.
const TICKETS_PER_CHUNK: usize = 32_768;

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
    opening: &'a OpeningId,
    event: &'a PositionedEvent,
    expected_position: Offset,
    keys: OpeningKeys,
}

impl RedisQueues {
    pub(super) async fn apply_lobby_close_or_draw(
        &self,
        opening: &OpeningId,
        located: &PositionedEvent,
        step: QueueChange,
        follows: Offset,
    ) -> Result<ApplyOutcome, StoreError> {
        let context = LargeChangeContext {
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
        let listed = move || run_exclusively(|| encode::pack_tickets(&lobby.cohort()));
        let cohort = tokio::task::spawn_blocking(listed).await.map_err(unexpected_response)?;
        if cohort.len() != count as usize * 32 {
            let reason = format!("the cohort has {} tickets, not {count}", cohort.len() / 32);
            return Err(self.poison_or_position_mismatch(context, reason).await?);
        }
        self.write_in_chunks(context, &context.keys.draw_cohort, &cohort).await?;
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
        let cohort =
            self.read_ticket_list(&context.keys.draw_cohort, count as usize).await.map_err(store_error)?;
        let lobby = self.read_lobby(&context.keys).await?;
        let randomness = beacon.as_ref().map(|value| value.randomness);
        // Hashing a million tickets takes a second, so keep it off the async threads.
        let drawn = move || {
            run_exclusively(|| {
                let order = drawn_order(&seed, &root, randomness.as_ref(), &cohort);
                let numbers = lobby.drawn_numbers(&order);
                (encode::pack_tickets(&order), lobby.absent_numbers(&numbers), encode::pack_numbers(&numbers))
            })
        };
        let (order, absent, numbers) =
            tokio::task::spawn_blocking(drawn).await.map_err(unexpected_response)?;
        self.write_in_chunks(context, &context.keys.drawn_order, &order).await?;
        self.write_in_chunks(context, &context.keys.drawn_numbers, &numbers).await?;
        self.save_absent_numbers(context, &absent).await?;
        draw.seed = Some(seed);
        draw.beacon_value = beacon;
        draw.order_root = Some(order_root);
        let mut group = ChangeGroup::starting_with(context.event);
        group.set_fields([encode_field(context, "draw", &draw)?]);
        group.publish_numbers();
        Ok(self.run_change_script(context.opening, &group, context.expected_position).await?)
    }

    /// Reports the event as impossible to apply, unless the opening's position in Redis has changed. In that
    /// case, another projector's progress between two reads may explain the inconsistency.
    async fn poison_or_position_mismatch(
        &self,
        context: &LargeChangeContext<'_>,
        reason: String,
    ) -> Result<LargeChangeError, LargeChangeError> {
        let position: Option<Offset> =
            self.connection.clone().hget(&context.keys.status, "position").await.map_err(store_error)?;
        Ok(match position.unwrap_or(0) {
            stored if stored == context.expected_position => poison_error(context.event, reason).into(),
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
        let states = self.connection.clone().get(&keys.lobby_states).await.map_err(store_error)?;
        let mut tickets = Vec::new();
        loop {
            let part = self
                .read_ticket_range(&keys.lobby, tickets.len(), TICKETS_PER_CHUNK)
                .await
                .map_err(store_error)?;
            tickets.extend(&part);
            if part.len() < TICKETS_PER_CHUNK {
                return Ok(Lobby { tickets, states });
            }
        }
    }

    /// Writes `bytes` to `key` in chunks. Readers ignore the key until the change is published.
    async fn write_in_chunks(
        &self,
        context: &LargeChangeContext<'_>,
        key: &str,
        bytes: &[u8],
    ) -> Result<(), LargeChangeError> {
        for (part, chunk) in bytes.chunks(TICKETS_PER_CHUNK * 32).enumerate() {
            let mut invocation = self.scripts.write_list_chunk.key(&context.keys.status);
            invocation.key(key).arg(context.expected_position).arg(part * TICKETS_PER_CHUNK * 32).arg(chunk);
            let response: String =
                invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
            check_chunk_response(&response, context)?;
        }
        Ok(())
    }

    /// Reads the first `count` tickets of a list.
    pub(super) async fn read_ticket_list(
        &self,
        key: &str,
        count: usize,
    ) -> ::redis::RedisResult<Vec<Ticket>> {
        let mut tickets = Vec::with_capacity(count);
        while tickets.len() < count {
            let wanted = TICKETS_PER_CHUNK.min(count - tickets.len());
            let part = self.read_ticket_range(key, tickets.len(), wanted).await?;
            tickets.extend(&part);
            if part.len() < wanted {
                return Err((::redis::ErrorKind::Parse, "a list is shorter than it should be").into());
            }
        }
        Ok(tickets)
    }

    /// Reads at most `count` tickets of a list, starting at index `first`.
    async fn read_ticket_range(
        &self,
        key: &str,
        first: usize,
        count: usize,
    ) -> ::redis::RedisResult<Vec<Ticket>> {
        let range = |at: usize| isize::try_from(at * 32).unwrap_or(isize::MAX);
        let mut connection = self.connection.clone();
        let bytes: Vec<u8> = connection.getrange(key, range(first), range(first + count) - 1).await?;
        let (tickets, _) = bytes.as_chunks::<32>();
        Ok(tickets.iter().map(|ticket| Ticket(*ticket)).collect())
    }

    async fn read_draw(&self, context: &LargeChangeContext<'_>) -> Result<DrawView, StoreError> {
        let draw: Option<String> =
            self.connection.clone().hget(&context.keys.status, "draw").await.map_err(store_error)?;
        let draw = draw.ok_or_else(|| poison_error(context.event, "the opening was never scheduled"))?;
        serde_json::from_str(&draw).map_err(unexpected_response)
    }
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
