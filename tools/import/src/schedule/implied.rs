//! Finds the date, the hall and the venue of a schedule that has no column for them.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::columns::Columns;
use super::halls::venue_key;
use super::headings::Role;
use super::names::{hall_key, is_numbered_hall, name_key};
use super::rows::Entry;
use super::{Hall, Programme, ScheduleOptions, cells, question};
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};
use crate::sheet::is_hangul;

/// Only this many words of a title are searched for a date or a hall.
const MAX_TITLE_WORDS: usize = 20;
/// The most words in a date, as in `Friday, 14th of March 2036`.
const MAX_DATE_WORDS: usize = 5;

fn title_words(text: &str) -> Vec<&str> {
    let words = text.split(|c: char| c.is_whitespace() || "[]<>【】:".contains(c));
    words.filter(|word| !word.is_empty()).take(MAX_TITLE_WORDS).collect()
}

/// Returns the longest date in `text`, and the text's other words.
pub(super) fn date_in(text: &str) -> Option<(String, String)> {
    let words = title_words(text);
    (1..=MAX_DATE_WORDS).rev().find_map(|length| {
        let at = words.windows(length).position(|part| cells::date_heading(&part.join(" ")).is_some())?;
        Some((words[at..at + length].join(" "), [&words[..at], &words[at + length..]].concat().join(" ")))
    })
}

/// Returns the date of all showings, or an empty text if the file has its own dates. A date in a title needs an
/// answer, because it may be the first day of a week or the day of printing.
pub(super) fn date<'a>(columns: &Columns<'_>, options: &'a ScheduleOptions) -> Result<&'a str, ImportError> {
    if columns.has_dates() {
        return Ok("");
    }
    if let Some(date) = &options.only_date {
        return Ok(date);
    }
    let is_range = |rest: &str| rest.contains(['~', '–']) || date_in(rest).is_some();
    let has_more_days = columns
        .rows
        .iter()
        .any(|row| row.non_empty_cells().nth(1).is_none() && date_in(&row.text()).is_some());
    let dated = columns.above.iter().filter_map(|row| Some((row.line, date_in(&row.text())?)));
    match &Vec::from_iter(dated)[..] {
        [(line, (date, rest))] if !is_range(rest) && !has_more_days => {
            let choices = [(date, "all showings are on this day")];
            Err(question(Cause::DateInTitle, &[date], MappingField::OnlyDate, choices).at_line(*line))
        }
        _ => Err(ImportError::new(Cause::MissingScheduleColumn, &[&"date"]).at_line(columns.headings.line)),
    }
}

/// Gives each entry of a file without a hall column its hall: the one that the user or a title names, or its venue's
/// only one.
pub(super) fn fill_halls(
    entries: &mut [Entry],
    columns: &Columns<'_>,
    programme: &Programme,
    options: &ScheduleOptions,
) -> Result<(), ImportError> {
    if columns.has(Role::Hall) {
        return Ok(());
    }
    let named = options.only_hall.clone().or_else(|| hall_in_titles(columns));
    let mut by_venue = HashMap::new();
    for entry in entries {
        let hall = match named.as_ref().or(by_venue.get(&entry.venue)) {
            Some(hall) => hall.clone(),
            None => only_hall(entry, columns, programme)?,
        };
        entry.hall.clone_from(&hall);
        by_venue.insert(entry.venue.clone(), hall);
    }
    Ok(())
}

/// Puts a hall that joins a published opening without a venue at the opening's only one. Otherwise it would be another
/// hall than the one that the venue's other openings sell.
pub(super) fn fill_venues(entries: &mut [Entry], programme: &Programme) {
    let venues = HashSet::<_>::from_iter(programme.showings.iter().map(|showing| showing.venue.as_ref()));
    let [Some(venue)] = Vec::from_iter(venues)[..] else { return };
    let unplaced = programme.halls.iter().filter(|hall| programme.is_published() && hall.venue.is_none());
    let names = HashSet::<_>::from_iter(unplaced.flat_map(Hall::name_keys));
    for entry in entries.iter_mut().filter(|it| it.venue.is_none() && names.contains(&hall_key(&it.hall))) {
        entry.venue = Some(venue.clone());
    }
}

fn hall_in_titles(columns: &Columns<'_>) -> Option<String> {
    let mut halls = BTreeMap::new();
    for text in columns.above.iter().map(|row| row.text()) {
        let words = title_words(&text);
        let names = words.windows(1).chain(words.windows(2)).map(|part| part.join(" "));
        for name in names.filter(|name| is_numbered_hall(name)) {
            halls.entry(hall_key(&name)).or_insert(name);
        }
    }
    halls.pop_first().filter(|_| halls.is_empty()).map(|(_, name)| name)
}

fn only_hall(entry: &Entry, columns: &Columns<'_>, programme: &Programme) -> Result<String, ImportError> {
    let mut rooms = BTreeMap::new();
    let are_all_spare = programme.halls.iter().all(Hall::is_spare);
    for hall in programme.halls.iter().filter(|hall| are_all_spare || !hall.is_spare()) {
        let venue = venue_key(hall.venue.as_ref());
        if venue.is_empty() || entry.venue.as_ref().is_none_or(|own| name_key(own) == venue) {
            rooms.insert((venue, hall_key(&hall.name)), hall);
        }
    }
    match Vec::from_iter(rooms.into_values())[..] {
        [] => Ok(if columns.headings.text().contains(is_hangul) { "1관" } else { "Hall 1" }.to_owned()),
        [only] => Ok(only.name.clone()),
        ref several => {
            let choices = several.iter().map(|hall| (&hall.plan, hall.place_name()));
            Err(question(Cause::WhichHall, &[], MappingField::OnlyHall, choices)
                .at_line(columns.headings.line))
        }
    }
}
