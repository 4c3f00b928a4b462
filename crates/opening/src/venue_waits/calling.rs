//! Calling the visitors who wait for a venue, and keeping the seats that a call promises.

use usher_events::event::{
    CALLING_PERIOD_S, CallOutcome, Called, CallsEnded, EndedCall, Event, MIN_CALL_ENTER_WITHIN_S, Party,
    VisitorsCalled,
};
use usher_events::ids::Ticket;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::calls::Call;
use super::queues::Terms;
use crate::choosing::SeatDemand;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::{ChangedShowing, SeatChanges};
use crate::{ApplyError, Decision, MAX_MEMBERS, Opening, Refusal};

const SET_ASIDE: Refusal = Refusal::VisitorsFirst { reason: "set-aside" };

impl Opening {
    /// The visitor's number and open call.
    pub(super) fn call_of(&self, ticket: &Ticket) -> Option<(u32, Call)> {
        if self.calls.count() == 0 {
            return None;
        }
        let number = self.number_with_wait(ticket)?;
        Some((number, self.calls.get(number)?))
    }

    /// The numbers that a showing would call at `now`, in order, with the seats for each. It ignores a pause.
    fn due_calls(&self, at: ShowingIndex, now: Timestamp) -> impl Iterator<Item = (u32, Party)> {
        self.calls_within(at, now, |number| self.seat_allowance(&self.queue.ticket_with_number(number)))
    }

    /// Whether a showing has seats for somebody who waits. It ignores what they already hold or have booked, because
    /// that can change without an event about the showing.
    fn may_call(&self, at: ShowingIndex, now: Timestamp) -> bool {
        self.calls_within(at, now, |_| u32::MAX).next().is_some()
    }

    /// Like [`Self::due_calls`], if the visitor with each number may hold `allowance` more seats.
    fn calls_within(
        &self,
        at: ShowingIndex,
        now: Timestamp,
        allowance: impl Fn(u32) -> u32 + Copy,
    ) -> impl Iterator<Item = (u32, Party)> {
        let showing = self.inventory.showing(at);
        let has_time_left = self.policy.is_on_sale(showing, now.plus_s(CALLING_PERIOD_S));
        let gain = self.calls.last_gain(at).filter(|gain| has_time_left && now < gain.calls_until);

        gain.into_iter().flat_map(move |gain| {
            // No event says when wheelchair spaces go on general sale, so calls keep to the rules at the gain.
            let supply = self.inventory.supply(at, gain.at, &self.policy);
            let mut demand = self.inventory.set_aside(at);

            let within_limit =
                |party: Party| Party { seats: party.seats.min(self.policy.max_seats), ..party };
            let groups =
                self.venue_queues.candidates(&self.calendar.hall_of(at).venue, at, gain.number, &self.offers);
            let mut groups =
                Vec::from_iter(groups.map(|(party, numbers)| (within_limit(party), numbers.peekable())));

            let calls = std::iter::from_fn(move || {
                groups.retain(|(party, _)| supply.covers(demand.with(*party)));
                let fronts = groups.iter_mut().filter_map(|group| Some((*group.1.peek()?, group)));
                let (number, (party, numbers)) = fronts.min_by_key(|(number, _)| *number)?;

                numbers.next();
                let allowed = Party { seats: party.seats.min(allowance(number)), ..*party };
                if allowed.seats > 0 {
                    demand = demand.with(allowed);
                }
                Some((number, allowed))
            });
            calls.filter(|(_, party)| party.seats > 0)
        })
    }

    /// The seats of a showing's open calls, and of those that it will make when a pause ends.
    pub(super) fn demand_of_calls(&self, at: ShowingIndex, now: Timestamp) -> SeatDemand {
        let open = self.inventory.set_aside(at);
        if !self.calls.is_calling(at) {
            return open;
        }
        self.due_calls(at, now).fold(open, |demand, (_, party)| demand.with(party))
    }

    /// The seats that `ticket` must leave for other visitors' calls, if any. The box office is exempt.
    fn demand_of_others(&self, now: Timestamp, ticket: &Ticket, at: ShowingIndex) -> Option<SeatDemand> {
        let demand = self.demand_of_calls(at, now);
        if demand.seats() == 0 || *ticket == Ticket::HOUSE || self.lifecycle.is_closed() {
            return None;
        }

        let own = self.call_of(ticket).filter(|(_, call)| call.showing == at);
        Some(own.map_or(demand, |(_, call)| demand.without(call.party))).filter(|others| others.seats() > 0)
    }

