//! Readiness reports for partitions without an owner and for stalled projections.

use std::time::Duration;

use usher_command::writer::Writers;
use usher_http::server::Readiness;
use usher_projector::projection::Projections;

/// The interval between health checks.
pub(super) const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The maximum number of stalled projections to list, because one outage stalls many.
const MAX_STALLED_LISTED: usize = 8;

/// The partitions without an owner.
#[derive(Debug, Default)]
pub(super) struct OwnerlessPartitions {
    /// The ownerless partitions that have no error, and so will have an owner soon.
    awaiting_owner: Vec<u32>,
    /// One message for each partition that an error keeps from being owned.
    errors: Vec<String>,
    /// Whether no partition has an owner.
    are_all_ownerless: bool,
}

impl OwnerlessPartitions {
    /// Collects the partitions for which `writers` know no owner, out of `partitions` in total.
    pub(super) fn from_writers(writers: &Writers, partitions: u32) -> Self {
        let mut found = Self::default();
        for (partition, fault) in writers.ownerless_partitions() {
            match fault {
                Some(fault) => found.errors.push(format!("partition {partition}: {fault}")),
                None => found.awaiting_owner.push(partition),
            }
        }
        found.are_all_ownerless = found.errors.len() + found.awaiting_owner.len() == partitions as usize;
        found
    }

    /// Whether some partitions are waiting for an owner.
    pub(super) fn has_waiting(&self) -> bool {
        !self.awaiting_owner.is_empty()
    }

    /// Reports the ownerless partitions to `readiness`.
    ///
    /// The instance stays ready if only some partitions have errors. Once every partition has had an owner
    /// (`all_had_owner`), it also stays ready while some change owner, or the load balancer would find no
    /// ready instance during a handover.
    pub(super) fn report(&self, readiness: &Readiness, all_had_owner: bool) {
        let names: Vec<String> = self.awaiting_owner.iter().map(ToString::to_string).collect();
        let waiting = self.has_waiting().then(|| format!("no owner yet: partition {}", names.join(", ")));
        let messages: Vec<String> = waiting.into_iter().chain(self.errors.iter().cloned()).collect();
        match messages.join("; ") {
            empty if empty.is_empty() => readiness.set("writer", Ok(())),
            messages if self.are_all_ownerless || (self.has_waiting() && !all_had_owner) => {
                readiness.set("writer", Err(messages))
            }
            messages => readiness.set_degraded("writer", messages),
        }
    }
}

/// Describes the projections that have stopped until an operator intervenes.
pub(super) fn stopped_projections(projections: &Projections) -> Option<String> {
    let stopped = projections.stopped();
    (!stopped.is_empty()).then(|| stopped.join("; "))
}

/// Describes the projections that have made no progress for a while despite pending records.
pub(super) fn stalled_projections(projections: &Projections) -> Option<String> {
    let stalled = projections.stalled();
    let more = stalled.len().saturating_sub(MAX_STALLED_LISTED);
    let more = (more > 0).then(|| format!("and {more} more"));
    let messages: Vec<String> = stalled.into_iter().take(MAX_STALLED_LISTED).chain(more).collect();
    (!messages.is_empty()).then(|| messages.join("; "))
}

/// The readiness component that lists views paused during a burst of writes. It is not an error.
pub(super) const DEFERRED_VIEWS_COMPONENT: &str = "deferred";

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether an instance with this partition state reports ready.
    fn is_ready(awaiting_owner: &[u32], are_all_ownerless: bool, all_had_owner: bool) -> bool {
        let readiness = Readiness::default();
        OwnerlessPartitions {
            awaiting_owner: awaiting_owner.to_vec(),
            errors: Vec::new(),
            are_all_ownerless,
        }
        .report(&readiness, all_had_owner);
        readiness.is_ready()
    }

    #[test]
    fn instance_is_unready_until_all_partitions_have_owners_and_stays_ready_if_one_moves() {
        assert!(
            !is_ready(&[1], false, false),
            "a new instance must be unready until all partitions have owners"
        );
        assert!(is_ready(&[], false, true));
        assert!(
            is_ready(&[1], false, true),
            "one ownerless partition must not make a running instance unready"
        );
        assert!(!is_ready(&[0, 1], true, true), "an instance must be unready when no partition has an owner");
    }
}
