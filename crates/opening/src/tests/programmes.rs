//! Builders for the tests of halls: programmes whose showings have ends, and the commands that change them.

use serde_json::Value;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::plan::{Plan, Showing};

use super::fixtures::*;
use super::{Command, Refusal, Scenario, at, given};
use crate::{HallFindings, Schedule, ShowingPatch};

/// A two-hour film at Gangnam that starts `hour` hours into the day after the sale's start.
pub(super) fn film(name: &str, hour: i64) -> Showing {
    let starts_at = at(86_400 + hour * 3_600);
    Showing {
        starts_at,
        ends_at: Some(starts_at.plus_s(7_200)),
        venue: Some("Gangnam".to_owned()),
        ..showing(name)
    }
}

pub(super) fn in_plan(plan: &str, showing: Showing) -> Showing {
    Showing { plan: plan_name(plan), ..showing }
}

/// Has the plans `hall`, `front` and `back` of one hall, and `annex` of another. `front` and `back` block each other's row.
pub(super) fn week(showings: impl IntoIterator<Item = Showing>) -> Schedule {
    let blocking = |row: &str| {
        let mut plan = hall_plan();
        let seats = plan
            .seating
            .seats()
            .map(|seat| seat.seat_guid.clone())
            .filter(|seat| seat.as_str().starts_with(row));
        plan.details.blocked =
            Vec::from_iter(seats).into_iter().map(|seat| (seat, "another draw".to_owned())).collect();
        plan
    };
    let mut annex = hall_plan();
    annex.seating.name = "Annex".to_owned();

    let plans: [(&str, Plan); 4] =
        [("hall", hall_plan()), ("front", blocking("B")), ("back", blocking("A")), ("annex", annex)];
    let plans = plans.map(|(name, plan)| (plan_name(name), plan)).into();
    Schedule { plans, showings: showings.into_iter().collect(), ..schedule() }
}

pub(super) fn publish(schedule: Schedule) -> Command {
    Command::Schedule(Box::new(schedule))
}

/// An opening that is on sale.
pub(super) fn published(schedule: Schedule) -> Scenario {
    let mut opening = given([]);
    opening.execute(publish(schedule));
    opening.now = at(0);
    opening.run_due_timers();
    opening
}

pub(super) fn add(showing: Showing) -> Command {
    Command::AddShowing { showing, start_offset_s: 0 }
}

pub(super) fn change(showing: &str, patch: ShowingPatch) -> Command {
    Command::ChangeShowing { showing: showing_id(showing), patch, only_if_unsold: false }
}

pub(super) fn to_hour(hour: i64) -> ShowingPatch {
    ShowingPatch { starts_at: Some(film("any", hour).starts_at), ..ShowingPatch::default() }
}

pub(super) fn state(facts: Value) -> Command {
    Command::StateHallFacts { facts: serde_json::from_value(facts).unwrap() }
}

pub(super) fn house_hold(id: u8, showing: &str, names: &[&str]) -> Command {
    let mut command = hold(id, Ticket::HOUSE, names);
    if let Command::Hold { showing: own, .. } = &mut command {
        *own = showing_id(showing);
    }
    command
}

impl Scenario {
    /// Executes a staff command under a new idempotency key, and runs the timers that follow from it.
    #[track_caller]
    pub(super) fn staff(&mut self, command: Command) -> Event {
        let event = self.when(command).then_accepted();
        self.apply_event(event.clone());
        self.run_due_timers();
        event
    }

    /// What this opening answers to the claim of `event`, which `asker` has decided.
    pub(super) fn findings_for(&self, asker: &Self, event: &Event) -> HallFindings {
        let Some(claim) = asker.opening.hall_claim(event) else { return HallFindings::default() };
        let uses = self.opening.hall_uses(&claim).into_iter();
        let uses = uses.map(|hall_use| (OpeningId::new("other").unwrap(), hall_use)).collect();

        let mut found = HallFindings { uses, ..HallFindings::default() };
        found.add_summary(self.opening.hall_summary(), &claim);
        found
    }

    /// Decides `command`, and checks it against the opening `other`.
    pub(super) fn beside(&self, other: &Self, command: Command) -> Result<(), Refusal> {
        let event = self.when(command).then_accepted();
        self.opening.check_other_openings(&event, &other.findings_for(self, &event))
    }
}
