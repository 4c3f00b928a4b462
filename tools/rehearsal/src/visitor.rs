//! One visitor: what they do next, and what an answer makes of that. Pure;
//! the time comes in, requests go out.
//!
//! While they wait, they send what the waiting room page sends (`waiting.rs`). `benches/mix.mjs` compares the two.

mod end;
mod page;
mod waiting;

use std::time::Duration;

pub(super) use end::End;
use usher_events::event::TicketState;
use usher_reach::backoff::Backoff;

use self::page::Page;
use super::ask::{Choice, Kind, Outcome, Said};
use super::ledger::{Acknowledged, Ledger, Promise};
use super::plan::{Dice, Plan};

/// A view may be a little behind.
const NOT_THERE_YET_MS: u64 = 1_000;
/// How often somebody chooses other seats when others were faster.
const SEAT_TRIES: u8 = 5;
/// In how many showings somebody looks for seats.
const SHOWING_TRIES: u8 = 3;
/// The delay before a request is retried.
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(15));

/// What a visitor does next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Move {
    Ask(Kind),
    RestUntil(u64),
    Over,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    Coming,
    InLine,
    Silent { until: u64 },
    Called { enter_at: u64 },
    Choosing { until: u64 },
    Holding,
    Paying { until: u64 },
    Going(End),
    Over(End),
}

/// What is the same for all visitors.
#[derive(Debug, Clone, Copy)]
pub(super) struct Habits {
    /// How many of a hundred commands are sent again after their answer.
    pub(super) repeat: f64,
    /// Every so many visitors note what they are told of their turn.
    pub(super) note_estimates_of: u32,
}

impl Habits {
    /// Repeats nothing and notes no estimates.
    pub(super) const PLAIN: Self = Self { repeat: 0.0, note_estimates_of: u32::MAX };
}

/// One visitor. Kept small: there may be a million.
#[derive(Debug)]
pub(super) struct Visitor {
    pub(super) index: u32,
    plan: Plan,
    pub(super) dice: Dice,
    habits: Habits,
    phase: Phase,
    joined_ms: u64,
    pub(super) number: Option<u32>,
    page: Page,
    /// The log position that queries for this visitor must reflect.
    pub(super) after: Option<Box<str>>,
    /// A command that has no definite answer, or that is sent once more.
    again: Option<(Kind, u64)>,
    repeating: bool,
    pub(super) tries: u32,
    missed: bool,
    extended: bool,
    seat_tries: u8,
    showing_tries: u8,
    pub(super) seats: Vec<Box<str>>,
    /// Whether events come.
    pub(super) told_by_events: bool,
}

impl Visitor {
    pub(super) fn new(index: u32, plan: Plan, dice: Dice, habits: Habits) -> Self {
        Self {
            index,
            plan,
            dice,
            habits,
            phase: Phase::Coming,
            joined_ms: 0,
            number: None,
            page: Page::default(),
            after: None,
            again: None,
            repeating: false,
            tries: 0,
            missed: false,
            extended: false,
            seat_tries: 0,
            showing_tries: 0,
            seats: Vec::new(),
            told_by_events: false,
        }
    }

    /// How it ended, if it has.
    pub(super) fn end(&self) -> Option<End> {
        match self.phase {
            Phase::Over(end) if self.again.is_none() => Some(end),
            _ => None,
        }
    }

    /// Whether this visitor listens to events now.
    pub(super) fn listens(&self) -> bool {
        self.plan.listens && matches!(self.phase, Phase::InLine | Phase::Called { .. })
    }

    /// Which of `showings` is looked at now.
    pub(super) fn showing(&self, showings: u32) -> u32 {
        self.plan.showing.wrapping_add(u32::from(self.showing_tries)) % showings.max(1)
    }

    /// Which seats are wanted this time.
    pub(super) fn choice(&mut self) -> Choice {
        Choice { part: self.dice.roll(), count: self.plan.seats.into(), or_fewer: self.plan.is_script }
    }

    pub(super) fn is_script(&self) -> bool {
        self.plan.is_script
    }

