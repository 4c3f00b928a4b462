//! The part of a status that comes from the booking view. The queue keeps moving
//! while that view is unavailable, so a status falls back to the last known seats.

use usher_events::ids::OpeningId;
use usher_events::policy::Policy;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::directory::OpeningSelection;
use usher_projector::queue::OpeningStatus;

use crate::state::QueryState;
use crate::status::availability::free_seats::FreeSeatCache;
use crate::status::halls::HallSummary;
use crate::status::sold_out::{OnlyReservedCache, SeatsLeft};
use crate::views::after::RequiredViews;

/// Seat counts and showings.
#[derive(Debug, Clone, Default)]
pub(super) struct Inventory {
    /// `None` if this instance has never been able to read the seat counts and showings.
    pub(super) halls: Option<HallSummary>,
    /// Whether `halls` is `None` because the booking view stalled before it got the opening's showings.
    pub(super) is_missing: bool,
    pub(super) seats_left: SeatsLeft,
    /// Whether the opening has showings, and sales are paused after a restore.
    pub(super) are_sales_paused: bool,
    /// `None` until the directory has told.
    is_rehearsal: Option<bool>,
    only_reserved_cache: OnlyReservedCache,
    pub(super) free_seats: FreeSeatCache,
    /// The queue view's position at the last failed read. The booking view lags after an outage, so it counts
    /// as stale until it reaches this position.
    stale_until_position: Option<Offset>,
}

impl Inventory {
    /// The queue view's `status` stands in while the directory does not have the opening.
    pub(super) fn is_rehearsal(&self, status: &OpeningStatus) -> bool {
        self.is_rehearsal.unwrap_or(status.is_rehearsal)
    }

    pub(super) fn is_sold_out(&self) -> bool {
        self.seats_left < SeatsLeft::SetAside
    }

    pub(super) fn is_stale(&self) -> bool {
        self.stale_until_position.is_some()
    }

    /// Returns a status's `as_of` position, given the queue view's position `queue`. Stale seat data does not
    /// lower it, because clients pass it as `?after=` to see their admission.
    pub(super) fn status_position(&self, queue: Offset) -> Offset {
        self.halls.as_ref().filter(|_| !self.is_stale()).map_or(queue, |halls| halls.position().min(queue))
    }
}

impl QueryState {
    /// Reads the current seat counts and showings. On failure, returns `previous` marked as stale.
    pub(super) async fn inventory(
        &self,
        opening: &OpeningId,
        partition: Partition,
        queue: Offset,
        policy: &Policy,
        mut previous: Inventory,
    ) -> Inventory {
        if previous.is_rehearsal.is_none() {
            let found = self.directory_entries(OpeningSelection::Named(std::slice::from_ref(opening))).await;
            previous.is_rehearsal = found.unwrap_or_default().get(opening).map(|entry| entry.is_rehearsal);
        }

        let read = async {
            self.require_filled(partition, RequiredViews::Booking).await?;
            let halls = self.hall_summary(opening, partition, queue, previous.halls.as_ref()).await?;
            if halls.showings.value.showings.is_empty()
                && self.check_showings_known(opening, partition, halls.showings.position).await.is_err()
            {
                return Ok(None);
            }
            let seats_left =
                self.seats_left(opening, partition, policy, &halls, &previous.only_reserved_cache).await?;
            Ok(Some((seats_left, halls)))
        };
        // A stalled view may never catch up, and what it has is better than nothing.
        let waits_for_catch_up = || {
            previous.halls.is_some()
                || self.rebuild_guard.check_not_stalled(partition, RequiredViews::Booking).is_ok()
        };
        match self.booking_view_breaker.guard(read).await {
            Ok(Some((_, halls)))
                if previous.stale_until_position.is_some_and(|until| halls.position() < until.min(queue))
                    && waits_for_catch_up() =>
            {
                previous
            }
            Ok(Some((seats_left, halls))) => Inventory {
                halls: Some(halls),
                is_missing: false,
                seats_left,
                stale_until_position: None,
                ..previous
            },
            Ok(None) => Inventory {
                is_missing: true,
                is_rehearsal: previous.is_rehearsal,
                stale_until_position: Some(queue),
                ..Inventory::default()
            },
            Err(_) => Inventory { stale_until_position: Some(queue), ..previous },
        }
    }

    /// Waits until a status can include `position`: in both views, or in the queue
    /// view alone while the booking view's store is down.
    pub(crate) async fn wait_for_status(
        &self,
        partition: Partition,
        position: Offset,
    ) -> Result<(), Problem> {
        // Fail during a rebuild, because seats from another log are wrong rather than merely stale.
        self.rebuild_tracker.ensure_not_rebuilding(partition, RequiredViews::Booking.projections())?;
        self.require_filled(partition, RequiredViews::Queue).await?;
        if position == 0 {
            return Ok(());
        }
        let both = async {
            self.require_filled(partition, RequiredViews::Booking).await?;
            self.wait_for_position(partition, position, RequiredViews::Both).await
        };
        match self.booking_view_breaker.guard(both).await {
            Err(_) if self.booking_view_breaker.is_open() => {
                self.wait_for_position(partition, position, RequiredViews::Queue).await
            }
            result => result,
        }
    }
}
