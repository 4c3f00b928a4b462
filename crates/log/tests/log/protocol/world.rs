//! The model's state and transitions: writer nodes and a faulty log.

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

use stateright::{Model, Property};
use usher_log::record::Offset;
use usher_log::tenure::WriterRules;
use usher_log::tenure::{Cursor, CursorRules, FencingToken, Verdict, tenure_id};

use super::node::{Node, ReadResponse};
use super::properties;

/// A modelled record: its fencing token, and the last record that its writer had seen. That record identifies
/// the whole history, like a hash chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct ModelRecord {
    pub(crate) tenure: u64,
    pub(crate) sequence: u64,
    /// The offset of the writer's takeover, or 0 for a takeover itself.
    pub(crate) takeover_offset: Offset,
    pub(crate) last_record_seen: LastRecordId,
}

/// The tenure and sequence number of a history's last record.
pub(crate) type LastRecordId = Option<(u64, u64)>;

impl ModelRecord {
    pub(crate) fn id(self) -> (u64, u64) {
        (self.tenure, self.sequence)
    }
}

/// A stored record, with its verdict and the reader state after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredModelRecord {
    pub(crate) entry: ModelRecord,
    pub(crate) verdict: Verdict,
    /// A reader's state after reading this record.
    pub(crate) reader: Reader,
}

impl Hash for StoredModelRecord {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // Hash only the record, because the other fields are derived from the log's records.
        self.entry.hash(state);
    }
}

/// A reader's state: its fencing cursor and the last valid record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Reader {
    pub(crate) cursor: Cursor,
    pub(crate) last_valid_record: LastRecordId,
    /// The offset of the newest takeover.
    takeover_offset: Offset,
}

impl Reader {
    pub(crate) fn new(protocol: &Protocol) -> Self {
        Self {
            cursor: Cursor::with_rules(protocol.cursor_rules),
            last_valid_record: None,
            takeover_offset: 0,
        }
    }

    /// Reads the record at `offset`.
    pub(crate) fn read(&mut self, protocol: &Protocol, offset: Offset, entry: ModelRecord) -> Verdict {
        let ModelRecord { mut tenure, sequence, takeover_offset, .. } = entry;
        if !protocol.driver_rules.tenure_includes_offset && sequence > 0 {
            // With this rule disabled, a record carries only its takeover's nonce, without the offset.
            tenure = tenure_id(tenure - takeover_offset, self.takeover_offset);
        }
        let verdict = self.cursor.advance(offset, FencingToken { tenure, n: sequence });
        match verdict {
            Verdict::Takeover => self.takeover_offset = offset,
            Verdict::Valid => self.last_valid_record = Some(entry.id()),
            Verdict::Void => {}
        }
        verdict
    }
}

/// Limits that keep the state space finite.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Bounds {
    /// How often the partition may get a new writer, counted over all nodes.
    pub(crate) max_takeovers: u64,
    /// The maximum records per tenure, excluding its takeover.
    pub(crate) max_records: u64,
    /// The maximum number of injected faults.
    pub(crate) max_faults: u8,
    /// The maximum number of commands that get a response without an event.
    pub(crate) max_read_commands: u8,
}

/// How a takeover attempt chooses its nonce.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NonceStrategy {
    /// Use a fresh nonce for every takeover attempt.
    AlwaysFresh,
    /// Use the node's id as the nonce.
    NodeName,
    /// Reuse the previous nonce if the previous takeover's outcome is unknown.
    ReuseIfUnknown,
}

/// The rules that a writer follows outside the pure state machine, each of which can be disabled.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DriverRules {
    pub(crate) nonce_strategy: NonceStrategy,
    /// A record's tenure id includes its takeover's offset.
    pub(crate) tenure_includes_offset: bool,
    /// Unconfirmed decisions are discarded when a tenure ends.
    pub(crate) discards_unconfirmed_state: bool,
    /// Responses wait until the state that they reflect is confirmed.
    pub(crate) responses_wait_for_confirmation: bool,
    /// The writer reports success only after the log confirms a record that it sent after the request
    /// arrived. This proves that it still owns the partition.
    pub(crate) proves_ownership: bool,
    /// A forwarder sends each command only once, whatever the response.
    pub(crate) forwards_once: bool,
}

