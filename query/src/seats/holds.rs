//! Routes that return a hold or booking to its visitor, the merchant or an operator.

use std::fmt;

use axum::extract::State;
use axum::response::Response;
use serde::de::{Error, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, PlanName, SeatId, ShowingId};
use usher_events::plan::{Money, SeatLabel};
use usher_events::reference::{BookingReference, InvalidReference};
use usher_events::states::{BookingState, HoldState};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::auth::Right;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_projector::booking::names::with_plan_of_booking;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::callers::SaleReader;
use crate::response::private_json;
use crate::staff::lists::bookings::CheckInDocument;
use crate::staff::lists::settlement::BookingSettlement;
use crate::state::{QueryState, view_unavailable};
use crate::views::after::AfterParam;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_hold)).routes(routes!(get_booking))
}

/// A hold's current state.
#[derive(Serialize, ToSchema)]
struct HoldDocument {
    #[schema(value_type = uuid::Uuid)]
    hold: HoldId,
    /// The hold's state.
    state: HoldState,
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    #[schema(value_type = Vec<String>, example = json!(["G7", "G8"]))]
    seats: Vec<SeatId>,
    /// Each seat's label, ticket type and price.
    places: Vec<SeatLabel>,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:15:00Z")]
    expires_at: Timestamp,
    /// The payment deadline. Present only while a slow payment keeps the hold alive beyond the visit.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T11:00:00Z")]
    pay_by: Option<Timestamp>,
    /// The resulting booking; null until booked.
    #[schema(value_type = Option<uuid::Uuid>, required = true, example = json!(null))]
    booking: Option<BookingId>,
    /// The sales channel that made the sale. Omitted for other sales.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "kiosk-1")]
    channel: Option<String>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a hold.
///
/// Only the visitor or sales channel that it belongs to, the merchant and staff may read it. Other callers get 404.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/holds/{hold}", tag = "seats", operation_id = "read_hold",
    security((), ("visitor" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("hold" = uuid::Uuid, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = HoldDocument),
        (status = 404, description = "Problem `not-found`: no such hold is visible to the caller at `as_of`")
    )
)]
async fn get_hold(
    State(state): State<QueryState>,
    Path((opening, hold)): Path<(OpeningId, HoldId)>,
    Query(after): Query<AfterParam>,
    reader: SaleReader,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);

    let read = || state.bookings.hold_with_plan(&opening, partition, hold);
    let found = after.read_booking_view(&state, partition, read).await?;
    let (view, plan) = match found.value {
        Some((view, plan)) if reader.may_read(&state, Right::See, &view.ticket, &view.showing).await? => {
            (view, plan)
        }
        _ => return Err(state.not_found_as_of("hold", partition, found.position)),
    };

    let places = seat_labels(&state, &opening, plan, &view.seats).await?;
    private_json(&HoldDocument {
        hold,
        expires_at: view.deadline(found.takeover),
        pay_by: view.pay_by(found.takeover),
        state: view.state,
        showing: view.showing,
        seats: view.seats,
        places: view.fares.priced(places),
        booking: view.booking,
        channel: view.ticket.channel(),
        as_of: AsOf::one(partition, found.position),
    })
}