    /// Refuses if other visitors' calls would lack seats once `ticket` has given up `freed` and held `taken`.
    pub(crate) fn check_keeps_set_aside(
        &self,
        now: Timestamp,
        ticket: &Ticket,
        at: ShowingIndex,
        freed: &[SeatIndex],
        taken: &[SeatIndex],
    ) -> Result<(), Refusal> {
        match self.demand_of_others(now, ticket, at) {
            Some(demand)
                if !self.inventory.supply_after(at, freed, taken, now, &self.policy).covers(demand) =>
            {
                Err(SET_ASIDE)
            }
            _ => Ok(()),
        }
    }

    /// Replaces a `refusal` that would suggest other seats, if those are set aside too. `own` are the seats of the hold
    /// that is to be swapped.
    pub(crate) fn without_set_aside_suggestion(
        &self,
        refusal: Refusal,
        now: Timestamp,
        ticket: &Ticket,
        own: &[SeatIndex],
        party: Party,
    ) -> Refusal {
        let (Refusal::SeatsTaken { showing, .. }
        | Refusal::PlaceRule { showing, .. }
        | Refusal::NoSuchChoice { showing, .. }) = &refusal
        else {
            return refusal;
        };
        let is_set_aside = |at| {
            self.demand_of_others(now, ticket, at).is_some_and(|demand| {
                let supply = self.inventory.supply_after(at, own, &[], now, &self.policy);
                supply.covers(SeatDemand::default().with(party)) && !supply.covers(demand.with(party))
            })
        };
        if self.inventory.find(showing).is_some_and(is_set_aside) { SET_ASIDE } else { refusal }
    }

    pub(crate) fn next_calling_showing(&self, now: Timestamp) -> Option<ShowingIndex> {
        let mut showings = self.calls.calling_showings().take_while(|_| self.lifecycle.is_admitting());
        showings.find(|at| self.due_calls(*at, now).next().is_some())
    }

    /// Makes the calls of one showing.
    pub(crate) fn call_visitors(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let at = self.next_calling_showing(now).ok_or(Refusal::NotDue)?;
        let showing = self.inventory.showing(at);
        let called =
            |(number, party)| Called { ticket: self.queue.ticket_with_number(number), number, party };

        let event = VisitorsCalled {
            at: now,
            venue: showing.venue.clone().unwrap_or_default(),
            showing: showing.showing.clone(),
            called: self.due_calls(at, now).take(MAX_MEMBERS).map(called).collect(),
            enter_by: now.plus_s(self.policy.enter_within_s.max(MIN_CALL_ENTER_WITHIN_S)),
        };
        Ok(Decision::Accepted(event.into()))
    }

    /// The numbers whose calls a showing cannot keep. Lower numbers keep theirs first.
    fn broken_calls(&self, at: ShowingIndex, now: Timestamp) -> impl Iterator<Item = u32> {
        let is_on_sale = !self.lifecycle.is_closed() && self.inventory.is_on_sale(at, now, &self.policy);
        let supply = self.inventory.supply(at, now, &self.policy);
        let mut kept = SeatDemand::default();

        self.calls.in_showing(at).filter_map(move |(number, party)| {
            let is_at_venue = |terms: &Terms| terms.venue_key == self.calendar.hall_of(at).venue;
            if is_on_sale
                && supply.covers(kept.with(party))
                && self.venue_queues.terms(number).is_some_and(is_at_venue)
            {
                kept = kept.with(party);
                return None;
            }
            Some(number)
        })
    }

    /// The first showing that must withdraw calls at `now`.
    fn withdrawing_showing(&self, now: Timestamp) -> Option<ShowingIndex> {
        let due = self.calls.withdrawal_times().take_while(|(time, _)| *time <= now);
        due.map(|(_, at)| at).filter(|at| self.broken_calls(*at, now).next().is_some()).min()
    }

    pub(crate) fn next_withdrawal_at(&self, now: Timestamp) -> Option<Timestamp> {
        let is_pending = |(time, at): &(Timestamp, ShowingIndex)| {
            *time > now || self.broken_calls(*at, now).next().is_some()
        };
        self.calls.withdrawal_times().find(is_pending).map(|(time, _)| time)
    }

    /// Withdraws the calls that one showing cannot keep, so that nobody answers a call in vain.
    pub(crate) fn withdraw_calls(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let at = self.withdrawing_showing(now).ok_or(Refusal::NotDue)?;
        let numbers = self.broken_calls(at, now).take(MAX_MEMBERS);
        let calls = numbers.filter_map(|number| self.ended_call(number, CallOutcome::Withdrawn)).collect();

        Ok(Decision::Accepted(CallsEnded { at: now, calls }.into()))
    }

