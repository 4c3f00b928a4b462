//! The state and number of each queue ticket.

use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::time::Timestamp;

use crate::indexes::TicketIndex;

/// A copy of one ticket's state.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Entry {
    /// The deadline to enter or leave the seat window while the ticket is admitted or inside. While it is away, the
    /// time at which it went away.
    pub(crate) deadline: Timestamp,
    /// The ticket's number, or 0 in the lobby.
    pub(crate) number: u32,
    pub(crate) state: TicketState,
    pub(crate) missed_admissions: u8,
}

/// All entries, by ticket index, with one vector per field. A draw numbers millions of tickets while the
/// partition waits, so it should scan only the fields that it needs.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Entries {
    pub(super) numbers: Vec<u32>,
    pub(super) states: Vec<TicketState>,
    pub(super) deadlines: Vec<Timestamp>,
    pub(super) misses: Vec<u8>,
}

impl Entries {
    pub(super) fn push(&mut self, number: u32, state: TicketState) {
        self.numbers.push(number);
        self.states.push(state);
        self.deadlines.push(Timestamp::default());
        self.misses.push(0);
    }

    pub(super) fn at(&self, at: TicketIndex) -> Entry {
        let at = at.position();
        Entry {
            deadline: self.deadlines[at],
            number: self.numbers[at],
            state: self.states[at],
            missed_admissions: self.misses[at],
        }
    }
}

/// Maps each queue number to the index of the ticket that has it.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct TicketsByNumber {
    /// The drawn order, from number 1. Shared between clones.
    drawn: Arc<[TicketIndex]>,
    /// Drawn numbers that were transferred to another ticket.
    moved: HashMap<u32, TicketIndex>,
    /// How many numbers the draw assigns.
    lobby: u32,
    /// The tickets that joined after the lobby closed, in order of their numbers.
    later: Vec<TicketIndex>,
}

impl TicketsByNumber {
    /// Reserves the numbers from 1 to `lobby`, the lobby's size, for the draw.
    pub(super) fn close_lobby(&mut self, lobby: u32) {
        self.lobby = lobby;
    }

    pub(super) fn apply_draw(&mut self, drawn: &Numbering) {
        self.drawn = Arc::clone(&drawn.drawn_order);
    }

    pub(super) fn set(&mut self, number: u32, at: TicketIndex) {
        let Some(later) = number.checked_sub(self.lobby + 1) else {
            self.moved.insert(number, at);
            return;
        };
        let later = later as usize;
        if self.later.len() <= later {
            self.later.resize(later + 1, u32::MAX.into());
        }
        self.later[later] = at;
    }

    /// The index of the ticket with `number`, which must have been assigned.
    pub(super) fn ticket_index(&self, number: u32) -> TicketIndex {
        match number.checked_sub(self.lobby + 1) {
            Some(later) => self.later[later as usize],
            None => self.moved.get(&number).copied().unwrap_or_else(|| self.drawn[number as usize - 1]),
        }
    }
}

/// The result of a draw by ticket index, which is the same on every instance that folds the same log. It is
/// computed once, on another thread, so that no fold has to look up a million tickets.
#[derive(Debug, Default, PartialEq)]
pub struct Numbering {
    /// The tickets' indexes in drawn order; the first has number 1.
    pub(super) drawn_order: Arc<[TicketIndex]>,
    /// Each ticket's number, by ticket index, or 0 if it was not in the draw.
    pub(super) numbers: Arc<[u32]>,
}

impl Numbering {
    /// Numbers the tickets in `order`, from 1.
    pub(crate) fn new(order: Vec<TicketIndex>) -> Self {
        let len = order.iter().max().map_or(0, |last| last.position() + 1);
        let mut numbers = vec![0; len];
        for (number, at) in (1..).zip(&order) {
            numbers[at.position()] = number;
        }
        Self { drawn_order: order.into(), numbers: numbers.into() }
    }

    /// Each ticket's number, by ticket index, or 0 if it was not in the draw.
    pub fn numbers(&self) -> Arc<[u32]> {
        Arc::clone(&self.numbers)
    }
}
