//! The list of showings with the seats left in each. These counts are omitted from the ordinary list of
//! showings, because they change with every hold, and every waiting page reloads that list when it changes.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, OnceLock};

use axum::http::HeaderMap;
use axum::response::Response;
use parking_lot::Mutex;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::{SeatKind, Showing};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::openings::ShowingsDocument;
use crate::response::{PreparedResponse, get_or_try_init};
use crate::seats::only::ShowingFilter;
use crate::state::QueryState;
use crate::status::showings::{ShowingList, is_on_sale};
use crate::views::breaker;
use crate::views::cache::{CACHE_TTL, Cached, Freshness};

/// Limits the memory for cached responses, because callers choose the filters. Further ones are built per request.
const MAX_FILTERED_RESPONSES: usize = 128;

/// The seats left in each showing, with counts that the next refresh can reuse.
#[derive(Debug)]
pub(crate) struct Availability {
    showings: Arc<ShowingList>,
    /// The seats left in each showing, in the order of `showings`.
    seats_left: Vec<u64>,
    as_of: AsOf,
    unfiltered_response: OnceLock<PreparedResponse>,
    /// Responses by the indices of their showings. A crowd's pages request the same few selections.
    filtered_responses: Mutex<HashMap<Vec<usize>, Arc<PreparedResponse>>>,
    /// Free seat counts of the showings that have house seats, cached because they require reading a seat
    /// map.
    counts_without_house_seats: BTreeMap<ShowingId, SeatsLeft>,
}

#[derive(Debug, Clone, Copy)]
struct SeatsLeft {
    count: u64,
    position: Offset,
}

impl Availability {
    pub(crate) fn to_response(
        &self,
        only: &ShowingFilter,
        headers: &HeaderMap,
    ) -> Result<Option<Response>, Problem> {
        if only.includes_all() {
            let response = get_or_try_init(&self.unfiltered_response, || self.prepare(only))?;
            return Ok(response.to_response(headers));
        }
        Ok(self.filtered_response(only)?.to_response(headers))
    }

    fn filtered_response(&self, only: &ShowingFilter) -> Result<Arc<PreparedResponse>, Problem> {
        let indices = self.showings.indices(only);
        if let Some(response) = self.filtered_responses.lock().get(&indices) {
            return Ok(Arc::clone(response));
        }
        let response = Arc::new(self.prepare(only)?);
        let mut responses = self.filtered_responses.lock();
        if responses.len() < MAX_FILTERED_RESPONSES {
            responses.insert(indices, Arc::clone(&response));
        }
        Ok(response)
    }

    fn prepare(&self, only: &ShowingFilter) -> Result<PreparedResponse, Problem> {
        let entry = |index: usize| (&self.showings.showings[index].showing, self.seats_left[index]);
        let left = self.showings.indices(only).into_iter().map(entry).collect();
        ShowingsDocument::prepare(&self.showings, only, Some(&left), self.as_of.clone())
    }
}

impl QueryState {
    /// Returns the seats left in each showing, recomputed at most once a second however many seats change.
    pub(crate) async fn availability(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
    ) -> Result<Arc<Cached<Availability>>, Problem> {
        let read = |previous: Option<Arc<Cached<Availability>>>| async move {
            let previous = previous.as_ref().map(|previous| &previous.value);
            self.read_availability(opening, partition, at_least, previous).await
        };
        self.availability.get(opening, (), Freshness { at_least, max_staleness: CACHE_TTL }, read).await
    }

    async fn read_availability(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
        previous: Option<&Availability>,
    ) -> Result<(Availability, Offset), Problem> {
        let cached = self.status(opening, partition, Freshness::at_least(at_least)).await?;
        let position = cached.position;
        let status =
            cached.value.as_ref().ok_or_else(|| self.not_found_as_of("opening", partition, position))?;
        let halls = status.current_halls().ok_or_else(breaker::booking_view_unavailable)?;
        let hall_changes = self.hall_change_log(opening, partition, Freshness::at_least(position)).await?;

        let showings = Arc::clone(&halls.showings.value);
        let mut left = Vec::new();
        let mut counted = BTreeMap::new();
        let policy = &status.queue_status.policy;
        let now = Timestamp::now();
        for showing in &showings.showings {
            let id = &showing.showing;
            let free = if is_on_sale(showing, policy, now) { halls.free_seats_in_showing(id) } else { 0 };
            let previous_count =
                previous.and_then(|previous| previous.counts_without_house_seats.get(id)).copied();
            let count = match previous_count.filter(|previous_count| {
                hall_changes.value.are_seats_unchanged_since(id, previous_count.position)
            }) {
                _ if free == 0 => None,
                Some(previous_count) => Some(previous_count),
                None => self.count_without_house_seats(opening, partition, showing, position).await?,
            };
            left.push(count.map_or(free, |count| count.count));
            counted.extend(count.map(|count| (id.clone(), count)));
        }

        let as_of = AsOf::one(partition, position);
        Ok((
            Availability {
                showings,
                seats_left: left,
                as_of,
                unfiltered_response: OnceLock::new(),
                filtered_responses: Mutex::default(),
                counts_without_house_seats: counted,
            },
            position,
        ))
    }

    /// Counts a showing's free seats without unreleased house seats, which the booking view counts as free.
    /// Returns `None` if the showing has no such seats.
    async fn count_without_house_seats(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &Showing,
        position: Offset,
    ) -> Result<Option<SeatsLeft>, Problem> {
        let plan =
            self.booking_view_breaker.guard(self.plan_summary(opening, partition, &showing.plan)).await?;
        let reserved = &plan.reserved_seats;
        let is_house =
            |seat: &SeatId| reserved.get(seat) == Some(&SeatKind::House) && !showing.released.contains(seat);
        if !reserved.keys().any(is_house) {
            return Ok(None);
        }
        let seat_map =
            self.seats(opening, partition, &showing.showing, Freshness::at_least(position)).await?;
        let seats = seat_map.value.iter().flat_map(|seat_map| &seat_map.map.seats);
        let left = seats.filter(|seat| seat.state == SeatState::Free && !is_house(&seat.seat)).count() as u64;
        // Use the older position, because the seat map may be newer than `showing.released`.
        Ok(Some(SeatsLeft { count: left, position: seat_map.position.min(position) }))
    }
}
