//! A showing without an end is assumed to last an hour, but a film lasts longer. A move therefore must not rely on that.

use std::collections::{BTreeMap, HashSet};

use usher_events::event::Event;
use usher_events::halls::{ASSUMED_LENGTH_MS, HallKey, LONG_FILM_MS};
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::claim::{HallConflict, HallFindings, HallUse};
use super::programme::Programme;
use crate::Opening;

/// The time after which a showing's assumed end must lie, if it may still be running at `now`.
pub(super) fn possibly_running_since(now: Timestamp) -> Timestamp {
    Timestamp(now.0.saturating_sub(LONG_FILM_MS - ASSUMED_LENGTH_MS))
}

/// A showing in a hall after an event.
struct Neighbour<'a> {
    /// `None` for the event's own opening.
    opening: Option<&'a OpeningId>,
    used: HallUse,
    /// Its start before the event, if it was in this hall.
    former_start: Option<Timestamp>,
    is_moved: bool,
}

impl Neighbour<'_> {
    fn stays(&self) -> bool {
        self.former_start == Some(self.used.starts_at)
    }

    /// Whether this showing may newly be running when `next` starts. Time slots, which were at most an hour apart, may
    /// come closer.
    fn may_run_into(&self, next: &Self, now: Timestamp) -> bool {
        let gap = next.used.starts_at.ms_since(self.used.starts_at);
        let former_gap = self.former_start.zip(next.former_start).map(|(own, next)| next.ms_since(own));
        let was_as_close = former_gap.is_some_and(|it| (0..=gap.max(ASSUMED_LENGTH_MS)).contains(&it));

        !self.used.has_end && next.used.starts_at > now && gap < LONG_FILM_MS && !was_as_close
    }
}

impl Opening {
    /// The showings that `event` gives another start or hall, with their new starts, by their new hall.
    pub(super) fn moves<'a>(&self, event: &'a Event) -> BTreeMap<HallKey, Vec<(&'a ShowingId, Timestamp)>> {
        let mut moves = BTreeMap::<_, Vec<_>>::new();
        for showing in showings_in(event) {
            let found = self.inventory.find(&showing.showing).zip(self.inventory.halls().get(&showing.plan));
            let Some((at, plan)) = found else { continue };
            let before = self.inventory.showing(at);
            let hall = plan.key(&showing.plan, showing.venue.as_deref());

            let is_moved = before.starts_at != showing.starts_at || *self.calendar.hall_of(at) != hall;
            let is_over = event.at().ms_since(showing.starts_at) >= LONG_FILM_MS;
            if is_moved && !is_over && !before.cancelled && !showing.cancelled {
                moves.entry(hall).or_default().push((&showing.showing, showing.starts_at));
            }
        }
        moves
    }

    /// The overlaps that the moves of `event` may cause with showings that stay. Two showings that one request places
    /// may be close, because its sender saw both.
    pub(super) fn possible_conflicts(&self, event: &Event, found: &HallFindings) -> Vec<HallConflict> {
        let programme = Programme::new(self, Some(event), possibly_running_since(event.at()));
        let mut conflicts = Vec::new();
        for (hall, moves) in self.moves(event) {
            let moved = HashSet::<_>::from_iter(moves.into_iter().map(|(showing, _)| showing));
            let own = programme.slots(&hall).into_iter().map(|slot| Neighbour {
                opening: None,
                used: slot.to_use(&hall, false),
                former_start: self.start_in(&hall, &slot.showing.showing),
                is_moved: moved.contains(&slot.showing.showing),
            });
            let others =
                found.uses.iter().filter(|(_, used)| used.key == hall).map(|(opening, used)| Neighbour {
                    opening: Some(opening),
                    used: used.clone(),
                    former_start: Some(used.starts_at),
                    is_moved: false,
                });
            let mut in_hall = Vec::from_iter(own.chain(others).filter(|it| !it.used.is_shared));
            in_hall.sort_by_key(|it| it.used.starts_at);

            for [earlier, later] in in_hall.array_windows() {
                let (moved, other) = if earlier.is_moved { (earlier, later) } else { (later, earlier) };
                if moved.is_moved && other.stays() && earlier.may_run_into(later, event.at()) {
                    conflicts.push(HallConflict {
                        showing: moved.used.showing.clone(),
                        other_opening: other.opening.cloned(),
                        other: other.used.clone(),
                        is_end_unknown: true,
                    });
                }
            }
        }
        conflicts
    }

    fn start_in(&self, hall: &HallKey, showing: &ShowingId) -> Option<Timestamp> {
        let at = self.inventory.find(showing).filter(|at| self.calendar.hall_of(*at) == hall)?;
        let showing = self.inventory.showing(at);
        (!showing.cancelled).then_some(showing.starts_at)
    }
}
