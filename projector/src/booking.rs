//! Booking views: the state of seats, holds, bookings and refunds.

mod change;
mod counts;
mod description;
mod filter;
mod hall;
pub mod memory;
pub mod names;
pub mod payments;
#[cfg(feature = "servers")]
pub mod postgres;
mod record;
mod refund;
mod rows;
mod seat_history;
mod staff_actions;

use std::collections::{BTreeMap, BTreeSet};

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::event::RefundReason;
use usher_events::halls::ShownNames;
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::states::{HoldState, SeatState};
use usher_events::time::Timestamp;
use usher_halls::HallHistory;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::page::{Page, Paging};
use crate::store::{AsOf, Checkpoint, Deadline, Takeover, ViewError};

pub use change::{Change, HoldEdit};
pub(crate) use counts::set_aside_changes;
pub use description::SeatDescription;
pub use filter::{
    BookingFilter, BookingOrder, CheckInFilter, CommonFilter, HoldFilter, PaymentFilter, RefundFilter,
};
pub use names::{NamedHall, SeatNames};
pub use record::{BookingEdit, BookingView, CheckIn, UnfinishedExchange};
pub use refund::{Refund, RefundState, RefundView, Repayment};
pub(crate) use seat_history::MAX_SEAT_HISTORY_ENTRIES;
pub use seat_history::{BlockReasonReader, SeatHistoryEntry};
pub(crate) use staff_actions::MAX_STAFF_ACTIONS;
pub use staff_actions::StaffAction;

/// A seat of a showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatView {
    /// The seat's id.
    pub seat: SeatId,
    /// The seat's current state.
    pub state: SeatState,
    /// The seat map version in which the seat last changed.
    #[serde(skip)]
    pub version: u64,
}

/// All seats of a showing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatMap {
    /// The plan that the seats belong to.
    pub plan: PlanName,
    /// The seat map's version; it is incremented by every event that changes one of the showing's seats, or
    /// `set_aside`.
    pub version: u64,
    /// See [`SeatCounts::set_aside`].
    pub set_aside: u64,
    /// The seats, ordered by id.
    pub seats: Vec<SeatView>,
}

/// The changes of a showing's seats since a version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatChanges {
    /// The plan that the seats belong to. After a change of plan, every seat counts as changed.
    pub plan: PlanName,
    /// The seat map version after these changes.
    pub version: u64,
    /// [`SeatCounts::set_aside`] at that version.
    pub set_aside: u64,
    /// The current state of every changed seat, ordered by id.
    pub seats: Vec<SeatView>,
}

/// A hold, as stored in the booking view.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldView {
    /// The hold's id.
    pub hold: HoldId,
    /// The queue ticket of the visitor who owns the hold.
    pub ticket: Ticket,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The held seats.
    pub seats: Vec<SeatId>,
    /// The hold's current state.
    pub state: HoldState,
    /// When the hold expires.
    pub expires_at: Deadline,
    /// The booking created from the hold, if it was confirmed.
    pub booking: Option<BookingId>,
    /// The seating plan in which the seats were held. Set only if the showing has since moved to another hall or been
    /// replaced.
    pub former_plan: Option<PlanName>,
    /// The held seats' ticket types, and any prices that differ from the plan's.
    pub fares: Fares,
    /// Whether the hold was extended beyond the end of the visit to wait for a slow payment method.
    pub slow: bool,
    /// The log offset of the last change; 0 in rows written before this field existed.
    pub changed: Offset,
}

impl HoldView {
    /// Returns when the hold expires or would have expired. A new writer's `takeover` of the partition
    /// extends the deadline only if the hold is still live.
    pub fn deadline(&self, takeover: Option<Takeover>) -> Timestamp {
        self.expires_at.effective_at(takeover.filter(|_| self.state == HoldState::Live))
    }

    /// Returns the payment deadline, while the hold is waiting for a slow payment.
    pub fn pay_by(&self, takeover: Option<Takeover>) -> Option<Timestamp> {
        (self.slow && self.state == HoldState::Live).then(|| self.deadline(takeover))
    }
}

/// Booking and check-in counts of a showing, excluding cancelled bookings.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct GuestCounts {
    /// The number of bookings.
    pub bookings: u64,
    /// The number of booked seats.
    pub seats: u64,
    /// The number of bookings with at least one checked-in seat.
    pub checked_in: u64,
    /// The number of checked-in seats.
    pub seats_in: u64,
    /// The number of bookings with a seat that was checked in more than once.
    pub twice: u64,
    /// The number of bookings that are [`BookingView::unpaid`].
    pub unpaid: u64,
    /// The seats that staff booked for the house rather than for a visitor.
    pub of_house: BTreeSet<SeatId>,
}

/// The parts of an active booking from which sales figures are computed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookedSeats {
    /// The queue ticket of the visitor, the house or the sales channel that booked.
    pub ticket: Ticket,
    /// The seats that are still booked.
    pub seats: Vec<SeatId>,
    /// The seats' ticket types, and any prices that differ from the plan's.
    pub fares: Fares,
    /// Whether the booking is [`BookingView::unpaid`].
    pub unpaid: bool,
    /// See [`BookingView::booked_at`].
    pub booked_at: Option<Timestamp>,
    /// See [`BookingView::paid_at`].
    pub paid_at: Option<Timestamp>,
}

/// A showing's seats and bookings at one moment.
#[derive(Debug, Clone)]
pub struct ShowingStock {
    /// The plan that the seats belong to.
    pub plan: PlanName,
    pub is_cancelled: bool,
    /// The seats that are not booked and may differ from the plan's initial state. `None` if no seat is held or blocked, as
    /// in most showings of a long programme.
    pub unbooked_changes: Option<Vec<SeatView>>,
    /// The active bookings, in arbitrary order.
    pub bookings: Vec<BookedSeats>,
    pub guests: GuestCounts,
}

