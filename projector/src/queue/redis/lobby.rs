//! An opening's lobby, indexed in join order.
//!
//! Each ticket stores its lobby index, so the draw writes one list of numbers by index instead of updating
//! every ticket.

use usher_events::draw::large_lobby::sort_in_buckets;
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

    /// Returns how many tickets have not left or been removed.
    pub(super) fn remaining_count(&self) -> usize {
        (0..self.tickets.len()).filter(|index| !self.state(*index).is_final()).count()
    }

    /// Drops the tickets that have left or been removed, except those in the sorted list `also`. Returns the lobby
    /// indexes of the tickets that are kept.
    fn retain(&mut self, also: &[Ticket]) -> Vec<u32> {
        let is_kept =
            |index: usize| !self.state(index).is_final() || also.binary_search(&self.tickets[index]).is_ok();
        let kept: Vec<u32> =
            (0..).take(self.tickets.len()).filter(|index| is_kept(*index as usize)).collect();
        for (to, from) in kept.iter().enumerate() {
            self.tickets[to] = self.tickets[*from as usize];
        }
        self.tickets.truncate(kept.len());
        kept
    }

    /// Returns the tickets that take part in the draw, in ascending order.
    pub(super) fn into_cohort(mut self) -> Vec<Ticket> {
        self.retain(&[]);
        sort_in_buckets(&mut self.tickets, |ticket| ticket.0[0]);
        self.tickets
    }

    /// Draws the lobby. Tickets that left after the lobby closed still take part, so if any did, `cohort` must be the
    /// ticket list that was published at the lobby's closing.
    pub(super) fn draw(
        mut self,
        cohort: Vec<Ticket>,
        shuffle: impl FnOnce(&[Ticket]) -> Vec<u32>,
    ) -> DrawnLobby {
        let mut numbers = vec![0; self.tickets.len()];
        let mut absent_numbers = Vec::new();
        let lobby_indexes = self.retain(&cohort);
        drop(cohort);
        let order = shuffle(&self.tickets);
        for (number, member) in (1..).zip(&order) {
            let index = lobby_indexes[*member as usize] as usize;
            numbers[index] = number;
            absent_numbers.extend((self.state(index) != TicketState::Lobby).then_some(number));
        }
        DrawnLobby { members: self.tickets, order, numbers, absent_numbers }
    }
}

/// The result of a lobby's draw.
pub(super) struct DrawnLobby {
    members: Vec<Ticket>,
    /// The drawn order, as indexes into `members`.
    order: Vec<u32>,
    /// Each lobby ticket's number, in join order, or 0 if it was not drawn.
    pub(super) numbers: Vec<u32>,
    /// The numbers whose visitors are no longer waiting.
    pub(super) absent_numbers: Vec<u32>,
}

impl DrawnLobby {
    /// Iterates over the tickets in drawn order.
    pub(super) fn tickets(&self) -> impl ExactSizeIterator<Item = &Ticket> + Send {
        self.order.iter().map(|member| &self.members[*member as usize])
    }
}
