//! Ticket sales by film and by day. A film is a showing's title, and the day is the venue's business day.

use std::collections::BTreeMap;

use jiff::civil::{Date, DateTime};
use serde::Serialize;
use usher_events::calendar::{business_day, local_time};
use usher_events::film::FilmNames;
use usher_events::plan::{Showing, Titles};
use utoipa::ToSchema;

use crate::staff::sales::ShowingSales;
use crate::staff::sales::tickets::{Subtotal, TicketTotals, add_missing_titles};

/// The booked seats of all showings that have the same title.
#[derive(Serialize, ToSchema)]
pub(super) struct FilmSales {
    /// The showings' title.
    #[schema(example = "Northern Lights")]
    film: String,
    /// Translations of the title, if any.
    #[serde(skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false, example = json!({"ko": "노던 라이츠"}))]
    titles: Titles,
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
    let film_sales = |(film, showings): (String, Vec<&ShowingSales>)| {
        let mut titles = Titles::new();
        showings.iter().for_each(|showing| add_missing_titles(&mut titles, &showing.info.titles));
        FilmSales { film, titles, totals: totals(&showings), days: by_day(showings) }
    };
    // List a cancelled showing while it still has bookings: the writer cancels the showing before its bookings.
    let listed = showings.iter().filter(|showing| !showing.info.cancelled || !showing.tickets().is_empty());
    group(listed, film_namer(showings)).into_iter().map(film_sales).collect()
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
    key_of: impl Fn(&Showing) -> Key,
) -> BTreeMap<Key, Vec<&'a ShowingSales>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for showing in showings {
        groups.entry(key_of(&showing.info)).or_default().push(showing);
    }
    groups
}

/// Returns a function that maps any of `showings` to its film's name.
pub(super) fn film_namer(showings: &[ShowingSales]) -> impl Fn(&Showing) -> String + use<> {
    let names = FilmNames::new(showings.iter().map(|showing| &*showing.info));
    move |showing: &Showing| names.of(showing)
}

pub(super) fn local_start(showing: &Showing) -> DateTime {
    local_time(showing.starts_at, showing.time_zone.as_deref())
}
