//! Translates events into changes of the booking view. Views copy what events state and infer nothing.

use usher_events::event::{Event, HallChanged};
use usher_events::ids::{BookingId, HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId};
use usher_events::ledger::{Cause, Entry, Scan};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Fares;
use usher_events::states::{BookingState, HoldState};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, writer_events};
use usher_log::record::Offset;

use super::{
    BookingEdit, BookingView, CheckIn, HoldView, Refund, SeatHistoryEntry, SettlementView, StaffAction,
};
use crate::store::{Deadline, PositionedEvent, Takeover};

/// One change of a booking view.
#[derive(Debug, Clone, PartialEq)]
pub enum Change {
    /// Adds a seating plan.
    Plan(PlanName, Box<Plan>),
    /// Adds a showing, with all seats of its plan.
    Showing(Showing),
    /// Updates a showing's details, such as its title, time or cancellation.
    ShowingIs(Showing),
    /// Assigns a showing another plan, or resets its seats.
    Hall(HallChanged),
    /// Changes the state of some seats.
    Seats {
        /// The showing that the seats belong to.
        showing: ShowingId,
        /// The seats that change.
        seats: Vec<SeatId>,
        /// The seats' new state, and who caused the change.
        step: SeatHistoryEntry,
    },
    /// Adds a hold.
    Hold(HoldView),
    /// Updates a hold.
    HoldEdit(HoldId, HoldEdit),
    /// Adds a booking.
    Booking(BookingView),
    /// Updates a booking.
    BookingEdit(BookingId, BookingEdit),
    /// Adds a refund that is due.
    Refund(Refund),
    /// Marks a refund as paid.
    RefundPaid(RefundId, Timestamp),
    /// Records whether a payment resulted in a booking or a refund.
    Settlement(HoldId, PaymentReference, SettlementView),
    /// Records an operator's action.
    Operated(StaffAction),
}

/// A partial update of an existing hold.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct HoldEdit {
    pub(super) state: Option<HoldState>,
    pub(super) seats: Option<(Vec<SeatId>, Fares)>,
    pub(super) expires_at: Option<Deadline>,
    pub(super) awaits_slow_payment: Option<bool>,
    /// The partition's latest change of writer when the hold ended. Later ones do not extend its deadline.
    pub(super) takeover_at_end: Option<Takeover>,
    pub(super) changed: Offset,
}

impl HoldEdit {
    /// Merges `later` into this edit; its fields take precedence.
    pub(super) fn merge(&mut self, later: Self) {
        *self = Self {
            state: later.state.or(self.state),
            seats: later.seats.or(self.seats.take()),
            expires_at: later.expires_at.or(self.expires_at),
            awaits_slow_payment: later.awaits_slow_payment.or(self.awaits_slow_payment),
            takeover_at_end: later.takeover_at_end.or(self.takeover_at_end),
            changed: later.changed,
        };
    }

    pub(super) fn apply(self, hold: &mut HoldView) {
        hold.changed = self.changed;
        hold.state = self.state.unwrap_or(hold.state);
        hold.slow = self.awaits_slow_payment.unwrap_or(hold.slow);
        hold.expires_at = self.expires_at.unwrap_or(hold.expires_at);
        hold.expires_at.at = hold.expires_at.effective_at(self.takeover_at_end);
        if let Some(seats) = self.seats {
            (hold.seats, hold.fares) = seats;
        }
    }
}

impl Change {
    /// Returns the changes that an event makes to the booking view, in order.
    pub fn from_event(located: &PositionedEvent) -> Vec<Self> {
        let mut changes: Vec<Self> =
            StaffAction::from_event(located).map(Self::Operated).into_iter().collect();
        Self::push_setup_changes(&located.event, &mut changes);
        let entries = located.ledger();
        let mut vacated = &[][..];
        for entry in &entries {
            Self::push_entry_changes(located, entry, vacated, &mut changes);
            vacated = entry.seats;
        }
        changes.extend(
            entries
                .iter()
                .filter_map(|entry| Refund::from_entry(entry, located.event.at(), located.offset))
                .map(Self::Refund),
        );
        changes.extend(entries.iter().filter_map(|entry| {
            let step = SeatHistoryEntry::from_entry(entry, &located.event)?;
            Some(Self::Seats { showing: entry.showing?.clone(), seats: entry.seats.to_vec(), step })
        }));
        changes
    }

    fn push_setup_changes(event: &Event, changes: &mut Vec<Self>) {
        match event {
            Event::OpeningScheduled(event) => {
                let plans = event.plans.iter();
                changes.extend(plans.map(|(name, plan)| Self::Plan(name.clone(), Box::new(plan.clone()))));
                changes.extend(event.showings.iter().cloned().map(Self::Showing));
            }
            Event::PlanAdded(event) => {
                changes.push(Self::Plan(event.name.clone(), Box::new(event.plan.clone())))
            }
            Event::ShowingAdded(event) => changes.push(Self::Showing(event.showing.clone())),
            Event::ShowingChanged(event) => changes.push(Self::ShowingIs(event.showing.clone())),
            Event::HouseSeatsReleased(event) => changes.push(Self::ShowingIs(event.showing.clone())),
            Event::HallChanged(event) => changes.push(Self::Hall(event.clone())),
            Event::OpeningRescheduled(_)
            | Event::PolicyChanged(_)
            | Event::MessageChanged(_)
            | Event::GateChanged(_)
            | Event::OpeningOpened(_)
            | Event::OpeningPaused(_)
            | Event::OpeningResumed(_)
            | Event::OpeningDrained(_)
            | Event::OpeningClosed(_)
            | queue_events!()
            | sale_events!()
            | writer_events!() => {}
        }
    }

