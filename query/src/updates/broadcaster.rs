//! The task that pushes an opening's changes to all subscribers. It reads the views once, however many
//! subscribers and topics there are.

use std::cmp::Ordering;
use std::sync::{Arc, Weak};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;
use usher_events::ids::{OpeningId, ShowingId};
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use super::hub::Topic;
use super::stream::{EventStream, InitialState, SeatBaseline, StatusUpdate};
use crate::seats::{CachedSeatMap, changes_since, no_changes_response};
use crate::state::{QueryServices, QueryState};
use crate::views::after::RequiredViews;
use crate::views::cache::Freshness;

/// Minimum time between two status events.
const MIN_STATUS_INTERVAL: Duration = Duration::from_secs(1);
/// Minimum time between two reads of the views, and thus between seat events.
const MIN_READ_INTERVAL: Duration = Duration::from_millis(100);
/// How often all streams are checked, even without a change notification.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Rate limiter for checking the views for changes: whether a check is pending, and when it may run.
struct ThrottledCheck {
    is_pending: bool,
    not_before: Instant,
}

impl ThrottledCheck {
    fn with_delay(wait: Duration) -> Self {
        Self { is_pending: false, not_before: Instant::now() + wait }
    }

    /// Returns the earliest time at which this check may run. If the check is not pending, returns `at`.
    fn wake_time(&self, at: Instant) -> Instant {
        if self.is_pending { self.not_before } else { at }
    }

    /// Whether the check is pending and may run now.
    fn is_due(&self) -> bool {
        self.is_pending && Instant::now() >= self.not_before
    }
}

/// Publishes one opening's changes to its event streams.
pub(super) struct Broadcaster {
    pub(super) opening: OpeningId,
    pub(super) partition: Partition,
    /// Notified when the opening may have changed.
    pub(super) change_signal: Arc<Notify>,
}

impl QueryState {
    /// Reads the initial state of a stream for `topic`. Returns 404 if the opening or showing does not exist.
    pub(super) async fn initial_state(
        &self,
        opening: &OpeningId,
        partition: Partition,
        topic: &Topic,
    ) -> Result<InitialState, Problem> {
        let cached = self.status(opening, partition, Freshness::latest(0)).await?;
        let not_found = || self.not_found_as_of("opening", partition, cached.position);
        let status = cached.value.as_ref().ok_or_else(not_found)?;
        let document = status.prepared_response(topic.compact)?.body.clone().ok_or_else(not_found)?;
        let update = StatusUpdate { position: cached.position, content_hash: status.content_hash, document };
        let seats = match &topic.showing {
            Some(showing) => Some(self.seat_baseline(opening, partition, showing).await?),
            None => None,
        };
        Ok(InitialState { status: update, seats })
    }

    async fn seat_baseline(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<SeatBaseline, Problem> {
        let cached = self.seats(opening, partition, showing, Freshness::latest(0)).await?;
        let not_found = || self.not_found_as_of("showing", partition, cached.position);
        let CachedSeatMap { map, .. } = cached.value.as_ref().ok_or_else(not_found)?;
        let document = no_changes_response(showing, map, AsOf::one(partition, cached.position))?.body;
        let document = document.ok_or_else(not_found)?;
        Ok(SeatBaseline { version: map.version, position: cached.position, document })
    }
}

impl Broadcaster {
    /// Publishes changes until the opening has no subscribers left.
    pub(super) async fn run(self, services: Weak<QueryServices>) {
        let initial = services.upgrade().map(|services| {
            (services.update_streams.stop.clone(), services.rebuild_tracker.cache_epoch(self.partition))
        });
        let Some((stop, mut epoch)) = initial else { return };

        let mut status = ThrottledCheck::with_delay(MIN_STATUS_INTERVAL);
        let mut seats = ThrottledCheck::with_delay(MIN_READ_INTERVAL);
        let mut poll_at = Instant::now() + POLL_INTERVAL;
        // The position that both views had when all showings were last checked; `None` if that is due again.
        let mut all_checked_at = None;
        loop {
            let wake_at = status.wake_time(poll_at).min(seats.wake_time(poll_at)).min(poll_at);
            let notified = tokio::select! {
                () = self.change_signal.notified() => true,
                () = tokio::time::sleep_until(wake_at) => false,
                () = stop.cancelled() => false,
            };

            let Some(state) = services.upgrade().map(QueryState) else { return };
            if stop.is_cancelled() {
                return state.update_streams.close_streams(&self.opening);
            }

            let is_poll = Instant::now() >= poll_at;
            if is_poll {
                poll_at = Instant::now() + POLL_INTERVAL;
                all_checked_at = None;
            }
            if notified || is_poll {
                (status.is_pending, seats.is_pending) = (true, true);
            }
            if !self.reset_streams_if_rebuilt(&state, &mut epoch).await {
                (status.is_pending, seats.is_pending) = (false, false);
            }

            if seats.is_due() {
                let checked_at = self.publish_seats(&state, all_checked_at).await;
                all_checked_at = all_checked_at.or(checked_at);
                seats = ThrottledCheck::with_delay(MIN_READ_INTERVAL);
            }
            if status.is_due() {
                let published = self.publish_status(&state).await;
                status = ThrottledCheck::with_delay(if published {
                    MIN_STATUS_INTERVAL
                } else {
                    MIN_READ_INTERVAL
                });
            }

            if is_poll && !state.update_streams.heartbeat_and_prune(&self.opening) {
                return;
            }
        }
    }

