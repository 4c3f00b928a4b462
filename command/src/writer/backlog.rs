//! Commands that wait for the writer, in order of priority.

use std::collections::VecDeque;

use usher_events::time::Timestamp;

use super::priority::{ByPriority, Priority};
use super::replies::Submitted;

/// A partition's undecided commands: first in, first out within each priority.
#[derive(Debug)]
pub(super) struct Backlog<T>(ByPriority<VecDeque<Box<Submitted<T>>>>);

impl<T> Backlog<T> {
    pub(super) fn new() -> Self {
        Self(ByPriority::new(VecDeque::new))
    }

    pub(super) fn push_back(&mut self, submitted: Box<Submitted<T>>) {
        self.0.get_mut(Priority::of(&submitted.request.command)).push_back(submitted);
    }

    pub(super) fn push_front(&mut self, submitted: Box<Submitted<T>>) {
        self.0.get_mut(Priority::of(&submitted.request.command)).push_front(submitted);
    }

    pub(super) fn pop_front(&mut self) -> Option<Box<Submitted<T>>> {
        self.0.high.pop_front().or_else(|| self.0.low.pop_front())
    }

    /// When the next caller times out.
    pub(super) fn patience_until(&self) -> Timestamp {
        let oldest = self.0.high.front().into_iter().chain(self.0.low.front());
        oldest.map(|submitted| submitted.patience_until).min().unwrap_or(Timestamp::MAX)
    }

    pub(super) fn pop_timed_out(&mut self, now: Timestamp) -> Option<Box<Submitted<T>>> {
        let ByPriority { high, low } = &mut self.0;
        [high, low].into_iter().find_map(|queue| queue.pop_front_if(|oldest| oldest.patience_until <= now))
    }
}
