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
    table: HashTable<TableEntry>,
    hasher: DefaultHashBuilder,
}

/// A ticket's index with 32 bits of its hash, so that the table can grow without rehashing a million tickets.
#[derive(Debug, Clone, Copy)]
struct TableEntry {
    ticket_index: TicketIndex,
    short_hash: u32,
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
        let same =
            |slot: &TableEntry| slot.short_hash == hash && tickets.at(slot.ticket_index.into()) == ticket;
        self.table.find(widen_hash(hash), same).map(|slot| slot.ticket_index)
    }

    pub(super) fn insert(&mut self, ticket: &Ticket, at: TicketIndex) {
        let hash = self.hash(ticket);
        self.table.insert_unique(
            widen_hash(hash),
            TableEntry { ticket_index: at, short_hash: hash },
            |slot| widen_hash(slot.short_hash),
        );
    }

    fn hash(&self, ticket: &Ticket) -> u32 {
        self.hasher.hash_one(ticket) as u32
    }
}

fn widen_hash(hash: u32) -> u64 {
    u64::from(hash) << 32 | u64::from(hash)
}
