//! Keeps the seats that are out of service blocked, and frees them when they are back.
//!
//! A timer that is due at once does both with ordinary events, so every view follows without knowing the facts.

use usher_events::calendar::showing_end;
use usher_events::event::{Event, SeatsBlocked, SeatsUnblocked};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::time::Timestamp;

use crate::indexes::{SeatIndex, ShowingIndex};
use crate::{Command, Decision, Opening, Refusal, take_within_event_limit};

impl Opening {
    /// The timer command that blocks or frees the next seats, if any. No hold may be decided before there is none.
    pub fn seat_service_command(&self) -> Option<Command> {
        self.stated.next_step().map(|(_, step)| Command::ServiceSeats { step })
    }

    pub(crate) fn service_seats(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let event = self.stated.next_step().and_then(|(at, _)| self.service_event(at, now));
        event.map(Decision::Accepted).ok_or(Refusal::NotDue)
    }

    /// Blocks seats in one showing. A seat that is out of service gets the new reason, so it stays blocked afterwards.
    pub(crate) fn block_seats(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
        reason: &str,
    ) -> Result<Decision, Refusal> {
        let at = self.inventory.find(showing);
        let unusable = at.into_iter().flat_map(|at| {
            let has_other_reason = move |(seat, stated): &(SeatIndex, &str)| {
                *stated != reason && self.inventory.is_blocked_for(at, *seat, stated)
            };
            self.out_of_service(at).into_iter().filter(has_other_reason).map(|(seat, _)| seat)
        });
        self.inventory.block(now, showing, seats, reason, unusable.collect())
    }

    pub(crate) fn unblock_seats(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<Decision, Refusal> {
        let decision = self.inventory.unblock(now, showing, seats)?;

        let (at, indexes) = self.inventory.require_seats(showing, seats)?;
        let unusable = self.out_of_service(at);
        let is_unusable = |index: &SeatIndex| {
            self.inventory.is_blocked(at, *index) && unusable.iter().any(|(seat, _)| seat == index)
        };
        match seats.iter().zip(&indexes).find(|(_, index)| is_unusable(index)) {
            Some((seat, _)) => Err(Refusal::OutOfService { seat: seat.clone() }),
            None => Ok(decision),
        }
    }

    pub(crate) fn out_of_service(&self, at: ShowingIndex) -> Vec<(SeatIndex, &str)> {
        self.stated.out_of_service(self.calendar.hall_of(at), &self.inventory.showing(at).plan)
    }

    /// The next event that brings the showing's seats in line with the facts.
    fn service_event(&self, at: ShowingIndex, now: Timestamp) -> Option<Event> {
        let ids = |seats: Vec<SeatIndex>| {
            self.inventory.seat_ids(at, &take_within_event_limit(seats.into_iter(), |_| 1))
        };
        let unusable = self.out_of_service(at);

        let free = || unusable.iter().filter(|(seat, _)| self.inventory.is_free(at, *seat));
        if let Some((_, reason)) = free().next() {
            let blocked = SeatsBlocked {
                at: now,
                showing: self.inventory.showing_id(at),
                seats: ids(free().filter(|(_, other)| other == reason).map(|(seat, _)| *seat).collect()),
                reason: (*reason).to_owned(),
                until: None,
                kept: Vec::new(),
            };
            return Some(blocked.into());
        }

        let unblocked = self.stated.unblocked(self.calendar.hall_of(at), &self.inventory.showing(at).plan);
        let seats = self.inventory.seats_back_in_service(at, unblocked);
        (!seats.is_empty()).then(|| {
            SeatsUnblocked {
                at: now,
                showing: self.inventory.showing_id(at),
                seats: ids(seats),
                by_hand: false,
            }
            .into()
        })
    }

    // --- applying events ---

    /// Checks the showings that `event` has `changed` against the facts.
    pub(super) fn update_seat_service(&mut self, event: &Event, changed: Vec<ShowingIndex>) {
        if matches!(event, Event::SeatsBlocked(_) | Event::SeatsUnblocked(_)) {
            self.stated.count_step();
        }

        let now = event.at();
        for at in changed {
            let showing = self.inventory.showing(at);
            let Some(hall) = self.inventory.hall_of(at) else { continue };
            self.stated.index_plan(self.calendar.hall_of(at), &showing.plan, hall);

            let is_upcoming = !showing.cancelled && now < showing_end(showing, &self.policy);
            self.stated.set_unserviced(at, is_upcoming && self.service_event(at, now).is_some());
        }
    }
}
