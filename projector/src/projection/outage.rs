//! A projection's retries while the log or its store is unavailable.

use std::time::Duration;

use usher_outbound::backoff::Backoff;

/// Initial and maximum delay between retries while the log or store is unavailable.
const RETRY_BACKOFF: Backoff =
    Backoff::new(Duration::from_millis(100), Duration::from_secs(5)).with_jitter(0.5, 1.5);

/// Retry state of an outage, so that only its start and end are logged rather than every attempt.
#[derive(Default)]
pub(super) struct Outage {
    pub(super) is_logged: bool,
    pub(super) had_checkpoint_mismatch: bool,
    failure_count: u32,
}

impl Outage {
    pub(super) fn reset(&mut self) -> bool {
        self.failure_count = 0;
        self.had_checkpoint_mismatch = false;
        std::mem::take(&mut self.is_logged)
    }

    /// Returns the next retry delay, with exponential backoff and jitter.
    pub(super) fn next_retry_delay(&mut self) -> Duration {
        let wait = RETRY_BACKOFF.jittered(self.failure_count, rand::random());
        self.failure_count = self.failure_count.saturating_add(1);
        wait
    }
}
