//! Checks the events that change an opening's schedule, policy, phases and state.

use serde_json::Value;
use usher_events::event::{
    Event, GateChanged, MessageChanged, OpeningRescheduled, OpeningScheduled, PolicyChanged,
};
use usher_events::plan::Titles;
use usher_events::policy::{Phase, Policy};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::ViolationKind;
use super::check::{ActorKind, EventCheck};
use super::sale::SaleState;

/// An opening's titles, poster, message and times.
#[derive(Debug, Default, PartialEq)]
pub(super) struct AnnouncedSchedule {
    title: String,
    titles: Titles,
    poster: Option<String>,
    message: Option<String>,
    pub(super) opens_at: Timestamp,
    pub(super) drains_at: Option<Timestamp>,
    pub(super) closes_at: Timestamp,
}

/// The opening's gate flags, as the latest `GateChanged` set them.
#[derive(Debug, Default, PartialEq)]
pub(super) struct GateState {
    pub(super) bypass: bool,
    pub(super) rollover: bool,
}

impl SaleState {
    pub(super) fn on_opening_scheduled(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &OpeningScheduled,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        check.require_some((!self.is_scheduled).then_some(()), "an opening id that was not used before")?;
        self.is_scheduled = true;
        self.is_rehearsal = event.is_marked_as_rehearsal();
        self.lobby.on_opening_scheduled(check, event);

        let title = event.title.clone();
        let titles = event.titles.clone();
        let poster = event.poster.clone();
        let OpeningScheduled { opens_at, drains_at, closes_at, .. } = *event;
        check.validate_titles(&title, &titles);
        check.validate_poster(poster.as_ref());
        self.set_schedule(
            check,
            AnnouncedSchedule { title, titles, poster, message: None, opens_at, drains_at, closes_at },
        );

        check.validate_policy(&event.policy, &self.policy);
        self.policy.clone_from(&event.policy);

        event.plans.iter().for_each(|(name, plan)| self.add_plan(check, name, plan));
        for showing in &event.showings {
            self.add_showing(check, showing);
        }
        self.require_venue_zones(check, &event.showings);

        self.state_hall_facts(check, &event.halls);
        event.showings.iter().for_each(|showing| self.require_standard_prices(check, showing));
        Some(())
    }

    pub(super) fn on_opening_rescheduled(&mut self, check: &mut EventCheck<'_>, event: &OpeningRescheduled) {
        check.require_actor(&[ActorKind::Operator]);
        self.require_not_closed(check);
        let OpeningRescheduled { title, titles, poster, opens_at, drains_at, closes_at, .. } = event.clone();
        let before = &self.schedule;
        if (&title, &titles) != (&before.title, &before.titles) {
            check.validate_titles(&title, &titles);
        }
        check.validate_poster(poster.as_ref());
        if self.state != OpeningState::Scheduled {
            check.expect_time("opens_at", opens_at, before.opens_at);
        }
        let message = before.message.clone();
        let after = AnnouncedSchedule { title, titles, poster, message, opens_at, drains_at, closes_at };
        check.require(after != *before, "a change");
        self.set_schedule(check, after);
    }

    fn set_schedule(&mut self, check: &mut EventCheck<'_>, announced: AnnouncedSchedule) {
        let AnnouncedSchedule { opens_at, drains_at, closes_at, .. } = announced;
        check.validate_date(opens_at);
        check.require(
            closes_at > opens_at.max(check.at),
            "a closing time in the future, after the opening time",
        );
        check.require(
            drains_at.is_none_or(|drains_at| opens_at < drains_at && drains_at <= closes_at),
            "a draining time between opening and closing",
        );
        if let Some(beacon) = &self.lobby.beacon {
            let is_in_time = self.lobby.is_drawn || beacon.round_at < closes_at || check.is_legacy_release;
            check.require(
                opens_at < beacon.round_at && is_in_time,
                "a beacon round between opening and closing",
            );
        }
        self.schedule = announced;
    }

    pub(super) fn on_policy_changed(&mut self, check: &mut EventCheck<'_>, event: &PolicyChanged) {
        check.require_actor(&[ActorKind::Operator, ActorKind::Timer]);
        self.require_not_closed(check);
        check.require(event.policy != self.policy, "a change");
        check.validate_policy(&event.policy, &self.policy);
        // Version 1 of `PolicyChanged` does not list the changed fields.
        if !(check.is_legacy_release && event.changed.is_empty()) {
            let mut changed = event.changed.clone();
            changed.sort_unstable();
            check.expect_field("changed", &changed, &changed_fields(&self.policy, &event.policy));
        }
        self.admission_rate.apply_policy(&event.policy, check.at);
        self.policy.clone_from(&event.policy);
    }

