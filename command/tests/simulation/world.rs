//! The simulated world: processes, a log, clients and a clock, all driven by one seed.

mod faults;
mod receipts;

use std::collections::{HashMap, VecDeque};
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use tempfile::TempDir;
use usher_command::writer::{Output, Partition, Reply, SubmittedCommand, WriterConfig, WriterRules};
use usher_events::time::Timestamp;
use usher_log::AppendReport;
use usher_log::simulated::{FaultRates, SimulatedLog};
use usher_opening::{Command, Refusal, Request};
use usher_spill::SpillFile;

pub(crate) use self::receipts::ObservedReceipt;
use self::receipts::PendingReceipt;
use crate::simulation::crowd::{self, Crowd, opening};
use crate::simulation::outages::ServiceObserver;
use crate::simulation::summary::CoverageCounts;

/// The number of random steps with injected faults in each run.
const FAULTY_STEP_COUNT: usize = 3_000;
/// The number of concurrent processes.
const NODE_COUNT: usize = 3;
/// One in this many runs is a long run, which continues until well after the opening has ended.
const SEEDS_PER_LONG_RUN: u64 = 9;
/// The number of steps that a long run takes after each half-year jump of the clock.
const STEPS_PER_HALF_YEAR: usize = 300;
/// The maximum number of fault-free steps until every caller must have a reply.
const MAX_SETTLING_STEPS: usize = 2_000;

/// The seconds after which an ended opening is archived.
pub(crate) const HALF_A_YEAR_S: u32 = 180 * 24 * 3_600;

/// A command in flight and the client that waits for it.
#[derive(Debug, Clone)]
struct PendingRequest {
    client: usize,
    request: Request,
}

/// A success or refusal reply that a client received, with its request.
#[derive(Debug, Clone)]
pub(crate) struct ObservedReply {
    pub(crate) request: Request,
    pub(crate) reply: Reply,
    /// When the reply arrived.
    pub(crate) received_at: Timestamp,
}

impl ObservedReply {
    /// Whether the reply is a refusal because the opening is archived.
    pub(crate) fn is_archived_refusal(&self) -> bool {
        matches!(&self.reply, Reply::Refused { refusal, .. } if matches!(**refusal, Refusal::Archived { .. }))
    }
}

/// One simulated process.
struct Node {
    /// The process's id. It changes after each crash, so that delivery reports for the old process are
    /// dropped.
    id: usize,
    address: String,
    partition: Partition<u64>,
    pending_reports: VecDeque<AppendReport>,
    /// When the process was suspended, and when it resumes.
    pause: Option<Range<Timestamp>>,
    /// Until when its delivery reports and its reads of the log are delayed.
    reports_delayed_until: Timestamp,
    reads_delayed_until: Timestamp,
    /// Whether the consumer group has revoked this process's assignment to the partition.
    is_revoked: bool,
}

/// The complete state of one simulation run.
pub(crate) struct World {
    pub(crate) log: SimulatedLog,
    pub(crate) replies: Vec<ObservedReply>,
    pub(crate) receipts: Vec<ObservedReceipt>,
    pub(crate) unanswered_count: usize,
    /// Coverage counts of the situations that leave no trace in the log.
    pub(crate) coverage_counts: CoverageCounts,
    /// The outages that each process has had, by its address.
    pub(crate) observers: HashMap<String, ServiceObserver>,
    /// The directory for the spill file and snapshots.
    directory: TempDir,
    random: StdRng,
    faults: FaultRates,
    /// Half of the runs have fewer faults, so that they make more progress.
    is_calm: bool,
    is_long_run: bool,
    now: Timestamp,
    config: WriterConfig,
    nodes: Vec<Node>,
    last_node_id: usize,
    crowd: Crowd,
    /// The token of each client's outstanding command, if any.
    outstanding_tokens: Vec<Option<u64>>,
    pending_requests: HashMap<u64, PendingRequest>,
    pending_receipts: HashMap<u64, PendingReceipt>,
    /// The command batches in flight. Each lists its commands' tokens, with their replies once known.
    batches: Vec<Vec<(u64, Option<Reply>)>>,
    /// The tokens of commands to retry.
    retry_tokens: Vec<u64>,
    next_token: u64,
}

