//! The open calls, and what the timers need to make, withdraw and report calls.

use std::collections::{BTreeSet, VecDeque};

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{CALLING_PERIOD_S, EndedCall, Party};
use usher_events::time::Timestamp;

use crate::indexes::ShowingIndex;

/// The promise of seats to one visitor.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Call {
    pub(super) showing: ShowingIndex,
    pub(super) party: Party,
}

/// The latest time that a showing gained seats.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Gain {
    /// Counts the opening's gains from 1. Times could be equal.
    pub(super) number: u64,
    pub(super) at: Timestamp,
    /// When the showing stops calling. After a gain during a pause, that is set when the pause ends.
    pub(super) calls_until: Timestamp,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Calls {
    /// By queue number.
    open: HashMap<u32, Call>,
    by_showing: BTreeSet<(ShowingIndex, u32)>,
    gains: HashMap<ShowingIndex, Gain>,
    gain_count: u64,
    /// The showings that could call somebody after the last event that concerned them.
    calling: BTreeSet<ShowingIndex>,
    /// For each showing with open calls, the time from which it cannot keep all of them.
    withdrawal_times: HashMap<ShowingIndex, Timestamp>,
    by_withdrawal_time: BTreeSet<(Timestamp, ShowingIndex)>,
    /// The calls that have ended, and are in no `CallsEnded` yet.
    unreported: VecDeque<EndedCall>,
    /// The showings whose calls the current event has changed, or could make possible.
    #[serde(skip)]
    to_review: Vec<ShowingIndex>,
}

impl Calls {
    pub(crate) fn count(&self) -> usize {
        self.open.len()
    }

    pub(crate) fn is_called(&self, number: u32) -> bool {
        self.open.contains_key(&number)
    }

    pub(super) fn get(&self, number: u32) -> Option<Call> {
        self.open.get(&number).copied()
    }

    /// A showing's open calls, by number.
    pub(super) fn in_showing(&self, at: ShowingIndex) -> impl Iterator<Item = (u32, Party)> {
        let numbers = self.by_showing.range((at, 0)..=(at, u32::MAX));
        numbers.filter_map(|(_, number)| Some((*number, self.get(*number)?.party)))
    }

    pub(super) fn gain_count(&self) -> u64 {
        self.gain_count
    }

    pub(super) fn last_gain(&self, at: ShowingIndex) -> Option<Gain> {
        self.gains.get(&at).copied()
    }

    pub(super) fn is_calling(&self, at: ShowingIndex) -> bool {
        self.calling.contains(&at)
    }

    pub(super) fn calling_showings(&self) -> impl Iterator<Item = ShowingIndex> {
        self.calling.iter().copied()
    }

    pub(super) fn withdrawal_times(&self) -> impl Iterator<Item = (Timestamp, ShowingIndex)> {
        self.by_withdrawal_time.iter().copied()
    }

    pub(crate) fn unreported(&self) -> &VecDeque<EndedCall> {
        &self.unreported
    }

    // --- applying events ---

    pub(super) fn insert(&mut self, number: u32, call: Call) {
        self.open.insert(number, call);
        self.by_showing.insert((call.showing, number));
        self.review(call.showing);
    }

    pub(super) fn remove(&mut self, number: u32) -> Option<Call> {
        let call = self.open.remove(&number)?;
        self.by_showing.remove(&(call.showing, number));
        self.review(call.showing);
        Some(call)
    }

    pub(super) fn report_later(&mut self, call: EndedCall) {
        self.unreported.push_back(call);
    }

    pub(super) fn mark_oldest_reported(&mut self) {
        self.unreported.pop_front();
    }

    pub(super) fn record_gain(&mut self, showing: ShowingIndex, at: Timestamp, is_paused: bool) {
        self.gain_count += 1;
        let calls_until = if is_paused { Timestamp::MAX } else { at.plus_s(CALLING_PERIOD_S) };
        self.gains.insert(showing, Gain { number: self.gain_count, at, calls_until });
        self.review(showing);
    }

    pub(crate) fn end_pause(&mut self, at: Timestamp) {
        for gain in self.gains.values_mut() {
            gain.calls_until = gain.calls_until.min(at.plus_s(CALLING_PERIOD_S));
        }
        self.review_all();
    }

    /// Starts the calling periods again `at` that had not ended at `since`, and returns their gains.
    pub(super) fn restart_periods(&mut self, since: Timestamp, at: Timestamp) -> Vec<(ShowingIndex, Gain)> {
        let interrupted = self.gains.iter_mut().filter(|(_, gain)| gain.calls_until > since);
        interrupted
            .map(|(showing, gain)| {
                gain.calls_until = gain.calls_until.max(at.plus_s(CALLING_PERIOD_S));
                (*showing, *gain)
            })
            .collect()
    }

    pub(super) fn mark_calling(&mut self, showing: ShowingIndex) {
        self.calling.insert(showing);
    }

    pub(super) fn review(&mut self, showing: ShowingIndex) {
        self.to_review.push(showing);
    }

    /// Reviews every showing that has made calls or could make some.
    pub(super) fn review_all(&mut self) {
        self.to_review.extend(self.gains.keys());
    }

    pub(super) fn take_showings_to_review(&mut self) -> Vec<ShowingIndex> {
        let mut showings = std::mem::take(&mut self.to_review);
        showings.sort_unstable();
        showings.dedup();
        showings
    }

    pub(super) fn set_review(
        &mut self,
        at: ShowingIndex,
        is_calling: bool,
        withdrawal_time: Option<Timestamp>,
    ) {
        if is_calling {
            self.calling.insert(at);
        } else {
            self.calling.remove(&at);
        }

        if let Some(before) = self.withdrawal_times.remove(&at) {
            self.by_withdrawal_time.remove(&(before, at));
        }
        if let Some(time) = withdrawal_time {
            self.withdrawal_times.insert(at, time);
            self.by_withdrawal_time.insert((time, at));
        }
    }
}
