//! Which records count: the reader's half of the writer's protocol.
//!
//! A record is valid only where the reign that wrote it left no gap before
//! it. One pure function decides this for writers, projectors, audit and
//! tests alike.
//!
//! A tenure is named by what its takeover drew and by where the takeover landed
//! ([`named`]). Should the same takeover land again, behind another's, that is a
//! tenure without records: those that were on the way to the first one do not
//! follow it.

use serde::{Deserialize, Serialize};

use crate::record::Offset;

/// The tenure that begins with a takeover that drew `drawn` and stands at `offset`.
pub fn tenure_id(nonce: u64, offset: Offset) -> u64 {
    nonce.wrapping_add(offset)
}

/// Where a record says it belongs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FencingToken {
    /// The tenure in which it was written; of a takeover, what it drew.
    pub tenure: u64,
    /// Its rank since the takeover; a takeover, and only a takeover, has 0.
    pub n: u64,
}

impl FencingToken {
    /// Whether this is a takeover's.
    pub fn is_takeover(self) -> bool {
        self.n == 0
    }
}

/// The reader's rules that a checker may take away one by one, to show that
/// each is needed. All hold in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct CursorRules {
    /// A takeover wins where it lands, whoever reigned before.
    pub takeover_wins: bool,
    /// A record of another reign than the newest takeover's is void.
    pub tenure: bool,
    /// A record that leaves a gap, or comes again, is void.
    pub rank: bool,
    /// After a void record nothing counts until the next takeover.
    pub closes: bool,
}

impl CursorRules {
    /// Every record counts, wherever it lands.
    pub const NOTHING_IS_VOID: Self = Self { takeover_wins: true, tenure: false, rank: false, closes: false };
}

impl Default for CursorRules {
    fn default() -> Self {
        Self { takeover_wins: true, tenure: true, rank: true, closes: true }
    }
}

/// What a reader of one partition keeps between records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Cursor {
    /// The tenure that the newest takeover began.
    pub tenure: u64,
    /// The last valid record's rank in it.
    pub n: u64,
    /// Whether the next rank would be valid.
    pub open: bool,
    /// The rules in force; all, outside of checkers.
    #[serde(skip)]
    pub rules: CursorRules,
}

/// What a reader does with a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// A reign begins; every takeover wins where it lands.
    Takeover,
    /// Fold it.
    Valid,
    /// Count and log it, never fold it; nothing of its reign counts any more.
    Void,
}

impl Cursor {
    /// The start of a partition, with some rules taken away, for checkers.
    pub fn with_rules(rules: CursorRules) -> Self {
        Self { rules, ..Self::default() }
    }

    /// Judges the next record of the partition, at `offset`, and moves on.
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

    /// What becomes of the first records of a log, with these stamps.
    fn verdicts_for<const N: usize>(stamps: [(u64, u64); N]) -> [Verdict; N] {
        let (mut cursor, mut offsets) = (Cursor::default(), 0..);
        stamps.map(|(tenure, n)| cursor.advance(offsets.next().unwrap(), FencingToken { tenure, n }))
    }

    #[test]
    fn records_count_in_their_order_after_the_takeover() {
        assert_eq!(verdicts_for([(7, 0), (7, 1), (7, 2)]), [Takeover, Valid, Valid]);
    }

    #[test]
    fn without_a_takeover_nothing_counts() {
        assert_eq!(verdicts_for([(0, 1), (7, 1)]), [Void, Void]);
    }

    #[test]
    fn nothing_counts_after_a_gap_until_the_next_takeover() {
        let stamps = [(7, 0), (7, 2), (7, 1), (7, 3), (8, 0), (tenure_id(8, 4), 1)];
        assert_eq!(verdicts_for(stamps), [Takeover, Void, Void, Void, Takeover, Valid]);
    }

    #[test]
    fn a_record_that_comes_again_ends_what_counts() {
        assert_eq!(verdicts_for([(7, 0), (7, 1), (7, 1), (7, 2)]), [Takeover, Valid, Void, Void]);
    }

    #[test]
    fn a_record_of_an_earlier_reign_ends_the_newer_one_too() {
        assert_eq!(
            verdicts_for([(7, 0), (20, 0), (7, 1), (tenure_id(20, 1), 1)]),
            [Takeover, Takeover, Void, Void]
        );
    }

    #[test]
    fn a_takeover_wins_where_it_lands_also_when_it_was_sent_earlier() {
        let stamps = [(8, 0), (8, 1), (7, 0), (8, 2), (tenure_id(7, 2), 1)];
        assert_eq!(verdicts_for(stamps), [Takeover, Valid, Takeover, Void, Void]);
    }

    #[test]
    fn records_do_not_follow_their_takeover_where_it_landed_again() {
        let stamps = [(7, 0), (20, 0), (tenure_id(20, 1), 1), (7, 0), (7, 1), (7, 2)];
        assert_eq!(verdicts_for(stamps), [Takeover, Takeover, Valid, Takeover, Void, Void]);
    }

    #[test]
    fn a_reader_goes_on_from_what_it_kept() {
        let mut cursor = Cursor { tenure: 7, n: 41, open: true, ..Cursor::default() };
        assert_eq!(cursor.advance(99, FencingToken { tenure: 7, n: 42 }), Valid);
        let mut closed = Cursor { open: false, ..cursor };
        assert_eq!(closed.advance(100, FencingToken { tenure: 7, n: 43 }), Void);
    }

    #[test]
    fn the_greatest_rank_and_tenure_do_not_overflow() {
        let mut cursor = Cursor { tenure: 7, n: u64::MAX, open: true, ..Cursor::default() };
        assert_eq!(cursor.advance(9, FencingToken { tenure: 7, n: 1 }), Void);
        assert_eq!(cursor.advance(10, FencingToken { tenure: u64::MAX, n: 0 }), Takeover);
        assert_eq!(cursor.advance(11, FencingToken { tenure: 9, n: 1 }), Valid);
    }
}
