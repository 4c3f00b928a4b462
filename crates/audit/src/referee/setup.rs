//! The opening itself: its schedule, policy, phases and state.

use serde_json::Value;
use usher_events::event::{Event, MessageChanged, OpeningRescheduled, OpeningScheduled, PolicyChanged};
use usher_events::plan::Titles;
use usher_events::policy::{Phase, Policy};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::Broken;
use super::check::{By, Check};
use super::sale::Sale;

/// What staff announced.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Announced {
    title: String,
    titles: Titles,
    poster: Option<String>,
    message: Option<String>,
    pub(super) opens_at: Timestamp,
    pub(super) drains_at: Option<Timestamp>,
    pub(super) closes_at: Timestamp,
}

impl Sale {
    pub(super) fn scheduled(&mut self, check: &mut Check<'_>, event: &OpeningScheduled) -> Option<()> {
        check.actor(&[By::Operator]);
        check.need((!self.exists).then_some(()), "an opening id that was not used before")?;
        self.exists = true;
        self.lobby.scheduled(check, event);
        let (title, titles, poster) = (event.title.clone(), event.titles.clone(), event.poster.clone());
        let OpeningScheduled { opens_at, drains_at, closes_at, .. } = *event;
        check.titles(&title, &titles);
        check.poster(poster.as_ref());
        self.announce(
            check,
            Announced { title, titles, poster, message: None, opens_at, drains_at, closes_at },
        );
        check.policy(&event.policy, &self.policy);
        self.policy.clone_from(&event.policy);
        event.plans.iter().for_each(|(name, plan)| self.add_plan(check, name, plan));
        for showing in &event.showings {
            self.add_showing(check, showing);
        }
        Some(())
    }

    pub(super) fn rescheduled(&mut self, check: &mut Check<'_>, event: &OpeningRescheduled) {
        check.actor(&[By::Operator]);
        self.require_not_closed(check);
        let OpeningRescheduled { title, titles, poster, opens_at, drains_at, closes_at, .. } = event.clone();
        let before = &self.announced;
        if (&title, &titles) != (&before.title, &before.titles) {
            check.titles(&title, &titles);
        }
        check.poster(poster.as_ref());
        if self.state != OpeningState::Scheduled {
            check.time("opens_at", opens_at, before.opens_at);
        }
        let message = before.message.clone();
        let after = Announced { title, titles, poster, message, opens_at, drains_at, closes_at };
        check.require(after != *before, "a change");
        self.announce(check, after);
    }

    fn announce(&mut self, check: &mut Check<'_>, announced: Announced) {
        let Announced { opens_at, drains_at, closes_at, .. } = announced;
        check.date(opens_at);
        check.require(
            closes_at > opens_at.max(check.at),
            "a closing time in the future, after the opening time",
        );
        check.require(
            drains_at.is_none_or(|drains_at| opens_at < drains_at && drains_at <= closes_at),
            "a draining time between opening and closing",
        );
        if let Some(beacon) = &self.lobby.beacon {
            let is_in_time = self.lobby.is_drawn || beacon.round_at < closes_at || check.is_legacy;
            check.require(
                opens_at < beacon.round_at && is_in_time,
                "a beacon round between opening and closing",
            );
        }
        self.announced = announced;
    }

    pub(super) fn policy_changed(&mut self, check: &mut Check<'_>, event: &PolicyChanged) {
        check.actor(&[By::Operator, By::Timer]);
        self.require_not_closed(check);
        check.require(event.policy != self.policy, "a change");
        check.policy(&event.policy, &self.policy);
        // Version 1 of the event names no fields.
        if !(check.is_legacy && event.changed.is_empty()) {
            let mut changed = event.changed.clone();
            changed.sort_unstable();
            check.field("changed", &changed, &differences(&self.policy, &event.policy));
        }
        self.pace.policy_changed(&event.policy, check.at);
        self.policy.clone_from(&event.policy);
    }

