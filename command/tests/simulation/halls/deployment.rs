//! Two instances with the real writers of several partitions, on the simulated log and an unreliable network.

use std::collections::BTreeMap;
use std::sync::Arc;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use usher_command::writer::{
    Output, Partition, Reply, SubmittedCommand, SubmittedQuestion, WriterConfig, WriterRules,
};
use usher_events::event::Event;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_log::simulated::{FaultRates, SimulatedLog};
use usher_log::tenure::{Cursor, Verdict};

use super::racer::{HALLS, Message, RACERS_PER_HALL, Racer, contested_time};
use crate::writer::commands::{at, draw_keys};

pub(super) const PARTITIONS: u32 = 3;
const INSTANCES: usize = 2;
const PATIENCE_S: u32 = 3;

/// The racer, and its attempt.
type Caller = (usize, u64);

enum InTransit {
    ToWriter(Caller, u32, Message),
    ToRacer(Caller, u32, Reply),
}

struct Writer {
    partition: Partition<Caller>,
    config: Arc<WriterConfig>,
    /// Whether it hears nothing from the log or the consumer group, and so goes on deciding after it has been fenced.
    is_deaf: bool,
}

pub(super) struct Deployment {
    pub(super) racers: Vec<Racer>,
    pub(super) takeovers: u64,
    /// Each partition's writer on each instance. The position is also the writer's node in the log.
    writers: Vec<Writer>,
    /// The instance to which each partition is assigned.
    owners: Vec<usize>,
    network: Vec<InTransit>,
    log: SimulatedLog,
    now: Timestamp,
    has_faults: bool,
    random: StdRng,
}

fn node(partition: u32, instance: usize) -> usize {
    partition as usize * INSTANCES + instance
}

fn partition_of(node: usize) -> u32 {
    u32::try_from(node / INSTANCES).unwrap()
}

impl Deployment {
    pub(super) fn new(seed: u64, rules: WriterRules) -> Self {
        let mut random = StdRng::seed_from_u64(seed);
        let keys = draw_keys("k");
        let writer = |node: usize| {
            let address = format!("http://{}", node % INSTANCES);
            let config =
                Arc::new(WriterConfig { rules, ..WriterConfig::new(PARTITIONS, address, keys.clone()) });
            Writer {
                partition: Partition::new(partition_of(node), Arc::clone(&config)),
                config,
                is_deaf: false,
            }
        };

        let now = at(-36_000);
        let racer = |nth| {
            let opening = OpeningId::new(&format!("opening-{}-{nth}", random.random::<u16>())).unwrap();
            let mut racer = Racer::new(nth, opening, random.random(), &keys);
            racer.retry_at = Timestamp(now.0 + random.random_range(0..15_000));
            racer
        };
        let mut deployment = Self {
            racers: (0..HALLS * RACERS_PER_HALL).map(racer).collect(),
            takeovers: 0,
            writers: (0..node(PARTITIONS, 0)).map(writer).collect(),
            owners: vec![0; PARTITIONS as usize],
            network: Vec::new(),
            log: SimulatedLog::new(PARTITIONS),
            now,
            has_faults: true,
            random,
        };
        (0..PARTITIONS).for_each(|partition| deployment.set_wanted(node(partition, 0), true));
        deployment
    }

    pub(super) fn stop_faults(&mut self) {
        self.has_faults = false;
        (0..self.writers.len()).for_each(|node| {
            self.set_wanted(node, self.owners[partition_of(node) as usize] == node % INSTANCES);
        });
    }

    pub(super) fn step(&mut self) {
        let node = self.random.random_range(0..self.writers.len());
        match self.random.random_range(0..200) {
            0..70 => self.deliver(),
            70..130 => self.append(),
            130..165 if !self.writers[node].is_deaf => self.read(node),
            165..194 => self.pass_time(),
            194..197 if !self.writers[node].is_deaf => self.check_end(node),
            197 | 198 if self.has_faults => self.reassign(partition_of(node)),
            199 if self.is_faulty(0.5) => self.restart(node),
            _ => {}
        }
    }

    fn is_faulty(&mut self, probability: f64) -> bool {
        self.has_faults && self.random.random_bool(probability)
    }

    /// Delivers any message, unless it is lost. A command may also arrive twice.
    fn deliver(&mut self) {
        if self.network.is_empty() {
            return;
        }
        let message = self.network.swap_remove(self.random.random_range(0..self.network.len()));
        if self.is_faulty(0.02) {
            return;
        }

        match message {
            InTransit::ToRacer((nth, attempt), partition, reply) if self.racers[nth].attempt == attempt => {
                let messages = self.racers[nth].on_reply(partition, reply);
                self.send(nth, messages);
            }
            InTransit::ToRacer(..) => {}
            InTransit::ToWriter(caller, partition, message) => {
                if self.is_faulty(0.02) {
                    self.network.push(InTransit::ToWriter(caller, partition, message.clone()));
                }
                let is_misrouted =
                    self.is_faulty(if matches!(message, Message::Question(_)) { 0.5 } else { 0.1 });
                let instance = (self.owners[partition as usize] + usize::from(is_misrouted)) % INSTANCES;
                self.submit(node(partition, instance), caller, message);
            }
        }
    }

