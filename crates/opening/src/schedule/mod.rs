//! The opening itself: its schedule, rules, plans and states.

pub(crate) mod archive;
mod checks;
pub(crate) mod phases;

use std::collections::{BTreeMap, HashSet};

use serde_json::Value;
use usher_events::event::{
    MessageChanged, OpeningClosed, OpeningDrained, OpeningPaused, OpeningRescheduled, OpeningResumed,
    OpeningScheduled, PlanAdded, PolicyChanged, ShowingAdded,
};
use usher_events::ids::{CommandId, PlanName};
use usher_events::plan::{Plan, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use self::checks::{
    check_beacon, check_plan, check_plans, check_policy, check_poster, check_times, check_titles,
};
pub(crate) use self::checks::{check_showing, check_showings, check_text, check_time};
use crate::inventory::Hall;
use crate::inventory::fares::check_prices;
use crate::schedule::phases::check_phases;
use crate::{ApplyError, Decision, DrawFacts, Opening, Refusal, Request, Resource, Schedule};

impl Opening {
    /// Lets the opening be; its id is never reused.
    pub(crate) fn schedule(&self, request: &Request, asked: &Schedule) -> Result<Decision, Refusal> {
        if self.exists() {
            let same = self.commands.get(&request.id).is_some_and(|done| done.digest == request.digest);
            return if same { Ok(Decision::Repeated) } else { Err(Refusal::IdReused) };
        }
        let now = request.now;
        check_text("title", &asked.title)?;
        check_titles("titles", &asked.titles)?;
        check_poster(asked.poster.as_ref())?;
        check_times(now, asked.opens_at, asked.drains_at, asked.closes_at)?;
        check_policy(&asked.policy)?;
        check_phases(&asked.policy, now)?;
        if let Some(beacon) = &asked.beacon {
            check_beacon(beacon, asked.opens_at, asked.closes_at)?;
        }
        let seats = |plan: &Plan| plan.seating.seats().count();
        let seats: BTreeMap<&PlanName, usize> =
            asked.plans.iter().map(|(name, plan)| (name, seats(plan))).collect();
        check_plans("plans", seats.len(), seats.values().sum())?;
        for (name, plan) in &asked.plans {
            check_plan(plan, &format!("plans.{name}."), &format!("details.{name}"))?;
        }
        let shown = asked.showings.iter().filter_map(|showing| seats.get(&showing.plan));
        check_showings("showings", asked.showings.len(), shown.sum())?;
        let (mut halls, mut ids) = (BTreeMap::new(), HashSet::new());
        for (i, showing) in asked.showings.iter().enumerate() {
            check_showing(&format!("showings[{i}]."), showing)?;
            let Some((name, plan)) = asked.plans.get_key_value(&showing.plan) else {
                return Err(Refusal::invalid(
                    format!("showings[{i}].plan"),
                    format!("no plan `{}`", showing.plan),
                ));
            };
            if !showing.prices.is_empty() {
                let hall = halls.entry(name).or_insert_with(|| Hall::new(plan));
                check_prices(&format!("showings[{i}].prices"), showing, hall)?;
            }
            if !ids.insert(&showing.showing) {
                let problem = format!("duplicate showing `{}`", showing.showing);
                return Err(Refusal::invalid(format!("showings[{i}].showing"), problem));
            }
        }
        Ok(Decision::Accepted(
            OpeningScheduled {
                at: now,
                title: asked.title.clone(),
                titles: asked.titles.clone(),
                poster: asked.poster.clone(),
                opens_at: asked.opens_at,
                drains_at: asked.drains_at,
                closes_at: asked.closes_at,
                policy: asked.policy.clone(),
                seed_commitment: asked.seed_commitment,
                draw_key_id: asked.draw_key_id.clone(),
                beacon: asked.beacon.clone(),
                plans: asked.plans.clone(),
                showings: asked.showings.clone(),
            }
            .into(),
        ))
    }

    pub(crate) fn reschedule(
        &self,
        now: Timestamp,
        (title, titles, poster): (Option<&String>, Option<&Titles>, Option<&Option<String>>),
        opens_at: Option<Timestamp>,
        drains_at: Option<Option<Timestamp>>,
        closes_at: Option<Timestamp>,
    ) -> Result<Decision, Refusal> {
        self.not_closed()?;
        if let Some(title) = title {
            check_text("title", title)?;
        }
        if let Some(titles) = titles {
            check_titles("titles", titles)?;
        }
        check_poster(poster.and_then(Option::as_ref))?;
        if opens_at.is_some_and(|asked| asked != self.opens_at) && self.state != OpeningState::Scheduled {
            return Err(Refusal::LobbyClosed);
        }
        let event = OpeningRescheduled {
            at: now,
            title: title.unwrap_or(&self.title).clone(),
            titles: titles.unwrap_or(&self.titles).clone(),
            poster: poster.unwrap_or(&self.poster).clone(),
            opens_at: opens_at.unwrap_or(self.opens_at),
            drains_at: drains_at.unwrap_or(self.drains_at),
            closes_at: closes_at.unwrap_or(self.closes_at),
        };
        let times = (event.opens_at, event.drains_at, event.closes_at);
        let is_called_so =
            event.title == self.title && event.titles == self.titles && event.poster == self.poster;
        if is_called_so && times == (self.opens_at, self.drains_at, self.closes_at) {
            return Ok(Decision::Already);
        }
        check_times(now, event.opens_at, event.drains_at, event.closes_at)?;
        if let Some(round_at) = self.draw.beacon.as_ref().map(|beacon| beacon.round_at) {
            if round_at <= event.opens_at {
                return Err(Refusal::invalid("opens_at", "must be before the beacon round is published"));
            }
            if self.draw.seed.is_none() && round_at >= event.closes_at {
                return Err(Refusal::invalid("closes_at", "must be after the beacon round is published"));
            }
        }
        Ok(Decision::Accepted(event.into()))
    }

    pub(crate) fn add_plan(&self, now: Timestamp, name: &PlanName, plan: &Plan) -> Result<Decision, Refusal> {
        self.not_closed()?;
        if self.halls.contains_key(name) {
            return Err(Refusal::IdReused);
        }
        check_plan(plan, "seating.", "details")?;
        let seats: usize = self.halls.values().map(|hall| hall.seats.len()).sum();
        check_plans("plan", self.halls.len() + 1, seats + plan.seating.seats().count())?;
        Ok(Decision::Accepted(PlanAdded { at: now, name: name.clone(), plan: plan.clone() }.into()))
    }

    pub(crate) fn add_showing(&self, now: Timestamp, showing: &Showing) -> Result<Decision, Refusal> {
        self.not_closed()?;
        // What was called off before anybody had a seat leaves its id to another.
        let known = self.find_showing(&showing.showing);
        if known.is_some_and(|at| !self.showings[at].showing.cancelled || !self.is_unsold(at)) {
            return Err(Refusal::IdReused);
        }
        check_showing("", showing)?;
        if let Some(at) = known {
            return self.change_hall(now, at, showing.clone());
        }
        let hall = self.halls.get(&showing.plan).ok_or(Refusal::UnknownPlan)?;
        let seats: usize = self.showings.iter().map(|shown| shown.states.len()).sum();
        check_showings("showing", self.showings.len() + 1, seats + hall.seats.len())?;
        check_prices("prices", showing, hall)?;
        Ok(Decision::Accepted(ShowingAdded { at: now, showing: showing.clone() }.into()))
    }

    /// Changes the rules by a JSON merge patch over those in force.
    pub(crate) fn change_policy(&self, now: Timestamp, patch: &Value) -> Result<Decision, Refusal> {
        self.not_closed()?;
        let Value::Object(changes) = patch else {
            return Err(Refusal::invalid("policy", "expected an object with the fields to change"));
        };
        let unreadable = |error: serde_json::Error| Refusal::invalid("policy", error.to_string());
        let before = serde_json::to_value(&self.policy).map_err(unreadable)?;
        let mut merged = before.clone();
        for (field, value) in changes {
            // Null takes a field away: its default comes back.
            match value {
                Value::Null => drop(merged.as_object_mut().and_then(|fields| fields.remove(field))),
                value => merged[field.as_str()] = value.clone(),
            }
        }
        let policy: Policy = serde_json::from_value(merged).map_err(unreadable)?;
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

    pub(crate) fn set_message(&self, now: Timestamp, message: Option<&String>) -> Result<Decision, Refusal> {
        if let Some(message) = message {
            check_text("message", message)?;
        }
        if message == self.message.as_ref() {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(MessageChanged { at: now, message: message.cloned() }.into()))
    }

    pub(crate) fn pause(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Open => Ok(Decision::Accepted(OpeningPaused { at: now }.into())),
            OpeningState::Paused => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(crate) fn resume(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Paused => Ok(Decision::Accepted(OpeningResumed { at: now }.into())),
            OpeningState::Open => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(crate) fn drain(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Open | OpeningState::Paused => {
                Ok(Decision::Accepted(OpeningDrained { at: now }.into()))
            }
            OpeningState::Draining => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(crate) fn close(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Closed => Ok(Decision::Already),
            _ => Ok(Decision::Accepted(OpeningClosed { at: now }.into())),
        }
    }

    fn not_closed(&self) -> Result<(), Refusal> {
        match self.state {
            OpeningState::Closed => Err(Refusal::WrongState { state: self.state }),
            _ => Ok(()),
        }
    }

    pub(crate) fn opening_resource(&self) -> Resource {
        Resource::Opening {
            opening: None,
            state: self.state,
            title: self.title.clone(),
            titles: self.titles.clone(),
            poster: self.poster.clone(),
            opens_at: self.opens_at,
            drains_at: self.drains_at,
            closes_at: Some(self.closes_at),
            message: self.message.clone(),
            policy: Box::new(self.policy.clone()),
        }
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn scheduled(
        &mut self,
        command_id: CommandId,
        event: &OpeningScheduled,
    ) -> Result<(), ApplyError> {
        self.scheduled_by = Some(command_id);
        self.title.clone_from(&event.title);
        self.titles.clone_from(&event.titles);
        self.poster.clone_from(&event.poster);
        self.opens_at = event.opens_at;
        self.drains_at = event.drains_at;
        self.closes_at = event.closes_at;
        self.policy = event.policy.clone();
        self.draw = DrawFacts {
            seed_commitment: event.seed_commitment,
            key_id: event.draw_key_id.clone(),
            beacon: event.beacon.clone(),
            ..DrawFacts::default()
        };
        for (name, plan) in &event.plans {
            self.plan_added(name, plan);
        }
        for showing in &event.showings {
            self.showing_added(showing)?;
        }
        Ok(())
    }

    pub(crate) fn rescheduled(&mut self, event: &OpeningRescheduled) {
        self.title.clone_from(&event.title);
        self.titles.clone_from(&event.titles);
        self.poster.clone_from(&event.poster);
        self.opens_at = event.opens_at;
        self.drains_at = event.drains_at;
        self.closes_at = event.closes_at;
    }
}
