//! Payments of holds: each ends in a booking or in a refund that is due.

pub(crate) mod settlements;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::{BookingConfirmed, RefundDue, RefundReason, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, RefundId, SeatId, Ticket};
use usher_events::plan::{Money, SeatLabel};
use usher_events::policy::Payment;
use usher_events::prices::{Fare, Fares};
use usher_events::reference::BookingReference;
use usher_events::states::SeatState;
use usher_events::states::{BookingState, HoldState};
use usher_events::time::Timestamp;

use crate::holds::{Hold, MAX_SEATS_OF_HOLD, check_size};
use crate::inventory::fares::Repriced;
use crate::{ApplyError, CheckIn, Decision, Opening, Refusal, Resource};

/// One booking, also after it was cancelled.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Booking {
    pub(crate) ticket: Ticket,
    pub(crate) hold: HoldId,
    pub(crate) showing: u32,
    /// Those that are still booked.
    pub(crate) seats: Vec<u32>,
    /// Those that were cancelled.
    pub(crate) given_up: Vec<SeatId>,
    /// For each seat that it was moved from, where that guest sits now. An offline door knows only the former.
    pub(crate) moved: BTreeMap<SeatId, SeatId>,
    pub(crate) payment_reference: PaymentReference,
    pub(crate) reference: Option<String>,
    pub(crate) late: bool,
    pub(crate) check_ins: Vec<CheckIn>,
    /// Of the seats that are still booked.
    pub(crate) fares: Fares,
    /// False if its visitor confirmed it.
    pub(crate) is_paid: bool,
}

impl Booking {
    fn state(&self) -> BookingState {
        if self.seats.is_empty() { BookingState::Cancelled } else { BookingState::Booked }
    }
}

/// How the payment of a hold ended, for good.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Settlement {
    booking: BookingId,
    refund: Option<(RefundReason, Option<Money>)>,
}

/// A payment, as the shop reports it.
pub(crate) struct Paid<'a> {
    pub(crate) reference: &'a PaymentReference,
    pub(crate) seats: Option<&'a [SeatId]>,
    pub(crate) amounts: &'a BTreeMap<SeatId, Money>,
}

impl Paid<'_> {
    /// The seats that it names, in either way.
    fn named(&self) -> Result<Option<Vec<SeatId>>, Refusal> {
        let priced: Vec<SeatId> = self.amounts.keys().cloned().collect();
        let Some(seats) = self.seats else {
            if priced.is_empty() {
                return Ok(None);
            }
            return check_size("paid", priced.len(), MAX_SEATS_OF_HOLD).map(|()| Some(priced));
        };
        check_size("seats", seats.len(), MAX_SEATS_OF_HOLD)?;
        if !priced.is_empty() && !are_same(seats, &priced) {
            return Err(Refusal::invalid("paid", "expected one amount for each of `seats`"));
        }
        Ok(Some(seats.to_vec()))
    }

    /// The fares of a hold's `places`, with the amounts that it states.
    fn fares(&self, hold: &Hold, places: &[SeatLabel], of_hall: Option<&str>) -> Result<Fares, Refusal> {
        let listed = places.iter().find_map(|place| hold.fares.of(place).price).map(|price| price.currency);
        let listed = listed.as_deref().or(of_hall);
        let currency = listed.or(self.amounts.values().next().map(|price| price.currency.as_str()));
        let mut fares = hold.fares.clone();
        for (seat, amount) in self.amounts {
            // A stored opening may have a currency that is no longer accepted.
            let is_as_listed = listed == Some(amount.currency.as_str());
            if let Some(fault) =
                amount.fault(currency).filter(|fault| !is_as_listed || fault.path != "currency")
            {
                return Err(Refusal::invalid(format!("paid.{seat}.{}", fault.path), fault.problem));
            }
            fares.0.entry(seat.clone()).or_default().price = Some(amount.clone());
        }
        Ok(fares)
    }
}

