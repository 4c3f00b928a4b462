//! Measures how long each partition has made no progress, as seen from this instance.
//!
//! A partition is stalled while it has no owner, or while its commands fail and its log does not grow. The second
//! condition also covers an owner that is lost but not replaced.

use std::time::{Duration, Instant};

use usher_log::Partition as PartitionId;
use usher_log::record::Offset;

use super::WriterThreads;

/// How long a failed command counts as evidence of a stall. A client's retry fails again within this time.
const FAILURE_MEMORY: Duration = Duration::from_secs(12);

/// A partition's state at one moment.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ProgressSample {
    pub(super) has_owner: bool,
    pub(super) position: Offset,
    /// How many commands have ever failed here because their owner or its log did not respond.
    pub(super) failure_count: u64,
}

/// Finds the stalled partitions, by comparing each check with the previous one.
#[derive(Debug, Default)]
pub struct StallMonitor {
    partitions: Vec<Stall>,
}

impl StallMonitor {
    /// Returns how long each partition has been stalled, which is zero for a healthy one. Call it about once a second,
    /// or more often.
    pub fn check(&mut self, threads: &WriterThreads) -> Vec<(PartitionId, Duration)> {
        let (samples, now) = (threads.progress_samples(), Instant::now());
        self.partitions.resize_with(samples.len(), Stall::default);
        (0..).zip(self.partitions.iter_mut().zip(samples).map(|(stall, it)| stall.observe(it, now))).collect()
    }
}

#[derive(Debug, Default)]
struct Stall {
    previous: ProgressSample,
    /// When a command last failed, unless the log has grown since.
    failed_at: Option<Instant>,
    started_at: Option<Instant>,
}

impl Stall {
    fn observe(&mut self, sample: ProgressSample, now: Instant) -> Duration {
        let previous = std::mem::replace(&mut self.previous, sample);
        if sample.position != previous.position {
            self.failed_at = None;
        } else if sample.failure_count != previous.failure_count {
            self.failed_at = Some(now);
        }
        if sample.has_owner && self.failed_at.is_none_or(|at| now - at > FAILURE_MEMORY) {
            self.started_at = None;
            return Duration::ZERO;
        }
        now - *self.started_at.get_or_insert(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the seconds of stall after each of `(has_owner, position, failure_count)`, ten seconds apart.
    fn stalls<const N: usize>(samples: [(bool, Offset, u64); N]) -> [u64; N] {
        let (mut stall, mut now) = (Stall::default(), Instant::now());
        samples.map(|(has_owner, position, failure_count)| {
            now += Duration::from_secs(10);
            stall.observe(ProgressSample { has_owner, position, failure_count }, now).as_secs()
        })
    }

    #[test]
    fn a_partition_without_an_owner_is_stalled_even_if_takeovers_reach_the_log() {
        assert_eq!(stalls([(false, 1, 0), (false, 2, 0), (false, 3, 0), (true, 4, 0)]), [0, 10, 20, 0]);
    }

    #[test]
    fn a_partition_whose_commands_keep_failing_is_stalled_until_its_log_grows() {
        assert_eq!(
            stalls([(true, 5, 0), (true, 5, 1), (true, 5, 2), (true, 5, 3), (true, 6, 4)]),
            [0, 0, 10, 20, 0]
        );
    }

    #[test]
    fn an_idle_partition_is_not_stalled_and_forgets_a_single_failure() {
        assert_eq!(
            stalls([(true, 5, 0), (true, 5, 0), (true, 5, 1), (true, 5, 1), (true, 5, 1)]),
            [0, 0, 0, 10, 0]
        );
    }
}
