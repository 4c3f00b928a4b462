//! Finds the existing showing that each row is about.

use std::collections::HashMap;

use usher_events::time::Timestamp;

use super::{Comparison, Placed, is_same_film, is_same_film_in_any_format};
use crate::schedule::ScheduledShowing;
use crate::schedule::marks::{Mark, minute};
use crate::schedule::rows::Entry;

/// A row that starts within this time of an existing showing of the same film in the same hall reschedules that
/// showing instead of adding one.
const MAX_MOVE_MINUTES: u64 = 60;

type Matches = Vec<Option<usize>>;

impl<'a> Comparison<'a> {
    /// Returns each row's showing, as an index into the programme's.
    pub(super) fn match_rows(&mut self, rows: &[Placed<'_>], now: Timestamp) -> Matches {
        let mut matches = vec![None; rows.len()];
        self.match_current_rows(rows, &mut matches);

        self.match_rest(rows, &mut matches, Self::by_marked_slot);
        self.match_rest(rows, &mut matches, Self::by_start);
        self.match_rest(rows, &mut matches, |it, row| it.moved(row, now, is_same_film));
        self.match_rest(rows, &mut matches, |it, row| it.moved(row, now, is_same_film_in_any_format));
        self.match_rest(rows, &mut matches, |it, row| it.near_marked_slot(row, now));
        matches
    }

    fn match_rest(
        &mut self,
        rows: &[Placed<'_>],
        matches: &mut Matches,
        find: impl Fn(&Self, &Placed<'_>) -> Option<usize>,
    ) {
        for (row, found) in rows.iter().zip(matches).filter(|(_, found)| found.is_none()) {
            *found = find(self, row);
            self.matched.extend(*found);
        }
    }

    /// Matches the rows that describe a showing as it is now, as a template's do after staff have swapped two showings.
    /// A row that was imported before waits for its own showing, unless another row turns out to be about that one.
    fn match_current_rows(&mut self, rows: &[Placed<'_>], matches: &mut Matches) {
        let mut waiting = HashMap::new();
        let mut ready = Vec::new();
        for (nth, row) in rows.iter().enumerate().rev() {
            let own = self.marked_in(row).find(|(_, mark)| mark.row == row.mark);
            match own.filter(|(at, _)| !waiting.contains_key(at)) {
                Some((at, _)) => drop(waiting.insert(at, nth)),
                None => ready.push(nth),
            }
        }

        while let Some(nth) = ready.pop() {
            let is_current = |at: &usize| {
                let old = &self.programme.showings[*at];
                !old.cancelled && is_same_film(old, rows[nth].entry)
            };
            if let Some(at) = self.by_start(&rows[nth]).filter(is_current) {
                matches[nth] = Some(at);
                self.matched.insert(at);
                ready.extend(waiting.remove(&at));
            }
        }
    }

    pub(super) fn unmatched_in(
        &self,
        room: &super::Room,
    ) -> impl Iterator<Item = (usize, &'a ScheduledShowing)> {
        let indexes = self.by_room.get(room).into_iter().flatten().filter(|at| !self.matched.contains(at));
        indexes.map(|at| (*at, &self.programme.showings[*at]))
    }

    /// Returns the unmatched showings that were imported into the row's hall, wherever they are now.
    fn marked_in(&self, row: &Placed<'_>) -> impl Iterator<Item = (usize, Mark)> {
        let marked = self.by_marked_room.get(&row.mark.room).into_iter().flatten();
        marked.copied().filter(|(at, _)| !self.matched.contains(at))
    }

    /// Finds the showing that was imported at the row's hall and start. A cancelled showing matches only a row with the
    /// same film, because another film may take its slot.
    fn by_marked_slot(&self, row: &Placed<'_>) -> Option<usize> {
        let showing = |at: usize| &self.programme.showings[at];
        let (at, _) = self
            .marked_in(row)
            .filter(|(_, mark)| mark.row.start_minute == row.mark.start_minute)
            .filter(|(at, mark)| !showing(*at).cancelled || mark.row.film == row.mark.film)
            .min_by_key(|(at, mark)| {
                let old = showing(*at);
                (mark.row != row.mark, old.cancelled, old.plan != row.location.plan, old.sale_ended)
            })?;
        Some(at)
    }

    /// Finds the showing that has the row's hall and start now. Of showings that share the hall, the plan tells which is
    /// meant.
    fn by_start(&self, row: &Placed<'_>) -> Option<usize> {
        let (at, _) = self
            .unmatched_in(&row.location.room)
            .filter(|(_, old)| minute(old.starts_at) == row.mark.start_minute)
            .filter(|(_, old)| !old.cancelled || is_same_film(old, row.entry))
            .min_by_key(|(_, old)| {
                (old.cancelled, !is_same_film(old, row.entry), old.plan != row.location.plan, old.sale_ended)
            })?;
        Some(at)
    }

    fn moved(
        &self,
        row: &Placed<'_>,
        now: Timestamp,
        is_match: fn(&ScheduledShowing, &Entry) -> bool,
    ) -> Option<usize> {
        let near = self.unmatched_in(&row.location.room).filter(|(_, old)| {
            is_near(row, minute(old.starts_at), now)
                && old.starts_at > now
                && !old.cancelled
                && is_match(old, row.entry)
        });
        only(near.map(|(at, _)| at))
    }

    /// Finds the showing of a row whose start was corrected after staff had moved, cancelled or replaced that showing.
    fn near_marked_slot(&self, row: &Placed<'_>, now: Timestamp) -> Option<usize> {
        let near = self.marked_in(row).filter(|(at, mark)| {
            is_near(row, mark.row.start_minute, now)
                && self.programme.showings[*at].starts_at > now
                && mark.row.film == row.mark.film
        });
        only(near.map(|(at, _)| at))
    }
}

fn is_near(row: &Placed<'_>, start_minute: i64, now: Timestamp) -> bool {
    row.starts_at > now && start_minute.abs_diff(row.mark.start_minute) <= MAX_MOVE_MINUTES
}

fn only(mut indexes: impl Iterator<Item = usize>) -> Option<usize> {
    indexes.next().filter(|_| indexes.next().is_none())
}
