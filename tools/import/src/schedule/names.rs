//! Compares the names of halls, venues and films, and derives ids from them.

use std::collections::{HashMap, HashSet};

pub(super) use usher_events::halls::hall_key;
pub(super) use usher_events::venues::name_key;
pub(super) use usher_halls::tidy;
use usher_halls::{StatedHall, place_name};

use super::rows::Entry;
use super::{Hall, Programme, ScheduledShowing};

/// The maximum length of the part of an id that is derived from a name. It leaves room in a 64-character id for a date,
/// a time and a counter.
const MAX_SLUG_CHARS: usize = 40;

impl Programme {
    /// Returns the id and the new name of each renamed venue.
    fn renamed_venues(&self) -> impl Iterator<Item = (&str, &str)> {
        let of_halls = self.halls.iter().filter_map(|hall| hall.venue.as_ref().zip(hall.new_venue_name()));
        of_halls.chain(&self.venue_names).map(|(id, name)| (id.as_str(), name.as_str()))
    }

    /// Returns the id of the venue that people see as `name`, or else `name`.
    pub(super) fn venue_id<'a>(&'a self, name: &'a str) -> &'a str {
        let key = name_key(name);
        self.renamed_venues().find(|(_, shown)| name_key(shown) == key).map_or(name, |(id, _)| id)
    }

    /// Gives each hall its venue's new name, which a hall from a file or a draft lacks.
    pub(super) fn name_venues(&mut self) {
        let names = HashMap::<_, _>::from_iter(self.venue_names.iter().map(|(id, it)| (name_key(id), it)));
        for hall in &mut self.halls {
            hall.venue_name = hall.venue.as_ref().and_then(|id| names.get(&name_key(id)).copied()).cloned();
        }
    }

    /// Replaces the new names of venues by their ids.
    pub(super) fn identify_venues(&self, entries: &mut [Entry]) {
        let ids = HashMap::<_, _>::from_iter(self.renamed_venues().map(|(id, name)| (name_key(name), id)));
        for venue in entries.iter_mut().filter_map(|entry| entry.venue.as_mut()) {
            if let Some(&id) = ids.get(&name_key(venue)) {
                id.clone_into(venue);
            }
        }
    }
}

impl Hall {
    fn new_venue_name(&self) -> Option<&String> {
        self.venue_name.as_ref().or_else(|| self.stated.as_ref()?.venue_name.as_ref())
    }

    fn new_name(&self) -> Option<&String> {
        self.hall_name.as_ref().or_else(|| self.stated.as_ref()?.hall_name.as_ref())
    }

    pub(super) fn shown_venue(&self) -> Option<&String> {
        self.new_venue_name().or(self.venue.as_ref())
    }

    pub(super) fn shown_name(&self) -> &str {
        self.new_name().map_or_else(|| self.name_or_plan(), String::as_str)
    }

    /// Names the hall and its venue for people.
    pub(super) fn place_name(&self) -> String {
        place_name(self.shown_venue(), self.shown_name())
    }

    /// Returns the normalised names by which a schedule may call the hall: its id, and its new name.
    pub(super) fn name_keys(&self) -> impl Iterator<Item = String> + use<> {
        name_keys(&self.name, self.new_name())
    }
}

/// Like [`Hall::name_keys`].
pub(super) fn stated_name_keys(hall: &StatedHall) -> impl Iterator<Item = String> + use<> {
    name_keys(&hall.name, hall.hall_name.as_ref())
}

fn name_keys(id: &str, new_name: Option<&String>) -> impl Iterator<Item = String> + use<> {
    let id = hall_key(id);
    let new_name = new_name.map(|name| hall_key(name)).filter(|key| *key != id);
    [id].into_iter().chain(new_name)
}

/// Finds the names that people see for a showing's venue and hall. One plan may be used at several venues.
pub(super) struct ShownPlaces<'a> {
    venues: HashMap<String, &'a str>,
    halls: HashMap<&'a str, Vec<&'a Hall>>,
}

impl<'a> ShownPlaces<'a> {
    pub(super) fn new(programme: &'a Programme) -> Self {
        let mut halls = HashMap::<_, Vec<_>>::new();
        for hall in &programme.halls {
            halls.entry(hall.plan.as_str()).or_default().push(hall);
        }
        Self { venues: programme.renamed_venues().map(|(id, name)| (name_key(id), name)).collect(), halls }
    }

    pub(super) fn venue<'s>(&'s self, showing: &'s ScheduledShowing) -> Option<&'s str> {
        showing.venue.as_deref().map(|id| self.venues.get(&name_key(id)).copied().unwrap_or(id))
    }

    pub(super) fn hall(&self, showing: &ScheduledShowing) -> Option<&'a Hall> {
        let halls = self.halls.get(showing.plan.as_str())?;
        let venue = showing.venue.as_deref().map(name_key);
        let at_venue = || halls.iter().find(|hall| hall.venue.as_deref().map(name_key) == venue);
        (halls.len() > 1).then(at_venue).flatten().or(halls.first()).copied()
    }
}

/// Returns whether `name` has a word for a hall and a number, as `Screen 1` and `1관` do.
pub(super) fn is_numbered_hall(name: &str) -> bool {
    name.contains(char::is_alphabetic)
        && hall_key(name).strip_prefix("hall").is_some_and(|number| number.parse::<u16>().is_ok())
}

/// Returns a plan name for a hall, such as `gangnam-hall-1`.
pub(super) fn hall_slug(venue: Option<&str>, name: &str) -> String {
    let prefix = if name.contains(|c: char| c.is_ascii_alphabetic()) { "" } else { "hall" };
    slug(&format!("{} {prefix} {name}", venue.unwrap_or_default()))
}

/// Joins the ASCII words of `text` with hyphens.
pub(super) fn slug(text: &str) -> String {
    let text = text.to_lowercase();
    let words: Vec<_> =
        text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    shortened(&words.join("-")).to_owned()
}

/// Shortens an id so that a suffix fits. The id has not been validated yet, so it may not be ASCII.
pub(super) fn shortened(id: &str) -> &str {
    id[..id.floor_char_boundary(MAX_SLUG_CHARS)].trim_end_matches('-')
}

/// Returns `preferred`, with a numeric suffix if it is already in `taken`, and adds the result to `taken`.
pub(super) fn unique_id(preferred: &str, taken: &mut HashSet<String>) -> String {
    let mut id = preferred.to_owned();
    let mut count = 1;
    while !taken.insert(id.clone()) {
        count += 1;
        id = format!("{preferred}-{count}");
    }
    id
}