    /// No seat will come back, so a waiting visitor closes the page.
    pub(super) fn stop_waiting(&mut self) {
        if matches!(self.phase, Phase::InLine | Phase::Silent { .. }) && self.again.is_none() {
            self.phase = Phase::Over(End::SoldOut);
        }
    }

    /// What is next, at `now`.
    pub(super) fn step(&mut self, now: u64) -> Move {
        if let Some((kind, at)) = self.again {
            return if at <= now { Move::Ask(kind) } else { Move::RestUntil(at) };
        }
        let due = |at: u64, kind| if at <= now { Move::Ask(kind) } else { Move::RestUntil(at) };
        match self.phase {
            Phase::Coming => due(self.plan.arrives_ms, Kind::Join),
            Phase::InLine => self.in_line(now),
            Phase::Silent { until } if until > now => Move::RestUntil(until),
            Phase::Silent { .. } => {
                self.phase = Phase::InLine;
                self.page.schedule(Kind::Presence, now);
                self.page.schedule(Kind::Status, now);
                self.in_line(now)
            }
            Phase::Called { enter_at } => due(enter_at, Kind::Entry),
            Phase::Choosing { until } => due(until, Kind::SeatMap),
            Phase::Holding => Move::Ask(Kind::Hold),
            Phase::Paying { until } if until > now => Move::RestUntil(until),
            Phase::Paying { .. } => self.pay(),
            Phase::Going(_) => Move::Ask(Kind::LeaveWindow),
            Phase::Over(_) => Move::Over,
        }
    }

    fn pay(&mut self) -> Move {
        if self.plan.extends && !self.extended {
            return Move::Ask(Kind::Extension);
        }
        match self.plan.ending {
            super::plan::Ending::Pays => Move::Ask(Kind::Booking),
            super::plan::Ending::Releases => Move::Ask(Kind::Release),
            super::plan::Ending::Vanishes => {
                self.phase = Phase::Over(End::Vanished);
                Move::Over
            }
        }
    }

    /// What became of a request.
    pub(super) fn hear(&mut self, now: u64, kind: Kind, outcome: &Outcome, ledger: &mut Ledger) {
        match outcome {
            Outcome::Lost(_) => self.put_off(now, kind, 0),
            Outcome::Later { status: 429, .. } if self.plan.is_script && self.phase == Phase::Coming => {
                (self.phase, self.again) = (Phase::Over(End::TurnedAway), None);
            }
            Outcome::Later { retry_after_ms, .. } => self.put_off(now, kind, *retry_after_ms),
            Outcome::Told { status, said } => {
                self.tries = 0;
                self.again = None;
                let done = matches!(status, 200 | 201);
                if std::mem::take(&mut self.repeating) && kind.is_command() {
                    // Said again after an outage, it may find the visit over.
                    let over = kind == Kind::Entry && said.reason() == "gone";
                    if *status != 200 && !over {
                        let answer = format!("{status} {}", said.reason());
                        ledger.broken(self.index, Promise::AnsweredOtherwise { kind, answer });
                    }
                    return;
                }
                self.told(now, kind, done, said, ledger);
                if done && kind.is_command() && self.dice.chance(self.habits.repeat) {
                    self.repeating = true;
                    self.again = Some((kind, now + self.dice.below(500)));
                }
            }
        }
    }

    /// The same again, later: a command under its id until it is answered.
    fn put_off(&mut self, now: u64, kind: Kind, at_least_ms: u64) {
        let backs_off = BACKOFF.delay(self.tries).as_millis() as u64;
        self.tries = self.tries.saturating_add(1);
        let at = now + self.dice.about(at_least_ms.max(backs_off)).max(at_least_ms);
        match kind {
            Kind::SeatMap => self.phase = Phase::Choosing { until: at },
            _ if kind.is_command() => self.again = Some((kind, at)),
            _ => self.page.schedule(kind, at),
        }
    }

