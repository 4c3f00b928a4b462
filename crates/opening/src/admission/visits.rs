//! Per-visit limits on time, seat selections and extensions.

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::VisitorEntered;
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use crate::Refusal;

/// How often one visit may hold seats, swap them or start a payment. Far more than anyone needs, but it bounds
/// what one visitor adds to the log.
const MAX_SELECTIONS_PER_VISIT: u32 = 200;

/// The current visits, by ticket. Limits apply to a whole visit, so a new hold resets none of them.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Visits(HashMap<Ticket, Visit>);

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Visit {
    /// The visit's own time limit. A live hold can keep the visitor inside for longer.
    ends_at: Timestamp,
    choices: u32,
    extensions: u32,
}

impl Visits {
    pub(crate) fn contains(&self, ticket: &Ticket) -> bool {
        self.0.contains_key(ticket)
    }

    /// Whether `ticket` is inside, and has held seats during this visit.
    pub(super) fn has_selected(&self, ticket: &Ticket) -> bool {
        self.0.get(ticket).is_some_and(|visit| visit.choices > 0)
    }

    /// The visit's own time limit, if `ticket` is inside.
    pub(crate) fn ends_at(&self, ticket: &Ticket) -> Option<Timestamp> {
        self.0.get(ticket).map(|visit| visit.ends_at)
    }

    /// Whether `ticket` is inside and within the visit's own time limit.
    pub(crate) fn has_time_left(&self, now: Timestamp, ticket: &Ticket) -> bool {
        self.0.get(ticket).is_some_and(|visit| visit.ends_at > now)
    }

    /// Refuses a new hold after the visit's own time limit. Otherwise a chain of holds could prolong the
    /// visit forever.
    pub(crate) fn check_time_limit(&self, now: Timestamp, ticket: &Ticket) -> Result<(), Refusal> {
        match self.0.get(ticket) {
            Some(visit) if visit.ends_at <= now => Err(Refusal::TooLateToHold { until: visit.ends_at }),
            _ => Ok(()),
        }
    }

    pub(crate) fn check_selection_limit(&self, ticket: &Ticket) -> Result<(), Refusal> {
        let chosen = self.0.get(ticket).map_or(0, |visit| visit.choices);
        if chosen >= MAX_SELECTIONS_PER_VISIT {
            Err(Refusal::TooManyChoices { max_choices: MAX_SELECTIONS_PER_VISIT })
        } else {
            Ok(())
        }
    }

    /// The remaining hold extensions of the visit of `ticket`.
    pub(crate) fn extensions_left(&self, ticket: &Ticket, policy: &Policy) -> u32 {
        self.0.get(ticket).map_or(0, |visit| policy.max_extensions.saturating_sub(visit.extensions))
    }

    // --- applying events ---

    pub(super) fn apply_entered(&mut self, event: &VisitorEntered) {
        self.0.insert(event.ticket, Visit { ends_at: event.leave_by, choices: 0, extensions: 0 });
    }

    pub(crate) fn record_selection(&mut self, ticket: &Ticket) {
        if let Some(visit) = self.0.get_mut(ticket) {
            visit.choices += 1;
        }
    }

    pub(crate) fn record_extension(&mut self, ticket: &Ticket) {
        if let Some(visit) = self.0.get_mut(ticket) {
            visit.extensions += 1;
        }
    }

    pub(crate) fn apply_ended(&mut self, ticket: &Ticket) {
        self.0.remove(ticket);
    }

    /// Postpones any visit deadline that is earlier than `floor` to that time.
    pub(crate) fn raise_deadlines(&mut self, floor: Timestamp) {
        for visit in self.0.values_mut() {
            visit.ends_at = visit.ends_at.max(floor);
        }
    }
}
