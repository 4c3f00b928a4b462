//! Checks that the writer ran every due timer before deciding a command, so that no command overtakes a
//! deadline.

use usher_events::event::Event;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck};
use super::sale::SaleState;

/// After this many consecutive timer events, the writer decides one command even if more timers are due.
const MAX_CONSECUTIVE_TIMER_EVENTS: u32 = 1_024;

#[derive(Debug, Default)]
pub(super) struct TimerState {
    /// Number of consecutive timer events up to the latest event.
    consecutive_event_count: u32,
    has_legacy_events: bool,
    /// Set once a skipped timer is reported, so that it is not reported again for every later event.
    is_skipped_timer_reported: bool,
}

impl SaleState {
    pub(super) fn check_timers(&mut self, check: &mut EventCheck<'_>) {
        self.timers.has_legacy_events |= check.is_legacy_release;
        let is_timer = check.actor_kind == ActorKind::Timer;
        let in_a_row = self.timers.consecutive_event_count;
        self.timers.consecutive_event_count = if is_timer { in_a_row.saturating_add(1) } else { 0 };
        // The timers that call and admit run last, in that order, so all other due timers must have run before them.
        let is_call = matches!(check.recorded.event, Event::VisitorsCalled(_));
        let comes_after_timers =
            !is_timer || is_call || matches!(check.recorded.event, Event::VisitorsAdmitted(_));
        // No timer runs while the draw is being computed.
        let is_drawing = self.state != OpeningState::Scheduled && !self.lobby.is_drawn;
        if !self.is_scheduled
            || !comes_after_timers
            || is_drawing
            || check.is_legacy_release
            || in_a_row >= MAX_CONSECUTIVE_TIMER_EVENTS
        {
            return;
        }
        let ignores_calls = is_call || check.are_sales_paused;
        let overdue = self.service.due_event().or_else(|| self.first_overdue_event(check.at, ignores_calls));
        if let Some(missing) = overdue.filter(|_| !self.timers.is_skipped_timer_reported) {
            check.report_earlier(ViolationKind::TimerSkipped { event: check.recorded.event.kind(), missing });
        }
        self.timers.is_skipped_timer_reported = overdue.is_some();
    }

    /// Returns the type of the first event that a timer should have written by `now`, if any.
    fn first_overdue_event(&mut self, now: Timestamp, ignores_calls: bool) -> Option<&'static str> {
        use OpeningState::{Closed, Drawing, Open, Paused, Scheduled};
        let is_due = |deadline: Option<Timestamp>| deadline.is_some_and(|deadline| deadline <= now);
        let earlier = [
            ("CallsEnded", self.has_calls_to_end(now)),
            ("LobbyClosed", self.state == Scheduled && self.schedule.opens_at <= now),
            ("OpeningOpened", self.state == Drawing),
            ("OpeningDrained", matches!(self.state, Open | Paused) && is_due(self.schedule.drains_at)),
            ("SeatsUnblocked", is_due(self.next_unblock().map(|((time, _), _)| *time))),
            ("HoldsExpired", is_due(self.holds.by_deadline.first().map(|(time, ..)| *time))),
        ];
        let later = [
            ("BookingCancelled", self.bookings.next_cancellation().is_some()),
            ("AdmissionsExpired", is_due(self.tickets.entry_deadlines.first().map(|(time, _)| *time))),
            ("VisitsEnded", is_due(self.tickets.visit_deadlines.first().map(|(time, _)| *time))),
            ("OpeningClosed", !matches!(self.state, Scheduled | Closed) && self.schedule.closes_at <= now),
            ("VisitorsCalled", !ignores_calls && self.next_calling_showing(now).is_some()),
        ];

        // During an upgrade, the writer defers a booking cancellation that older instances could not read,
        // and all timers that run after it.
        let may_wait = self
            .bookings
            .next_cancellation()
            .is_some_and(|booking| !booking.is_paid || self.timers.has_legacy_events);

        earlier
            .into_iter()
            .chain(later.into_iter().filter(|_| !may_wait))
            .find(|(_, is_due)| *is_due)
            .map(|(kind, _)| kind)
    }
}
