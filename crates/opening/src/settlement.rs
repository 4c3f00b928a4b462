//! Payments of holds: each ends in a booking or in a refund that is due.

use serde::{Deserialize, Serialize};
use usher_events::event::{BookingCancelled, BookingConfirmed, RefundDue, RefundReason, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, SeatId, Ticket};
use usher_events::policy::Payment;
use usher_events::reference::BookingReference;
use usher_events::states::SeatState;
use usher_events::states::{BookingState, HoldState};
use usher_events::time::Timestamp;

use super::holds::Hold;
use super::{ApplyError, CheckIn, Decision, Opening, Refusal, Resource};

/// One booking, also after it was cancelled.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Booking {
    pub(super) ticket: Ticket,
    pub(super) hold: HoldId,
    pub(super) showing: u32,
    /// Those that are still booked.
    pub(super) seats: Vec<u32>,
    /// Those that were cancelled.
    pub(super) given_up: Vec<SeatId>,
    pub(super) payment_reference: PaymentReference,
    pub(super) reference: Option<String>,
    pub(super) late: bool,
    pub(super) check_ins: Vec<CheckIn>,
}

impl Booking {
    fn state(&self) -> BookingState {
        if self.seats.is_empty() { BookingState::Cancelled } else { BookingState::Booked }
    }
}

/// How the payment of a hold ended, for good.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Settlement {
    booking: BookingId,
    refund: Option<RefundReason>,
}

impl Opening {
    /// Settles a payment of `hold`, once and for good. Whoever says which
    /// `seats` were paid for gets no others.
    pub(super) fn confirm(
        &self,
        now: Timestamp,
        actor: &Actor,
        booking: BookingId,
        hold: HoldId,
        payment_reference: &PaymentReference,
        seats: Option<&[SeatId]>,
    ) -> Result<Decision, Refusal> {
        if seats.is_some_and(<[_]>::is_empty) {
            return Err(Refusal::invalid("seats", "expected at least one seat"));
        }
        let found = self.may_know(actor, hold)?;
        if self.settlements.contains_key(&(hold, payment_reference.clone())) {
            return Ok(Decision::Repeated);
        }
        match actor {
            Actor::Merchant(_) => {}
            Actor::Visitor(_) if self.policy.payment == Payment::None => {}
            // What the house keeps for its guests, it gives them itself.
            Actor::Operator(_) if found.ticket == Ticket::HOUSE => {}
            _ => return Err(Refusal::MerchantConfirms),
        }
        let paid_for = found.ticket != Ticket::HOUSE && matches!(actor, Actor::Merchant(_));
        if self.policy.booking_names_seats && paid_for && seats.is_none() {
            return Err(Refusal::invalid(
                "seats",
                "this opening requires the list of seats that were paid for",
            ));
        }
        let settled = self.settle(now, found, seats);
        if let Actor::Visitor(_) = actor {
            self.check_unpaid(hold, found, settled)?;
        }
        let late = match settled {
            Ok(late) => late,
            Err(reason) => {
                let (ticket, payment_reference) = (found.ticket, payment_reference.clone());
                let refund = RefundDue { at: now, booking, hold, ticket, payment_reference, reason };
                return Ok(Decision::Accepted(refund.into()));
            }
        };
        let others_live = self.live_holds(&found.ticket).any(|(id, _)| id != hold);
        let goes_on = others_live || self.may_book_again(now, found);
        let inside = self.queue.get(&found.ticket).is_some_and(|entry| entry.state == TicketState::Inside);
        Ok(Decision::Accepted(
            BookingConfirmed {
                at: now,
                booking,
                hold,
                ticket: found.ticket,
                showing: self.showing_id(found),
                seats: self.seat_ids(found),
                payment_reference: payment_reference.clone(),
                late,
                visit_ended: inside && !goes_on,
                reference: Some(self.next_reference().to_string()),
            }
            .into(),
        ))
    }

    /// Whether the visit goes on when `hold` is booked, so that its visitor may book
    /// more.
    fn may_book_again(&self, now: Timestamp, hold: &Hold) -> bool {
        let booked = self.booked_seats(&hold.ticket) as usize + hold.seats.len();
        let has_time = self.visits.get(&hold.ticket).is_some_and(|visit| visit.ends_at > now);
        self.policy.books_again && has_time && booked < self.policy.max_seats as usize
    }

    /// The hold, unless it is another visitor's: that it exists is nobody
    /// else's to know, also when they guess how it was settled.
    pub(super) fn may_know(&self, actor: &Actor, hold: HoldId) -> Result<&Hold, Refusal> {
        let found = self.holds.get(&hold).ok_or(Refusal::UnknownHold)?;
        match actor {
            Actor::Visitor(ticket) if *ticket != found.ticket => Err(Refusal::UnknownHold),
            _ => Ok(found),
        }
    }

