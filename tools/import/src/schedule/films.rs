//! Decides which film a row means, and whether a showing is of that film.

mod catalogue;
#[cfg(test)]
mod tests;

use std::collections::HashSet;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use usher_events::film::film_key;
use usher_events::limits::MAX_LANGUAGES;
use usher_events::plan::Titles;
use usher_halls::without_format;

use self::catalogue::{Ambiguous, Catalogue};
use super::headings::is_format;
use super::names::tidy;
use super::rows::Entry;
use super::{Programme, ScheduledShowing};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::words;
use crate::sheet::is_hangul;
use crate::sheet::values::narrow;

pub(super) const ENGLISH: &str = "en";
pub(super) const KOREAN: &str = "ko";

/// A film that is on somewhere.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleKnownFilm)]
pub struct KnownFilm {
    #[schema(example = "Paper Moons")]
    pub(super) title: String,
    #[serde(default, deserialize_with = "first_titles")]
    #[schema(value_type = BTreeMap<String, String>, required = false)]
    pub(super) titles: Titles,
    pub(super) film_code: Option<String>,
    pub(super) age_rating: Option<String>,
    pub(super) distributor: Option<String>,
}

/// A film as a row or a showing describes it. The title is empty if a row has only the code. Import marks
/// store a digest of its JSON, so a new field must be skipped when it is empty.
pub(super) type Film = KnownFilm;

/// Refuses more translations than a showing can have. Comparing two films compares every pair of their titles.
pub(super) fn limited_titles<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Titles, D::Error> {
    let titles = Titles::deserialize(deserializer)?;
    match titles.len() {
        0..=MAX_LANGUAGES => Ok(titles),
        count => Err(D::Error::custom(format_args!(
            "{count} languages, but the limit is {MAX_LANGUAGES}; remove some translations"
        ))),
    }
}

/// Keeps as many translations as a showing can have. A listed film has those of all its showings, so it may have more.
fn first_titles<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Titles, D::Error> {
    Ok(Titles::deserialize(deserializer)?.into_iter().take(MAX_LANGUAGES).collect())
}

pub(super) fn title_key(title: &str) -> String {
    film_key(&narrow(title))
}

/// Returns `title` without the formats at its end, such as `(3D)`. `formats` are the words of a row's format columns.
fn without_formats<'a>(title: &'a str, formats: &[String]) -> &'a str {
    let parts = title.strip_suffix(')').and_then(|rest| rest.rsplit_once('('));
    let own = parts
        .filter(|(film, format)| !film.is_empty() && (is_format(format) || *format == formats.join(" ")));
    // A title can have one bracket from its own cell, and one from the format columns.
    without_format(own.map_or(title, |(film, _)| film))
}

/// Appends the formats that `title` does not mention yet: `Dune (3D 자막)`.
fn add_formats(title: &mut String, formats: &[String]) {
    let own = words(title);
    let lacking = formats.iter().filter(|format| !words(format).iter().all(|word| own.contains(word)));
    let lacking = Vec::from_iter(lacking.map(String::as_str)).join(" ");
    if !title.is_empty() && !lacking.is_empty() {
        *title = format!("{title} ({lacking})");
    }
}

impl Film {
    fn of(showing: &ScheduledShowing) -> Self {
        Self {
            title: tidy(&showing.title),
            titles: showing.titles.clone(),
            film_code: showing.film_code.clone(),
            age_rating: showing.age_rating.clone(),
            distributor: showing.distributor.clone(),
        }
    }

    fn title_keys(&self) -> impl Iterator<Item = String> {
        let titles = [&self.title].into_iter().chain(self.titles.values());
        titles.filter(|title| !title.is_empty()).map(|title| title_key(title))
    }

    fn has_title(&self, title: &str) -> bool {
        let key = title_key(title);
        self.title_keys().any(|own| own == key)
    }

    fn with_each_title(&self, change: impl Fn(&mut String)) -> Self {
        let mut film = self.clone();
        film.titles.values_mut().chain([&mut film.title]).for_each(change);
        film
    }

    fn without_format(&self, formats: &[String]) -> Self {
        self.with_each_title(|title| *title = without_formats(title, formats).to_owned())
    }

    /// Returns whether two descriptions that share a title can be of one film. One shared translation is not enough.
    fn may_be(&self, other: &Self) -> bool {
        if let Some((own, theirs)) = self.film_code.as_ref().zip(other.film_code.as_ref()) {
            return own == theirs;
        }
        let covers = |one: &Self, other: &Self| {
            one.has_title(&other.title) && other.titles.values().all(|title| one.has_title(title))
        };
        title_key(&self.title) == title_key(&other.title) || covers(self, other) || covers(other, self)
    }

    fn merge(&mut self, known: &Self) {
        self.add_identity(known);
        self.add_details(known);
    }

