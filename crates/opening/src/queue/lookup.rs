//! A hash table from tickets to their indexes.

use std::hash::BuildHasher;

use hashbrown::{DefaultHashBuilder, HashTable};
use usher_events::ids::Ticket;

use super::tickets::Tickets;
use crate::indexes::TicketIndex;

/// Maps tickets to their indexes. The hasher is randomly keyed per process, because clients choose their
/// tickets.
#[derive(Debug, Clone, Default)]
pub(super) struct TicketLookup {
    table: HashTable<Slot>,
    hasher: DefaultHashBuilder,
}

/// Stores half of the ticket's hash, so that the table can grow without rehashing a million tickets.
#[derive(Debug, Clone, Copy)]
struct Slot {
    at: TicketIndex,
    hash: u32,
}

impl TicketLookup {
    pub(super) fn from_tickets(tickets: &Tickets) -> Self {
        let mut lookup = Self::default();
        for (at, ticket) in tickets.iter().enumerate() {
            lookup.insert(ticket, TicketIndex::new(at));
        }
        lookup
    }

    pub(super) fn find(&self, tickets: &Tickets, ticket: &Ticket) -> Option<TicketIndex> {
        let hash = self.hash(ticket);
        let same = |slot: &Slot| slot.hash == hash && tickets.at(slot.at.into()) == ticket;
        self.table.find(widen(hash), same).map(|slot| slot.at)
    }

    pub(super) fn insert(&mut self, ticket: &Ticket, at: TicketIndex) {
        let hash = self.hash(ticket);
        self.table.insert_unique(widen(hash), Slot { at, hash }, |slot| widen(slot.hash));
    }

    fn hash(&self, ticket: &Ticket) -> u32 {
        self.hasher.hash_one(ticket) as u32
    }
}

fn widen(hash: u32) -> u64 {
    u64::from(hash) << 32 | u64::from(hash)
}
