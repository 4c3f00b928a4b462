//! Manages which partitions a `command` instance owns: membership of the owners' consumer group, and the
//! handover at shutdown.

mod clock_skew;
mod participation;

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicUsize};
use std::time::Duration;

use futures::future::try_join_all;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_command::http::Forwarder;
use usher_command::writer::WriterThreads;
use usher_command::writer::{set_group_contact, warn_of_clock_jump};
use usher_http::problem::ProblemType;
use usher_http::server::{ApiGate, Readiness};
use usher_keys::{KeyStore, POLL_INTERVAL};
use usher_log::Log;
use usher_log::kafka::{KafkaConfig, KafkaLog, Membership, OwnerGroup, TopicInfo};
use usher_outbound::database::Database;
use usher_projector::lost_records::ProtectedTopic;
use usher_runtime::RoleError;

use self::participation::Participation;
use super::SAMPLE_POLL_INTERVAL;
use crate::roles::health::OwnerlessPartitions;
use crate::roles::lost_records::{self, LossMonitor};
use crate::roles::topic::{self, LogRisks};
use crate::roles::{servers, service_health, versions};

/// How long to wait for other instances to take over this instance's partitions.
const HANDOVER_TIMEOUT: Duration = Duration::from_secs(10);
/// How far behind the log an instance may be to count as caught up. The limit is low because commands wait
/// while a new owner reads the records that it lacks.
const MAX_CATCH_UP_LAG: Duration = Duration::from_millis(500);
/// How often a starting instance checks whether it has caught up with the log.
const PROGRESS_CHECK_INTERVAL: Duration = Duration::from_millis(20);
/// How long to wait, before first owning a partition, to learn the other instances' event formats.
const MEMBERS_TIMEOUT: Duration = Duration::from_secs(1);

/// The task that acquires and hands over partitions, with its dependencies.
pub(super) struct OwnershipTask {
    pub(super) kafka: KafkaConfig,
    pub(super) log: Arc<KafkaLog>,
    pub(super) database: Option<Database>,
    pub(super) writers: Arc<WriterThreads>,
    pub(super) forwarder: Forwarder,
    /// The newest event format that the writers may use.
    pub(super) event_format: Arc<AtomicU32>,
    pub(super) max_record_bytes: Arc<AtomicUsize>,
    pub(super) readiness: Readiness,
    pub(super) api_gate: ApiGate,
}

impl OwnershipTask {
    /// Spawns the task: it waits for the topic and then owns the partitions that the group assigns. When
    /// `stop` is cancelled it hands them over, and then cancels `handed_over`.
    pub(super) fn spawn(
        self,
        stop: CancellationToken,
        handed_over: CancellationToken,
    ) -> JoinHandle<Result<(), RoleError>> {
        tokio::spawn(async move {
            let owned = self.run(&stop).await;
            // If ownership fails, stop the whole role, so that it does not appear to be serving.
            stop.cancel();
            handed_over.cancel();
            owned
        })
    }

    async fn run(&self, stop: &CancellationToken) -> Result<(), RoleError> {
        let Self { kafka, log, writers, readiness, .. } = self;
        let Some(facts) = servers::wait_for_topic(kafka, readiness, stop).await? else { return Ok(()) };
        if !servers::check_partition_count(&**log, kafka.partitions, stop).await? {
            return Ok(());
        }
        warn_of_clock_jump(&**log, kafka.partitions).await;

        let is_log_reachable = servers::watch_log(
            Arc::clone(log) as Arc<dyn Log>,
            kafka.partitions,
            readiness.clone(),
            stop.clone(),
        );
        writers.writers().watch_log_reachability(is_log_reachable.clone());
        let Some(mut risks) = stop.run_until_cancelled(self.watch_risks(&facts, stop)).await else {
            return Ok(());
        };

        readiness.set("writer", Err("reading the log".to_owned()));
        let catching_up = async {
            loop {
                self.assign(&[], *risks.borrow_and_update());
                tokio::select! {
                    () = self.catch_up() => break,
                    Ok(()) = risks.changed() => {}
                }
            }
        };
        if stop.run_until_cancelled(catching_up).await.is_none() {
            return Ok(());
        }

        info!("caught up with the log; joining the writers' consumer group");
        let group = OwnerGroup::join(kafka).map_err(|error| RoleError::Other(error.to_string()))?;
        let members = group.members();
        let format = Arc::clone(&self.event_format);
        let version_readiness = readiness.clone();
        tokio::spawn(stop.clone().run_until_cancelled_owned(async move {
            versions::limit_format_to_members(members, &format, &version_readiness).await;
        }));

        let reporting =
            service_health::report(writers.writers(), Some(self.forwarder.clone()), readiness.clone());
        tokio::spawn(stop.clone().run_until_cancelled_owned(reporting));
        tokio::spawn(
            stop.clone().run_until_cancelled_owned(clock_skew::report(Arc::clone(log), readiness.clone())),
        );

        let following = self.follow_group(&group, is_log_reachable, risks);
        stop.run_until_cancelled(following).await.transpose()?;
        self.hand_over(group).await;
        Ok(())
    }

