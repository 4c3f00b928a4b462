//! One topic's event stream, with a buffer of recent events for clients that reconnect.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::broadcast;
use tokio::time::Instant;
use usher_log::record::Offset;

use super::event::{EventId, encode_event};
use crate::status::halls::FORCED_REFRESH_INTERVAL;

/// A subscriber that lags by more events than this is disconnected.
const MAX_SUBSCRIBER_LAG: usize = 64;
/// The maximum number of events in the replay buffer.
const MAX_RETAINED_EVENTS: usize = 256;
const MAX_RETAINED_BYTES: usize = 1 << 20;

/// The maximum time between events on a stream. A hidden browser tab relies on events to wake it for its
/// heartbeat, which at the front of the queue is due after 10 s; a visitor is away after 30 s without one.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(15);
/// A stream without subscribers is retained this long for clients that reconnect.
const IDLE_STREAM_TTL: Duration = Duration::from_secs(30);

/// A status to publish on a stream.
#[derive(Debug)]
pub(super) struct StatusUpdate {
    pub(super) position: Offset,
    /// A hash of the status, excluding its time and position.
    pub(super) content_hash: u64,
    pub(super) document: Bytes,
}

/// A showing's current seat map version, from which later changes follow.
#[derive(Debug)]
pub(super) struct SeatBaseline {
    pub(super) version: u64,
    /// The view's position when the version was read.
    pub(super) position: Offset,
    /// A serialised `seats` event body that gives the seat map version and lists no changes.
    pub(super) document: Bytes,
}

/// The initial state of an event stream: the opening's status and, for a showing's stream, the seat map
/// version.
#[derive(Debug)]
pub(super) struct InitialState {
    pub(super) status: StatusUpdate,
    pub(super) seats: Option<SeatBaseline>,
}

/// The last event that a connecting client received, according to its `Last-Event-ID`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LastEvent {
    /// The client is new and sent no id.
    Absent,
    /// The client received everything up to this id.
    Id(EventId),
    /// The client sent an id that cannot be parsed.
    Invalid,
}

/// The frames that a new subscriber is sent first, and the receiver for later ones.
#[derive(Debug)]
pub(super) struct Subscription {
    pub(super) initial_frames: Vec<Bytes>,
    pub(super) events: broadcast::Receiver<Bytes>,
}

/// The event stream of one topic, shared by all its subscribers.
#[derive(Debug)]
pub(super) struct EventStream {
    replay_buffer: Mutex<ReplayBuffer>,
    events: broadcast::Sender<Bytes>,
}

/// A sent event, retained for clients that reconnect.
#[derive(Debug)]
struct RetainedEvent {
    id: EventId,
    /// For a seat event, the seat map version that its changes apply to; `None` for a status event.
    base_seat_version: Option<u64>,
    frame: Bytes,
}

#[derive(Debug)]
struct ReplayBuffer {
    latest_id: EventId,
    events: VecDeque<RetainedEvent>,
    retained_bytes: usize,
    /// The frame that gives a new subscriber the current seat map version.
    baseline_frame: Option<Bytes>,
    /// The content hash of the latest status.
    status_hash: u64,
    /// The position up to which the seats were checked for changes, and when.
    last_seat_check: (Offset, Instant),
    sent_at: Instant,
    subscribed_at: Instant,
}

impl EventStream {
    pub(super) fn new(first: InitialState) -> Self {
        Self {
            replay_buffer: Mutex::new(ReplayBuffer::new(first)),
            events: broadcast::Sender::new(MAX_SUBSCRIBER_LAG),
        }
    }

    /// Returns the id of the latest event.
    pub(super) fn latest_id(&self) -> EventId {
        self.replay_buffer.lock().latest_id
    }

    /// Whether the latest status has this content hash.
    pub(super) fn has_status(&self, content: u64) -> bool {
        self.replay_buffer.lock().status_hash == content
    }

