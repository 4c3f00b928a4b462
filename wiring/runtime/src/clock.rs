//! Decides when a step of the system clock takes effect, and reports it meanwhile.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tracing::{info, warn};
use usher_events::time::steady::SteadyClock;
use usher_http::server::Readiness;

const READINESS_COMPONENT: &str = "clock";
const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// A step of up to this size is probably time synchronisation at work.
const MAX_CORRECTION_S: i64 = 600;
const CORRECTION_WAIT: Duration = Duration::from_secs(10);
/// A larger step is accepted too in the end, because a resumed virtual machine looks like a wrong clock.
const LARGE_STEP_WAIT: Duration = Duration::from_mins(5);
/// Following an offset this small would only make the clock jitter.
const MEASUREMENT_ERROR_MS: i64 = 5;

/// Like the clock that it adjusts, this exists once per process.
static STEP_FILTER: Mutex<StepFilter> = Mutex::new(StepFilter { pending: None });

/// Keeps steps of the system clock out of `Timestamp::now` until they have lasted. Never returns.
pub(crate) async fn watch_steps(readiness: Readiness) {
    // An alert on an increase needs the value from before the first step.
    metrics::counter!("usher_clock_steps_total").increment(0);
    loop {
        match check(LARGE_STEP_WAIT) {
            Some(step) => readiness.set_degraded(READINESS_COMPONENT, step.describe()),
            None => readiness.set(READINESS_COMPONENT, Ok(())),
        }
        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}

/// Accepts a large step of the system clock early. Call this repeatedly while the old time is known to be wrong.
pub fn accept_clock_correction() {
    check(CORRECTION_WAIT);
}

/// Compares the clocks, and returns the step that is being ignored, if any.
fn check(max_wait: Duration) -> Option<Step> {
    let mut filter = STEP_FILTER.lock().unwrap_or_else(PoisonError::into_inner);
    let clock = SteadyClock::install();
    clock.adjust(filter.adjustment_ms(clock.measure_offset_ms(), Instant::now(), max_wait));
    filter.pending
}

fn rounded_size_s(step_ms: i64) -> i64 {
    (step_ms.abs() + 500) / 1_000
}

#[derive(Debug, Clone, Copy)]
struct Step {
    offset_ms: i64,
    seen_at: Instant,
}

impl Step {
    fn wait(self) -> Duration {
        if rounded_size_s(self.offset_ms) <= MAX_CORRECTION_S { CORRECTION_WAIT } else { LARGE_STEP_WAIT }
    }

    fn describe(self) -> String {
        format!(
            "the system clock jumped {} s {}; usher keeps the old time for {} s: if the new time is wrong, correct it",
            rounded_size_s(self.offset_ms),
            if self.offset_ms > 0 { "ahead" } else { "back" },
            self.wait().as_secs(),
        )
    }
}

struct StepFilter {
    pending: Option<Step>,
}

impl StepFilter {
    /// How far to move usher's clock, given that the system's is `offset_ms` ahead of it.
    fn adjustment_ms(&mut self, offset_ms: i64, now: Instant, max_wait: Duration) -> i64 {
        if offset_ms.abs() <= SteadyClock::TOLERANCE_MS {
            if self.pending.take().is_some() {
                info!("the system clock is back at usher's time");
            }
            return if offset_ms.abs() > MEASUREMENT_ERROR_MS { offset_ms } else { 0 };
        }

        let earlier =
            self.pending.filter(|step| rounded_size_s(offset_ms - step.offset_ms) <= MAX_CORRECTION_S);
        let step = Step { offset_ms, seen_at: earlier.map_or(now, |step| step.seen_at) };
        if earlier.is_none() {
            metrics::counter!("usher_clock_steps_total").increment(1);
            warn!("{}", step.describe());
        }

        if now - step.seen_at < step.wait().min(max_wait) {
            self.pending = Some(step);
            return 0;
        }
        warn!(offset_ms, "the system clock has kept its new time; following it");
        self.pending = None;
        offset_ms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR_MS: i64 = 3_600_000;

    /// The adjustment after each measurement of `(second, offset_ms)`.
    fn adjustments<const N: usize>(measurements: [(u64, i64); N]) -> [i64; N] {
        let start = Instant::now();
        let mut filter = StepFilter { pending: None };
        measurements.map(|(second, offset_ms)| {
            filter.adjustment_ms(offset_ms, start + Duration::from_secs(second), LARGE_STEP_WAIT)
        })
    }

    #[test]
    fn a_step_of_up_to_ten_minutes_is_accepted_after_ten_seconds() {
        for step in [2_000, -90_000, 600_001] {
            assert_eq!(adjustments([(0, step), (9, step), (10, step), (11, 0)]), [0, 0, step, 0]);
        }
    }

    #[test]
    fn repeated_corrections_do_not_restart_the_wait() {
        assert_eq!(adjustments([(0, 2_000), (4, 4_000), (8, 6_000), (10, 6_000)]), [0, 0, 0, 6_000]);
        assert_eq!(adjustments([(0, HOUR_MS), (200, 4_000_000), (300, 4_400_000)]), [0, 0, 4_400_000]);
    }

    #[test]
    fn a_large_jump_during_a_correction_waits_its_own_five_minutes() {
        assert_eq!(
            adjustments([(0, 2_000), (9, HOUR_MS), (308, HOUR_MS), (309, HOUR_MS)]),
            [0, 0, 0, HOUR_MS]
        );
    }

    #[test]
    fn a_larger_step_in_either_direction_is_accepted_after_five_minutes() {
        for step in [601_000, HOUR_MS, -HOUR_MS] {
            assert_eq!(adjustments([(0, step), (299, step + 1), (300, step), (301, 0)]), [0, 0, step, 0]);
        }
    }

    #[test]
    fn a_return_or_another_large_step_restarts_the_five_minutes() {
        for between in [0, 2 * HOUR_MS] {
            assert_eq!(adjustments([(0, HOUR_MS), (300, between), (301, HOUR_MS), (600, HOUR_MS)]), [0; 4]);
        }
    }

    #[test]
    fn a_change_of_up_to_a_second_is_followed_at_once() {
        assert_eq!(adjustments([(0, 1), (1, -1_000), (2, 1_001)]), [0, -1_000, 0]);
    }
}
