//! The writer's side of the fencing protocol, for one partition.
//!
//! It is a pure state machine without I/O, threads or clocks. The writer's thread, the simulator and the
//! model checker all drive this same code.
//!
//! If readers validate with [`Cursor`], then a record that [`TenureState::on_report`] confirms is valid and
//! is stored at the takeover's offset plus its sequence number. So is every earlier record of the tenure.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::record::Offset;
use crate::tenure::{self, Cursor, FencingToken};

/// The writer's fencing rules. Model checks disable them one by one to show that each is needed. All are
/// enabled in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct WriterRules {
    /// The first failure ends the tenure; later reports are ignored.
    pub latch: bool,
    /// An acknowledgement is accepted only if its offset is the takeover's plus the record's sequence number.
    pub in_place: bool,
    /// A record is confirmed only once every earlier one is.
    pub no_gap: bool,
    /// The writer serves only after replaying the log up to and including its own takeover.
    pub fold_first: bool,
}

impl Default for WriterRules {
    fn default() -> Self {
        Self { latch: true, in_place: true, no_gap: true, fold_first: true }
    }
}

/// The stage of a tenure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
enum TenurePhase {
    /// No takeover has been attempted; the instance only follows the log.
    #[default]
    Idle,
    /// The takeover has been sent but not acknowledged.
    TakingOver,
    /// The takeover is stored at offset `epoch`, and the records before it are being replayed.
    Replaying,
    /// The writer decides commands and appends their records.
    Serving,
    /// The tenure has ended permanently.
    Ended,
}

/// What a delivery report changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// The report belongs to another tenure, or arrived after this one ended.
    Ignored,
    /// The takeover was stored at `offset`.
    TakenOver {
        /// The takeover's offset, which is the tenure's epoch.
        offset: Offset,
    },
    /// The tenure's records up to sequence number `through` are durable and valid.
    Confirmed {
        /// The highest confirmed sequence number.
        through: u64,
    },
    /// The tenure has ended. The caller must discard unconfirmed state.
    Over,
}

/// The state of one instance's current tenure, or takeover attempt, on one partition.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct TenureState {
    rules: WriterRules,
    phase: TenurePhase,
    /// The takeover's random nonce.
    nonce: u64,
    /// The takeover's offset.
    epoch: Offset,
    sent: u64,
    confirmed: u64,
    /// Sequence numbers that were acknowledged before an earlier record was.
    acked_out_of_order: BTreeSet<u64>,
}

impl TenureState {
    /// Creates an idle state, with no takeover attempted.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates an idle state with only the given rules, for tests.
    pub fn with_rules(rules: WriterRules) -> Self {
        Self { rules, ..Self::default() }
    }

    /// Starts a takeover attempt with a fresh random nonce. Returns the token of the takeover record, which
    /// must be sent alone.
    pub fn take_over(&mut self, nonce: u64) -> FencingToken {
        *self = Self { phase: TenurePhase::TakingOver, nonce, ..Self::with_rules(self.rules) };
        FencingToken { tenure: nonce, n: 0 }
    }

    /// Handles the report for one of this writer's records: its durable offset, or a failure.
    pub fn on_report(&mut self, tenure: u64, n: u64, outcome: Result<Offset, ()>) -> Progress {
        let own = if n == 0 { self.nonce } else { self.tenure() };
        if tenure != own || matches!(self.phase, TenurePhase::Idle | TenurePhase::Ended) {
            return Progress::Ignored;
        }
        match (self.phase, n, outcome) {
            (TenurePhase::TakingOver, 0, Ok(offset)) => {
                self.phase = TenurePhase::Replaying;
                self.epoch = offset;
                Progress::TakenOver { offset }
            }
            (TenurePhase::Serving, 1.., Ok(offset)) if self.is_at_expected_offset(n, offset) => {
                self.confirm(n)
            }
            _ => self.fail(),
        }
    }

    fn is_at_expected_offset(&self, n: u64, offset: Offset) -> bool {
        n <= self.sent && (!self.rules.in_place || offset == self.epoch + n)
    }

    fn confirm(&mut self, n: u64) -> Progress {
        if !self.rules.no_gap {
            self.confirmed = self.confirmed.max(n);
            return Progress::Confirmed { through: self.confirmed };
        }
        if n == self.confirmed + 1 && self.acked_out_of_order.is_empty() {
            self.confirmed = n;
            return Progress::Confirmed { through: n };
        }
        // A duplicate report violates the log's contract.
        if n <= self.confirmed || !self.acked_out_of_order.insert(n) {
            return self.fail();
        }
        while self.acked_out_of_order.remove(&(self.confirmed + 1)) {
            self.confirmed += 1;
        }
        Progress::Confirmed { through: self.confirmed }
    }

