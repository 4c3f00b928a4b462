//! Detects views that are being rebuilt. They are not served until the rebuild ends, and data cached from them is
//! dropped.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Weak};

use futures::TryFutureExt;
use parking_lot::RwLock;
use usher_events::ids::OpeningId;
use usher_http::problem::{Problem, ProblemType};
use usher_http::server::Readiness;
use usher_log::Partition;
use usher_projector::repair::{Generation, POLL_INTERVAL, Repair};
use usher_projector::store::{Store, StoreError};

use crate::state::{QueryServices, QueryState};
use crate::views::after::RequiredViews;

/// Which views are being rebuilt.
#[derive(Debug)]
pub(crate) struct RebuildTracker {
    rebuilding_views: RwLock<BTreeSet<(&'static str, Partition)>>,
    /// The number of times that each partition's caches were dropped.
    cache_epochs: Vec<AtomicU64>,
    generation_changes: AtomicU64,
}

impl RebuildTracker {
    pub(crate) fn new(partitions: u32) -> Self {
        Self {
            rebuilding_views: RwLock::default(),
            cache_epochs: (0..partitions).map(|_| AtomicU64::new(0)).collect(),
            generation_changes: AtomicU64::new(0),
        }
    }

    /// Returns 503 while one of `views` is being rebuilt.
    pub(crate) fn ensure_not_rebuilding(
        &self,
        partition: Partition,
        views: &[&'static str],
    ) -> Result<(), Problem> {
        let running = self.rebuilding_views.read();
        let Some(view) = views.iter().find(|view| running.contains(&(**view, partition))) else {
            return Ok(());
        };
        let detail = format!("the {view} view is being rebuilt");
        Err(Problem::of(ProblemType::ViewFilling).detail(detail))
    }

    /// Returns a counter that changes whenever earlier responses about `partition` become invalid.
    pub(crate) fn cache_epoch(&self, partition: Partition) -> u64 {
        self.cache_epochs.get(partition as usize).map_or(0, |epoch| epoch.load(Ordering::Acquire))
    }

    /// Returns a counter that changes whenever any view of any partition is rebuilt.
    pub(crate) fn generation_changes(&self) -> u64 {
        self.generation_changes.load(Ordering::Acquire)
    }

    fn update(&self, view: &'static str, generations: &[Generation], readiness: &Readiness) {
        let mut running = self.rebuilding_views.write();
        let were_running = !running.is_empty();
        running.retain(|(other, _)| *other != view);
        let rebuilding = (0..).zip(generations).filter(|(_, generation)| generation.rebuilding);
        running.extend(rebuilding.map(|(partition, _)| (view, partition)));
        let names: Vec<_> =
            running.iter().map(|(view, partition)| format!("{view} of partition {partition}")).collect();
        if !names.is_empty() {
            let remedy = "if `usher projector rebuild` was killed, run it again with --follow";
            readiness.set_degraded("views", format!("being rebuilt: {}; {remedy}", names.join(", ")));
        } else if were_running {
            readiness.set("views", Ok(()));
        }
    }
}

impl QueryState {
    /// Follows the rebuilds of a view that another process maintains, and reports them in `readiness`.
    pub fn watch_rebuilds(&self, store: impl Store, readiness: Readiness) {
        let services = Arc::downgrade(&self.0);
        let partitions = self.config.partitions;
        tokio::spawn(async move {
            let Repair::Rebuild(view) = store.repair() else { return };
            let read = || view.generations(partitions).map_ok(|generations| vec![generations]);
            poll_for_rebuilds(services, vec![store.projection()], read, readiness).await;
        });
    }

    /// Drops what was cached from the partitions of `view` whose generation has changed.
    async fn drop_rebuilt_data(&self, view: &'static str, before: &[Generation], now: &[Generation]) {
        if before == now {
            return;
        }

        if RequiredViews::Both.projections().contains(&view) {
            for (partition, (before, now)) in (0..).zip(before.iter().zip(now)) {
                if before != now {
                    self.drop_caches(partition).await;
                }
            }
        }
        self.reports.remove_openings(|_| true);
        self.rebuild_tracker.generation_changes.fetch_add(1, Ordering::Release);
    }

    async fn drop_caches(&self, partition: Partition) {
        let is_stale = |opening: &OpeningId| self.partition_of(opening) == partition;
        self.queue_positions.invalidate(partition).await;
        self.booking_positions.invalidate(partition).await;
        self.seat_names.clear_cache().await;
        // Clear the caches of view data before those derived from them, so that none is refilled with stale
        // data.
        self.plan_summaries.remove_openings(is_stale);
        self.queue_statuses.remove_openings(is_stale);
        self.hall_changes.remove_openings(is_stale);
        self.seat_maps.remove_openings(is_stale);
        self.statuses.remove_openings(is_stale);
        self.showings.remove_openings(is_stale);
        self.sales.remove_openings(is_stale);
        self.availability.remove_openings(is_stale);
        self.documents.remove_openings(is_stale);
        if let Some(epoch) = self.rebuild_tracker.cache_epochs.get(partition as usize) {
            epoch.fetch_add(1, Ordering::Release);
        }
    }
}

/// Like [`QueryState::watch_rebuilds`], for several `views` of one store. `read` returns their generations in order.
pub fn watch_rebuilds_together<F>(
    state: &QueryState,
    views: Vec<&'static str>,
    read: impl Fn() -> F + Send + 'static,
    readiness: Readiness,
) where
    F: Future<Output = Result<Vec<Vec<Generation>>, StoreError>> + Send + 'static,
{
    tokio::spawn(poll_for_rebuilds(Arc::downgrade(&state.0), views, read, readiness));
}

async fn poll_for_rebuilds<F>(
    services: Weak<QueryServices>,
    views: Vec<&'static str>,
    read: impl Fn() -> F,
    readiness: Readiness,
) where
    F: Future<Output = Result<Vec<Vec<Generation>>, StoreError>>,
{
    let mut known = vec![Vec::new(); views.len()];

    while let Some(state) = services.upgrade().map(QueryState) {
        let reading = read();
        match reading.await {
            Ok(all) => {
                for (index, generations) in all.into_iter().enumerate() {
                    state.drop_rebuilt_data(views[index], &known[index], &generations).await;
                    state.rebuild_tracker.update(views[index], &generations, &readiness);
                    known[index] = generations;
                }
            }
            // Log only at debug level, because the store's own readiness check reports the outage.
            Err(error) => tracing::debug!(?views, %error, "cannot check for rebuilds"),
        }

        drop(state);
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
