//! Decides when a step of the system clock takes effect, and reports it meanwhile.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tracing::{info, warn};
use usher_events::internal::SteadyClock;
use usher_http::server::Readiness;

const READINESS_COMPONENT: &str = "clock";
const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// A step that lasts this long is accepted, because a resumed virtual machine looks like a wrong clock.
const ACCEPT_AFTER: Duration = Duration::from_mins(5);
/// The same, while the old time is known to be wrong.
const ACCEPT_CORRECTION_AFTER: Duration = Duration::from_secs(10);
/// Following an offset this small would only make the clock jitter.
const MEASUREMENT_ERROR_MS: i64 = 5;

/// Like the clock that it adjusts, this exists once per process.
static STEP_FILTER: Mutex<StepFilter> = Mutex::new(StepFilter { pending: None });

/// Keeps steps of the system clock out of `Timestamp::now` until they have lasted. Never returns.
pub(crate) async fn watch_steps(readiness: Readiness) {
    // An alert on an increase needs the value from before the first step.
    metrics::counter!("usher_clock_steps_total").increment(0);
    loop {
        match check(ACCEPT_AFTER) {
            Some(step) => readiness.set_degraded(READINESS_COMPONENT, step.describe()),
            None => readiness.set(READINESS_COMPONENT, Ok(())),
        }
        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}

/// Accepts a step of the system clock early. Call this repeatedly while the old time is known to be wrong.
pub fn accept_clock_correction() {
    check(ACCEPT_CORRECTION_AFTER);
}

/// Compares the clocks, and returns the step that is being ignored, if any.
fn check(accept_after: Duration) -> Option<Step> {
    let mut filter = STEP_FILTER.lock().unwrap_or_else(PoisonError::into_inner);
    let clock = SteadyClock::install();
    clock.adjust(filter.adjustment_ms(clock.measure_offset_ms(), Instant::now(), accept_after));
    filter.pending
}

#[derive(Debug, Clone, Copy)]
struct Step {
    offset_ms: i64,
    seen_at: Instant,
}

impl Step {
    fn describe(self) -> String {
        format!(
            "the system clock jumped {} s {}; usher keeps the old time for {} minutes: correct the clock, or restart \
             usher if the new time is right",
            (self.offset_ms.abs() + 500) / 1_000,
            if self.offset_ms > 0 { "ahead" } else { "back" },
            ACCEPT_AFTER.as_secs() / 60,
        )
    }
}

struct StepFilter {
    pending: Option<Step>,
}

impl StepFilter {
    /// How far to move usher's clock, given that the system's is `offset_ms` ahead of it.
    fn adjustment_ms(&mut self, offset_ms: i64, now: Instant, accept_after: Duration) -> i64 {
        if offset_ms.abs() <= SteadyClock::TOLERANCE_MS {
            if self.pending.take().is_some() {
                info!("the system clock is back at usher's time");
            }
            return if offset_ms.abs() > MEASUREMENT_ERROR_MS { offset_ms } else { 0 };
        }
        match self.pending.filter(|step| (offset_ms - step.offset_ms).abs() <= SteadyClock::TOLERANCE_MS) {
            Some(step) if now - step.seen_at >= accept_after => {
                warn!(offset_ms, "the system clock has kept its new time; following it");
                self.pending = None;
                return offset_ms;
            }
            Some(_) => {}
            None => {
                let step = self.pending.insert(Step { offset_ms, seen_at: now });
                metrics::counter!("usher_clock_steps_total").increment(1);
                warn!("{}", step.describe());
            }
        }
        0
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
            filter.adjustment_ms(offset_ms, start + Duration::from_secs(second), ACCEPT_AFTER)
        })
    }

    #[test]
    fn a_step_in_either_direction_is_accepted_after_five_minutes() {
        for step in [HOUR_MS, -HOUR_MS] {
            assert_eq!(adjustments([(0, step), (299, step + 1), (300, step), (301, 0)]), [0, 0, step, 0]);
        }
    }

    #[test]
    fn a_correction_or_another_step_restarts_the_five_minutes() {
        for between in [0, 2 * HOUR_MS] {
            assert_eq!(adjustments([(0, HOUR_MS), (300, between), (301, HOUR_MS), (600, HOUR_MS)]), [0; 4]);
        }
    }

    #[test]
    fn a_change_of_up_to_a_second_is_followed_at_once() {
        assert_eq!(adjustments([(0, 1), (1, -1_000), (2, 1_001)]), [0, -1_000, 0]);
    }
}