/// A booking's current state.
#[derive(Serialize, ToSchema)]
struct BookingDocument {
    #[schema(value_type = uuid::Uuid)]
    booking: BookingId,
    /// The booking's state.
    state: BookingState,
    /// The hold that was booked.
    #[schema(value_type = uuid::Uuid)]
    hold: HoldId,
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    /// The seats that are still booked.
    #[schema(value_type = Vec<String>, example = json!(["G7", "G8"]))]
    seats: Vec<SeatId>,
    /// Each seat's label, ticket type and price.
    places: Vec<SeatLabel>,
    #[schema(value_type = String, example = "payment-4711")]
    payment_reference: PaymentReference,
    /// Human-readable booking reference, with a check letter; unique within the opening.
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    /// Whether the payment arrived after the hold expired.
    late: bool,
    /// The amount to pay at the venue. Omitted if nothing is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    due: Option<Money>,
    /// When staff took the payment at the venue. Omitted if they have not.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2026-03-02T09:40:00Z")]
    paid_at: Option<Timestamp>,
    #[serde(flatten)]
    settlement: BookingSettlement,
    /// The sales channel that made the sale. Omitted for other sales.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "kiosk-1")]
    channel: Option<String>,
    /// The booking's check-ins, if any.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    check_ins: Vec<CheckInDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// A booking's id or its human-readable reference.
#[derive(Debug)]
enum BookingKey {
    Id(BookingId),
    Reference(BookingReference),
}

struct BookingKeyVisitor;

impl Visitor<'_> for BookingKeyVisitor {
    type Value = BookingKey;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a UUID, or a reference like K7M-4QXA")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<BookingKey, E> {
        if let Ok(id) = text.parse() {
            return Ok(BookingKey::Id(BookingId(id)));
        }
        text.parse().map(BookingKey::Reference).map_err(|error| match error {
            InvalidReference::Letters => E::custom("expected a UUID, or a reference like K7M-4QXA"),
            InvalidReference::Check => E::custom(error),
        })
    }
}

// `Deserialize` is implemented by hand, so that a parse error names the path parameter.
impl<'de> Deserialize<'de> for BookingKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(BookingKeyVisitor)
    }
}

/// Get a booking by id or reference.
///
/// Only the visitor or sales channel that it belongs to, the merchant and staff may read it. Other callers get 404.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/bookings/{booking}", operation_id = "booking", tag = "seats",
    security((), ("visitor" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(
        ("opening" = String, Path), ("booking" = String, Path, example = "K7M-4QXA", description = "Booking UUID, or reference as typed \
            by a user, e.g. `K7M-4QXA`"),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = BookingDocument),
        (status = 404, description = "Problem `not-found`: no such booking is visible to the caller at `as_of`")
    )
)]
async fn get_booking(
    State(state): State<QueryState>,
    Path((opening, key)): Path<(OpeningId, BookingKey)>,
    Query(after): Query<AfterParam>,
    reader: SaleReader,
) -> Result<Response, Problem> {
    let partition = state.partition_of(&opening);

    let read = || async {
        match &key {
            BookingKey::Id(booking) => state.bookings.booking_with_plan(&opening, partition, *booking).await,
            BookingKey::Reference(reference) => {
                let found = state.bookings.booking_called(&opening, partition, reference).await?;
                // A reissued ticket's old reference must not pass for a valid one.
                let found = found.map(|view| view.filter(|view| view.has_reference(reference)));
                with_plan_of_booking(&*state.bookings, &opening, partition, found).await
            }
        }
    };
    let found = after.read_booking_view(&state, partition, read).await?;
    let (view, plan) = match found.value {
        Some((view, plan)) if reader.may_read(&state, Right::Guests, &view.ticket, &view.showing).await? => {
            (view, plan)
        }
        _ => return Err(state.not_found_as_of("booking", partition, found.position)),
    };

    let mut settlement = BookingSettlement::new(&view);
    if !reader.is_staff() {
        settlement.hide_staff_details();
    }

    let places = view.fares.priced(seat_labels(&state, &opening, plan, &view.seats).await?);
    private_json(&BookingDocument {
        due: view.amount_due(&places),
        paid_at: view.paid_at,
        settlement,
        booking: view.booking,
        state: view.state,
        hold: view.hold,
        showing: view.showing,
        seats: view.seats,
        places,
        payment_reference: view.payment_reference,
        reference: view.reference,
        late: view.late,
        channel: view.ticket.channel(),
        check_ins: view.check_ins.into_iter().map(Into::into).collect(),
        as_of: AsOf::one(partition, found.position),
    })
}

async fn seat_labels(
    state: &QueryState,
    opening: &OpeningId,
    plan: Option<PlanName>,
    seats: &[SeatId],
) -> Result<Vec<SeatLabel>, Problem> {
    let Some(plan) = plan else { return Ok(Vec::new()) };
    Ok(state.seat_names.hall(opening, &plan).await.map_err(view_unavailable)?.labels(seats))
}
