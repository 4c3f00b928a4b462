//! Tracks the records that this writer has decided but the log has not yet confirmed.

use std::collections::VecDeque;

use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::record::Record;
use usher_opening::EventEnvelope;

/// For this many milliseconds after it was sent, a confirmed record proves ownership, so that the writer may
/// refuse commands. Another instance waits much longer before it takes over from a silent owner.
const OWNERSHIP_PROOF_MS: i64 = 1_000;

/// What a record changes in the confirmed state once it is durable.
#[derive(Debug)]
pub(crate) enum RecordEffect {
    /// No change: the record only proves ownership.
    Heartbeat,
    /// An opening's event, with its position in the opening's hash chain.
    Opening { opening: OpeningId, envelope: EventEnvelope, seq: u64, chain: Hash },
    /// The event and actor of a record with key changes.
    Keys(Box<(Event, Box<str>)>),
}

/// The unconfirmed records of the current tenure, each with the state change to apply when it is confirmed.
/// They are confirmed in order.
#[derive(Debug, Default)]
pub(crate) struct RecordPipeline {
    /// Records that have not yet been handed over for appending to the log.
    unsent_records: Vec<Record>,
    /// The effect and send time of every unconfirmed record, including the unsent ones.
    in_flight: VecDeque<(RecordEffect, Timestamp)>,
    /// When the newest confirmed record was sent. This instance owned the partition then.
    ownership_proven_at: Timestamp,
}

impl RecordPipeline {
    /// Starts a tenure, whose first confirmed record is its takeover.
    pub(crate) fn start(&mut self, takeover_sent_at: Timestamp) {
        self.ownership_proven_at = takeover_sent_at;
    }

    pub(crate) fn push(&mut self, record: Record, effect: RecordEffect, now: Timestamp) {
        self.unsent_records.push(record);
        self.in_flight.push_back((effect, now));
    }

    pub(super) fn unsent_count(&self) -> usize {
        self.unsent_records.len()
    }

    pub(super) fn take_unsent(&mut self) -> Option<Vec<Record>> {
        (!self.unsent_records.is_empty()).then(|| std::mem::take(&mut self.unsent_records))
    }

    /// Confirms the oldest record. Returns its effect and send time.
    pub(super) fn confirm_next(&mut self) -> Option<(RecordEffect, Timestamp)> {
        self.in_flight.pop_front().inspect(|(_, sent_at)| self.ownership_proven_at = *sent_at)
    }

    /// Whether a confirmed record is recent enough to prove ownership.
    pub(crate) fn proves_ownership(&self, now: Timestamp) -> bool {
        now.0.saturating_sub(self.ownership_proven_at.0) <= OWNERSHIP_PROOF_MS
    }

    /// Whether any record was handed to the log and is not confirmed yet.
    pub(super) fn is_awaiting_confirmation(&self) -> bool {
        self.in_flight.len() > self.unsent_records.len()
    }

    pub(crate) fn has_key_changes(&self) -> bool {
        self.in_flight.iter().any(|(effect, _)| matches!(effect, RecordEffect::Keys(_)))
    }

    pub(crate) fn len(&self) -> usize {
        self.in_flight.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.in_flight.is_empty() && self.unsent_records.is_empty()
    }

    pub(crate) fn clear(&mut self) {
        self.in_flight.clear();
        self.unsent_records.clear();
    }
}