    /// Owns the partitions that the group assigns. Returns only if the group fails.
    async fn follow_group(
        &self,
        group: &OwnerGroup,
        is_log_reachable: watch::Receiver<bool>,
        mut risks: watch::Receiver<LogRisks>,
    ) -> Result<(), RoleError> {
        let writers = self.writers.writers();
        let mut participation = Participation::new(group, is_log_reachable);
        let mut unknown_members = Some(group.members());
        // The assignment that the writers have, or `None` if they must be told again.
        let mut applied = None;
        let mut damaged = Vec::new();
        let mut owned = Vec::new();
        let mut all_had_owner = false;
        let mut had_contact = true;
        set_group_contact(&self.writers, had_contact);

        loop {
            // Check contact with the group before reading the assignment, and tell the writers after applying it.
            // Otherwise an instance that has just reconnected could take back a partition that it has lost.
            let has_contact = !group.is_out_of_contact();
            let assigned = participation.update(&writers, &self.log, &self.readiness);
            // Wait for the other instances' versions. Until they are known, only the oldest event format is
            // written, and commands that need a newer one would be refused.
            if let Some(mut members) = unknown_members.take_if(|_| !assigned.is_empty()) {
                let known = members.wait_for(|members| members.as_ref().is_some_and(|it| it.count > 0));
                drop(tokio::time::timeout(MEMBERS_TIMEOUT, known).await);
            }

            if writers.damaged_partitions() != damaged {
                damaged = writers.damaged_partitions();
                lost_records::report_writer_loss(&damaged, &self.readiness);
                applied = None;
            }
            if applied.as_ref() != Some(&assigned) {
                self.assign(&assigned, *risks.borrow_and_update());
                applied = Some(assigned);
            }

            if std::mem::replace(&mut had_contact, has_contact) != has_contact {
                set_group_contact(&self.writers, has_contact);
            }
            if !has_contact {
                self.writers.expect_competition();
            }

            let owns = writers.owned_partitions();
            if owns != owned {
                info!(partitions = ?owns, "this instance now owns these partitions");
                owned = owns;
            }
            self.report_readiness(group, &mut all_had_owner);

            tokio::select! {
                changed = participation.changed() => changed?,
                Ok(()) = risks.changed() => applied = None,
                () = tokio::time::sleep(SAMPLE_POLL_INTERVAL) => {}
            }
        }
    }

    /// Stays unready until the consumer group is joined, so that a rollout does not replace the last working instance
    /// with one that cannot own partitions.
    fn report_readiness(&self, group: &OwnerGroup, all_had_owner: &mut bool) {
        let ownerless = OwnerlessPartitions::from_writers(&self.writers.writers(), self.kafka.partitions);
        *all_had_owner |= !ownerless.has_waiting();
        let why = match group.membership() {
            Membership::Joined => return ownerless.report(&self.readiness, *all_had_owner),
            Membership::Joining => "joining the writers' consumer group".to_owned(),
            Membership::Refused(why) => format!("cannot join the writers' consumer group: {why}"),
        };
        self.readiness.set("writer", Err(why));
    }

