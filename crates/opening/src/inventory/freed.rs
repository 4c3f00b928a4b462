//! The seats that became free while visitors were skipped, and are therefore new to them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::indexes::{SeatIndex, ShowingIndex};
use crate::queue::Round;

/// `None` stands for whichever of the showing's free seats had been set aside.
type ShowingSeat = (ShowingIndex, Option<SeatIndex>);

/// Tracks when each free seat was freed, as a round number. Each event that skips visitors starts a new round, and
/// nothing is recorded before the first one.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct FreedSeats {
    current: Round,
    #[serde(with = "crate::as_pairs")]
    rounds: BTreeMap<ShowingSeat, Round>,
    by_round: BTreeSet<(Round, ShowingSeat)>,
}

impl FreedSeats {
    pub(super) fn newest_first(&self) -> impl Iterator<Item = &(Round, ShowingSeat)> {
        self.by_round.iter().rev()
    }

    pub(super) fn start_round(&mut self) -> Round {
        self.current = self.current.next();
        self.current
    }

    /// Records that a seat became free, or stopped being free.
    pub(super) fn set_free(&mut self, seat: ShowingSeat, is_free: bool) {
        if let Some(round) = self.rounds.remove(&seat) {
            self.by_round.remove(&(round, seat));
        }
        if is_free && self.current > Round::default() {
            self.rounds.insert(seat, self.current);
            self.by_round.insert((self.current, seat));
        }
    }
}
