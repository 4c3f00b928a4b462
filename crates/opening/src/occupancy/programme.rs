//! When an opening's showings occupy their halls, and with which seats, now or after an event.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use usher_events::event::Event;
use usher_events::halls::{HallKey, Period, hall_name, is_overlap, occupied_periods};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::claim::HallUse;
use crate::{Hall, Opening};

/// A showing's plan. A new opening has only the plans of its event.
#[derive(Clone, Copy)]
enum Layout<'a> {
    New(&'a Plan),
    Known(&'a Hall),
}

/// A showing with the rest of its time in its hall.
pub(super) struct Slot<'a> {
    pub(super) showing: &'a Showing,
    pub(super) period: Period,
    opening: &'a Opening,
    layout: Layout<'a>,
    seats: OnceCell<BTreeSet<SeatId>>,
}

pub(super) struct Programme<'a> {
    opening: &'a Opening,
    event: Option<&'a Event>,
    now: Timestamp,
    changed_ids: HashSet<&'a ShowingId>,
    /// The event's showings by hall. A hall that they only leave has none.
    changed: BTreeMap<HallKey, Vec<&'a Showing>>,
}

impl<'a> Programme<'a> {
    /// The programme of `opening` from `now` on, as `event` would leave it.
    pub(super) fn new(opening: &'a Opening, event: Option<&'a Event>, now: Timestamp) -> Self {
        let mut programme =
            Self { opening, event, now, changed_ids: HashSet::new(), changed: BTreeMap::new() };
        for showing in event.map_or(&[][..], showings_in) {
            let Some(layout) = programme.layout(showing) else { continue };
            let hall = HallKey::new(showing.venue.as_deref(), layout.hall_name(showing));

            programme.changed_ids.insert(&showing.showing);
            programme.changed.entry(hall).or_default().push(showing);
            if let Some(at) = opening.inventory.find(&showing.showing) {
                programme.changed.entry(opening.calendar.hall_of(at).clone()).or_default();
            }
        }
        programme
    }

    pub(super) fn changed_halls(&self) -> impl Iterator<Item = &HallKey> {
        self.changed.keys()
    }

    /// The showings in `hall` that are neither cancelled nor over.
    pub(super) fn slots(&self, hall: &HallKey) -> Vec<Slot<'a>> {
        let opening = self.opening;
        let known = opening.calendar.showings_in(hall).map(|at| opening.inventory.showing(at));
        let unchanged = known.filter(|showing| !self.changed_ids.contains(&showing.showing));
        let changed = self.changed.get(hall).into_iter().flatten().copied();
        let showings = Vec::from_iter(unchanged.chain(changed).filter(|showing| !showing.cancelled));

        let periods =
            occupied_periods(showings.iter().map(|showing| ((), showing.starts_at, showing.ends_at)));
        let slots = showings.into_iter().zip(periods).filter(|(_, period)| period.end > self.now);
        Vec::from_iter(slots.filter_map(|(showing, period)| {
            let period = period.start.max(self.now)..period.end;
            Some(Slot { showing, period, opening, layout: self.layout(showing)?, seats: OnceCell::new() })
        }))
    }

    fn layout(&self, showing: &Showing) -> Option<Layout<'a>> {
        if let Some(Event::OpeningScheduled(event)) = self.event {
            return event.plans.get(&showing.plan).map(Layout::New);
        }
        self.opening.inventory.halls().get(&showing.plan).map(|hall| Layout::Known(hall))
    }
}

impl<'a> Layout<'a> {
    fn hall_name(self, showing: &'a Showing) -> &'a str {
        match self {
            Self::New(plan) => hall_name(&showing.plan, plan),
            Self::Known(hall) => hall.name(&showing.plan),
        }
    }

    fn occupied_seats(self, shares_hall: bool) -> BTreeSet<SeatId> {
        match self {
            Self::New(plan) => Hall::new(plan).occupied_seats(shares_hall),
            Self::Known(hall) => hall.occupied_seats(shares_hall),
        }
    }
}

impl Slot<'_> {
    /// Whether another showing may use the seats that this one does not occupy.
    pub(super) fn is_shared(&self) -> bool {
        self.showing.shares_hall || self.showing.sale_ended
    }

    /// Whether the same showing takes no more time and no other seats as `later`.
    pub(super) fn contains(&self, later: &Slot<'_>) -> bool {
        let keeps_seats = later.showing.sale_ended
            || later.showing.plan == self.showing.plan && (later.is_shared() || !self.is_shared());
        keeps_seats && self.period.start <= later.period.start && later.period.end <= self.period.end
    }

    pub(super) fn conflicts(&self, other: &Slot<'_>) -> bool {
        self.conflicts_with(&other.period, other.is_shared(), || other.seats())
    }

    pub(super) fn conflicts_with_use(&self, other: &HallUse) -> bool {
        self.conflicts_with(&(other.starts_at..other.ends_at), other.is_shared, || &other.seats)
    }

    fn conflicts_with<'s>(
        &self,
        period: &Period,
        is_shared: bool,
        seats: impl FnOnce() -> &'s BTreeSet<SeatId>,
    ) -> bool {
        is_overlap(&self.period, period)
            && (!is_shared && !self.is_shared() || !self.seats().is_disjoint(seats()))
    }

    fn seats(&self) -> &BTreeSet<SeatId> {
        let inventory = &self.opening.inventory;
        self.seats.get_or_init(|| match inventory.find(&self.showing.showing) {
            Some(at) if self.showing.sale_ended => inventory.taken_seats(at),
            _ => self.layout.occupied_seats(self.showing.shares_hall),
        })
    }

    pub(super) fn to_use(&self, hall: &HallKey, with_seats: bool) -> HallUse {
        HallUse {
            showing: self.showing.showing.clone(),
            title: self.showing.title.clone(),
            venue: self.showing.venue.clone(),
            hall: self.layout.hall_name(self.showing).to_owned(),
            starts_at: self.showing.starts_at,
            ends_at: self.period.end,
            has_end: self.showing.ends_at.is_some(),
            key: hall.clone(),
            is_shared: self.is_shared(),
            seats: if with_seats { self.seats().clone() } else { BTreeSet::new() },
        }
    }
}