    /// Whether the seats need no new read, because they were checked recently and have not changed since.
    pub(super) fn are_seats_current(&self, is_unchanged_since: impl FnOnce(Offset) -> bool) -> bool {
        let (position, checked_at) = self.replay_buffer.lock().last_seat_check;
        checked_at.elapsed() < FORCED_REFRESH_INTERVAL && is_unchanged_since(position)
    }

    /// Records that the seats are still at the same version as of `position`.
    pub(super) fn mark_seats_checked(&self, position: Offset) {
        self.replay_buffer.lock().last_seat_check = (position, Instant::now());
    }

    /// Sends a keep-alive if the stream has been idle. It is a real event rather than an SSE comment, so that
    /// it also wakes a hidden browser tab, whose timers are throttled.
    pub(super) fn send_keepalive_if_idle(&self) {
        let mut recent = self.replay_buffer.lock();
        if recent.sent_at.elapsed() >= KEEPALIVE_INTERVAL {
            recent.sent_at = Instant::now();
            drop(self.events.send(Bytes::from_static(b"event: beat\ndata: {}\n\n")));
        }
    }

    /// Whether the stream has subscribers, or had one recently.
    pub(super) fn has_recent_subscribers(&self) -> bool {
        let mut recent = self.replay_buffer.lock();
        if self.events.receiver_count() > 0 {
            recent.subscribed_at = Instant::now();
        }
        recent.subscribed_at.elapsed() < IDLE_STREAM_TTL
    }

    /// Subscribes after `last_event`. No event is missed or duplicated between the initial frames and the
    /// live ones.
    pub(super) fn subscribe(&self, last_event: LastEvent) -> Subscription {
        let recent = self.replay_buffer.lock();
        let first = match last_event {
            LastEvent::Absent => recent.initial_frames(),
            LastEvent::Id(id) => recent.frames_after(id).unwrap_or_else(|| recent.frames_for_reset()),
            LastEvent::Invalid => recent.frames_for_reset(),
        };
        Subscription { initial_frames: first, events: self.events.subscribe() }
    }

    /// Sends a status to all subscribers.
    pub(super) fn publish_status(&self, status: StatusUpdate) {
        let mut recent = self.replay_buffer.lock();
        recent.latest_id.position = status.position;
        recent.status_hash = status.content_hash;
        let id = recent.latest_id;
        // Later subscribers need only the latest status.
        recent.remove_where(|retained| retained.base_seat_version.is_none());
        self.publish(
            &mut recent,
            RetainedEvent {
                id,
                base_seat_version: None,
                frame: encode_event(id, "status", &status.document),
            },
        );
    }

    /// Sends the seat changes that lead from the previous version to `baseline`.
    pub(super) fn publish_seats(&self, changes: &[u8], baseline: SeatBaseline) {
        let mut recent = self.replay_buffer.lock();
        let since = recent.latest_id.version.replace(baseline.version);
        let id = recent.latest_id;
        recent.last_seat_check = (baseline.position, Instant::now());
        recent.baseline_frame = Some(encode_event(id, "seats", &baseline.document));
        self.publish(
            &mut recent,
            RetainedEvent { id, base_seat_version: since, frame: encode_event(id, "seats", changes) },
        );
    }

    /// Restarts the stream with a `reset` event, because the views went backwards and earlier events may be
    /// wrong.
    pub(super) fn restart(&self, first: InitialState) {
        let mut recent = self.replay_buffer.lock();
        *recent = ReplayBuffer { subscribed_at: recent.subscribed_at, ..ReplayBuffer::new(first) };
        recent.frames_for_reset().into_iter().for_each(|frame| drop(self.events.send(frame)));
    }

    /// Sends an event and retains it. Having no subscribers is not an error.
    fn publish(&self, recent: &mut ReplayBuffer, retained: RetainedEvent) {
        recent.sent_at = Instant::now();
        drop(self.events.send(retained.frame.clone()));
        recent.push(retained);
    }
}

