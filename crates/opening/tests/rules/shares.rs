//! Shares: how many seats each person has booked, over all of their tickets,
//! all showings, and whatever way they came to them.

use std::collections::{HashMap, HashSet};

use usher_events::event::{BookingConfirmed, Event};
use usher_events::ids::{BookingId, Hash, HoldId, PaymentId, Ticket};

/// Who somebody is, as far as the log tells: by their claim, or by their ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Person {
    Claimed(Hash),
    Unnamed(Ticket),
}

/// What everybody has booked.
#[derive(Debug, Clone, Default)]
pub(super) struct Shares {
    claims: HashMap<Ticket, Hash>,
    /// The most seats that one person may have now.
    most: u32,
    /// How many seats each hold has, and the most that its visitor was told
    /// when they chose them: a later rule takes nothing from who is paying.
    holds: HashMap<HoldId, (usize, u32)>,
    bookings: HashMap<BookingId, (Person, usize)>,
    /// What somebody is paying for now.
    payments: HashSet<(HoldId, PaymentId)>,
}

impl Shares {
    pub(super) fn apply(&mut self, event: &Event) -> Result<(), String> {
        match event {
            Event::OpeningScheduled(event) => self.most = event.policy.max_seats,
            Event::PolicyChanged(event) => self.most = event.policy.max_seats,
            Event::VisitorJoined(event) => self.claims.extend(event.subject.map(|who| (event.ticket, who))),
            Event::TicketMoved(event) => drop(self.claims.insert(event.to, event.subject)),
            Event::SeatsHeld(event) => drop(self.holds.insert(event.hold, (event.seats.len(), self.most))),
            Event::HoldSwapped(event) => {
                rule!(!self.is_being_paid(event.hold), "seats were swapped while they were paid for");
                self.holds.insert(event.hold, (event.seats.len(), self.most));
            }
            Event::PaymentStarted(event) => {
                rule!(self.has_room(event.ticket, event.hold), "somebody pays for what must be paid back");
                rule!(self.payments.insert((event.hold, event.payment)), "a payment began twice");
            }
            Event::PaymentEnded(event) => {
                rule!(self.payments.remove(&(event.hold, event.payment)), "a payment ended that was none");
            }
            Event::BookingConfirmed(event) => self.booked(event)?,
            Event::BookingCancelled(event) => {
                if let Some((_, seats)) = self.bookings.get_mut(&event.booking) {
                    *seats = event.remaining.len();
                }
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn is_being_paid(&self, hold: HoldId) -> bool {
        self.payments.iter().any(|(paid, _)| *paid == hold)
    }

    pub(super) fn subject(&self, ticket: &Ticket) -> Option<Hash> {
        self.claims.get(ticket).copied()
    }

    fn person(&self, ticket: Ticket) -> Person {
        self.claims.get(&ticket).map_or(Person::Unnamed(ticket), |who| Person::Claimed(*who))
    }

    /// How many seats the person with `ticket` has booked.
    pub(super) fn booked_by(&self, ticket: Ticket) -> usize {
        let person = self.person(ticket);
        self.bookings.values().filter(|(whose, _)| *whose == person).map(|(_, seats)| seats).sum()
    }

    /// Whether the person may book the seats of `hold` too; the house may all.
    pub(super) fn has_room(&self, ticket: Ticket, hold: HoldId) -> bool {
        let (seats, told) = self.holds.get(&hold).copied().unwrap_or_default();
        ticket == Ticket::HOUSE || self.booked_by(ticket) + seats <= told.max(self.most) as usize
    }

    fn booked(&mut self, event: &BookingConfirmed) -> Result<(), String> {
        let has = self.booked_by(event.ticket);
        rule!(
            self.has_room(event.ticket, event.hold),
            "a person who has {has} seats booked {} more, where {} are the most",
            event.seats.len(),
            self.most
        );
        self.bookings.insert(event.booking, (self.person(event.ticket), event.seats.len()));
        Ok(())
    }
}
