//! Finds the published weeks that would go back to the old prices after a price change in an earlier one.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use usher_events::ids::OpeningId;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_halls::{StatedHall, have_conflicting_amounts, short_list};

use super::chain::weeks::NATIONAL_PREFIX;
use super::halls::{Room, venue_key};
use super::names::hall_key;
use super::other_openings::Occupancy;
use super::standard_changes::StandardChange;
use super::standards::{HallStandard, Standards};
use super::{OpeningContent, Programme, ScheduleCheck, ScheduleError};

/// Another opening that uses a hall from `day` on, after the one whose prices change.
#[derive(Debug)]
pub struct LaterWeek {
    pub opening: OpeningId,
    /// `None` if the change is that of the standard prices.
    pub band: Option<String>,
    room: Room,
    day: Date,
    change: StandardChange,
}

impl LaterWeek {
    /// Returns the openings that use the hall after `last_start`, and from the first day of the `change`.
    pub(super) fn find(
        standard: &HallStandard<'_>,
        band: Option<&String>,
        change: &StandardChange,
        last_start: Timestamp,
        occupancy: &Occupancy<'_>,
    ) -> Vec<Self> {
        let room = standard.hall.room();
        let last = standard.showings.last().map_or(last_start, |it| it.starts_at.max(last_start));
        let mut first_days = BTreeMap::<_, Date>::new();
        for slot in occupancy.slots_in(&room).iter().filter(|slot| slot.period.start > last) {
            let day = standard.day_at(slot.period.start);
            if Some(day) >= change.from && !slot.opening.as_str().starts_with(NATIONAL_PREFIX) {
                first_days.entry(slot.opening).and_modify(|first| *first = day.min(*first)).or_insert(day);
            }
        }

        Vec::from_iter(first_days.into_iter().map(|(opening, day)| Self {
            opening: opening.clone(),
            band: band.cloned(),
            room: room.clone(),
            day,
            change: change.clone(),
        }))
    }

    pub(super) fn after_import(check: &ScheduleCheck, programme: &Programme, now: Timestamp) -> Vec<Self> {
        if check.standard_changes.is_empty() {
            return Vec::new();
        }

        let standards = Standards::new(programme);
        let occupancy = Occupancy::new(&programme.other_openings);
        let mut weeks = Vec::new();
        for (standard, showings) in standards.group(check.showings.iter().map(|line| &line.showing)) {
            let last = showings.iter().map(|it| it.starts_at).fold(now, Timestamp::max);
            // A hall's first prices replace none.
            let changes = check.standard_changes.iter().filter(|it| !it.before.is_empty());
            for change in changes.filter(|it| it.is_about(standard.hall)) {
                weeks.extend(Self::find(standard, None, change, last, &occupancy));
            }
        }
        weeks
    }

    /// Returns whether the opening has the old prices. One with other prices for the hall, such as a festival, is not one
    /// of its weeks. `content` is needed only for a band.
    pub fn is_left_behind(&self, halls: &[StatedHall], content: &OpeningContent) -> bool {
        let is_old = |prices: &Prices| {
            let differs = |other: &Prices| have_conflicting_amounts([prices, other].into_iter());
            !differs(&self.change.before) && differs(&self.change.after)
        };

        let (venue, name) = &self.room;
        let mut halls =
            halls.iter().filter(|it| venue_key(it.venue.as_ref()) == *venue && hall_key(&it.name) == *name);
        let Some(band) = &self.band else { return halls.any(|hall| is_old(hall.standard.on(self.day))) };

        halls.any(|hall| {
            let of_plan = content.plans.get(&hall.plan).map(|plan| plan.details.prices()).unwrap_or_default();
            let in_hall = content.showings.iter().filter(|it| it.plan == hall.plan && it.venue == hall.venue);
            let mut banded =
                in_hall.filter(|it| !it.cancelled && it.day() >= self.day && it.records_band(band));
            banded.any(|it| is_old(&it.prices.merged_over(&of_plan)))
        })
    }
}

pub(super) fn left_behind_problem(openings: &BTreeSet<OpeningId>, remedy: &str) -> Option<String> {
    let ids = short_list(openings.iter().map(|id| format!("`{id}`")));
    (!openings.is_empty()).then(|| {
        format!(
            "these later openings would keep the old prices: {ids}\n  {remedy}, or confirm that with --leave-opening"
        )
    })
}

/// Fails if an import's new standard prices leave any `openings` behind.
pub fn check_left_behind(openings: &BTreeSet<OpeningId>) -> Result<(), ScheduleError> {
    ScheduleError::unless_empty(left_behind_problem(
        openings,
        "change them first with `usher schedule reprice`",
    ))
}
