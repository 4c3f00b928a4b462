//! One opening's view, which is either in memory or evicted to a spill file.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use usher_spill::SpillHandle;

use super::OpeningView;

/// Number of eviction passes that an opening survives after it was last used.
const EVICTION_GRACE_PASSES: u32 = 1;
/// Number of eviction passes that an opening survives after a reload, so that requests cannot force constant
/// reloading. At one pass a minute, this is an hour.
const EVICTION_GRACE_PASSES_AFTER_RELOAD: u32 = 60;

/// An opening's view: resident in memory, or evicted with only its summary.
#[derive(Debug)]
pub(super) enum OpeningSlot<P: OpeningView> {
    Resident {
        view: Arc<P>,
        /// The location of a copy on disk, if the view has not changed since it was reloaded.
        spilled: Option<SpillHandle>,
        /// Number of eviction passes that the view will still survive.
        eviction_passes_left: AtomicU32,
    },
    Evicted {
        summary: P::Summary,
        spilled: SpillHandle,
    },
}

impl<P: OpeningView> OpeningSlot<P> {
    pub(super) fn new(part: P) -> Self {
        Self::Resident {
            view: Arc::new(part),
            spilled: None,
            eviction_passes_left: AtomicU32::new(EVICTION_GRACE_PASSES),
        }
    }

    pub(super) fn view(&self) -> Option<&Arc<P>> {
        match self {
            Self::Resident { view, .. } => Some(view),
            Self::Evicted { .. } => None,
        }
    }

    pub(super) fn summary(&self) -> &P::Summary {
        match self {
            Self::Resident { view, .. } => view.summary(),
            Self::Evicted { summary, .. } => summary,
        }
    }

    /// Returns the resident view and postpones its eviction.
    pub(super) fn view_and_mark_used(&self) -> Option<&Arc<P>> {
        if let Self::Resident { eviction_passes_left, .. } = self {
            eviction_passes_left.fetch_max(EVICTION_GRACE_PASSES, Ordering::Relaxed);
        }
        self.view()
    }

    pub(super) fn view_mut(&mut self) -> Option<&mut P> {
        let Self::Resident { view, spilled, eviction_passes_left } = self else {
            return None;
        };
        *spilled = None;
        *eviction_passes_left.get_mut() = EVICTION_GRACE_PASSES.max(*eviction_passes_left.get_mut());
        Some(Arc::make_mut(view))
    }

    /// Returns the view's location on disk, if it is evicted.
    pub(super) fn evicted_handle(&self) -> Option<SpillHandle> {
        match self {
            Self::Resident { .. } => None,
            Self::Evicted { spilled, .. } => Some(spilled.clone()),
        }
    }

    /// Returns the location of a copy on disk that matches the view's current state.
    pub(super) fn up_to_date_handle(&self) -> Option<&SpillHandle> {
        match self {
            Self::Resident { spilled, .. } => spilled.as_ref(),
            Self::Evicted { spilled, .. } => Some(spilled),
        }
    }

    /// Makes an evicted view resident again, if `from` is still its location on disk.
    pub(super) fn restore(&mut self, view: P, from: &SpillHandle) {
        if self.evicted_handle().is_some_and(|spilled| spilled.extent() == from.extent()) {
            let view = Arc::new(view);
            let spilled = Some(from.clone());
            *self = Self::Resident {
                view,
                spilled,
                eviction_passes_left: AtomicU32::new(EVICTION_GRACE_PASSES_AFTER_RELOAD),
            };
        }
    }

    /// Counts one eviction pass. If the view is due for eviction, returns it with the location of any
    /// existing copy on disk.
    pub(super) fn eviction_candidate(&self) -> Option<(Arc<P>, Option<SpillHandle>)> {
        let Self::Resident { view, spilled, eviction_passes_left } = self else {
            return None;
        };
        let less = |passes_left: u32| passes_left.checked_sub(1);
        let needed = eviction_passes_left.try_update(Ordering::Relaxed, Ordering::Relaxed, less).is_ok();
        (!needed).then(|| (Arc::clone(view), spilled.clone()))
    }

    /// Replaces the view with its copy on disk, unless it has changed or been used since `written_view` was
    /// written.
    pub(super) fn evict(&mut self, written_view: &Arc<P>, handle: SpillHandle) {
        let Self::Resident { view, eviction_passes_left, .. } = self else { return };
        if Arc::ptr_eq(view, written_view) && *eviction_passes_left.get_mut() == 0 {
            *self = Self::Evicted { summary: written_view.summary().clone(), spilled: handle };
        }
    }
}
