//! Asks about missing and unknown columns. A role is offered only if the column's values fit it.

use std::collections::BTreeMap;

use super::Columns;
use crate::band_names::loose_band_key;
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};
use crate::prices::heading::mentions;
use crate::prices::mentions_band;
use crate::schedule::headings::{Role, is_numbered_start, role_name};
use crate::schedule::names::is_numbered_hall;
use crate::schedule::{Programme, cells, question};
use crate::sheet::is_hangul;

/// Longer values are descriptions, and not the names of halls, venues, bands or formats.
const MAX_LABEL_CHARS: usize = 40;
/// A column of numbers can hold film titles, such as "1917", only if its heading has one of these words.
const FILM_WORDS: &str = "film movie title 영화";
/// Any text can be a region or a detail of a film, so these roles are offered only under a heading with such a word.
const CODE_WORDS: &str = "code id no number key imdb tmdb eidr isan 코드";
const AGE_WORDS: &str = "age rating grade altersfreigabe 등급 연령";
const DISTRIBUTOR_WORDS: &str = "distributor distribution dist studio verleih 배급";
const REGION_WORDS: &str = "region city area state province district 지역 권역 도시 시도";
const OPTIONAL_ROLES: [Role; 13] = [
    Role::Ignored,
    Role::Hall,
    Role::Start,
    Role::End,
    Role::RunningTime,
    Role::Format,
    Role::Band,
    Role::Venue,
    Role::TranslatedTitle,
    Role::FilmCode,
    Role::AgeRating,
    Role::Distributor,
    Role::Region,
];

fn is_name(cell: &str) -> bool {
    !cell.contains("://")
        && !cell.starts_with("www.")
        && !cells::has_clear_times(cell)
        && cells::date_cell(cell).is_none()
}

fn is_label(cell: &str) -> bool {
    is_name(cell) && cell.chars().nth(MAX_LABEL_CHARS).is_none()
}

fn is_word(cell: &str) -> bool {
    is_label(cell) && cell.contains(char::is_alphabetic)
}

