//! Makes sure that time without service is not held against visitors.
//!
//! Only a takeover extends deadlines, and it does so from the time at which it was sent. So after an outage, the owner
//! takes the partition over again before it runs another timer.

mod recovery;
mod renewal;
mod silence;

use tracing::warn;
use usher_events::time::Timestamp;

pub(super) use self::recovery::Recovery;
pub(super) use self::renewal::{RENEWAL_INTERVAL_S, Renewal};
pub(super) use self::silence::LogSilence;
use super::Partition;

/// A period without service counts as an outage if it lasts longer than this.
const OUTAGE_THRESHOLD_MS: i64 = 10_000;

fn is_outage(since: Timestamp, now: Timestamp) -> bool {
    now.ms_since(since) > OUTAGE_THRESHOLD_MS
}

impl<T> Partition<T> {
    /// Reports that the driver has not run between `since` and `now`, for example because the process was suspended.
    /// Call this before any input with a later time. A short pause has no effect.
    ///
    /// Records that were decided before the pause are still sent. The pause may have been the work of deciding them, as
    /// for a large draw, and discarding them would repeat it.
    pub fn on_pause(&mut self, since: Timestamp, now: Timestamp, random: u64) {
        if !is_outage(since, now) || !self.tenure.is_active() {
            return;
        }
        self.log_silence.restart(now);
        if self.recovery.begin_after_pause(since) {
            let seconds = now.ms_since(since) / 1_000;
            warn!(
                partition = self.id,
                tenure = self.tenure_id(),
                seconds,
                "the writer was paused; extending deadlines"
            );
            self.look_for_successor(now, random);
            self.advance_ownership(now, random);
        }
    }

    /// Like [`Self::on_pause`], for a pause that cannot have been the writer's own work. It counts however soon it
    /// follows the last outage.
    pub(super) fn on_suspension(&mut self, since: Timestamp, now: Timestamp, random: u64) {
        if is_outage(since, now) {
            self.recovery.lift_limits();
            self.on_pause(since, now, random);
        }
    }

    /// When the takeover must be repeated, because visitors are or were cut off, or sales paused.
    pub(super) fn next_renewal_at(&self) -> Option<Timestamp> {
        let is_pause_outdated = self.is_tenure_paused() != self.is_next_tenure_paused();
        let due_at = if is_pause_outdated { Some(Timestamp(0)) } else { self.renewal.due_at() };
        due_at.filter(|_| self.may_take_over())
    }

    pub(super) fn is_renewal_due(&self) -> bool {
        self.next_renewal_at().is_some_and(|at| at <= self.now)
    }

    /// Reports that the log has not responded to a request for its end offset, which was made at `asked_at`.
    pub fn on_log_unreachable(&mut self, asked_at: Timestamp) {
        if self.is_serving() {
            self.log_silence.record_unreachable(asked_at);
        }
    }

    /// Ends the tenure if the log, which has just responded, was silent for too long. The records that were held back
    /// meanwhile are discarded with it, because they may expire a deadline that nobody could meet.
    pub(super) fn end_silence(&mut self, silent_since: Option<Timestamp>, now: Timestamp) {
        let Some(since) = silent_since.filter(|since| self.is_serving() && is_outage(*since, now)) else {
            return;
        };
        let seconds = now.ms_since(since) / 1_000;
        warn!(
            partition = self.id,
            tenure = self.tenure_id(),
            seconds,
            "the log was silent; extending deadlines"
        );
        self.recovery.begin(since);
        self.end_tenure(now);
    }

    /// While the log is unreachable, sends a record ahead of a timer's, so that the timer's is held back. A broker that
    /// was only paused would otherwise store it on its return, before any takeover.
    pub(super) fn probe_unreachable_log(&mut self) {
        if self.log_silence.needs_probe() {
            if self.pipeline.is_empty() {
                self.append_heartbeat();
            }
            self.send_unsent_records();
        }
    }
}