    /// Phases start on time and as announced.
    pub(super) fn check_phase(&self, check: &mut Check<'_>) {
        let (policy, event) = (&self.policy, check.fact.event);
        let due = policy.phases.split_first().filter(|(phase, _)| phase.starts_at <= check.at);
        if let Event::PolicyChanged(event) = event
            && check.by == By::Timer
        {
            let announced = due.map(|(Phase { starts_at: _, join, groups, max_seats }, later)| Policy {
                join: *join,
                groups: groups.clone(),
                max_seats: max_seats.unwrap_or(policy.max_seats),
                phases: later.to_vec(),
                ..policy.clone()
            });
            if announced.as_ref() != Some(&event.policy) {
                check.broke(Broken::PhaseNotAnnounced);
            }
        } else if let Some((phase, _)) = due
            && self.runs_timers()
            && matches!(event, Event::VisitorJoined(_) | Event::SeatsHeld(_) | Event::HoldSwapped(_))
        {
            check.broke(Broken::PhaseLate { starts_at: phase.starts_at });
        }
    }

    pub(super) fn message_changed(&mut self, check: &mut Check<'_>, event: &MessageChanged) {
        check.actor(&[By::Operator]);
        check.text(event.message.as_ref());
        check.require(event.message != self.announced.message, "a change");
        self.announced.message.clone_from(&event.message);
    }

    pub(super) fn opened(&mut self, check: &mut Check<'_>) {
        check.actor(&[By::Timer]);
        let is_ready = self.state == OpeningState::Drawing && self.lobby.is_drawn;
        check.require(is_ready, "an opening whose draw was just held");
        self.admit_from(check.at, OpeningState::Open);
    }

    pub(super) fn paused(&mut self, check: &mut Check<'_>) {
        check.actor(&[By::Operator]);
        check.require(self.state == OpeningState::Open, "an opening that is open");
        self.state = OpeningState::Paused;
    }

    pub(super) fn resumed(&mut self, check: &mut Check<'_>) {
        check.actor(&[By::Operator]);
        check.require(self.state == OpeningState::Paused, "an opening that is paused");
        self.admit_from(check.at, OpeningState::Open);
    }

    pub(super) fn drained(&mut self, check: &mut Check<'_>) {
        check.actor(&[By::Operator, By::Timer]);
        let is_running = matches!(self.state, OpeningState::Open | OpeningState::Paused);
        check.require(is_running, "an opening that is open or paused");
        let is_due = self.announced.drains_at.is_some_and(|drains_at| drains_at <= check.at);
        check.require(check.by != By::Timer || is_due, "that the draining time has come");
        self.admit_from(check.at, OpeningState::Draining);
    }

    pub(super) fn closed(&mut self, check: &mut Check<'_>) {
        check.actor(&[By::Operator, By::Timer]);
        self.require_not_closed(check);
        let is_empty =
            self.state == OpeningState::Draining && self.tickets.live == 0 && self.holds.ending.is_empty();
        let is_due = self.state != OpeningState::Scheduled && self.announced.closes_at <= check.at;
        check.require(
            check.by != By::Timer || is_due || is_empty,
            "that the closing time has come, or a drained opening is empty",
        );
        (self.state, self.closed_at) = (OpeningState::Closed, check.at);
        self.shrink();
    }

    fn admit_from(&mut self, at: Timestamp, state: OpeningState) {
        self.state = state;
        self.pace.next_at = self.pace.next_at.max(at);
    }
}

/// The names of the fields in which two policies differ, sorted.
fn differences(before: &Policy, after: &Policy) -> Vec<String> {
    let [before, after] = [before, after].map(|policy| serde_json::to_value(policy).unwrap_or_default());
    let names = [&before, &after].into_iter().filter_map(Value::as_object).flat_map(|fields| fields.keys());
    let mut names: Vec<String> = names.filter(|name| before.get(name) != after.get(name)).cloned().collect();
    names.sort_unstable();
    names.dedup();
    names
}