    /// Adds the code and the titles that only `known` has, up to the limit of languages. No title is lost, so that a
    /// file can correct one.
    fn add_identity(&mut self, known: &Self) {
        self.film_code = self.film_code.take().or_else(|| known.film_code.clone());
        if known.title.is_empty() {
            return;
        }

        if self.titles.is_empty() && title_key(&self.title) != title_key(&known.title) {
            if self.title.is_empty() || known.has_title(&self.title) {
                self.title.clone_from(&known.title);
            } else if self.title.contains(is_hangul) && !known.title.contains(is_hangul) {
                self.titles
                    .insert(KOREAN.to_owned(), std::mem::replace(&mut self.title, known.title.clone()));
            } else if known.title.contains(is_hangul) && !self.title.contains(is_hangul) {
                self.titles.insert(KOREAN.to_owned(), known.title.clone());
            }
        }

        let new = Vec::from_iter(known.titles.iter().filter(|(_, title)| !self.has_title(title)));
        for (language, title) in new {
            if self.titles.len() < MAX_LANGUAGES {
                self.titles.entry(language.clone()).or_insert_with(|| title.clone());
            }
        }
    }

    fn add_details(&mut self, known: &Self) {
        self.age_rating = self.age_rating.take().or_else(|| known.age_rating.clone());
        self.distributor = self.distributor.take().or_else(|| known.distributor.clone());
    }
}

/// What a file says about a row's film.
#[derive(Clone)]
pub(super) struct RowFilm {
    /// The row's own cells, completed from the file's other rows. Only this changes an existing showing of the film.
    pub(super) stated: Film,
    /// The words of the format columns.
    formats: Vec<String>,
    /// The keys of the titles in the row's own cells.
    written_keys: Vec<String>,
    /// Whether the row has no code, and several films have its title.
    is_ambiguous: bool,
    /// Like `is_ambiguous`, but also for the films that the programme knows. Each call of [`identify`] sets it anew.
    pub(super) is_unidentified: bool,
    /// Whether the film with the row's code has other titles. The row may be another film with a wrong code.
    is_retitled: bool,
}

impl RowFilm {
    pub(super) fn new(written: &Film, formats: Vec<String>) -> Self {
        let stated = written.with_each_title(|title| add_formats(title, &formats));
        let written_keys = stated.title_keys().collect();
        Self {
            stated,
            formats,
            written_keys,
            is_ambiguous: false,
            is_unidentified: false,
            is_retitled: false,
        }
    }

    /// Returns `stated` with what it lacks from the first of `sources` that has it.
    fn complete(&mut self, sources: &[&Catalogue]) -> Film {
        let mut film = self.stated.clone();
        for source in sources {
            self.is_ambiguous = self.is_ambiguous || self.add_by_title(&mut film, source).is_err();
        }

        let plain = film.without_format(&self.formats);
        if !sources.iter().any(|source| source.has_namesake_of(&plain)) {
            for known in sources.iter().filter_map(|source| source.with_code_of(&plain)) {
                let known = self.in_format_of(&film, known);
                self.is_retitled |= !film.title.is_empty()
                    && !known.title.is_empty()
                    && !film.title_keys().any(|key| known.title_keys().any(|other| other == key));
                film.add_identity(&known);
            }
        }

        // The details come last, because an earlier source may have them under a code or a title from a later one.
        let plain = film.without_format(&self.formats);
        for source in sources.iter().filter(|_| !self.is_ambiguous) {
            let by_title = [&film, &plain].map(|film| source.with_title_of(film).ok().flatten());
            for known in by_title.into_iter().chain([source.with_code_of(&plain)]).flatten() {
                film.add_details(known);
            }
        }
        film
    }

    /// Tries the title with its format first, because a dubbed version can have a code and a translation of its own.
    fn add_by_title(&self, film: &mut Film, source: &Catalogue) -> Result<(), Ambiguous> {
        if let Some(known) = source.with_title_of(film)? {
            film.add_identity(known);
        }
        if let Some(known) = source.with_title_of(&film.without_format(&self.formats))? {
            film.add_identity(&self.in_format_of(film, known));
        }
        Ok(())
    }

    /// Gives the titles of `known`, which have no format, that of `film`.
    fn in_format_of(&self, film: &Film, known: &Film) -> Film {
        if film.title.is_empty() {
            return known.with_each_title(|title| add_formats(title, &self.formats));
        }
        let format = film.title.strip_prefix(without_formats(&film.title, &self.formats)).unwrap_or_default();
        known.with_each_title(|title| title.push_str(if title.is_empty() { "" } else { format }))
    }
}

fn catalogue_of_rows(entries: &[Entry]) -> Catalogue {
    Catalogue::new(entries.iter().map(|entry| (&entry.film.stated, &entry.film.formats[..])))
}

fn catalogue_of(films: &[Film]) -> Catalogue {
    Catalogue::new(films.iter().map(|film| (film, &[][..])))
}

