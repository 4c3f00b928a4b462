//! Serialises tickets in snapshots as blocks of fixed-size records, which load many times faster than a
//! million strings. Only one block at a time is encoded in memory.

use serde::de::Error;
use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use usher_events::ids::Ticket;
use usher_events::state_codes::TICKET_STATES_BY_CODE;
use usher_events::time::Timestamp;

use super::queue::TicketEntry;
use crate::memory_store::cow_map::CowMap;
use crate::store::Deadline;

const TICKET_BYTES: usize = 32;
const TICKETS_PER_BLOCK: usize = 1_024;
/// Size of a packed ticket with its state, number, deadline and latest history link.
const TICKET_ENTRY_BYTES: usize = TICKET_BYTES + 1 + 4 + 8 + 8 + 4;
/// The bit of the state's byte that stores [`TicketEntry::is_for_venue`].
const VENUE_FLAG: u8 = 0x80;

struct ByteBlock<'a>(&'a [u8]);

impl Serialize for ByteBlock<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(self.0)
    }
}

/// Serialises each of `chunks` as one byte string, to which `pack` appends each item's encoding.
pub(super) fn write_blocks<'a, T: 'a, S: Serializer>(
    chunks: impl ExactSizeIterator<Item = &'a [T]>,
    pack: impl Fn(&T, &mut Vec<u8>),
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let mut blocks = serializer.serialize_seq(Some(chunks.len()))?;
    let mut bytes = Vec::new();
    for chunk in chunks {
        bytes.clear();
        chunk.iter().for_each(|item| pack(item, &mut bytes));
        blocks.serialize_element(&ByteBlock(&bytes))?;
    }
    blocks.end()
}

/// Reads the byte strings written by `write_blocks`, and splits them into records of `N` bytes.
pub(super) fn read_blocks<'de, const N: usize, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<&'de [[u8; N]]>, D::Error> {
    let records = |block: &'de [u8]| match block.as_chunks() {
        (records, []) => Ok(records),
        _ => Err(D::Error::custom("truncated record")),
    };
    Vec::<&[u8]>::deserialize(deserializer)?.into_iter().map(records).collect()
}

/// Serde adapter for a list of tickets.
pub(super) mod tickets {
    use std::sync::Arc;

    use super::*;

    pub(in super::super) fn serialize<S: Serializer>(
        tickets: &Arc<[Ticket]>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        write_blocks(tickets.chunks(TICKETS_PER_BLOCK), |ticket, bytes| bytes.extend(ticket.0), serializer)
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Arc<[Ticket]>, D::Error> {
        Ok(read_blocks(deserializer)?.into_iter().flatten().map(|ticket| Ticket(*ticket)).collect())
    }
}

/// Serde adapter for a map of tickets to their entries.
pub(super) mod entries {
    use super::*;

    pub(in super::super) fn serialize<S: Serializer>(
        entries: &CowMap<Ticket, TicketEntry>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let pack = |(ticket, TicketEntry { state, is_for_venue, number, deadline, history_head }): &(
            Ticket,
            TicketEntry,
        ),
                    bytes: &mut Vec<u8>| {
            bytes.extend(ticket.0);
            let code = TICKET_STATES_BY_CODE.iter().position(|known| known == state);
            bytes.extend(code.map(|code| code as u8 | if *is_for_venue { VENUE_FLAG } else { 0 }));
            bytes.extend(number.to_le_bytes());
            bytes.extend(deadline.at.0.to_le_bytes());
            bytes.extend(deadline.given.to_le_bytes());
            bytes.extend(history_head.to_le_bytes());
        };
        write_blocks(entries.chunks(), pack, serializer)
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<CowMap<Ticket, TicketEntry>, D::Error> {
        let blocks = read_blocks::<TICKET_ENTRY_BYTES, D>(deserializer)?;
        let mut entries = CowMap::with_capacity(blocks.iter().map(|block| block.len()).sum());
        for record in blocks.into_iter().flatten() {
            let (ticket, entry) = decode_entry(record).ok_or_else(|| D::Error::custom("invalid ticket"))?;
            entries.insert(ticket, entry);
        }
        Ok(entries)
    }

    fn decode_entry(record: &[u8]) -> Option<(Ticket, TicketEntry)> {
        let (ticket, rest) = record.split_first_chunk()?;
        let (state, rest) = rest.split_first()?;
        let (number, rest) = rest.split_first_chunk()?;
        let (at, rest) = rest.split_first_chunk()?;
        let (given, history_head) = rest.split_first_chunk()?;
        let at = Timestamp(i64::from_le_bytes(*at));
        let deadline = Deadline { at, given: u64::from_le_bytes(*given) };
        let is_for_venue = state & VENUE_FLAG != 0;
        let state = *TICKET_STATES_BY_CODE.get(usize::from(state & !VENUE_FLAG))?;
        let number = u32::from_le_bytes(*number);
        let history_head = u32::from_le_bytes(history_head.try_into().ok()?);
        Some((Ticket(*ticket), TicketEntry { state, is_for_venue, number, deadline, history_head }))
    }
}
