//! The threads that drive the partitions with the real clock and log.

use std::sync::Arc;
use std::thread::JoinHandle;

use tokio::sync::OwnedSemaphorePermit;
use tracing::error;
use usher_events::event::KeyChange;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{AppendReport, Log, Partition as PartitionId};
use usher_opening::Command;

use super::config::WriterConfig;
use super::driver::WriterThread;
use super::follow::{Followers, spawn_followers};
use super::hall_checks::ReservationId;
use super::inbox::{Sender, inbox};
use super::mailbox::{EarlyHeartbeat, Writers};
use super::notices::PresenceThread;
use super::partition::{HashPurpose, Signal, SubmittedCommand, SubmittedQuestion, SubmittedRead};
use super::reply_to::ReplyTo;
use super::snapshots::Snapshots;
use super::state::DecodedRecord;
use crate::presence::Presence;

/// A message to a writer thread.
#[derive(Debug)]
pub(super) enum WriterInput {
    Submit(PartitionId, Box<SubmittedCommand<ReplyTo>>),
    Read(PartitionId, Box<SubmittedRead<ReplyTo>>),
    Question(PartitionId, Box<SubmittedQuestion<ReplyTo>>),
    ReleaseHalls(PartitionId, ReservationId),
    AppendReports(Vec<AppendReport>),
    /// A batch of records that the partition's follower read. `round` identifies the read instruction, so
    /// that stale batches are ignored. The permit limits how many batches are queued.
    RecordsRead {
        partition: PartitionId,
        round: u64,
        records: Vec<DecodedRecord>,
        permit: OwnedSemaphorePermit,
    },
    /// Reading the partition has failed, and cannot continue. `has_diverged` is whether the cause is that the log
    /// lacks a record which this instance has applied.
    ReadFailed {
        partition: PartitionId,
        error: String,
        has_diverged: bool,
    },
    EndOffsetSeen(PartitionId, Offset),
    /// The log has not responded to a request that was made at this time.
    LogUnreachable(PartitionId, Timestamp),
    /// The log's end offset is below the confirmed position.
    LogShortened(PartitionId),
    EarlyHeartbeat(PartitionId, Box<EarlyHeartbeat>),
    CatchUpTo(PartitionId, Offset),
    SetWanted(PartitionId, bool),
    SetAssigned(PartitionId, bool),
    ExpectCompetition(PartitionId),
    Signal(PartitionId, Signal),
    /// A command reporting visitors who timed out or returned. The permit limits how many are queued.
    PresenceNotice {
        partition: PartitionId,
        opening: OpeningId,
        command: Box<Command>,
        permit: OwnedSemaphorePermit,
    },
    HashResult {
        partition: PartitionId,
        purpose: HashPurpose,
        opening: OpeningId,
        command: Box<Command>,
    },
    RecordKeys(Vec<KeyChange>),
    Stop,
}

/// The running writers of this process.
#[derive(Debug)]
pub struct WriterThreads {
    writers: Writers,
    inboxes: Vec<Sender>,
    threads: Vec<JoinHandle<()>>,
    snapshot_thread: Option<JoinHandle<()>>,
    followers: Followers,
    presence_thread: PresenceThread,
}

