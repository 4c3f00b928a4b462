//! Rules about which seats may be held together, by the opening's policy.

use serde::Serialize;
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::{Floor, Seat, Vacancy};

/// A rule about seats that an opening's policy switches on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PlaceRule {
    /// No single free seat is left while another choice of the same size
    /// leaves none.
    NoSingleSeat,
    /// Wheelchair places are kept for who needs them.
    WheelchairKept,
    /// A companion place is held only with its wheelchair place.
    CompanionWithWheelchair,
    /// The house's seats are held by operators.
    HouseKept,
}

impl PlaceRule {
    /// The rule as people read it.
    pub(crate) fn says(self) -> &'static str {
        match self {
            Self::NoSingleSeat => "the selection leaves a single free seat, and another selection would not",
            Self::WheelchairKept => "wheelchair places are reserved for visitors who need them",
            Self::HouseKept => "these are house seats",
            Self::CompanionWithWheelchair => {
                "a companion seat can only be held together with its wheelchair place"
            }
        }
    }
}

/// The rules that are in force for one showing at one time.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct PlaceRules {
    pub(crate) no_single_seat: bool,
    pub(super) wheelchair_kept: bool,
    pub(super) companion_with_wheelchair: bool,
    pub(super) house_kept: bool,
}

impl PlaceRules {
    /// What `policy` says `now`. Once wheelchair places are for everybody, the
    /// places beside them are.
    pub(crate) fn in_force(policy: &Policy, showing: &Showing, now: Timestamp) -> Self {
        let kept = policy.wheelchair_until(showing.starts_at).map(|until| now < until);
        Self {
            no_single_seat: policy.no_single_seat,
            wheelchair_kept: kept == Some(true),
            companion_with_wheelchair: policy.companion_with_wheelchair && kept != Some(false),
            house_kept: true,
        }
    }

    /// The house makes the rules; there is none for it.
    pub(crate) fn of_the_house() -> Self {
        Self::default()
    }

    /// Which of `seats` are not for who asks for all of them, and by which rule.
    pub(crate) fn not_for_you<S: Seat>(
        &self,
        floor: &Floor,
        vacancy: &Vacancy,
        seats: &[S],
        wheelchair: bool,
    ) -> Vec<(S, PlaceRule)> {
        let broken = |seat: &S| match floor.kind(seat.position()) {
            Some(SeatKind::Wheelchair) if self.wheelchair_kept && !wheelchair => {
                Some((*seat, PlaceRule::WheelchairKept))
            }
            Some(SeatKind::Companion) if self.companion_with_wheelchair => {
                let party = floor.party(seat.position());
                let mut places = party.filter(|place| floor.is_wheelchair_place(*place)).peekable();
                let is_chosen = |place: usize| seats.iter().any(|seat| seat.position() == place);
                let alone = places.peek().is_some() && !places.any(is_chosen);
                alone.then_some((*seat, PlaceRule::CompanionWithWheelchair))
            }
            Some(SeatKind::House) if self.house_kept && !vacancy.released.contains(&seat.position()) => {
                Some((*seat, PlaceRule::HouseKept))
            }
            _ => None,
        };
        seats.iter().filter_map(broken).collect()
    }

    /// Whether whoever wants to may have a seat, and no other with it.
    pub(super) fn let_anybody(&self, floor: &Floor, vacancy: &Vacancy, seat: usize) -> bool {
        u32::try_from(seat).is_ok_and(|seat| self.not_for_you(floor, vacancy, &[seat], false).is_empty())
    }
}
