//! The loop that keeps one view of one partition up to date with the log.

mod defer;
mod verify;

use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};
use tracing::{debug, error, info, warn};
use usher_events::time::Timestamp;
use usher_log::record::{Offset, StoredRecord};
use usher_log::{Log, Partition, ReadError};
use usher_reach::backoff::Backoff;

use crate::ahead::{Ahead, Step};
use crate::dead_letter::{DeadLetter, DeadLetters};
use crate::judge::Judged;
use crate::lag::{self, LagTracker, LagTrackers};
use crate::store::{Batch, Changed, Checkpoint, Stop, Store, StoreError};
use crate::traced;

pub use crate::admin::{Inspected, inspect, resume, skip};
pub use crate::announcer::Announcer;

/// How long to wait after something could not be reached: at first, at most.
const BACK_OFF: Backoff =
    Backoff::new(Duration::from_millis(100), Duration::from_secs(5)).with_jitter(0.5, 1.5);
/// How often a stopped projection looks whether it may go on, and an idle one
/// whether the store still is where it was.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// What a9d1706 gives as the reason where it meets an event of a newer build.
const UNKNOWN_THEN: &str = "unknown event";

/// All projections of this process.
pub struct Projections {
    log: Arc<dyn Log>,
    partitions: u32,
    letters: Arc<dyn DeadLetters>,
    announcer: Announcer,
    stop: CancellationToken,
    tasks: TaskTracker,
    trackers: LagTrackers,
}

impl Projections {
    /// Starts one loop for each store and partition, in the current runtime.
    pub fn start(
        log: &Arc<dyn Log>,
        partitions: u32,
        stores: Vec<Arc<dyn Store>>,
        letters: &Arc<dyn DeadLetters>,
        announcer: &Announcer,
    ) -> Self {
        let projections = Self {
            log: Arc::clone(log),
            partitions,
            letters: Arc::clone(letters),
            announcer: announcer.clone(),
            stop: CancellationToken::new(),
            tasks: TaskTracker::new(),
            trackers: LagTrackers::default(),
        };
        stores.into_iter().for_each(|store| projections.add(&store));
        let looking = lag::look(Arc::clone(log), Arc::clone(&projections.trackers));
        projections.tasks.spawn(projections.stop.clone().run_until_cancelled_owned(looking));
        projections
    }

    /// Starts the loops of one more store.
    pub fn add(&self, store: &Arc<dyn Store>) {
        let troubled = Arc::new(AtomicUsize::new(0));
        for partition in 0..self.partitions {
            let tracker = lag::register(&mut self.trackers.lock(), store.projection(), partition);
            let projection = Projection {
                log: Arc::clone(&self.log),
                store: Arc::clone(store),
                letters: Arc::clone(&self.letters),
                announcer: self.announcer.clone(),
                stop: self.stop.clone(),
                partition,
                partitions: self.partitions,
                tracker,
                troubled: Arc::clone(&troubled),
            };
            self.tasks.spawn(projection.run());
        }
    }

    /// Projects only `partitions` from now on, and reports only on them. Until this
    /// is called, all are projected. A step under way is finished first.
    pub fn assign(&self, partitions: &BTreeSet<Partition>) {
        self.trackers.lock().iter().for_each(|tracker| tracker.assign(partitions));
    }

    /// Whether every view that goes on has once had all that was in the log.
    pub fn caught_up(&self) -> bool {
        self.trackers.lock().iter().all(|tracker| tracker.has_had_all() || tracker.stopped().is_some())
    }

    /// How many records the view that has the most to do is behind the log, as
    /// far as is known.
    pub fn most_behind(&self) -> u64 {
        self.trackers.lock().iter().filter_map(|tracker| tracker.lag()).max().unwrap_or(0)
    }

    /// Which projections stand still until somebody acts, and why.
    pub fn stopped(&self) -> Vec<String> {
        self.trackers.lock().iter().filter_map(|tracker| tracker.stopped()).collect()
    }

    /// Which projections have not moved for a while, though there is something
    /// to do, and why. They go on by themselves as soon as they can.
    pub fn standing_still(&self) -> Vec<String> {
        self.trackers.lock().iter().filter_map(|tracker| tracker.stands_still()).collect()
    }

