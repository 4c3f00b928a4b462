//! The public timetable: the onsales, the films that are on, and a day's showings.
//!
//! An index from the directory selects the showings, and the openings' own caches describe them. A response is kept
//! only while requests for it are running, so callers cannot fill a cache with their parameters.

mod film_ids;
mod films;
mod index;
mod on_sale;
mod onsales;
mod showings;
mod titles;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Weak};

use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use parking_lot::Mutex;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;
use usher_http::as_of::AsOf;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Partition;
use usher_log::record::Offset;
use utoipa_axum::router::OpenApiRouter;

use self::index::IndexCache;
use self::onsales::PreparedOnsales;
pub(crate) use self::titles::{TitleKey, film_title};
use crate::response::PreparedResponse;
use crate::state::QueryState;
use crate::views::after::AfterParam;
use crate::views::cache::CacheSlot;

/// Each of these requests reads the views with one connection at a time, so the others remain for the seat maps.
const MAX_CONCURRENT_REQUESTS: usize = 4;
/// Nobody acts on a timetable within a second, and a crowd asks for many different ones. Without `stale-if-error`,
/// CloudFront would answer for a failing server with its expired copy, whose seat counts look current.
const CACHE_CONTROL: HeaderValue =
    HeaderValue::from_static("public, max-age=5, stale-while-revalidate=5, stale-if-error=0");

pub(crate) fn routes() -> OpenApiRouter<QueryState> {
    onsales::routes().merge(films::routes()).merge(showings::routes())
}

pub(crate) struct TimetableState {
    index: IndexCache,
    onsales: CacheSlot<PreparedOnsales>,
    /// The days that are being read, by query.
    running: Mutex<HashMap<String, Weak<CacheSlot<PreparedResponse>>>>,
    permits: Semaphore,
}

impl TimetableState {
    /// Returns the slot that all concurrent requests with this query share.
    fn shared_response(&self, query: String) -> Arc<CacheSlot<PreparedResponse>> {
        let mut running = self.running.lock();
        if let Some(slot) = running.get(&query).and_then(Weak::upgrade) {
            return slot;
        }

        let slot = Arc::default();
        running.retain(|_, slot| slot.strong_count() > 0);
        running.insert(query, Arc::downgrade(&slot));
        slot
    }
}

impl Default for TimetableState {
    fn default() -> Self {
        Self {
            index: IndexCache::default(),
            onsales: CacheSlot::default(),
            running: Mutex::default(),
            permits: Semaphore::new(MAX_CONCURRENT_REQUESTS),
        }
    }
}

/// The position in each partition that all parts of a response have reached.
struct Positions(BTreeMap<Partition, Offset>);

impl Positions {
    fn new(as_of: &AsOf) -> Self {
        Self(as_of.positions().iter().copied().collect())
    }

    fn include(&mut self, partition: Partition, position: Offset) {
        self.0.entry(partition).and_modify(|known| *known = position.min(*known));
    }

    fn into_as_of(self) -> AsOf {
        AsOf::several(self.0.into_iter().collect())
    }
}

impl QueryState {
    /// Whether a response at `as_of` has reached `after` in every partition.
    fn is_recent_enough(&self, as_of: &AsOf, after: &AfterParam) -> bool {
        (0..self.config.partitions).all(|partition| as_of.covers(partition, after.position(partition)))
    }

    /// Waits until the openings' statuses can reach `after`.
    async fn wait_for_statuses(&self, after: &AfterParam) -> Result<(), Problem> {
        for partition in 0..self.config.partitions {
            self.wait_for_status(partition, after.position(partition)).await?;
        }
        Ok(())
    }

    async fn timetable_permit(&self) -> Result<SemaphorePermit<'_>, Problem> {
        let permit = timeout(self.config.after_timeout, self.timetable.permits.acquire()).await;

        permit.ok().and_then(Result::ok).ok_or_else(|| {
            Problem::of(ProblemType::ViewUnavailable)
                .detail("too many timetables are being read; retry shortly")
        })
    }
}

fn cacheable(prepared: &PreparedResponse, headers: &HeaderMap) -> Result<Response, Problem> {
    let mut response =
        prepared.to_response(headers).ok_or_else(|| Problem::internal("there is no timetable"))?;

    response.headers_mut().insert(header::CACHE_CONTROL, CACHE_CONTROL);
    Ok(response)
}
