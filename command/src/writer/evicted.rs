//! Evicts closed openings from memory to the spill file, and loads them again on demand.

use serde::{Deserialize, Serialize};
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_opening::{GateFlags, HallSummary};
use usher_spill::{SpillError, SpillFile, SpillHandle};

use super::halls::{HallDigests, SharedHalls};
use super::state::{ArchivedOpening, OpeningWithChainHead, PartitionState};

/// An evicted opening, with the metadata that is needed without loading it. `S` is its location in the spill
/// file.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct EvictedOpening<S = SpillHandle> {
    pub(super) opening: S,
    halls: HallDigests,
    seq: u64,
    pub(super) chain: Hash,
    last_at: Timestamp,
    /// The time at which the opening's last showing starts.
    pub(super) over_at: Timestamp,
    /// When the opening may be archived; `None` while it has, or may still get, pending deadlines.
    pub(super) archived_from: Option<Timestamp>,
    gate: GateFlags,
    pub(super) hall_summary: HallSummary,
}

impl EvictedOpening {
    /// Writes an opening to the spill file, along with any of its halls that are not there yet.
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
            gate: opening.gate(),
            hall_summary: opening.hall_summary().since(*last_at),
        })
    }

    /// Loads the opening from the spill file.
    pub(super) fn load(&self, halls: &mut SharedHalls) -> Result<OpeningWithChainHead, SpillError> {
        let opening = halls.load_opening(&self.opening, &self.halls)?;
        Ok(OpeningWithChainHead { opening, seq: self.seq, chain: self.chain, last_at: self.last_at })
    }
}

impl<S> EvictedOpening<S> {
    /// Converts the opening's location, for use with another spill file.
    pub(super) fn map_handle<T>(
        self,
        map: impl FnOnce(S) -> Result<T, SpillError>,
    ) -> Result<EvictedOpening<T>, SpillError> {
        let Self { opening, halls, seq, chain, last_at, over_at, archived_from, gate, hall_summary } = self;
        Ok(EvictedOpening {
            opening: map(opening)?,
            halls,
            seq,
            chain,
            last_at,
            over_at,
            archived_from,
            gate,
            hall_summary,
        })
    }

    /// The digests of the opening's seating plans.
    pub(super) fn halls(&self) -> &HallDigests {
        &self.halls
    }

    /// Returns the record that remains of the opening once it is archived.
    pub(super) fn to_archived(&self) -> ArchivedOpening {
        ArchivedOpening { seq: self.seq, chain: self.chain, over_at: self.over_at }
    }
}

impl PartitionState {
    /// The gate flags of every opening, in memory or evicted.
    pub(crate) fn gate_flags(&self) -> impl Iterator<Item = (&OpeningId, GateFlags)> {
        let in_memory = self.openings.iter().map(|(id, chained)| (id, chained.opening.gate()));
        in_memory.chain(self.evicted.iter().map(|(id, evicted)| (id, evicted.gate)))
    }

    /// Evicts an opening to the spill file. It must have no pending timers.
    pub(super) fn evict(&mut self, opening: &OpeningId, spill_file: &SpillFile) -> Result<(), SpillError> {
        if let Some(chained) = self.openings.get_mut(opening) {
            let evicted = EvictedOpening::spill(chained, &mut self.halls, spill_file)?;
            self.openings.remove(opening);
            self.evicted.insert(opening.clone(), evicted);
        }
        Ok(())
    }

    /// Loads `opening` into memory if it is evicted, and returns whether it was. Changes of owner while it
    /// was evicted do not affect it, because it has no pending deadlines.
    pub fn restore_evicted(&mut self, opening: &OpeningId) -> Result<bool, SpillError> {
        let Some(evicted) = self.evicted.get(opening) else { return Ok(false) };
        let chained = evicted.load(&mut self.halls)?;
        self.evicted.remove(opening);
        self.openings.insert(opening.clone(), chained);
        Ok(true)
    }
}
