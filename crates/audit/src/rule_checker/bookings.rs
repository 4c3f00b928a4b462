//! Checks the events of a booking: payments at the venue, cancellations, moves, check-ins and new door codes.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::BuildHasher;

use hashbrown::{HashMap, HashSet};
use usher_events::event::{
    BookingCancelled, BookingConfirmed, BookingMoved, BookingPaid, CheckInUndone, CheckedIn, CodeReplaced,
    ExchangeLink,
};
use usher_events::ids::{
    BookingId, CheckInId, HoldId, PaymentReference, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::time::Timestamp;

use super::check::{ActorKind, EventCheck, saturating_u32};
use super::hall::Hall;
use super::list::{Keyed, KeyedList};
use super::payments::are_same_seats;
use super::sale::SaleState;
use super::seats::{BLOCKED, FREE};
use super::tickets::BOX_OFFICE_INDEX;
use crate::deadlines;

const MAX_DOOR_NAME_CHARS: usize = 60;

/// A booking, which is retained after cancellation. Its owner, showing and payment are stored in its hold.
#[derive(Debug)]
pub(super) struct Booking {
    pub(super) id: BookingId,
    pub(super) hold_index: u32,
    /// The seats that are still booked.
    pub(super) seats: Box<[u32]>,
    /// Whether the booking is paid for. A booking that its visitor confirmed is unpaid until staff record the payment.
    pub(super) is_paid: bool,
    /// Whether staff take its payment, rather than the shop or a channel.
    pub(super) is_payable_at_venue: bool,
    details: Option<Box<BookingDetails>>,
}

/// Booking data that is boxed separately, because most bookings have none until the day of the showing.
#[derive(Debug, Clone)]
struct BookingDetails {
    fares: Fares,
    cancelled_seats: Vec<SeatId>,
    /// Maps each seat that the booking was moved from to that guest's current seat.
    moved_seats: BTreeMap<SeatId, SeatId>,
    check_ins: Vec<CheckIn>,
}

static EMPTY_DETAILS: BookingDetails = BookingDetails {
    fares: Fares(BTreeMap::new()),
    cancelled_seats: Vec::new(),
    moved_seats: BTreeMap::new(),
    check_ins: Vec::new(),
};

#[derive(Debug, Clone)]
struct CheckIn {
    id: CheckInId,
    door: String,
    entered_at: Timestamp,
    /// The checked-in seats. Empty means the whole booking.
    seats: Vec<SeatId>,
}

impl Booking {
    fn details(&self) -> &BookingDetails {
        self.details.as_deref().unwrap_or(&EMPTY_DETAILS)
    }

    fn details_mut(&mut self) -> &mut BookingDetails {
        self.details.get_or_insert_with(|| Box::new(EMPTY_DETAILS.clone()))
    }

    pub(super) fn fares(&self) -> &Fares {
        &self.details().fares
    }

    pub(super) fn is_any_checked_in(&self, seats: &[SeatId]) -> bool {
        let covers_any =
            |scan: &CheckIn| scan.seats.is_empty() || scan.seats.iter().any(|it| seats.contains(it));
        self.details().check_ins.iter().any(covers_any)
    }
}

impl Keyed for Booking {
    fn key(&self) -> &[u8; 16] {
        self.id.0.as_bytes()
    }
}

#[derive(Debug)]
pub(super) struct Refund {
    /// The index of the ticket that the refund belongs to.
    pub(super) owner: u32,
    /// The hash of the payment reference.
    pub(super) payment: u64,
    pub(super) is_owed_at_venue: bool,
    /// `None` while the refund is due.
    pub(super) payer: Option<ActorKind>,
    pub(super) has_failed: bool,
}

impl Refund {
    pub(super) fn due(owner: u32, payment: u64, is_owed_at_venue: bool) -> Self {
        Self { owner, payment, is_owed_at_venue, payer: None, has_failed: false }
    }
}

#[derive(Debug, Default)]
pub(super) struct Bookings {
    pub(super) list: KeyedList<Booking>,
    /// Bookings that a timer must cancel because their showing was cancelled.
    pub(super) pending_cancellations: BTreeSet<BookingId>,
    /// For each booking with an unfinished exchange, the booking that is to replace it.
    pub(super) unfinished_exchanges: HashMap<BookingId, ExchangeLink>,
    /// Every reference that was issued, including those that were replaced.
    references: HashSet<BookingReference>,
    /// Payments that booked nothing, as the hold's index and the hash of the payment reference.
    pub(super) refused_payments: HashSet<(u32, u64)>,
    pub(super) refunds: HashMap<RefundId, Refund>,
}

impl Bookings {
    /// Returns the next booking that a timer must cancel. One with an unfinished exchange has to wait for it.
    pub(super) fn next_cancellation(&self) -> Option<&Booking> {
        let id = self.pending_cancellations.iter().find(|id| !self.unfinished_exchanges.contains_key(*id))?;
        Some(&self.list[self.list.find(id.0.as_bytes())?])
    }

    /// References are random, so only their form and uniqueness can be checked.
    fn check_new_reference(&mut self, check: &mut EventCheck<'_>, text: Option<&String>) {
        if text.is_none() && check.is_legacy_release {
            return;
        }
        let reference =
            text.and_then(|text| text.parse().ok().filter(|it: &BookingReference| it.to_string() == *text));
        if let Some(reference) = check.require_some(reference, "a well-formed booking reference") {
            check
                .require(self.references.insert(reference), "a booking reference that was not issued before");
        }
    }
}

/// Checks a move's `blocked_seats`, and returns those of the seats it `left` that it blocks.
fn blocked_by_move(check: &mut EventCheck<'_>, event: &BookingMoved, hall: &Hall, left: &[u32]) -> Vec<u32> {
    if event.blocked_seats.is_empty() {
        return if event.blocked.is_some() { left.to_vec() } else { Vec::new() };
    }

    let is_listed = |seat: &u32| event.blocked_seats.contains(hall.seat_id(*seat));
    let blocked: Vec<u32> = left.iter().copied().filter(is_listed).collect();
    check.expect_field("blocked_seats", &event.blocked_seats, &hall.seat_ids(&blocked));
    check.require(event.blocked.is_some(), "a reason for its `blocked_seats`");
    check.require(blocked.len() < left.len(), "no `blocked_seats` if all vacated seats are blocked");
    blocked
}

impl SaleState {
    pub(super) fn add_booking(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingConfirmed,
        hold: u32,
        seats: Box<[u32]>,
    ) {
        self.bookings.check_new_reference(check, event.reference.as_ref());
        if self.bookings.list.find(event.booking.0.as_bytes()).is_none() {
            let is_paid = !check.actor_kind.is_visitor();
            let index = self.bookings.list.push(Booking {
                id: event.booking,
                hold_index: hold,
                seats,
                is_paid,
                is_payable_at_venue: !is_paid || self.holds.list[hold].owner == BOX_OFFICE_INDEX,
                details: None,
            });
            if !event.fares.is_empty() {
                self.bookings.list[index].details_mut().fares = event.fares.clone();
            }
        }
    }

    /// Finds the booking that an event names, and checks that the event has the booking's owner, showing and
    /// payment.
    pub(super) fn find_booking(
        &self,
        check: &mut EventCheck<'_>,
        (booking, ticket, showing): (BookingId, &Ticket, &ShowingId),
        payment: Option<&PaymentReference>,
    ) -> Option<u32> {
        let index =
            check.require_some(self.bookings.list.find(booking.0.as_bytes()), "a booking that exists")?;
        let hold = &self.holds.list[self.bookings.list[index].hold_index];
        self.tickets.require_owner(check, hold.owner, ticket);
        check.expect_field("showing", showing, self.seats.showing(hold.showing).id());
        let is_its_payment = |payment| self.payment_hasher.hash_one(payment) == hold.payment_reference_hash;
        check.require(payment.is_none_or(is_its_payment), "the reference of its payment");
        Some(index)
    }

    fn require_not_cancelled(&self, check: &mut EventCheck<'_>, booking: &Booking) {
        let is_active =
            !booking.seats.is_empty() && !self.bookings.pending_cancellations.contains(&booking.id);
        check.require(is_active, "a booking that is not cancelled");
    }

    fn require_no_unfinished_exchange(&self, check: &mut EventCheck<'_>, booking: &Booking) {
        let is_unfinished = self.bookings.unfinished_exchanges.contains_key(&booking.id);
        check.require(!is_unfinished, "a booking without an unfinished exchange");
    }

    pub(super) fn require_changeable(&self, check: &mut EventCheck<'_>, booking: &Booking) {
        self.require_not_cancelled(check, booking);
        self.require_no_unfinished_exchange(check, booking);
    }

    /// Checks that the seats that a booking releases belong to it.
    fn check_booked(
        &self,
        check: &mut EventCheck<'_>,
        booking: BookingId,
        showing: &ShowingId,
        seats: &[SeatId],
    ) {
        let hold =
            self.bookings.list.find(booking.0.as_bytes()).map(|index| self.bookings.list[index].hold_index);
        self.check_seats_belong_to(
            check,
            hold.map_or(HoldId(booking.0), |index| self.holds.list[index].id),
            showing,
            seats,
        );
    }

    pub(super) fn on_booking_paid(&mut self, check: &mut EventCheck<'_>, event: &BookingPaid) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        let named = (event.booking, &event.ticket, &event.showing);
        let index = self.find_booking(check, named, Some(&event.payment_reference))?;
        let booking = &self.bookings.list[index];
        self.require_changeable(check, booking);
        let hold = &self.holds.list[booking.hold_index];
        let shown = self.seats.showing(hold.showing);
        let total = shown.total_price(hold, &shown.hall.seat_ids(&booking.seats), &booking.details().fares);
        let due = total.filter(|total| !booking.is_paid && total.amount > 0);
        if let Some(due) = check.require_some(due, "a booking with an amount due") {
            check.expect_field("amount", &event.amount, &due);
        }
        self.bookings.list[index].is_paid = true;
        Some(())
    }

    pub(super) fn on_booking_cancelled(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingCancelled,
    ) -> Option<()> {
        let index = self.find_cancelled_booking(check, event)?;
        let booking = &self.bookings.list[index];
        self.require_no_unfinished_exchange(check, booking);
        self.check_canceller(check, event, booking);
        check.validate_text(event.blocked.as_ref());

        self.cancel_seats(check, event, index, &[]);
        Some(())
    }

    pub(super) fn find_cancelled_booking(
        &self,
        check: &mut EventCheck<'_>,
        event: &BookingCancelled,
    ) -> Option<u32> {
        self.check_booked(check, event.booking, &event.showing, &event.freed);
        self.find_booking(
            check,
            (event.booking, &event.ticket, &event.showing),
            Some(&event.payment_reference),
        )
    }

    /// Checks the seats and the money of a cancellation, and applies it. The `kept` seats go to an exchange's new
    /// booking, so they are not withheld.
    pub(super) fn cancel_seats(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingCancelled,
        index: u32,
        kept: &[SeatId],
    ) {
        let booking = &self.bookings.list[index];
        let hold_index = booking.hold_index;
        let hold = &self.holds.list[booking.hold_index];
        let owner = hold.owner;
        let showing = hold.showing;
        let payment = hold.payment_reference_hash;
        let is_owed_at_venue = booking.is_payable_at_venue;
        let shown = self.seats.showing(showing);

        let is_freed = |seat: &u32| event.freed.contains(shown.hall.seat_id(*seat));
        let (freed, remaining): (Vec<u32>, Vec<u32>) = booking.seats.iter().copied().partition(is_freed);
        check.require(
            freed.len() == 1 || !freed.is_empty() && remaining.is_empty(),
            "one booked seat, or all",
        );
        check.expect_field("freed", &event.freed, &shown.hall.seat_ids(&freed));
        check.expect_field("remaining", &event.remaining, &shown.hall.seat_ids(&remaining));
        check.require(
            event.exchanged_for.is_none() || remaining.is_empty() && event.blocked.is_none(),
            "an exchange to free all seats of its old booking",
        );

        check.expect_field("fares", &event.fares, &booking.details().fares);
        let is_free =
            shown.total_price(hold, &event.freed, &event.fares).is_some_and(|total| total.amount == 0);
        // An exchange settles a payment at the venue as its credit, so no refund is due for that.
        let has_credit =
            event.exchanged_for.as_ref().filter(|_| is_owed_at_venue).map(|it| it.credit.is_some());
        // Releases 0.1.0 and 0.2.0 owed a refund for every cancellation.
        if event.unpaid || !check.is_legacy_release {
            check.expect_field("unpaid", &event.unpaid, &!has_credit.unwrap_or(booking.is_paid && !is_free));
        }

        let returned: Vec<u32> =
            freed.iter().copied().filter(|seat| !kept.contains(shown.hall.seat_id(*seat))).collect();
        self.vacate_seats(hold_index, &freed, if event.blocked.is_some() { BLOCKED } else { FREE });
        if let Some(reason) = &event.blocked {
            self.seats.showing_mut(showing).set_block_reason(&freed, reason);
        }
        self.record_cancelled_seats(showing, &returned);
        let person = self.tickets.person_mut(owner);
        person.booked_seat_count =
            person.booked_seat_count.saturating_sub(u16::try_from(freed.len()).unwrap_or(u16::MAX));

        if !event.unpaid && has_credit.is_none() {
            let refund = RefundId { booking: event.booking, seats_left: saturating_u32(remaining.len()) };
            self.bookings.refunds.insert(refund, Refund::due(owner, payment, is_owed_at_venue));
        }
        if remaining.is_empty() {
            self.bookings.pending_cancellations.remove(&event.booking);
        }

        let booking = &mut self.bookings.list[index];
        booking.seats = remaining.into();
        let details = booking.details_mut();
        details.fares = event.fares.restricted_to(&event.remaining);
        details.cancelled_seats.extend_from_slice(&event.freed);
    }

    fn check_canceller(&self, check: &mut EventCheck<'_>, event: &BookingCancelled, booking: &Booking) {
        let hold = &self.holds.list[booking.hold_index];
        match check.actor_kind {
            _ if event.blocked.is_some() => check.require_actor(&[ActorKind::Operator]),
            ActorKind::Timer => check.require(
                self.bookings.next_cancellation().is_some_and(|next| next.id == booking.id)
                    && event.remaining.is_empty(),
                "the next whole booking of a cancelled showing, if a timer cancels it",
            ),
            ActorKind::Visitor(name) => {
                let person = self.tickets.list[hold.owner].first_ticket_index;
                if !self.people.later_tickets.contains(&(person, name)) {
                    check.require_actor(&[ActorKind::Visitor(self.tickets.list[person].ticket_prefix())]);
                }

                let starts_at = self.seats.showing(hold.showing).showing.starts_at;
                let is_in_time = deadlines::allows_cancellation(&self.policy, starts_at, check.at);
                check.require(is_in_time, "time left under `cancel_until_s`");

                // Release 0.2.0 allowed visitors to cancel after checking in.
                let is_used = booking.is_any_checked_in(&event.freed) && !check.is_legacy_release;
                check.require(!is_used, "seats that are not checked in");
            }
            ActorKind::Operator | ActorKind::Merchant | ActorKind::Channel(_) | ActorKind::Unknown => {
                check.require_actor(&ActorKind::sellers_for(&event.ticket))
            }
        }
    }

    pub(super) fn on_booking_moved(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingMoved,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        check.validate_text(event.blocked.as_ref());
        self.check_booked(check, event.booking, &event.showing, &event.left);
        let named = (event.booking, &event.ticket, &event.showing);
        let index = self.find_booking(check, named, Some(&event.payment_reference))?;

        let booking = &self.bookings.list[index];
        let hold = booking.hold_index;
        let shown = self.seats.showing(self.holds.list[booking.hold_index].showing);
        self.require_changeable(check, booking);
        check.require(!shown.showing.sale_ended, "a showing whose sale has not ended for good");

        let seats = shown.checked_indexes(check, &event.seats);
        check.require(seats.len() == booking.seats.len(), "as many seats as are booked");
        let was_cancelled = |seat| booking.details().cancelled_seats.contains(seat);
        check.require(
            !event.seats.iter().any(was_cancelled),
            "seats that were not cancelled from this booking",
        );

        let by_price = |seats: &[u32], except: &[u32]| {
            let price = |seat: u32| {
                let price = shown
                    .showing
                    .prices
                    .with_standard_price(&shown.hall.prices, shown.hall.label(seat)?)
                    .price?;
                Some((price.amount, price.currency))
            };
            let mut priced: Vec<_> = seats
                .iter()
                .filter(|seat| !except.contains(seat))
                .map(|seat| (price(*seat), *seat))
                .collect();
            priced.sort_by(|one, other| one.0.cmp(&other.0));
            priced.into_iter().unzip::<_, _, Vec<_>, Vec<u32>>()
        };

        let (old_prices, left) = by_price(&booking.seats, &seats);
        let (new_prices, taken) = by_price(&seats, &booking.seats);
        check.require(!taken.is_empty(), "a change");
        check.require(old_prices == new_prices, "seats at the same prices");

        for (field, found, expected) in [("left", &event.left, &left), ("taken", &event.taken, &taken)] {
            let expected = shown.hall.seat_ids(expected);
            // Release 0.2.0 did not sort the moved seats by price.
            if !(check.is_legacy_release && are_same_seats(found, &expected)) {
                check.expect_field(field, found, &expected);
            }
        }

        let own = &booking.details().fares;
        let mut fares = booking.details().fares.clone();
        let labels =
            left.iter().zip(&taken).map(|(old, new)| shown.hall.label(*old).zip(shown.hall.label(*new)));
        labels.flatten().for_each(|(old, new)| fares.set(&new, own.fare_for(&old)));
        if !check.is_legacy_release {
            check.expect_field("fares", &event.fares, &fares);
        }

        let blocked = blocked_by_move(check, event, &shown.hall, &left);
        self.vacate_seats(hold, &blocked, BLOCKED);
        self.vacate_seats(hold, &left, FREE);
        self.assign_seats(check, hold, &taken);
        if let Some(reason) = &event.blocked {
            self.seats.showing_mut(self.holds.list[hold].showing).set_block_reason(&blocked, reason);
        }

        let booking = &mut self.bookings.list[index];
        booking.seats = seats.into();
        let BookingDetails { fares, moved_seats, check_ins, .. } = booking.details_mut();
        *fares = event.fares.restricted_to(&event.seats);
        moved_seats.extend(event.left.iter().map(|seat| (seat.clone(), seat.clone())));
        for seat in
            check_ins.iter_mut().flat_map(|check_in| &mut check_in.seats).chain(moved_seats.values_mut())
        {
            if let Some((_, new)) = event.left.iter().zip(&event.taken).find(|(old, _)| *old == seat) {
                *seat = new.clone();
            }
        }
        Some(())
    }

    /// Checks a check-in. An offline door scanner reports scans after the fact, so a check-in may duplicate
    /// another or follow a cancellation.
    pub(super) fn on_checked_in(&mut self, check: &mut EventCheck<'_>, event: &CheckedIn) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        self.mark_id_used(check, event.check_in.0.as_bytes());
        check.validate_text(Some(&event.door));
        check.require_valid_input(
            event.door.chars().count() <= MAX_DOOR_NAME_CHARS,
            "a door name of at most 60 characters",
        );
        check.validate_date(event.entered_at);
        check.require(event.entered_at <= check.at, "an `entered_at` that is not in the future");

        let index = self.find_booking(check, (event.booking, &event.ticket, &event.showing), None)?;
        let booking = &mut self.bookings.list[index];
        let shown = self.seats.showing(self.holds.list[booking.hold_index].showing);
        shown.checked_indexes(check, &event.seats);
        let booked = shown.hall.seat_ids(&booking.seats);
        check.require(
            event.seats.is_empty() || !are_same_seats(&event.seats, &booked),
            "no `seats` for a whole booking",
        );

        let BookingDetails { moved_seats, check_ins, .. } = booking.details_mut();
        let is_current = |seat| {
            booked.contains(seat)
                || !moved_seats.contains_key(seat)
                || moved_seats.values().any(|now| now == seat)
        };
        check.require(event.seats.iter().all(is_current), "the seats that the guests were moved to");

        let door = event.door.clone();
        let seats = event.seats.clone();
        check_ins.push(CheckIn { id: event.check_in, door, entered_at: event.entered_at, seats });
        Some(())
    }

    pub(super) fn on_check_in_undone(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &CheckInUndone,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        let index = self.find_booking(check, (event.booking, &event.ticket, &event.showing), None)?;
        let check_ins = &mut self.bookings.list[index].details_mut().check_ins;
        let found = check_ins.iter().position(|scan| scan.id == event.check_in);
        let scan =
            check_ins.remove(check.require_some(found, "a check-in of this booking that was not undone")?);
        check.expect_field("door", &event.door, &scan.door);
        check.expect_time("entered_at", event.entered_at, scan.entered_at);
        Some(())
    }

    pub(super) fn on_code_replaced(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &CodeReplaced,
    ) -> Option<()> {
        check.require_actor(&ActorKind::sellers_for(&event.ticket));
        self.bookings.check_new_reference(check, Some(&event.reference));
        let named = (event.booking, &event.ticket, &event.showing);
        let index = self.find_booking(check, named, Some(&event.payment_reference))?;
        self.require_not_cancelled(check, &self.bookings.list[index]);
        Some(())
    }
}
