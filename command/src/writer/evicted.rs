//! Closed openings at rest: on the shelf instead of in memory, until somebody
//! asks for them.

use serde::{Deserialize, Serialize};
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_shelf::{SpillError, SpillFile, SpillHandle};

use super::halls::{HallDigests, SharedHalls};
use super::state::{ArchivedOpening, OpeningWithChainHead, PartitionState};

/// An opening on a shelf, with what is needed of it unasked. `S` says where on
/// the shelf it is.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct EvictedOpening<S = SpillHandle> {
    pub(super) opening: S,
    halls: HallDigests,
    seq: u64,
    pub(super) chain: Hash,
    last_at: Timestamp,
    /// When its last showing starts.
    pub(super) over_at: Timestamp,
    /// None as long as it does something by itself, or may.
    pub(super) archived_from: Option<Timestamp>,
}

impl EvictedOpening {
    /// Puts an opening on `shelf`; `halls` are those that are there.
    pub(super) fn spill(
        chained: &mut OpeningWithChainHead,
        halls: &mut SharedHalls,
        spill_file: &SpillFile,
    ) -> Result<Self, SpillError> {
        let OpeningWithChainHead { opening, seq, chain, last_at } = chained;
        let (handle, hall_digests) = halls.spill_opening(opening, spill_file)?;
        Ok(Self {
            opening: handle,
            halls: hall_digests,
            seq: *seq,
            chain: *chain,
            last_at: *last_at,
            over_at: opening.over_at(),
            archived_from: opening.archived_from(),
        })
    }

    /// The opening as it was.
    pub(super) fn load(&self, halls: &mut SharedHalls) -> Result<OpeningWithChainHead, SpillError> {
        let opening = halls.load_opening(&self.opening, &self.halls)?;
        Ok(OpeningWithChainHead { opening, seq: self.seq, chain: self.chain, last_at: self.last_at })
    }
}

impl<S> EvictedOpening<S> {
    /// The same where another shelf has it.
    pub(super) fn map_handle<T>(
        self,
        map: impl FnOnce(S) -> Result<T, SpillError>,
    ) -> Result<EvictedOpening<T>, SpillError> {
        let Self { opening, halls, seq, chain, last_at, over_at, archived_from } = self;
        Ok(EvictedOpening { opening: map(opening)?, halls, seq, chain, last_at, over_at, archived_from })
    }

    /// Its halls' plans.
    pub(super) fn halls(&self) -> &HallDigests {
        &self.halls
    }

    /// What is kept of it when it is archived.
    pub(super) fn to_archived(&self) -> ArchivedOpening {
        ArchivedOpening { seq: self.seq, chain: self.chain, over_at: self.over_at }
    }
}

impl PartitionState {
    /// Puts an opening on `shelf`. No timer of it may be to come.
    pub(super) fn evict(&mut self, opening: &OpeningId, spill_file: &SpillFile) -> Result<(), SpillError> {
        if let Some(chained) = self.openings.get_mut(opening) {
            let evicted = EvictedOpening::spill(chained, &mut self.halls, spill_file)?;
            self.openings.remove(opening);
            self.evicted.insert(opening.clone(), evicted);
        }
        Ok(())
    }

    /// Has `opening` in memory, if there is one; whether it was at rest. Takeovers
    /// that it slept through change nothing: no deadline of it is to come.
    pub fn restore_evicted(&mut self, opening: &OpeningId) -> Result<bool, SpillError> {
        let Some(evicted) = self.evicted.get(opening) else { return Ok(false) };
        let chained = evicted.load(&mut self.halls)?;
        self.evicted.remove(opening);
        self.openings.insert(opening.clone(), chained);
        Ok(true)
    }
}