    fn fail(&mut self) -> Progress {
        if !self.rules.latch {
            return Progress::Ignored;
        }
        self.phase = TenurePhase::Ended;
        Progress::Over
    }

    /// Notes that log replay has reached offset `position` (exclusive) with reader state `cursor`. Returns
    /// true if the writer can now start serving.
    ///
    /// The takeover attempt ends if its record is not at the reported offset, because all of the tenure's
    /// offsets are derived from that one.
    pub fn on_folded(&mut self, position: Offset, cursor: &Cursor) -> bool {
        if self.phase != TenurePhase::Replaying || (self.rules.fold_first && position <= self.epoch) {
            return false;
        }
        let own = cursor.tenure == self.tenure() && cursor.n == 0 && cursor.open;
        if self.rules.fold_first && !own {
            self.phase = TenurePhase::Ended;
            return false;
        }
        self.phase = TenurePhase::Serving;
        true
    }

    /// Ends the tenure, because another writer took over or the partition is being handed over.
    pub fn end(&mut self) {
        if self.phase != TenurePhase::Idle {
            self.phase = TenurePhase::Ended;
        }
    }

    /// Allocates the next record's fencing token. `None` unless serving.
    pub fn next_token(&mut self) -> Option<FencingToken> {
        if self.phase != TenurePhase::Serving {
            return None;
        }
        self.sent += 1;
        Some(FencingToken { tenure: self.tenure(), n: self.sent })
    }

    /// Whether the writer owns the partition and may process commands.
    pub fn is_serving(&self) -> bool {
        self.phase == TenurePhase::Serving
    }

    /// Whether a takeover is in progress or the writer is serving.
    pub fn is_active(&self) -> bool {
        matches!(self.phase, TenurePhase::TakingOver | TenurePhase::Replaying | TenurePhase::Serving)
    }

    /// The number of fencing tokens allocated since the takeover.
    pub fn sent(&self) -> u64 {
        self.sent
    }

    /// The highest sequence number up to which all records are durable and valid.
    pub fn confirmed(&self) -> u64 {
        self.confirmed
    }

    /// The nonce of the current takeover, or 0 before the first.
    pub fn nonce(&self) -> u64 {
        self.nonce
    }

    /// The tenure's id. Valid only once the takeover is stored.
    fn tenure(&self) -> u64 {
        tenure::tenure_id(self.nonce, self.epoch)
    }

