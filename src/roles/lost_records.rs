//! Detects and reports acknowledged records that Kafka has lost. The check runs in the background of a role, or on
//! demand with `usher projector lost-records`.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tracing::{debug, error, info, warn};
use usher_config::Config;
use usher_http::server::Readiness;
use usher_keys::{KeyStore, POLL_INTERVAL};
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};
use usher_projector::lost_records::{ProtectedTopic, booking_checkpoints, damaged_partitions, lost_changes};
use usher_projector::store::{Checkpoint, StoreError};
use usher_runtime::{RoleError, connect, other_error};

use super::topic::LogRisks;

const CHECK_INTERVAL: Duration = Duration::from_secs(2);
const POSTGRES_TIMEOUT: Duration = Duration::from_secs(10);
const READINESS_COMPONENT: &str = "records";
/// The name under which `/health/ready` reports that a writer found records missing from the log. Only a restart clears it.
const WRITER_READINESS_COMPONENT: &str = "log";

/// Reports that the log lacks records which this instance has applied to `partitions`.
pub(super) fn report_writer_loss(partitions: &[Partition], readiness: &Readiness) {
    let why = format!(
        "the log lacks records of partitions {partitions:?} that this instance has applied, so sold seats could be \
         sold again: run `usher projector lost-records` before you restart it (docs/operate/recovery.md, \"Kafka has lost \
         records\")"
    );
    error!(why, "the log has lost records; commands are refused");
    readiness.set(WRITER_READINESS_COMPONENT, Err(why));
}

/// What the previous check saw of one partition.
#[derive(Clone, Copy)]
struct Observation {
    checkpoint: Checkpoint,
    /// The log's end offset when the checkpoint was found to match it, or `None` if the comparison was skipped.
    matched_at_end: Option<Offset>,
}

/// Whether the checkpoint `at` must be compared with a log that ends at `end`. A checkpoint that moves needs no
/// comparison, because the projector stops at a break in the log. New records can hide a loss from the end offset.
fn needs_comparison(previous: Option<&Observation>, at: Checkpoint, end: Offset) -> bool {
    end < at.position || previous.is_none_or(|it| it.checkpoint == at && it.matched_at_end != Some(end))
}

/// Compares the booking view with the log.
pub(super) struct LossMonitor {
    topic: ProtectedTopic,
    log: Arc<dyn Log>,
    partitions: u32,
    /// The partitions that have lost records; `None` until the first comparison.
    damaged: Option<Vec<Partition>>,
    /// The observations of the undamaged partitions.
    observations: BTreeMap<Partition, Observation>,
    is_postgres_failing: bool,
    risks: watch::Sender<LogRisks>,
    readiness: Readiness,
}

impl LossMonitor {
    pub(super) fn new(
        topic: ProtectedTopic,
        log: Arc<dyn Log>,
        partitions: u32,
        risks: watch::Sender<LogRisks>,
        readiness: Readiness,
    ) -> Self {
        Self {
            topic,
            log,
            partitions,
            damaged: None,
            observations: BTreeMap::new(),
            is_postgres_failing: false,
            risks,
            readiness,
        }
    }

