//! Two instances with their own clocks and connections, a consumer group, and a log that is otherwise reliable.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use usher_command::writer::{GiveWay, PartitionHealth, Signal, Surroundings};
use usher_command::writer::{Output, Owner, Partition, Reply, SubmittedCommand, WriterConfig};
use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_log::record::Record;
use usher_log::simulated::{FaultRates, SimulatedLog};
use usher_log::{AppendError, AppendReport};
use usher_opening::Command;

use crate::writer::commands::{at, draw_keys, opening, request, schedule, set_message_command};

const MESSAGE_TIMEOUT_S: u32 = 6;
const SESSION_TIMEOUT_S: u32 = 6;

pub(super) struct Instance {
    pub(super) reaches_leader: bool,
    pub(super) reaches_coordinator: bool,
    /// How often it has left the group.
    pub(super) absence_count: usize,
    /// Each owner that it has announced.
    pub(super) owners: Vec<Owner>,
    partition: Partition<()>,
    clock_ahead_ms: i64,
    give_way: GiveWay,
    is_absent: bool,
    heartbeat_at: Timestamp,
    unsent: VecDeque<(Record, Timestamp)>,
}

pub(super) struct Deployment {
    pub(super) instances: [Instance; 2],
    /// The true time, which is the log's.
    pub(super) now: Timestamp,
    log: SimulatedLog,
    started_at: Instant,
    random: StdRng,
    accepted_count: usize,
}

impl Instance {
    fn new(index: usize) -> Self {
        let config = WriterConfig::new(1, index.to_string(), draw_keys("k"));
        Self {
            reaches_leader: true,
            reaches_coordinator: true,
            absence_count: 0,
            owners: Vec::new(),
            partition: Partition::new(0, Arc::new(config)),
            clock_ahead_ms: 0,
            give_way: GiveWay::default(),
            is_absent: false,
            heartbeat_at: at(0),
            unsent: VecDeque::new(),
        }
    }

    fn has_session(&self, now: Timestamp) -> bool {
        now <= self.heartbeat_at.plus_s(SESSION_TIMEOUT_S)
    }
}

impl Deployment {
    /// Starts an open sale, which instance 0 owns.
    pub(super) fn new(seed: u64) -> Self {
        let mut deployment = Self {
            instances: [0, 1].map(Instance::new),
            now: at(0),
            log: SimulatedLog::new(1),
            started_at: Instant::now(),
            random: StdRng::seed_from_u64(seed),
            accepted_count: 0,
        };
        deployment.run(1);
        assert!(deployment.accepts(schedule(&draw_keys("k"))));
        deployment
    }

    fn clock(&self, index: usize) -> Timestamp {
        Timestamp(self.now.0 + self.instances[index].clock_ahead_ms)
    }

    pub(super) fn signal(&mut self, index: usize, signal: Signal) {
        let now = self.clock(index);
        signal.deliver(&mut self.instances[index].partition, now, self.random.random());
    }

    pub(super) fn step_clock(&mut self, index: usize, step_ms: i64) {
        self.instances[index].clock_ahead_ms += step_ms;
        self.signal(index, Signal::ClockStepped(step_ms));
    }

    pub(super) fn restart(&mut self, index: usize, clock_ahead_ms: i64) {
        self.instances[index] = Instance { clock_ahead_ms, ..Instance::new(index) };
    }

    /// The last instance that believes that it serves.
    pub(super) fn owner(&self) -> Option<usize> {
        self.instances.iter().rposition(|instance| instance.partition.is_serving())
    }

    /// Sends a command to the owner, and returns whether it is accepted within a second.
    pub(super) fn accepts(&mut self, command: Command) -> bool {
        let before = self.accepted_count;
        if let Some(owner) = self.owner() {
            let now = self.clock(owner);
            let request = request(command, self.random.random());
            let submitted = SubmittedCommand {
                clearance: None,
                opening: opening(),
                request,
                patience_until: now.plus_s(1),
                reply_to: (),
            };
            self.instances[owner].partition.submit(Box::new(submitted), now);
        }
        self.run(1);
        self.accepted_count > before
    }

