//! Applies `--region` to an import that takes its halls from an earlier opening.

use std::collections::{BTreeSet, HashMap, HashSet};

use usher_text::user_text::isolate;

use super::PreparedHalls;
use crate::files::listed;
use crate::schedule::halls::venue_key;
use crate::schedule::{Change, ScheduleCheck};

impl PreparedHalls {
    /// Moves the file's venue to `region`. In a file with several venues, `region` is meant for those that have none,
    /// which get it when the draft is written.
    pub(in crate::schedule) fn set_region(&mut self, region: &str, check: &mut ScheduleCheck) {
        let venues = check.showings.iter().map(|line| venue_key(line.showing.venue.as_ref()));
        if HashSet::<_>::from_iter(venues).len() > 1 {
            self.keep_regions(region, check);
        } else {
            self.move_venue(region, check);
        }
    }

    /// Moves the file's showings, and with them the halls at their venue that have no showings this time.
    fn move_venue(&mut self, region: &str, check: &mut ScheduleCheck) {
        let mut venue = None;
        for line in check.showings.iter_mut().filter(|line| line.is_imported()) {
            venue = Some(venue_key(line.showing.venue.as_ref()));
            let former = line.showing.region.replace(region.to_owned());
            if line.change != Change::New && former.as_deref() != Some(region) {
                line.change = Change::Changed;
                line.fields.push("region");
            }
        }

        let halls = self.programme.halls.iter_mut();
        for hall in halls.filter(|hall| Some(venue_key(hall.venue.as_ref())) == venue) {
            hall.region = Some(region.to_owned());
        }
    }

    /// Gives the showings of a new hall the region of their venue, which would otherwise end up in two regions.
    fn keep_regions(&mut self, stated: &str, check: &mut ScheduleCheck) {
        let halls = self.programme.halls.iter();
        let by_venue = HashMap::<_, _>::from_iter(
            halls.filter_map(|hall| Some((venue_key(Some(hall.venue.as_ref()?)), hall.region()?))),
        );

        let mut elsewhere = BTreeSet::new();
        for line in check.showings.iter_mut().filter(|line| line.is_imported()) {
            let showing = &mut line.showing;
            if showing.region.is_none() {
                showing.region = by_venue.get(&venue_key(showing.venue.as_ref())).map(|it| (*it).clone());
            }
            if showing.region.as_ref().is_some_and(|region| region != stated) {
                elsewhere.extend(showing.venue.as_deref());
            }
        }

        if !elsewhere.is_empty() {
            self.notes.push(format!(
                "--region does not move {}, because the file has several venues\n  to move a venue, import its \
                 showings from a file of their own",
                isolate(listed(elsewhere.into_iter()))
            ));
        }
    }
}
