//! Timers: the commands that an opening issues to itself, and when they are due.

use usher_events::event::{
    Event, OpeningClosed, OpeningDrained, OpeningOpened, TAKEOVER_GRACE_S, TicketState,
};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::{Command, Decision, HashJob, Opening, Refusal};

/// The kinds of timer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TimerKind {
    ServiceSeats,
    WithholdSeats,
    ReportCalls,
    WithdrawCalls,
    StartPhase,
    CloseLobby,
    HoldDraw,
    OpenAdmissions,
    StartDraining,
    PutSeatsOnSale,
    ExpireHolds,
    CancelBooking,
    Requeue,
    ExpireAdmissions,
    EndVisits,
    CloseOpening,
    CallVisitors,
    AdmitNext,
}

/// The work for a timer that is due.
#[derive(Debug)]
pub enum DueTimer {
    /// The timer's command is ready to be decided.
    Decide(Command),
    /// The caller must run this hash job, then decide the command that it returns.
    Hash(HashJob),
    /// The caller must pass an unpredictable number to this function, then decide the returned command.
    Random(fn(u32) -> Command),
}

impl Opening {
    /// When the next timer is due, if any.
    pub fn next_due(&self, now: Timestamp) -> Option<Timestamp> {
        self.timer_due_times(now).filter_map(|(_, at)| at).min()
    }

    /// Like [`Self::next_due`], for a writer that withholds calls and automatic admissions.
    pub fn next_due_without_admissions(&self, now: Timestamp) -> Option<Timestamp> {
        let others = self
            .timer_due_times(now)
            .filter(|(timer, _)| !matches!(timer, TimerKind::CallVisitors | TimerKind::AdmitNext));
        others.filter_map(|(_, at)| at).min()
    }

    /// Whether the opening sells seats, unlike a waiting room in front of another site.
    pub fn has_showings(&self) -> bool {
        !self.inventory.is_empty()
    }

    /// The first timer that is due at `now`, if one is.
    pub fn due(&self, now: Timestamp) -> Option<DueTimer> {
        let (timer, _) = self.timer_due_times(now).find(|(_, at)| at.is_some_and(|at| at <= now))?;

        Some(match timer {
            TimerKind::ServiceSeats => DueTimer::Decide(self.seat_service_command()?),
            TimerKind::WithholdSeats => DueTimer::Random(|random| Command::WithholdSeats { random }),
            TimerKind::ReportCalls => DueTimer::Decide(Command::ReportCalls),
            TimerKind::WithdrawCalls => DueTimer::Decide(Command::WithdrawCalls),
            TimerKind::StartPhase => DueTimer::Decide(Command::StartPhase),
            TimerKind::CloseLobby => DueTimer::Hash(HashJob::for_closing_lobby(self.queue.cohort())),
            TimerKind::HoldDraw => DueTimer::Hash(self.draw_job(None)?),
            TimerKind::OpenAdmissions => DueTimer::Decide(Command::Open),
            TimerKind::StartDraining => DueTimer::Decide(Command::DrainOnTime),
            TimerKind::PutSeatsOnSale => DueTimer::Decide(Command::OpenSeats),
            TimerKind::ExpireHolds => DueTimer::Decide(match self.next_payment_extension(now) {
                Some((hold, _)) => Command::ExtendForPayment { hold },
                None => Command::ExpireHolds,
            }),
            TimerKind::CancelBooking => {
                DueTimer::Decide(Command::CallOff { booking: self.bookings.next_to_cancel()? })
            }
            TimerKind::Requeue => DueTimer::Decide(Command::Requeue),
            TimerKind::ExpireAdmissions => DueTimer::Decide(Command::ExpireAdmissions),
            TimerKind::EndVisits => DueTimer::Decide(Command::EndVisits),
            TimerKind::CloseOpening => DueTimer::Decide(Command::CloseOnTime),
            TimerKind::CallVisitors => DueTimer::Decide(Command::CallVisitors),
            TimerKind::AdmitNext => DueTimer::Decide(Command::AdmitNext),
        })
    }