    /// Sends a command in each of `seconds`, and returns how many failed.
    pub(super) fn seconds_without_sales(&mut self, seconds: u32) -> usize {
        (0..seconds).filter(|_| !self.accepts(set_message_command(&self.now.to_string()))).count()
    }

    pub(super) fn events(&self) -> Vec<Arc<Event>> {
        self.log.records(0, 0, usize::MAX).iter().map(|stored| stored.record.event().unwrap()).collect()
    }

    pub(super) fn run(&mut self, seconds: u32) {
        let end = self.now.plus_s(seconds);
        while self.now < end {
            self.step_until(end);
        }
    }

    pub(super) fn step_until(&mut self, end: Timestamp) {
        self.now = end.min(Timestamp(self.now.0 + self.random.random_range(50..250)));
        self.log.set_now(self.now);
        for index in 0..self.instances.len() {
            self.step_group(index);
            self.step_writer(index);
            self.step_log(index);
        }
    }

    /// The group prefers instance 0, which is the worst case if that one is in trouble.
    fn step_group(&mut self, index: usize) {
        if self.instances[index].reaches_coordinator {
            self.instances[index].heartbeat_at = self.now;
        }
        let is_member = |instance: &Instance| !instance.is_absent && instance.has_session(self.now);
        let assignee = self.instances.iter().position(is_member);
        let member_count = self.instances.iter().filter(|instance| is_member(instance)).count();
        let now = self.clock(index);
        let instance = &mut self.instances[index];
        let surroundings = Surroundings {
            partitions: &[PartitionHealth::of(&instance.partition, now)],
            member_count: instance.reaches_coordinator.then_some(member_count),
            is_log_reachable: instance.reaches_leader,
            is_clock_confirmed: false,
        };
        let instant = self.started_at + Duration::from_millis(self.now.ms_since(at(0)).cast_unsigned());
        let is_absent = instance.give_way.decide(surroundings, instant, self.random.random()).is_some();
        instance.absence_count += usize::from(is_absent && !instance.is_absent);
        instance.is_absent = is_absent;
        let is_assigned = assignee == Some(index) && !is_absent;
        if instance.reaches_coordinator && !is_assigned {
            instance.partition.retire();
        }
        Signal::GroupContact(instance.has_session(self.now)).deliver(
            &mut instance.partition,
            now,
            self.random.random(),
        );
        if instance.reaches_coordinator && is_assigned {
            instance.partition.assign(true, now, self.random.random());
        }
    }

    fn step_writer(&mut self, index: usize) {
        let now = self.clock(index);
        let instance = &mut self.instances[index];
        if instance.partition.next_tick() <= now {
            instance.partition.tick(now, self.random.random());
        }
        for output in instance.partition.take_outputs() {
            match output {
                Output::Append(records) => {
                    instance.unsent.extend(records.into_iter().map(|it| (it, self.now)))
                }
                Output::Reply((), Reply::Done { .. }) => self.accepted_count += 1,
                Output::Owner(owner) => instance.owners.push(owner),
                _ => {}
            }
        }
    }

    fn step_log(&mut self, index: usize) {
        let now = self.clock(index);
        let Instance { partition, unsent, reaches_leader, .. } = &mut self.instances[index];
        while let Some((record, _)) = unsent
            .pop_front_if(|(_, sent_at)| *reaches_leader || self.now > sent_at.plus_s(MESSAGE_TIMEOUT_S))
        {
            let report = if *reaches_leader {
                self.log.submit(index, 0, vec![record]);
                self.log.step(&FaultRates::NONE, &mut self.random).unwrap().1
            } else {
                let outcome = Err(AppendError::Unknown("timed out".to_owned()));
                AppendReport { partition: 0, tenure: record.headers.tenure, n: record.headers.n, outcome }
            };
            partition.on_delivery_reports(vec![report], now, self.random.random());
        }
        if !*reaches_leader {
            return partition.on_log_unreachable(now);
        }
        partition.on_end_offset(self.log.end_of(0), now, self.random.random());
        if partition.is_following() {
            let records = self.log.records(0, partition.next_read_offset(), usize::MAX);
            partition.on_records_read(records, now, self.random.random());
        }
    }
}
