//! Caches cohorts (the tickets of closed lobbies) with their Merkle trees, because a million visitors may
//! request their proofs.

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_http::problem::{Problem, ProblemType};

use super::tree::MerkleTree;

/// Maximum total number of lobby tickets in the cache. A lobby that exceeds it is cached alone.
const MAX_CACHED_TICKETS: usize = 4_000_000;
/// Timeout for reading a lobby's tickets from the view. The read continues after its request ends, and blocks
/// other reads, so the request's timeout is not enough.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// The Merkle root of the cohort, and that of the drawn order once the draw is held.
pub(super) type DrawRoots = (Hash, Option<Hash>);
/// The cohort in ascending order, and in drawn order once the draw is held. Both are empty if nobody joined
/// the lobby.
pub(super) type DrawLists = (Arc<[Ticket]>, Option<Arc<[Ticket]>>);

/// A leaf's index in a Merkle tree, and its audit path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InclusionProof {
    /// The leaf's index, from 0.
    pub(super) index: usize,
    /// Sibling hashes from the leaf up.
    pub(super) path: Vec<Hash>,
}

/// The tickets of a closed lobby, and their drawn order once the draw is held.
#[derive(Debug)]
pub(super) struct Cohort {
    tickets: Arc<[Ticket]>,
    tree: MerkleTree,
    drawn_order: Option<DrawnOrder>,
}

#[derive(Debug)]
struct DrawnOrder {
    /// The drawn order, as indexes into the cohort.
    order: Vec<u32>,
    /// Each cohort ticket's position in the drawn order.
    positions: Vec<u32>,
    tree: MerkleTree,
}

impl Cohort {
    fn new((tickets, order): &DrawLists) -> Self {
        let drawn = order.as_ref().map(|order| DrawnOrder::new(tickets, order));
        Self { tree: MerkleTree::new(tickets), tickets: Arc::clone(tickets), drawn_order: drawn }
    }

    fn roots(&self) -> DrawRoots {
        (self.tree.root(), self.drawn_order.as_ref().map(|drawn| drawn.tree.root()))
    }

    pub(super) fn len(&self) -> usize {
        self.tickets.len()
    }

    /// Returns the tickets in ascending order.
    pub(super) fn tickets(&self) -> Arc<[Ticket]> {
        Arc::clone(&self.tickets)
    }

    pub(super) fn contains(&self, ticket: &Ticket) -> bool {
        self.tickets.binary_search(ticket).is_ok()
    }

    /// Returns a ticket's inclusion proofs for the cohort and, after the draw, for the drawn order. `None` if
    /// it is not in the cohort.
    pub(super) fn inclusion_proofs(
        &self,
        ticket: &Ticket,
    ) -> Option<(InclusionProof, Option<InclusionProof>)> {
        let index = self.tickets.binary_search(ticket).ok()?;
        let path = self.tree.audit_path(index, |at| self.tickets[at]);
        let drawn = self.drawn_order.as_ref().map(|drawn| {
            let position = drawn.positions[index] as usize;
            let path = drawn.tree.audit_path(position, |at| self.tickets[drawn.order[at] as usize]);
            InclusionProof { index: position, path }
        });
        Some((InclusionProof { index, path }, drawn))
    }
}

impl DrawnOrder {
    fn new(cohort: &[Ticket], drawn: &[Ticket]) -> Self {
        let mut positions = vec![0; cohort.len()];
        let mut order = Vec::with_capacity(drawn.len());
        for (position, ticket) in (0..).zip(drawn) {
            let index = cohort.binary_search(ticket).unwrap_or_default();
            positions[index] = position;
            order.push(u32::try_from(index).unwrap_or_default());
        }
        Self { order, positions, tree: MerkleTree::new(drawn) }
    }
}

#[derive(Debug)]
struct CachedCohort {
    opening: OpeningId,
    roots: DrawRoots,
    cohort: Arc<Cohort>,
}

/// A least-recently-used cache of cohorts.
#[derive(Debug, Clone, Default)]
pub(crate) struct CohortCache {
    /// The cached cohorts, from least to most recently used.
    entries: Arc<Mutex<Vec<CachedCohort>>>,
    build_lock: Arc<tokio::sync::Mutex<()>>,
}

impl CohortCache {
    /// Returns the cohort of `opening` with these roots, building it from `read` on a miss. Only one cohort
    /// is built at a time, and concurrent callers share it.
    pub(super) async fn get<F>(
        &self,
        opening: &OpeningId,
        roots: DrawRoots,
        read: impl FnOnce() -> F,
    ) -> Result<Arc<Cohort>, Problem>
    where
        F: Future<Output = Result<DrawLists, Problem>> + Send + 'static,
    {
        if let Some(cohort) = self.find(opening, roots) {
            return Ok(cohort);
        }
        let building = Arc::clone(&self.build_lock).lock_owned().await;
        if let Some(cohort) = self.find(opening, roots) {
            return Ok(cohort);
        }
        // Build in a task, so that the work is not lost if this request times out or its client disconnects.
        let (cohorts, opening, lists) = (self.clone(), opening.clone(), read());
        let task = tokio::spawn(async move {
            let _building = building;
            cohorts.build(opening, roots, lists).await
        });
        task.await.map_err(Problem::internal)?
    }

