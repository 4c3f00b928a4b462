//! The consumer group that proposes which writer should own each partition.
//!
//! The group's coordinator spreads partitions over the live instances and detects failures. Correctness does
//! not depend on it: if two instances both claim a partition, their tenures fence them. No record is read
//! through the group and no offset is committed.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use rdkafka::ClientConfig;
use rdkafka::ClientContext;
use rdkafka::client::OAuthToken;
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::consumer::{BaseConsumer, Consumer, ConsumerContext, RebalanceProtocol};
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::topic_partition_list::TopicPartitionList;
use rdkafka::types::RDKafkaRespErr;
use tokio::sync::watch;
use tracing::{debug, error, info, warn};

use super::health::{self, BrokerHealth};
use super::members::{self, Members};
use super::{KafkaConfig, KafkaConfigError, LEADER_REFRESH_INTERVAL, SMALL_REQUEST_TIMEOUT};
use crate::Partition;

/// How often the group's thread checks whether it should leave.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How often the member list is refreshed, in addition to after each rebalance.
const MEMBER_REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// How often the member list is refreshed after leaving the group, while other instances take over.
const MEMBER_REFRESH_INTERVAL_AFTER_LEAVING: Duration = Duration::from_millis(200);
/// How long the coordinator may take to show that it is reachable.
const COORDINATOR_TIMEOUT: Duration = Duration::from_secs(2);

/// The writers' consumer group could not be joined.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("cannot join the writers' consumer group: {0}")]
pub struct JoinGroupError(String);

/// Whether the group has accepted this instance. Until it has, the instance cannot take a partition over.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Membership {
    /// The brokers have not responded yet.
    Joining,
    /// The brokers refuse to let this instance join, for the given reason. It keeps retrying.
    Refused(String),
    /// The instance has joined. This is final even if contact is lost, because the last assignment then
    /// remains in force.
    Joined,
}

