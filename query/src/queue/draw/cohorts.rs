//! Caches the indexes of closed lobbies, because millions of visitors may request their proofs.

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use usher_events::ids::OpeningId;
use usher_http::problem::Problem;
use usher_telemetry::spawn_in_context;

use super::cohort::{Cohort, DrawRoots, unreadable};

/// The most memory that the cached cohorts may use. The largest lobby takes 90 MB.
const MAX_CACHED_BYTES: usize = if cfg!(test) { 10_000 } else { 200_000_000 };
/// Timeout for reading a lobby's index from the view, which includes waiting for the projector to build it. The read
/// continues after its request ends, and blocks other reads, so the request's timeout is not enough.
const READ_TIMEOUT: Duration = Duration::from_mins(4);

struct CachedCohort {
    opening: OpeningId,
    roots: DrawRoots,
    cohort: Arc<Cohort>,
}

/// A least-recently-used cache of cohorts.
#[derive(Clone, Default)]
pub(crate) struct CohortCache {
    /// The cached cohorts, from least to most recently used.
    entries: Arc<Mutex<Vec<CachedCohort>>>,
    build_lock: Arc<tokio::sync::Mutex<()>>,
}

impl CohortCache {
    /// Returns the cohort of `opening` with these roots, and calls `read` on a miss. Only one cohort is read at
    /// a time, and concurrent callers share it.
    pub(super) async fn get<F>(
        &self,
        opening: &OpeningId,
        roots: DrawRoots,
        read: impl FnOnce() -> F,
    ) -> Result<Arc<Cohort>, Problem>
    where
        F: Future<Output = Result<Cohort, Problem>> + Send + 'static,
    {
        if let Some(cohort) = self.find(opening, roots) {
            return Ok(cohort);
        }

        let building = Arc::clone(&self.build_lock).lock_owned().await;
        if let Some(cohort) = self.find(opening, roots) {
            return Ok(cohort);
        }

        // Read in a task, so that the work is not lost if this request times out or its client disconnects.
        let cohorts = self.clone();
        let opening = opening.clone();
        let reading = read();
        let task = spawn_in_context(async move {
            let _building = building;
            let cohort =
                Arc::new(tokio::time::timeout(READ_TIMEOUT, reading).await.map_err(|_| unreadable())??);
            cohorts.insert(CachedCohort { opening, roots, cohort: Arc::clone(&cohort) });
            Ok(cohort)
        });
        task.await.map_err(Problem::internal)?
    }

    fn find(&self, opening: &OpeningId, roots: DrawRoots) -> Option<Arc<Cohort>> {
        let mut entries = self.entries.lock();
        let at = entries.iter().position(|entry| entry.opening == *opening && entry.roots == roots)?;
        let last = entries.len() - 1;
        entries[at..=last].rotate_left(1);
        Some(Arc::clone(&entries[last].cohort))
    }

    fn insert(&self, entry: CachedCohort) {
        let mut entries = self.entries.lock();
        // Drop the opening's previous entry, which was cached before the draw.
        entries.retain(|other| other.opening != entry.opening);
        entries.push(entry);
        while entries.len() > 1
            && entries.iter().map(|entry| entry.cohort.max_bytes()).sum::<usize>() > MAX_CACHED_BYTES
        {
            entries.remove(0);
        }
    }
}