    fn told(&mut self, now: u64, kind: Kind, done: bool, said: &Said, ledger: &mut Ledger) {
        if said.reason() == "unknown-ticket" {
            ledger.broken(self.index, Promise::TicketForgotten { kind });
            self.phase = Phase::Over(End::Astray);
            return;
        }
        match (kind, done) {
            (Kind::Join, true) => self.told_joined(now, said, ledger),
            (Kind::Join, false) => match self.plan.retries_ms.take() {
                Some(at) => self.plan.arrives_ms = at,
                None => self.phase = Phase::Over(End::TurnedAway),
            },
            (Kind::Status, true) => self.told_polled_status(now, said),
            (Kind::Place, true) => self.told_place(now, said, ledger),
            (Kind::Status | Kind::Place, false) => self.put_off(now, kind, NOT_THERE_YET_MS),
            (Kind::Presence, _) => self.told_heartbeat(now, done, said),
            (Kind::Draw, _) => self.told_draw(now, said),
            (Kind::Proof | Kind::Receipt, _) => self.page.cancel(kind),
            (Kind::Leave, true) if said.ticket_state() == Some(TicketState::Spent) => {
                // Missed their turns before they gave up.
                self.phase = Phase::Over(End::Spent);
            }
            (Kind::Leave, _) => {
                if done {
                    ledger.note(self.index, Acknowledged::Left);
                }
                self.phase = Phase::Over(End::LeftLine);
            }
            _ => self.told_inside(now, kind, done, said, ledger),
        }
    }

    /// In the seat window, or on the way into it.
    fn told_inside(&mut self, now: u64, kind: Kind, done: bool, said: &Said, ledger: &mut Ledger) {
        let going = Phase::Going(End::GaveBack);
        self.phase = match (kind, done) {
            (Kind::Entry, true) => {
                ledger.note(self.index, Acknowledged::Entered);
                Phase::Choosing { until: now + self.plan.chooses_ms }
            }
            (Kind::Entry, false) => match said.reason() {
                "not-your-turn" => {
                    self.page.schedule(Kind::Place, now);
                    self.page.schedule(Kind::Presence, now);
                    Phase::InLine
                }
                "wrong-state" => Phase::Over(End::TurnedAway),
                _ => Phase::Over(End::Spent),
            },
            (Kind::SeatMap, true) if !said.chosen.is_empty() => {
                self.seats.clone_from(&said.chosen);
                Phase::Holding
            }
            (Kind::SeatMap, _) if self.showing_tries + 1 < SHOWING_TRIES => {
                self.showing_tries += 1;
                Phase::Choosing { until: now + self.dice.about(1_000) }
            }
            (Kind::SeatMap, _) => Phase::Going(End::SoldOut),
            (Kind::Hold, true) => {
                ledger.note(self.index, Acknowledged::Held { seats: self.seats.clone().into() });
                Phase::Paying { until: now + self.plan.pays_ms }
            }
            (Kind::Hold, false)
                if matches!(said.reason(), "seats-taken" | "place-rule")
                    && self.seat_tries + 1 < SEAT_TRIES =>
            {
                self.seat_tries += 1;
                Phase::Choosing { until: now + self.dice.about(1_000) }
            }
            (Kind::Hold, false) => match said.reason() {
                "seats-taken" | "place-rule" | "sale-over" => Phase::Going(End::SoldOut),
                "wrong-state" => Phase::Going(End::TurnedAway),
                _ => Phase::Over(End::Spent),
            },
            (Kind::Extension, _) => {
                self.extended = true;
                Phase::Paying { until: now + self.dice.about(2_000) }
            }
            (Kind::Booking, true) => {
                ledger.note(self.index, Acknowledged::Booked { seats: self.seats.clone().into() });
                Phase::Over(End::Booked)
            }
            (Kind::Booking, false) => match said.reason() {
                "refund-due" => Phase::Over(End::Refunded),
                // Where nothing is paid, there is nothing to send back.
                "hold-over" => Phase::Over(End::Spent),
                "unknown-hold" => {
                    ledger.broken(self.index, Promise::HoldForgotten);
                    Phase::Over(End::Astray)
                }
                _ => Phase::Over(End::Astray),
            },
            (Kind::Release, true) => {
                ledger.note(self.index, Acknowledged::Released);
                going
            }
            (Kind::Release, false) => going,
            (Kind::LeaveWindow, _) => match self.phase {
                Phase::Going(end) => Phase::Over(end),
                _ => Phase::Over(End::GaveBack),
            },
            _ => self.phase,
        };
    }
}

#[cfg(test)]
mod tests;
