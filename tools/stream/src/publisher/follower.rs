//! Follows one partition of the log, and queues its public events.

use std::time::{Duration, Instant};

use usher_log::record::{Offset, StoredRecord};
use usher_log::{Log, Partition, ReadError};
use usher_projector::deferral::Deferral;
use usher_projector::lineage::checkpoint_matches_log;

use super::origin::Origin;
use super::problems::Scope;
use super::progress::Progress;
use super::{PublishError, Session, recovery};
use crate::cursor::ResumableEvent;
use crate::translator::TranslationError;

/// How often the log's end is measured, and how long to wait after a read error.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Publishes the events of `partition`. If a record cannot be translated, reports the problem and returns `Ok`, so
/// that the other partitions continue.
pub(super) async fn follow(session: &Session<'_>, partition: Partition) -> Result<(), PublishError> {
    let Progress { log, translator, uncommitted, untranslatable } = session.progress;
    let scope = Scope::Partition(partition);
    let translated = translator.lock().checkpoint(partition);
    if !checkpoint_matches_log(log, partition, translated).await? {
        return Err(PublishError::LogReplaced(partition));
    }

    let from = recovery::recover(session, partition).await?;
    let missing =
        uncommitted.missing_after(partition, from).map_err(|_| PublishError::TopicBehind(partition))?;
    for batch in missing {
        session.enqueue(batch).await;
    }

    if let Some(problem) = untranslatable.lock().get(&partition) {
        session.problems.report(scope, problem);
        return Ok(());
    }

    let mut follower = Follower::new(session, partition, from);
    let mut reader = log.read(partition, translated.position);
    loop {
        let read = match follower.wait_while_deferred().await {
            Ok(()) => tokio::time::timeout(2 * POLL_INTERVAL, reader.next()).await.unwrap_or(Ok(Vec::new())),
            Err(error) => Err(error),
        };
        match read {
            Ok(records) => match follower.publish(&records).await {
                Err(PublishError::Translation(error)) if stops_only_its_partition(&error) => {
                    session.problems.report(scope, &error);
                    return Ok(());
                }
                published => published.map(|()| session.problems.clear(scope))?,
            },
            Err(error @ ReadError::Retryable(_)) => {
                session.problems.report(scope, &error);
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            Err(error @ ReadError::Terminal(_)) => return Err(error.into()),
        }
    }
}

fn stops_only_its_partition(error: &TranslationError) -> bool {
    matches!(error, TranslationError::Invalid { .. } | TranslationError::Newer { .. })
}

struct Follower<'a> {
    session: &'a Session<'a>,
    partition: Partition,
    /// The log offset from which to publish. The events of earlier records were in the topic when the session began.
    from: Offset,
    deferral: Deferral,
    /// The log's end offset at the last measurement, and when that was.
    last_measurement: Option<(Offset, Instant)>,
    lag: metrics::Gauge,
}

impl<'a> Follower<'a> {
    fn new(session: &'a Session<'a>, partition: Partition, from: Offset) -> Self {
        let mut deferral = Deferral::default();
        // `Deferral` pauses only a reader that has recently caught up. Mark this one as caught up, so that a burst of
        // writes also pauses its initial replay of the log.
        deferral.record_caught_up(Instant::now());
        let lag = metrics::gauge!("usher_events_lag_records", "partition" => partition.to_string());
        Self { session, partition, from, deferral, last_measurement: None, lag }
    }

    /// Pauses while the log grows rapidly, as the analytics view does, to keep broker and CPU capacity free for
    /// visitors.
    async fn wait_while_deferred(&mut self) -> Result<(), ReadError> {
        loop {
            if self.last_measurement.is_none_or(|(_, at)| at.elapsed() >= POLL_INTERVAL) {
                self.measure_lag().await?;
            }
            if !self.deferral.should_defer(Instant::now()) {
                return Ok(());
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    async fn measure_lag(&mut self) -> Result<(), ReadError> {
        let end = self.session.progress.log.end(self.partition).await?;
        let now = Instant::now();
        let position = self.session.progress.translator.lock().checkpoint(self.partition).position;
        self.deferral.record_log_end(end, now);
        if self.last_measurement.replace((end, now)).is_some_and(|(previous_end, _)| position >= previous_end)
        {
            self.deferral.record_caught_up(now);
        }
        #[allow(clippy::cast_precision_loss, reason = "a gauge")]
        self.lag.set(end.saturating_sub(position.max(self.from)) as f64);
        Ok(())
    }

    /// Queues the events of `records`, including those before a record that cannot be translated.
    async fn publish(&self, records: &[StoredRecord]) -> Result<(), PublishError> {
        let Self { session, partition, from, .. } = *self;
        self.check_log_is_the_same(records).await?;

        let mut batch = Vec::new();
        let mut encoded = Ok(());
        let translated =
            session.progress.translator.lock().translate(partition, records, from, |events, checkpoint| {
                if encoded.is_ok() {
                    let events = ResumableEvent::for_record(partition, events, checkpoint);
                    let events = events.map(|it| (it.event.data.context.opening.clone(), it));
                    encoded = Origin::Record(checkpoint).encode(partition, events, &mut batch);
                }
            });
        encoded?;

        // Record the outcome before waiting, because the session may end meanwhile and the translator has moved on.
        session.progress.uncommitted.add(&batch);
        match &translated {
            Err(error) if stops_only_its_partition(error) => {
                session.progress.untranslatable.lock().insert(partition, error.to_string());
            }
            Err(_) => return Ok(translated?),
            Ok(()) => {}
        }

        session.enqueue(batch).await;
        Ok(translated?)
    }

    /// Fails if the log was restored while the publisher was running. To save reads, it checks only after a sign of a
    /// restore: the log has become shorter, or the next record belongs to another tenure.
    async fn check_log_is_the_same(&self, next: &[StoredRecord]) -> Result<(), PublishError> {
        let Self { session, partition, .. } = *self;
        let checkpoint = session.progress.translator.lock().checkpoint(partition);
        let is_suspect = match next.first() {
            Some(first) => first.record.stamp().tenure != checkpoint.cursor.tenure,
            None => self.last_measurement.is_some_and(|(end, _)| end < checkpoint.position),
        };
        if is_suspect && !checkpoint_matches_log(&session.progress.log, partition, checkpoint).await? {
            return Err(PublishError::LogReplaced(partition));
        }
        Ok(())
    }
}

impl Drop for Follower<'_> {
    fn drop(&mut self) {
        self.lag.set(0.0);
    }
}