impl World {
    pub(crate) fn new(seed: u64, rules: WriterRules) -> Self {
        let directory = TempDir::new().expect("cannot create a temporary directory");
        let config = WriterConfig {
            rules,
            // Use a short command timeout in only a quarter of the runs, because those runs make less
            // progress.
            patience: Duration::from_secs(if seed.is_multiple_of(4) { 5 } else { 60 }),
            max_in_flight: 64,
            spill_file: Some(SpillFile::temporary(directory.path()).expect("cannot create a spill file")),
            ..WriterConfig::new(1, String::new(), crowd::draw_keys())
        };
        let crowd = Crowd::new();
        let is_calm = !seed.is_multiple_of(2);
        let mut world = Self {
            directory,
            log: SimulatedLog::new(1),
            replies: Vec::new(),
            receipts: Vec::new(),
            unanswered_count: 0,
            coverage_counts: CoverageCounts::default(),
            observers: HashMap::new(),
            batches: Vec::new(),
            random: StdRng::seed_from_u64(seed),
            faults: if is_calm { FaultRates::ALL.scaled(0.2) } else { FaultRates::ALL },
            is_calm,
            is_long_run: seed % SEEDS_PER_LONG_RUN == 1,
            now: Timestamp(1_700_000_000_000),
            config,
            nodes: Vec::new(),
            last_node_id: 0,
            outstanding_tokens: vec![None; crowd.len()],
            crowd,
            pending_requests: HashMap::new(),
            pending_receipts: HashMap::new(),
            retry_tokens: Vec::new(),
            next_token: 0,
        };
        for _ in 0..NODE_COUNT {
            let node = world.new_node();
            world.nodes.push(node);
        }
        let schedule = crowd::schedule(world.now, &mut world.random);
        world.send(0, schedule);
        world
    }

    fn new_node(&mut self) -> Node {
        self.last_node_id += 1;
        let address = format!("http://127.0.0.1:{}", self.last_node_id);
        self.observers.insert(address.clone(), ServiceObserver::default());
        let config = Arc::new(WriterConfig { address: address.clone(), ..self.config.clone() });
        Node {
            id: self.last_node_id,
            address,
            partition: Partition::new(0, config),
            pending_reports: VecDeque::new(),
            pause: None,
            reports_delayed_until: Timestamp(0),
            reads_delayed_until: Timestamp(0),
            is_revoked: false,
        }
    }

    /// Runs the simulation's random steps, with faults.
    pub(crate) fn run(&mut self) {
        self.assign_exclusively(0);
        self.run_steps(FAULTY_STEP_COUNT);
        for _ in 0..if self.is_long_run { 3 } else { 0 } {
            self.now = self.now.plus_s(HALF_A_YEAR_S);
            self.run_steps(STEPS_PER_HALF_YEAR);
        }
    }

    fn run_steps(&mut self, steps: usize) {
        for _ in 0..steps {
            self.log.set_now(self.now);
            match self.random.random_range(0..1_000) {
                0..300 => self.step_log(),
                300..480 => self.deliver_reports(),
                480..600 => self.read_log_on_random_node(),
                600..810 => self.send_next_request(),
                810..815 => self.request_receipt(),
                815..830 => self.send_batch(),
                830..840 => self.report_random_presence(),
                840..842 => self.signal_random_node(),
                842..974 => self.pass_time(2_000),
                975..980 => self.pass_time(40_000),
                _ if self.is_calm && self.random.random_bool(0.7) => {}
                974 => self.delay_random_node(),
                980..983 => {
                    let owner = self.random.random_range(0..NODE_COUNT);
                    self.assign_exclusively(owner);
                }
                983..985 => self.rebalance(),
                985..990 => self.assign_one_node_only(),
                990..994 => self.check_end_offset(),
                994..997 => self.pause_random_node(),
                _ => self.crash_random_node(),
            }
        }
    }

