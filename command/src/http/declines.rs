//! Routes for visitors who give up a turn, to wait for other seats or for one venue.

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::event::Party;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::limits::MAX_TEXT_CHARS;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_opening::Command;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::TicketOwner;
use super::openapi::TicketResponse;
use super::{SharedState, response};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(decline_admission)).routes(routes!(stop_waiting_for_venue))
}

/// Parameters of a decline.
#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
struct DeclineParams {
    /// `true`: wait for `venue`
    away: Option<bool>,
    /// The venue to wait for. With a name that is not one of the opening's venues, the request is a plain decline
    venue: Option<String>,
    /// The number of seats to wait for, at most what `max_seats` still allows the visitor. The default is 1
    #[param(minimum = 1, example = 2)]
    seats: Option<u32>,
    /// `true`: one of the seats must be a wheelchair space
    wheelchair: Option<bool>,
}

impl DeclineParams {
    fn into_command(self, ticket: Ticket) -> Command {
        let party = Party { seats: self.seats.unwrap_or(1), wheelchair: self.wheelchair.unwrap_or(false) };
        match self.venue {
            Some(venue) if self.away == Some(true) && venue.chars().count() <= MAX_TEXT_CHARS => {
                Command::WaitForVenue { ticket, venue, party }
            }
            _ => Command::Decline { ticket },
        }
    }
}

/// Decline an admission, and keep the place in the queue.
///
/// Under `only_while_seats_last`, a visitor who is admitted or inside and has held no seats can wait for other ones.
/// They keep their number and their place on the waitlist, and no miss is counted. Admissions skip them until a seat
/// is free that was not free when they declined.
///
/// With `away=true` and a `venue`, the visitor waits for that venue instead, and needs no heartbeats. When a showing
/// there gains enough seats, usher calls the waiting visitors in the order of their numbers: it admits them, sets seats
/// aside for them, and sends the webhook `visitor.admitted`. A showing that has enough seats now does not call them
/// until it has had too few. They wait only if the response has `waits_for`, and can repeat the request to change their
/// venue or party.
///
/// A visitor who declines a call goes on waiting, for seats that become free later. Until they have entered, a repeat of
/// their request to wait is a retry, and keeps the call.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/tickets/{ticket}/admission", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path), DeclineParams),
    responses(
        (status = 200, description = "Declined, now or earlier; returns the current ticket", body = TicketResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 409, description = "Problem `cannot-decline` with a reason: off, not-admitted or held-seats; \
            `too-many-seats`; `too-many-choices`; `wrong-state`"),
        (status = 410, description = "Problem `gone`: the ticket is done, left or spent"),
        (status = 422, description = "Problem `invalid`: `seats` is 0")
    )
)]
async fn decline_admission(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(actor): TicketOwner,
    Query(params): Query<DeclineParams>,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, actor, params.into_command(ticket)).await)
}

/// Stop waiting for a venue.
///
/// The visitor needs heartbeats again, and gets a turn in the order of their number. The request changes nothing for a
/// visitor who waits for no venue, or has been called.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/tickets/{ticket}/venue-wait", tag = "queue",
    security(("visitor" = [])),
    params(("opening" = String, Path), ("ticket" = String, Path)),
    responses(
        (status = 200, description = "Stopped, now or earlier; returns the current ticket", body = TicketResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-ticket`"),
        (status = 409, description = "Problem `wrong-state`: the opening is closed"),
        (status = 410, description = "Problem `gone`: the ticket is done, left or spent")
    )
)]
async fn stop_waiting_for_venue(
    State(state): State<SharedState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    TicketOwner(actor): TicketOwner,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, actor, Command::StopWaiting { ticket }).await)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn visitor_can_wait_for_a_venue_with_the_longest_name_in_any_script() {
        let waits = |syllables| {
            let venue = Some("가".repeat(syllables));
            let params = DeclineParams { away: Some(true), venue, seats: None, wheelchair: None };
            matches!(params.into_command(Ticket::HOUSE), Command::WaitForVenue { .. })
        };
        assert_eq!([MAX_TEXT_CHARS, MAX_TEXT_CHARS + 1].map(waits), [true, false]);
    }
}