impl WriterThreads {
    /// Starts min(cores, partitions) threads, and a follower for each partition in the current tokio runtime.
    /// No partition is taken over until [`WriterThreads::set_wanted_partitions`] or [`WriterThreads::assign`]
    /// requests it.
    pub fn start(config: WriterConfig, log: Arc<dyn Log>) -> std::io::Result<Self> {
        let config = Arc::new(config);
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let count = cores.min(config.partitions as usize).max(1);
        let channels: Vec<_> = (0..count).map(|_| inbox()).collect();
        let inboxes: Vec<Sender> =
            (0..config.partitions as usize).map(|partition| channels[partition % count].0.clone()).collect();
        let presence = Arc::new(Presence::new(config.partitions));
        let writers = Writers::new(&config, inboxes.clone(), Arc::clone(&presence));
        let followers = spawn_followers(&log, &inboxes);
        let mut threads = Vec::with_capacity(count);
        let presence_thread = PresenceThread::start(&config, Arc::clone(&presence), inboxes.clone())?;
        let scheduler = config.snapshots.as_ref().map(Snapshots::start_saving_thread).transpose()?;
        let (scheduler, snapshots) = scheduler.unzip();
        for (index, (sender, receiver)) in channels.into_iter().enumerate() {
            let shared = (&writers, &followers, &presence);
            let thread =
                WriterThread::new(index, count, &config, &log, shared, (sender, receiver), scheduler.clone());
            let builder = std::thread::Builder::new().name(format!("usher-writer-{index}"));
            threads.push(builder.spawn(move || thread.run())?);
        }
        Ok(Self { writers, inboxes, threads, snapshot_thread: snapshots, followers, presence_thread })
    }

    /// Returns the handle for submitting commands.
    pub fn writers(&self) -> Writers {
        self.writers.clone()
    }

    /// Takes over the `wanted` partitions, and immediately stops deciding commands for all others.
    pub fn set_wanted_partitions(&self, wanted: &[PartitionId]) {
        for (partition, inbox) in (0..).zip(&self.inboxes) {
            drop(inbox.send(WriterInput::SetWanted(partition, wanted.contains(&partition))));
        }
    }

    /// Takes over the `assigned` partitions. This instance keeps deciding commands for its other partitions
    /// until another instance has taken them over.
    pub fn assign(&self, assigned: &[PartitionId]) {
        for (partition, inbox) in (0..).zip(&self.inboxes) {
            let is_assigned = assigned.contains(&partition);
            drop(inbox.send(WriterInput::SetAssigned(partition, is_assigned)));
            self.writers.set_retiring(partition, !is_assigned);
        }
    }

    /// Reports that other instances may take this one's partitions over in the next seconds, without notice.
    pub fn expect_competition(&self) {
        for (partition, inbox) in (0..).zip(&self.inboxes) {
            drop(inbox.send(WriterInput::ExpectCompetition(partition)));
        }
    }

    /// Gives up all partitions, but keeps deciding commands until other instances take them over.
    pub fn retire(&self) {
        self.assign(&[]);
    }

    /// Whether this instance has followed `partition` up to `end`, or cannot follow it at all.
    pub fn has_followed(&self, partition: PartitionId, end: Offset) -> bool {
        self.followers.position(partition) >= end || self.writers.has_blocking_error(partition)
    }

    /// Whether every partition has been folded up to the log's end as of startup, apart from those that an
    /// error blocks.
    pub fn is_caught_up(&self) -> bool {
        self.followers.lagging_partitions().all(|partition| self.writers.has_blocking_error(partition))
    }

    /// Releases all partitions, and stops the threads once no record is in flight.
    pub fn stop(self) {
        self.set_wanted_partitions(&[]);
        for inbox in &self.inboxes {
            drop(inbox.send(WriterInput::Stop));
        }
        self.followers.stop();
        self.presence_thread.stop();
        for thread in self.threads.into_iter().chain(self.snapshot_thread) {
            if thread.join().is_err() {
                error!("a writer thread panicked");
            }
        }
    }
}

/// Tells the writers whether this instance has contact with the consumer group. Call it before the first assignment.
pub fn set_group_contact(threads: &WriterThreads, has_contact: bool) {
    threads.writers.set_group_contact(has_contact);
    threads.followers.set_group_contact(has_contact);
    for (partition, inbox) in (0..).zip(&threads.inboxes) {
        drop(inbox.send(WriterInput::Signal(partition, Signal::GroupContact(has_contact))));
    }
}

/// Advances the presence clock by one second, for tests that have stopped it with a long
/// [`WriterConfig::presence_second`]. The writers get the resulting notices before any later command.
pub fn tick_presence_clock(threads: &WriterThreads) {
    threads.presence_thread.tick();
}
