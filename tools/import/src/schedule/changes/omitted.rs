//! Finds the showings that a file omits in the halls and on the days that it covers.

use std::collections::{HashMap, HashSet};

use usher_events::time::Timestamp;

use super::{Comparison, Placed};
use crate::schedule::ScheduledShowing;
use crate::schedule::times::{programme_day, wall_clock};

impl Comparison<'_> {
    /// Returns the indexes of the omitted showings. The file covers a day in a hall if it has a showing there on that
    /// day. A published showing that has started is never omitted.
    pub(super) fn omitted(&self, rows: &[Placed<'_>], now: Timestamp) -> Vec<usize> {
        let day = |at, zone: &str| programme_day(wall_clock(at, Some(zone)));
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

    pub(super) fn is_removable(&self, showing: &ScheduledShowing) -> bool {
        self.programme.sold_seats(showing) == 0 && !self.is_kept(showing)
    }
}
