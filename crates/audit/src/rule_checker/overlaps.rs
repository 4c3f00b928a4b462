//! Showings that are in the same hall at the same time, and so can sell a seat twice.
//!
//! This is only a warning: halls are compared by name, and a second sale may offer other seats.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::time::{Timestamp, rfc3339};
use usher_events::venues::showings_in;
use usher_events::halls::{Period, hall_key, hall_name, occupied_periods};
use usher_events::venues::venue_key;

use super::sale::SaleState;
use super::{RuleChecker, ShowingRef};

/// Showings that use one hall at overlapping times.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OverlappingShowings {
    pub venue: Option<String>,
    pub hall: String,
    /// The start of the earliest showing.
    #[serde(with = "rfc3339")]
    pub starts_at: Timestamp,
    pub showings: Vec<ShowingRef>,
    /// The seats that are now booked in two showings that overlap.
    pub seats_booked_twice: BTreeSet<SeatId>,
}

impl OverlappingShowings {
    pub fn spans_openings(&self) -> bool {
        self.showings.windows(2).any(|pair| pair[0].opening != pair[1].opening)
    }
}

/// Where and when a showing is.
#[derive(Debug)]
struct Slot {
    venue: Option<String>,
    hall: String,
    starts_at: Timestamp,
    ends_at: Option<Timestamp>,
    external_id: Option<String>,
}

/// The slots of one opening's showings, except cancelled ones.
#[derive(Debug, Default)]
pub(super) struct Timetable {
    is_rehearsal: bool,
    hall_names: BTreeMap<PlanName, String>,
    slots: BTreeMap<ShowingId, Slot>,
}

impl Timetable {
    pub(super) fn apply(&mut self, opening: &OpeningId, event: &Event) {
        if let Event::OpeningScheduled(event) = event {
            self.is_rehearsal = event.is_rehearsal(opening);
            event.plans.iter().for_each(|(name, plan)| self.add_plan(name, plan));
        } else if let Event::PlanAdded(event) = event {
            self.add_plan(&event.name, &event.plan);
        }
        showings_in(event).iter().for_each(|showing| self.set_showing(showing));
    }

    fn add_plan(&mut self, name: &PlanName, plan: &Plan) {
        self.hall_names.insert(name.clone(), hall_name(name, plan).to_owned());
    }

    fn set_showing(&mut self, showing: &Showing) {
        self.slots.remove(&showing.showing);
        let is_on_sale = !showing.cancelled && !self.is_rehearsal;
        let Some(hall) = self.hall_names.get(&showing.plan).filter(|_| is_on_sale) else { return };
        let slot = Slot {
            venue: showing.venue.clone(),
            hall: hall.clone(),
            starts_at: showing.starts_at,
            ends_at: showing.ends_at,
            external_id: showing.external_id.clone(),
        };
        self.slots.insert(showing.showing.clone(), slot);
    }
}

struct ListedShowing<'a> {
    opening: &'a OpeningId,
    showing: &'a ShowingId,
    slot: &'a Slot,
    sale: &'a SaleState,
}

/// Returns the overlaps by venue, hall and time. Call this after the whole log has been read.
pub fn overlapping_showings(checker: &RuleChecker) -> Vec<OverlappingShowings> {
    let mut by_hall = BTreeMap::<_, Vec<_>>::new();
    for (opening, tracked) in &checker.openings {
        for (showing, slot) in &tracked.timetable.slots {
            let hall = (venue_key(slot.venue.as_deref()), hall_key(&slot.hall));
            by_hall.entry(hall).or_default().push(ListedShowing {
                opening,
                showing,
                slot,
                sale: &tracked.sale,
            });
        }
    }

    let mut overlaps = Vec::new();
    for mut showings in by_hall.into_values() {
        showings.sort_by_key(|listed| (listed.slot.starts_at, listed.opening, listed.showing));
        let periods =
            occupied_periods(showings.iter().map(|it| (it.opening, it.slot.starts_at, it.slot.ends_at)));
        let showings = Vec::from_iter(showings.into_iter().zip(periods));

        let mut occupied_until = Timestamp(i64::MIN);
        let groups = showings.chunk_by(|(_, earlier), (_, next)| {
            occupied_until = occupied_until.max(earlier.end);
            next.start < occupied_until
        });
        overlaps.extend(groups.filter_map(describe));
    }
    overlaps
}

/// Returns `None` if `group` is a single showing, or is already reported for sharing an external id.
fn describe(group: &[(ListedShowing<'_>, Period)]) -> Option<OverlappingShowings> {
    let [(ListedShowing { slot, .. }, _), _, ..] = group else { return None };
    if slot.external_id.is_some() && group.iter().all(|(it, _)| it.slot.external_id == slot.external_id) {
        return None;
    }

    let mut booked_until = BTreeMap::new();
    let mut seats_booked_twice = BTreeSet::new();
    for (listed, period) in group {
        for seat in listed.sale.booked_seats(listed.showing) {
            let until = booked_until.entry(seat).or_insert(period.start);
            if period.start < *until {
                seats_booked_twice.insert(seat.clone());
            }
            *until = period.end.max(*until);
        }
    }

    let showings =
        group.iter().map(|(it, _)| ShowingRef { opening: it.opening.clone(), showing: it.showing.clone() });
    Some(OverlappingShowings {
        venue: slot.venue.clone(),
        hall: slot.hall.clone(),
        starts_at: slot.starts_at,
        showings: showings.collect(),
        seats_booked_twice,
    })
}