    /// Runs without faults until every caller has a reply.
    pub(crate) fn settle(&mut self) -> Result<(), String> {
        self.faults = FaultRates::NONE;
        self.end_signalled_faults();
        for node in &mut self.nodes {
            (node.reports_delayed_until, node.reads_delayed_until) = (Timestamp(0), Timestamp(0));
        }
        self.assign_exclusively(0);
        for step in 0..MAX_SETTLING_STEPS {
            self.log.set_now(self.now);
            for _ in 0..20 {
                self.step_log();
            }
            self.deliver_reports();
            self.read_log_on_random_node();
            self.pass_time(200);
            self.check_end_offset();
            let answered = self.outstanding_tokens.iter().all(Option::is_none);
            if step > 50 && answered && self.log.in_flight() == 0 && self.nodes[0].partition.in_flight() == 0
            {
                return Ok(());
            }
        }
        self.unanswered_count = self.outstanding_tokens.iter().flatten().count();
        Err(format!("{} callers got no reply after fault injection stopped", self.unanswered_count))
    }

    /// The partition state machine of the process that is the owner once the run has finished.
    pub(crate) fn owner(&self) -> &Partition<u64> {
        &self.nodes[0].partition
    }

    fn random_running_node(&mut self) -> Option<usize> {
        let node = self.random.random_range(0..NODE_COUNT);
        self.nodes[node].pause.is_none().then_some(node)
    }

    fn step_log(&mut self) {
        if let Some((id, report)) = self.log.step(&self.faults, &mut self.random)
            && let Some(node) = self.nodes.iter_mut().find(|node| node.id == id)
        {
            node.pending_reports.push_back(report);
        }
    }

    fn deliver_reports(&mut self) {
        let Some(node_index) = self.random_running_node() else { return };
        if self.nodes[node_index].reports_delayed_until > self.now {
            return;
        }
        let count = self.random.random_range(0..=self.nodes[node_index].pending_reports.len());
        if count > 0 {
            self.observers.get_mut(&self.nodes[node_index].address).unwrap().on_reports(self.now);
        }
        let reports: Vec<AppendReport> = self.nodes[node_index].pending_reports.drain(..count).collect();
        let random = self.random.random();
        self.nodes[node_index].partition.on_delivery_reports(reports, self.now, random);
        self.execute_outputs(node_index);
    }

    fn read_log_on_random_node(&mut self) {
        let Some(node_index) = self.random_running_node() else { return };
        if !self.nodes[node_index].partition.is_following()
            || self.nodes[node_index].reads_delayed_until > self.now
        {
            return;
        }
        let from = self.nodes[node_index].partition.next_read_offset();
        let records = self.log.read_from(0, from, &self.faults, &mut self.random);
        let random = self.random.random();
        self.nodes[node_index].partition.on_records_read(records, self.now, random);
        self.execute_outputs(node_index);
    }

    fn send_next_request(&mut self) {
        let client = self.random.random_range(0..self.crowd.len());
        if self.outstanding_tokens[client].is_none() {
            let request = self.crowd.next_request(client, &mut self.random);
            self.send(client, request);
        }
    }

    /// Sends several clients' commands to one node as a batch, whose replies return together.
    fn send_batch(&mut self) {
        let (node_index, mut batch) = (self.pick_node(), Vec::new());
        for client in 1..self.crowd.len() {
            if self.outstanding_tokens[client].is_none() && self.random.random_bool(0.5) {
                let request = self.crowd.next_request(client, &mut self.random);
                batch.push((self.submit(node_index, client, request), None));
            }
        }
        self.batches.extend((!batch.is_empty() && self.nodes[node_index].pause.is_none()).then_some(batch));
        self.execute_outputs(node_index);
    }