    /// Where a visitor confirms, nothing was paid: what cannot be booked is
    /// refused, since nothing is to go back, and seats that are taken again
    /// after the hold's end count as those of a new hold do.
    fn check_unpaid(
        &self,
        id: HoldId,
        hold: &Hold,
        settled: Result<bool, RefundReason>,
    ) -> Result<(), Refusal> {
        match settled {
            Ok(false) => Ok(()),
            Ok(true) => self.check_limit(&hold.ticket, hold.seats.len(), None),
            Err(RefundReason::AlreadyBooked) => Err(Refusal::HoldBooked { hold: id }),
            Err(RefundReason::OtherSeats) => Err(Refusal::invalid("seats", "the hold has different seats")),
            Err(RefundReason::TooManySeats) => Err(self.too_many_seats(&hold.ticket, Some(id))),
            Err(RefundReason::HoldReleased | RefundReason::TooLate | RefundReason::SeatsTaken) => {
                Err(Refusal::HoldOver { hold: id, expired_at: Some(hold.expires_at) })
            }
        }
    }

    /// Whether the hold still becomes a booking (and if so, late), or why not.
    /// What the person holds beside it does not count: only what is booked
    /// does, so that who paid late keeps what they paid for.
    fn settle(&self, now: Timestamp, hold: &Hold, paid: Option<&[SeatId]>) -> Result<bool, RefundReason> {
        match hold.state {
            HoldState::Booked => Err(RefundReason::AlreadyBooked),
            HoldState::Released => Err(RefundReason::HoldReleased),
            // A hold without seats had them in a hall that the showing has left.
            _ if self.is_called_off(hold.showing) || hold.seats.is_empty() => Err(RefundReason::TooLate),
            _ if paid.is_some_and(|paid| !self.has_exactly(hold, paid)) => Err(RefundReason::OtherSeats),
            HoldState::Live if !self.has_room(hold) => Err(RefundReason::TooManySeats),
            HoldState::Live => Ok(false),
            HoldState::Expired if now > hold.expires_at.plus_s(self.policy.late_payment_grace_s) => {
                Err(RefundReason::TooLate)
            }
            HoldState::Expired if !self.all_free(hold.showing as usize, &hold.seats) => {
                Err(RefundReason::SeatsTaken)
            }
            HoldState::Expired if !self.has_room(hold) => Err(RefundReason::TooManySeats),
            HoldState::Expired => Ok(true),
        }
    }

    /// Whether `seats` are those of the hold, in whatever order.
    fn has_exactly(&self, hold: &Hold, seats: &[SeatId]) -> bool {
        let (mut seats, mut held) = (seats.to_vec(), self.seat_ids(hold));
        seats.sort_unstable();
        held.sort_unstable();
        seats == held
    }

    /// The reference of the booking that comes next: bookings are never
    /// forgotten, so none is given twice.
    fn next_reference(&self) -> BookingReference {
        BookingReference::nth(&self.draw.seed_commitment, self.bookings.len() as u64)
    }

    /// The booking, unless it is another person's: that it exists is nobody else's to
    /// know. It is theirs with whichever of their tickets they come.
    pub(super) fn known_booking(&self, actor: &Actor, booking: BookingId) -> Result<&Booking, Refusal> {
        let found = self.bookings.get(&booking).ok_or(Refusal::UnknownBooking)?;
        match actor {
            Actor::Visitor(ticket) if self.first_ticket(ticket) != self.first_ticket(&found.ticket) => {
                Err(Refusal::UnknownBooking)
            }
            _ => Ok(found),
        }
    }

    /// The booking with this reference, or with this id where it has none.
    pub(super) fn booking_called(&self, reference: &str) -> Option<BookingId> {
        self.references.get(reference).copied()
    }

    /// A booking that is not cancelled, nor about to be with its showing.
    pub(super) fn standing_booking(&self, booking: BookingId) -> Result<&Booking, Refusal> {
        let found = self.bookings.get(&booking).ok_or(Refusal::UnknownBooking)?;
        if found.seats.is_empty() || self.called_off.contains(&booking) {
            Err(Refusal::BookingCancelled)
        } else {
            Ok(found)
        }
    }

