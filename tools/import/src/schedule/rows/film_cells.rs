//! Reads what a row says about its film.

use usher_events::plan::Titles;

use super::{RowReader, TITLE_ROLES, checked_name};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::is_in_word_list;
use crate::schedule::cells;
use crate::schedule::films::{ENGLISH, Film, KOREAN, RowFilm};
use crate::schedule::headings::Role;
use crate::sheet::values::{is_missing, narrow};
use crate::sheet::{Row, is_hangul};

/// What people write for a film that has no code yet. As a code, it would make all such films one.
const NO_CODE_WORDS: &str = "0 ? na none tba tbc tbd 미정 없음";

impl RowReader<'_> {
    /// Returns whether `row` has a film of its own, and does not continue the one above.
    pub(super) fn names_film(&self, row: &Row) -> bool {
        let columns = self.columns;
        let code = columns.cell(row, Role::FilmCode);
        let mut titles = TITLE_ROLES.into_iter().filter(|role| columns.has(*role)).peekable();
        let has_other_code = titles.peek().is_none() || self.above.get(&Role::FilmCode) != Some(&code);
        titles.any(|role| !columns.cell(row, role).is_empty()) || (!code.is_empty() && has_other_code)
    }

    pub(super) fn film(&self) -> Result<RowFilm, ImportError> {
        let (title, titles) = self.titles()?;
        let film_code =
            self.detail(Role::FilmCode)?.filter(|code| !is_in_word_list(&code.to_lowercase(), NO_CODE_WORDS));
        if title.is_empty() && film_code.is_none() {
            let role = TITLE_ROLES.into_iter().find(|role| self.columns.has(*role));
            return Err(self.empty_cell_error(role.unwrap_or(Role::FilmCode)));
        }

        let age_rating = self.detail(Role::AgeRating)?;
        let distributor = self.detail(Role::Distributor)?;
        let formats = self.formats.iter().filter(|cell| !cells::is_blank(cell));
        let formats = formats.map(|cell| checked_name(cell)).collect::<Result<_, _>>()?;
        Ok(RowFilm::new(&Film { title, titles, film_code, age_rating, distributor }, formats))
    }

    /// Returns a cell that may have any text, unless that stands for no value.
    pub(super) fn detail(&self, role: Role) -> Result<Option<String>, ImportError> {
        Ok(self.optional_name(role)?.filter(|text| !is_missing(text)))
    }

    /// Returns the main title and its translations. Beside a Korean title, the other one is the main title, as in the
    /// console's form. Any other title beside an English one is the main title, because its language is not known.
    fn titles(&self) -> Result<(String, Titles), ImportError> {
        let title = |role| checked_name(&narrow(self.cell(role)));
        let mut others = [title(Role::Film)?, title(Role::TranslatedTitle)?];
        others.sort_by_key(|title| (title.is_empty(), title.contains(is_hangul)));
        let [first, second] = others;
        if !second.is_empty() && second != first && !second.contains(is_hangul) {
            return Err(ImportError::new(Cause::UnknownLanguage, &[&self.cell(Role::TranslatedTitle)]));
        }

        let english = title(Role::EnglishTitle)?;
        let korean = Some(title(Role::KoreanTitle)?).filter(|title| !title.is_empty()).unwrap_or(second);
        if !first.is_empty() && !first.contains(is_hangul) && !korean.is_empty() {
            let translations = [(ENGLISH, english), (KOREAN, korean)].into_iter();
            let others = translations.filter(|(_, title)| !title.is_empty() && *title != first);
            let titles = others.map(|(language, title)| (language.to_owned(), title)).collect();
            return Ok((first, titles));
        }

        let (main, language, translation) = match (first.is_empty(), english.is_empty()) {
            (true, _) => (english, KOREAN, korean),
            (false, true) => (first, KOREAN, korean),
            (false, false) if first.contains(is_hangul) => (english, KOREAN, first),
            (false, false) => (first, ENGLISH, english),
        };

        Ok(if main.is_empty() {
            (translation, Titles::new())
        } else if translation.is_empty() || translation == main {
            (main, Titles::new())
        } else {
            (main, Titles::from([(language.to_owned(), translation)]))
        })
    }
}
