//! An in-memory log with seeded injection of every failure that a real log has.
//!
//! A simulator drives it step by step: an appended record stays in flight until [`SimulatedLog::step`]
//! decides its outcome. [`SimulatedNode`] exposes it as an ordinary, fault-free [`Log`].

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::{Mutex, MutexGuard};
use rand::RngExt;
use rand::rngs::StdRng;
use tokio::sync::watch;
use usher_events::time::Timestamp;

use super::{AppendError, AppendReport, Log, LogReader, Partition, ReadError, ReportSink};
use crate::record::{Offset, Record, StoredRecord};

/// The index of a simulated process that shares the log.
pub type Node = usize;

/// The probability of each injected fault per record, from 0 to 1.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct FaultRates {
    /// The record is stored, but its outcome is reported as unknown.
    pub lost_acknowledgement: f64,
    /// The probability that a record is never stored, although later ones may be.
    pub dropped: f64,
    /// The record's outcome is reported as unknown, and it is stored later.
    pub late: f64,
    /// The next record is stored before this one.
    pub overtaken: f64,
    /// The record is stored twice.
    pub doubled: f64,
    /// The probability that an append is acknowledged with a wrong offset: the record's index in its batch.
    pub wrong_offset: f64,
    /// The probability that a read misses the newest records.
    pub stale_read: f64,
}

impl FaultRates {
    /// No faults.
    pub const NONE: Self = Self {
        lost_acknowledgement: 0.0,
        dropped: 0.0,
        late: 0.0,
        overtaken: 0.0,
        doubled: 0.0,
        wrong_offset: 0.0,
        stale_read: 0.0,
    };

    /// Every fault, at a low rate.
    pub const ALL: Self = Self {
        lost_acknowledgement: 0.01,
        dropped: 0.01,
        late: 0.01,
        overtaken: 0.01,
        doubled: 0.005,
        wrong_offset: 0.005,
        stale_read: 0.2,
    };

    /// Multiplies every probability by `factor`.
    #[must_use]
    pub fn scaled(self, factor: f64) -> Self {
        Self {
            lost_acknowledgement: self.lost_acknowledgement * factor,
            dropped: self.dropped * factor,
            late: self.late * factor,
            overtaken: self.overtaken * factor,
            doubled: self.doubled * factor,
            wrong_offset: self.wrong_offset * factor,
            stale_read: self.stale_read * factor,
        }
    }
}

/// The in-flight records of one node and partition, in order.
type InFlightRecords = VecDeque<Record>;

#[derive(Debug, Default)]
struct LogState {
    partitions: Vec<Vec<StoredRecord>>,
    in_flight_queues: HashMap<(Node, Partition), InFlightRecords>,
    /// Records that may still be stored, although their append timed out or their node crashed.
    delayed_records: Vec<(Partition, Record)>,
    now: Timestamp,
}

/// An in-memory log that injects faults. Clones share the same records.
#[derive(Debug, Clone)]
pub struct SimulatedLog {
    state: Arc<Mutex<LogState>>,
    end_offsets: Arc<Vec<watch::Sender<Offset>>>,
}

impl SimulatedLog {
    /// An empty log of `partitions` partitions.
    pub fn new(partitions: u32) -> Self {
        let state = LogState { partitions: vec![Vec::new(); partitions as usize], ..LogState::default() };
        let ends = (0..partitions).map(|_| watch::Sender::new(0)).collect();
        Self { state: Arc::new(Mutex::new(state)), end_offsets: Arc::new(ends) }
    }

