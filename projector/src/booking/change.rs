//! What an event changes in a booking view. Views copy and never infer.

use usher_events::event::{Event, HallChanged, ReleasedHold};
use usher_events::ids::{BookingId, HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::states::{BookingState, HoldState};
use usher_events::time::Timestamp;

use super::{BookingView, CheckIn, HoldView, Refund, SeatStep, SettlementView, StaffAction, seat_step};
use crate::store::{Deadline, Located};

/// One change of a booking view.
#[derive(Debug, Clone, PartialEq)]
pub enum Change {
    /// A plan is there.
    Plan(PlanName, Box<Plan>),
    /// A showing is there, with all seats of its plan.
    Showing(Showing),
    /// A showing is called otherwise, or at another time, or called off.
    ShowingIs(Showing),
    /// A showing has another plan, or begins anew.
    Hall(HallChanged),
    /// Seats are something else now.
    Seats {
        /// Of which showing.
        showing: ShowingId,
        /// Which.
        seats: Vec<SeatId>,
        /// What they are now, and by whom.
        step: SeatStep,
    },
    /// A hold is there.
    Hold(HoldView),
    /// A hold is something else now.
    HoldState(HoldId, HoldState),
    /// A hold has other seats now.
    HoldSeats(HoldId, Vec<SeatId>),
    /// A hold lasts longer.
    HoldDeadline(HoldId, Deadline),
    /// A booking is there.
    Booking(BookingView),
    /// A booking has these seats now; with none it is cancelled.
    BookingSeats(BookingId, Vec<SeatId>),
    /// The guests of a booking came in.
    CheckIn(BookingId, CheckIn),
    /// Money must go back.
    Refund(Refund),
    /// It went back.
    RefundPaid(RefundId, Timestamp),
    /// A payment ended so.
    Settlement(HoldId, PaymentReference, SettlementView),
    /// An operator did something.
    Operated(StaffAction),
}

impl Change {
    /// What `located` changes, in order.
    pub fn of(located: &Located) -> Vec<Self> {
        let given = located.offset;
        let mut changes: Vec<Self> = StaffAction::of(located).map(Self::Operated).into_iter().collect();
        let ended = |changes: &mut Vec<Self>, released: &ReleasedHold, state| {
            changes.push(Self::HoldState(released.hold, state));
        };
        match &*located.event {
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
            Event::SeatsHeld(event) => {
                changes.push(Self::Hold(HoldView {
                    hold: event.hold,
                    ticket: event.ticket,
                    showing: event.showing.clone(),
                    seats: event.seats.clone(),
                    state: HoldState::Live,
                    expires_at: Deadline { at: event.expires_at, given },
                    booking: None,
                    former_plan: None,
                }));
            }
            Event::HoldSwapped(event) => {
                changes.push(Self::HoldSeats(event.hold, event.seats.clone()));
            }
            Event::HoldExtended(event) => {
                changes.push(Self::HoldDeadline(event.hold, Deadline { at: event.expires_at, given }));
            }
            Event::HoldReleased(event) => ended(&mut changes, &event.released, HoldState::Released),
            Event::HoldsExpired(event) => {
                event.holds.iter().for_each(|hold| ended(&mut changes, &hold.released, HoldState::Expired));
            }
            Event::VisitorLeft(event) => {
                event.released.iter().for_each(|hold| ended(&mut changes, hold, HoldState::Released));
            }
            Event::VisitsEnded(event) => {
                let released = event.visits.iter().flat_map(|visit| &visit.released);
                released.for_each(|hold| ended(&mut changes, hold, HoldState::Released));
            }
            Event::BookingConfirmed(event) => {
                changes.push(Self::HoldState(event.hold, HoldState::Booked));
                changes.push(Self::Booking(BookingView {
                    booking: event.booking,
                    ticket: event.ticket,
                    hold: event.hold,
                    showing: event.showing.clone(),
                    seats: event.seats.clone(),
                    state: BookingState::Booked,
                    payment_reference: event.payment_reference.clone(),
                    reference: event.reference.clone(),
                    late: event.late,
                    booked_at: Some(event.at),
                    check_ins: Vec::new(),
                }));
                let settlement = SettlementView { booking: event.booking, refund: None };
                changes.push(Self::Settlement(event.hold, event.payment_reference.clone(), settlement));
            }
            Event::BookingCancelled(event) => {
                changes.push(Self::BookingSeats(event.booking, event.remaining.clone()));
            }
            Event::BookingMoved(event) => {
                changes.push(Self::BookingSeats(event.booking, event.seats.clone()))
            }
            Event::CheckedIn(event) => {
                let check_in = CheckIn { at: event.entered_at, door: event.door.clone() };
                changes.push(Self::CheckIn(event.booking, check_in));
            }
            Event::RefundPaid(event) => changes.push(Self::RefundPaid(event.refund, event.at)),
            Event::RefundDue(event) => {
                let settlement = SettlementView { booking: event.booking, refund: Some(event.reason) };
                changes.push(Self::Settlement(event.hold, event.payment_reference.clone(), settlement));
            }
            Event::OpeningRescheduled(_)
            | Event::SeatsBlocked(_)
            | Event::SeatsUnblocked(_)
            | Event::PolicyChanged(_)
            | Event::MessageChanged(_)
            | Event::OpeningOpened(_)
            | Event::OpeningPaused(_)
            | Event::OpeningResumed(_)
            | Event::OpeningDrained(_)
            | Event::OpeningClosed(_)
            | Event::RefusalsCounted(_)
            | Event::VisitorJoined(_)
            | Event::TicketMoved(_)
            | Event::LobbyClosed(_)
            | Event::DrawHeld(_)
            | Event::VisitorsAdmitted(_)
            | Event::AdmissionsExpired(_)
            | Event::VisitorsWentAway(_)
            | Event::VisitorsReturned(_)
            | Event::VisitorEntered(_)
            | Event::PaymentStarted(_)
            | Event::PaymentEnded(_)
            | Event::WriterClaimed(_)
            | Event::KeysChanged(_)
            | Event::WriterAlive(_) => {}
        }
        changes.extend(Refund::of(&located.event).map(Self::Refund));
        changes.extend(seat_step::changes(located));
        changes
    }
}
