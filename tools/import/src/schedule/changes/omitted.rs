//! Finds the showings that a file omits in the halls and on the days that it covers.

use std::collections::{HashMap, HashSet};

use usher_events::calendar::business_day_at;
use usher_events::prices::PriceBasis;
use usher_events::time::Timestamp;

use super::{Comparison, Placed};
use crate::schedule::options::TablePurpose;
use crate::schedule::warnings::Concern;
use crate::schedule::{ScheduleLine, ScheduledShowing};

impl Comparison<'_> {
    /// Returns the indexes of the omitted showings. The file covers a day in a hall if it has a showing there on that
    /// day. A published showing that has started is never omitted.
    pub(super) fn omitted(&self, rows: &[Placed<'_>], now: Timestamp) -> Vec<usize> {
        let day = |at, zone: &str| business_day_at(at, Some(zone));
        let mut covered = HashMap::<_, HashSet<_>>::new();
        // A row for 00:30 on Saturday belongs to Friday's programme, but does not make the file cover Friday.
        for row in rows.iter().filter(|row| day(row.starts_at, &row.zone) == row.date) {
            covered.entry((&row.location.room, &row.zone)).or_default().insert(row.date);
        }
        let mut omitted = Vec::new();
        for ((room, zone), days) in covered {
            let in_room = self.unmatched_in(room).filter(|(_, old)| {
                !old.cancelled
                    && (old.starts_at > now || !self.programme.is_published())
                    && days.contains(&day(old.starts_at, zone))
            });
            omitted.extend(in_room.map(|(at, _)| at));
        }
        omitted.sort_by_key(|at: &usize| (self.programme.showings[*at].starts_at, *at));
        omitted.dedup();
        omitted
    }

    /// Warns about coming showings in the file's halls, on days for which it has no row there, if their rows may have been
    /// deleted. They are never removed, because a file need not be the whole programme.
    pub(super) fn warn_of_omitted_days(
        &mut self,
        rows: &[Placed<'_>],
        lines: &[ScheduleLine],
        omitted: &[usize],
        now: Timestamp,
    ) {
        let Some(first) = rows.iter().min_by_key(|row| row.date) else { return };
        let last_day = rows.iter().map(|row| row.date).max().unwrap_or(first.date);
        let rooms = HashSet::<_>::from_iter(rows.iter().map(|row| &row.location.room));
        let omitted = HashSet::<_>::from_iter(omitted);

        let purpose = self.options.table_purpose();
        // A file with one-off prices lists only a special event. So an existing showing counts as missing from it only
        // if it has the prices of one of the file's rows.
        let may_belong_to_file = |old: &ScheduledShowing| {
            purpose != Some(TablePurpose::OneOff)
                || lines.iter().any(|line| line.showing.prices == old.prices)
        };

        let mut unlisted = HashMap::<_, Vec<_>>::new();
        for &room in &rooms {
            for (at, old) in self.unmatched_in(room).filter(|(_, old)| may_belong_to_file(old)) {
                if !old.cancelled && old.starts_at > now && !omitted.contains(&at) && !self.is_kept(old) {
                    let day = business_day_at(old.starts_at, old.time_zone.as_deref().or(Some(&first.zone)));
                    unlisted.entry((room, day)).or_default().push(old);
                }
            }
        }

        let repeated = self.matched.len();
        let repeats_most = unlisted.values().map(Vec::len).sum::<usize>() <= repeated.div_ceil(2);
        unlisted.retain(|(_, day), showings| {
            let days_outside = (first.date - *day).get_days().max((*day - last_day).get_days());
            let is_gap = days_outside <= 0;
            let was_only_row = repeated > 0 && days_outside <= 1 && showings.len() == 1;
            repeats_most || is_gap || was_only_row
        });

        for showing in unlisted.into_values().flatten() {
            self.warnings.add(Concern::OmittedDay, showing);
        }
    }

    /// A gala or a special event is missing from the weekly file in any case, so it goes only if the user names it.
    pub(super) fn is_removable(&self, showing: &ScheduledShowing) -> bool {
        let is_special = showing.price_basis == Some(PriceBasis::Own)
            && self.programme.is_published()
            && !self.is_one_off
            && !self.options.change_showings.contains(&showing.showing);
        self.programme.sold_seats(showing) == 0 && !self.is_kept(showing) && !is_special
    }
}
