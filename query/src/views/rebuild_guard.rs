//! Refuses reads from views that are being refilled after their store lost its data. Such views are far in
//! the past, and a visitor missing from them may well have a place or seats. For the same reason, a view that
//! has stalled behind the log never says that something does not exist.

mod reports;

use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use usher_events::time::Timestamp;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::progress::{EndOffset, Progress};
use usher_projector::store::{AsOf, ViewError};

use self::reports::EndReports;
use crate::state::{QueryServices, view_unavailable};
use crate::views::after::RequiredViews;

/// How often the views' positions are polled while none is being refilled.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const REFILL_POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The maximum age of a cached response or of a read in progress.
const MAX_READ_AGE: Duration = Duration::from_secs(3);
/// Shortest interval between position checks after a 503.
const MIN_RECHECK_INTERVAL: Duration = Duration::from_millis(20);
/// Timeout for reading the views' positions.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(1);
/// A view that is behind and makes no progress for this long has stalled. What it has is served, unless it is empty or
/// this process has seen it at a later position.
const STALL_THRESHOLD: Duration = Duration::from_secs(30);

/// The current and highest observed position of one view of one partition.
#[derive(Debug, Clone, Copy)]
struct ViewProgress {
    position: Offset,
    /// The highest position that this process has observed. Only a shorter log lowers it.
    highest_position: Offset,
    /// The log's last known end when the view reached its highest position. Ends are stored only once a second, so
    /// this one may be below that position although the log has lost nothing.
    end_at_highest_position: Option<EndOffset>,
    /// The position that the view must reach: its highest so far, or initially the log's end.
    high_water_mark: Offset,
    /// The view's highest position as of a few seconds ago, and when that was recorded.
    earlier_high_water_mark: (Offset, Instant),
    /// When the view last moved, or had nothing left to apply.
    progressed_at: Instant,
    /// The log's end when the view was last seen stalled. Until it gets there, it may lack anything.
    end_when_stalled: Offset,
}

impl ViewProgress {
    fn new(position: Offset, end: Option<EndOffset>, now: Instant) -> Self {
        Self {
            position,
            highest_position: position,
            end_at_highest_position: end,
            high_water_mark: end.map_or(0, |end| end.offset),
            earlier_high_water_mark: (0, now),
            progressed_at: now,
            end_when_stalled: 0,
        }
    }

    fn is_filled(&self) -> bool {
        self.position >= self.high_water_mark
    }

    fn is_stalled(&self, now: Instant) -> bool {
        now.duration_since(self.progressed_at) >= STALL_THRESHOLD
    }

    fn is_behind_since_stall(&self) -> bool {
        self.position < self.end_when_stalled
    }

    /// Records an observed position, given the log's last known `end`.
    fn record_position(&mut self, position: Offset, end: Option<EndOffset>, now: Instant) {
        let end_offset = end.map_or(0, |end| end.offset);
        if position != self.position || position >= end_offset.max(self.high_water_mark) {
            self.position = position;
            self.progressed_at = now;
        }
        self.end_when_stalled =
            if self.is_stalled(now) { end_offset } else { self.end_when_stalled.min(end_offset) };
        if now.duration_since(self.earlier_high_water_mark.1) >= MAX_READ_AGE {
            self.earlier_high_water_mark = (self.high_water_mark, now);
        }

        // The view can never pass the end of a shorter log that has replaced the previous one.
        if let Some(end) = end.filter(|_| end != self.end_at_highest_position) {
            self.highest_position = self.highest_position.min(end.offset.max(position));
            self.high_water_mark = self.high_water_mark.min(end.offset);
        }
        if position > self.highest_position {
            self.highest_position = position;
            self.end_at_highest_position = end;
        }

        if position > 0 && self.is_stalled(now) {
            self.high_water_mark = self.highest_position;
        }
        self.high_water_mark = self.high_water_mark.max(self.highest_position);
        self.earlier_high_water_mark.0 = self.earlier_high_water_mark.0.min(self.high_water_mark);
    }
}

