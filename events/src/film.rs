//! Which showings are of the same film. Titles that differ only in case and spacing, as Korean ones often do, are one.

use std::collections::BTreeMap;

use crate::plan::Showing;
use crate::text;

fn join_words(title: &str, separator: &str) -> String {
    let mut joined = title.split_whitespace().collect::<Vec<_>>().join(separator);
    text::normalize(&mut joined);
    joined
}

/// Returns the text that all titles of one film share.
pub fn film_key(title: &str) -> String {
    join_words(title, "").to_lowercase()
}

/// Returns `title` with single spaces and composed characters.
pub fn film_spelling(title: &str) -> String {
    join_words(title, " ")
}

/// The names of an opening's films. Each is spelt as in its first showing.
#[derive(Debug)]
pub struct FilmNames(BTreeMap<String, String>);

impl FilmNames {
    /// Takes the showings in the order in which they were added.
    pub fn new<'a>(showings: impl IntoIterator<Item = &'a Showing>) -> Self {
        let mut names = BTreeMap::new();
        for Showing { title, .. } in showings {
            names.entry(film_key(title)).or_insert_with(|| film_spelling(title));
        }
        Self(names)
    }

    /// Returns the name of the film of `showing`.
    pub fn of(&self, showing: &Showing) -> String {
        self.0.get(&film_key(&showing.title)).unwrap_or(&showing.title).clone()
    }
}
