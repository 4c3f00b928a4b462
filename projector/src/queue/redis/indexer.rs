//! Indexes a large draw's lists for proofs, after its numbers are visible.
//!
//! An opening is added to a set in Redis before its lists are published, and removed once both have their index. So
//! whichever projector has the partition next continues the work. An index is stored whole, with one command.

use std::time::Duration;

use ::redis::AsyncCommands;
use tracing::warn;
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition;

use super::super::{DrawBlock, DrawList, DrawView};
use super::draw_lists::TICKETS_PER_CHUNK;
use super::{RedisQueues, store_error, unexpected_response};
use crate::store::StoreError;

/// Draws of up to this many tickets get no stored index, because a reader builds one in milliseconds.
const MAX_UNINDEXED_TICKETS: usize = TICKETS_PER_CHUNK;
/// How often to look for draws to index.
const INDEX_INTERVAL: Duration = Duration::from_secs(1);
/// A busy projector indexes at least this many tickets a second.
const MIN_TICKETS_PER_SECOND: u64 = 200_000;

/// How long a reader waits for the index of a list of `count` tickets. If every `query` instance built its own, they
/// would all read the whole list from Redis in the busiest minute of the sale.
pub(super) fn time_to_wait(count: usize) -> Duration {
    if count <= MAX_UNINDEXED_TICKETS {
        return Duration::ZERO;
    }
    Duration::from_secs(10 + count as u64 / MIN_TICKETS_PER_SECOND)
}

impl RedisQueues {
    fn unindexed_key(&self, partition: Partition) -> String {
        format!("{}:unindexed:{{{partition}}}", self.prefix)
    }

    /// Records that `opening` is about to publish a list of `count` tickets.
    pub(super) async fn request_index(
        &self,
        partition: Partition,
        opening: &OpeningId,
        count: u32,
    ) -> Result<(), StoreError> {
        if count as usize <= MAX_UNINDEXED_TICKETS {
            return Ok(());
        }
        self.connection
            .clone()
            .sadd(self.unindexed_key(partition), opening.as_str())
            .await
            .map_err(store_error)
    }

    /// Indexes the partition's draws as they are published, until dropped.
    pub(super) async fn run_indexer(&self, partition: Partition) {
        let mut was_failing = false;
        loop {
            // If Redis is down, the projection reports that.
            let requested = self.requested_indexes(partition).await.unwrap_or_default();
            let indexed = self.index_draws(partition, &requested).await;
            if let (Err(error), false) = (&indexed, was_failing) {
                warn!(partition, %error, "cannot index a draw, so its proofs are delayed; retrying");
            }
            was_failing = indexed.is_err();
            tokio::time::sleep(INDEX_INTERVAL).await;
        }
    }

    async fn requested_indexes(&self, partition: Partition) -> Result<Vec<OpeningId>, StoreError> {
        let members = self.connection.clone().smembers(self.unindexed_key(partition)).await;
        let names: Vec<String> = members.map_err(store_error)?;
        names.iter().map(|name| OpeningId::new(name).map_err(unexpected_response)).collect()
    }

    async fn index_draws(&self, partition: Partition, openings: &[OpeningId]) -> Result<(), StoreError> {
        for opening in openings {
            if self.index_draw(opening).await? {
                let removed =
                    self.connection.clone().srem(self.unindexed_key(partition), opening.as_str()).await;
                let () = removed.map_err(store_error)?;
            }
        }
        Ok(())
    }

    /// Indexes the opening's published lists. Returns whether no more will follow.
    async fn index_draw(&self, opening: &OpeningId) -> Result<bool, StoreError> {
        let read = self.connection.clone().hmget(self.keys(opening).status, &["draw", "archived"]).await;
        let (draw, archived): (Option<String>, Option<String>) = read.map_err(store_error)?;
        let (Some(draw), None) = (draw, archived) else { return Ok(true) };
        let draw: DrawView = serde_json::from_str(&draw).map_err(unexpected_response)?;
        // Without a beacon, the draw follows the closing of the lobby at once, and needs the processor first.
        if draw.order_root.is_none() && draw.beacon.is_none() {
            return Ok(false);
        }
        for (list, root) in [(DrawList::Cohort, draw.cohort_root), (DrawList::Order, draw.order_root)] {
            let Some((root, count)) = root.zip(draw.count) else { return Ok(false) };
            self.index_list(opening, list, root, count as usize).await?;
        }
        Ok(true)
    }