/// The progress of one partition's queue and booking views.
#[derive(Debug, Default, Clone, Copy)]
struct PartitionProgress {
    queue: Option<ViewProgress>,
    booking: Option<ViewProgress>,
    /// The most recent of the log's ends that any store has reported. A store that goes back in time reports an older
    /// one, which must not be mistaken for a shorter log.
    end: Option<EndOffset>,
    /// No projector reports the log's end, so any view may be behind.
    is_end_outdated: bool,
    observed_at: Option<Instant>,
}

impl PartitionProgress {
    fn of(self, views: RequiredViews) -> impl Iterator<Item = ViewProgress> {
        let queue = self.queue.filter(|_| views != RequiredViews::Booking);
        let booking = self.booking.filter(|_| views != RequiredViews::Queue);
        queue.into_iter().chain(booking)
    }
}

/// One partition's last observed progress.
#[derive(Debug, Default)]
struct PartitionState {
    progress: Mutex<PartitionProgress>,
    end_reports: Mutex<EndReports>,
    /// Lets one request read the progress for all that are waiting.
    refresh_lock: tokio::sync::Mutex<()>,
}

/// Tracks whether each partition's views are being refilled.
#[derive(Debug)]
pub(crate) struct RebuildGuard(Vec<PartitionState>);

impl RebuildGuard {
    pub(crate) fn new(partitions: u32) -> Self {
        Self((0..partitions).map(|_| PartitionState::default()).collect())
    }

    fn partition_state(&self, partition: Partition) -> Option<&PartitionState> {
        self.0.get(partition as usize)
    }

    fn known(&self, partition: Partition) -> PartitionProgress {
        self.partition_state(partition).map(|slot| *slot.progress.lock()).unwrap_or_default()
    }

    /// The booking view's position at the last poll, if it has been read.
    pub(crate) fn booking_position(&self, partition: Partition) -> Option<Offset> {
        Some(self.partition_state(partition)?.progress.lock().booking?.position)
    }

    /// Returns 503 if a view is being refilled, or its position has not been read yet.
    fn check(&self, partition: Partition, views: RequiredViews) -> Result<(), Problem> {
        let Some(slot) = self.partition_state(partition) else { return Ok(()) };
        let known = *slot.progress.lock();
        match known.of(views).find(|view| !view.is_filled()) {
            Some(view) if view.is_stalled(Instant::now()) => Err(view_stalled_error()),
            Some(view) => Err(view_filling_error(view.position, view.high_water_mark)),
            None if known.observed_at.is_none() => Err(view_filling_error(0, 0)),
            None => Ok(()),
        }
    }

    /// Runs `read`, and returns 503 if it finds the view behind a position that the view had already reached. The
    /// view has then lost its data since the last poll, and is being refilled.
    pub(crate) async fn checked_read<T>(
        &self,
        partition: Partition,
        view: RequiredViews,
        read: impl Future<Output = Result<AsOf<T>, ViewError>>,
    ) -> Result<AsOf<T>, Problem> {
        // Note the view's highest known position before reading. That position may rise during a slow read, which
        // would make a healthy view seem to have gone backwards.
        let mark = self.known(partition).of(view).map(|view| view.high_water_mark).min().unwrap_or(0);
        let found = read.await.map_err(view_unavailable)?;
        if found.position < mark { Err(view_filling_error(found.position, mark)) } else { Ok(found) }
    }

    /// Returns 503 if one of `views` has stalled and not caught up yet. Call it before saying that nothing matches.
    pub(crate) fn check_not_stalled(
        &self,
        partition: Partition,
        views: RequiredViews,
    ) -> Result<(), Problem> {
        let known = self.known(partition);
        let is_behind = known.is_end_outdated || known.of(views).any(|view| view.is_behind_since_stall());
        if is_behind { Err(view_stalled_error()) } else { Ok(()) }
    }

