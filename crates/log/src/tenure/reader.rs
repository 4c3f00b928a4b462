//! The reader's side of the fencing protocol, which decides which records are valid.
//!
//! A record is valid only if its tenure has no gap before it. Writers, projectors and tests share this one
//! pure function.
//!
//! A tenure's id is its takeover's random nonce plus that record's offset ([`tenure_id`]). If the same
//! takeover is stored again later, it starts a new, empty tenure, so records still in flight for the first
//! one stay void.

use serde::{Deserialize, Serialize};

use crate::record::Offset;

/// Computes a tenure's id from its takeover record: the random number in that record (`nonce`), plus its offset.
pub fn tenure_id(nonce: u64, offset: Offset) -> u64 {
    nonce.wrapping_add(offset)
}

/// A record's tenure and its sequence number within that tenure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FencingToken {
    /// The id of the tenure that wrote the record or, for a takeover, its random nonce.
    pub tenure: u64,
    /// The sequence number since the takeover. Only a takeover has 0.
    pub n: u64,
}

impl FencingToken {
    /// Whether the record is a takeover.
    pub fn is_takeover(self) -> bool {
        self.n == 0
    }
}

/// The reader's fencing rules. Model checks disable them one by one to show that each is needed. All are
/// enabled in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct CursorRules {
    /// Every takeover starts a new tenure, even if the previous one is still intact.
    pub takeover_wins: bool,
    /// A record from any tenure but the newest takeover's is void.
    pub tenure: bool,
    /// A record that skips or repeats a sequence number is void.
    pub rank: bool,
    /// Whether one rejected (void) record also invalidates all later ones, until a writer takes over.
    pub closes: bool,
}

impl CursorRules {
    /// Rules that disable fencing, so that every record is valid.
    pub const NOTHING_IS_VOID: Self = Self { takeover_wins: true, tenure: false, rank: false, closes: false };
}

impl Default for CursorRules {
    fn default() -> Self {
        Self { takeover_wins: true, tenure: true, rank: true, closes: true }
    }
}

/// The fencing state that a partition's reader carries from record to record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Cursor {
    /// The id of the current tenure, which the newest takeover record began.
    pub tenure: u64,
    /// The sequence number of the tenure's last valid record.
    pub n: u64,
    /// Whether the tenure is intact, so that its next record would be valid.
    pub open: bool,
    /// The enabled rules. Only tests disable any.
    #[serde(skip)]
    pub rules: CursorRules,
}

/// How a reader must treat a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The record starts a new tenure.
    Takeover,
    /// The record is valid and must be applied.
    Valid,
    /// The record must be counted and logged, but never applied. The rest of the current tenure is void too.
    Void,
}

impl Cursor {
    /// A cursor at the start of a partition with only the given rules, for tests.
    pub fn with_rules(rules: CursorRules) -> Self {
        Self { rules, ..Self::default() }
    }

    /// Classifies the partition's next record, at `offset`, and advances the cursor.
    pub fn advance(&mut self, offset: Offset, stamp: FencingToken) -> Verdict {
        let rules = self.rules;
        if stamp.is_takeover() && (rules.takeover_wins || !self.open) {
            *self = Self { tenure: tenure_id(stamp.tenure, offset), n: 0, open: true, rules };
            return Verdict::Takeover;
        }
        let is_current_tenure = stamp.tenure == self.tenure || !rules.tenure;
        let next_rank = self.n.checked_add(1) == Some(stamp.n) || !rules.rank;
        if !stamp.is_takeover() && (self.open || !rules.closes) && is_current_tenure && next_rank {
            self.n = stamp.n;
            return Verdict::Valid;
        }
        self.open = false;
        Verdict::Void
    }
}

#[cfg(test)]
mod tests {
    use super::Verdict::{Takeover, Valid, Void};
    use super::*;

    /// The verdicts for a log whose records have these (tenure, sequence number) pairs.
    fn verdicts_for<const N: usize>(stamps: [(u64, u64); N]) -> [Verdict; N] {
        let (mut cursor, mut offsets) = (Cursor::default(), 0..);
        stamps.map(|(tenure, n)| cursor.advance(offsets.next().unwrap(), FencingToken { tenure, n }))
    }

    #[test]
    fn consecutive_records_after_a_takeover_are_valid() {
        assert_eq!(verdicts_for([(7, 0), (7, 1), (7, 2)]), [Takeover, Valid, Valid]);
    }

    #[test]
    fn records_before_any_takeover_are_void() {
        assert_eq!(verdicts_for([(0, 1), (7, 1)]), [Void, Void]);
    }

    #[test]
    fn records_after_a_gap_are_void_until_the_next_takeover() {
        let stamps = [(7, 0), (7, 2), (7, 1), (7, 3), (8, 0), (tenure_id(8, 4), 1)];
        assert_eq!(verdicts_for(stamps), [Takeover, Void, Void, Void, Takeover, Valid]);
    }

    #[test]
    fn a_duplicate_record_voids_the_rest_of_its_tenure() {
        assert_eq!(verdicts_for([(7, 0), (7, 1), (7, 1), (7, 2)]), [Takeover, Valid, Void, Void]);
    }

    #[test]
    fn a_record_from_an_old_tenure_is_void_and_ends_the_current_tenure() {
        assert_eq!(
            verdicts_for([(7, 0), (20, 0), (7, 1), (tenure_id(20, 1), 1)]),
            [Takeover, Takeover, Void, Void]
        );
    }

    #[test]
    fn the_takeover_stored_last_wins_even_if_it_was_sent_first() {
        let stamps = [(8, 0), (8, 1), (7, 0), (8, 2), (tenure_id(7, 2), 1)];
        assert_eq!(verdicts_for(stamps), [Takeover, Valid, Takeover, Void, Void]);
    }

    #[test]
    fn a_duplicated_takeover_does_not_revive_its_original_tenure() {
        let stamps = [(7, 0), (20, 0), (tenure_id(20, 1), 1), (7, 0), (7, 1), (7, 2)];
        assert_eq!(verdicts_for(stamps), [Takeover, Takeover, Valid, Takeover, Void, Void]);
    }

    #[test]
    fn a_cursor_resumes_from_its_saved_state() {
        let mut cursor = Cursor { tenure: 7, n: 41, open: true, ..Cursor::default() };
        assert_eq!(cursor.advance(99, FencingToken { tenure: 7, n: 42 }), Valid);
        let mut closed = Cursor { open: false, ..cursor };
        assert_eq!(closed.advance(100, FencingToken { tenure: 7, n: 43 }), Void);
    }

    #[test]
    fn the_maximum_sequence_number_and_tenure_id_do_not_overflow() {
        let mut cursor = Cursor { tenure: 7, n: u64::MAX, open: true, ..Cursor::default() };
        assert_eq!(cursor.advance(9, FencingToken { tenure: 7, n: 1 }), Void);
        assert_eq!(cursor.advance(10, FencingToken { tenure: u64::MAX, n: 0 }), Takeover);
        assert_eq!(cursor.advance(11, FencingToken { tenure: 9, n: 1 }), Valid);
    }
}
