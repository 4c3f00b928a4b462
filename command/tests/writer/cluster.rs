//! A test cluster: several instances of one partition on the simulated log. Nothing is appended, reported,
//! read or timed out until the test triggers it.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use rand::SeedableRng;
use rand::rngs::StdRng;
use usher_command::writer::{
    Output, Owner, Partition, Read, ReadValue, Reply, SubmittedCommand, SubmittedRead, WriterConfig,
};
use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_log::record::{Offset, Record};
use usher_log::simulated::{FaultRates, SimulatedLog};
use usher_log::{AppendError, AppendReport};
use usher_opening::{Command, Refusal};
use usher_spill::SpillFile;

use crate::writer::commands::{at, draw_keys, opening, request, schedule};

/// How long a command waits for a writer, in seconds.
pub(crate) const COMMAND_TIMEOUT_S: i64 = 8;

/// One instance in the test cluster.
struct Node {
    partition: Partition<u64>,
    owner: Owner,
    blocking_error: Option<String>,
    /// Records that were sent but are not in the log yet.
    unappended_records: VecDeque<Record>,
    pending_reports: Vec<AppendReport>,
}

/// Several instances with a shared log and clock.
pub(crate) struct TestCluster {
    pub(crate) log: SimulatedLog,
    pub(crate) now: Timestamp,
    nodes: Vec<Node>,
    replies: Vec<(u64, Reply)>,
    last_reply_token: u64,
    random: StdRng,
}

pub(crate) fn config() -> WriterConfig {
    WriterConfig {
        patience: Duration::from_secs(COMMAND_TIMEOUT_S.cast_unsigned()),
        spill_file: Some(SpillFile::temporary(&std::env::temp_dir()).unwrap()),
        ..WriterConfig::new(1, String::new(), draw_keys("k"))
    }
}

impl TestCluster {
    /// Creates `count` instances with the addresses `http://0`, `http://1` and so on, an hour before the
    /// opening time.
    pub(crate) fn new(count: usize) -> Self {
        Self::with_config(count, config())
    }

    pub(crate) fn with_config(count: usize, config: WriterConfig) -> Self {
        let mut cluster = Self {
            log: SimulatedLog::new(1),
            now: at(-3_600),
            nodes: Vec::new(),
            replies: Vec::new(),
            last_reply_token: 0,
            random: StdRng::seed_from_u64(1),
        };
        for _ in 0..count {
            cluster.add_node(config.clone());
        }
        cluster
    }

    /// Adds an instance and returns its index.
    pub(crate) fn add_node(&mut self, config: WriterConfig) -> usize {
        let node = self.nodes.len();
        let config = WriterConfig { address: format!("http://{node}"), ..config };
        let partition = Partition::new(0, Arc::new(config));
        self.nodes.push(Node {
            partition,
            owner: Owner::Nobody,
            blocking_error: None,
            unappended_records: VecDeque::new(),
            pending_reports: Vec::new(),
        });
        self.execute_outputs(node);
        node
    }

    /// Creates two instances, of which the first owns the partition and has scheduled the opening.
    pub(crate) fn with_scheduled_opening() -> Self {
        let mut cluster = Self::new(2);
        cluster.make_owner(0);
        let token = cluster.send(0, schedule(&draw_keys("k")));
        cluster.append_and_report(0);
        cluster.expect_done(token);
        cluster
    }

