//! Checks admissions and visits: their order, their number and their deadlines.

use std::collections::BTreeSet;

use usher_events::event::{
    AdmissionsExpired, Admitted, CallOutcome, EndedVisit, TicketState, VisitorEntered, VisitorLeft,
    VisitorsAdmitted, VisitsEnded,
};
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::states::{HoldState, OpeningState};
use usher_events::time::Timestamp;

use super::check::{ActorKind, EventCheck, MAX_ITEMS_PER_EVENT, saturating_u32, take_batch};
use super::sale::SaleState;
use super::{DeadlineKind, ViolationKind};

/// Minimum time between two automatic admissions.
const MIN_ADMISSION_INTERVAL_MS: i64 = 100;
/// The most unused time that the admission rate limit lets a later admission make up for.
const MAX_BURST_MS: i64 = 1_000;
const MINUTE_MS: i64 = 60_000;
/// The highest queue number whose heartbeats release 0.3.0 never paused: it required at least this many
/// visitors ahead.
const MAX_NUMBER_WITHOUT_HEARTBEAT_PAUSES: u32 = 500;

/// The state of the admission rate limit, and the serving number.
#[derive(Debug, Default)]
pub(super) struct AdmissionRate {
    pub(super) serving_number: u32,
    /// The earliest time at which the rate limit allows the next admission.
    pub(super) next_admission_at: Timestamp,
    last_admission_at: Option<Timestamp>,
}

/// The time that `count` admissions take at a rate, rounded up.
fn admissions_duration_ms(count: usize, per_minute: u32) -> i64 {
    let per_minute = i64::from(per_minute.max(1));
    (i64::from(saturating_u32(count)) * MINUTE_MS + per_minute - 1) / per_minute
}

impl AdmissionRate {
    /// Brings the next admission forward if the new policy has a faster rate.
    pub(super) fn apply_policy(&mut self, policy: &Policy, at: Timestamp) {
        if let Some(per_minute) = policy.admissions_per_minute {
            self.next_admission_at = self
                .next_admission_at
                .min(Timestamp(at.0.saturating_add(admissions_duration_ms(1, per_minute))));
        }
    }

    /// Returns how many admissions the rate allows at `at`, and when it allows the next one after `count`
    /// admissions.
    fn admission_allowance(&self, policy: &Policy, at: Timestamp, count: usize) -> (usize, Timestamp) {
        let Some(per_minute) = policy.admissions_per_minute else { return (usize::MAX, at) };
        let catch_up_ms =
            (MAX_BURST_MS - admissions_duration_ms(1, per_minute)).max(MIN_ADMISSION_INTERVAL_MS);
        let from = self.next_admission_at.max(Timestamp(at.0.saturating_sub(catch_up_ms)));
        let allowed = if at < from { 0 } else { 1 + at.ms_since(from) * i64::from(per_minute) / MINUTE_MS };
        (
            usize::try_from(allowed).unwrap_or(0),
            Timestamp(from.0.saturating_add(admissions_duration_ms(count, per_minute))),
        )
    }
}

impl SaleState {
    pub(super) fn on_visitors_admitted(&mut self, check: &mut EventCheck<'_>, event: &VisitorsAdmitted) {
        let newest_offer = self.newest_offer(check.at);
        self.check_admission_size(check, event, newest_offer);

        let mut due =
            self.next_in_turn(newest_offer).map(|(number, _)| number).take(event.admitted.len()).collect();
        for admitted in &event.admitted {
            self.admit(check, event, admitted, newest_offer, &mut due);
        }

        let taken = saturating_u32(self.window_occupancy());
        let capacity = self.policy.capacity;
        if taken > capacity {
            check.report(ViolationKind::OverCapacity { taken, capacity });
        }
        check.totals.most_in_window = check.totals.most_in_window.max(taken);

        let longer_s = self.policy.waitlist_enter_within_s.filter(|_| event.waitlist).unwrap_or(0);
        check.expect_time(
            "enter_by",
            event.enter_by,
            check.at.plus_s(self.policy.enter_within_s.max(longer_s)),
        );

        let last = event.admitted.last().map_or(0, |last| last.number);
        self.admission_rate.serving_number = self.admission_rate.serving_number.max(last);
        check.expect_field("serving_number", &event.serving_number, &self.admission_rate.serving_number);
        self.admission_rate.next_admission_at = event.next_admission_at;
    }

