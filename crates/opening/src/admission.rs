//! Admitting visitors to the seat window, automatically or by hand.

mod requeue;
mod seat_window;
mod state;
mod visits;
mod wide_sale;

use usher_events::event::{AdmissionsExpired, CallOutcome, VisitorsAdmitted};
use usher_events::ids::AdmissionId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

pub(crate) use self::seat_window::visit_item_count;
pub(crate) use self::state::Admissions;
pub(crate) use self::visits::Visits;
use crate::{ApplyError, Decision, MAX_MEMBERS, Opening, Refusal};

impl Opening {
    fn free_window_capacity(&self) -> u32 {
        self.policy.capacity.saturating_sub(self.queue.window_occupancy())
    }

    /// How many visitors are admitted or inside without a hold. Each is assumed to take one seat. Called visitors do
    /// not count, because their seats are set aside.
    pub(crate) fn choosing_count(&self) -> usize {
        let without_hold =
            self.queue.admitted_or_inside_count().saturating_sub(self.customers.holding_count());
        (without_hold as usize).saturating_sub(self.calls.count())
    }

    /// How many more visitors, up to `max`, can be admitted before the seats on offer run out. Returns `max` if the
    /// policy ignores seats or the opening sells none.
    fn admissible_count_for_seats_left(&self, max: u32, now: Timestamp) -> u32 {
        if !self.is_limited_by_seats() {
            return max;
        }
        let choosing = self.choosing_count();
        let offered = self.inventory.count_offered_up_to(choosing + max as usize, now, &self.policy);
        u32::try_from(offered.saturating_sub(choosing)).unwrap_or(max)
    }

    /// Whether the free seats that are open to all visitors outnumber the visitors who are choosing. Always true if
    /// admissions do not depend on seats.
    pub(crate) fn has_spare_seat(&self, now: Timestamp) -> bool {
        let needed = self.choosing_count() + 1;
        !self.is_limited_by_seats()
            || self.inventory.count_available_up_to(needed, now, &self.policy) == needed
    }

    /// When the next automatic admission is due. `None` while nobody can be admitted or would find a seat.
    pub(crate) fn next_admission_due_at(&self, now: Timestamp) -> Option<Timestamp> {
        let is_automatic = self.lifecycle.is_admitting() && !self.lifecycle.gate().rollover;
        if !is_automatic || self.free_window_capacity() == 0 || self.queue.present() == 0 {
            return None;
        }
        if self.admissible_count_for_seats_left(1, now) == 0
            || !self.queue.has_candidate(self.newest_offer(now))
        {
            let release = self.inventory.next_wheelchair_release(now, &self.policy);
            return release.into_iter().chain(self.queue.skips().until().filter(|until| *until > now)).min();
        }
        Some(self.admissions.next_automatic_at(&self.policy))
    }

    pub(crate) fn admit_next(&self, now: Timestamp) -> Result<Decision, Refusal> {
        if self.next_admission_due_at(now).is_none_or(|due| due > now) {
            return Err(Refusal::NotDue);
        }
        let count = self.admissible_count_for_seats_left(
            self.admissions.count_allowed_by_rate(now, &self.policy).min(self.free_window_capacity()),
            now,
        );
        let next = self.queue.next_to_admit(count, self.newest_offer(now));
        let admitted = self.admissions.admit(now, None, next, &self.queue, &self.policy);
        Ok(Decision::Accepted(admitted.ok_or(Refusal::NotDue)?.into()))
    }

    /// Admits up to `count` visitors regardless of the rate, a pause and the seats left, but within the capacity.
    pub(crate) fn admit_manually(
        &self,
        now: Timestamp,
        admission: AdmissionId,
        count: u32,
    ) -> Result<Decision, Refusal> {
        if !self.lifecycle.is_admitting() && self.state() != OpeningState::Paused {
            return Err(Refusal::WrongState { state: self.state() });
        }
        if count == 0 || count as usize > MAX_MEMBERS {
            return Err(Refusal::invalid("count", format!("expected 1 to {MAX_MEMBERS}")));
        }
        let free_slots = self.free_window_capacity();
        let next = self.queue.next_to_admit(count.min(free_slots), self.newest_offer(now));
        match self.admissions.admit(now, Some(admission), next, &self.queue, &self.policy) {
            Some(admitted) => Ok(Decision::Accepted(admitted.into())),
            None => Err(Refusal::NothingToAdmit { free_slots, present: self.queue.present() }),
        }
    }

    /// Visitors who did not enter in time are marked away and keep their place, or are spent after too many misses.
    pub(crate) fn expire_admissions(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let mut away = Vec::new();
        let mut spent = Vec::new();
        for at in self.queue.expired_admissions(now).take(MAX_MEMBERS) {
            let keeps_place = u32::from(self.queue.entry(at).missed_admissions) < self.policy.misses;
            if keeps_place { &mut away } else { &mut spent }.push(self.queue.ticket_at(at));
        }
        if away.is_empty() && spent.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(AdmissionsExpired { at: now, away, spent }.into()))
    }

    // --- applying events ---

    pub(crate) fn apply_admissions_started(&mut self, state: OpeningState, at: Timestamp) {
        self.lifecycle.set_state(state, at);
        self.admissions.apply_started(at);
        self.calls.end_pause(at);
    }

    pub(crate) fn apply_admissions_expired(&mut self, event: &AdmissionsExpired) -> Result<(), ApplyError> {
        for ticket in event.away.iter().chain(&event.spent) {
            self.end_venue_wait(ticket, CallOutcome::Missed);
        }
        self.queue.apply_missed_admissions(event)
    }

    pub(crate) fn apply_admitted(&mut self, event: &VisitorsAdmitted) -> Result<(), ApplyError> {
        self.queue.apply_admitted(event)?;
        self.admissions.apply_admitted(event);
        Ok(())
    }
}
