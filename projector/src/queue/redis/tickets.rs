//! Batches ticket reads. Many visitors poll their positions at once, so while some reads are in flight,
//! further requests for the same opening wait and then share one script call.

use std::collections::HashMap;
use std::sync::Arc;

use ::redis::{Value, from_redis_value};
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use parking_lot::Mutex;
use tokio::sync::Semaphore;
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::TicketView;
use super::read::{ReadPosition, StoredCheckpoint, corrupt_view_error};
use super::{RedisQueues, encode};
use crate::store::{AsOf, ViewError};

/// Maximum number of tickets in one read, so that its script never blocks Redis for long.
const MAX_TICKETS_PER_READ: usize = 256;
/// Maximum number of batched reads in flight, across all openings.
const MAX_CONCURRENT_READS: usize = 2;

/// The results of a batched read, in request order. One undecodable ticket does not fail the others.
type TicketResults = Arc<AsOf<Vec<Result<Option<TicketView>, ViewError>>>>;
/// A batched read that all of its callers await.
type SharedRead = Shared<BoxFuture<'static, Result<TicketResults, ViewError>>>;
type RequestedTickets = Arc<Mutex<Vec<Ticket>>>;

/// Holds each opening's batched read that has not started yet.
#[derive(Debug)]
pub(super) struct TicketReadBatcher {
    pending_reads: Mutex<HashMap<OpeningId, (RequestedTickets, SharedRead)>>,
    read_permits: Semaphore,
}

impl Default for TicketReadBatcher {
    fn default() -> Self {
        Self { pending_reads: Mutex::default(), read_permits: Semaphore::new(MAX_CONCURRENT_READS) }
    }
}

impl TicketReadBatcher {
    /// Closes the batch to further requests, and returns its tickets.
    fn close_batch(&self, opening: &OpeningId, requested: &RequestedTickets) -> Vec<Ticket> {
        let mut next = self.pending_reads.lock();
        if next.get(opening).is_some_and(|(next, _)| Arc::ptr_eq(next, requested)) {
            next.remove(opening);
        }
        std::mem::take(&mut *requested.lock())
    }
}

impl RedisQueues {
    /// Reads one ticket as part of a batch.
    pub(super) async fn read_ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: Ticket,
    ) -> Result<AsOf<Option<TicketView>>, ViewError> {
        let (at, shared_read) = self.enqueue_read(opening, partition, ticket);
        let all = shared_read.await?;
        let missing = || Err(corrupt_view_error("the reply for a ticket is missing"));
        let value = all.value.get(at).cloned().unwrap_or_else(missing)?;
        Ok(AsOf { position: all.position, takeover: all.takeover, value })
    }

    /// Adds a ticket to the opening's pending read, and returns its index and that read.
    fn enqueue_read(&self, opening: &OpeningId, partition: Partition, ticket: Ticket) -> (usize, SharedRead) {
        let mut next = self.ticket_reads.pending_reads.lock();
        if let Some((requested, shared_read)) = next.get(opening) {
            let mut requested = requested.lock();
            if requested.len() < MAX_TICKETS_PER_READ {
                requested.push(ticket);
                return (requested.len() - 1, shared_read.clone());
            }
        }
        let requested = RequestedTickets::new(Mutex::new(vec![ticket]));
        let shared_read =
            self.clone().read_batch(opening.clone(), partition, Arc::clone(&requested)).boxed().shared();
        next.insert(opening.clone(), (requested, shared_read.clone()));
        // Drive the read even if all callers are cancelled; otherwise it would never release its permit.
        tokio::spawn(shared_read.clone());
        (0, shared_read)
    }

    async fn read_batch(
        self,
        opening: OpeningId,
        partition: Partition,
        requested: RequestedTickets,
    ) -> Result<TicketResults, ViewError> {
        let permit = self
            .ticket_reads
            .read_permits
            .acquire()
            .await
            .map_err(|_| corrupt_view_error("the read semaphore is closed"))?;
        let tickets = self.ticket_reads.close_batch(&opening, &requested);

        let keys = self.keys(&opening);
        let mut invocation = self.scripts.read_tickets.key(keys.status);
        invocation.key(keys.tickets).key(keys.absent_numbers).key(keys.drawn_numbers);
        invocation.key(keys.moved_from).key(keys.moved_to).key(keys.departures);
        for ticket in &tickets {
            invocation.arg(&ticket.0[..]);
        }

        let (checkpoint, (position, own, archived, found)): (
            _,
            (Offset, String, Option<String>, Vec<Value>),
        ) = self.run_with_checkpoint(&invocation, partition).await?;
        let own = StoredCheckpoint { position, checkpoint: Some(own) };

        // Release the permit first, so that reads of live openings never wait for Postgres.
        drop(permit);
        let views = match archived {
            Some(source) => {
                self.archived_tickets(&opening, &source, &tickets, found).await?.into_iter().map(Ok).collect()
            }
            None => found.into_iter().map(decode_ticket_view).collect(),
        };
        Ok(Arc::new(ReadPosition::later_of(&checkpoint, &own)?.with_value(views)))
    }
}

/// One ticket's fields in the script's response.
type RawTicket = (String, u32, i64, Vec<u8>, Vec<u8>, Vec<u8>, u8);

fn decode_ticket_view(found: Value) -> Result<Option<TicketView>, ViewError> {
    if found == Value::Nil {
        return Ok(None);
    }
    let unreadable = |_| corrupt_view_error("the reply for a ticket is unreadable");
    let (state, number, ahead, deadline, from, to, venue_flag): RawTicket =
        from_redis_value(found).map_err(unreadable)?;
    let state = state.bytes().next().and_then(encode::decode_state);
    let state = state.ok_or_else(|| corrupt_view_error("a ticket's state is unknown"))?;
    let timed = matches!(state, TicketState::Admitted | TicketState::Inside);
    Ok(Some(TicketView {
        state,
        waits_for_venue: venue_flag > 0 && state == TicketState::Away,
        number: (number > 0).then_some(number),
        ahead: u32::try_from(ahead).ok(),
        deadline: timed.then(|| encode::decode_deadline(&deadline).unwrap_or_default()),
        moved_from: from.try_into().ok().map(Ticket),
        moved_to: to.try_into().ok().map(Ticket),
    }))
}
