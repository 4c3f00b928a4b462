//! The encoding of queue views in Redis.

use std::collections::{BTreeMap, HashSet};

use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::super::{BUCKET_MS, BUCKETS, HallChangeScope, QueueChange, StatusPatch, TicketChange};
use crate::store::{Deadline, PositionedEvent};

/// The most ticket changes to collect for one script call, so that it never blocks Redis for long.
const MAX_TICKETS_PER_GROUP: usize = 1_024;

/// How long join and admission rate buckets are retained, in milliseconds.
pub(super) const RATE_RETENTION_MS: i64 = BUCKET_MS * BUCKETS as i64;

/// Encodes a ticket state as one letter.
pub(super) fn encode_state(state: TicketState) -> u8 {
    match state {
        TicketState::Lobby => b'L',
        TicketState::Waiting => b'W',
        TicketState::Away => b'A',
        TicketState::Admitted => b'N',
        TicketState::Inside => b'I',
        TicketState::Done => b'D',
        TicketState::Left => b'G',
        TicketState::Spent => b'S',
    }
}

/// Decodes a ticket state from its letter.
pub(super) fn decode_state(letter: u8) -> Option<TicketState> {
    Some(match letter {
        b'L' => TicketState::Lobby,
        b'W' => TicketState::Waiting,
        b'A' => TicketState::Away,
        b'N' => TicketState::Admitted,
        b'I' => TicketState::Inside,
        b'D' => TicketState::Done,
        b'G' => TicketState::Left,
        b'S' => TicketState::Spent,
        _ => return None,
    })
}

/// Decodes the deadline stored in a ticket's entry.
pub(super) fn decode_deadline(bytes: &[u8]) -> Option<Deadline> {
    let (at, given) = bytes.split_first_chunk::<8>()?;
    let at = Timestamp(i64::from_be_bytes(*at));
    Some(Deadline { at, given: u64::from_be_bytes(given.try_into().ok()?) })
}

/// The name and JSON value of a field in an opening's status hash.
pub(super) type StatusField = (&'static str, String);

/// Encodes a status field's value as JSON.
pub(super) fn status_field(
    name: &'static str,
    value: &impl Serialize,
) -> Result<StatusField, serde_json::Error> {
    Ok((name, serde_json::to_string(value)?))
}

/// The changes of one opening's consecutive events, which one Redis script call applies. Closing the lobby
/// and the draw are written separately.
#[derive(Debug)]
pub(super) struct ChangeGroup<'a> {
    /// The group's events, in order; never empty.
    pub(super) events: Vec<&'a PositionedEvent>,
    /// Whether the group includes the event that schedules the opening.
    pub(super) creates_opening: bool,
    /// The ticket changes, packed for the script.
    pub(super) packed_ticket_changes: Vec<u8>,
    /// The status changes, as script arguments.
    pub(super) status_arguments: Vec<String>,
    /// The number of joins per 10-second interval, keyed by its start.
    pub(super) joins_by_bucket: BTreeMap<i64, u32>,
    ticket_change_count: usize,
    /// The joining tickets, or `None` once the group has any other kind of ticket change.
    joining_tickets: Option<HashSet<Ticket>>,
}

/// Joining tickets, packed for the join script.
#[derive(Debug, Default)]
pub(super) struct PackedJoins {
    /// The concatenated tickets, 32 bytes each.
    pub(super) tickets: Vec<u8>,
    /// One entry (state, flags, number) for each ticket that joins with a number.
    pub(super) entries: Vec<u8>,
}

/// Size of a packed join: kind, ticket, state and number.
const PACKED_JOIN_BYTES: usize = 38;

impl<'a> ChangeGroup<'a> {
    /// Creates a group whose first event is `located`.
    pub(super) fn starting_with(located: &'a PositionedEvent) -> Self {
        Self {
            events: vec![located],
            creates_opening: false,
            packed_ticket_changes: Vec::new(),
            status_arguments: Vec::new(),
            joins_by_bucket: BTreeMap::new(),
            ticket_change_count: 0,
            joining_tickets: Some(HashSet::new()),
        }
    }