    /// The due time of the timer that issues `command`, which is an input to the command's id. `None` if no
    /// deadline triggers the command.
    pub fn due_at(&self, command: &Command, now: Timestamp) -> Option<Timestamp> {
        let sends = |timer: TimerKind| match command {
            Command::CloseLobby { .. } => timer == TimerKind::CloseLobby,
            Command::StartPhase => timer == TimerKind::StartPhase,
            Command::HoldDraw(_) => timer == TimerKind::HoldDraw,
            Command::Open => timer == TimerKind::OpenAdmissions,
            Command::DrainOnTime => timer == TimerKind::StartDraining,
            Command::OpenSeats => timer == TimerKind::PutSeatsOnSale,
            Command::ExpireHolds | Command::ExtendForPayment { .. } => timer == TimerKind::ExpireHolds,
            Command::CallOff { .. } => timer == TimerKind::CancelBooking,
            Command::ExpireAdmissions => timer == TimerKind::ExpireAdmissions,
            Command::EndVisits => timer == TimerKind::EndVisits,
            Command::CloseOnTime => timer == TimerKind::CloseOpening,
            Command::AdmitNext => timer == TimerKind::AdmitNext,
            _ => false,
        };
        self.timer_due_times(now).find(|(timer, _)| sends(*timer)).and_then(|(_, at)| at)
    }

    /// Each timer's due time, in priority order. Timers that free seat window capacity run before admissions,
    /// holds expire before their visits end, closing precedes admitting, and calls get their seats before
    /// anybody is admitted for them.
    fn timer_due_times(&self, now: Timestamp) -> impl Iterator<Item = (TimerKind, Option<Timestamp>)> {
        [
            (TimerKind::ServiceSeats, self.stated.next_step().map(|_| Timestamp::default())),
            (TimerKind::WithholdSeats, self.returns.has_pending().then(Timestamp::default)),
            (TimerKind::ReportCalls, self.calls.unreported().front().map(|_| Timestamp::default())),
            (TimerKind::WithdrawCalls, self.next_withdrawal_at(now)),
            (TimerKind::StartPhase, self.next_phase_at()),
            (TimerKind::CloseLobby, self.lifecycle.lobby_closes_at().filter(|_| self.exists())),
            (TimerKind::HoldDraw, self.draw.due_at(&self.lifecycle)),
            (TimerKind::OpenAdmissions, self.open_due_at()),
            (TimerKind::StartDraining, self.lifecycle.drain_due_at()),
            (TimerKind::PutSeatsOnSale, self.next_sale_start().map(|(time, _)| time)),
            (TimerKind::ExpireHolds, self.holds.next_expiry()),
            (TimerKind::CancelBooking, self.bookings.next_to_cancel().map(|_| Timestamp::default())),
            (TimerKind::Requeue, self.turns_without_seats(now).next().map(|_| now)),
            (TimerKind::ExpireAdmissions, self.queue.next_admission_expiry()),
            (TimerKind::EndVisits, self.queue.next_visit_end()),
            (TimerKind::CloseOpening, self.close_due_at()),
            (TimerKind::CallVisitors, self.next_calling_showing(now).map(|_| now)),
            (TimerKind::AdmitNext, self.next_admission_due_at(now)),
        ]
        .into_iter()
    }

    fn open_due_at(&self) -> Option<Timestamp> {
        (self.state() == OpeningState::Drawing && self.draw.is_held()).then_some(self.lifecycle.opens_at())
    }

    fn close_due_at(&self) -> Option<Timestamp> {
        let live = [TicketState::Waiting, TicketState::Away, TicketState::Admitted, TicketState::Inside];
        let is_empty =
            || self.holds.next_expiry().is_none() && live.iter().all(|state| self.queue.count(*state) == 0);
        self.lifecycle.close_due_at(is_empty)
    }

    pub(super) fn open_on_time(&self, now: Timestamp) -> Result<Decision, Refusal> {
        accept_if_due(self.open_due_at().is_some(), OpeningOpened { at: now })
    }

    pub(super) fn drain_on_time(&self, now: Timestamp) -> Result<Decision, Refusal> {
        accept_if_due(self.lifecycle.drain_due_at().is_some_and(|at| at <= now), OpeningDrained { at: now })
    }

    pub(super) fn close_on_time(&self, now: Timestamp) -> Result<Decision, Refusal> {
        accept_if_due(self.close_due_at().is_some_and(|at| at <= now), OpeningClosed { at: now })
    }

    /// Postpones imminent deadlines after a writer took over the partition at `takeover_at`. Replay must call
    /// this too, like `fold`.
    pub fn apply_takeover(&mut self, takeover_at: Timestamp) {
        let floor = takeover_at.plus_s(TAKEOVER_GRACE_S);
        self.queue.raise_deadlines(floor);
        self.holds.raise_deadlines(floor);
        self.visits.raise_deadlines(floor);
    }
}

fn accept_if_due(is_due: bool, event: impl Into<Event>) -> Result<Decision, Refusal> {
    if is_due { Ok(Decision::Accepted(event.into())) } else { Err(Refusal::NotDue) }
}
