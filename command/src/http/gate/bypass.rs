//! Routes that turn a gate's bypass on and off. During a bypass, the gate lets everybody through.
//!
//! A site is bypassed while any of its openings has the `bypass` flag, so the flag need not be copied when a new
//! opening replaces the current one.

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::Response;
use serde::Serialize;
use usher_events::ids::{CommandId, OpeningId};
use usher_http::as_of::AsOf;
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::Command;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use super::room::owned_openings;
use crate::http::callers::Operator;
use crate::http::sender::Sender;
use crate::http::tickets::EmptyBody;
use crate::http::{CommandState, SharedState, problems, response};
use crate::writer::Reply;

pub(in crate::http) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(start_gate_bypass, end_gate_bypass))
}

/// The state of a gate's bypass.
#[derive(Serialize, utoipa::ToSchema)]
struct GateBypassResponse {
    /// Whether the gate lets everybody through.
    bypass: bool,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Let everybody through the gate of the site that uses this opening.
///
/// Use the `opening` that is configured in `gate.sites`, even if it has closed or a successor has replaced it.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/gate/bypass", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    request_body = EmptyBody,
    responses(
        (status = 200, description = "The bypass is on", body = GateBypassResponse),
        (status = 404, description = "Problem `unknown-opening`")
    )
)]
async fn start_gate_bypass(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Operator(sender): Operator,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, Problem> {
    set_bypass(&state, &opening, &sender, true).await
}

/// Stop letting everybody through the gate.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/gate/bypass", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    responses(
        (status = 200, description = "The bypass is off", body = GateBypassResponse),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 422, description = "Problem `invalid`: the id is that of a successor")
    )
)]
async fn end_gate_bypass(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Operator(sender): Operator,
) -> Result<Response, Problem> {
    set_bypass(&state, &opening, &sender, false).await
}

async fn set_bypass(
    state: &CommandState,
    first: &OpeningId,
    sender: &Sender,
    bypass: bool,
) -> Result<Response, Problem> {
    if first.as_str().contains("--") {
        return Err(Problem::invalid(
            "opening",
            "expected the `opening` of a site in `gate.sites`, without `--`",
        ));
    }

    let members = owned_openings(&state.writers, first).ok_or_else(problems::owner_changed)?;
    // Turning the bypass on sets its flag on the site's newest opening, because that one is archived last. Turning it
    // off clears the flag on all of the site's openings.
    let newest = members.last().map_or(first, |member| &member.opening);
    let flagged = members.iter().filter(|member| !bypass && member.gate.bypass).map(|member| &member.opening);

    let partition = state.writers.partition_of(first);
    let mut position = 0;
    for opening in flagged.filter(|opening| *opening != newest).chain([newest]) {
        // Each request gets a new command id. Retries are safe, because setting the flag is idempotent.
        let id = Some(CommandId(Uuid::new_v4()));
        let command = Command::ChangeGate { bypass: Some(bypass), rollover: None };
        match state.submit(opening, id, sender.clone(), command)?.await {
            Ok(Reply::Done { position: decided_at, .. }) => position = decided_at,
            failure => return response::respond(opening, partition, failure),
        }
    }

    response::json_response(
        StatusCode::OK,
        &GateBypassResponse { bypass, as_of: AsOf::one(partition, position) },
    )
}
