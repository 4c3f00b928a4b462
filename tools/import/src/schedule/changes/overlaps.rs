//! Reports showings that would overlap in a hall, with the answers that resolve each overlap.

use std::collections::{HashMap, HashSet};

use usher_events::time::Timestamp;

use super::Comparison;
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::schedule::halls::Room;
use crate::schedule::overlaps::{Involvement, Occupant, find_overlaps};
use crate::schedule::times::wall_clock;
use crate::schedule::{Change, ScheduleCheck, ScheduleLine, ScheduledShowing};

/// A showing as it would be after the import, and its row if the import applies one.
type Slot<'a> = (&'a ScheduledShowing, Option<&'a ScheduleLine>);

/// Returns the line of a showing that the import puts on sale at a new start.
fn with_new_start((_, line): Slot<'_>) -> Option<&ScheduleLine> {
    line.filter(|line| {
        line.change == Change::New
            || line.fields.iter().any(|field| ["starts_at", "cancelled"].contains(field))
    })
}

/// Returns each new start that is implausibly close to a showing outside the file, with that showing. The writer would
/// take the two for time slots. Two rows of the file may be that close, because their author saw both. `slots` are
/// those of one hall, sorted by start.
fn close_starts<'a>(slots: &[Slot<'a>]) -> Vec<(&'a ScheduleLine, &'a ScheduledShowing)> {
    let mut pairs = Vec::new();
    let mut last_new = None;
    let mut last_outside = None;
    for &slot in slots {
        let is_running = |earlier: &Slot<'_>| earlier.0.is_probably_running_at(slot.0.starts_at);
        let has_no_end = slot.0.ends_at.is_none();
        if let Some(line) = with_new_start(slot) {
            pairs.extend(last_outside.filter(is_running).map(|other| (line, other.0)));
            last_new = has_no_end.then_some(slot).or(last_new);
        } else if slot.1.is_none() {
            pairs.extend(last_new.filter(is_running).and_then(with_new_start).map(|line| (line, slot.0)));
            last_outside = has_no_end.then_some(slot).or(last_outside);
        }
    }
    pairs
}

fn involvement(line: Option<&ScheduleLine>) -> Involvement {
    match line {
        Some(line) if line.is_rescheduled() => Involvement::Rescheduled,
        Some(_) => Involvement::Listed,
        None => Involvement::None,
    }
}

impl Comparison<'_> {
    /// Returns an error for each row of `check` whose showing would overlap another.
    pub(super) fn overlap_errors(&self, check: &ScheduleCheck, now: Timestamp) -> Vec<ImportError> {
        let imported = || check.showings.iter().filter(|line| line.is_imported());
        let lines = HashMap::<_, _>::from_iter(imported().map(|line| (&line.showing.showing, line)));
        let removed = HashSet::<_>::from_iter(check.removed.iter().map(|it| &it.showing));
        let rest = self.programme.showings.iter().filter(|old| {
            !old.cancelled && !lines.contains_key(&old.showing) && !removed.contains(&old.showing)
        });
        let slots =
            Vec::from_iter(rest.map(|old| (old, None)).chain(imported().map(|it| (&it.showing, Some(it)))));

        let new_halls =
            HashMap::<_, _>::from_iter(self.halls.new.iter().map(|hall| (&hall.plan, &hall.name)));
        let room_of = |showing: &ScheduledShowing| match new_halls.get(&showing.plan) {
            Some(name) => self.halls.room(showing.venue.as_ref(), name),
            None => self.halls.room_of(showing),
        };
        let after = slots.iter().map(|(showing, line)| (*showing, involvement(*line)));
        let overlaps = find_overlaps(self.programme, after, room_of, now).into_iter();
        let overlaps = overlaps.map(|it| (lines[&it.showing.showing], it.occupant));

        let mut rooms = HashMap::<Room, Vec<_>>::new();
        for slot in slots.iter().filter(|(it, _)| !it.is_shared() && !self.programme.rehearsal) {
            rooms.entry(room_of(slot.0)).or_default().push(*slot);
        }
        let close = rooms.into_values().flat_map(|mut slots| {
            slots.sort_by_key(|(showing, _)| showing.starts_at);
            close_starts(&slots).into_iter().map(|(line, other)| (line, Occupant::Own(other)))
        });

        let omitted = check.not_in_file.iter().filter(|old| self.is_removable(old));
        let removable = omitted.map(|old| &old.showing).collect();
        let mut reported = HashSet::new();
        let all = overlaps.chain(close).filter(|(line, _)| reported.insert(&line.showing.showing));
        all.map(|(line, other)| overlap_error(line, other, &lines, &removable).at_line(line.line)).collect()
    }
}

fn overlap_error(
    line: &ScheduleLine,
    other: Occupant<'_>,
    lines: &HashMap<&String, &ScheduleLine>,
    removable: &HashSet<&String>,
) -> ImportError {
    let local = |at| wall_clock(at, line.showing.time_zone.as_deref()).strftime("%F %R");
    let skip = MappingCandidate::new(MappingField::KeepShowings, &line.showing.showing, "skip this showing");
    let other = match other {
        Occupant::Own(other) => other,
        Occupant::Other(opening, other) => {
            let start = local(other.starts_at);
            return ImportError::new(Cause::OverlapWithOtherOpening, &[&other.title, &start, opening])
                .with_candidates(vec![skip]);
        }
    };

    let start = local(other.starts_at);
    match lines.get(&other.showing) {
        Some(other_line) if other.starts_at == line.showing.starts_at => {
            ImportError::new(Cause::ShowingTwice, &[&other_line.line])
        }
        Some(other_line) => ImportError::new(Cause::Overlap, &[&other_line.line]),
        None if removable.contains(&other.showing) => {
            let label = "remove the unsold showings that the file omits";
            ImportError::new(Cause::OverlapWithExisting, &[&other.title, &start])
                .with_candidates(vec![MappingCandidate::new(MappingField::RemoveOmitted, true, label), skip])
        }
        None => ImportError::new(Cause::OverlapWithKept, &[&other.title, &start]).with_candidates(vec![skip]),
    }
}
