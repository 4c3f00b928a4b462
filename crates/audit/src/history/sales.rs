//! Holds, bookings and payments of one opening.

use std::collections::HashMap;
use std::sync::Arc;

use usher_events::event::RefundReason;
use usher_events::ids::{BookingId, HoldId, PaymentReference, RefundId, SeatId, Ticket};
use usher_events::ledger::{self, Cause, Entry};
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::time::Timestamp;

use super::{EventTime, SeatLossReason};
use crate::halls::{Hall, Halls};

/// The seats that a hold covered from a given time until its next swap or its end.
#[derive(Debug, Clone)]
pub struct HoldSpan {
    pub from: EventTime,
    pub seats: Box<[u32]>,
}

/// How a hold ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HoldEnd {
    /// The hold was released, explicitly or because the visit ended.
    Released,
    Expired,
    Booked,
}

/// The history of one hold.
#[derive(Debug, Clone)]
pub struct Hold {
    pub id: HoldId,
    /// The visitor's index, or `None` for a hold by the box office or a sales channel.
    pub visitor: Option<u32>,
    /// The ticket of the sales channel that made the hold, if any.
    pub channel: Option<Box<Ticket>>,
    pub showing: u32,
    /// The hold's initial seats, followed by its seats after each swap.
    pub spans: Vec<HoldSpan>,
    pub expires_at: Timestamp,
    pub extensions: u32,
    /// When the first payment attempt started.
    pub paid_since: Option<EventTime>,
    pub ended: Option<(EventTime, HoldEnd)>,
    /// The type of the event that ended the hold.
    pub ended_by: &'static str,
    /// The hold's last seats and their hall, if the showing has changed halls since.
    former_seats: Option<(Arc<Hall>, Box<[u32]>)>,
}

impl Hold {
    /// Returns whether the box office made the hold.
    pub fn is_house(&self) -> bool {
        self.visitor.is_none() && self.channel.is_none()
    }

    /// Returns the name of the sales channel that made the hold, if any.
    pub fn channel_name(&self) -> Option<String> {
        self.channel.as_ref()?.channel()
    }

    /// Returns when the hold was created.
    pub fn created_at(&self) -> EventTime {
        self.spans.first().map(|span| span.from).unwrap_or_default()
    }

    /// Returns the hold's most recent seats.
    pub fn seats(&self) -> &[u32] {
        self.spans.last().map_or(&[], |span| &span.seats)
    }

    /// Returns the ids of the hold's most recent seats, including those that the showing's hall no longer has.
    pub(crate) fn seat_ids<'a>(&'a self, halls: &'a Halls) -> Vec<&'a SeatId> {
        match &self.former_seats {
            Some((hall, seats)) => seats.iter().map(|seat| &hall.seats[*seat as usize]).collect(),
            None => halls.seat_ids(self.showing, self.seats()),
        }
    }

    /// Returns each seat selection of the hold with its end time, which is `None` while it is current.
    pub(crate) fn spans_with_ends(&self) -> impl Iterator<Item = (&HoldSpan, Option<EventTime>)> {
        let ends = self.spans.iter().skip(1).map(|next| Some(next.from));
        self.spans.iter().zip(ends.chain([self.ended.map(|(at, _)| at)]))
    }
}

/// The cancellation of some or all seats of a booking, or its end in an exchange.
#[derive(Debug, Clone)]
pub struct Cancellation {
    pub when: EventTime,
    pub actor: Box<str>,
    pub seats: Vec<u32>,
    /// The refund, or `None` if nothing was paid for the seats or the payment became an exchange's credit.
    pub refund: Option<RefundId>,
}

/// The period during which one seat belonged to a booking.
#[derive(Debug, Clone, Copy)]
pub struct BookedSeatPeriod {
    pub seat: u32,
    pub from: EventTime,
    pub until: Option<(EventTime, SeatLossReason)>,
}