    /// Returns 503 instead of 404 if a view that was read at `position` has lost data, or has stalled.
    pub(crate) fn check_not_found(&self, partition: Partition, position: Offset) -> Result<(), Problem> {
        self.check_no_data_lost(partition, position)?;

        let known = self.known(partition);
        if known.is_end_outdated {
            return Err(view_stalled_error());
        }

        // The position tells which view was read. The other one may be healthy, and its 404 is then true.
        let views = || known.of(RequiredViews::Both);
        let is_at_stall = views().any(|view| view.is_behind_since_stall() && position <= view.position);
        let is_catching_up = views().any(|view| position < view.end_when_stalled)
            && views().all(|view| position < view.end_when_stalled.max(view.earlier_high_water_mark.0));
        if is_at_stall || is_catching_up { Err(view_stalled_error()) } else { Ok(()) }
    }

    /// Returns 503 if the view's `position` is lower than it was earlier, because the view may have lost its data since
    /// the last poll.
    pub(crate) fn check_no_data_lost(&self, partition: Partition, position: Offset) -> Result<(), Problem> {
        // A view at position 0 has certainly lost data if it was ever further, however recently.
        let mark = |view: ViewProgress| {
            if position == 0 { view.high_water_mark } else { view.earlier_high_water_mark.0 }
        };
        let mark = self.known(partition).of(RequiredViews::Both).map(mark).min().unwrap_or(0);
        if position < mark { Err(view_filling_error(position, mark)) } else { Ok(()) }
    }

    /// Records the positions of a partition's views, and returns whether none of them is being refilled.
    fn record_progress(&self, partition: Partition, progress: &[Progress], now: Instant) -> bool {
        let Some(slot) = self.partition_state(partition) else { return true };
        let mut known = slot.progress.lock();
        let ends = progress.iter().filter_map(|known| known.end);
        known.end = known.end.into_iter().chain(ends).max_by_key(|end| end.at);
        known.observed_at = Some(now);

        let mut is_filled = true;
        let PartitionProgress { queue, booking, end, is_end_outdated, .. } = &mut *known;
        for (name, view) in [("queue", queue), ("booking", booking)] {
            let Some(found) = progress.iter().find(|known| known.projection == name) else { continue };
            let view = view.get_or_insert_with(|| ViewProgress::new(found.position, *end, now));
            view.record_position(found.position, *end, now);
            if *is_end_outdated {
                // A projector that has just returned still has to apply what it missed.
                view.end_when_stalled = end.map_or(0, |end| end.offset);
            }
            is_filled &= view.is_filled();
        }
        is_filled
    }

    /// Records one poll of a partition's views, and returns whether none of them is being refilled.
    fn record_poll(&self, partition: Partition, progress: &[Progress], now: Timestamp) -> bool {
        let is_filled = self.record_progress(partition, progress, Instant::now());

        // A store that cannot be read says nothing about the projectors.
        if let Some(slot) = self.partition_state(partition).filter(|_| !progress.is_empty()) {
            let is_overdue = slot.end_reports.lock().record(progress, now);
            slot.progress.lock().is_end_outdated = is_overdue;
        }
        is_filled
    }
}

fn view_filling_error(position: Offset, mark: Offset) -> Problem {
    let percent = position.saturating_mul(100) / mark.max(1);
    let detail = format!("the view was lost and is being rebuilt: {percent} % complete");
    Problem::of(ProblemType::ViewFilling).detail(detail)
}

fn view_stalled_error() -> Problem {
    Problem::of(ProblemType::ViewFilling)
        .detail("the view is behind the log and has stalled: check that a projector is running and ready")
}