    /// Creates a cluster whose opening is open, with visitors 1 and 2 inside and visitor 3 waiting.
    pub(crate) fn with_open_opening() -> Self {
        let mut cluster = Self::with_scheduled_opening();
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

    // Appending to and reading the log.

    /// Returns the number of records that a node has sent but that are not in the log yet.
    pub(crate) fn in_flight_count(&self, node: usize) -> usize {
        self.nodes[node].unappended_records.len()
    }

    /// Appends a node's next `count` records to the log, without delivering their reports.
    pub(crate) fn append_next_records(&mut self, node: usize, count: usize) {
        self.log.set_now(self.now);
        for record in self.take_in_flight(node, count) {
            self.log.submit(node, 0, vec![record]);
            let landed = self.log.step(&FaultRates::NONE, &mut self.random);
            self.nodes[node].pending_reports.extend(landed.map(|(_, report)| report));
        }
    }

    /// Drops a node's next `count` records and queues failure reports for them.
    pub(crate) fn lose_next_records(&mut self, node: usize, count: usize) {
        for record in self.take_in_flight(node, count) {
            let (tenure, n) = (record.headers.tenure, record.headers.n);
            let outcome = Err(AppendError::Unknown("timed out".to_owned()));
            self.nodes[node].pending_reports.push(AppendReport { partition: 0, tenure, n, outcome });
        }
    }

    fn take_in_flight(&mut self, node: usize, count: usize) -> Vec<Record> {
        assert!(
            self.in_flight_count(node) >= count,
            "too few records are in flight: {}",
            self.in_flight_count(node)
        );
        self.nodes[node].unappended_records.drain(..count).collect()
    }

    /// Delivers a node's queued delivery reports.
    pub(crate) fn deliver_reports(&mut self, node: usize) {
        let reports = std::mem::take(&mut self.nodes[node].pending_reports);
        let now = self.now;
        self.nodes[node].partition.on_delivery_reports(reports, now, 7);
        self.execute_outputs(node);
    }

    /// Removes a node's queued delivery reports without delivering them.
    pub(crate) fn take_reports(&mut self, node: usize) -> Vec<AppendReport> {
        std::mem::take(&mut self.nodes[node].pending_reports)
    }

    /// Delivers `reports` to a node.
    pub(crate) fn deliver_given_reports(&mut self, node: usize, reports: Vec<AppendReport>) {
        self.nodes[node].pending_reports = reports;
        self.deliver_reports(node);
    }

    /// Appends and reports all of a node's records, including any that it sends as a result.
    pub(crate) fn append_and_report(&mut self, node: usize) {
        while self.in_flight_count(node) > 0 {
            self.append_next_records(node, self.in_flight_count(node));
            self.deliver_reports(node);
        }
    }

    /// Feeds a node its unread records, if it is following the log.
    pub(crate) fn read_log(&mut self, node: usize) {
        let partition = &mut self.nodes[node].partition;
        if partition.is_following() {
            let from = partition.next_read_offset();
            let records = self.log.records(0, from, usize::MAX);
            partition.on_records_read(records, self.now, 7);
            self.execute_outputs(node);
        }
    }

    /// Returns the opening's events in the log.
    pub(crate) fn events(&self) -> Vec<Event> {
        let records = self.log.records(0, 0, usize::MAX).into_iter();
        let records = records.filter(|stored| stored.record.key.is_some());
        records.map(|stored| Arc::unwrap_or_clone(stored.record.event().unwrap())).collect()
    }

    /// Counts the writer heartbeat records in the log.
    pub(crate) fn heartbeat_count(&self) -> usize {
        let records = self.log.records(0, 0, usize::MAX).into_iter();
        records.filter(|stored| matches!(*stored.record.event().unwrap(), Event::WriterAlive(_))).count()
    }

    /// Appends a record as if from a writer outside the cluster.
    pub(crate) fn append_external(&mut self, record: Record) {
        self.log.set_now(self.now);
        self.log.submit(usize::MAX, 0, vec![record]);
        self.log.step(&FaultRates::NONE, &mut self.random);
    }

    pub(crate) fn end_offset(&self) -> Offset {
        self.log.end_of(0)
    }

    // Controlling the instances.

    pub(crate) fn set_wanted(&mut self, node: usize, wanted: bool) {
        let now = self.now;
        self.nodes[node].partition.set_wanted(wanted, now, 1_000 + node as u64);
        self.execute_outputs(node);
    }

    /// Simulates the consumer group assigning the partition to a node, or revoking it.
    pub(crate) fn assign(&mut self, node: usize, assigned: bool) {
        let now = self.now;
        self.nodes[node].partition.assign(assigned, now, 2_000 + node as u64);
        self.execute_outputs(node);
    }

    /// Makes a node take over the partition and serve it.
    pub(crate) fn make_owner(&mut self, node: usize) {
        self.read_log(node);
        self.set_wanted(node, true);
        if self.in_flight_count(node) == 0 {
            // The node delays its takeover because another node took over recently, so advance the clock.
            self.now = Timestamp(self.now.0 + 1_500);
            self.tick(node);
        }
        self.complete_takeover(node);
        assert!(self.is_serving(node));
    }

    /// Appends a node's takeover record, reports it and lets the node read it.
    pub(crate) fn complete_takeover(&mut self, node: usize) {
        self.append_next_records(node, 1);
        self.deliver_reports(node);
        self.read_log(node);
    }

    pub(crate) fn is_serving(&self, node: usize) -> bool {
        self.nodes[node].partition.is_serving()
    }

    pub(crate) fn partition(&mut self, node: usize) -> &mut Partition<u64> {
        &mut self.nodes[node].partition
    }

    /// Returns the partition owner that a node last published.
    pub(crate) fn owner(&self, node: usize) -> &Owner {
        &self.nodes[node].owner
    }

    /// Returns the error that a node last reported as preventing ownership.
    pub(crate) fn blocking_error(&self, node: usize) -> &str {
        self.nodes[node].blocking_error.as_deref().unwrap_or_default()
    }

    /// Makes a node check the log's end offset for other writers' records.
    pub(crate) fn check_end_offset(&mut self, node: usize) {
        let (end, now) = (self.end_offset(), self.now);
        self.nodes[node].partition.on_end_offset(end, now, 7);
        self.execute_outputs(node);
    }

    /// Sets the clock to `now` and ticks every node.
    pub(crate) fn advance_to(&mut self, now: Timestamp) {
        self.now = now;
        for node in 0..self.nodes.len() {
            self.nodes[node].partition.tick(now, 7);
            self.nodes[node].partition.evict(now);
            self.execute_outputs(node);
        }
    }

    /// Lets one node's writer do its time-based work at the simulated time, and executes its outputs.
    pub(crate) fn tick(&mut self, node: usize) {
        let now = self.now;
        self.nodes[node].partition.tick(now, 7);
        self.execute_outputs(node);
    }

    /// Suspends a node for `seconds`, and resumes it.
    pub(crate) fn pause(&mut self, node: usize, seconds: u32) {
        let since = self.now;
        self.now = since.plus_s(seconds);
        self.nodes[node].partition.on_pause(since, self.now, 7);
        self.execute_outputs(node);
    }

    /// Advances the clock by `ms` milliseconds and ticks every node.
    pub(crate) fn advance_ms(&mut self, ms: i64) {
        self.advance_to(Timestamp(self.now.0 + ms));
    }

    fn execute_outputs(&mut self, node: usize) {
        for output in self.nodes[node].partition.take_outputs() {
            match output {
                Output::Append(records) => self.nodes[node].unappended_records.extend(records),
                Output::Reply(token, reply) => self.replies.push((token, reply)),
                Output::Owner(owner) => self.nodes[node].owner = owner,
                Output::Hash(_) => panic!("these tests' lobbies must be small enough to hash inline"),
                Output::Fault(fault) => self.nodes[node].blocking_error = fault,
                Output::Follow(_) | Output::Unfollow | Output::Beacons(_) | Output::Changed(..) => {}
            }
        }
    }

    // Sending commands and checking their replies.

    /// Sends a command to a node and returns the token that identifies its reply.
    pub(crate) fn send(&mut self, node: usize, command: Command) -> u64 {
        self.last_reply_token += 1;
        let key = u128::from(self.last_reply_token);
        self.send_with_key(node, command, key)
    }

    /// Sends a command with a given idempotency key, e.g. to retry an earlier one.
    pub(crate) fn send_with_key(&mut self, node: usize, command: Command, key: u128) -> u64 {
        let token = self.submit(node, command, key);
        self.execute_outputs(node);
        token
    }

    /// Sends several commands before taking any output, so that their records form one batch.
    pub(crate) fn send_together<const N: usize>(&mut self, node: usize, commands: [Command; N]) -> [u64; N] {
        let tokens = commands.map(|command| {
            let key = u128::from(self.last_reply_token) + 1;
            self.submit(node, command, key)
        });
        self.execute_outputs(node);
        tokens
    }

    fn submit(&mut self, node: usize, command: Command, key: u128) -> u64 {
        self.last_reply_token += 1;
        let patience_until = Timestamp(self.now.0 + COMMAND_TIMEOUT_S * 1_000);
        let request = request(command, key);
        let submitted = SubmittedCommand {
            clearance: None,
            opening: opening(),
            request,
            patience_until,
            reply_to: self.last_reply_token,
        };
        let now = self.now;
        self.nodes[node].partition.submit(Box::new(submitted), now);
        self.last_reply_token
    }

    /// Sends a read, and returns its reply's token and where its value will be.
    pub(crate) fn read<V: Send + 'static>(&mut self, node: usize, read: Read<V>) -> (u64, ReadValue<V>) {
        self.last_reply_token += 1;
        let patience_until = Timestamp(self.now.0 + COMMAND_TIMEOUT_S * 1_000);
        let (submitted, value) = SubmittedRead::new(opening(), read, patience_until, self.last_reply_token);
        self.nodes[node].partition.submit_read(submitted, self.now);
        self.execute_outputs(node);
        (self.last_reply_token, value)
    }

    /// Sends a command, appends its records and asserts that it succeeds.
    pub(crate) fn send_ok(&mut self, node: usize, command: Command) {
        let token = self.send(node, command);
        self.append_and_report(node);
        self.expect_done(token);
    }

    pub(crate) fn reply(&self, token: u64) -> Option<&Reply> {
        let mut replies = self.replies.iter().filter(|(answered, _)| *answered == token);
        let reply = replies.next().map(|(_, reply)| reply);
        assert!(replies.next().is_none(), "a command must get only one reply");
        reply
    }

    /// Asserts that a command succeeded, and returns the reply's log position.
    #[track_caller]
    pub(crate) fn expect_done(&self, token: u64) -> Offset {
        match self.reply(token) {
            Some(Reply::Done { position, .. }) => *position,
            other => panic!("expected `Reply::Done`, got {other:?}"),
        }
    }

    /// Asserts that a command was refused, and returns the refusal and the reply's log position.
    #[track_caller]
    pub(crate) fn expect_refused(&self, token: u64) -> (&Refusal, Offset) {
        match self.reply(token) {
            Some(Reply::Refused { refusal, position }) => (refusal, *position),
            other => panic!("expected `Reply::Refused`, got {other:?}"),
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
