//! The state machine of one simulated visitor. It does no I/O: it takes the time and responses, and returns
//! the next request.
//!
//! While waiting, a visitor sends the same requests as the waiting room page (`waiting.rs`). A whole visitor does so up
//! to the ticket (`whole.rs`). `benches/mix.mjs` compares both with the real page.

mod end;
mod page;
mod waiting;
mod whole;

use std::time::Duration;

pub(super) use end::VisitorOutcome;
use usher_events::event::TicketState;
use usher_outbound::backoff::Backoff;

use self::page::PageState;
use self::whole::OpenPage;
use super::ledger::{Acknowledgement, Inconsistency, ResponseLedger};
use super::page_request::PageRequest;
use super::plan::{SeededRng, VisitorPlan};
use super::request::{RequestKind, RequestOutcome, ResponseData, SeatChoice};

/// How long to wait before repeating a query that failed because a view may be lagging.
const VIEW_LAG_RETRY_MS: u64 = 1_000;
/// Maximum number of seat choices that a visitor tries when the chosen seats are already taken.
const MAX_SEAT_ATTEMPTS: u8 = 5;
/// Maximum number of showings in which a visitor looks for seats.
const MAX_SHOWING_ATTEMPTS: u8 = 3;
/// The delay before a request is retried.
const RETRY_BACKOFF: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(15));

/// The next action of a visitor: send a request, sleep, or nothing more.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NextAction {
    Send(RequestKind),
    /// Only for a whole visitor.
    Fetch(PageRequest),
    SleepUntil(u64),
    Finished,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum VisitorPhase {
    Arriving,
    Queueing,
    Silent {
        until: u64,
    },
    Admitted {
        enter_at: u64,
    },
    Choosing {
        until: u64,
    },
    /// A whole visitor looks at the seat map of the showing that they have picked.
    Deciding {
        until: u64,
    },
    Holding,
    Paying {
        until: u64,
    },
    /// A whole visitor's page has yet to notice the booking.
    AwaitingTicket {
        until: u64,
    },
    ViewingTicket {
        until: u64,
    },
    Leaving(VisitorOutcome),
    Finished(VisitorOutcome),
}

/// Settings shared by all simulated visitors.
#[derive(Debug, Clone, Copy)]
pub(super) struct VisitorSettings {
    /// Percentage of successful commands that are sent again, to test idempotency.
    pub(super) repeat_percent: f64,
    /// Every nth visitor records the wait estimates that they receive.
    pub(super) estimate_sample_step: u32,
}

impl VisitorSettings {
    /// Settings that repeat no commands and record almost no estimates.
    pub(super) const NO_REPEATS_OR_ESTIMATES: Self =
        Self { repeat_percent: 0.0, estimate_sample_step: u32::MAX };
}

/// One simulated visitor. It is kept small, because there may be a million.
#[derive(Debug)]
pub(super) struct Visitor {
    pub(super) index: u32,
    plan: VisitorPlan,
    pub(super) rng: SeededRng,
    settings: VisitorSettings,
    phase: VisitorPhase,
    joined_at_ms: u64,
    pub(super) number: Option<u32>,
    page: PageState,
    /// Set for a whole visitor, once their page has loaded.
    open_page: Option<Box<OpenPage>>,
    /// The log position that queries for this visitor must reflect.
    pub(super) min_log_position: Option<Box<str>>,
    /// A command to send again, and when: either its outcome is unknown, or it is repeated on purpose.
    pending_command: Option<(RequestKind, u64)>,
    is_repeating: bool,
    pub(super) failed_attempts: u32,
    missed_admission: bool,
    has_extended_hold: bool,
    seat_tries: u8,
    showing_tries: u8,
    pub(super) seats: Vec<Box<str>>,
    /// Whether the visitor receives status updates without polling.
    pub(super) receives_events: bool,
}

impl Visitor {
    pub(super) fn new(index: u32, plan: VisitorPlan, rng: SeededRng, settings: VisitorSettings) -> Self {
        Self {
            index,
            plan,
            rng,
            settings,
            phase: VisitorPhase::Arriving,
            joined_at_ms: 0,
            number: None,
            page: PageState::default(),
            open_page: None,
            min_log_position: None,
            pending_command: None,
            is_repeating: false,
            failed_attempts: 0,
            missed_admission: false,
            has_extended_hold: false,
            seat_tries: 0,
            showing_tries: 0,
            seats: Vec::new(),
            receives_events: false,
        }
    }

