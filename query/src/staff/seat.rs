//! The staff route for one seat: its state, owner and history.

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::event::ExchangeLink;
use usher_events::ids::{BookingId, OpeningId, SeatId, ShowingId, Ticket};
use usher_events::plan::{SeatKind, SeatLabel};
use usher_events::states::SeatState;
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::auth::venues::other_venue;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_projector::booking::SeatHistoryEntry;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::callers::VenueStaff;
use crate::response::private_json;
use crate::staff::lists::bookings::{BookingList, ListedBooking};
use crate::staff::lists::first_row;
use crate::staff::lists::holds::{HoldList, ListedHold};
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_staff_seat))
}

/// An event in a seat's history.
#[derive(Serialize, ToSchema)]
#[schema(as = SeatStepDocument)]
struct SeatEventDocument {
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:04:20Z")]
    at: Timestamp,
    /// Event type, as listed in `docs/reference/log-events.md`.
    #[schema(example = "SeatsBlocked")]
    event: String,
    /// The seat's state after the event.
    state: SeatState,
    /// The queue ticket that took or released the seat; all zeros for the house.
    #[schema(value_type = Option<String>, required = true, example = json!(null))]
    ticket: Option<Ticket>,
    /// The sales channel that `ticket` belongs to. Omitted for other tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "kiosk-1")]
    channel: Option<String>,
    #[schema(value_type = Option<uuid::Uuid>, required = true, example = json!(null))]
    booking: Option<BookingId>,
    /// Name of the staff key that performed the action.
    #[schema(required = true, example = "box-office-1")]
    by: Option<String>,
    #[schema(required = true, example = "a camera")]
    reason: Option<String>,
    /// The old booking, if an exchange booked the seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    exchanged_from: Option<Box<ExchangeLink>>,
    /// The new booking, if an exchange freed the seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    exchanged_for: Option<Box<ExchangeLink>>,
}

impl From<SeatHistoryEntry> for SeatEventDocument {
    fn from(
        SeatHistoryEntry { at, what, state, ticket, booking, by, reason, exchange }: SeatHistoryEntry,
    ) -> Self {
        let is_booked = state == SeatState::Booked;
        Self {
            at,
            event: what,
            state,
            ticket,
            channel: ticket.and_then(|it| it.channel()),
            booking,
            by,
            reason,
            exchanged_from: exchange.clone().filter(|_| is_booked),
            exchanged_for: exchange.filter(|_| !is_booked),
        }
    }
}

/// A seat of a showing, as staff see it.
#[derive(Serialize, ToSchema)]
struct StaffSeatDocument {
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    place: SeatLabel,
    /// The seat's state.
    state: SeatState,
    /// The seat's kind. Null for an ordinary seat, or a house seat that was released for sale.
    #[schema(required = true)]
    kind: Option<SeatKind>,
    /// Reason why the seat is blocked.
    #[schema(required = true, example = "a camera")]
    reason: Option<String>,
    /// When the seat goes on sale, if the plan blocks it until then.
    #[serde(with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime, required = true, example = "2026-03-01T11:15:00Z")]
    sold_from: Option<Timestamp>,
    #[schema(required = true)]
    hold: Option<ListedHold>,
    #[schema(required = true)]
    booking: Option<ListedBooking>,
    /// The latest 100 events, in order.
    history: Vec<SeatEventDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a seat with its hold or booking and its history, for staff.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/showings/{showing}/seats/{seat}", operation_id = "seat", tag = "seats",
    security(("operator" = [])),
    params(
        ("opening" = String, Path), ("showing" = String, Path), ("seat" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = StaffSeatDocument),
        (status = 403, description = "Problem `forbidden`"),
        (status = 404, description = "Problem `not-found`: no such showing or seat at `as_of`")
    )
)]
async fn get_staff_seat(
    State(state): State<QueryState>,
    Path((opening, showing, seat)): Path<(OpeningId, ShowingId, SeatId)>,
    Query(after): Query<AfterParam>,
    VenueStaff(venues): VenueStaff,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Booking).await?;
    let cached = state.seats(&opening, partition, &showing, Freshness::latest(at_least)).await?;
    let not_found = |what| state.not_found_as_of(what, partition, cached.position);
    let map = &cached.value.as_ref().ok_or_else(|| not_found("showing"))?.map;
    let hall = state.seat_names.hall(&opening, &map.plan).await.map_err(view_unavailable)?;
    let seat_state = map.seats.iter().find(|view| view.seat == seat).map(|view| view.state);
    let (seat_state, place) = seat_state.zip(hall.label(&seat)).ok_or_else(|| not_found("seat"))?;

    let listed = state.bookings.showings_of(&opening, partition, std::slice::from_ref(&showing)).await;
    let showing_info = listed.map_err(view_unavailable)?.value.pop().ok_or_else(|| not_found("showing"))?;
    if !venues.includes(showing_info.venue.as_deref()) {
        return Err(other_venue());
    }

    let is_released = showing_info.released.contains(&seat);
    let place = hall.with_current_price(&showing_info, place);

    let entries = state
        .bookings
        .seat_steps(&opening, partition, &showing, &seat)
        .await
        .map_err(view_unavailable)?
        .value;
    let (hold, booking) = match seat_state {
        SeatState::Held => (first_row(HoldList::for_seat(&showing, &seat), &state, &opening).await?, None),
        SeatState::Booked => {
            (None, first_row(BookingList::for_seat(&showing, &seat), &state, &opening).await?)
        }
        SeatState::Free | SeatState::Blocked => (None, None),
    };

    let details = &hall.details;
    let (reason, sold_from) = match (seat_state, entries.last()) {
        (SeatState::Blocked, Some(last)) => (last.reason.clone(), None),
        (SeatState::Blocked, None) => {
            (details.blocked.get(&seat).cloned(), details.opens_at.get(&seat).map(|from| from.0))
        }
        _ => (None, None),
    };

    private_json(&StaffSeatDocument {
        showing,
        place,
        state: seat_state,
        kind: details.kinds.get(&seat).copied().filter(|_| !is_released),
        reason,
        sold_from,
        hold,
        booking,
        history: entries.into_iter().map(Into::into).collect(),
        as_of: AsOf::one(partition, cached.position),
    })
}
