//! Which showings are of the same film: those with the same code, or else with the same title. Titles that differ only in
//! case and spacing, as Korean ones often do, are one. Translations never decide.

use std::collections::{BTreeMap, BTreeSet};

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

/// Returns the code of a showing's film, given the codes of all showings with its title. A showing without a code joins
/// the only coded film of its title, and is never guessed to be one of several.
pub fn film_code_of<'a>(
    stated: Option<&'a str>,
    codes_of_title: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    stated.or_else(|| only(codes_of_title))
}

/// Returns the text that all of `texts` equal, if there is one.
fn only<'a>(texts: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let mut texts = texts.into_iter();
    texts.next().filter(|first| texts.all(|other| other == *first))
}

/// What a showing states about its film.
#[derive(Debug, Clone, Copy)]
pub struct StatedFilm<'a> {
    /// The showing's main title.
    pub title: &'a str,
    /// The film's code.
    pub code: Option<&'a str>,
    /// The film's distributor.
    pub distributor: Option<&'a str>,
}

impl<'a> From<&'a Showing> for StatedFilm<'a> {
    fn from(showing: &'a Showing) -> Self {
        Self {
            title: &showing.title,
            code: showing.film_code.as_deref(),
            distributor: showing.distributor.as_deref(),
        }
    }
}

/// Identifies a film within an opening.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Film<'a> {
    /// By its code.
    Code(&'a str),
    /// By the [`film_key`] of its title.
    Title(String),
}

impl<'a> Film<'a> {
    /// The film's code, if it has one.
    pub fn code(&self) -> Option<&'a str> {
        if let Self::Code(code) = self { Some(code) } else { None }
    }
}

/// An opening's films, as its reports and tables count them.
#[derive(Debug, Default)]
pub struct OpeningFilms<'a> {
    /// The first spelling of each title, and its codes, by [`film_key`].
    titles: BTreeMap<String, (String, BTreeSet<&'a str>)>,
    distributors: BTreeMap<Film<'a>, BTreeSet<&'a str>>,
}

impl<'a> OpeningFilms<'a> {
    /// Takes the showings in the order in which they were added.
    pub fn new(showings: impl IntoIterator<Item = impl Into<StatedFilm<'a>>>) -> Self {
        let showings = Vec::from_iter(showings.into_iter().map(Into::into));
        let mut films = Self::default();
        for StatedFilm { title, code, .. } in &showings {
            let known = films.titles.entry(film_key(title));
            known.or_insert_with(|| (film_spelling(title), BTreeSet::new())).1.extend(code);
        }

        for showing in showings {
            if let Some(distributor) = showing.distributor {
                films.distributors.entry(films.film_of(showing)).or_default().insert(distributor);
            }
        }
        films
    }

    /// Returns `title` as the first showing with that title spells it.
    pub fn spelling(&self, title: &str) -> String {
        self.titles.get(&film_key(title)).map_or(title, |(spelling, _)| spelling).to_owned()
    }

    /// Returns the film of one of the showings.
    pub fn film_of(&self, showing: impl Into<StatedFilm<'a>>) -> Film<'a> {
        let StatedFilm { title, code, .. } = showing.into();
        let key = film_key(title);
        let codes = self.titles.get(&key).into_iter().flat_map(|(_, codes)| codes).copied();

        film_code_of(code, codes).map_or(Film::Title(key), Film::Code)
    }

    /// Returns the distributor of `film`, unless its showings name several.
    pub fn only_distributor(&self, film: &Film<'a>) -> Option<&'a str> {
        only(self.distributors.get(film)?.iter().copied())
    }

    /// Returns the distributor for whom a showing's tickets count: its own, or else its film's.
    pub fn distributor_of(&self, showing: impl Into<StatedFilm<'a>>) -> Option<&'a str> {
        let showing = showing.into();
        showing.distributor.or_else(|| self.only_distributor(&self.film_of(showing)))
    }
}
