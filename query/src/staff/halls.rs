//! The staff route for an opening's halls, with their standard prices and blocked seats.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use tokio::runtime::Handle;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::time::Timestamp;
use usher_halls::legacy::SeatStates;
use usher_halls::{StatedHall, stated_halls_with_sales};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::callers::VenueStaff;
use crate::response::private_json;
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(list_halls))
}

/// An opening's halls.
#[derive(Serialize, utoipa::ToSchema)]
struct HallsDocument {
    /// One entry for each combination of plan and venue, including halls without showings.
    halls: Vec<StatedHall>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// List the halls with their standard prices and blocked seats, for staff.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/halls", operation_id = "halls", tag = "console",
    security(("operator" = [])),
    params(
        ("opening" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "By venue and name", body = HallsDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such opening at `as_of`")
    )
)]
async fn list_halls(
    State(state): State<QueryState>,
    Path(opening): Path<OpeningId>,
    Query(after): Query<AfterParam>,
    VenueStaff(venues): VenueStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Booking).await?;
    let guard = Arc::clone(&state.hall_list_lock).lock_owned().await;

    // The showings come first, so that the history has all their plans and steps.
    let showings = state.bookings.showings(&opening, partition).await.map_err(view_unavailable)?;
    let history =
        state.hall_histories.hall_history(&opening, partition).await.map_err(view_unavailable)?.value;
    if history.plans.is_empty() {
        state.reject_unknown_opening(&opening, at_least).await?;
        state.check_showings_known(&opening, partition, showings.position).await?;
    }

    let mut plans = BTreeMap::new();
    for name in &history.plans {
        let plan = state.bookings.plan(&opening, partition, name).await.map_err(view_unavailable)?;
        plans.extend(plan.value.map(|plan| (name.to_string(), plan)));
    }

    let listing = tokio::task::spawn_blocking(move || {
        let _guard = guard;
        let failure = Cell::new(None);
        let seat_states = |showing: &ShowingId, seat: &SeatId| {
            // After one failed read the response is an error, so do not wait for more.
            let steps = failure.take().map_or_else(
                || Handle::current().block_on(state.bookings.seat_steps(&opening, partition, showing, seat)),
                Err,
            );
            match steps {
                Ok(steps) => steps.value.iter().map(|step| (step.at, step.state)).collect(),
                Err(error) => {
                    failure.set(Some(error));
                    SeatStates::new()
                }
            }
        };

        let mut halls =
            stated_halls_with_sales(&plans, &showings.value, &history, &seat_states, Timestamp::now());
        if let Some(error) = failure.take() {
            return Err(view_unavailable(error));
        }

        halls.retain(|hall| venues.includes(hall.venue.as_deref()));
        private_json(&HallsDocument { halls, as_of: AsOf::one(partition, showings.position) })
    });
    listing.await.map_err(Problem::internal)?
}
