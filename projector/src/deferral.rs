//! Decides when a view that the sale does not need is deferred, to leave CPU and database capacity to a
//! stampede (a burst of writes).
//!
//! This module does no I/O and reads no clock.

use std::time::{Duration, Instant};

use usher_log::record::Offset;

/// A partition whose log grows at least this fast is in a stampede (a burst of writes).
const STAMPEDE_RECORDS_PER_S: f64 = 2_000.0;
/// A stampede ends when no sample has reached `STAMPEDE_RECORDS_PER_S` for this long.
const STAMPEDE_COOLDOWN: Duration = Duration::from_secs(3);
/// A view is deferred for at most this long after it was last caught up.
const MAX_DEFERRAL: Duration = Duration::from_mins(3);
/// The shortest period over which log growth is measured; in less, one batch looks like a high rate.
const MIN_SAMPLE_DURATION: Duration = Duration::from_millis(500);

/// Decides whether one partition's projection should pause during a burst of writes.
#[derive(Debug, Default)]
pub struct Deferral {
    /// The log's end offset, and the time, at which the current growth measurement began.
    sample_start: Option<(Offset, Instant)>,
    last_write_burst_at: Option<Instant>,
    caught_up_at: Option<Instant>,
}

impl Deferral {
    /// Records a measurement of the partition's end offset.
    pub fn record_log_end(&mut self, end: Offset, now: Instant) {
        if let Some((earlier, since)) = self.sample_start {
            let elapsed = now.saturating_duration_since(since);
            if elapsed < MIN_SAMPLE_DURATION {
                return;
            }
            #[allow(clippy::cast_precision_loss, reason = "an approximate rate is enough")]
            if end.saturating_sub(earlier) as f64 / elapsed.as_secs_f64() >= STAMPEDE_RECORDS_PER_S {
                self.last_write_burst_at = Some(now);
            }
        }
        self.sample_start = Some((end, now));
    }

    /// Records that the projection has caught up with the log, after which it may be paused for a stampede again.
    pub fn record_caught_up(&mut self, now: Instant) {
        self.caught_up_at = Some(now);
    }

    /// Prevents deferral until the view has caught up again, as after an outage or during a rebuild.
    pub(crate) fn require_catch_up(&mut self) {
        self.caught_up_at = None;
    }

    /// Whether the projection should pause now.
    pub fn should_defer(&self, now: Instant) -> bool {
        let within =
            |at: Option<Instant>, limit| at.is_some_and(|at| now.saturating_duration_since(at) < limit);
        within(self.last_write_burst_at, STAMPEDE_COOLDOWN) && within(self.caught_up_at, MAX_DEFERRAL)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A view that is caught up, and a log whose end is measured once a second.
    struct Timeline {
        deferral: Deferral,
        log_end: Offset,
        now: Instant,
    }

    impl Timeline {
        fn new() -> Self {
            let (mut deferral, now) = (Deferral::default(), Instant::now());
            deferral.record_log_end(1_000_000, now);
            deferral.record_caught_up(now);
            Self { deferral, log_end: 1_000_000, now }
        }

        /// Appends records for `seconds` seconds and returns for how many of them the view was deferred.
        fn grow_log_and_count_deferred_seconds(&mut self, records_per_s: u64, seconds: usize) -> usize {
            let second = |_: &usize| {
                (self.log_end, self.now) = (self.log_end + records_per_s, self.now + Duration::from_secs(1));
                self.deferral.record_log_end(self.log_end, self.now);
                self.deferral.should_defer(self.now)
            };
            (0..seconds).filter(second).count()
        }
    }

    #[test]
    fn a_view_is_deferred_during_a_stampede_and_not_under_ordinary_load() {
        let mut log = Timeline::new();
        assert_eq!(log.grow_log_and_count_deferred_seconds(1_900, 10), 0);
        assert_eq!(log.grow_log_and_count_deferred_seconds(2_000, 10), 10);
        assert_eq!(
            log.grow_log_and_count_deferred_seconds(100, 10),
            2,
            "a short lull must not end a stampede"
        );
    }

    #[test]
    fn a_view_deferred_for_three_minutes_must_catch_up_before_it_is_deferred_again() {
        let mut log = Timeline::new();
        assert_eq!(log.grow_log_and_count_deferred_seconds(20_000, 600), 179);
        assert_eq!(
            log.grow_log_and_count_deferred_seconds(0, 10)
                + log.grow_log_and_count_deferred_seconds(20_000, 10),
            0
        );
        log.deferral.record_caught_up(log.now);
        assert_eq!(log.grow_log_and_count_deferred_seconds(20_000, 10), 10);
    }

    #[test]
    fn a_view_that_is_rebuilding_or_recovering_is_not_deferred() {
        let mut log = Timeline::new();
        log.deferral.require_catch_up();
        assert_eq!(log.grow_log_and_count_deferred_seconds(20_000, 10), 0);
    }

    #[test]
    fn a_deferral_ends_when_the_log_can_no_longer_be_measured() {
        let mut log = Timeline::new();
        assert_eq!(log.grow_log_and_count_deferred_seconds(20_000, 1), 1);
        assert!(!log.deferral.should_defer(log.now + STAMPEDE_COOLDOWN));
    }

    #[test]
    fn one_batch_between_two_close_measurements_does_not_trigger_deferral() {
        let Timeline { mut deferral, log_end, now } = Timeline::new();
        let soon = now + Duration::from_millis(10);
        deferral.record_log_end(log_end + 100, soon);
        assert!(!deferral.should_defer(soon));
    }
}