/// The outcome of a payment for a hold: a booking or a refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettlementView {
    /// The booking id that the confirmation request used.
    pub booking: BookingId,
    /// Why the payment must be refunded; `None` if the booking succeeded.
    pub refund: Option<RefundReason>,
}

/// A showing's seat counts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SeatCounts {
    /// The number of seats in each state. States without seats are omitted.
    pub by_state: BTreeMap<SeatState, u64>,
    /// The number of seats that are set aside for called visitors. It can exceed the free seats between the event that
    /// takes them and the one that ends the call.
    pub set_aside: u64,
}

/// Read access to the booking views.
#[async_trait]
pub trait BookingReader: Send + Sync + 'static {
    /// Returns an opening's showings, in the order in which they were added.
    async fn showings(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<Showing>>, ViewError>;

    /// Returns those of the distinct showings `ids` that exist, in arbitrary order.
    async fn showings_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ids: &[ShowingId],
    ) -> Result<AsOf<Vec<Showing>>, ViewError>;

    /// Returns a seating plan by name.
    async fn plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plan: &PlanName,
    ) -> Result<AsOf<Option<Plan>>, ViewError>;

    /// Returns the name of each of these plans' halls, without reading their seats. Unknown plans are left out.
    async fn hall_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plans: &[PlanName],
    ) -> Result<AsOf<BTreeMap<PlanName, String>>, ViewError>;

    /// Returns all seats of a showing.
    async fn seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<SeatMap>>, ViewError>;

    /// Returns the seats that changed after version `since`; `None` if the showing does not exist or has not
    /// reached that version.
    async fn changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        since: u64,
    ) -> Result<AsOf<Option<SeatChanges>>, ViewError>;

    /// Counts the seats in each state, for every showing of an opening.
    async fn counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError>;

    /// Counts the seats in each state, for the given `showings`.
    async fn counts_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError>;

    /// Returns a hold by id.
    async fn hold(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
    ) -> Result<AsOf<Option<HoldView>>, ViewError> {
        let found = self.hold_with_plan(opening, partition, hold).await?;
        Ok(found.map(|found| found.map(|(hold, _)| hold)))
    }

    /// Like [`Self::hold`], with the plan that the hold's seats belong to, even if its showing has moved to another one
    /// since.
    async fn hold_with_plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
    ) -> Result<AsOf<Option<(HoldView, Option<PlanName>)>>, ViewError>;

    /// Like [`Self::booking`], with its showing's plan.
    async fn booking_with_plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        booking: BookingId,
    ) -> Result<AsOf<Option<(BookingView, Option<PlanName>)>>, ViewError>;

    /// Returns a booking by id.
    async fn booking(
        &self,
        opening: &OpeningId,
        partition: Partition,
        booking: BookingId,
    ) -> Result<AsOf<Option<BookingView>>, ViewError> {
        let found = self.booking_with_plan(opening, partition, booking).await?;
        Ok(found.map(|found| found.map(|(booking, _)| booking)))
    }

    /// Returns the booking that has this human-readable reference, or had it before its ticket was reissued.
    async fn booking_called(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reference: &BookingReference,
    ) -> Result<AsOf<Option<BookingView>>, ViewError>;

    /// Returns whether a payment for a hold resulted in a booking or a refund.
    async fn settlement(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
        payment_reference: &PaymentReference,
    ) -> Result<AsOf<Option<SettlementView>>, ViewError>;

    /// Lists an opening's matching bookings. The page is empty for an unknown opening.
    async fn bookings(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &BookingFilter,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError>;

    /// Lists an opening's matching holds. The page is empty for an unknown opening.
    async fn holds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError>;

    /// Lists an opening's matching refunds. The page is empty for an unknown opening.
    async fn refunds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        filter: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError>;

    /// Returns booking and check-in counts for each showing that has bookings.
    async fn guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError>;

    /// Like [`Self::guests`], for the showings in which a booking changed at the log offset `from` or later. It includes
    /// those that have no active booking left.
    async fn changed_guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
        from: Offset,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError>;

    /// Returns the seats and bookings of those `showings` that exist, all from one moment.
    async fn showing_stock(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, ShowingStock>>, ViewError>;

    /// Returns a seat's latest `MAX_SEAT_HISTORY_ENTRIES` state changes since its showing's seats were last
    /// reset, oldest first.
    async fn seat_steps(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        seat: &SeatId,
    ) -> Result<AsOf<Vec<SeatHistoryEntry>>, ViewError>;

    /// Returns the name of a showing's current plan.
    async fn plan_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<PlanName>>, ViewError>;

    /// Returns the names of venues and halls that the opening stated or inherited before the offset `before`.
    async fn shown_names(
        &self,
        opening: &OpeningId,
        partition: Partition,
        before: Offset,
    ) -> Result<AsOf<ShownNames>, ViewError>;

    /// Returns operators' actions on an opening, newest first, at most `MAX_STAFF_ACTIONS`.
    async fn operated(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<StaffAction>>, ViewError>;

    /// Returns those of `bookings` that their visitors confirmed.
    async fn confirmed_by_visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        bookings: &[BookingId],
    ) -> Result<BTreeSet<BookingId>, ViewError>;

    /// Returns the view's checkpoint for `partition`.
    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError>;
}

/// Read access to what staff stated about halls, which the booking view records.
#[async_trait]
pub trait HallHistoryReader: BlockReasonReader {
    /// Returns an opening's history, which is empty for an unknown opening.
    async fn hall_history(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<HallHistory>, ViewError>;
}
