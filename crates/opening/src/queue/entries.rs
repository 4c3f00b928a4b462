//! What becomes of the tickets of a queue.

use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::background::giving_way;
use usher_events::event::TicketState;
use usher_events::time::Timestamp;

/// What becomes of one ticket.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Entry {
    /// To enter, or to leave by; only while admitted or inside.
    pub(crate) deadline: Timestamp,
    /// 0 in the lobby.
    pub(crate) number: u32,
    pub(crate) state: TicketState,
    pub(crate) misses: u8,
}

/// What becomes of each ticket, by its place in the queue's list. There may be
/// two million, and a draw gives a number to all of them while their opening's
/// partition waits: it runs through short lists of what it needs.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Entries {
    /// 0 in the lobby.
    pub(crate) numbers: Vec<u32>,
    pub(crate) states: Vec<TicketState>,
    /// To enter, or to leave by; only while admitted or inside.
    pub(crate) deadlines: Vec<Timestamp>,
    pub(crate) misses: Vec<u8>,
}

impl Entries {
    pub(crate) fn push(&mut self, number: u32, state: TicketState) {
        self.numbers.push(number);
        self.states.push(state);
        self.deadlines.push(Timestamp::default());
        self.misses.push(0);
    }

    pub(crate) fn at(&self, place: u32) -> Entry {
        let place = place as usize;
        Entry {
            deadline: self.deadlines[place],
            number: self.numbers[place],
            state: self.states[place],
            misses: self.misses[place],
        }
    }
}

/// The place of each number's entry.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct ByNumber {
    /// Of the lobby's numbers, from 1, as they were drawn; copies share it.
    drawn: Arc<[u32]>,
    /// Of drawn numbers that went to another ticket since.
    moved: HashMap<u32, u32>,
    /// How many numbers are the lobby's.
    lobby: u32,
    /// Of the numbers after the lobby's.
    later: Vec<u32>,
}

impl ByNumber {
    /// So many numbers are the lobby's from now on.
    pub(crate) fn close_lobby(&mut self, lobby: u32) {
        self.lobby = lobby;
    }

    pub(crate) fn draw(&mut self, drawn: &Numbering) {
        self.drawn = Arc::clone(&drawn.places);
    }

    pub(crate) fn set(&mut self, number: u32, place: u32) {
        let Some(later) = number.checked_sub(self.lobby + 1) else {
            self.moved.insert(number, place);
            return;
        };
        let later = later as usize;
        if self.later.len() <= later {
            self.later.resize(later + 1, u32::MAX);
        }
        self.later[later] = place;
    }

    /// The place of a number that was given.
    pub(crate) fn at(&self, number: u32) -> u32 {
        match number.checked_sub(self.lobby + 1) {
            Some(later) => self.later[later as usize],
            None => self.moved.get(&number).copied().unwrap_or_else(|| self.drawn[number as usize - 1]),
        }
    }
}

/// The drawn numbers by the entries' places in the queue's list, which are
/// the same wherever the same log is folded: made once, in another thread, so
/// that no fold looks a million tickets up.
#[derive(Debug, Default, PartialEq)]
pub struct Numbering {
    /// The place of each number's entry, from number 1.
    pub(crate) places: Arc<[u32]>,
    /// Each place's number; 0: none.
    pub(crate) numbers: Arc<[u32]>,
}

impl Numbering {
    /// Numbers, from 1, the entries at `places`.
    pub(crate) fn new(places: Vec<u32>) -> Self {
        let len = places.iter().max().map_or(0, |last| *last as usize + 1);
        let mut numbers = vec![0; len];
        for (number, at) in giving_way((1..).zip(&places)) {
            numbers[*at as usize] = number;
        }
        Self { places: places.into(), numbers: numbers.into() }
    }

    /// Each place's number; 0: none.
    pub fn numbers(&self) -> Arc<[u32]> {
        Arc::clone(&self.numbers)
    }
}