/// The model's bounds and enabled rules.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Protocol {
    pub(crate) bounds: Bounds,
    pub(crate) writer_rules: WriterRules,
    pub(crate) cursor_rules: CursorRules,
    pub(crate) driver_rules: DriverRules,
}

impl Protocol {
    /// Creates the model with every rule enabled.
    pub(crate) fn with_bounds(bounds: Bounds) -> Self {
        let driver = DriverRules {
            nonce_strategy: NonceStrategy::AlwaysFresh,
            tenure_includes_offset: true,
            discards_unconfirmed_state: true,
            responses_wait_for_confirmation: true,
            proves_ownership: true,
            forwards_once: true,
        };
        Self {
            bounds,
            writer_rules: WriterRules::default(),
            cursor_rules: CursorRules::default(),
            driver_rules: driver,
        }
    }
}

/// A record that a node confirmed to its clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct Confirmation {
    pub(crate) node: usize,
    pub(crate) tenure: u64,
    pub(crate) sequence: u64,
    /// The offset at which the node believes the record is stored.
    pub(crate) offset: Offset,
}

/// The complete state of the model.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct World {
    pub(crate) log: Vec<StoredModelRecord>,
    pub(crate) nodes: Vec<Node>,
    /// Records that may still be stored, although they were already reported or their node restarted.
    pub(crate) delayed_records: Vec<ModelRecord>,
    pub(crate) confirmations: BTreeSet<Confirmation>,
    pub(crate) read_responses: Vec<ReadResponse>,
    /// The record of a command that was refused and then resent.
    pub(crate) resent_command_record: LastRecordId,
    pub(crate) takeover_count: u64,
    pub(crate) fault_count: u8,
    pub(crate) read_command_count: u8,
}

/// A state transition. The first field is the node's index, except in `StoresDelayed`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    /// The node sends a takeover.
    TakesOver(usize),
    /// The node decides a command and sends its record.
    DecidesCommand(usize),
    /// The node gets a command that produces no event. The flag selects success or refusal.
    ReceivesRead(usize, bool),
    /// A forwarder resends a refused command, which the node now accepts.
    ReceivesResentCommand(usize),
    /// The node reads the log to its end.
    ReplaysLog(usize),
    /// The node receives its queued report at the given index.
    ReceivesReport(usize, usize),
    /// The node restarts and loses its state. Its in-flight records may still be stored.
    Restarts(usize),
    /// The node's oldest in-flight record is stored.
    StoresRecord(usize),
    /// The node's oldest in-flight record is stored, but reported as unknown.
    StoresUnacknowledged(usize),
    /// The node's oldest in-flight record is lost. Later ones may still be stored.
    DropsRecord(usize),
    /// The node's oldest in-flight record is reported as unknown, and may be stored at any later time.
    DelaysRecord(usize),
    /// The node's oldest in-flight record is stored, and may be stored again later.
    StoresWithDuplicate(usize),
    /// The node's oldest in-flight record is stored, but reported with its batch index as its offset.
    StoresMisreported(usize, Offset),
    /// The node's second in-flight record overtakes the first.
    ReordersRecords(usize),
    /// The delayed record at the given index is stored.
    StoresDelayed(usize),
}

impl Model for Protocol {
    type State = World;
    type Action = Step;

    fn init_states(&self) -> Vec<World> {
        vec![World {
            log: Vec::new(),
            nodes: vec![Node::new(self), Node::new(self)],
            delayed_records: Vec::new(),
            confirmations: BTreeSet::new(),
            read_responses: Vec::new(),
            resent_command_record: None,
            takeover_count: 0,
            fault_count: 0,
            read_command_count: 0,
        }]
    }