    /// Waits for the first check, and then keeps checking in the background. It cannot be skipped while Postgres is
    /// down, because the power cut that makes Kafka lose records also restarts Postgres and this instance.
    pub(super) async fn start(mut self, stop: CancellationToken) {
        loop {
            if let Err(error) = self.check().await {
                debug!(%error, "cannot compare the log with the booking view; retrying");
            }
            if self.damaged.is_some() {
                break;
            }
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
        tokio::spawn(stop.run_until_cancelled_owned(async move {
            loop {
                tokio::time::sleep(CHECK_INTERVAL).await;
                // Ignore errors here, because a separate task reports unreachable brokers.
                drop(self.check().await);
            }
        }));
    }

    async fn check(&mut self) -> Result<(), ReadError> {
        let Some(checkpoints) = self.read_checkpoints().await else { return Ok(()) };
        let ends = checkpoints.iter().map(|(partition, _)| self.log.end(*partition)).collect::<Vec<_>>();
        let ends = futures::future::try_join_all(ends).await?;
        let mut suspects = Vec::new();
        let mut observations = BTreeMap::new();
        for ((partition, checkpoint), end) in checkpoints.into_iter().zip(ends) {
            let previous = self.observations.get(&partition);
            let is_suspect = needs_comparison(previous, checkpoint, end);
            let has_moved = previous.is_some_and(|it| it.checkpoint != checkpoint);
            let matched_at_end = (is_suspect || !has_moved).then_some(end);
            observations.insert(partition, Observation { checkpoint, matched_at_end });
            suspects.extend(is_suspect.then_some((partition, checkpoint)));
        }
        let damaged = damaged_partitions(&*self.log, &suspects).await?;
        observations.retain(|partition, _| !damaged.contains(partition));
        self.observations = observations;
        if damaged != self.damaged.as_deref().unwrap_or_default() {
            self.report(&damaged);
        }
        self.damaged = Some(damaged);
        Ok(())
    }

    async fn read_checkpoints(&mut self) -> Option<Vec<(Partition, Checkpoint)>> {
        let timed_out = |_| Err(StoreError::Unavailable("Postgres does not respond".to_owned()));
        let read =
            tokio::time::timeout(POSTGRES_TIMEOUT, self.topic.checkpoints()).await.unwrap_or_else(timed_out);
        let was_failing = std::mem::replace(&mut self.is_postgres_failing, read.is_err());
        let is_unchecked = self.damaged.is_none();
        match &read {
            Err(error) if !was_failing => {
                warn!(%error, "cannot check whether Kafka has lost records; retrying");
                if is_unchecked {
                    let why = format!(
                        "cannot check whether Kafka has lost records, so this instance waits for Postgres \
                         (docs/operate/troubleshooting.md, \"Postgres is down\"): {error}"
                    );
                    self.readiness.set(READINESS_COMPONENT, Err(why));
                }
            }
            Ok(_) if was_failing && is_unchecked => self.readiness.set(READINESS_COMPONENT, Ok(())),
            _ => {}
        }
        Some(read.ok()?.into_iter().filter(|(partition, _)| *partition < self.partitions).collect())
    }

    fn report(&self, damaged: &[Partition]) {
        self.risks.send_modify(|risks| risks.has_lost_records = !damaged.is_empty());
        if damaged.is_empty() {
            info!("the booking view no longer has records that the log lacks");
            return self.readiness.set(READINESS_COMPONENT, Ok(()));
        }
        let why = format!(
            "Kafka has lost acknowledged records of partitions {damaged:?}, so sold seats could be sold again: \
             list the lost bookings with `usher projector lost-records` (docs/operate/recovery.md, \"Kafka has lost \
             records\")"
        );
        error!(why, "the log has lost records; commands are refused");
        self.readiness.set(READINESS_COMPONENT, Err(why));
    }
}

/// Runs `usher projector lost-records`.
pub(super) async fn list(config: &Config, accept: bool) -> Result<(), RoleError> {
    let pool = connect::postgres(config)?;
    let log = connect::kafka_log(config)?;
    let mut checkpoints = booking_checkpoints(&pool).await.map_err(other_error)?;
    checkpoints.retain(|(partition, _)| *partition < config.log.partitions);
    let damaged = damaged_partitions(&*log, &checkpoints).await.map_err(other_error)?;
    if damaged.is_empty() {
        info!(topic = config.kafka.topic, "the log has every record that the booking view has applied");
        return Ok(());
    }

    let mut lines = String::new();
    let mut count = 0;
    for &partition in &damaged {
        for change in
            lost_changes(&pool, &*log, partition, config.log.partitions).await.map_err(other_error)?
        {
            lines += &serde_json::to_string(&change).map_err(other_error)?;
            lines.push('\n');
            count += 1;
        }
    }

    // Print the lost bookings first: only the booking view still has them, and `--accept` causes it to be rebuilt.
    let mut output = std::io::stdout();
    let printed = output.write_all(lines.as_bytes()).and_then(|()| output.flush());
    printed.map_err(|error| other_error(format!("standard output: {error}")))?;

    if accept {
        pause_sales(&KeyStore::Database(pool.clone())).await?;
        ProtectedTopic::new(pool, &config.kafka.topic).accept_loss(&damaged).await.map_err(other_error)?;
        info!(
            partitions = ?damaged,
            listed = count,
            "accepted the loss and paused sales: restart all `command` instances, book the lost seats again, and \
             resume sales in the console"
        );
    } else {
        warn!(partitions = ?damaged, listed = count, "the log lacks records that the booking view has; if commands are refused, save the list and add --accept");
    }
    Ok(())
}

/// Pauses sales, and gives the running instances time to notice, because they accept commands again once the loss is
/// accepted.
async fn pause_sales(store: &KeyStore) -> Result<(), RoleError> {
    // The roles would take a register with only the pause for complete, and accept revoked keys.
    let mut register = store.read().await.map_err(other_error)?.ok_or_else(|| {
        other_error(
            "cannot pause sales, because the key store is empty: run `usher migrate` with kafka.brokers set",
        )
    })?;

    register.pause_sales("projector lost-records");
    let stored = store.merge(&register).await;
    stored
        .map_err(|error| other_error(format!("cannot pause sales, so the loss is not accepted: {error}")))?;

    tokio::time::sleep(2 * POLL_INTERVAL).await;
    Ok(())
}
