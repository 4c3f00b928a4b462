//! The list of all tickets of a queue, and places in it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use usher_events::background::giving_way;
use usher_events::ids::Ticket;

/// Tickets of one chunk. A copy of the newest ones takes microseconds.
const CHUNK: usize = 4_096;

/// Tickets in the order in which they were added, which never changes.
///
/// Copies share what they have in common, so that another thread is given a
/// million at no cost.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(from = "Vec<Ticket>", into = "Vec<Ticket>")]
pub(crate) struct Tickets {
    /// Full ones.
    chunks: Vec<Arc<[Ticket]>>,
    /// Those since, fewer than a chunk: each copy's own, so that adding one
    /// asks nobody whether it is shared.
    newest: Vec<Ticket>,
}

impl Tickets {
    pub(crate) fn len(&self) -> usize {
        self.chunks.len() * CHUNK + self.newest.len()
    }

    pub(crate) fn push(&mut self, ticket: Ticket) {
        self.newest.push(ticket);
        if self.newest.len() == CHUNK {
            self.chunks.push(self.newest.as_slice().into());
            self.newest.clear();
        }
    }

    /// The ticket at `place`, which is less than the list's length.
    pub(crate) fn at(&self, place: u32) -> &Ticket {
        let (chunk, place) = (place as usize / CHUNK, place as usize % CHUNK);
        match self.chunks.get(chunk) {
            Some(chunk) => &chunk[place],
            None => &self.newest[place],
        }
    }

    pub(crate) fn last(&self) -> Option<&Ticket> {
        self.newest.last().or_else(|| self.chunks.last()?.last())
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Ticket> {
        self.chunks.iter().flat_map(|chunk| chunk.iter()).chain(&self.newest)
    }
}

impl From<Vec<Ticket>> for Tickets {
    fn from(tickets: Vec<Ticket>) -> Self {
        let (chunks, newest) = tickets.as_chunks::<CHUNK>();
        Self { chunks: chunks.iter().map(|chunk| chunk.as_slice().into()).collect(), newest: newest.to_vec() }
    }
}

impl From<Tickets> for Vec<Ticket> {
    fn from(tickets: Tickets) -> Self {
        tickets.iter().copied().collect()
    }
}

/// A set of places in the list, a bit each.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct IndexSet {
    words: Vec<u64>,
    len: u32,
}

impl IndexSet {
    /// How many there are.
    pub(crate) fn len(&self) -> u32 {
        self.len
    }

    pub(crate) fn contains(&self, place: u32) -> bool {
        self.words.get(place as usize / 64).is_some_and(|word| word >> (place % 64) & 1 == 1)
    }

    pub(crate) fn insert(&mut self, place: u32) {
        let (word, bit) = (place as usize / 64, 1 << (place % 64));
        if self.words.len() <= word {
            self.words.resize(word + 1, 0);
        }
        self.len += u32::from(self.words[word] & bit == 0);
        self.words[word] |= bit;
    }

    pub(crate) fn remove(&mut self, place: u32) {
        let bit = 1 << (place % 64);
        if let Some(word) = self.words.get_mut(place as usize / 64).filter(|word| **word & bit != 0) {
            *word &= !bit;
            self.len -= 1;
        }
    }

    /// In ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = u32> {
        (0..).zip(&self.words).flat_map(|(at, word)| {
            let ones = std::iter::successors(Some(*word), |rest| Some(rest & rest.wrapping_sub(1)));
            ones.take_while(|rest| *rest != 0).map(move |rest| at * 64 + rest.trailing_zeros())
        })
    }
}

/// Who takes part in a draw: listed only where there is time for it.
#[derive(Debug, Clone)]
pub(crate) struct Cohort {
    pub(crate) tickets: Tickets,
    pub(crate) places: IndexSet,
}

impl Cohort {
    /// The cohort's places and tickets, in the order in which they joined.
    pub(crate) fn list(&self) -> (Vec<u32>, Vec<Ticket>) {
        let places: Vec<u32> = giving_way(self.places.iter()).collect();
        let tickets = giving_way(&places).map(|place| *self.tickets.at(*place)).collect();
        (places, tickets)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ticket(i: u32) -> Ticket {
        let mut bytes = [0; 32];
        bytes[..4].copy_from_slice(&i.to_be_bytes());
        Ticket(bytes)
    }

    #[test]
    fn the_list_keeps_its_order_over_many_chunks_also_as_a_snapshot() {
        let count = CHUNK as u32 * 2 + 7;
        let mut tickets = Tickets::default();
        for i in 0..count {
            assert_eq!(tickets.len(), i as usize);
            tickets.push(ticket(i));
            assert_eq!(tickets.last(), Some(&ticket(i)));
        }
        assert!((0..count).all(|i| *tickets.at(i) == ticket(i)));
        assert!(tickets.iter().copied().eq((0..count).map(ticket)));
        assert_eq!(Tickets::from(Vec::from(tickets.clone())), tickets);
    }

    #[test]
    fn what_is_added_later_is_not_in_a_copy() {
        let mut tickets = Tickets::default();
        tickets.push(ticket(1));
        let copy = tickets.clone();
        tickets.push(ticket(2));
        assert_eq!((copy.len(), tickets.len()), (1, 2));
    }

    #[test]
    fn a_set_of_places_is_listed_in_order_and_counts_each_once() {
        let mut places = IndexSet::default();
        for place in [700, 0, 63, 64, 64, 5, 700] {
            places.insert(place);
        }
        for place in [5, 6, 5, 10_000] {
            places.remove(place);
        }
        assert_eq!((places.iter().collect::<Vec<_>>(), places.len()), (vec![0, 63, 64, 700], 4));
    }
}
