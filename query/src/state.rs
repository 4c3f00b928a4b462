//! The shared state of the query routes.

use std::ops::Deref;
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use tokio::sync::broadcast::{Receiver, error::RecvError};
use tokio::sync::{Semaphore, watch};
use tokio_util::sync::CancellationToken;
use usher_events::event::SalesPause;
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_http::as_of::AsOf;
use usher_http::auth::Keys;
use usher_http::problem::{Problem, ProblemType};
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_log::record::Offset;
use usher_projector::booking::{BookingReader, HallHistoryReader, SeatNames};
use usher_projector::demand::DemandReader;
use usher_projector::directory::DirectoryReader;
use usher_projector::history::HistoryReader;
use usher_projector::progress::ProgressReader;
use usher_projector::projection::Announcer;
use usher_projector::queue::QueueReader;
use usher_projector::store::{ViewChange, ViewError};
use usher_projector::till::TillReader;

use crate::callers::ApiKeys;
use crate::directory::DirectoryCache;
use crate::directory::overlaps::{self, OverlapCache};
use crate::openings::listing::OpeningListCache;
use crate::queue::draw::CohortCache;
use crate::response::PreparedResponse;
use crate::seats::CachedSeatMap;
use crate::staff::report::counts::ReportCounts;
use crate::staff::sales::Sales;
use crate::status::availability::Availability;
use crate::status::halls::HallChangeLog;
use crate::status::plans::PlanSummary;
use crate::status::{CachedStatus, QueueStatus};
use crate::timetable::TimetableState;
use crate::updates::StreamHub;
use crate::views::breaker::{self, CircuitBreaker};
use crate::views::cache::Cache;
use crate::views::positions::PositionCache;
use crate::views::rebuild_guard::{self, RebuildGuard};
use crate::views::rebuilds::RebuildTracker;

/// Settings of the query role.
#[derive(Debug, Clone, Copy)]
pub struct QueryConfig {
    /// How many partitions the log has.
    pub partitions: u32,
    /// The maximum time that a request waits for a view to reach the log position in `?after=`.
    pub after_timeout: Duration,
    /// The maximum number of requests that may wait at once for a view to reach their `?after=` position.
    pub after_waiters: usize,
    /// The maximum number of concurrent server-sent event connections.
    pub updates_connections: usize,
}

/// Identifies one of an opening's cached documents.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum DocumentKey {
    Draw,
    Plan(PlanName),
}

/// The views that queries read.
#[derive(Clone)]
pub struct Readers {
    /// The queue view: opening statuses and tickets' positions.
    pub queues: Arc<dyn QueueReader>,
    /// The booking view: seats, holds, bookings and refunds.
    pub bookings: Arc<dyn BookingReader>,
    /// What staff stated about each opening's halls.
    pub hall_histories: Arc<dyn HallHistoryReader>,
    /// The directory, which answers questions across openings.
    pub directory: Arc<dyn DirectoryReader>,
    /// The money that moved on each business day.
    pub till: Arc<dyn TillReader>,
    /// The fans who asked to wait for each venue.
    pub demand: Arc<dyn DemandReader>,
    /// The history view: each visitor's events, and how many visitors reached each stage of an opening.
    pub histories: Arc<dyn HistoryReader>,
    /// The projections' positions and lag.
    pub progress: Arc<dyn ProgressReader>,
}

/// A handle to the state that all query routes share. Cheap to clone.
#[derive(Clone)]
pub struct QueryState(pub(crate) Arc<QueryServices>);

/// The readers, caches and limits that all query requests share.
pub struct QueryServices {
    pub(crate) queues: Arc<dyn QueueReader>,
    pub(crate) bookings: Arc<dyn BookingReader>,
    pub(crate) hall_histories: Arc<dyn HallHistoryReader>,
    pub(crate) directory: Arc<dyn DirectoryReader>,
    pub(crate) till: Arc<dyn TillReader>,
    pub(crate) demand: Arc<dyn DemandReader>,
    pub(crate) histories: Arc<dyn HistoryReader>,
    pub(crate) progress: Arc<dyn ProgressReader>,
    pub(crate) announcer: Announcer,
    pub(crate) api_keys: ApiKeys,
    pub(crate) config: QueryConfig,
    pub(crate) waiter_permits: Arc<Semaphore>,
    /// Lets one request at a time list an opening's halls, because it holds all their plans in memory.
    pub(crate) hall_list_lock: Arc<tokio::sync::Mutex<()>>,
    pub(crate) rebuild_guard: RebuildGuard,
    pub(crate) rebuild_tracker: RebuildTracker,
    pub(crate) queue_positions: PositionCache,
    pub(crate) booking_positions: PositionCache,
    pub(crate) booking_view_breaker: CircuitBreaker,
    pub(crate) queue_statuses: Cache<(), QueueStatus>,
    pub(crate) hall_changes: Cache<(), HallChangeLog>,
    pub(crate) statuses: Cache<(), Option<CachedStatus>>,
    pub(crate) documents: Cache<DocumentKey, PreparedResponse>,
    /// Prepared lists of showings, keyed by the list's version.
    pub(crate) showings: Cache<String, PreparedResponse>,
    pub(crate) seat_maps: Cache<ShowingId, Option<CachedSeatMap>>,
    pub(crate) plan_summaries: Cache<PlanName, Arc<PlanSummary>>,
    pub(crate) availability: Cache<(), Availability>,
    pub(crate) sales: Cache<(), Sales>,
    pub(crate) reports: Cache<(), ReportCounts>,
    pub(crate) seat_names: SeatNames,
    pub(crate) opening_lists: OpeningListCache,
    pub(crate) directory_cache: DirectoryCache,
    pub(crate) overlap_cache: OverlapCache,
    pub(crate) timetable: TimetableState,
    pub(crate) cohorts: CohortCache,
    pub(crate) update_streams: StreamHub,
    /// Whether sales are paused after a restore. Unset until the role's key register is connected.
    pub(crate) sales_pause: OnceLock<watch::Receiver<SalesPause>>,
}

