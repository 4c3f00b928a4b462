//! Whose turn it was, how many were let in, and until when they had time.

use std::collections::BTreeSet;

use hashbrown::{HashMap, HashSet};
use usher_events::event::{Event, TAKEOVER_GRACE_S, TicketMoved, TicketState, VisitorsAdmitted};
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_events::{sale_events, setup_events, writer_events};

use super::lobby::Lobby;
use super::{Broken, Fact, Time, Totals};

/// Where one ticket stands; 0 is no number.
#[derive(Debug, Clone, Copy)]
struct TicketEntry {
    state: TicketState,
    number: u32,
}

/// One opening's line, as the events tell it.
#[derive(Debug, Default)]
pub(super) struct Line {
    places: HashMap<Ticket, TicketEntry>,
    /// The numbers of those who wait and are present.
    present: BTreeSet<u32>,
    /// Until when who is admitted may enter, and who is inside may stay.
    deadlines: HashMap<Ticket, Timestamp>,
    /// How many are admitted or inside.
    taken: u32,
    is_closed: bool,
    /// Whether the lobby has closed and the draw is still to come.
    is_drawing: bool,
    /// Waiting tickets that need no heartbeats.
    waitlist: HashSet<Ticket>,
    last_number: u32,
    lobby: Lobby,
    /// Who took whose place over before the draw.
    moved: HashMap<Ticket, Ticket>,
}

fn takes_a_slot(state: TicketState) -> bool {
    matches!(state, TicketState::Admitted | TicketState::Inside)
}

impl Line {
    pub(super) fn state(&self, ticket: &Ticket) -> Option<TicketState> {
        self.places.get(ticket).map(|place| place.state)
    }

    pub(super) fn is_closed(&self) -> bool {
        self.is_closed
    }

    /// Whether the writer runs due timers before each command. It does not while it computes the draw.
    pub(super) fn runs_timers(&self) -> bool {
        !self.is_drawing && !self.is_closed
    }

    /// When the last of the visits under way ends.
    pub(super) fn last_visit_ends(&self) -> Option<Timestamp> {
        let inside =
            self.deadlines.iter().filter(|(ticket, _)| self.state(ticket) == Some(TicketState::Inside));
        inside.map(|(_, until)| *until).max()
    }

    /// Notes what a ticket is from now on.
    fn becomes(&mut self, ticket: Ticket, state: TicketState, totals: &mut Totals) {
        let place = self.places.entry(ticket).or_insert(TicketEntry { state: TicketState::Lobby, number: 0 });
        let (before, number) = (place.state, place.number);
        let waits = matches!(state, TicketState::Lobby | TicketState::Waiting);
        let state = match number {
            _ if !waits => state,
            0 => TicketState::Lobby,
            _ => TicketState::Waiting,
        };
        place.state = state;
        self.taken = self.taken + u32::from(takes_a_slot(state)) - u32::from(takes_a_slot(before));
        if takes_a_slot(before) && !takes_a_slot(state) {
            self.deadlines.remove(&ticket);
        }
        if state == TicketState::Waiting {
            self.present.insert(number);
        } else if before == TicketState::Waiting {
            self.present.remove(&number);
            if !self.waitlist.is_empty() {
                self.waitlist.remove(&ticket);
            }
        }
        totals.ended += u64::from(state.is_final() && !before.is_final());
    }

    fn all_become(&mut self, tickets: &[Ticket], state: TicketState, totals: &mut Totals) {
        for ticket in tickets {
            self.becomes(*ticket, state, totals);
        }
    }

    /// Gives a ticket its number; who is in the lobby waits from now on.
    fn number(&mut self, ticket: Ticket, number: u32, totals: &mut Totals) {
        let Some(place) = self.places.get_mut(&ticket) else { return };
        place.number = number;
        let state = place.state;
        self.becomes(ticket, state, totals);
    }

    /// A visit, or a hold of it, lasts until `until`.
    fn stays_until(&mut self, ticket: Ticket, until: Timestamp) {
        if ticket != Ticket::HOUSE {
            self.deadlines.insert(ticket, until);
        }
    }

    /// Time was up for these.
    fn ran_out(&self, time: Time, tickets: &[Ticket], at: Timestamp, broken: &mut Vec<Broken>) {
        for ticket in tickets {
            if let Some(until) = self.deadlines.get(ticket).copied().filter(|until| *until > at) {
                broken.push(Broken::TooEarly { ticket: *ticket, time, until });
            }
        }
    }

