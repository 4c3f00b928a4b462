//! An opening in a view: in memory, or on a shelf.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use usher_shelf::Shelved;

use super::Part;

/// So many looks after it was needed an opening may rest.
const STAYS: u32 = 1;
/// And so many after it was read back, so that nobody keeps this process busy
/// by asking: an hour, with a look each minute.
const STAYS_READ: u32 = 60;

/// What there is of an opening.
#[derive(Debug)]
pub(super) enum Stored<P: Part> {
    Here {
        part: Arc<P>,
        /// Where it is, too, if nothing happened since it was read from there.
        shelved: Option<Shelved>,
        /// How many looks it stays for.
        stays: AtomicU32,
    },
    Evicted {
        brief: P::Brief,
        shelved: Shelved,
    },
}

impl<P: Part> Stored<P> {
    pub(super) fn new(part: P) -> Self {
        Self::Here { part: Arc::new(part), shelved: None, stays: AtomicU32::new(STAYS) }
    }

    pub(super) fn part(&self) -> Option<&Arc<P>> {
        match self {
            Self::Here { part, .. } => Some(part),
            Self::Evicted { .. } => None,
        }
    }

    pub(super) fn brief(&self) -> &P::Brief {
        match self {
            Self::Here { part, .. } => part.brief(),
            Self::Evicted { brief, .. } => brief,
        }
    }

    /// The same as [`Self::part`], by somebody who may ask again.
    pub(super) fn ask(&self) -> Option<&Arc<P>> {
        if let Self::Here { stays, .. } = self {
            stays.fetch_max(STAYS, Ordering::Relaxed);
        }
        self.part()
    }

    pub(super) fn change(&mut self) -> Option<&mut P> {
        let Self::Here { part, shelved, stays } = self else { return None };
        *shelved = None;
        *stays.get_mut() = STAYS.max(*stays.get_mut());
        Some(Arc::make_mut(part))
    }

    /// Where it rests.
    pub(super) fn shelved(&self) -> Option<Shelved> {
        match self {
            Self::Here { .. } => None,
            Self::Evicted { shelved, .. } => Some(shelved.clone()),
        }
    }

    /// Where all of it is, if it is in a file as it is now.
    pub(super) fn written(&self) -> Option<&Shelved> {
        match self {
            Self::Here { shelved, .. } => shelved.as_ref(),
            Self::Evicted { shelved, .. } => Some(shelved),
        }
    }

    /// It was read back from there.
    pub(super) fn wake(&mut self, part: P, from: &Shelved) {
        if self.shelved().is_some_and(|shelved| shelved.extent() == from.extent()) {
            let (part, shelved) = (Arc::new(part), Some(from.clone()));
            *self = Self::Here { part, shelved, stays: AtomicU32::new(STAYS_READ) };
        }
    }

    /// Looks whether it was needed since the last look; if not, what may rest,
    /// and where that is already.
    pub(super) fn look(&self) -> Option<(Arc<P>, Option<Shelved>)> {
        let Self::Here { part, shelved, stays } = self else { return None };
        let less = |stays: u32| stays.checked_sub(1);
        let needed = stays.fetch_update(Ordering::Relaxed, Ordering::Relaxed, less).is_ok();
        (!needed).then(|| (Arc::clone(part), shelved.clone()))
    }

    /// Replaces the value with its copy on disk, unless it has changed or been used since `put` was written.
    pub(super) fn evict(&mut self, put: &Arc<P>, on: Shelved) {
        let Self::Here { part, stays, .. } = self else { return };
        if Arc::ptr_eq(part, put) && *stays.get_mut() == 0 {
            *self = Self::Evicted { brief: put.brief().clone(), shelved: on };
        }
    }
}
