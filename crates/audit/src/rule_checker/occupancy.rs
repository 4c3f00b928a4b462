//! Checks that no event puts two showings of one opening into one hall at one time.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use usher_events::event::Event;
use usher_events::halls::{HallKey, Period, is_overlap, occupied_periods};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::ViolationKind;
use super::check::EventCheck;
use super::hall::Hall;
use super::sale::SaleState;
use super::seats::{BLOCKED, FREE, ShowingSeats};

/// The time and the seats that a showing keeps from others.
struct Occupant {
    /// The part of the showing that is still ahead.
    period: Period,
    hall: Arc<Hall>,
    is_shared: bool,
    /// `None` stands for all seats of `hall`.
    seats: Option<BTreeSet<u32>>,
}

impl Occupant {
    fn new(shown: &ShowingSeats, period: Period, is_new: bool) -> Self {
        let showing = &shown.showing;
        let seats = (0..).zip(&shown.holders);
        let seats = if showing.sale_ended && !is_new {
            Some(
                seats.filter(|(_, holder)| ![FREE, BLOCKED].contains(holder)).map(|(seat, _)| seat).collect(),
            )
        } else if showing.shares_hall {
            Some(seats.map(|(seat, _)| seat).filter(|seat| !shown.hall.blocks_for_good(*seat)).collect())
        } else {
            None
        };
        Self {
            period,
            hall: Arc::clone(&shown.hall),
            is_shared: showing.shares_hall || showing.sale_ended,
            seats,
        }
    }

    fn has(&self, seat: u32) -> bool {
        self.seats.as_ref().is_none_or(|seats| seats.contains(&seat))
    }

    fn is_same(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.hall, &other.hall)
            && (&self.period, self.is_shared, &self.seats) == (&other.period, other.is_shared, &other.seats)
    }

    fn conflicts_with(&self, other: &Self) -> bool {
        let is_common =
            |(seat, id)| self.has(seat) && other.hall.find(id).is_some_and(|seat| other.has(seat));
        is_overlap(&self.period, &other.period)
            && (!self.is_shared && !other.is_shared || (0..).zip(&self.hall.seats).any(is_common))
    }
}

/// The showings in some halls, by showing index.
pub(super) struct Occupancy {
    halls: BTreeMap<HallKey, BTreeMap<usize, Occupant>>,
    showing_count: usize,
}

impl SaleState {
    /// Returns the halls of the event's showings before it is applied, or `None` if there is nothing to check.
    pub(super) fn occupancy_before(&self, check: &EventCheck<'_>) -> Option<Occupancy> {
        let event = check.recorded.event;
        if showings_in(event).is_empty() || check.is_before_0_10 {
            return None;
        }

        let entered = showings_in(event)
            .iter()
            .filter_map(|showing| Some(self.seats.halls.get(&showing.plan)?.key(showing.venue.as_deref())));
        let halls = self.halls_of(event).chain(entered).collect();
        Some(self.occupancy(&halls, check.at, self.seats.showings.len()))
    }

    /// An overlap from before the event is allowed, because releases before 0.10.0 accepted overlaps.
    pub(super) fn check_new_overlaps(&self, check: &mut EventCheck<'_>, before: &Occupancy) {
        if self.is_rehearsal {
            return;
        }
        let halls = self.halls_of(check.recorded.event).chain(before.halls.keys().cloned()).collect();

        for (hall, occupants) in &self.occupancy(&halls, check.at, before.showing_count).halls {
            let former = |index: usize| before.halls.get(hall)?.get(&index);
            let mut changed =
                occupants.iter().filter(|(index, it)| !former(**index).is_some_and(|was| was.is_same(it)));

            let overlap = changed.find_map(|(index, occupant)| {
                let conflicted = |other: usize| {
                    former(*index).zip(former(other)).is_some_and(|(a, b)| a.conflicts_with(b))
                };
                let mut others = occupants.iter().filter(|(other, _)| *other != index);
                let (other, _) =
                    others.find(|(other, it)| occupant.conflicts_with(it) && !conflicted(**other))?;
                Some([*index, *other].map(|index| self.seats.showings[index].id().clone()))
            });
            if let Some([showing, other]) = overlap {
                check.report(ViolationKind::Overlap { showing, other });
            }
        }
    }

    /// The halls that the showings of `event` are in now.
    fn halls_of<'a>(&'a self, event: &'a Event) -> impl Iterator<Item = HallKey> + 'a {
        let indexes = showings_in(event).iter().filter_map(|it| self.seats.showing_indexes.get(&it.showing));
        indexes.map(|index| self.seats.showing(*index).key.clone())
    }

    /// `showing_count` is the number of showings before the event.
    fn occupancy(&self, halls: &BTreeSet<HallKey>, now: Timestamp, showing_count: usize) -> Occupancy {
        let showings = self.seats.showings.iter().enumerate();
        let showings =
            Vec::from_iter(showings.filter(|(_, it)| !it.showing.cancelled && halls.contains(&it.key)));
        let periods = occupied_periods(
            showings.iter().map(|(_, it)| (&it.key, it.showing.starts_at, it.showing.ends_at)),
        );

        let mut halls = BTreeMap::from_iter(halls.iter().map(|hall| (hall.clone(), BTreeMap::new())));
        for ((index, shown), period) in
            showings.into_iter().zip(periods).filter(|(_, period)| period.end > now)
        {
            let occupant = Occupant::new(shown, period.start.max(now)..period.end, index >= showing_count);
            halls.entry(shown.key.clone()).or_default().insert(index, occupant);
        }
        Occupancy { halls, showing_count }
    }
}
