//! Routes that issue receipts for places in the queue and publish the keys that verify them.

use axum::extract::State;
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use serde::Serialize;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_http::receipt::QueuePosition;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::TicketOwner;
use super::forward::{ForwardToOwner, VisitorCommand};
use super::openapi::KeySetResponse;
use super::tickets::EmptyBody;
use super::{SharedState, response};
use crate::writer::{Owner, QueueReceipt, Read, Reply};

/// How long a client may cache the receipt keys. Published keys are never removed.
const KEY_SET_CACHE_CONTROL: HeaderValue = HeaderValue::from_static("public, max-age=3600");

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(receipt)).routes(routes!(get_receipt_key_set))
}

/// A visitor's receipt.
#[derive(Serialize, ToSchema)]
#[schema(as = ReceiptAnswer)]
struct ReceiptResponse {
    /// A JWT containing the place in the queue, and the hash chain value of the opening's log at that time.
    #[schema(example = "eyJ0eXAiOiJ1c2hlci1yZWNlaXB0K2p3dCIsImFsZyI6IkVkRFNBIn0...")]
    receipt: String,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a receipt for a place in the queue.
///
/// The receipt contains the ticket, its number and the hash chain value of the opening's log. Its holder can later
/// prove that the log was altered (`usher audit receipt`). It grants no access and is safe to share. Clients should
/// request it once they have a ticket, but not during the peak of joins.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/tickets/{ticket}/receipt", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    request_body = EmptyBody,
    responses(
        (status = 200, description = "A receipt for the current state", body = ReceiptResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`")
    )
)]
async fn receipt(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(_actor): TicketOwner,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, Problem> {
    issue_receipt(&state, &opening, ticket).await
}

/// Issues a receipt, or forwards the request to the owner if this instance lacks the ticket's number.
pub(super) async fn issue_receipt(
    state: &SharedState,
    opening: &OpeningId,
    ticket: Ticket,
) -> Result<Response, Problem> {
    let keys = &state.receipts;
    let partition = state.writers.partition_of(opening);
    // A page asks for its receipt by itself, so this is no heartbeat: it must not return a visitor who chose to be away.
    state.writers.presence().record_request();

    let (receipt, position) = match state.writers.read(opening, Read::receipt(ticket)).await {
        Ok(found) => found,
        Err(Ok(Reply::Elsewhere(Owner::Other(address)))) if state.has_forwarding() => {
            let command = Some(VisitorCommand::Receipt { ticket });
            return Ok(ForwardToOwner { address, command }.into_response());
        }
        Err(failure) => return response::respond(opening, partition, failure),
    };

    let QueueReceipt { state, number, seq, chain } = receipt;
    let as_of = AsOf::one(partition, position);
    let place = QueuePosition { opening, ticket, state, number, as_of: as_of.clone(), seq, chain };
    let receipt = keys.sign(place, Timestamp::now())?;
    response::json_response(StatusCode::OK, &ReceiptResponse { receipt, as_of })
}

/// Get the public keys that verify receipts, as a JSON Web Key Set.
///
/// They are separate from the pass keys, and remain published indefinitely.
#[utoipa::path(
    get, path = "/.well-known/usher-receipts.json", tag = "queue", operation_id = "receipt_keys",
    responses((status = 200, description = "The keys", body = KeySetResponse))
)]
async fn get_receipt_key_set(State(state): State<SharedState>) -> ([(HeaderName, HeaderValue); 2], Bytes) {
    let json = HeaderValue::from_static("application/json");
    (
        [(header::CONTENT_TYPE, json), (header::CACHE_CONTROL, KEY_SET_CACHE_CONTROL)],
        state.receipts.published(),
    )
}
