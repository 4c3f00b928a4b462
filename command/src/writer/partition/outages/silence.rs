//! How long the log has left the writer without a response.

use usher_events::time::Timestamp;

/// After this long without a confirmation, new records are held back until the next one.
const HOLD_BACK_AFTER_MS: i64 = 2_000;

/// The log's silence during one tenure.
#[derive(Debug, Default)]
pub(crate) struct LogSilence {
    /// Since when records that were sent have waited without any confirmation.
    unconfirmed_since: Option<Timestamp>,
    /// Since when requests for the end offset have failed, without a confirmation in between.
    unreachable_since: Option<Timestamp>,
    confirmed_at: Timestamp,
}

impl LogSilence {
    /// When the current silence began, if the writer is waiting for the log.
    pub(crate) fn since(&self) -> Option<Timestamp> {
        self.unconfirmed_since.into_iter().chain(self.unreachable_since).min()
    }

    pub(crate) fn is_long(&self, now: Timestamp) -> bool {
        self.since().is_some_and(|since| now.ms_since(since) > HOLD_BACK_AFTER_MS)
    }

    pub(crate) fn record_sent(&mut self, now: Timestamp) {
        self.unconfirmed_since.get_or_insert(now);
    }

    /// Records a confirmation, and returns when the silence before it began.
    pub(crate) fn record_confirmation(
        &mut self,
        now: Timestamp,
        is_awaiting_more: bool,
    ) -> Option<Timestamp> {
        let unconfirmed_since = is_awaiting_more.then_some(now);
        std::mem::replace(self, Self { unconfirmed_since, unreachable_since: None, confirmed_at: now })
            .since()
    }

    pub(super) fn record_unreachable(&mut self, asked_at: Timestamp) {
        self.unreachable_since.get_or_insert(asked_at.max(self.confirmed_at));
    }

    /// Records a response with the end offset, and returns when the failures before it began.
    pub(crate) fn record_reachable(&mut self) -> Option<Timestamp> {
        self.unreachable_since.take()
    }

    /// Measures the silence from `now`, because the writer itself was not listening.
    pub(super) fn restart(&mut self, now: Timestamp) {
        self.record_confirmation(now, self.unconfirmed_since.is_some());
    }

    /// Whether new records must wait for the confirmation of those that were sent.
    pub(crate) fn holds_back(&self, now: Timestamp) -> bool {
        let is_silent = |since| self.unreachable_since.is_some() || now.ms_since(since) > HOLD_BACK_AFTER_MS;
        self.unconfirmed_since.is_some_and(is_silent)
    }

    /// Whether the log is unreachable, and no record is under way whose confirmation would show its return.
    pub(super) fn needs_probe(&self) -> bool {
        self.unreachable_since.is_some() && self.unconfirmed_since.is_none()
    }
}
