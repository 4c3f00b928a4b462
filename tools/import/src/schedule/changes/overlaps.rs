//! Reports showings that would overlap in a hall, with the answers that resolve each overlap.

use std::collections::{HashMap, HashSet};

use usher_events::time::Timestamp;

use super::Comparison;
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::schedule::overlaps::{Involvement, Occupant, UnknownEnd, find_overlaps, find_unknown_ends};
use crate::schedule::times::wall_clock;
use crate::schedule::{Change, ScheduleCheck, ScheduleLine, ScheduledShowing};

/// Returns whether the import puts a showing on sale at a new start, or leaves it without the end that it had.
fn has_new_start_or_lost_end(line: &ScheduleLine) -> bool {
    line.change == Change::New
        || line.fields.iter().any(|field| ["starts_at", "cancelled"].contains(field))
        || (line.fields.contains(&"ends_at") && line.showing.ends_at.is_none())
}

fn involvement(line: Option<&ScheduleLine>, is_rescheduled: fn(&ScheduleLine) -> bool) -> Involvement {
    match line {
        Some(line) if is_rescheduled(line) => Involvement::Rescheduled,
        Some(_) => Involvement::Listed,
        None => Involvement::None,
    }
}

impl Comparison<'_> {
    /// Returns an error for each row of `check` whose showing would or might overlap another.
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
        let omitted = check.not_in_file.iter().filter(|old| self.is_removable(old));
        let removable = omitted.map(|old| &old.showing).collect();

        let after = slots.iter().map(|(it, line)| (*it, involvement(*line, ScheduleLine::is_rescheduled)));
        let overlaps = find_overlaps(self.programme, after, room_of, now).into_iter().map(|it| {
            let line = lines[&it.showing.showing];
            (line, overlap_error(line, it.occupant, &lines, &removable))
        });

        // A row that only adds an end must pass, or two showings without one could never be corrected.
        let after = slots.iter().map(|(it, line)| (*it, involvement(*line, has_new_start_or_lost_end)));
        let unknown_ends = find_unknown_ends(self.programme, after, room_of, now).into_iter();
        let unknown_ends =
            unknown_ends.map(|it| (lines[&it.showing.showing], unknown_end_error(&it, &removable)));

        let mut reported = HashSet::new();
        let all = overlaps.chain(unknown_ends).filter(|(line, _)| reported.insert(&line.showing.showing));
        all.map(|(line, error)| error.at_line(line.line)).collect()
    }
}

fn skipping(showing: &ScheduledShowing) -> MappingCandidate {
    MappingCandidate::new(MappingField::KeepShowings, &showing.showing, "skip this showing")
}

fn removing_omitted() -> MappingCandidate {
    MappingCandidate::new(MappingField::RemoveOmitted, true, "remove the unsold showings that the file omits")
}

fn unknown_end_error(
    &UnknownEnd { showing, earlier, later }: &UnknownEnd<'_>,
    removable: &HashSet<&String>,
) -> ImportError {
    let [start, next_start] = [earlier, later]
        .map(|it| wall_clock(it.starts_at(), showing.time_zone.as_deref()).strftime("%F %R").to_string());
    let is_removable = |it| matches!(it, Occupant::Own(other) if removable.contains(&other.showing));
    let removal = [earlier, later].into_iter().any(is_removable).then(removing_omitted);

    ImportError::new(Cause::UnknownEnd, &[&earlier.title(), &start, &later.title(), &next_start])
        .with_candidates(removal.into_iter().chain([skipping(showing)]).collect())
}

fn overlap_error(
    line: &ScheduleLine,
    other: Occupant<'_>,
    lines: &HashMap<&String, &ScheduleLine>,
    removable: &HashSet<&String>,
) -> ImportError {
    let local = |at| wall_clock(at, line.showing.time_zone.as_deref()).strftime("%F %R");
    let skip = skipping(&line.showing);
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
            ImportError::new(Cause::OverlapWithExisting, &[&other.title, &start])
                .with_candidates(vec![removing_omitted(), skip])
        }
        None => ImportError::new(Cause::OverlapWithKept, &[&other.title, &start]).with_candidates(vec![skip]),
    }
}