/// A later action on a booking or its refund, by staff, a door scanner or the shop.
#[derive(Debug, Clone)]
pub enum BookingFollowUp {
    Moved,
    /// The booking was checked in. Contains the door's name and the scan time.
    CameIn(Box<str>, Timestamp),
    /// A check-in was undone. Contains the name of the door where it happened.
    CheckInUndone(Box<str>),
    /// The door code was replaced. Contains the new booking reference.
    CodeReplaced(Box<str>),
    PaidBack,
    /// Staff repaid an online payment at the venue, in the shop's place.
    RefundTakenOver,
    RefundFailed,
    /// Staff collected this amount at the venue.
    Paid(Money),
}

/// The history of one booking.
#[derive(Debug, Clone)]
pub struct Booking {
    pub id: BookingId,
    pub when: EventTime,
    /// The index of the booking's hold in `Sales::holds`.
    pub hold: u32,
    /// The seats as originally booked.
    pub seats: Vec<u32>,
    /// The period during which each seat belonged to the booking, including seats that it was moved to.
    pub stays: Vec<BookedSeatPeriod>,
    pub payment: PaymentReference,
    pub reference: Option<String>,
    pub late: bool,
    /// The actor who confirmed the booking.
    pub actor: Box<str>,
    pub cancelled: Vec<Cancellation>,
    /// The fares of the seats that are still booked.
    pub fares: Fares,
}

impl Booking {
    /// The seats that are still booked.
    pub fn booked_seats(&self) -> impl Iterator<Item = u32> {
        self.stays.iter().filter(|stay| stay.until.is_none()).map(|stay| stay.seat)
    }

    /// The seats that the booking had at `when`, including those that it lost then.
    pub(crate) fn seats_at(&self, when: EventTime) -> Vec<u32> {
        let had =
            |stay: &&BookedSeatPeriod| stay.from <= when && stay.until.is_none_or(|(end, _)| end >= when);
        self.stays.iter().filter(had).map(|stay| stay.seat).collect()
    }

    fn end_seat_periods(&mut self, seats: &[u32], when: EventTime, reason: SeatLossReason) {
        for stay in self.stays.iter_mut().filter(|stay| seats.contains(&stay.seat)) {
            stay.until.get_or_insert((when, reason));
        }
    }
}

/// A payment that must be refunded because it booked nothing.
#[derive(Debug, Clone)]
pub struct Refund {
    pub when: EventTime,
    pub booking: BookingId,
    pub hold: u32,
    pub payment: PaymentReference,
    pub reason: RefundReason,
}

/// The amount of a refund, for a cancellation or for a payment that booked nothing.
#[derive(Debug, Clone)]
pub struct RefundAmount {
    /// The amount to refund, or `None` if it is unknown.
    pub amount: Option<Money>,
    pub is_paid: bool,
    /// Whether staff paid it in the shop's place.
    pub is_taken_over: bool,
}

impl RefundAmount {
    fn due(amount: Option<Money>) -> Self {
        Self { amount, is_paid: false, is_taken_over: false }
    }
}

/// The holds, bookings and refunds of one opening. Each list is in log order.
#[derive(Debug, Default)]
pub struct Sales {
    /// When staff took the payments for bookings that their visitors had confirmed.
    pub(super) venue_payments: HashMap<BookingId, Timestamp>,
    pub holds: Vec<Hold>,
    pub bookings: Vec<Booking>,
    pub refunds: Vec<Refund>,
    pub owed: HashMap<RefundId, RefundAmount>,
    /// The follow-up actions of each booking, with their time and actor.
    pub later: HashMap<BookingId, Vec<(EventTime, Box<str>, BookingFollowUp)>>,
    hold_indexes: HashMap<HoldId, u32>,
    booking_indexes: HashMap<BookingId, u32>,
    /// The hold's index, for each refund of a payment that booked nothing.
    pub(super) unbooked_holds: HashMap<RefundId, u32>,
}

