//! Publishes the public events to a Kafka topic.
//!
//! ```text
//!   log partition 0 -> follower --+
//!   log partition 1 -> follower --+--> bounded queue --> one transaction at a time --> topic
//! ```
//!
//! A consumer group elects one projector to publish, and the transactional id fences the others. The topic is the only
//! record of progress: each message names the log record that it came from, so there is no checkpoint that could
//! disagree with the topic. A session is one attempt to publish. Any failure ends it, and the next session reads the
//! topic to find where to continue. It reads the log from its beginning only if the log or the topic was replaced.

mod election;
mod follower;
mod origin;
mod problems;
mod progress;
mod recovery;

use std::convert::Infallible;
use std::path::PathBuf;
use std::time::Duration;

use futures::future::try_join_all;
use parking_lot::Mutex;
use tokio::runtime::Handle;
use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tracing::info;
use usher_http::server::Readiness;
use usher_log::kafka::{
    EventTopic, EventTopicError, KafkaConfig, KafkaConfigError, KafkaLog, OutgoingMessage,
};
use usher_log::record::Offset;
use usher_log::{Partition, ReadError};
use usher_outbound::backoff::Backoff;

use self::election::Election;
use self::problems::{Problems, Scope};
use self::progress::{Progress, Uncommitted};
use crate::translator::{Selection, TranslationError, Translator};

/// The capacity of the queue of batches, and the maximum number of batches in one transaction.
const MAX_QUEUED_BATCHES: usize = 32;
/// The shortest time between the starts of two transactions, which bounds their cost for the brokers.
const COMMIT_INTERVAL: Duration = Duration::from_millis(100);
const RESTART_BACKOFF: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(30));
/// A session that lasts this long counts as healthy even if it published nothing. That resets the restart backoff and
/// clears the previous session's error.
const STABLE_SESSION: Duration = Duration::from_secs(120);

