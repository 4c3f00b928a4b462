//! Scheduled phases start on time and as announced.

use usher_events::event::Event;
use usher_events::policy::Policy;

use super::line::Line;
use super::{Broken, Fact};

/// `policy` and `line` are as they were before the event.
pub(super) fn check(fact: Fact<'_>, policy: &Policy, line: &Line, broken: &mut Vec<Broken>) {
    let due = policy.phases.split_first().filter(|(phase, _)| phase.starts_at <= fact.event.at());
    if let Event::PolicyChanged(event) = fact.event
        && fact.is_by_timer()
    {
        let announced = due.map(|(phase, later)| Policy {
            join: phase.join,
            groups: phase.groups.clone(),
            max_seats: phase.max_seats.unwrap_or(policy.max_seats),
            phases: later.to_vec(),
            ..policy.clone()
        });
        if announced.as_ref() != Some(&event.policy) {
            broken.push(Broken::PhaseNotAnnounced);
        }
    } else if let Some((phase, _)) = due
        && line.runs_timers()
        && matches!(fact.event, Event::VisitorJoined(_) | Event::SeatsHeld(_) | Event::HoldSwapped(_))
    {
        broken.push(Broken::PhaseLate { starts_at: phase.starts_at });
    }
}
