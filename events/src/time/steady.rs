//! A server's clock, which does not follow a step of the system clock until it is told to.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use boot_time::Instant;
use jiff::fmt::rfc2822::DateTimePrinter;

use super::Timestamp;

static INSTALLED: OnceLock<SteadyClock> = OnceLock::new();

/// The system time at the start, plus the uptime since, plus adjustments. The uptime includes time in suspend, and NTP
/// slews it too, so only a step makes this clock differ from the system's.
#[derive(Debug)]
pub struct SteadyClock {
    started_at: Instant,
    unix_time_at_start: Duration,
    adjustment_ms: AtomicI64,
    has_seen_step: AtomicBool,
}

impl SteadyClock {
    /// The largest change of the time that is not a step.
    pub const TOLERANCE_MS: i64 = 1_000;

    /// Makes [`Timestamp::now`] use this clock for the rest of the process.
    pub fn install() -> &'static Self {
        INSTALLED.get_or_init(|| {
            let (started_at, unix_time_at_start) = read_both_clocks();
            Self { started_at, unix_time_at_start, adjustment_ms: 0.into(), has_seen_step: false.into() }
        })
    }

    /// The current time, and the sum of the adjustments that it includes.
    pub fn read() -> (Timestamp, i64) {
        INSTALLED.get().map_or_else(|| (Timestamp(0) + unix_time(), 0), |clock| clock.read_at(Instant::now()))
    }

    fn read_at(&self, instant: Instant) -> (Timestamp, i64) {
        let adjustment_ms = self.adjustment_ms.load(Ordering::Relaxed);
        (Timestamp(adjustment_ms) + (self.unix_time_at_start + (instant - self.started_at)), adjustment_ms)
    }

    /// Measures how far the system clock is ahead of this one.
    pub fn measure_offset_ms(&self) -> i64 {
        let (instant, unix_time) = read_both_clocks();
        let offset_ms = (Timestamp(0) + unix_time).ms_since(self.read_at(instant).0);
        if offset_ms.abs() > Self::TOLERANCE_MS {
            self.has_seen_step.store(true, Ordering::Relaxed);
        }
        offset_ms
    }

    /// Moves this clock.
    pub fn adjust(&self, by_ms: i64) {
        self.adjustment_ms.fetch_add(by_ms, Ordering::Relaxed);
    }

    /// The current time as an HTTP date, if the system clock has ever stepped.
    pub fn http_date_after_step() -> Option<String> {
        INSTALLED.get().filter(|clock| clock.has_seen_step.load(Ordering::Relaxed))?;
        let now = jiff::Timestamp::from_millisecond(Timestamp::now().0).ok()?;
        DateTimePrinter::new().timestamp_to_rfc9110_string(&now).ok()
    }
}

fn unix_time() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}

/// Takes the quickest of three readings, because a thread that is preempted between the two clocks would see a step.
fn read_both_clocks() -> (Instant, Duration) {
    let read = || {
        let instant = Instant::now();
        let unix_time = unix_time();
        (instant.elapsed(), (instant, unix_time))
    };
    read().min(read()).min(read()).1
}
