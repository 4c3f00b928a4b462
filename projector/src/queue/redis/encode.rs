//! How queue views are written down in Redis.

use std::collections::{BTreeMap, HashSet};

use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::super::{BUCKET_MS, BUCKETS, QueueStep, StatusPatch, TicketStep, Touched};
use crate::store::{Deadline, Located};

/// The most tickets after which a step takes no further event, so that a
/// script never keeps the server from others for long.
const STEP_TICKETS: usize = 1_024;

/// How long a bucket of inflow or outflow is kept, in milliseconds.
pub(super) const FLOW_WINDOW_MS: i64 = BUCKET_MS * BUCKETS as i64;

/// A ticket's state as one letter.
pub(super) fn letter(state: TicketState) -> u8 {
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

/// The state of a letter.
pub(super) fn state(letter: u8) -> Option<TicketState> {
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

/// A deadline of an entry.
pub(super) fn deadline(bytes: &[u8]) -> Option<Deadline> {
    let (at, given) = bytes.split_first_chunk::<8>()?;
    let at = Timestamp(i64::from_be_bytes(*at));
    Some(Deadline { at, given: u64::from_be_bytes(given.try_into().ok()?) })
}

/// A field of the status with its value as JSON.
pub(super) type Field = (&'static str, String);

/// A field's value as JSON.
pub(super) fn field(name: &'static str, value: &impl Serialize) -> Result<Field, serde_json::Error> {
    Ok((name, serde_json::to_string(value)?))
}

/// The small changes of some events of one opening, as one step.
#[derive(Debug)]
pub(super) struct Group<'a> {
    /// Whose changes they are, in order; never empty.
    pub(super) events: Vec<&'a Located>,
    /// Whether the opening begins here.
    pub(super) begins: bool,
    /// The changes of tickets, packed for the script.
    pub(super) packed: Vec<u8>,
    /// The changes of the status, as the script's arguments.
    pub(super) arguments: Vec<String>,
    /// How many joined, by bucket.
    pub(super) inflow: BTreeMap<i64, u32>,
    tickets: usize,
    /// The tickets that join here, as long as nothing else happens.
    joining: Option<HashSet<Ticket>>,
}

/// New tickets that join, packed for the script.
#[derive(Debug, Default)]
pub(super) struct Joins {
    /// 32 bytes each.
    pub(super) tickets: Vec<u8>,
    /// Who joins with a number has an entry: state, marks, number.
    pub(super) entries: Vec<u8>,
}

/// How many bytes a joining ticket is packed in: kind, ticket, state, number.
const JOINING: usize = 38;

impl<'a> Group<'a> {
    /// The group that begins with `located`.
    pub(super) fn of(located: &'a Located) -> Self {
        Self {
            events: vec![located],
            begins: false,
            packed: Vec::new(),
            arguments: Vec::new(),
            inflow: BTreeMap::new(),
            tickets: 0,
            joining: Some(HashSet::new()),
        }
    }

    /// The position after it.
    pub(super) fn end(&self) -> Offset {
        self.events.last().map_or(0, |located| located.after().position)
    }

    /// Whether it takes no further event.
    pub(super) fn is_full(&self) -> bool {
        self.tickets >= STEP_TICKETS
    }

    /// Adds what the group's newest event changes.
    pub(super) fn add(&mut self, step: QueueStep) -> Result<(), serde_json::Error> {
        let QueueStep::Small { tickets, status, halls } = step else { return Ok(()) };
        if let Some(patch) = status {
            self.patch(&patch)?;
        }
        tickets.iter().for_each(|ticket| self.ticket(ticket));
        let to = self.end().to_string();
        for touched in halls {
            // No showing is called so.
            let name = if let Touched::Seats(showing) = &touched { showing.as_str() } else { "" };
            self.arguments.extend(["H".to_owned(), name.to_owned(), to.clone()]);
        }
        Ok(())
    }

    /// The tickets, where the group is joins and nothing else, each of another
    /// ticket, and all with a number or all without.
    pub(super) fn joins(&self) -> Option<Joins> {
        let joining = self.joining.as_ref().filter(|_| self.arguments.is_empty())?;
        let (packed, _) = self.packed.as_chunks::<JOINING>();
        let mut joins = Joins::default();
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

    fn ticket(&mut self, step: &TicketStep) {
        self.tickets += 1;
        match &mut self.joining {
            Some(joining) if step.joins && step.moved_from.is_none() && step.deadline.is_none() => {
                joining.insert(step.ticket);
            }
            joining => *joining = None,
        }
        let kind = match step {
            TicketStep { moved_from: Some(_), .. } => b'm',
            TicketStep { deadline: Some(_), .. } => b'd',
            TicketStep { joins: true, .. } => b'n',
            _ => b'o',
        };
        let packed = &mut self.packed;
        packed.push(kind);
        packed.extend(step.ticket.0);
        packed.push(letter(step.state));
        packed.extend(step.number.unwrap_or(0).to_be_bytes());
        if let Some(from) = step.moved_from {
            packed.extend(from.0);
        } else if let Some(deadline) = step.deadline {
            packed.extend(deadline.at.0.to_be_bytes());
            packed.extend(deadline.given.to_be_bytes());
        }
    }

    /// Sets fields of the status.
    pub(super) fn set(&mut self, fields: impl IntoIterator<Item = Field>) {
        for (name, value) in fields {
            self.arguments.extend(["S".to_owned(), name.to_owned(), value]);
        }
    }

    /// Shows the drawn numbers, which were written down in advance.
    pub(super) fn show_numbers(&mut self) {
        self.arguments.push("D".to_owned());
    }

    fn count(&mut self, name: &'static str, count: u32) {
        self.arguments.extend(["C".to_owned(), name.to_owned(), count.to_string()]);
    }

    fn patch(&mut self, patch: &StatusPatch) -> Result<(), serde_json::Error> {
        match patch {
            StatusPatch::Scheduled(status) => {
                self.begins = true;
                self.set([
                    field("title", &status.title)?,
                    field("titles", &status.titles)?,
                    field("poster", &status.poster)?,
                    field("state", &status.state)?,
                    field("opens_at", &status.opens_at)?,
                    field("drains_at", &status.drains_at)?,
                    field("closes_at", &status.closes_at)?,
                    field("policy", &status.policy)?,
                    field("draw", &status.draw)?,
                ]);
            }
            StatusPatch::Rescheduled { title, titles, poster, opens_at, drains_at, closes_at } => self.set([
                field("title", title)?,
                field("titles", titles)?,
                field("poster", poster)?,
                field("opens_at", opens_at)?,
                field("drains_at", drains_at)?,
                field("closes_at", closes_at)?,
            ]),
            StatusPatch::Policy(policy) => self.set([field("policy", policy)?]),
            StatusPatch::Message(message) => self.set([field("message", message)?]),
            StatusPatch::State(state) => self.set([field("state", state)?]),
            StatusPatch::Admits(since) => {
                self.set([field("state", &OpeningState::Open)?, field("admits_since", since)?]);
            }
            StatusPatch::Admitted { serving_number, bucket, count } => {
                let numbers = [*bucket, i64::from(*count), FLOW_WINDOW_MS, i64::from(*serving_number)];
                self.arguments.push("A".to_owned());
                self.arguments.extend(numbers.map(|number| number.to_string()));
            }
            StatusPatch::Joined { bucket } => *self.inflow.entry(*bucket).or_default() += 1,
            StatusPatch::Entered => self.count("entered", 1),
            StatusPatch::Missed(count) => self.count("missed", *count),
        }
        Ok(())
    }
}

/// Tickets of 32 bytes, one after the other.
pub(super) fn list(tickets: &[Ticket]) -> Vec<u8> {
    tickets.iter().flat_map(|ticket| ticket.0).collect()
}

/// Numbers of 4 bytes, one after the other.
pub(super) fn numbers(numbers: &[u32]) -> Vec<u8> {
    numbers.iter().flat_map(|number| number.to_be_bytes()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_state_has_a_letter_of_its_own() {
        use TicketState::*;
        for known in [Lobby, Waiting, Away, Admitted, Inside, Done, Left, Spent] {
            assert_eq!(state(letter(known)), Some(known));
        }
        assert_eq!(state(b'?'), None);
    }

    #[test]
    fn a_deadline_that_is_cut_short_is_none() {
        assert_eq!(deadline(b""), None);
        assert_eq!(deadline(&[0; 15]), None);
    }
}
