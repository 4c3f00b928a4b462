//! Payments under way: from the button to the money, or to its failure.

use axum::extract::State;
use axum::response::Response;
use usher_events::ids::{HoldId, OpeningId, PaymentId};
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::Command;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{Buyer, Seller};
use super::openapi::HoldAnswer;
use super::tickets::Nothing;
use super::{Shared, answer};

pub(super) fn routes() -> OpenApiRouter<Shared> {
    OpenApiRouter::new().routes(routes!(start, end))
}

/// Start a payment, which locks the hold's seats against swaps.
///
/// Call this before sending the visitor to a payment page, and calculate the total from the seats in the response.
/// If the payment fails, the seats can be swapped again. The hold can still expire.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/holds/{hold}/payments/{payment}", tag = "seats",
    security(("visitor" = []), ("pass" = []), ("merchant" = []), ("operator" = [])),
    params(
        ("opening" = String, Path), ("hold" = uuid::Uuid, Path),
        ("payment" = uuid::Uuid, Path, description = "Client-generated id of one payment attempt")
    ),
    request_body = Nothing,
    responses(
        (status = 201, description = "Payment started; returns the current hold", body = HoldAnswer),
        (status = 200, description = "Already started by the same request"),
        (status = 401, description = "Problem `pass-refused` with a reason: expired, audience, unknown-key, \
            signature, algorithm, issuer or malformed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold` (also for another visitor's hold)"),
        (status = 409, description = "Problem `hold-over`, `hold-booked`, `too-many-choices` or `id-in-use`; \
            `too-many-seats`: given the person's existing bookings, the payment would have to be refunded"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn start(
    State(state): State<Shared>,
    Path((opening, hold, payment)): Path<(OpeningId, HoldId, PaymentId)>,
    Buyer(actor): Buyer,
    Json(Nothing {}): Json<Nothing>,
) -> Result<Response, Problem> {
    state.decide(opening, None, actor, Command::StartPayment { hold, payment }).await
}

/// Report that a payment has failed permanently.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/holds/{hold}/payments/{payment}", tag = "seats",
    security(("merchant" = []), ("operator" = [])),
    params(("opening" = String, Path), ("hold" = uuid::Uuid, Path), ("payment" = uuid::Uuid, Path)),
    responses(
        (status = 200, description = "Ended, now or earlier; returns the current hold", body = HoldAnswer),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold`")
    )
)]
async fn end(
    State(state): State<Shared>,
    Path((opening, hold, payment)): Path<(OpeningId, HoldId, PaymentId)>,
    Seller(actor): Seller,
) -> Result<Response, Problem> {
    answer::as_change(state.decide(opening, None, actor, Command::EndPayment { hold, payment }).await)
}
