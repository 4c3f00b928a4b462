//! The route for the seats left at each venue of an opening.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::venues::name_key;
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::Availability;
use super::free_seats::SeatCount;
use crate::response::{PreparedResponse, get_or_try_init};
use crate::state::QueryState;
use crate::views::after::AfterParam;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_venue_seats))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct VenueSeatsParams {
    /// Only this venue, with its halls
    venue: Option<String>,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// The seats left in one hall, over all its showings.
#[derive(Serialize, ToSchema)]
struct HallSeats<'a> {
    /// The hall's name, or else that of its plan.
    #[schema(example = "Hall 1")]
    hall: &'a str,
    /// The name that people see, if the hall has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Dolby Cinema")]
    hall_name: Option<&'a str>,
    #[schema(example = 212)]
    seats_left: u64,
    #[schema(example = 204)]
    available: u64,
    #[schema(required = false, example = 4)]
    set_aside: u64,
}

/// The seats left at one venue, over all its showings.
#[derive(Serialize, ToSchema)]
struct VenueSeats<'a> {
    #[schema(example = "Lumen Gangnam")]
    venue: &'a str,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<&'a str>,
    #[schema(required = true, example = "Seoul")]
    region: Option<&'a str>,
    /// Free seats, without unreleased `house` seats.
    #[schema(example = 412)]
    seats_left: u64,
    /// The seats left that anybody may hold, without those that are reserved for wheelchair users.
    #[schema(example = 396)]
    available: u64,
    /// How many of the available seats are set aside for called visitors. Subtract them for everybody else.
    #[schema(required = false, example = 4)]
    set_aside: u64,
    /// Only with `venue`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    halls: Vec<HallSeats<'a>>,
}

/// The venues that have a showing on sale, ordered by id.
#[derive(Serialize, ToSchema)]
struct VenueSeatsDocument<'a> {
    /// Whether the sale is wide: it sells at several venues, and has more available seats than its `capacity`, not
    /// counting those that are set aside.
    #[schema(example = true)]
    wide: bool,
    venues: Vec<VenueSeats<'a>>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

#[derive(Debug)]
struct Venue {
    name: String,
    region: Option<String>,
    /// The indices of its showings that are on sale.
    showings: Vec<usize>,
    response: OnceLock<PreparedResponse>,
}

/// An opening's venues by their keys, with the responses about them.
#[derive(Debug, Default)]
pub(super) struct Venues {
    by_key: BTreeMap<String, Venue>,
    full_response: OnceLock<PreparedResponse>,
    empty_response: OnceLock<PreparedResponse>,
}

impl Availability {
    fn group_by_venue(&self) -> Venues {
        let mut venues = Venues::default();

        for (index, showing) in self.showings.showings.iter().enumerate() {
            let Some(name) = showing.venue.as_ref().filter(|_| self.counts[index].is_some()) else {
                continue;
            };
            let venue = venues.by_key.entry(name_key(name)).or_insert_with(|| Venue {
                name: name.clone(),
                region: None,
                showings: Vec::new(),
                response: OnceLock::new(),
            });
            venue.region = venue.region.take().or_else(|| showing.region.clone());
            venue.showings.push(index);
        }
        venues
    }

    /// The ids of the venues with no available seat.
    pub(crate) fn sold_out_venues(&self) -> Vec<String> {
        self.venue_ids(|seats| seats.available == 0)
    }

    /// The ids of the venues with no available seat, apart from those that are set aside.
    pub(crate) fn venues_without_seats_on_offer(&self) -> Vec<String> {
        self.venue_ids(|seats| seats.available == seats.set_aside)
    }

    fn venue_ids(&self, matches: impl Fn(VenueSeats<'_>) -> bool) -> Vec<String> {
        let venues = self.venues.get_or_init(|| self.group_by_venue()).by_key.values();

        venues.filter(|venue| matches(self.venue_seats(venue))).map(|it| it.name.clone()).collect()
    }

    fn venues_response(&self, only: Option<&str>) -> Result<&PreparedResponse, Problem> {
        let venues = self.venues.get_or_init(|| self.group_by_venue());

        match only.map(|name| venues.by_key.get(&name_key(name))) {
            None => get_or_try_init(&venues.full_response, || {
                self.prepare_venues(venues.by_key.values().map(|venue| self.venue_seats(venue)).collect())
            }),
            Some(Some(venue)) => get_or_try_init(&venue.response, || {
                self.prepare_venues(vec![VenueSeats {
                    halls: self.hall_seats(venue),
                    ..self.venue_seats(venue)
                }])
            }),
            Some(None) => get_or_try_init(&venues.empty_response, || self.prepare_venues(Vec::new())),
        }
    }

    fn prepare_venues(&self, venues: Vec<VenueSeats<'_>>) -> Result<PreparedResponse, Problem> {
        let document = VenueSeatsDocument { wide: self.is_wide, venues, as_of: self.as_of.clone() };
        PreparedResponse::with_weak_etag(&document, &(document.wide, &document.venues))
    }

    fn venue_seats<'a>(&'a self, venue: &'a Venue) -> VenueSeats<'a> {
        let mut total = SeatCount::default();
        venue.showings.iter().for_each(|index| total.add_showing(self.count_at(*index)));

        VenueSeats {
            venue: &venue.name,
            venue_name: self.showings.names.venue(Some(&venue.name)),
            region: venue.region.as_deref(),
            seats_left: total.left,
            available: total.available,
            set_aside: total.set_aside,
            halls: Vec::new(),
        }
    }

    fn hall_seats(&self, venue: &Venue) -> Vec<HallSeats<'_>> {
        let mut halls = BTreeMap::<_, SeatCount>::new();
        for index in &venue.showings {
            let plan = &self.showings.showings[*index].plan;
            let hall = self.showings.hall_name(plan).unwrap_or(plan.as_str());
            halls.entry(hall).or_default().add_showing(self.count_at(*index));
        }

        let seats = |(hall, SeatCount { left, available, set_aside })| HallSeats {
            hall,
            hall_name: self.showings.names.hall(Some(&venue.name), hall),
            seats_left: left,
            available,
            set_aside,
        };
        halls.into_iter().map(seats).collect()
    }
}

/// List the seats left at each venue of an opening.
///
/// The counts are at most a second old, and identical for all callers, so a CDN can cache them. Names that differ only
/// in case, spaces or punctuation are one venue. Showings that are not on sale, or name no venue, are left out.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/venues", operation_id = "venue_seats", tag = "openings",
    params(("opening" = String, Path), VenueSeatsParams),
    responses(
        (status = 200, description = "The current state", body = VenueSeatsDocument<'static>),
        (status = 304, description = "Not modified"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn list_venue_seats(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(VenueSeatsParams { venue, after }): Query<VenueSeatsParams>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);
    let at_least = AfterParam::new(after).position(partition);
    state.wait_for_status(partition, at_least).await?;

    let availability = state.availability(&opening, partition, at_least).await?;
    let response = availability.value.venues_response(venue.as_deref())?.to_response(&headers);
    response.ok_or_else(|| state.not_found_as_of("opening", partition, availability.position))
}
