//! Reads a draw's ticket lists and their indexes, from Redis or from the archive.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use ::redis::{AsyncCommands, Pipeline, RedisResult};
use tokio::time::Instant;
use usher_events::ids::{OpeningId, Ticket};

use super::super::{DrawBlock, DrawList, DrawView, TICKETS_PER_BLOCK};
use super::read::corrupt_view_error;
use super::{RedisQueues, encode, indexer, view_error};
use crate::store::ViewError;

/// Maximum number of tickets written or read in one Redis command.
pub(super) const TICKETS_PER_CHUNK: usize = 32_768;
const INDEX_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Where one of a draw's lists is stored.
enum ListLocation {
    /// In Redis. The number is the list's length, which is 0 until the list is published.
    Redis(usize),
    /// In Postgres, because the opening has closed. The string is the checkpoint that identifies its archive.
    Archive(String),
}

/// Returns the first and last byte of a range of tickets, as `GETRANGE` takes them.
fn byte_range(range: &Range<usize>) -> (isize, isize) {
    let byte = |at: usize| isize::try_from(at * 32).unwrap_or(isize::MAX);
    (byte(range.start), byte(range.end) - 1)
}

impl RedisQueues {
    /// Returns the keys of a list and of its index.
    pub(super) fn list_keys(&self, opening: &OpeningId, list: DrawList) -> (String, String) {
        let keys = self.keys(opening);
        match list {
            DrawList::Cohort => (keys.draw_cohort, keys.cohort_index),
            DrawList::Order => (keys.drawn_order, keys.order_index),
        }
    }

    async fn locate_list(&self, opening: &OpeningId, list: DrawList) -> Result<ListLocation, ViewError> {
        let status = self.keys(opening).status;
        let (draw, archived): (Option<String>, Option<String>) =
            self.connection.clone().hmget(status, &["draw", "archived"]).await.map_err(view_error)?;
        if let Some(source) = archived {
            return Ok(ListLocation::Archive(source));
        }
        let draw = draw.map(|draw| serde_json::from_str::<DrawView>(&draw)).transpose();
        let draw = draw.map_err(|_| corrupt_view_error("a draw is unreadable"))?.unwrap_or_default();
        let count = draw.count.filter(|_| list == DrawList::Cohort || draw.seed.is_some());
        Ok(ListLocation::Redis(count.unwrap_or(0) as usize))
    }

    pub(super) async fn read_draw_list(
        &self,
        opening: &OpeningId,
        list: DrawList,
    ) -> Result<Arc<[Ticket]>, ViewError> {
        let tickets = match self.locate_list(opening, list).await? {
            ListLocation::Redis(count) => {
                self.read_ticket_list(&self.list_keys(opening, list).0, count).await.map_err(view_error)?
            }
            ListLocation::Archive(source) => self.archive()?.draw_slice(opening, &source, list, None).await?,
        };
        Ok(tickets.into())
    }

    /// Reads a list's index. Waits for the projector to store it, and builds it here if that does not happen.
    pub(super) async fn read_draw_index(
        &self,
        opening: &OpeningId,
        list: DrawList,
    ) -> Result<Vec<DrawBlock>, ViewError> {
        let started = Instant::now();
        let stored = loop {
            match self.locate_list(opening, list).await? {
                ListLocation::Redis(count) => {
                    let key = self.list_keys(opening, list).1;
                    if self.connection.clone().exists(&key).await.map_err(view_error)? {
                        let values = self.read_ticket_list(&key, 2 * count.div_ceil(TICKETS_PER_BLOCK)).await;
                        break Some(values.map_err(view_error)?);
                    }
                    if started.elapsed() >= indexer::time_to_wait(count) {
                        break None;
                    }
                    tokio::time::sleep(INDEX_POLL_INTERVAL).await;
                }
                ListLocation::Archive(source) => {
                    break self.archive()?.draw_index(opening, &source, list).await?;
                }
            }
        };

        match stored {
            Some(values) => Ok(DrawBlock::unpack(&values)),
            None => DrawBlock::index_in_background(self.read_draw_list(opening, list).await?).await,
        }
    }

    pub(super) async fn read_draw_slice(
        &self,
        opening: &OpeningId,
        list: DrawList,
        range: Range<usize>,
    ) -> Result<Vec<Ticket>, ViewError> {
        if range.is_empty() {
            return Ok(Vec::new());
        }
        let mut pipeline = Pipeline::new();
        let (first, last) = byte_range(&range);
        // Check the archive flag afterwards, in case the opening was archived in between.
        pipeline
            .getrange(self.list_keys(opening, list).0, first, last)
            .hget(self.keys(opening).status, "archived");
        let (bytes, archived): (Vec<u8>, Option<String>) =
            pipeline.query_async(&mut self.connection.clone()).await.map_err(view_error)?;
        match archived {
            Some(source) => self.archive()?.draw_slice(opening, &source, list, Some(range)).await,
            None => Ok(encode::unpack_tickets(&bytes)),
        }
    }

    /// Reads the first `count` tickets of a list.
    pub(super) async fn read_ticket_list(&self, key: &str, count: usize) -> RedisResult<Vec<Ticket>> {
        let mut tickets = Vec::with_capacity(count);
        while tickets.len() < count {
            tickets.extend(self.read_chunk(key, tickets.len(), count).await?);
        }
        Ok(tickets)
    }

    /// Reads one chunk of a list of `count` tickets, from the ticket at `start`.
    pub(super) async fn read_chunk(&self, key: &str, start: usize, count: usize) -> RedisResult<Vec<Ticket>> {
        let range = start..count.min(start + TICKETS_PER_CHUNK);
        let (first, last) = byte_range(&range);
        let bytes: Vec<u8> = self.connection.clone().getrange(key, first, last).await?;
        if bytes.len() < 32 * range.len() {
            return Err((::redis::ErrorKind::Parse, "a list is shorter than it should be").into());
        }
        Ok(encode::unpack_tickets(&bytes))
    }
}
