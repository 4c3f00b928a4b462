//! Leaves the writers' consumer group while this instance cannot serve, and reports when it is outside.

use std::collections::BTreeSet;
use std::time::Instant;

use tokio::sync::watch;
use tracing::{info, warn};
use usher_command::writer::Writers;
use usher_command::writer::{GiveWay, Surroundings, Trouble, partition_health};
use usher_http::server::Readiness;
use usher_log::Partition;
use usher_log::kafka::owner_group::rejoin;
use usher_log::kafka::{KafkaLog, OwnerGroup};
use usher_runtime::RoleError;
use usher_runtime::clock::accept_clock_correction;

use super::clock_skew;

const READINESS_COMPONENT: &str = "group";

/// The partitions that this instance should own: the group's assignment, or none while it gives way.
pub(super) struct Participation<'a> {
    group: &'a OwnerGroup,
    assignments: watch::Receiver<BTreeSet<Partition>>,
    assigned: Vec<Partition>,
    is_log_reachable: watch::Receiver<bool>,
    give_way: GiveWay,
    trouble: Option<Trouble>,
}

impl<'a> Participation<'a> {
    pub(super) fn new(group: &'a OwnerGroup, is_log_reachable: watch::Receiver<bool>) -> Self {
        let mut assignments = group.watch();
        assignments.mark_changed();
        Self {
            group,
            assignments,
            assigned: Vec::new(),
            is_log_reachable,
            give_way: GiveWay::default(),
            trouble: None,
        }
    }

    /// Waits for a new assignment, which the next [`Self::update`] returns.
    pub(super) async fn changed(&self) -> Result<(), RoleError> {
        let changed = self.assignments.clone().changed().await;
        changed.map_err(|_| RoleError::Other("the consumer group has stopped".to_owned()))
    }

    /// Leaves the Kafka consumer group while this instance cannot serve, and rejoins once it can. Returns the
    /// partitions that this instance should write.
    pub(super) fn update(
        &mut self,
        writers: &Writers,
        log: &KafkaLog,
        readiness: &Readiness,
    ) -> Vec<Partition> {
        self.read_assignment();
        // A member that has lost contact cannot know who is left, but one that has given way keeps asking.
        let knows_members = self.trouble.is_some() || !self.group.is_out_of_contact();
        let member_count = self.group.members().borrow().as_ref().map(|members| members.count);
        let is_log_reachable = *self.is_log_reachable.borrow();
        let partitions = partition_health(writers);
        let surroundings = Surroundings {
            partitions: &partitions,
            member_count: member_count.filter(|_| knows_members),
            is_clock_confirmed: clock_skew::agrees_with_a_broker(log),
            is_log_reachable,
        };
        if surroundings.is_clock_wrong() {
            accept_clock_correction();
        }

        let trouble = self.give_way.decide(surroundings, Instant::now(), rand::random());
        match (std::mem::replace(&mut self.trouble, trouble), trouble) {
            (None, Some(why)) => {
                warn!(%why, "leaving the writers' consumer group, so that another instance serves");
                self.assigned.clear();
                self.group.leave();
            }
            (Some(_), None) => {
                info!("joining the writers' consumer group again");
                rejoin(self.group);
            }
            _ => {}
        }

        self.report(readiness, surroundings.is_clock_wrong());
        self.assigned.clone()
    }

    fn read_assignment(&mut self) {
        let assignment = self.assignments.borrow_and_update();
        if assignment.has_changed() && self.trouble.is_none() {
            self.assigned = assignment.iter().copied().collect();
        }
    }

    fn report(&self, readiness: &Readiness, is_clock_wrong: bool) {
        let problem =
            self.trouble.map(|why| format!("this instance has given way, because {why}")).or_else(|| {
                let why =
                    "no contact with the writers' consumer group: check the connection to its coordinator";
                self.group.is_out_of_contact().then(|| why.to_owned())
            });
        metrics::gauge!("usher_writer_outside_group").set(u8::from(problem.is_some()));
        match problem {
            // Even an instance that only forwards checks the expiry of claims and passes.
            Some(why) if is_clock_wrong => readiness.set(READINESS_COMPONENT, Err(why)),
            // A hanging writer never learns of the new owner, so its commands would not be forwarded.
            Some(why) if matches!(self.trouble, Some(Trouble::Hang(_))) => {
                readiness.set(READINESS_COMPONENT, Err(why))
            }
            Some(why) => readiness.set_degraded(READINESS_COMPONENT, why),
            None => readiness.set(READINESS_COMPONENT, Ok(())),
        }
    }
}