    /// Which projections are deliberately waiting for a stampede to pass.
    pub fn deferred(&self) -> Vec<String> {
        self.trackers.lock().iter().filter_map(|tracker| tracker.deferred()).collect()
    }

    /// Ends all loops; a step under way is finished first. A step is never
    /// dropped half way: a database connection would keep its transaction.
    pub async fn stop(self) {
        self.stop.cancel();
        self.tasks.close();
        self.tasks.wait().await;
    }
}

struct Projection {
    log: Arc<dyn Log>,
    store: Arc<dyn Store>,
    letters: Arc<dyn DeadLetters>,
    announcer: Announcer,
    stop: CancellationToken,
    partition: Partition,
    /// How many the log has.
    partitions: u32,
    tracker: Arc<LagTracker>,
    /// How many partitions of this projection cannot be updated.
    troubled: Arc<AtomicUsize>,
}

/// Why a round ended.
enum Ended {
    /// The stored checkpoint is another than thought: read it again.
    Refused,
    /// Something is away.
    Unavailable(String),
    /// The log cannot be read from here, now or later.
    Unreadable(String),
    /// A record cannot be applied.
    Poison(Box<StoredRecord>, String),
    /// Told to stop.
    Stopped,
}

impl From<StoreError> for Ended {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::Refused => Self::Refused,
            other => Self::Unavailable(other.to_string()),
        }
    }
}

impl From<ReadError> for Ended {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Retryable(_) => Self::Unavailable(error.to_string()),
            ReadError::Terminal(_) => Self::Unreadable(error.to_string()),
        }
    }
}

/// Why a halt could not be recorded.
#[derive(Debug, thiserror::Error)]
enum HaltError {
    #[error("{0}")]
    DeadLetter(String),
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// An outage is told once, at its start and at its end, however often it is
/// tried in between.
#[derive(Default)]
struct Outage {
    told: bool,
    refused: bool,
    failures: u32,
}

impl Outage {
    fn over(&mut self) -> bool {
        self.failures = 0;
        self.refused = false;
        std::mem::take(&mut self.told)
    }

    /// How long to wait before the next attempt.
    fn wait(&mut self) -> Duration {
        let wait = BACK_OFF.jittered(self.failures, rand::random());
        self.failures = self.failures.saturating_add(1);
        wait
    }
}

impl Projection {
    async fn run(mut self) {
        let shutdown = self.stop.clone();
        while let Some(revoked) = self.tracker.next_assignment(&shutdown).await {
            self.stop = revoked;
            self.run_while_assigned().await;
        }
    }

    async fn run_while_assigned(&self) {
        let (store, log, partition) = (Arc::clone(&self.store), Arc::clone(&self.log), self.partition);
        let _maintenance =
            AbortOnDropHandle::new(tokio::spawn(async move { store.maintain(&*log, partition).await }));
        let (mut outage, mut suspected) = (Outage::default(), None);
        while !self.stop.is_cancelled() {
            match self.round(&mut outage).await {
                Ended::Stopped => break,
                Ended::Refused => self.elsewhere(&mut outage).await,
                Ended::Unavailable(reason) => self.stand_still(&mut outage, &reason).await,
                Ended::Unreadable(reason) => {
                    if !outage.told {
                        let (projection, partition) = (self.store.projection(), self.partition);
                        error!(projection, partition, reason, "this projection cannot continue reading");
                    }
                    self.note_stopped(&reason);
                    self.stand_still(&mut outage, &reason).await;
                }
                // Where the store was emptied, no record fits until it is filled again.
                Ended::Poison(record, _) if suspected.replace(record.offset) != Some(record.offset) => {}
                Ended::Poison(record, reason) => {
                    if let Err(error) = self.halt(*record, reason, &outage).await {
                        self.stand_still(&mut outage, &error.to_string()).await;
                    }
                }
            }
        }
        if outage.over() {
            self.troubled.fetch_sub(1, Ordering::Relaxed);
        }
    }

    /// Another projector was faster, or the store went back: both are fine
    /// once, and twice without a step in between is worth a pause.
    async fn elsewhere(&self, outage: &mut Outage) {
        metrics::counter!("usher_projection_refused_total", &self.labels()).increment(1);
        let (projection, partition) = (self.store.projection(), self.partition);
        debug!(projection, partition, "another process advanced this view; reloading its checkpoint");
        if std::mem::replace(&mut outage.refused, true) {
            self.pause(outage.wait()).await;
        }
    }

