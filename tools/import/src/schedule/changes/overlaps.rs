//! Reports showings that would overlap in a hall, with the answers that resolve each overlap.

use std::collections::{HashMap, HashSet};

use usher_halls::occupied_periods;

use super::{Comparison, Placed};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::schedule::halls::Room;
use crate::schedule::times::wall_clock;
use crate::schedule::{Change, ScheduleLine, ScheduledShowing};

/// A showing as it would be after the import, and its row if the file has one.
type Slot<'a> = (&'a ScheduledShowing, Option<&'a ScheduleLine>);

/// Returns the line of a showing that the import puts on sale at a new start.
fn with_new_start((_, line): Slot<'_>) -> Option<&ScheduleLine> {
    line.filter(|line| {
        line.change == Change::New
            || line.fields.iter().any(|field| ["starts_at", "cancelled"].contains(field))
    })
}

/// Returns whether the file omits a showing, or its row is not applied.
fn is_outside_file((_, line): Slot<'_>) -> bool {
    line.is_none_or(|line| matches!(line.change, Change::Sold | Change::Skipped))
}

/// Returns each new start that is implausibly close to a showing outside the file, with that showing. Two rows of the
/// file may be that close, because their author saw both. `slots` are sorted by start.
fn close_starts<'a>(slots: &[Slot<'a>]) -> Vec<(&'a ScheduleLine, Slot<'a>)> {
    let mut pairs = Vec::new();
    let mut last_new = None;
    let mut last_outside = None;
    for &slot in slots {
        let is_running = |earlier: &Slot<'_>| earlier.0.is_probably_running_at(slot.0.starts_at);
        let has_no_end = slot.0.ends_at.is_none();
        if let Some(line) = with_new_start(slot) {
            pairs.extend(last_outside.filter(is_running).map(|other| (line, other)));
            last_new = has_no_end.then_some(slot).or(last_new);
        } else if is_outside_file(slot) {
            pairs.extend(last_new.filter(is_running).and_then(with_new_start).map(|line| (line, slot)));
            last_outside = has_no_end.then_some(slot).or(last_outside);
        }
    }
    pairs
}

impl Comparison<'_> {
    /// Reports overlaps in which the file adds or reschedules at least one showing. `omitted` has the indexes of the
    /// showings that the file omits and that stay.
    pub(super) fn check_overlaps(&mut self, rows: &[Placed<'_>], lines: &[ScheduleLine], omitted: &[usize]) {
        let existing = HashSet::<_>::from_iter(self.programme.showings.iter().map(|it| &it.showing));
        let omitted = omitted.iter().map(|at| &self.programme.showings[*at]);
        let removable =
            omitted.filter(|old| self.is_removable(old)).map(|old| old.showing.as_str()).collect();
        let takes_place = |line: &ScheduleLine| {
            !line.showing.cancelled
                && (line.change != Change::Skipped || existing.contains(&line.showing.showing))
        };

        let mut rooms = HashMap::<&Room, Vec<Slot<'_>>>::new();
        for (row, line) in rows.iter().zip(lines).filter(|(_, line)| takes_place(line)) {
            rooms.entry(&row.location.room).or_default().push((&line.showing, Some(line)));
        }

        let mut errors = Vec::new();
        for (room, mut slots) in rooms {
            slots.extend(
                self.unmatched_in(room).filter(|(_, old)| !old.cancelled).map(|(_, old)| (old, None)),
            );
            slots.sort_by_key(|(showing, line)| (showing.starts_at, line.map(|it| it.line)));

            let mut conflicts = Vec::new();
            let periods = occupied_periods(slots.iter().map(|(it, _)| (room, it.starts_at, it.ends_at)));
            let mut ends = slots.iter().copied().zip(periods.iter().map(|period| period.end));
            let Some((mut longest, mut occupied_until)) = ends.next() else { continue };
            for (next, end) in ends {
                let mut pairs = [(next.1, longest), (longest.1, next)].into_iter();
                let culprit =
                    pairs.find_map(|(line, other)| Some((line.filter(|it| it.is_rescheduled())?, other)));
                conflicts.extend(culprit.filter(|_| next.0.starts_at < occupied_until));
                if end > occupied_until {
                    occupied_until = end;
                    longest = next;
                }
            }

            let mut reported =
                HashSet::<_>::from_iter(conflicts.iter().map(|(line, _)| &line.showing.showing));
            let close =
                close_starts(&slots).into_iter().filter(|(line, _)| reported.insert(&line.showing.showing));
            let all = conflicts.iter().copied().chain(close);
            errors.extend(all.map(|(line, other)| overlap_error(line, other, &removable).at_line(line.line)));
        }

        self.errors.append(&mut errors);
    }
}

fn overlap_error(
    line: &ScheduleLine,
    (other, other_line): Slot<'_>,
    removable: &HashSet<&str>,
) -> ImportError {
    let start = wall_clock(other.starts_at, line.showing.time_zone.as_deref()).strftime("%F %R");
    let skip = MappingCandidate::new(MappingField::KeepShowings, &line.showing.showing, "skip this showing");
    match other_line.filter(|it| !matches!(it.change, Change::Sold | Change::Skipped)) {
        Some(other_line) if other.starts_at == line.showing.starts_at => {
            ImportError::new(Cause::ShowingTwice, &[&other_line.line])
        }
        Some(other_line) => ImportError::new(Cause::Overlap, &[&other_line.line]),
        None if removable.contains(other.showing.as_str()) => {
            let label = "remove the unsold showings that the file omits";
            ImportError::new(Cause::OverlapWithExisting, &[&other.title, &start])
                .with_candidates(vec![MappingCandidate::new(MappingField::RemoveOmitted, true, label), skip])
        }
        None => ImportError::new(Cause::OverlapWithKept, &[&other.title, &start]).with_candidates(vec![skip]),
    }
}
