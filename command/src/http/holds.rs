//! Routes that create, swap, extend and release holds.

use std::collections::BTreeMap;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use usher_events::ids::{CommandId, ExtensionId, HoldId, OpeningId, SeatId, ShowingId};
use usher_http::body::{IdempotencyKey, Json, Path};
use usher_http::problem::Problem;
use usher_opening::{BestSeatsRequest, Command, Relaxation};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{HoldManager, Holder};
use super::forward::{ForwardToOwner, VisitorCommand};
use super::openapi::HoldResponse;
use super::sender::Sender;
use super::tickets::EmptyBody;
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(hold, swap_seats, release_hold)).routes(routes!(extend_hold))
}

/// Submits a seat choice to the opening's writer. If the seats are unavailable, the response suggests
/// alternatives when the search budget allows.
async fn submit_seat_choice(
    state: &SharedState,
    opening: OpeningId,
    (id, sender): (Option<CommandId>, Sender),
    command: Command,
) -> Result<Response, Problem> {
    let partition = state.writers.partition_of(&opening);
    let reply = match state.submit(&opening, id, sender, command)?.await {
        Ok(reply) => Ok(state.alternative_seat_finder.add_alternative(reply).await),
        overloaded => overloaded,
    };
    response::respond(&opening, partition, reply)
}

/// The seats to hold.
#[derive(Debug, Clone, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"showing": "gangnam-1-1900", "seats": ["G7", "G8"]}))]
pub(super) struct HoldBody {
    /// Id of the showing in which to hold seats.
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    /// Up to 2,048 seats, by `seat_guid`. Alternatively, use `best`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>, example = json!(["G7", "G8"]))]
    seats: Option<Vec<SeatId>>,
    /// Selects the best free seats, as an alternative to `seats`: near the middle and two thirds back. With
    /// `wheelchair`, the selection is one wheelchair space and seats with it. Otherwise wheelchair spaces are
    /// chosen only if the party fits nowhere else, whatever `relax` is, and the policy does not reserve them.
    #[serde(default)]
    best: Option<BestSeatsBody>,
    /// Whether a guest uses a wheelchair. Required to hold wheelchair spaces while the policy reserves them.
    #[serde(default)]
    #[schema(required = false)]
    wheelchair: bool,
    /// Ticket types by `seat_guid`, if the showing has any. Unlisted seats get the showing's first type.
    #[serde(default)]
    #[schema(value_type = Option<BTreeMap<String, String>>, example = json!({}))]
    ticket_types: Option<BTreeMap<SeatId, String>>,
}

/// Criteria for best-seat selection.
#[derive(Debug, Clone, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = BestBody)]
#[serde(deny_unknown_fields)]
struct BestSeatsBody {
    /// Number of seats.
    #[schema(minimum = 1, maximum = 100, example = 2)]
    count: u32,
    /// Price category of all seats. If omitted, any category is allowed.
    #[serde(default)]
    #[schema(example = "Prime")]
    category: Option<String>,
    /// Which constraints to relax. `nothing` (the default) requires adjacent seats in one row that leave no
    /// isolated free seat. `single` allows an isolated seat. `split` also allows two neighbouring rows, with one
    /// group behind the other.
    #[serde(default)]
    #[schema(value_type = String, required = false, pattern = "^(nothing|single|split)$", example = "nothing")]
    relax: Relaxation,
    /// One ticket type for each seat. If omitted, all seats get the showing's first type.
    #[serde(default)]
    #[schema(example = json!([]))]
    ticket_types: Option<Vec<String>>,
}