/// This instance's membership in the writers' consumer group. Dropping it leaves cleanly, so others take over
/// immediately.
#[derive(Debug)]
pub struct OwnerGroup {
    assigned_partitions: watch::Receiver<BTreeSet<Partition>>,
    members: watch::Receiver<Option<Members>>,
    membership: watch::Receiver<Membership>,
    is_leaving: Arc<AtomicBool>,
    is_out_of_contact: Arc<AtomicBool>,
    is_coordinator_silent: Arc<AtomicBool>,
    should_stop: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

/// The Kafka client settings for a consumer group member that reads no records.
pub(super) fn config(config: &KafkaConfig) -> ClientConfig {
    let session_ms = config.owners_session.as_millis().max(1);
    let mut client = config.self_refreshing_client_config(SMALL_REQUEST_TIMEOUT);
    client
        .set("group.id", &config.owners_group)
        .set("client.id", members::client_id())
        // Use the classic protocol: the newer one lets brokers set the session timeout (45 s by default).
        .set("group.protocol", "classic")
        // Remaining members keep their partitions, because every move costs a takeover.
        .set("partition.assignment.strategy", "cooperative-sticky")
        .set("session.timeout.ms", session_ms.to_string())
        .set("heartbeat.interval.ms", (session_ms / 6).max(1).to_string())
        // A request to join waits for five minutes, unless the client learns of a new coordinator.
        .set("coordinator.query.interval.ms", LEADER_REFRESH_INTERVAL.as_millis().to_string())
        .set("enable.auto.commit", "false")
        .set("enable.auto.offset.store", "false")
        .set("auto.offset.reset", "latest")
        .set("queued.min.messages", "1");
    client
}

impl OwnerGroup {
    /// Joins the group. The assignment is empty until the coordinator responds, and the last one remains if
    /// contact is lost.
    pub fn join(config: &KafkaConfig) -> Result<Self, JoinGroupError> {
        let broken = |fault: KafkaConfigError| JoinGroupError(fault.to_string());
        let (suggest, assigned_partitions) = watch::channel(BTreeSet::new());
        let (members_sender, members) = watch::channel(None);
        let (set_membership, membership) = watch::channel(Membership::Joining);
        let leaving = Arc::new(AtomicBool::new(false));
        let moved = Arc::new(AtomicBool::new(false));
        let is_out_of_contact = Arc::new(AtomicBool::new(false));
        let is_coordinator_silent = Arc::new(AtomicBool::new(false));
        let broker_health = BrokerHealth::new(&config.security);

        let context = GroupListener {
            broker_health: broker_health.clone(),
            partition_count: config.partitions,
            suggest,
            membership: set_membership,
            is_leaving: Arc::clone(&leaving),
            is_out_of_contact: Arc::clone(&is_out_of_contact),
            is_coordinator_silent: Arc::clone(&is_coordinator_silent),
            has_rebalanced: Arc::clone(&moved),
        };

        let join = |config: &KafkaConfig, context: &GroupListener| {
            let consumer: Arc<BaseConsumer<GroupListener>> =
                config.create_client(&self::config(config), context.clone())?;
            consumer.subscribe(&[&config.topic]).map_err(|fault| KafkaConfigError::from_kafka(&fault))?;
            Ok::<_, KafkaConfigError>(consumer)
        };
        let mut consumer = join(config, &context).map_err(broken)?;

        let should_stop = Arc::new(AtomicBool::new(false));
        let is_leaving = Arc::clone(&leaving);
        let has_ended = Arc::clone(&should_stop);
        let (config, mut certificates) = (config.clone(), config.security.certificate_generation());
        let builder = std::thread::Builder::new().name("usher-owners".to_owned());
        let thread = builder.spawn(move || {
            let mut refreshed_at = Instant::now();
            let mut left = false;
            let mut refresh: Option<JoinHandle<()>> = None;
            while !has_ended.load(Ordering::Relaxed) {
                // Records can arrive only between an assignment and the pause that follows it. Discard them.
                drop(consumer.poll(POLL_INTERVAL));

                // Rejoining causes a rebalance, so do it only if the brokers reject the old certificates.
                let renewed = config.security.certificate_generation();
                if !left && renewed != certificates && broker_health.has_recent_failure_cause() {
                    match join(&config, &context) {
                        Ok(new) => health::drop_in_background(std::mem::replace(&mut consumer, new)),
                        Err(fault) => {
                            warn!(%fault, "cannot rejoin the consumer group with new certificates")
                        }
                    }
                    certificates = renewed;
                }

                if !left && is_leaving.load(Ordering::Relaxed) {
                    consumer.unsubscribe();
                    left = true;
                } else if left && !is_leaving.load(Ordering::Relaxed) {
                    context.suggest.send_replace(BTreeSet::new());
                    left = consumer.subscribe(&[&config.topic]).is_err();
                }

                let every =
                    if left { MEMBER_REFRESH_INTERVAL_AFTER_LEAVING } else { MEMBER_REFRESH_INTERVAL };
                if refresh.as_ref().is_none_or(JoinHandle::is_finished)
                    && (moved.swap(false, Ordering::Relaxed) || refreshed_at.elapsed() >= every)
                {
                    refresh = refresh_members(Arc::clone(&consumer), config.clone(), members_sender.clone());
                    refreshed_at = Instant::now();
                }
            }

            drop(refresh.map(JoinHandle::join));
        });
        let thread = thread.map_err(|fault| JoinGroupError(fault.to_string()))?;

        Ok(Self {
            assigned_partitions,
            members,
            membership,
            is_leaving: leaving,
            is_out_of_contact,
            is_coordinator_silent,
            should_stop,
            thread: Some(thread),
        })
    }

    /// Whether the group has accepted this instance yet.
    pub fn membership(&self) -> Membership {
        self.membership.borrow().clone()
    }

    /// Whether this instance has lost contact with the group, which may have assigned its partitions to others since.
    pub fn is_out_of_contact(&self) -> bool {
        self.is_out_of_contact.load(Ordering::Relaxed) || self.is_coordinator_silent.load(Ordering::Relaxed)
    }

