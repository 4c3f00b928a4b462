//! Keeps each opening's state: in memory while it is live, and on disk once it has closed. A closed opening's state
//! cannot be dropped, because cancellations and refunds follow for months.

use std::collections::{HashMap, VecDeque};
use std::path::Path;

use serde::{Deserialize, Serialize};
use tracing::warn;
use usher_events::event::Event;
use usher_events::ids::OpeningId;
use usher_spill::{SpillError, SpillFile, SpillHandle};

use super::sales::Sales;
use crate::vocabulary::OpeningContext;

/// How many closed openings stay in memory, so that a series of refunds does not reload one for each record.
const MAX_RESIDENT_CLOSED: usize = 8;

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct OpeningState {
    pub(super) context: OpeningContext,
    pub(super) sales: Sales,
}

#[derive(Debug)]
pub(super) struct Openings {
    resident: HashMap<OpeningId, OpeningState>,
    /// The closed openings in `resident`, in the order in which they were closed or reloaded.
    resident_closed: VecDeque<OpeningId>,
    evicted: HashMap<OpeningId, SpillHandle>,
    spill_file: Option<SpillFile>,
}

impl Openings {
    pub(super) fn new(spill_dirs: &[&Path]) -> Self {
        let spill_file = spill_dirs.iter().find_map(|dir| SpillFile::temporary(dir).ok());
        if spill_file.is_none() {
            warn!(?spill_dirs, "no directory is writable; closed openings stay in memory");
        }
        Self {
            resident: HashMap::new(),
            resident_closed: VecDeque::new(),
            evicted: HashMap::new(),
            spill_file,
        }
    }

    pub(super) fn contains(&self, opening: &OpeningId) -> bool {
        self.resident.contains_key(opening) || self.evicted.contains_key(opening)
    }

    /// Returns the state to which `event` applies, or `None` if the opening was never scheduled.
    pub(super) fn state_for(
        &mut self,
        opening: &OpeningId,
        event: &Event,
    ) -> Result<Option<&mut OpeningState>, SpillError> {
        if let Some(handle) = self.evicted.remove(opening) {
            self.resident.insert(opening.clone(), handle.get()?);
            self.mark_closed(opening)?;
        }
        if let Event::OpeningScheduled(scheduled) = event {
            let rehearsal = scheduled.is_rehearsal(opening);
            let context = OpeningContext { opening: opening.clone(), rehearsal };
            self.resident.entry(opening.clone()).or_insert(OpeningState { context, sales: Sales::default() });
        }
        if matches!(event, Event::OpeningClosed(_)) && !self.resident_closed.contains(opening) {
            self.mark_closed(opening)?;
        }
        Ok(self.resident.get_mut(opening))
    }

    /// Queues `opening` for eviction. If the queue is then over its limit, evicts the oldest opening in it to disk.
    fn mark_closed(&mut self, opening: &OpeningId) -> Result<(), SpillError> {
        let Some(spill_file) = &self.spill_file else { return Ok(()) };
        self.resident_closed.push_back(opening.clone());
        if self.resident_closed.len() > MAX_RESIDENT_CLOSED
            && let Some(oldest) = self.resident_closed.pop_front()
            && let Some(state) = self.resident.remove(&oldest)
        {
            self.evicted.insert(oldest, spill_file.put(&state)?);
        }
        Ok(())
    }
}