    async fn index_list(
        &self,
        opening: &OpeningId,
        list: DrawList,
        root: Hash,
        count: usize,
    ) -> Result<(), StoreError> {
        let (list_key, index_key) = self.list_keys(opening, list);
        if self.connection.clone().exists(&index_key).await.map_err(store_error)? {
            return Ok(());
        }
        let mut index = Vec::new();
        for start in (0..count).step_by(TICKETS_PER_CHUNK) {
            let tickets = self.read_chunk(&list_key, start, count).await.map_err(store_error)?;
            let hashing = tokio::task::spawn_blocking(move || DrawBlock::pack(&DrawBlock::index(&tickets)));
            index.extend(hashing.await.map_err(unexpected_response)?);
        }
        let mut invocation = self.scripts.save_index.key(self.keys(opening).status);
        invocation.key(index_key).arg(root.to_string()).arg(index);
        invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)
    }
}

#[cfg(test)]
mod tests {
    use usher_events::draw::{drawn_order, merkle_root};
    use usher_events::event::{DrawHeld, Event, LobbyClosed, VisitorJoined};
    use usher_events::ids::Ticket;

    use super::super::tests::{
        EVENT_TIME as at, PARTITION, RedisFixture, apply_events, opening_id, scheduled_event,
    };
    use super::*;
    use crate::queue::QueueReader;

    /// Applies a draw whose last block is incomplete, and returns the tickets in drawn order.
    async fn apply_large_draw(queues: &RedisQueues) -> Vec<Ticket> {
        let ticket =
            |number: usize| Ticket::from_secret(&[number.to_le_bytes(); 4].concat().try_into().unwrap());
        let mut cohort: Vec<Ticket> = (0..MAX_UNINDEXED_TICKETS + 33).map(ticket).collect();
        let joined = |&ticket| VisitorJoined { at, ticket, number: None, subject: None, source: None }.into();
        let mut events: Vec<Event> =
            [scheduled_event()].into_iter().chain(cohort.iter().map(joined)).collect();
        cohort.sort_unstable();
        let (seed, cohort_root) = (Hash([1; 32]), merkle_root(&cohort));
        let order = drawn_order(&seed, &cohort_root, None, &cohort);
        events.push(LobbyClosed { at, cohort_root, count: cohort.len().try_into().unwrap() }.into());
        events.push(DrawHeld { at, seed, beacon: None, order_root: merkle_root(&order) }.into());
        let history: Vec<_> = events.into_iter().map(|event| ("premiere", event)).collect();
        apply_events(queues, &history, 10_000).await;
        order
    }

    async fn stored_index_count(queues: &RedisQueues) -> usize {
        let keys = queues.keys(&opening_id("premiere"));
        queues.connection.clone().exists(&[keys.cohort_index, keys.order_index]).await.unwrap()
    }

    #[tokio::test]
    async fn numbers_appear_before_the_index_which_another_projector_builds_while_a_reader_waits() {
        let (fixture, opening) = (RedisFixture::new(), opening_id("premiere"));
        let order = apply_large_draw(&fixture.queues()).await;
        let (reader, successor) = (fixture.queues(), fixture.queues());
        assert_eq!(
            reader.ticket(&opening, PARTITION, &order[6]).await.unwrap().value.unwrap().number,
            Some(7)
        );
        assert_eq!(stored_index_count(&reader).await, 0);

        let index = tokio::select! {
            index = reader.draw_index(&opening, DrawList::Order) => index.unwrap(),
            () = successor.run_indexer(PARTITION) => unreachable!(),
        };
        assert_eq!(index, DrawBlock::index(&order));
        assert_eq!(stored_index_count(&reader).await, 2, "the reader must have waited for the projector");
        successor.index_draws(PARTITION, &[opening]).await.unwrap();
        assert_eq!(successor.requested_indexes(PARTITION).await.unwrap(), []);
    }

    #[tokio::test]
    async fn the_index_of_a_draw_that_the_view_no_longer_has_is_not_stored() {
        let fixture = RedisFixture::new();
        let queues = fixture.queues();
        let count = apply_large_draw(&queues).await.len();
        queues.index_list(&opening_id("premiere"), DrawList::Order, Hash([9; 32]), count).await.unwrap();
        assert_eq!(stored_index_count(&queues).await, 0);
    }
}