fn saturating_u32(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

fn seat_indexes(halls: &Halls, showing: u32, seats: &[SeatId]) -> Vec<u32> {
    let Some(shown) = halls.showing_at(showing) else { return Vec::new() };
    seats.iter().filter_map(|seat| shown.hall.find(seat)).collect()
}

fn new_seat_periods(seats: &[u32], from: EventTime) -> Vec<BookedSeatPeriod> {
    seats.iter().map(|seat| BookedSeatPeriod { seat: *seat, from, until: None }).collect()
}

impl Sales {
    /// Returns the hold with the given id.
    pub fn hold(&self, id: &HoldId) -> Option<&Hold> {
        self.holds.get(*self.hold_indexes.get(id)? as usize)
    }

    pub(crate) fn booking(&self, id: &BookingId) -> Option<&Booking> {
        self.bookings.get(*self.booking_indexes.get(id)? as usize)
    }

    /// Returns the hold at `index`, as stored in a booking or a refund.
    pub(crate) fn hold_by_index(&self, index: u32) -> &Hold {
        &self.holds[index as usize]
    }

    /// Returns whether the visitor confirmed the booking, and staff have not recorded a payment for it.
    pub fn is_unpaid(&self, booking: &Booking) -> bool {
        let payment = self.payment(booking);
        payment.by_visitor && !payment.is_recorded
    }

    /// Maps a showing's seat indexes to its new hall. Seats that the new hall lacks are dropped; only ended
    /// holds can have had them.
    pub(super) fn remap_seats(&mut self, showing: u32, from: &Arc<Hall>, moved: &[Option<u32>]) {
        let remap = |seats: &[u32]| seats.iter().filter_map(|seat| moved[*seat as usize]).collect::<Vec<_>>();
        for hold in self.holds.iter_mut().filter(|hold| hold.showing == showing) {
            if hold.former_seats.is_none() {
                hold.former_seats = Some((Arc::clone(from), hold.seats().into()));
            }
            hold.spans.iter_mut().for_each(|span| span.seats = remap(&span.seats).into());
        }
        for booking in self.bookings.iter_mut().filter(|it| self.holds[it.hold as usize].showing == showing) {
            booking.seats = remap(&booking.seats);
            booking.cancelled.iter_mut().for_each(|cancelled| cancelled.seats = remap(&cancelled.seats));
            let stay = |stay: &BookedSeatPeriod| {
                Some(BookedSeatPeriod { seat: moved[stay.seat as usize]?, ..*stay })
            };
            booking.stays = booking.stays.iter().filter_map(stay).collect();
        }
    }

    /// Applies a ledger entry from an event of type `kind` that `actor` caused. `visitor` is the index of the
    /// entry's visitor.
    pub(super) fn apply(
        &mut self,
        (when, kind, actor): (EventTime, &'static str, &str),
        entry: &Entry<'_>,
        halls: &Halls,
        visitor: Option<u32>,
    ) -> Option<()> {
        if entry.cause == Cause::Held {
            let id = entry.hold?;
            let showing = halls.find(entry.showing?)?;
            self.hold_indexes.insert(id, saturating_u32(self.holds.len()));
            self.holds.push(Hold {
                id,
                visitor,
                channel: entry.ticket.filter(Ticket::is_channel).map(Box::new),
                showing,
                spans: vec![HoldSpan { from: when, seats: seat_indexes(halls, showing, entry.seats).into() }],
                expires_at: entry.deadline?,
                extensions: 0,
                paid_since: None,
                ended: None,
                ended_by: "",
                former_seats: None,
            });
            return Some(());
        }

        match entry.hold {
            Some(hold) => {
                self.apply_to_hold((when, kind, actor), *self.hold_indexes.get(&hold)?, entry, halls)
            }
            None => self.apply_to_booking(when, actor, entry, halls),
        }
    }

    fn apply_to_hold(
        &mut self,
        (when, kind, actor): (EventTime, &'static str, &str),
        index: u32,
        entry: &Entry<'_>,
        halls: &Halls,
    ) -> Option<()> {
        let hold = &mut self.holds[index as usize];
        let seats = seat_indexes(halls, hold.showing, entry.seats);
        hold.expires_at = entry.deadline.unwrap_or(hold.expires_at);

        match entry.cause {
            Cause::Swapped => {
                hold.spans.push(HoldSpan { from: when, seats: seats.into() });
                hold.former_seats = None;
            }
            Cause::Extended => hold.extensions += 1,
            Cause::PaymentStarted => hold.paid_since = hold.paid_since.or(Some(when)),
            Cause::Released => (hold.ended, hold.ended_by) = (Some((when, HoldEnd::Released)), kind),
            Cause::Expired => (hold.ended, hold.ended_by) = (Some((when, HoldEnd::Expired)), kind),
            Cause::Booked { late } => {
                // A late payment does not change when the hold ended, because its seats were free in between.
                if !late {
                    hold.ended = Some((when, HoldEnd::Booked));
                }
                self.booking_indexes.insert(entry.booking?, saturating_u32(self.bookings.len()));
                self.bookings.push(Booking {
                    id: entry.booking?,
                    when,
                    hold: index,
                    stays: new_seat_periods(&seats, when),
                    seats,
                    payment: entry.payment?.clone(),
                    reference: entry.reference.map(ToOwned::to_owned),
                    late,
                    actor: actor.into(),
                    cancelled: Vec::new(),
                    fares: entry.fares.clone(),
                });
            }
            Cause::Unbooked(reason) => {
                let current = (&halls.showing_at(hold.showing)?.hall, hold.seats());
                let (hall, held) = hold.former_seats.as_ref().map_or(current, |(hall, seats)| (hall, seats));
                let held: Vec<SeatId> = held.iter().map(|seat| hall.seats[*seat as usize].clone()).collect();
                let (seats, fares) = ledger::refunded(Some(reason), entry.seats, entry.fares, &held);
                let amount = fares.total(&seats, |seat| hall.plan_price(seat));
                self.owed.insert(entry.refund?, RefundAmount::due(amount));
                self.unbooked_holds.insert(entry.refund?, index);
                let booking = entry.booking?;
                let payment = entry.payment?.clone();
                self.refunds.push(Refund { when, booking, hold: index, payment, reason });
            }
            _ => {}
        }
        Some(())
    }

    fn apply_to_booking(
        &mut self,
        when: EventTime,
        actor: &str,
        entry: &Entry<'_>,
        halls: &Halls,
    ) -> Option<()> {
        let id = entry.booking?;
        let mut note = |follow_up| self.later.entry(id).or_default().push((when, actor.into(), follow_up));
        if matches!(entry.cause, Cause::Refunded | Cause::RefundFailed { .. }) {
            note(match entry.cause {
                Cause::RefundFailed { .. } => BookingFollowUp::RefundFailed,
                _ if entry.is_taken_over => BookingFollowUp::RefundTakenOver,
                _ => BookingFollowUp::PaidBack,
            });
            let owed = self.owed.get_mut(&entry.refund?)?;
            owed.is_paid = entry.cause == Cause::Refunded;
            owed.is_taken_over = entry.is_taken_over;
            return Some(());
        }

        let booking = &mut self.bookings[*self.booking_indexes.get(&id)? as usize];
        let showing = self.holds[booking.hold as usize].showing;
        let seats = seat_indexes(halls, showing, entry.seats);
        match entry.cause {
            Cause::Cancelled => {
                booking.end_seat_periods(&seats, when, SeatLossReason::Cancelled);
                booking.cancelled.push(Cancellation {
                    when,
                    actor: actor.into(),
                    seats,
                    refund: entry.refund,
                });

                booking.fares = entry.fares.restricted_to(entry.remaining);
                let hall = &halls.showing_at(showing)?.hall;
                let amount = entry.fares.total(entry.seats, |seat| hall.plan_price(seat));
                self.owed.insert(entry.refund?, RefundAmount::due(amount));
            }
            Cause::MovedFrom { .. } => booking.end_seat_periods(&seats, when, SeatLossReason::Moved),
            Cause::MovedTo => {
                booking.stays.extend(new_seat_periods(&seats, when));
                booking.fares = entry.fares.restricted_to(entry.remaining);
                note(BookingFollowUp::Moved);
            }
            Cause::Paid(amount) => note(BookingFollowUp::Paid(amount.clone())),
            Cause::CheckedIn(scan) => note(BookingFollowUp::CameIn(scan.door.into(), scan.at)),
            Cause::CheckInUndone(scan) => note(BookingFollowUp::CheckInUndone(scan.door.into())),
            Cause::CodeReplaced => note(BookingFollowUp::CodeReplaced(entry.reference?.into())),
            _ => {}
        }
        Some(())
    }
}
