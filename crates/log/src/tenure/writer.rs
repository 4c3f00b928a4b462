//! The writer's half of the protocol: one reign over one partition.
//!
//! A pure state machine without I/O, threads or clocks. The writer's thread,
//! the simulator and the model checker drive this very code.
//!
//! What it guarantees, given readers that judge with [`Cursor`]: a record
//! that [`Reign::reported`] confirms is valid in the log, at the takeover's
//! offset plus its rank, and so is every record before it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::record::Offset;
use crate::tenure::{self, Cursor, FencingToken};

/// The protocol's rules that a checker may take away one by one, to show that
/// each is needed. All hold in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct WriterRules {
    /// The first failure ends the tenure; later reports are ignored.
    pub latch: bool,
    /// A success counts only at the takeover's offset plus the record's rank.
    pub in_place: bool,
    /// A record is confirmed only with every earlier one.
    pub no_gap: bool,
    /// Serve only after folding up to and with the own takeover.
    pub fold_first: bool,
}

impl Default for WriterRules {
    fn default() -> Self {
        Self { latch: true, in_place: true, no_gap: true, fold_first: true }
    }
}

/// How far a reign is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
enum Phase {
    /// Nobody's reign: following.
    #[default]
    Idle,
    /// The takeover is sent.
    TakingOver,
    /// The takeover stands at `epoch`; what precedes it is being folded.
    Folding,
    /// Deciding and appending.
    Serving,
    /// Latched: over for good.
    Over,
}

/// What a delivery report changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// Nothing: another tenure's, or after the end.
    Ignored,
    /// The takeover landed at `offset`.
    TakenOver {
        /// Where the takeover stands: the tenure's epoch.
        offset: Offset,
    },
    /// All own records up to rank `through` are durable and valid.
    Confirmed {
        /// The greatest rank that is.
        through: u64,
    },
    /// The tenure is over: drop what is not confirmed.
    Over,
}

/// One instance's attempts to reign over one partition.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct TenureState {
    rules: WriterRules,
    phase: Phase,
    /// What the takeover drew.
    nonce: u64,
    /// Where the takeover stands.
    epoch: Offset,
    sent: u64,
    confirmed: u64,
    /// Ranks reported well before an earlier one was.
    acked_out_of_order: BTreeSet<u64>,
}

impl TenureState {
    /// Nobody's reign yet.
    pub fn new() -> Self {
        Self::default()
    }

    /// One with some rules taken away, for checkers.
    pub fn with_rules(rules: WriterRules) -> Self {
        Self { rules, ..Self::default() }
    }

    /// Begins an attempt with a new random number: send the takeover, alone.
    pub fn take_over(&mut self, nonce: u64) -> FencingToken {
        *self = Self { phase: Phase::TakingOver, nonce, ..Self::with_rules(self.rules) };
        FencingToken { tenure: nonce, n: 0 }
    }

