//! Showings of different openings that are in the same hall at the same time, and so can sell a seat twice.
//!
//! This is only a warning: halls are compared by name, and a second sale may offer other seats.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::rehearsal::is_rehearsal;
use usher_events::text;
use usher_events::time::{Timestamp, rfc3339};

use super::sale::SaleState;
use super::{RuleChecker, ShowingRef};
use crate::history::showings_in;

/// Showings of several openings that use one hall at overlapping times.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OverlappingShowings {
    pub venue: Option<String>,
    pub hall: String,
    /// The start of the earliest showing.
    #[serde(with = "rfc3339")]
    pub starts_at: Timestamp,
    pub showings: Vec<ShowingRef>,
    /// The seats that are now booked in more than one of the openings.
    pub seats_booked_twice: BTreeSet<SeatId>,
}

/// Where and when a showing is.
#[derive(Debug)]
struct Slot {
    venue: Option<String>,
    hall: String,
    starts_at: Timestamp,
    /// A showing without an end time occupies only its start. Its sale may last a day, which would overlap all others.
    until: Timestamp,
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
            self.is_rehearsal = is_rehearsal(opening.as_str(), &event.title);
            event.plans.iter().for_each(|(name, plan)| self.add_plan(name, plan));
        } else if let Event::PlanAdded(event) = event {
            self.add_plan(&event.name, &event.plan);
        }
        showings_in(event).iter().for_each(|showing| self.set_showing(showing));
    }

    fn add_plan(&mut self, name: &PlanName, plan: &Plan) {
        let hall = Some(plan.seating.name.trim()).filter(|hall| !hall.is_empty()).unwrap_or(name.as_str());
        self.hall_names.insert(name.clone(), hall.to_owned());
    }

    fn set_showing(&mut self, showing: &Showing) {
        self.slots.remove(&showing.showing);
        let is_on_sale = !showing.cancelled && !self.is_rehearsal;
        let Some(hall) = self.hall_names.get(&showing.plan).filter(|_| is_on_sale) else { return };
        let slot = Slot {
            venue: showing.venue.clone(),
            hall: hall.clone(),
            starts_at: showing.starts_at,
            until: showing.ends_at.unwrap_or(showing.starts_at.plus_s(1)),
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

fn without_case_and_spaces(name: &str) -> String {
    let mut name: String = name.to_lowercase().split_whitespace().collect();
    text::normalize(&mut name);
    name
}

/// Returns the overlaps by venue, hall and time. Call this after the whole log has been read.
pub fn overlapping_showings(checker: &RuleChecker) -> Vec<OverlappingShowings> {
    let mut by_hall = BTreeMap::<_, Vec<_>>::new();
    for (opening, tracked) in &checker.openings {
        for (showing, slot) in &tracked.timetable.slots {
            let hall = [slot.venue.as_deref().unwrap_or_default(), &slot.hall].map(without_case_and_spaces);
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
        let mut occupied_until = Timestamp(i64::MIN);
        let groups = showings.chunk_by(|earlier, next| {
            occupied_until = occupied_until.max(earlier.slot.until);
            next.slot.starts_at < occupied_until
        });
        overlaps.extend(groups.filter_map(describe));
    }
    overlaps
}

/// Returns `None` if `group` is within one opening, or is already reported for sharing an external id.
fn describe(group: &[ListedShowing<'_>]) -> Option<OverlappingShowings> {
    let ListedShowing { opening, slot, .. } = group.first()?;
    let shares_id =
        slot.external_id.is_some() && group.iter().all(|it| it.slot.external_id == slot.external_id);
    if shares_id || group.iter().all(|it| it.opening == *opening) {
        return None;
    }
    let mut sellers = BTreeMap::new();
    let mut seats_booked_twice = BTreeSet::new();
    for listed in group {
        for seat in listed.sale.booked_seats(listed.showing) {
            if *sellers.entry(seat).or_insert(listed.opening) != listed.opening {
                seats_booked_twice.insert(seat.clone());
            }
        }
    }
    let showings =
        group.iter().map(|it| ShowingRef { opening: it.opening.clone(), showing: it.showing.clone() });
    Some(OverlappingShowings {
        venue: slot.venue.clone(),
        hall: slot.hall.clone(),
        starts_at: slot.starts_at,
        showings: showings.collect(),
        seats_booked_twice,
    })
}
