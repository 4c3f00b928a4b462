//! Checks the calls of visitors who wait for a venue: their order, their seats, their deadline and their outcome.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use hashbrown::HashMap;
use usher_events::event::{
    CallOutcome, Called, CallsEnded, EndedCall, Event, Party, TicketState, VisitorsCalled,
};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck, MAX_ITEMS_PER_EVENT};
use super::sale::SaleState;
use super::set_aside::Promises;
use super::venue_waits::{Call, Wait};
use crate::deadlines::{self, EndedShowings};

/// The least time that a called visitor has to enter.
const MIN_ENTER_WITHIN_S: u32 = 300;
/// A showing calls for this long after it gained seats, and not this close to the end of its sale.
const CALLING_PERIOD_S: u32 = 3_600;

/// The last time that a showing gained seats.
#[derive(Debug, Clone, Copy)]
struct Gain {
    /// Counts all of the opening's gains from 1.
    nth: u64,
    at: Timestamp,
    /// When the calling period began. `None` until the pause ends in which the seats were gained.
    period_start: Option<Timestamp>,
}

/// What the timers that make, withdraw and report calls depend on. Showings are identified by their index.
///
/// Every command must be preceded by the calls and withdrawals that are due. So that this check does not visit every
/// showing, a showing is a suspect from each change until it is found to have nothing due.
#[derive(Debug, Default)]
pub(super) struct Calls {
    gains: HashMap<u32, Gain>,
    pub(super) gain_count: u64,
    may_call: BTreeSet<u32>,
    may_withdraw: BTreeSet<u32>,
    /// When the sale ends for showings with open calls.
    sale_ends: BTreeSet<(Timestamp, u32)>,
    /// The calls that other events have ended, and that no `CallsEnded` has listed yet.
    unreported: VecDeque<EndedCall>,
}

impl Calls {
    fn suspect(&mut self, showing: u32) {
        // Only a showing that has gained seats can have calls.
        if self.gains.contains_key(&showing) {
            self.may_call.insert(showing);
            self.may_withdraw.insert(showing);
        }
    }

    pub(super) fn end_pause(&mut self, at: Timestamp) {
        for gain in self.gains.values_mut() {
            gain.period_start = Some(gain.period_start.map_or(at, |start| start.min(at)));
        }
    }

    /// At the end of the pause after a restore, restarts the calling periods that had not ended when it began.
    pub(super) fn restart_periods(&mut self, paused_at: Timestamp, resumed_at: Timestamp) {
        for (showing, gain) in &mut self.gains {
            if let Some(start) = gain.period_start.filter(|start| paused_at < start.plus_s(CALLING_PERIOD_S))
            {
                gain.period_start = Some(start.max(resumed_at));
                self.may_call.insert(*showing);
            }
        }
    }
}

impl SaleState {
    /// Records that a showing has something new to offer. This counts only once the opening has had a wait.
    pub(super) fn record_gain(&mut self, showing: u32, at: Timestamp) {
        if !self.waits.has_had_wait() {
            return;
        }

        self.calls.gain_count += 1;
        let period_start = (self.state != OpeningState::Paused).then_some(at);
        self.calls.gains.insert(showing, Gain { nth: self.calls.gain_count, at, period_start });
        self.calls.suspect(showing);
    }

    /// After each event, records which showings gained seats, and which may have calls to make or to withdraw.
    pub(super) fn update_calls(&mut self, event: &Event) {
        for nth in 0..self.seats.changed.len() {
            let showing = self.seats.changed[nth];
            // Seats that are about to be withheld count from their release.
            if self.seats.showings[showing as usize].take_net_freed() > self.returns.pending_count(showing) {
                self.record_gain(showing, event.at());
            }
            self.calls.suspect(showing);
            self.count_shortages(showing..=showing, event.at());
        }

        if !showings_in(event).is_empty() {
            self.waits.forget_venues_of_showings();
        }
        if !showings_in(event).is_empty() || matches!(event, Event::PolicyChanged(_)) {
            self.count_shortages(.., event.at());
        }
        if matches!(event, Event::PolicyChanged(_) | Event::OpeningClosed(_)) {
            let Calls { gains, may_call, may_withdraw, .. } = &mut self.calls;
            may_call.extend(gains.keys());
            may_withdraw.extend(gains.keys());
        }
    }

    /// The showing's last gain, if it still calls visitors for it at `at`.
    fn current_gain(&self, showing: u32, at: Timestamp) -> Option<Gain> {
        self.calls.may_call.get(&showing)?;
        let gain = *self.calls.gains.get(&showing)?;
        let period_end = at.plus_s(CALLING_PERIOD_S);

        let is_current = gain.period_start.is_none_or(|start| at < start.plus_s(CALLING_PERIOD_S))
            && self.seats.showing(showing).is_on_sale(&self.policy, period_end, self.seats.ended);
        is_current.then_some(gain)
    }

    /// The numbers that a showing has to call at `at`, in order, each with the seats for it. This ignores a pause.
    pub(super) fn due_calls(&self, showing: u32, at: Timestamp) -> Vec<(u32, Party)> {
        self.calls_within(showing, at, |ticket| self.seat_allowance(ticket))
    }

