//! Routes that confirm, move and cancel bookings, and record payments at the venue and the outcomes of refunds.

use std::collections::BTreeMap;

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, RefundId, SeatId};
use usher_events::plan::Money;
use usher_http::body::{IdempotencyKey, Json, Path, Query};
use usher_http::problem::{Problem, ProblemType};
use usher_opening::{Command, Refusal};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{BookingManager, BoxOffice, Cashier, OnlineSeller, Payer, Seller};
use super::openapi::{BookingResponse, RefundFailedResponse, RefundPaidResponse};
use super::sender::Sender;
use super::stated::{MethodParam, Stated};
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .routes(routes!(confirm_booking, move_booking, cancel_booking))
        .routes(routes!(record_payment))
        .routes(routes!(cancel_seat))
        .routes(routes!(cancel_for_visitor))
        .routes(routes!(mark_refund_paid, mark_refund_failed))
}

/// The hold to book, and its payment.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({
    "hold": "4a3ba2e1-7c0d-4f6b-9a55-0d1f3c8e2b47", "payment_reference": "payment-4711", "seats": ["G7", "G8"]
}))]
struct BookingBody {
    /// Id of the hold to book.
    #[schema(value_type = uuid::Uuid)]
    hold: HoldId,
    /// The merchant's opaque payment reference: up to 255 printable characters.
    /// It is stored permanently in the log: omit personal data.
    #[schema(value_type = String, example = "payment-4711")]
    payment_reference: PaymentReference,
    /// The seats that were paid for, by `seat_guid`. If the hold's seats differ, a refund is due. If omitted, the
    /// hold's current seats are booked, unless a swap has raised their price since the shop last started a payment.
    /// Required if the policy sets `booking_names_seats`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>, example = json!(["G7", "G8"]))]
    seats: Option<Vec<SeatId>>,
    /// The amount paid for each seat, by `seat_guid`, in the currency of its price. Revenue and refunds use
    /// these amounts, or else the hold's prices. If it is given, `seats` can be omitted.
    #[serde(default)]
    #[schema(value_type = Option<BTreeMap<String, Money>>, example = json!({}))]
    paid: Option<BTreeMap<SeatId, Money>>,
}

/// Settle a hold's payment, resulting in a booking or a refund due.
///
/// A payment is identified by its hold and reference, and is settled exactly once. A retry gets the same result
/// under any booking id. Visitors can call this if the policy requires no payment, and operators for house holds. A
/// visitor's request that cannot be booked is refused, because there is nothing to refund.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/bookings/{booking}", operation_id = "confirm", tag = "seats",
    security(("merchant" = []), ("visitor" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("booking" = uuid::Uuid, Path, description = "Client-generated id"), MethodParam),
    request_body = BookingBody,
    responses(
        (status = 201, description = "Booked", body = BookingResponse),
        (status = 200, description = "Already booked; returns the current booking"),
        (status = 403, description = "Problem `merchant-confirms`"),
        (status = 404, description = "Problem `unknown-opening`; `unknown-hold` (also for another visitor's hold), \
            which is final"),
        (status = 409, description = "Problem `refund-due` with `refund`, `amount`, booking, hold, payment reference and reason \
            (seats-taken, too-late, hold-released, already-booked, other-seats, too-many-seats), which is final; \
            `id-in-use`. Where nothing was paid, the problem is instead `hold-over`, `hold-booked` or, after the hold has \
            ended, `too-many-seats`"),
        (status = 422, description = "Problem `id-reused`; `invalid` if `seats` is required but missing, or for `paid`")
    )
)]
async fn confirm_booking(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    Payer(sender): Payer,
    stated: Stated,
    Json(body): Json<BookingBody>,
) -> Result<Response, Problem> {
    let BookingBody { hold, payment_reference, seats, paid } = body;
    let paid = paid.unwrap_or_default();
    let command = Command::Confirm { booking, hold, payment_reference, seats, paid };
    state.decide(opening, None, sender.stating(stated), command).await.map_err(retryable_if_paused)
}

/// Shops retry a 503, but may take a 409 as final. The payment would then be neither booked nor refunded.
fn retryable_if_paused(problem: Problem) -> Problem {
    if problem.kind() != Refusal::SalesPaused.kind() {
        return problem;
    }
    Problem::of(ProblemType::OutcomeUnknown).detail(
        "the hold has expired, and sales are paused after a restore: retry with the same id until it is settled",
    )
}

/// A payment that staff collected.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"amount": {"amount": 54_000, "currency": "KRW"}}))]
struct VenuePaymentBody {
    /// The amount collected. It must equal the booking's `due`.
    amount: Money,
}

