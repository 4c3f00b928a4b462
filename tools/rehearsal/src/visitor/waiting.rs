//! The requests of a waiting visitor, on the same schedule as `web/waiting-room/`.
//!
//! Whole visitors send further requests, which are in `whole.rs`.

use usher_events::event::TicketState;

use super::page::RankState;
use super::{NextAction, Visitor, VisitorOutcome, VisitorPhase};
use crate::ledger::{Acknowledgement, Inconsistency, ResponseLedger, WaitEstimate};
use crate::plan::Absence;
use crate::request::{RequestKind, ResponseData};

/// The heartbeat and polling interval after a refused heartbeat, or when a response specifies none.
const DEFAULT_POLL_INTERVAL_MS: u64 = 5_000;
/// Maximum delay between a visitor learning their queue number and requesting the receipt.
const MAX_RECEIPT_REQUEST_DELAY_MS: u64 = 60_000;

impl Visitor {
    /// Returns whether the visitor is fetching the published draw in order to estimate their rank.
    pub(crate) fn needs_rank(&self) -> bool {
        self.page.rank_state == RankState::FetchingDraw
    }

    pub(super) fn next_queue_action(&mut self, now: u64) -> NextAction {
        let since_joined = |after: u64| self.joined_at_ms.saturating_add(after);
        let leaves = self.plan.leaves_after_ms.map_or(u64::MAX, since_joined);
        let away = self.plan.absence.map_or(u64::MAX, |absence| since_joined(absence.starts_after_ms));
        let reloads = self.plan.reloads_after_ms.map_or(u64::MAX, since_joined);
        if leaves <= now {
            return NextAction::Send(RequestKind::Leave);
        }
        if let Some(Absence { duration_ms, .. }) = self.plan.absence.take_if(|_| away <= now) {
            self.phase = VisitorPhase::Silent { until: now + duration_ms };
            return NextAction::SleepUntil(now + duration_ms);
        }
        if self.plan.reloads_after_ms.take_if(|_| reloads <= now).is_some() {
            for kind in [RequestKind::Place, RequestKind::Presence, RequestKind::Status] {
                self.page.schedule(kind, now);
            }
            self.receives_events = false;
            return NextAction::Send(RequestKind::Place);
        }
        match self.page.next_request() {
            (kind, at) if at <= now => NextAction::Send(kind),
            (_, at) => NextAction::SleepUntil(at.min(leaves).min(away).min(reloads)),
        }
    }

    pub(super) fn handle_joined(&mut self, now: u64, response: &ResponseData, ledger: &mut ResponseLedger) {
        self.update_ticket(now, response, ledger);
        ledger.record(self.index, Acknowledgement::Joined);
        if response.number.is_none() {
            ledger.lobby_visitors.push(self.index);
            self.page.was_in_lobby = true;
        } else {
            self.page.schedule(RequestKind::Place, now);
        }
        self.phase = if self.plan.only_joins {
            VisitorPhase::Finished(VisitorOutcome::LeftLine)
        } else {
            VisitorPhase::Queueing
        };
        self.joined_at_ms = now;
        self.page.schedule(RequestKind::Presence, now);
        self.page.schedule(RequestKind::Status, now);
    }

    pub(super) fn handle_heartbeat(&mut self, now: u64, is_accepted: bool, response: &ResponseData) {
        let known = self.page.ticket_state;
        let state = response.ticket_state();
        let is_drawn = (known, state) == (Some(TicketState::Lobby), Some(TicketState::Waiting));
        if !is_accepted || (state != known && !is_drawn) {
            self.track_log_position(response);
            self.page.schedule_no_later_than(RequestKind::Place, now);
        }
        let mut wait_ms =
            response.next_in_s.map_or(DEFAULT_POLL_INTERVAL_MS, |seconds| seconds.saturating_mul(1_000));
        wait_ms = self.rng.between(wait_ms / 1_000 * 855, wait_ms / 1_000 * 1_045);
        if !std::mem::replace(&mut self.page.has_sent_heartbeat, true) {
            // Randomise the first interval, so that visitors who joined together do not keep sending
            // heartbeats together.
            wait_ms = self.rng.below(wait_ms);
        }
        self.page.schedule(RequestKind::Presence, now.saturating_add(wait_ms));
    }

    pub(super) fn handle_polled_status(&mut self, now: u64, response: &ResponseData) {
        self.handle_status(now, response);
        let after_ms = self.page.poll_after_ms;
        let within_ms = self.page.poll_within_ms;
        let wait_ms = match self.receives_events {
            true => self.rng.between(within_ms * 4 / 5, within_ms),
            false => {
                after_ms
                    + (after_ms as f64 * response.poll_jitter.unwrap_or(0.0) * self.rng.next_fraction())
                        as u64
            }
        };
        self.page.schedule(RequestKind::Status, now + wait_ms);
    }

