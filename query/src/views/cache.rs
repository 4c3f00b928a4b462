//! A short-lived cache for reads that many requests share. Only one request at a time reads the view, and
//! entries are invalidated when the projector reports a change.

use std::collections::HashMap;
use std::future::Future;
use std::hash::Hash;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
#[cfg(not(test))]
use std::time::Instant;

use parking_lot::RwLock;
// Unit tests control the clock.
#[cfg(test)]
use tokio::time::Instant;
use usher_events::ids::OpeningId;
use usher_log::record::Offset;

/// An entry is read again after this long, even without a change notification.
pub(crate) const CACHE_TTL: Duration = Duration::from_secs(1);
/// How long a cache entry may be served after it was read, despite changes, so that under load one read
/// covers many changes.
pub(crate) const COALESCE_WINDOW: Duration = Duration::from_millis(50);
/// The maximum number of entries in one cache.
const MAX_ENTRIES: usize = 4_096;

/// A cached value with the log position that it reflects.
#[derive(Debug)]
pub(crate) struct Cached<V> {
    pub(crate) value: V,
    /// The view's position when the value was read.
    pub(crate) position: Offset,
    read_at: Instant,
    /// The number of times that the cache entry had been invalidated when this value was read.
    change_count: u64,
}

/// How fresh a cached value must be.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Freshness {
    /// The minimum log position that the value must reflect.
    pub(crate) at_least: Offset,
    /// How long after it was read a value may be served despite change notifications.
    pub(crate) max_staleness: Duration,
}

impl Freshness {
    /// Requires log position `at_least`, but accepts a value that misses changes of the last 50 ms.
    pub(crate) fn at_least(at_least: Offset) -> Self {
        Self { at_least, max_staleness: COALESCE_WINDOW }
    }

    /// Requires log position `at_least`, and a value that reflects every change notified so far.
    pub(crate) fn latest(at_least: Offset) -> Self {
        Self { at_least, max_staleness: Duration::ZERO }
    }
}

/// When a request asked for a value. Freshness is judged as of then, so that all who wait behind a slow read share it or
/// the next one.
#[derive(Debug, Clone, Copy)]
struct Arrival {
    at: Instant,
    change_count: u64,
}

/// Holds one cached value, and ensures that only one request at a time refreshes it.
#[derive(Debug)]
pub(crate) struct CacheSlot<V> {
    entry: RwLock<Option<Arc<Cached<V>>>>,
    /// The number of invalidations so far.
    change_count: AtomicU64,
    read_lock: tokio::sync::Mutex<()>,
}

impl<V> Default for CacheSlot<V> {
    fn default() -> Self {
        let cached = RwLock::new(None);
        let change_count = AtomicU64::new(0);
        Self { entry: cached, change_count, read_lock: tokio::sync::Mutex::new(()) }
    }
}

impl<V> CacheSlot<V> {
    /// Marks the cached value as stale.
    pub(crate) fn invalidate(&self) {
        self.change_count.fetch_add(1, Ordering::Relaxed);
    }

    fn entry(&self) -> Option<Arc<Cached<V>>> {
        self.entry.read().clone()
    }

    /// Returns the cached value if it is fresh enough.
    pub(crate) fn fresh_entry(&self, freshness: Freshness) -> Option<Arc<Cached<V>>> {
        self.entry_fresh_at(self.arrival(), freshness)
    }

    fn arrival(&self) -> Arrival {
        Arrival { at: Instant::now(), change_count: self.change_count.load(Ordering::Relaxed) }
    }

    fn entry_fresh_at(&self, arrival: Arrival, freshness: Freshness) -> Option<Arc<Cached<V>>> {
        let cached = self.entry()?;
        let age = arrival.at.saturating_duration_since(cached.read_at);
        let fresh =
            age < freshness.max_staleness || (age < CACHE_TTL && cached.change_count >= arrival.change_count);

        (fresh && cached.position >= freshness.at_least).then_some(cached)
    }