/// Record that a booking was paid for at the venue.
///
/// With the policy `payment: none`, visitors confirm their own bookings, and `due` is the amount to pay at the venue.
/// Once the payment is recorded, cancelling the booking makes a refund due. Door and box office keys can call this too.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/bookings/{booking}/payment", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path), ("booking" = uuid::Uuid, Path), ("Idempotency-Key" = uuid::Uuid, Header), MethodParam,
        ("taken_at" = Option<String>, Query, description = "When an offline door took the money, in RFC 3339. The payment \
            counts on that day. Anything but a time between the booking and now counts as not stated")
    ),
    request_body = VenuePaymentBody,
    responses(
        (status = 201, description = "Recorded", body = BookingResponse),
        (status = 200, description = "Already recorded under this key"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `payment-due` with `due`, if the amount differs; `nothing-due`; \
            `booking-cancelled`; `exchange-unfinished`"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn record_payment(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    Cashier(sender): Cashier,
    stated: Stated,
    IdempotencyKey(id): IdempotencyKey,
    Json(VenuePaymentBody { amount }): Json<VenuePaymentBody>,
) -> Result<Response, Problem> {
    state.decide(opening, Some(id), sender.stating(stated), Command::RecordPayment { booking, amount }).await
}

/// Cancel a booking and free its seats.
///
/// Visitors can cancel if the policy allows it (`cancel_until_s`), until they are checked in. The merchant is
/// notified by webhook and is responsible for the refund.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/bookings/{booking}", operation_id = "cancel", tag = "seats",
    security(("merchant" = []), ("operator" = []), ("visitor" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("booking" = uuid::Uuid, Path),
        ("block" = Option<String>, Query, description = "Staff only: keep the seats off sale, for this reason. \
            It is stored permanently in the log: omit personal data.")
    ),
    responses(
        (status = 200, description = "Cancelled, now or earlier; returns the current booking", body = BookingResponse),
        (status = 403, description = "Problem `merchant-cancels` with `until`: visitors cannot cancel, or the \
            deadline has passed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `already-in`: a visitor cannot cancel after check-in; `exchange-unfinished`; \
            for staff, `booking-cancelled` with `exchanged_for`")
    )
)]
async fn cancel_booking(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    BookingManager(sender): BookingManager,
    Query(params): Query<CancellationParams>,
) -> Result<Response, Problem> {
    let command = params.into_command(&sender, booking, None)?;
    response::created_as_ok(state.decide(opening, None, sender, command).await)
}

#[derive(Deserialize)]
struct CancellationParams {
    block: Option<String>,
}

impl CancellationParams {
    fn into_command(
        self,
        sender: &Sender,
        booking: BookingId,
        seat: Option<SeatId>,
    ) -> Result<Command, Problem> {
        match (self.block, sender.is_staff()) {
            (None, _) => Ok(Command::Cancel { booking, seat, as_visitor: false }),
            (Some(reason), true) => Ok(Command::CancelAndBlock { booking, seat, reason }),
            (Some(_), false) => {
                Err(Problem::invalid("block", "only an operator or the box office can block seats"))
            }
        }
    }
}

/// Cancel one seat of a booking; the others stay booked.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/bookings/{booking}/seats/{seat}", tag = "seats",
    security(("merchant" = []), ("operator" = []), ("visitor" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("booking" = uuid::Uuid, Path), ("seat" = String, Path),
        ("block" = Option<String>, Query, description = "Staff only: keep the seat off sale, for this reason. \
            It is stored permanently in the log: omit personal data.")
    ),
    responses(
        (status = 200, description = "Cancelled, now or earlier; returns the current booking", body = BookingResponse),
        (status = 403, description = "Problem `merchant-cancels` with `until`: visitors cannot cancel, or the \
            deadline has passed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `already-in`: a visitor cannot cancel after check-in; `exchange-unfinished`; \
            for staff, `booking-cancelled` with `exchanged_for`"),
        (status = 422, description = "Problem `unknown-seats`: the seat was never part of this booking")
    )
)]
async fn cancel_seat(
    State(state): State<SharedState>,
    Path((opening, booking, seat)): Path<(OpeningId, BookingId, SeatId)>,
    BookingManager(sender): BookingManager,
    Query(params): Query<CancellationParams>,
) -> Result<Response, Problem> {
    let command = params.into_command(&sender, booking, Some(seat))?;
    response::created_as_ok(state.decide(opening, None, sender, command).await)
}

/// What to cancel on a visitor's behalf.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({}))]
struct VisitorCancellationBody {
    /// The one seat to cancel. If omitted, the whole booking is cancelled.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "G7")]
    seat: Option<SeatId>,
}

