//! Whether people are shown what the log says.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use usher_audit::history::History;
use usher_audit::words::name;
use usher_events::event::TicketState;
use usher_events::states::SeatState;
use usher_http::as_of::AsOf;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_reach::fetch::Fetcher;

use super::Failure;

const MOST_BYTES: usize = 64 * 1024 * 1024;
const WITHIN: Duration = Duration::from_secs(30);
/// So many tickets are asked for, evenly over the line.
const TICKETS: usize = 200;

/// What was compared, and what differs.
#[derive(Debug, Default, Serialize)]
pub(super) struct Compared {
    pub(super) seats: usize,
    pub(super) tickets: usize,
    pub(super) differences: Vec<String>,
}

#[derive(Deserialize)]
struct Status {
    #[serde(flatten)]
    counts: BTreeMap<String, serde_json::Value>,
    as_of: AsOf,
}

#[derive(Deserialize)]
struct SeatMap {
    seats: Vec<Seat>,
    as_of: AsOf,
}

#[derive(Deserialize)]
struct Seat {
    seat: String,
    state: SeatState,
}

#[derive(Deserialize)]
struct Ticket {
    state: TicketState,
    number: Option<u32>,
    as_of: AsOf,
}

/// What an usher shows of an opening. Each answer is true of a position of its own.
pub(super) struct Screens {
    fetcher: Fetcher,
    opening: String,
    status: Status,
    maps: Vec<SeatMap>,
    tickets: Vec<(u32, Ticket)>,
}

impl Screens {
    /// Asks for the line and all seats of the opening at `url`.
    pub(super) async fn ask(url: &str, opening: &str, history: &History) -> Result<Self, Failure> {
        let fetcher = Fetcher::new().map_err(Failure::asked)?;
        let opening = format!("{}/v1/openings/{opening}", url.trim_end_matches('/'));
        let status = get(&fetcher, &opening).await?;
        let mut maps = Vec::new();
        for shown in &history.halls.showings {
            maps.push(get(&fetcher, &format!("{opening}/showings/{}/seats", shown.showing.showing)).await?);
        }
        let mut screens = Self { fetcher, opening, status, maps, tickets: Vec::new() };
        screens.ask_for_tickets(history).await?;
        Ok(screens)
    }

    async fn ask_for_tickets(&mut self, history: &History) -> Result<(), Failure> {
        let every = history.visitors.len().div_ceil(TICKETS).max(1);
        for (at, visitor) in (0_u32..).zip(&history.visitors).step_by(every) {
            let url = format!("{}/tickets/{}", self.opening, visitor.ticket);
            self.tickets.push((at, get(&self.fetcher, &url).await?));
        }
        Ok(())
    }

    /// The newest position that something is shown of.
    pub(super) fn newest(&self, partition: Partition) -> Offset {
        let all = self.maps.iter().map(|map| &map.as_of).chain(self.tickets.iter().map(|(_, it)| &it.as_of));
        all.chain([&self.status.as_of]).map(|as_of| as_of.position(partition)).max().unwrap_or(0)
    }

    /// Compares each answer with what was so at its position.
    pub(super) fn compare(&self, history: &History) -> Compared {
        let mut compared = Compared::default();
        let mut differ = |what: String| compared.differences.push(what);
        let at = |as_of: &AsOf| as_of.position(history.partition);
        let mut line: BTreeMap<String, (u64, u64)> = BTreeMap::new();
        for (state, is) in history.line_at(at(&self.status.as_of)) {
            line.entry(name(&state)).or_default().1 = is.into();
        }
        for (state, shown) in &self.status.counts {
            if serde_json::from_value::<TicketState>(state.as_str().into()).is_ok() {
                line.entry(state.clone()).or_default().0 = shown.as_u64().unwrap_or(0);
            }
        }
        for (state, (shown, is)) in line {
            // Who went on with another ticket left one behind.
            if shown != is && state != name(&TicketState::Left) {
                differ(format!("{shown} are shown as {state}, and {is} are"));
            }
        }
        for (showing, map) in (0_u32..).zip(&self.maps) {
            let Some(shown) = history.halls.shown(showing) else { continue };
            let are = history.seats_at(showing, at(&map.as_of));
            if map.seats.len() != are.len() {
                let (shown, is) = (map.seats.len(), are.len());
                differ(format!("{shown} seats are shown, and the hall has {is}"));
            }
            for Seat { seat, state } in &map.seats {
                let id = seat.parse().ok().and_then(|id| shown.hall.find(&id));
                let is = id.and_then(|id| are.get(id as usize).copied());
                if is != Some(*state) {
                    let showing = &shown.showing.showing;
                    differ(format!("seat {seat} of {showing} is shown as {state:?}, and is {is:?}"));
                }
            }
            compared.seats += map.seats.len();
        }
        for (at_line, ticket) in &self.tickets {
            let is = history.visitor_at(*at_line, at(&ticket.as_of));
            let visitor = &history.visitors[*at_line as usize];
            let number = (visitor.number > 0).then_some(visitor.number);
            if is != Some(ticket.state) || number != ticket.number {
                let id = visitor.ticket;
                differ(format!(
                    "ticket {id} is shown as {:?} with number {:?}, and is {is:?} with {number:?}",
                    ticket.state, ticket.number
                ));
            }
        }
        compared.tickets = self.tickets.len();
        compared
    }
}

async fn get<T: DeserializeOwned>(fetcher: &Fetcher, url: &str) -> Result<T, Failure> {
    let body = fetcher.get(url, MOST_BYTES, WITHIN).await;
    let body = body.map_err(|error| Failure::Asked(format!("{url}: {error}")))?;
    serde_json::from_slice(&body)
        .map_err(|error| Failure::Asked(format!("{url}: not a valid usher response: {error}")))
}