    /// Forgets who was there, once nobody comes and goes any more.
    fn rest(&mut self) {
        if self.is_closed && self.taken == 0 {
            (self.places, self.present) = (HashMap::new(), BTreeSet::new());
            (self.deadlines, self.moved) = (HashMap::new(), HashMap::new());
            self.waitlist = HashSet::new();
        }
    }

    /// After a takeover nobody's time ends at once.
    pub(super) fn taken_over(&mut self, at: Timestamp) {
        let floor = at.plus_s(TAKEOVER_GRACE_S);
        self.deadlines.values_mut().for_each(|until| *until = (*until).max(floor));
    }

    pub(super) fn see(
        &mut self,
        fact: Fact<'_>,
        policy: &Policy,
        totals: &mut Totals,
        broken: &mut Vec<Broken>,
    ) {
        match fact.event {
            Event::OpeningScheduled(event) => self.lobby.scheduled(event),
            Event::VisitorJoined(event) => {
                totals.joined += 1;
                let (ticket, number, mut state) =
                    (event.ticket, event.number.unwrap_or(0), TicketState::Lobby);
                if number > 0 {
                    totals.numbered += 1;
                    let expected = self.last_number + 1;
                    if number != expected {
                        broken.push(Broken::Numbering { ticket, number, expected });
                    }
                    self.last_number = self.last_number.max(number);
                    state = TicketState::Waiting;
                    self.present.insert(number);
                }
                self.places.insert(ticket, TicketEntry { state, number });
            }
            Event::TicketMoved(event) => self.moved(event, totals, broken),
            Event::LobbyClosed(event) => {
                let lobby = self.places.iter().filter(|(_, place)| place.number == 0);
                let staying = lobby.filter(|(_, place)| !place.state.is_final());
                let cohort = staying.map(|(ticket, _)| *ticket).collect();
                self.last_number = self.lobby.closed(event, cohort, broken);
                self.is_drawing = true;
            }
            Event::DrawHeld(event) => {
                let order = self.lobby.drawn(event, broken);
                totals.drawn += order.len() as u64;
                self.drawn(order, totals);
                self.is_drawing = false;
            }
            Event::VisitorsAdmitted(event) => self.admitted(event, policy, totals, broken),
            Event::AdmissionsExpired(event) => {
                totals.missed += (event.away.len() + event.spent.len()) as u64;
                self.ran_out(Time::Entry, &event.away, event.at, broken);
                self.ran_out(Time::Entry, &event.spent, event.at, broken);
                self.all_become(&event.away, TicketState::Away, totals);
                self.all_become(&event.spent, TicketState::Spent, totals);
            }
            Event::VisitorsWentAway(event) => {
                totals.went_away += event.tickets.len() as u64;
                let waitlisted = event.tickets.iter().filter(|ticket| self.waitlist.contains(*ticket));
                broken.extend(waitlisted.map(|ticket| Broken::WaitlistSkipped { ticket: *ticket }));
                self.all_become(&event.tickets, TicketState::Away, totals);
            }
            Event::VisitorsReturned(event) => {
                totals.returned += event.tickets.len() as u64;
                self.all_become(&event.tickets, TicketState::Waiting, totals);
            }
            Event::VisitorEntered(event) => {
                totals.entered += 1;
                let (ticket, state) = (event.ticket, self.state(&event.ticket));
                if state != Some(TicketState::Admitted) {
                    broken.push(Broken::EnteredUnasked { ticket, state });
                }
                self.becomes(ticket, TicketState::Inside, totals);
                self.stays_until(ticket, event.leave_by);
            }
            Event::SeatsHeld(event) => {
                self.chose(event.ticket, broken);
                self.stays_until(event.ticket, event.leave_by);
            }
            Event::HoldSwapped(event) => self.chose(event.ticket, broken),
            Event::HoldExtended(event) => self.stays_until(event.ticket, event.leave_by),
            Event::VisitorLeft(event) => self.becomes(event.ticket, event.state, totals),
            Event::VisitsEnded(event) => {
                for visit in &event.visits {
                    if fact.is_by_timer() {
                        self.ran_out(Time::Visit, &[visit.ticket], event.at, broken);
                    }
                    self.becomes(visit.ticket, visit.state, totals);
                }
            }
            Event::BookingConfirmed(event) if event.visit_ended => {
                self.becomes(event.ticket, TicketState::Done, totals);
            }
            Event::OpeningClosed(_) => self.is_closed = true,
            Event::TicketsRemoved(event) => {
                for visit in &event.visits {
                    // Otherwise a removal could make somebody present, or let them in.
                    if !matches!(visit.state, TicketState::Spent | TicketState::Done) {
                        broken.push(Broken::RemovedAs { ticket: visit.ticket, state: visit.state });
                    }
                    self.becomes(visit.ticket, visit.state, totals);
                }
            }
            Event::VisitorWaitlisted(event) => {
                let (ticket, state) = (event.ticket, self.state(&event.ticket));
                if state == Some(TicketState::Waiting) && policy.waitlist_enter_within_s.is_some() {
                    self.waitlist.insert(ticket);
                } else {
                    broken.push(Broken::NoWaitlist { ticket, state });
                }
            }
            Event::SourceRuled(_) | setup_events!() | sale_events!() | writer_events!() => return,
        }
        self.rest();
    }