    /// Watches the group's members. `None` until the brokers have reported them.
    pub fn members(&self) -> watch::Receiver<Option<Members>> {
        self.members.clone()
    }

    /// Watches the partitions that this instance should own.
    pub fn watch(&self) -> watch::Receiver<BTreeSet<Partition>> {
        self.assigned_partitions.clone()
    }

    /// Leaves the group, so that others take over immediately. The last assignment stays visible, and
    /// `members` keeps reporting the other instances.
    pub fn leave(&self) {
        self.is_leaving.store(true, Ordering::Relaxed);
    }
}

impl Drop for OwnerGroup {
    fn drop(&mut self) {
        self.leave();
        self.should_stop.store(true, Ordering::Relaxed);
        if self.thread.take().is_some_and(|thread| thread.join().is_err()) {
            error!("the consumer group thread panicked");
        }
    }
}

/// Joins the group again after [`OwnerGroup::leave`]. The old assignment is stale until its watchers are next notified.
pub fn rejoin(group: &OwnerGroup) {
    group.is_leaving.store(false, Ordering::Relaxed);
}

/// Fetches the members on another thread. That takes seconds while any broker is silent, and the group's own thread
/// must notice a rebalance or a loss of contact at once.
fn refresh_members(
    consumer: Arc<BaseConsumer<GroupListener>>,
    config: KafkaConfig,
    members: watch::Sender<Option<Members>>,
) -> Option<JoinHandle<()>> {
    let refresh = move || {
        let response = Members::fetch(&consumer, &config.owners_group);
        let is_any_broker_silent = response.is_err();
        publish_members(response, &members);
        let listener = consumer.context();
        let is_silent = is_any_broker_silent
            && !listener.is_leaving.load(Ordering::Relaxed)
            && !coordinator_responds(&consumer, &config.topic)
            && !listener.has_rebalanced.load(Ordering::Relaxed);
        listener.is_coordinator_silent.store(is_silent, Ordering::Relaxed);
    };
    let spawned = std::thread::Builder::new().name("usher-members".to_owned()).spawn(refresh);
    spawned.inspect_err(|error| warn!(%error, "cannot start a thread to list the writers")).ok()
}

/// Asks the coordinator for an offset, because librdkafka does not time its session out during a rebalance.
fn coordinator_responds(consumer: &BaseConsumer<GroupListener>, topic: &str) -> bool {
    let mut partitions = TopicPartitionList::new();
    partitions.add_partition(topic, 0);
    consumer.committed_offsets(partitions, COORDINATOR_TIMEOUT).is_ok()
}

/// Publishes the group's members. After an error, the last known list remains.
fn publish_members(response: KafkaResult<Members>, members: &watch::Sender<Option<Members>>) {
    match response {
        Ok(found) => {
            members.send_if_modified(|known| {
                let changed = known.as_ref() != Some(&found);
                *known = Some(found);
                changed
            });
        }
        Err(fault) => {
            debug!(%fault, "the brokers do not report the members of the writers' consumer group")
        }
    }
}

/// Handles the group's rebalances.
#[derive(Clone)]
struct GroupListener {
    broker_health: BrokerHealth,
    /// The log's partition count. If the Kafka topic has more partitions, the extra ones are ignored.
    partition_count: u32,
    suggest: watch::Sender<BTreeSet<Partition>>,
    membership: watch::Sender<Membership>,
    is_leaving: Arc<AtomicBool>,
    is_out_of_contact: Arc<AtomicBool>,
    is_coordinator_silent: Arc<AtomicBool>,
    /// Whether a rebalance has happened since the member list was last refreshed.
    has_rebalanced: Arc<AtomicBool>,
}

impl ClientContext for GroupListener {
    const ENABLE_REFRESH_OAUTH_TOKEN: bool = true;

    fn generate_oauth_token(&self, config: Option<&str>) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        self.broker_health.generate_oauth_token(config)
    }

