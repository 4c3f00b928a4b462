//! The route for the facts about a queue ticket that only the opening's writer knows.

use axum::extract::State;
use axum::response::{ErrorResponse, IntoResponse, Response};
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Json, Path};
use usher_opening::{OpenCall, WaitsFor};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::TicketOwner;
use super::forward::ForwardToOwner;
use super::response::no_store_response;
use super::{SharedState, members, problems};
use crate::writer::{Priority, Read};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(get_ticket_details))
}

/// The person to compare with a queue ticket's owner.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
struct TicketDetailsBody {
    /// An entry claim, as for a join.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    claim: Option<SecretString>,
}

/// A queue ticket's missed turns, owner, last moment to hold, and wait for a venue.
#[derive(Serialize, ToSchema)]
struct TicketDetails {
    /// The turns that the visitor has missed while keeping this place, on any device. Once it reaches the policy's
    /// `misses`, the next miss ends the place.
    #[schema(example = 0)]
    missed: u32,
    /// Whether the claim names the person who joined with this queue ticket. Null without a claim, or if the queue
    /// ticket has no pseudonym.
    #[schema(required = true, example = true)]
    same_person: Option<bool>,
    /// Only while inside: the time from which no new hold is accepted. A hold postpones `leave_by`, but not
    /// this. An outage postpones both.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, required = false, example = "2026-03-01T11:14:32Z")]
    hold_by: Option<Timestamp>,
    /// What the visitor waits for, while they wait for a venue or are called.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    waits_for: Option<WaitsFor>,
    /// The seats that are set aside for the visitor, from their call until their first hold or the end of their turn.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    call: Option<OpenCall>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a queue ticket's missed turns, last moment to hold and wait for a venue, and check whose it is.
///
/// A device may have slept through a turn, or have stored another member's secret. The request changes nothing, is not
/// a heartbeat, and works in every state. It is a POST because the opening's writer answers it.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/tickets/{ticket}/details", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = TicketDetailsBody,
    responses(
        (status = 200, description = "The details", body = TicketDetails),
        (status = 403, description = "Problem `claim-refused`, with a reason as for a join"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 410, description = "Problem `subjects-destroyed`"),
        (status = 503, description = "Problem `claims-unavailable`")
    )
)]
async fn get_ticket_details(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(_actor): TicketOwner,
    Json(TicketDetailsBody { claim }): Json<TicketDetailsBody>,
) -> Result<Response, ErrorResponse> {
    if let Some(address) = state.remote_owner_address(&opening) {
        return Ok(ForwardToOwner { address, command: None }.into_response());
    }
    let subject = match claim {
        Some(claim) => {
            let verified = state.claims.verify(claim.expose_secret(), &opening, Timestamp::now()).await;
            let person = verified.map_err(problems::claim_refused)?.person;
            members::find_subject(&state, &opening, &person).await?
        }
        None => None,
    };
    let read = Read::new(Priority::Low, move |opening| {
        let same_person = subject.and_then(|subject| opening.is_ticket_of(&ticket, &subject));
        let missed = opening.missed_turns(&ticket)?;
        let hold_by = opening.hold_by(&ticket);
        let waits_for = opening.waits_for(&ticket);
        let call = opening.open_call(&ticket);
        Ok(TicketDetails { missed, same_person, hold_by, waits_for, call, as_of: AsOf::default() })
    });
    let (details, as_of) = state.read(&opening, read).await?;
    Ok(no_store_response(&TicketDetails { as_of, ..details })?)
}