    /// Checks that phases start on time and as announced.
    pub(super) fn check_phase(&self, check: &mut EventCheck<'_>) {
        let policy = &self.policy;
        let event = check.recorded.event;
        let due = policy.phases.split_first().filter(|(phase, _)| phase.starts_at <= check.at);
        if let Event::PolicyChanged(event) = event
            && check.actor_kind == ActorKind::Timer
        {
            let announced = due.map(|(Phase { starts_at: _, join, groups, max_seats }, later)| Policy {
                join: *join,
                groups: groups.clone(),
                max_seats: max_seats.unwrap_or(policy.max_seats),
                phases: later.to_vec(),
                ..policy.clone()
            });
            if announced.as_ref() != Some(&event.policy) {
                check.report(ViolationKind::PhaseNotAnnounced);
            }
        } else if let Some((phase, _)) = due
            && self.runs_timers()
            && matches!(event, Event::VisitorJoined(_) | Event::SeatsHeld(_) | Event::HoldSwapped(_))
        {
            check.report(ViolationKind::PhaseLate { starts_at: phase.starts_at });
        }
    }

    pub(super) fn on_message_changed(&mut self, check: &mut EventCheck<'_>, event: &MessageChanged) {
        check.require_actor(&[ActorKind::Operator]);
        check.validate_text(event.message.as_ref());
        check.require(event.message != self.schedule.message, "a change");
        self.schedule.message.clone_from(&event.message);
    }

    pub(super) fn on_gate_changed(&mut self, check: &mut EventCheck<'_>, event: &GateChanged) {
        check.require_actor(&[ActorKind::Operator]);
        let after = GateState { bypass: event.bypass, rollover: event.rollover };
        check.require(after != self.gate, "a change");
        self.gate = after;
    }

    pub(super) fn on_opening_opened(&mut self, check: &mut EventCheck<'_>) {
        check.require_actor(&[ActorKind::Timer]);
        let is_ready = self.state == OpeningState::Drawing && self.lobby.is_drawn;
        check.require(is_ready, "an opening whose draw was just held");
        self.start_admitting(check.at, OpeningState::Open);
    }

    pub(super) fn on_opening_paused(&mut self, check: &mut EventCheck<'_>) {
        check.require_actor(&[ActorKind::Operator]);
        check.require(self.state == OpeningState::Open, "an opening that is open");
        self.state = OpeningState::Paused;
    }

    pub(super) fn on_opening_resumed(&mut self, check: &mut EventCheck<'_>) {
        check.require_actor(&[ActorKind::Operator]);
        check.require(self.state == OpeningState::Paused, "an opening that is paused");
        self.start_admitting(check.at, OpeningState::Open);
    }

    pub(super) fn on_opening_drained(&mut self, check: &mut EventCheck<'_>) {
        check.require_actor(&[ActorKind::Operator, ActorKind::Timer]);
        let is_running = matches!(self.state, OpeningState::Open | OpeningState::Paused);
        check.require(is_running, "an opening that is open or paused");
        let is_due = self.schedule.drains_at.is_some_and(|drains_at| drains_at <= check.at);
        check.require(check.actor_kind != ActorKind::Timer || is_due, "that the draining time has come");
        self.start_admitting(check.at, OpeningState::Draining);
    }

    pub(super) fn on_opening_closed(&mut self, check: &mut EventCheck<'_>) {
        check.require_actor(&[ActorKind::Operator, ActorKind::Timer]);
        self.require_not_closed(check);
        let is_empty = self.state == OpeningState::Draining
            && self.tickets.live_count == 0
            && self.holds.by_deadline.is_empty();
        let is_due = self.state != OpeningState::Scheduled && self.schedule.closes_at <= check.at;
        check.require(
            check.actor_kind != ActorKind::Timer || is_due || is_empty,
            "that the closing time has come, or a drained opening is empty",
        );
        (self.state, self.closed_at) = (OpeningState::Closed, check.at);
        self.release_unused_memory();
    }

    fn start_admitting(&mut self, at: Timestamp, state: OpeningState) {
        self.state = state;
        self.calls.end_pause(at);
        self.admission_rate.next_admission_at = self.admission_rate.next_admission_at.max(at);
    }
}

/// The names of the fields in which two policies differ, sorted.
fn changed_fields(before: &Policy, after: &Policy) -> Vec<String> {
    let [before, after] = [before, after].map(|policy| serde_json::to_value(policy).unwrap_or_default());
    let names = [&before, &after].into_iter().filter_map(Value::as_object).flat_map(|fields| fields.keys());
    let mut names: Vec<String> = names.filter(|name| before.get(name) != after.get(name)).cloned().collect();
    names.sort_unstable();
    names.dedup();
    names
}