/// Hold seats atomically.
///
/// Either all seats are held or none. An operator holds for the house, needs no visit, and can hold any free seats,
/// including house seats.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/holds/{hold}", tag = "seats",
    security(("visitor" = []), ("pass" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("hold" = uuid::Uuid, Path, description = "Client-generated id")),
    request_body = HoldBody,
    responses(
        (status = 201, description = "Held", body = HoldResponse),
        (status = 200, description = "Already held by the same request; returns the current hold"),
        (status = 403, description = "Problem `not-inside`"),
        (status = 401, description = "Problem `pass-refused` with a reason: expired, audience, unknown-key, \
            signature, algorithm, issuer or malformed"),
        (status = 404, description = "Problem `unknown-opening`, `unknown-ticket` or `unknown-showing`"),
        (status = 409, description = "Problem `seats-taken` lists each seat with a reason (held, booked, blocked, \
            not_for_you), the nearest `alternative` of the same size (null if there is none or no time to search), \
            and the labels of all these seats as `places`; `place-rule` lists the affected `seats`, each with its \
            `rule` (no_single_seat, wheelchair_kept, companion_with_wheelchair, house_kept), the first rule again \
            as `rule`, and the `alternative`; `sale-over` if sales for the showing have ended (`until`); \
            `no-such-choice` if no best seats match, with `free` and a relaxation that would succeed (`would_do`); \
            `too-many-seats`; `too-late-to-hold` after the visit's deadline (`until`), when it continues only for \
            its existing holds; `too-many-choices`; `id-in-use`; `wrong-state`; `visitors-first`; `sales-paused`"),
        (status = 410, description = "Problem `gone`: the visit has ended"),
        (status = 422, description = "Problem `unknown-seats` lists the seats; `id-reused`")
    )
)]
async fn hold(
    State(state): State<SharedState>,
    Path((opening, hold)): Path<(OpeningId, HoldId)>,
    holder: Holder,
    Json(body): Json<HoldBody>,
) -> Result<Response, Problem> {
    if let Some(address) = state.remote_owner_address(&opening) {
        let command = holder.sender.is_visitor().then(|| VisitorCommand::Hold {
            ticket: holder.ticket,
            hold,
            body: Box::new(body),
        });
        return Ok(ForwardToOwner { address, command }.into_response());
    }
    hold_as(&state, opening, hold, holder, body).await
}

pub(super) async fn hold_as(
    state: &SharedState,
    opening: OpeningId,
    hold: HoldId,
    Holder { ticket, sender }: Holder,
    body: HoldBody,
) -> Result<Response, Problem> {
    let HoldBody { showing, seats, best, wheelchair, ticket_types } = body;
    let ticket_types = ticket_types.unwrap_or_default();
    let command = match (seats, best) {
        (Some(seats), None) => Command::Hold { hold, ticket, showing, seats, wheelchair, ticket_types },
        (None, Some(_)) if !ticket_types.is_empty() => {
            return Err(Problem::invalid("ticket_types", "with `best`, use `best.ticket_types`"));
        }
        (None, Some(BestSeatsBody { count, category, relax, ticket_types })) => {
            let best = BestSeatsRequest { count, category, relax, wheelchair };
            Command::HoldBest { hold, ticket, showing, best, ticket_types: ticket_types.unwrap_or_default() }
        }
        _ => return Err(Problem::invalid("seats", "expected `seats` or `best`, and not both")),
    };
    submit_seat_choice(state, opening, (None, sender), command).await
}

/// A hold's new seats.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct SwapBody {
    /// All seats after the swap, by `seat_guid`. Can include seats that the hold already has.
    #[schema(value_type = Vec<String>, example = json!(["G8", "G9"]))]
    seats: Vec<SeatId>,
    /// Whether a guest uses a wheelchair. Required to hold wheelchair spaces while the policy reserves them.
    #[serde(default)]
    #[schema(required = false)]
    wheelchair: bool,
    /// Ticket types by `seat_guid`. Unlisted seats keep their type and price or, if newly held, get the
    /// showing's first type.
    #[serde(default)]
    #[schema(value_type = Option<BTreeMap<String, String>>, example = json!({}))]
    ticket_types: Option<BTreeMap<SeatId, String>>,
}

