//! Translates events into changes of the booking view. Views copy what events state and infer nothing.

use usher_events::event::{Event, ExchangeOrder, HallChanged, RefundReason};
use usher_events::halls::ShownName;
use usher_events::ids::{BookingId, HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId};
use usher_events::ledger::{Cause, Entry, Scan};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Fares;
use usher_events::states::{BookingState, HoldState};
use usher_events::time::Timestamp;
use usher_events::{queue_events, sale_events, writer_events};
use usher_log::record::Offset;

use super::{
    BookingEdit, BookingView, CheckIn, HoldView, Refund, Repayment, SeatHistoryEntry, SettlementView,
    StaffAction, UnfinishedExchange, set_aside_changes,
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
    /// Assigns distinct showings other plans, or resets their seats. An event has at most one such change.
    Halls(Vec<HallChanged>),
    /// Gives a venue or a hall a new name from this time on.
    Name(ShownName, Timestamp),
    /// Changes the state of some seats.
    Seats {
        /// The showing that the seats belong to.
        showing: ShowingId,
        /// The seats that change.
        seats: Vec<SeatId>,
        /// The seats' new state, and who caused the change.
        step: SeatHistoryEntry,
    },
    /// Raises or lowers the number of a showing's seats that are set aside. An event has at most one per showing.
    SetAside(ShowingId, i64),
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
    /// Marks a refund as paid, or with `None`, as failed and due again.
    RefundPaid(RefundId, Option<Repayment>),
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

/// A ledger entry lacks a field that its cause implies. The view would be wrong without the change, so it stops.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("a ledger entry has no `{0}`, which is a bug in usher")]
pub(super) struct MissingField(&'static str);

pub(super) fn required<T>(field: Option<T>, name: &'static str) -> Result<T, MissingField> {
    field.ok_or(MissingField(name))
}

impl Change {
    /// Returns the changes that an event makes to the booking view, in order. If its ledger entries are incomplete, this
    /// logs an error and returns none.
    pub fn from_event(located: &PositionedEvent) -> Vec<Self> {
        Self::try_from_event(located).unwrap_or_else(|error| {
            tracing::error!(opening = %located.opening, offset = located.offset, %error, "cannot translate an event");
            Vec::new()
        })
    }

    pub(super) fn try_from_event(located: &PositionedEvent) -> Result<Vec<Self>, MissingField> {
        Self::from_entries(located, &located.ledger())
    }

    fn from_entries(located: &PositionedEvent, entries: &[Entry<'_>]) -> Result<Vec<Self>, MissingField> {
        let mut changes: Vec<Self> =
            StaffAction::from_event(located).map(Self::Operated).into_iter().collect();
        let mut halls = Vec::new();
        located.event.parts().for_each(|part| Self::push_setup_changes(&part, &mut changes, &mut halls));
        changes.extend((!halls.is_empty()).then_some(Self::Halls(halls)));
        let names = located.event.hall_facts().into_iter().flat_map(|facts| &facts.names);
        changes.extend(names.map(|stated| Self::Name(stated.clone(), located.event.at())));
        let set_aside = set_aside_changes(&located.event).into_iter();
        changes.extend(set_aside.map(|(showing, change)| Self::SetAside(showing.clone(), change)));

        let mut vacated = &[][..];
        for entry in entries {
            changes.extend(Self::from_entry(located, entry, vacated)?);
            vacated = entry.seats;
        }
        for entry in entries {
            changes.extend(Refund::from_entry(entry, located)?.map(Self::Refund));
        }

        // The seats that an exchange keeps are held only within its event, so their history leaves that out.
        let is_exchange = entries.iter().any(|entry| entry.exchange.is_some());
        for entry in entries.iter().filter(|entry| !is_exchange || entry.booking.is_some()) {
            if let Some(step) = SeatHistoryEntry::from_entry(entry, &located.event) {
                let showing = required(entry.showing, "showing")?.clone();
                changes.push(Self::Seats { showing, seats: entry.seats.to_vec(), step });
            }
        }
        Ok(changes)
    }

    fn push_setup_changes(event: &Event, changes: &mut Vec<Self>, halls: &mut Vec<HallChanged>) {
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
            Event::HallChanged(event) => halls.push(event.clone()),
            Event::OpeningRescheduled(_)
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
            | queue_events!()
            | sale_events!()
            | writer_events!() => {}
        }
    }

    /// Returns the changes of holds, bookings and payments for one `entry` of an event. For a seat move, `vacated`
    /// holds the old seats, from the previous entry.
    fn from_entry(
        located: &PositionedEvent,
        entry: &Entry<'_>,
        vacated: &[SeatId],
    ) -> Result<Vec<Self>, MissingField> {
        let expires_at = entry.deadline.map(|at| Deadline { at, given: located.offset });
        let remaining = || (entry.remaining.to_vec(), entry.fares.restricted_to(entry.remaining));
        let hold = |edit| {
            required(entry.hold, "hold")
                .map(|hold| Self::HoldEdit(hold, HoldEdit { changed: located.offset, ..edit }))
        };
        let ended = |state, takeover_at_end| {
            hold(HoldEdit { state: Some(state), takeover_at_end, ..HoldEdit::default() })
        };
        let booking =
            |edit| required(entry.booking, "booking").map(|booking| Self::BookingEdit(booking, edit));
        let reseated = || {
            booking(BookingEdit::Seats(entry.remaining.to_vec(), entry.fares.restricted_to(entry.remaining)))
        };
        let check_in = |Scan { check_in, door, at }| CheckIn {
            at,
            door: door.to_owned(),
            check_in: Some(check_in),
            seats: entry.seats.to_vec(),
        };

        let takeover = located.before.takeover;
        Ok(match entry.cause {
            Cause::Held => vec![Self::Hold(new_hold(entry, expires_at, located.offset)?)],
            Cause::Swapped => vec![hold(HoldEdit { seats: Some(remaining()), ..HoldEdit::default() })?],
            Cause::Extended => {
                let expires_at = Some(required(expires_at, "deadline")?);
                vec![hold(HoldEdit { expires_at, ..HoldEdit::default() })?]
            }
            // Only a slow payment changes the hold.
            Cause::PaymentStarted | Cause::PaymentEnded if expires_at.is_none() => Vec::new(),
            Cause::PaymentStarted | Cause::PaymentEnded => {
                let awaits_slow_payment = Some(entry.cause == Cause::PaymentStarted);
                vec![hold(HoldEdit { expires_at, awaits_slow_payment, ..HoldEdit::default() })?]
            }
            Cause::Released => vec![ended(HoldState::Released, takeover)?],
            Cause::Expired => vec![ended(HoldState::Expired, takeover)?],
            Cause::Booked { late } => vec![
                ended(HoldState::Booked, takeover.filter(|_| !late))?,
                Self::Booking(new_booking(entry, late, located)?),
                settlement(entry, None)?,
            ],
            Cause::Unbooked(reason) => vec![settlement(entry, Some(reason))?],
            Cause::Paid(_) => {
                let stated = located.metadata();
                vec![booking(BookingEdit::Paid(stated.money_moved_at(located.event.at()), stated.method))?]
            }
            Cause::Cancelled => match entry.exchange {
                Some(new) => vec![reseated()?, booking(BookingEdit::ExchangedFor(Box::new(new.clone())))?],
                None => vec![reseated()?],
            },
            Cause::MovedTo => {
                let pairs = vacated.iter().cloned().zip(entry.seats.iter().cloned());
                vec![booking(BookingEdit::Moved(pairs.collect()))?, reseated()?]
            }
            Cause::CheckedIn(scan) => vec![booking(BookingEdit::CheckIn(check_in(scan)))?],
            Cause::CheckInUndone(scan) => vec![booking(BookingEdit::UndoCheckIn(check_in(scan)))?],
            Cause::ExchangeStarted(order) => {
                vec![booking(BookingEdit::UnfinishedExchange(Some(Box::new(new_exchange(entry, order)?))))?]
            }
            Cause::ExchangeUndone => vec![booking(BookingEdit::UnfinishedExchange(None))?],
            Cause::CodeReplaced => {
                vec![booking(BookingEdit::Reference(required(entry.reference, "reference")?.to_owned()))?]
            }
            Cause::Refunded => {
                let repayment = Repayment {
                    at: located.event.at(),
                    method: located.metadata().method,
                    is_taken_over: entry.is_taken_over,
                };
                vec![Self::RefundPaid(required(entry.refund, "refund")?, Some(repayment))]
            }
            Cause::RefundFailed { .. } => vec![Self::RefundPaid(required(entry.refund, "refund")?, None)],
            Cause::Blocked(_) | Cause::Unblocked | Cause::SwappedOut | Cause::MovedFrom { .. } => Vec::new(),
        })
    }
}

fn settlement(entry: &Entry<'_>, refund: Option<RefundReason>) -> Result<Change, MissingField> {
    Ok(Change::Settlement(
        required(entry.hold, "hold")?,
        required(entry.payment, "payment")?.clone(),
        SettlementView { booking: required(entry.booking, "booking")?, refund },
    ))
}

fn new_hold(
    entry: &Entry<'_>,
    expires_at: Option<Deadline>,
    changed: Offset,
) -> Result<HoldView, MissingField> {
    Ok(HoldView {
        hold: required(entry.hold, "hold")?,
        ticket: required(entry.ticket, "ticket")?,
        showing: required(entry.showing, "showing")?.clone(),
        seats: entry.seats.to_vec(),
        state: HoldState::Live,
        expires_at: required(expires_at, "deadline")?,
        booking: None,
        former_plan: None,
        fares: entry.fares.clone(),
        slow: false,
        changed,
    })
}

fn new_booking(
    entry: &Entry<'_>,
    late: bool,
    located: &PositionedEvent,
) -> Result<BookingView, MissingField> {
    Ok(BookingView {
        booking: required(entry.booking, "booking")?,
        ticket: required(entry.ticket, "ticket")?,
        hold: required(entry.hold, "hold")?,
        showing: required(entry.showing, "showing")?.clone(),
        seats: entry.seats.to_vec(),
        state: BookingState::Booked,
        payment_reference: required(entry.payment, "payment")?.clone(),
        reference: entry.reference.map(ToOwned::to_owned),
        late,
        booked_at: Some(located.event.at()),
        unpaid: located.by_visitor,
        paid_at: None,
        method: located.metadata().method,
        exchanged_from: entry.exchange.cloned().map(Box::new),
        exchanged_for: None,
        unfinished_exchange: None,
        check_ins: Vec::new(),
        fares: entry.fares.clone(),
        former_references: Vec::new(),
        changed: located.offset,
    })
}

fn new_exchange(entry: &Entry<'_>, order: &ExchangeOrder) -> Result<UnfinishedExchange, MissingField> {
    Ok(UnfinishedExchange {
        new: required(entry.exchange, "exchange")?.clone(),
        hold: order.hold,
        seats: order.seats.clone(),
        method: order.method,
        key: entry.actor.map(|actor| actor.name.to_owned()),
    })
}

#[cfg(test)]
mod tests {
    use usher_events::event::CodeReplaced;
    use usher_events::ids::{OpeningId, Ticket};

    use super::*;
    use crate::store::Checkpoint;

    #[test]
    fn an_entry_without_its_booking_is_an_error_and_not_a_skipped_change() {
        let replaced = CodeReplaced {
            at: Timestamp(0),
            booking: BookingId(uuid::Uuid::from_u128(1)),
            ticket: Ticket::HOUSE,
            payment_reference: PaymentReference::new("payment-1").unwrap(),
            showing: ShowingId::new("evening").unwrap(),
            reference: "K7M-4QXA".to_owned(),
        };
        let located = PositionedEvent {
            offset: 0,
            opening: OpeningId::new("concert").unwrap(),
            event: Event::from(replaced).into(),
            value: Vec::new().into(),
            operator: None,
            by_visitor: false,
            before: Checkpoint::default(),
        };
        let complete = located.ledger()[0];
        let incomplete = Entry { booking: None, ..complete };

        assert!(matches!(
            Change::from_entries(&located, &[complete]).unwrap()[..],
            [Change::BookingEdit(..)]
        ));
        assert_eq!(Change::from_entries(&located, &[incomplete]), Err(MissingField("booking")));
    }
}