impl QueryServices {
    /// Returns 503 if the required views of `partition` are being refilled or rebuilt.
    pub(crate) async fn require_filled(
        &self,
        partition: Partition,
        views: RequiredViews,
    ) -> Result<(), Problem> {
        self.rebuild_tracker.ensure_not_rebuilding(partition, views.projections())?;
        let Err(_) = self.rebuild_guard.check(partition, views) else { return Ok(()) };
        let Some(slot) = self.rebuild_guard.partition_state(partition) else { return Ok(()) };
        let asked_at = Instant::now();
        let _refresh_guard = slot.refresh_lock.lock().await;

        // A position from before this request cannot justify a 503, because the view may have been filled since.
        let observed_at = slot.progress.lock().observed_at;
        if observed_at.is_none_or(|at| at <= asked_at) {
            tokio::time::sleep_until(observed_at.map_or(asked_at, |at| at + MIN_RECHECK_INTERVAL)).await;
            Box::pin(self.refresh_progress(partition)).await;
        }
        self.rebuild_guard.check(partition, views)
    }

    /// Reads the positions of a partition's views, and returns whether none of them is being refilled. An
    /// unavailable store is ignored here; the requests that read it report the error.
    async fn refresh_progress(&self, partition: Partition) -> bool {
        let progress = match self.booking_view_breaker.is_open() {
            true => self.progress.queue_progress(partition),
            false => self.progress.progress(partition),
        };
        let progress = tokio::time::timeout(PROGRESS_TIMEOUT, progress).await;
        let progress = progress.ok().and_then(Result::ok).unwrap_or_default();
        self.rebuild_guard.record_poll(partition, &progress, Timestamp::now())
    }

    /// Like [`Self::refresh_progress`], for all partitions. They are read together unless that fails.
    async fn refresh_all_progress(&self) -> bool {
        let partitions = self.config.partitions;
        let read = async { self.progress.progress_by_partition(partitions).await.map_err(view_unavailable) };
        let all = tokio::time::timeout(PROGRESS_TIMEOUT, self.booking_view_breaker.guard(read)).await;

        let mut is_filled = true;
        if let Ok(Ok(all)) = all {
            for (partition, progress) in (0..).zip(all) {
                is_filled &= self.rebuild_guard.record_poll(partition, &progress, Timestamp::now());
            }
        } else {
            for partition in 0..partitions {
                is_filled &= self.refresh_progress(partition).await;
            }
        }
        is_filled
    }
}