impl Deref for QueryState {
    type Target = QueryServices;

    fn deref(&self) -> &QueryServices {
        &self.0
    }
}

impl QueryState {
    /// Creates the state for querying `readers`. Caches are invalidated when `announcer` reports a view
    /// change, and server-sent events end when `stop` is cancelled. Requires a tokio runtime.
    pub fn new(
        readers: Readers,
        announcer: Announcer,
        keys: Keys,
        config: QueryConfig,
        stop: CancellationToken,
    ) -> Self {
        let Readers { queues, bookings, hall_histories, directory, till, demand, histories, progress } =
            readers;
        let names = SeatNames::new(Arc::clone(&bookings), config.partitions);
        let state = Self(Arc::new(QueryServices {
            queues,
            bookings,
            hall_histories,
            directory,
            till,
            demand,
            histories,
            progress,
            api_keys: keys.into(),
            config,
            waiter_permits: Arc::new(Semaphore::new(config.after_waiters)),
            hall_list_lock: Arc::default(),
            rebuild_guard: RebuildGuard::new(config.partitions),
            rebuild_tracker: RebuildTracker::new(config.partitions),
            queue_positions: PositionCache::new(config.partitions),
            booking_positions: PositionCache::new(config.partitions),
            booking_view_breaker: CircuitBreaker::default(),
            queue_statuses: Cache::default(),
            hall_changes: Cache::default(),
            statuses: Cache::default(),
            documents: Cache::default(),
            showings: Cache::default(),
            seat_maps: Cache::default(),
            plan_summaries: Cache::default(),
            availability: Cache::default(),
            sales: Cache::default(),
            reports: Cache::default(),
            seat_names: names,
            opening_lists: OpeningListCache::default(),
            directory_cache: DirectoryCache::default(),
            overlap_cache: OverlapCache::default(),
            timetable: TimetableState::default(),
            cohorts: CohortCache::default(),
            update_streams: StreamHub::new(config.updates_connections, stop),
            sales_pause: OnceLock::new(),
            announcer: announcer.clone(),
        }));

        tokio::spawn(breaker::run_probes(Arc::downgrade(&state.0)));
        tokio::spawn(invalidate_on_changes(Arc::downgrade(&state.0), announcer.listen()));
        tokio::spawn(rebuild_guard::poll_progress(Arc::downgrade(&state.0)));
        tokio::spawn(overlaps::count_periodically(Arc::downgrade(&state.0)));
        state
    }

    pub(crate) fn partition_of(&self, opening: &OpeningId) -> Partition {
        partition_of(opening, self.config.partitions)
    }

    /// Returns 404 with `as_of`, or 503 if the view has lost data that it had before, or has stalled.
    pub(crate) fn not_found_as_of(&self, resource: &str, partition: Partition, position: Offset) -> Problem {
        if let Err(behind) = self.rebuild_guard.check_not_found(partition, position) {
            return behind;
        }
        Problem::not_found(format!("there is no such {resource}, as of this response"))
            .with("as_of", AsOf::one(partition, position))
    }
}

/// Invalidates cached data on each view change, until the query state is dropped.
async fn invalidate_on_changes(services: Weak<QueryServices>, mut changes: Receiver<Arc<ViewChange>>) {
    loop {
        let changed = match changes.recv().await {
            Ok(changed) => changed,
            // Missed notifications are harmless, because cache entries expire quickly.
            Err(RecvError::Lagged(_)) => continue,
            Err(RecvError::Closed) => return,
        };
        let Some(services) = services.upgrade() else { return };
        for opening in &changed.openings {
            // Invalidate source data before the caches that are derived from it.
            services.queue_statuses.invalidate(opening);
            services.hall_changes.invalidate(opening);
            services.seat_maps.invalidate(opening);
            services.statuses.invalidate(opening);
            services.documents.invalidate(opening);
            services.reports.invalidate(opening);
            services.update_streams.notify_changed(opening);
        }
    }
}

/// Converts a view error to a 503 problem.
///
/// Logs only at debug level, because the store's monitor already reports the outage.
pub(crate) fn view_unavailable(error: ViewError) -> Problem {
    tracing::debug!(%error, "a query failed");
    Problem::of(ProblemType::ViewUnavailable).detail(format!("the {} cannot be read now", error.view))
}