/// Completes each row's film from the file's other rows.
pub(super) fn share_among_rows(entries: &mut [Entry]) {
    let file = catalogue_of_rows(entries);
    for Entry { film, .. } in entries {
        film.stated = film.complete(&[&file]);
    }
}

/// Gives each entry the code, titles and details of the known film that it names. It can be called again for a part of
/// the entries, with the programme that they go into.
pub(super) fn identify(entries: &mut [Entry], programme: &Programme) -> Result<(), Vec<ImportError>> {
    // The showings that were added last come first, because a correction leaves past ones as they are.
    let showings = Vec::from_iter(programme.showings.iter().rev().filter(|it| !it.cancelled).map(Film::of));
    let sources = [&catalogue_of_rows(entries), &catalogue_of(&showings), &catalogue_of(&programme.films)];

    let mut errors = Vec::new();
    let mut unknown_codes = HashSet::new();
    for entry in entries {
        let mut row = entry.film.clone();
        let Film { title, titles, film_code, age_rating, distributor } = row.complete(&sources);
        if let Some(code) = film_code.as_ref().filter(|_| title.is_empty())
            && unknown_codes.insert(code.clone())
        {
            errors.push(ImportError::new(Cause::UnknownFilmCode, &[code]).at_line(entry.line));
        }

        entry.film.is_retitled = row.is_retitled;
        entry.film.is_unidentified = row.is_ambiguous && film_code.is_none();
        entry.title = title;
        entry.titles = titles;
        entry.film_code = film_code;
        entry.age_rating = age_rating;
        entry.distributor = distributor;
    }
    if errors.is_empty() { Ok(()) } else { Err(errors) }
}

impl Entry {
    fn identified_film(&self) -> Film {
        Film {
            title: self.title.clone(),
            titles: self.titles.clone(),
            film_code: self.film_code.clone(),
            age_rating: self.age_rating.clone(),
            distributor: self.distributor.clone(),
        }
    }
}

/// Gives `showing` the film of `entry`. A showing that has that film already gets only what the file states, so that
/// importing a file again does not depend on what other openings have learnt since.
pub(super) fn apply_film(showing: &mut ScheduledShowing, entry: &Entry) {
    let old = Film::of(showing);
    let mut film = entry.identified_film();
    if is_same_film(showing, entry) {
        let stated = &entry.film.stated;
        let gets_code = old.film_code.is_none() && stated.film_code.is_some();
        let known = std::mem::replace(&mut film, corrected(&old, stated));
        if gets_code {
            film.merge(&known);
        }
    } else if is_same_film_in_any_format(showing, entry) {
        film.film_code = film.film_code.or_else(|| old.film_code.clone());
        film.add_details(&old);
    }

    if film.title != old.title {
        showing.title = film.title;
    }
    showing.titles = film.titles;
    showing.film_code = film.film_code;
    showing.age_rating = film.age_rating;
    showing.distributor = film.distributor;
}

/// Returns `old` with the values of `stated`. A row that names the film by one of its translations changes no title.
fn corrected(old: &Film, stated: &Film) -> Film {
    let mut film = Film { title: old.title.clone(), titles: old.titles.clone(), ..stated.clone() };
    film.film_code = film.film_code.or_else(|| old.film_code.clone());
    film.add_details(old);

    if title_key(&stated.title) == title_key(&old.title) {
        film.title.clone_from(&stated.title);
    } else if !stated.titles.is_empty() {
        // Releases up to 0.9.0 stored any title beside an English one as Korean.
        film.titles.retain(|_, title| title_key(title) != title_key(&stated.title));
        film.title.clone_from(&stated.title);
    }
    film.titles.extend(stated.titles.clone());
    film
}

fn has_same_code(showing: &ScheduledShowing, entry: &Entry) -> Option<bool> {
    Some(showing.film_code.as_ref()? == entry.film_code.as_ref()?)
}

/// Returns whether buyers would see the film that they paid for, in the same format. An equal code is not enough,
/// because somebody who replaces a row's title may forget its code.
pub(super) fn is_same_film(showing: &ScheduledShowing, entry: &Entry) -> bool {
    let identified = entry.all_titles().filter(|_| !entry.film.is_retitled).map(|title| title_key(title));
    let keys = Vec::from_iter(identified.chain(entry.film.written_keys.iter().cloned()));
    has_same_code(showing, entry) != Some(false)
        && showing.all_titles().any(|title| keys.contains(&title_key(title)))
}

pub(super) fn is_same_film_in_any_format(showing: &ScheduledShowing, entry: &Entry) -> bool {
    has_same_code(showing, entry).unwrap_or_else(|| {
        let key = |title: &String| title_key(without_formats(title.trim(), &entry.film.formats));
        let keys = Vec::from_iter(entry.all_titles().map(key));
        showing.all_titles().any(|title| keys.contains(&key(title)))
    })
}
