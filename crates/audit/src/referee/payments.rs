//! How each payment ended, and how many seats each person has for it.

use std::hash::BuildHasher;

use hashbrown::{DefaultHashBuilder, HashMap, HashSet};
use usher_events::event::{BookingCancelled, BookingConfirmed, Event, RefundDue, RefundReason};
use usher_events::ids::{BookingId, Hash, HoldId, PaymentReference, ShowingId, Ticket};
use usher_events::states::HoldState;
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use super::seats::Seats;
use super::{Broken, Totals};

/// Who somebody is: by their claim where there was one, else by their ticket.
/// Half of a hash tells all apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Person([u8; 16]);

impl Person {
    pub(super) fn of(hash: &[u8; 32]) -> Self {
        let mut half = [0; 16];
        half.copy_from_slice(&hash[..16]);
        Self(half)
    }
}

/// The payments of one opening.
#[derive(Debug, Default)]
pub(super) struct Payments {
    /// By the hold's place in the list, and what the payment's name hashes to.
    settled: HashSet<(u32, u64)>,
    hasher: DefaultHashBuilder,
    /// The hold of each booking, by its place, how many seats are booked, and for whom.
    bookings: HashMap<BookingId, (u32, u16, Person)>,
    claims: HashMap<Ticket, Hash>,
    /// How many seats each person has booked, with all of their tickets.
    booked: HashMap<Person, u32>,
    max_seats: u32,
    grace_s: u32,
}

fn count<T>(seats: &[T]) -> u32 {
    u32::try_from(seats.len()).unwrap_or(u32::MAX)
}

impl Payments {
    /// Judges what the event says of payments; `seats` are as they were before it.
    pub(super) fn see(
        &mut self,
        event: &Event,
        seats: &mut Seats,
        totals: &mut Totals,
        broken: &mut Vec<Broken>,
    ) {
        match event {
            Event::OpeningScheduled(event) => {
                (self.max_seats, self.grace_s) = (event.policy.max_seats, event.policy.late_payment_grace_s);
            }
            Event::PolicyChanged(event) => {
                (self.max_seats, self.grace_s) = (event.policy.max_seats, event.policy.late_payment_grace_s);
            }
            Event::VisitorJoined(event) => {
                self.claims.extend(event.subject.map(|subject| (event.ticket, subject)));
            }
            Event::TicketMoved(event) => drop(self.claims.insert(event.to, event.subject)),
            Event::BookingConfirmed(event) => {
                totals.bookings += 1;
                self.settled(event.hold, &event.payment_reference, seats, broken);
                self.booked(event, seats, broken);
            }
            Event::RefundDue(event) => {
                totals.refunds += 1;
                self.settled(event.hold, &event.payment_reference, seats, broken);
                if !self.is_true(event, seats) {
                    let (hold, payment) = (event.hold, event.payment_reference.clone());
                    broken.push(Broken::RefusedPayment { hold, payment, reason: event.reason });
                }
            }
            Event::BookingCancelled(event) => self.cancelled(event, seats, broken),
            Event::BookingMoved(event) => match self.bookings.get(&event.booking) {
                Some((at, ..)) => seats.move_booking(*at, event, broken),
                None => seats.give_back(HoldId(event.booking.0), &event.showing, &event.left, broken),
            },
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => {}
        }
    }

    fn settled(&mut self, hold: HoldId, payment: &PaymentReference, seats: &Seats, broken: &mut Vec<Broken>) {
        let Some((at, _)) = seats.find_hold(&hold) else { return };
        if !self.settled.insert((at, self.hasher.hash_one(payment))) {
            broken.push(Broken::SettledTwice { hold, payment: payment.clone() });
        }
    }

    /// The people with booked seats in a showing.
    pub(super) fn buyers_in(&self, showing: &ShowingId, seats: &Seats) -> impl Iterator<Item = Person> {
        let is_in = seats.is_hold_in(showing);
        let bookings = self.bookings.values().filter(move |(at, booked, _)| *booked > 0 && is_in(*at));
        bookings.map(|(.., person)| *person)
    }

    pub(super) fn booked_by(&self, person: Person) -> u32 {
        self.booked.get(&person).copied().unwrap_or(0)
    }

    pub(super) fn person(&self, ticket: &Ticket) -> Person {
        self.claims.get(ticket).map_or_else(|| Person::of(&ticket.0), |claim| Person::of(&claim.0))
    }

    fn booked(&mut self, event: &BookingConfirmed, seats: &Seats, broken: &mut Vec<Broken>) {
        let found = seats.find_hold(&event.hold);
        let expected = if event.late { HoldState::Expired } else { HoldState::Live };
        if !found.is_some_and(|(_, hold)| hold.state == expected && seats.has(hold, &event.seats)) {
            let (hold, payment) = (event.hold, event.payment_reference.clone());
            broken.push(Broken::NotBookable { hold, payment, state: found.map(|(_, hold)| hold.state) });
        }
        let Some((at, hold)) = found else { return };
        let (ticket, more) = (event.ticket, count(&event.seats));
        self.bookings
            .insert(event.booking, (at, u16::try_from(more).unwrap_or(u16::MAX), self.person(&ticket)));
        if ticket == Ticket::HOUSE {
            return;
        }
        let booked = self.booked.entry(self.person(&ticket)).or_default();
        *booked += more;
        let max_seats = self.max_seats.max(hold.max_seats);
        if *booked > max_seats {
            broken.push(Broken::MoreThanTheirShare { ticket, booked: *booked, max_seats });
        }
    }

    /// Whether the payment must go back for the reason that is told. What the
    /// shop said it was for is not in the log.
    fn is_true(&self, event: &RefundDue, seats: &Seats) -> bool {
        let Some((_, hold)) = seats.find_hold(&event.hold) else { return false };
        let expired = hold.state == HoldState::Expired;
        match event.reason {
            RefundReason::AlreadyBooked => hold.state == HoldState::Booked,
            RefundReason::HoldReleased => hold.state == HoldState::Released,
            RefundReason::TooLate => {
                seats.is_called_off(hold) || expired && event.at > hold.expires_at.plus_s(self.grace_s)
            }
            RefundReason::SeatsTaken => expired && !seats.are_free(hold),
            RefundReason::OtherSeats | RefundReason::TooManySeats => expired || hold.state == HoldState::Live,
        }
    }

    fn cancelled(&mut self, event: &BookingCancelled, seats: &mut Seats, broken: &mut Vec<Broken>) {
        let Some((at, booked, person)) = self.bookings.get_mut(&event.booking) else {
            // Of a booking that never was, nothing can be given back.
            return seats.give_back(HoldId(event.booking.0), &event.showing, &event.freed, broken);
        };
        let freed = u32::from(*booked).saturating_sub(count(&event.remaining));
        *booked = u16::try_from(event.remaining.len()).unwrap_or(u16::MAX);
        seats.give_back(seats.id_of(*at), &event.showing, &event.freed, broken);
        if event.blocked.is_some() {
            seats.block(&event.showing, &event.freed);
        }
        if let Some(has) = self.booked.get_mut(&*person) {
            *has = has.saturating_sub(freed);
        }
    }
}