    /// Returns the value, calling `read` with the previous one if that is stale. One caller reads for all who
    /// are waiting.
    pub(crate) async fn get<E, F>(
        &self,
        freshness: Freshness,
        read: impl FnOnce(Option<Arc<Cached<V>>>) -> F,
    ) -> Result<Arc<Cached<V>>, E>
    where
        F: Future<Output = Result<(V, Offset), E>>,
    {
        let arrival = self.arrival();
        if let Some(cached) = self.entry_fresh_at(arrival, freshness) {
            return Ok(cached);
        }

        // Box the future, so that the many requests that hit the cache do not carry its large state.
        Box::pin(async {
            let _reading = self.read_lock.lock().await;
            if let Some(cached) = self.entry_fresh_at(arrival, freshness) {
                return Ok(cached);
            }

            // Load the invalidation count before reading, so that a change during the read makes the value
            // stale at once.
            let change_count = self.change_count.load(Ordering::Relaxed);
            let read_at = Instant::now();
            let (value, position) = read(self.entry()).await?;
            let cached = Arc::new(Cached { value, position, read_at, change_count });
            *self.entry.write() = Some(Arc::clone(&cached));
            Ok(cached)
        })
        .await
    }

    /// Whether requests still need this cache entry: it is younger than `CACHE_TTL`, or is being loaded for the first time.
    fn is_in_use(&self) -> bool {
        self.entry().is_none_or(|cached| cached.read_at.elapsed() < CACHE_TTL)
    }
}

/// One opening's cache entries, by key.
type OpeningSlots<K, V> = HashMap<K, Arc<CacheSlot<V>>>;

/// Cached values by opening and key.
#[derive(Debug)]
pub(crate) struct Cache<K, V> {
    slots: RwLock<HashMap<OpeningId, OpeningSlots<K, V>>>,
}

impl<K, V> Default for Cache<K, V> {
    fn default() -> Self {
        Self { slots: RwLock::new(HashMap::new()) }
    }
}

impl<K: Hash + Eq + Clone, V> Cache<K, V> {
    /// Marks all cached values of `opening` as stale.
    pub(crate) fn invalidate(&self, opening: &OpeningId) {
        let slots = self.slots.read();
        slots.get(opening).into_iter().flat_map(HashMap::values).for_each(|slot| slot.invalidate());
    }

    /// Removes all entries of the selected openings, so that no later read builds on them.
    pub(crate) fn remove_openings(&self, is_stale: impl Fn(&OpeningId) -> bool) {
        self.slots.write().retain(|opening, _| !is_stale(opening));
    }

    /// Returns the value for `key`; see [`CacheSlot::get`].
    pub(crate) async fn get<E, F>(
        &self,
        opening: &OpeningId,
        key: K,
        freshness: Freshness,
        read: impl FnOnce(Option<Arc<Cached<V>>>) -> F,
    ) -> Result<Arc<Cached<V>>, E>
    where
        F: Future<Output = Result<(V, Offset), E>>,
    {
        self.slot(opening, key).get(freshness, read).await
    }

    /// Returns the cached value for `key` however old it is, without reading the view.
    pub(crate) fn peek(&self, opening: &OpeningId, key: &K) -> Option<Arc<Cached<V>>> {
        let slots = self.slots.read();
        slots.get(opening)?.get(key)?.entry()
    }

    fn slot(&self, opening: &OpeningId, key: K) -> Arc<CacheSlot<V>> {
        let slots = self.slots.read();
        if let Some(slot) = slots.get(opening).and_then(|slots| slots.get(&key)) {
            return Arc::clone(slot);
        }
        drop(slots);
        let mut slots = self.slots.write();
        // Anonymous callers choose the openings and showings, so the cache must stay bounded.
        if slots.values().map(HashMap::len).sum::<usize>() >= MAX_ENTRIES {
            evict_unused(&mut slots);
        }
        Arc::clone(slots.entry(opening.clone()).or_default().entry(key).or_default())
    }
}

