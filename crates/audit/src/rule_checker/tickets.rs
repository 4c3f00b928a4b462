//! The queue tickets of one opening: their states, numbers and deadlines.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::BuildHasher;

use hashbrown::{DefaultHashBuilder, HashMap};
use usher_events::event::{CallOutcome, TicketState};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use super::check::{EventCheck, saturating_u32, ticket_prefix};
use super::list::{Keyed, KeyedList};
use super::sale::SaleState;

/// The index of the pseudo-ticket that owns the box office's holds. It never queues.
pub(super) const BOX_OFFICE_INDEX: u32 = 0;

/// The state of one queue ticket. It is packed into 32 bytes because there can be millions.
#[derive(Debug)]
pub(super) struct TicketEntry {
    /// The lookup key: the ticket's first eight bytes, followed by a keyed hash of the whole ticket.
    key: [u8; 16],
    /// The queue number, or 0 if none is assigned yet.
    pub(super) number: u32,
    /// The index of the same person's first ticket, whose entry stores the values that apply per person, such
    /// as booked seats.
    pub(super) first_ticket_index: u32,
    pub(super) booked_seat_count: u16,
    /// Whether, since this person's last booking, the venue has cancelled a showing in which they had seats.
    pub(super) had_showing_cancelled: bool,
    pub(super) state: TicketState,
    pub(super) missed_admission_count: u8,
    /// Whether the ticket is on the waitlist. It stays set while the ticket is admitted or inside, because a requeued
    /// visitor returns to the waitlist.
    pub(super) is_waitlisted: bool,
    pub(super) is_removed: bool,
    /// Whether this is a sales channel's ticket, which never queues.
    pub(super) is_channel: bool,
}

impl Keyed for TicketEntry {
    fn key(&self) -> &[u8; 16] {
        &self.key
    }
}

impl TicketEntry {
    pub(super) fn ticket_prefix(&self) -> u64 {
        self.key.first_chunk().copied().map_or(0, u64::from_be_bytes)
    }

    /// Returns the ticket's state while its visitor is queueing and present: lobby or waiting.
    pub(super) fn state_when_present(&self) -> TicketState {
        if self.number == 0 { TicketState::Lobby } else { TicketState::Waiting }
    }
}

/// The place in the seat window of a visitor who is admitted or inside.
#[derive(Debug)]
pub(super) struct SeatWindowPlace {
    pub(super) ticket: Ticket,
    /// The deadline for entering if admitted, or for leaving if inside.
    pub(super) deadline: Timestamp,
    /// When the visit would end if no hold extended it.
    pub(super) ends_at: Timestamp,
    pub(super) seat_choice_count: u32,
    pub(super) extension_count: u32,
}

#[derive(Debug)]
pub(super) struct Tickets {
    pub(super) list: KeyedList<TicketEntry>,
    hasher: DefaultHashBuilder,
    /// Number of tickets that are not in a final state.
    pub(super) live_count: u32,
    pub(super) last_number: u32,
    /// The ticket indexes of waiting visitors who are present, by queue number.
    pub(super) present_by_number: BTreeMap<u32, u32>,
    pub(super) window_places: HashMap<u32, SeatWindowPlace>,
    /// The entry deadlines of admitted visitors, with their ticket indexes.
    pub(super) entry_deadlines: BTreeSet<(Timestamp, u32)>,
    pub(super) visit_deadlines: BTreeSet<(Timestamp, u32)>,
}

impl Default for Tickets {
    fn default() -> Self {
        let mut tickets = Self {
            list: KeyedList::default(),
            hasher: DefaultHashBuilder::default(),
            live_count: 0,
            last_number: 0,
            present_by_number: BTreeMap::new(),
            window_places: HashMap::new(),
            entry_deadlines: BTreeSet::new(),
            visit_deadlines: BTreeSet::new(),
        };
        tickets.add(&Ticket::HOUSE);
        (tickets.list[BOX_OFFICE_INDEX].state, tickets.live_count) = (TicketState::Done, 0);
        tickets
    }
}

impl Tickets {
    fn key(&self, ticket: &Ticket) -> [u8; 16] {
        (u128::from(ticket_prefix(ticket)) << 64 | u128::from(self.hasher.hash_one(ticket))).to_be_bytes()
    }

    /// Returns the index of any ticket that can own a hold: a visitor's, a channel's or the box office's.
    pub(super) fn find_owner(&self, ticket: &Ticket) -> Option<u32> {
        self.list.find(&self.key(ticket))
    }

    /// Returns the index of a visitor's ticket.
    pub(super) fn find(&self, ticket: &Ticket) -> Option<u32> {
        self.find_owner(ticket).filter(|index| self.is_visitor(*index))
    }

    pub(super) fn is_visitor(&self, index: u32) -> bool {
        index != BOX_OFFICE_INDEX && !self.list[index].is_channel
    }

    /// Returns the index of a channel's ticket, which is added on first use.
    pub(super) fn channel_index(&mut self, ticket: &Ticket) -> u32 {
        self.find_owner(ticket).unwrap_or_else(|| {
            let index = self.add(ticket);
            (self.list[index].state, self.list[index].is_channel) = (TicketState::Done, true);
            self.live_count -= 1;
            index
        })
    }

    pub(super) fn state(&self, ticket: &Ticket) -> Option<TicketState> {
        self.find(ticket).map(|index| self.list[index].state)
    }

