//! What is said of partitions and projections that do not go on.

use std::time::Duration;

use usher_command::writer::Writers;
use usher_http::server::Readiness;
use usher_projector::projection::Projections;

/// How often to look at them.
pub(super) const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// How many projections that stand still are named: what is away is away for many.
const MAX_STALLED_LISTED: usize = 8;

/// The partitions without an owner.
#[derive(Debug, Default)]
pub(super) struct OwnerlessPartitions {
    /// Nothing is wrong with these: somebody will own them soon.
    waiting: Vec<u32>,
    /// Nobody waits for these; each with what is wrong.
    errors: Vec<String>,
    /// Whether there are no others.
    is_every_partition: bool,
}

impl OwnerlessPartitions {
    /// Those of `partitions` that `writers` know no owner of.
    pub(super) fn from_writers(writers: &Writers, partitions: u32) -> Self {
        let mut found = Self::default();
        for (partition, fault) in writers.ownerless_partitions() {
            match fault {
                Some(fault) => found.errors.push(format!("partition {partition}: {fault}")),
                None => found.waiting.push(partition),
            }
        }
        found.is_every_partition = found.errors.len() + found.waiting.len() == partitions as usize;
        found
    }

    /// Whether some will have an owner soon.
    pub(super) fn has_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Says which they are. A fault of some does not close the others, nor do
    /// those that only move, once `all_had_one`: a load balancer would find no
    /// instance ready while one hands its partitions to the next.
    pub(super) fn report(&self, readiness: &Readiness, all_had_owner: bool) {
        let names: Vec<String> = self.waiting.iter().map(ToString::to_string).collect();
        let waiting = self.has_waiting().then(|| format!("no owner yet: partition {}", names.join(", ")));
        let messages: Vec<String> = waiting.into_iter().chain(self.errors.iter().cloned()).collect();
        match messages.join("; ") {
            empty if empty.is_empty() => readiness.set("writer", Ok(())),
            messages if self.is_every_partition || (self.has_waiting() && !all_had_owner) => {
                readiness.set("writer", Err(messages))
            }
            messages => readiness.set_degraded("writer", messages),
        }
    }
}

/// Which projections stand still until somebody acts, and why.
pub(super) fn stopped_projections(projections: &Projections) -> Option<String> {
    let stopped = projections.stopped();
    (!stopped.is_empty()).then(|| stopped.join("; "))
}

/// Which projections have not moved for a while though there is something to
/// do, and why.
pub(super) fn stalled_projections(projections: &Projections) -> Option<String> {
    let stalled = projections.stalled();
    let more = stalled.len().saturating_sub(MAX_STALLED_LISTED);
    let more = (more > 0).then(|| format!("and {more} more"));
    let messages: Vec<String> = stalled.into_iter().take(MAX_STALLED_LISTED).chain(more).collect();
    (!messages.is_empty()).then(|| messages.join("; "))
}

/// The readiness part that lists deferred views. That is information, not a fault.
pub(super) const DEFERRED_PART: &str = "deferred";

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether an instance is ready that knows this of its partitions.
    fn is_ready(waiting: &[u32], all: bool, all_had_owner: bool) -> bool {
        let readiness = Readiness::default();
        OwnerlessPartitions { waiting: waiting.to_vec(), errors: Vec::new(), is_every_partition: all }
            .report(&readiness, all_had_owner);
        readiness.is_ready()
    }

    #[test]
    fn an_instance_is_ready_when_all_partitions_had_an_owner_and_stays_so_while_some_move() {
        assert!(!is_ready(&[1], false, false), "it has just started");
        assert!(is_ready(&[], false, true));
        assert!(is_ready(&[1], false, true), "others go on");
        assert!(!is_ready(&[0, 1], true, true), "nothing can be decided anywhere");
    }
}
