//! A protected site's waiting room: its configured opening and that opening's successors.
//!
//! A successor's id is `{opening}--{n}`, with `n` chosen so that it falls into the same partition. One
//! instance therefore owns the whole room.

use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState::{Closed, Draining, Open, Paused};

use crate::presence::{OpeningLoad, OpeningSummary};
use crate::writer::Writers;

/// Returns 0 for the configured opening, `n` for its successor `{opening}--{n}`, and `None` for an unrelated
/// opening.
pub(super) fn successor_number(first: &OpeningId, opening: &OpeningId) -> Option<u32> {
    match opening.as_str().strip_prefix(first.as_str())? {
        "" => Some(0),
        suffix => suffix.strip_prefix("--")?.parse().ok(),
    }
}

/// The room's openings, oldest first, or `None` if this instance does not own their partition.
pub(super) fn owned_openings(writers: &Writers, first: &OpeningId) -> Option<Vec<OpeningSummary>> {
    let is_member = |opening: &OpeningId| successor_number(first, opening).is_some();
    let mut members = writers.presence().opening_summaries(writers.partition_of(first), is_member)?;
    members.sort_by_key(|member| successor_number(first, &member.opening));
    Some(members)
}

/// The opening that a site's new visitors join, and whether it has space.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RoomStatus {
    pub(super) opening: OpeningId,
    /// Whether the opening accepts no more joins and has no successor.
    pub(super) is_over: bool,
    /// Whether a new visitor would be admitted within about a second.
    pub(super) has_space: bool,
    /// Whether an operator lets everybody through.
    pub(super) is_bypassed: bool,
}

/// The openings of a site's waiting room, oldest first.
#[derive(Debug)]
pub(super) struct WaitingRoom {
    openings: Vec<OpeningSummary>,
    current: usize,
}

impl WaitingRoom {
    /// Returns the waiting room, or `None` if this instance does not own it or its opening does not exist.
    pub(super) fn load_if_owned(writers: &Writers, first: &OpeningId) -> Option<Self> {
        Self::from_openings(owned_openings(writers, first)?)
    }

    pub(super) fn from_openings(openings: Vec<OpeningSummary>) -> Option<Self> {
        let last = openings.len().checked_sub(1)?;
        let current = openings.iter().position(accepts_joins).unwrap_or(last);
        Some(Self { openings, current })
    }

    pub(super) fn openings(&self) -> &[OpeningSummary] {
        &self.openings
    }

    /// The opening that new visitors join.
    pub(super) fn current(&self) -> &OpeningSummary {
        &self.openings[self.current]
    }

    /// The current opening's predecessor, while it can still have visitors.
    pub(super) fn predecessor(&self) -> Option<&OpeningSummary> {
        let mut older = self.openings[..self.current].iter();
        older.rfind(|member| member.load.state != Closed || member.load.occupied > 0)
    }

    /// The current opening's successor, while it is being prepared.
    pub(super) fn successor(&self) -> Option<&OpeningSummary> {
        self.openings[self.current + 1..].iter().find(|member| accepts_joins(member))
    }

    /// How many more visitors the current opening may admit. It shares its capacity with the previous opening, whose
    /// visitors go first.
    pub(super) fn free_capacity(&self) -> u32 {
        let reserved = match self.predecessor().map(|previous| previous.load) {
            None => 0,
            Some(OpeningLoad { state: Closed, occupied, .. }) => occupied,
            Some(OpeningLoad { waiting: 1.., .. }) => return 0,
            Some(OpeningLoad { capacity, occupied, .. }) => capacity.max(occupied),
        };
        let load = self.current().load;
        load.capacity.saturating_sub(load.occupied + reserved)
    }

    /// Whether an operator has paused the current opening. A paused successor without the `rollover` flag does not
    /// count while its predecessor is live, because release 0.3.0 paused successors as part of a rollover.
    pub(super) fn is_paused(&self) -> bool {
        let current = self.current();
        current.load.state == Paused && (current.gate.rollover || self.predecessor().is_none())
    }

    pub(super) fn is_bypassed(&self) -> bool {
        self.openings.iter().any(|member| member.gate.bypass)
    }

    pub(super) fn status(&self) -> RoomStatus {
        let current = self.current();
        let OpeningLoad { state, waiting, admissions_per_minute, .. } = current.load;
        let admits = matches!(state, Open | Paused) && !self.is_paused();
        let is_prompt = admissions_per_minute.is_none_or(|rate| waiting.saturating_mul(60) < rate);
        RoomStatus {
            opening: current.opening.clone(),
            is_over: !accepts_joins(current),
            has_space: admits && is_prompt && waiting < self.free_capacity(),
            is_bypassed: self.is_bypassed(),
        }
    }

    /// Returns the first unused successor id that maps to the waiting room's partition.
    pub(super) fn successor_id(&self, writers: &Writers, first: &OpeningId) -> Option<OpeningId> {
        let last = successor_number(first, &self.openings.last()?.opening)?;
        let mut ids = (last..u32::MAX).map_while(|n| OpeningId::new(&format!("{first}--{}", n + 1)).ok());
        ids.find(|id| writers.partition_of(id) == writers.partition_of(first))
    }
}

fn accepts_joins(member: &OpeningSummary) -> bool {
    !matches!(member.load.state, Draining | Closed)
}