    async fn stand_still(&self, outage: &mut Outage, reason: &str) {
        self.tracker.is_troubled(reason);
        if !outage.told {
            let (projection, partition) = (self.store.projection(), self.partition);
            // What is away is away for all partitions: the first one says so.
            if self.troubled.fetch_add(1, Ordering::Relaxed) == 0 {
                warn!(projection, partition, reason, "the view cannot be updated; retrying");
            } else {
                debug!(projection, partition, reason, "the view cannot be updated; retrying");
            }
        }
        outage.told = true;
        self.pause(outage.wait()).await;
    }

    /// Waits, unless told to stop.
    async fn pause(&self, wait: Duration) {
        self.stop.run_until_cancelled(tokio::time::sleep(wait)).await;
    }

    /// Reads the checkpoint, then applies what follows until something is wrong.
    async fn round(&self, outage: &mut Outage) -> Ended {
        match self.rounds(outage).await {
            Ok(never) => match never {},
            Err(ended) => ended,
        }
    }

    async fn rounds(&self, outage: &mut Outage) -> Result<std::convert::Infallible, Ended> {
        let mut rebuild_until =
            self.stop.run_until_cancelled(self.verify()).await.ok_or(Ended::Stopped)??;
        let mut checkpoint = self.begin().await?;
        let mut ahead = Ahead::read(&self.log, self.partition, checkpoint, &*self.store);
        loop {
            if self.stop.is_cancelled() {
                return Err(Ended::Stopped);
            }
            if let Some(until) = rebuild_until
                && self.finish_rebuild(checkpoint, until).await?
            {
                rebuild_until = None;
            }
            self.tracker.is_at(checkpoint.position);
            self.wait_while_deferred(&checkpoint).await?;
            self.step(&mut ahead, &mut checkpoint).await?;
            if rebuild_until.is_none() {
                self.tracker.goes_on();
            }
            if outage.over() {
                let (projection, partition, position) =
                    (self.store.projection(), self.partition, checkpoint.position);
                if self.troubled.fetch_sub(1, Ordering::Relaxed) == 1 {
                    info!(
                        projection,
                        partition, position, "resumed; all partitions of this projection have recovered"
                    );
                } else {
                    debug!(projection, partition, position, "resumed");
                }
            }
        }
    }

    /// The stored checkpoint, once the projection is not stopped.
    async fn begin(&self) -> Result<Checkpoint, Ended> {
        let mut told = false;
        while let Some(stop) = self.store.stopped(self.partition).await? {
            if self.is_obsolete(&stop).await? {
                info!(projection = self.store.projection(), partition = self.partition, %stop, "trying again");
                resume(&*self.store, self.partition, "usher").await?;
                continue;
            }
            if !told {
                error!(
                    projection = self.store.projection(),
                    partition = self.partition,
                    offset = stop.offset,
                    reason = stop.reason,
                    "this projection has stopped: an operator must resume it or skip the record"
                );
                told = true;
            }
            self.gauge_stopped(1.0);
            self.note_stopped(&stop);
            self.pause(LOOK_EVERY).await;
            if self.stop.is_cancelled() {
                return Err(Ended::Stopped);
            }
        }
        self.gauge_stopped(0.0);
        Ok(self.store.recover(self.partition).await?)
    }

    /// Whether the projection had stopped for what is no hindrance here: an event
    /// that the build of then did not know, or a record that somebody else has
    /// applied meanwhile.
    async fn is_obsolete(&self, stop: &Stop) -> Result<bool, StoreError> {
        let was_too_old = stop.reason.contains(UNKNOWN_THEN);
        Ok(was_too_old || self.store.position(self.partition).await? > stop.offset)
    }

    async fn step(&self, ahead: &mut Ahead, checkpoint: &mut Checkpoint) -> Result<(), Ended> {
        tokio::select! {
            step = ahead.next() => self.apply(step?, checkpoint).await,
            () = self.stop.cancelled() => Err(Ended::Stopped),
            () = tokio::time::sleep(LOOK_EVERY) => self.still_there(checkpoint).await,
        }
    }

