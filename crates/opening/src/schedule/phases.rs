//! Scheduled phases. Each starts with an ordinary change of the policy.

use serde_json::json;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::checks::check_time;
use crate::{Decision, Opening, Refusal};

impl Opening {
    pub(crate) fn next_phase_at(&self) -> Option<Timestamp> {
        self.policy.phases.first().filter(|_| !self.lifecycle.is_closed()).map(|phase| phase.starts_at)
    }

    pub(crate) fn start_phase(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let due = self.policy.phases.split_first().filter(|(phase, _)| phase.starts_at <= now);
        let (phase, later) = due.ok_or(Refusal::NotDue)?;
        let max_seats = phase.max_seats.unwrap_or(self.policy.max_seats);
        let patch =
            json!({"join": phase.join, "groups": phase.groups, "max_seats": max_seats, "phases": later});
        self.change_policy(now, &patch)
    }
}

/// Refuses new phases unless they are in the future and in order.
pub(super) fn check_phases(policy: &Policy, now: Timestamp) -> Result<(), Refusal> {
    let mut after = (now, "must be in the future; the policy itself is the current phase");
    for (i, phase) in policy.phases.iter().enumerate() {
        let field = format!("policy.phases[{i}].starts_at");
        check_time(&field, phase.starts_at)?;
        if phase.starts_at <= after.0 {
            return Err(Refusal::invalid(field, after.1));
        }
        after = (phase.starts_at, "must be after the start of the previous phase");
    }
    Ok(())
}
