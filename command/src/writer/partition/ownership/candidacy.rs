//! Whether and when this instance tries to take the partition over.

use std::time::Duration;

use usher_events::time::Timestamp;
use usher_outbound::backoff::Backoff;

/// The shortest and longest backoff between two takeovers.
const TAKEOVER_BACKOFF: Backoff =
    Backoff::new(Duration::from_millis(50), Duration::from_secs(5)).with_jitter(1.0, 1.5);
/// Another instance is assumed to be alive if it took over less than this many milliseconds ago.
const RECENT_TAKEOVER_MS: i64 = 5_000;
/// How long to wait before taking a partition back from an instance that took it over recently.
const TAKE_BACK_AFTER_MS: i64 = 1_000;
/// The longest time from another instance starting a takeover until its record is in the log.
const COMPETITION_MS: i64 = 10_000;

/// The partition's assignment to this instance, and the backoff between takeovers. Every attempt counts as
/// failed until [`Self::record_success`].
#[derive(Debug)]
pub(crate) struct TakeoverState {
    is_wanted: bool,
    /// Whether this instance is handing over: it decides commands until another instance takes over, but
    /// starts no new takeover.
    is_retiring: bool,
    /// Until when another instance may take over although this one is neither silent nor handing over.
    contested_until: Timestamp,
    /// When the latest takeover record was sent.
    attempted_at: Timestamp,
    next_attempt_at: Timestamp,
    failure_count: u32,
}

impl TakeoverState {
    pub(crate) fn new() -> Self {
        Self {
            is_wanted: false,
            is_retiring: false,
            contested_until: Timestamp(0),
            attempted_at: Timestamp(0),
            next_attempt_at: Timestamp(i64::MIN),
            failure_count: 0,
        }
    }

    pub(super) fn set_wanted(&mut self, wanted: bool) {
        self.is_wanted = wanted;
    }

    pub(super) fn set_retiring(&mut self, retiring: bool) {
        self.is_retiring = retiring;
    }

    pub(super) fn is_wanted(&self) -> bool {
        self.is_wanted
    }

    pub(crate) fn is_retiring(&self) -> bool {
        self.is_retiring
    }

    pub(super) fn expect_competition(&mut self, now: Timestamp) {
        self.contested_until = Timestamp(now.0 + COMPETITION_MS);
    }

    /// Whether another instance's takeover can land at any moment.
    pub(crate) fn expects_takeover(&self, now: Timestamp) -> bool {
        self.is_retiring || now < self.contested_until
    }

    /// The earliest time of the next takeover, or `None` if this instance must not start one.
    pub(super) fn next_attempt(&self) -> Option<Timestamp> {
        (self.is_wanted && !self.is_retiring).then_some(self.next_attempt_at)
    }

    /// Starts a takeover attempt and returns the random id for its tenure, which is never 0.
    pub(super) fn start_attempt(&mut self, now: Timestamp, random: u64) -> u64 {
        self.attempted_at = now;
        self.back_off(now, random);
        // The clock is mixed in so that a weak source of randomness cannot repeat a number.
        (random ^ now.0.cast_unsigned().rotate_left(20)).max(1)
    }

    /// Delays the next takeover attempt, in case the current one fails.
    pub(super) fn back_off(&mut self, now: Timestamp, random: u64) {
        self.next_attempt_at =
            now + TAKEOVER_BACKOFF.jittered(self.failure_count, (random % 1_000) as f64 / 1_000.0);
        self.failure_count += 1;
    }

    /// Delays the next attempt if another instance's takeover is recent, so that the consumer group's assignment can
    /// settle first.
    pub(super) fn defer_to_recent_takeover(&mut self, appended_at: Timestamp, now: Timestamp, random: u64) {
        if now.ms_since(appended_at) < RECENT_TAKEOVER_MS {
            self.defer(now, random);
        }
    }

    /// Delays the next attempt by at least a second.
    pub(super) fn defer(&mut self, now: Timestamp, random: u64) {
        let jitter = i64::try_from(random % 500).unwrap_or(0);
        self.next_attempt_at = self.next_attempt_at.max(Timestamp(now.0 + TAKE_BACK_AFTER_MS + jitter));
    }

    /// The clock skew that the latest takeover shows, given the log's timestamp of its record.
    pub(crate) fn clock_skew_ms(&self, appended_at: Timestamp, now: Timestamp) -> i64 {
        usher_log::clock_skew::clock_skew_ms(self.attempted_at, appended_at, now)
    }

    /// Follows a step of the clock, so that backoffs keep their length in monotonic time.
    pub(crate) fn shift(&mut self, step_ms: i64) {
        for time in [&mut self.contested_until, &mut self.attempted_at, &mut self.next_attempt_at] {
            time.0 = time.0.saturating_add(step_ms);
        }
    }

    pub(super) fn skip_backoff(&mut self) {
        self.next_attempt_at = self.attempted_at;
    }

    /// Resets the backoff. Returns when the successful takeover was sent.
    pub(super) fn record_success(&mut self) -> Timestamp {
        // Keep the shortest delay, so that tenures which fail at once do not follow each other without a break.
        self.next_attempt_at = self.next_attempt_at.min(self.attempted_at + TAKEOVER_BACKOFF.delay(1));
        self.failure_count = 0;
        self.attempted_at
    }
}