/// Whether two lists have the same seats, in whatever order.
fn are_same(one: &[SeatId], other: &[SeatId]) -> bool {
    let (mut one, mut other) = (one.to_vec(), other.to_vec());
    one.sort_unstable();
    other.sort_unstable();
    one == other
}

impl Opening {
    /// Settles a payment of `hold`, once and for good. Whoever says which
    /// `seats` were paid for gets no others.
    pub(crate) fn confirm(
        &self,
        now: Timestamp,
        actor: &Actor,
        booking: BookingId,
        hold: HoldId,
        payment: &Paid<'_>,
    ) -> Result<Decision, Refusal> {
        let (payment_reference, named) = (payment.reference, payment.named()?);
        let seats = named.as_deref();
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
        let by_visitor = matches!(actor, Actor::Visitor(_));
        let fares = match payment.amounts.is_empty() {
            true => found.fares.clone(),
            false if by_visitor => {
                return Err(Refusal::invalid("paid", "only the shop or staff can state amounts"));
            }
            false => payment.fares(found, &self.plan_places(found), self.currency(found.showing as usize))?,
        };
        let settled = self.settle(now, found, seats);
        if by_visitor {
            self.check_unpaid(hold, found, settled)?;
        }
        let late = match settled {
            Ok(late) => late,
            Err(reason) => {
                let (seats, fares) = self.paid_for(found, named, fares, !payment.amounts.is_empty());
                let (ticket, payment_reference) = (found.ticket, payment_reference.clone());
                let refund =
                    RefundDue { at: now, booking, hold, ticket, payment_reference, reason, seats, fares };
                if self.amount_of(&refund).is_some_and(|amount| amount.amount == 0) {
                    self.check_unpaid(hold, found, settled)?;
                }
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
                fares,
            }
            .into(),
        ))
    }

    /// What a payment that booked nothing was for. Where that is uncertain the amount is unknown, because a guess
    /// could be more than was paid. The seats are left out where the hold says them for good.
    fn paid_for(
        &self,
        hold: &Hold,
        named: Option<Vec<SeatId>>,
        fares: Fares,
        has_amounts: bool,
    ) -> (Option<Vec<SeatId>>, Fares) {
        let held: Vec<SeatId> = self.plan_places(hold).into_iter().map(|place| place.seat).collect();
        let are_held = named.as_ref().is_none_or(|named| are_same(named, &held));
        let harmless = if named.is_some() { Repriced::ByOtherSeats } else { Repriced::No };
        let is_certain = has_amounts || are_held && hold.repriced <= harmless;
        let seats = named.filter(|_| !are_held).unwrap_or(held);
        let unknown = || Fares(seats.iter().map(|seat| (seat.clone(), Fare::default())).collect());
        let fares = if is_certain { fares.only(&seats) } else { unknown() };
        ((!are_held || hold.state == HoldState::Live).then_some(seats), fares)
    }

    fn amount_of(&self, refund: &RefundDue) -> Option<Money> {
        let hold = self.holds.get(&refund.hold)?;
        let held = || self.plan_places(hold).into_iter().map(|place| place.seat).collect::<Vec<_>>();
        match &refund.seats {
            Some(seats) => self.total(hold, seats, &refund.fares),
            None if refund.reason == RefundReason::OtherSeats => None,
            None => self.total(hold, &held(), &refund.fares),
        }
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
    pub(crate) fn may_know(&self, actor: &Actor, hold: HoldId) -> Result<&Hold, Refusal> {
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
            _ if paid.is_some_and(|paid| !are_same(paid, &self.seat_ids(hold))) => {
                Err(RefundReason::OtherSeats)
            }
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

    /// The next reference. They are never forgotten, so none is given twice.
    pub(crate) fn next_reference(&self) -> BookingReference {
        BookingReference::nth(&self.draw.seed_commitment, self.references.len() as u64)
    }

    /// The booking, unless it is another person's: that it exists is nobody else's to
    /// know. It is theirs with whichever of their tickets they come.
    pub(crate) fn known_booking(&self, actor: &Actor, booking: BookingId) -> Result<&Booking, Refusal> {
        let found = self.bookings.get(&booking).ok_or(Refusal::UnknownBooking)?;
        match actor {
            Actor::Visitor(ticket) if self.first_ticket(ticket) != self.first_ticket(&found.ticket) => {
                Err(Refusal::UnknownBooking)
            }
            _ => Ok(found),
        }
    }

    /// The booking with this reference, or with this id where it has none.
    pub(crate) fn booking_called(&self, reference: &str) -> Result<BookingId, Refusal> {
        let id = *self.references.get(reference).ok_or(Refusal::UnknownBooking)?;
        let current = self.bookings.get(&id).and_then(|booking| booking.reference.as_deref());
        if current.is_some_and(|current| current != reference) { Err(Refusal::CodeReplaced) } else { Ok(id) }
    }

    /// A booking that is not cancelled, nor about to be with its showing.
    pub(crate) fn standing_booking(&self, booking: BookingId) -> Result<&Booking, Refusal> {
        let found = self.bookings.get(&booking).ok_or(Refusal::UnknownBooking)?;
        if found.seats.is_empty() || self.called_off.contains(&booking) {
            Err(Refusal::BookingCancelled)
        } else {
            Ok(found)
        }
    }

    /// How the payment of `hold` ended, under whichever booking id.
    pub(crate) fn settlement_resource(&self, hold: HoldId, payment_reference: &PaymentReference) -> Resource {
        let Some(settlement) = self.settlements.get(&(hold, payment_reference.clone())) else {
            return Resource::Nothing {};
        };
        let booking = settlement.booking;
        match settlement.refund.clone() {
            Some((reason, amount)) => {
                let (refund, payment_reference) =
                    (RefundId { booking, seats_left: 0 }, payment_reference.clone());
                Resource::Refund { refund, booking, hold, payment_reference, reason, amount }
            }
            None => self.booking_resource(booking),
        }
    }

    pub(crate) fn booking_resource(&self, booking: BookingId) -> Resource {
        let Some(found) = self.bookings.get(&booking) else { return Resource::Nothing {} };
        let hall = self.hall_of(found.showing as usize);
        Resource::Booking {
            booking,
            state: found.state(),
            hold: found.hold,
            showing: self.showings[found.showing as usize].showing.showing.clone(),
            seats: hall.map(|hall| hall.ids(&found.seats)).unwrap_or_default(),
            places: self.places_of(found.showing, &found.seats, &found.fares),
            payment_reference: found.payment_reference.clone(),
            reference: found.reference.clone(),
            late: found.late,
            swapped: self.holds.get(&found.hold).is_some_and(|hold| hold.swapped),
        }
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn booking_confirmed(
        &mut self,
        event: &BookingConfirmed,
        by_visitor: bool,
    ) -> Result<(), ApplyError> {
        let (showing, seats) = self.end_hold(event.hold, HoldState::Booked)?;
        self.set_seats(showing, &seats, SeatState::Booked);
        let visitor = self.visitors.entry(self.first_ticket(&event.ticket)).or_default();
        visitor.booked_seats += u32::try_from(seats.len()).unwrap_or(0);
        visitor.lost_showing = false;
        let booking = Booking {
            ticket: event.ticket,
            hold: event.hold,
            showing: u32::try_from(showing).unwrap_or(u32::MAX),
            seats,
            payment_reference: event.payment_reference.clone(),
            reference: event.reference.clone(),
            late: event.late,
            given_up: Vec::new(),
            moved: BTreeMap::new(),
            check_ins: Vec::new(),
            fares: event.fares.clone(),
            is_paid: !by_visitor,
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

    pub(crate) fn refund_due(&mut self, event: &RefundDue) {
        let settlement =
            Settlement { booking: event.booking, refund: Some((event.reason, self.amount_of(event))) };
        self.owe(RefundId { booking: event.booking, seats_left: 0 }, event.ticket, &event.payment_reference);
        self.settlements.insert((event.hold, event.payment_reference.clone()), settlement);
    }
}
