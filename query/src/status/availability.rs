//! The list of showings with the seats left in each. These counts are omitted from the ordinary list of
//! showings, because they change with every hold, and every waiting page reloads that list when it changes.

pub(crate) mod free_seats;
pub(crate) mod venues;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, OnceLock};

use axum::http::HeaderMap;
use axum::response::Response;
use parking_lot::Mutex;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::venues::is_wide_sale;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use self::free_seats::{SeatCount, SeatCounter};
use self::venues::Venues;
use crate::openings::{SeatsByShowing, ShowingsDocument};
use crate::response::{PreparedResponse, get_or_try_init};
use crate::seats::only::ShowingFilter;
use crate::state::QueryState;
use crate::status::showings::ShowingList;
use crate::views::cache::{CACHE_TTL, Cached, Freshness};

/// Limits the memory for cached responses, because callers choose the filters. Further ones are built per request.
const MAX_FILTERED_RESPONSES: usize = 128;

/// The seats left in each showing, with the responses about them.
#[derive(Debug)]
pub(crate) struct Availability {
    pub(crate) showings: Arc<ShowingList>,
    /// The seats left in each showing, in the order of `showings`; `None` if it is not on sale.
    counts: Vec<Option<SeatCount>>,
    is_wide: bool,
    as_of: AsOf,
    unfiltered_response: OnceLock<PreparedResponse>,
    /// Responses by the indices of their showings. A crowd's pages request the same few selections.
    filtered_responses: Mutex<HashMap<Vec<usize>, Arc<PreparedResponse>>>,
    venues: OnceLock<Venues>,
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
        let indices = self.showings.indices(only);
        let by_showing = |pick: fn(SeatCount) -> u64| -> BTreeMap<_, _> {
            let entry =
                |index: &usize| (&self.showings.showings[*index].showing, pick(self.count_at(*index)));
            indices.iter().map(entry).collect()
        };

        let seats = SeatsByShowing {
            left: by_showing(|count| count.left),
            available: by_showing(|count| count.available),
            set_aside: by_showing(|count| count.set_aside)
                .into_iter()
                .filter(|(_, seats)| *seats > 0)
                .collect(),
        };
        ShowingsDocument::prepare(&self.showings, only, Some(&seats), self.as_of.clone())
    }

    fn count_at(&self, index: usize) -> SeatCount {
        self.counts[index].unwrap_or_default()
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
        let read = |_| self.read_availability(opening, partition, at_least);
        self.availability.get(opening, (), Freshness { at_least, max_staleness: CACHE_TTL }, read).await
    }

    async fn read_availability(
        &self,
        opening: &OpeningId,
        partition: Partition,
        at_least: Offset,
    ) -> Result<(Availability, Offset), Problem> {
        let counter = SeatCounter::new(self, opening, Freshness::at_least(at_least)).await?;
        let position = counter.position;
        let showings = Arc::clone(&counter.halls.showings.value);
        let policy = &counter.status.policy;
        let now = Timestamp::now();

        let mut counts = vec![None; showings.showings.len()];
        let on_sale = || showings.showings.iter().enumerate().filter(|(_, it)| policy.is_on_sale(it, now));
        for (index, showing) in on_sale() {
            counts[index] = Some(counter.count(showing, position).await?.0);
        }

        let on_offer =
            counts.iter().flatten().map(|count| count.available.saturating_sub(count.set_aside)).sum();
        let is_wide = is_wide_sale(on_sale().map(|(_, showing)| showing), on_offer, policy.capacity);

        let availability = Availability {
            showings,
            counts,
            is_wide,
            as_of: AsOf::one(partition, position),
            unfiltered_response: OnceLock::new(),
            filtered_responses: Mutex::default(),
            venues: OnceLock::new(),
        };
        Ok((availability, position))
    }
}
