//! Reading tickets. A crowd asks for its places at the same time: while some
//! are read, those of one opening that are asked for next wait and are read
//! together, which costs a part of one call each.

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

/// The most tickets that are read together, so that a script never keeps the
/// server from others for long.
const MAX_TICKETS_PER_READ: usize = 256;
/// How many such readings are under way at once, of all openings.
const MAX_CONCURRENT_READS: usize = 2;

/// What was read, in the order in which it was asked for. A ticket that cannot
/// be understood is nobody else's fault.
type TicketResults = Arc<AsOf<Vec<Result<Option<TicketView>, ViewError>>>>;
/// A reading for all who asked for it.
type SharedRead = Shared<BoxFuture<'static, Result<TicketResults, ViewError>>>;
type RequestedTickets = Arc<Mutex<Vec<Ticket>>>;

/// The readings that have not begun, by opening.
#[derive(Debug)]
pub(super) struct TicketReadBatcher {
    pending: Mutex<HashMap<OpeningId, (RequestedTickets, SharedRead)>>,
    permits: Semaphore,
}

impl Default for TicketReadBatcher {
    fn default() -> Self {
        Self { pending: Mutex::default(), permits: Semaphore::new(MAX_CONCURRENT_READS) }
    }
}

impl TicketReadBatcher {
    /// Nobody is added to what is read now.
    fn close_batch(&self, opening: &OpeningId, requested: &RequestedTickets) -> Vec<Ticket> {
        let mut next = self.pending.lock();
        if next.get(opening).is_some_and(|(next, _)| Arc::ptr_eq(next, requested)) {
            next.remove(opening);
        }
        std::mem::take(&mut *requested.lock())
    }
}

impl RedisQueues {
    /// One ticket, read together with others.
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

    /// The next reading of `opening`, and the ticket's place in it.
    fn enqueue_read(&self, opening: &OpeningId, partition: Partition, ticket: Ticket) -> (usize, SharedRead) {
        let mut next = self.ticket_reads.pending.lock();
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
        // Also when all who asked are gone, or it would keep its turn.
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
            .permits
            .acquire()
            .await
            .map_err(|_| corrupt_view_error("the read semaphore is closed"))?;
        let tickets = self.ticket_reads.close_batch(&opening, &requested);
        let keys = self.keys(&opening);
        let mut invocation = self.scripts.tickets.key(keys.status);
        invocation.key(keys.tickets).key(keys.absent).key(keys.numbers);
        invocation.key(keys.moved_from).key(keys.moved_to);
        for ticket in &tickets {
            invocation.arg(&ticket.0[..]);
        }
        let (checkpoint, (position, own, archived, found)): (
            _,
            (Offset, String, Option<String>, Vec<Value>),
        ) = self.run_with_checkpoint(&invocation, partition).await?;
        let own = StoredCheckpoint { position, checkpoint: Some(own) };
        // Live openings must not wait for Postgres.
        drop(permit);
        let views = match archived {
            Some(source) => {
                self.archive()?.tickets(&opening, &source, &tickets).await?.into_iter().map(Ok).collect()
            }
            None => found.into_iter().map(decode_ticket_view).collect(),
        };
        Ok(Arc::new(ReadPosition::later_of(&checkpoint, &own)?.with_value(views)))
    }
}

/// A ticket's part of the script's answer.
type RawTicket = (String, u32, i64, Vec<u8>, Vec<u8>, Vec<u8>);

fn decode_ticket_view(found: Value) -> Result<Option<TicketView>, ViewError> {
    if found == Value::Nil {
        return Ok(None);
    }
    let unreadable = |_| corrupt_view_error("the reply for a ticket is unreadable");
    let (state, number, ahead, deadline, from, to): RawTicket =
        from_redis_value(found).map_err(unreadable)?;
    let state = state.bytes().next().and_then(encode::decode_state);
    let state = state.ok_or_else(|| corrupt_view_error("a ticket's state is unknown"))?;
    let timed = matches!(state, TicketState::Admitted | TicketState::Inside);
    Ok(Some(TicketView {
        state,
        number: (number > 0).then_some(number),
        ahead: u32::try_from(ahead).ok(),
        deadline: timed.then(|| encode::decode_deadline(&deadline).unwrap_or_default()),
        moved_from: from.try_into().ok().map(Ticket),
        moved_to: to.try_into().ok().map(Ticket),
    }))
}
