//! Groups items for the same destination into batches, but only while they arrive faster than they are sent.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::fmt;
use std::hash::Hash;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use parking_lot::Mutex;

/// The maximum number of items in a batch.
pub(in crate::http) const MAX_BATCH_ITEMS: usize = 256;

/// Collects items of type `T` by destination `K`. Callers bound the number of items.
pub(super) struct Batcher<K, T> {
    /// The unsent items by destination. A destination has an entry, even if empty, while its sender runs.
    pending_items: Mutex<HashMap<K, Vec<T>>>,
    send: Box<dyn Fn(K, Vec<T>) -> BoxFuture<'static, ()> + Send + Sync>,
}

impl<K, T> fmt::Debug for Batcher<K, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Batcher").finish_non_exhaustive()
    }
}

impl<K: Clone + Eq + Hash + Send + 'static, T: Send + 'static> Batcher<K, T> {
    pub(super) fn new<F>(send: impl Fn(K, Vec<T>) -> F + Send + Sync + 'static) -> Arc<Self>
    where
        F: Future<Output = ()> + Send + 'static,
    {
        Arc::new(Self {
            pending_items: Mutex::default(),
            send: Box::new(move |key, batch| send(key, batch).boxed()),
        })
    }

    /// Sends `item` at once if its destination is idle or its batch is full, and otherwise within `linger`, which
    /// must be the same for all items of a destination.
    pub(super) fn push(self: &Arc<Self>, key: K, item: T, linger: Duration) {
        match self.pending_items.lock().entry(key) {
            Entry::Vacant(entry) => {
                tokio::spawn(Arc::clone(self).drain(entry.key().clone(), linger));
                entry.insert(vec![item]);
            }
            Entry::Occupied(mut entry) => {
                entry.get_mut().push(item);
                if entry.get().len() == MAX_BATCH_ITEMS {
                    tokio::spawn((self.send)(entry.key().clone(), std::mem::take(entry.get_mut())));
                }
            }
        }
    }

    async fn drain(self: Arc<Self>, key: K, linger: Duration) {
        while let Some(batch) = self.take_pending(key.clone()) {
            let is_alone = batch.len() == 1;
            let sending = tokio::spawn((self.send)(key.clone(), batch));
            if linger.is_zero() {
                continue;
            }
            if is_alone {
                // A single item suggests one sequential client, so wait only until its send completes rather
                // than for the whole linger.
                drop(tokio::time::timeout(linger, sending).await);
            } else {
                tokio::time::sleep(linger).await;
            }
        }
    }

    /// Takes a destination's pending items. If there are none, the destination becomes idle.
    fn take_pending(&self, key: K) -> Option<Vec<T>> {
        let mut pending = self.pending_items.lock();
        let Entry::Occupied(mut entry) = pending.entry(key) else { return None };
        if entry.get().is_empty() {
            entry.remove();
            return None;
        }
        Some(std::mem::take(entry.get_mut()))
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::mpsc;
    use tokio::time::Instant;

    use super::*;

    const LINGER: Duration = Duration::from_millis(20);
    const ROUND_TRIP_TIME: Duration = Duration::from_millis(3);

    /// Creates a batcher and a channel that receives each batch's size after a simulated round trip.
    fn batcher() -> (Arc<Batcher<(), ()>>, mpsc::UnboundedReceiver<usize>) {
        let (sender, sizes) = mpsc::unbounded_channel();
        let batcher = Batcher::new(move |(), batch: Vec<()>| {
            let sender = sender.clone();
            tokio::time::sleep(ROUND_TRIP_TIME).map(move |()| sender.send(batch.len()).unwrap())
        });
        (batcher, sizes)
    }

    #[tokio::test(start_paused = true)]
    async fn sequential_requests_are_sent_without_a_batching_delay() {
        let ((batcher, mut sizes), start) = (batcher(), Instant::now());
        for _ in 0..5 {
            batcher.push((), (), LINGER);
            assert_eq!(sizes.recv().await, Some(1));
        }
        assert_eq!(start.elapsed(), 5 * ROUND_TRIP_TIME);
    }

    #[tokio::test(start_paused = true)]
    async fn steady_traffic_is_sent_in_one_batch_per_linger_interval() {
        let (batcher, mut sizes) = batcher();
        for _ in 0..200 {
            batcher.push((), (), LINGER);
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        drop(batcher);
        let mut batches = Vec::new();
        while sizes.recv_many(&mut batches, 200).await > 0 {}
        assert_eq!(batches.iter().sum::<usize>(), 200);
        assert!((10..=13).contains(&batches.len()), "{batches:?}");
    }

    #[tokio::test(start_paused = true)]
    async fn full_batches_and_items_with_zero_linger_are_sent_immediately() {
        for (count, linger) in [(MAX_BATCH_ITEMS, LINGER), (2, Duration::ZERO)] {
            let (batcher, mut sizes) = batcher();
            (0..2).for_each(|_| batcher.push((), (), linger));
            assert_eq!(sizes.recv().await, Some(2));
            let start = Instant::now();
            (0..count).for_each(|_| batcher.push((), (), linger));
            assert_eq!((sizes.recv().await, start.elapsed()), (Some(count), ROUND_TRIP_TIME));
        }
    }
}
