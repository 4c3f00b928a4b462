//! Notices a row that has moved too far to match its showing. The film would otherwise be on sale at both times.

use std::collections::HashMap;

use usher_text::user_text::isolate;

use crate::schedule::marks::Mark;
use crate::schedule::names::ShownPlaces;
use crate::schedule::times::wall_clock;
use crate::schedule::{Change, Programme, ScheduleCheck, ScheduleOptions, ScheduledShowing};

/// Returns a question for each imported showing that has lost its row, while its film gets a new one in that hall on that
/// day. A chain's file is the whole week, so it seldom only adds a showing.
pub(in crate::schedule) fn moved_rows(
    check: &ScheduleCheck,
    programme: &Programme,
    options: &ScheduleOptions,
) -> Vec<String> {
    let key = |it: &ScheduledShowing| (it.plan.clone(), it.venue.clone(), it.day(), it.title.clone());
    let added = check.showings.iter().filter(|line| line.change == Change::New);
    let added = HashMap::<_, _>::from_iter(added.map(|line| (key(&line.showing), line.line)));

    let places = ShownPlaces::new(programme);
    let lost = check.not_in_file.iter().filter(|old| {
        Mark::of(old, places.hall(old)).is_some_and(|mark| !mark.is_one_off)
            && !options.keep_showings.contains(&old.showing)
    });
    Vec::from_iter(lost.filter_map(|old| {
        let line = added.get(&key(old))?;
        let start = wall_clock(old.starts_at, old.time_zone.as_deref()).strftime("%F %R");
        let id = &old.showing;
        Some(format!(
            "line {line} adds a showing of {}, and the file no longer has the one at {start}\n  \
             to cancel that one, if it is unsold: --remove-omitted --change {id}\n  to have both: --keep {id}\n  \
             to move it with its buyers and prices, reschedule it in the console first",
            isolate(&old.title)
        ))
    }))
}
