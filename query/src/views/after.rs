//! Read-your-writes with `?after=`: waits, with limits, until a view reaches the position that the caller has
//! seen.

use std::sync::Arc;
use std::time::Duration;

use serde::Deserialize;
use tokio::sync::broadcast::Receiver;
use tokio::time::Instant;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::store::{self, ViewChange, ViewError};

use crate::state::{QueryState, view_unavailable};

/// How often a view's position is polled when no change notification arrives.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The `after` query parameter, which is the only one that most routes accept.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AfterParam {
    after: Option<AsOf>,
}

/// The views from which a response is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RequiredViews {
    Queue,
    Booking,
    Both,
}

impl RequiredViews {
    /// Returns the names of the views' projections.
    pub(crate) fn projections(self) -> &'static [&'static str] {
        match self {
            Self::Queue => &["queue"],
            Self::Booking => &["booking"],
            Self::Both => &["queue", "booking"],
        }
    }
}

impl AfterParam {
    /// Wraps the `as_of` token that a response must have reached.
    pub(crate) fn new(after: Option<AsOf>) -> Self {
        Self { after }
    }

    /// Returns the requested position of each partition, if any.
    pub(crate) fn positions(&self) -> &[(Partition, Offset)] {
        self.after.as_ref().map_or(&[], AsOf::positions)
    }

    /// Returns the requested position in `partition`, or 0, which every view has reached.
    pub(crate) fn position(&self, partition: Partition) -> Offset {
        self.after.as_ref().map_or(0, |after| after.position(partition))
    }

    /// Waits until the views reach the requested position. Returns the opening's partition and the minimum
    /// position for the response.
    pub(crate) async fn wait_for_views(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        views: RequiredViews,
    ) -> Result<(Partition, Offset), Problem> {
        let partition = state.partition_of(opening);
        state.require_filled(partition, views).await?;
        let position = self.position(partition);
        if position > 0 {
            // Box the future to keep the caller's small, because most requests do not wait.
            Box::pin(state.wait_for_position(partition, position, views)).await?;
        }
        Ok((partition, position))
    }

    /// Returns what `read` finds in the booking view at the requested position or later. It reads before it waits,
    /// because the view has usually reached that position, and each result states the view's position anyway.
    pub(crate) async fn read_booking_view<T, F>(
        &self,
        state: &QueryState,
        partition: Partition,
        read: impl Fn() -> F,
    ) -> Result<store::AsOf<T>, Problem>
    where
        F: Future<Output = Result<store::AsOf<T>, ViewError>>,
    {
        let views = RequiredViews::Booking;
        state.require_filled(partition, views).await?;
        let found = state.rebuild_guard.checked_read(partition, views, read()).await?;

        let position = self.position(partition);
        if found.position >= position {
            return Ok(found);
        }
        Box::pin(state.wait_for_position(partition, position, views)).await?;
        state.rebuild_guard.checked_read(partition, views, read()).await
    }
}

/// Returns the 503 problem for a view that has not reached the requested position.
pub(crate) fn view_behind_error(partition: Partition, position: Offset) -> Problem {
    Problem::of(ProblemType::ViewBehind)
        .detail("the view has not reached that position yet")
        .with("after", AsOf::one(partition, position))
}

impl QueryState {
    /// Waits until the views of `partition` have applied everything before `position`.
    pub(crate) async fn wait_for_position(
        &self,
        partition: Partition,
        position: Offset,
        views: RequiredViews,
    ) -> Result<(), Problem> {
        if position == 0 {
            return Ok(());
        }

        // Subscribe before checking, so that a change in between is not missed.
        let mut changes = self.announcer.listen();
        if self.has_reached(partition, position, views, Instant::now()).await? {
            return Ok(());
        }

        let _permit = Arc::clone(&self.waiter_permits)
            .try_acquire_owned()
            .map_err(|_| view_behind_error(partition, position))?;
        let deadline = Instant::now() + self.config.after_timeout;
        loop {
            let poll_at = deadline.min(Instant::now() + POLL_INTERVAL);
            let notified = tokio::time::timeout_at(poll_at, wait_for_notification(&mut changes, partition))
                .await
                .is_ok();

            // Without a notification, a position that another request has just read is recent enough.
            let since = if notified { Instant::now() } else { poll_at - POLL_INTERVAL };
            if self.has_reached(partition, position, views, since).await? {
                return Ok(());
            }
            if Instant::now() >= deadline {
                return Err(view_behind_error(partition, position));
            }
        }
    }

    /// Repeats `read`, of the view of `projection`, until its result has reached `at_least`. For views that send no
    /// change notifications.
    pub(crate) async fn poll_until_position<T, F>(
        &self,
        projection: &'static str,
        partition: Partition,
        at_least: Offset,
        read: impl Fn() -> F,
    ) -> Result<store::AsOf<T>, Problem>
    where
        F: Future<Output = Result<store::AsOf<T>, ViewError>>,
    {
        let started_at = Instant::now();
        let deadline = started_at + self.config.after_timeout;

        loop {
            self.rebuild_tracker.ensure_not_rebuilding(partition, &[projection])?;
            let found = read().await.map_err(view_unavailable)?;
            // A slow read may have run after the view was cleared.
            self.rebuild_tracker.ensure_not_rebuilding(partition, &[projection])?;
            if found.position >= at_least {
                return Ok(found);
            }
            if Instant::now() >= deadline {
                return Err(view_behind_error(partition, at_least));
            }

            // Back off, because a view paused for peak load lags for minutes, and each attempt is a full
            // query.
            let pause = POLL_INTERVAL.max(started_at.elapsed() / 2);
            tokio::time::sleep_until(deadline.min(Instant::now() + pause)).await;
        }
    }

    /// Whether the views have reached `position`, reusing any position read after `since`.
    async fn has_reached(
        &self,
        partition: Partition,
        position: Offset,
        views: RequiredViews,
        since: Instant,
    ) -> Result<bool, Problem> {
        if views != RequiredViews::Booking {
            let read =
                || async { self.queues.reached(partition).await.map(|checkpoint| checkpoint.position) };
            let reached = self.queue_positions.get_position(partition, position, since, read).await;
            if reached.map_err(view_unavailable)? < position {
                return Ok(false);
            }
        }
        if views != RequiredViews::Queue {
            let read =
                || async { self.bookings.reached(partition).await.map(|checkpoint| checkpoint.position) };
            let reached = self.booking_positions.get_position(partition, position, since, read).await;
            return Ok(reached.map_err(view_unavailable)? >= position);
        }
        Ok(true)
    }
}

/// Waits for a change in `partition`. Also returns after missed notifications, since one may have been
/// relevant.
async fn wait_for_notification(changes: &mut Receiver<Arc<ViewChange>>, partition: Partition) {
    while changes.recv().await.is_ok_and(|changed| changed.partition != partition) {}
}
