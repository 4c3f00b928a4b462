//! One writer thread: it passes inputs and the time to its partitions, and executes their outputs.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::OwnedSemaphorePermit;
use tracing::error;
use usher_events::draw::large_lobby::run_exclusively;
use usher_events::event::KeysChanged;
use usher_events::time::Timestamp;
use usher_events::time::steady::SteadyClock;
use usher_log::record::Offset;
use usher_log::{Log, Partition as PartitionId, ReportSink};

use super::config::WriterConfig;
use super::follow::Followers;
use super::inbox::{Receiver, Sender};
use super::mailbox::{EarlyHeartbeat, Owner, Writers};
use super::partition::{HashRequest, Output, Partition, PartitionHealth, Signal};
use super::reply::Reply;
use super::reply_to::ReplyTo;
use super::snapshots::SnapshotScheduler;
use super::start::MAX_CLOCK_SKEW_MS;
use super::threads::WriterInput;
use crate::presence::Presence;

/// The maximum number of inputs handled before their records are sent to the log.
const MAX_INPUTS_PER_BATCH: usize = 1_024;
/// The maximum time that a writer thread sleeps before it checks the clock again.
const MAX_SLEEP: Duration = Duration::from_millis(500);
/// The shortest time between two reports of the partitions' health.
const HEALTH_INTERVAL_MS: i64 = 200;

/// One look at the clocks.
#[derive(Debug, Clone, Copy)]
struct ClockReading {
    now: Timestamp,
    adjustment_ms: i64,
    presence_tick: u32,
}

impl ClockReading {
    fn take(presence: &Presence) -> Self {
        let (now, adjustment_ms) = SteadyClock::read();
        Self { now, adjustment_ms, presence_tick: presence.now_tick() }
    }
}

/// One thread with the partitions it drives.
pub(super) struct WriterThread {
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
    last_reading: ClockReading,
    /// How long appends have blocked this thread since that reading.
    log_wait: Duration,
    health_published_at: Timestamp,
    is_stopping: bool,
}

impl WriterThread {
    pub(super) fn new(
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
                let mut partition = Partition::new(id, Arc::clone(config))
                    .with_log_context(|reply_to: &ReplyTo| reply_to.log_context.clone());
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
            last_reading: ClockReading::take(presence),
            log_wait: Duration::ZERO,
            health_published_at: Timestamp(0),
            is_stopping: false,
        }
    }

    pub(super) fn run(mut self) {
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
            let sales_pause = self.writers.sales_pause();
            for partition in &mut self.partitions {
                partition.set_sales_pause(sales_pause, now, rand::random());
            }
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
            self.publish_health(now);

            if self.is_stopping && self.partitions.iter().all(|p| !p.is_serving()) {
                return self.snapshot_all();
            }
        }
    }

    /// Returns the current time, and tells the partitions of a step or a pause since the last call.
    fn read_clock(&mut self) -> Timestamp {
        let reading = ClockReading::take(&self.presence);
        let previous = std::mem::replace(&mut self.last_reading, reading);
        let log_wait = std::mem::take(&mut self.log_wait);
        let now = reading.now;

        let step_ms = reading.adjustment_ms - previous.adjustment_ms;
        // A step starts a tenure, which extends all deadlines. If small ones did, nothing would ever expire under a
        // clock that is corrected again and again.
        let has_stepped = step_ms.abs() > MAX_CLOCK_SKEW_MS;
        if !has_stepped && now <= previous.now + MAX_SLEEP {
            return now;
        }

        // The presence thread keeps counting while this one is merely busy. Waiting for a disk is no work either.
        let counted_ms = i64::from(reading.presence_tick - previous.presence_tick) * 1_000;
        let was_suspended =
            counted_ms.min(now.ms_since(previous.now + log_wait)) < now.ms_since(previous.now) / 2;

        for partition in &mut self.partitions {
            if has_stepped {
                Signal::ClockStepped(step_ms).deliver(partition, now, rand::random());
            } else if was_suspended {
                Signal::SuspendedSince(previous.now).deliver(partition, now, rand::random());
            } else {
                partition.on_pause(previous.now, now, rand::random());
            }
        }
        now
    }

    fn publish_health(&mut self, now: Timestamp) {
        if !(0..HEALTH_INTERVAL_MS).contains(&now.ms_since(self.health_published_at)) {
            self.health_published_at = now;
            for partition in &self.partitions {
                self.writers.set_health(partition.id(), PartitionHealth::of(partition, now));
                self.presence.mark_sold_out(partition.id(), partition.state(), now);
            }
        }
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
            WriterInput::Read(id, submitted) => {
                if let Some(partition) = self.partition(id) {
                    partition.submit_read(submitted, now);
                }
            }
            WriterInput::Question(id, submitted) => {
                if let Some(partition) = self.partition(id) {
                    partition.submit_question(submitted, now);
                }
            }
            WriterInput::ReleaseHalls(id, reservation) => {
                if let Some(partition) = self.partition(id) {
                    partition.release_halls(reservation);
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
            WriterInput::Signal(id, signal) => {
                if let Some(partition) = self.partition(id) {
                    signal.deliver(partition, now, rand::random());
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
        let position = partition.state().position;
        let caught_up = partition.is_caught_up();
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
            Output::Append(records) => {
                let started_at = Instant::now();
                self.log.append(id, records, &self.report_sink);
                self.log_wait += started_at.elapsed();
            }
            Output::Reply(reply_to, reply) => {
                match reply {
                    Reply::Unknown => self.writers.count_failure(id),
                    Reply::Done { created: true, .. } | Reply::Refused { .. } => {
                        self.writers.count_success(id)
                    }
                    // Any instance can answer these, such as a request for a receipt, without the log.
                    Reply::Done { created: false, .. }
                    | Reply::Elsewhere(_)
                    | Reply::Reserved(_)
                    | Reply::Answered(_) => {}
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
        if matches!(owner, Owner::Other(_)) {
            self.presence.dismiss_silence(id);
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
