//! Tells a corrected row from a showing that staff have changed, by the mark that the last import left on the showing.

use usher_events::film::film_key;
use usher_events::prices::PriceBasis;
use usher_events::time::Timestamp;

use super::pricing::Existing;
use super::{Comparison, Placed, is_same_film, is_same_film_in_any_format};
use crate::band_names::band_key;
use crate::schedule::ScheduledShowing;
use crate::schedule::halls::Location;
use crate::schedule::marks::{Digest, Mark, RowMark, minute};
use crate::schedule::rows::Entry;

/// How a row relates to what staff have done to its showing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StaffChange {
    /// The row would undo nothing.
    None,
    /// The row is as it was imported, so the change is newer.
    Stands,
    /// Only the user can say which of them is right.
    Conflicts,
}

impl Comparison<'_> {
    pub(super) fn mark_of(&self, showing: &ScheduledShowing) -> Option<Mark> {
        Mark::of(showing, self.places.hall(showing))
    }

    /// `band` is the row's, as the table spells it.
    pub(super) fn row_mark(
        &self,
        entry: &Entry,
        location: &Location<'_>,
        band: Option<&str>,
        (starts_at, ends_at): (Timestamp, Option<Timestamp>),
    ) -> RowMark {
        let band = band.unwrap_or_default();
        let standard = location.hall.and_then(|hall| self.standards.at(&hall.plan, hall.venue.as_ref()));
        let event_prices = standard
            .filter(|_| self.is_one_off)
            .map(|standard| standard.event_prices(band).ok().map(|overrides| standard.complete(&overrides)));

        RowMark {
            room: Digest::of(&location.room),
            start_minute: minute(starts_at),
            film: Digest::of(&film_key(&entry.title)),
            values: Digest::of(&(&entry.film.stated, ends_at.map(minute), band_key(band), event_prices)),
        }
    }

    pub(super) fn showing_digest(&self, showing: &ScheduledShowing) -> Digest {
        let basis =
            if self.programme.draft { Some(showing.basis_by_band()) } else { showing.price_basis.clone() };
        let (band, own_prices) = match basis {
            Some(PriceBasis::Standard) => (String::new(), None),
            Some(PriceBasis::Band(name)) => (band_key(&name), None),
            Some(PriceBasis::Own) | None => {
                (String::new(), Some(self.standards.of(showing).map(|it| it.complete(&showing.prices))))
            }
        };

        let ScheduledShowing { title, titles, film_code, age_rating, distributor, .. } = showing;
        let film = (title, titles, film_code, age_rating, distributor);
        Digest::of(&(film, minute(showing.starts_at), showing.ends_at.map(minute), band, own_prices))
    }

    /// `result` is the showing as the row would make it, and differs from `old`.
    pub(super) fn staff_change(
        &self,
        old: &ScheduledShowing,
        result: &ScheduledShowing,
        row: &Placed<'_>,
    ) -> StaffChange {
        // An event's prices count as a change by staff, even if another file brought them.
        let is_own = |it: &ScheduledShowing| it.price_basis == Some(PriceBasis::Own);
        let ends_own_prices = !self.programme.draft && is_own(old) && !is_own(result);

        let Some(mark) = self.mark_of(old) else {
            let replaces_film = !is_same_film(old, row.entry) && !is_same_film_in_any_format(old, row.entry);
            let stays_in_band =
                matches!(old.price_basis, Some(PriceBasis::Band(_))) && old.price_basis == result.price_basis;
            let replaces_prices = old.prices != result.prices
                && !stays_in_band
                && self.standards.of(old).is_some_and(|it| !it.follows_a_standard(old));
            let is_conflict = replaces_film || replaces_prices || ends_own_prices;
            return if is_conflict { StaffChange::Conflicts } else { StaffChange::None };
        };

        if self.may_undo_band_change(old, result) {
            StaffChange::Conflicts
        } else if mark.showing == self.showing_digest(old) && !self.is_elsewhere(old, row) && !ends_own_prices
        {
            StaffChange::None
        } else if mark.row == row.mark {
            StaffChange::Stands
        } else {
            StaffChange::Conflicts
        }
    }

    /// Returns whether `result` has other amounts for the band of `old`, and nothing tells which are newer. A draft has no
    /// amounts yet when its rows get their marks.
    fn may_undo_band_change(&self, old: &ScheduledShowing, result: &ScheduledShowing) -> bool {
        matches!(old.price_basis, Some(PriceBasis::Band(_)))
            && (&old.price_basis, &old.plan) == (&result.price_basis, &result.plan)
            && old.prices != result.prices
            && self.mark_of(old).is_some_and(|mark| mark.band_amounts == Digest::default())
            && self.standards.of(old).is_some_and(|it| it.change_for(self.options.table_purpose()).is_none())
    }

    /// Returns whether staff have given the showing another hall than the row's.
    pub(super) fn is_elsewhere(&self, old: &ScheduledShowing, row: &Placed<'_>) -> bool {
        self.halls.room_of(old) != row.location.room
    }

    /// Returns a showing that keeps its staff changes, with its new mark. If it still has the row's band or the standard,
    /// it gets the amounts that the table now has for those.
    pub(super) fn with_staff_changes(
        &self,
        old: &ScheduledShowing,
        row: &Placed<'_>,
    ) -> (ScheduledShowing, Mark) {
        let before = self.mark_of(old);
        // No showing has the default digest, so this one goes on counting as changed by staff.
        let mut mark = Mark {
            row: row.mark,
            showing: Digest::default(),
            band_amounts: before.map(|it| it.band_amounts).unwrap_or_default(),
            is_one_off: before.is_some_and(|it| it.is_one_off),
        };
        if let Some(before) = before.filter(|it| it.row == row.mark) {
            mark.showing = before.showing;
        }

        let mut showing = old.clone();
        let existing = Existing { showing: old, stays: true, band_amounts: Some(mark.band_amounts) };
        let follows_table = |showing: &ScheduledShowing| {
            matches!(old.price_basis, Some(PriceBasis::Standard | PriceBasis::Band(_)))
                && showing.price_basis == old.price_basis
                && showing.prices != old.prices
        };
        match self.apply_prices(&mut showing, Some(existing), row) {
            Ok(priced) if self.may_undo_band_change(old, &showing) => {
                mark.band_amounts = priced.band_amounts.unwrap_or_default();
                (old.clone(), mark)
            }
            Ok(priced) if follows_table(&showing) && !self.is_kept(old) => {
                mark.band_amounts = priced.band_amounts.unwrap_or(mark.band_amounts);
                (showing, mark)
            }
            _ => (old.clone(), mark),
        }
    }
}
