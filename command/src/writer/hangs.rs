//! Tells a writer thread that hangs from one that is busy. Neither reports its health, but folding a large draw or
//! loading an opening uses CPU time, and waiting for a stuck disk or a lock does not.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

/// A silent thread that has used no CPU time for this long hangs.
const MAX_IDLE: Duration = Duration::from_secs(5);
/// No single step takes this long, so the thread is in an endless loop. This limit also applies without `/proc`.
const MAX_SILENCE: Duration = Duration::from_mins(5);

/// A thread whose CPU time can be read from another.
#[derive(Debug, Clone)]
pub(super) struct WatchedThread(Option<PathBuf>);

impl WatchedThread {
    pub(super) fn current() -> Self {
        Self(
            std::fs::read_link("/proc/thread-self")
                .ok()
                .map(|task| Path::new("/proc").join(task).join("stat")),
        )
    }

    /// Returns the thread's user and system time in clock ticks, or `None` if the system does not tell.
    pub(super) fn cpu_ticks(&self) -> Option<u64> {
        let stat = std::fs::read_to_string(self.0.as_ref()?).ok()?;
        // The thread's name is in brackets and may contain spaces. The times are the 12th and 13th fields after it.
        let times = stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(2);
        times.map(|ticks| ticks.parse::<u64>().ok()).sum()
    }
}

/// What has been observed of a thread since its reports stopped.
#[derive(Debug)]
pub(super) struct Silence {
    since: Instant,
    cpu_ticks: Option<u64>,
    worked_at: Instant,
}

impl Silence {
    pub(super) fn new(now: Instant) -> Self {
        Self { since: now, cpu_ticks: None, worked_at: now }
    }

    pub(super) fn is_hang(&mut self, cpu_ticks: Option<u64>, now: Instant) -> bool {
        if cpu_ticks.is_none() || cpu_ticks != self.cpu_ticks {
            self.cpu_ticks = cpu_ticks;
            self.worked_at = now;
        }
        now - self.worked_at >= MAX_IDLE || now - self.since >= MAX_SILENCE
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns after how many seconds a silent thread counts as hanging, given its CPU time at each second.
    fn seconds_until_hang(cpu_ticks: impl Fn(u64) -> Option<u64>) -> Option<u64> {
        let start = Instant::now();
        let mut silence = Silence::new(start);
        (0..1_000).find(|second| silence.is_hang(cpu_ticks(*second), start + Duration::from_secs(*second)))
    }

    #[test]
    fn a_silent_thread_hangs_five_seconds_after_it_last_worked() {
        assert_eq!(seconds_until_hang(|_| Some(7)), Some(5));
        assert_eq!(seconds_until_hang(|second| Some(second.min(90))), Some(95));
    }

    #[test]
    fn a_thread_that_works_or_cannot_be_measured_gets_five_minutes() {
        assert_eq!(seconds_until_hang(Some), Some(300));
        assert_eq!(seconds_until_hang(|_| None), Some(300));
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn the_cpu_time_of_a_working_thread_grows() {
        let thread = WatchedThread::current();
        let before = thread.cpu_ticks().unwrap();
        assert!((0..10_000_000).any(|_| thread.cpu_ticks().unwrap() > before));
    }
}