impl ReplayBuffer {
    fn new(InitialState { status, seats }: InitialState) -> Self {
        let at = EventId { position: status.position, version: seats.as_ref().map(|seats| seats.version) };
        let now = Instant::now();
        let mut recent = Self {
            latest_id: at,
            events: VecDeque::new(),
            retained_bytes: 0,
            baseline_frame: seats.as_ref().map(|seats| encode_event(at, "seats", &seats.document)),
            status_hash: status.content_hash,
            last_seat_check: (seats.map_or(0, |seats| seats.position), now),
            sent_at: now,
            subscribed_at: now,
        };
        recent.push(RetainedEvent {
            id: at,
            base_seat_version: None,
            frame: encode_event(at, "status", &status.document),
        });
        recent
    }

    fn push(&mut self, retained: RetainedEvent) {
        self.retained_bytes += retained.frame.len();
        self.events.push_back(retained);
        while self.events.len() > MAX_RETAINED_EVENTS
            || (self.retained_bytes > MAX_RETAINED_BYTES && self.events.len() > 1)
        {
            // Never drop the status, which every new subscriber needs.
            let Some(oldest) = self.events.iter().position(|retained| retained.base_seat_version.is_some())
            else {
                return;
            };
            self.retained_bytes -= self.events.remove(oldest).map_or(0, |retained| retained.frame.len());
        }
    }

    fn remove_where(&mut self, predicate: impl Fn(&RetainedEvent) -> bool) {
        self.events.retain(|retained| !predicate(retained));
        self.retained_bytes = self.events.iter().map(|retained| retained.frame.len()).sum();
    }

    /// Returns the frames for a new client: the latest status and the seat map version.
    fn initial_frames(&self) -> Vec<Bytes> {
        let status = self
            .events
            .iter()
            .filter(|retained| retained.base_seat_version.is_none())
            .map(|retained| &retained.frame);
        status.chain(&self.baseline_frame).cloned().collect()
    }

    /// Returns the frames for a client that cannot resume: `reset`, followed by those for a new client.
    fn frames_for_reset(&self) -> Vec<Bytes> {
        let reset = encode_event(self.latest_id, "reset", b"{}");
        std::iter::once(reset).chain(self.initial_frames()).collect()
    }