    /// A store that lost its last second is noticed also when nothing comes.
    async fn still_there(&self, checkpoint: &Checkpoint) -> Result<(), Ended> {
        let stored = self.store.position(self.partition).await?;
        if stored == checkpoint.position { Ok(()) } else { Err(Ended::Refused) }
    }

    async fn apply(&self, step: Step, checkpoint: &mut Checkpoint) -> Result<(), Ended> {
        let Step { records, judged: Judged { batch, voids, mut poison, newer } } = step;
        self.verify_continuity(*checkpoint, &voids).await?;
        self.count_voids(&voids);
        if batch.to.position > checkpoint.position {
            match self.store.apply(&batch).await {
                Ok(()) => {
                    *checkpoint = batch.to;
                    self.announce(&batch);
                    traced::tell(&records, self.store.projection());
                }
                Err(StoreError::Poison { offset, reason }) => {
                    self.apply_before(&batch, offset).await?;
                    poison = Some((offset, reason));
                }
                Err(error) => return Err(error.into()),
            }
        }
        let Some((offset, reason)) = poison else {
            // Nothing is noted in the store: a newer projector beside this one goes on there.
            let unreadable = |(offset, reason)| Err(Ended::Unreadable(format!("offset {offset}: {reason}")));
            return newer.map_or(Ok(()), unreadable);
        };
        let record = records.into_iter().find(|stored| stored.offset == offset);
        Err(record.map_or(Ended::Refused, |record| Ended::Poison(Box::new(record), reason)))
    }

    /// Applies what precedes a poison event in its batch, so that the
    /// projection stands exactly before it.
    async fn apply_before(&self, batch: &Batch, offset: Offset) -> Result<(), Ended> {
        let stored = self.store.checkpoint(self.partition).await?;
        if let Some(part) = batch.between(stored, offset) {
            self.store.apply(&part).await?;
        }
        let mut applied = batch.clone();
        applied.events.retain(|located| located.offset < offset);
        applied.to.position = offset;
        self.announce(&applied);
        Ok(())
    }

    fn count_voids(&self, voids: &[Offset]) {
        if let Some(first) = voids.first() {
            let name = self.store.projection();
            metrics::counter!("usher_void_records_total", "reader" => name).increment(voids.len() as u64);
            let count = voids.len();
            warn!(
                projection = name,
                partition = self.partition,
                first,
                count,
                "ignored records from a fenced writer"
            );
        }
    }

    /// Stops loudly: copies the record to the dead letters, and keeps why.
    async fn halt(&self, record: StoredRecord, reason: String, outage: &Outage) -> Result<(), HaltError> {
        let (projection, partition) = (self.store.projection(), self.partition);
        let stop = Stop { offset: record.offset, reason: reason.clone(), at: Timestamp::now() };
        if !outage.told {
            let offset = stop.offset;
            error!(projection, partition, offset, reason, "a record cannot be applied: stopping");
        }
        self.gauge_stopped(1.0);
        self.note_stopped(&stop);
        let letter = DeadLetter { projection, partition, record, reason };
        self.letters.put(&letter).await.map_err(HaltError::DeadLetter)?;
        Ok(self.store.stop(partition, &stop).await?)
    }

    fn announce(&self, batch: &Batch) {
        let mut openings: Vec<_> = batch.events.iter().map(|located| &located.opening).collect();
        openings.sort_unstable();
        openings.dedup();
        metrics::counter!("usher_projected_events_total", &self.labels())
            .increment(batch.events.len() as u64);
        let openings = openings.into_iter().cloned().collect();
        self.announcer.announce(Changed { partition: self.partition, position: batch.to.position, openings });
    }

    fn note_stopped(&self, why: &impl Display) {
        let (projection, partition) = (self.store.projection(), self.partition);
        self.tracker.is_stopped(format!("{projection} of partition {partition}: {why}"));
    }

    fn gauge_stopped(&self, value: f64) {
        metrics::gauge!("usher_projection_stopped", &self.labels()).set(value);
    }

    fn labels(&self) -> [(&'static str, String); 2] {
        [("projection", self.store.projection().to_owned()), ("partition", self.partition.to_string())]
    }
}