    /// Takes the report of an own record: the offset where it is durable, or
    /// that it is not known to be.
    pub fn on_report(&mut self, tenure: u64, n: u64, outcome: Result<Offset, ()>) -> Progress {
        let own = if n == 0 { self.nonce } else { self.tenure() };
        if tenure != own || matches!(self.phase, Phase::Idle | Phase::Over) {
            return Progress::Ignored;
        }
        match (self.phase, n, outcome) {
            (Phase::TakingOver, 0, Ok(offset)) => {
                self.phase = Phase::Folding;
                self.epoch = offset;
                Progress::TakenOver { offset }
            }
            (Phase::Serving, 1.., Ok(offset)) if self.is_at_expected_offset(n, offset) => self.confirm(n),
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
        // Twice the same report is not what the log promises.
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
        self.phase = Phase::Over;
        Progress::Over
    }

    /// The follower has folded up to `position`, the next offset, with
    /// `cursor`. True when this is what the reign waited for: serve now.
    ///
    /// A takeover that stands elsewhere than its report said ends the attempt:
    /// every place of the tenure is counted from there.
    pub fn on_folded(&mut self, position: Offset, cursor: &Cursor) -> bool {
        if self.phase != Phase::Folding || (self.rules.fold_first && position <= self.epoch) {
            return false;
        }
        let own = cursor.tenure == self.tenure() && cursor.n == 0 && cursor.open;
        if self.rules.fold_first && !own {
            self.phase = Phase::Over;
            return false;
        }
        self.phase = Phase::Serving;
        true
    }

    /// Ends the reign from outside: a foreign takeover was seen, or it is handed over.
    pub fn end(&mut self) {
        if self.phase != Phase::Idle {
            self.phase = Phase::Over;
        }
    }

    /// The stamp of the next record; none unless serving.
    pub fn next_token(&mut self) -> Option<FencingToken> {
        if self.phase != Phase::Serving {
            return None;
        }
        self.sent += 1;
        Some(FencingToken { tenure: self.tenure(), n: self.sent })
    }

    /// Whether commands may be decided.
    pub fn is_serving(&self) -> bool {
        self.phase == Phase::Serving
    }

    /// Whether an attempt is under way or serving.
    pub fn is_active(&self) -> bool {
        matches!(self.phase, Phase::TakingOver | Phase::Folding | Phase::Serving)
    }

    /// How many records were stamped since the takeover.
    pub fn sent(&self) -> u64 {
        self.sent
    }

    /// The greatest rank that is durable and valid with all before it.
    pub fn confirmed(&self) -> u64 {
        self.confirmed
    }

    /// What this attempt's takeover drew; 0 before the first.
    pub fn nonce(&self) -> u64 {
        self.nonce
    }

    /// The tenure of this attempt; it has none before its takeover has landed.
    fn tenure(&self) -> u64 {
        tenure::tenure_id(self.nonce, self.epoch)
    }

    /// Where the takeover stands, once it is known.
    pub fn epoch(&self) -> Option<Offset> {
        matches!(self.phase, Phase::Folding | Phase::Serving).then_some(self.epoch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Where a takeover of 7 stands in these tests.
    const EPOCH: Offset = 10;

    /// Its tenure's name.
    const TENURE: u64 = 17;

    /// What a follower knows that has just folded a takeover.
    fn after_takeover(nonce: u64, offset: Offset) -> Cursor {
        Cursor { tenure: tenure::tenure_id(nonce, offset), n: 0, open: true, ..Cursor::default() }
    }

    fn taken_over() -> TenureState {
        let mut state = TenureState::new();
        state.take_over(7);
        assert_eq!(state.on_report(7, 0, Ok(EPOCH)), Progress::TakenOver { offset: EPOCH });
        state
    }

    /// Serves, and has sent records that belong at 11, 12, ...
    fn serving(sent: u64) -> TenureState {
        let mut state = taken_over();
        assert!(state.on_folded(EPOCH + 1, &after_takeover(7, EPOCH)));
        for n in 1..=sent {
            assert_eq!(state.next_token(), Some(FencingToken { tenure: TENURE, n }));
        }
        state
    }

    #[test]
    fn a_record_is_confirmed_only_with_every_earlier_one() {
        let mut state = serving(3);
        assert_eq!(state.on_report(TENURE, 2, Ok(12)), Progress::Confirmed { through: 0 });
        assert_eq!(state.on_report(TENURE, 1, Ok(11)), Progress::Confirmed { through: 2 });
        assert_eq!(state.on_report(TENURE, 3, Ok(13)), Progress::Confirmed { through: 3 });
    }

    #[test]
    fn a_success_out_of_its_place_ends_the_tenure() {
        for wrong_offset in [0, 1, 10, 12, u64::MAX] {
            let mut state = serving(2);
            assert_eq!(state.on_report(TENURE, 1, Ok(wrong_offset)), Progress::Over);
            assert_eq!(state.on_report(TENURE, 2, Ok(12)), Progress::Ignored, "nothing counts after the end");
            assert_eq!((state.next_token(), state.confirmed()), (None, 0));
        }
    }

    #[test]
    fn an_unknown_outcome_ends_the_tenure_and_keeps_what_was_confirmed() {
        let mut state = serving(3);
        state.on_report(TENURE, 1, Ok(11));
        assert_eq!(state.on_report(TENURE, 2, Err(())), Progress::Over);
        assert_eq!(state.on_report(TENURE, 3, Ok(13)), Progress::Ignored);
        assert_eq!((state.confirmed(), state.is_serving()), (1, false));
    }

    #[test]
    fn a_report_that_comes_again_or_of_what_was_never_sent_ends_the_tenure() {
        let mut state = serving(2);
        state.on_report(TENURE, 1, Ok(11));
        assert_eq!(state.on_report(TENURE, 1, Ok(11)), Progress::Over);
        assert_eq!(serving(2).on_report(TENURE, 3, Ok(13)), Progress::Over);
        assert_eq!(serving(2).on_report(7, 0, Ok(10)), Progress::Over);
    }

    #[test]
    fn reports_of_another_tenure_change_nothing() {
        let mut state = serving(1);
        assert_eq!(state.on_report(7, 1, Err(())), Progress::Ignored, "its takeover had landed elsewhere");
        assert_eq!(state.on_report(6, 0, Err(())), Progress::Ignored);
        assert_eq!(state.on_report(TENURE, 1, Ok(11)), Progress::Confirmed { through: 1 });
    }

    #[test]
    fn a_takeover_of_unknown_outcome_is_given_up() {
        let mut state = TenureState::new();
        state.take_over(7);
        assert_eq!(state.on_report(7, 0, Err(())), Progress::Over);
        assert_eq!(state.take_over(8), FencingToken { tenure: 8, n: 0 });
        assert_eq!(state.on_report(7, 0, Ok(3)), Progress::Ignored, "the first takeover's late report");
    }

    #[test]
    fn nothing_is_served_before_the_own_takeover_is_folded() {
        let mut state = taken_over();
        assert!(!state.on_folded(EPOCH, &Cursor::default()));
        assert_eq!(state.next_token(), None);
        assert!(state.is_active(), "it goes on folding");
    }

    #[test]
    fn a_takeover_that_stands_elsewhere_than_reported_ends_the_attempt() {
        let mut state = TenureState::new();
        state.take_over(7);
        state.on_report(7, 0, Ok(0));
        assert!(!state.on_folded(EPOCH + 1, &after_takeover(7, EPOCH)));
        assert!(!state.is_active());
    }

    #[test]
    fn a_later_takeover_or_record_of_another_ends_the_attempt() {
        let closed = Cursor { open: false, ..after_takeover(7, EPOCH) };
        let went_on = Cursor { n: 1, ..after_takeover(7, EPOCH) };
        for cursor in [after_takeover(9, 11), after_takeover(7, 11), closed, went_on] {
            let mut state = taken_over();
            assert!(!state.on_folded(12, &cursor));
            assert!(!state.is_active());
        }
    }

    #[test]
    fn a_new_attempt_forgets_the_one_before() {
        let mut state = serving(2);
        state.on_report(TENURE, 2, Ok(12));
        assert_eq!(state.take_over(8), FencingToken { tenure: 8, n: 0 });
        assert_eq!((state.epoch(), state.is_serving(), state.is_active()), (None, false, true));
        assert_eq!(state.on_report(TENURE, 1, Ok(11)), Progress::Ignored);
        assert_eq!((state.sent(), state.confirmed()), (0, 0));
    }
}
