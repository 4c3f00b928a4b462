//! Exponential backoff for retry loops.

use std::time::Duration;

/// A delay that doubles after each failure, up to a cap.
///
/// The caller counts failures and supplies the randomness, so the writer stays deterministic.
#[derive(Debug, Clone, Copy)]
pub struct Backoff {
    initial_delay: Duration,
    max_delay: Duration,
    jitter_range: (f64, f64),
}

impl Backoff {
    /// A backoff without jitter.
    pub const fn new(first: Duration, max: Duration) -> Self {
        Self { initial_delay: first, max_delay: max, jitter_range: (1.0, 1.0) }
    }

    /// Makes [`Self::jittered`] scale the capped delay by a factor from `low` to `high`.
    #[must_use]
    pub const fn with_jitter(self, low: f64, high: f64) -> Self {
        Self { jitter_range: (low, high), ..self }
    }

    /// The first delay, doubled `failures` times and capped.
    pub fn delay(&self, failures: u32) -> Duration {
        self.initial_delay.saturating_mul(2_u32.saturating_pow(failures)).min(self.max_delay)
    }

    /// [`Self::delay`] with jitter. `random` must be from 0 to 1.
    pub fn jittered(&self, failures: u32, random: f64) -> Duration {
        let (low, high) = self.jitter_range;
        self.delay(failures).mul_f64(low + (high - low) * random)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BACKOFF: Backoff =
        Backoff::new(Duration::from_millis(50), Duration::from_secs(5)).with_jitter(1.0, 1.5);

    #[test]
    fn delay_doubles_up_to_the_cap_without_overflow() {
        let delays_ms = [0, 1, 6, 7, 32, u32::MAX].map(|failures| BACKOFF.delay(failures).as_millis());
        assert_eq!(delays_ms, [50, 100, 3_200, 5_000, 5_000, 5_000]);
    }

    /// Jittered delays must be exact to the millisecond, because a rounding error would change how a
    /// simulation seed runs.
    #[test]
    fn jitter_matches_integer_arithmetic() {
        for (failures, random) in
            (0..8).flat_map(|failures| (0..1_000_u32).map(move |random| (failures, random)))
        {
            let delay_ms = BACKOFF.delay(failures).as_millis();
            let jittered = BACKOFF.jittered(failures, f64::from(random) / 1_000.0);
            assert_eq!(jittered.as_millis(), delay_ms + u128::from(random) * delay_ms / 2_000);
        }
    }
}
