//! Two places never have one name, and a place's later name never becomes a second id for it. That would hide overlaps.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::Event;
use usher_events::halls::{HallKey, PlaceKey, ShownName, ShownNames};
use usher_events::time::Timestamp;

use super::calendar::is_in;
use super::claim::HallFindings;
use super::programme::Programme;
use crate::{Command, Opening, Refusal};

fn places_of(hall: &HallKey) -> [PlaceKey; 2] {
    [None, Some(hall.hall.clone())].map(|name| PlaceKey { venue: hall.venue.clone(), hall: name })
}

fn id_of(stated: &ShownName) -> &str {
    stated.hall.as_ref().or(stated.venue.as_ref()).map_or("", String::as_str)
}

impl Opening {
    pub(super) fn check_shown_names(&self, event: &Event, found: &HallFindings) -> Result<(), Refusal> {
        let mut names = self.latest_names(found);
        let new_names = event.hall_facts().map_or(&[][..], |facts| &facts.names);
        new_names.iter().for_each(|stated| names.set(stated, Timestamp::MAX));
        if names.is_empty() {
            return Ok(());
        }

        for stated in new_names {
            let name = stated.name_key();
            let is_id = found.names_in_use.contains(&name)
                || names.get(&name).is_some()
                || self.calendar.halls().any(|hall| is_in(hall, &name));
            let is_taken = names.iter().filter(|other| other.name_key() == name).count() > 1;

            if name != stated.id_key() && (is_id || is_taken) {
                let problem = format!("another venue or hall is called `{}`, or has that id", stated.name);
                return Err(Refusal::invalid("names", problem));
            }
        }

        let aliases = BTreeMap::from_iter(names.aliases());
        let known = BTreeSet::from_iter(self.calendar.halls().flat_map(places_of));
        let programme = Programme::new(self, Some(event), event.at());
        for place in programme.changed_halls().flat_map(places_of) {
            let is_new_id = !known.contains(&place) && names.get(&place).is_none();
            if let Some(stated) = aliases.get(&place).filter(|_| is_new_id) {
                let field = if place.hall.is_some() { "plan" } else { "venue" };
                let problem = format!(
                    "`{}` is the new name of `{}`; use that first name as its id",
                    stated.name,
                    id_of(stated)
                );
                return Err(Refusal::invalid(field, problem));
            }
        }
        Ok(())
    }

    /// The command with which this opening takes over the newer names that others have `found` for its places.
    pub fn names_to_inherit(&self, found: &HallFindings) -> Option<Command> {
        let own = self.hall_summary().names();
        let is_missing = |stated: &&ShownName| {
            let id = stated.id_key();
            let current = own.get(&id).map_or(id_of(stated), |known| &known.name);
            current != stated.name && self.calendar.halls().any(|hall| is_in(hall, &id))
        };
        let names = Vec::from_iter(self.latest_names(found).iter().filter(is_missing).cloned());
        (!names.is_empty()).then_some(Command::InheritNames { names })
    }

    fn latest_names(&self, found: &HallFindings) -> ShownNames {
        let mut names = found.names.clone();
        names.merge(self.hall_summary().names());
        names
    }
}
