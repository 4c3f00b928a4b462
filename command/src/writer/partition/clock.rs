//! Keeps a wrong clock out of the log.
//!
//! Only a record shows the log's time, and only a takeover can be written without a tenure. Its time extends deadlines
//! and archives openings. So until this clock is checked, a takeover repeats the time of an earlier one.

use tracing::error;
use usher_events::time::Timestamp;

use super::{LogSilence, Partition, Recovery};
use crate::writer::start::MAX_CLOCK_SKEW_MS;

/// How this instance's clock compares with the log's.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ClockCheck {
    /// No record has shown the log's time since the start, or since this clock stepped.
    #[default]
    Pending,
    /// They were within ten seconds of each other.
    Passed,
    /// A takeover has shown a larger difference.
    Failed,
}

impl<T> Partition<T> {
    /// Whether the next takeover only checks the clock.
    pub(super) fn must_check_clock(&self) -> bool {
        self.rivals.are_possible() && self.clock_check != ClockCheck::Passed
    }

    /// The time to write into a takeover.
    pub(super) fn takeover_time(&self, now: Timestamp) -> Timestamp {
        if self.must_check_clock() { now.min(self.confirmed_state.taken_over_at) } else { now }
    }

    /// Checks the clock against a record that has just been read. An old record proves nothing.
    pub(super) fn check_clock_against_record(&mut self, appended_at: Timestamp, now: Timestamp) {
        if now.ms_since(appended_at).saturating_abs() <= MAX_CLOCK_SKEW_MS {
            self.clock_check = ClockCheck::Passed;
        }
    }

    /// Checks the clock against this instance's takeover, and returns whether it passed.
    pub(super) fn check_clock_against_takeover(&mut self, appended_at: Timestamp, now: Timestamp) -> bool {
        let skew_ms = self.takeover_state.clock_skew_ms(appended_at, now);
        if skew_ms <= MAX_CLOCK_SKEW_MS {
            self.clock_check = ClockCheck::Passed;
            return true;
        }
        self.clock_check = ClockCheck::Failed;
        let fault = "clock skew between this instance and the log is too large";
        if self.outputs.set_error(Some(fault.to_owned())) {
            error!(partition = self.id, tenure = self.tenure_id(), skew_ms, fault, "not serving");
        }
        false
    }

    /// Handles a jump of the system clock by ending the current tenure. The next tenure checks the clock against the
    /// log, and extends the deadlines that the jump has passed.
    pub(super) fn on_clock_step(&mut self, step_ms: i64, now: Timestamp, random: u64) {
        self.clock_check = ClockCheck::Pending;
        self.takeover_state.shift(step_ms);
        self.rivals.forget_times();
        self.log_silence = LogSilence::default();
        self.recovery = Recovery::default();
        self.pause_checked_at = Timestamp(0);
        if self.tenure.is_active() {
            self.look_for_successor(now, random);
            self.end_tenure(now);
        }
        // These timeouts are in the old time. The callers retry.
        self.time_out_commands(Timestamp::MAX);
    }
}
