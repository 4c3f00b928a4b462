//! Visitors who wait for seats at one venue, without holding up those who want other venues.
//!
//! Such a visitor counts as away, so ordinary admissions ignore them. When a showing at their venue gains seats, the
//! writer calls them in the order of their numbers (`calling.rs`).

mod calling;
mod calls;
mod offers;
mod queues;

use serde::Serialize;
use usher_events::event::{
    CallOutcome, CallsEnded, Event, Party, TicketState, VenueWaitStarted, VenueWaitStopped,
};
use usher_events::ids::{ShowingId, Ticket};
use usher_events::time::Timestamp;
use usher_events::venues::{name_key, showings_in};

pub(crate) use self::calls::Calls;
pub(crate) use self::offers::Offers;
use self::offers::{Room, SurveyId};
use self::queues::Terms;
pub(crate) use self::queues::VenueQueues;
use crate::choosing::MAX_BEST_SEATS;
use crate::holds::check_seat_count;
use crate::indexes::ShowingIndex;
use crate::inventory::SeatChanges;
use crate::queue::Entry;
use crate::{ApplyError, Decision, Opening, Refusal};

/// How often a waiting visitor may change their venue or party. It bounds what one visitor adds to the log.
const MAX_CHANGES_PER_WAIT: u32 = 16;

/// What a visitor waits for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct WaitsFor {
    /// The venue, as the opening's showings spell it.
    #[cfg_attr(feature = "schema", schema(example = "Lumen Gangnam"))]
    pub venue: String,
    /// The venue's new name, if it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(nullable = false, example = "Lumen Gangnam Station"))]
    pub venue_name: Option<String>,
    /// The number of seats that the visitor needs.
    #[cfg_attr(feature = "schema", schema(example = 2))]
    pub seats: u32,
    /// Whether one of the seats must be a wheelchair space.
    pub wheelchair: bool,
    /// How many visitors with lower numbers wait for the same venue.
    #[cfg_attr(feature = "schema", schema(example = 12))]
    pub ahead: usize,
}

/// The seats that are set aside for a called visitor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct OpenCall {
    /// The showing that has the seats.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1-1900"))]
    pub showing: ShowingId,
    /// The number of seats. The visitor chooses among the showing's free seats.
    #[cfg_attr(feature = "schema", schema(example = 2))]
    pub seats: u32,
}

impl Opening {
    /// What the visitor waits for, also while they are called.
    pub fn waits_for(&self, ticket: &Ticket) -> Option<WaitsFor> {
        let number = self.number_with_wait(ticket)?;
        let terms = self.venue_queues.terms(number)?;
        let Party { seats, wheelchair } = terms.party;

        Some(WaitsFor {
            venue: terms.venue.clone(),
            venue_name: self.hall_summary().names().venue(Some(&terms.venue)).map(str::to_owned),
            seats,
            wheelchair,
            ahead: self.venue_queues.ahead(number),
        })
    }

    /// The seats that are set aside for the visitor.
    pub fn open_call(&self, ticket: &Ticket) -> Option<OpenCall> {
        let call = self.calls.get(self.number_with_wait(ticket)?)?;
        Some(OpenCall { showing: self.inventory.showing_id(call.showing), seats: call.party.seats })
    }

    /// The ticket's number, if its visitor waits for a venue or is called.
    fn number_with_wait(&self, ticket: &Ticket) -> Option<u32> {
        if !self.venue_queues.is_in_use() {
            return None;
        }
        // After a move to another device, the old ticket keeps the number, but the wait belongs to the new one.
        let entry = self.queue.get(ticket).filter(|entry| !entry.state.is_final())?;
        self.venue_queues.terms(entry.number).map(|_| entry.number)
    }

    /// Ends the visitor's turn, and lets them wait for seats at `venue`. For an unknown venue, it is a plain decline.
    ///
    /// Only a visitor who has had a turn may wait, because calls would otherwise let them pass the queue.
    pub(crate) fn wait_for_venue(
        &self,
        now: Timestamp,
        ticket: Ticket,
        venue: &str,
        party: Party,
    ) -> Result<Decision, Refusal> {
        let declined = self.decline(now, ticket)?;
        let Some(venue) = self.venue_named(venue).or_else(|| self.lookups().venue_renamed_to(venue)) else {
            return Ok(declined);
        };

        let Entry { number, state, .. } = self.queue.require(&ticket)?;
        let is_same = |terms: &Terms| terms.party == party && terms.venue_key == name_key(venue);
        if self.venue_queues.terms(number).is_some_and(is_same) {
            // A retry must not decline a call that has arrived since the first attempt.
            return Ok(if state == TicketState::Admitted { Decision::Repeated } else { declined });
        }

        self.lifecycle.check_not_closed()?;
        if !self.is_limited_by_seats() {
            return Err(Refusal::CannotDecline { reason: "off" });
        }
        check_seat_count("seats", party.seats as usize, MAX_BEST_SEATS)?;
        self.check_seat_limit(&ticket, party.seats as usize, None)?;
        if self.venue_queues.change_count(number) >= MAX_CHANGES_PER_WAIT {
            return Err(Refusal::TooManyChoices { max_choices: MAX_CHANGES_PER_WAIT });
        }

        let venue = venue.to_owned();
        Ok(Decision::Accepted(VenueWaitStarted { at: now, ticket, number, venue, party }.into()))
    }