/// Swap a hold's seats atomically for others in the same showing, or change their ticket types.
///
/// If any requested seat is unavailable, the hold keeps its current seats.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/holds/{hold}", operation_id = "swap", tag = "seats",
    security(("visitor" = []), ("pass" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("hold" = uuid::Uuid, Path),
        ("Idempotency-Key" = uuid::Uuid, Header)
    ),
    request_body = SwapBody,
    responses(
        (status = 200, description = "Swapped, now or earlier; returns the current hold", body = HoldResponse),
        (status = 403, description = "Problem `not-inside`"),
        (status = 401, description = "Problem `pass-refused` with a reason: expired, audience, unknown-key, \
            signature, algorithm, issuer or malformed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold` (also for another visitor's hold)"),
        (status = 409, description = "Problem `seats-taken`, `place-rule`, `too-many-seats` or `too-many-choices` \
            as for a new hold; `sale-over`; `payment-under-way`: a payment is in progress; `hold-over`; \
            `hold-booked`; `id-in-use`; `wrong-state`; `visitors-first`; `sales-paused`"),
        (status = 410, description = "Problem `gone`: the visit has ended"),
        (status = 422, description = "Problem `unknown-seats` lists the seats; `id-reused`")
    )
)]
async fn swap_seats(
    State(state): State<SharedState>,
    Path((opening, hold)): Path<(OpeningId, HoldId)>,
    Holder { ticket, sender }: Holder,
    IdempotencyKey(id): IdempotencyKey,
    Json(body): Json<SwapBody>,
) -> Result<Response, Problem> {
    let SwapBody { seats, wheelchair, ticket_types } = body;
    let command =
        Command::Swap { hold, ticket, seats, wheelchair, ticket_types: ticket_types.unwrap_or_default() };
    response::created_as_ok(submit_seat_choice(&state, opening, (Some(id), sender), command).await)
}

/// Release a hold.
///
/// The shop and staff can release a visitor's hold while it has a payment with `pay_by`.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/holds/{hold}", operation_id = "release", tag = "seats",
    security(("visitor" = []), ("pass" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("hold" = uuid::Uuid, Path)),
    responses(
        (status = 200, description = "Released, now or earlier; returns the current hold", body = HoldResponse),
        (status = 401, description = "Problem `pass-refused` with a reason: expired, audience, unknown-key, \
            signature, algorithm, issuer or malformed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold` (also for another visitor's hold)"),
        (status = 403, description = "Problem `visitor-releases`: the hold has no payment with `pay_by`"),
        (status = 409, description = "Problem `hold-booked`")
    )
)]
async fn release_hold(
    State(state): State<SharedState>,
    Path((opening, hold)): Path<(OpeningId, HoldId)>,
    HoldManager(Holder { ticket, sender }): HoldManager,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, sender, Command::Release { hold, ticket }).await)
}

/// Extend a hold.
///
/// The policy limits extensions per visitor across all holds, including those that have ended. The shop can extend
/// a hold on the visitor's behalf.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/holds/{hold}/extensions/{extension}", operation_id = "extend", tag = "seats",
    security(("visitor" = []), ("pass" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("hold" = uuid::Uuid, Path),
        ("extension" = uuid::Uuid, Path, description = "Client-generated id")
    ),
    request_body = EmptyBody,
    responses(
        (status = 201, description = "Extended; returns the current hold", body = HoldResponse),
        (status = 200, description = "Already extended by the same request"),
        (status = 401, description = "Problem `pass-refused` with a reason: expired, audience, unknown-key, \
            signature, algorithm, issuer or malformed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold` (also for another visitor's hold)"),
        (status = 409, description = "Problem `no-more-extensions`, `hold-over`, `hold-booked` or `id-in-use`; \
            `payment-under-way` if a payment with `pay_by` sets the deadline"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn extend_hold(
    State(state): State<SharedState>,
    Path((opening, hold, extension)): Path<(OpeningId, HoldId, ExtensionId)>,
    HoldManager(Holder { ticket, sender }): HoldManager,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, Problem> {
    state.decide(opening, None, sender, Command::Extend { hold, ticket, extension }).await
}
