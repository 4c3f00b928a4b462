//! `?after=`: waiting, within bounds, until a view has what the caller saw.

use std::sync::Arc;
use std::time::Duration;

use serde::Deserialize;
use tokio::sync::broadcast::Receiver;
use tokio::time::Instant;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::store::{self, ViewChange, ViewError};

use crate::state::{QueryState, view_unavailable};

/// How often to look when no notice comes.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The query parameters of most routes.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AfterParam {
    after: Option<AsOf>,
}

/// Which views an answer is read from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RequiredViews {
    Queue,
    Booking,
    Both,
}

impl RequiredViews {
    /// The names of their projections.
    pub(crate) fn projections(self) -> &'static [&'static str] {
        match self {
            Self::Queue => &["queue"],
            Self::Booking => &["booking"],
            Self::Both => &["queue", "booking"],
        }
    }
}

impl AfterParam {
    /// What an answer must be true of.
    pub(crate) fn new(after: Option<AsOf>) -> Self {
        Self { after }
    }

    /// What the caller saw, if anything.
    pub(crate) fn positions(&self) -> &[(Partition, Offset)] {
        self.after.as_ref().map_or(&[], AsOf::positions)
    }

    /// What the caller saw of `partition`; 0, which every view has, if nothing.
    pub(crate) fn position(&self, partition: Partition) -> Offset {
        self.after.as_ref().map_or(0, |after| after.position(partition))
    }

    /// Waits until the views have what the caller saw; the opening's
    /// partition and the position to answer of, at least.
    pub(crate) async fn wait(
        &self,
        state: &QueryState,
        opening: &OpeningId,
        views: RequiredViews,
    ) -> Result<(Partition, Offset), Problem> {
        let partition = state.partition_of(opening);
        state.require_filled(partition, views).await?;
        let position = self.position(partition);
        if position > 0 {
            // Boxed, because most requests do not wait.
            Box::pin(state.wait_for(partition, position, views)).await?;
        }
        Ok((partition, position))
    }
}

/// The view is behind what the caller saw.
pub(crate) fn view_behind(partition: Partition, position: Offset) -> Problem {
    Problem::unavailable("view-behind", "the view has not reached that position yet")
        .with("after", AsOf::one(partition, position))
}

impl QueryState {
    /// Waits until the views of `partition` have everything before `position`.
    pub(crate) async fn wait_for(
        &self,
        partition: Partition,
        position: Offset,
        views: RequiredViews,
    ) -> Result<(), Problem> {
        if position == 0 {
            return Ok(());
        }
        // Listening first: a change between looking and listening is not missed.
        let mut changes = self.announcer.listen();
        if self.has_reached(partition, position, views, Instant::now()).await? {
            return Ok(());
        }
        let _permit =
            Arc::clone(&self.waiters).try_acquire_owned().map_err(|_| view_behind(partition, position))?;
        let deadline = Instant::now() + self.config.after_timeout;
        loop {
            let poll_at = deadline.min(Instant::now() + POLL_INTERVAL);
            let notified = tokio::time::timeout_at(poll_at, wait_for_notification(&mut changes, partition))
                .await
                .is_ok();
            // Without a notice, what another looked up in the meantime will do.
            let since = if notified { Instant::now() } else { poll_at - POLL_INTERVAL };
            if self.has_reached(partition, position, views, since).await? {
                return Ok(());
            }
            if Instant::now() >= deadline {
                return Err(view_behind(partition, position));
            }
        }
    }

    /// What `read` finds as soon as that is true of `at_least`: for views that send no notices.
    pub(crate) async fn poll_until_position<T, F>(
        &self,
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
            self.rebuilds.check(partition, &["booking", "history"])?;
            let found = read().await.map_err(view_unavailable)?;
            if found.position >= at_least {
                return Ok(found);
            }
            if Instant::now() >= deadline {
                return Err(view_behind(partition, at_least));
            }
            // Backs off: a deferred view is behind for minutes, and each attempt is a whole query.
            let pause = POLL_INTERVAL.max(started_at.elapsed() / 2);
            tokio::time::sleep_until(deadline.min(Instant::now() + pause)).await;
        }
    }

    /// Whether the views are so far, by what was looked up after `since`.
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

/// Returns when something of `partition` changed, or may have: after notices
/// were missed, looking again is right.
async fn wait_for_notification(changes: &mut Receiver<Arc<ViewChange>>, partition: Partition) {
    while changes.recv().await.is_ok_and(|changed| changed.partition != partition) {}
}
