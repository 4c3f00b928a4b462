//! Divides the partitions between projector instances.
//!
//! A consumer group assigns them. An instance without an assignment projects all of
//! them: the checkpoint compare-and-set makes overlap harmless, whereas a partition
//! that nobody projects is an outage.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use secrecy::ExposeSecret;
use sha2::{Digest, Sha256};
use tokio_util::sync::{CancellationToken, DropGuard};
use tracing::{info, warn};
use usher_config::Config;
use usher_events::formats;
use usher_log::kafka::{Assignment, KafkaConfig, WorkGroup};
use usher_log::{Log, Partition};
use usher_projector::progress;
use usher_projector::projection::Projections;
use usher_projector::store::Store;

use crate::roles::health;

/// Without an assignment for this long, an instance joins again with a new client,
/// which has the current certificates.
const REJOIN_AFTER: Duration = Duration::from_secs(60);

/// The consumer group of the projectors that do the same work as this one.
///
/// Projectors that fill other stores from the same topic, say during a rebuild, must
/// not share partitions with it: each store would get only some of them.
pub(super) fn group_name(config: &Config) -> String {
    let work = [
        env!("CARGO_PKG_VERSION"),
        &formats::NEWEST.to_string(),
        &config.kafka.topic,
        url_without_credentials(config.redis.url.expose_secret()),
        &config.redis.prefix,
        url_without_credentials(config.postgres.url.expose_secret()),
        if config.webhooks.receivers.is_empty() { "" } else { "webhooks" },
    ];
    let digest = Sha256::digest(work.join("\n"));
    let id = u32::from_be_bytes([digest[0], digest[1], digest[2], digest[3]]);
    format!("{}{id:08x}", group_prefix(&config.kafka.group))
}

pub(super) fn group_prefix(owners_group: &str) -> String {
    format!("{owners_group}-projectors-")
}

/// The host, port and database in `url`, without anything that may hold a password.
fn url_without_credentials(url: &str) -> &str {
    let url = url.split_once('?').map_or(url, |(before, _)| before);
    url.rsplit_once('@').or_else(|| url.split_once("://")).map_or(url, |(_, after)| after)
}

/// Runs this instance's projections for the partitions that the consumer group assigns to it.
pub(super) struct PartitionSharing<'a> {
    kafka: &'a KafkaConfig,
    projections: &'a Projections,
    log: Arc<dyn Log>,
    stores: Vec<Arc<dyn Store>>,
    assigned_partitions: Option<BTreeSet<Partition>>,
    /// Stops the task that records the log's end offsets when dropped.
    end_offset_recorder: Option<DropGuard>,
    has_warned_group_denied: bool,
}

impl<'a> PartitionSharing<'a> {
    pub(super) fn new(
        kafka: &'a KafkaConfig,
        projections: &'a Projections,
        log: Arc<dyn Log>,
        stores: Vec<Arc<dyn Store>>,
    ) -> Self {
        Self {
            kafka,
            projections,
            log,
            stores,
            assigned_partitions: None,
            end_offset_recorder: None,
            has_warned_group_denied: false,
        }
    }

    /// Participates in the consumer `group`. Cancelling this future leaves the group but keeps projecting the
    /// partitions.
    pub(super) async fn run(&mut self, group: &str) {
        loop {
            self.assign_all();
            while self.is_stalled() {
                tokio::time::sleep(health::CHECK_INTERVAL).await;
            }
            match WorkGroup::join(self.kafka, group) {
                Ok(member) => self.follow_assignments(member, group).await,
                Err(error) => {
                    warn!(group, %error, "cannot join the projectors' group; projecting all partitions");
                    tokio::time::sleep(REJOIN_AFTER).await;
                }
            }
        }
    }

    /// Applies the group's partition assignments until a projection stalls or none arrives in time.
    async fn follow_assignments(&mut self, mut member: WorkGroup, group: &str) {
        let mut unassigned_since = Some(Instant::now());
        while unassigned_since.is_none_or(|since| since.elapsed() < REJOIN_AFTER) {
            // Leave the group when stalled, because the store may be unreachable from this instance only.
            if let Some(why) = health::stalled_projections(self.projections) {
                warn!(
                    group,
                    why, "a projection is stalled: leaving the group so that other instances can take over"
                );
                return;
            }

            let Ok(assignment) = tokio::time::timeout(health::CHECK_INTERVAL, member.changed()).await else {
                continue;
            };
            if let Assignment::Partitions(partitions) = assignment {
                (unassigned_since, self.has_warned_group_denied) = (None, false);
                self.assign(partitions);
                continue;
            }

            if assignment == Assignment::Denied && !std::mem::replace(&mut self.has_warned_group_denied, true)
            {
                warn!(
                    group,
                    "not authorised to join the projectors' group, so every instance projects all partitions. \
                     To share them, allow Read on groups with the prefix `{}` (MSK IAM: DescribeGroup and \
                     AlterGroup); no restart is needed",
                    group_prefix(&self.kafka.owners_group)
                );
            }
            unassigned_since.get_or_insert_with(Instant::now);
            self.assign_all();
        }
    }

    fn is_stalled(&self) -> bool {
        !self.projections.stalled().is_empty()
    }

    fn assign_all(&mut self) {
        self.assign((0..self.kafka.partitions).collect());
    }

    fn assign(&mut self, partitions: BTreeSet<Partition>) {
        if self.assigned_partitions.as_ref() == Some(&partitions) {
            return;
        }

        info!(?partitions, "this instance projects these partitions now");
        self.projections.assign(&partitions);
        #[allow(clippy::cast_precision_loss, reason = "a partition count fits an f64 exactly")]
        metrics::gauge!("usher_projector_partitions").set(partitions.len() as f64);

        // All partitions' end offsets are stored in one write, so the instance with partition 0 does it for
        // all.
        if !partitions.contains(&0) {
            self.end_offset_recorder = None;
        } else if self.end_offset_recorder.is_none() {
            let log = Arc::clone(&self.log);
            let stop = CancellationToken::new();
            tokio::spawn(progress::record_end_offsets(
                log,
                self.kafka.partitions,
                self.stores.clone(),
                stop.clone(),
            ));
            self.end_offset_recorder = Some(stop.drop_guard());
        }

        self.assigned_partitions = Some(partitions);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_are_stripped_from_urls_used_in_the_group_name() {
        for url in [
            "postgres://db:5432/usher",
            "postgres://a:b@db:5432/usher",
            "postgres://db:5432/usher?password=c",
        ] {
            assert_eq!(url_without_credentials(url), "db:5432/usher");
        }
    }
}
