//! Whether a showing's free seats suffice for several parties. This counts seats, and does not seat anybody.

use serde::{Deserialize, Serialize};
use usher_events::event::Party;
use usher_events::plan::SeatKind;

use super::{SeatGeometry, SeatRules, Vacancy};

/// The seats that some parties need together.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct SeatDemand {
    seats: u32,
    /// The parties that need a wheelchair space.
    spaces: u32,
    /// Those of them that also need another seat.
    accompanied: u32,
}

impl SeatDemand {
    pub(crate) fn seats(self) -> usize {
        self.seats as usize
    }

    #[must_use]
    pub(crate) fn with(self, party: Party) -> Self {
        Self {
            seats: self.seats + party.seats,
            spaces: self.spaces + u32::from(party.wheelchair),
            accompanied: self.accompanied + u32::from(party.wheelchair && party.seats > 1),
        }
    }

    /// The inverse of [`Self::with`].
    #[must_use]
    pub(crate) fn without(self, party: Party) -> Self {
        Self {
            seats: self.seats - party.seats,
            spaces: self.spaces - u32::from(party.wheelchair),
            accompanied: self.accompanied - u32::from(party.wheelchair && party.seats > 1),
        }
    }
}

/// A showing's free seats, by who may hold them.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct SeatSupply {
    /// The seats that anybody may hold, except wheelchair spaces.
    general: u32,
    spaces: u32,
    /// The spaces with a companion seat of their own that can only be held together with a space.
    pairs: u32,
    are_spaces_reserved: bool,
}

impl SeatSupply {
    pub(crate) fn count(floor: &SeatGeometry, vacancy: &Vacancy, rules: SeatRules) -> Self {
        let mut supply = Self {
            general: vacancy.free_ordinary_count(&[]),
            are_spaces_reserved: rules.wheelchair_reserved,
            ..Self::default()
        };

        let is_same_group = |seat: &usize, next: &usize| floor.accessible_group(*seat).contains(next);
        for group in floor.reserved().chunk_by(is_same_group) {
            let mut spaces = 0;
            let mut companions = 0;
            for seat in group.iter().copied().filter(|seat| vacancy.is_free(*seat)) {
                match floor.seat_kind(seat) {
                    Some(SeatKind::Wheelchair) => spaces += 1,
                    _ if rules.is_open_to_anyone(floor, vacancy, seat) => supply.general += 1,
                    Some(SeatKind::Companion) => companions += 1,
                    _ => {}
                }
            }
            supply.spaces += spaces;
            supply.pairs += spaces.min(companions);
        }
        supply
    }

    pub(crate) fn covers(self, demand: SeatDemand) -> bool {
        let Some(unused_spaces) = self.spaces.checked_sub(demand.spaces) else { return false };
        let needed = demand.seats - demand.spaces - self.pairs.min(demand.accompanied);

        needed <= self.general + if self.are_spaces_reserved { 0 } else { unused_spaces }
    }
}
