//! Views that are filled again, after their store lost them: what they say is of
//! long ago, and whoever is not in them yet may well have a place or seats.

use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::progress::Progress;

use crate::state::QueryServices;
use crate::views::after::RequiredViews;

/// How often to look how far the views are, and how often while one is filled.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const REFILL_POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Answers that are kept, and looks that are under way, are no older than this.
const MAX_READ_AGE: Duration = Duration::from_secs(3);
/// Who is refused has the view looked at again, unless somebody just did.
const MIN_RECHECK_INTERVAL: Duration = Duration::from_millis(20);
/// How long such a look may take.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(1);
/// A view that has something and stands still for so long is not being filled:
/// its projection stopped, which operators are told of elsewhere.
const STALL_THRESHOLD: Duration = Duration::from_secs(30);

/// How far one view of one partition is, and was.
#[derive(Debug, Clone, Copy)]
struct ViewProgress {
    position: Offset,
    /// What it had already; at the first look, all that the log had.
    high_water_mark: Offset,
    /// The same some seconds ago, and since when.
    earlier_mark: (Offset, Instant),
    moved_at: Instant,
}

impl ViewProgress {
    fn is_filled(&self) -> bool {
        self.position >= self.high_water_mark
    }

    /// Takes note of a look; the log ended at `end` a moment ago.
    fn observe(&mut self, position: Offset, end: Offset, now: Instant) {
        if position != self.position {
            self.moved_at = now;
        }
        let is_stalled = position > 0 && now.duration_since(self.moved_at) >= STALL_THRESHOLD;
        if now.duration_since(self.earlier_mark.1) >= MAX_READ_AGE {
            self.earlier_mark = (self.high_water_mark, now);
        }
        // A log that ends earlier is another one.
        self.high_water_mark =
            if is_stalled { position } else { self.high_water_mark.max(position).min(end.max(position)) };
        self.earlier_mark.0 = self.earlier_mark.0.min(self.high_water_mark);
        self.position = position;
    }
}

/// How far the views of one partition are.
#[derive(Debug, Default, Clone, Copy)]
struct PartitionProgress {
    queue: Option<ViewProgress>,
    booking: Option<ViewProgress>,
    observed_at: Option<Instant>,
}

/// One partition, as of the last look.
#[derive(Debug, Default)]
struct PartitionSlot {
    progress: Mutex<PartitionProgress>,
    /// One looks for all who wait.
    refresh_lock: tokio::sync::Mutex<()>,
}

/// How far all views are.
#[derive(Debug)]
pub(crate) struct RebuildGuard(Vec<PartitionSlot>);

impl RebuildGuard {
    pub(crate) fn new(partitions: u32) -> Self {
        Self((0..partitions).map(|_| PartitionSlot::default()).collect())
    }

    fn slot(&self, partition: Partition) -> Option<&PartitionSlot> {
        self.0.get(partition as usize)
    }

    /// Refuses an answer from a view that is being filled, or was never looked at.
    fn check(&self, partition: Partition, views: RequiredViews) -> Result<(), Problem> {
        let Some(slot) = self.slot(partition) else { return Ok(()) };
        let known = *slot.progress.lock();
        let queue = known.queue.filter(|_| views != RequiredViews::Booking);
        let booking = known.booking.filter(|_| views != RequiredViews::Queue);
        match queue.into_iter().chain(booking).find(|view| !view.is_filled()) {
            Some(view) => Err(view_filling(view.position, view.high_water_mark)),
            None if known.observed_at.is_none() => Err(view_filling(0, 0)),
            None => Ok(()),
        }
    }

    /// The same for an answer that something is not there as of `position`: the
    /// view may have been lost since the last look.
    pub(crate) fn check_not_found(&self, partition: Partition, position: Offset) -> Result<(), Problem> {
        let Some(slot) = self.slot(partition) else { return Ok(()) };
        let PartitionProgress { queue, booking, .. } = *slot.progress.lock();
        // Nothing at all is too little for whoever had something, however short ago.
        let mark =
            |view: ViewProgress| if position == 0 { view.high_water_mark } else { view.earlier_mark.0 };
        let mark = queue.into_iter().chain(booking).map(mark).min().unwrap_or(0);
        if position < mark { Err(view_filling(position, mark)) } else { Ok(()) }
    }

    /// Takes note of how far the views of `partition` are; whether they are filled.
    fn observe(&self, partition: Partition, progress: &[Progress], now: Instant) -> bool {
        let Some(slot) = self.slot(partition) else { return true };
        let mut known = slot.progress.lock();
        let end = progress.iter().filter_map(|known| known.end).map(|end| end.offset).max().unwrap_or(0);
        let mut is_filled = true;
        known.observed_at = Some(now);
        let PartitionProgress { queue, booking, .. } = &mut *known;
        for (name, view) in [("queue", queue), ("booking", booking)] {
            let Some(found) = progress.iter().find(|known| known.projection == name) else { continue };
            let position = found.position;
            let view = view.get_or_insert(ViewProgress {
                position,
                high_water_mark: end,
                earlier_mark: (0, now),
                moved_at: now,
            });
            view.observe(position, end, now);
            is_filled &= view.is_filled();
        }
        is_filled
    }
}