    fn log(&self, level: RDKafkaLogLevel, facility: &str, line: &str) {
        self.broker_health.log(level, facility, line);
    }

    fn error(&self, fault: KafkaError, reason: &str) {
        if let Some(refusal) = join_refusal_reason(&fault) {
            self.membership.send_modify(|membership| {
                if *membership != Membership::Joined {
                    *membership = Membership::Refused(refusal.to_owned());
                }
            });
        }
        self.broker_health.error(fault, reason);
    }
}

/// The cause and remedy of an error that keeps an instance out of the group until an operator acts.
fn join_refusal_reason(error: &KafkaError) -> Option<&'static str> {
    match error.rdkafka_error_code()? {
        RDKafkaErrorCode::InvalidSessionTimeout => Some(
            "`kafka.session_timeout_ms` must be between the brokers' `group.min.session.timeout.ms` (6000 by \
             default) and `group.max.session.timeout.ms`",
        ),
        RDKafkaErrorCode::GroupAuthorizationFailed => {
            Some("this account needs permission to read and describe the consumer group")
        }
        _ => None,
    }
}

impl ConsumerContext for GroupListener {
    fn rebalance(&self, consumer: &BaseConsumer<Self>, kind: RDKafkaRespErr, moved: &mut TopicPartitionList) {
        self.has_rebalanced.store(true, Ordering::Relaxed);
        let partitions: BTreeSet<Partition> =
            moved.elements().iter().filter_map(|moved| Partition::try_from(moved.partition()).ok()).collect();
        let settled = if kind == RDKafkaRespErr::RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS {
            self.on_assigned(consumer, moved, &partitions)
        } else {
            self.on_revoked(consumer, moved, &partitions)
        };
        if let Err(fault) = settled {
            warn!(%fault, "cannot apply the consumer group's assignment; the group will assign again");
        }
    }
}

impl GroupListener {
    fn on_assigned(
        &self,
        consumer: &BaseConsumer<Self>,
        moved: &TopicPartitionList,
        partitions: &BTreeSet<Partition>,
    ) -> KafkaResult<()> {
        // Start from the consumer's assignment, not the last published one, which is stale after contact was
        // lost.
        let before: BTreeSet<Partition> = consumer
            .assignment()?
            .elements()
            .iter()
            .filter_map(|held| Partition::try_from(held.partition()).ok())
            .collect();

        if matches!(consumer.rebalance_protocol(), RebalanceProtocol::Cooperative) {
            consumer.incremental_assign(moved)?;
        } else {
            consumer.assign(moved)?;
        }
        consumer.pause(moved)?;

        self.suggest(before.union(partitions).copied().collect());
        self.membership.send_replace(Membership::Joined);
        self.is_out_of_contact.store(false, Ordering::Relaxed);
        self.is_coordinator_silent.store(false, Ordering::Relaxed);
        Ok(())
    }

    fn on_revoked(
        &self,
        consumer: &BaseConsumer<Self>,
        moved: &TopicPartitionList,
        partitions: &BTreeSet<Partition>,
    ) -> KafkaResult<()> {
        let out_of_contact = consumer.assignment_lost();
        if matches!(consumer.rebalance_protocol(), RebalanceProtocol::Cooperative) {
            consumer.incremental_unassign(moved)?;
        } else {
            consumer.unassign()?;
        }
        if out_of_contact {
            self.is_out_of_contact.store(true, Ordering::Relaxed);
            warn!("lost contact with the writers' consumer group; keeping its last assignment");
        } else if !self.is_leaving.load(Ordering::Relaxed) {
            let left = self.suggest.borrow().difference(partitions).copied().collect();
            self.suggest(left);
        }
        Ok(())
    }

    fn suggest(&self, mut suggestion: BTreeSet<Partition>) {
        suggestion.retain(|partition| *partition < self.partition_count);
        self.suggest.send_if_modified(|last| {
            if *last == suggestion {
                return false;
            }
            info!(partitions = ?suggestion, "this instance's partition assignment changed");
            *last = suggestion;
            true
        });
    }
}
