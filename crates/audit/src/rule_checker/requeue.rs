//! Checks that visitors who found no seats are requeued, and tracks which of them admissions skip.
//!
//! Each event that requeues and skips visitors starts a new, numbered *round*. A visitor stays skipped until a seat
//! that was freed in their round or a later one is on sale.

use hashbrown::{HashMap, HashSet};
use usher_events::event::{Event, TicketState, VisitorsRequeued};
use usher_events::time::Timestamp;

use super::check::{ActorKind, EventCheck, MAX_ITEMS_PER_EVENT};
use super::sale::SaleState;
use crate::deadlines;

/// Tracks which requeued visitors are skipped, and which visitors saw the seats run out during their turn.
#[derive(Debug, Default)]
pub(super) struct Offers {
    round: u32,
    /// For each skipped ticket, the round in which it was requeued. Each event that skips visitors starts a new round.
    skipped_in_round: HashMap<u32, u32>,
    /// When reserved wheelchair spaces go on general sale, which ends all skips.
    skips_end_at: Option<Timestamp>,
    /// The tickets that are admitted or inside, and during whose turn the seats ran out.
    saw_seats_run_out: HashSet<u32>,
    /// The showing that last had an available seat. Looking there first keeps the check after each event cheap.
    showing_with_seats: usize,
}

impl Offers {
    /// Whether admissions skip the ticket. They do if it was requeued after `newest_offer`, the latest round in which a
    /// seat now on sale was freed, because its visitor has then already seen all those seats.
    pub(super) fn skips(&self, index: u32, newest_offer: u32) -> bool {
        self.skipped_in_round.get(&index).is_some_and(|round| *round > newest_offer)
    }

    /// Whether the ticket was requeued and skipped, and has had no turn since. Newer seats may be on offer.
    pub(super) fn has_declined(&self, index: u32) -> bool {
        self.skipped_in_round.contains_key(&index)
    }

    pub(super) fn end_skip(&mut self, index: u32) {
        self.skipped_in_round.remove(&index);
    }

    pub(super) fn on_state_changed(&mut self, index: u32, state: TicketState) {
        if !matches!(state, TicketState::Waiting | TicketState::Away) {
            self.skipped_in_round.remove(&index);
        }
        if !matches!(state, TicketState::Admitted | TicketState::Inside) {
            self.saw_seats_run_out.remove(&index);
        }
    }

    /// Carries `saw_seats_run_out` over when a place in the queue moves to a new ticket. Call this before the old
    /// ticket ends.
    pub(super) fn on_ticket_moved(&mut self, from: u32, to: u32) {
        if self.saw_seats_run_out.contains(&from) {
            self.saw_seats_run_out.insert(to);
        }
    }
}

impl SaleState {
    pub(super) fn is_limited_by_seats(&self) -> bool {
        self.policy.only_while_seats_last && !self.seats.showings.is_empty()
    }

    /// Returns whether admissions depend on seats, and no free seat is open to all visitors.
    fn has_run_out(&mut self, at: Timestamp) -> bool {
        if !self.is_limited_by_seats() {
            return false;
        }
        let showings = &self.seats.showings;
        let mut candidates = std::iter::once(self.offers.showing_with_seats).chain(0..showings.len());
        let found =
            candidates.find(|index| showings[*index].available_count(&self.policy, at, self.seats.ended) > 0);
        self.offers.showing_with_seats = found.unwrap_or(0);
        found.is_none()
    }

    /// Returns the latest skip round (see the module's comment) in which a seat that is now on sale was freed. Reserved
    /// wheelchair spaces count as on sale, and seats that are set aside do not.
    pub(super) fn newest_offer(&self, at: Timestamp) -> u32 {
        let showings = self.seats.showings.iter().take_while(|_| !self.offers.skipped_in_round.is_empty());
        let offering = showings
            .filter(|shown| !shown.freed_in_round.is_empty() || shown.call_ended_in_round > 0)
            .filter(|shown| shown.allowed_count(&self.policy, at, self.seats.ended, true) > 0);

        let rounds = offering.flat_map(|shown| {
            let freed = shown.freed_in_round.iter();
            let allowed =
                freed.filter(move |(seat, _)| shown.allows_seat(&self.policy, at, **seat, &[], true));
            allowed.map(|(_, round)| *round).chain([shown.call_ended_in_round])
        });
        rounds.max().unwrap_or(0)
    }

    /// Returns the queue number and index of each present ticket that is not skipped, in order of admission.
    pub(super) fn next_in_turn(&self, newest_offer: u32) -> impl Iterator<Item = (u32, u32)> {
        let present = self.tickets.present_by_number.iter().map(|(number, index)| (*number, *index));
        present.filter(move |(_, index)| !self.offers.skips(*index, newest_offer))
    }

    /// Whether the visitor has a turn during which they have held no seats, and none are set aside for them.
    pub(super) fn has_turn_without_hold(&self, index: u32) -> bool {
        self.tickets.window_places.get(&index).is_some_and(|place| place.seat_choice_count == 0)
            && self.waits.call_of(index).is_none()
            && self.holds_of_person(index).in_visit.is_empty()
    }

