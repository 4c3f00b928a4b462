//! The route that lists the venues.

use std::collections::BTreeMap;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use serde::{Deserialize, Serialize};
use usher_http::as_of::AsOf;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_projector::directory::NamedVenue;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::Prefixes;
use crate::callers::StaffKey;
use crate::response::PreparedResponse;
use crate::state::QueryState;
use crate::views::after::AfterParam;

pub(super) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_venues))
}

#[derive(Debug, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct VenuesParams {
    /// `false`: only the venues of openings that have not closed
    closed: Option<bool>,
    /// Only the venues of openings whose id starts with one of these comma-separated prefixes
    #[serde(default)]
    #[param(value_type = Option<String>)]
    prefix: Prefixes,
    /// An `as_of` token: wait until the view reaches it
    #[param(value_type = Option<String>)]
    after: Option<AsOf>,
}

/// A cinema or theatre.
#[derive(Serialize, ToSchema)]
struct VenueDocument<'a> {
    /// Its id, which is its first name.
    #[schema(example = "Lumen Gangnam")]
    venue: &'a str,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    venue_name: Option<&'a str>,
    #[schema(required = true, example = "Seoul")]
    region: Option<&'a str>,
}

/// The venues, ordered by id.
#[derive(Serialize, ToSchema)]
struct VenuesDocument<'a> {
    venues: Vec<VenueDocument<'a>>,
    #[schema(value_type = String, example = "3.1042_7.12")]
    as_of: AsOf,
}

/// List the venues of the current openings.
///
/// Names that differ only in case, spaces or punctuation are one venue. Rehearsals are left out.
#[utoipa::path(
    get, path = "/v1/venues", operation_id = "venues", tag = "openings",
    params(VenuesParams),
    responses(
        (status = 200, description = "The current state", body = VenuesDocument<'static>),
        (status = 304, description = "Not modified")
    )
)]
async fn list_venues(
    State(state): State<QueryState>,
    Query(params): Query<VenuesParams>,
    staff: Result<StaffKey, Problem>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let after = AfterParam::new(params.after);
    // A door decides from this list whether to ask for its venue, so staff must not get an outdated one.
    let current = if staff.is_ok() {
        state.current_openings(&after).await?
    } else {
        state.recent_openings(&after).await?
    };

    let openings = current.value.entries.iter().filter(|(opening, entry)| {
        !entry.is_rehearsal
            && params.prefix.matches(opening)
            && params.closed.is_none_or(|it| it == entry.is_closed)
    });

    let mut venues = BTreeMap::new();
    for (key, NamedVenue { name, region }) in openings.flat_map(|(_, entry)| &entry.venues) {
        let listed = venues.entry(key.as_str()).or_insert_with(|| VenueDocument {
            venue: name,
            venue_name: current.value.names.venue(Some(name)),
            region: None,
        });
        listed.region = listed.region.or(region.as_deref());
    }
    venues.remove("");

    let document =
        VenuesDocument { venues: venues.into_values().collect(), as_of: current.value.as_of.clone() };
    let response = PreparedResponse::with_weak_etag(&document, &document.venues)?.to_response(&headers);
    response.ok_or_else(|| Problem::internal("there is no list of venues"))
}