/// Polls the views' positions until the query state is dropped.
pub(crate) async fn poll_progress(services: Weak<QueryServices>) {
    while let Some(services) = services.upgrade() {
        let wait = if services.refresh_all_progress().await { POLL_INTERVAL } else { REFILL_POLL_INTERVAL };
        drop::<Arc<QueryServices>>(services);
        tokio::time::sleep(wait).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether the queue view is served after each observation of (position, log end, elapsed
    /// seconds).
    fn is_served_after_each<const N: usize>(observations: [(Offset, Offset, u64); N]) -> [bool; N] {
        let (rebuild_guard, started) = (RebuildGuard::new(1), Instant::now());
        observations.map(|(position, end, after_s)| {
            let end = Some(EndOffset { offset: end, at: Timestamp::default() });
            let progress = Progress { projection: "queue".to_owned(), position, end };
            rebuild_guard.record_progress(0, &[progress], started + Duration::from_secs(after_s));
            rebuild_guard.check(0, RequiredViews::Queue).is_ok()
        })
    }

    /// Returns the progress of a view, with the log's end as a projector stored it at a given second.
    fn stored(projection: &str, position: Offset, end: Option<(Offset, i64)>) -> Progress {
        let end = end.map(|(offset, at_s)| EndOffset { offset, at: Timestamp(at_s * 1_000) });
        Progress { projection: projection.to_owned(), position, end }
    }

    /// Returns whether the views are served after each poll. The polls are a minute apart.
    fn is_served_after_each_poll<const N: usize>(polls: [&[Progress]; N]) -> [bool; N] {
        let rebuild_guard = RebuildGuard::new(1);
        let mut now = Instant::now();
        polls.map(|progress| {
            now += Duration::from_secs(60);
            rebuild_guard.record_progress(0, progress, now);
            rebuild_guard.check(0, RequiredViews::Both).is_ok()
        })
    }

    #[test]
    fn emptied_view_is_served_again_once_it_reaches_its_previous_position() {
        let observations =
            [(900, 900, 0), (1_000, 1_001, 1), (0, 1_010, 2), (999, 1_020, 3), (1_000, 1_030, 4)];
        assert_eq!(is_served_after_each(observations), [true, true, false, false, true]);
    }

    #[tokio::test]
    async fn a_read_from_a_view_that_was_emptied_since_the_last_poll_is_refused() {
        let rebuild_guard = RebuildGuard::new(1);
        let poll = |position| {
            let progress = Progress { projection: "queue".to_owned(), position, end: None };
            rebuild_guard.record_progress(0, &[progress], Instant::now());
        };
        let found_at = |position| Ok(AsOf { position, takeover: None, value: () });
        poll(900);

        let refilling = rebuild_guard.checked_read(0, RequiredViews::Queue, async { found_at(899) }).await;
        assert!(refilling.is_err());

        let overtaken_by_a_poll = async {
            poll(1_000);
            found_at(900)
        };
        assert!(rebuild_guard.checked_read(0, RequiredViews::Queue, overtaken_by_a_poll).await.is_ok());
    }

    #[test]
    fn new_view_is_served_once_it_reaches_the_first_observed_log_end() {
        assert_eq!(is_served_after_each([(0, 500, 0), (400, 600, 1), (500, 700, 2)]), [false, false, true]);
        assert_eq!(
            is_served_after_each([(0, 0, 0), (0, 5, 1), (3, 9, 2)]),
            [true, true, true],
            "a view of a log that started empty must be served at once"
        );
    }

    #[test]
    fn new_process_serves_a_stalled_view_after_30_seconds_unless_it_is_empty() {
        assert_eq!(
            is_served_after_each([(400, 500, 0), (400, 600, 29), (400, 700, 30)]),
            [false, false, true]
        );
        assert_eq!(
            is_served_after_each([(0, 500, 0), (0, 500, 600)]),
            [false, false],
            "an empty view must not be served, however long it stalls"
        );
    }

    /// Returns whether the queue view may say "not found" after each observation, as in [`is_served_after_each`].
    fn may_deny_after_each<const N: usize>(observations: [(Offset, Offset, u64); N]) -> [bool; N] {
        let (rebuild_guard, started) = (RebuildGuard::new(1), Instant::now());
        observations.map(|(position, end, after_s)| {
            let progress = stored("queue", position, Some((end, after_s.cast_signed())));
            rebuild_guard.record_progress(0, &[progress], started + Duration::from_secs(after_s));
            rebuild_guard.check_not_found(0, position).is_ok()
        })
    }

    #[test]
    fn stalled_view_denies_nothing_until_it_has_caught_up() {
        let observations = [(400, 400, 0), (400, 450, 29), (400, 500, 30), (499, 510, 31), (500, 520, 32)];
        assert_eq!(may_deny_after_each(observations), [true, true, false, false, true]);
    }

    #[test]
    fn view_denies_nothing_without_a_projector_and_until_one_has_caught_up() {
        let rebuild_guard = RebuildGuard::new(1);
        let polls = [(400, (400, 0), 0), (400, (400, 0), 30), (420, (450, 60), 60), (450, (450, 61), 61)];

        let may_deny = polls.map(|(position, end, now_s)| {
            rebuild_guard.record_poll(0, &[stored("booking", position, Some(end))], Timestamp(now_s * 1_000));
            let may_find_nothing = rebuild_guard.check_not_stalled(0, RequiredViews::Booking).is_ok();
            assert!(rebuild_guard.check(0, RequiredViews::Both).is_ok(), "what the view has must be served");
            [rebuild_guard.check_not_found(0, position).is_ok(), may_find_nothing]
        });
        assert_eq!(may_deny, [[true; 2], [false; 2], [false; 2], [true; 2]]);
    }

    #[test]
    fn first_record_after_a_quiet_night_is_not_a_stall() {
        assert_eq!(may_deny_after_each([(400, 400, 0), (400, 400, 30_000), (400, 401, 30_001)]), [true; 3]);
    }

    #[test]
    fn shorter_replacement_log_ends_a_stall() {
        assert_eq!(may_deny_after_each([(400, 500, 0), (400, 500, 30), (20, 20, 31)]), [true, false, true]);
    }

    #[test]
    fn read_of_a_stalled_view_that_has_moved_since_the_last_poll_denies_nothing() {
        let (rebuild_guard, started) = (RebuildGuard::new(1), Instant::now());
        for after_s in [0, 15, 30] {
            let views = [stored("queue", 900, Some((900, 1))), stored("booking", 400, Some((900, 1)))];
            rebuild_guard.record_progress(0, &views, started + Duration::from_secs(after_s));
        }
        assert_eq!(
            [400, 450, 900].map(|at| rebuild_guard.check_not_found(0, at).is_ok()),
            [false, false, true]
        );
    }

    #[test]
    fn shorter_replacement_log_lowers_the_required_position() {
        assert_eq!(is_served_after_each([(900, 900, 0), (0, 20, 1), (20, 20, 2)]), [true, false, true]);
    }

    #[test]
    fn view_that_went_back_in_time_is_not_served_however_long_it_stalls() {
        let observations = [(900, 900, 0), (400, 900, 1), (400, 900, 31), (400, 950, 600), (900, 950, 601)];
        assert_eq!(is_served_after_each(observations), [true, false, false, false, true]);
    }

    #[test]
    fn halted_view_that_was_served_is_refused_once_it_goes_back_in_time() {
        let observations = [(400, 500, 0), (400, 500, 30), (300, 500, 31), (300, 500, 90), (400, 500, 91)];
        assert_eq!(is_served_after_each(observations), [false, true, false, false, true]);
    }

    #[test]
    fn log_end_that_went_back_in_time_with_the_view_is_not_a_shorter_log() {
        for end in [Some((400, 10)), None] {
            let current = [stored("queue", 900, Some((900, 50)))];
            let restored = [stored("queue", 400, end)];
            assert_eq!(is_served_after_each_poll([&current, &restored, &restored]), [true, false, false]);
        }
    }

    #[test]
    fn log_end_that_was_stored_before_the_views_last_step_is_not_a_shorter_log() {
        let [current, restored] = [900, 895].map(|position| [stored("queue", position, Some((890, 50)))]);
        assert_eq!(is_served_after_each_poll([&current, &restored, &restored]), [true, false, false]);
    }

    #[test]
    fn shorter_log_is_noticed_although_a_stopped_projection_still_reports_the_old_end() {
        let poll =
            |position, end| [stored("queue", position, Some(end)), stored("webhooks", 900, Some((900, 50)))];
        let polls = [poll(900, (900, 50)), poll(900, (20, 60)), poll(0, (20, 60)), poll(20, (20, 61))];
        assert_eq!(
            is_served_after_each_poll(polls.each_ref().map(|poll| &poll[..])),
            [true, true, false, true]
        );
    }

    #[tokio::test(start_paused = true)]
    async fn refusal_of_a_stalled_view_points_to_the_projector() {
        let rebuild_guard = RebuildGuard::new(1);
        let detail = || format!("{:?}", rebuild_guard.check(0, RequiredViews::Queue).unwrap_err());
        for position in [900, 450] {
            rebuild_guard.record_progress(0, &[stored("queue", position, Some((900, 50)))], Instant::now());
        }
        assert!(detail().contains("50 % complete"), "{}", detail());

        tokio::time::advance(STALL_THRESHOLD).await;
        assert!(detail().contains("check that a projector is running"), "{}", detail());
    }

    #[test]
    fn views_are_served_when_their_progress_cannot_be_read() {
        let rebuild_guard = RebuildGuard::new(1);
        assert!(
            rebuild_guard.check(0, RequiredViews::Both).is_err(),
            "views must not be served before their progress is first checked"
        );
        rebuild_guard.record_progress(0, &[], Instant::now());
        assert!(rebuild_guard.check(0, RequiredViews::Both).is_ok());
    }
}
