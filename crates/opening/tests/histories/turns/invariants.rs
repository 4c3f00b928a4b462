//! The two invariants of `only_while_seats_last`, checked from the events alone:
//!
//! 1. A visitor who stays present, answers every admission and is not removed never loses their place without having
//!    been offered seats that they can use.
//! 2. If a slot is free, the rate allows it, and a seat is free that no admitted visitor is waiting for, the next
//!    visitor who might use it is admitted. That leaves out visitors who wait for a venue, and the seats of their calls.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::{Called, Event, HouseSeatsReleased, TicketState};
use usher_events::ids::{HoldId, SeatId, ShowingId, Ticket};
use usher_events::ledger::{self, Cause};
use usher_events::plan::SeatKind;
use usher_events::policy::Policy;
use usher_events::states::{OpeningState, SeatState};
use usher_events::time::Timestamp;
use usher_opening::presence::TicketSnapshot;
use usher_testing::rule;

use crate::simulation::Simulation;

const MIN_ADMISSION_INTERVAL_MS: i64 = 100;

/// A free seat, and whether anybody may hold it (true) or only a wheelchair user (false).
type Offer = ((ShowingId, SeatId), bool);

#[derive(Debug, Default)]
pub(super) struct TurnInvariants {
    checked_event_count: usize,
    policy: Policy,
    showings_start_at: Timestamp,
    seat_kinds: BTreeMap<SeatId, SeatKind>,
    free_seats: BTreeSet<(ShowingId, SeatId)>,
    released_house_seats: BTreeSet<(ShowingId, SeatId)>,
    live_holds: BTreeSet<HoldId>,
    next_admission_at: Timestamp,
    /// The showing and the seat count of each open call, by number.
    calls: BTreeMap<u32, (ShowingId, usize)>,
    /// The visitors whom invariant 1 covers and who have held no seats yet, and whether each has joined the waitlist.
    protected: BTreeMap<Ticket, bool>,
    /// The visitors who wait for a venue. They count as away for `max_per_source`, so a newcomer may take their place.
    waiting_for_venue: BTreeSet<Ticket>,
    /// The visitors who saw that no seats were left, and so do nothing more until their turn ends.
    given_up: BTreeSet<Ticket>,
    /// For each requeued visitor, the seats that they did not take and that have stayed on offer since.
    passed_up: BTreeMap<Ticket, BTreeSet<Offer>>,
}

impl TurnInvariants {
    pub(super) fn protect(&mut self, ticket: Ticket) {
        self.protected.insert(ticket, false);
    }

    pub(super) fn give_up(&mut self, ticket: Ticket) {
        self.given_up.insert(ticket);
    }

    pub(super) fn has_given_up(&self, ticket: &Ticket) -> bool {
        self.given_up.contains(ticket)
    }

    /// Whether no seat is left that anybody may hold.
    pub(super) fn is_sold_out(&self, now: Timestamp) -> bool {
        self.spare_count(self.offers(now).iter().filter(|(_, is_for_anybody)| *is_for_anybody)) == 0
    }

