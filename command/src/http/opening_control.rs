//! Routes that control a live opening: state changes, the message to visitors and manual admissions.

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::ids::{AdmissionId, CommandId, OpeningId};
use usher_http::body::{IdempotencyKey, Json, Path};
use usher_http::problem::Problem;
use usher_opening::Command;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::Operator;
use super::openapi::{AdmissionResponse, OpeningResponse};
use super::tickets::EmptyBody;
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .routes(routes!(pause))
        .routes(routes!(resume))
        .routes(routes!(drain))
        .routes(routes!(close))
        .routes(routes!(set_message))
        .routes(routes!(admit_manually))
}

macro_rules! state_change {
    ($(#[$doc:meta])* $name:ident, $path:literal, $command:expr) => {
        $(#[$doc])*
        #[utoipa::path(
            post, path = $path, tag = "openings",
            security(("operator" = [])),
            params(("opening" = String, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
            request_body = EmptyBody,
            responses(
                (status = 200, description = "Applied, now or earlier; returns the opening", body = OpeningResponse),
                (status = 404, description = "Problem `unknown-opening`"),
                (status = 409, description = "Problem `wrong-state`"),
                (status = 422, description = "Problem `id-reused`")
            )
        )]
        async fn $name(
            State(state): State<SharedState>,
            Path(opening): Path<OpeningId>,
            Operator(sender): Operator,
            IdempotencyKey(id): IdempotencyKey,
            Json(EmptyBody {}): Json<EmptyBody>,
        ) -> Result<Response, Problem> {
            response::created_as_ok(state.decide(opening, Some(id), sender, $command).await)
        }
    };
}

state_change!(
    /// Pause admissions.
    pause,
    "/v1/openings/{opening}/pause",
    Command::Pause
);
state_change!(
    /// Resume admissions.
    resume,
    "/v1/openings/{opening}/resume",
    Command::Resume
);
state_change!(
    /// Stop accepting joins, and keep admitting visitors who are already queued.
    drain,
    "/v1/openings/{opening}/drain",
    Command::Drain
);
state_change!(
    /// Close the opening permanently. Active holds can still be completed.
    close,
    "/v1/openings/{opening}/close",
    Command::Close
);

/// A message shown to all visitors.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct MessageBody {
    /// Message text; null removes the message. It is stored permanently in the log: omit personal data.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true, example = "The doors open a little later")]
    message: Option<String>,
}

/// Set the message shown to all visitors.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/message", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    request_body = MessageBody,
    responses(
        (status = 200, description = "The opening with its message", body = OpeningResponse),
        (status = 404, description = "Problem `unknown-opening`")
    )
)]
async fn set_message(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Operator(sender): Operator,
    Json(body): Json<MessageBody>,
) -> Result<Response, Problem> {
    // The client sends no id, so each request is a new command. Retries are safe, because setting the same
    // message changes nothing.
    let id = Some(CommandId(uuid::Uuid::new_v4()));
    response::created_as_ok(
        state.decide(opening, id, sender, Command::SetMessage { message: body.message }).await,
    )
}

/// The number of visitors to admit.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct AdmissionBody {
    /// Number of visitors, from 1 to 4,096.
    #[schema(minimum = 1, maximum = 4_096, example = 50)]
    count: u32,
}

/// Admit visitors manually, bypassing the admission rate but not the capacity.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/admissions/{admission}", operation_id = "admit", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path), ("admission" = uuid::Uuid, Path, description = "Client-generated id")),
    request_body = AdmissionBody,
    responses(
        (status = 201, description = "Admitted, possibly fewer than requested", body = AdmissionResponse),
        (status = 200, description = "Already admitted by the same request"),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `nothing-to-admit` with free slots and present visitors; `wrong-state`"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn admit_manually(
    State(state): State<SharedState>,
    Path((opening, admission)): Path<(OpeningId, AdmissionId)>,
    Operator(sender): Operator,
    Json(body): Json<AdmissionBody>,
) -> Result<Response, Problem> {
    state.decide(opening, None, sender, Command::AdmitByHand { admission, count: body.count }).await
}