    /// Returns the log position after the group's last event.
    pub(super) fn end_position(&self) -> Offset {
        self.events.last().map_or(0, |located| located.checkpoint_after().position)
    }

    /// Whether the group is too large to take another event.
    pub(super) fn is_full(&self) -> bool {
        self.ticket_change_count >= MAX_TICKETS_PER_GROUP
    }

    /// Adds the change made by the group's latest event.
    pub(super) fn add_change(&mut self, step: QueueChange) -> Result<(), serde_json::Error> {
        let QueueChange::Small { tickets, status, halls } = step else { return Ok(()) };
        if let Some(patch) = status {
            self.add_status_patch(&patch)?;
            self.add_archive_fields(&patch)?;
        }
        tickets.iter().for_each(|ticket| self.pack_ticket(ticket));
        let to = self.end_position().to_string();
        for scope in halls {
            // The empty string stands for the list of showings, since no showing has that id.
            let name = if let HallChangeScope::Seats(showing) = &scope { showing.as_str() } else { "" };
            self.status_arguments.extend(["H".to_owned(), name.to_owned(), to.clone()]);
        }
        Ok(())
    }

    /// Returns the packed joins if the group contains only joins of distinct tickets, either all with a
    /// number or all without.
    pub(super) fn packed_joins(&self) -> Option<PackedJoins> {
        let joining = self.joining_tickets.as_ref().filter(|_| self.status_arguments.is_empty())?;
        let (packed, _) = self.packed_ticket_changes.as_chunks::<PACKED_JOIN_BYTES>();
        let mut joins = PackedJoins::default();
        for [_, ticket @ .., state, a, b, c, d] in packed {
            joins.tickets.extend(ticket);
            if [*a, *b, *c, *d] != [0; 4] {
                joins.entries.extend([*state, b'0', *a, *b, *c, *d]);
            }
        }
        let numbered = joins.entries.len() / 6;
        let alike = numbered == 0 || numbered == packed.len();
        (!packed.is_empty() && joining.len() == packed.len() && alike).then_some(joins)
    }

    fn pack_ticket(&mut self, step: &TicketChange) {
        self.ticket_change_count += 1;
        match &mut self.joining_tickets {
            Some(joining) if step.joins && step.moved_from.is_none() && step.deadline.is_none() => {
                joining.insert(step.ticket);
            }
            joining => *joining = None,
        }

        let kind = match step {
            TicketChange { moved_from: Some(_), .. } => b'm',
            TicketChange { deadline: Some(_), .. } => b'd',
            TicketChange { joins: true, .. } => b'n',
            _ => b'o',
        };

        let packed = &mut self.packed_ticket_changes;
        packed.push(kind);
        packed.extend(step.ticket.0);
        let state = encode_state(step.state);
        packed.push(if step.is_for_venue { state.to_ascii_lowercase() } else { state });
        packed.extend(step.number.unwrap_or(0).to_be_bytes());
        if let Some(from) = step.moved_from {
            packed.extend(from.0);
        } else if let Some(deadline) = step.deadline {
            packed.extend(deadline.at.0.to_be_bytes());
            packed.extend(deadline.given.to_be_bytes());
        }
    }

    /// Sets fields of the opening's status hash.
    pub(super) fn set_fields(&mut self, fields: impl IntoIterator<Item = StatusField>) {
        for (name, value) in fields {
            self.status_arguments.extend(["S".to_owned(), name.to_owned(), value]);
        }
    }

    /// Makes the drawn numbers, which were written in advance, visible to readers.
    pub(super) fn publish_numbers(&mut self) {
        self.status_arguments.push("D".to_owned());
    }

    fn increment_counter(&mut self, name: &'static str, count: u32) {
        self.status_arguments.extend(["C".to_owned(), name.to_owned(), count.to_string()]);
    }