    /// Starts monitoring the topic's settings and checking for lost records. With a database, this returns only after
    /// the first check, so the running instances keep the partitions while Postgres is down.
    async fn watch_risks(&self, facts: &TopicInfo, stop: &CancellationToken) -> watch::Receiver<LogRisks> {
        let Self { kafka, log, readiness, .. } = self;
        let (risks, receiver) = watch::channel(LogRisks::default());
        let limit = Arc::clone(&self.max_record_bytes);
        topic::spawn_monitor(Arc::clone(log), facts, limit, risks.clone(), readiness.clone(), stop.clone());
        if let Some(database) = &self.database {
            let topic = ProtectedTopic::new(database.clone(), &kafka.topic);
            let monitor =
                LossMonitor::new(topic, Arc::clone(log) as _, kafka.partitions, risks, readiness.clone());
            monitor.start(stop.clone()).await;
            self.load_sales_pause(&KeyStore::Database(database.clone())).await;
        }
        receiver
    }

    /// Tells the writers of a pause that is not in the log yet. If Postgres has only just returned, they could otherwise
    /// sell before the key register's next poll.
    async fn load_sales_pause(&self, store: &KeyStore) {
        let register = loop {
            match store.read().await {
                Ok(register) => break register.unwrap_or_default(),
                Err(error) => {
                    self.readiness
                        .set("writer", Err(format!("cannot check whether sales are paused: {error}")));
                }
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        };
        self.writers.writers().note_sales_pauses(&Vec::from_iter(register.changes()));
    }

    /// Waits until this instance could take any partition over without a pause. The log grows during a long replay,
    /// so reaching the end that it had at startup is not enough.
    async fn catch_up(&self) {
        loop {
            // Just retry if the end offsets cannot be read; the `kafka` readiness check reports that.
            let Ok(ends) = try_join_all((0..self.kafka.partitions).map(|id| self.log.end(id))).await else {
                tokio::time::sleep(SAMPLE_POLL_INTERVAL).await;
                continue;
            };
            let looked_up_at = Instant::now();
            while !self.writers.is_caught_up()
                || (0..).zip(&ends).any(|(id, end)| !self.writers.has_followed(id, *end))
            {
                tokio::time::sleep(PROGRESS_CHECK_INTERVAL).await;
            }
            if looked_up_at.elapsed() <= MAX_CATCH_UP_LAG {
                return;
            }
        }
    }

    /// Leaves the consumer group but keeps processing commands until other instances own the partitions, so
    /// that no command is refused meanwhile.
    async fn hand_over(&self, group: OwnerGroup) {
        self.writers.retire();
        group.leave();
        let writers = self.writers.writers();
        let mut others = group.members();
        let taken_over = async {
            while writers.owned_count() > 0 {
                tokio::time::sleep(SAMPLE_POLL_INTERVAL).await;
            }
        };
        tokio::select! {
            () = taken_over => {}
            Ok(_) = others.wait_for(|others| others.as_ref().is_some_and(|others| others.count == 0)) => {
                info!("there is no other instance to own the partitions");
            }
            () = tokio::time::sleep(HANDOVER_TIMEOUT) => {
                warn!(partitions = ?writers.owned_partitions(), "these partitions have no new owner yet");
            }
        }
        // Drop the group's client on a blocking thread, because that may wait for a broker.
        tokio::task::spawn_blocking(move || drop(group));
    }

    /// Applies the group's assignment. While the log is at risk, this instance gives up all
    /// partitions at once, so that not even timers decide anything, and refuses commands instead of letting
    /// them wait for an owner.
    fn assign(&self, partitions: &[u32], risks: LogRisks) {
        let has_lost_records =
            risks.has_lost_records || !self.writers.writers().damaged_partitions().is_empty();
        if has_lost_records || risks.may_lose_records {
            let detail = if has_lost_records {
                "refusing commands, because the log has lost records"
            } else {
                "refusing commands, because new records could be lost"
            };
            self.api_gate.close(ProblemType::LogEndangered.name(), detail);
            self.writers.set_wanted_partitions(&[]);
        } else {
            self.writers.assign(partitions);
            self.api_gate.open();
        }
    }
}
