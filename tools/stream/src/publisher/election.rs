//! Elects the publishing projector: the member of a consumer group that is assigned partition 0.

use std::time::Duration;

use tokio::sync::watch;
use usher_log::kafka::{Assignment, KafkaConfig, WorkGroup};

use super::problems::{Problems, Scope};

/// After this long without a partition assignment, an instance rejoins the group with a new Kafka client, which loads
/// the current TLS certificates.
const REJOIN_AFTER: Duration = Duration::from_secs(60);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Election {
    Undecided,
    Won,
    Lost,
}

/// Keeps this projector in the consumer group `group`, and sends to `result` whether it is the elected publisher.
pub(super) async fn participate(
    kafka: &KafkaConfig,
    group: &str,
    result: watch::Sender<Election>,
    problems: &Problems,
) {
    loop {
        match WorkGroup::join(kafka, group) {
            Ok(member) => follow_assignments(member, group, &result, problems).await,
            Err(error) => {
                problems.report(Scope::Election, &error);
                tokio::time::sleep(REJOIN_AFTER).await;
            }
        }
    }
}

/// Updates `result` whenever the member's assignment changes. Returns if the election stays undecided for
/// `REJOIN_AFTER`.
async fn follow_assignments(
    mut member: WorkGroup,
    group: &str,
    result: &watch::Sender<Election>,
    problems: &Problems,
) {
    loop {
        let assignment = match tokio::time::timeout(REJOIN_AFTER, member.changed()).await {
            Ok(assignment) => assignment,
            Err(_) if *result.borrow() == Election::Undecided => return,
            Err(_) => continue,
        };

        result.send_replace(match assignment {
            Assignment::Partitions(partitions) => {
                problems.clear(Scope::Election);
                if partitions.contains(&0) { Election::Won } else { Election::Lost }
            }
            Assignment::Denied => {
                let problem = format!(
                    "not authorised to join the group `{group}`: grant the ACLs in docs/operate/kafka.md"
                );
                problems.report(Scope::Election, &problem);
                Election::Undecided
            }
            Assignment::Unknown => Election::Undecided,
        });
    }
}