    fn send(&mut self, client: usize, request: Request) {
        let node_index = self.pick_node();
        self.submit(node_index, client, request);
        self.execute_outputs(node_index);
    }

    /// Picks the node that receives a request: usually the owner, sometimes any node.
    fn pick_node(&mut self) -> usize {
        match self.nodes.iter().position(|node| node.partition.is_serving()) {
            Some(owner) if self.random.random_bool(0.9) => owner,
            _ => self.random.random_range(0..NODE_COUNT),
        }
    }

    fn submit(&mut self, node_index: usize, client: usize, request: Request) -> u64 {
        let token = self.next_token;
        self.next_token += 1;
        self.outstanding_tokens[client] = Some(token);
        self.pending_requests.insert(token, PendingRequest { client, request: request.clone() });
        if self.nodes[node_index].pause.is_some() {
            self.retry_tokens.push(token);
            return token;
        }
        let patience_until = self.now + self.config.patience;
        let submitted = SubmittedCommand {
            clearance: None,
            opening: opening(),
            request,
            patience_until,
            reply_to: token,
        };
        self.nodes[node_index].partition.submit(Box::new(submitted), self.now);
        token
    }

    fn pass_time(&mut self, max_ms: i64) {
        self.now = Timestamp(self.now.0 + self.random.random_range(1..=max_ms));
        for node_index in 0..NODE_COUNT {
            if self.nodes[node_index].pause.as_ref().is_some_and(|pause| pause.end <= self.now) {
                self.resume(node_index);
            }
        }
        for token in std::mem::take(&mut self.retry_tokens) {
            self.retry(token);
        }
        for node_index in 0..NODE_COUNT {
            if self.nodes[node_index].pause.is_none() {
                let random = self.random.random();
                self.nodes[node_index].partition.tick(self.now, random);
                self.nodes[node_index].partition.evict(self.now);
                self.execute_outputs(node_index);
            }
        }
    }

    fn assign_exclusively(&mut self, owner: usize) {
        for node_index in 0..NODE_COUNT {
            self.assign(node_index, node_index == owner);
            if node_index != owner {
                self.nodes[node_index].partition.set_wanted(false, self.now, self.random.random());
                self.execute_outputs(node_index);
            }
        }
    }

    /// Simulates a consumer group rebalance: assigns the partition to one random node, or to none.
    fn rebalance(&mut self) {
        let assignee = self.random.random_range(0..=NODE_COUNT);
        for node_index in 0..NODE_COUNT {
            self.assign(node_index, node_index == assignee);
        }
    }

    fn assign(&mut self, node_index: usize, assigned: bool) {
        self.resume(node_index);
        self.nodes[node_index].is_revoked = !assigned;
        self.nodes[node_index].partition.assign(assigned, self.now, self.random.random());
        self.execute_outputs(node_index);
    }

    /// Changes one node's assignment without informing the others, so that two nodes or none may try to own
    /// the partition.
    fn assign_one_node_only(&mut self) {
        let node_index = self.random.random_range(0..NODE_COUNT);
        let assigned = self.random.random_bool(0.8);
        self.assign(node_index, assigned);
    }

    fn check_end_offset(&mut self) {
        let Some(node_index) = self.random_running_node() else { return };
        let random = self.random.random();
        self.nodes[node_index].partition.on_end_offset(self.log.end_of(0), self.now, random);
        self.execute_outputs(node_index);
    }

    /// Reports random visitors as away or returned, whether or not that is true, and on any node, including
    /// one that is not the owner.
    fn report_random_presence(&mut self) {
        let Some(node_index) = self.random_running_node() else { return };
        let partition = &mut self.nodes[node_index].partition;
        let known = partition.state().openings.get(&opening());
        let tickets = known.map_or(0, |chained| chained.opening.queue().len());
        let probability = if self.random.random_bool(0.2) { 0.2 } else { 0.8 };
        let indexes =
            (0..u32::try_from(tickets).unwrap()).filter(|_| self.random.random_bool(probability)).collect();
        let command =
            if probability < 0.5 { Command::GoAway { indexes } } else { Command::Return { indexes } };
        partition.on_presence_notice(&opening(), command, self.now);
        self.execute_outputs(node_index);
    }