    /// Returns the events after `id`, or `None` if some are no longer retained.
    fn frames_after(&self, id: EventId) -> Option<Vec<Bytes>> {
        if id.position > self.latest_id.position {
            return None;
        }
        if let Some(now) = self.latest_id.version {
            let version = id.version.filter(|version| *version <= now)?;
            let oldest = self.events.iter().find_map(|retained| retained.base_seat_version);
            if version < now && oldest.is_none_or(|since| since > version) {
                return None;
            }
        }
        let is_new = |retained: &&RetainedEvent| match retained.base_seat_version {
            None => retained.id.position > id.position,
            Some(_) => retained.id.version > id.version,
        };
        Some(self.events.iter().filter(is_new).map(|retained| retained.frame.clone()).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event_id(position: u64, version: u64) -> EventId {
        EventId { position, version: Some(version) }
    }

    fn frame_labels(frames: &[Bytes]) -> Vec<String> {
        let line = |frame: &Bytes| {
            let text = String::from_utf8(frame.to_vec()).unwrap();
            let mut lines = text.lines().map(|line| line.split_once(": ").unwrap().1);
            format!("{1} {0}", lines.next().unwrap(), lines.next().unwrap())
        };
        frames.iter().map(line).collect()
    }

    fn initial_labels(stream: &EventStream, last_event: LastEvent) -> Vec<String> {
        frame_labels(&stream.subscribe(last_event).initial_frames)
    }

    const EMPTY_DOCUMENT: Bytes = Bytes::from_static(b"{}");

    fn status(position: Offset) -> StatusUpdate {
        StatusUpdate { position, content_hash: position, document: EMPTY_DOCUMENT }
    }

    fn seats(version: u64) -> SeatBaseline {
        SeatBaseline { version, position: 0, document: EMPTY_DOCUMENT }
    }

    fn sample_stream() -> EventStream {
        let stream = EventStream::new(InitialState { status: status(10), seats: Some(seats(3)) });
        stream.publish_seats(&EMPTY_DOCUMENT, seats(5));
        stream.publish_status(status(12));
        stream.publish_seats(&EMPTY_DOCUMENT, seats(6));
        stream
    }

    #[test]
    fn new_subscriber_gets_the_latest_status_and_seat_version() {
        assert_eq!(initial_labels(&sample_stream(), LastEvent::Absent), ["status 12-5", "seats 12-6"]);
    }

    #[test]
    fn resuming_subscriber_gets_exactly_the_missed_events() {
        let stream = sample_stream();
        for (last_event, missed) in [
            (event_id(10, 3), vec!["seats 10-5", "status 12-5", "seats 12-6"]),
            // A client whose seat map version lies inside an event's range gets that whole event. This is
            // safe because events carry absolute seat states.
            (event_id(10, 4), vec!["seats 10-5", "status 12-5", "seats 12-6"]),
            (event_id(10, 5), vec!["status 12-5", "seats 12-6"]),
            (event_id(12, 5), vec!["seats 12-6"]),
            (event_id(12, 6), vec![]),
        ] {
            assert_eq!(initial_labels(&stream, LastEvent::Id(last_event)), missed, "{last_event}");
        }
    }

    #[test]
    fn subscriber_with_an_expired_or_unknown_id_is_reset() {
        let stream = sample_stream();
        let reset = ["reset 12-6", "status 12-5", "seats 12-6"];
        for last_event in
            [event_id(10, 2), event_id(13, 6), event_id(12, 7), EventId { position: 12, version: None }]
        {
            assert_eq!(initial_labels(&stream, LastEvent::Id(last_event)), reset, "{last_event}");
        }
        assert_eq!(initial_labels(&stream, LastEvent::Invalid), reset);
        for version in 7..7 + MAX_RETAINED_EVENTS as u64 {
            stream.publish_seats(&EMPTY_DOCUMENT, seats(version));
        }
        assert_eq!(initial_labels(&stream, LastEvent::Id(event_id(12, 6)))[0], "reset 12-262");
        assert_eq!(initial_labels(&stream, LastEvent::Id(event_id(12, 7))).len(), MAX_RETAINED_EVENTS - 1);
    }

    #[test]
    fn replay_buffer_is_bounded_in_bytes() {
        let stream = sample_stream();
        let large = vec![b' '; MAX_RETAINED_BYTES / 4];
        for version in 7..20 {
            stream.publish_seats(&large, seats(version));
        }
        assert!(stream.replay_buffer.lock().retained_bytes <= MAX_RETAINED_BYTES);
        assert_eq!(initial_labels(&stream, LastEvent::Absent), ["status 12-5", "seats 12-19"]);
        assert_eq!(initial_labels(&stream, LastEvent::Id(event_id(12, 17))), ["seats 12-18", "seats 12-19"]);
    }

    #[test]
    fn status_only_stream_resumes_with_just_the_latest_status() {
        let at = |position| EventId { position, version: None };
        let stream = EventStream::new(InitialState { status: status(10), seats: None });
        stream.publish_status(status(12));
        assert_eq!(initial_labels(&stream, LastEvent::Id(at(3))), ["status 12"]);
        assert_eq!(initial_labels(&stream, LastEvent::Id(event_id(12, 7))), [""; 0]);
        assert_eq!(initial_labels(&stream, LastEvent::Id(at(13))), ["reset 12", "status 12"]);
    }

    #[test]
    fn restarting_a_stream_resets_its_subscribers() {
        let stream = sample_stream();
        let mut listening = stream.subscribe(LastEvent::Id(event_id(12, 6)));
        stream.restart(InitialState { status: status(4), seats: Some(seats(1)) });
        let frames: Vec<Bytes> = std::iter::from_fn(|| listening.events.try_recv().ok()).collect();
        assert_eq!(frame_labels(&frames), ["reset 4-1", "status 4-1", "seats 4-1"]);
        assert_eq!(initial_labels(&stream, LastEvent::Id(event_id(12, 6)))[0], "reset 4-1");
    }
}
