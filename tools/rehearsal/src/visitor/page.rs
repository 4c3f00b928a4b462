//! The state of a waiting visitor's page, and when its next requests are due.

use usher_events::event::TicketState;

use crate::request::RequestKind;

const NOT_SCHEDULED: u64 = u64::MAX;
/// The requests that a page schedules, in order of priority when two are due at the same time.
const SCHEDULED_REQUEST_KINDS: [RequestKind; 6] = [
    RequestKind::Place,
    RequestKind::Presence,
    RequestKind::Status,
    RequestKind::Draw,
    RequestKind::Proof,
    RequestKind::Receipt,
];
/// Visitors up to this many places behind the serving number request their place without delay.
const FRONT_GROUP_SIZE: u32 = 2_000;
/// How many visitors behind the front group request their place per millisecond, which staggers the load.
const BACK_REQUESTS_PER_MS: u32 = 2;

/// A lobby visitor's progress in learning their queue number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RankState {
    /// The draw has not been held.
    Undrawn,
    /// The draw is being fetched.
    FetchingDraw,
    /// The rank was estimated from the draw, which was received at `at`.
    Estimated { at: u64, lowest: u32 },
    /// The visitor has their number.
    Known,
}

#[derive(Debug)]
pub(super) struct PageState {
    due_times_ms: [u64; SCHEDULED_REQUEST_KINDS.len()],
    pub(super) ticket_state: Option<TicketState>,
    pub(super) was_in_lobby: bool,
    pub(super) rank_state: RankState,
    pub(super) has_sent_heartbeat: bool,
    /// Whether a status has shown that the serving number reached the visitor's number.
    pub(super) number_was_reached: bool,
    /// The opening's state. This and the following fields come from the latest status.
    pub(super) opening_state: Option<Box<str>>,
    pub(super) serving_number: u32,
    pub(super) poll_after_ms: u64,
    pub(super) poll_within_ms: u64,
}

impl Default for PageState {
    fn default() -> Self {
        Self {
            due_times_ms: [NOT_SCHEDULED; SCHEDULED_REQUEST_KINDS.len()],
            ticket_state: None,
            was_in_lobby: false,
            rank_state: RankState::Undrawn,
            has_sent_heartbeat: false,
            number_was_reached: false,
            opening_state: None,
            serving_number: 0,
            poll_after_ms: 5_000,
            poll_within_ms: 50_000,
        }
    }
}

impl PageState {
    /// Returns the next request and when it is due.
    pub(super) fn next_request(&self) -> (RequestKind, u64) {
        SCHEDULED_REQUEST_KINDS
            .into_iter()
            .zip(self.due_times_ms)
            .min_by_key(|(_, at)| *at)
            .unwrap_or((RequestKind::Status, NOT_SCHEDULED))
    }

    pub(super) fn due_time(&self, kind: RequestKind) -> u64 {
        let due_times = SCHEDULED_REQUEST_KINDS.into_iter().zip(self.due_times_ms);
        due_times.filter(|(scheduled, _)| *scheduled == kind).map(|(_, at)| at).min().unwrap_or(NOT_SCHEDULED)
    }

    pub(super) fn schedule(&mut self, kind: RequestKind, at: u64) {
        self.update_due_time(kind, |_| at);
    }

    /// Schedules a request, unless it is due sooner already.
    pub(super) fn schedule_no_later_than(&mut self, kind: RequestKind, at: u64) {
        self.update_due_time(kind, |due| due.min(at));
    }

    pub(super) fn cancel(&mut self, kind: RequestKind) {
        self.schedule(kind, NOT_SCHEDULED);
    }

    fn update_due_time(&mut self, kind: RequestKind, to: impl FnOnce(u64) -> u64) {
        if let Some(index) = SCHEDULED_REQUEST_KINDS.iter().position(|scheduled| *scheduled == kind) {
            self.due_times_ms[index] = to(self.due_times_ms[index]);
        }
    }

    /// Returns how long the visitor with this number delays a request, so that those further ahead are served
    /// first.
    pub(super) fn stagger_delay_ms(&self, number: u32) -> u64 {
        (number.saturating_sub(self.serving_number).saturating_sub(FRONT_GROUP_SIZE) / BACK_REQUESTS_PER_MS)
            .into()
    }

    /// Schedules the request for the visitor's queue number from their estimated rank, or brings it forward
    /// if the queue has moved.
    pub(super) fn schedule_place_request_from_rank(&mut self) {
        if let RankState::Estimated { at, lowest } = self.rank_state {
            self.schedule_no_later_than(RequestKind::Place, at + self.stagger_delay_ms(lowest));
        }
    }
}
