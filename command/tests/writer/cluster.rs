//! Partitions of several instances over the simulated log, driven by hand:
//! nothing lands, is reported, read or late before the test says so.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use rand::SeedableRng;
use rand::rngs::StdRng;
use usher_command::writer::{Output, Owner, Partition, Reply, SubmittedCommand, WriterConfig};
use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_log::record::{Offset, Record};
use usher_log::simulated::{FaultRates, SimulatedLog};
use usher_log::{AppendError, AppendReport};
use usher_opening::{Command, Refusal};
use usher_shelf::SpillFile;

use crate::writer::commands::{at, draw_keys, opening, request, schedule};

/// How long a command waits for a writer.
pub(crate) const COMMAND_TIMEOUT_S: i64 = 8;

/// One instance.
struct Node {
    partition: Partition<u64>,
    owner: Owner,
    error: Option<String>,
    /// Handed over, and on its way.
    unappended: VecDeque<Record>,
    reports: Vec<AppendReport>,
}

/// Instances, a log, and a clock that they share.
pub(crate) struct TestCluster {
    pub(crate) log: SimulatedLog,
    pub(crate) now: Timestamp,
    nodes: Vec<Node>,
    replies: Vec<(u64, Reply)>,
    last_token: u64,
    random: StdRng,
}

pub(crate) fn config() -> WriterConfig {
    WriterConfig {
        patience: Duration::from_secs(COMMAND_TIMEOUT_S.cast_unsigned()),
        shelf: Some(SpillFile::temporary(&std::env::temp_dir()).unwrap()),
        ..WriterConfig::new(1, String::new(), draw_keys("k"))
    }
}

impl TestCluster {
    /// `count` instances, at addresses `http://0`, `http://1`, ... It is an
    /// hour before the opening opens.
    pub(crate) fn new(count: usize) -> Self {
        Self::with_config(count, config())
    }

    pub(crate) fn with_config(count: usize, config: WriterConfig) -> Self {
        let mut cluster = Self {
            log: SimulatedLog::new(1),
            now: at(-3_600),
            nodes: Vec::new(),
            replies: Vec::new(),
            last_token: 0,
            random: StdRng::seed_from_u64(1),
        };
        for _ in 0..count {
            cluster.add_node(config.clone());
        }
        cluster
    }

    /// One more instance; its number.
    pub(crate) fn add_node(&mut self, config: WriterConfig) -> usize {
        let node = self.nodes.len();
        let config = WriterConfig { address: format!("http://{node}"), ..config };
        let partition = Partition::new(0, Arc::new(config));
        self.nodes.push(Node {
            partition,
            owner: Owner::Nobody,
            error: None,
            unappended: VecDeque::new(),
            reports: Vec::new(),
        });
        self.execute_outputs(node);
        node
    }

    /// An instance that serves an opening which it has scheduled.
    pub(crate) fn scheduled() -> Self {
        let mut cluster = Self::new(2);
        cluster.make_owner(0);
        let token = cluster.send(0, schedule(&draw_keys("k")));
        cluster.append_and_report(0);
        cluster.expect_done(token);
        cluster
    }

    /// The same after it opened, with visitors 1 and 2 inside, and 3 in line.
    pub(crate) fn opened() -> Self {
        let mut cluster = Self::scheduled();
        cluster.advance_to(at(1));
        for visitor in 1..=3 {
            cluster.send_ok(0, crate::writer::commands::join(visitor));
        }
        cluster.advance_to(at(2));
        cluster.append_and_report(0);
        for visitor in 1..=2 {
            cluster.send_ok(0, crate::writer::commands::enter(visitor));
        }
        cluster
    }

    // --- the log ------------------------------------------------------------

    /// How many records of a node are on their way.
    pub(crate) fn in_flight(&self, node: usize) -> usize {
        self.nodes[node].unappended.len()
    }

    /// The first `count` of them land; their reports are not told yet.
    pub(crate) fn append_next(&mut self, node: usize, count: usize) {
        self.log.set_now(self.now);
        for record in self.take_in_flight(node, count) {
            self.log.submit(node, 0, vec![record]);
            let landed = self.log.step(&FaultRates::NONE, &mut self.random);
            self.nodes[node].reports.extend(landed.map(|(_, report)| report));
        }
    }

    /// They are lost, and reported so.
    pub(crate) fn lose_next(&mut self, node: usize, count: usize) {
        for record in self.take_in_flight(node, count) {
            let (tenure, n) = (record.headers.tenure, record.headers.n);
            let outcome = Err(AppendError::Unknown("timed out".to_owned()));
            self.nodes[node].reports.push(AppendReport { partition: 0, tenure, n, outcome });
        }
    }

