//! Finds films by their codes and titles.

use std::collections::{HashMap, HashSet};

use super::{Film, title_key};

/// Several films have the title, and nothing says which is meant.
pub(super) struct Ambiguous;

/// The films of one source, such as a file's rows. Where two descriptions of a film differ, the first counts.
#[derive(Default)]
pub(super) struct Catalogue {
    /// Has each title with and without its format.
    by_title: HashMap<String, Result<Film, Ambiguous>>,
    by_code_and_title: HashMap<(String, String), Film>,
    /// The titles of these films have no format.
    by_code: HashMap<String, Film>,
}

impl Catalogue {
    /// Takes each film with the words of its row's format columns.
    pub(super) fn new<'a>(films: impl IntoIterator<Item = (&'a Film, &'a [String])>) -> Self {
        let mut catalogue = Self::default();
        let mut seen = HashSet::new();
        for (film, formats) in films.into_iter().filter(|described| seen.insert(*described)) {
            let plain = film.without_format(formats);
            catalogue.add_titles(film);
            catalogue.add_titles(&plain);
            if let Some(code) = &film.film_code {
                catalogue.by_code.entry(code.clone()).or_default().merge(&plain);
            }
        }
        catalogue
    }

    fn add_titles(&mut self, film: &Film) {
        for key in film.title_keys() {
            if let Some(code) = &film.film_code {
                self.by_code_and_title.entry((code.clone(), key.clone())).or_default().merge(film);
            }

            let found = self.by_title.entry(key).or_insert_with(|| Ok(film.clone()));
            match found {
                Ok(known) if known.may_be(film) => known.merge(film),
                _ => *found = Err(Ambiguous),
            }
        }
    }

    /// Finds the film that shares a title with `film`, unless its code or its other titles make it another one.
    pub(super) fn with_title_of(&self, film: &Film) -> Result<Option<&Film>, Ambiguous> {
        for key in film.title_keys() {
            let coded =
                film.film_code.clone().and_then(|code| self.by_code_and_title.get(&(code, key.clone())));
            match (coded, self.by_title.get(&key)) {
                (Some(known), _) => return Ok(Some(known)),
                (None, Some(Ok(known))) if known.may_be(film) => return Ok(Some(known)),
                (None, Some(Err(Ambiguous))) if film.film_code.is_none() => return Err(Ambiguous),
                _ => {}
            }
        }
        Ok(None)
    }

    pub(super) fn with_code_of(&self, film: &Film) -> Option<&Film> {
        self.by_code.get(film.film_code.as_ref()?)
    }

    /// Returns whether a film with another code has the title of `film`.
    pub(super) fn has_namesake_of(&self, film: &Film) -> bool {
        let found = self.by_title.get(&title_key(&film.title));
        found.is_some_and(|found| !found.as_ref().is_ok_and(|known| known.may_be(film)))
    }
}
