//! The current names of renamed venues and halls.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{ShownName, hall_key};
use crate::event::Event;
use crate::time::Timestamp;
use crate::venues::venue_key;

/// A venue, or one of its halls, in the form in which names are compared.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PlaceKey {
    /// The [`venue_key`].
    pub venue: String,
    /// The [`hall_key`], unless this is the venue itself.
    pub hall: Option<String>,
}

impl PlaceKey {
    /// The key of `hall` at `venue`, or else of the venue.
    pub fn new(venue: Option<&str>, hall: Option<&str>) -> Self {
        Self { venue: venue_key(venue), hall: hall.map(hall_key) }
    }
}

impl ShownName {
    /// What is renamed.
    pub fn id_key(&self) -> PlaceKey {
        PlaceKey::new(self.venue.as_deref(), self.hall.as_deref())
    }

    /// The key that the new name would have as an id.
    pub fn name_key(&self) -> PlaceKey {
        match self.hall {
            Some(_) => PlaceKey::new(self.venue.as_deref(), Some(&self.name)),
            None => PlaceKey::new(Some(&self.name), None),
        }
    }
}

/// The latest name of each venue and hall that has been renamed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ShownNames(Vec<DatedName>);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct DatedName {
    /// The list is sorted by this.
    key: PlaceKey,
    at: Timestamp,
    stated: ShownName,
    /// The keys of the names that it had in between.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    former: BTreeSet<PlaceKey>,
}

impl ShownNames {
    /// Whether nothing has been renamed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Records the names that `event` states.
    pub fn apply(&mut self, event: &Event) {
        for stated in event.hall_facts().into_iter().flat_map(|facts| &facts.names) {
            self.set(stated, event.at());
        }
    }

    /// Records a name that was stated at `at`, unless a later one is known.
    pub fn set(&mut self, stated: &ShownName, at: Timestamp) {
        self.add(DatedName { key: stated.id_key(), at, stated: stated.clone(), former: BTreeSet::new() });
    }

    fn add(&mut self, mut other: DatedName) {
        let known = match self.position(&other.key) {
            Ok(known) => &mut self.0[known],
            Err(free) => return self.0.insert(free, other),
        };
        if other.at >= known.at {
            std::mem::swap(known, &mut other);
        }

        known.former.extend(other.former.into_iter().chain([other.stated.name_key()]));
        known.former.remove(&known.stated.name_key());
    }

    /// Adds another opening's names. The later of two statements applies.
    pub fn merge(&mut self, other: &Self) {
        other.0.iter().for_each(|name| self.add(name.clone()));
    }

    /// The current statements.
    pub fn iter(&self) -> impl Iterator<Item = &ShownName> {
        self.0.iter().map(|name| &name.stated)
    }

    /// The key of every name that a place has or had besides its id, with the place's current statement.
    pub fn aliases(&self) -> impl Iterator<Item = (PlaceKey, &ShownName)> {
        self.0.iter().flat_map(|name| {
            let keys = name.former.iter().cloned().chain([name.stated.name_key()]);
            keys.filter(|key| *key != name.key).map(|key| (key, &name.stated))
        })
    }

    /// The statement about `key`, if there is one.
    pub fn get(&self, key: &PlaceKey) -> Option<&ShownName> {
        self.position(key).ok().map(|known| &self.0[known].stated)
    }

    /// The new name of the venue with the id `venue`, if it has one.
    pub fn venue(&self, venue: Option<&str>) -> Option<&str> {
        self.new_name(venue, None, venue?)
    }

    /// The new name of the hall with the id `hall`, if it has one.
    pub fn hall(&self, venue: Option<&str>, hall: &str) -> Option<&str> {
        self.new_name(venue, Some(hall), hall)
    }

    fn new_name(&self, venue: Option<&str>, hall: Option<&str>, id: &str) -> Option<&str> {
        if self.is_empty() {
            return None;
        }
        self.get(&PlaceKey::new(venue, hall)).map(|stated| stated.name.as_str()).filter(|name| *name != id)
    }

    fn position(&self, key: &PlaceKey) -> Result<usize, usize> {
        self.0.binary_search_by(|name| name.key.cmp(key))
    }
}