    /// The takeover's offset, once it is known and while the tenure lasts.
    pub fn epoch(&self) -> Option<Offset> {
        matches!(self.phase, TenurePhase::Replaying | TenurePhase::Serving).then_some(self.epoch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The offset of the takeover with nonce 7 in these tests.
    const TAKEOVER_OFFSET: Offset = 10;

    /// The tenure id in these tests: the takeover's nonce (7) plus its offset (10).
    const TENURE_ID: u64 = 17;

    /// The cursor of a follower that has just read a takeover.
    fn cursor_after_takeover(nonce: u64, offset: Offset) -> Cursor {
        Cursor { tenure: tenure::tenure_id(nonce, offset), n: 0, open: true, ..Cursor::default() }
    }

    fn state_after_takeover() -> TenureState {
        let mut state = TenureState::new();
        state.take_over(7);
        assert_eq!(
            state.on_report(7, 0, Ok(TAKEOVER_OFFSET)),
            Progress::TakenOver { offset: TAKEOVER_OFFSET }
        );
        state
    }

    /// A serving writer that has sent `sent` records, expected at offsets 11, 12 and so on.
    fn serving_state(sent: u64) -> TenureState {
        let mut state = state_after_takeover();
        assert!(state.on_folded(TAKEOVER_OFFSET + 1, &cursor_after_takeover(7, TAKEOVER_OFFSET)));
        for n in 1..=sent {
            assert_eq!(state.next_token(), Some(FencingToken { tenure: TENURE_ID, n }));
        }
        state
    }

    #[test]
    fn a_record_is_confirmed_only_after_all_earlier_records_are_acknowledged() {
        let mut state = serving_state(3);
        assert_eq!(state.on_report(TENURE_ID, 2, Ok(12)), Progress::Confirmed { through: 0 });
        assert_eq!(state.on_report(TENURE_ID, 1, Ok(11)), Progress::Confirmed { through: 2 });
        assert_eq!(state.on_report(TENURE_ID, 3, Ok(13)), Progress::Confirmed { through: 3 });
    }

    #[test]
    fn an_acknowledgement_at_an_unexpected_offset_ends_the_tenure() {
        for wrong_offset in [0, 1, 10, 12, u64::MAX] {
            let mut state = serving_state(2);
            assert_eq!(state.on_report(TENURE_ID, 1, Ok(wrong_offset)), Progress::Over);
            assert_eq!(
                state.on_report(TENURE_ID, 2, Ok(12)),
                Progress::Ignored,
                "reports after the end of the tenure must be ignored"
            );
            assert_eq!((state.next_token(), state.confirmed()), (None, 0));
        }
    }

    #[test]
    fn an_unknown_outcome_ends_the_tenure_and_keeps_what_was_confirmed() {
        let mut state = serving_state(3);
        state.on_report(TENURE_ID, 1, Ok(11));
        assert_eq!(state.on_report(TENURE_ID, 2, Err(())), Progress::Over);
        assert_eq!(state.on_report(TENURE_ID, 3, Ok(13)), Progress::Ignored);
        assert_eq!((state.confirmed(), state.is_serving()), (1, false));
    }

    #[test]
    fn a_duplicate_report_or_one_for_an_unsent_record_ends_the_tenure() {
        let mut state = serving_state(2);
        state.on_report(TENURE_ID, 1, Ok(11));
        assert_eq!(state.on_report(TENURE_ID, 1, Ok(11)), Progress::Over);
        assert_eq!(serving_state(2).on_report(TENURE_ID, 3, Ok(13)), Progress::Over);
        assert_eq!(serving_state(2).on_report(7, 0, Ok(10)), Progress::Over);
    }

    #[test]
    fn append_reports_from_another_tenure_are_ignored() {
        let mut state = serving_state(1);
        assert_eq!(
            state.on_report(7, 1, Err(())),
            Progress::Ignored,
            "another tenure's report must be ignored"
        );
        assert_eq!(state.on_report(6, 0, Err(())), Progress::Ignored);
        assert_eq!(state.on_report(TENURE_ID, 1, Ok(11)), Progress::Confirmed { through: 1 });
    }

    #[test]
    fn a_takeover_with_an_unknown_outcome_is_abandoned() {
        let mut state = TenureState::new();
        state.take_over(7);
        assert_eq!(state.on_report(7, 0, Err(())), Progress::Over);
        assert_eq!(state.take_over(8), FencingToken { tenure: 8, n: 0 });
        assert_eq!(
            state.on_report(7, 0, Ok(3)),
            Progress::Ignored,
            "a late report of the abandoned takeover must be ignored"
        );
    }

    #[test]
    fn a_writer_does_not_serve_until_it_has_replayed_its_takeover() {
        let mut state = state_after_takeover();
        assert!(!state.on_folded(TAKEOVER_OFFSET, &Cursor::default()));
        assert_eq!(state.next_token(), None);
        assert!(state.is_active(), "the tenure must stay active while the writer replays the log");
    }

    #[test]
    fn a_takeover_fails_if_it_is_not_stored_at_the_reported_offset() {
        let mut state = TenureState::new();
        state.take_over(7);
        state.on_report(7, 0, Ok(0));
        assert!(!state.on_folded(TAKEOVER_OFFSET + 1, &cursor_after_takeover(7, TAKEOVER_OFFSET)));
        assert!(!state.is_active());
    }

    #[test]
    fn a_takeover_fails_if_another_writers_record_follows_it() {
        let closed = Cursor { open: false, ..cursor_after_takeover(7, TAKEOVER_OFFSET) };
        let went_on = Cursor { n: 1, ..cursor_after_takeover(7, TAKEOVER_OFFSET) };
        for cursor in [cursor_after_takeover(9, 11), cursor_after_takeover(7, 11), closed, went_on] {
            let mut state = state_after_takeover();
            assert!(!state.on_folded(12, &cursor));
            assert!(!state.is_active());
        }
    }

    #[test]
    fn a_new_takeover_resets_the_previous_tenures_state() {
        let mut state = serving_state(2);
        state.on_report(TENURE_ID, 2, Ok(12));
        assert_eq!(state.take_over(8), FencingToken { tenure: 8, n: 0 });
        assert_eq!((state.epoch(), state.is_serving(), state.is_active()), (None, false, true));
        assert_eq!(state.on_report(TENURE_ID, 1, Ok(11)), Progress::Ignored);
        assert_eq!((state.sent(), state.confirmed()), (0, 0));
    }
}
