//! What the writers of different openings tell each other about halls.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use usher_events::halls::{HallKey, Period, PlaceKey, ShownNames, is_overlap};
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::Timestamp;

use super::calendar::{HallSummary, is_in};
use super::seat_reports::SeatReports;
use crate::hall_facts::SeatNews;

/// The hall time that an event would newly take, and the names that it would give. Or the seats that staff have
/// found broken or repaired.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallClaim {
    at: Timestamp,
    #[serde(with = "crate::as_pairs")]
    periods: BTreeMap<HallKey, Vec<ClaimedPeriod>>,
    /// The halls in which the opening would get its first showing with some plan, or whose seats its draft reports.
    new_halls: BTreeSet<HallKey>,
    names: BTreeSet<PlaceKey>,
    seats: SeatNews,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ClaimedPeriod {
    pub(super) period: Period,
    /// Whether a conflict depends on the seats, even with a showing that does not share its hall.
    pub(super) needs_seats: bool,
}

impl HallClaim {
    pub(super) fn new(
        at: Timestamp,
        periods: Vec<(HallKey, Vec<ClaimedPeriod>)>,
        new_halls: BTreeSet<HallKey>,
        names: BTreeSet<PlaceKey>,
    ) -> Option<Self> {
        (!periods.is_empty() || !names.is_empty()).then(|| Self {
            at,
            periods: BTreeMap::from_iter(periods),
            new_halls,
            names,
            seats: SeatNews::default(),
        })
    }

    pub(crate) fn about_seats(seats: SeatNews) -> Self {
        Self { seats, ..Self::default() }
    }

    pub(crate) fn seats(&self) -> &SeatNews {
        &self.seats
    }

    /// When the event was decided.
    pub fn at(&self) -> Timestamp {
        self.at
    }

    /// Whether the answers to this claim also answer `other`.
    pub fn covers(&self, other: &Self) -> bool {
        let is_covered = |hall: &HallKey, wanted: &ClaimedPeriod| {
            self.periods_in(hall).iter().any(|asked| {
                asked.period.start <= wanted.period.start
                    && wanted.period.end <= asked.period.end
                    && (asked.needs_seats || !wanted.needs_seats)
            })
        };
        other.names.is_subset(&self.names)
            && other.new_halls.is_subset(&self.new_halls)
            && other.periods.iter().all(|(hall, wanted)| wanted.iter().all(|it| is_covered(hall, it)))
    }

    /// Whether the events behind two claims could conflict.
    pub fn competes_with(&self, other: &Self) -> bool {
        let shares_time = |(hall, own): (&HallKey, &Vec<ClaimedPeriod>)| {
            other
                .periods_in(hall)
                .iter()
                .any(|theirs| own.iter().any(|it| is_overlap(&it.period, &theirs.period)))
        };
        self.periods.iter().any(shares_time) || self.names_a_place_of(other) || other.names_a_place_of(self)
    }

    /// Whether the opening would inherit the state of seats that `other` reports.
    pub fn inherits_seats_of(&self, other: &Self) -> bool {
        other.seats.halls().any(|hall| self.new_halls.contains(hall))
    }

    fn names_a_place_of(&self, other: &Self) -> bool {
        let is_used = |name| other.names.contains(name) || other.periods.keys().any(|hall| is_in(hall, name));
        self.names.iter().any(is_used)
    }

    pub(super) fn periods_in(&self, hall: &HallKey) -> &[ClaimedPeriod] {
        self.periods.get(hall).map_or(&[], Vec::as_slice)
    }
}

/// A showing that occupies a hall.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "fields are named as in the showing")]
pub struct HallUse {
    pub showing: ShowingId,
    pub title: String,
    pub venue: Option<String>,
    /// The name in the hall's plan.
    pub hall: String,
    pub starts_at: Timestamp,
    /// The showing's end, or the one that is assumed.
    pub ends_at: Timestamp,
    pub(super) has_end: bool,
    pub(super) key: HallKey,
    pub(super) is_shared: bool,
    /// The occupied seats. They are listed only if a conflict depends on them.
    pub(super) seats: BTreeSet<SeatId>,
}

/// What other openings have found for a [`HallClaim`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallFindings {
    /// Their showings in the claimed periods.
    pub uses: Vec<(OpeningId, HallUse)>,
    /// All names that they know.
    pub names: ShownNames,
    /// The claimed names that are ids of places where they have showings.
    pub names_in_use: BTreeSet<PlaceKey>,
    /// What staff last stated about the seats of the halls in which the claiming opening gets a new plan.
    pub seats: SeatReports,
}

impl HallFindings {
    /// Adds everything but the showings that the opening with this `summary` has for `claim`.
    pub fn add_summary(&mut self, summary: &HallSummary, claim: &HallClaim) {
        self.names.merge(summary.names());
        self.names_in_use.extend(claim.names.iter().filter(|name| summary.uses(name, claim.at)).cloned());
        self.seats.merge(&summary.seats, |hall| claim.new_halls.contains(hall));
    }

    /// Adds the findings of further openings.
    pub fn merge(&mut self, other: &Self) {
        self.uses.extend_from_slice(&other.uses);
        self.names.merge(&other.names);
        self.names_in_use.extend(other.names_in_use.iter().cloned());
        self.seats.merge(&other.seats, |_| true);
    }
}

/// Two showings that would be in one hall at one time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HallConflict {
    /// The showing of the refused command.
    pub showing: ShowingId,
    /// The other showing's opening, unless it is the same.
    pub other_opening: Option<OpeningId>,
    /// The other showing.
    pub other: HallUse,
    /// Whether the two only may overlap, because the earlier one has no end.
    pub is_end_unknown: bool,
}
