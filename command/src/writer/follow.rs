//! The followers, which read other writers' records from the log and detect when another writer appends.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use tokio::sync::{Semaphore, watch};
use tokio::time::Instant;
use tracing::{error, warn};
use usher_events::time::Timestamp;
use usher_log::continuity::CheckedReader;
use usher_log::record::Offset;
use usher_log::tenure::FencingToken;
use usher_log::{Log, LogReader, Partition as PartitionId, ReadError};
use usher_telemetry::LogContext;

use super::inbox::Sender;
use super::state::DecodedRecord;
use super::threads::WriterInput;

/// The maximum number of record batches per partition that wait to be applied to the writer's state.
const MAX_PENDING_BATCHES: usize = 4;
/// How often an owner checks whether another writer has appended to its partition.
const END_OFFSET_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The log counts as unreachable once a request for its end offset has taken this long.
const UNREACHABLE_AFTER: Duration = Duration::from_secs(1);
/// The delay before retrying a failed log read.
const READ_RETRY_DELAY: Duration = Duration::from_millis(500);

/// The offset from which a follower must read, if any, and a counter that identifies this instruction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FollowInstruction {
    generation: u64,
    start_offset: Option<Offset>,
    /// The fencing token that the writer has seen before `start_offset`, which the log must still have.
    previous_token: Option<FencingToken>,
}

/// The followers of all partitions. Cheap to clone.
#[derive(Debug, Clone)]
pub(super) struct Followers {
    states: Arc<Vec<FollowerState>>,
    has_group_contact: watch::Sender<bool>,
}

#[derive(Debug)]
struct FollowerState {
    instruction: watch::Sender<FollowInstruction>,
    applied_offset: Arc<AtomicU64>,
    has_caught_up: AtomicBool,
    stop_signal: watch::Sender<bool>,
}

impl Followers {
    /// Instructs the partition's follower to read from `start_offset`, or to stop reading if it is `None`.
    pub(super) fn follow(
        &self,
        partition: PartitionId,
        start_offset: Option<Offset>,
        previous_token: Option<FencingToken>,
    ) {
        if let Some(state) = self.states.get(partition as usize) {
            state.instruction.send_modify(|instruction| {
                *instruction =
                    FollowInstruction { generation: instruction.generation + 1, start_offset, previous_token }
            });
        }
    }

    /// The generation of the follower's current instruction. Records read under an earlier one are stale.
    pub(super) fn instruction_generation(&self, partition: PartitionId) -> u64 {
        self.states.get(partition as usize).map_or(0, |state| state.instruction.borrow().generation)
    }

    /// Stores the offset up to which the partition's records have been applied.
    pub(super) fn set_position(&self, partition: PartitionId, position: Offset, caught_up: bool) {
        if let Some(state) = self.states.get(partition as usize) {
            state.applied_offset.store(position, Ordering::Relaxed);
            state.has_caught_up.fetch_or(caught_up, Ordering::Relaxed);
        }
    }

    /// The offset up to which the partition's records have been applied.
    pub(super) fn position(&self, partition: PartitionId) -> Offset {
        self.states.get(partition as usize).map_or(0, |state| state.applied_offset.load(Ordering::Relaxed))
    }

    /// The partitions that have not yet caught up with the log's end as of startup.
    pub(super) fn lagging_partitions(&self) -> impl Iterator<Item = PartitionId> {
        let behind = |state: &FollowerState| !state.has_caught_up.load(Ordering::Relaxed);
        (0..).zip(self.states.iter()).filter(move |(_, state)| behind(state)).map(|(partition, _)| partition)
    }

    pub(super) fn set_group_contact(&self, has_contact: bool) {
        self.has_group_contact.send_replace(has_contact);
    }

    /// Stops all followers.
    pub(super) fn stop(&self) {
        for state in self.states.iter() {
            state.stop_signal.send_replace(true);
        }
    }
}

/// Starts a follower for each partition, in the current runtime.
pub(super) fn spawn_followers(log: &Arc<dyn Log>, inboxes: &[Sender]) -> Followers {
    let mut states = Vec::with_capacity(inboxes.len());
    let has_group_contact = watch::Sender::new(true);
    let started_at = Instant::now();
    for (partition, inbox) in (0..).zip(inboxes) {
        let (instruction, instructions) =
            watch::channel(FollowInstruction { generation: 0, start_offset: None, previous_token: None });
        let (stop_signal, stops) = watch::channel(false);
        let applied_offset = Arc::new(AtomicU64::new(0));
        states.push(FollowerState {
            instruction,
            applied_offset: Arc::clone(&applied_offset),
            has_caught_up: AtomicBool::new(false),
            stop_signal,
        });

        let follower = Follower {
            partition,
            log: Arc::clone(log),
            inbox: inbox.clone(),
            instructions,
            applied_offset,
            started_at,
        };
        let polling =
            poll_end_without_group(partition, Arc::clone(log), inbox.clone(), has_group_contact.subscribe());
        tokio::spawn(async move {
            let mut stops = stops;
            tokio::select! {
                () = LogContext::partition(partition).scope(follower.run()) => {}
                () = polling => {}
                _ = stops.wait_for(|stopped| *stopped) => {}
            }
        });
    }

    Followers { states: Arc::new(states), has_group_contact }
}

