//! The route for a visitor's history, which explains their current state.

use std::collections::BTreeMap;

use axum::extract::State;
use axum::response::Response;
use serde::Serialize;
use usher_events::event::{CallOutcome, ExchangeLink, RefundReason, TicketState};
use usher_events::ids::{OpeningId, SeatId, ShowingId, Ticket};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{Path, Query};
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::history::{CallDetails, HistoryEntry, Seats, WaitDetails};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::callers::TicketReader;
use crate::response::private_json;
use crate::state::{QueryState, view_unavailable};
use crate::views::after::{AfterParam, RequiredViews};
use crate::views::cache::Freshness;

/// Maximum number of tickets in a chain of transfers whose events a history includes.
const MAX_LINKED_TICKETS: usize = 8;

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    OpenApiRouter::new().routes(routes!(get_history))
}

/// Some seats of a showing.
#[derive(Serialize, ToSchema)]
struct ShowingSeats {
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    #[schema(value_type = Vec<String>, example = json!(["G7", "G8"]))]
    seats: Vec<SeatId>,
}

impl From<Seats> for ShowingSeats {
    fn from(Seats { showing, seats }: Seats) -> Self {
        Self { showing, seats }
    }
}

/// An event in a visitor's history.
#[derive(Serialize, ToSchema)]
#[schema(as = HappenedDocument)]
struct HistoryEntryDocument {
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:04:20Z")]
    at: Timestamp,
    /// Event type, as listed in `docs/reference/log-events.md`.
    #[schema(example = "VisitorsAdmitted")]
    event: String,
    /// Position of the record in the log.
    #[schema(value_type = String, example = "3.1041")]
    record: AsOf,
    /// The ticket's state at the time, if the event type does not imply it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(required = false)]
    state: Option<TicketState>,
    /// The ticket's number at the time.
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<u32>,
    /// Deadline to enter, leave or pay.
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, required = false)]
    until: Option<Timestamp>,
    /// The affected seats.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    seats: Vec<ShowingSeats>,
    /// Human-readable booking reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    reference: Option<String>,
    /// Reason why a refund is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, required = false)]
    refund: Option<RefundReason>,
    /// The booking that the visitor's was exchanged for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    exchanged_for: Option<Box<ExchangeLink>>,
    /// The door at which the guests checked in.
    #[serde(skip_serializing_if = "Option::is_none")]
    door: Option<String>,
    /// Why an operator removed the ticket. Only the visitor and staff get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    /// What the visitor began to wait for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    waits_for: Option<WaitDetails>,
    /// The call that began or ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    call: Option<CallDetails>,
    /// How the call ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    outcome: Option<CallOutcome>,
}

/// A visitor's history.
#[derive(Serialize, ToSchema)]
struct HistoryDocument<'a> {
    #[schema(value_type = String, example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: &'a Ticket,
    /// Rank in the queue; null in the lobby.
    #[schema(required = true, example = 2100)]
    number: Option<u32>,
    /// Number of tickets in the draw; these received the lowest queue numbers. Null before the draw.
    #[schema(required = true, example = 8_000)]
    drawn: Option<u32>,
    /// The highest number admitted so far.
    #[schema(example = 1310)]
    serving_number: u32,
    /// The latest 200 events, in order.
    events: Vec<HistoryEntryDocument>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Get a visitor's history, including events that affected the whole queue.
///
/// Available to the visitor and to staff. Nobody is admitted while a present visitor with a lower number is
/// waiting, and the history shows why a visitor has not been admitted yet. `usher audit why` gives the same
/// information directly from the log.
#[utoipa::path(
    get, path = "/v1/openings/{opening}/tickets/{ticket}/history", operation_id = "history", tag = "queue",
    security(("visitor" = []), ("merchant" = []), ("operator" = [])),
    params(
        ("opening" = String, Path), ("ticket" = String, Path),
        ("after" = Option<String>, Query, description = "An `as_of` token: wait until the view reaches it")
    ),
    responses(
        (status = 200, description = "The history so far", body = HistoryDocument<'static>),
        (status = 403, description = "Problem `forbidden`: the secret belongs to another ticket, or the key is for \
            other openings"),
        (status = 404, description = "Problem `not-found`: no such ticket at `as_of`")
    )
)]
async fn get_history(
    State(state): State<QueryState>,
    Path((opening, ticket)): Path<(OpeningId, Ticket)>,
    Query(after): Query<AfterParam>,
    reader: TicketReader,
) -> Result<Response, Problem> {
    let (partition, at_least) = after.wait_for_views(&state, &opening, RequiredViews::Queue).await?;
    let read = state.queues.ticket(&opening, partition, &ticket);
    let found = state.rebuild_guard.checked_read(partition, RequiredViews::Queue, read).await?;
    let Some(view) = found.value else {
        return Err(state.not_found_as_of("ticket", partition, found.position));
    };
    let queue_status = state.queue_status(&opening, partition, Freshness::at_least(at_least)).await?;
    let status = queue_status.value.status.as_ref();
    let drawn = status.and_then(|status| status.draw.seed.and(status.draw.count));

    let mut entries = BTreeMap::new();
    let mut position = Offset::MAX;
    // Include the tickets from which the place was transferred, since they belong to the same person.
    let mut current = ticket;
    let mut earlier = view.moved_from;
    for _ in 0..MAX_LINKED_TICKETS {
        let found = state
            .poll_until_position("history", partition, at_least, || {
                state.histories.of(&opening, partition, &current)
            })
            .await?;
        position = position.min(found.position);
        for entry in found.value {
            entries.entry(entry.offset).or_insert(entry);
        }
        let Some(from) = earlier else { break };
        let view = state.queues.ticket(&opening, partition, &from).await.map_err(view_unavailable)?;
        (current, earlier) = (from, view.value.and_then(|view| view.moved_from));
    }

    reader.check_again(&state).await?;
    if !reader.may_read_reasons() {
        entries.values_mut().for_each(|entry| entry.details.reason = None);
    }

    let drawn_number = view.number.filter(|number| drawn.is_some_and(|drawn| *number <= drawn));
    private_json(&HistoryDocument {
        ticket: &ticket,
        number: view.number,
        drawn,
        serving_number: status.map_or(0, |status| status.serving_number),
        events: entries.into_values().map(|entry| entry_document(entry, partition, drawn_number)).collect(),
        as_of: AsOf::one(partition, position),
    })
}

fn entry_document(entry: HistoryEntry, partition: Partition, drawn: Option<u32>) -> HistoryEntryDocument {
    let HistoryEntry { offset, at, what, details } = entry;
    // The draw event does not list the numbers that it assigns, so use the ticket's own number.
    let number = if what == "DrawHeld" { drawn } else { details.number };
    HistoryEntryDocument {
        at,
        event: what,
        record: AsOf::one(partition, offset),
        state: details.state,
        number,
        until: details.until,
        seats: details.seats.into_iter().map(ShowingSeats::from).collect(),
        reference: details.reference,
        refund: details.refund,
        exchanged_for: details.exchanged_for,
        door: details.door,
        reason: details.reason,
        waits_for: details.waits_for,
        call: details.call,
        outcome: details.outcome,
    }
}
