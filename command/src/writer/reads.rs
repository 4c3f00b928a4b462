//! Reads from an opening on its writer. A read waits in the same queues as a command, but produces no event.

use std::fmt;
use std::sync::Arc;

use parking_lot::Mutex;
use usher_events::event::TicketState;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_opening::{Opening, Refusal};

use super::{OpeningWithChainHead, PartitionState, Priority, SettledTime};

type Reader<V> = dyn Fn(&OpeningWithChainHead) -> Result<V, Refusal> + Send;

/// A read of a `V` from an opening. Its reply waits until the state that it saw is durable. Like a view's result, the
/// value holds at the reply's position, but another instance may have taken the partition over since.
pub struct Read<V> {
    pub(super) priority: Priority,
    pub(super) proves_ownership: bool,
    reader: Box<Reader<V>>,
    /// Whether the value stays true, so that any instance that has caught up with the log may give it at once.
    is_final: Option<fn(&V) -> bool>,
    /// Gets the value from the confirmed state, without reloading an evicted opening.
    from_state: Option<fn(&PartitionState, &OpeningId) -> Option<V>>,
}

impl<V> Read<V> {
    /// A read with `reader`, which runs again if the tenure ends before the reply.
    pub fn new(priority: Priority, reader: impl Fn(&Opening) -> Result<V, Refusal> + Send + 'static) -> Self {
        Self::with_chain_head(priority, move |chained| reader(&chained.opening))
    }

    fn with_chain_head(
        priority: Priority,
        reader: impl Fn(&OpeningWithChainHead) -> Result<V, Refusal> + Send + 'static,
    ) -> Self {
        Self { priority, proves_ownership: false, reader: Box::new(reader), is_final: None, from_state: None }
    }

    /// Makes the reply wait for one more record, which proves that the value is current.
    pub fn proving_ownership(self) -> Self {
        Self { proves_ownership: true, ..self }
    }
}

/// A queue ticket's place, and the head of its opening's hash chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QueueReceipt {
    /// The queue ticket's state.
    pub state: TicketState,
    /// The queue ticket's number; `None` in the lobby.
    pub number: Option<u32>,
    /// The number of valid records of the opening.
    pub seq: u64,
    /// The hash chain value of the opening's last record.
    pub chain: Hash,
}

impl Read<QueueReceipt> {
    /// Reads the data for a receipt. A number never changes, and a receipt names its log position. So once the number
    /// is confirmed, the receipt is true even if this instance is behind or not the owner.
    pub fn receipt(ticket: Ticket) -> Self {
        let read = Self::with_chain_head(
            Priority::Low,
            move |&OpeningWithChainHead { ref opening, seq, chain, .. }| {
                let (state, number) = opening.queue().ticket(&ticket).ok_or(Refusal::UnknownTicket)?;
                Ok(QueueReceipt { state, number, seq, chain })
            },
        );
        Self { is_final: Some(|receipt| receipt.number.is_some()), ..read.proving_ownership() }
    }
}

/// When an opening is over, and the time to compare that with before a step that cannot be undone.
#[derive(Debug, Clone, Copy)]
pub struct EndTime {
    /// The start of the last showing or, without showings, the closing time.
    pub over_at: Timestamp,
    /// Whether the opening has closed. Until then it can get later showings.
    pub is_closed: bool,
    /// The jumps in the time of the opening's partition.
    pub settled: SettledTime,
}

impl Read<EndTime> {
    /// Reads when the opening is over. The task that expires subject keys asks that of every opening hourly, so an
    /// evicted opening stays on disk.
    pub fn end_time() -> Self {
        let unconfirmed = Self::new(Priority::High, |_| Err(Refusal::UnknownOpening));
        Self {
            from_state: Some(|state, opening| {
                Some(EndTime {
                    over_at: state.over_at(opening)?,
                    is_closed: state.is_closed(opening),
                    settled: state.settled_time,
                })
            }),
            ..unconfirmed.proving_ownership()
        }
    }
}

/// Where a read leaves its value. It counts only once the read's reply is [`Done`](super::Reply::Done).
#[derive(Debug)]
pub struct ReadValue<V>(Arc<Mutex<Option<V>>>);

impl<V> ReadValue<V> {
    /// The value, if the read has run.
    pub fn take(self) -> Option<V> {
        self.0.lock().take()
    }
}

/// A read whose value's type the writer does not know.
pub(super) trait AnyRead: Send {
    fn run(&self, chained: &OpeningWithChainHead) -> Result<(), Refusal>;

    /// Reads from `confirmed` state, and returns whether that gave a value that stays true.
    fn run_if_final(&self, confirmed: &OpeningWithChainHead) -> bool;

    /// Returns whether the value could be read without reloading the opening.
    fn run_on_state(&self, confirmed: &PartitionState, opening: &OpeningId) -> bool;
}

impl fmt::Debug for dyn AnyRead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Read")
    }
}

struct TypedRead<V> {
    read: Read<V>,
    value: ReadValue<V>,
}

impl<V: Send + 'static> Read<V> {
    pub(super) fn erase(self) -> (Box<dyn AnyRead>, ReadValue<V>) {
        let value = Arc::default();
        (Box::new(TypedRead { read: self, value: ReadValue(Arc::clone(&value)) }), ReadValue(value))
    }
}

impl<V> TypedRead<V> {
    fn keep(&self, value: V) {
        *self.value.0.lock() = Some(value);
    }
}

impl<V: Send> AnyRead for TypedRead<V> {
    fn run(&self, chained: &OpeningWithChainHead) -> Result<(), Refusal> {
        (self.read.reader)(chained).map(|value| self.keep(value))
    }

    fn run_if_final(&self, confirmed: &OpeningWithChainHead) -> bool {
        let Some(is_final) = self.read.is_final else { return false };
        (self.read.reader)(confirmed).ok().filter(is_final).map(|value| self.keep(value)).is_some()
    }

    fn run_on_state(&self, confirmed: &PartitionState, opening: &OpeningId) -> bool {
        self.read.from_state.and_then(|read| read(confirmed, opening)).map(|value| self.keep(value)).is_some()
    }
}
