//! Routes that check guests in at the door.

use axum::extract::State;
use axum::response::{ErrorResponse, Response};
use serde::Deserialize;
use usher_events::ids::{ActorHeader, CheckInId, OpeningId, SeatId, ShowingId};
use usher_events::reference::BookingReference;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::body::{Json, Path, Query};
use usher_http::problem::Problem;
use usher_opening::{Arrival, Command, Refusal};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::DoorStaff;
use super::openapi::BookingCheckInsResponse;
use super::{SharedState, door_codes, problems, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(check_in, undo_check_in))
}

/// A check-in request: the booking whose guests are arriving, and the door that they use.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct CheckInBody {
    /// The admission ticket's signed door code.
    code: Option<String>,
    /// Instead of a code: the booking reference as typed by a user, or the booking id if it has no reference.
    reference: Option<String>,
    /// The showing that this door admits to. If omitted, a ticket admits from an hour before its showing starts
    /// until `ends_at`, or else until an hour after the start.
    #[schema(value_type = Option<String>)]
    showing: Option<ShowingId>,
    /// Door name. Defaults to the API key's name. It is stored permanently in the log: omit personal data.
    door: Option<String>,
    /// The seats whose guests are arriving, by `seat_guid`. Defaults to all seats not yet checked in.
    #[schema(value_type = Option<Vec<String>>)]
    seats: Option<Vec<SeatId>>,
    /// When an offline door checked the guests in.
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime)]
    at: Option<Timestamp>,
}

#[derive(Deserialize)]
struct CheckInParams {
    unpaid: Option<UnpaidGuests>,
}

/// What a door does with guests whose payment is due.
#[derive(PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum UnpaidGuests {
    Admit,
    Refuse,
}

/// Check in a booking or some of its seats, once across all doors.
///
/// An offline door uploads its check-ins later with `at`. These are recorded even if the booking was cancelled
/// meanwhile or they are duplicates: a seat in two entries of `check_ins` was used twice. A door that gets no
/// response retries with the same id and `at`.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/check-ins/{check_in}", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path), ("check_in" = uuid::Uuid, Path, description = "Client-generated id"),
        ("unpaid" = Option<String>, Query, example = "admit", description = "What to do while a payment is due: \
            `refuse` (the default) or `admit`. A check-in with `at` is always recorded.")
    ),
    request_body(content = CheckInBody, example = json!({"reference": "333-3333", "door": "North"})),
    responses(
        (status = 201, description = "Checked in; let the guests enter", body = BookingCheckInsResponse),
        (status = 200, description = "Already processed under this id"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `already-in` with `at` and `door`; `other-showing` with `showing`; \
            `wrong-time` with `showing`, `starts_at`, `from` and `until`; `booking-cancelled`, with `exchanged_for` after an \
            exchange; `exchange-unfinished`; `code-replaced`; `payment-due` with `booking`, `due` and `places`"),
        (status = 422, description = "Problem `invalid`: a mistyped reference, or a code that this usher did not \
            issue; `unknown-seats` if they are not in the booking; `id-reused`")
    )
)]
async fn check_in(
    State(state): State<SharedState>,
    Path((opening, check_in)): Path<(OpeningId, CheckInId)>,
    DoorStaff(sender): DoorStaff,
    Query(CheckInParams { unpaid }): Query<CheckInParams>,
    Json(body): Json<CheckInBody>,
) -> Result<Response, ErrorResponse> {
    let reference = match (&body.code, &body.reference) {
        (Some(code), None) => match door_codes::verify_door_code(&state, code) {
            Some(door_code) if door_code.opening == opening => {
                door_codes::check_booking_known(&state, &door_code).await?;
                door_code.reference
            }
            Some(_) => return Err(problems::from_refusal(&Refusal::UnknownBooking).into()),
            None => {
                return Err(Problem::invalid(
                    "code",
                    "the code was not issued by this deployment, or was modified",
                )
                .into());
            }
        },
        (None, Some(reference)) => normalize_reference(reference.trim())?,
        _ => return Err(Problem::invalid("reference", "expected `reference`, or `code`").into()),
    };

    let door = body.door.unwrap_or_else(|| ActorHeader::parse(&sender.actor.header()).name.to_owned());
    let seats = body.seats.unwrap_or_default();
    let refuses_unpaid = unpaid != Some(UnpaidGuests::Admit);
    let arrival =
        Arrival { reference, showing: body.showing, door, seats, entered_at: body.at, refuses_unpaid };
    Ok(state.decide(opening, None, sender, Command::CheckIn { check_in, arrival }).await?)
}

/// Undo a check-in, so that its guests can enter again.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/check-ins/{check_in}", tag = "seats",
    security(("operator" = [])),
    params(("opening" = String, Path), ("check_in" = uuid::Uuid, Path)),
    responses(
        (status = 200, description = "Undone, now or earlier", body = BookingCheckInsResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-check-in`")
    )
)]
async fn undo_check_in(
    State(state): State<SharedState>,
    Path((opening, check_in)): Path<(OpeningId, CheckInId)>,
    DoorStaff(sender): DoorStaff,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, sender, Command::UndoCheckIn { check_in }).await)
}

/// Converts a booking reference or id, as typed by a user, to its canonical form.
fn normalize_reference(text: &str) -> Result<String, Problem> {
    match (text.parse::<BookingReference>(), text.parse::<uuid::Uuid>()) {
        (Ok(reference), _) => Ok(reference.to_string()),
        (_, Ok(id)) => Ok(id.to_string()),
        (Err(fault), _) => Err(Problem::invalid("reference", fault.to_string())),
    }
}
