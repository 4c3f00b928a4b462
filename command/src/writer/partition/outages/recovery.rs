//! Decides when another takeover is worth its cost, and bounds how many there are.

use usher_events::time::Timestamp;

use super::is_outage;

/// A takeover that is read back later than this has lost too much of its grace period.
const STALE_TAKEOVER_MS: i64 = 2_000;
/// A pause that begins this soon after an outage is attributed to the work of starting the tenure.
const TENURE_START_MS: i64 = 1_000;

/// This instance's way from an interruption back to serving.
#[derive(Debug, Default)]
pub(crate) struct Recovery {
    /// Since when this instance has wanted to serve, but could not.
    interrupted_at: Option<Timestamp>,
    has_repeated_takeover: bool,
    /// When the current tenure began to serve, if that ended an outage.
    outage_ended_at: Option<Timestamp>,
}

impl Recovery {
    pub(crate) fn is_under_way(&self) -> bool {
        self.interrupted_at.is_some()
    }

    pub(crate) fn begin(&mut self, since: Timestamp) {
        self.interrupted_at = Some(self.interrupted_at.map_or(since, |earlier| earlier.min(since)));
    }

    /// Begins a recovery, unless the pause may be the cost of the last one, which would then repeat for ever.
    pub(super) fn begin_after_pause(&mut self, since: Timestamp) -> bool {
        if self.outage_ended_at.take().is_some_and(|at| since.ms_since(at) < TENURE_START_MS) {
            return false;
        }
        self.begin(since);
        true
    }

    /// Forgets the earlier takeovers, after a new interruption that they cannot have caused.
    pub(crate) fn lift_limits(&mut self) {
        self.has_repeated_takeover = false;
        self.outage_ended_at = None;
    }

    /// Ends the recovery with the takeover that was sent at `sent_at`, and has just been read back. Returns false, at
    /// most once, if the takeover must be repeated instead.
    pub(crate) fn try_finish(&mut self, sent_at: Timestamp, now: Timestamp) -> bool {
        let was_outage = self.interrupted_at.is_some_and(|since| is_outage(since, now));
        if was_outage && now.ms_since(sent_at) > STALE_TAKEOVER_MS && !self.has_repeated_takeover {
            self.has_repeated_takeover = true;
            return false;
        }
        *self = Self { outage_ended_at: was_outage.then_some(now), ..Self::default() };
        true
    }
}