fn view_filling(position: Offset, mark: Offset) -> Problem {
    let percent = position.saturating_mul(100) / mark.max(1);
    let detail = format!("the view was lost and is being rebuilt: {percent} % complete");
    Problem::unavailable("view-filling", detail)
}

impl QueryServices {
    /// Refuses an answer from views of `partition` that are being filled.
    pub(crate) async fn require_filled(
        &self,
        partition: Partition,
        views: RequiredViews,
    ) -> Result<(), Problem> {
        self.rebuilds.check(partition, views.projections())?;
        let Err(_) = self.rebuild_guard.check(partition, views) else { return Ok(()) };
        let Some(slot) = self.rebuild_guard.slot(partition) else { return Ok(()) };
        let _refresh_guard = slot.refresh_lock.lock().await;
        let observed_at = slot.progress.lock().observed_at;
        if observed_at.is_none_or(|at| at.elapsed() >= MIN_RECHECK_INTERVAL) {
            Box::pin(self.refresh_progress(partition)).await;
        }
        self.rebuild_guard.check(partition, views)
    }

    /// Looks how far the views of `partition` are; whether they are filled. That a
    /// store is away is told by whoever reads it, and holds up nobody else.
    async fn refresh_progress(&self, partition: Partition) -> bool {
        let progress = match self.breaker.is_open() {
            true => self.progress.queue_progress(partition),
            false => self.progress.progress(partition),
        };
        let progress = tokio::time::timeout(PROGRESS_TIMEOUT, progress).await;
        let progress = progress.ok().and_then(Result::ok).unwrap_or_default();
        self.rebuild_guard.observe(partition, &progress, Instant::now())
    }
}

/// Looks how far the views are, as long as there are queries to answer.
pub(crate) async fn poll_progress(services: Weak<QueryServices>) {
    while let Some(services) = services.upgrade() {
        let mut is_filled = true;
        for partition in 0..services.config.partitions {
            is_filled &= services.refresh_progress(partition).await;
        }
        let wait = if is_filled { POLL_INTERVAL } else { REFILL_POLL_INTERVAL };
        drop::<Arc<QueryServices>>(services);
        tokio::time::sleep(wait).await;
    }
}

#[cfg(test)]
mod tests {
    use usher_events::time::Timestamp;
    use usher_projector::progress::EndOffset;

    use super::*;

    /// What is answered after each look: at these positions of the queue view,
    /// when the log ends there, so many seconds after the first one.
    fn is_served_after_each<const N: usize>(observations: [(Offset, Offset, u64); N]) -> [bool; N] {
        let (rebuild_guard, started) = (RebuildGuard::new(1), Instant::now());
        observations.map(|(position, end, after_s)| {
            let end = Some(EndOffset { offset: end, at: Timestamp::default() });
            let progress = Progress { projection: "queue".to_owned(), position, end };
            rebuild_guard.observe(0, &[progress], started + Duration::from_secs(after_s));
            rebuild_guard.check(0, RequiredViews::Queue).is_ok()
        })
    }

    #[test]
    fn a_view_answers_again_when_it_has_what_it_had() {
        let observations =
            [(900, 900, 0), (1_000, 1_001, 1), (0, 1_010, 2), (999, 1_020, 3), (1_000, 1_030, 4)];
        assert_eq!(is_served_after_each(observations), [true, true, false, false, true]);
    }

    #[test]
    fn a_view_that_is_new_answers_when_it_has_what_the_log_had_at_the_first_look() {
        assert_eq!(is_served_after_each([(0, 500, 0), (400, 600, 1), (500, 700, 2)]), [false, false, true]);
        assert_eq!(
            is_served_after_each([(0, 0, 0), (0, 5, 1), (3, 9, 2)]),
            [true, true, true],
            "nothing was lost"
        );
    }

    #[test]
    fn a_view_whose_projection_stopped_answers_as_of_then() {
        assert_eq!(
            is_served_after_each([(400, 500, 0), (400, 600, 29), (400, 700, 30)]),
            [false, false, true]
        );
        assert_eq!(
            is_served_after_each([(0, 500, 0), (0, 500, 600)]),
            [false, false],
            "with nothing at all it cannot"
        );
    }

    #[test]
    fn another_log_is_not_measured_by_the_one_before() {
        assert_eq!(is_served_after_each([(900, 900, 0), (0, 20, 1), (20, 20, 2)]), [true, false, true]);
    }

    #[test]
    fn who_cannot_be_asked_how_far_the_views_are_keeps_no_answer_back() {
        let rebuild_guard = RebuildGuard::new(1);
        assert!(rebuild_guard.check(0, RequiredViews::Both).is_err(), "nobody looked yet");
        rebuild_guard.observe(0, &[], Instant::now());
        assert!(rebuild_guard.check(0, RequiredViews::Both).is_ok());
    }
}
