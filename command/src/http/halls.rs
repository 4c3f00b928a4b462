//! The route that states facts about halls, and the checks for overlapping showings.

mod overlaps;
mod questions;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use usher_events::halls::HallFacts;
use usher_events::ids::{Actor, OpeningId};
use usher_http::auth::Right;
use usher_http::auth::venues::KeyReach;
use usher_http::body::{IdempotencyKey, Json, LARGE_LIMIT_BYTES, Path};
use usher_http::problem::Problem;
use usher_opening::Command;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

pub(super) use self::overlaps::Programmer;
pub(super) use self::questions::{internal_routes, remote_asker};
use super::callers::BoxOffice;
use super::openapi::OpeningResponse;
use super::{SharedState, problems, response};
use crate::writer::{Priority, Read, StatingStaff};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(state_hall_facts))
}

/// Take seats out of service, put them back, set standard prices, or rename a venue or hall.
///
/// All facts are recorded, or none. Those about seats then apply in every opening that has the hall and that the key
/// reaches. A box-office key can state only those about seats.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/halls", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body = HallFacts,
    responses(
        (status = 200, description = "The facts hold, and the seats are blocked or free; returns the opening", body = OpeningResponse),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 422, description = "Problem `invalid`, also for a name that another venue or hall has; `id-reused`")
    )
)]
async fn state_hall_facts(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    BoxOffice(sender): BoxOffice,
    IdempotencyKey(id): IdempotencyKey,
    headers: HeaderMap,
    Json(facts): Json<HallFacts, LARGE_LIMIT_BYTES>,
) -> Result<Response, Problem> {
    let caller = state.keys.caller(&headers)?;
    let HallFacts { out_of_service, in_service, places, standard_prices, names } = &facts;
    if !places.is_empty() || !standard_prices.is_empty() || !names.is_empty() {
        caller.authorize(Right::Manage, None)?;
    }

    let of_seats = HallFacts {
        out_of_service: out_of_service.clone(),
        in_service: in_service.clone(),
        ..HallFacts::default()
    };
    let actor = sender.actor.clone();

    let command = Command::StateHallFacts { facts: Box::new(facts) };
    let response = response::created_as_ok(state.decide(opening.clone(), Some(id), sender, command).await)?;
    if !response.status().is_success() || of_seats.is_empty() {
        return Ok(response);
    }

    // A retry gets here too, and so completes what an earlier attempt left undone.
    let read = Read::new(Priority::High, move |opening| opening.seat_claim(&of_seats));
    let (claim, _) = state.writers.read(&opening, read).await.map_err(|_| problems::outcome_unknown())?;
    if let Actor::Operator(operator) = actor
        && let Some(claim) = claim
    {
        let staff = StatingStaff { operator: operator.to_string(), reach: KeyReach::of_staff(&caller)? };
        if !state.writers.pass_on(opening, claim, staff).await {
            return Err(problems::outcome_unknown());
        }
    }
    Ok(response)
}
