//! One writer node in the model, which drives the production fencing code as a real writer does.

use std::collections::VecDeque;

use usher_log::record::Offset;
use usher_log::tenure::tenure_id;
use usher_log::tenure::{Progress, TenureState};

use super::world::{
    Confirmation, LastRecordId, ModelRecord, NonceStrategy, Protocol, Reader, StoredModelRecord,
};

/// A command that produces no event and is waiting for its response.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct PendingRead {
    /// The node's records up to this sequence number must be confirmed first.
    required_sequence: u64,
    response: ReadResponse,
}

/// A response that is based on state alone, without an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct ReadResponse {
    /// Whether the response is a success rather than a refusal.
    pub(crate) is_success: bool,
    /// The last record in the state that the response was computed from.
    pub(crate) last_record_seen: LastRecordId,
    /// Whether the response's state matched the log's actual state at some time since the request.
    pub(crate) was_current: bool,
}

/// One writer instance on one partition.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    pub(crate) tenure_state: TenureState,
    /// The node's view of the durable, valid records.
    pub(crate) confirmed_reader: Reader,
    /// The next log offset that the node will replay.
    pub(crate) next_offset: Offset,
    /// The last record that the node's decisions build on, while it serves.
    pub(crate) last_decided_record: LastRecordId,
    /// Records sent to the log but not yet stored, in order.
    pub(crate) in_flight: VecDeque<ModelRecord>,
    /// Append reports that have not reached the node yet. They may arrive in any order.
    pub(crate) queued_reports: Vec<(ModelRecord, Result<Offset, ()>)>,
    pub(crate) pending_read: Option<PendingRead>,
    /// Whether the node's last takeover had an unknown outcome.
    is_takeover_outcome_unknown: bool,
}

impl Node {
    pub(crate) fn new(protocol: &Protocol) -> Self {
        Self {
            tenure_state: TenureState::with_rules(protocol.writer_rules),
            confirmed_reader: Reader::new(protocol),
            next_offset: 0,
            last_decided_record: None,
            in_flight: VecDeque::new(),
            queued_reports: Vec::new(),
            pending_read: None,
            is_takeover_outcome_unknown: false,
        }
    }

    /// Starts a takeover, as attempt number `attempt` across all nodes.
    pub(crate) fn take_over(&mut self, protocol: &Protocol, name: usize, attempt: u64) {
        // Nonces are spaced widely enough that tenure ids never collide.
        let nonce = match protocol.driver_rules.nonce_strategy {
            NonceStrategy::NodeName => (name as u64 + 1) << 32,
            NonceStrategy::ReuseIfUnknown if self.is_takeover_outcome_unknown => self.tenure_state.nonce(),
            NonceStrategy::ReuseIfUnknown | NonceStrategy::AlwaysFresh => attempt << 32,
        };
        self.is_takeover_outcome_unknown = false;
        let stamp = self.tenure_state.take_over(nonce);
        self.in_flight.push_back(ModelRecord {
            tenure: stamp.tenure,
            sequence: stamp.n,
            takeover_offset: 0,
            last_record_seen: None,
        });
    }

    /// Accepts a command and sends its record, which depends on all of the node's earlier records.
    pub(crate) fn decide(&mut self) {
        let stamp = self.tenure_state.next_token().expect("only a serving node may decide");
        let epoch = self.tenure_state.epoch().expect("a serving node must have an epoch");
        let entry = ModelRecord {
            tenure: stamp.tenure,
            sequence: stamp.n,
            takeover_offset: epoch,
            last_record_seen: self.last_decided_record,
        };
        self.in_flight.push_back(entry);
        self.last_decided_record = Some(entry.id());
    }

    /// Whether a report for `entry` can still affect the node.
    pub(crate) fn awaits_report_for(&self, entry: &ModelRecord) -> bool {
        let of_tenure = || {
            self.tenure_state
                .epoch()
                .is_some_and(|epoch| entry.tenure == tenure_id(self.tenure_state.nonce(), epoch))
        };
        let own = if entry.sequence == 0 { entry.tenure == self.tenure_state.nonce() } else { of_tenure() };
        self.tenure_state.is_active() && own
    }

