//! Compares what usher's query API returns with the log.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use usher_audit::formatting::api_name;
use usher_audit::history::History;
use usher_events::event::TicketState;
use usher_events::states::SeatState;
use usher_http::as_of::AsOf;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_outbound::fetch::Fetcher;

use super::AuditError;

const MAX_RESPONSE_BYTES: usize = 64 * 1024 * 1024;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum number of tickets to fetch, sampled evenly across the queue.
const MAX_SAMPLED_TICKETS: usize = 200;

/// The numbers of seats and tickets compared, and the differences found.
#[derive(Debug, Default, Serialize)]
pub(super) struct ViewComparison {
    pub(super) seats: usize,
    pub(super) tickets: usize,
    pub(super) differences: Vec<String>,
}

#[derive(Deserialize)]
struct StatusResponse {
    #[serde(flatten)]
    counts: BTreeMap<String, serde_json::Value>,
    as_of: AsOf,
}

#[derive(Deserialize)]
struct SeatMapResponse {
    seats: Vec<Seat>,
    as_of: AsOf,
}

#[derive(Deserialize)]
struct Seat {
    seat: String,
    state: SeatState,
}

#[derive(Deserialize)]
struct TicketResponse {
    state: TicketState,
    number: Option<u32>,
    as_of: AsOf,
}

/// The query API's responses for one opening. Each response is as of its own log position.
pub(super) struct ViewSnapshot {
    fetcher: Fetcher,
    opening_url: String,
    status: StatusResponse,
    seat_maps: Vec<SeatMapResponse>,
    tickets: Vec<(u32, TicketResponse)>,
}

impl ViewSnapshot {
    /// Fetches the opening's status, all seat maps and a sample of tickets from the usher at `url`.
    pub(super) async fn fetch(url: &str, opening: &str, history: &History) -> Result<Self, AuditError> {
        let fetcher = Fetcher::new().map_err(AuditError::bad_request)?;
        let opening = format!("{}/v1/openings/{opening}", url.trim_end_matches('/'));
        let status = fetch_json(&fetcher, &opening).await?;
        let mut maps = Vec::new();
        for shown in &history.halls.showings {
            maps.push(
                fetch_json(&fetcher, &format!("{opening}/showings/{}/seats", shown.showing.showing)).await?,
            );
        }
        let mut screens =
            Self { fetcher, opening_url: opening, status, seat_maps: maps, tickets: Vec::new() };
        screens.fetch_tickets(history).await?;
        Ok(screens)
    }

    async fn fetch_tickets(&mut self, history: &History) -> Result<(), AuditError> {
        let step = history.visitors.len().div_ceil(MAX_SAMPLED_TICKETS).max(1);
        for (at, visitor) in (0_u32..).zip(&history.visitors).step_by(step) {
            let url = format!("{}/tickets/{}", self.opening_url, visitor.ticket);
            self.tickets.push((at, fetch_json(&self.fetcher, &url).await?));
        }
        Ok(())
    }

    /// Returns the highest log position among the responses.
    pub(super) fn newest_position(&self, partition: Partition) -> Offset {
        let all =
            self.seat_maps.iter().map(|map| &map.as_of).chain(self.tickets.iter().map(|(_, it)| &it.as_of));
        all.chain([&self.status.as_of]).map(|as_of| as_of.position(partition)).max().unwrap_or(0)
    }

    /// Compares each response with the log's state at that response's position.
    pub(super) fn compare(&self, history: &History) -> ViewComparison {
        let mut compared = ViewComparison::default();
        let mut add_difference = |what: String| compared.differences.push(what);
        let at = |as_of: &AsOf| as_of.position(history.partition);

        let mut queue_counts: BTreeMap<String, (u64, u64)> = BTreeMap::new();
        for (state, logged) in history.queue_counts_at(at(&self.status.as_of)) {
            queue_counts.entry(api_name(&state)).or_default().1 = logged.into();
        }
        for (state, shown) in &self.status.counts {
            if serde_json::from_value::<TicketState>(state.as_str().into()).is_ok() {
                queue_counts.entry(state.clone()).or_default().0 = shown.as_u64().unwrap_or(0);
            }
        }
        for (state, (shown, logged)) in queue_counts {
            // Do not compare the count of tickets in state `left`: when a place moves to another device, the
            // views count the old ticket as left, but the history does not.
            if shown != logged && state != api_name(&TicketState::Left) {
                add_difference(format!("{shown} are shown as {state}, and {logged} are"));
            }
        }

        for (showing, map) in (0_u32..).zip(&self.seat_maps) {
            let Some(shown) = history.halls.showing_at(showing) else { continue };
            let logged_states = history.seats_at(showing, at(&map.as_of));
            if map.seats.len() != logged_states.len() {
                let shown = map.seats.len();
                let logged = logged_states.len();
                add_difference(format!("{shown} seats are shown, and the hall has {logged}"));
            }
            for Seat { seat, state } in &map.seats {
                let id = seat.parse().ok().and_then(|id| shown.hall.find(&id));
                let logged = id.and_then(|id| logged_states.get(id as usize).copied());
                if logged != Some(*state) {
                    let showing = &shown.showing.showing;
                    add_difference(format!(
                        "seat {seat} of {showing} is shown as {state:?}, and is {logged:?}"
                    ));
                }
            }
            compared.seats += map.seats.len();
        }

        for (visitor_index, ticket) in &self.tickets {
            let logged = history.ticket_state_at(*visitor_index, at(&ticket.as_of));
            let visitor = &history.visitors[*visitor_index as usize];
            let number = (visitor.number > 0).then_some(visitor.number);
            if logged != Some(ticket.state) || number != ticket.number {
                let id = visitor.ticket;
                add_difference(format!(
                    "ticket {id} is shown as {:?} with number {:?}, and is {logged:?} with {number:?}",
                    ticket.state, ticket.number
                ));
            }
        }
        compared.tickets = self.tickets.len();

        compared
    }
}

async fn fetch_json<T: DeserializeOwned>(fetcher: &Fetcher, url: &str) -> Result<T, AuditError> {
    let body = fetcher.get(url, MAX_RESPONSE_BYTES, REQUEST_TIMEOUT).await;
    let body = body.map_err(|error| AuditError::Asked(format!("{url}: {error}")))?;
    serde_json::from_slice(&body)
        .map_err(|error| AuditError::Asked(format!("{url}: not a valid usher response: {error}")))
}
