//! The seat ledger: what each event does to seats and money.
//!
//! Views, analytics, histories, webhooks, exports and reports read these entries and never the hold and booking
//! events themselves. The aggregate and the audit's rule checker do not use the ledger, so they can check it.
//!
//! An event's entries depend on that event alone, so a projection can resume anywhere without state of its own.

mod bookings;

use crate::event::{
    CheckInUndone, Event, ExchangeLink, ExchangeOrder, RefundReason, ReleasedHold, TicketsRemoved,
    VisitsEnded,
};
use crate::ids::{
    ActorHeader, BookingId, CheckInId, HoldId, PaymentReference, RefundId, SeatId, ShowingId, Ticket,
};
use crate::plan::Money;
use crate::prices::{Fare, Fares};
use crate::states::SeatState;
use crate::time::Timestamp;

/// A check-in at a door.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scan<'a> {
    /// The check-in's id.
    pub check_in: CheckInId,
    /// The name of the venue door where the guests checked in.
    pub door: &'a str,
    /// When the guests came in.
    pub at: Timestamp,
}

/// The kind of change that a ledger entry records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause<'a> {
    /// Seats were taken off sale, with the given reason.
    Blocked(&'a str),
    /// Blocked seats went back on sale.
    Unblocked,
    /// A hold began.
    Held,
    /// A swap removed these seats from a hold. The next ledger entry is `Swapped`.
    SwappedOut,
    /// A hold's seats were swapped. The entry lists all seats of the hold after the swap.
    Swapped,
    /// A hold has a later deadline.
    Extended,
    /// A payment started. The entry has a new hold deadline if the payment method is slow.
    PaymentStarted,
    /// A payment failed. The entry has a new hold deadline if no slow payment is still pending.
    PaymentEnded,
    /// A hold was released, or ended with its visit.
    Released,
    /// A hold expired.
    Expired,
    /// A hold became a booking.
    Booked {
        /// Whether the hold had already expired when it was booked.
        late: bool,
    },
    /// Staff collected this amount for a booking that its visitor had confirmed without paying.
    Paid(&'a Money),
    /// A booking moved away from these seats. The next ledger entry is `MovedTo`.
    MovedFrom {
        /// The reason for blocking the vacated seats, or `None` if they go on sale.
        blocked: Option<&'a str>,
    },
    /// A booking moved to these seats. Each replaces the seat at the same index in the `MovedFrom` entry.
    MovedTo,
    /// Booked seats were cancelled.
    Cancelled,
    /// A payment did not become a booking. If the entry lists no seats, the payment was for the hold's seats.
    Unbooked(RefundReason),
    /// A refund was paid.
    Refunded,
    /// The shop's refund has failed, and staff must pay it.
    RefundFailed {
        /// Whether the refund had been marked as paid.
        was_paid: bool,
    },
    /// Guests checked in. If the entry lists no seats, the check-in covers the whole booking.
    CheckedIn(Scan<'a>),
    /// Staff undid a check-in.
    CheckInUndone(Scan<'a>),
    /// A booking has a new reference and door code.
    CodeReplaced,
    /// An exchange across openings began. It ends with `Cancelled` or `ExchangeUndone`.
    ExchangeStarted(&'a ExchangeOrder),
    /// An exchange across openings ended without a new booking.
    ExchangeUndone,
}

/// One change to seats of one showing, or to a payment for them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Entry<'a> {
    /// The kind of change.
    pub cause: Cause<'a>,
    /// Who caused the event, if the caller of [`entries`] supplied that.
    pub actor: Option<ActorHeader<'a>>,
    /// The showing, or `None` if the event identifies only a hold or a refund.
    pub showing: Option<&'a ShowingId>,
    /// The affected seats.
    pub seats: &'a [SeatId],
    /// All seats of the hold or booking after the change, if the entry changes its seats.
    pub remaining: &'a [SeatId],
    /// The seats' fares at the time of the event. Unlisted seats have their plan's price.
    pub fares: &'a Fares,
    /// The queue ticket that owns the hold or booking.
    pub ticket: Option<Ticket>,
    /// The id of the affected hold. `None` if the entry is about an existing booking.
    pub hold: Option<HoldId>,
    /// The hold's new deadline.
    pub deadline: Option<Timestamp>,
    /// The booking's id, or the id that a failed booking request asked for.
    pub booking: Option<BookingId>,
    /// The booking's new reference.
    pub reference: Option<&'a str>,
    /// The shop's reference for the payment.
    pub payment: Option<&'a PaymentReference>,
    /// The refund that is due, was paid or has failed.
    pub refund: Option<RefundId>,
    /// Whether staff paid the refund of an online payment, in the shop's place.
    pub is_taken_over: bool,
    /// The other booking of an exchange: the old one if the cause is `Booked`, and otherwise the new one.
    pub exchange: Option<&'a ExchangeLink>,
}

static EMPTY_FARES: Fares = Fares(std::collections::BTreeMap::new());

impl<'a> Entry<'a> {
    fn new(cause: Cause<'a>) -> Self {
        Self {
            cause,
            actor: None,
            showing: None,
            seats: &[],
            remaining: &[],
            fares: &EMPTY_FARES,
            ticket: None,
            hold: None,
            deadline: None,
            booking: None,
            reference: None,
            payment: None,
            refund: None,
            is_taken_over: false,
            exchange: None,
        }
    }

    fn for_hold(cause: Cause<'a>, ticket: Ticket, hold: HoldId) -> Self {
        Self { ticket: Some(ticket), hold: Some(hold), ..Self::new(cause) }
    }

    fn for_booking(cause: Cause<'a>, ticket: Ticket, booking: BookingId) -> Self {
        Self { ticket: Some(ticket), booking: Some(booking), ..Self::new(cause) }
    }

    fn for_ended_hold(cause: Cause<'a>, ticket: Ticket, released: &'a ReleasedHold) -> Self {
        Self::for_hold(cause, ticket, released.hold).with_seats(&released.showing, &released.seats)
    }

    fn with_seats(self, showing: &'a ShowingId, seats: &'a [SeatId]) -> Self {
        Self { showing: Some(showing), seats, ..self }
    }

    fn with_remaining(self, remaining: &'a [SeatId], fares: &'a Fares) -> Self {
        Self { remaining, fares, ..self }
    }

    /// The seats' state before and after the entry. A swap reports all its seats as previously free, even
    /// those that the hold already had.
    fn seat_state_transition(&self) -> Option<(SeatState, SeatState)> {
        use SeatState::{Blocked, Booked, Free, Held};
        Some(match self.cause {
            Cause::Blocked(_) => (Free, Blocked),
            Cause::Unblocked => (Blocked, Free),
            Cause::Held | Cause::Swapped => (Free, Held),
            Cause::SwappedOut | Cause::Released | Cause::Expired => (Held, Free),
            Cause::Booked { late: false } => (Held, Booked),
            Cause::Booked { late: true } | Cause::MovedTo => (Free, Booked),
            Cause::MovedFrom { blocked: Some(_) } => (Booked, Blocked),
            Cause::MovedFrom { blocked: None } | Cause::Cancelled => (Booked, Free),
            Cause::Extended
            | Cause::PaymentStarted
            | Cause::PaymentEnded
            | Cause::Paid(_)
            | Cause::Unbooked(_)
            | Cause::Refunded
            | Cause::RefundFailed { .. }
            | Cause::CheckedIn(_)
            | Cause::CheckInUndone(_)
            | Cause::CodeReplaced
            | Cause::ExchangeStarted(_)
            | Cause::ExchangeUndone => return None,
        })
    }

    /// The seats' previous state, or `None` if the entry does not change it.
    pub(crate) fn former_state(&self) -> Option<SeatState> {
        self.seat_state_transition().map(|(before, _)| before)
    }

    /// The seats' new state, or `None` if the entry does not change it.
    pub fn state(&self) -> Option<SeatState> {
        self.seat_state_transition().map(|(_, after)| after)
    }

    /// The change in the number of blocked seats.
    pub fn blocked(&self) -> i64 {
        let is_blocked = |state| i64::from(state == Some(SeatState::Blocked));
        (is_blocked(self.state()) - is_blocked(self.former_state())) * self.seats.len() as i64
    }

    /// The numbers of seats booked and cancelled by this entry. A move counts as neither.
    pub fn turnover(&self) -> (usize, usize) {
        let seats_if = |counts| if counts { self.seats.len() } else { 0 };
        (seats_if(matches!(self.cause, Cause::Booked { .. })), seats_if(self.cause == Cause::Cancelled))
    }

    /// Whether the seats belong to the venue's own ticket. Such seats count as booked, but not as sold.
    pub fn is_house(&self) -> bool {
        self.ticket == Some(Ticket::HOUSE)
    }

    /// The id of the refund that this entry creates, if any.
    pub fn refund_due(&self) -> Option<RefundId> {
        self.refund.filter(|_| !matches!(self.cause, Cause::Refunded | Cause::RefundFailed { .. }))
    }

    /// Whether this is the first of the two entries that record a seat swap or a booking move.
    pub fn is_first_half(&self) -> bool {
        matches!(self.cause, Cause::SwappedOut | Cause::MovedFrom { .. })
    }
}

/// Returns the seats and fares that a refund covers: the `listed` seats, or the `held` ones if none are
/// listed.
pub fn refunded(
    reason: Option<RefundReason>,
    listed: &[SeatId],
    fares: &Fares,
    held: &[SeatId],
) -> (Vec<SeatId>, Fares) {
    match (listed, reason) {
        // Before log format 3, the event does not list the seats that the mismatched payment was for.
        ([], Some(RefundReason::OtherSeats)) => {
            (held.to_vec(), Fares(held.iter().map(|seat| (seat.clone(), Fare::default())).collect()))
        }
        ([], _) => (held.to_vec(), fares.restricted_to(held)),
        _ => (listed.to_vec(), fares.restricted_to(listed)),
    }
}

/// Returns the name of a refund's cause. `reason` is `None` for cancelled seats. Refund events do not record whether
/// the showing had been cancelled at the time, so the caller passes that in.
pub fn refund_cause(reason: Option<RefundReason>, was_showing_cancelled: bool) -> &'static str {
    match reason {
        None | Some(RefundReason::TooLate) if was_showing_cancelled => "showing-cancelled",
        None => "cancelled",
        Some(RefundReason::TooLate) => "too-late",
        Some(RefundReason::SeatsTaken) => "seats-taken",
        Some(RefundReason::HoldReleased) => "hold-released",
        Some(RefundReason::AlreadyBooked) => "already-booked",
        Some(RefundReason::OtherSeats) => "other-seats",
        Some(RefundReason::TooManySeats) => "too-many-seats",
    }
}

/// Returns the ledger entries of `event` in order, each attributed to `actor`.
pub fn entries<'a>(event: &'a Event, actor: Option<ActorHeader<'a>>) -> Vec<Entry<'a>> {
    let mut entries = Vec::new();
    for_each_entry(event, |entry| entries.push(Entry { actor, ..entry }));
    entries
}

pub(crate) fn for_each_entry<'a>(event: &'a Event, mut add: impl FnMut(Entry<'a>)) {
    match event {
        Event::SeatsBlocked(event) if event.seats.is_empty() => {}
        Event::SeatsBlocked(event) => {
            add(Entry::new(Cause::Blocked(&event.reason)).with_seats(&event.showing, &event.seats))
        }
        Event::SeatsUnblocked(event) => {
            add(Entry::new(Cause::Unblocked).with_seats(&event.showing, &event.seats))
        }
        Event::HouseSeatsReleased(event) if event.unblocked.is_empty() => {}
        Event::HouseSeatsReleased(event) => {
            add(Entry::new(Cause::Unblocked).with_seats(&event.showing.showing, &event.unblocked));
        }
        Event::SeatsHeld(event) => {
            let held = Entry::for_hold(Cause::Held, event.ticket, event.hold)
                .with_seats(&event.showing, &event.seats);
            add(Entry {
                deadline: Some(event.expires_at),
                ..held.with_remaining(&event.seats, &event.fares)
            });
        }
        Event::HoldSwapped(event) => {
            for (cause, seats) in [(Cause::SwappedOut, &event.freed), (Cause::Swapped, &event.seats)] {
                let half = Entry::for_hold(cause, event.ticket, event.hold).with_seats(&event.showing, seats);
                add(Entry {
                    deadline: Some(event.expires_at),
                    ..half.with_remaining(&event.seats, &event.fares)
                });
            }
        }
        Event::HoldExtended(event) => {
            add(Entry {
                deadline: Some(event.expires_at),
                ..Entry::for_hold(Cause::Extended, event.ticket, event.hold)
            });
        }
        Event::PaymentStarted(event) => {
            add(Entry {
                deadline: event.pay_by,
                ..Entry::for_hold(Cause::PaymentStarted, event.ticket, event.hold)
            });
        }
        Event::PaymentEnded(event) => {
            add(Entry {
                deadline: event.expires_at,
                ..Entry::for_hold(Cause::PaymentEnded, event.ticket, event.hold)
            });
        }
        Event::HoldReleased(event) => {
            add(Entry::for_ended_hold(Cause::Released, event.ticket, &event.released))
        }
        Event::HoldsExpired(event) => {
            event
                .holds
                .iter()
                .for_each(|hold| add(Entry::for_ended_hold(Cause::Expired, hold.ticket, &hold.released)));
        }
        Event::VisitorLeft(event) => {
            event
                .released
                .iter()
                .for_each(|hold| add(Entry::for_ended_hold(Cause::Released, event.ticket, hold)));
        }
        Event::VisitsEnded(VisitsEnded { visits, .. })
        | Event::TicketsRemoved(TicketsRemoved { visits, .. }) => {
            for visit in visits {
                visit
                    .released
                    .iter()
                    .for_each(|hold| add(Entry::for_ended_hold(Cause::Released, visit.ticket, hold)));
            }
        }
        Event::BookingConfirmed(event) => add(bookings::confirmed(event)),
        Event::BookingPaid(event) => add(Entry {
            payment: Some(&event.payment_reference),
            ..Entry::for_booking(Cause::Paid(&event.amount), event.ticket, event.booking)
                .with_seats(&event.showing, &[])
        }),
        Event::BookingCancelled(event) => bookings::cancelled(event, &mut add),
        Event::BookingMoved(event) => bookings::moved(event, &mut add),
        Event::BookingExchanged(event) => bookings::exchanged(event, &mut add),
        Event::ExchangeStarted(event) => add(Entry {
            exchange: Some(&event.new),
            ..Entry::for_booking(Cause::ExchangeStarted(&event.order), event.ticket, event.booking)
                .with_seats(&event.showing, &[])
        }),
        Event::ExchangeUndone(event) => add(Entry {
            exchange: Some(&event.new),
            ..Entry::for_booking(Cause::ExchangeUndone, event.ticket, event.booking)
                .with_seats(&event.showing, &[])
        }),
        Event::RefundDue(event) => add(Entry {
            seats: event.seats.as_deref().unwrap_or_default(),
            fares: &event.fares,
            hold: Some(event.hold),
            payment: Some(&event.payment_reference),
            refund: Some(RefundId { booking: event.booking, seats_left: 0 }),
            ..Entry::for_booking(Cause::Unbooked(event.reason), event.ticket, event.booking)
        }),
        Event::RefundPaid(event) => add(Entry {
            payment: Some(&event.payment_reference),
            refund: Some(event.refund),
            is_taken_over: event.taken_over,
            ..Entry::for_booking(Cause::Refunded, event.ticket, event.refund.booking)
        }),
        Event::RefundFailed(event) => {
            let cause = Cause::RefundFailed { was_paid: event.was_paid };
            add(Entry {
                payment: Some(&event.payment_reference),
                refund: Some(event.refund),
                ..Entry::for_booking(cause, event.ticket, event.refund.booking)
            });
        }
        Event::CheckedIn(event) => {
            let scan = Scan { check_in: event.check_in, door: &event.door, at: event.entered_at };
            add(Entry::for_booking(Cause::CheckedIn(scan), event.ticket, event.booking)
                .with_seats(&event.showing, &event.seats));
        }
        Event::CheckInUndone(CheckInUndone {
            check_in, booking, ticket, showing, door, entered_at, ..
        }) => {
            let scan = Scan { check_in: *check_in, door, at: *entered_at };
            add(Entry::for_booking(Cause::CheckInUndone(scan), *ticket, *booking).with_seats(showing, &[]));
        }
        Event::CodeReplaced(event) => add(Entry {
            reference: Some(&event.reference),
            payment: Some(&event.payment_reference),
            ..Entry::for_booking(Cause::CodeReplaced, event.ticket, event.booking)
                .with_seats(&event.showing, &[])
        }),
        Event::OpeningScheduled(_)
        | Event::OpeningRescheduled(_)
        | Event::PlanAdded(_)
        | Event::ShowingAdded(_)
        | Event::ShowingChanged(_)
        | Event::HallChanged(_)
        | Event::ShowingsChanged(_)
        | Event::HallFactsStated(_)
        | Event::PolicyChanged(_)
        | Event::MessageChanged(_)
        | Event::GateChanged(_)
        | Event::OpeningOpened(_)
        | Event::OpeningPaused(_)
        | Event::OpeningResumed(_)
        | Event::OpeningDrained(_)
        | Event::OpeningClosed(_)
        | Event::VisitorJoined(_)
        | Event::TicketMoved(_)
        | Event::LobbyClosed(_)
        | Event::DrawHeld(_)
        | Event::VisitorsAdmitted(_)
        | Event::AdmissionsExpired(_)
        | Event::VisitorsWentAway(_)
        | Event::VisitorsReturned(_)
        | Event::VisitorEntered(_)
        | Event::VisitorWaitlisted(_)
        | Event::VisitorsRequeued(_)
        | Event::TicketsAbandoned(_)
        | Event::SourceRuled(_)
        | Event::VenueWaitStarted(_)
        | Event::VenueWaitStopped(_)
        | Event::VisitorsCalled(_)
        | Event::CallsEnded(_)
        | writer_events!() => {}
    }
}