    /// Checks how many visitors an event admits. Staff may admit during a pause, and beyond the rate and the
    /// remaining seats. The timer must admit exactly as many as it can. Release 0.3.0 stopped early at a
    /// visitor whose heartbeats it had paused, which the log does not show.
    fn check_admission_size(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VisitorsAdmitted,
        newest_offer: u32,
    ) {
        let count = event.admitted.len();
        let admits = [OpeningState::Open, OpeningState::Draining];
        check.require(count > 0, "at least one visitor");

        if let Some(admission) = event.admission {
            check.require_actor(&[ActorKind::Operator]);
            let is_running = admits.contains(&self.state) || self.state == OpeningState::Paused;
            check.require(is_running, "an opening that is open, paused or draining");
            check.expect_time(
                "next_admission_at",
                event.next_admission_at,
                self.admission_rate.next_admission_at,
            );
            return self.mark_id_used(check, admission.0.as_bytes());
        }

        check.require_actor(&[ActorKind::Timer]);
        check.require(admits.contains(&self.state), "an opening that is open or draining");
        check.require(!self.gate.rollover, "an opening whose visitors the gate does not admit");

        let last_at = self.admission_rate.last_admission_at.replace(check.at);
        let is_spaced = last_at.is_none_or(|last_at| check.at.ms_since(last_at) >= MIN_ADMISSION_INTERVAL_MS);
        check.require(is_spaced, "100 ms since the last automatic admission");
        let (allowed, next_at) = self.admission_rate.admission_allowance(&self.policy, check.at, count);
        check.require(count <= allowed, "room under `admissions_per_minute`");
        check.expect_time("next_admission_at", event.next_admission_at, next_at);

        let free = (self.policy.capacity as usize).saturating_sub(self.window_occupancy());
        let max_count =
            self.admissible_count(allowed.min(free).min(MAX_ITEMS_PER_EVENT), check.at, !check.is_before_0_4);
        check.require(count <= max_count, "a free seat for each visitor, under `only_while_seats_last`");

        // An admission event has one entry deadline, so it cannot mix waitlisted visitors with others.
        let next = self.next_in_turn(newest_offer).take(max_count);
        let mut due = next.take_while(|(_, at)| self.tickets.list[*at].is_waitlisted == event.waitlist);
        if let Some((left_out, _)) = due.nth(count) {
            check.is_excused_by_heartbeat_pause =
                check.is_before_0_4 && left_out > MAX_NUMBER_WITHOUT_HEARTBEAT_PAUSES;
            check.require(check.is_excused_by_heartbeat_pause, "everybody whose turn it is");
        }
    }

    /// Checks and applies one visitor's admission, and removes their number from `due`, the queue numbers whose turn it
    /// is.
    fn admit(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VisitorsAdmitted,
        admitted: &Admitted,
        newest_offer: u32,
        due: &mut BTreeSet<u32>,
    ) {
        let Admitted { ticket, number: told } = *admitted;
        check.totals.admitted += 1;
        let Some(at) = self.tickets.find(&ticket) else {
            return check.report(ViolationKind::NotInLine { ticket, state: None });
        };

        let entry = &self.tickets.list[at];
        let number = entry.number;
        if entry.state != TicketState::Waiting {
            check.report(ViolationKind::NotInLine { ticket, state: Some(entry.state) });
        } else if number != told {
            check.report(ViolationKind::WrongNumber { ticket, told, number });
        }

        check.require(!self.offers.skips(at, newest_offer), "visitors who have not declined the free seats");
        due.remove(&number);
        if let Some(first) = due.first().copied().filter(|first| *first < number) {
            check.report(ViolationKind::Inversion { admitted: number, first });
        }

        check.expect_field("waitlist", &event.waitlist, &entry.is_waitlisted);
        let until = check.at.plus_s(self.policy.waitlist_enter_within_s.unwrap_or(0));
        // Without the event's `waitlist` flag, the shop would not notify the visitor.
        if entry.is_waitlisted && (event.enter_by < until || !event.waitlist) {
            check.report(ViolationKind::WaitlistAdmission { ticket, until });
        }

        self.set_state(check, at, TicketState::Admitted);
        self.assign_window_place(at, ticket, event.enter_by);
    }