    /// Returns the visitor's outcome, if they have finished.
    pub(super) fn outcome(&self) -> Option<VisitorOutcome> {
        match self.phase {
            VisitorPhase::Finished(end) if self.pending_command.is_none() => Some(end),
            _ => None,
        }
    }

    /// Returns whether the visitor should currently have an event stream open.
    pub(super) fn wants_event_stream(&self) -> bool {
        self.plan.uses_event_stream
            && matches!(self.phase, VisitorPhase::Queueing | VisitorPhase::Admitted { .. })
    }

    /// Returns the index of the showing that the visitor is trying, out of `showings`.
    pub(super) fn showing(&self, showings: u32) -> u32 {
        self.plan.first_showing_index.wrapping_add(u32::from(self.showing_tries)) % showings.max(1)
    }

    /// Returns a random seat choice for the next attempt.
    pub(super) fn random_seat_choice(&mut self) -> SeatChoice {
        SeatChoice {
            hall_fraction: self.rng.next_fraction(),
            count: self.plan.seat_count.into(),
            accepts_fewer: self.plan.is_script,
        }
    }

    pub(super) fn is_script(&self) -> bool {
        self.plan.is_script
    }

    /// Makes a waiting visitor close the page, because no seat will become available.
    pub(super) fn stop_waiting(&mut self) {
        if matches!(self.phase, VisitorPhase::Queueing | VisitorPhase::Silent { .. })
            && self.pending_command.is_none()
        {
            self.phase = VisitorPhase::Finished(VisitorOutcome::SoldOut);
        }
    }

    /// Returns the visitor's next action at time `now`.
    pub(super) fn step(&mut self, now: u64) -> NextAction {
        if let Some((kind, at)) = self.pending_command {
            return if at <= now { NextAction::Send(kind) } else { NextAction::SleepUntil(at) };
        }

        if let Some(step) = self.take_page_step() {
            return step;
        }
        match self.next_own_action(now) {
            NextAction::SleepUntil(until) => self.next_page_action(now, until),
            action => action,
        }
    }

    fn next_own_action(&mut self, now: u64) -> NextAction {
        let due = |at: u64, kind| if at <= now { NextAction::Send(kind) } else { NextAction::SleepUntil(at) };
        match self.phase {
            VisitorPhase::Arriving => due(self.plan.arrives_at_ms, RequestKind::Join),
            VisitorPhase::Queueing => self.next_queue_action(now),
            VisitorPhase::Silent { until } if until > now => NextAction::SleepUntil(until),
            VisitorPhase::Silent { .. } => {
                self.phase = VisitorPhase::Queueing;
                self.page.schedule(RequestKind::Presence, now);
                self.page.schedule(RequestKind::Status, now);
                self.next_queue_action(now)
            }
            VisitorPhase::Admitted { enter_at } => due(enter_at, RequestKind::Entry),
            VisitorPhase::Choosing { until } => due(until, RequestKind::SeatMap),
            VisitorPhase::Deciding { until } => due(until, RequestKind::Hold),
            VisitorPhase::Holding => NextAction::Send(RequestKind::Hold),
            VisitorPhase::AwaitingTicket { until } | VisitorPhase::ViewingTicket { until } if until > now => {
                NextAction::SleepUntil(until)
            }
            VisitorPhase::AwaitingTicket { .. } => {
                self.show_ticket(now);
                self.step(now)
            }
            VisitorPhase::ViewingTicket { .. } => {
                self.close_ticket();
                NextAction::Finished
            }
            VisitorPhase::Paying { until } if until > now => NextAction::SleepUntil(until),
            VisitorPhase::Paying { .. } => self.next_payment_action(),
            // After a sell-out, leave the queue altogether. Leaving only the seat window would requeue the visitor.
            VisitorPhase::Leaving(VisitorOutcome::SoldOut) => NextAction::Send(RequestKind::Leave),
            VisitorPhase::Leaving(_) => NextAction::Send(RequestKind::LeaveWindow),
            VisitorPhase::Finished(_) => NextAction::Finished,
        }
    }

    fn next_payment_action(&mut self) -> NextAction {
        if self.plan.extends_hold && !self.has_extended_hold {
            return NextAction::Send(RequestKind::Extension);
        }
        match self.plan.ending {
            super::plan::VisitEnding::Pays => NextAction::Send(RequestKind::Booking),
            super::plan::VisitEnding::Releases => NextAction::Send(RequestKind::Release),
            super::plan::VisitEnding::AbandonsHold => {
                self.phase = VisitorPhase::Finished(VisitorOutcome::Vanished);
                NextAction::Finished
            }
        }
    }

