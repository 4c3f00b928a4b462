//! The world that is explored: nodes, and a log in which things go wrong.

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

use stateright::{Model, Property};
use usher_log::record::Offset;
use usher_log::tenure::WriterRules;
use usher_log::tenure::{Cursor, CursorRules, FencingToken, Verdict, tenure_id};

use super::node::{Node, ReadResponse};
use super::properties;

/// A record: its stamp, and the last record that its writer knew when it was
/// decided, which stands for all of a history, as a chain of hashes does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct Entry {
    pub(crate) tenure: u64,
    pub(crate) n: u64,
    /// Where its writer's takeover stands; a takeover has 0.
    pub(crate) epoch: Offset,
    pub(crate) based_on: LastRecordId,
}

/// Which record is the last of a history: its tenure and rank.
pub(crate) type LastRecordId = Option<(u64, u64)>;

impl Entry {
    pub(crate) fn id(self) -> (u64, u64) {
        (self.tenure, self.n)
    }
}

/// A record in the log, with what readers make of all up to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredEntry {
    pub(crate) entry: Entry,
    pub(crate) verdict: Verdict,
    /// What a reader keeps that has read it.
    pub(crate) reader: Reader,
}

impl Hash for StoredEntry {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // The rest follows from the entries.
        self.entry.hash(state);
    }
}

/// What a reader knows: which records count next, and the last that did.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Reader {
    pub(crate) cursor: Cursor,
    pub(crate) last: LastRecordId,
    /// Where the newest takeover stands.
    epoch: Offset,
}

impl Reader {
    pub(crate) fn new(protocol: &Protocol) -> Self {
        Self { cursor: Cursor::with_rules(protocol.cursor), last: None, epoch: 0 }
    }

    /// Reads the record at `offset`.
    pub(crate) fn read(&mut self, protocol: &Protocol, offset: Offset, entry: Entry) -> Verdict {
        let Entry { mut tenure, n, epoch, .. } = entry;
        if !protocol.driver.tenure_includes_offset && n > 0 {
            // All that it could say then is what the takeover drew.
            tenure = tenure_id(tenure - epoch, self.epoch);
        }
        let verdict = self.cursor.advance(offset, FencingToken { tenure, n });
        match verdict {
            Verdict::Takeover => self.epoch = offset,
            Verdict::Valid => self.last = Some(entry.id()),
            Verdict::Void => {}
        }
        verdict
    }
}

/// How much happens at most, so that the exploration ends.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Bounds {
    /// Takeovers, of all nodes.
    pub(crate) takeovers: u64,
    /// Records of one tenure, beside its takeover.
    pub(crate) records: u64,
    /// Faults.
    pub(crate) faults: u8,
    /// Commands that are answered without an event.
    pub(crate) questions: u8,
}

/// Which tenure an attempt to take over gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NonceStrategy {
    /// One that was never used.
    New,
    /// The node's name.
    NodeName,
    /// The one before, when nobody knows what became of its takeover.
    ReuseIfUnknown,
}

/// What a node's driver does beside the pure code, rule by rule.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DriverRules {
    pub(crate) mint: NonceStrategy,
    /// A record says behind which landing of its takeover it belongs.
    pub(crate) tenure_includes_offset: bool,
    /// What was decided in a tenure that is over is dropped.
    pub(crate) drops_dirty_state: bool,
    /// Answers wait until what they tell is confirmed.
    pub(crate) responses_wait: bool,
    /// A positive answer waits for one own record that was sent after the question.
    pub(crate) proves_ownership: bool,
    /// A forwarder sends a command on once, whatever the answer is.
    pub(crate) forwards_once: bool,
}

/// The protocol, and the rules that are in force.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Protocol {
    pub(crate) bounds: Bounds,
    pub(crate) rules: WriterRules,
    pub(crate) cursor: CursorRules,
    pub(crate) driver: DriverRules,
}

impl Protocol {
    /// Every rule is in force.
    pub(crate) fn within(bounds: Bounds) -> Self {
        let driver = DriverRules {
            mint: NonceStrategy::New,
            tenure_includes_offset: true,
            drops_dirty_state: true,
            responses_wait: true,
            proves_ownership: true,
            forwards_once: true,
        };
        Self { bounds, rules: WriterRules::default(), cursor: CursorRules::default(), driver }
    }
}

/// What a node confirmed to those who wait for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct Confirmation {
    pub(crate) node: usize,
    pub(crate) tenure: u64,
    pub(crate) n: u64,
    /// Where it is said to stand.
    pub(crate) offset: Offset,
}

