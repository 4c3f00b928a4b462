//! Builds the table of showings, and describes a showing for other tables.

use usher_events::calendar::{business_day_at, showing_end};
use usher_events::film::{OpeningFilms, film_key};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::ColumnType::{Text, Time, Whole, Yes};
use super::bookings::GuestCounts;
use super::{Cell, Row, Table, TableSource, time_cell};
use crate::halls::{Halls, ShowingState};
use crate::history::History;

/// The values of a showing that tables derive rather than copy.
pub(super) struct ShowingFacts<'a> {
    /// The hall's name, or its plan's id if it has none.
    pub(super) hall: &'a str,
    pub(super) venue_name: Option<&'a str>,
    pub(super) hall_name: &'a str,
    pub(super) ends_at: Cell,
    pub(super) business_day: Cell,
    pub(super) film: String,
    pub(super) film_key: String,
    pub(super) film_code: Option<&'a str>,
    pub(super) distributor: Option<&'a str>,
    time_zone: Option<&'a str>,
}

impl<'a> ShowingFacts<'a> {
    /// Returns the facts of each showing, by showing index.
    pub(super) fn of_all(history: &'a History) -> Vec<Self> {
        let policy = history.policies().last().map(|(_, policy)| policy.clone()).unwrap_or_default();
        let films = OpeningFilms::new(history.halls.showings.iter().map(|shown| &shown.showing));
        history.halls.showings.iter().map(|shown| Self::new(&history.halls, shown, &policy, &films)).collect()
    }

    fn new(
        halls: &'a Halls,
        ShowingState { showing, hall, .. }: &'a ShowingState,
        policy: &Policy,
        films: &OpeningFilms<'a>,
    ) -> Self {
        let time_zone = showing.time_zone.as_deref();
        let venue = showing.venue.as_deref();
        let hall = Some(hall.name()).filter(|name| !name.trim().is_empty()).unwrap_or(showing.plan.as_str());
        Self {
            hall,
            venue_name: halls.venue_name(venue),
            hall_name: halls.names.hall(venue, hall).unwrap_or(hall),
            ends_at: time_cell(showing_end(showing, policy)),
            business_day: day_text(showing.starts_at, time_zone).into(),
            film: films.spelling(&showing.title),
            film_key: film_key(&showing.title),
            film_code: films.film_of(showing).code(),
            distributor: films.distributor_of(showing),
            time_zone,
        }
    }

    /// Returns the business day of `at` at the showing's venue.
    pub(super) fn business_day_of(&self, at: Timestamp) -> Option<String> {
        day_text(at, self.time_zone)
    }
}

/// Returns `None` for a day before year 1, as the SQL views do.
fn day_text(at: Timestamp, time_zone: Option<&str>) -> Option<String> {
    let day = business_day_at(at, time_zone);
    (day.year() > 0).then(|| day.to_string())
}

pub(super) fn showings_table(source: &TableSource) -> Table<'_> {
    let TableSource { history, ledger_details, .. } = source;
    let facts = ShowingFacts::of_all(history);
    let row = move |((at, ShowingState { showing, .. }), guests): ((u32, &ShowingState), GuestCounts)| {
        let states = history.seats_at(at, history.last.0.offset + 1);
        let count = |wanted| states.iter().filter(|state| **state == wanted).count();
        let withheld = ledger_details.withheld_seats.get(&showing.showing).map_or(0, |seats| seats.len());
        let no_shows = guests.sold + guests.house_booked - guests.checked_in;
        let facts = &facts[at as usize];
        let blocked = count(SeatState::Blocked).saturating_sub(withheld);
        let capacity = match (showing.cancelled, showing.sale_ended) {
            (true, _) => 0,
            (false, true) => count(SeatState::Held) + count(SeatState::Booked),
            (false, false) => states.len() - blocked,
        };

        let row: Row = vec![
            showing.showing.as_str().into(),
            showing.title.as_str().into(),
            time_cell(showing.starts_at),
            facts.ends_at.clone(),
            facts.business_day.clone(),
            showing.time_zone.clone().into(),
            showing.venue.clone().into(),
            facts.hall.into(),
            showing.region.clone().into(),
            showing.external_id.clone().into(),
            showing.cancelled.into(),
            capacity.into(),
            states.len().into(),
            blocked.into(),
            withheld.into(),
            count(SeatState::Free).into(),
            count(SeatState::Held).into(),
            guests.sold.into(),
            guests.house_booked.into(),
            guests.checked_in.into(),
            (guests.checked_in > 0).then_some(no_shows).into(),
            facts.venue_name.into(),
            facts.hall_name.into(),
            showing.shares_hall.into(),
            showing.sale_ended.into(),
            showing.film_code.clone().into(),
            showing.age_rating.clone().into(),
            showing.distributor.clone().into(),
        ];
        row
    };

    let columns = &[
        ("showing", Text),
        ("title", Text),
        ("starts_at", Time),
        ("ends_at", Time),
        ("business_day", Text),
        ("time_zone", Text),
        ("venue", Text),
        ("hall", Text),
        ("region", Text),
        ("external_id", Text),
        ("cancelled", Yes),
        ("capacity", Whole),
        ("total_seats", Whole),
        ("blocked", Whole),
        ("withheld", Whole),
        ("free", Whole),
        ("held", Whole),
        ("sold", Whole),
        ("house_booked", Whole),
        ("checked_in", Whole),
        ("no_shows", Whole),
        ("venue_name", Text),
        ("hall_name", Text),
        ("shares_hall", Yes),
        ("sale_ended", Yes),
        ("film_code", Text),
        ("age_rating", Text),
        ("distributor", Text),
    ];
    let rows = (0..).zip(&history.halls.showings).zip(source.guest_counts()).map(row);
    Table::with_added_columns(history, "showings_v2", columns, 7, rows)
}