    /// Visitors choose seats while inside and until the close. The box office may at any time.
    fn chose(&self, ticket: Ticket, broken: &mut Vec<Broken>) {
        let state = self.state(&ticket);
        match state {
            _ if ticket == Ticket::HOUSE => {}
            Some(TicketState::Inside) if self.is_closed => broken.push(Broken::HeldAfterClose { ticket }),
            Some(TicketState::Inside) => {}
            _ => broken.push(Broken::HeldOutside { ticket, state }),
        }
    }

    fn moved(&mut self, event: &TicketMoved, totals: &mut Totals, broken: &mut Vec<Broken>) {
        let until = self.deadlines.get(&event.from).copied();
        let number = self.places.get(&event.from).map_or(0, |place| place.number);
        self.becomes(event.from, TicketState::Left, totals);
        self.moved.insert(event.from, event.to);
        self.becomes(event.to, event.state, totals);
        if let Some(until) = until {
            self.stays_until(event.to, until);
        }
        if let Some(told) = event.number {
            if told != number {
                broken.push(Broken::WrongNumber { ticket: event.to, told, number });
            }
            self.number(event.to, told, totals);
        }
    }

    /// The lobby is numbered in the order in which it was drawn.
    fn drawn(&mut self, order: Vec<Ticket>, totals: &mut Totals) {
        for (number, ticket) in (1..).zip(order) {
            self.number(ticket, number, totals);
            let mut owner = ticket;
            // At most all moves: a log that moves in circles must not hang us.
            for _ in 0..self.moved.len() {
                let Some(next) = self.moved.get(&owner) else { break };
                owner = *next;
            }
            if owner != ticket {
                self.number(owner, number, totals);
            }
        }
    }

    fn admitted(
        &mut self,
        event: &VisitorsAdmitted,
        policy: &Policy,
        totals: &mut Totals,
        broken: &mut Vec<Broken>,
    ) {
        for admitted in &event.admitted {
            totals.admitted += 1;
            let (ticket, told) = (admitted.ticket, admitted.number);
            let number = self.places.get(&ticket).map_or(0, |place| place.number);
            match self.state(&ticket) {
                Some(TicketState::Waiting) if number != told => {
                    broken.push(Broken::WrongNumber { ticket, told, number });
                }
                Some(TicketState::Waiting) => {}
                state => broken.push(Broken::NotInLine { ticket, state }),
            }
            if let Some(first) = self.present.first().copied().filter(|first| *first < number) {
                broken.push(Broken::Inversion { admitted: number, first });
            }
            if self.waitlist.contains(&ticket) {
                let until = event.at.plus_s(policy.waitlist_enter_within_s.unwrap_or(0));
                // Without the flag the shop would not notify them.
                if event.enter_by < until || !event.waitlist {
                    broken.push(Broken::WaitlistAdmission { ticket, until });
                }
            }
            self.becomes(ticket, TicketState::Admitted, totals);
            self.deadlines.insert(ticket, event.enter_by);
        }
        if self.taken > policy.capacity {
            broken.push(Broken::OverCapacity { taken: self.taken, capacity: policy.capacity });
        }
        totals.most_in_window = totals.most_in_window.max(self.taken);
    }
}
