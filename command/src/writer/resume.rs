//! Starting from a snapshot instead of the log's start. It counts once the log
//! shows that it is the snapshot's own.

use tracing::warn;
use usher_log::record::Offset;
use usher_log::tenure::Cursor;

use super::partition::{Output, Partition};
use super::state::{Decoded, PartitionState};

impl<T> Partition<T> {
    /// Begins where `snapshot` ends. For who has not read anything yet.
    pub fn resume(&mut self, snapshot: PartitionState) {
        let rules = self.confirmed.cursor.rules;
        self.confirmed = snapshot;
        self.confirmed.cursor.rules = rules;
        self.unproven = self.confirmed.last.is_some();
        self.outputs = vec![Output::Follow(self.next_read())];
    }

    /// The next offset to read. Of a snapshot whose log is not known yet, the
    /// last record is read again.
    pub fn next_read(&self) -> Offset {
        self.confirmed.position - u64::from(self.unproven)
    }

    /// Whether `records` may be folded: they follow what is folded, and show
    /// that the snapshot is of this log. Tenures are random, so no other log
    /// has the same record in the same place.
    pub(super) fn goes_on_with(&mut self, records: &[Decoded]) -> bool {
        let Some(Decoded { stored: first, .. }) = records.first() else { return !self.unproven };
        if self.unproven && first.offset == self.next_read() {
            self.unproven = false;
            if Some(first.record.stamp()) != self.confirmed.last {
                self.is_of_another_log();
            }
        }
        // What was on its way when it started over is of no use.
        let read = self.unfolded.back().map_or(self.confirmed.position, |last| last.stored.offset + 1);
        !self.unproven && first.offset <= read
    }

    pub(super) fn is_of_another_log(&mut self) {
        warn!(partition = self.id, "ignoring a snapshot from a different log");
        self.start_over();
    }

    /// What it knows is of no use: it reads the log from its start.
    pub(super) fn start_over(&mut self) {
        let cursor = Cursor::with_rules(self.confirmed.cursor.rules);
        self.confirmed = PartitionState { cursor, ..PartitionState::default() };
        self.unproven = false;
        self.unfolded.clear();
        self.draw_is_hashed = false;
        self.outputs.push(Output::Follow(0));
    }
}
