//! Routes that add showings and change their properties and seats.

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::ids::{OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::Titles;
use usher_events::prices::Prices;
use usher_events::time::{Timestamp, WrittenTime};
use usher_http::body::{IdempotencyKey, Json, Path};
use usher_http::problem::Problem;
use usher_opening::{Command, ShowingPatch};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{BoxOffice, Operator};
use super::openapi::ShowingResponse;
use super::openings::{deserialize_present, deserialize_present_time};
use super::showing_fields::ShowingFields;
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(add_showing, change_showing)).routes(routes!(change_seats))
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
        (status = 409, description = "Problem `wrong-state`: the opening is closed"),
        (status = 422, description = "Problem `id-reused`: the showing already exists; use PATCH to change it")
    )
)]
async fn add_showing(
    State(state): State<SharedState>,
    Path((opening, showing)): Path<(OpeningId, ShowingId)>,
    Operator(actor): Operator,
    Json(body): Json<ShowingFields>,
) -> Result<Response, Problem> {
    let start_offset_s = body.start_offset_s();
    let showing = body.into_showing(showing);
    state.decide(opening, None, actor, Command::AddShowing { showing, start_offset_s }).await
}

/// Changes to a showing. Omitted fields are unchanged.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct ShowingChanges {
    /// The showing's new title, as shown to visitors.
    #[schema(value_type = String, required = false)]
    title: Option<String>,
    /// Replaces all translations of the title: `{}` removes them, and null leaves them unchanged.
    // The schema is nullable, because generated clients would otherwise send `{}` for an unset field.
    #[schema(value_type = Option<BTreeMap<String, String>>)]
    titles: Option<Titles>,
    /// The showing's new start time.
    #[schema(value_type = String, format = DateTime, required = false, example = "2036-03-09T10:00:00Z")]
    starts_at: Option<WrittenTime>,
    /// The venue's time zone; null derives it as for a new showing.
    #[serde(default, deserialize_with = "deserialize_present")]
    #[schema(value_type = Option<String>)]
    time_zone: Option<Option<String>>,
    /// True cancels the showing: sales stop, every booking is cancelled, and the shop is notified to refund them.
    /// False resumes sales.
    #[schema(value_type = bool, required = false)]
    cancelled: Option<bool>,
    /// The name of another of the opening's seating plans to switch to. If nothing is held and nothing was
    /// ever booked, any plan is allowed. Otherwise it must keep every seat's label and price, and can add
    /// seats.
    #[schema(value_type = String, required = false)]
    plan: Option<PlanName>,
    /// The showing's end time; null removes it. If omitted, it moves with `starts_at`.
    #[serde(default, deserialize_with = "deserialize_present_time")]
    #[schema(value_type = Option<String>, format = DateTime)]
    ends_at: Option<Option<Timestamp>>,
    /// The cinema or theatre; null removes it.
    #[serde(default, deserialize_with = "deserialize_present")]
    #[schema(value_type = Option<String>)]
    venue: Option<Option<String>>,
    /// The venue's city or region; null removes it.
    #[serde(default, deserialize_with = "deserialize_present")]
    #[schema(value_type = Option<String>)]
    region: Option<Option<String>>,
    /// The performance's id in your own system; null removes it.
    #[serde(default, deserialize_with = "deserialize_present")]
    #[schema(value_type = Option<String>)]
    external_id: Option<Option<String>>,
    /// Prices for new holds. They override the plan's and replace earlier overrides; `{}` restores the plan's.
    /// Existing holds and bookings keep their prices.
    prices: Option<Prices>,
    /// True refuses the change if a seat is held or booked.
    #[schema(value_type = bool, required = false)]
    only_if_unsold: Option<bool>,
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
        (status = 409, description = "Problem `hall-in-use` identifies a seat that the new plan does not preserve; `seats-taken` names a seat that fails `only_if_unsold`"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn change_showing(
    State(state): State<SharedState>,
    Path((opening, showing)): Path<(OpeningId, ShowingId)>,
    Operator(actor): Operator,
    IdempotencyKey(id): IdempotencyKey,
    Json(body): Json<ShowingChanges>,
) -> Result<Response, Problem> {
    let ShowingChanges {
        title,
        titles,
        starts_at,
        time_zone,
        cancelled,
        plan,
        ends_at,
        venue,
        region,
        external_id,
        prices,
        only_if_unsold,
    } = body;
    let prices = prices.map(Prices::normalized);
    let patch = ShowingPatch {
        title,
        titles,
        starts_at: starts_at.map(|start| start.at),
        start_offset_s: starts_at.map_or(0, |start| start.offset_s),
        time_zone,
        cancelled,
        plan,
        ends_at,
        venue,
        region,
        external_id,
        prices,
    };

    let command = Command::ChangeShowing { showing, patch, only_if_unsold: only_if_unsold == Some(true) };
    response::created_as_ok(state.decide(opening, Some(id), actor, command).await)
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
        (status = 409, description = "Problem `seats-taken` lists each held or booked seat"),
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