    pub(super) fn on_admissions_expired(&mut self, check: &mut EventCheck<'_>, event: &AdmissionsExpired) {
        check.require_actor(&[ActorKind::Timer]);
        let mut away = Vec::new();
        let mut spent = Vec::new();
        let due = self.tickets.entry_deadlines.iter().take_while(|(deadline, _)| *deadline <= check.at);
        for (_, at) in due.take(MAX_ITEMS_PER_EVENT) {
            let keeps_place = u32::from(self.tickets.list[*at].missed_admission_count) < self.policy.misses;
            let list = if keeps_place { &mut away } else { &mut spent };
            list.extend(self.tickets.window_places.get(at).map(|slot| slot.ticket));
        }
        check.require(!away.is_empty() || !spent.is_empty(), "an admission whose time is over");
        check.expect_field("away", &event.away, &away);
        check.expect_field("spent", &event.spent, &spent);
        for (tickets, state) in [(&event.away, TicketState::Away), (&event.spent, TicketState::Spent)] {
            check.totals.missed += tickets.len() as u64;
            for ticket in tickets {
                let Some(at) = self.tickets.find(ticket) else { continue };
                self.check_deadline_passed(check, at, DeadlineKind::Entry);
                self.end_wait(at, CallOutcome::Missed);
                self.set_state(check, at, state);
                let misses = &mut self.tickets.list[at].missed_admission_count;
                *misses = misses.saturating_add(1);
            }
        }
    }

    fn check_deadline_passed(&self, check: &mut EventCheck<'_>, at: u32, time: DeadlineKind) {
        if let Some(slot) = self.tickets.window_places.get(&at).filter(|slot| slot.deadline > check.at) {
            check.report(ViolationKind::TooEarly { ticket: slot.ticket, time, until: slot.deadline });
        }
    }

    /// Checks an event that marks tickets as away or returned, and returns their indexes.
    fn check_presence_change(&self, check: &mut EventCheck<'_>, tickets: &[Ticket]) -> Vec<u32> {
        check.require_actor(&[ActorKind::Timer]);
        self.require_not_closed(check);
        let indexes: Vec<u32> = tickets.iter().filter_map(|ticket| self.tickets.find(ticket)).collect();
        check.require(!tickets.is_empty() && indexes.len() == tickets.len(), "tickets that joined");
        check.require(
            indexes.is_sorted_by(|one, next| one < next),
            "each ticket once, in the order of joining",
        );
        indexes
    }

    pub(super) fn on_visitors_went_away(&mut self, check: &mut EventCheck<'_>, tickets: &[Ticket]) {
        check.totals.went_away += tickets.len() as u64;
        for (at, ticket) in self.check_presence_change(check, tickets).into_iter().zip(tickets) {
            let entry = &self.tickets.list[at];
            check.require(entry.state == entry.state_when_present(), "visitors who are queueing and present");
            if entry.is_waitlisted {
                check.report(ViolationKind::WaitlistSkipped { ticket: *ticket });
            }
            self.set_state(check, at, TicketState::Away);
        }
    }

    pub(super) fn on_visitors_returned(&mut self, check: &mut EventCheck<'_>, tickets: &[Ticket]) {
        check.totals.returned += tickets.len() as u64;
        for at in self.check_presence_change(check, tickets) {
            let entry = &self.tickets.list[at];
            check.require(entry.state == TicketState::Away, "visitors who are away");
            check.require(self.waits.get(at).is_none(), "visitors who do not wait for a venue");
            self.set_state(check, at, entry.state_when_present());
        }
    }

    pub(super) fn on_visitor_waitlisted(&mut self, check: &mut EventCheck<'_>, ticket: Ticket) {
        check.require_actor(&[ActorKind::visitor(&ticket)]);
        self.require_not_closed(check);
        let is_skipped = |at| self.offers.skips(at, self.newest_offer(check.at));
        let has_no_seat = self.admissible_count(1, check.at, false) == 0
            || self.tickets.find(&ticket).is_some_and(is_skipped);
        check.require(has_no_seat, "that no seat is left");
        let state = self.tickets.state(&ticket);
        let is_allowed = state == Some(TicketState::Waiting) && self.policy.waitlist_enter_within_s.is_some();
        let Some(at) = self.tickets.find(&ticket).filter(|_| is_allowed) else {
            return check.report(ViolationKind::NoWaitlist { ticket, state });
        };
        let was_listed = std::mem::replace(&mut self.tickets.list[at].is_waitlisted, true);
        check.require(!was_listed, "a visitor who is not on the waitlist yet");
    }

    pub(super) fn on_visitor_entered(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &VisitorEntered,
    ) -> Option<()> {
        check.totals.entered += 1;
        let ticket = event.ticket;
        let at = self.tickets.find(&event.ticket);
        if !(check.is_legacy_release && check.actor_kind == ActorKind::Merchant) {
            check.require_actor(&[ActorKind::visitor(&ticket)]);
        }
        self.require_not_closed(check);
        check.expect_time("leave_by", event.leave_by, check.at.plus_s(self.policy.stay_for_s));
        let state = at.map(|at| self.tickets.list[at].state);
        if state != Some(TicketState::Admitted) {
            check.report(ViolationKind::EnteredUnasked { ticket, state });
        }

        let at = at?;
        let wait = self.take_wait(at);
        self.set_state(check, at, TicketState::Inside);
        self.assign_window_place(at, ticket, event.leave_by);
        if let Some(wait) = wait.filter(|wait| wait.call.is_some()) {
            self.insert_wait(at, wait);
        }
        Some(())
    }