/// Removes unused entries, or all entries if that frees too little.
fn evict_unused<K: Hash + Eq, V>(slots: &mut HashMap<OpeningId, OpeningSlots<K, V>>) {
    slots.values_mut().for_each(|slots| slots.retain(|_, slot| slot.is_in_use()));
    slots.retain(|_, slots| !slots.is_empty());
    if slots.values().map(HashMap::len).sum::<usize>() > MAX_ENTRIES / 2 {
        slots.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opening() -> OpeningId {
        OpeningId::new("a").unwrap()
    }

    async fn read(cache: &Cache<u32, u64>, reads: &AtomicU64, freshness: Freshness) -> u64 {
        let read = |_| async {
            tokio::task::yield_now().await;
            let count = reads.fetch_add(1, Ordering::Relaxed) + 1;
            Ok::<_, ()>((count, count))
        };
        cache.get(&opening(), 0, freshness, read).await.unwrap().value
    }

    #[tokio::test(start_paused = true)]
    async fn concurrent_requests_share_one_read() {
        let (cache, reads) = (Cache::default(), AtomicU64::new(0));
        let values =
            futures::future::join_all((0..100).map(|_| read(&cache, &reads, Freshness::at_least(0)))).await;
        assert!(values.into_iter().all(|value| value == 1));
    }

    #[tokio::test(start_paused = true)]
    async fn requests_behind_a_slow_read_share_the_first_one_that_is_fresh_enough() {
        let slot = CacheSlot::default();
        let reads = AtomicU64::new(0);
        let request = async |arrives_after_ms, invalidates: bool, at_least| {
            tokio::time::sleep(Duration::from_millis(arrives_after_ms)).await;
            if invalidates {
                slot.invalidate();
            }

            let read = |_| async {
                let count = reads.fetch_add(1, Ordering::Relaxed) + 1;
                tokio::time::sleep(5 * CACHE_TTL).await;
                Ok::<_, ()>((count, count))
            };
            slot.get(Freshness::latest(at_least), read).await.unwrap().value
        };

        let values = futures::future::join_all([
            request(0, false, 0),
            request(100, false, 0),
            request(200, true, 0),
            request(3_000, false, 0),
            request(4_000, true, 0),
            request(4_500, false, 3),
        ]);
        assert_eq!(values.await, [1, 1, 2, 2, 2, 3]);
    }

    #[tokio::test(start_paused = true)]
    async fn request_for_a_later_position_triggers_a_new_read() {
        let (cache, reads) = (Cache::default(), AtomicU64::new(0));
        assert_eq!(read(&cache, &reads, Freshness::at_least(0)).await, 1);
        assert_eq!(read(&cache, &reads, Freshness::at_least(2)).await, 2);
    }

    #[tokio::test(start_paused = true)]
    async fn invalidated_value_is_served_briefly_unless_the_latest_is_requested() {
        let (cache, reads) = (Cache::default(), AtomicU64::new(0));
        assert_eq!(read(&cache, &reads, Freshness::at_least(0)).await, 1);
        cache.invalidate(&opening());
        assert_eq!(read(&cache, &reads, Freshness::latest(0)).await, 2);
        cache.invalidate(&opening());
        assert_eq!(
            read(&cache, &reads, Freshness::at_least(0)).await,
            2,
            "the stale value must be served within the coalescing window"
        );
        tokio::time::advance(COALESCE_WINDOW).await;
        assert_eq!(
            read(&cache, &reads, Freshness::at_least(0)).await,
            3,
            "an invalidated value must be read again after the window"
        );
        tokio::time::advance(COALESCE_WINDOW).await;
        assert_eq!(
            read(&cache, &reads, Freshness::at_least(0)).await,
            3,
            "a value that was not invalidated must stay cached"
        );
    }

    #[tokio::test(start_paused = true)]
    async fn failed_or_cancelled_read_is_retried() {
        let slot = CacheSlot::default();
        slot.get(Freshness::at_least(0), |_| async { Ok::<_, ()>((1, 1)) }).await.unwrap();
        slot.invalidate();
        let never = |_| std::future::pending::<Result<(u64, u64), ()>>();
        assert!(futures::FutureExt::now_or_never(slot.get(Freshness::latest(0), never)).is_none());
        let failed = slot.get(Freshness::latest(0), |_| async { Err::<(u64, u64), _>(()) }).await;
        assert_eq!(failed.map(|cached| cached.value), Err(()));
        let read = slot.get(Freshness::latest(0), |cached: Option<Arc<Cached<u64>>>| async move {
            Ok::<_, ()>((cached.unwrap().value + 1, 2))
        });
        assert_eq!(read.await.unwrap().value, 2);
    }

    #[tokio::test(start_paused = true)]
    async fn cache_stays_bounded_with_many_distinct_keys() {
        let cache = Cache::<u32, u64>::default();
        for key in 0..10_000 {
            cache
                .get(&opening(), key, Freshness::at_least(0), |_| async { Ok::<_, ()>((0, 0)) })
                .await
                .unwrap();
        }
        let cached = cache.slots.read().values().map(HashMap::len).sum::<usize>();
        assert!(cached <= MAX_ENTRIES, "{cached}");
    }
}