    fn take_in_flight(&mut self, node: usize, count: usize) -> Vec<Record> {
        assert!(self.in_flight(node) >= count, "{} records are on their way", self.in_flight(node));
        self.nodes[node].unappended.drain(..count).collect()
    }

    /// A node is told what became of its records.
    pub(crate) fn deliver_reports(&mut self, node: usize) {
        let reports = std::mem::take(&mut self.nodes[node].reports);
        let now = self.now;
        self.nodes[node].partition.on_delivery_reports(reports, now, 7);
        self.execute_outputs(node);
    }

    /// What became of a node's records, which it is not told.
    pub(crate) fn take_reports(&mut self, node: usize) -> Vec<AppendReport> {
        std::mem::take(&mut self.nodes[node].reports)
    }

    /// A node is told this of its records.
    pub(crate) fn deliver_given_reports(&mut self, node: usize, reports: Vec<AppendReport>) {
        self.nodes[node].reports = reports;
        self.deliver_reports(node);
    }

    /// All that a node has on its way lands and is reported, also what it
    /// sends then.
    pub(crate) fn append_and_report(&mut self, node: usize) {
        while self.in_flight(node) > 0 {
            self.append_next(node, self.in_flight(node));
            self.deliver_reports(node);
        }
    }

    /// A node reads what it has not read, if it follows.
    pub(crate) fn read(&mut self, node: usize) {
        let partition = &mut self.nodes[node].partition;
        if partition.is_following() {
            let from = partition.next_read_offset();
            let records = self.log.records(0, from, usize::MAX);
            partition.on_records_read(records, self.now, 7);
            self.execute_outputs(node);
        }
    }

    /// Events of the opening that are in the log.
    pub(crate) fn events(&self) -> Vec<Event> {
        let records = self.log.records(0, 0, usize::MAX).into_iter();
        let records = records.filter(|stored| stored.record.key.is_some());
        records.map(|stored| Arc::unwrap_or_clone(stored.record.event().unwrap())).collect()
    }

    /// How many signs of life are in the log.
    pub(crate) fn heartbeat_count(&self) -> usize {
        let records = self.log.records(0, 0, usize::MAX).into_iter();
        records.filter(|stored| matches!(*stored.record.event().unwrap(), Event::WriterAlive(_))).count()
    }

    /// Somebody else writes.
    pub(crate) fn append_external(&mut self, record: Record) {
        self.log.set_now(self.now);
        self.log.submit(usize::MAX, 0, vec![record]);
        self.log.step(&FaultRates::NONE, &mut self.random);
    }

    pub(crate) fn end_offset(&self) -> Offset {
        self.log.end_of(0)
    }

    // --- instances ----------------------------------------------------------

    pub(crate) fn set_wanted(&mut self, node: usize, wanted: bool) {
        let now = self.now;
        self.nodes[node].partition.set_wanted(wanted, now, 1_000 + node as u64);
        self.execute_outputs(node);
    }

    /// The consumer group assigns the partition to a node, or revokes it.
    pub(crate) fn assign(&mut self, node: usize, assigned: bool) {
        let now = self.now;
        self.nodes[node].partition.assign(assigned, now, 2_000 + node as u64);
        self.execute_outputs(node);
    }

    /// A node takes the partition over and serves it.
    pub(crate) fn make_owner(&mut self, node: usize) {
        self.read(node);
        self.set_wanted(node, true);
        if self.in_flight(node) == 0 {
            // A takeover that is news is let settle first.
            self.now = Timestamp(self.now.0 + 1_500);
            self.tick(node);
        }
        self.complete_takeover(node);
        assert!(self.is_serving(node));
    }

    /// The takeover of a node lands, is reported and read.
    pub(crate) fn complete_takeover(&mut self, node: usize) {
        self.append_next(node, 1);
        self.deliver_reports(node);
        self.read(node);
    }

    pub(crate) fn is_serving(&self, node: usize) -> bool {
        self.nodes[node].partition.is_serving()
    }

    pub(crate) fn partition(&mut self, node: usize) -> &mut Partition<u64> {
        &mut self.nodes[node].partition
    }

    /// Who owns the partition, as a node announced it last.
    pub(crate) fn owner(&self, node: usize) -> &Owner {
        &self.nodes[node].owner
    }

    /// What keeps a node from owning the partition, as it said last.
    pub(crate) fn blocking_error(&self, node: usize) -> &str {
        self.nodes[node].error.as_deref().unwrap_or_default()
    }

