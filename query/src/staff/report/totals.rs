//! Ticket sales by film and by day. The day is the venue's business day.

use std::collections::BTreeMap;

use jiff::civil::{Date, DateTime};
use serde::Serialize;
use usher_events::calendar::{business_day, local_time};
use usher_events::film::{Film, OpeningFilms};
use usher_events::plan::{Showing, Titles};
use utoipa::ToSchema;

use crate::staff::sales::ShowingSales;
use crate::staff::sales::tickets::{Subtotal, TicketTotals, add_missing_titles};
use crate::timetable::film_title;

/// The booked seats of all showings that have the same film code, or else the same title.
#[derive(Serialize, ToSchema)]
pub(super) struct FilmSales {
    /// The showings' title, without its format if the film has a code. Two films can have the same one.
    #[schema(example = "Northern Lights")]
    film: String,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false, example = json!({"ko": "노던 라이츠"}))]
    titles: Titles,
    /// The film's code, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "20361234")]
    film_code: Option<String>,
    /// The film's distributor. Omitted if its showings name none, or several.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Pictures")]
    distributor: Option<String>,
    #[serde(flatten)]
    totals: TicketTotals,
    /// The film's booked seats by the business day of their showing, earliest first.
    days: Vec<DaySales>,
}

/// The booked seats of the showings that start on one day.
#[derive(Serialize, ToSchema)]
pub(super) struct DaySales {
    /// The business day, which runs from 05:00 to 05:00 in each showing's time zone, or in UTC if it has none.
    #[schema(value_type = String, format = Date, example = "2026-03-02")]
    day: Date,
    #[serde(flatten)]
    totals: TicketTotals,
}

/// The booked seats whose price staff took at the venue on one day. Seats that have been cancelled since do not count.
#[derive(Serialize, ToSchema)]
pub(super) struct DayCollection {
    /// The business day of the payment; null for box office sales that an early release stored without a time.
    #[schema(value_type = Option<String>, format = Date, required = true, example = "2026-03-02")]
    day: Option<Date>,
    #[serde(flatten)]
    collected: Subtotal,
}

/// Returns what was collected at the venue on each day, earliest first.
pub(super) fn collected_by_day(showings: &[ShowingSales]) -> Vec<DayCollection> {
    let mut days = BTreeMap::<_, Subtotal>::new();
    for (day, collected) in showings.iter().flat_map(|showing| &showing.tickets().collected_by_day) {
        days.entry(*day).or_default().add_subtotal(collected);
    }
    days.into_iter().map(|(day, collected)| DayCollection { day, collected }).collect()
}

/// Returns the sales of every film that has a showing, ordered by title. A film without bookings has no days.
pub(super) fn by_film(showings: &[ShowingSales]) -> Vec<FilmSales> {
    let films = ReportFilms::new(showings);
    let film_sales = |((name, film), showings): (_, Vec<&ShowingSales>)| {
        let mut titles = Titles::new();
        showings.iter().for_each(|showing| add_missing_titles(&mut titles, &showing.info.titles));
        titles.values_mut().for_each(|title| *title = name_of(&film, title).to_owned());

        FilmSales {
            film: name,
            titles,
            film_code: film.code().map(str::to_owned),
            distributor: films.all.only_distributor(&film).map(str::to_owned),
            totals: totals(&showings),
            days: by_day(showings),
        }
    };
    // List a cancelled showing while it still has bookings: the writer cancels the showing before its bookings.
    let listed = showings.iter().filter(|showing| !showing.info.cancelled || !showing.tickets().is_empty());
    group(listed, |showing| films.named_film_of(showing)).into_iter().map(film_sales).collect()
}

/// Returns the sales of each day that has any, earliest first.
pub(super) fn by_day<'a>(showings: impl IntoIterator<Item = &'a ShowingSales>) -> Vec<DaySales> {
    let booked = showings.into_iter().filter(|showing| !showing.tickets().is_empty());
    let days = group(booked, |showing| business_day(local_start(showing)));
    days.into_iter().map(|(day, showings)| DaySales { day, totals: totals(&showings) }).collect()
}

fn totals(showings: &[&ShowingSales]) -> TicketTotals {
    TicketTotals::of(showings.iter().map(|showing| showing.tickets()))
}

pub(super) fn group<'a, Key: Ord>(
    showings: impl IntoIterator<Item = &'a ShowingSales>,
    key_of: impl Fn(&'a Showing) -> Key,
) -> BTreeMap<Key, Vec<&'a ShowingSales>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for showing in showings {
        groups.entry(key_of(&showing.info)).or_default().push(showing);
    }
    groups
}

/// An opening's films, each named after its first showing.
pub(super) struct ReportFilms<'a> {
    pub(super) all: OpeningFilms<'a>,
    names: BTreeMap<Film<'a>, String>,
}

impl<'a> ReportFilms<'a> {
    pub(super) fn new(showings: &'a [ShowingSales]) -> Self {
        let showings = showings.iter().map(|showing| &*showing.info);
        let all = OpeningFilms::new(showings.clone());

        let mut names = BTreeMap::new();
        for showing in showings {
            let name = |film: &Film<'_>| name_of(film, &all.spelling(&showing.title)).to_owned();
            names.entry(all.film_of(showing)).or_insert_with_key(name);
        }
        Self { all, names }
    }

    /// Returns a showing's film after its name, so that films sort by name.
    pub(super) fn named_film_of(&self, showing: &'a Showing) -> (String, Film<'a>) {
        let film = self.all.film_of(showing);
        (self.names.get(&film).unwrap_or(&showing.title).clone(), film)
    }
}

/// A code covers all of a film's formats, so its name must not claim one.
fn name_of<'a>(film: &Film<'_>, title: &'a str) -> &'a str {
    if film.code().is_some() { film_title(title) } else { title }
}

pub(super) fn local_start(showing: &Showing) -> DateTime {
    local_time(showing.starts_at, showing.time_zone.as_deref())
}
