//! Tickets as they are written: a crowd's in one piece, each in as many bytes,
//! which is read back many times faster than a million texts.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serializer};
use usher_events::background::giving_way;
use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use super::queue::Entry;
use crate::memory_store::cow_map::CowMap;
use crate::store::Deadline;

const TICKET: usize = 32;
/// A ticket, its state, its number, its deadline, and where its trail ends.
const ENTRY: usize = TICKET + 1 + 4 + 8 + 8 + 4;

/// Each state's byte is its place here.
const STATES: [TicketState; 8] = [
    TicketState::Lobby,
    TicketState::Waiting,
    TicketState::Away,
    TicketState::Admitted,
    TicketState::Inside,
    TicketState::Done,
    TicketState::Left,
    TicketState::Spent,
];

/// What is written in pieces of `N` bytes.
fn pieces<'de, const N: usize, D: Deserializer<'de>>(deserializer: D) -> Result<&'de [[u8; N]], D::Error> {
    match <&[u8]>::deserialize(deserializer)?.as_chunks() {
        (pieces, []) => Ok(pieces),
        _ => Err(D::Error::custom("truncated ticket")),
    }
}

/// A list of tickets.
pub(super) mod tickets {
    use std::sync::Arc;

    use super::*;

    pub(in super::super) fn serialize<S: Serializer>(
        tickets: &Arc<[Ticket]>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let mut bytes = Vec::with_capacity(tickets.len() * TICKET);
        giving_way(tickets.iter()).for_each(|ticket| bytes.extend(ticket.0));
        serializer.serialize_bytes(&bytes)
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Arc<[Ticket]>, D::Error> {
        Ok(pieces(deserializer)?.iter().map(|ticket| Ticket(*ticket)).collect())
    }
}

/// Tickets with what is known of each.
pub(super) mod entries {
    use super::*;

    pub(in super::super) fn serialize<S: Serializer>(
        entries: &CowMap<Ticket, Entry>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let mut bytes = Vec::with_capacity(entries.len() * ENTRY);
        for (ticket, Entry { state, number, deadline, told }) in giving_way(entries.iter()) {
            bytes.extend(ticket.0);
            bytes.extend(STATES.iter().position(|known| known == state).map(|at| at as u8));
            bytes.extend(number.to_le_bytes());
            bytes.extend(deadline.at.0.to_le_bytes());
            bytes.extend(deadline.given.to_le_bytes());
            bytes.extend(told.to_le_bytes());
        }
        serializer.serialize_bytes(&bytes)
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<CowMap<Ticket, Entry>, D::Error> {
        let pieces = pieces::<ENTRY, D>(deserializer)?;
        let mut entries = CowMap::with_capacity(pieces.len());
        for piece in giving_way(pieces) {
            let (ticket, entry) = entry(piece).ok_or_else(|| D::Error::custom("invalid ticket"))?;
            entries.insert(ticket, entry);
        }
        Ok(entries)
    }

    fn entry(piece: &[u8]) -> Option<(Ticket, Entry)> {
        let (ticket, rest) = piece.split_first_chunk()?;
        let (state, rest) = rest.split_first()?;
        let (number, rest) = rest.split_first_chunk()?;
        let (at, rest) = rest.split_first_chunk()?;
        let (given, told) = rest.split_first_chunk()?;
        let at = Timestamp(i64::from_le_bytes(*at));
        let deadline = Deadline { at, given: u64::from_le_bytes(*given) };
        let state = *STATES.get(usize::from(*state))?;
        let (number, told) = (u32::from_le_bytes(*number), u32::from_le_bytes(told.try_into().ok()?));
        Some((Ticket(*ticket), Entry { state, number, deadline, told }))
    }
}