/// Everything at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct World {
    pub(crate) log: Vec<StoredEntry>,
    pub(crate) nodes: Vec<Node>,
    /// Reported already, and yet to land, perhaps.
    pub(crate) delayed: Vec<Entry>,
    pub(crate) confirmations: BTreeSet<Confirmation>,
    pub(crate) answers: Vec<ReadResponse>,
    /// The record of a command that had been refused before.
    pub(crate) refused_before: LastRecordId,
    pub(crate) takeovers: u64,
    pub(crate) faults: u8,
    pub(crate) questions: u8,
}

/// The next thing that happens; the first number is the node's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    /// It sends a takeover.
    TakesOver(usize),
    /// It decides a command and sends its record.
    Decides(usize),
    /// Somebody asks what needs no event: the answer is positive, or a refusal.
    ReceivesRead(usize, bool),
    /// A forwarder sends it a command that was refused; now it is accepted.
    ReceivesResentCommand(usize),
    /// It reads the log to its end.
    Reads(usize),
    /// It is told what became of a record: the report at this place.
    ReceivesReport(usize, usize),
    /// It is gone, with what it knew; what it sent may still land.
    Restarts(usize),
    /// Its first record on the way lands.
    StoresRecord(usize),
    /// The same, but nobody tells it.
    StoresUnacknowledged(usize),
    /// Its first record on the way is lost; later ones may land.
    IsDropped(usize),
    /// It is told that nobody knows; the record may land at any later time.
    IsDelayed(usize),
    /// It lands, and may land again.
    StoresWithDuplicate(usize),
    /// It lands, and the report tells its place in the batch.
    StoresMisreported(usize, Offset),
    /// Its second record on the way overtakes the first.
    Overtakes(usize),
    /// What had been given up lands.
    StoresDelayed(usize),
}

impl Model for Protocol {
    type State = World;
    type Action = Step;

    fn init_states(&self) -> Vec<World> {
        vec![World {
            log: Vec::new(),
            nodes: vec![Node::new(self), Node::new(self)],
            delayed: Vec::new(),
            confirmations: BTreeSet::new(),
            answers: Vec::new(),
            refused_before: None,
            takeovers: 0,
            faults: 0,
            questions: 0,
        }]
    }

    fn actions(&self, world: &World, steps: &mut Vec<Step>) {
        for (i, node) in world.nodes.iter().enumerate() {
            self.add_node_steps(world, i, node, steps);
            self.add_delivery_steps(world, i, node, steps);
        }
        steps.extend((0..world.delayed.len()).map(Step::StoresDelayed));
    }

    fn next_state(&self, world: &World, step: Step) -> Option<World> {
        let mut world = world.clone();
        world.apply_step(self, step);
        Some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        properties::all(self)
    }
}

impl Protocol {
    fn add_node_steps(&self, world: &World, i: usize, node: &Node, steps: &mut Vec<Step>) {
        let Bounds { takeovers, records, faults, questions } = self.bounds;
        // Nodes differ by their names only: the first takeover is the first one's.
        if !node.tenure_state.is_active() && world.takeovers < takeovers && (i == 0 || world.takeovers > 0) {
            steps.push(Step::TakesOver(i));
        }
        if node.tenure_state.is_serving() && node.tenure_state.sent() < records {
            steps.push(Step::Decides(i));
        }
        if node.tenure_state.is_serving() && world.questions < questions && node.pending_read.is_none() {
            steps.extend([Step::ReceivesRead(i, true), Step::ReceivesRead(i, false)]);
        }
        let refused = || world.answers.iter().any(|answer| !answer.positive);
        if !self.driver.forwards_once
            && node.tenure_state.is_serving()
            && world.refused_before.is_none()
            && refused()
        {
            steps.push(Step::ReceivesResentCommand(i));
        }
        let behind = node.position < world.log.len() as Offset;
        if node.tenure_state.is_active() && !node.tenure_state.is_serving() && behind {
            steps.push(Step::Reads(i));
        }
        steps.extend((0..node.reports.len()).map(|report| Step::ReceivesReport(i, report)));
        if world.faults < faults && (node.tenure_state.is_active() || !node.in_flight.is_empty()) {
            steps.push(Step::Restarts(i));
        }
    }

