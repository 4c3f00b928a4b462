//! Limits repeated log lines, so that a stampede or an outage cannot flood the process log.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

/// Kinds can be error messages, of which there is no fixed number.
const MAX_KINDS: usize = 256;

/// Counts the recent lines of each kind, so that a flood of one kind does not hide another.
#[derive(Debug)]
pub struct LogThrottle<Kind>(Mutex<BTreeMap<Kind, Window>>);

#[derive(Debug)]
struct Window {
    ends_at: Instant,
    logged: u32,
    held_back: u64,
}

impl<Kind> Default for LogThrottle<Kind> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<Kind: Ord> LogThrottle<Kind> {
    /// Allows one line of `kind` per `interval`. If this one may be logged, returns how many were held back before it.
    pub fn admit(&self, kind: Kind, interval: Duration) -> Option<u64> {
        self.admit_up_to(1, kind, interval, Instant::now())
    }

    /// Like [`Self::admit`], for `limit` lines per `interval`.
    pub fn admit_up_to(&self, limit: u32, kind: Kind, interval: Duration, now: Instant) -> Option<u64> {
        let mut windows = self.0.lock();
        if windows.len() >= MAX_KINDS && !windows.contains_key(&kind) {
            windows.clear();
        }

        let window = windows.entry(kind).or_insert(Window { ends_at: now, logged: 0, held_back: 0 });
        if now >= window.ends_at {
            window.ends_at = now + interval;
            window.logged = 0;
        }

        if window.logged == limit {
            window.held_back += 1;
            return None;
        }
        window.logged += 1;
        Some(std::mem::take(&mut window.held_back))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_mins(1);

    #[test]
    fn lines_over_the_limit_are_counted_in_the_next_interval_and_hide_no_other_kind() {
        let throttle = LogThrottle::default();
        let start = Instant::now();
        let admit = |kind, second| throttle.admit_up_to(2, kind, MINUTE, start + Duration::from_secs(second));

        assert_eq!([0, 1, 2, 59].map(|second| admit("timeout", second)), [Some(0), Some(0), None, None]);
        assert_eq!(admit("denied", 59), Some(0));
        assert_eq!([60, 61].map(|second| admit("timeout", second)), [Some(2), Some(0)]);
    }

    #[test]
    fn the_number_of_kinds_is_bounded() {
        let throttle = LogThrottle::default();
        for kind in 0..10 * MAX_KINDS {
            assert_eq!(throttle.admit(kind, MINUTE), Some(0));
        }
        assert!(throttle.0.lock().len() <= MAX_KINDS);
    }
}
