//! Tickets that depart, by leaving or being removed, after their queue was archived.
//!
//! An archive never changes, and the projection must not depend on Postgres. So Redis records each departure, and
//! queries combine the archive with those records. A departure is *unsettled* until the opening's counts reflect it,
//! which requires reading the ticket's former state from the archive.

use std::time::Duration;

use ::redis::{AsyncCommands, Pipeline, Value, from_redis_value};
use tracing::debug;
use usher_events::ids::{OpeningId, Ticket};

use super::super::read::corrupt_view_error;
use super::super::{encode, view_error};
use super::{ArchiveError, RedisQueues};
use crate::queue::TicketView;
use crate::store::ViewError;

/// How long the projection waits for Postgres when it settles departures. The archiver settles the rest later.
const SETTLE_TIMEOUT: Duration = Duration::from_millis(200);
const DEPARTURES_PER_SCRIPT: usize = 1_000;

impl RedisQueues {
    pub(in super::super) async fn try_to_settle_departures(&self, opening: &OpeningId) {
        let settled = tokio::time::timeout(SETTLE_TIMEOUT, self.settle_departures(opening)).await;
        if !matches!(settled, Ok(Ok(()))) {
            debug!(%opening, ?settled, "the archiver will update the counts of this closed opening");
        }
    }

    pub(super) async fn settle_departures(&self, opening: &OpeningId) -> Result<(), ArchiveError> {
        let keys = self.keys(opening);
        let mut connection = self.connection.clone();
        loop {
            let mut pipeline = Pipeline::new();
            pipeline.hget(&keys.status, "archived");
            pipeline.cmd("SRANDMEMBER").arg(&keys.unsettled_departures).arg(DEPARTURES_PER_SCRIPT);
            let (source, ids): (Option<String>, Vec<Vec<u8>>) = pipeline.query_async(&mut connection).await?;
            let Some(source) = source else { return Ok(()) };

            let tickets: Vec<Ticket> =
                ids.into_iter().filter_map(|id| id.try_into().ok()).map(Ticket).collect();
            let former = self.archive()?.tickets(opening, &source, &tickets).await?;

            let mut invocation = self.scripts.archive.key(&keys.status);
            invocation.key(&keys.departure_keys()[..]).arg("settle").arg(&source);
            for (ticket, former) in tickets.iter().zip(former) {
                let state: Vec<u8> = former.iter().map(|view| encode::encode_state(view.state)).collect();
                invocation
                    .arg(&ticket.0[..])
                    .arg(state)
                    .arg(former.and_then(|view| view.number).unwrap_or(0));
            }
            let has_more: bool = invocation.invoke_async(&mut connection).await?;
            if !has_more {
                return Ok(());
            }
        }
    }

    /// Reads tickets from the archive. `departures` has each ticket's final state from Redis if it departed after
    /// archiving, and otherwise nil.
    pub(in super::super) async fn archived_tickets(
        &self,
        opening: &OpeningId,
        source: &str,
        tickets: &[Ticket],
        departures: Vec<Value>,
    ) -> Result<Vec<Option<TicketView>>, ViewError> {
        let mut views = self.archive()?.tickets(opening, source, tickets).await?;
        for (view, departure) in views.iter_mut().zip(departures) {
            let letter: Option<String> =
                from_redis_value(departure).map_err(|_| corrupt_view_error("a departure is unreadable"))?;
            let state = letter.and_then(|letter| encode::decode_state(letter.bytes().next()?));
            if let Some((view, state)) = view.as_mut().zip(state) {
                *view = TicketView { state, waits_for_venue: false, ahead: None, ..*view };
            }
        }

        let mut waiting: Vec<(u32, &mut u32)> =
            views.iter_mut().flatten().filter_map(|view| view.number.zip(view.ahead.as_mut())).collect();
        if !waiting.is_empty() {
            let key = self.keys(opening).departed_numbers;
            let mut pipeline = Pipeline::new();
            for (number, _) in &waiting {
                pipeline.zcount(&key, "-inf", format!("({number}"));
            }
            let departed: Vec<u32> =
                pipeline.query_async(&mut self.connection.clone()).await.map_err(view_error)?;
            for ((_, ahead), departed) in waiting.iter_mut().zip(departed) {
                **ahead = ahead.saturating_sub(departed);
            }
        }
        Ok(views)
    }

    /// Returns the queue number of the waiting ticket that has `skip` waiting tickets ahead of it. The archive still
    /// lists later departures as waiting, so a binary search finds how many of those to skip as well.
    pub(in super::super) async fn archived_nth_waiting(
        &self,
        opening: &OpeningId,
        source: &str,
        skip: u32,
    ) -> Result<Option<u32>, ViewError> {
        let archive = self.archive()?;
        let key = self.keys(opening).departed_numbers;
        let mut connection = self.connection.clone();
        let departed: u32 = connection.zcard(&key).await.map_err(view_error)?;
        let (mut low, mut high) = (skip, skip.saturating_add(departed));
        while low < high {
            let middle = low.midpoint(high);
            let departed_up_to: u32 = match archive.nth_waiting(opening, source, middle).await? {
                Some(number) => connection.zcount(&key, "-inf", number).await.map_err(view_error)?,
                None => 0,
            };
            if middle - skip >= departed_up_to { high = middle } else { low = middle + 1 }
        }
        archive.nth_waiting(opening, source, low).await
    }
}
