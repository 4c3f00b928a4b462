//! Routes that exchange a booking for a new one.

mod across;
mod steps;

use std::collections::BTreeMap;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::{ErrorResponse, Response};
use serde::Deserialize;
use usher_events::event::Difference;
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, SeatId};
use usher_events::plan::Money;
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::{Command, ExchangeRequest};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use self::across::ExchangeAcrossOpenings;
pub(super) use self::steps::internal_routes;
use super::SharedState;
use super::callers::BoxOffice;
use super::openapi::BookingResponse;
use super::stated::{MethodParam, Stated};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(exchange_booking, undo_exchange))
}

/// The new booking's seats and price. An empty object finishes an exchange that has started under this id.
#[derive(Debug, Default, PartialEq, Deserialize, utoipa::ToSchema)]
#[serde(default, deny_unknown_fields)]
#[schema(example = json!({
    "hold": "4a3ba2e1-7c0d-4f6b-9a55-0d1f3c8e2b47", "difference": {"amount": 3_000, "currency": "KRW"}
}))]
struct ExchangeBody {
    /// The opening of the new seats. Defaults to the old booking's.
    #[schema(value_type = Option<String>, example = "gangnam-week-10")]
    opening: Option<OpeningId>,
    /// A live staff hold of the new seats. Omit it only if all seats are in `keep`.
    #[schema(value_type = Option<uuid::Uuid>)]
    hold: Option<HoldId>,
    /// Seats of the old booking that the new one has too, by `seat_guid`. A hold must then be for the same showing.
    #[schema(value_type = Vec<String>, example = json!([]))]
    keep: Vec<SeatId>,
    /// New ticket types, by `seat_guid`. Other seats keep the type and price that they are held or booked with.
    #[schema(value_type = BTreeMap<String, String>, example = json!({}))]
    ticket_types: BTreeMap<SeatId, String>,
    /// The whole amount for each seat of the new booking, by `seat_guid`, if it is not the seat's price.
    #[schema(value_type = BTreeMap<String, Money>, example = json!({}))]
    paid: BTreeMap<SeatId, Money>,
    /// The difference that you settle with the guest. If usher computes another, it refuses the exchange.
    difference: Option<Difference>,
    /// The new booking's payment reference. Defaults to `exchange`. It is stored permanently in the log: omit personal data.
    #[schema(value_type = Option<String>, example = "till-4711")]
    payment_reference: Option<PaymentReference>,
}

impl ExchangeBody {
    fn into_request(self, new_booking: BookingId) -> Result<Box<ExchangeRequest>, Problem> {
        let Self { opening: _, hold, keep, ticket_types, paid, difference, payment_reference } = self;
        let payment_reference = match payment_reference {
            Some(stated) => stated,
            None => PaymentReference::new("exchange").map_err(Problem::internal)?,
        };
        Ok(Box::new(ExchangeRequest {
            new_booking,
            hold,
            keep,
            ticket_types,
            paid,
            difference,
            payment_reference,
        }))
    }
}

/// Exchange a booking for a new one, in this opening or another.
///
/// What was paid at the venue counts towards the new price, so only the difference changes hands. If the old booking
/// was paid online, the guest pays the whole new price, and a refund is due from the shop. Across openings, a 503 may
/// leave the exchange unfinished. Any key that covers both bookings then finishes it, by repeating the request or sending `{}`.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/bookings/{booking}/exchanges/{new_booking}", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path), ("booking" = uuid::Uuid, Path),
        ("new_booking" = uuid::Uuid, Path, description = "Client-generated id of the new booking"), MethodParam
    ),
    request_body = ExchangeBody,
    responses(
        (status = 201, description = "Exchanged; returns the new booking", body = BookingResponse),
        (status = 200, description = "Already exchanged under this id; returns the new booking"),
        (status = 404, description = "Problem `unknown-opening`, `unknown-booking` or `unknown-hold`"),
        (status = 409, description = "Problem `booking-cancelled`, with `exchanged_for` if another exchange has finished; \
            `exchange-unfinished` if another has started; `already-in`; `other-difference` with `difference`; `hold-over`; \
            `hold-booked`; `exchange-undone` with `difference`. The old booking is then unchanged"),
        (status = 422, description = "Problem `invalid` or `id-reused`")
    )
)]
async fn exchange_booking(
    State(state): State<SharedState>,
    Path((opening, booking, new_booking)): Path<(OpeningId, BookingId, BookingId)>,
    BoxOffice(sender): BoxOffice,
    stated: Stated,
    headers: HeaderMap,
    Json(body): Json<ExchangeBody>,
) -> Result<Response, ErrorResponse> {
    let sender = sender.stating(stated);
    let new_opening = body.opening.clone().unwrap_or_else(|| opening.clone());
    let request = (body != ExchangeBody::default()).then(|| body.into_request(new_booking)).transpose()?;

    match request {
        Some(exchange) if new_opening == opening => {
            let command = Command::Exchange { opening: new_opening, booking, exchange };
            Ok(state.decide(opening, None, sender, command).await?)
        }
        request => {
            let caller = state.keys.caller(&headers)?;
            let exchange = ExchangeAcrossOpenings { state, caller, sender, opening, booking, new_booking };
            run_to_end(exchange.finish(request.map(|request| (new_opening, request)))).await
        }
    }
}

/// Undo an unfinished exchange across openings.
///
/// usher releases the hold, and the old booking is valid as before. If the new booking has been made already, usher
/// finishes the exchange instead.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/bookings/{booking}/exchanges/{new_booking}", tag = "seats",
    security(("operator" = [])),
    params(("opening" = String, Path), ("booking" = uuid::Uuid, Path), ("new_booking" = uuid::Uuid, Path)),
    responses(
        (status = 200, description = "Undone, or never started; returns the old booking", body = BookingResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `booking-cancelled` with `exchanged_for`: the exchange is finished")
    )
)]
async fn undo_exchange(
    State(state): State<SharedState>,
    Path((opening, booking, new_booking)): Path<(OpeningId, BookingId, BookingId)>,
    BoxOffice(sender): BoxOffice,
    headers: HeaderMap,
) -> Result<Response, ErrorResponse> {
    let caller = state.keys.caller(&headers)?;
    run_to_end(ExchangeAcrossOpenings { state, caller, sender, opening, booking, new_booking }.undo()).await
}

/// Runs `steps` in a task of their own, so that a till that disconnects leaves no exchange unfinished.
async fn run_to_end(
    steps: impl Future<Output = Result<Response, ErrorResponse>> + Send + 'static,
) -> Result<Response, ErrorResponse> {
    usher_telemetry::spawn_in_context(steps).await.map_err(Problem::internal)?
}
