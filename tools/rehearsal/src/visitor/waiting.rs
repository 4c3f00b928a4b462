//! The requests of a waiting visitor, on the schedule of `web/waiting-room/`.
//!
//! Left out are the page's files, the hall that it shows meanwhile, and the receipt keys. They are cacheable, and the
//! same for all visitors.

use usher_events::event::TicketState;

use super::page::Rank;
use super::{End, Move, Phase, Visitor};
use crate::ask::{Kind, Said};
use crate::ledger::{Acknowledged, Estimate, Ledger, Promise};
use crate::plan::Absence;

/// The wait after a refused heartbeat, and when a response names no interval.
const FALLBACK_MS: u64 = 5_000;
/// The receipt is requested within this time of learning the number.
const RECEIPT_WITHIN_MS: u64 = 60_000;

impl Visitor {
    /// Whether the next request for the draw is the one from which the rank is estimated.
    pub(crate) fn needs_rank(&self) -> bool {
        self.page.rank == Rank::Wanted
    }

    pub(super) fn in_line(&mut self, now: u64) -> Move {
        let since_joined = |after: u64| self.joined_ms.saturating_add(after);
        let leaves = self.plan.leaves_ms.map_or(u64::MAX, since_joined);
        let away = self.plan.away.map_or(u64::MAX, |absence| since_joined(absence.after_ms));
        let reloads = self.plan.reloads_ms.map_or(u64::MAX, since_joined);
        if leaves <= now {
            return Move::Ask(Kind::Leave);
        }
        if let Some(Absence { for_ms, .. }) = self.plan.away.take_if(|_| away <= now) {
            self.phase = Phase::Silent { until: now + for_ms };
            return Move::RestUntil(now + for_ms);
        }
        if self.plan.reloads_ms.take_if(|_| reloads <= now).is_some() {
            for kind in [Kind::Place, Kind::Presence, Kind::Status] {
                self.page.schedule(kind, now);
            }
            self.told_by_events = false;
            return Move::Ask(Kind::Place);
        }
        match self.page.next() {
            (kind, at) if at <= now => Move::Ask(kind),
            (_, at) => Move::RestUntil(at.min(leaves).min(away).min(reloads)),
        }
    }

    pub(super) fn told_joined(&mut self, now: u64, said: &Said, ledger: &mut Ledger) {
        self.told_ticket(now, said, ledger);
        ledger.note(self.index, Acknowledged::Joined);
        if said.number.is_none() {
            ledger.in_lobby.push(self.index);
            self.page.was_in_lobby = true;
        } else {
            self.page.schedule(Kind::Place, now);
        }
        self.phase = if self.plan.only_joins { Phase::Over(End::LeftLine) } else { Phase::InLine };
        self.joined_ms = now;
        self.page.schedule(Kind::Presence, now);
        self.page.schedule(Kind::Status, now);
    }

    pub(super) fn told_heartbeat(&mut self, now: u64, is_accepted: bool, said: &Said) {
        let (known, state) = (self.page.ticket, said.ticket_state());
        let is_drawn = (known, state) == (Some(TicketState::Lobby), Some(TicketState::Waiting));
        if !is_accepted || (state != known && !is_drawn) {
            self.reflect(said);
            self.page.hasten(Kind::Place, now);
        }
        let mut wait_ms = said.next_in_s.map_or(FALLBACK_MS, |seconds| seconds.saturating_mul(1_000));
        wait_ms = self.dice.between(wait_ms / 1_000 * 855, wait_ms / 1_000 * 1_045);
        if !std::mem::replace(&mut self.page.has_sent_heartbeat, true) {
            // A crowd that joined together must not stay together.
            wait_ms = self.dice.below(wait_ms);
        }
        self.page.schedule(Kind::Presence, now.saturating_add(wait_ms));
    }

    pub(super) fn told_polled_status(&mut self, now: u64, said: &Said) {
        self.told_status(now, said);
        let (after_ms, within_ms) = (self.page.poll_after_ms, self.page.poll_within_ms);
        let wait_ms = match self.told_by_events {
            true => self.dice.between(within_ms * 4 / 5, within_ms),
            false => after_ms + (after_ms as f64 * said.poll_jitter.unwrap_or(0.0) * self.dice.roll()) as u64,
        };
        self.page.schedule(Kind::Status, now + wait_ms);
    }