    fn add_delivery_steps(&self, world: &World, i: usize, node: &Node, steps: &mut Vec<Step>) {
        let Some(first) = node.in_flight.front() else { return };
        steps.push(Step::StoresRecord(i));
        if world.faults >= self.bounds.faults {
            return;
        }
        steps.extend([Step::IsDropped(i), Step::IsDelayed(i), Step::StoresWithDuplicate(i)]);
        if node.in_flight.len() > 1 {
            steps.push(Step::Overtakes(i));
        }
        // What it is told of a tenure that is over is no matter.
        if node.awaits_report_for(first) {
            steps.push(Step::StoresUnacknowledged(i));
            // A batch that was a duplicate is reported as -1, 0, 1, ...; the
            // log tells -1 as an unknown outcome. A takeover may share a batch
            // with records of earlier tenures; others only with those before.
            let in_batch = first.n.checked_sub(1).unwrap_or(2);
            let elsewhere = in_batch.min(world.log.len() as Offset);
            steps.extend((0..elsewhere).map(|offset| Step::StoresMisreported(i, offset)));
        }
    }
}

impl World {
    fn apply_step(&mut self, protocol: &Protocol, step: Step) {
        match step {
            Step::TakesOver(i) => {
                self.takeovers += 1;
                self.nodes[i].take_over(protocol, i, self.takeovers);
            }
            Step::Decides(i) => self.nodes[i].decide(),
            Step::ReceivesRead(i, positive) => {
                self.questions += 1;
                let last = self.reader(protocol).last;
                self.nodes[i].start_read(protocol, positive, last);
                self.collect_response(i);
            }
            Step::ReceivesResentCommand(i) => {
                self.nodes[i].decide();
                self.refused_before = self.nodes[i].working;
            }
            Step::Reads(i) => self.nodes[i].read(protocol, &self.log),
            Step::ReceivesReport(i, report) => {
                let promised = self.nodes[i].deliver_report(protocol, i, report);
                self.confirmations.extend(promised);
                self.collect_response(i);
            }
            Step::Restarts(i) => {
                self.faults += 1;
                let gone = std::mem::replace(&mut self.nodes[i], Node::new(protocol));
                self.delayed.extend(gone.in_flight);
                self.delayed.sort_unstable();
            }
            Step::StoresDelayed(ghost) => {
                let entry = self.delayed.remove(ghost);
                self.store(protocol, entry);
            }
            Step::Overtakes(i) => {
                self.faults += 1;
                self.nodes[i].in_flight.swap(0, 1);
            }
            Step::StoresRecord(i) => {
                let entry = self.nodes[i].pop_in_flight();
                let offset = self.store(protocol, entry);
                self.nodes[i].report(entry, Ok(offset));
            }
            faulty => self.apply_fault(protocol, faulty),
        }
        if protocol.driver.mint == NonceStrategy::New {
            self.nodes.iter_mut().for_each(Node::discard_stale_reports);
        }
    }

    fn apply_fault(&mut self, protocol: &Protocol, step: Step) {
        self.faults += 1;
        let (i, lands, ghost, outcome) = match step {
            Step::StoresUnacknowledged(i) => (i, true, false, Some(Err(()))),
            Step::IsDropped(i) => (i, false, false, Some(Err(()))),
            Step::IsDelayed(i) => (i, false, true, Some(Err(()))),
            Step::StoresWithDuplicate(i) => (i, true, true, None),
            Step::StoresMisreported(i, offset) => (i, true, false, Some(Ok(offset))),
            other => unreachable!("{other:?} is no fault"),
        };
        let entry = self.nodes[i].pop_in_flight();
        let offset = lands.then(|| self.store(protocol, entry));
        if ghost {
            self.delayed.push(entry);
            self.delayed.sort_unstable();
        }
        self.nodes[i].report(entry, outcome.unwrap_or_else(|| offset.ok_or(())));
    }

    fn store(&mut self, protocol: &Protocol, entry: Entry) -> Offset {
        let (offset, mut reader) = (self.log.len() as Offset, self.reader(protocol));
        let verdict = reader.read(protocol, offset, entry);
        self.log.push(StoredEntry { entry, verdict, reader });
        self.nodes.iter_mut().for_each(|node| node.observe_log_head(reader.last));
        offset
    }

    fn collect_response(&mut self, i: usize) {
        if let Some(answer) = self.nodes[i].take_ready_response() {
            self.answers.push(answer);
            self.answers.sort_unstable();
        }
    }

    /// What a reader knows that has read all.
    pub(crate) fn reader(&self, protocol: &Protocol) -> Reader {
        self.reader_at(protocol, self.log.len() as Offset).expect("there is an end")
    }

    /// What a reader knows that has read up to `position`, the next offset;
    /// none beyond the end.
    pub(crate) fn reader_at(&self, protocol: &Protocol, position: Offset) -> Option<Reader> {
        match usize::try_from(position).unwrap().checked_sub(1) {
            None => Some(Reader::new(protocol)),
            Some(last) => self.log.get(last).map(|landed| landed.reader),
        }
    }
}