    /// Returns a visitor who waits for a venue to the ordinary queue.
    pub(crate) fn stop_waiting(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let entry = self.queue.require(&ticket)?;
        match (entry.state, self.venue_queues.terms(entry.number)) {
            (state, _) if state.is_final() => Err(Refusal::Gone { state }),
            (TicketState::Away, Some(terms)) => {
                self.lifecycle.check_not_closed()?;
                let venue = terms.venue.clone();
                Ok(Decision::Accepted(
                    VenueWaitStopped { at: now, ticket, number: entry.number, venue }.into(),
                ))
            }
            _ => Ok(Decision::Already),
        }
    }

    /// Declines the visitor's call, if they have one. They go on waiting.
    pub(crate) fn decline_call(&self, now: Timestamp, number: u32) -> Option<Decision> {
        let calls = vec![self.ended_call(number, CallOutcome::Declined)?];
        Some(Decision::Accepted(CallsEnded { at: now, calls }.into()))
    }

    /// Whether `party` could hold seats in a showing now.
    fn room_in(&self, at: ShowingIndex, party: Party, now: Timestamp) -> Room {
        let demand = self.demand_of_calls(at, now).with(party);
        let is_enough = self.inventory.is_on_sale(at, now, &self.policy)
            && self.inventory.supply(at, now, &self.policy).covers(demand);

        // The calls that a showing is about to make depend on the time, and on who waits.
        Room { showing: at, is_enough, is_unstable: self.calls.is_calling(at) }
    }

    /// When the sale of one of `showings` next ends, or its wheelchair spaces go on general sale.
    fn next_deadline(&self, showings: &[ShowingIndex], now: Timestamp) -> Timestamp {
        let deadlines = showings.iter().map(|at| self.inventory.showing(*at)).flat_map(|it| {
            [
                Some(self.policy.sold_until(it.starts_at, it.ends_at)),
                self.policy.wheelchair_until(it.starts_at),
            ]
        });
        deadlines.flatten().filter(|deadline| *deadline > now).min().unwrap_or(Timestamp::MAX)
    }

    // --- applying events ---

    pub(crate) fn apply_wait_started(&mut self, event: &VenueWaitStarted) -> Result<(), ApplyError> {
        let VenueWaitStarted { at, ticket, number, ref venue, party } = *event;
        let venue_key = name_key(venue);
        let survey = self.survey_venue(&venue_key, party, at);
        let last_declined_gain = match self.calls.get(number) {
            Some(_) => self.calls.gain_count(),
            None => self.venue_queues.terms(number).map_or(0, |terms| terms.last_declined_gain),
        };

        self.end_call_and_report(number, CallOutcome::Changed);
        let terms = Terms { venue: venue.clone(), venue_key, party, survey, last_declined_gain };
        self.venue_queues.start(number, terms);
        self.visits.apply_ended(&ticket);
        self.queue.apply_waits_for_venue(&ticket, at)
    }

    /// Records in which showings at a venue `party` could hold seats now.
    fn survey_venue(&mut self, venue_key: &str, party: Party, now: Timestamp) -> SurveyId {
        let (showings, valid_until) = self.offers.to_check(venue_key, party, now).unwrap_or_else(|| {
            let all = Vec::from_iter(self.calendar.showings_at(venue_key));
            let valid_until = self.next_deadline(&all, now);
            (all, valid_until)
        });

        let rooms = Vec::from_iter(showings.into_iter().map(|at| self.room_in(at, party, now)));
        self.offers.record_survey(venue_key, party, now..valid_until, &rooms)
    }

    /// After each event, finds the showings that now have too few seats for a party that passed them up. Such a showing
    /// may call that party again.
    fn end_passed_up_offers(&mut self, event: &Event, changes: &SeatChanges) {
        let changes_rules = matches!(event, Event::PolicyChanged(_)) || !showings_in(event).is_empty();
        let mut all = Vec::new();
        if changes_rules {
            self.offers.discard_surveys();
            all = self.offers.showings();
        }

        for at in changes.changed.iter().map(|showing| showing.at).chain(all) {
            self.offers.check_again(&self.calendar.hall_of(at).venue, at);
            // A party above a lowered `max_seats` is called for fewer seats, and those may still be free.
            if self.offers.end(at, || self.inventory.supply(at, event.at(), &self.policy)) {
                self.calls.review(at);
            }
        }
    }

    pub(crate) fn apply_wait_stopped(&mut self, event: &VenueWaitStopped) -> Result<(), ApplyError> {
        self.venue_queues.end(event.number);
        self.queue.set_state_of(&event.ticket, TicketState::Waiting)
    }

    /// Ends the visitor's wait, if they have one, and their call with `outcome`. Call it before the queue ticket gets
    /// a final state.
    pub(crate) fn end_venue_wait(&mut self, ticket: &Ticket, outcome: CallOutcome) {
        if let Some(number) = self.number_with_wait(ticket) {
            self.end_call_and_report(number, outcome);
            self.venue_queues.end(number);
        }
    }

    /// Ends the wait of a visitor who has held seats in `showing`.
    pub(crate) fn end_venue_wait_with_hold(&mut self, ticket: &Ticket, showing: ShowingIndex) {
        if let Some((_, call)) = self.call_of(ticket) {
            let outcome = if call.showing == showing { CallOutcome::Held } else { CallOutcome::HeldOther };
            self.end_venue_wait(ticket, outcome);
        }
    }
}
