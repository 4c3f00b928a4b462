//! Timers: what an opening does by itself, and when.

use usher_events::event::{
    OpeningClosed, OpeningDrained, OpeningOpened, RefusalsCounted, TAKEOVER_GRACE_S, TicketState,
};
use usher_events::plan::Showing;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::presence;
use super::{Command, Decision, HashJob, Opening, Refusal, Resource};

/// A timer, by what it does.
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
    CallOff,
    ExpireAdmissions,
    EndVisits,
    Close,
    AdmitNext,
}

/// What is due now.
#[derive(Debug)]
pub enum Due {
    /// This command.
    Decide(Command),
    /// The command that these hashes lead to.
    Hash(HashJob),
    /// The command that an unpredictable number leads to.
    Random(fn(u32) -> Command),
}

impl Opening {
    /// When the next timer is due as of `now`, if any is to come.
    pub fn next_due(&self, now: Timestamp) -> Option<Timestamp> {
        self.timers(now).filter_map(|(_, at)| at).min()
    }

    /// The first timer that is due at `now`, if one is.
    pub fn due(&self, now: Timestamp) -> Option<Due> {
        let (timer, _) = self.timers(now).find(|(_, at)| at.is_some_and(|at| at <= now))?;
        Some(match timer {
            Timer::WithholdSeats => Due::Random(|random| Command::WithholdSeats { random }),
            Timer::StartPhase => Due::Decide(Command::StartPhase),
            Timer::CloseLobby => Due::Hash(self.lobby_job()),
            Timer::HoldDraw => Due::Hash(self.draw_job(None)?),
            Timer::Open => Due::Decide(Command::Open),
            Timer::Drain => Due::Decide(Command::DrainOnTime),
            Timer::OpenSeats => Due::Decide(Command::OpenSeats),
            Timer::ExpireHolds => Due::Decide(match self.overtaken_payment(now) {
                Some(hold) => Command::ExtendForPayment { hold },
                None => Command::ExpireHolds,
            }),
            Timer::CallOff => Due::Decide(Command::CallOff { booking: self.next_called_off()? }),
            Timer::ExpireAdmissions => Due::Decide(Command::ExpireAdmissions),
            Timer::EndVisits => Due::Decide(Command::EndVisits),
            Timer::Close => Due::Decide(Command::CloseOnTime),
            Timer::AdmitNext => Due::Decide(Command::AdmitNext),
        })
    }

    /// When the timer that sends `command` is or was due as of `now`, for its id;
    /// none for commands that no deadline sends.
    pub fn due_at(&self, command: &Command, now: Timestamp) -> Option<Timestamp> {
        let sends = |timer: Timer| match command {
            Command::CloseLobby { .. } => timer == Timer::CloseLobby,
            Command::StartPhase => timer == Timer::StartPhase,
            Command::HoldDraw(_) => timer == Timer::HoldDraw,
            Command::Open => timer == Timer::Open,
            Command::DrainOnTime => timer == Timer::Drain,
            Command::OpenSeats => timer == Timer::OpenSeats,
            Command::ExpireHolds | Command::ExtendForPayment { .. } => timer == Timer::ExpireHolds,
            Command::CallOff { .. } => timer == Timer::CallOff,
            Command::ExpireAdmissions => timer == Timer::ExpireAdmissions,
            Command::EndVisits => timer == Timer::EndVisits,
            Command::CloseOnTime => timer == Timer::Close,
            Command::AdmitNext => timer == Timer::AdmitNext,
            _ => false,
        };
        self.timers(now).find(|(timer, _)| sends(*timer)).and_then(|(_, at)| at)
    }

