//! The threads that drive the partitions with the real clock and log.

use std::collections::HashMap;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use tokio::sync::OwnedSemaphorePermit;
use tracing::error;
use usher_events::background::run_exclusively;
use usher_events::event::{KeyChange, KeysChanged};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{AppendReport, Log, Partition as PartitionId, ReportSink};
use usher_opening::Command;

use super::config::WriterConfig;
use super::follow::{Followers, spawn_followers};
use super::inbox::{Receiver, Sender, inbox};
use super::mailbox::{EarlyHeartbeat, Owner, Reply, ReplyTo, Writers};
use super::notices::PresenceThread;
use super::partition::{HashPurpose, HashRequest, Output, Partition, SubmittedCommand};
use super::snapshots::{SnapshotScheduler, Snapshots};
use super::stalls::ProgressSample;
use super::state::DecodedRecord;
use crate::presence::Presence;

/// The maximum number of inputs handled before their records are sent to the log.
const MAX_INPUTS_PER_BATCH: usize = 1_024;
/// The maximum time that a writer thread sleeps before it checks the clock again.
const MAX_SLEEP: Duration = Duration::from_millis(500);

/// A message to a writer thread.
#[derive(Debug)]
pub(super) enum WriterInput {
    Submit(PartitionId, Box<SubmittedCommand<ReplyTo>>),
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