    fn send(&mut self, nth: usize, messages: Vec<(u32, Message)>) {
        let racer = &mut self.racers[nth];
        racer.retry_at = self.now.plus_s(PATIENCE_S);
        let addressed = |(partition, message)| InTransit::ToWriter((nth, racer.attempt), partition, message);
        self.network.extend(messages.into_iter().map(addressed));
    }

    fn submit(&mut self, node: usize, reply_to: Caller, message: Message) {
        let now = self.now;
        let patience_until = now.plus_s(PATIENCE_S);
        self.with_writer(node, |partition, _| match message {
            Message::Command(opening, request, clearance) => {
                let submitted =
                    SubmittedCommand { opening, request: *request, clearance, patience_until, reply_to };
                partition.submit(Box::new(submitted), now);
            }
            Message::Question(question) => {
                partition
                    .submit_question(Box::new(SubmittedQuestion { question, patience_until, reply_to }), now);
            }
            Message::Release(reservation) => partition.release_halls(reservation),
        });
    }

    fn append(&mut self) {
        let faults = if self.has_faults { FaultRates::ALL.scaled(0.3) } else { FaultRates::NONE };
        let now = self.now;
        self.log.set_now(now);
        if let Some((node, report)) = self.log.step(&faults, &mut self.random) {
            self.with_writer(node, |partition, random| {
                partition.on_delivery_reports(vec![report], now, random)
            });
        }
    }

    fn read(&mut self, node: usize) {
        if !self.writers[node].partition.is_following() {
            return;
        }
        let from = self.writers[node].partition.next_read_offset();
        let records = self.log.records(partition_of(node), from, usize::MAX);
        let now = self.now;
        self.with_writer(node, |partition, random| partition.on_records_read(records, now, random));
    }

    fn check_end(&mut self, node: usize) {
        let end = self.log.end_of(partition_of(node));
        let now = self.now;
        self.with_writer(node, |partition, random| partition.on_end_offset(end, now, random));
    }

    fn pass_time(&mut self) {
        let now = Timestamp(self.now.0 + self.random.random_range(1..200));
        self.now = now;
        for node in 0..self.writers.len() {
            if !self.writers[node].is_deaf {
                self.with_writer(node, |partition, random| partition.tick(now, random));
            }
        }

        for nth in 0..self.racers.len() {
            if self.racers[nth].outcome.is_none() && self.racers[nth].retry_at <= now {
                let messages = self.racers[nth].retry();
                self.send(nth, messages);
            }
        }
    }

    fn reassign(&mut self, partition: u32) {
        let former = self.owners[partition as usize];
        let next = (former + 1) % INSTANCES;
        self.owners[partition as usize] = next;
        if self.is_faulty(0.7) {
            self.writers[node(partition, former)].is_deaf = true;
        } else {
            self.set_wanted(node(partition, former), false);
        }
        self.set_wanted(node(partition, next), true);
    }

    /// Kills a writer, which loses its reservations and some of its records in flight, and starts it again.
    fn restart(&mut self, node: usize) {
        self.log.crash(node, &mut self.random);
        let writer = &mut self.writers[node];
        writer.partition = Partition::new(partition_of(node), Arc::clone(&writer.config));
        self.set_wanted(node, self.owners[partition_of(node) as usize] == node % INSTANCES);
    }

    fn set_wanted(&mut self, node: usize, wanted: bool) {
        self.writers[node].is_deaf = false;
        let now = self.now;
        self.with_writer(node, |partition, random| partition.set_wanted(wanted, now, random));
    }

    /// Gives an input to a writer, and executes its outputs.
    fn with_writer(&mut self, node: usize, input: impl FnOnce(&mut Partition<Caller>, u64)) {
        let partition = &mut self.writers[node].partition;
        input(partition, self.random.random());

        for output in partition.take_outputs() {
            match output {
                Output::Append(records) => self.log.submit(node, partition_of(node), records),
                Output::Reply(caller, reply) => {
                    self.network.push(InTransit::ToRacer(caller, partition_of(node), reply));
                }
                _ => {}
            }
        }
    }

    /// Reads from the log alone which opening has which hall at the contested time. No racer gives that time up again.
    pub(super) fn showings_at_contested_time(&mut self) -> Vec<(String, OpeningId)> {
        let mut halls = BTreeMap::new();
        let mut found = Vec::new();
        for partition in 0..PARTITIONS {
            let mut cursor = Cursor::default();
            for stored in self.log.records(partition, 0, usize::MAX) {
                if cursor.advance(stored.offset, stored.record.stamp()) == Verdict::Void {
                    continue;
                }
                let event = stored.record.event().unwrap();
                self.takeovers += u64::from(matches!(*event, Event::WriterClaimed(_)));
                let Some(opening) = stored.record.key else { continue };

                if let Event::OpeningScheduled(event) = &*event {
                    halls.extend(
                        event.plans.values().map(|plan| (opening.clone(), plan.seating.name.clone())),
                    );
                }
                let contested = showings_in(&event).iter().filter(|it| it.starts_at == contested_time());
                found.extend(contested.map(|_| (halls[&opening].clone(), opening.clone())));
            }
        }
        found
    }
}