    /// Appends the view changes for one seat, hold or booking `entry` of an event. For a seat move, `vacated`
    /// holds the old seats, from the previous entry.
    fn push_entry_changes(
        located: &PositionedEvent,
        entry: &Entry<'_>,
        vacated: &[SeatId],
        changes: &mut Vec<Self>,
    ) {
        let expires_at = entry.deadline.map(|at| Deadline { at, given: located.offset });
        let remaining = || (entry.remaining.to_vec(), entry.fares.restricted_to(entry.remaining));
        let hold =
            |edit| entry.hold.map(|hold| Self::HoldEdit(hold, HoldEdit { changed: located.offset, ..edit }));
        let ended = |state, takeover_at_end| {
            hold(HoldEdit { state: Some(state), takeover_at_end, ..HoldEdit::default() })
        };
        let booking = |edit| entry.booking.map(|booking| Self::BookingEdit(booking, edit));
        let reseated = || {
            booking(BookingEdit::Seats(entry.remaining.to_vec(), entry.fares.restricted_to(entry.remaining)))
        };
        let settled = |refund| {
            Some(Self::Settlement(
                entry.hold?,
                entry.payment?.clone(),
                SettlementView { booking: entry.booking?, refund },
            ))
        };
        let check_in = |Scan { check_in, door, at }| CheckIn {
            at,
            door: door.to_owned(),
            check_in: Some(check_in),
            seats: entry.seats.to_vec(),
        };

        let takeover = located.before.takeover;
        let change = match entry.cause {
            Cause::Held => new_hold(entry, expires_at, located.offset).map(Self::Hold),
            Cause::Swapped => hold(HoldEdit { seats: Some(remaining()), ..HoldEdit::default() }),
            Cause::Extended => hold(HoldEdit { expires_at, ..HoldEdit::default() }),
            Cause::PaymentStarted | Cause::PaymentEnded => expires_at.and_then(|_| {
                hold(HoldEdit {
                    expires_at,
                    awaits_slow_payment: Some(entry.cause == Cause::PaymentStarted),
                    ..HoldEdit::default()
                })
            }),
            Cause::Released => ended(HoldState::Released, takeover),
            Cause::Expired => ended(HoldState::Expired, takeover),
            Cause::Booked { late } => {
                changes.extend(ended(HoldState::Booked, takeover.filter(|_| !late)));
                changes.extend(new_booking(entry, late, located).map(Self::Booking));
                settled(None)
            }
            Cause::Unbooked(reason) => settled(Some(reason)),
            Cause::Paid(_) => booking(BookingEdit::Paid(located.event.at())),
            Cause::Cancelled => reseated(),
            Cause::MovedTo => {
                let pairs = vacated.iter().cloned().zip(entry.seats.iter().cloned());
                changes.extend(booking(BookingEdit::Moved(pairs.collect())));
                reseated()
            }
            Cause::CheckedIn(scan) => booking(BookingEdit::CheckIn(check_in(scan))),
            Cause::CheckInUndone(scan) => booking(BookingEdit::UndoCheckIn(check_in(scan))),
            Cause::CodeReplaced => {
                entry.reference.and_then(|new| booking(BookingEdit::Reference(new.to_owned())))
            }
            Cause::Refunded => entry.refund.map(|refund| Self::RefundPaid(refund, located.event.at())),
            Cause::Blocked(_) | Cause::Unblocked | Cause::SwappedOut | Cause::MovedFrom { .. } => None,
        };
        changes.extend(change);
    }
}

fn new_hold(entry: &Entry<'_>, expires_at: Option<Deadline>, changed: Offset) -> Option<HoldView> {
    Some(HoldView {
        hold: entry.hold?,
        ticket: entry.ticket?,
        showing: entry.showing?.clone(),
        seats: entry.seats.to_vec(),
        state: HoldState::Live,
        expires_at: expires_at?,
        booking: None,
        former_plan: None,
        fares: entry.fares.clone(),
        slow: false,
        changed,
    })
}

fn new_booking(entry: &Entry<'_>, late: bool, located: &PositionedEvent) -> Option<BookingView> {
    Some(BookingView {
        booking: entry.booking?,
        ticket: entry.ticket?,
        hold: entry.hold?,
        showing: entry.showing?.clone(),
        seats: entry.seats.to_vec(),
        state: BookingState::Booked,
        payment_reference: entry.payment?.clone(),
        reference: entry.reference.map(ToOwned::to_owned),
        late,
        booked_at: Some(located.event.at()),
        unpaid: located.by_visitor,
        paid_at: None,
        check_ins: Vec::new(),
        fares: entry.fares.clone(),
        former_references: Vec::new(),
        changed: located.offset,
    })
}
