//! An opening in a view: in memory, or on a shelf.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use usher_shelf::SpillHandle;

use super::OpeningView;

/// So many looks after it was needed an opening may rest.
const GRACE_PASSES: u32 = 1;
/// And so many after it was read back, so that nobody keeps this process busy
/// by asking: an hour, with a look each minute.
const GRACE_PASSES_AFTER_RELOAD: u32 = 60;

/// What there is of an opening.
#[derive(Debug)]
pub(super) enum OpeningSlot<P: OpeningView> {
    Resident {
        view: Arc<P>,
        /// Where it is, too, if nothing happened since it was read from there.
        spilled: Option<SpillHandle>,
        /// How many looks it stays for.
        passes_left: AtomicU32,
    },
    Evicted {
        summary: P::Summary,
        spilled: SpillHandle,
    },
}

impl<P: OpeningView> OpeningSlot<P> {
    pub(super) fn new(part: P) -> Self {
        Self::Resident { view: Arc::new(part), spilled: None, passes_left: AtomicU32::new(GRACE_PASSES) }
    }

    pub(super) fn view(&self) -> Option<&Arc<P>> {
        match self {
            Self::Resident { view: part, .. } => Some(part),
            Self::Evicted { .. } => None,
        }
    }

    pub(super) fn summary(&self) -> &P::Summary {
        match self {
            Self::Resident { view: part, .. } => part.summary(),
            Self::Evicted { summary: brief, .. } => brief,
        }
    }

    /// The same as [`Self::part`], by somebody who may ask again.
    pub(super) fn view_and_mark_used(&self) -> Option<&Arc<P>> {
        if let Self::Resident { passes_left, .. } = self {
            passes_left.fetch_max(GRACE_PASSES, Ordering::Relaxed);
        }
        self.view()
    }

    pub(super) fn view_mut(&mut self) -> Option<&mut P> {
        let Self::Resident { view: part, spilled: shelved, passes_left } = self else { return None };
        *shelved = None;
        *passes_left.get_mut() = GRACE_PASSES.max(*passes_left.get_mut());
        Some(Arc::make_mut(part))
    }

    /// Where it rests.
    pub(super) fn evicted_handle(&self) -> Option<SpillHandle> {
        match self {
            Self::Resident { .. } => None,
            Self::Evicted { spilled: shelved, .. } => Some(shelved.clone()),
        }
    }

    /// Where all of it is, if it is in a file as it is now.
    pub(super) fn up_to_date_handle(&self) -> Option<&SpillHandle> {
        match self {
            Self::Resident { spilled: shelved, .. } => shelved.as_ref(),
            Self::Evicted { spilled: shelved, .. } => Some(shelved),
        }
    }

    /// It was read back from there.
    pub(super) fn restore(&mut self, part: P, from: &SpillHandle) {
        if self.evicted_handle().is_some_and(|shelved| shelved.extent() == from.extent()) {
            let (part, shelved) = (Arc::new(part), Some(from.clone()));
            *self = Self::Resident {
                view: part,
                spilled: shelved,
                passes_left: AtomicU32::new(GRACE_PASSES_AFTER_RELOAD),
            };
        }
    }

    /// Looks whether it was needed since the last look; if not, what may rest,
    /// and where that is already.
    pub(super) fn eviction_candidate(&self) -> Option<(Arc<P>, Option<SpillHandle>)> {
        let Self::Resident { view: part, spilled: shelved, passes_left } = self else { return None };
        let less = |passes_left: u32| passes_left.checked_sub(1);
        let needed = passes_left.fetch_update(Ordering::Relaxed, Ordering::Relaxed, less).is_ok();
        (!needed).then(|| (Arc::clone(part), shelved.clone()))
    }

    /// Replaces the value with its copy on disk, unless it has changed or been used since `put` was written.
    pub(super) fn evict(&mut self, written_view: &Arc<P>, handle: SpillHandle) {
        let Self::Resident { view: part, passes_left, .. } = self else { return };
        if Arc::ptr_eq(part, written_view) && *passes_left.get_mut() == 0 {
            *self = Self::Evicted { summary: written_view.summary().clone(), spilled: handle };
        }
    }
}
