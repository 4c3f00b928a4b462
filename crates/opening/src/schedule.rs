//! The opening itself: its schedule, rules, plans and states.

use std::collections::BTreeMap;

use garde::Validate;
use jiff::tz::TimeZone;
use serde_json::Value;
use usher_events::event::{
    Beacon, MessageChanged, OpeningClosed, OpeningDrained, OpeningPaused, OpeningRescheduled, OpeningResumed,
    OpeningScheduled, PlanAdded, PolicyChanged, ShowingAdded,
};
use usher_events::ids::{CommandId, PlanName};
use usher_events::plan::{Plan, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::text;
use usher_events::time::Timestamp;

use super::quicknet;

use super::{ApplyError, Decision, DrawFacts, Opening, Refusal, Request, Resource, Schedule};

/// The most showings of one opening.
const MAX_SHOWINGS: usize = 500;
/// The most plans of one opening: each of its showings may have a hall of its own.
const MAX_PLANS: usize = MAX_SHOWINGS;
/// The most seats of all plans of one opening: 150 houses with eight halls each.
const MAX_SEATS_OF_PLANS: usize = 500_000;
/// The most seats of all its showings, each with those of its plan: a season
/// of a hundred games in the largest stadium. Each takes some ten bytes.
const MAX_SEATS_OF_SHOWINGS: usize = 10_000_000;
/// The most languages that a title is in.
const MAX_LANGUAGES: usize = 20;
/// The longest title or message, in characters.
const MAX_TEXT: usize = 2_000;

impl Opening {
    /// Lets the opening be; its id is never reused.
    pub(super) fn schedule(&self, request: &Request, asked: &Schedule) -> Result<Decision, Refusal> {
        if self.exists() {
            let same = self.commands.get(&request.id).is_some_and(|done| done.digest == request.digest);
            return if same { Ok(Decision::Repeated) } else { Err(Refusal::IdReused) };
        }
        let now = request.now;
        check_text("title", &asked.title)?;
        check_titles("titles", &asked.titles)?;
        check_times(now, asked.opens_at, asked.drains_at, asked.closes_at)?;
        check_policy(&asked.policy)?;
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
        for (i, showing) in asked.showings.iter().enumerate() {
            check_text(&format!("showings[{i}].title"), &showing.title)?;
            check_titles(&format!("showings[{i}].titles"), &showing.titles)?;
            check_time_zone(&format!("showings[{i}].time_zone"), showing)?;
            if !asked.plans.contains_key(&showing.plan) {
                return Err(Refusal::invalid(
                    format!("showings[{i}].plan"),
                    format!("no plan `{}`", showing.plan),
                ));
            }
            if asked.showings[..i].iter().any(|earlier| earlier.showing == showing.showing) {
                let problem = format!("duplicate showing `{}`", showing.showing);
                return Err(Refusal::invalid(format!("showings[{i}].showing"), problem));
            }
        }
        Ok(Decision::Accepted(
            OpeningScheduled {
                at: now,
                title: asked.title.clone(),
                titles: asked.titles.clone(),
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

    pub(super) fn reschedule(
        &self,
        now: Timestamp,
        (title, titles): (Option<&String>, Option<&Titles>),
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
        if opens_at.is_some_and(|asked| asked != self.opens_at) && self.state != OpeningState::Scheduled {
            return Err(Refusal::LobbyClosed);
        }
        let event = OpeningRescheduled {
            at: now,
            title: title.unwrap_or(&self.title).clone(),
            titles: titles.unwrap_or(&self.titles).clone(),
            opens_at: opens_at.unwrap_or(self.opens_at),
            drains_at: drains_at.unwrap_or(self.drains_at),
            closes_at: closes_at.unwrap_or(self.closes_at),
        };
        let times = (event.opens_at, event.drains_at, event.closes_at);
        let is_called_so = event.title == self.title && event.titles == self.titles;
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

    pub(super) fn add_plan(&self, now: Timestamp, name: &PlanName, plan: &Plan) -> Result<Decision, Refusal> {
        self.not_closed()?;
        if self.halls.contains_key(name) {
            return Err(Refusal::IdReused);
        }
        check_plan(plan, "seating.", "details")?;
        let seats: usize = self.halls.values().map(|hall| hall.seats.len()).sum();
        check_plans("plan", self.halls.len() + 1, seats + plan.seating.seats().count())?;
        Ok(Decision::Accepted(PlanAdded { at: now, name: name.clone(), plan: plan.clone() }.into()))
    }

    pub(super) fn add_showing(&self, now: Timestamp, showing: &Showing) -> Result<Decision, Refusal> {
        self.not_closed()?;
        // What was called off before anybody had a seat leaves its id to another.
        let known = self.find_showing(&showing.showing);
        if known.is_some_and(|at| !self.showings[at].showing.cancelled || !self.is_unsold(at)) {
            return Err(Refusal::IdReused);
        }
        check_text("title", &showing.title)?;
        check_titles("titles", &showing.titles)?;
        check_time_zone("time_zone", showing)?;
        if let Some(at) = known {
            return self.change_hall(now, at, showing.clone());
        }
        let hall = self.halls.get(&showing.plan).ok_or(Refusal::UnknownPlan)?;
        let seats: usize = self.showings.iter().map(|shown| shown.states.len()).sum();
        check_showings("showing", self.showings.len() + 1, seats + hall.seats.len())?;
        Ok(Decision::Accepted(ShowingAdded { at: now, showing: showing.clone() }.into()))
    }

    /// Changes the rules by a JSON merge patch over those in force.
    pub(super) fn change_policy(&self, now: Timestamp, patch: &Value) -> Result<Decision, Refusal> {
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
        if policy == self.policy {
            return Ok(Decision::Already);
        }
        let after = serde_json::to_value(&policy).map_err(unreadable)?;
        let changed = changes.keys().filter(|field| before.get(field) != after.get(field));
        let changed = changed.cloned().collect();
        Ok(Decision::Accepted(PolicyChanged { at: now, policy, changed }.into()))
    }

    pub(super) fn set_message(&self, now: Timestamp, message: Option<&String>) -> Result<Decision, Refusal> {
        if let Some(message) = message {
            check_text("message", message)?;
        }
        if message == self.message.as_ref() {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(MessageChanged { at: now, message: message.cloned() }.into()))
    }

    pub(super) fn pause(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Open => Ok(Decision::Accepted(OpeningPaused { at: now }.into())),
            OpeningState::Paused => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(super) fn resume(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Paused => Ok(Decision::Accepted(OpeningResumed { at: now }.into())),
            OpeningState::Open => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(super) fn drain(&self, now: Timestamp) -> Result<Decision, Refusal> {
        match self.state {
            OpeningState::Open | OpeningState::Paused => {
                Ok(Decision::Accepted(OpeningDrained { at: now }.into()))
            }
            OpeningState::Draining => Ok(Decision::Already),
            state => Err(Refusal::WrongState { state }),
        }
    }

    pub(super) fn close(&self, now: Timestamp) -> Result<Decision, Refusal> {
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

    pub(super) fn opening_resource(&self) -> Resource {
        Resource::Opening {
            opening: None,
            state: self.state,
            title: self.title.clone(),
            titles: self.titles.clone(),
            opens_at: self.opens_at,
            drains_at: self.drains_at,
            closes_at: Some(self.closes_at),
            message: self.message.clone(),
            policy: Box::new(self.policy.clone()),
        }
    }

    // --- fold -------------------------------------------------------------

    pub(super) fn scheduled(
        &mut self,
        command_id: CommandId,
        event: &OpeningScheduled,
    ) -> Result<(), ApplyError> {
        self.scheduled_by = Some(command_id);
        self.title.clone_from(&event.title);
        self.titles.clone_from(&event.titles);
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

    pub(super) fn rescheduled(&mut self, event: &OpeningRescheduled) {
        self.title.clone_from(&event.title);
        self.titles.clone_from(&event.titles);
        self.opens_at = event.opens_at;
        self.drains_at = event.drains_at;
        self.closes_at = event.closes_at;
    }
}

pub(super) fn check_text(field: &str, text: &str) -> Result<(), Refusal> {
    if text.trim().is_empty() {
        return Err(Refusal::invalid(field, "expected a string"));
    }
    if text.chars().count() > MAX_TEXT {
        return Err(Refusal::invalid(field, format!("longer than {MAX_TEXT} characters")));
    }
    text::fault(text).map_or(Ok(()), |fault| Err(Refusal::invalid(field, fault)))
}

/// Each is named by its language, as browsers name them: `ko`, `zh-Hant`.
pub(super) fn check_titles(field: &str, titles: &Titles) -> Result<(), Refusal> {
    check_most(field, titles.len(), "languages", MAX_LANGUAGES)?;
    for (tag, title) in titles {
        let mut parts = tag.split('-');
        let language = parts.next().unwrap_or_default();
        let is_part =
            |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric());
        let is_tag = matches!(language.len(), 2 | 3) && language.bytes().all(|b| b.is_ascii_lowercase());
        if !is_tag || tag.len() > 35 || !parts.all(is_part) {
            let problem = format!("`{tag}` is not a language tag like `ko` or `zh-Hant`");
            return Err(Refusal::invalid(field, problem));
        }
        check_text(&format!("{field}.{tag}"), title)?;
    }
    Ok(())
}

/// Browsers and calendars know the names of the time zone database alone.
pub(super) fn check_time_zone(field: &str, showing: &Showing) -> Result<(), Refusal> {
    let Some(name) = &showing.time_zone else { return Ok(()) };
    let known = TimeZone::get(name).is_ok_and(|zone| zone.iana_name().is_some());
    let unknown = || Refusal::invalid(field, format!("`{name}` is not a time zone like `Asia/Seoul`"));
    if known { Ok(()) } else { Err(unknown()) }
}

fn check_times(
    now: Timestamp,
    opens_at: Timestamp,
    drains_at: Option<Timestamp>,
    closes_at: Timestamp,
) -> Result<(), Refusal> {
    if closes_at <= opens_at {
        return Err(Refusal::invalid("closes_at", "must be after `opens_at`"));
    }
    if closes_at <= now {
        return Err(Refusal::invalid("closes_at", "this time has passed"));
    }
    if drains_at.is_some_and(|drains_at| drains_at <= opens_at || drains_at > closes_at) {
        return Err(Refusal::invalid("drains_at", "must be after `opens_at` and not after `closes_at`"));
    }
    Ok(())
}

/// Only what can be verified is taken, and only what nobody knows before the
/// lobby is closed.
fn check_beacon(beacon: &Beacon, opens_at: Timestamp, closes_at: Timestamp) -> Result<(), Refusal> {
    if beacon.source != quicknet::SOURCE {
        return Err(Refusal::invalid("beacon.source", format!("expected `{}`", quicknet::SOURCE)));
    }
    let Some(round_at) = quicknet::time_of(beacon.round) else {
        return Err(Refusal::invalid("beacon.round", "this round will never be published"));
    };
    if beacon.round_at != round_at {
        return Err(Refusal::invalid("beacon.round_at", format!("this round is published at {round_at}")));
    }
    if round_at <= opens_at {
        return Err(Refusal::invalid("beacon.round_at", "the round must be published after `opens_at`"));
    }
    if round_at >= closes_at {
        return Err(Refusal::invalid("beacon.round_at", "the round must be published before `closes_at`"));
    }
    Ok(())
}

/// What an opening costs in memory, in its writer and in the views, follows
/// from the seats of its plans and of its showings. Each start needs it again,
/// so it is bounded where it is asked for; folding takes what there is.
fn check_plans(field: &str, plans: usize, seats: usize) -> Result<(), Refusal> {
    check_most(field, plans, "plans", MAX_PLANS)?;
    check_most(field, seats, "seats in all its plans", MAX_SEATS_OF_PLANS)
}

/// The same of its showings.
pub(super) fn check_showings(field: &str, showings: usize, seats: usize) -> Result<(), Refusal> {
    check_most(field, showings, "showings", MAX_SHOWINGS)?;
    check_most(field, seats, "seats in all its showings", MAX_SEATS_OF_SHOWINGS)
}

fn check_most(field: &str, asked: usize, what: &str, most: usize) -> Result<(), Refusal> {
    let problem = || {
        format!(
            "the opening would have {asked} {what}, but the limit is {most}; put the rest into another \
             opening"
        )
    };
    if asked > most { Err(Refusal::invalid(field, problem())) } else { Ok(()) }
}

/// `seating` and `details` are where the request has the two parts of a plan.
fn check_plan(plan: &Plan, seating: &str, details: &str) -> Result<(), Refusal> {
    plan.check().map_err(|error| {
        let field = match error.path.strip_prefix("details") {
            Some(rest) => format!("{details}{rest}"),
            None if error.path == "." => seating.trim_end_matches('.').to_owned(),
            None => format!("{seating}{}", error.path),
        };
        Refusal::invalid(field, error.problem)
    })
}

fn check_policy(policy: &Policy) -> Result<(), Refusal> {
    let report = policy.validate();
    let first = report.as_ref().err().and_then(|report| report.iter().next());
    match first {
        Some((path, error)) => Err(Refusal::invalid(format!("policy.{path}"), error.to_string())),
        None => Ok(()),
    }
}