    /// Records for the archiver where the opening begins in the log.
    fn add_archive_fields(&mut self, patch: &StatusPatch) -> Result<(), serde_json::Error> {
        if let (StatusPatch::Scheduled(_), Some(located)) = (patch, self.events.last()) {
            self.set_fields([status_field("start", &located.before)?]);
        }
        Ok(())
    }

    fn add_status_patch(&mut self, patch: &StatusPatch) -> Result<(), serde_json::Error> {
        match patch {
            StatusPatch::Scheduled(status) => {
                self.creates_opening = true;
                self.set_fields([
                    status_field("title", &status.title)?,
                    status_field("titles", &status.titles)?,
                    status_field("poster", &status.poster)?,
                    status_field("state", &status.state)?,
                    status_field("opens_at", &status.opens_at)?,
                    status_field("drains_at", &status.drains_at)?,
                    status_field("closes_at", &status.closes_at)?,
                    status_field("policy", &status.policy)?,
                    status_field("draw", &status.draw)?,
                ]);
                if status.is_rehearsal {
                    self.set_fields([status_field("rehearsal", &true)?]);
                }
            }
            StatusPatch::Rescheduled { title, titles, poster, opens_at, drains_at, closes_at } => self
                .set_fields([
                    status_field("title", title)?,
                    status_field("titles", titles)?,
                    status_field("poster", poster)?,
                    status_field("opens_at", opens_at)?,
                    status_field("drains_at", drains_at)?,
                    status_field("closes_at", closes_at)?,
                ]),
            StatusPatch::Policy(policy) => self.set_fields([status_field("policy", policy)?]),
            StatusPatch::Message(message) => self.set_fields([status_field("message", message)?]),
            StatusPatch::State(state) => self.set_fields([status_field("state", state)?]),
            StatusPatch::Closed(at) => {
                self.set_fields([
                    status_field("state", &OpeningState::Closed)?,
                    status_field("closed_at", at)?,
                ]);
            }
            StatusPatch::Admits(since) => {
                self.set_fields([
                    status_field("state", &OpeningState::Open)?,
                    status_field("admits_since", since)?,
                ]);
            }
            StatusPatch::Admitted { serving_number, bucket, count } => {
                let numbers = [*bucket, i64::from(*count), RATE_RETENTION_MS, i64::from(*serving_number)];
                self.status_arguments.push("A".to_owned());
                self.status_arguments.extend(numbers.map(|number| number.to_string()));
            }
            StatusPatch::Called(count) => self.increment_counter("admitted", *count),
            StatusPatch::Joined { bucket } => *self.joins_by_bucket.entry(*bucket).or_default() += 1,
            StatusPatch::Entered => self.increment_counter("entered", 1),
            StatusPatch::Missed(count) => self.increment_counter("missed", *count),
        }
        Ok(())
    }
}

/// Concatenates tickets, 32 bytes each.
pub(super) fn pack_tickets(tickets: &[Ticket]) -> Vec<u8> {
    tickets.iter().flat_map(|ticket| ticket.0).collect()
}

pub(super) fn unpack_tickets(bytes: &[u8]) -> Vec<Ticket> {
    bytes.as_chunks().0.iter().copied().map(Ticket).collect()
}

/// Concatenates numbers as 4 big-endian bytes each.
pub(super) fn pack_numbers(numbers: &[u32]) -> Vec<u8> {
    numbers.iter().flat_map(|number| number.to_be_bytes()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_ticket_state_round_trips_through_its_letter() {
        use TicketState::*;
        for expected in [Lobby, Waiting, Away, Admitted, Inside, Done, Left, Spent] {
            assert_eq!(decode_state(encode_state(expected)), Some(expected));
        }
        assert_eq!(decode_state(b'?'), None);
    }

    #[test]
    fn a_truncated_deadline_decodes_to_none() {
        assert_eq!(decode_deadline(b""), None);
        assert_eq!(decode_deadline(&[0; 15]), None);
    }
}
