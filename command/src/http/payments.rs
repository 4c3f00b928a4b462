//! Routes that start a payment for a hold and report its failure.

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::ids::{HoldId, OpeningId, PaymentId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::Command;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{PaymentStarter, Seller};
use super::openapi::HoldResponse;
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(start_payment, end_payment))
}

/// A payment attempt.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct PaymentBody {
    /// Deadline of a slow payment, such as a bank transfer. The seats stay held until then, even after the visit.
    /// Only the shop and staff can set it, within the policy's `max_payment_s` of the hold's first slow payment.
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, example = json!(null))]
    pay_by: Option<Timestamp>,
}

/// Start a payment, which locks the hold's seats against swaps.
///
/// Call this before sending the visitor to a payment page, and calculate the total from the seats in the response.
/// If the payment fails, the seats can be swapped again. The hold can still expire.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/holds/{hold}/payments/{payment}", operation_id = "start", tag = "seats",
    security(("visitor" = []), ("pass" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("hold" = uuid::Uuid, Path),
        ("payment" = uuid::Uuid, Path, description = "Client-generated id of one payment attempt")
    ),
    request_body = PaymentBody,
    responses(
        (status = 201, description = "Payment started; returns the current hold", body = HoldResponse),
        (status = 200, description = "Already started by the same request"),
        (status = 401, description = "Problem `pass-refused` with a reason: expired, audience, unknown-key, \
            signature, algorithm, issuer or malformed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold` (also for another visitor's hold)"),
        (status = 409, description = "Problem `hold-over`, `hold-booked`, `too-many-choices` or `id-in-use`; \
            `too-many-seats`: given the person's existing bookings, the payment would have to be refunded"),
        (status = 410, description = "Problem `gone`: the visit has ended, and only the shop can start a payment"),
        (status = 422, description = "Problem `id-reused`; `invalid` if `pay_by` is not allowed")
    )
)]
async fn start_payment(
    State(state): State<SharedState>,
    Path((opening, hold, payment)): Path<(OpeningId, HoldId, PaymentId)>,
    PaymentStarter(sender): PaymentStarter,
    Json(PaymentBody { pay_by }): Json<PaymentBody>,
) -> Result<Response, Problem> {
    state.decide(opening, None, sender, Command::StartPayment { hold, payment, pay_by }).await
}

/// Report that a payment has failed permanently.
///
/// When a hold's last payment with `pay_by` fails, the hold returns to its former deadline. It expires at
/// once if the visit has ended.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/holds/{hold}/payments/{payment}", operation_id = "end", tag = "seats",
    security(("merchant" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("hold" = uuid::Uuid, Path), ("payment" = uuid::Uuid, Path)),
    responses(
        (status = 200, description = "Ended, now or earlier; returns the current hold", body = HoldResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-hold`")
    )
)]
async fn end_payment(
    State(state): State<SharedState>,
    Path((opening, hold, payment)): Path<(OpeningId, HoldId, PaymentId)>,
    Seller(sender): Seller,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, sender, Command::EndPayment { hold, payment }).await)
}
