//! Measures how long each partition has made no progress, as seen from this instance.
//!
//! A partition is stalled while it has no working owner, or while its commands fail and none succeeds. A growing log
//! proves nothing, because an owner that nobody can reach still writes its timers' records.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use usher_events::ids::OpeningId;
use usher_log::Partition as PartitionId;

use super::hangs::{Silence, WatchedThread};
use super::partition::PartitionHealth;
use super::{Owner, WriterThreads, Writers};

/// How long a failed command counts as evidence of a stall. A client's retry fails again within this time.
const FAILURE_MEMORY: Duration = Duration::from_secs(12);
/// A writer's thread that has not reported for this long is stuck. It writes to the embedded log itself.
const MAX_HEALTH_AGE: Duration = Duration::from_secs(3);

/// The outcomes of one partition's commands on this instance, and its writer's latest report.
#[derive(Debug, Default)]
pub(super) struct Progress {
    success_count: AtomicU64,
    failure_count: AtomicU64,
    report: Mutex<Option<HealthReport>>,
    writer_thread: OnceLock<WatchedThread>,
}

#[derive(Debug)]
struct HealthReport {
    health: PartitionHealth,
    at: Instant,
    /// Set once the next report is overdue.
    silence: Option<Silence>,
}

impl Progress {
    pub(super) fn count_success(&self) {
        self.success_count.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) fn count_failure(&self) {
        self.failure_count.fetch_add(1, Ordering::Relaxed);
    }

    /// Call this on the writer's thread.
    pub(super) fn set_health(&self, health: PartitionHealth) {
        self.writer_thread.get_or_init(WatchedThread::current);
        let report = HealthReport { health, at: Instant::now(), silence: None };
        *self.report.lock() = Some(report);
    }

    /// Returns the latest report, corrected if the next one is overdue.
    fn health(&self, owner: &Owner) -> PartitionHealth {
        let mut report = self.report.lock();
        let Some(report) = report.as_mut() else { return PartitionHealth::default() };
        let mut health = report.health.clone();

        let now = Instant::now();
        if now - report.at > MAX_HEALTH_AGE {
            let cpu_ticks = self.writer_thread.get().and_then(WatchedThread::cpu_ticks);
            health.is_writer_hung = report.silence.get_or_insert(Silence::new(now)).is_hang(cpu_ticks, now);
            health.is_interrupted |= *owner == Owner::Me || health.is_writer_hung;
            health.is_log_silent |= *owner == Owner::Me;
        }
        health
    }

    pub(super) fn sample(&self, owner: &Owner) -> (PartitionHealth, ProgressSample) {
        let health = self.health(owner);
        let sample = ProgressSample {
            has_owner: *owner != Owner::Nobody && !health.is_interrupted,
            success_count: self.success_count.load(Ordering::Relaxed),
            failure_count: self.failure_count.load(Ordering::Relaxed),
        };
        (health, sample)
    }
}

/// A partition's state at one moment.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ProgressSample {
    has_owner: bool,
    success_count: u64,
    /// How many commands have ever failed here because their owner or its log did not respond.
    failure_count: u64,
}

/// What an operator may need to know about one partition.
#[derive(Debug)]
pub struct PartitionReport {
    /// The partition's number.
    pub id: PartitionId,
    /// Its owner, as far as this instance knows.
    pub owner: Owner,
    /// Its writer's latest report.
    pub health: PartitionHealth,
    /// Zero, unless it is stalled.
    pub stalled_for: Duration,
    /// Whether its waiting visitors have stopped reaching it.
    pub are_visitors_cut_off: bool,
    /// Its openings in which most waiting visitors have fallen silent, and how many have.
    pub mass_absences: Vec<(OpeningId, usize)>,
}

/// The latest health of each partition, in order.
pub fn partition_health(writers: &Writers) -> Vec<PartitionHealth> {
    writers.progress_samples().map(|(_, health, _)| health).collect()
}

/// Like [`StallMonitor::check`], with everything else that is known about each partition.
pub fn partition_reports(monitor: &mut StallMonitor, writers: &Writers) -> Vec<PartitionReport> {
    let samples: Vec<_> = writers.progress_samples().collect();
    monitor.partitions.resize_with(samples.len(), Stall::default);
    (0..)
        .zip(&mut monitor.partitions)
        .zip(samples)
        .map(|((id, stall), (owner, health, sample))| PartitionReport {
            id,
            owner,
            health,
            stalled_for: stall.observe(sample, Instant::now()),
            are_visitors_cut_off: writers.presence().are_visitors_cut_off(id),
            mass_absences: writers.presence().mass_absences(id),
        })
        .collect()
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
        partition_reports(self, &threads.writers())
            .iter()
            .map(|report| (report.id, report.stalled_for))
            .collect()
    }
}

#[derive(Debug, Default)]
struct Stall {
    previous: ProgressSample,
    /// When a command last failed, unless one has succeeded since.
    failed_at: Option<Instant>,
    started_at: Option<Instant>,
}

impl Stall {
    fn observe(&mut self, sample: ProgressSample, now: Instant) -> Duration {
        let previous = std::mem::replace(&mut self.previous, sample);
        if sample.success_count != previous.success_count {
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

    /// Returns the seconds of stall after each of `(has_owner, success_count, failure_count)`, ten seconds apart.
    fn stalls<const N: usize>(samples: [(bool, u64, u64); N]) -> [u64; N] {
        let (mut stall, mut now) = (Stall::default(), Instant::now());
        samples.map(|(has_owner, success_count, failure_count)| {
            now += Duration::from_secs(10);
            stall.observe(ProgressSample { has_owner, success_count, failure_count }, now).as_secs()
        })
    }

    #[test]
    fn a_partition_without_an_owner_is_stalled() {
        assert_eq!(stalls([(false, 1, 0), (false, 2, 0), (false, 3, 0), (true, 4, 0)]), [0, 10, 20, 0]);
    }

    #[test]
    fn a_partition_whose_commands_keep_failing_is_stalled_until_one_succeeds() {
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
