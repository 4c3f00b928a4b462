//! Repeats the takeover while visitors are cut off, so that none of their deadlines becomes due.

use usher_events::event::TAKEOVER_GRACE_S;
use usher_events::time::Timestamp;

/// Leaves a third of the grace period for the next takeover, and a large draw the time to finish within one tenure.
pub(crate) const RENEWAL_INTERVAL_S: u32 = TAKEOVER_GRACE_S * 2 / 3;
/// How long before the deadline of a new admission the takeover is repeated.
const DEADLINE_MARGIN_MS: i64 = 2_000;

/// When a healthy owner ends its tenure only to start the next.
#[derive(Debug, Default)]
pub(crate) struct Renewal {
    is_repeating: bool,
    due_at: Option<Timestamp>,
    /// Whether the last tenure ended for a renewal, and nothing has been written or failed since. The presence tables
    /// are then still right, so this instance goes on acting as the owner.
    is_seamless: bool,
}

impl Renewal {
    /// Renews now, and then repeatedly.
    pub(crate) fn start(&mut self) {
        self.is_repeating = true;
        self.due_at = Some(Timestamp(0));
    }

    /// Renews one last time, so that the whole grace period follows the outage.
    pub(crate) fn finish(&mut self) {
        self.is_repeating = false;
        self.due_at = Some(Timestamp(0));
    }

    /// Renews now, whether or not renewals repeat.
    pub(crate) fn request(&mut self) {
        self.due_at = Some(Timestamp(0));
    }

    pub(crate) fn cancel(&mut self) {
        self.is_repeating = false;
        self.due_at = None;
    }

    pub(crate) fn due_at(&self) -> Option<Timestamp> {
        self.due_at
    }

    pub(crate) fn record_takeover(&mut self, sent_at: Timestamp) {
        self.due_at = self.is_repeating.then(|| sent_at.plus_s(RENEWAL_INTERVAL_S));
    }

    /// Admissions continue during the outage, and may be shorter than the interval.
    pub(crate) fn record_admission(&mut self, enter_by: Timestamp) {
        self.due_at = self.due_at.map(|at| at.min(Timestamp(enter_by.0 - DEADLINE_MARGIN_MS)));
    }

    pub(crate) fn is_seamless(&self) -> bool {
        self.is_seamless
    }

    pub(crate) fn set_seamless(&mut self, is_seamless: bool) {
        self.is_seamless = is_seamless;
    }
}