    /// How many of `offers` are not set aside.
    fn spare_count<'a>(&self, offers: impl Iterator<Item = &'a Offer>) -> usize {
        let mut counts = BTreeMap::<_, usize>::new();
        offers.for_each(|((showing, _), _)| *counts.entry(showing).or_default() += 1);
        counts.into_iter().map(|(showing, count)| count.saturating_sub(self.set_aside(showing))).sum()
    }

    fn set_aside(&self, showing: &ShowingId) -> usize {
        self.calls.values().filter(|(of, _)| of == showing).map(|(_, seats)| seats).sum()
    }

    fn offers(&self, now: Timestamp) -> BTreeSet<Offer> {
        let left_ms = self.showings_start_at.ms_since(now);
        let is_reserved = self.policy.wheelchair_until_s.map(|until_s| left_ms > i64::from(until_s) * 1_000);
        let has_space = self.seat_kinds.values().any(|kind| *kind == SeatKind::Wheelchair);
        let needs_space = self.policy.companion_with_wheelchair && has_space && is_reserved != Some(false);
        let offer = |seat: &(ShowingId, SeatId)| match self.seat_kinds.get(&seat.1) {
            Some(SeatKind::House) if !self.released_house_seats.contains(seat) => None,
            Some(SeatKind::Companion) if needs_space => None,
            Some(SeatKind::Wheelchair) => Some((seat.clone(), is_reserved != Some(true))),
            _ => Some((seat.clone(), true)),
        };
        self.free_seats.iter().filter_map(offer).collect()
    }

    /// Checks both invariants. All due timers must have run.
    pub(super) fn check(&mut self, simulation: &Simulation) -> Result<(), String> {
        for input in &simulation.checker_inputs[self.checked_event_count..] {
            self.record(&input.event);
        }
        self.checked_event_count = simulation.checker_inputs.len();
        self.check_places_are_kept(simulation)?;
        self.check_seats_are_offered(simulation)
    }

    fn check_places_are_kept(&self, simulation: &Simulation) -> Result<(), String> {
        for (ticket, has_joined_waitlist) in &self.protected {
            let status = simulation.opening.queue().ticket_status(ticket).unwrap();
            let (number, state) = (status.number, status.state);
            rule!(
                !state.is_final() && state != TicketState::Away,
                "number {number} lost their place, and is {state:?}"
            );
            let is_dropped = *has_joined_waitlist && state == TicketState::Waiting && !status.waitlisted;
            rule!(!is_dropped, "number {number} lost their place on the waitlist");
        }
        Ok(())
    }

    fn check_seats_are_offered(&self, simulation: &Simulation) -> Result<(), String> {
        let queue = simulation.opening.queue();
        let mut offers = self.offers(simulation.now);
        let spare = self.spare_count(offers.iter());
        let all = offers.clone();
        offers.retain(|((showing, _), _)| {
            self.spare_count(all.iter().filter(|((of, _), _)| of == showing)) > 0
        });

        let occupied = queue.count(TicketState::Admitted) + queue.count(TicketState::Inside);
        let is_called_in = |status: &TicketSnapshot| {
            status.state == TicketState::Admitted && self.calls.contains_key(&status.number)
        };
        let taking_room = occupied as usize - queue.all_statuses().filter(is_called_in).count();
        let can_admit = simulation.opening.state() == OpeningState::Open
            && taking_room < self.policy.capacity as usize
            && self.next_admission_at <= simulation.now
            && spare > occupied as usize - self.live_holds.len() - self.calls.len();

        let is_present = |status: &TicketSnapshot| {
            status.state == TicketState::Waiting && simulation.opening.waits_for(&status.ticket).is_none()
        };
        for waiting in queue.all_statuses().filter(|status| can_admit && is_present(status)) {
            let has_seen_all = self.passed_up.get(&waiting.ticket).is_some_and(|seen| offers.is_subset(seen));
            rule!(has_seen_all, "number {} must be admitted for the free seats {offers:?}", waiting.number);
        }
        Ok(())
    }

    fn record(&mut self, event: &Event) {
        match event {
            Event::OpeningScheduled(event) => {
                let plan = event.plans.values().next().unwrap();
                (self.policy, self.seat_kinds) = (event.policy.clone(), plan.details.kinds.clone());
                for showing in &event.showings {
                    self.showings_start_at = showing.starts_at;
                    let seats =
                        plan.seating.seats().map(|seat| (showing.showing.clone(), seat.seat_guid.clone()));
                    self.free_seats.extend(seats);
                }
            }
            Event::PolicyChanged(event) => self.policy = event.policy.clone(),
            Event::VisitorsAdmitted(event) => {
                let spaced = Timestamp(event.at.0 + MIN_ADMISSION_INTERVAL_MS);
                self.next_admission_at = event.next_admission_at.max(spaced);
            }
            Event::VisitorWaitlisted(event) => {
                self.protected.entry(event.ticket).and_modify(|it| *it = true);
            }
            Event::VisitorsRequeued(event) => {
                let seen = if event.skipped { self.offers(event.at) } else { BTreeSet::new() };
                self.passed_up.extend(event.tickets().map(|ticket| (*ticket, seen.clone())));
                self.given_up.retain(|ticket| !event.tickets().any(|requeued| requeued == ticket));
                for ticket in &event.waitlisted {
                    self.protected.entry(*ticket).and_modify(|it| *it = true);
                }
            }
            Event::VenueWaitStarted(event) => {
                self.protected.entry(event.ticket).and_modify(|is_on_waitlist| *is_on_waitlist = false);
                self.passed_up.remove(&event.ticket);
                self.given_up.remove(&event.ticket);
                self.waiting_for_venue.insert(event.ticket);
            }
            Event::VenueWaitStopped(event) => drop(self.waiting_for_venue.remove(&event.ticket)),
            Event::TicketsAbandoned(event) => {
                let is_displaced = |ticket: &Ticket| {
                    event.tickets.contains(ticket) && self.waiting_for_venue.contains(ticket)
                };
                self.protected.retain(|ticket, _| !is_displaced(ticket));
            }
            Event::VisitorsCalled(event) => {
                let call = |it: &Called| (it.number, (event.showing.clone(), it.party.seats as usize));
                self.calls.extend(event.called.iter().map(call));
            }
            Event::CallsEnded(event) => {
                for call in &event.calls {
                    self.calls.remove(&call.number);
                    self.passed_up
                        .values_mut()
                        .for_each(|seen| seen.retain(|((of, _), _)| *of != call.showing));
                }
            }
            Event::HouseSeatsReleased(HouseSeatsReleased { showing, .. }) => {
                self.released_house_seats
                    .extend(showing.released.iter().map(|seat| (showing.showing.clone(), seat.clone())));
            }
            Event::SeatsHeld(_) | Event::TicketsRemoved(_) => event.tickets(|ticket| {
                self.protected.remove(ticket);
            }),
            _ => {}
        }
        self.record_seats(event);
    }

    fn record_seats(&mut self, event: &Event) {
        for entry in ledger::entries(event, None) {
            match (entry.cause, entry.hold) {
                (Cause::Held, Some(hold)) => self.live_holds.extend([hold]),
                (Cause::Released | Cause::Expired | Cause::Booked { .. }, Some(hold)) => {
                    self.live_holds.remove(&hold);
                }
                _ => {}
            }
        }
        for (showing, seats, state) in event.seats() {
            for seat in seats.iter().map(|seat| (showing.clone(), seat.clone())) {
                self.passed_up.values_mut().for_each(|seen| seen.retain(|(passed, _)| *passed != seat));
                if state == SeatState::Free {
                    self.free_seats.insert(seat)
                } else {
                    self.free_seats.remove(&seat)
                };
            }
        }
    }
}