    fn actions(&self, world: &World, steps: &mut Vec<Step>) {
        for (i, node) in world.nodes.iter().enumerate() {
            self.add_node_steps(world, i, node, steps);
            self.add_delivery_steps(world, i, node, steps);
        }
        steps.extend((0..world.delayed_records.len()).map(Step::StoresDelayed));
    }

    fn next_state(&self, world: &World, step: Step) -> Option<World> {
        let mut world = world.clone();
        world.apply_step(self, step);
        Some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        properties::applicable_properties(self)
    }
}

impl Protocol {
    fn add_node_steps(&self, world: &World, i: usize, node: &Node, steps: &mut Vec<Step>) {
        let Bounds { max_takeovers, max_records, max_faults, max_read_commands } = self.bounds;
        // The nodes are symmetric, so node 0 always makes the first takeover.
        if !node.tenure_state.is_active()
            && world.takeover_count < max_takeovers
            && (i == 0 || world.takeover_count > 0)
        {
            steps.push(Step::TakesOver(i));
        }
        if node.tenure_state.is_serving() && node.tenure_state.sent() < max_records {
            steps.push(Step::DecidesCommand(i));
        }
        if node.tenure_state.is_serving()
            && world.read_command_count < max_read_commands
            && node.pending_read.is_none()
        {
            steps.extend([Step::ReceivesRead(i, true), Step::ReceivesRead(i, false)]);
        }
        let refused = || world.read_responses.iter().any(|answer| !answer.is_success);
        if !self.driver_rules.forwards_once
            && node.tenure_state.is_serving()
            && world.resent_command_record.is_none()
            && refused()
        {
            steps.push(Step::ReceivesResentCommand(i));
        }
        let behind = node.next_offset < world.log.len() as Offset;
        if node.tenure_state.is_active() && !node.tenure_state.is_serving() && behind {
            steps.push(Step::ReplaysLog(i));
        }
        steps.extend((0..node.queued_reports.len()).map(|report| Step::ReceivesReport(i, report)));
        if world.fault_count < max_faults && (node.tenure_state.is_active() || !node.in_flight.is_empty()) {
            steps.push(Step::Restarts(i));
        }
    }

    fn add_delivery_steps(&self, world: &World, i: usize, node: &Node, steps: &mut Vec<Step>) {
        let Some(first) = node.in_flight.front() else { return };
        steps.push(Step::StoresRecord(i));
        if world.fault_count >= self.bounds.max_faults {
            return;
        }
        steps.extend([Step::DropsRecord(i), Step::DelaysRecord(i), Step::StoresWithDuplicate(i)]);
        if node.in_flight.len() > 1 {
            steps.push(Step::ReordersRecords(i));
        }
        // Reports for an ended tenure have no effect, so their variations are skipped.
        if node.awaits_report_for(first) {
            steps.push(Step::StoresUnacknowledged(i));
            // Model a misreported offset. librdkafka reports a duplicate batch at offsets -1, 0, 1 and so on,
            // and the adapter turns -1 into an unknown outcome. A takeover may share a batch with records of
            // earlier tenures; any other record only with earlier records of its own tenure.
            let in_batch = first.sequence.checked_sub(1).unwrap_or(2);
            let elsewhere = in_batch.min(world.log.len() as Offset);
            steps.extend((0..elsewhere).map(|offset| Step::StoresMisreported(i, offset)));
        }
    }
}