    fn retry(&mut self, token: u64) {
        if let Some(PendingRequest { client, request }) = self.pending_requests.remove(&token) {
            self.send(client, request);
        }
    }

    fn execute_outputs(&mut self, node_index: usize) {
        let Node { address, partition, .. } = &self.nodes[node_index];
        self.observers.get_mut(address).unwrap().on_serving(partition.is_serving(), self.now);
        for output in self.nodes[node_index].partition.take_outputs() {
            match output {
                Output::Append(records) => {
                    self.observers
                        .get_mut(&self.nodes[node_index].address)
                        .unwrap()
                        .on_sent(&records, self.now);
                    self.log.submit(self.nodes[node_index].id, 0, records);
                }
                Output::Reply(token, reply) => match self.pending_receipts.remove(&token) {
                    Some(pending) => self.observe_receipt(node_index, pending, reply),
                    None => {
                        self.count_reply(node_index, &reply);
                        self.route_reply(token, reply);
                    }
                },
                Output::Hash(order) => {
                    let command = order.job.run(order.seed);
                    let (purpose, random) = (order.purpose, self.random.random());
                    self.nodes[node_index].partition.on_hash_result(
                        purpose,
                        &order.opening,
                        command,
                        self.now,
                        random,
                    );
                }
                Output::Follow(_) | Output::Unfollow | Output::Owner(_) => {}
                Output::Fault(_) | Output::Beacons(_) | Output::Changed(..) => {}
            }
        }
    }

    fn count_reply(&mut self, node_index: usize, reply: &Reply) {
        let is_created = matches!(reply, Reply::Done { created: true, .. });
        let is_refused =
            |wanted: fn(&Refusal) -> bool| matches!(reply, Reply::Refused { refusal, .. } if wanted(refusal));

        let counts = &mut self.coverage_counts;
        counts.commands_during_handover += u64::from(is_created && self.nodes[node_index].is_revoked);
        counts.other_venues += u64::from(is_refused(|refusal| *refusal == Refusal::OtherVenue));
        counts.late_cancellations +=
            u64::from(is_refused(|refusal| matches!(refusal, Refusal::MerchantCancels { .. })));
    }

    /// Delivers a reply, or holds it until its whole batch has replies. A batch's response is sometimes lost,
    /// and all its clients then retry.
    fn route_reply(&mut self, token: u64, reply: Reply) {
        let is_member = |(member, _): &(u64, _)| *member == token;
        let Some(nth) = self.batches.iter().position(|batch| batch.iter().any(is_member)) else {
            return self.deliver_reply(token, reply);
        };
        self.batches[nth].iter_mut().find(|member| member.0 == token).unwrap().1 = Some(reply);
        if self.batches[nth].iter().all(|(_, reply)| reply.is_some()) {
            let (batch, answers) = (self.batches.remove(nth), self.replies.len());
            let is_lost = self.random.random_bool(0.1);
            for (token, reply) in batch {
                self.deliver_reply(token, reply.filter(|_| !is_lost).unwrap_or(Reply::Unknown));
            }
            self.coverage_counts.batched_replies += (self.replies.len() - answers) as u64;
        }
    }

    fn deliver_reply(&mut self, token: u64, reply: Reply) {
        match reply {
            // A client that got neither a success nor a refusal retries later.
            Reply::Unknown | Reply::Elsewhere(_) => self.retry_tokens.push(token),
            definite => {
                // Ignore a late reply to an attempt that has already been retried.
                if let Some(PendingRequest { client, request }) = self.pending_requests.remove(&token) {
                    self.outstanding_tokens[client] = None;
                    self.crowd.on_reply(client, &request, &definite, &mut self.random);
                    self.replies.push(ObservedReply { request, reply: definite, received_at: self.now });
                }
            }
        }
    }
}