    /// Like [`Self::due_calls`], if the visitor with each ticket index may hold `allowance` more seats.
    fn calls_within(&self, showing: u32, at: Timestamp, allowance: impl Fn(u32) -> u32) -> Vec<(u32, Party)> {
        let Some(gain) = self.current_gain(showing, at) else { return Vec::new() };
        let shown = self.seats.showing(showing);
        let room = shown.room(&self.policy, gain.at);

        // Of the visitors with one wish, only the first can be called: as many as would fit if nobody else waited.
        let mut candidates = Vec::new();
        for (party, numbers) in self.waits.eligible(&shown.key.venue, showing, gain.nth) {
            let party = Party { seats: party.seats.min(self.policy.max_seats), ..party };
            let mut promises = shown.set_aside;
            for (number, ticket) in numbers {
                if !room.fits(promises.plus(party)) {
                    break;
                }
                let allowed = Party { seats: party.seats.min(allowance(*ticket)), ..party };
                if allowed.seats > 0 {
                    promises = promises.plus(allowed);
                    candidates.push((*number, party, allowed));
                }
            }
        }
        candidates.sort_unstable();

        let mut promises = shown.set_aside;
        let mut calls = Vec::new();
        for (number, party, allowed) in candidates {
            if room.fits(promises.plus(party)) {
                promises = promises.plus(allowed);
                calls.push((number, allowed));
            }
        }
        calls
    }

    /// The first showing that has to call somebody at `at`.
    pub(super) fn next_calling_showing(&mut self, at: Timestamp) -> Option<u32> {
        if !matches!(self.state, OpeningState::Open | OpeningState::Draining) {
            return None;
        }

        let mut from = 0;
        loop {
            let showing = *self.calls.may_call.range(from..).next()?;
            if !self.due_calls(showing, at).is_empty() {
                return Some(showing);
            }
            // A visitor's allowance can grow without an event about this showing.
            if self.calls_within(showing, at, |_| u32::MAX).is_empty() {
                self.calls.may_call.remove(&showing);
            }
            from = showing + 1;
        }
    }

