//! Collects the changes of a batch of events as rows, for bulk writes.

use std::collections::{BTreeMap, HashMap};

use usher_events::event::HallChanged;
use usher_events::halls::ShownName;
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId,
};
use usher_events::plan::{Plan, Showing};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::change::MissingField;
use super::{
    BookingEdit, BookingView, Change, HoldEdit, HoldView, Refund, Repayment, SeatHistoryEntry,
    SettlementView, StaffAction,
};
use crate::store::PositionedEvent;

/// A batch's changes to one showing's seats: how often the seat map version was incremented, and each changed
/// seat's final state with the number of increments up to that change.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct SeatRows {
    pub(super) version_increments: u64,
    /// The net change of the number of seats that are set aside.
    pub(super) set_aside_change: i64,
    pub(super) seats: HashMap<SeatId, (SeatState, u64)>,
}

/// A row of the seats' history.
#[derive(Debug)]
pub(super) struct SeatHistoryRow {
    pub(super) opening: OpeningId,
    pub(super) showing: ShowingId,
    /// The event's offset, and the change's index within the event.
    pub(super) position: (Offset, i32),
    pub(super) seats: Vec<SeatId>,
    pub(super) entry: SeatHistoryEntry,
}

/// A new name of a venue or a hall.
#[derive(Debug)]
pub(super) struct ShownNameRow {
    pub(super) opening: OpeningId,
    /// The event's offset, and the change's index within the event.
    pub(super) position: (Offset, i32),
    pub(super) at: Timestamp,
    pub(super) stated: ShownName,
}

/// The rows that a batch writes. Only the final state of each row is retained.
#[derive(Debug, Default)]
pub(super) struct BookingRows {
    pub(super) plans: Vec<(OpeningId, PlanName, Box<Plan>)>,
    pub(super) showings: Vec<(OpeningId, Showing)>,
    /// New values for showings, which are written after `showings`.
    pub(super) showing_patches: BTreeMap<(OpeningId, ShowingId), Showing>,
    pub(super) seats: BTreeMap<(OpeningId, ShowingId), SeatRows>,
    pub(super) holds: HashMap<(OpeningId, HoldId), HoldView>,
    pub(super) hold_patches: HashMap<(OpeningId, HoldId), HoldEdit>,
    pub(super) bookings: HashMap<(OpeningId, BookingId), BookingView>,
    pub(super) booking_edits: HashMap<(OpeningId, BookingId), Vec<(Offset, BookingEdit)>>,
    pub(super) settlements: Vec<(OpeningId, HoldId, PaymentReference, SettlementView)>,
    pub(super) staff_actions: Vec<(OpeningId, Offset, StaffAction)>,
    pub(super) seat_history: Vec<SeatHistoryRow>,
    pub(super) refunds: Vec<(OpeningId, Refund)>,
    pub(super) refunds_paid: Vec<(OpeningId, RefundId, Option<Repayment>, Offset)>,
    pub(super) shown_names: Vec<ShownNameRow>,
    /// The hall changes of one event, which are applied after all other rows.
    pub(super) hall_changes: Option<(OpeningId, Vec<HallChanged>)>,
}

impl BookingRows {
    /// Converts `events` to batches of rows, which must be written in order. A hall change ends a batch, because it
    /// replaces the showing's seats. A batch with refunds also ends before any update of a showing, because each refund
    /// records whether its showing was cancelled when the refund became due.
    pub(super) fn from_events(events: &[PositionedEvent]) -> Result<Vec<Self>, MissingField> {
        let mut parts = Vec::new();
        let mut rows = Self::default();
        for located in events {
            let mut incremented_showings = Vec::new();
            for (nth, change) in (0..).zip(Change::try_from_event(located)?) {
                if !rows.refunds.is_empty() && matches!(change, Change::ShowingIs(_)) {
                    parts.push(std::mem::take(&mut rows));
                }
                rows.add(&located.opening, (located.offset, nth), change, &mut incremented_showings);
            }
            if rows.hall_changes.is_some() {
                parts.push(std::mem::take(&mut rows));
            }
        }
        parts.push(rows);
        Ok(parts)
    }

    fn add(
        &mut self,
        opening: &OpeningId,
        at: (Offset, i32),
        change: Change,
        incremented_showings: &mut Vec<ShowingId>,
    ) {
        let opening = opening.clone();
        match change {
            Change::Plan(name, plan) => self.plans.push((opening, name, plan)),
            Change::Showing(showing) => self.showings.push((opening, showing)),
            Change::ShowingIs(showing) => {
                self.showing_patches.insert((opening, showing.showing.clone()), showing);
            }
            Change::Halls(changes) => self.hall_changes = Some((opening, changes)),
            Change::Name(stated, stated_at) => {
                self.shown_names.push(ShownNameRow { opening, position: at, at: stated_at, stated });
            }
            Change::Seats { showing, seats, step } => {
                let rows = self.seats.entry((opening.clone(), showing.clone())).or_default();
                if !incremented_showings.contains(&showing) {
                    rows.version_increments += 1;
                    incremented_showings.push(showing.clone());
                }
                let increment = rows.version_increments;
                rows.seats.extend(seats.iter().map(|seat| (seat.clone(), (step.state, increment))));
                self.seat_history.push(SeatHistoryRow { opening, showing, position: at, seats, entry: step });
            }
            Change::SetAside(showing, change) => {
                let rows = self.seats.entry((opening, showing)).or_default();
                rows.version_increments += 1;
                rows.set_aside_change += change;
            }
            Change::Hold(hold) => drop(self.holds.insert((opening, hold.hold), hold)),
            Change::HoldEdit(hold, edit) => match self.holds.get_mut(&(opening.clone(), hold)) {
                Some(existing) => edit.apply(existing),
                None => self.hold_patches.entry((opening, hold)).or_default().merge(edit),
            },
            Change::Booking(booking) => drop(self.bookings.insert((opening, booking.booking), booking)),
            Change::BookingEdit(booking, edit) => {
                self.booking_edits.entry((opening, booking)).or_default().push((at.0, edit))
            }
            Change::Settlement(hold, payment, settlement) => {
                self.settlements.push((opening, hold, payment, settlement));
            }
            Change::Refund(refund) => self.refunds.push((opening, refund)),
            Change::RefundPaid(refund, repayment) => {
                self.refunds_paid.push((opening, refund, repayment, at.0))
            }
            Change::Operated(action) => self.staff_actions.push((opening, at.0, action)),
        }
    }
}
