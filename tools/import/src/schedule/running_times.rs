//! Finds a film's running time from its other showings. Only for a showing with an end is it certain which others it
//! overlaps.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use usher_events::time::Timestamp;
use usher_halls::without_format;

use super::ScheduledShowing;
use super::names::tidy;

/// For each title, the number of showings with each length in milliseconds.
#[derive(Default)]
pub(super) struct RunningTimes(HashMap<String, BTreeMap<i64, usize>>);

/// Returns the `titles` as they are, and then without their formats.
fn keys<'a>(titles: impl Iterator<Item = &'a String> + Clone) -> impl Iterator<Item = String> {
    let films = titles.clone().map(|title| without_format(title));
    titles.map(String::as_str).chain(films).map(|title| tidy(title).to_lowercase())
}

impl RunningTimes {
    pub(super) fn of<'a>(showings: impl IntoIterator<Item = &'a ScheduledShowing>) -> Self {
        let mut times = Self::default();
        for showing in showings.into_iter().filter(|showing| !showing.cancelled) {
            times.add(showing.all_titles(), showing.starts_at, showing.ends_at);
        }
        times
    }

    pub(super) fn add<'a>(
        &mut self,
        titles: impl Iterator<Item = &'a String> + Clone,
        start: Timestamp,
        end: Option<Timestamp>,
    ) {
        let Some(length_ms) = end.map(|end| end.ms_since(start)).filter(|ms| *ms > 0) else { return };
        let mut keys = Vec::from_iter(keys(titles));
        keys.sort();
        keys.dedup();
        for key in keys {
            *self.0.entry(key).or_default().entry(length_ms).or_default() += 1;
        }
    }

    /// Uses the film's most common length, and of those the shortest, because a longer one usually includes a talk.
    pub(super) fn end<'a>(
        &self,
        titles: impl Iterator<Item = &'a String> + Clone,
        start: Timestamp,
    ) -> Option<Timestamp> {
        let lengths = keys(titles).find_map(|key| self.0.get(&key))?;
        let (length_ms, _) = lengths.iter().max_by_key(|(ms, count)| (**count, Reverse(**ms)))?;
        Some(Timestamp(start.0.saturating_add(*length_ms)))
    }
}

impl ScheduledShowing {
    pub(super) fn all_titles(&self) -> impl Iterator<Item = &String> + Clone {
        [&self.title].into_iter().chain(self.titles.values())
    }
}
