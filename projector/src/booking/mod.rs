//! Booking views: which seats are whose.

mod change;
mod counts;
mod filter;
mod hall;
pub mod memory;
mod names;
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
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Fares;
use usher_events::reference::BookingReference;
use usher_events::states::{HoldState, SeatState};
use usher_events::time::Timestamp;
use usher_log::Partition;

use crate::page::{Page, Paging};
use crate::store::{AsOf, Checkpoint, Deadline, Takeover, ViewError};

pub use crate::deprecated::booking::*;
#[allow(deprecated)]
pub use crate::deprecated::{OPERATED_SHOWN, Operated};
pub use change::{Change, HoldEdit};
pub use filter::{BookingFilter, CheckInFilter, CommonFilter, HoldFilter, RefundFilter};
pub use names::{NamedHall, SeatNames};
pub use record::{BookingEdit, BookingView, CheckIn};
pub use refund::{Refund, RefundState, RefundView};
pub use seat_history::{MAX_SEAT_HISTORY_ENTRIES, SeatHistoryEntry};
pub use staff_actions::{MAX_STAFF_ACTIONS, StaffAction};

/// A seat of a showing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatView {
    /// Which seat.
    pub seat: SeatId,
    /// What it is.
    pub state: SeatState,
    /// The showing's version that changed it last.
    #[serde(skip)]
    pub version: u64,
}

/// All seats of a showing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatMap {
    /// The plan that they are of.
    pub plan: PlanName,
    /// Counts the events that changed a seat of the showing.
    pub version: u64,
    /// The seats, by id.
    pub seats: Vec<SeatView>,
}

/// The changes of a showing's seats since a version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatChanges {
    /// The plan that they are of. With another plan every seat changes.
    pub plan: PlanName,
    /// The version that they lead to.
    pub version: u64,
    /// Every changed seat as it is now, by id.
    pub seats: Vec<SeatView>,
}

/// A hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldView {
    /// The hold.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Of which showing.
    pub showing: ShowingId,
    /// Which seats.
    pub seats: Vec<SeatId>,
    /// What it is.
    pub state: HoldState,
    /// Until when.
    pub expires_at: Deadline,
    /// The booking that it became.
    pub booking: Option<BookingId>,
    /// The plan that its seats are of, where its showing began anew since.
    pub former_plan: Option<PlanName>,
    /// Ticket types, and prices that differ from the plan's.
    pub fares: Fares,
    /// Whether a slow payment keeps it beyond the visit.
    pub slow: bool,
}

impl HoldView {
    /// When it expires, given the partition's newest takeover, or when it would have.
    pub fn deadline(&self, takeover: Option<Takeover>) -> Timestamp {
        self.expires_at.effective_at(takeover.filter(|_| self.state == HoldState::Live))
    }

    /// The deadline of its slow payment, while it waits for one.
    pub fn pay_by(&self, takeover: Option<Takeover>) -> Option<Timestamp> {
        (self.slow && self.state == HoldState::Live).then(|| self.deadline(takeover))
    }
}

/// Who is expected at a showing, and who came: of the bookings that are not cancelled.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct GuestCounts {
    /// How many bookings.
    pub bookings: u64,
    /// Their seats.
    pub seats: u64,
    /// How many have a seat that is checked in.
    pub checked_in: u64,
    /// The seats that are checked in.
    pub seats_in: u64,
    /// How many have a seat that was checked in more than once.
    pub twice: u64,
    /// The seats that the house booked.
    pub of_house: BTreeSet<SeatId>,
}

/// How a payment of a hold ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettlementView {
    /// The booking id that it was asked under.
    pub booking: BookingId,
    /// Why the money must go back; none: it is booked.
    pub refund: Option<RefundReason>,
}

/// How many seats are in each state; a state that no seat is in is not there.
pub type SeatCounts = BTreeMap<SeatState, u64>;

/// Booking views, as queries read them.
#[async_trait]
pub trait BookingReader: Send + Sync + 'static {
    /// The showings of an opening, in the order they were added.
    async fn showings(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<Showing>>, ViewError>;

    /// A plan.
    async fn plan(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plan: &PlanName,
    ) -> Result<AsOf<Option<Plan>>, ViewError>;

    /// All seats of a showing.
    async fn seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<SeatMap>>, ViewError>;

    /// The seats that changed after version `since`; none when there is no
    /// such showing, or it never had that version.
    async fn changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        since: u64,
    ) -> Result<AsOf<Option<SeatChanges>>, ViewError>;

    /// How many seats of each showing of an opening are in each state.
    async fn counts(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError>;

    /// The same of some showings.
    async fn counts_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showings: &[ShowingId],
    ) -> Result<AsOf<BTreeMap<ShowingId, SeatCounts>>, ViewError>;

    /// A hold.
    async fn hold(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
    ) -> Result<AsOf<Option<HoldView>>, ViewError>;

    /// A booking.
    async fn booking(
        &self,
        opening: &OpeningId,
        partition: Partition,
        booking: BookingId,
    ) -> Result<AsOf<Option<BookingView>>, ViewError>;

    /// The booking that people call so.
    async fn booking_called(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reference: &BookingReference,
    ) -> Result<AsOf<Option<BookingView>>, ViewError>;

    /// How a payment of a hold ended.
    async fn settlement(
        &self,
        opening: &OpeningId,
        partition: Partition,
        hold: HoldId,
        payment_reference: &PaymentReference,
    ) -> Result<AsOf<Option<SettlementView>>, ViewError>;

    /// Bookings of an opening; none of one that is not there.
    async fn bookings(
        &self,
        opening: &OpeningId,
        partition: Partition,
        asked: &BookingFilter,
        paging: Paging<BookingId>,
    ) -> Result<AsOf<Page<BookingView>>, ViewError>;

    /// Holds of an opening, likewise.
    async fn holds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        asked: &HoldFilter,
        paging: Paging<HoldId>,
    ) -> Result<AsOf<Page<HoldView>>, ViewError>;

    /// Refunds of an opening, likewise.
    async fn refunds(
        &self,
        opening: &OpeningId,
        partition: Partition,
        asked: &RefundFilter,
        paging: Paging<RefundId>,
    ) -> Result<AsOf<Page<RefundView>>, ViewError>;

    /// The guests of each showing that has any.
    async fn guests(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<BTreeMap<ShowingId, GuestCounts>>, ViewError>;

    /// The fares of a showing's booked seats.
    async fn booked_fares(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Fares>, ViewError>;

    /// What happened to a seat since its showing last began anew, in order: the newest
    /// [`SEAT_STEPS_TOLD`].
    async fn seat_steps(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
        seat: &SeatId,
    ) -> Result<AsOf<Vec<SeatHistoryEntry>>, ViewError>;

    /// Which plan a showing has now.
    async fn plan_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<AsOf<Option<PlanName>>, ViewError>;

    /// What operators did, newest first, at most [`STAFF_ACTIONS_SHOWN`].
    async fn operated(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<StaffAction>>, ViewError>;

    /// How far the view of `partition` is.
    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError>;
}