/// Reports the end offset while the consumer group is out of contact. Only that shows a writer between two tenures that
/// no other instance has taken over.
async fn poll_end_without_group(
    partition: PartitionId,
    log: Arc<dyn Log>,
    inbox: Sender,
    mut has_group_contact: watch::Receiver<bool>,
) {
    while has_group_contact.wait_for(|has_contact| !has_contact).await.is_ok() {
        if let Ok(end) = log.end(partition).await {
            drop(inbox.send(WriterInput::EndOffsetSeen(partition, end)));
        }
        tokio::time::sleep(READ_RETRY_DELAY).await;
    }
}

struct Follower {
    partition: PartitionId,
    log: Arc<dyn Log>,
    inbox: Sender,
    instructions: watch::Receiver<FollowInstruction>,
    applied_offset: Arc<AtomicU64>,
    /// When all followers started. They poll at whole intervals after that, so that one request to Kafka serves all.
    started_at: Instant,
}

impl Follower {
    async fn run(mut self) {
        // Wait for the first instruction, which is sent once the snapshot is loaded. An end offset read
        // earlier could lie before the snapshot.
        if self.instructions.changed().await.is_err() {
            return;
        }
        let end = self.report_end_offset().await;

        // The writer discards a snapshot that is ahead of the log. Reading from it would fail, and halt the partition.
        let is_within_log = |order: &FollowInstruction| order.start_offset.is_none_or(|from| from <= end);
        if self.instructions.wait_for(is_within_log).await.is_err() {
            return;
        }

        loop {
            let order = *self.instructions.borrow_and_update();
            let ended = match order.start_offset {
                Some(from) => self.read(order.generation, from, order.previous_token).await,
                None => self.watch_end_offset().await,
            };
            if ended {
                return;
            }
        }
    }

    /// Sends the writer the end offset that it must reach before it may take over, and returns it.
    async fn report_end_offset(&self) -> Offset {
        let mut warned = false;
        loop {
            match self.log.end(self.partition).await {
                Ok(end) => {
                    drop(self.inbox.send(WriterInput::CatchUpTo(self.partition, end)));
                    return end;
                }
                Err(fault) => {
                    if !warned {
                        warn!(partition = self.partition, %fault, "failed to read the log's end offset; retrying");
                        warned = true;
                    }
                    tokio::time::sleep(READ_RETRY_DELAY).await;
                }
            }
        }
    }

    /// Reads the log until the next instruction arrives. Returns true if the follower must stop.
    async fn read(&mut self, round: u64, from: Offset, previous: Option<FencingToken>) -> bool {
        let credit = Arc::new(Semaphore::new(MAX_PENDING_BATCHES));
        let mut reader = CheckedReader::new(Arc::clone(&self.log), self.partition, from, previous);
        let mut failing = false;

        loop {
            let Ok(permit) = Arc::clone(&credit).acquire_owned().await else { return true };
            let batch = tokio::select! {
                changed = self.instructions.changed() => return changed.is_err(),
                batch = reader.next() => batch,
            };

            match batch {
                Ok(records) => {
                    failing = false;
                    let partition = self.partition;
                    let records = records.into_iter().map(DecodedRecord::from).collect();
                    if self
                        .inbox
                        .send(WriterInput::RecordsRead { partition, round, records, permit })
                        .is_err()
                    {
                        return true;
                    }
                }
                Err(ReadError::Retryable(fault)) => {
                    if !failing {
                        warn!(partition = self.partition, %fault, "failed to read the log; retrying");
                    }
                    failing = true;
                    tokio::time::sleep(READ_RETRY_DELAY).await;
                }
                Err(ReadError::Terminal(fault)) => {
                    error!(partition = self.partition, %fault, "cannot continue reading the partition");
                    let partition = self.partition;
                    let has_diverged = reader.has_diverged();
                    drop(self.inbox.send(WriterInput::ReadFailed { partition, error: fault, has_diverged }));
                    return self.instructions.changed().await.is_err();
                }
            }
        }
    }

    /// Polls the end offset while this instance is the writer, to detect appends by another, lost records and
    /// outages. Returns true if the follower must stop.
    async fn watch_end_offset(&self) -> bool {
        let mut instructions = self.instructions.clone();
        loop {
            let report = tokio::select! {
                changed = instructions.changed() => return changed.is_err(),
                report = self.next_end_offset_report() => report,
            };
            if self.inbox.send(report).is_err() {
                return true;
            }
        }
    }

    async fn next_end_offset_report(&self) -> WriterInput {
        let into_interval_ms = self.started_at.elapsed().as_millis() % END_OFFSET_POLL_INTERVAL.as_millis();
        let into_interval = Duration::from_millis(u64::try_from(into_interval_ms).unwrap_or(0));
        tokio::time::sleep(END_OFFSET_POLL_INTERVAL.saturating_sub(into_interval)).await;

        let confirmed = self.applied_offset.load(Ordering::Relaxed);
        let asked_at = Timestamp::now();
        let mut lookup = self.log.end(self.partition);
        let end = match tokio::time::timeout(UNREACHABLE_AFTER, &mut lookup).await {
            Ok(end) => end,
            Err(_) => {
                drop(self.inbox.send(WriterInput::LogUnreachable(self.partition, asked_at)));
                lookup.await
            }
        };
        match end {
            Ok(end) if end < confirmed => WriterInput::LogShortened(self.partition),
            Ok(end) => WriterInput::EndOffsetSeen(self.partition, end),
            Err(_) => WriterInput::LogUnreachable(self.partition, asked_at),
        }
    }
}
