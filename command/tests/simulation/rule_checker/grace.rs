//! Checks that no deadline from before an outage expires within the grace period after it.

use std::collections::HashMap;

use usher_events::event::{Event, TAKEOVER_GRACE_S};
use usher_events::ids::{HoldId, Ticket};
use usher_events::time::Timestamp;
use usher_testing::rule;

use super::ValidRecord;
use crate::simulation::world::World;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Deadline {
    Admission(Ticket),
    Visit(Ticket),
    Hold(HoldId),
}

/// The deadlines that `event` sets.
fn set_by(event: &Event) -> Vec<Deadline> {
    match event {
        Event::VisitorsAdmitted(event) => {
            event.admitted.iter().map(|it| Deadline::Admission(it.ticket)).collect()
        }
        Event::VisitorEntered(event) => vec![Deadline::Visit(event.ticket)],
        Event::SeatsHeld(event) => vec![Deadline::Hold(event.hold)],
        Event::HoldExtended(event) => vec![Deadline::Hold(event.hold), Deadline::Visit(event.ticket)],
        _ => Vec::new(),
    }
}

/// Returns the deadlines that `event` reports as expired. Events that no timer caused have none.
fn expired_by(event: &Event) -> Vec<Deadline> {
    match event {
        Event::AdmissionsExpired(event) => {
            event.away.iter().chain(&event.spent).copied().map(Deadline::Admission).collect()
        }
        Event::VisitsEnded(event) => event.visits.iter().map(|it| Deadline::Visit(it.ticket)).collect(),
        Event::HoldsExpired(event) => event.holds.iter().map(|it| Deadline::Hold(it.released.hold)).collect(),
        _ => Vec::new(),
    }
}

pub(super) fn check_grace_after_outages(world: &World, valid: &[ValidRecord<'_>]) -> Result<(), String> {
    let (mut set_at, mut outage_ends) = (HashMap::<Deadline, Timestamp>::new(), &[][..]);
    for ValidRecord { stored, event } in valid {
        let at = event.at();
        if let Event::WriterClaimed(takeover) = &**event {
            outage_ends = &world.observers[&takeover.address].outage_ends;
        }
        set_at.extend(set_by(event).into_iter().map(|deadline| (deadline, at)));
        let is_timer = stored.record.headers.actor.starts_with("timer:");
        for deadline in expired_by(event).into_iter().filter(|_| is_timer) {
            let is_too_recent = |end: &&Timestamp| {
                set_at[&deadline] < **end && (**end..end.plus_s(TAKEOVER_GRACE_S)).contains(&at)
            };
            let since_outage_ms = outage_ends.iter().find(is_too_recent).map(|end| at.ms_since(*end));
            rule!(
                since_outage_ms.is_none(),
                "offset {}: {deadline:?} expired {since_outage_ms:?} ms after an outage of its owner",
                stored.offset
            );
        }
    }
    Ok(())
}
