//! An opening's lobby, indexed in join order.
//!
//! Each ticket stores its lobby index, so the draw writes one list of numbers by index instead of updating
//! every ticket.

use hashbrown::HashMap;
use usher_events::background::{sort_in_buckets, yield_periodically};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;

use super::encode;

/// The tickets that joined before the draw, without a number.
pub(super) struct Lobby {
    /// The tickets in join order.
    pub(super) tickets: Vec<Ticket>,
    /// Each ticket's state as one letter, in join order. A missing or zero byte means still in the lobby.
    pub(super) states: Vec<u8>,
}

impl Lobby {
    fn state(&self, index: usize) -> TicketState {
        let changed = self.states.get(index).copied().and_then(encode::decode_state);
        changed.unwrap_or(TicketState::Lobby)
    }

    /// Returns the tickets that take part in the draw, in ascending order.
    pub(super) fn cohort(&self) -> Vec<Ticket> {
        let joined = yield_periodically((0..).zip(&self.tickets));
        let remaining = joined.filter(|(index, _)| !self.state(*index).is_final());
        let mut cohort: Vec<Ticket> = remaining.map(|(_, ticket)| *ticket).collect();
        sort_in_buckets(&mut cohort, |ticket| ticket.0[0]);
        cohort
    }

    /// Returns each lobby ticket's number in the drawn `order`, or 0 if it was not drawn.
    pub(super) fn drawn_numbers(&self, order: &[Ticket]) -> Vec<u32> {
        let drawn: HashMap<&Ticket, u32> = yield_periodically(order.iter().zip(1..)).collect();
        yield_periodically(&self.tickets).map(|ticket| drawn.get(ticket).copied().unwrap_or(0)).collect()
    }

    /// Returns the drawn `numbers` whose visitors are no longer waiting.
    pub(super) fn absent_numbers(&self, numbers: &[u32]) -> Vec<u32> {
        let drawn = numbers.iter().copied().enumerate().filter(|(_, number)| *number > 0);
        drawn
            .filter(|(index, _)| self.state(*index) != TicketState::Lobby)
            .map(|(_, number)| number)
            .collect()
    }
}
