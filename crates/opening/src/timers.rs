//! Timers: the commands that an opening issues to itself, and when they are due.

use usher_events::event::{
    OpeningClosed, OpeningDrained, OpeningOpened, RefusalsCounted, TAKEOVER_GRACE_S, TicketState,
};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::{Command, Decision, HashJob, Opening, Refusal};

/// The kinds of timer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Timer {
    WithholdSeats,
    StartPhase,
    CloseLobby,
    HoldDraw,
    Open,
    Drain,
    OpenSeats,
    ExpireHolds,
    CancelBooking,
    ExpireAdmissions,
    EndVisits,
    Close,
    AdmitNext,
}

/// The work for a timer that is due.
#[derive(Debug)]
pub enum DueTimer {
    /// Decide this command.
    Decide(Command),
    /// Run this hash job, then decide the command that it returns.
    Hash(HashJob),
    /// Call this function with an unpredictable number, then decide the command that it returns.
    Random(fn(u32) -> Command),
}

impl Opening {
    /// When the next timer is due, if any.
    pub fn next_due(&self, now: Timestamp) -> Option<Timestamp> {
        self.timers(now).filter_map(|(_, at)| at).min()
    }

    /// The first timer that is due at `now`, if one is.
    pub fn due(&self, now: Timestamp) -> Option<DueTimer> {
        let (timer, _) = self.timers(now).find(|(_, at)| at.is_some_and(|at| at <= now))?;
        Some(match timer {
            Timer::WithholdSeats => DueTimer::Random(|random| Command::WithholdSeats { random }),
            Timer::StartPhase => DueTimer::Decide(Command::StartPhase),
            Timer::CloseLobby => DueTimer::Hash(HashJob::close_lobby(self.queue.cohort())),
            Timer::HoldDraw => DueTimer::Hash(self.draw_job(None)?),
            Timer::Open => DueTimer::Decide(Command::Open),
            Timer::Drain => DueTimer::Decide(Command::DrainOnTime),
            Timer::OpenSeats => DueTimer::Decide(Command::OpenSeats),
            Timer::ExpireHolds => DueTimer::Decide(match self.next_payment_extension(now) {
                Some((hold, _)) => Command::ExtendForPayment { hold },
                None => Command::ExpireHolds,
            }),
            Timer::CancelBooking => {
                DueTimer::Decide(Command::CallOff { booking: self.bookings.next_to_cancel()? })
            }
            Timer::ExpireAdmissions => DueTimer::Decide(Command::ExpireAdmissions),
            Timer::EndVisits => DueTimer::Decide(Command::EndVisits),
            Timer::Close => DueTimer::Decide(Command::CloseOnTime),
            Timer::AdmitNext => DueTimer::Decide(Command::AdmitNext),
        })
    }

    /// The due time of the timer that issues `command`, from which its id is derived. `None` if no deadline
    /// triggers the command.
    pub fn due_at(&self, command: &Command, now: Timestamp) -> Option<Timestamp> {
        let sends = |timer: Timer| match command {
            Command::CloseLobby { .. } => timer == Timer::CloseLobby,
            Command::StartPhase => timer == Timer::StartPhase,
            Command::HoldDraw(_) => timer == Timer::HoldDraw,
            Command::Open => timer == Timer::Open,
            Command::DrainOnTime => timer == Timer::Drain,
            Command::OpenSeats => timer == Timer::OpenSeats,
            Command::ExpireHolds | Command::ExtendForPayment { .. } => timer == Timer::ExpireHolds,
            Command::CallOff { .. } => timer == Timer::CancelBooking,
            Command::ExpireAdmissions => timer == Timer::ExpireAdmissions,
            Command::EndVisits => timer == Timer::EndVisits,
            Command::CloseOnTime => timer == Timer::Close,
            Command::AdmitNext => timer == Timer::AdmitNext,
            _ => false,
        };
        self.timers(now).find(|(timer, _)| sends(*timer)).and_then(|(_, at)| at)
    }

    /// Each timer's due time, in priority order. Timers that free slots run before admissions, holds expire
    /// before their visits end, and closing precedes admitting.
    fn timers(&self, now: Timestamp) -> impl Iterator<Item = (Timer, Option<Timestamp>)> {
        [
            (Timer::WithholdSeats, self.returns.has_pending().then(Timestamp::default)),
            (Timer::StartPhase, self.next_phase_at()),
            (Timer::CloseLobby, self.lifecycle.lobby_closes_at().filter(|_| self.exists())),
            (Timer::HoldDraw, self.draw.due_at(&self.lifecycle)),
            (Timer::Open, self.open_due()),
            (Timer::Drain, self.lifecycle.drain_due()),
            (Timer::OpenSeats, self.next_sale_start().map(|(time, _)| time)),
            (Timer::ExpireHolds, self.holds.next_expiry()),
            (Timer::CancelBooking, self.bookings.next_to_cancel().map(|_| Timestamp::default())),
            (Timer::ExpireAdmissions, self.queue.next_admission_expiry()),
            (Timer::EndVisits, self.queue.next_visit_end()),
            (Timer::Close, self.close_due()),
            (Timer::AdmitNext, self.admission_due(now)),
        ]
        .into_iter()
    }

    fn open_due(&self) -> Option<Timestamp> {
        (self.state() == OpeningState::Drawing && self.draw.is_held()).then_some(self.lifecycle.opens_at())
    }

    fn close_due(&self) -> Option<Timestamp> {
        let live = [TicketState::Waiting, TicketState::Away, TicketState::Admitted, TicketState::Inside];
        let is_empty =
            || self.holds.next_expiry().is_none() && live.iter().all(|state| self.queue.count(*state) == 0);
        self.lifecycle.close_due(is_empty)
    }

    pub(super) fn decide_timer(&self, now: Timestamp, timer: &Command) -> Result<Decision, Refusal> {
        match timer {
            Command::CloseLobby { cohort_root, count } => self.close_lobby(now, *cohort_root, *count),
            Command::HoldDraw(drawn) => self.draw.hold(now, drawn, &self.lifecycle),
            Command::Open if self.open_due().is_some() => {
                Ok(Decision::Accepted(OpeningOpened { at: now }.into()))
            }
            Command::WithholdSeats { random } => {
                self.returns.withhold(now, *random, &self.inventory, &self.queue, &self.policy)
            }
            Command::StartPhase => self.start_phase(now),
            Command::AdmitNext => self.admit_next(now),
            Command::ExpireAdmissions => self.expire_admissions(now),
            Command::EndVisits => self.end_visits(now),
            Command::OpenSeats => self.open_seats(now),
            Command::ExpireHolds => self.expire_holds(now),
            Command::CallOff { booking } => self.cancel_with_showing(now, *booking),
            Command::ExtendForPayment { hold } => self.extend_for_payment(now, *hold),
            Command::GoAway { indexes } => self.mark_away(now, indexes),
            Command::Return { indexes } => self.mark_returned(now, indexes),
            Command::DrainOnTime if self.lifecycle.drain_due().is_some_and(|at| at <= now) => {
                Ok(Decision::Accepted(OpeningDrained { at: now }.into()))
            }
            Command::CloseOnTime if self.close_due().is_some_and(|at| at <= now) => {
                Ok(Decision::Accepted(OpeningClosed { at: now }.into()))
            }
            Command::CountRefusals { since, by_reason, by_seat } => Ok(Decision::Accepted(
                RefusalsCounted {
                    at: now,
                    since: *since,
                    by_reason: by_reason.clone(),
                    by_seat: by_seat.clone(),
                }
                .into(),
            )),
            _ => Err(Refusal::NotDue),
        }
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
