//! The registry of event streams, by opening.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio_util::sync::CancellationToken;
use usher_events::ids::{OpeningId, ShowingId};
use usher_http::problem::{Problem, ProblemType};

use super::stream::{EventStream, LastEvent, Subscription};

/// What a stream carries: an opening's full or compact status, and optionally one showing's seats.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Topic {
    pub(super) showing: Option<ShowingId>,
    pub(super) compact: bool,
}

/// The streams of one opening, which share one broadcaster task.
#[derive(Debug, Default)]
struct OpeningStreams {
    change_signal: Arc<Notify>,
    streams: HashMap<Topic, Arc<EventStream>>,
}

/// The registry of all event streams of this instance.
#[derive(Debug)]
pub(crate) struct StreamHub {
    streams_by_opening: Mutex<HashMap<OpeningId, OpeningStreams>>,
    /// Ensures that only one stream is created at a time.
    pub(super) creation_lock: tokio::sync::Mutex<()>,
    connection_permits: Arc<Semaphore>,
    /// Cancelled at shutdown to end all streams.
    pub(super) stop: CancellationToken,
}

/// Counts one open connection against the limit until dropped.
#[derive(Debug)]
pub(super) struct ConnectionPermit(
    #[allow(dead_code, reason = "kept only to be dropped")] OwnedSemaphorePermit,
);

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        metrics::gauge!("usher_updates_connections").decrement(1.0);
    }
}

impl StreamHub {
    /// Creates a hub for at most `connections` connections, whose streams end when `stop` is cancelled.
    pub(crate) fn new(connections: usize, stop: CancellationToken) -> Self {
        let permits = Arc::new(Semaphore::new(connections));
        Self {
            streams_by_opening: Mutex::default(),
            creation_lock: tokio::sync::Mutex::default(),
            connection_permits: permits,
            stop,
        }
    }

    /// Acquires a permit for one more connection, or returns 503.
    pub(super) fn try_acquire_permit(&self) -> Result<ConnectionPermit, Problem> {
        let permit = Arc::clone(&self.connection_permits).try_acquire_owned().map_err(|_| {
            Problem::of(ProblemType::TooManyListeners)
                .detail("too many subscribers; poll instead")
                .retry_after(std::time::Duration::from_secs(10))
        })?;
        metrics::gauge!("usher_updates_connections").increment(1.0);
        Ok(ConnectionPermit(permit))
    }

    /// Wakes the broadcaster of `opening`, if it has one.
    pub(crate) fn notify_changed(&self, opening: &OpeningId) {
        if let Some(watched) = self.streams_by_opening.lock().get(opening) {
            watched.change_signal.notify_one();
        }
    }

    /// Subscribes to the stream of `topic`, if it exists.
    pub(super) fn subscribe(
        &self,
        opening: &OpeningId,
        topic: &Topic,
        last_event: LastEvent,
    ) -> Option<Subscription> {
        Some(self.streams_by_opening.lock().get(opening)?.streams.get(topic)?.subscribe(last_event))
    }

    /// Adds a stream. For an opening's first stream, returns the change signal with which the caller must
    /// start a broadcaster.
    pub(super) fn add_stream(
        &self,
        opening: &OpeningId,
        topic: Topic,
        stream: Arc<EventStream>,
    ) -> Option<Arc<Notify>> {
        let mut all = self.streams_by_opening.lock();
        let is_new = !all.contains_key(opening);
        let watched = all.entry(opening.clone()).or_default();
        watched.streams.insert(topic, stream);
        is_new.then(|| Arc::clone(&watched.change_signal))
    }

    /// Returns the server-sent event streams of `opening`, each with its topic.
    pub(super) fn streams(&self, opening: &OpeningId) -> Vec<(Topic, Arc<EventStream>)> {
        let watched = self.streams_by_opening.lock();
        let streams = watched.get(opening).into_iter().flat_map(|watched| &watched.streams);
        streams.map(|(topic, stream)| (topic.clone(), Arc::clone(stream))).collect()
    }

    /// Like [`Self::streams`], for those that carry the seats of one of `showings`.
    pub(super) fn seat_streams(
        &self,
        opening: &OpeningId,
        showings: &[ShowingId],
    ) -> Vec<(Topic, Arc<EventStream>)> {
        let all = self.streams_by_opening.lock();
        let Some(watched) = all.get(opening) else { return Vec::new() };

        let topics = |showing: &ShowingId| {
            [false, true].map(|compact| Topic { showing: Some(showing.clone()), compact })
        };
        let with_stream =
            |topic: Topic| watched.streams.get(&topic).map(|stream| (topic, Arc::clone(stream)));
        showings.iter().flat_map(topics).filter_map(with_stream).collect()
    }

    /// Whether any stream of `opening` carries a showing's seats.
    pub(super) fn has_seat_streams(&self, opening: &OpeningId) -> bool {
        let all = self.streams_by_opening.lock();
        all.get(opening).is_some_and(|watched| watched.streams.keys().any(|topic| topic.showing.is_some()))
    }

    /// Sends keep-alives on idle streams of `opening`, and removes streams without recent subscribers.
    /// Returns whether any remain; later subscribers create new ones.
    pub(super) fn heartbeat_and_prune(&self, opening: &OpeningId) -> bool {
        let mut all = self.streams_by_opening.lock();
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
        self.streams_by_opening.lock().remove(opening);
    }
}
