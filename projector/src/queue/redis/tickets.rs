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
use super::read::{Reached, StoredCheckpoint, broken};
use super::{RedisQueues, encode};
use crate::store::{AsOf, ViewError};

/// The most tickets that are read together, so that a script never keeps the
/// server from others for long.
const TOGETHER: usize = 256;
/// How many such readings are under way at once, of all openings.
const AT_ONCE: usize = 2;

/// What was read, in the order in which it was asked for. A ticket that cannot
/// be understood is nobody else's fault.
type Answers = Arc<AsOf<Vec<Result<Option<TicketView>, ViewError>>>>;
/// A reading for all who asked for it.
type Reading = Shared<BoxFuture<'static, Result<Answers, ViewError>>>;
type Asked = Arc<Mutex<Vec<Ticket>>>;

/// The readings that have not begun, by opening.
#[derive(Debug)]
pub(super) struct Readings {
    next: Mutex<HashMap<OpeningId, (Asked, Reading)>>,
    turns: Semaphore,
}

impl Default for Readings {
    fn default() -> Self {
        Self { next: Mutex::default(), turns: Semaphore::new(AT_ONCE) }
    }
}

impl Readings {
    /// Nobody is added to what is read now.
    fn begin(&self, opening: &OpeningId, asked: &Asked) -> Vec<Ticket> {
        let mut next = self.next.lock();
        if next.get(opening).is_some_and(|(next, _)| Arc::ptr_eq(next, asked)) {
            next.remove(opening);
        }
        std::mem::take(&mut *asked.lock())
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
        let (at, reading) = self.ask_for(opening, partition, ticket);
        let all = reading.await?;
        let missing = || Err(broken("the reply for a ticket is missing"));
        let value = all.value.get(at).cloned().unwrap_or_else(missing)?;
        Ok(AsOf { position: all.position, takeover: all.takeover, value })
    }

    /// The next reading of `opening`, and the ticket's place in it.
    fn ask_for(&self, opening: &OpeningId, partition: Partition, ticket: Ticket) -> (usize, Reading) {
        let mut next = self.readings.next.lock();
        if let Some((asked, reading)) = next.get(opening) {
            let mut asked = asked.lock();
            if asked.len() < TOGETHER {
                asked.push(ticket);
                return (asked.len() - 1, reading.clone());
            }
        }
        let asked = Asked::new(Mutex::new(vec![ticket]));
        let reading =
            self.clone().read_asked(opening.clone(), partition, Arc::clone(&asked)).boxed().shared();
        next.insert(opening.clone(), (asked, reading.clone()));
        // Also when all who asked are gone, or it would keep its turn.
        tokio::spawn(reading.clone());
        (0, reading)
    }

    async fn read_asked(
        self,
        opening: OpeningId,
        partition: Partition,
        asked: Asked,
    ) -> Result<Answers, ViewError> {
        let turn = self.readings.turns.acquire().await.map_err(|_| broken("the read semaphore is closed"))?;
        let tickets = self.readings.begin(&opening, &asked);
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
        ) = self.after_checkpoint(&invocation, partition).await?;
        let own = StoredCheckpoint { position, checkpoint: Some(own) };
        // Live openings must not wait for Postgres.
        drop(turn);
        let views = match archived {
            Some(source) => {
                self.archive()?.tickets(&opening, &source, &tickets).await?.into_iter().map(Ok).collect()
            }
            None => found.into_iter().map(view).collect(),
        };
        Ok(Arc::new(Reached::of(&checkpoint, &own)?.with(views)))
    }
}

/// A ticket's part of the script's answer.
type Found = (String, u32, i64, Vec<u8>, Vec<u8>, Vec<u8>);

fn view(found: Value) -> Result<Option<TicketView>, ViewError> {
    if found == Value::Nil {
        return Ok(None);
    }
    let unreadable = |_| broken("the reply for a ticket is unreadable");
    let (state, number, ahead, deadline, from, to): Found = from_redis_value(found).map_err(unreadable)?;
    let state = state.bytes().next().and_then(encode::state);
    let state = state.ok_or_else(|| broken("a ticket's state is unknown"))?;
    let timed = matches!(state, TicketState::Admitted | TicketState::Inside);
    Ok(Some(TicketView {
        state,
        number: (number > 0).then_some(number),
        ahead: u32::try_from(ahead).ok(),
        deadline: timed.then(|| encode::deadline(&deadline).unwrap_or_default()),
        moved_from: from.try_into().ok().map(Ticket),
        moved_to: to.try_into().ok().map(Ticket),
    }))
}