    /// Records the outcomes of the calls that holds, misses and ended visits have closed. Those events do not mention
    /// calls, so every view would otherwise have to track them.
    pub(crate) fn report_calls(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let calls = Vec::from_iter(self.calls.unreported().iter().take(MAX_MEMBERS).cloned());
        if calls.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(CallsEnded { at: now, calls }.into()))
    }

    pub(super) fn ended_call(&self, number: u32, outcome: CallOutcome) -> Option<EndedCall> {
        let Call { showing, party } = self.calls.get(number)?;
        let ticket = self.queue.ticket_with_number(number);
        Some(EndedCall { ticket, number, showing: self.inventory.showing_id(showing), party, outcome })
    }

    // --- applying events ---

    pub(crate) fn apply_called(&mut self, event: &VisitorsCalled) -> Result<(), ApplyError> {
        let showing = self.inventory.resolve_showing(&event.showing)?;
        for &Called { ticket, number, party } in &event.called {
            self.queue.apply_called(&ticket, event.enter_by)?;
            self.venue_queues.call(number);
            self.calls.insert(number, Call { showing, party });
            self.inventory.add_set_aside(showing, party, &self.policy);
        }
        Ok(())
    }

    pub(crate) fn apply_calls_ended(&mut self, event: &CallsEnded) -> Result<(), ApplyError> {
        for call in &event.calls {
            if call.outcome.resumes_wait() {
                self.resume_wait(call, event.at)?;
            } else {
                self.calls.mark_oldest_reported();
            }
        }
        Ok(())
    }

    fn resume_wait(&mut self, call: &EndedCall, at: Timestamp) -> Result<(), ApplyError> {
        let mut terms = self.venue_queues.terms(call.number).ok_or(ApplyError::Ticket(call.ticket))?.clone();
        if call.outcome == CallOutcome::Declined {
            terms.last_declined_gain = self.calls.gain_count();
        } else {
            // Another showing at the venue may have seats for the visitor.
            self.calendar.showings_at(&terms.venue_key).for_each(|showing| self.calls.review(showing));
        }

        self.end_call(call.number);
        self.venue_queues.start(call.number, terms);
        self.visits.apply_ended(&call.ticket);
        self.queue.apply_waits_for_venue(&call.ticket, at)
    }

    pub(super) fn end_call_and_report(&mut self, number: u32, outcome: CallOutcome) {
        if let Some(ended) = self.ended_call(number, outcome) {
            self.end_call(number);
            self.calls.report_later(ended);
        }
    }

    fn end_call(&mut self, number: u32) {
        if let Some(Call { showing, party }) = self.calls.remove(number) {
            self.inventory.remove_set_aside(showing, party, &self.policy);
        }
    }

    /// Gives the showings their time to call again, after the writer withheld calls from `paused_at` to `resumed_at`.
    /// Replay must call this too, like `fold`.
    pub fn apply_sales_resumed(&mut self, paused_at: Timestamp, resumed_at: Timestamp) {
        // A closed opening may be evicted on one instance and in memory on another.
        if self.lifecycle.is_closed() {
            return;
        }

        for (at, gain) in self.calls.restart_periods(paused_at, resumed_at) {
            self.offers.check_again(&self.calendar.hall_of(at).venue, at);
            if self.may_call(at, gain.at) {
                self.calls.mark_calling(at);
            }
        }
    }

    /// After each event, records which showings gained seats, and which have calls to make or to withdraw.
    pub(crate) fn update_calls(&mut self, event: &Event, changes: &SeatChanges) {
        if !self.venue_queues.is_in_use() {
            return;
        }
        let now = event.at();
        let is_paused = self.state() == OpeningState::Paused;
        self.end_passed_up_offers(event, changes);

        for &ChangedShowing { at, freed, taken } in &changes.changed {
            // Seats that are about to be withheld count from their release.
            if freed > taken + self.returns.pending_count(at) {
                self.calls.record_gain(at, now, is_paused);
            } else if freed > 0 || self.calls.is_calling(at) || self.inventory.set_aside(at).seats() > 0 {
                self.calls.review(at);
            }
        }
        changes.renewed.iter().for_each(|at| self.calls.record_gain(*at, now, is_paused));

        let changed = showings_in(event).iter().filter_map(|showing| self.inventory.find(&showing.showing));
        changed.for_each(|at| self.calls.review(at));
        if matches!(event, Event::PolicyChanged(_) | Event::OpeningClosed(_)) {
            self.calls.review_all();
        }

        for at in self.calls.take_showings_to_review() {
            self.offers.check_again(&self.calendar.hall_of(at).venue, at);
            let is_calling = self.may_call(at, now);
            self.calls.set_review(at, is_calling, self.withdrawal_time(at, now));
        }
    }

    /// The time from which a showing cannot keep all of its calls, if it has any.
    fn withdrawal_time(&self, at: ShowingIndex, now: Timestamp) -> Option<Timestamp> {
        self.calls.in_showing(at).next()?;
        let showing = self.inventory.showing(at);

        Some(match self.broken_calls(at, now).next() {
            Some(_) => Timestamp::default(),
            None => self.policy.sold_until(showing.starts_at, showing.ends_at),
        })
    }
}