    pub(super) fn on_visitor_left(&mut self, check: &mut EventCheck<'_>, event: &VisitorLeft) -> Option<()> {
        check.require_actor(&[ActorKind::visitor(&event.ticket)]);
        let at = check.require_some(self.tickets.find(&event.ticket), "a ticket that joined")?;
        let visit = EndedVisit { ticket: event.ticket, state: event.state, released: event.released.clone() };
        self.end_visit(check, at, &visit, TicketState::Left, &self.holds_of_person(at).in_visit.clone());
        Some(())
    }

    pub(super) fn on_visits_ended(&mut self, check: &mut EventCheck<'_>, event: &VisitsEnded) {
        let listed: Vec<Ticket> = event.visits.iter().map(|visit| visit.ticket).collect();
        let by_timer = check.actor_kind == ActorKind::Timer;
        if by_timer {
            let due = self.tickets.visit_deadlines.iter().take_while(|(deadline, _)| *deadline <= check.at);
            let due = take_batch(due, |(_, at)| self.visit_item_count(&self.holds_of_person(*at).in_visit));
            let due: Vec<_> =
                due.iter().filter_map(|(_, at)| Some(self.tickets.window_places.get(at)?.ticket)).collect();
            check.require(!due.is_empty(), "a visit whose time is over");
            check.expect_field("visits", &listed, &due);
        } else {
            check.require(listed.len() == 1, "exactly one visit, unless a timer ends it");
            // Besides the visitor, a shop may end its customers' visits, and the gate (as an operator) may
            // end idle ones.
            listed.iter().for_each(|ticket| {
                check.require_actor(&[ActorKind::visitor(ticket), ActorKind::Merchant, ActorKind::Operator])
            });
        }

        for visit in &event.visits {
            let Some(at) = check.require_some(self.tickets.find(&visit.ticket), "a ticket that joined")
            else {
                continue;
            };
            check.require(self.tickets.visit(at).is_some(), "a visitor who is inside");
            if by_timer {
                self.check_deadline_passed(check, at, DeadlineKind::Visit);
            }

            let keeps_place =
                check.actor_kind.is_visitor() && !check.is_before_0_4 && self.finds_no_seats(at, check.at);
            check.require(!keeps_place, "that a visitor who leaves a sold-out sale keeps their place");

            let without_booking = if by_timer { TicketState::Spent } else { TicketState::Left };
            self.end_visit(check, at, visit, without_booking, &self.holds_of_person(at).in_visit.clone());
        }
    }

    /// Returns how many items a visit with these holds counts towards an event's size limit.
    pub(super) fn visit_item_count(&self, holds: &[u32]) -> usize {
        1 + holds.iter().map(|hold| 1 + self.holds.list[*hold].seats.len()).sum::<usize>()
    }

    /// Checks and applies the end of a ticket, which must release exactly `holds`.
    pub(super) fn end_visit(
        &mut self,
        check: &mut EventCheck<'_>,
        at: u32,
        visit: &EndedVisit,
        without_booking: TicketState,
        holds: &[u32],
    ) {
        check.require(!self.tickets.list[at].state.is_final(), "a ticket that has not ended");
        let state = if self.tickets.booked_seats(at) > 0 { TicketState::Done } else { without_booking };
        if !(self.ignores_earlier_tickets(check, at) && visit.state == without_booking) {
            check.expect_field("state", &visit.state, &state);
        }
        let listed: Vec<_> = visit.released.iter().map(|released| released.hold).collect();
        check.expect_field(
            "released",
            &listed,
            &holds.iter().map(|hold| self.holds.list[*hold].id).collect(),
        );
        for released in &visit.released {
            self.release_hold(check, released, HoldState::Released);
        }
        self.set_state(check, at, if visit.state.is_final() { visit.state } else { state });
    }

    /// Returns whether the writer may have ignored what this person booked with an earlier ticket, as release
    /// 0.1.0 did.
    pub(super) fn ignores_earlier_tickets(&self, check: &EventCheck<'_>, at: u32) -> bool {
        check.is_legacy_release && self.tickets.list[at].first_ticket_index != at
    }
}
