//! The fields that listed bookings, holds and refunds share: a showing's seats, with labels and prices.

use std::collections::{BTreeSet, HashMap};

use serde::Serialize;
use usher_events::ids::{OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Money, SeatLabel, Showing};
use usher_events::prices::Fares;
use usher_projector::page::Page;
use usher_projector::store::{AsOf, Takeover, ViewError};
use utoipa::ToSchema;

use super::PageResult;
use crate::staff::spreadsheet::{self, DecimalSeparator};
use crate::state::QueryState;

/// The maximum number of attempts to read a page while showings change halls. The request then gets 503.
const MAX_PAGE_READS: usize = 3;

/// Seats of a showing.
#[derive(Serialize, ToSchema)]
#[schema(as = Seated)]
pub(crate) struct PricedSeats {
    #[schema(value_type = String, example = "gangnam-1-1900")]
    pub(super) showing: ShowingId,
    #[serde(skip)]
    pub(super) title: String,
    /// The hall's name, or its plan's id if it has none.
    #[serde(skip)]
    pub(super) hall: String,
    #[serde(skip)]
    pub(super) venue: Option<String>,
    /// Set only in a download, and only if the hall has been renamed.
    #[serde(skip)]
    pub(super) hall_name: Option<String>,
    #[schema(value_type = Vec<String>, example = json!(["G7", "G8"]))]
    pub(super) seats: Vec<SeatId>,
    /// Each seat's label, ticket type and price.
    pub(super) places: Vec<SeatLabel>,
    /// Sum of the seats' prices; null if they are unknown.
    #[schema(required = true)]
    pub(super) amount: Option<Money>,
}

impl PricedSeats {
    pub(super) fn seat_labels(&self) -> String {
        self.places.iter().map(SeatLabel::text).collect::<Vec<_>>().join(", ")
    }

    /// Returns the seats' ticket types, comma-separated and in seat order.
    pub(super) fn ticket_types(&self) -> String {
        self.places.iter().filter_map(|place| place.ticket_type.as_deref()).collect::<Vec<_>>().join(", ")
    }

    pub(super) fn amount_cell(&self, decimal: DecimalSeparator) -> String {
        self.amount.as_ref().map(|money| spreadsheet::format_amount(money, decimal)).unwrap_or_default()
    }

    pub(super) fn currency(&self) -> String {
        self.amount.as_ref().map(|money| money.currency.clone()).unwrap_or_default()
    }
}

/// A function that returns a row's showing, seats and fares, plus the original seating plan if the showing
/// has since been given another.
type SeatExtractor<View> = fn(&View) -> (&ShowingId, &[SeatId], &Fares, Option<&PlanName>);

impl QueryState {
    /// Reads a page and its rows' showings, so that each row's seats belong to its showing's plan.
    async fn page_with_showings<View, Read: Future<Output = PageResult<View>>>(
        &self,
        opening: &OpeningId,
        only: Option<&ShowingId>,
        read_page: impl Fn() -> Read,
        seats_of: SeatExtractor<View>,
    ) -> Result<(AsOf<Page<View>>, Vec<Showing>), ViewError> {
        let page = read_page().await?;
        let ids = BTreeSet::from_iter(page.value.rows.iter().map(|view| seats_of(view).0.clone()));
        if ids.is_empty() {
            return Ok((page, Vec::new()));
        }

        let partition = self.partition_of(opening);
        let showings = self.bookings.showings_of(opening, partition, &Vec::from_iter(ids)).await?;
        if showings.position == page.position {
            return Ok((page, showings.value));
        }

        // The view advanced between the two reads, so a showing may have changed its hall.
        self.page_between_showings(opening, only, read_page).await
    }

    /// Reads all showings that the page can have, before and after it, until none has changed its hall meanwhile.
    async fn page_between_showings<View, Read: Future<Output = PageResult<View>>>(
        &self,
        opening: &OpeningId,
        only: Option<&ShowingId>,
        read_page: impl Fn() -> Read,
    ) -> Result<(AsOf<Page<View>>, Vec<Showing>), ViewError> {
        let partition = self.partition_of(opening);
        let read_showings = || match only {
            Some(id) => self.bookings.showings_of(opening, partition, std::slice::from_ref(id)),
            None => self.bookings.showings(opening, partition),
        };

        let mut before = read_showings().await?;
        for _ in 0..MAX_PAGE_READS {
            let page = read_page().await?;
            if page.position == before.position {
                return Ok((page, before.value));
            }
            let after = read_showings().await?;
            // Zipping pairs each showing with itself, because showings keep their order and are never removed.
            if before.value.iter().zip(&after.value).all(|(old, new)| old.plan == new.plan) {
                return Ok((page, after.value));
            }
            before = after;
        }
        Err(ViewError { view: "booking view", reason: "showings keep changing their halls".to_owned() })
    }

    /// Reads a page of view rows and converts them to list rows, adding seat labels and prices. `only` is the showing
    /// of all rows, if the list is filtered by one, as every door's is.
    pub(super) async fn with_priced_seats<View, Row, Read: Future<Output = PageResult<View>>>(
        &self,
        opening: &OpeningId,
        only: Option<&ShowingId>,
        read_page: impl Fn() -> Read,
        seats_of: SeatExtractor<View>,
        row: impl Fn(View, PricedSeats, Option<Takeover>) -> Row,
    ) -> PageResult<Row> {
        let (mut found, showings) = self.page_with_showings(opening, only, read_page, seats_of).await?;
        let showings: HashMap<_, _> =
            showings.iter().map(|showing_info| (&showing_info.showing, showing_info)).collect();

        let mut rows = Vec::with_capacity(found.value.rows.len());
        for view in std::mem::take(&mut found.value.rows) {
            let (showing, seats, fares, former) = seats_of(&view);
            let showing_info = showings.get(showing);
            let (hall, places, amount) = match former.or(showing_info.map(|showing_info| &showing_info.plan))
            {
                Some(plan) => {
                    let hall = self.seat_names.hall(opening, plan).await?;
                    let name = if hall.name.trim().is_empty() { plan.as_str() } else { hall.name.as_str() };
                    (name.to_owned(), fares.priced(hall.labels(seats)), hall.total(seats, fares))
                }
                None => (String::new(), Vec::new(), None),
            };

            let title = showing_info.map(|showing_info| showing_info.title.clone()).unwrap_or_default();
            let venue = showing_info.and_then(|showing_info| showing_info.venue.clone());
            let seated = PricedSeats {
                showing: showing.clone(),
                title,
                hall,
                venue,
                hall_name: None,
                seats: seats.to_vec(),
                amount,
                places,
            };
            rows.push(row(view, seated, found.takeover));
        }

        Ok(found.map(|page| Page { rows, total: page.total }))
    }
}
