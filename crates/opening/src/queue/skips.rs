//! The requeued visitors whom admissions pass over until other seats are free.

use std::collections::BTreeSet;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;

use crate::indexes::TicketIndex;

/// A counter that orders skips relative to freed seats. Each event that skips visitors starts a new round. A seat that
/// was freed in that round or a later one is new to those visitors.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Round(u32);

impl Round {
    /// The highest round. A seat freed in it would be new to every visitor, so it is used once all skips have expired.
    pub(crate) const LAST: Self = Self(u32::MAX);

    pub(crate) fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

/// The skipped tickets. A ticket stays skipped while it is away, so that a visitor cannot get another turn at the same
/// seats by going away and returning.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Skips {
    rounds: HashMap<TicketIndex, Round>,
    /// The skipped tickets whose visitors are present, ordered by when they were skipped, earliest first.
    present: BTreeSet<(Round, TicketIndex)>,
    /// When reserved wheelchair spaces next go on general sale, which ends all skips.
    until: Option<Timestamp>,
}

impl Skips {
    pub(crate) fn contains(&self, at: TicketIndex) -> bool {
        self.rounds.contains_key(&at)
    }

    /// Whether admissions skip the ticket, because it was requeued after the round `newest_offer` and its visitor has
    /// therefore seen every seat on offer.
    pub(crate) fn passes_over(&self, at: TicketIndex, newest_offer: Round) -> bool {
        self.rounds.get(&at).is_some_and(|round| *round > newest_offer)
    }

    /// Whether nobody can be admitted, because each of the `present_count` visitors who are present was requeued after
    /// the round `newest_offer`, and has therefore seen every seat on offer.
    pub(super) fn pass_over_all(&self, present_count: u32, newest_offer: Round) -> bool {
        self.present.len() == present_count as usize
            && self.present.first().is_none_or(|(oldest, _)| *oldest > newest_offer)
    }

    pub(crate) fn until(&self) -> Option<Timestamp> {
        self.until
    }

    pub(crate) fn have_expired(&self, now: Timestamp) -> bool {
        self.until.is_some_and(|until| until <= now)
    }

    // --- applying events ---

    /// Marks a present visitor as skipped until a seat is freed in `round` or later. `until` is when reserved
    /// wheelchair spaces go on general sale, which ends all skips. The earliest such time is kept.
    pub(super) fn insert(&mut self, at: TicketIndex, round: Round, until: Option<Timestamp>) {
        self.rounds.insert(at, round);
        self.present.insert((round, at));
        self.until = self.until.into_iter().chain(until).min();
    }

    pub(super) fn set_present(&mut self, at: TicketIndex, is_present: bool) {
        match self.rounds.get(&at) {
            Some(round) if is_present => drop(self.present.insert((*round, at))),
            Some(round) => drop(self.present.remove(&(*round, at))),
            None => {}
        }
    }

    pub(super) fn remove(&mut self, at: TicketIndex) {
        if let Some(round) = self.rounds.remove(&at) {
            self.present.remove(&(round, at));
        }
    }
}
