//! Why seats are blocked, so that a repair ends only the blocks for that defect.

use std::collections::{BTreeMap, HashSet};

use serde::{Deserialize, Serialize};
use usher_events::ids::{PlanName, SeatId, ShowingId};
use usher_events::plan::SeatLabel;

use super::Inventory;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::{ApplyError, Refusal};

/// A seat that is out of service, as the plan in which it was stated describes it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnusableSeat {
    pub(crate) seat: SeatId,
    pub(crate) label: String,
    pub(crate) reason: String,
}

impl UnusableSeat {
    pub(crate) fn new(label: &SeatLabel, reason: &str) -> Self {
        Self { seat: label.seat.clone(), label: label.text(), reason: reason.to_owned() }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum BlockReason {
    /// The start of the reason's digest. Reasons can be long, and are only compared.
    Stated([u8; 8]),
    /// The block is to end, because the seat is back in service.
    Repaired,
}

impl BlockReason {
    fn stated(reason: &str) -> Self {
        Self::Stated(blake3::hash(reason.as_bytes()).as_bytes().first_chunk().copied().unwrap_or_default())
    }
}

/// The reason for each blocked seat, except for those that their plan blocks.
pub(super) type BlockReasons = BTreeMap<(ShowingIndex, SeatIndex), BlockReason>;

impl Inventory {
    pub(crate) fn is_blocked_for(&self, at: ShowingIndex, seat: SeatIndex, reason: &str) -> bool {
        self.block_reasons.get(&(at, seat)) == Some(&BlockReason::stated(reason))
    }

    /// The blocked seats that are to be freed: those that are repaired, and those of `unblocked` that only their plan
    /// blocks. A seat stays blocked if staff could not free it either.
    pub(crate) fn seats_back_in_service(
        &self,
        at: ShowingIndex,
        unblocked: impl Iterator<Item = SeatIndex>,
    ) -> Vec<SeatIndex> {
        let Some(hall) = self.hall_of(at) else { return Vec::new() };
        let showing = self.showing(at);

        let repaired = self.block_reasons_in(at).filter(|(_, reason)| *reason == BlockReason::Repaired);
        let by_plan = unblocked
            .filter(|seat| self.is_blocked(at, *seat) && !self.block_reasons.contains_key(&(at, *seat)));
        let can_be_sold = |seat: &SeatIndex| {
            !(showing.shares_hall && hall.blocks_for_good(*seat))
                && hall.first_unpriced(&showing.prices, [*seat]).is_none()
        };
        repaired.map(|(seat, _)| seat).chain(by_plan).filter(can_be_sold).collect()
    }

    /// Refuses if resetting the showing's seats to `plan` would free one that staff have blocked, other than the `exempt`.
    pub(crate) fn check_keeps_blocks(
        &self,
        at: ShowingIndex,
        plan: &PlanName,
        mut exempt: HashSet<SeatIndex>,
    ) -> Result<(), Refusal> {
        let (old, new) = self.hall_of(at).zip(self.halls.get(plan)).ok_or(Refusal::UnknownPlan)?;
        exempt.extend(self.sold_later.in_showing(at));

        let lasting = self.block_reasons_in(at).filter(|(_, reason)| *reason != BlockReason::Repaired);
        let labels = old.labels(lasting.map(|(seat, _)| seat).filter(|seat| !exempt.contains(seat)));
        let blocked = Vec::from_iter(labels.iter().map(|label| UnusableSeat::new(label, "")));

        let freed = new.find_all(&blocked).find(|(seat, _)| !new.blocks_for_good(*seat));
        freed.map_or(Ok(()), |(_, nth)| {
            let seat = &blocked[nth].seat;
            let problem = format!(
                "staff have blocked `{seat}`, which this plan would sell; block it in the plan, or free it first"
            );
            Err(Refusal::invalid("plan", problem))
        })
    }

    pub(super) fn block_reasons_in(
        &self,
        at: ShowingIndex,
    ) -> impl Iterator<Item = (SeatIndex, BlockReason)> {
        let reasons = self.block_reasons.range((at, 0.into())..=(at, u32::MAX.into()));
        reasons.map(|((_, seat), reason)| (*seat, *reason))
    }

    // --- applying events ---

    /// Records the reason for seats that an event has just blocked.
    pub(crate) fn set_block_reason(
        &mut self,
        showing: &ShowingId,
        seats: &[SeatId],
        reason: &str,
    ) -> Result<(), ApplyError> {
        let (at, seats) = self.resolve_seats(showing, seats)?;
        let reason = BlockReason::stated(reason);
        self.block_reasons.extend(seats.into_iter().map(|seat| ((at, seat), reason)));
        Ok(())
    }

    /// Marks the showing's blocks that have the reason for which the `repaired` seats were out of service.
    pub(crate) fn mark_repaired(&mut self, at: ShowingIndex, repaired: &[UnusableSeat]) {
        let Some(hall) = self.hall_of(at).filter(|_| !repaired.is_empty()) else { return };
        for (seat, nth) in Vec::from_iter(hall.find_all(repaired)) {
            if self.is_blocked_for(at, seat, &repaired[nth].reason) {
                self.block_reasons.insert((at, seat), BlockReason::Repaired);
            }
        }
    }
}
