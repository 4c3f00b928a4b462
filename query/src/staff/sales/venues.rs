//! An opening's seats by venue. Head office polls this during a national onsale, whose sales by showing are megabytes.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::demand::WaitingFans;
use usher_events::ids::OpeningId;
use usher_events::venues::name_key;
use usher_http::as_of::AsOf;
use usher_http::auth::venues::reaches_all;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::ShowingSales;
use crate::callers::VenueStaff;
use crate::response::private_json;
use crate::state::QueryState;
use crate::views::after::{AfterParam, RequiredViews};

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(venue_sales))
}

/// The seats of a venue's showings.
#[derive(Default, Serialize, ToSchema)]
struct VenueSales<'a> {
    #[schema(example = "Lumen Gangnam")]
    venue: &'a str,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<&'a str>,
    #[schema(required = true, example = "Seoul")]
    region: Option<&'a str>,
    /// Number of free seats, without those that are reserved for the house.
    #[schema(example = 58)]
    free: u64,
    #[schema(example = 22)]
    held: u64,
    #[schema(example = 236)]
    booked: u64,
    /// The `free` seats of the showings that have not ended.
    #[schema(example = 58)]
    seats_left: u64,
    /// Whether all its showings, or their sales, have ended.
    #[schema(example = false)]
    ended: bool,
    /// Whether it has seats, and none is left that anybody may hold. Reserved wheelchair spaces may still be free.
    #[schema(required = false, example = false)]
    sold_out: bool,
    /// How many fans wait for this venue, including those who are being called. `null` while the count is unavailable.
    #[schema(example = 96)]
    asked_to_wait: Option<u64>,
    /// How many seats those fans want together. `null` while the count is unavailable.
    #[schema(example = 214)]
    seats_wanted: Option<u64>,
}

/// An opening's seats by venue.
#[derive(Serialize, ToSchema)]
struct VenueSalesDocument<'a> {
    /// Ordered by id.
    venues: Vec<VenueSales<'a>>,
    /// How many other fans asked to wait: their client stated no venue, or one that is no longer listed. `null` while the
    /// count is unavailable, and for a key that does not reach all showings.
    #[schema(example = 4)]
    others_asked_to_wait: Option<u64>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Adds up the seat counts of each venue's showings, except cancelled ones. The map's key is the normalised venue name.
fn by_venue(showings: &[ShowingSales]) -> BTreeMap<String, VenueSales<'_>> {
    let mut venues = BTreeMap::new();
    for sales in showings.iter().filter(|sales| !sales.cancelled) {
        let Some(venue) = sales.info.venue.as_deref() else { continue };
        let empty = VenueSales { venue, ended: true, ..VenueSales::default() };
        let sum = venues.entry(name_key(venue)).or_insert(empty);

        let figures = &sales.total.figures;
        sum.region = sum.region.or(sales.info.region.as_deref());
        sum.free += figures.free;
        sum.held += figures.held;
        sum.booked += figures.booked;
        if !sales.count.has_ended && !sales.info.sale_ended {
            sum.seats_left += figures.free;
            sum.ended = false;
        }
    }
    venues
}

/// Returns `None` if the view of demand is unavailable or behind `at_least`. The seats are served without it.
async fn waiting_fans(
    state: &QueryState,
    opening: &OpeningId,
    partition: Partition,
    at_least: Offset,
) -> Option<WaitingFans> {
    let read = || state.demand.waiting_fans(opening, partition);

    state.poll_until_position("demand", partition, at_least, read).await.ok()?.value
}

/// Get the free, held and booked seats of each venue, and the fans who wait for it, for staff.
///
/// Cancelled showings, and those that name no venue, are left out. The data can be up to a second old, unless `after`
/// requires newer data.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/sales/venues", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = VenueSalesDocument<'static>),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn venue_sales(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    VenueStaff(access): VenueStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Both).await?;

    let sales = &state.sales(&opening, partition, at_least).await?.value;
    let mut venues = by_venue(&sales.showings);
    venues.retain(|_, sales| access.includes(Some(sales.venue)));

    let availability = state.availability(&opening, partition, at_least).await?;
    let unavailable = BTreeSet::from_iter(availability.value.sold_out_venues().iter().map(|it| name_key(it)));
    let mut waiting = waiting_fans(&state, &opening, partition, at_least).await;

    for (key, venue) in &mut venues {
        venue.venue_name = availability.value.showings.names.venue(Some(venue.venue));
        let has_seats = venue.free + venue.held + venue.booked > 0;
        venue.sold_out = has_seats && !venue.ended && (venue.seats_left == 0 || unavailable.contains(key));

        let here = waiting.as_mut().map(|fans| fans.remove(&Some(key.clone())).unwrap_or_default());
        venue.asked_to_wait = here.map(|it| it.fans);
        venue.seats_wanted = here.map(|it| it.seats);
    }

    let is_whole_opening = reaches_all(&access, sales.showings.iter().map(|it| it.info.venue.as_deref()));
    private_json(&VenueSalesDocument {
        venues: venues.into_values().collect(),
        others_asked_to_wait: waiting
            .filter(|_| is_whole_opening)
            .map(|others| others.values().map(|it| it.fans).sum()),
        as_of: sales.as_of.clone(),
    })
}