    /// Gives a booking's seats back, or the one that is named. Visitors may where the
    /// policy lets them, until some time before the showing.
    pub(super) fn cancel(
        &self,
        now: Timestamp,
        actor: &Actor,
        booking: BookingId,
        seat: Option<&SeatId>,
    ) -> Result<Decision, Refusal> {
        let found = self.known_booking(actor, booking)?;
        let showing = self.showings[found.showing as usize].showing.showing.clone();
        let hall = self.hall_of(found.showing as usize);
        let booked = hall.map(|hall| hall.ids(&found.seats)).unwrap_or_default();
        if let Some(seat) = seat.filter(|seat| !booked.contains(seat)) {
            let was_booked = found.given_up.contains(seat);
            let unknown = || Refusal::UnknownSeats { showing, seats: vec![seat.clone()] };
            return if was_booked { Ok(Decision::Repeated) } else { Err(unknown()) };
        }
        if booked.is_empty() {
            return Ok(Decision::Repeated);
        }
        let starts_at = self.showings[found.showing as usize].showing.starts_at;
        let until = self.policy.cancel_until(starts_at);
        if matches!(actor, Actor::Visitor(_)) && until.is_none_or(|until| now >= until) {
            return Err(Refusal::MerchantCancels { until });
        }
        let (freed, remaining) =
            booked.into_iter().partition(|booked| seat.is_none_or(|seat| seat == booked));
        Ok(Decision::Accepted(
            BookingCancelled {
                at: now,
                booking,
                ticket: found.ticket,
                payment_reference: found.payment_reference.clone(),
                showing,
                freed,
                remaining,
            }
            .into(),
        ))
    }

    /// How the payment of `hold` ended, under whichever booking id.
    pub(super) fn settlement_resource(&self, hold: HoldId, payment_reference: &PaymentReference) -> Resource {
        let Some(settlement) = self.settlements.get(&(hold, payment_reference.clone())) else {
            return Resource::Nothing {};
        };
        let booking = settlement.booking;
        match settlement.refund {
            Some(reason) => {
                Resource::Refund { booking, hold, payment_reference: payment_reference.clone(), reason }
            }
            None => self.booking_resource(booking),
        }
    }

    pub(super) fn booking_resource(&self, booking: BookingId) -> Resource {
        let Some(found) = self.bookings.get(&booking) else { return Resource::Nothing {} };
        let hall = self.hall_of(found.showing as usize);
        Resource::Booking {
            booking,
            state: found.state(),
            hold: found.hold,
            showing: self.showings[found.showing as usize].showing.showing.clone(),
            seats: hall.map(|hall| hall.ids(&found.seats)).unwrap_or_default(),
            places: self.places_of(found.showing, &found.seats),
            payment_reference: found.payment_reference.clone(),
            reference: found.reference.clone(),
            late: found.late,
            swapped: self.holds.get(&found.hold).is_some_and(|hold| hold.swapped),
        }
    }

    // --- fold -------------------------------------------------------------

    pub(super) fn booking_confirmed(&mut self, event: &BookingConfirmed) -> Result<(), ApplyError> {
        let (showing, seats) = self.end_hold(event.hold, HoldState::Booked)?;
        self.set_seats(showing, &seats, SeatState::Booked);
        let visitor = self.visitors.entry(self.first_ticket(&event.ticket)).or_default();
        visitor.booked_seats += u32::try_from(seats.len()).unwrap_or(0);
        let booking = Booking {
            ticket: event.ticket,
            hold: event.hold,
            showing: u32::try_from(showing).unwrap_or(u32::MAX),
            seats,
            payment_reference: event.payment_reference.clone(),
            reference: event.reference.clone(),
            late: event.late,
            given_up: Vec::new(),
            check_ins: Vec::new(),
        };
        self.bookings.insert(event.booking, booking);
        self.references
            .insert(event.reference.clone().unwrap_or_else(|| event.booking.to_string()), event.booking);
        let settlement = Settlement { booking: event.booking, refund: None };
        self.settlements.insert((event.hold, event.payment_reference.clone()), settlement);
        if event.visit_ended {
            self.visit_ended(event.ticket, TicketState::Done, &[])?;
        }
        Ok(())
    }

    pub(super) fn booking_cancelled(&mut self, event: &BookingCancelled) -> Result<(), ApplyError> {
        let (showing, freed) = self.find_seats(&event.showing, &event.freed)?;
        self.set_seats(showing, &freed, SeatState::Free);
        let booking = self.bookings.get_mut(&event.booking).ok_or(ApplyError::Booking(event.booking))?;
        booking.seats.retain(|seat| !freed.contains(seat));
        booking.given_up.extend_from_slice(&event.freed);
        if booking.seats.is_empty() {
            self.called_off.remove(&event.booking);
        }
        let person = self.first_ticket(&event.ticket);
        if let Some(visitor) = self.visitors.get_mut(&person) {
            visitor.booked_seats =
                visitor.booked_seats.saturating_sub(u32::try_from(freed.len()).unwrap_or(0));
        }
        Ok(())
    }

    pub(super) fn refund_due(&mut self, event: &RefundDue) {
        let settlement = Settlement { booking: event.booking, refund: Some(event.reason) };
        self.settlements.insert((event.hold, event.payment_reference.clone()), settlement);
    }
}
