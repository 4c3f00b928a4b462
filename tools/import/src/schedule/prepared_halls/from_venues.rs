//! `--halls-from`: gives a draft the halls that its schedule names, from the openings that sell them every week.

use std::collections::BTreeMap;

use usher_events::prices::Prices;
use usher_halls::{StatedHall, place_name, short_list};
use usher_text::user_text::isolate;

use super::PreparedHalls;
use crate::schedule::halls::{Halls, venue_key};
use crate::schedule::inputs::set_prices;
use crate::schedule::names::{hall_slug, stated_name_keys};
use crate::schedule::next_opening::{EarlierHall, EarlierOpening};
use crate::schedule::rows::Entry;
use crate::schedule::{Programme, ScheduleError};

struct ScheduledHall {
    /// The venue and name, for messages.
    label: String,
    /// The hall's index, if the draft has it.
    in_draft: Option<usize>,
}

/// The halls that a schedule names, by normalised venue and name. The venue is empty if the schedule gives none.
pub struct ScheduledHalls(BTreeMap<(String, String), ScheduledHall>);

impl ScheduledHalls {
    pub(in crate::schedule) fn new(programme: &Programme, entries: &[Entry]) -> Self {
        let distinct = BTreeMap::from_iter(entries.iter().map(|entry| ((&entry.venue, &entry.hall), entry)));
        let mut halls = Halls::new(programme, entries);

        let mut scheduled = BTreeMap::new();
        for entry in distinct.into_values() {
            // The check of the schedule reports a name that is ambiguous in the draft.
            let Ok(location) = halls.locate(entry) else { continue };
            let in_draft =
                location.hall.and_then(|hall| programme.halls.iter().position(|it| std::ptr::eq(it, hall)));
            let label = place_name(entry.venue.as_ref(), &entry.hall);
            scheduled.insert(location.room, ScheduledHall { label, in_draft });
        }
        Self(scheduled)
    }

    /// Returns the keys under which a schedule may name `hall`: by its id or its new name, with its venue and without.
    fn keys(hall: &StatedHall) -> impl Iterator<Item = (String, String)> {
        let venue = Some(venue_key(hall.venue.as_ref())).filter(|key| !key.is_empty());
        let venues = venue.into_iter().chain([String::new()]);
        venues.flat_map(move |venue| stated_name_keys(hall).map(move |name| (venue.clone(), name)))
    }

    pub fn contains(&self, hall: &StatedHall) -> bool {
        !hall.is_spare && Self::keys(hall).any(|key| self.0.contains_key(&key))
    }
}

impl PreparedHalls {
    /// Adds the `scheduled` halls that the draft lacks, without their prices. The others get the blocks that they lack.
    pub(in crate::schedule) fn add_from_venues(
        &mut self,
        scheduled: &ScheduledHalls,
        openings: Vec<EarlierOpening>,
    ) -> Result<(), ScheduleError> {
        let mut offered = BTreeMap::<_, Vec<_>>::new();
        for opening in openings {
            let id = opening.id.clone();
            for hall in opening.halls() {
                for key in ScheduledHalls::keys(&hall.stated).filter(|key| scheduled.0.contains_key(key)) {
                    offered.entry(key).or_default().push((id.clone(), hall.clone()));
                }
            }
        }

        let mut errors = String::new();
        for (key, ScheduledHall { label, in_draft }) in &scheduled.0 {
            let label = isolate(label);
            let mut candidates = offered.remove(key).unwrap_or_default();
            if candidates.len() > 1 {
                let ids = short_list(candidates.iter().map(|(id, _)| format!("`{id}`")));
                errors += &format!(
                    "\n  hall `{label}`: found more than once, in {ids}\n    narrow the pattern to one week, and give \
                     the schedule a `Venue` column"
                );
            } else if let Some((_, hall)) = candidates.pop() {
                self.take_hall(hall, *in_draft);
            } else if in_draft.is_none() {
                errors += &format!(
                    "\n  hall `{label}`: no matching opening has it\n    check its spelling and the pattern, or add it \
                     with --hall VENUE/NAME=FILE"
                );
            }
        }

        if errors.is_empty() {
            return Ok(());
        }
        Err(ScheduleError::Invalid(format!(
            "--halls-from must find each hall in exactly one opening:{errors}"
        )))
    }

    fn take_hall(&mut self, hall: EarlierHall, in_draft: Option<usize>) {
        // Rows with and without a venue may have named the same hall.
        let added = || self.find(Some(hall.stated.venue.as_deref().unwrap_or_default()), &hall.stated.name);
        if let Some(at) = in_draft.or_else(added) {
            return self.update(at, &hall.stated);
        }

        let EarlierHall { mut plan, stated, .. } = hall;
        set_prices(&mut plan, Prices::default());
        plan.seating.name.clone_from(&stated.name);
        self.add(&hall_slug(stated.venue.as_deref(), &stated.name), plan, stated.venue.clone());
        self.update(self.programme.halls.len() - 1, &stated);
    }
}