    /// When each timer is due, if it is to come, in the order in which those
    /// that are due go: what frees slots before admissions, holds before the
    /// visits that they belong to, and nobody is admitted into the end.
    fn timers(&self, now: Timestamp) -> impl Iterator<Item = (Timer, Option<Timestamp>)> {
        [
            (Timer::WithholdSeats, self.has_seats_to_withhold().then(Timestamp::default)),
            (Timer::StartPhase, self.next_phase_at()),
            (Timer::CloseLobby, self.lobby_due()),
            (Timer::HoldDraw, self.draw_due()),
            (Timer::Open, self.open_due()),
            (Timer::Drain, self.drain_due()),
            (Timer::OpenSeats, self.seats_due()),
            (Timer::ExpireHolds, self.ending_holds.first().map(|(time, _)| *time)),
            (Timer::CallOff, self.next_called_off().map(|_| Timestamp::default())),
            (Timer::ExpireAdmissions, self.queue.next_admission_expiry()),
            (Timer::EndVisits, self.queue.next_visit_end()),
            (Timer::Close, self.close_due()),
            (Timer::AdmitNext, self.admission_due(now)),
        ]
        .into_iter()
    }

    fn lobby_due(&self) -> Option<Timestamp> {
        (self.exists() && self.state == OpeningState::Scheduled).then_some(self.opens_at)
    }

    pub(super) fn draw_due(&self) -> Option<Timestamp> {
        let drawing = self.state == OpeningState::Drawing && self.draw.seed.is_none();
        (drawing && self.draw.beacon.is_none()).then_some(self.opens_at)
    }

    fn open_due(&self) -> Option<Timestamp> {
        let drawn = self.state == OpeningState::Drawing && self.draw.seed.is_some();
        drawn.then_some(self.opens_at)
    }

    fn drain_due(&self) -> Option<Timestamp> {
        self.drains_at.filter(|_| matches!(self.state, OpeningState::Open | OpeningState::Paused))
    }

    /// When it closes by itself: on time, or at once when drained and empty.
    fn close_due(&self) -> Option<Timestamp> {
        let open = !matches!(self.state, OpeningState::Closed | OpeningState::Scheduled);
        let empty = self.state == OpeningState::Draining
            && self.ending_holds.is_empty()
            && [TicketState::Waiting, TicketState::Away, TicketState::Admitted, TicketState::Inside]
                .iter()
                .all(|state| self.queue.count(*state) == 0);
        open.then_some(if empty { Timestamp::default() } else { self.closes_at })
    }