    /// Takes note of the opening's status, from a poll or an event.
    pub(crate) fn told_status(&mut self, now: u64, said: &Said) {
        if !matches!(self.phase, Phase::InLine) {
            return;
        }
        if said.state.as_deref() == Some("closed") {
            self.phase = Phase::Over(End::TurnedAway);
            return;
        }
        let page = &mut self.page;
        page.serving_number = said.serving_number.unwrap_or(0);
        page.poll_after_ms = said.poll_after_ms.unwrap_or(page.poll_after_ms);
        page.poll_within_ms = said.poll_within_ms.unwrap_or(page.poll_within_ms);
        let (is_first, is_new) = (page.opening.is_none(), page.opening != said.state);
        if is_new {
            page.opening.clone_from(&said.state);
        }
        let is_undrawn = matches!(said.state.as_deref(), Some("scheduled" | "drawing"));
        match self.number {
            Some(number) if number <= page.serving_number && (!page.was_reached || self.plan.is_script) => {
                page.was_reached = true;
                page.hasten(Kind::Place, now);
            }
            Some(number) if is_new && !is_first => {
                let wait_ms = self.dice.below(page.poll_after_ms) + page.back_delay_ms(number);
                page.hasten(Kind::Place, now + wait_ms);
            }
            Some(_) => {}
            None if is_undrawn && is_new && !self.plan.is_script => {
                page.hasten(Kind::Draw, now + self.dice.below(page.poll_after_ms));
            }
            None if is_undrawn => {}
            None if self.plan.is_script => page.hasten(Kind::Place, now),
            None if page.rank == Rank::Undrawn => {
                page.rank = Rank::Wanted;
                page.schedule(Kind::Draw, now);
                self.reflect(said);
            }
            None => page.follow_estimate(),
        }
    }

    pub(super) fn told_draw(&mut self, now: u64, said: &Said) {
        self.page.cancel(Kind::Draw);
        if self.needs_rank() {
            // Without an estimate, the visitor may be at the front.
            self.page.rank = Rank::Estimated { at: now, lowest: said.lowest_rank.unwrap_or(0) };
            self.page.follow_estimate();
        }
    }

    pub(super) fn told_place(&mut self, now: u64, said: &Said, ledger: &mut Ledger) {
        self.told_ticket(now, said, ledger);
        match self.number {
            Some(number) => {
                let after_ms = said.poll_after_ms.unwrap_or(FALLBACK_MS);
                let mut wait_ms = self.dice.between(after_ms, after_ms + after_ms / 4);
                if number <= self.page.serving_number {
                    // The status cannot announce the turn of a visitor who was passed.
                    wait_ms = wait_ms.min(self.page.poll_within_ms);
                }
                self.page.schedule(Kind::Place, now + wait_ms);
            }
            None => self.page.cancel(Kind::Place),
        }
        match said.ticket_state() {
            Some(TicketState::Lobby | TicketState::Waiting) => {
                if let Some(eta) =
                    said.eta.filter(|_| self.index.is_multiple_of(self.habits.note_estimates_of))
                {
                    ledger.estimates.push(Estimate::of(self.index, now, eta, said.chance));
                }
            }
            Some(TicketState::Away) => self.page.schedule(Kind::Presence, now),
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

    /// Takes note of a join's or a query's description of the visitor's ticket.
    fn told_ticket(&mut self, now: u64, said: &Said, ledger: &mut Ledger) {
        self.page.ticket = said.ticket_state();
        self.reflect(said);
        let Some(number) = said.number else { return };
        match self.number.replace(number) {
            None => {
                ledger.note(self.index, Acknowledged::Numbered(number));
                self.page.rank = Rank::Known;
                if !self.plan.is_script {
                    let check = if self.page.was_in_lobby { Kind::Proof } else { Kind::Draw };
                    self.page.schedule(check, now + self.dice.below(self.page.poll_after_ms));
                    self.page.schedule(Kind::Receipt, now + self.dice.below(RECEIPT_WITHIN_MS));
                }
            }
            Some(before) if before != number => {
                ledger.broken(self.index, Promise::NumberChanged { before, now: number });
            }
            Some(_) => {}
        }
    }

    /// Makes later queries reflect this response.
    fn reflect(&mut self, said: &Said) {
        if said.as_of.is_some() {
            self.after.clone_from(&said.as_of);
        }
    }
}
