//! Whether and when this instance tries to take the partition over.

use std::time::Duration;

use usher_events::time::Timestamp;
use usher_reach::backoff::Backoff;

use crate::writer::start;

/// The shortest and longest backoff between two takeovers.
const TAKEOVER_BACKOFF: Backoff =
    Backoff::new(Duration::from_millis(50), Duration::from_secs(5)).with_jitter(1.0, 1.5);
/// An instance whose takeover is younger than this is assumed to be alive.
const RECENT_TAKEOVER_MS: i64 = 5_000;
/// How long another instance's recent takeover is left uncontested.
const TAKE_BACK_AFTER_MS: i64 = 1_000;

/// The partition's assignment to this instance, and the backoff between takeovers. Every attempt counts as
/// failed until [`Self::record_success`].
#[derive(Debug)]
pub(crate) struct TakeoverState {
    wanted: bool,
    /// Keep deciding until another instance takes over, but start no new takeover.
    retiring: bool,
    /// When the latest takeover record was sent.
    attempted_at: Timestamp,
    not_before: Timestamp,
    failures: u32,
}

impl TakeoverState {
    pub(crate) fn new() -> Self {
        let (attempted_at, not_before) = (Timestamp(0), Timestamp(i64::MIN));
        Self { wanted: false, retiring: false, attempted_at, not_before, failures: 0 }
    }

    pub(super) fn set_wanted(&mut self, wanted: bool) {
        self.wanted = wanted;
    }

    pub(super) fn set_retiring(&mut self, retiring: bool) {
        self.retiring = retiring;
    }

    pub(super) fn is_wanted(&self) -> bool {
        self.wanted
    }

    pub(crate) fn is_retiring(&self) -> bool {
        self.retiring
    }

    /// The earliest time of the next takeover, or `None` if this instance must not start one.
    pub(super) fn next_attempt(&self) -> Option<Timestamp> {
        (self.wanted && !self.retiring).then_some(self.not_before)
    }

    /// Starts a takeover and returns its random number, which is never 0.
    pub(super) fn start_attempt(&mut self, now: Timestamp, random: u64) -> u64 {
        self.attempted_at = now;
        self.back_off(now, random);
        // The clock is mixed in so that a weak source of randomness cannot repeat a number.
        (random ^ now.0.cast_unsigned().rotate_left(20)).max(1)
    }

    /// Delays the next attempt, in case this one fails.
    pub(super) fn back_off(&mut self, now: Timestamp, random: u64) {
        self.not_before = now + TAKEOVER_BACKOFF.jittered(self.failures, (random % 1_000) as f64 / 1_000.0);
        self.failures += 1;
    }

    /// Delays the next attempt if another instance's takeover is recent, so that the consumer group's assignment can
    /// settle first.
    pub(super) fn defer_to_other(&mut self, appended_at: Timestamp, now: Timestamp, random: u64) {
        if now.ms_since(appended_at) < RECENT_TAKEOVER_MS {
            let jitter = i64::try_from(random % 500).unwrap_or(0);
            self.not_before = self.not_before.max(Timestamp(now.0 + TAKE_BACK_AFTER_MS + jitter));
        }
    }

    /// The clock skew that the latest takeover shows, given the log's timestamp of its record.
    pub(super) fn clock_skew_ms(&self, appended_at: Timestamp, now: Timestamp) -> i64 {
        start::clock_skew_ms(self.attempted_at, appended_at, now)
    }

    /// Resets the backoff. Returns when the successful takeover was sent.
    pub(super) fn record_success(&mut self) -> Timestamp {
        self.failures = 0;
        self.attempted_at
    }
}
