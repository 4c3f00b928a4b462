//! Showings that are in the same hall at the same time, and so can sell a seat twice.
//!
//! This is only a warning. A seat that was sold twice is a violation, which `double_sales.rs` reports.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::{Timestamp, rfc3339};

use super::sale::SaleState;
use super::timetable::Slot;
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

struct ListedShowing<'a> {
    opening: &'a OpeningId,
    showing: &'a ShowingId,
    slot: &'a Slot,
    sale: &'a SaleState,
}

/// Returns the overlaps by venue, hall and time. Call this after the whole log has been read.
pub fn overlapping_showings(checker: &RuleChecker) -> Vec<OverlappingShowings> {
    let mut by_hall = BTreeMap::<_, Vec<_>>::new();
    for (opening, timetable) in checker.hall_sales.timetables() {
        let Some(sale) = checker.openings.get(opening).map(|it| &it.sale) else { continue };
        for (showing, slot) in timetable.slots.iter().filter(|(_, slot)| !slot.is_shared) {
            by_hall.entry(&slot.key).or_default().push(ListedShowing { opening, showing, slot, sale });
        }
    }

    let mut overlaps = Vec::new();
    for mut showings in by_hall.into_values() {
        showings.sort_by_key(|listed| (listed.slot.period.start, listed.opening, listed.showing));

        let mut occupied_until = Timestamp(i64::MIN);
        let groups = showings.chunk_by(|earlier, next| {
            occupied_until = occupied_until.max(earlier.slot.period.end);
            next.slot.period.start < occupied_until
        });
        overlaps.extend(groups.filter_map(describe));
    }
    overlaps
}

/// Returns `None` if `group` is a single showing, or is already reported for sharing an external id.
fn describe(group: &[ListedShowing<'_>]) -> Option<OverlappingShowings> {
    let [ListedShowing { slot, .. }, _, ..] = group else { return None };
    if slot.external_id.is_some() && group.iter().all(|it| it.slot.external_id == slot.external_id) {
        return None;
    }

    let mut booked_until = BTreeMap::new();
    let mut seats_booked_twice = BTreeSet::new();
    for listed in group {
        let period = &listed.slot.period;
        for seat in listed.sale.booked_seats(listed.showing) {
            let until = booked_until.entry(seat).or_insert(period.start);
            if period.start < *until {
                seats_booked_twice.insert(seat.clone());
            }
            *until = period.end.max(*until);
        }
    }

    let showings =
        group.iter().map(|it| ShowingRef { opening: it.opening.clone(), showing: it.showing.clone() });
    Some(OverlappingShowings {
        venue: slot.venue.clone(),
        hall: slot.hall.clone(),
        starts_at: slot.period.start,
        showings: showings.collect(),
        seats_booked_twice,
    })
}
