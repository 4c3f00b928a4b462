//! Bookings: confirmed holds, with their references and check-ins.

mod admission_tickets;
mod cancelling;
mod check_ins;
mod exchanging;
mod moving;
mod paying;

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{BookingConfirmed, CodeReplaced, ExchangeLink};
use usher_events::ids::{BookingId, CheckInId, HoldId, PaymentReference, SeatId, Ticket};
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::states::BookingState;
use usher_events::takings::PaymentPlace;
use usher_events::time::Timestamp;

pub use self::admission_tickets::AdmissionTicket;
pub(crate) use self::cancelling::Cancellation;
pub use self::check_ins::{Arrival, CheckIn};
pub(crate) use self::exchanging::Exchangeable;
pub use self::exchanging::UnfinishedExchange;
use crate::holds::{Hold, Holds};
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::{Inventory, Reseating};
use crate::{ApplyError, CommandResult, Decision, Refusal};

/// All bookings, including cancelled ones. References are never forgotten, so none is issued twice.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "BookingsSnapshot")]
pub(crate) struct Bookings {
    by_id: HashMap<BookingId, Booking>,
    /// Booking ids by current or replaced reference. A booking without a reference is listed under its id.
    by_reference: HashMap<String, BookingId>,
    /// Booking ids by check-in, including check-ins that were undone.
    by_check_in: HashMap<CheckInId, BookingId>,
    /// The bookings that a timer still has to cancel, because their showing was cancelled.
    to_cancel: BTreeSet<BookingId>,
    /// Booking ids by the queue ticket that made them.
    #[serde(skip)]
    by_ticket: HashMap<Ticket, Vec<BookingId>>,
}

/// The serialised bookings. The index by queue ticket is rebuilt on loading.
#[derive(Deserialize)]
struct BookingsSnapshot {
    by_id: HashMap<BookingId, Booking>,
    by_reference: HashMap<String, BookingId>,
    by_check_in: HashMap<CheckInId, BookingId>,
    to_cancel: BTreeSet<BookingId>,
}