    /// Checks that `ticket` is the ticket with index `owner`.
    pub(super) fn require_owner(&self, check: &mut EventCheck<'_>, owner: u32, ticket: &Ticket) {
        check.require(self.list[owner].key == self.key(ticket), "the ticket of the owner");
    }

    /// Adds a new ticket to the lobby.
    pub(super) fn add(&mut self, ticket: &Ticket) -> u32 {
        self.live_count += 1;
        self.list.push(TicketEntry {
            key: self.key(ticket),
            number: 0,
            first_ticket_index: saturating_u32(self.list.items.len()),
            booked_seat_count: 0,
            had_showing_cancelled: false,
            state: TicketState::Lobby,
            missed_admission_count: 0,
            is_waitlisted: false,
            is_removed: false,
            is_channel: false,
        })
    }

    pub(super) fn person(&self, index: u32) -> &TicketEntry {
        &self.list[self.list[index].first_ticket_index]
    }

    pub(super) fn person_mut(&mut self, index: u32) -> &mut TicketEntry {
        let person = self.list[index].first_ticket_index;
        &mut self.list[person]
    }

    /// Returns how many seats the ticket's person has booked, across all of their tickets. A channel's earlier sales
    /// do not count.
    pub(super) fn booked_seats(&self, index: u32) -> u32 {
        if self.list[index].is_channel { 0 } else { self.person(index).booked_seat_count.into() }
    }

    /// Assigns a ticket its queue number, which moves a ticket in the lobby to waiting.
    pub(super) fn assign_number(&mut self, index: u32, number: u32) {
        let entry = &mut self.list[index];
        if entry.number == 0 && number > 0 {
            entry.number = number;
            if entry.state == TicketState::Lobby {
                entry.state = TicketState::Waiting;
                self.present_by_number.insert(number, index);
            }
        }
    }

    /// Returns the ticket's place in the seat window if its visitor is inside.
    pub(super) fn visit(&self, index: u32) -> Option<&SeatWindowPlace> {
        self.window_places.get(&index).filter(|_| self.list[index].state == TicketState::Inside)
    }

    /// Returns the visit's deadline, given a hold that lasts until `expires_at`.
    pub(super) fn leave_by(&self, index: u32, expires_at: Timestamp) -> Timestamp {
        self.window_places.get(&index).map_or(expires_at, |slot| slot.deadline.max(expires_at))
    }

    pub(super) fn set_deadline(&mut self, index: u32, deadline: Timestamp) {
        let Some(slot) = self.window_places.get_mut(&index) else { return };
        let is_inside = self.list[index].state == TicketState::Inside;
        let order = if is_inside { &mut self.visit_deadlines } else { &mut self.entry_deadlines };
        order.remove(&(slot.deadline, index));
        order.insert((deadline, index));
        slot.deadline = deadline;
    }

    pub(super) fn count_choice(&mut self, index: u32) {
        if let Some(slot) = self.window_places.get_mut(&index) {
            slot.seat_choice_count += 1;
        }
    }

    pub(super) fn raise_deadlines(&mut self, floor: Timestamp) {
        self.window_places.values_mut().for_each(|slot| slot.ends_at = slot.ends_at.max(floor));
        let early = self.window_places.iter().filter(|(_, slot)| slot.deadline < floor);
        for index in early.map(|(index, _)| *index).collect::<Vec<_>>() {
            self.set_deadline(index, floor);
        }
    }

    pub(super) fn shrink(&mut self) {
        self.present_by_number = BTreeMap::new();
        self.window_places.shrink_to_fit();
        self.list.shrink();
    }
}

impl SaleState {
    /// Returns how many visitors count against the capacity. A called visitor does once they have entered.
    pub(super) fn window_occupancy(&self) -> usize {
        (self.tickets.window_places.len() + self.waits.entered_count)
            .saturating_sub(self.waits.open_call_count())
    }

    /// Moves a ticket to `state`. If that is admitted or inside, the caller must then call
    /// [`Self::assign_window_place`]. This ends a wait for a venue, so take out one that is to continue.
    pub(super) fn set_state(&mut self, check: &mut EventCheck<'_>, index: u32, state: TicketState) {
        self.end_wait(index, CallOutcome::Left);

        let tickets = &mut self.tickets;
        let entry = &mut tickets.list[index];
        let before = std::mem::replace(&mut entry.state, state);
        let has_turn = matches!(state, TicketState::Admitted | TicketState::Inside);
        entry.is_waitlisted &= has_turn;
        self.offers.on_state_changed(index, state);
        self.sources.set_away_since(index, (state == TicketState::Away).then_some(check.at));
        if before == TicketState::Waiting {
            tickets.present_by_number.remove(&entry.number);
        } else if let Some(slot) = tickets.window_places.remove(&index) {
            tickets.entry_deadlines.remove(&(slot.deadline, index));
            tickets.visit_deadlines.remove(&(slot.deadline, index));
        }
        if state == TicketState::Waiting {
            tickets.present_by_number.insert(entry.number, index);
        }
        if state.is_final() && !before.is_final() {
            tickets.live_count = tickets.live_count.saturating_sub(1);
            check.totals.ended += 1;
            self.sources.remove_ticket(index);
        }
    }

    pub(super) fn assign_window_place(&mut self, index: u32, ticket: Ticket, deadline: Timestamp) {
        self.tickets.window_places.insert(
            index,
            SeatWindowPlace { ticket, deadline, ends_at: deadline, seat_choice_count: 0, extension_count: 0 },
        );
        self.tickets.set_deadline(index, deadline);
    }
}
