//! What the routes of queries need.

use std::ops::Deref;
use std::sync::{Arc, Weak};
use std::time::Duration;

use tokio::sync::Semaphore;
use tokio::sync::broadcast::{Receiver, error::RecvError};
use tokio_util::sync::CancellationToken;
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_http::as_of::AsOf;
use usher_http::auth::Keys;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_log::record::Offset;
use usher_projector::booking::{BookingReader, SeatNames};
use usher_projector::history::HistoryReader;
use usher_projector::progress::ProgressReader;
use usher_projector::projection::Announcer;
use usher_projector::queue::QueueReader;
use usher_projector::store::{Changed, ViewError};

use crate::answer::Ready;
use crate::openings::listing::Lists;
use crate::queue::draw::Cohorts;
use crate::seats::Shown;
use crate::staff::sales::Sales;
use crate::status::availability::Availability;
use crate::status::halls::Notes;
use crate::status::sold_out::Reserved;
use crate::status::{Line, Status};
use crate::updates::Hub;
use crate::views::breaker::{self, Breaker};
use crate::views::cache::Cache;
use crate::views::positions::Positions;
use crate::views::rebuild_guard::{self, RebuildGuard};
use crate::views::rebuilds::Rebuilds;

/// The settings of queries.
#[derive(Debug, Clone, Copy)]
pub struct QueryConfig {
    /// How many partitions the log has.
    pub partitions: u32,
    /// How long `?after=` waits at most.
    pub after_timeout: Duration,
    /// How many callers may wait at once.
    pub after_waiters: usize,
    /// How many may listen to server-sent events at once.
    pub updates_connections: usize,
}

/// What is kept of an opening, ready to send.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Document {
    Draw,
    Plan(PlanName),
}

/// The views that queries are answered from.
#[derive(Clone)]
pub struct Readers {
    /// Who is where in line.
    pub queues: Arc<dyn QueueReader>,
    /// Whose the seats are.
    pub bookings: Arc<dyn BookingReader>,
    /// What happened to visitors.
    pub histories: Arc<dyn HistoryReader>,
    /// How far the views are.
    pub progress: Arc<dyn ProgressReader>,
}

/// What the routes of queries need. Cheap to clone.
#[derive(Clone)]
pub struct QueryState(pub(crate) Arc<Parts>);

/// What there is once, however many requests are under way.
pub struct Parts {
    pub(crate) queues: Arc<dyn QueueReader>,
    pub(crate) bookings: Arc<dyn BookingReader>,
    pub(crate) histories: Arc<dyn HistoryReader>,
    pub(crate) progress: Arc<dyn ProgressReader>,
    pub(crate) announcer: Announcer,
    pub(crate) keys: Keys,
    pub(crate) config: QueryConfig,
    pub(crate) waiters: Arc<Semaphore>,
    pub(crate) rebuild_guard: RebuildGuard,
    pub(crate) rebuilds: Rebuilds,
    pub(crate) queue_positions: Positions,
    pub(crate) booking_positions: Positions,
    pub(crate) breaker: Breaker,
    pub(crate) lines: Cache<(), Line>,
    pub(crate) notes: Cache<(), Notes>,
    pub(crate) statuses: Cache<(), Option<Status>>,
    pub(crate) documents: Cache<Document, Ready>,
    /// By the version of the list.
    pub(crate) showings: Cache<String, Ready>,
    pub(crate) seats: Cache<ShowingId, Option<Shown>>,
    pub(crate) reserved: Cache<PlanName, Reserved>,
    pub(crate) availability: Cache<(), Availability>,
    pub(crate) sales: Cache<(), Sales>,
    pub(crate) names: SeatNames,
    pub(crate) lists: Lists,
    pub(crate) cohorts: Cohorts,
    pub(crate) updates: Hub,
}

impl Deref for QueryState {
    type Target = Parts;

    fn deref(&self) -> &Parts {
        &self.0
    }
}

impl QueryState {
    /// Queries of these views; what is cached is refreshed when `announcer`
    /// says that a view changed. Server-sent events end with `stop`. Needs a
    /// tokio runtime.
    pub fn new(
        readers: Readers,
        announcer: Announcer,
        keys: Keys,
        config: QueryConfig,
        stop: CancellationToken,
    ) -> Self {
        let Readers { queues, bookings, histories, progress } = readers;
        let names = SeatNames::new(Arc::clone(&bookings), config.partitions);
        let state = Self(Arc::new(Parts {
            queues,
            bookings,
            histories,
            progress,
            keys,
            config,
            waiters: Arc::new(Semaphore::new(config.after_waiters)),
            rebuild_guard: RebuildGuard::new(config.partitions),
            rebuilds: Rebuilds::new(config.partitions),
            queue_positions: Positions::new(config.partitions),
            booking_positions: Positions::new(config.partitions),
            breaker: Breaker::default(),
            lines: Cache::default(),
            notes: Cache::default(),
            statuses: Cache::default(),
            documents: Cache::default(),
            showings: Cache::default(),
            seats: Cache::default(),
            reserved: Cache::default(),
            availability: Cache::default(),
            sales: Cache::default(),
            names,
            lists: Lists::default(),
            cohorts: Cohorts::default(),
            updates: Hub::new(config.updates_connections, stop),
            announcer: announcer.clone(),
        }));
        tokio::spawn(breaker::probe(Arc::downgrade(&state.0)));
        tokio::spawn(refresh(Arc::downgrade(&state.0), announcer.listen()));
        tokio::spawn(rebuild_guard::watch(Arc::downgrade(&state.0)));
        state
    }

    pub(crate) fn partition_of(&self, opening: &OpeningId) -> Partition {
        partition_of(opening, self.config.partitions)
    }

    /// 404: not by `as_of`; or 503, when the view has lost what was there.
    pub(crate) fn missing(&self, what: &str, partition: Partition, position: Offset) -> Problem {
        let has_lost = self.rebuild_guard.had(partition, position).err();
        has_lost.unwrap_or_else(|| missing(what, partition, position))
    }
}

/// Notes what changed, as long as there are queries to answer.
async fn refresh(parts: Weak<Parts>, mut changes: Receiver<Arc<Changed>>) {
    loop {
        let changed = match changes.recv().await {
            Ok(changed) => changed,
            // Missed notices are made up for by each answer's short life.
            Err(RecvError::Lagged(_)) => continue,
            Err(RecvError::Closed) => return,
        };
        let Some(parts) = parts.upgrade() else { return };
        for opening in &changed.openings {
            // What others are made of comes first.
            parts.lines.changed(opening);
            parts.notes.changed(opening);
            parts.seats.changed(opening);
            parts.statuses.changed(opening);
            parts.documents.changed(opening);
            parts.updates.changed(opening);
        }
    }
}

/// A view that cannot be read, as its caller hears of it.
///
/// That a store is away is told in the log by what watches it, and not again
/// by each query.
pub(crate) fn away(error: ViewError) -> Problem {
    tracing::debug!(%error, "a query failed");
    Problem::unavailable("view-unavailable", format!("the {} cannot be read now", error.view))
}

/// 404: not by `as_of`.
pub(crate) fn missing(what: &str, partition: Partition, position: Offset) -> Problem {
    Problem::not_found(format!("there is no such {what}, as of this response"))
        .with("as_of", AsOf::one(partition, position))
}