impl From<BookingsSnapshot> for Bookings {
    fn from(BookingsSnapshot { by_id, by_reference, by_check_in, to_cancel }: BookingsSnapshot) -> Self {
        let mut by_ticket: HashMap<Ticket, Vec<BookingId>> = HashMap::new();
        for (id, booking) in &by_id {
            by_ticket.entry(booking.ticket).or_default().push(*id);
        }
        Self { by_id, by_reference, by_check_in, to_cancel, by_ticket }
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Booking {
    ticket: Ticket,
    hold: HoldId,
    showing: ShowingIndex,
    /// The seats that are still booked. Empty once the booking is cancelled.
    seats: Vec<SeatIndex>,
    cancelled_seats: Vec<SeatId>,
    /// Maps each seat vacated by a move to the guest's current seat, because an offline door scanner may
    /// report the old one.
    moved: BTreeMap<SeatId, SeatId>,
    payment_reference: PaymentReference,
    reference: Option<String>,
    confirmed_at: Timestamp,
    late: bool,
    check_ins: Vec<CheckIn>,
    /// The fares of the seats that are still booked.
    fares: Fares,
    /// Whether the booking is paid for. A booking that its visitor confirmed is unpaid until staff record the payment.
    is_paid: bool,
    payment_place: PaymentPlace,
    exchanged_from: Option<Box<ExchangeLink>>,
    exchanged_for: Option<Box<ExchangeLink>>,
    unfinished_exchange: Option<Box<UnfinishedExchange>>,
}

impl Booking {
    /// The price of some of the booking's seats, if it is known.
    fn price_of(&self, seats: &[SeatId], inventory: &Inventory, holds: &Holds) -> Option<Money> {
        holds.get(self.hold)?.total_price(seats, &self.fares, inventory)
    }
}

impl Bookings {
    fn require(&self, id: BookingId) -> Result<&Booking, Refusal> {
        self.by_id.get(&id).ok_or(Refusal::UnknownBooking)
    }

    /// Refuses a booking that is cancelled, or about to be cancelled with its showing.
    fn require_active(&self, id: BookingId) -> Result<&Booking, Refusal> {
        let booking = self.require(id)?;
        self.check_not_exchanged(id)?;
        if booking.seats.is_empty() || self.to_cancel.contains(&id) {
            return Err(Refusal::BookingCancelled);
        }
        Ok(booking)
    }

    /// Like [`Self::require_active`], but also refuses a booking with an unfinished exchange.
    fn require_changeable(&self, id: BookingId) -> Result<&Booking, Refusal> {
        self.require(id)?.check_no_unfinished_exchange()?;
        self.require_active(id)
    }

    pub(crate) fn payment_place(&self, id: BookingId) -> Option<PaymentPlace> {
        self.by_id.get(&id).map(|booking| booking.payment_place)
    }

    pub(crate) fn owning_ticket(&self, id: BookingId) -> Result<Ticket, Refusal> {
        self.require(id).map(|booking| booking.ticket)
    }

    /// Finds a booking by its current reference, or by its id if it has none.
    pub(crate) fn find_by_reference(&self, reference: &str) -> Result<BookingId, Refusal> {
        let id = *self.by_reference.get(reference).ok_or(Refusal::UnknownBooking)?;
        let current = self.by_id.get(&id).and_then(|booking| booking.reference.as_deref());
        if current.is_some_and(|current| current != reference) { Err(Refusal::CodeReplaced) } else { Ok(id) }
    }

    pub(crate) fn showing_of(&self, id: BookingId) -> Option<ShowingIndex> {
        self.by_id.get(&id).map(|booking| booking.showing)
    }

    /// The showing of the booking that has or had `reference`.
    pub(crate) fn showing_of_reference(&self, reference: &str) -> Option<ShowingIndex> {
        self.showing_of(*self.by_reference.get(reference)?)
    }

    pub(crate) fn showing_of_check_in(&self, check_in: CheckInId) -> Option<ShowingIndex> {
        self.showing_of(*self.by_check_in.get(&check_in)?)
    }

    /// Whether the showing has ever had a booking.
    pub(crate) fn has_booking_in(&self, showing: ShowingIndex) -> bool {
        self.by_id.values().any(|booking| booking.showing == showing)
    }

    /// The reference with the number `random` or, if that has been issued, the next one that has not.
    pub(crate) fn unused_reference(&self, random: u64) -> String {
        let mut number = random;
        loop {
            let reference = BookingReference::from_number(number).to_string();
            if !self.by_reference.contains_key(&reference) {
                return reference;
            }
            number = number.wrapping_add(1);
        }
    }

    /// Gives a booking a new reference. Door codes contain the reference, and doors also accept a typed
    /// reference, so revoking a leaked code requires replacing it.
    pub(crate) fn replace_code(
        &self,
        now: Timestamp,
        booking: BookingId,
        inventory: &Inventory,
        random: u64,
    ) -> Result<Decision, Refusal> {
        let found = self.require_active(booking)?;
        let replaced = CodeReplaced {
            at: now,
            booking,
            ticket: found.ticket,
            payment_reference: found.payment_reference.clone(),
            showing: inventory.showing_id(found.showing),
            reference: self.unused_reference(random),
        };
        Ok(Decision::Accepted(replaced.into()))
    }

    pub(crate) fn command_result(
        &self,
        booking: BookingId,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Option<CommandResult> {
        let found = self.by_id.get(&booking)?;
        Some(CommandResult::Booking {
            booking,
            state: if found.seats.is_empty() { BookingState::Cancelled } else { BookingState::Booked },
            hold: found.hold,
            showing: inventory.showing_id(found.showing),
            seats: inventory.seat_ids(found.showing, &found.seats),
            places: inventory.named_seats(found.showing, &found.seats, &found.fares),
            payment_reference: found.payment_reference.clone(),
            reference: found.reference.clone(),
            late: found.late,
            due: found.amount_due(inventory, holds),
            exchanged_from: found.exchanged_from.clone(),
            exchanged_for: found.exchanged_for.clone(),
            unfinished_exchange: found.unfinished_exchange.clone(),
            is_checked_in: !found.check_ins.is_empty()
                && found
                    .check_not_checked_in(booking, &inventory.seat_ids(found.showing, &found.seats))
                    .is_err(),
        })
    }

    // --- applying events ---

    fn require_mut(&mut self, id: BookingId) -> Result<&mut Booking, ApplyError> {
        self.by_id.get_mut(&id).ok_or(ApplyError::Booking(id))
    }

    pub(crate) fn apply_confirmed(&mut self, event: &BookingConfirmed, hold: &Hold, by_visitor: bool) {
        let booking = Booking {
            ticket: event.ticket,
            hold: event.hold,
            showing: hold.showing(),
            seats: hold.seats().to_vec(),
            cancelled_seats: Vec::new(),
            moved: BTreeMap::new(),
            payment_reference: event.payment_reference.clone(),
            reference: event.reference.clone(),
            confirmed_at: event.at,
            late: event.late,
            check_ins: Vec::new(),
            fares: event.fares.clone(),
            is_paid: !by_visitor,
            payment_place: PaymentPlace::of(event.ticket == Ticket::HOUSE, by_visitor),
            exchanged_from: event.exchanged_from.clone(),
            exchanged_for: None,
            unfinished_exchange: None,
        };
        self.by_id.insert(event.booking, booking);
        self.by_ticket.entry(event.ticket).or_default().push(event.booking);
        let reference = event.reference.clone().unwrap_or_else(|| event.booking.to_string());
        self.by_reference.insert(reference, event.booking);
    }

    pub(crate) fn code_replaced(&mut self, event: &CodeReplaced) -> Result<(), ApplyError> {
        self.require_mut(event.booking)?.reference = Some(event.reference.clone());
        self.by_reference.insert(event.reference.clone(), event.booking);
        Ok(())
    }

    pub(crate) fn remap_seat_indexes(&mut self, reseating: &Reseating) {
        for booking in self.by_id.values_mut() {
            reseating.apply(booking.showing, &mut booking.seats);
        }
    }
}
