//! What a waiting visitor makes of the status, their place and their heartbeats.

use usher_events::event::TicketState;

use super::{End, NOT_THERE_YET_MS, PLACE_EVERY_MS, Phase, Visitor};
use crate::ask::Said;
use crate::ledger::{Estimate, Ledger};

impl Visitor {
    pub(super) fn told_heartbeat(&mut self, now: u64, said: &Said) {
        let next_ms = said.next_in_s.unwrap_or(30).saturating_mul(1_000);
        let state = said.ticket_state();
        let is_drawn = self.number.is_none() && state == Some(TicketState::Waiting);
        if is_drawn || state == Some(TicketState::Admitted) {
            self.place_at = Some(now);
        }
        let news_at = said.quiet.as_ref().map(|quiet| quiet.news_at);
        let before = std::mem::replace(&mut self.quiet_news_at, news_at);
        if before.is_some() && before != news_at {
            self.status_at = now;
        } else if news_at.is_some() {
            self.status_at = u64::MAX;
        }
        // usher has spread a quiet interval already, and keeps its promise only until it ends.
        let percent = if news_at.is_some() { 100 } else { self.dice.between(86, 104) };
        self.beat_at = now + next_ms * percent / 100;
    }

    /// The status that everybody sees: whether it may be our turn.
    pub(crate) fn told_status(&mut self, now: u64, said: &Said) {
        if !matches!(self.phase, Phase::InLine) {
            return;
        }
        if said.state.as_deref() == Some("closed") {
            self.phase = Phase::Over(End::TurnedAway);
            return;
        }
        let serving = said.serving_number.unwrap_or(0);
        let turn = self.number.is_some_and(|number| number <= serving);
        let changed = self.opening.is_some() && self.opening != said.state;
        let is_old = self.quiet_news_at.is_none() && now >= self.place_asked + PLACE_EVERY_MS;
        if turn || changed || is_old {
            self.place_at = Some(self.place_at.unwrap_or(now).min(now));
        }
        if self.opening != said.state {
            self.opening.clone_from(&said.state);
        }
    }

    pub(super) fn told_place(&mut self, now: u64, done: bool, said: &Said, ledger: &mut Ledger) {
        self.place_at = None;
        self.place_asked = now;
        if !done {
            self.place_at = Some(now + NOT_THERE_YET_MS);
            return;
        }
        self.after = None;
        match said.ticket_state() {
            Some(TicketState::Lobby | TicketState::Waiting) => {
                if let Some(eta) =
                    said.eta.filter(|_| self.index.is_multiple_of(self.habits.note_estimates_of))
                {
                    ledger.estimates.push(Estimate::of(self.index, now, eta, said.chance));
                }
            }
            Some(TicketState::Away) => self.beat_at = now,
            Some(TicketState::Admitted) if self.plan.no_show && !self.missed => {
                self.missed = true;
                self.phase = match self.plan.no_show_back_ms {
                    Some(back_ms) => Phase::Silent { until: now + back_ms },
                    None => Phase::Over(End::NoShow),
                };
            }
            Some(TicketState::Admitted) => {
                ledger.turn_known(self.index, now);
                self.phase = Phase::Called { enter_at: now + self.plan.hesitates_ms };
            }
            Some(TicketState::Inside) => self.phase = Phase::Choosing { until: now },
            Some(TicketState::Spent) => self.phase = Phase::Over(End::Spent),
            Some(TicketState::Done | TicketState::Left) | None => self.phase = Phase::Over(End::Astray),
        }
    }
}