    /// Resets the streams after a rebuild. Returns whether the views may be read.
    async fn reset_streams_if_rebuilt(&self, state: &QueryState, epoch: &mut u64) -> bool {
        if state
            .rebuild_tracker
            .ensure_not_rebuilding(self.partition, RequiredViews::Both.projections())
            .is_err()
        {
            return false;
        }
        let current = state.rebuild_tracker.cache_epoch(self.partition);
        if current != *epoch && state.require_filled(self.partition, RequiredViews::Both).await.is_ok() {
            *epoch = current;
            for (topic, stream) in state.update_streams.streams(&self.opening) {
                self.reset_stream(state, &topic, &stream).await;
            }
        }
        true
    }

    /// Sends the current status to each stream that does not have it yet, and returns whether any was sent.
    /// After a read error, the next poll retries.
    async fn publish_status(&self, state: &QueryState) -> bool {
        let cached = state.status(&self.opening, self.partition, Freshness::latest(0)).await;
        let Ok(cached) = cached else { return false };
        let Some(status) = &cached.value else { return false };
        let mut published = false;
        for (topic, stream) in state.update_streams.streams(&self.opening) {
            if cached.position < stream.latest_id().position {
                published |= self.reset_stream(state, &topic, &stream).await;
            } else if !stream.has_status(status.content_hash)
                && let Ok(Some(document)) =
                    status.prepared_response(topic.compact).map(|ready| ready.body.clone())
            {
                stream.publish_status(StatusUpdate {
                    position: cached.position,
                    content_hash: status.content_hash,
                    document,
                });
                published = true;
            }
        }
        published
    }

    /// Publishes seat changes for the subscribed showings, reading only those with a recorded change. A national sale has
    /// hundreds of streams, so those whose showing is unchanged since `all_checked_at` are not even visited.
    ///
    /// Returns the position up to which every change is published. The queue view reports a change and the booking view
    /// has its seats, so that is the position of whichever is behind.
    async fn publish_seats(&self, state: &QueryState, all_checked_at: Option<Offset>) -> Option<Offset> {
        if !state.update_streams.has_seat_streams(&self.opening) {
            return None;
        }

        let booking_position = state.rebuild_guard.booking_position(self.partition);
        let change_log =
            state.hall_change_log(&self.opening, self.partition, Freshness::latest(0)).await.ok();
        let streams = match change_log.as_ref().zip(all_checked_at) {
            Some((change_log, at)) if change_log.value.is_list_unchanged_since(at) => {
                state.update_streams.seat_streams(&self.opening, &change_log.value.showings_changed_since(at))
            }
            _ => state.update_streams.streams(&self.opening),
        };

        for (topic, stream) in &streams {
            let Some(showing) = &topic.showing else { continue };
            let is_unchanged_since = |at| {
                change_log
                    .as_ref()
                    .is_some_and(|change_log| change_log.value.are_seats_unchanged_since(showing, at))
            };
            if stream.are_seats_current(is_unchanged_since) {
                continue;
            }
            // After a read error, leave this and the remaining showings for the next poll.
            self.publish_showing_seats(state, topic, showing, stream).await.ok()?;
        }

        Some(change_log?.position.min(booking_position?))
    }

    async fn publish_showing_seats(
        &self,
        state: &QueryState,
        topic: &Topic,
        showing: &ShowingId,
        stream: &EventStream,
    ) -> Result<(), Problem> {
        let Some(version) = stream.latest_id().version else { return Ok(()) };
        let cached = state.seats(&self.opening, self.partition, showing, Freshness::latest(0)).await?;
        let Some(CachedSeatMap { map, .. }) = &cached.value else { return Ok(()) };

        let as_of = || AsOf::one(self.partition, cached.position);
        match map.version.cmp(&version) {
            Ordering::Less => drop(self.reset_stream(state, topic, stream).await),
            Ordering::Equal => stream.mark_seats_checked(cached.position),
            Ordering::Greater => {
                let changes = changes_since(showing, map, version, as_of())?.body;
                let document = no_changes_response(showing, map, as_of())?.body;
                if let (Some(changes), Some(document)) = (changes, document) {
                    let baseline = SeatBaseline { version: map.version, position: cached.position, document };
                    stream.publish_seats(&changes, baseline);
                }
            }
        }
        Ok(())
    }

    /// Restarts a stream after a rebuild has moved the views backwards.
    async fn reset_stream(&self, state: &QueryState, topic: &Topic, stream: &EventStream) -> bool {
        let first = state.initial_state(&self.opening, self.partition, topic).await;
        first.map(|first| stream.restart(first)).is_ok()
    }
}
