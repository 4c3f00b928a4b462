//! Decides whether a row is applied. Each showing with booked or held seats needs its own answer.

use usher_events::time::Timestamp;

use super::{Comparison, Placed, is_same_film, is_same_minute};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::schedule::times::wall_clock;
use crate::schedule::{Change, ScheduledShowing, SoldShowings};

impl Comparison<'_> {
    /// Returns whether `row` changes the film or the start of a showing with booked or held seats.
    pub(super) fn affects_buyers(&self, old: &ScheduledShowing, row: &Placed<'_>) -> bool {
        self.programme.sold_seats(old) > 0
            && !old.cancelled
            && !(is_same_minute(old.starts_at, row.starts_at) && is_same_film(old, row.entry))
    }

    pub(super) fn is_kept(&self, showing: &ScheduledShowing) -> bool {
        self.options.keep_showings.contains(&showing.showing)
    }

    /// Returns why `row` is not applied to `current`, if it is not. `proposed` is set if the row affects buyers. Adds a
    /// question if the user has not decided about that.
    pub(super) fn reason_to_skip(
        &mut self,
        current: &ScheduledShowing,
        proposed: Option<&ScheduledShowing>,
        row: &Placed<'_>,
        now: Timestamp,
    ) -> Option<Change> {
        let is_kept = self.is_kept(current);
        let is_accepted = !is_kept && self.options.change_showings.contains(&current.showing);
        match (proposed, self.options.sold_showings) {
            _ if current.cancelled && !is_accepted => Some(Change::Cancelled),
            _ if row.starts_at <= now => Some(Change::Past),
            (None, _) => is_kept.then_some(Change::Skipped),
            (Some(_), _) if is_accepted => None,
            (Some(_), _) if is_kept => Some(Change::Sold),
            (Some(_), Some(for_all)) => (for_all == SoldShowings::Keep).then_some(Change::Sold),
            (Some(proposed), None) => {
                self.errors.push(self.question(current, proposed, row));
                None
            }
        }
    }

    fn question(&self, old: &ScheduledShowing, new: &ScheduledShowing, row: &Placed<'_>) -> ImportError {
        let start =
            |showing: &ScheduledShowing| wall_clock(showing.starts_at, Some(&row.zone)).strftime("%F %R");
        let place =
            Vec::from_iter(self.places.venue(old).into_iter().chain([row.entry.hall.as_str()])).join(" · ");
        let id = &old.showing;
        let seats = self.programme.sold_seats(old);
        let bookings = self.programme.bookings.get(id).map_or("unknown".to_owned(), u64::to_string);
        let name = format!("{} · {place}", old.title);
        ImportError::new(
            Cause::SoldShowing,
            &[&name, &start(old), &seats, &new.title, &start(new), &bookings],
        )
        .with_candidates(vec![
            MappingCandidate::new(MappingField::KeepShowings, id, "leave it as it is"),
            MappingCandidate::new(MappingField::ChangeShowings, id, "change it, and keep its bookings"),
        ])
        .at_line(row.entry.line)
    }

    /// Reports answers about showings that do not exist, because a mistyped `--keep` would not protect its showing.
    pub(super) fn check_answered_ids(&mut self) {
        // A row with an error has no id yet.
        if self.errors.is_empty() {
            let ids = self.options.keep_showings.iter().chain(&self.options.change_showings);
            let unknown = ids.filter(|id| !self.ids.contains(*id));
            self.errors.extend(unknown.map(|id| ImportError::new(Cause::UnknownShowing, &[id])));
        }
    }
}