impl Columns<'_> {
    pub(super) fn questions(
        &self,
        unknown: &[usize],
        chosen: &BTreeMap<usize, Role>,
        programme: &Programme,
    ) -> Vec<ImportError> {
        // Ignoring such a column would drop showings, and reading it would put them on the wrong day or in the wrong
        // hall.
        let is_unreadable = |at: &&usize| {
            self.has_times(**at)
                && (self.names_day_or_hall(**at) || (self.has(Role::End) && self.is_further_start(**at)))
        };
        if let Some(at) = unknown.iter().find(is_unreadable) {
            return vec![ImportError::new(Cause::UnsupportedLayout, &[&self.label(*at)])];
        }

        if let Some(role) = self.missing_role(unknown, programme) {
            let codes = self.by_role.get(&Role::FilmCode).filter(|_| role == Role::Film);
            let fitting = unknown.iter().filter(|at| self.fits(**at, role, programme));
            return vec![self.ask_for(role, fitting.chain(codes))];
        }

        // A cinema with one site may call its halls theatres.
        if let Some(at) = self.by_role.get(&Role::Venue).filter(|at| !chosen.contains_key(at))
            && !self.has(Role::Hall)
            && !unknown.iter().any(|other| self.fits(*other, Role::Hall, programme))
            && self.may_be_halls(*at, programme)
        {
            return vec![self.ask_for(Role::Hall, [at].into_iter())];
        }

        unknown.iter().map(|at| self.ask_about(*at, programme)).collect()
    }

    /// Returns whether the heading repeats or numbers the starts, as in `Start,End,Start,End`.
    fn is_further_start(&self, at: usize) -> bool {
        let heading = self.headings.cell(at);
        is_numbered_start(heading) || (self.has(Role::Start) && self.repeats_first_start(heading))
    }

    fn names_day_or_hall(&self, at: usize) -> bool {
        let heading = self.headings.cell(at);
        self.is_day(at) || cells::weekday(heading).is_some() || is_numbered_hall(heading)
    }

    fn may_be_halls(&self, at: usize, programme: &Programme) -> bool {
        let values = &self.samples[at];
        !values.iter().all(|cell| programme.has_venue(cell))
            && (values.len() > 1
                || values.iter().any(|cell| programme.has_hall(cell) || is_numbered_hall(cell)))
    }

    /// Returns the first required role that no column has. A missing date is left to the title, unless a column fits.
    fn missing_role(&self, unknown: &[usize], programme: &Programme) -> Option<Role> {
        let is_in_date = self.by_role.get(&Role::Date).is_some_and(|at| self.has_date_and_time(*at));
        let has_only_codes =
            self.has(Role::FilmCode) && !unknown.iter().any(|at| self.fits(*at, Role::Film, programme));
        if ![Role::Film, Role::EnglishTitle, Role::KoreanTitle].into_iter().any(|role| self.has(role))
            && !has_only_codes
        {
            Some(Role::Film)
        } else if !self.has_dates() && unknown.iter().any(|at| self.fits(*at, Role::Date, programme)) {
            Some(Role::Date)
        } else {
            (!self.has(Role::Start) && !is_in_date).then_some(Role::Start)
        }
    }

    fn has_lists(&self, at: usize) -> bool {
        self.samples[at].iter().any(|cell| cells::time_list(cell).is_some_and(|times| times.len() > 1))
    }

    /// Returns whether every time in the column is after its row's only start, or may be on the next morning.
    fn has_ends(&self, at: usize) -> bool {
        let [start] = self.starts[..] else { return self.starts.is_empty() && self.has_times(at) };
        let minutes = |cell| Some(cells::time_cell(cell)?.time?.minutes);
        let mut pairs =
            self.rows.iter().filter_map(|row| minutes(row.cell(start)).zip(minutes(row.cell(at))));
        self.mostly(at, |cell| cells::time_cell(cell).is_some())
            && !self.has_lists(start)
            && !self.has_lists(at)
            && pairs.all(|(start, end)| end > start || end + 12 * 60 <= start)
    }

    /// Returns whether the column's times are far enough from their rows' first starts to be other showings.
    fn has_other_starts(&self, at: usize) -> bool {
        let minutes = |cell| Some(cells::time_cell(cell)?.time?.minutes);
        let first = |row| minutes(self.cell(row, Role::Start));
        let mut pairs = self.rows.iter().filter_map(|row| first(row).zip(minutes(row.cell(at))));
        self.has_times(at) && !self.has(Role::End) && pairs.all(|(one, other)| one.abs_diff(other) > 60)
    }

    fn fits(&self, at: usize, role: Role, programme: &Programme) -> bool {
        let all = |fits: &dyn Fn(&str) -> bool| self.samples[at].iter().all(|cell| fits(cell));
        let is_headed = |known| mentions(self.headings.cell(at), known);
        // The halls of a programme that has none yet can have any name.
        let is_open = programme.draft || programme.halls.is_empty();
        let is_priced = |cell: &str| {
            programme
                .halls
                .iter()
                .flat_map(|hall| hall.bands.keys())
                .any(|band| loose_band_key(band) == loose_band_key(cell))
        };
        let is_in_first_row = || {
            let showings = self
                .rows
                .iter()
                .filter(|row| self.starts.iter().any(|at| cells::has_clear_times(row.cell(*at))));
            showings.take(1).all(|row| !row.cell(at).is_empty())
        };

        match role {
            Role::Ignored => true,
            Role::Start if self.has(role) => self.has_other_starts(at),
            Role::Format => all(&is_word),
            _ if self.has(role) || self.names_day_or_hall(at) => false,
            Role::Film | Role::EnglishTitle | Role::KoreanTitle => {
                mentions(&self.headings.cell(at).replace('_', " "), FILM_WORDS)
                    && all(&|cell| cell.parse::<u64>().is_ok())
                    || all(&is_name) && self.mostly(at, |cell| cell.contains(char::is_alphabetic))
            }
            Role::TranslatedTitle => {
                let is_korean = |at: usize| self.mostly(at, |cell| cell.contains(is_hangul));
                let has_second = self.has(Role::EnglishTitle) || self.has(Role::KoreanTitle);
                all(&is_name)
                    && self.mostly(at, |cell| cell.contains(char::is_alphabetic))
                    && self
                        .by_role
                        .get(&Role::Film)
                        .is_some_and(|film| !has_second && is_korean(*film) != is_korean(at))
            }
            Role::FilmCode => is_headed(CODE_WORDS),
            Role::AgeRating => is_headed(AGE_WORDS),
            Role::Distributor => is_headed(DISTRIBUTOR_WORDS),
            Role::Region => is_headed(REGION_WORDS),
            Role::Hall => {
                is_in_first_row()
                    && (self.mostly(at, |cell| programme.has_hall(cell) || is_numbered_hall(cell))
                        || (is_open && all(&is_label)))
            }
            Role::Venue => {
                let has_venues = programme.halls.iter().any(|hall| hall.venue.is_some());
                is_in_first_row()
                    && (all(&|cell| programme.has_venue(cell)) || ((is_open || !has_venues) && all(&is_word)))
            }
            Role::Band => {
                all(&is_word) && (is_open || self.mostly(at, |cell| is_priced(cell) || mentions_band(cell)))
            }
            Role::Date => self.mostly(at, |cell| cells::date_cell(cell).is_some()),
            Role::Weekday => self.mostly(at, |cell| cells::weekday(cell).is_some()),
            Role::Start => self.mostly(at, |cell| cells::time_list(cell).is_some()),
            Role::End => self.has_ends(at),
            Role::RunningTime => all(&|cell| cells::running_time(cell).is_some()) && !self.has(Role::End),
        }
    }

    fn ask_for<'c>(&self, role: Role, columns: impl Iterator<Item = &'c usize>) -> ImportError {
        let name = role_name(role);
        let choices = columns.map(|at| (format!("{name}={}", at + 1), self.label(*at)));
        question(Cause::MissingScheduleColumn, &[&name], MappingField::ScheduleColumns, choices)
    }

    fn ask_about(&self, at: usize, programme: &Programme) -> ImportError {
        let roles = OPTIONAL_ROLES.into_iter().filter(|role| self.fits(at, *role, programme)).map(role_name);
        question(
            Cause::UnknownScheduleColumn,
            &[&self.label(at), self.samples[at].first().unwrap_or(&"")],
            MappingField::ScheduleColumns,
            roles.map(|name| (format!("{name}={}", at + 1), name)),
        )
    }
}