    /// Updates the visitor with the outcome of a request.
    pub(super) fn handle_outcome(
        &mut self,
        now: u64,
        kind: RequestKind,
        outcome: &RequestOutcome,
        ledger: &mut ResponseLedger,
    ) {
        match outcome {
            RequestOutcome::NoResponse(_) => self.schedule_retry(now, kind, 0),
            RequestOutcome::RetryLater { status: 429, .. }
                if self.plan.is_script && self.phase == VisitorPhase::Arriving =>
            {
                (self.phase, self.pending_command) =
                    (VisitorPhase::Finished(VisitorOutcome::TurnedAway), None);
            }
            RequestOutcome::RetryLater { retry_after_ms, .. } => {
                self.schedule_retry(now, kind, *retry_after_ms)
            }
            RequestOutcome::Response { status, response } => {
                self.failed_attempts = 0;
                self.pending_command = None;
                let succeeded = matches!(status, 200 | 201);

                if std::mem::take(&mut self.is_repeating) && kind.is_command() {
                    // A repeated request to enter may get `gone`, if the visit expired during an outage.
                    let over = kind == RequestKind::Entry && response.reason() == "gone";
                    if *status != 200 && !over {
                        let answer = format!("{status} {}", response.reason());
                        ledger.record_inconsistency(
                            self.index,
                            Inconsistency::DifferentResponse { kind, answer },
                        );
                    }
                    return;
                }

                let was_queueing = self.phase == VisitorPhase::Queueing;
                self.handle_response(now, kind, succeeded, response, ledger);
                if succeeded {
                    self.update_open_page(now, kind, was_queueing, response);
                }
                if succeeded && kind.is_command() && self.rng.chance(self.settings.repeat_percent) {
                    self.is_repeating = true;
                    self.pending_command = Some((kind, now + self.rng.below(500)));
                }
            }
        }
    }

    /// Schedules a retry with exponential backoff. A command keeps its id until it gets a response.
    fn schedule_retry(&mut self, now: u64, kind: RequestKind, at_least_ms: u64) {
        let backoff_ms = RETRY_BACKOFF.delay(self.failed_attempts).as_millis() as u64;
        self.failed_attempts = self.failed_attempts.saturating_add(1);
        let at = now + self.rng.jittered(at_least_ms.max(backoff_ms)).max(at_least_ms);
        match kind {
            RequestKind::SeatMap => self.phase = VisitorPhase::Choosing { until: at },
            _ if kind.is_command() => self.pending_command = Some((kind, at)),
            _ => self.page.schedule(kind, at),
        }
    }

    fn handle_response(
        &mut self,
        now: u64,
        kind: RequestKind,
        succeeded: bool,
        response: &ResponseData,
        ledger: &mut ResponseLedger,
    ) {
        if response.reason() == "unknown-ticket" {
            ledger.record_inconsistency(self.index, Inconsistency::TicketForgotten { kind });
            self.phase = VisitorPhase::Finished(VisitorOutcome::Astray);
            return;
        }

        match (kind, succeeded) {
            (RequestKind::Join, true) => self.handle_joined(now, response, ledger),
            (RequestKind::Join, false) => match self.plan.rejoins_at_ms.take() {
                Some(at) => self.plan.arrives_at_ms = at,
                None => self.phase = VisitorPhase::Finished(VisitorOutcome::TurnedAway),
            },
            (RequestKind::Status, true) => self.handle_polled_status(now, response),
            (RequestKind::Place, true) if self.has_turn() => self.handle_place_during_turn(now, response),
            (RequestKind::Place, true) => self.handle_place_response(now, response, ledger),
            (RequestKind::Status | RequestKind::Place, false) => {
                self.schedule_retry(now, kind, VIEW_LAG_RETRY_MS)
            }
            (RequestKind::Presence, _) => self.handle_heartbeat(now, succeeded, response),
            (RequestKind::Draw, _) => self.handle_draw(now, response),
            (RequestKind::Proof | RequestKind::Receipt, _) => self.page.cancel(kind),
            (RequestKind::Leave, true) if response.ticket_state() == Some(TicketState::Spent) => {
                // The ticket was already spent by missed admissions, so the log has no event for leaving.
                self.phase = VisitorPhase::Finished(VisitorOutcome::Spent);
            }
            (RequestKind::Leave, _) => {
                if succeeded {
                    ledger.record(self.index, Acknowledgement::Left);
                }
                self.phase = VisitorPhase::Finished(match self.phase {
                    VisitorPhase::Leaving(outcome) => outcome,
                    _ => VisitorOutcome::LeftLine,
                });
            }
            _ => self.handle_seat_window_response(now, kind, succeeded, response, ledger),
        }
    }

