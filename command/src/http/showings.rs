//! Routes that add showings and change their properties and seats.

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_http::body::{IdempotencyKey, Json, LARGE_LIMIT_BYTES, Path};
use usher_http::problem::Problem;
use usher_opening::{Command, ShowingBatch, ShowingChange};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::BoxOffice;
use super::halls::Programmer;
use super::openapi::{OpeningResponse, ShowingResponse};
use super::showing_changes::{ShowingChangeBody, ShowingChanges};
use super::showing_fields::{ShowingBody, ShowingFields, start_offsets_s};
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .routes(routes!(add_showing, change_showing))
        .routes(routes!(change_showings))
        .routes(routes!(change_seats))
}

/// Add a showing.
///
/// It can reuse the id of a showing that was cancelled before its first booking.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/showings/{showing}", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("showing" = String, Path)),
    request_body = ShowingFields,
    responses(
        (status = 201, description = "Added", body = ShowingResponse),
        (status = 200, description = "Already added by the same request"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-plan`"),
        (status = 409, description = "Problem `hall-in-use` lists the showings that overlap; `wrong-state`: the opening is closed"),
        (status = 422, description = "Problem `id-reused`: the showing already exists; use PATCH to change it")
    )
)]
async fn add_showing(
    State(state): State<SharedState>,
    Path((opening, showing)): Path<(OpeningId, ShowingId)>,
    programmer: Programmer,
    Json(body): Json<ShowingFields>,
) -> Result<Response, Problem> {
    let start_offset_s = body.start_offset_s();
    let showing = body.into_showing(showing);
    programmer.decide(&state, &opening, None, None, Command::AddShowing { showing, start_offset_s }).await
}

/// Update, reschedule or cancel a showing, or change its hall or prices.
///
/// The id does not change. Rescheduling keeps the bookings.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/showings/{showing}", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("showing" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body = ShowingChanges,
    responses(
        (status = 200, description = "The current showing", body = ShowingResponse),
        (status = 404, description = "Problem `unknown-opening`, `unknown-showing` or `unknown-plan`"),
        (status = 409, description = "Problem `hall-in-use` lists the showings that overlap, or identifies a seat that the new plan does not preserve; `seats-taken` names a seat that fails `only_if_unsold`"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn change_showing(
    State(state): State<SharedState>,
    Path((opening, showing)): Path<(OpeningId, ShowingId)>,
    programmer: Programmer,
    IdempotencyKey(id): IdempotencyKey,
    Json(body): Json<ShowingChanges>,
) -> Result<Response, Problem> {
    let ShowingChange { showing, patch, only_if_unsold } = body.into_change(showing);
    let command = Command::ChangeShowing { showing, patch, only_if_unsold };
    response::created_as_ok(programmer.decide(&state, &opening, Some(id), None, command).await)
}

/// Showings to add and to change together. Each id may be listed once.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"change": [{"showing": "gangnam-1-1900", "starts_at": "2036-03-09T11:00:00Z"}]}))]
struct ShowingBatchBody {
    /// New showings.
    add: Option<Vec<ShowingBody>>,
    /// Changes to existing showings.
    change: Option<Vec<ShowingChangeBody>>,
}

/// Add and change many showings, all or none.
///
/// Only the result must be free of overlaps, so two showings can swap their times or halls.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/showings", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body = ShowingBatchBody,
    responses(
        (status = 200, description = "All showings are as requested; returns the opening", body = OpeningResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-showing`"),
        (status = 409, description = "Problem `hall-in-use`, `seats-taken` or `wrong-state`, as for a single showing"),
        (status = 422, description = "Problem `invalid` names the list, the position and the field; `id-reused`")
    )
)]
async fn change_showings(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    programmer: Programmer,
    IdempotencyKey(id): IdempotencyKey,
    Json(body): Json<ShowingBatchBody, LARGE_LIMIT_BYTES>,
) -> Result<Response, Problem> {
    let add = body.add.unwrap_or_default();
    let batch = ShowingBatch {
        start_offsets_s: start_offsets_s(&add),
        add: add.into_iter().map(Showing::from).collect(),
        change: body.change.into_iter().flatten().map(ShowingChange::from).collect(),
    };
    let command = Command::ChangeShowings(Box::new(batch));
    response::created_as_ok(programmer.decide(&state, &opening, Some(id), None, command).await)
}

/// Seats to put on sale or to block.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct SeatChanges {
    /// Seats to put on sale immediately: blocked seats, house seats or seats due for a later release.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>, example = json!(["G8", "G9"]))]
    free: Option<Vec<SeatId>>,
    /// Free seats to take off sale. Cannot be combined with `free`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>)]
    block: Option<Vec<SeatId>>,
    /// Human-readable reason for blocking the seats. It is stored permanently in the log: omit personal data.
    #[serde(default)]
    #[schema(example = "a camera stands there")]
    reason: Option<String>,
}

/// Put a showing's seats on sale, or block free seats, atomically.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/showings/{showing}/seats", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("showing" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body(content = SeatChanges, example = json!({"free": ["G8", "G9"]})),
    responses(
        (status = 200, description = "Seats updated; returns the showing", body = ShowingResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-showing`"),
        (status = 409, description = "Problem `seats-taken` lists each held or booked seat; `out-of-service`"),
        (status = 422, description = "Problem `unknown-seats` lists the seats; `invalid`; `id-reused`")
    )
)]
async fn change_seats(
    State(state): State<SharedState>,
    Path((opening, showing)): Path<(OpeningId, ShowingId)>,
    BoxOffice(sender): BoxOffice,
    IdempotencyKey(id): IdempotencyKey,
    Json(body): Json<SeatChanges>,
) -> Result<Response, Problem> {
    let command = match body {
        SeatChanges { free: Some(seats), block: None, reason: None } => {
            Command::UnblockSeats { showing, seats }
        }
        SeatChanges { free: None, block: Some(seats), reason: Some(reason) } => {
            Command::BlockSeats { showing, seats, reason }
        }
        _ => return Err(Problem::invalid("free", "expected `free`, or `block` with a `reason`")),
    };
    response::created_as_ok(state.decide(opening, Some(id), sender, command).await)
}
