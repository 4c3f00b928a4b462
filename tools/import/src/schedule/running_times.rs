//! Finds a film's running time from its other showings. Only for a showing with an end is it certain which others it
//! overlaps.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use usher_events::time::Timestamp;
use usher_halls::without_format;

use super::ScheduledShowing;
use super::films::title_key;
use super::rows::Entry;

/// Which showings of a title count. Two films can have one title.
#[derive(PartialEq, Eq, Hash)]
enum Codes {
    Any,
    Only(Option<String>),
}

/// For each title, the number of showings with each length in milliseconds.
#[derive(Default)]
pub(super) struct RunningTimes(HashMap<(Codes, String), BTreeMap<i64, usize>>);

/// Returns the keys of the `titles` as they are, and then without their formats.
fn keys<'a>(titles: impl Iterator<Item = &'a String> + Clone) -> Vec<String> {
    let films = titles.clone().map(|title| without_format(title));
    titles.map(String::as_str).chain(films).map(title_key).collect()
}

impl RunningTimes {
    pub(super) fn of<'a>(showings: impl IntoIterator<Item = &'a ScheduledShowing>) -> Self {
        let mut times = Self::default();
        for showing in showings.into_iter().filter(|showing| !showing.cancelled) {
            times.count(
                showing.film_code.as_ref(),
                keys(showing.all_titles()),
                showing.starts_at,
                showing.ends_at,
            );
        }
        times
    }

    pub(super) fn add_row(&mut self, entry: &Entry, start: Timestamp, end: Option<Timestamp>) {
        self.count(entry.film_code.as_ref(), keys(entry.all_titles()), start, end);
    }

    pub(super) fn end_of_row(&self, entry: &Entry, start: Timestamp) -> Option<Timestamp> {
        self.usual_end(entry.film_code.as_ref(), keys(entry.all_titles()), start)
    }

    pub(super) fn end_of(&self, showing: &ScheduledShowing) -> Option<Timestamp> {
        self.usual_end(showing.film_code.as_ref(), keys(showing.all_titles()), showing.starts_at)
    }

    fn count(
        &mut self,
        code: Option<&String>,
        mut keys: Vec<String>,
        start: Timestamp,
        end: Option<Timestamp>,
    ) {
        let Some(length_ms) = end.map(|end| end.ms_since(start)).filter(|ms| *ms > 0) else { return };
        keys.sort();
        keys.dedup();
        for key in keys {
            for codes in [Codes::Any, Codes::Only(code.cloned())] {
                *self.0.entry((codes, key.clone())).or_default().entry(length_ms).or_default() += 1;
            }
        }
    }

    /// Uses the film's most common length, and of those the shortest, because a longer one usually includes a talk.
    fn usual_end(&self, code: Option<&String>, keys: Vec<String>, start: Timestamp) -> Option<Timestamp> {
        let lengths = keys.into_iter().find_map(|key| {
            let of = |codes| self.0.get(&(codes, key.clone()));
            match code {
                Some(code) => of(Codes::Only(Some(code.clone()))).or_else(|| of(Codes::Only(None))),
                None => of(Codes::Any),
            }
        })?;
        let (length_ms, _) = lengths.iter().max_by_key(|(ms, count)| (**count, Reverse(**ms)))?;
        Some(Timestamp(start.0.saturating_add(*length_ms)))
    }
}

impl ScheduledShowing {
    pub(super) fn all_titles(&self) -> impl Iterator<Item = &String> + Clone {
        [&self.title].into_iter().chain(self.titles.values())
    }
}
