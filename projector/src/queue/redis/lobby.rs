//! Who came to an opening's lobby, by place: in the order in which they came.
//!
//! Their tickets keep the place, and the draw writes one list of numbers by
//! place, instead of a number into each ticket.

use hashbrown::HashMap;
use usher_events::background::{sort_in_buckets, yield_periodically};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;

use super::encode;

/// Who came without a number.
pub(super) struct Lobby {
    /// By place.
    pub(super) tickets: Vec<Ticket>,
    /// The letters of their states by place; where there is none, or a zero,
    /// nothing happened since they came.
    pub(super) states: Vec<u8>,
}

impl Lobby {
    fn state(&self, index: usize) -> TicketState {
        let changed = self.states.get(index).copied().and_then(encode::decode_state);
        changed.unwrap_or(TicketState::Lobby)
    }

    /// Who of them takes part in the draw, in ascending order.
    pub(super) fn cohort(&self) -> Vec<Ticket> {
        let joined = yield_periodically((0..).zip(&self.tickets));
        let remaining = joined.filter(|(index, _)| !self.state(*index).is_final());
        let mut cohort: Vec<Ticket> = remaining.map(|(_, ticket)| *ticket).collect();
        sort_in_buckets(&mut cohort, |ticket| ticket.0[0]);
        cohort
    }

    /// The numbers by place that were drawn with `order`; 0 where none was.
    pub(super) fn drawn_numbers(&self, order: &[Ticket]) -> Vec<u32> {
        let drawn: HashMap<&Ticket, u32> = yield_periodically(order.iter().zip(1..)).collect();
        yield_periodically(&self.tickets).map(|ticket| drawn.get(ticket).copied().unwrap_or(0)).collect()
    }

    /// Those of the `numbers` by place that nobody waits with.
    pub(super) fn absent_numbers(&self, numbers: &[u32]) -> Vec<u32> {
        let drawn = numbers.iter().copied().enumerate().filter(|(_, number)| *number > 0);
        drawn
            .filter(|(index, _)| self.state(*index) != TicketState::Lobby)
            .map(|(_, number)| number)
            .collect()
    }
}