    pub(super) fn decide_timer(&self, now: Timestamp, timer: &Command) -> Result<Decision, Refusal> {
        match timer {
            Command::CloseLobby { cohort_root, count } => self.close_lobby(now, *cohort_root, *count),
            Command::HoldDraw(drawn) => self.hold_draw(now, drawn),
            Command::Open if self.open_due().is_some() => {
                Ok(Decision::Accepted(OpeningOpened { at: now }.into()))
            }
            Command::WithholdSeats { random } => self.withhold_seats(now, *random),
            Command::StartPhase => self.start_phase(now),
            Command::AdmitNext => self.admit_next(now),
            Command::ExpireAdmissions => self.expire_admissions(now),
            Command::EndVisits => self.end_visits(now),
            Command::OpenSeats => self.open_seats(now),
            Command::ExpireHolds => self.expire_holds(now),
            Command::CallOff { booking } => self.call_off(now, *booking),
            Command::ExtendForPayment { hold } => self.extend_for_payment(now, *hold),
            Command::GoAway { indexes } => self.go_away(now, indexes),
            Command::Return { indexes } => self.come_back(now, indexes),
            Command::DrainOnTime if self.drain_due().is_some_and(|at| at <= now) => {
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

    /// A writer took the partition over at `takeover_at`: part of the fold.
    pub fn new_writer(&mut self, takeover_at: Timestamp) {
        let floor = takeover_at.plus_s(TAKEOVER_GRACE_S);
        self.queue.raise_deadlines(floor);
        self.raise_holds(floor);
        self.raise_visits(floor);
    }

    /// The resource that `command` is about, as it is now.
    pub fn resource(&self, command: &Command) -> Resource {
        match command {
            Command::AddPlan { name, .. } => match self.halls.get(name) {
                Some(hall) => Resource::Plan { plan: name.clone(), seats: hall.seats.len() },
                None => Resource::Nothing {},
            },
            Command::AddShowing { showing: Showing { showing, .. } }
            | Command::ChangeShowing { showing, .. }
            | Command::BlockSeats { showing, .. }
            | Command::UnblockSeats { showing, .. } => {
                let found = self.find_showing(showing).and_then(|at| self.showings.get(at));
                found.map_or(Resource::Nothing {}, |found| Resource::Showing {
                    shown: Box::new((&found.showing).into()),
                    plan: found.showing.plan.clone(),
                    seats: found.states.len(),
                })
            }
            Command::Join { ticket }
            | Command::JoinAs { ticket, .. }
            | Command::JoinWith { ticket, .. }
            | Command::JoinWaitlist { ticket }
            | Command::Remove { ticket, .. }
            | Command::Leave { ticket } => self.ticket_resource(ticket),
            Command::RemoveSource { source, .. } | Command::RuleSource { source, .. } => self
                .queue
                .sources()
                .get(source)
                .map_or(Resource::Nothing {}, |figures| Resource::Source(*figures)),
            Command::AskSources => self.source_report(),
            Command::Enter { ticket } | Command::LeaveWindow { ticket } => match self.queue.get(ticket) {
                Some(entry) => {
                    let leave_by = (entry.state == TicketState::Inside).then_some(entry.deadline);
                    let max_seats = self.policy.max_seats;
                    Resource::Entry { ticket: *ticket, state: entry.state, leave_by, max_seats }
                }
                None => Resource::Nothing {},
            },
            Command::AskSubjects => Resource::Subjects { count: self.subjects.count() },
            Command::AskWhenOver => Resource::Over { over_at: self.over_at() },
            Command::AskTicket { ticket } => match self.queue.get(ticket) {
                Some(entry) => {
                    let next_in_s = presence::slowest_s(self.policy.away_after_s);
                    Resource::There { state: entry.state, next_in_s }
                }
                None => Resource::Nothing {},
            },
            Command::AskReceipt { ticket } => match self.queue.ticket(ticket) {
                Some((state, number)) => {
                    let (seq, chain) = Default::default();
                    Resource::Receipt { ticket: *ticket, state, number, seq, chain }
                }
                None => Resource::Nothing {},
            },
            Command::AdmitByHand { admission, .. } => Resource::Admission {
                admission: *admission,
                count: self.admissions.get(admission).copied().unwrap_or(0),
                serving_number: self.serving_number,
            },
            Command::Hold { hold, .. }
            | Command::HoldBest { hold, .. }
            | Command::Swap { hold, .. }
            | Command::StartPayment { hold, .. }
            | Command::EndPayment { hold, .. }
            | Command::Release { hold, .. } => self.hold_resource(*hold, None),
            Command::Extend { hold, extension, .. } => self.hold_resource(*hold, Some(*extension)),
            Command::Confirm { hold, payment_reference, .. } => {
                self.settlement_resource(*hold, payment_reference)
            }
            Command::Cancel { booking, .. }
            | Command::CancelAndBlock { booking, .. }
            | Command::Move { booking, .. }
            | Command::ReplaceCode { booking }
            | Command::AskBooking { booking } => self.booking_resource(*booking),
            Command::AskCalled { reference } => {
                self.booking_called(reference).map_or(Resource::Nothing {}, |id| self.booking_resource(id))
            }
            Command::CheckIn { check_in, .. } | Command::UndoCheckIn { check_in } => {
                self.guests_resource(*check_in).unwrap_or(Resource::Nothing {})
            }
            Command::PayBack { refund } => self.refund_resource(*refund).unwrap_or(Resource::Nothing {}),
            _ => self.opening_resource(),
        }
    }

    fn ticket_resource(&self, ticket: &usher_events::ids::Ticket) -> Resource {
        match self.queue.ticket(ticket) {
            Some((state, number)) => Resource::Ticket { ticket: *ticket, state, number },
            None => Resource::Nothing {},
        }
    }
}