    /// Returns whether the seats have run out for an admitted or inside visitor who has held none during this turn.
    pub(super) fn finds_no_seats(&mut self, index: u32, at: Timestamp) -> bool {
        !self.is_closed() && self.has_turn_without_hold(index) && self.has_run_out(at)
    }

    pub(super) fn on_visitors_requeued(&mut self, check: &mut EventCheck<'_>, event: &VisitorsRequeued) {
        self.require_not_closed(check);
        check.require(self.is_limited_by_seats(), "an opening with seats, under `only_while_seats_last`");
        let has_run_out = self.has_run_out(check.at);
        let listed: Vec<u32> = event.tickets().filter_map(|ticket| self.tickets.find(ticket)).collect();
        check.require(!listed.is_empty() && listed.len() == event.tickets().count(), "tickets that joined");
        if check.actor_kind == ActorKind::Timer {
            self.check_expired_turns(check, event, has_run_out);
        } else {
            self.check_decline(check, event, has_run_out);
        }
        if event.skipped {
            self.start_round(check.at);
        }
        for (position, index) in listed.into_iter().enumerate() {
            if self.tickets.window_places.contains_key(&index) {
                self.set_state(check, index, TicketState::Waiting);
                self.tickets.list[index].is_waitlisted = position >= event.waiting.len();
                self.offers.skipped_in_round.extend(event.skipped.then_some((index, self.offers.round)));
            }
        }
    }

    /// Checks that a timer's event requeues exactly the visitors whose turn expired without seats.
    fn check_expired_turns(&self, check: &mut EventCheck<'_>, event: &VisitorsRequeued, has_run_out: bool) {
        let expired = [&self.tickets.entry_deadlines, &self.tickets.visit_deadlines]
            .into_iter()
            .flat_map(|deadlines| deadlines.iter().take_while(|(deadline, _)| *deadline <= check.at));
        let due = expired
            .map(|(_, index)| *index)
            .filter(|index| has_run_out || self.offers.saw_seats_run_out.contains(index))
            .filter(|index| self.has_turn_without_hold(*index));
        let mut waiting = Vec::new();
        let mut waitlisted = Vec::new();
        for index in due.take(MAX_ITEMS_PER_EVENT) {
            let list = if self.tickets.list[index].is_waitlisted { &mut waitlisted } else { &mut waiting };
            list.extend(self.tickets.window_places.get(&index).map(|place| place.ticket));
        }
        check.expect_field("waiting", &event.waiting, &waiting);
        check.expect_field("waitlisted", &event.waitlisted, &waitlisted);
        check.expect_field("skipped", &event.skipped, &has_run_out);
    }

    fn check_decline(&self, check: &mut EventCheck<'_>, event: &VisitorsRequeued, has_run_out: bool) {
        check.require(event.tickets().count() == 1, "exactly one visitor, unless a timer requeues them");
        check.expect_field("skipped", &event.skipped, &true);
        for ticket in event.tickets() {
            check.require_actor(&[ActorKind::visitor(ticket)]);
            let Some(index) = self.tickets.find(ticket) else { continue };
            check.require(self.waits.call_of(index).is_none(), "a visitor who is not called");
            check.require(
                self.has_turn_without_hold(index),
                "a visitor who has held no seats during this turn",
            );
            let was_listed = self.tickets.list[index].is_waitlisted;
            let is_listed = event.waiting.is_empty();
            let may_join = has_run_out && self.policy.waitlist_enter_within_s.is_some();
            check.require(is_listed || !was_listed, "that a visitor from the waitlist returns to it");
            check.require(!is_listed || was_listed || may_join, "a waitlist, and that no seat is left");
        }
    }

    fn start_round(&mut self, at: Timestamp) {
        self.offers.round += 1;
        for shown in &mut self.seats.showings {
            shown.round = self.offers.round;
            let release = deadlines::wheelchair_release_after(&self.policy, shown.showing.starts_at, at);
            let release = release.filter(|_| shown.has_public_seat());
            self.offers.skips_end_at = self.offers.skips_end_at.into_iter().chain(release).min();
        }
    }

    fn end_skips(&mut self) {
        if std::mem::take(&mut self.offers.round) == 0 {
            return;
        }
        (self.offers.skipped_in_round, self.offers.skips_end_at) = (HashMap::new(), None);
        for shown in &mut self.seats.showings {
            (shown.round, shown.call_ended_in_round, shown.freed_in_round) = (0, 0, HashMap::new());
        }
    }

    pub(super) fn end_expired_skips(&mut self, at: Timestamp) {
        if self.offers.skips_end_at.is_some_and(|end| end <= at) {
            self.end_skips();
        }
    }

    /// After each event, updates who is still skipped, and who has seen the seats run out.
    pub(super) fn update_offers(&mut self, event: &Event) {
        if matches!(
            event,
            Event::ShowingAdded(_)
                | Event::ShowingChanged(_)
                | Event::ShowingsChanged(_)
                | Event::HallChanged(_)
                | Event::HouseSeatsReleased(_)
                | Event::PolicyChanged(_)
        ) {
            self.end_skips();
        }
        if self.offers.saw_seats_run_out.len() < self.tickets.window_places.len()
            && self.has_run_out(event.at())
        {
            self.offers.saw_seats_run_out.extend(self.tickets.window_places.keys().copied());
        }
    }
}
