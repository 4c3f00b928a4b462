//! Scheduling an opening, and changing its times, state and policy.

mod archive;
pub(crate) mod checks;
mod lifecycle;
mod phases;

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use serde_json::Value;
use usher_events::event::{OpeningScheduled, PolicyChanged};
use usher_events::ids::{CommandId, PlanName};
use usher_events::plan::Plan;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use self::checks::{
    check_beacon, check_plan, check_plan_limits, check_policy, check_poster, check_showing,
    check_showing_limits, check_text, check_times, check_titles,
};
pub use self::lifecycle::GateFlags;
pub(crate) use self::lifecycle::Lifecycle;
use self::phases::check_phases;
use crate::draw::Draw;
use crate::hall_facts::{StatedHalls, Statement};
use crate::showings::with_time_zones;
use crate::{ApplyError, Decision, Hall, Opening, Refusal, Request, Schedule};

impl Opening {
    /// Schedules a new opening. Its id is never reused.
    pub(crate) fn schedule(&self, request: &Request, schedule: &Schedule) -> Result<Decision, Refusal> {
        if self.exists() {
            return if self.commands.is_retry(request) {
                Ok(Decision::Repeated)
            } else {
                Err(Refusal::IdReused)
            };
        }

        let now = request.now;
        check_text("title", &schedule.title)?;
        check_titles("titles", &schedule.titles)?;
        check_poster(schedule.poster.as_ref())?;
        check_times(now, schedule.opens_at, schedule.drains_at, schedule.closes_at)?;
        check_policy(&schedule.policy)?;
        check_phases(&schedule.policy, now)?;
        if let Some(beacon) = &schedule.beacon {
            check_beacon(beacon, schedule.opens_at, schedule.closes_at)?;
        }

        let seats = |plan: &Plan| plan.seating.seats().count();
        let seats: BTreeMap<&PlanName, usize> =
            schedule.plans.iter().map(|(name, plan)| (name, seats(plan))).collect();
        check_plan_limits("plans", seats.len(), seats.values().sum())?;
        for (name, plan) in &schedule.plans {
            check_plan(plan, &format!("plans.{name}."), &format!("details.{name}"))?;
        }
        let seats_per_showing = schedule.showings.iter().filter_map(|showing| seats.get(&showing.plan));
        check_showing_limits("showings", schedule.showings.len(), seats_per_showing.sum())?;

        let halls = schedule.plans.iter().map(|(name, plan)| (name.clone(), Arc::new(Hall::new(plan))));
        let halls = BTreeMap::from_iter(halls);
        let mut showings =
            with_time_zones("showings", [].into_iter(), &schedule.showings, &schedule.start_offsets_s)?;

        let mut stated = StatedHalls::default();
        let statement =
            Statement { halls: &halls, showings: showings.iter().collect(), stated: &stated, today: None };
        let facts = statement.complete("halls.", &schedule.halls)?;
        let facts = stated.news_in(facts, &halls, self.hall_summary().names())?;
        stated.apply(&facts, &halls);

        let mut ids = HashSet::new();
        for (i, showing) in showings.iter_mut().enumerate() {
            check_showing(&format!("showings[{i}]."), showing)?;
            let Some(hall) = halls.get(&showing.plan) else {
                return Err(Refusal::invalid(
                    format!("showings[{i}].plan"),
                    format!("no plan `{}`", showing.plan),
                ));
            };
            stated.price(showing, &halls);
            hall.check_prices(&format!("showings[{i}].prices"), &showing.prices)?;
            if !ids.insert(showing.showing.clone()) {
                let problem = format!("duplicate showing `{}`", showing.showing);
                return Err(Refusal::invalid(format!("showings[{i}].showing"), problem));
            }
        }

        Ok(Decision::Accepted(
            OpeningScheduled {
                at: now,
                title: schedule.title.clone(),
                titles: schedule.titles.clone(),
                poster: schedule.poster.clone(),
                opens_at: schedule.opens_at,
                drains_at: schedule.drains_at,
                closes_at: schedule.closes_at,
                policy: schedule.policy.clone(),
                seed_commitment: schedule.seed_commitment,
                draw_key_id: schedule.draw_key_id.clone(),
                beacon: schedule.beacon.clone(),
                plans: schedule.plans.clone(),
                showings,
                halls: Box::new(facts),
                rehearsal: schedule.rehearsal,
            }
            .into(),
        ))
    }

    /// Applies a JSON merge patch to the policy.
    pub(crate) fn change_policy(&self, now: Timestamp, patch: &Value) -> Result<Decision, Refusal> {
        self.lifecycle.check_not_closed()?;
        let Value::Object(changes) = patch else {
            return Err(Refusal::invalid("policy", "expected an object with the fields to change"));
        };

        let unreadable = |error: serde_json::Error| Refusal::invalid("policy", error.to_string());
        let before = serde_json::to_value(&self.policy).map_err(unreadable)?;
        let mut merged = before.clone();
        for (field, value) in changes {
            // Null removes a field, which restores its default.
            match value {
                Value::Null => drop(merged.as_object_mut().and_then(|fields| fields.remove(field))),
                value => merged[field.as_str()] = value.clone(),
            }
        }
        let is_reset = |rule: &str| changes.get(rule).is_some_and(Value::is_null);
        let policy: Policy = serde_json::from_value(merged).map_err(unreadable)?;
        let policy = policy.with_api_defaults(self.inventory.has_plans(), is_reset);

        check_policy(&policy)?;
        if !self.policy.phases.ends_with(&policy.phases) {
            check_phases(&policy, now)?;
        }
        if policy == self.policy {
            return Ok(Decision::Already);
        }

        let after = serde_json::to_value(&policy).map_err(unreadable)?;
        let changed = changes.keys().filter(|field| before.get(field) != after.get(field));
        let changed = changed.cloned().collect();
        Ok(Decision::Accepted(PolicyChanged { at: now, policy, changed }.into()))
    }

    // --- applying events ---

    pub(crate) fn apply_scheduled(
        &mut self,
        command_id: CommandId,
        event: &OpeningScheduled,
    ) -> Result<(), ApplyError> {
        self.lifecycle.apply_scheduled(command_id, event);
        self.policy = event.policy.clone();
        self.draw = Draw::new(event);
        for (name, plan) in &event.plans {
            self.inventory.plan_added(name, plan);
        }
        event.showings.iter().try_for_each(|showing| self.inventory.showing_added(showing, &self.policy))
    }

    /// Applies a new policy. Existing deadlines do not move.
    pub(crate) fn apply_policy_changed(&mut self, event: &PolicyChanged) {
        self.policy = event.policy.clone();
        self.admissions.policy_changed(event);
        self.inventory.invalidate_availability();
    }
}
