//! All streams, by the opening that they tell of.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio_util::sync::CancellationToken;
use usher_events::ids::{OpeningId, ShowingId};
use usher_http::problem::Problem;

use super::stream::{EventStream, LastEvent, Subscription};

/// What a stream tells of an opening: its status, whole or compact, and with a
/// showing its seats.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Topic {
    pub(super) showing: Option<ShowingId>,
    pub(super) compact: bool,
}

/// An opening that somebody watches: one teller for all of its streams.
#[derive(Debug, Default)]
struct OpeningStreams {
    changed: Arc<Notify>,
    streams: HashMap<Topic, Arc<EventStream>>,
}

/// All streams.
#[derive(Debug)]
pub(crate) struct StreamHub {
    watched: Mutex<HashMap<OpeningId, OpeningStreams>>,
    /// One stream is begun at a time.
    pub(super) creation_lock: tokio::sync::Mutex<()>,
    permits: Arc<Semaphore>,
    /// Ends all streams.
    pub(super) stop: CancellationToken,
}

/// One connection's permit to be open.
#[derive(Debug)]
pub(super) struct ConnectionPermit(#[allow(dead_code, reason = "held")] OwnedSemaphorePermit);

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        metrics::gauge!("usher_updates_connections").decrement(1.0);
    }
}

impl StreamHub {
    /// Streams for so many connections at most, which end with `stop`.
    pub(crate) fn new(connections: usize, stop: CancellationToken) -> Self {
        let permits = Arc::new(Semaphore::new(connections));
        Self { watched: Mutex::default(), creation_lock: tokio::sync::Mutex::default(), permits, stop }
    }

    /// A permit for one more connection.
    pub(super) fn permit(&self) -> Result<ConnectionPermit, Problem> {
        let permit = Arc::clone(&self.permits).try_acquire_owned().map_err(|_| {
            Problem::unavailable("too-many-listeners", "too many subscribers; poll instead")
                .retry_after(std::time::Duration::from_secs(10))
        })?;
        metrics::gauge!("usher_updates_connections").increment(1.0);
        Ok(ConnectionPermit(permit))
    }

    /// Something of `opening` changed.
    pub(crate) fn notify_changed(&self, opening: &OpeningId) {
        if let Some(watched) = self.watched.lock().get(opening) {
            watched.changed.notify_one();
        }
    }

    /// Listens to the stream of `topic`, if there is one.
    pub(super) fn subscribe(
        &self,
        opening: &OpeningId,
        topic: &Topic,
        last_event: LastEvent,
    ) -> Option<Subscription> {
        Some(self.watched.lock().get(opening)?.streams.get(topic)?.subscribe(last_event))
    }

    /// Adds a stream. Where nobody tells of the opening yet, somebody must:
    /// whenever this is notified.
    pub(super) fn add(
        &self,
        opening: &OpeningId,
        topic: Topic,
        stream: Arc<EventStream>,
    ) -> Option<Arc<Notify>> {
        let mut all = self.watched.lock();
        let is_new = !all.contains_key(opening);
        let watched = all.entry(opening.clone()).or_default();
        watched.streams.insert(topic, stream);
        is_new.then(|| Arc::clone(&watched.changed))
    }

    /// The streams of `opening`.
    pub(super) fn streams(&self, opening: &OpeningId) -> Vec<(Topic, Arc<EventStream>)> {
        let watched = self.watched.lock();
        let streams = watched.get(opening).into_iter().flat_map(|watched| &watched.streams);
        streams.map(|(topic, stream)| (topic.clone(), Arc::clone(stream))).collect()
    }

    /// Shows who hears nothing else that the connection is well, and lets those
    /// streams of `opening` go that nobody listens to any more; whether others
    /// are left. Whoever comes later begins new ones.
    pub(super) fn heartbeat_and_prune(&self, opening: &OpeningId) -> bool {
        let mut all = self.watched.lock();
        let Some(watched) = all.get_mut(opening) else { return false };
        watched.streams.values().for_each(|stream| stream.send_keepalive_if_idle());
        watched.streams.retain(|_, stream| stream.has_recent_subscribers());
        let is_watched = !watched.streams.is_empty();
        if !is_watched {
            all.remove(opening);
        }
        is_watched
    }

    /// Ends all streams of `opening`.
    pub(super) fn close_streams(&self, opening: &OpeningId) {
        self.watched.lock().remove(opening);
    }
}