/// Cancel a booking or one seat under the visitor's rules.
///
/// For a shop that cancels at a customer's request. It succeeds only where the visitor could cancel: within the
/// policy's `cancel_until_s`, and before check-in. The log names the caller. The request is safe to repeat.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/bookings/{booking}/visitor-cancellation", tag = "seats",
    security(("merchant" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("booking" = uuid::Uuid, Path)),
    request_body = VisitorCancellationBody,
    responses(
        (status = 200, description = "Cancelled, now or earlier; returns the current booking", body = BookingResponse),
        (status = 403, description = "Problem `merchant-cancels` with `until`: visitors cannot cancel, or the \
            deadline has passed"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `already-in`: a seat to cancel is checked in; `exchange-unfinished`"),
        (status = 422, description = "Problem `unknown-seats`: the seat was never part of this booking")
    )
)]
async fn cancel_for_visitor(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    Seller(sender): Seller,
    Json(VisitorCancellationBody { seat }): Json<VisitorCancellationBody>,
) -> Result<Response, Problem> {
    let command = Command::Cancel { booking, seat, as_visitor: true };
    response::created_as_ok(state.decide(opening, None, sender, command).await)
}

/// A booking's new seats.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct MoveBody {
    /// The booking's complete list of seats after the move. There must be as many as before, currently at the
    /// same prices. They inherit the old seats' ticket types and amounts.
    #[schema(value_type = Vec<String>, example = json!(["G8", "G9"]))]
    seats: Vec<SeatId>,
    /// Reason for blocking the vacated seats. If omitted, they go on sale.
    /// It is stored permanently in the log: omit personal data.
    #[schema(example = "the backrest is broken")]
    block: Option<String>,
    /// The vacated seats to block, if not all of them.
    #[schema(value_type = Option<Vec<String>>, example = json!(null))]
    block_seats: Option<Vec<SeatId>>,
}

/// Move a booking to other seats in the same showing.
///
/// Its reference and door code remain valid. The shop is notified by webhook.
#[utoipa::path(
    patch, path = "/v1/openings/{opening}/bookings/{booking}", tag = "seats",
    security(("operator" = [])),
    params(("opening" = String, Path), ("booking" = uuid::Uuid, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    request_body = MoveBody,
    responses(
        (status = 200, description = "The current booking", body = BookingResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `seats-taken`, `sale-over`, `booking-cancelled` or `exchange-unfinished`"),
        (status = 422, description = "Problem `invalid`: the number of seats or their prices differ; \
            `unknown-seats`; `id-reused`")
    )
)]
async fn move_booking(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    BoxOffice(sender): BoxOffice,
    IdempotencyKey(id): IdempotencyKey,
    Json(MoveBody { seats, block, block_seats }): Json<MoveBody>,
) -> Result<Response, Problem> {
    let command = Command::Move { booking, seats, block, block_seats: block_seats.unwrap_or_default() };
    response::created_as_ok(state.decide(opening, Some(id), sender, command).await)
}

#[derive(Deserialize)]
struct RefundParams {
    #[serde(default)]
    take_over: bool,
}

/// Mark a refund as paid.
///
/// usher does not transfer money. This only removes the refund from the list of refunds due. Whoever took the money
/// repays it: the shop an online payment, and staff a payment at the venue.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/refunds/{refund}/payment", operation_id = "pay_back", tag = "seats",
    security(("merchant" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("refund" = String, Path, description = "Id from the list of refunds"), MethodParam,
        ("take_over" = Option<bool>, Query, description = "Staff only: repay an online payment in the shop's place. The \
            refund then counts in the venue's till.")
    ),
    responses(
        (status = 201, description = "Marked", body = RefundPaidResponse),
        (status = 200, description = "Already marked as paid by the same payer"),
        (status = 404, description = "Problem `unknown-opening` or `unknown-refund`"),
        (status = 409, description = "Problem `repaid-elsewhere` with `payment_place`; `already-repaid` with `paid_at` and \
            `by_staff`")
    )
)]
async fn mark_refund_paid(
    State(state): State<SharedState>,
    Path((opening, refund)): Path<(OpeningId, RefundId)>,
    Seller(sender): Seller,
    stated: Stated,
    Query(RefundParams { take_over }): Query<RefundParams>,
) -> Result<Response, Problem> {
    state.decide(opening, None, sender.stating(stated), Command::PayBack { refund, take_over }).await
}

/// Report that a refund has failed for good.
///
/// The refund is due again, even if you have marked it as paid. Only staff can repay it from then on, by taking it
/// over. The request is safe to repeat.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/refunds/{refund}/payment", tag = "seats",
    security(("merchant" = []), ("channel" = [])),
    params(("opening" = String, Path), ("refund" = String, Path, description = "Id from the list of refunds")),
    responses(
        (status = 200, description = "Recorded, now or earlier; the refund is due", body = RefundFailedResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-refund`"),
        (status = 409, description = "Problem `already-repaid` with `paid_at` and `by_staff`, if somebody else has paid \
            it; `repaid-elsewhere`")
    )
)]
async fn mark_refund_failed(
    State(state): State<SharedState>,
    Path((opening, refund)): Path<(OpeningId, RefundId)>,
    OnlineSeller(sender): OnlineSeller,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, sender, Command::FailRefund { refund }).await)
}