    pub(super) fn progress_samples(&self) -> Vec<ProgressSample> {
        let sample = |(id, _)| self.writers.progress_sample(id, self.followers.position(id));
        (0..).zip(&self.inboxes).map(sample).collect()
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

/// One thread with the partitions it drives.
struct WriterThread {
    inbox: Receiver,
    own_sender: Sender,
    log: Arc<dyn Log>,
    report_sink: ReportSink,
    writers: Writers,
    followers: Followers,
    presence: Arc<Presence>,
    thread_index: usize,
    thread_count: usize,
    partitions: Vec<Partition<ReplyTo>>,
    snapshot_scheduler: Option<SnapshotScheduler>,
    /// The semaphore permits of the record batches that were read from the log but not yet folded.
    read_batch_permits: HashMap<PartitionId, Vec<OwnedSemaphorePermit>>,
    /// The partitions whose presence tables are still being loaded after a takeover.
    loading_presence: Vec<PartitionId>,
    /// Heartbeats of tickets that are not loaded yet. They wait until the presence tables reflect all outputs.
    early_heartbeats: Vec<(PartitionId, Box<EarlyHeartbeat>)>,
    clock_read_at: Timestamp,
    is_stopping: bool,
}

impl WriterThread {
    fn new(
        thread_index: usize,
        thread_count: usize,
        config: &Arc<WriterConfig>,
        log: &Arc<dyn Log>,
        (writers, followers, presence): (&Writers, &Followers, &Arc<Presence>),
        (own_sender, inbox): (Sender, Receiver),
        scheduler: Option<SnapshotScheduler>,
    ) -> Self {
        let sink = own_sender.clone();
        let partitions = (0..config.partitions)
            .skip(thread_index)
            .step_by(thread_count)
            .map(|id| {
                let mut partition = Partition::new(id, Arc::clone(config));
                // Block takeovers until the follower reports the log's end offset.
                partition.catch_up_to(Offset::MAX);
                partition
            })
            .collect();
        Self {
            inbox,
            own_sender,
            log: Arc::clone(log),
            report_sink: Arc::new(move |reports| drop(sink.send(WriterInput::AppendReports(reports)))),
            writers: writers.clone(),
            followers: followers.clone(),
            presence: Arc::clone(presence),
            thread_index,
            thread_count,
            partitions,
            snapshot_scheduler: scheduler,
            read_batch_permits: HashMap::new(),
            loading_presence: Vec::new(),
            early_heartbeats: Vec::new(),
            clock_read_at: Timestamp::now(),
            is_stopping: false,
        }
    }

    fn run(mut self) {
        for partition in &mut self.partitions {
            if let Some(snapshot) =
                self.snapshot_scheduler.as_mut().and_then(|scheduler| scheduler.load(partition.id()))
            {
                partition.resume(snapshot);
            }
        }
        self.execute_outputs();
        loop {
            let inputs = self.inbox.take(MAX_INPUTS_PER_BATCH, self.time_until_next_step());
            let now = self.read_clock();
            for input in inputs {
                self.handle_input(input, now);
            }
            let now = self.read_clock();
            for partition in &mut self.partitions {
                if partition.next_tick() <= now {
                    partition.tick(now, rand::random());
                }
                partition.evict(now);
                if partition.id() == KeysChanged::PARTITION {
                    self.writers.update_keys(|published| partition.publish_keys(published));
                }
                if let Some(scheduler) = self.snapshot_scheduler.as_mut().filter(|_| partition.is_caught_up())
                {
                    scheduler.snapshot_if_due(partition.id(), partition.state());
                }
            }
            self.execute_outputs();
            self.load_presence_step();
            if self.is_stopping && self.partitions.iter().all(|p| !p.is_serving()) {
                return self.snapshot_all();
            }
        }
    }

    /// Returns the current time, and tells the partitions how long the thread has not looked at the clock.
    fn read_clock(&mut self) -> Timestamp {
        let now = Timestamp::now();
        let since = std::mem::replace(&mut self.clock_read_at, now);
        if now > since + MAX_SLEEP {
            self.partitions.iter_mut().for_each(|partition| partition.on_pause(since, now, rand::random()));
        }
        now
    }

    fn snapshot_all(self) {
        let Some(mut scheduler) = self.snapshot_scheduler else { return };
        for partition in self.partitions.iter().filter(|partition| partition.is_caught_up()) {
            scheduler.snapshot_on_shutdown(partition.id(), partition.state());
        }
    }

    /// Continues to load presence tables, between two batches of commands.
    fn load_presence_step(&mut self) {
        let state = |id: PartitionId| self.partitions[id as usize / self.thread_count].state();
        for (id, heartbeat) in self.early_heartbeats.drain(..) {
            heartbeat.record(&self.presence, id, state(id));
        }
        self.loading_presence.retain(|id| self.presence.load_step(*id, state(*id)));
    }

    fn time_until_next_step(&self) -> Duration {
        if !self.loading_presence.is_empty() {
            return Duration::ZERO;
        }
        let next = self.partitions.iter().map(Partition::next_tick).min().unwrap_or(Timestamp::MAX);
        let ms = next.ms_since(Timestamp::now()).max(0);
        Duration::from_millis(ms.cast_unsigned()).min(MAX_SLEEP)
    }

    fn partition(&mut self, id: PartitionId) -> Option<&mut Partition<ReplyTo>> {
        self.partitions.get_mut(id as usize / self.thread_count)
    }

    fn handle_input(&mut self, input: WriterInput, now: Timestamp) {
        match input {
            WriterInput::Submit(id, mut submitted) => {
                submitted.reply_to.begin_trace_step(submitted.request.id);
                if let Some(partition) = self.partition(id) {
                    partition.submit(submitted, now);
                }
            }
            WriterInput::AppendReports(reports) => {
                let Some(id) = reports.first().map(|report| report.partition) else { return };
                if let Some(partition) = self.partition(id) {
                    partition.on_delivery_reports(reports, now, rand::random());
                }
            }
            WriterInput::RecordsRead { partition: id, round, records, permit } => {
                if self.followers.instruction_generation(id) == round
                    && let Some(partition) = self.partition(id)
                {
                    partition.on_records_read(records, now, rand::random());
                    self.read_batch_permits.entry(id).or_default().push(permit);
                    self.report_position(id);
                }
            }
            WriterInput::ReadFailed { partition: id, error, has_diverged } => {
                if has_diverged {
                    self.writers.set_damaged(id);
                }
                if let Some(partition) = self.partition(id) {
                    partition.on_read_error(error, now);
                }
            }
            WriterInput::LogUnreachable(id, asked_at) => {
                if let Some(partition) = self.partition(id) {
                    partition.on_log_unreachable(asked_at);
                }
            }
            WriterInput::LogShortened(id) => {
                if let Some(partition) = self.partition(id) {
                    partition.on_log_shortened(now, rand::random());
                }
            }
            WriterInput::EarlyHeartbeat(id, heartbeat) => self.early_heartbeats.push((id, heartbeat)),
            WriterInput::EndOffsetSeen(id, end) => {
                if let Some(partition) = self.partition(id) {
                    partition.on_end_offset(end, now, rand::random());
                }
            }
            WriterInput::CatchUpTo(id, end) => {
                if let Some(partition) = self.partition(id) {
                    partition.catch_up_to(end);
                    partition.tick(now, rand::random());
                    self.report_position(id);
                }
            }
            WriterInput::SetWanted(id, wanted) => {
                let wanted = wanted && !self.is_stopping;
                if let Some(partition) = self.partition(id) {
                    partition.set_wanted(wanted, now, rand::random());
                }
            }
            WriterInput::SetAssigned(id, assigned) => {
                let assigned = assigned && !self.is_stopping;
                if let Some(partition) = self.partition(id) {
                    partition.assign(assigned, now, rand::random());
                }
            }
            WriterInput::ExpectCompetition(id) => {
                if let Some(partition) = self.partition(id) {
                    partition.expect_competition(now);
                }
            }
            WriterInput::PresenceNotice { partition: id, opening, command, permit } => {
                if let Some(partition) = self.partition(id) {
                    partition.on_presence_notice(&opening, *command, now);
                }
                drop(permit);
            }
            WriterInput::HashResult { partition: id, purpose, opening, command } => {
                if let Some(partition) = self.partition(id) {
                    partition.on_hash_result(purpose, &opening, *command, now, rand::random());
                    self.report_position(id);
                }
            }
            WriterInput::RecordKeys(changes) => {
                if let Some(partition) = self.partition(KeysChanged::PARTITION) {
                    partition.record_keys(changes, now);
                }
            }
            WriterInput::Stop => self.is_stopping = true,
        }
    }

    /// Publishes how far a partition is folded. While it waits for a hash job, the batch permits are withheld
    /// to stop its follower from reading far ahead.
    fn report_position(&mut self, id: PartitionId) {
        let Some(partition) = self.partition(id) else { return };
        let (position, caught_up) = (partition.state().position, partition.is_caught_up());
        let is_blocked = partition.pending_draw_offset().is_some();
        self.followers.set_position(id, position, caught_up);
        if !is_blocked {
            self.read_batch_permits.remove(&id);
        }
    }

    fn execute_outputs(&mut self) {
        for slot in 0..self.partitions.len() {
            let id = PartitionId::try_from(self.thread_index + slot * self.thread_count)
                .unwrap_or(PartitionId::MAX);
            self.followers.set_position(id, self.partitions[slot].state().position, false);
            for output in self.partitions[slot].take_outputs() {
                self.execute_output(id, output);
            }
        }
    }

    fn execute_output(&mut self, id: PartitionId, output: Output<ReplyTo>) {
        match output {
            Output::Append(records) => self.log.append(id, records, &self.report_sink),
            Output::Reply(reply_to, reply) => {
                if matches!(reply, Reply::Unknown) {
                    self.writers.count_failure(id);
                }
                reply_to.send(reply);
            }
            Output::Follow(from) => {
                let state = self.partitions[id as usize / self.thread_count].state();
                self.followers.follow(id, Some(from), state.last.filter(|_| state.position == from));
            }
            Output::Unfollow => self.followers.follow(id, None, None),
            Output::Owner(owner) => self.set_owner(id, owner),
            Output::Fault(fault) => self.writers.set_blocking_error(id, fault),
            Output::Changed(changes, position) => self.presence.apply(id, changes, position),
            Output::Hash(order) => self.spawn_hash_job(id, *order),
            Output::Beacons(awaited) => self.writers.set_beacons(id, awaited),
        }
    }

    /// Publishes a partition's owner. Presence tracking starts first, so that it is ready before heartbeats
    /// are routed here.
    fn set_owner(&mut self, id: PartitionId, owner: Owner) {
        match (&owner, self.partitions.get(id as usize / self.thread_count)) {
            (Owner::Me, Some(partition)) => {
                self.presence.start_tracking(id, partition.state());
                if self.presence.load_step(id, partition.state()) {
                    self.loading_presence.push(id);
                }
            }
            _ => self.presence.stop_tracking(id),
        }
        self.writers.set_owner(id, owner);
    }

    /// Runs a hash job on a new thread, because draws are rare and take seconds.
    fn spawn_hash_job(&self, partition: PartitionId, order: HashRequest) {
        let own = self.own_sender.clone();
        let HashRequest { purpose, opening, job, seed } = order;
        let builder = std::thread::Builder::new().name("usher-draw".to_owned());
        let spawned = builder.spawn(move || {
            let command = Box::new(run_exclusively(|| job.run(seed)));
            drop(own.send(WriterInput::HashResult { partition, purpose, opening, command }));
        });
        if let Err(fault) = spawned {
            error!(partition, %fault, "cannot start the draw's hashing thread; the tenure continues without the draw");
        }
    }
}