    fn lock(&self) -> MutexGuard<'_, LogState> {
        self.state.lock()
    }

    /// Sets the clock that timestamps records when they are stored.
    pub fn set_now(&self, now: Timestamp) {
        self.lock().now = now;
    }

    /// Queues `records` behind this node's earlier in-flight records.
    pub fn submit(&self, node: Node, partition: Partition, records: Vec<Record>) {
        self.lock().in_flight_queues.entry((node, partition)).or_default().extend(records);
    }

    /// The number of records in flight.
    pub fn in_flight(&self) -> usize {
        let state = self.lock();
        state.in_flight_queues.values().map(VecDeque::len).sum::<usize>() + state.delayed_records.len()
    }

    /// Decides the outcome of one in-flight record, or stores a delayed record. Returns the append report, if
    /// there is one, and the node that receives it.
    pub fn step(&self, faults: &FaultRates, random: &mut StdRng) -> Option<(Node, AppendReport)> {
        let mut state = self.lock();
        if !state.delayed_records.is_empty() && random.random_bool(0.2) {
            let ghost = random.random_range(0..state.delayed_records.len());
            let (partition, record) = state.delayed_records.swap_remove(ghost);
            self.store(&mut state, partition, record);
            return None;
        }

        let mut queues: Vec<(Node, Partition)> = state
            .in_flight_queues
            .iter()
            .filter(|(_, queue)| !queue.is_empty())
            .map(|(key, _)| *key)
            .collect();
        queues.sort_unstable();
        if queues.is_empty() {
            return None;
        }

        let (node, partition) = queues[random.random_range(0..queues.len())];
        let queue = state.in_flight_queues.get_mut(&(node, partition))?;
        if queue.len() > 1 && random.random_bool(faults.overtaken) {
            queue.swap(0, 1);
        }

        let record = queue.pop_front()?;
        let stamp = record.stamp();
        let outcome = self.deliver_with_faults(&mut state, partition, record, faults, random);
        Some((node, AppendReport { partition, tenure: stamp.tenure, n: stamp.n, outcome }))
    }

    fn deliver_with_faults(
        &self,
        state: &mut LogState,
        partition: Partition,
        record: Record,
        faults: &FaultRates,
        random: &mut StdRng,
    ) -> Result<Offset, AppendError> {
        let n = record.stamp().n;
        let unknown = |what: &str| Err(AppendError::Unknown(what.to_owned()));

        if random.random_bool(faults.dropped) {
            return unknown("timed out");
        }
        if random.random_bool(faults.late) {
            state.delayed_records.push((partition, record));
            return unknown("timed out, and still on its way");
        }

        if random.random_bool(faults.doubled) {
            self.store(state, partition, record.clone());
        }
        let offset = self.store(state, partition, record);

        if random.random_bool(faults.lost_acknowledgement) {
            return unknown("the acknowledgement was lost");
        }
        if random.random_bool(faults.wrong_offset) {
            // Report an index within the batch, which is never the record's real offset.
            return Ok(random.random_range(0..n.max(1)));
        }
        Ok(offset)
    }

    fn store(&self, state: &mut LogState, partition: Partition, record: Record) -> Offset {
        let appended_at = state.now;
        let stored = &mut state.partitions[partition as usize];
        let offset = stored.len() as Offset;
        let record = Record { value: record.value.without_cached_event(), ..record };
        stored.push(StoredRecord { offset, appended_at, record });
        self.end_offsets[partition as usize].send_replace(offset + 1);
        offset
    }

    /// Simulates a node's crash. A random prefix of its in-flight records may still be stored.
    pub fn crash(&self, node: Node, random: &mut StdRng) {
        let mut state = self.lock();
        let mut queues: Vec<(Node, Partition)> =
            state.in_flight_queues.keys().copied().filter(|(of, _)| *of == node).collect();
        queues.sort_unstable();
        for key in queues {
            let Some(queue) = state.in_flight_queues.remove(&key) else { continue };
            let prefix = random.random_range(0..=queue.len());
            state.delayed_records.extend(queue.into_iter().take(prefix).map(|record| (key.1, record)));
        }
    }

    /// Reads from offset `from`. A stale read returns only some of the stored records.
    pub fn read_from(
        &self,
        partition: Partition,
        from: Offset,
        faults: &FaultRates,
        random: &mut StdRng,
    ) -> Vec<StoredRecord> {
        let records = self.records(partition, from, usize::MAX);
        if records.is_empty() || !random.random_bool(faults.stale_read) {
            return records;
        }
        let shown = random.random_range(0..records.len());
        records.into_iter().take(shown).collect()
    }

    /// Up to `max` stored records from offset `from`, without faults.
    pub fn records(&self, partition: Partition, from: Offset, max: usize) -> Vec<StoredRecord> {
        let state = self.lock();
        let stored = state.partitions.get(partition as usize).map(Vec::as_slice).unwrap_or_default();
        let from = usize::try_from(from).unwrap_or(usize::MAX).min(stored.len());
        stored[from..].iter().take(max).cloned().collect()
    }

    /// The offset after the last record.
    pub fn end_of(&self, partition: Partition) -> Offset {
        self.lock().partitions.get(partition as usize).map_or(0, |stored| stored.len() as Offset)
    }

    /// The log as one process sees it, without faults.
    pub fn node(&self, node: Node) -> SimulatedNode {
        SimulatedNode { log: self.clone(), node }
    }
}

/// One process's [`Log`] view of the simulated log. Appends are stored immediately.
#[derive(Debug, Clone)]
pub struct SimulatedNode {
    log: SimulatedLog,
    node: Node,
}

#[async_trait]
impl Log for SimulatedNode {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        if partition as usize >= self.log.end_offsets.len() {
            let error = AppendError::Terminal(format!("there is no partition {partition}"));
            let refused = |record: &Record| AppendReport {
                partition,
                tenure: record.headers.tenure,
                n: record.headers.n,
                outcome: Err(error.clone()),
            };
            return reports(records.iter().map(refused).collect());
        }
        let mut state = self.log.lock();
        state.now = Timestamp::now();
        // Records that the simulator left in flight are stored first.
        let earlier = state.in_flight_queues.remove(&(self.node, partition)).unwrap_or_default();
        let mut stored = Vec::with_capacity(earlier.len() + records.len());
        for record in earlier.into_iter().chain(records) {
            let stamp = record.stamp();
            let outcome = Ok(self.log.store(&mut state, partition, record));
            stored.push(AppendReport { partition, tenure: stamp.tenure, n: stamp.n, outcome });
        }
        drop(state);
        reports(stored);
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        let end = self.log.end_offsets.get(partition as usize).map(watch::Sender::subscribe);
        Box::new(SimulatedReader { log: self.log.clone(), partition, next_offset: from, end_offset: end })
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        if partition as usize >= self.log.end_offsets.len() {
            return Err(ReadError::Terminal(format!("there is no partition {partition}")));
        }
        Ok(self.log.end_of(partition))
    }
}

struct SimulatedReader {
    log: SimulatedLog,
    partition: Partition,
    next_offset: Offset,
    end_offset: Option<watch::Receiver<Offset>>,
}

#[async_trait]
impl LogReader for SimulatedReader {
    async fn next(&mut self) -> Result<Vec<StoredRecord>, ReadError> {
        let Some(end) = &mut self.end_offset else {
            return Err(ReadError::Terminal(format!("there is no partition {}", self.partition)));
        };
        let next = self.next_offset;
        if end.wait_for(|end| *end > next).await.is_err() {
            return Err(ReadError::Terminal("the log is gone".to_owned()));
        }
        let records = self.log.records(self.partition, next, 1_024);
        self.next_offset += records.len() as Offset;
        Ok(records)
    }
}
