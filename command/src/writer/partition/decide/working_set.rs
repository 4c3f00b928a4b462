//! The openings as the writer sees them, including events that are not durable yet.

use std::collections::BTreeSet;

use hashbrown::HashMap;
use hashbrown::hash_map::EntryRef;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use crate::writer::{OpeningWithChainHead, PartitionState};

/// Working copies of openings, and each opening's next timer. Both may depend on unconfirmed events, so they last for
/// one tenure.
#[derive(Debug, Default)]
pub(crate) struct WorkingSet {
    working_copies: HashMap<OpeningId, OpeningWithChainHead>,
    timers: HashMap<OpeningId, Timestamp>,
    /// The entries of `timers`, earliest first.
    timer_order: BTreeSet<(Timestamp, OpeningId)>,
}

impl WorkingSet {
    /// The working copy of `opening`, which is cloned from `confirmed` on first use.
    pub(super) fn working_copy(
        &mut self,
        opening: &OpeningId,
        confirmed: &PartitionState,
    ) -> &mut OpeningWithChainHead {
        match self.working_copies.entry_ref(opening) {
            EntryRef::Occupied(entry) => entry.into_mut(),
            EntryRef::Vacant(entry) => {
                entry.insert(confirmed.openings.get(opening).cloned().unwrap_or_default())
            }
        }
    }

    pub(crate) fn has_copy(&self, opening: &OpeningId) -> bool {
        self.working_copies.contains_key(opening)
    }

    pub(crate) fn copy(&self, opening: &OpeningId) -> Option<&OpeningWithChainHead> {
        self.working_copies.get(opening)
    }

    pub(crate) fn copies(&self) -> impl Iterator<Item = (&OpeningId, &OpeningWithChainHead)> {
        self.working_copies.iter()
    }

    pub(crate) fn copy_count(&self) -> usize {
        self.working_copies.len()
    }

    pub(super) fn drop_copy(&mut self, opening: &OpeningId) {
        self.working_copies.remove(opening);
    }

    /// Drops the idle copies that have no unconfirmed events.
    pub(crate) fn drop_idle_copies(
        &mut self,
        confirmed: &PartitionState,
        is_idle: impl Fn(&OpeningWithChainHead) -> bool,
    ) {
        self.working_copies.retain(|opening, copy| {
            !is_idle(copy) || confirmed.openings.get(opening).is_none_or(|durable| durable.seq != copy.seq)
        });
    }

    /// When the next timer of `opening` is due, if that is known.
    pub(crate) fn timer_due_at(&self, opening: &OpeningId) -> Option<Timestamp> {
        self.timers.get(opening).copied()
    }

    pub(crate) fn set_timer(&mut self, opening: &OpeningId, due: Option<Timestamp>) {
        let before = self.timer_due_at(opening);
        if before == due {
            return;
        }
        if let Some(before) = before {
            self.timer_order.remove(&(before, opening.clone()));
            self.timers.remove(opening);
        }
        if let Some(due) = due {
            self.timer_order.insert((due, opening.clone()));
            self.timers.insert(opening.clone(), due);
        }
    }

    pub(crate) fn first_timer(&self) -> Option<&(Timestamp, OpeningId)> {
        self.timer_order.first()
    }

    /// Removes the copy and the timer of `opening`.
    pub(crate) fn remove(&mut self, opening: &OpeningId) {
        self.drop_copy(opening);
        self.set_timer(opening, None);
    }

    pub(crate) fn clear(&mut self) {
        self.working_copies.clear();
        self.timers.clear();
        self.timer_order.clear();
    }
}