    /// Handles the response to an entry, or to a request made inside the seat window.
    fn handle_seat_window_response(
        &mut self,
        now: u64,
        kind: RequestKind,
        succeeded: bool,
        response: &ResponseData,
        ledger: &mut ResponseLedger,
    ) {
        let leaving = VisitorPhase::Leaving(VisitorOutcome::GaveBack);
        self.phase = match (kind, succeeded) {
            (RequestKind::Entry, true) => {
                ledger.record(self.index, Acknowledgement::Entered);
                VisitorPhase::Choosing { until: now + self.plan.seat_choice_ms }
            }
            (RequestKind::Entry, false) => match response.reason() {
                "not-your-turn" => {
                    self.page.schedule(RequestKind::Place, now);
                    self.page.schedule(RequestKind::Presence, now);
                    VisitorPhase::Queueing
                }
                "wrong-state" => VisitorPhase::Finished(VisitorOutcome::TurnedAway),
                _ => VisitorPhase::Finished(VisitorOutcome::Spent),
            },
            (RequestKind::SeatMap, true) if !response.chosen.is_empty() => {
                self.seats.clone_from(&response.chosen);
                VisitorPhase::Holding
            }
            (RequestKind::SeatMap, _) if self.showing_tries + 1 < MAX_SHOWING_ATTEMPTS => {
                self.showing_tries += 1;
                VisitorPhase::Choosing { until: now + self.rng.jittered(1_000) }
            }
            (RequestKind::SeatMap, _) => VisitorPhase::Leaving(VisitorOutcome::SoldOut),
            (RequestKind::Hold, true) => {
                ledger.record(self.index, Acknowledgement::Held { seats: self.seats.clone().into() });
                VisitorPhase::Paying { until: now + self.plan.payment_delay_ms }
            }
            (RequestKind::Hold, false)
                if matches!(response.reason(), "seats-taken" | "place-rule")
                    && self.seat_tries + 1 < MAX_SEAT_ATTEMPTS =>
            {
                self.seat_tries += 1;
                VisitorPhase::Choosing { until: now + self.rng.jittered(1_000) }
            }
            (RequestKind::Hold, false) => match response.reason() {
                "seats-taken" | "place-rule" | "sale-over" => VisitorPhase::Leaving(VisitorOutcome::SoldOut),
                "wrong-state" => VisitorPhase::Leaving(VisitorOutcome::TurnedAway),
                _ => VisitorPhase::Finished(VisitorOutcome::Spent),
            },
            (RequestKind::Extension, _) => {
                self.has_extended_hold = true;
                VisitorPhase::Paying { until: now + self.rng.jittered(2_000) }
            }
            (RequestKind::Booking, true) => {
                ledger.record(self.index, Acknowledgement::Booked { seats: self.seats.clone().into() });
                VisitorPhase::Finished(VisitorOutcome::Booked)
            }
            (RequestKind::Booking, false) => match response.reason() {
                "refund-due" => VisitorPhase::Finished(VisitorOutcome::Refunded),
                // The hold expired and nothing was paid, so no refund is due.
                "hold-over" => VisitorPhase::Finished(VisitorOutcome::Spent),
                "unknown-hold" => {
                    ledger.record_inconsistency(self.index, Inconsistency::HoldForgotten);
                    VisitorPhase::Finished(VisitorOutcome::Astray)
                }
                _ => VisitorPhase::Finished(VisitorOutcome::Astray),
            },
            (RequestKind::Release, true) => {
                ledger.record(self.index, Acknowledgement::Released);
                leaving
            }
            (RequestKind::Release, false) => leaving,
            (RequestKind::LeaveWindow, _) => match self.phase {
                VisitorPhase::Leaving(end) => VisitorPhase::Finished(end),
                _ => VisitorPhase::Finished(VisitorOutcome::GaveBack),
            },
            _ => self.phase,
        };
    }
}

#[cfg(test)]
mod tests;
