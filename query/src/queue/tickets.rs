//! The route for a queue ticket's state and position. It is public, so it never reveals holds or bookings.

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_projector::queue::TicketView;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::queue::admission_rate::Eta;
use crate::response::private_json;
use crate::state::QueryState;
use crate::status::CachedStatus;
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_ticket))
}

/// A queue ticket's state and position.
#[derive(Serialize, ToSchema)]
struct TicketDocument<'a> {
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: &'a Ticket,
    /// The ticket's state. A visitor who waits for a venue is `waiting`.
    state: TicketState,
    /// Rank in the queue; null in the lobby.
    #[schema(required = true, example = 2100)]
    number: Option<u32>,
    /// Number of present visitors ahead, plus one. Only while queueing.
    #[schema(required = true, example = 843)]
    position: Option<u32>,
    /// Number of present visitors ahead. Only while queueing.
    #[schema(required = true, example = 842)]
    ahead: Option<u32>,
    /// Estimated admission time. Only while waiting, but not for a venue, and while visitors are being admitted.
    #[schema(required = true)]
    eta: Option<Eta>,
    /// Probability that a seat is free on admission, from 0 to 1 in tenths, based on what earlier visitors took.
    /// Only while waiting, but not for a venue, and once some visitors have had their turn.
    #[schema(required = true, example = 0.6)]
    chance: Option<f64>,
    /// Deadline to enter. Only once admitted.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, required = false)]
    enter_by: Option<Timestamp>,
    /// Deadline to leave. Only while inside.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, required = false)]
    leave_by: Option<Timestamp>,
    /// The same person's other ticket, which took over this place.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, required = false)]
    moved_to: Option<Ticket>,
    /// Polling interval in milliseconds, longer further back in the queue. Add the status's `poll_jitter`. Between
    /// polls, use the status: the gap between `serving_number` and this ticket's number approximates how many
    /// visitors are still ahead, and once it closes the visitor may have been admitted.
    #[schema(example = 2_084)]
    poll_after_ms: u32,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// The longest time that a waiting visitor goes without their exact position.
const MAX_POLL_INTERVAL_MS: u32 = 300_000;

/// Returns the delay before a visitor should poll their ticket again. With these delays, a million waiting
/// visitors make about 3,600 requests a second.
fn poll_interval_ms(view: &TicketView) -> u32 {
    match view.state {
        TicketState::Waiting => {
            view.ahead.unwrap_or(0).saturating_mul(20).saturating_add(2_000).min(MAX_POLL_INTERVAL_MS)
        }
        TicketState::Admitted => 2_000,
        TicketState::Lobby | TicketState::Away | TicketState::Inside => 10_000,
        TicketState::Done | TicketState::Left | TicketState::Spent => 30_000,
    }
}

/// Get a queue ticket's state and position.
///
/// The position is exact: the number of present visitors ahead, plus one. It can increase when an away visitor
/// ahead returns.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/tickets/{ticket}", operation_id = "ticket", tag = "queue",
    params(
        ("opening" = String, Path), ("ticket" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The current state", body = TicketDocument<'static>),
        (status = 404, description = "Problem `not-found`: no such ticket at `as_of`")
    )
)]
async fn get_ticket(
    State(state): State<QueryState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Query(after): Query<AfterParam>,
) -> Result<Response, Problem> {
    let (partition, _) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;
    let read = state.queues.ticket(&opening, partition, &ticket);
    let found = state.rebuild_guard.checked_read(partition, RequiredViews::Queue, read).await?;
    let Some(view) = found.value else {
        return Err(state.not_found_as_of("ticket", partition, found.position));
    };

    let (eta, chance) = match view.ahead {
        Some(ahead) if view.state == TicketState::Waiting => {
            let queue_status = state.queue_status(&opening, partition, Freshness::at_least(0)).await?;
            // Use only an already cached status, so that a position never waits for the booking view.
            let cached = state.statuses.peek(&opening, &());
            let status = cached.as_ref().and_then(|cached| cached.value.as_ref());
            let rate = queue_status
                .value
                .admission_rate
                .as_ref()
                .filter(|_| status.is_none_or(CachedStatus::is_admitting));
            let visitors_until_sold_out = status.and_then(CachedStatus::visitors_until_sold_out);
            let eta = rate.map(|rate| rate.eta(ahead, visitors_until_sold_out, Timestamp::now()));
            (eta, status.and_then(|status| status.seat_probability(ahead)))
        }
        _ => (None, None),
    };

    let deadline =
        |in_state| view.deadline.filter(|_| view.state == in_state).map(|at| at.effective_at(found.takeover));
    private_json(&TicketDocument {
        ticket: &ticket,
        state: if view.waits_for_venue { TicketState::Waiting } else { view.state },
        number: view.number,
        position: view.ahead.map(|ahead| ahead + 1),
        ahead: view.ahead,
        eta,
        chance,
        enter_by: deadline(TicketState::Admitted),
        leave_by: deadline(TicketState::Inside),
        moved_to: view.moved_to,
        poll_after_ms: poll_interval_ms(&view),
        as_of: AsOf::one(partition, found.position),
    })
}