    /// Handles the opening's status, from a poll or a server-sent event.
    pub(crate) fn handle_status(&mut self, now: u64, response: &ResponseData) {
        self.page.poll_after_ms = response.poll_after_ms.unwrap_or(self.page.poll_after_ms);
        self.page.poll_within_ms = response.poll_within_ms.unwrap_or(self.page.poll_within_ms);
        if !matches!(self.phase, VisitorPhase::Queueing) {
            return;
        }
        if response.state.as_deref() == Some("closed") {
            self.phase = VisitorPhase::Finished(VisitorOutcome::TurnedAway);
            return;
        }

        let page = &mut self.page;
        page.serving_number = response.serving_number.unwrap_or(0);
        let is_first = page.opening_state.is_none();
        let is_new = page.opening_state != response.state;
        if is_new {
            page.opening_state.clone_from(&response.state);
        }

        let is_undrawn = matches!(response.state.as_deref(), Some("scheduled" | "drawing"));
        match self.number {
            Some(number)
                if number <= page.serving_number && (!page.number_was_reached || self.plan.is_script) =>
            {
                page.number_was_reached = true;
                page.schedule_no_later_than(RequestKind::Place, now);
            }
            Some(number) if is_new && !is_first => {
                let wait_ms = self.rng.below(page.poll_after_ms) + page.stagger_delay_ms(number);
                page.schedule_no_later_than(RequestKind::Place, now + wait_ms);
            }
            Some(_) => {}
            None if is_undrawn && is_new && !self.plan.is_script => {
                page.schedule_no_later_than(RequestKind::Draw, now + self.rng.below(page.poll_after_ms));
            }
            None if is_undrawn => {}
            None if self.plan.is_script => page.schedule_no_later_than(RequestKind::Place, now),
            None if page.rank_state == RankState::Undrawn => {
                page.rank_state = RankState::FetchingDraw;
                page.schedule(RequestKind::Draw, now);
                self.track_log_position(response);
            }
            None => page.schedule_place_request_from_rank(),
        }
    }

    pub(super) fn handle_draw(&mut self, now: u64, response: &ResponseData) {
        self.page.cancel(RequestKind::Draw);
        if self.needs_rank() {
            // Without an estimate, assume that the visitor is at the front.
            self.page.rank_state =
                RankState::Estimated { at: now, lowest: response.lowest_rank.unwrap_or(0) };
            self.page.schedule_place_request_from_rank();
        }
    }

    pub(super) fn handle_place_response(
        &mut self,
        now: u64,
        response: &ResponseData,
        ledger: &mut ResponseLedger,
    ) {
        self.update_ticket(now, response, ledger);
        match self.number {
            Some(number) => {
                let after_ms = response.poll_after_ms.unwrap_or(DEFAULT_POLL_INTERVAL_MS);
                let mut wait_ms = self.rng.between(after_ms, after_ms + after_ms / 4);
                if number <= self.page.serving_number {
                    // Poll sooner, because the serving number has already passed this visitor and so cannot
                    // signal their admission.
                    wait_ms = wait_ms.min(self.page.poll_within_ms);
                }
                self.page.schedule(RequestKind::Place, now + wait_ms);
            }
            None => self.page.cancel(RequestKind::Place),
        }

        match response.ticket_state() {
            Some(TicketState::Lobby | TicketState::Waiting) => {
                if let Some(eta) =
                    response.eta.filter(|_| self.index.is_multiple_of(self.settings.estimate_sample_step))
                {
                    ledger.estimates.push(WaitEstimate::from_eta(self.index, now, eta, response.chance));
                }
            }
            Some(TicketState::Away) => self.page.schedule(RequestKind::Presence, now),
            Some(TicketState::Admitted) if self.plan.no_show && !self.missed_admission => {
                self.missed_admission = true;
                self.phase = match self.plan.no_show_returns_after_ms {
                    Some(back_ms) => VisitorPhase::Silent { until: now + back_ms },
                    None => VisitorPhase::Finished(VisitorOutcome::NoShow),
                };
            }
            Some(TicketState::Admitted) => {
                ledger.record_admission_seen(self.index, now);
                self.phase = VisitorPhase::Admitted { enter_at: now + self.plan.entry_delay_ms };
            }
            Some(TicketState::Inside) => self.phase = VisitorPhase::Choosing { until: now },
            Some(TicketState::Spent) => self.phase = VisitorPhase::Finished(VisitorOutcome::Spent),
            Some(TicketState::Done | TicketState::Left) | None => {
                self.phase = VisitorPhase::Finished(VisitorOutcome::Astray)
            }
        }
    }

    /// Updates the visitor from the ticket in a join or place response.
    fn update_ticket(&mut self, now: u64, response: &ResponseData, ledger: &mut ResponseLedger) {
        self.page.ticket_state = response.ticket_state();
        self.track_log_position(response);
        let Some(number) = response.number else { return };
        match self.number.replace(number) {
            None => {
                ledger.record(self.index, Acknowledgement::NumberAssigned(number));
                self.page.rank_state = RankState::Known;
                if !self.plan.is_script {
                    let check = if self.page.was_in_lobby { RequestKind::Proof } else { RequestKind::Draw };
                    self.page.schedule(check, now + self.rng.below(self.page.poll_after_ms));
                    self.page
                        .schedule(RequestKind::Receipt, now + self.rng.below(MAX_RECEIPT_REQUEST_DELAY_MS));
                }
            }
            Some(before) if before != number => {
                ledger.record_inconsistency(self.index, Inconsistency::NumberChanged { before, now: number });
            }
            Some(_) => {}
        }
    }

    /// Stores the response's log position, so that later queries wait for it.
    pub(super) fn track_log_position(&mut self, response: &ResponseData) {
        if response.as_of.is_some() {
            self.min_log_position.clone_from(&response.as_of);
        }
    }
}