    /// A node looks at the log's end.
    pub(crate) fn check_end_offset(&mut self, node: usize) {
        let (end, now) = (self.end_offset(), self.now);
        self.nodes[node].partition.on_end_offset(end, now, 7);
        self.execute_outputs(node);
    }

    /// The clock shows `now`, and a tick comes to all.
    pub(crate) fn advance_to(&mut self, now: Timestamp) {
        self.now = now;
        for node in 0..self.nodes.len() {
            self.nodes[node].partition.tick(now, 7);
            self.nodes[node].partition.evict(now);
            self.execute_outputs(node);
        }
    }

    /// A tick comes to one node.
    pub(crate) fn tick(&mut self, node: usize) {
        let now = self.now;
        self.nodes[node].partition.tick(now, 7);
        self.execute_outputs(node);
    }

    /// Time passes, and a tick comes to all.
    pub(crate) fn advance_ms(&mut self, ms: i64) {
        self.advance_to(Timestamp(self.now.0 + ms));
    }

    fn execute_outputs(&mut self, node: usize) {
        for output in self.nodes[node].partition.take_outputs() {
            match output {
                Output::Append(records) => self.nodes[node].unappended.extend(records),
                Output::Reply(token, reply) => self.replies.push((token, reply)),
                Output::Owner(owner) => self.nodes[node].owner = owner,
                Output::Hash(_) => panic!("few tickets are hashed at once"),
                Output::Fault(fault) => self.nodes[node].error = fault,
                Output::Follow(_) | Output::Unfollow | Output::Beacons(_) | Output::Changed(..) => {}
            }
        }
    }

    // --- callers ------------------------------------------------------------

    /// Sends a command to a node; its answer comes under the number given back.
    pub(crate) fn send(&mut self, node: usize, command: Command) -> u64 {
        self.last_token += 1;
        let key = u128::from(self.last_token);
        self.send_with_key(node, command, key)
    }

    /// The same, with the key of an earlier one.
    pub(crate) fn send_with_key(&mut self, node: usize, command: Command, key: u128) -> u64 {
        let token = self.submit(node, command, key);
        self.execute_outputs(node);
        token
    }

    /// Several at once: what they lead to goes out together.
    pub(crate) fn send_together<const N: usize>(&mut self, node: usize, commands: [Command; N]) -> [u64; N] {
        let tokens = commands.map(|command| {
            let key = u128::from(self.last_token) + 1;
            self.submit(node, command, key)
        });
        self.execute_outputs(node);
        tokens
    }

    fn submit(&mut self, node: usize, command: Command, key: u128) -> u64 {
        self.last_token += 1;
        let patience_until = Timestamp(self.now.0 + COMMAND_TIMEOUT_S * 1_000);
        let request = request(command, key);
        let submitted =
            SubmittedCommand { opening: opening(), request, patience_until, reply_to: self.last_token };
        let now = self.now;
        self.nodes[node].partition.submit(Box::new(submitted), now);
        self.last_token
    }

    /// A command that is done, durably.
    pub(crate) fn send_ok(&mut self, node: usize, command: Command) {
        let token = self.send(node, command);
        self.append_and_report(node);
        self.expect_done(token);
    }

    pub(crate) fn reply(&self, token: u64) -> Option<&Reply> {
        let mut replies = self.replies.iter().filter(|(answered, _)| *answered == token);
        let reply = replies.next().map(|(_, reply)| reply);
        assert!(replies.next().is_none(), "answered twice");
        reply
    }

    /// Done, as of which position.
    #[track_caller]
    pub(crate) fn expect_done(&self, token: u64) -> Offset {
        match self.reply(token) {
            Some(Reply::Done { position, .. }) => *position,
            other => panic!("answered with {other:?}"),
        }
    }

    /// Refused, why and as of which position.
    #[track_caller]
    pub(crate) fn expect_refused(&self, token: u64) -> (&Refusal, Offset) {
        match self.reply(token) {
            Some(Reply::Refused { refusal, position }) => (refusal, *position),
            other => panic!("answered with {other:?}"),
        }
    }

    #[track_caller]
    pub(crate) fn expect_unknown(&self, token: u64) {
        assert!(matches!(self.reply(token), Some(Reply::Unknown)), "{:?}", self.reply(token));
    }

    #[track_caller]
    pub(crate) fn expect_no_reply(&self, token: u64) {
        assert!(self.reply(token).is_none(), "{:?}", self.reply(token));
    }
}