/// Why a publishing session ended.
#[derive(Debug, thiserror::Error)]
enum PublishError {
    #[error(transparent)]
    Topic(#[from] EventTopicError),
    #[error(transparent)]
    Config(#[from] KafkaConfigError),
    #[error(transparent)]
    Log(#[from] ReadError),
    #[error(transparent)]
    Translation(#[from] TranslationError),
    #[error("partition {0} of the log was replaced while it was being published")]
    LogReplaced(Partition),
    #[error("partition {0} of the public topic no longer has its last events; publishing them again")]
    TopicBehind(Partition),
    #[error("an event cannot be encoded: {0}")]
    Encode(#[from] serde_json::Error),
    #[error(
        "message {offset} in partition {partition} of the public topic is unreadable: {cause}; upgrade this \
         instance, or set `kafka.events_topic` to a new topic"
    )]
    Unreadable { partition: Partition, offset: Offset, cause: serde_json::Error },
}

impl PublishError {
    /// Whether the next session can continue from this one's place in the log.
    fn keeps_progress(&self) -> bool {
        match self {
            Self::Topic(_)
            | Self::Config(_)
            | Self::Log(ReadError::Retryable(_))
            | Self::Unreadable { .. } => true,
            Self::Log(ReadError::Terminal(_))
            | Self::Translation(_)
            | Self::LogReplaced(_)
            | Self::TopicBehind(_)
            | Self::Encode(_) => false,
        }
    }
}

/// The settings of the publisher in one projector.
pub struct Publisher {
    /// The connection to the Kafka brokers, and the log's topic.
    pub kafka: KafkaConfig,
    /// The topic to publish to.
    pub topic: String,
    /// The consumer group that elects the publisher.
    pub group: String,
    /// The records to skip, from `writer.pass_over`.
    pub excluded_records: Vec<(Partition, Offset)>,
    /// The preferred directory for the state of closed openings.
    pub spill_dir: PathBuf,
    /// Where the publisher reports its problems for `/health/ready`. They mark the projector as degraded, never as
    /// unready, because the views do not depend on publishing.
    pub readiness: Readiness,
}

/// What the followers of one publishing session share.
struct Session<'a> {
    progress: &'a Progress,
    topic: EventTopic,
    /// Messages to commit. A batch is never split between transactions.
    batches: mpsc::Sender<Vec<OutgoingMessage>>,
    problems: &'a Problems,
}

impl Publisher {
    /// Runs the publisher until `stop` is cancelled. It gets its own thread, so that it never blocks the views.
    pub fn spawn(self, stop: CancellationToken) -> JoinHandle<()> {
        let runtime = Handle::current();
        tokio::task::spawn_blocking(move || {
            let problems = Problems::new(self.readiness.clone(), self.topic.clone());
            let (sender, election) = watch::channel(Election::Undecided);
            let running = futures::future::join(
                election::participate(&self.kafka, &self.group, sender, &problems),
                self.publish_while_elected(election, &problems),
            );
            runtime.block_on(stop.run_until_cancelled(running));
        })
    }

    async fn publish_while_elected(&self, mut election: watch::Receiver<Election>, problems: &Problems) {
        let mut failures = 0;
        let mut progress = None;
        while election.wait_for(|election| *election == Election::Won).await.is_ok() {
            let started_at = Instant::now();
            // Keep publishing while the election is undecided. That is safe, because a successor would fence this
            // instance.
            let failure = tokio::select! {
                failure = self.take_over_and_publish(&mut progress, problems) => Some(failure),
                _ = election.wait_for(|election| *election == Election::Lost) => None,
            };
            progress.take_if(|_| failure.as_ref().is_none_or(|(_, error)| !error.keeps_progress()));

            let Some((scope, error)) = failure else {
                info!("another projector publishes the events now");
                problems.retain(&[Scope::Election]);
                continue;
            };

            problems.report(scope, &error);
            failures = if started_at.elapsed() < STABLE_SESSION { failures } else { 0 };
            tokio::time::sleep(RESTART_BACKOFF.delay(failures)).await;
            failures += 1;

            progress.take_if(|_| *election.borrow() == Election::Lost);
            if *election.borrow() != Election::Won {
                problems.retain(&[Scope::Election]);
            }
        }
    }

    /// Takes over the topic and publishes until the session fails. Returns the error and its scope.
    async fn take_over_and_publish(
        &self,
        progress: &mut Option<Progress>,
        problems: &Problems,
    ) -> (Scope, PublishError) {
        let topic = match EventTopic::take_over(&self.kafka, &self.topic).await {
            Ok(topic) => topic,
            Err(error) => return (Scope::Takeover, error.into()),
        };
        info!(topic = self.topic, "this projector publishes the events now");
        // Keep reporting the previous session's error until this one has committed or has lasted `STABLE_SESSION`.
        problems.retain(&[Scope::Election, Scope::Session]);
        let Err(error) = self.publish(topic, progress, problems).await;
        (Scope::Session, error)
    }

    fn start_of_log(&self) -> Result<Progress, PublishError> {
        info!(topic = self.topic, "reading the log from its beginning to derive the public events");
        let selection =
            Selection { opening: None, excluded_records: self.excluded_records.clone(), has_gaps: true };
        Ok(Progress {
            log: KafkaLog::new(self.kafka.clone())?,
            translator: Mutex::new(Translator::new(selection, &[&self.spill_dir, &std::env::temp_dir()])),
            uncommitted: Uncommitted::default(),
            untranslatable: Mutex::default(),
        })
    }

    async fn publish(
        &self,
        topic: EventTopic,
        progress: &mut Option<Progress>,
        problems: &Problems,
    ) -> Result<Infallible, PublishError> {
        let progress = match progress {
            Some(progress) => progress,
            none => none.insert(self.start_of_log()?),
        };
        let (batches, queue) = mpsc::channel(MAX_QUEUED_BATCHES);
        let session = Session { progress, topic, batches, problems };
        let followers = (0..self.kafka.partitions).map(|partition| follower::follow(&session, partition));
        let (_, never) = tokio::try_join!(try_join_all(followers), commit_batches(&session, queue))?;
        Ok(never)
    }
}

impl Session<'_> {
    /// Queues `batch` for the next transaction, waiting while the queue is full.
    async fn enqueue(&self, batch: Vec<OutgoingMessage>) {
        if !batch.is_empty() {
            // Ignore a send error: the queue closes only after a failed commit, and that error ends the session.
            drop(self.batches.send(batch).await);
        }
    }
}

async fn commit_batches(
    session: &Session<'_>,
    mut queue: mpsc::Receiver<Vec<OutgoingMessage>>,
) -> Result<Infallible, PublishError> {
    let mut batches: Vec<Vec<OutgoingMessage>> = Vec::new();
    loop {
        let received =
            tokio::time::timeout(STABLE_SESSION, queue.recv_many(&mut batches, MAX_QUEUED_BATCHES)).await;
        let next_commit_at = Instant::now() + COMMIT_INTERVAL;
        if received.is_ok() {
            let ends: Vec<_> = batches.iter().filter_map(|batch| Uncommitted::end_of(batch)).collect();
            let messages: Vec<_> = batches.drain(..).flatten().collect();
            let count = messages.len() as u64;
            session.topic.commit(messages).await?;
            ends.into_iter()
                .for_each(|(partition, end)| session.progress.uncommitted.confirm(partition, end));
            metrics::counter!("usher_events_published_total").increment(count);
        }
        session.problems.clear(Scope::Session);
        tokio::time::sleep_until(next_commit_at).await;
    }
}