impl World {
    fn apply_step(&mut self, protocol: &Protocol, step: Step) {
        match step {
            Step::TakesOver(i) => {
                self.takeover_count += 1;
                self.nodes[i].take_over(protocol, i, self.takeover_count);
            }
            Step::DecidesCommand(i) => self.nodes[i].decide(),
            Step::ReceivesRead(i, positive) => {
                self.read_command_count += 1;
                let last = self.reader(protocol).last_valid_record;
                self.nodes[i].start_read(protocol, positive, last);
                self.collect_response(i);
            }
            Step::ReceivesResentCommand(i) => {
                self.nodes[i].decide();
                self.resent_command_record = self.nodes[i].last_decided_record;
            }
            Step::ReplaysLog(i) => self.nodes[i].replay_log(protocol, &self.log),
            Step::ReceivesReport(i, report) => {
                let promised = self.nodes[i].deliver_report(protocol, i, report);
                self.confirmations.extend(promised);
                self.collect_response(i);
            }
            Step::Restarts(i) => {
                self.fault_count += 1;
                let gone = std::mem::replace(&mut self.nodes[i], Node::new(protocol));
                self.delayed_records.extend(gone.in_flight);
                self.delayed_records.sort_unstable();
            }
            Step::StoresDelayed(ghost) => {
                let entry = self.delayed_records.remove(ghost);
                self.store(protocol, entry);
            }
            Step::ReordersRecords(i) => {
                self.fault_count += 1;
                self.nodes[i].in_flight.swap(0, 1);
            }
            Step::StoresRecord(i) => {
                let entry = self.nodes[i].pop_in_flight();
                let offset = self.store(protocol, entry);
                self.nodes[i].queue_report(entry, Ok(offset));
            }
            faulty => self.apply_fault(protocol, faulty),
        }
        if protocol.driver_rules.nonce_strategy == NonceStrategy::AlwaysFresh {
            self.nodes.iter_mut().for_each(Node::discard_stale_reports);
        }
    }

    fn apply_fault(&mut self, protocol: &Protocol, step: Step) {
        self.fault_count += 1;
        let (i, lands, ghost, outcome) = match step {
            Step::StoresUnacknowledged(i) => (i, true, false, Some(Err(()))),
            Step::DropsRecord(i) => (i, false, false, Some(Err(()))),
            Step::DelaysRecord(i) => (i, false, true, Some(Err(()))),
            Step::StoresWithDuplicate(i) => (i, true, true, None),
            Step::StoresMisreported(i, offset) => (i, true, false, Some(Ok(offset))),
            other => unreachable!("{other:?} is not a fault step"),
        };
        let entry = self.nodes[i].pop_in_flight();
        let offset = lands.then(|| self.store(protocol, entry));
        if ghost {
            self.delayed_records.push(entry);
            self.delayed_records.sort_unstable();
        }
        self.nodes[i].queue_report(entry, outcome.unwrap_or_else(|| offset.ok_or(())));
    }

    fn store(&mut self, protocol: &Protocol, entry: ModelRecord) -> Offset {
        let (offset, mut reader) = (self.log.len() as Offset, self.reader(protocol));
        let verdict = reader.read(protocol, offset, entry);
        self.log.push(StoredModelRecord { entry, verdict, reader });
        self.nodes.iter_mut().for_each(|node| node.observe_log_head(reader.last_valid_record));
        offset
    }

    fn collect_response(&mut self, i: usize) {
        if let Some(answer) = self.nodes[i].take_ready_response() {
            self.read_responses.push(answer);
            self.read_responses.sort_unstable();
        }
    }

    /// A reader's state after reading the whole log.
    pub(crate) fn reader(&self, protocol: &Protocol) -> Reader {
        self.reader_at(protocol, self.log.len() as Offset).expect("a reader must exist at the end of the log")
    }

    /// A reader's state when its next offset is `position`. `None` beyond the end of the log.
    pub(crate) fn reader_at(&self, protocol: &Protocol, position: Offset) -> Option<Reader> {
        match usize::try_from(position).unwrap().checked_sub(1) {
            None => Some(Reader::new(protocol)),
            Some(last) => self.log.get(last).map(|landed| landed.reader),
        }
    }
}