    /// Prepares the response to a read-only command. It is sent once the records it needs are confirmed.
    pub(crate) fn start_read(&mut self, protocol: &Protocol, is_success: bool, log_is_at: LastRecordId) {
        let driver = protocol.driver_rules;
        let in_flight = if driver.responses_wait_for_confirmation { self.tenure_state.sent() } else { 0 };
        let required_sequence = in_flight + u64::from(is_success && driver.proves_ownership);
        let response = ReadResponse {
            is_success,
            last_record_seen: self.last_decided_record,
            was_current: self.last_decided_record == log_is_at,
        };
        self.pending_read = Some(PendingRead { required_sequence, response });
    }

    /// Notes that `last` is now the log's last valid record.
    pub(crate) fn observe_log_head(&mut self, last: LastRecordId) {
        if let Some(question) = &mut self.pending_read {
            question.response.was_current |= question.response.last_record_seen == last;
        }
    }

    /// Takes the pending response if it may be sent now.
    pub(crate) fn take_ready_response(&mut self) -> Option<ReadResponse> {
        let confirmed = self.tenure_state.confirmed();
        self.pending_read
            .take_if(|question| question.required_sequence <= confirmed)
            .map(|question| question.response)
    }

    /// Replays the log from the node's position to the end.
    pub(crate) fn replay_log(&mut self, protocol: &Protocol, log: &[StoredModelRecord]) {
        for landed in &log[usize::try_from(self.next_offset).unwrap()..] {
            self.confirmed_reader.read(protocol, self.next_offset, landed.entry);
            self.next_offset += 1;
        }
        self.serve_if_replayed();
    }

    fn serve_if_replayed(&mut self) {
        if self.tenure_state.on_folded(self.next_offset, &self.confirmed_reader.cursor) {
            self.last_decided_record = self.last_decided_record.or(self.confirmed_reader.last_valid_record);
        }
    }

    /// Removes and returns the oldest in-flight record.
    pub(crate) fn pop_in_flight(&mut self) -> ModelRecord {
        self.in_flight.pop_front().expect("a record must be in flight")
    }

    /// Queues the report for `entry`, for later delivery.
    pub(crate) fn queue_report(&mut self, entry: ModelRecord, outcome: Result<Offset, ()>) {
        self.queued_reports.push((entry, outcome));
        self.queued_reports.sort_unstable();
    }

    /// Immediately delivers the reports for ended tenures, which must have no effect.
    pub(crate) fn discard_stale_reports(&mut self) {
        for (entry, outcome) in std::mem::take(&mut self.queued_reports) {
            if self.awaits_report_for(&entry) {
                self.queued_reports.push((entry, outcome));
            } else {
                let progress = self.tenure_state.on_report(entry.tenure, entry.sequence, outcome);
                assert_eq!(progress, Progress::Ignored, "{entry:?}");
            }
        }
    }

    /// Delivers one queued report, and returns the records that it confirms.
    pub(crate) fn deliver_report(
        &mut self,
        protocol: &Protocol,
        name: usize,
        report: usize,
    ) -> Vec<Confirmation> {
        let (entry, outcome) = self.queued_reports.remove(report);
        let was_taking_over = self.tenure_state.is_active() && !self.tenure_state.is_serving();
        let before = self.tenure_state.confirmed();
        match self.tenure_state.on_report(entry.tenure, entry.sequence, outcome) {
            Progress::Ignored => {}
            Progress::TakenOver { .. } => self.serve_if_replayed(),
            Progress::Confirmed { through } => {
                let (epoch, tenure) =
                    (self.tenure_state.epoch().expect("a serving node must have an epoch"), entry.tenure);
                self.apply_confirmed_records(epoch, tenure, through);
                let promise = |n| Confirmation { node: name, tenure, sequence: n, offset: epoch + n };
                return (before + 1..=through).map(promise).collect();
            }
            Progress::Over => {
                self.is_takeover_outcome_unknown = was_taking_over;
                self.pending_read = None;
                if protocol.driver_rules.discards_unconfirmed_state {
                    self.last_decided_record = None;
                }
            }
        }
        Vec::new()
    }

    /// Applies the node's own confirmed records without reading them from the log.
    fn apply_confirmed_records(&mut self, epoch: Offset, tenure: u64, through: u64) {
        let Reader { cursor, last_valid_record, .. } = &mut self.confirmed_reader;
        while cursor.n < through {
            cursor.n += 1;
            *last_valid_record = Some((tenure, cursor.n));
        }
        self.next_offset = epoch + cursor.n + 1;
    }
}