    pub(super) fn on_visitors_called(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VisitorsCalled,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Timer]);
        let showing = self.seats.find(check, &event.showing)?;
        let is_next = self.next_calling_showing(check.at) == Some(showing);
        check.require(
            is_next && !check.are_sales_paused,
            "the first showing that has a visitor to call, outside a pause",
        );

        let venue = self.seats.showing(showing).showing.venue.as_deref();
        check.expect_field("venue", event.venue.as_str(), venue.unwrap_or_default());
        let enter_by = check.at.plus_s(self.policy.enter_within_s.max(MIN_ENTER_WITHIN_S));
        check.expect_time("enter_by", event.enter_by, enter_by);

        let mut due = self.due_calls(showing, check.at);
        due.truncate(MAX_ITEMS_PER_EVENT);
        let listed = Vec::from_iter(event.called.iter().map(|called| (called.number, called.party)));
        check.expect_field("called", &listed, &due);

        let mut uncalled = BTreeSet::from_iter(due.into_iter().map(|(number, _)| number));
        for called in &event.called {
            uncalled.remove(&called.number);
            if let Some(first) = uncalled.first().copied().filter(|first| *first < called.number) {
                check.report(ViolationKind::CalledOutOfOrder { called: called.number, first });
            }
            self.call(check, called, showing, event.enter_by);
        }

        let shown = self.seats.showing(showing);
        if !shown.room(&self.policy, check.at).fits(shown.set_aside) {
            check.report(ViolationKind::CalledWithoutSeats { showing: event.showing.clone() });
        }
        Some(())
    }

    /// Checks and applies one visitor's call.
    fn call(
        &mut self,
        check: &mut EventCheck<'_>,
        called: &Called,
        showing: u32,
        enter_by: Timestamp,
    ) -> Option<()> {
        let Called { ticket, number, party } = *called;
        check.totals.admitted += 1;
        let index = self.find_numbered(check, ticket, number)?;
        let is_waiting = self.waits.get(index).is_some_and(|wait| wait.call.is_none());
        check.require_some(is_waiting.then_some(()), "visitors who wait for a venue")?;

        let wait = self.take_wait(index)?;
        self.set_state(check, index, TicketState::Admitted);
        self.assign_window_place(index, ticket, enter_by);
        self.insert_wait(index, Wait { call: Some(Call { showing, party }), change_count: 0, ..wait });
        Some(())
    }

    /// The ticket indexes of the calls that a showing cannot keep at `at`. Lower numbers keep theirs first.
    fn calls_to_withdraw(&self, showing: u32, at: Timestamp) -> Vec<u32> {
        let shown = self.seats.showing(showing);
        let is_on_sale = !self.is_closed() && shown.is_on_sale(&self.policy, at, EndedShowings::NotSold);
        let room = shown.room(&self.policy, at);

        let mut kept = Promises::default();
        let mut withdrawn = Vec::new();
        for (ticket, wait) in self.waits.called_for(showing) {
            let with_call = wait.call.map_or(kept, |call| kept.plus(call.party));
            if is_on_sale && wait.venue_key == shown.key.venue && room.fits(with_call) {
                kept = with_call;
            } else {
                withdrawn.push(ticket);
            }
        }
        withdrawn
    }

    /// The ticket indexes of the calls that the timer has to withdraw next, which are all of one showing.
    fn next_withdrawals(&mut self, at: Timestamp) -> Vec<u32> {
        while let Some((_, showing)) = self.calls.sale_ends.first().copied().filter(|(end, _)| *end <= at) {
            self.calls.sale_ends.pop_first();
            self.calls.may_withdraw.insert(showing);
        }

        while let Some(showing) = self.calls.may_withdraw.first().copied() {
            if self.waits.called_for(showing).next().is_some() {
                let tickets = self.calls_to_withdraw(showing, at);
                if !tickets.is_empty() {
                    return tickets;
                }
                let end = deadlines::sale_end(&self.policy, &self.seats.showing(showing).showing);
                self.calls.sale_ends.insert((end, showing));
            }
            self.calls.may_withdraw.pop_first();
        }
        Vec::new()
    }

    /// Whether a timer has to report or withdraw calls at `at`.
    pub(super) fn has_calls_to_end(&mut self, at: Timestamp) -> bool {
        !self.calls.unreported.is_empty() || !self.next_withdrawals(at).is_empty()
    }

    /// How a `CallsEnded` lists a ticket's open call.
    fn ended_call(&self, ticket: u32, outcome: CallOutcome) -> Option<EndedCall> {
        let Call { showing, party } = self.waits.call_of(ticket)?;
        Some(EndedCall {
            ticket: self.tickets.window_places.get(&ticket)?.ticket,
            number: self.tickets.list[ticket].number,
            showing: self.seats.showing(showing).id().clone(),
            party,
            outcome,
        })
    }

    pub(super) fn on_calls_ended(&mut self, check: &mut EventCheck<'_>, event: &CallsEnded) -> Option<()> {
        let first = check.require_some(event.calls.first(), "at least one call")?;
        let expected = self.expected_ends(check, first);
        check.require(!expected.is_empty(), "calls that had this outcome");
        check.expect_field("calls", &event.calls, &expected);

        for call in &event.calls {
            if matches!(call.outcome, CallOutcome::Declined | CallOutcome::Withdrawn) {
                self.resume_wait(check, call);
            } else if let Some(nth) = self.calls.unreported.iter().position(|it| it.number == call.number) {
                self.calls.unreported.drain(..=nth);
            }
        }
        Some(())
    }

    /// Checks the actor of a `CallsEnded` that begins with `first`, and returns the calls that it must list.
    fn expected_ends(&mut self, check: &mut EventCheck<'_>, first: &EndedCall) -> Vec<EndedCall> {
        use CallOutcome::{Changed, Declined, Held, HeldOther, Left, Missed, Withdrawn};

        let tickets = match first.outcome {
            Held | HeldOther | Missed | Left | Changed => {
                check.require_actor(&[ActorKind::Timer]);
                return self.calls.unreported.iter().take(MAX_ITEMS_PER_EVENT).cloned().collect();
            }
            Declined => {
                check.require_actor(&[ActorKind::visitor(&first.ticket)]);
                self.require_not_closed(check);
                Vec::from_iter(self.tickets.find(&first.ticket))
            }
            Withdrawn => {
                check.require_actor(&[ActorKind::Timer]);
                self.next_withdrawals(check.at)
            }
        };
        let tickets = tickets.into_iter().take(MAX_ITEMS_PER_EVENT);
        tickets.filter_map(|ticket| self.ended_call(ticket, first.outcome)).collect()
    }

    /// Returns a visitor whose call was declined or withdrawn to their venue's queue.
    fn resume_wait(&mut self, check: &mut EventCheck<'_>, call: &EndedCall) -> Option<()> {
        let index = self.tickets.find(&call.ticket).filter(|index| self.waits.call_of(*index).is_some())?;
        let mut wait = self.take_wait_and_end_call(index)?;

        if call.outcome == CallOutcome::Declined {
            Arc::make_mut(&mut wait.wish).declined_gains = self.calls.gain_count;
        } else {
            for showing in self.showings_at(&wait.venue_key) {
                self.calls.suspect(showing);
            }
        }
        self.start_waiting(check, index, wait);
        Some(())
    }

    /// Ends a ticket's wait, if it has one. If its visitor is called, a timer must then report `outcome`.
    pub(super) fn end_wait(&mut self, ticket: u32, outcome: CallOutcome) {
        let ended = self.ended_call(ticket, outcome);
        self.calls.unreported.extend(ended);
        self.take_wait_and_end_call(ticket);
    }

    fn take_wait_and_end_call(&mut self, ticket: u32) -> Option<Wait> {
        let mut wait = self.take_wait(ticket)?;
        if let Some(call) = wait.call.take() {
            let shown = self.seats.showing_mut(call.showing);
            shown.call_ended_in_round = shown.round;
        }
        Some(wait)
    }
}