    async fn build(
        &self,
        opening: OpeningId,
        roots: DrawRoots,
        lists: impl Future<Output = Result<DrawLists, Problem>>,
    ) -> Result<Arc<Cohort>, Problem> {
        let unavailable =
            || Problem::of(ProblemType::ViewUnavailable).detail("the cohort cannot be read now");
        let lists = tokio::time::timeout(READ_TIMEOUT, lists).await.map_err(|_| unavailable())??;
        // Hashing a million tickets takes a second, so keep it off the async threads.
        let built = tokio::task::spawn_blocking(move || Cohort::new(&lists)).await;
        let cohort = Arc::new(built.map_err(Problem::internal)?);
        if cohort.roots() != roots {
            tracing::warn!(%opening, "the cohort in the view does not match the published cohort");
            return Err(unavailable());
        }
        self.insert(CachedCohort { opening, roots, cohort: Arc::clone(&cohort) });
        Ok(cohort)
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
            && entries.iter().map(|entry| entry.cohort.len()).sum::<usize>() > MAX_CACHED_TICKETS
        {
            entries.remove(0);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use futures::FutureExt;
    use usher_events::draw::merkle_root;

    use super::*;

    fn opening(name: &str) -> OpeningId {
        OpeningId::new(name).unwrap()
    }

    fn sample_lists() -> DrawLists {
        let mut tickets: Vec<Ticket> = (0..100).map(|i| Ticket::from_secret(&[i; 32])).collect();
        let order = tickets.clone();
        tickets.sort_unstable();
        (tickets.into(), Some(order.into()))
    }

    #[tokio::test]
    async fn concurrent_requests_build_a_cohort_only_once() {
        let (cohorts, reads, lists) = (CohortCache::default(), AtomicUsize::new(0), sample_lists());
        let order = lists.1.clone().unwrap();
        let roots = (merkle_root(&lists.0), Some(merkle_root(&order)));
        let (opening, lists) = (opening("a"), &lists);
        let requests = (0..50).map(|_| {
            cohorts.get(&opening, roots, || {
                reads.fetch_add(1, Ordering::Relaxed);
                std::future::ready(Ok(lists.clone()))
            })
        });
        for (cohort, position) in futures::future::join_all(requests).await.into_iter().zip(0..) {
            let (in_cohort, drawn) = cohort.unwrap().inclusion_proofs(&order[position]).unwrap();
            assert_eq!((lists.0[in_cohort.index], drawn.unwrap().index), (order[position], position));
        }
        assert_eq!(reads.load(Ordering::Relaxed), 1);
    }

    #[tokio::test]
    async fn a_build_finishes_after_its_request_is_dropped() {
        let (cohorts, opening, lists) = (CohortCache::default(), opening("a"), sample_lists());
        let roots = (merkle_root(&lists.0), lists.1.as_deref().map(merkle_root));
        let (finish_read, read) = tokio::sync::oneshot::channel();
        let dropped = cohorts.get(&opening, roots, || async { Ok(read.await.unwrap()) }).now_or_never();
        assert!(dropped.is_none());
        finish_read.send(lists).expect("the read continues");

        let next = cohorts.get(&opening, roots, || async { Err(Problem::internal("read again")) }).await;
        assert_eq!(next.unwrap().len(), 100);
    }

    #[tokio::test(start_paused = true)]
    async fn a_read_that_hangs_does_not_block_later_builds() {
        let (cohorts, opening, lists) = (CohortCache::default(), opening("a"), sample_lists());
        let roots = (merkle_root(&lists.0), lists.1.as_deref().map(merkle_root));
        let hung = cohorts.get(&opening, roots, std::future::pending).await;
        assert_eq!(hung.unwrap_err().kind(), "view-unavailable");
        assert!(cohorts.get(&opening, roots, || async { Ok(lists) }).await.is_ok());
    }

    #[tokio::test]
    async fn cohort_that_does_not_match_the_published_root_is_not_served() {
        let lists = sample_lists();
        let wrong = (merkle_root(lists.1.as_ref().unwrap()), None);
        let got = CohortCache::default().get(&opening("a"), wrong, || async { Ok(lists) }).await;
        assert_eq!(got.unwrap_err().kind(), "view-unavailable");
    }

    #[test]
    fn least_recently_used_cohorts_are_evicted_first() {
        let cohorts = CohortCache::default();
        let cohort = |tickets: usize| {
            let tree = MerkleTree::new(&[]);
            Arc::new(Cohort { tickets: vec![Ticket::default(); tickets].into(), tree, drawn_order: None })
        };
        let roots = (Hash::default(), None);
        let keep = |name, tickets| {
            cohorts.insert(CachedCohort { opening: opening(name), roots, cohort: cohort(tickets) })
        };
        keep("a", 1_500_000);
        keep("b", 1_500_000);
        assert!(cohorts.find(&opening("a"), roots).is_some());
        keep("c", 1_500_000);
        let is_cached = |name| cohorts.find(&opening(name), roots).is_some();
        assert!(is_cached("a") && !is_cached("b") && is_cached("c"));
        keep("d", 5_000_000);
        assert!(!is_cached("a") && !is_cached("c") && is_cached("d"));
    }
}
