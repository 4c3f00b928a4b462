//! The task that tells everyone who watches an opening what changed: it reads
//! the views once, however many listen and whatever each of them looks at.

use std::cmp::Ordering;
use std::sync::{Arc, Weak};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;
use usher_events::ids::{OpeningId, ShowingId};
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::Partition;

use super::hub::Topic;
use super::stream::{First, Said, SeatsAt, Stream};
use crate::seats::{Shown, changes_since, no_changes};
use crate::state::{Parts, QueryState, missing};
use crate::views::after::Views;
use crate::views::cache::Wanted;

/// A status is told so often at most.
const STATUS_EVERY: Duration = Duration::from_secs(1);
/// The views are looked at so often at most, and changes of seats told.
const SETTLE: Duration = Duration::from_millis(100);
/// How often to look when no notice comes.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// Something to look at, and from when on.
struct Due {
    is: bool,
    from: Instant,
}

impl Due {
    fn after(wait: Duration) -> Self {
        Self { is: false, from: Instant::now() + wait }
    }

    /// When to look; later than `at` is early enough where nothing is due.
    fn by(&self, at: Instant) -> Instant {
        if self.is { self.from } else { at }
    }

    /// Whether to look now.
    fn now(&self) -> bool {
        self.is && Instant::now() >= self.from
    }
}

/// Tells what changes in one opening.
pub(super) struct Broadcaster {
    pub(super) opening: OpeningId,
    pub(super) partition: Partition,
    /// Notified when something may have changed.
    pub(super) changed: Arc<Notify>,
}

impl QueryState {
    /// What is told of `topic` first, if there are such an opening and showing.
    pub(super) async fn first(
        &self,
        opening: &OpeningId,
        partition: Partition,
        topic: &Topic,
    ) -> Result<First, Problem> {
        let kept = self.status(opening, partition, Wanted::newest(0)).await?;
        let not_there = || missing("opening", partition, kept.position);
        let status = kept.value.as_ref().ok_or_else(not_there)?;
        let document = status.ready(topic.compact)?.body.clone().ok_or_else(not_there)?;
        let said = Said { position: kept.position, content: status.content, document };
        let seats = match &topic.showing {
            Some(showing) => Some(self.seats_at(opening, partition, showing).await?),
            None => None,
        };
        Ok(First { status: said, seats })
    }

    async fn seats_at(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &ShowingId,
    ) -> Result<SeatsAt, Problem> {
        let kept = self.seats(opening, partition, showing, Wanted::newest(0)).await?;
        let not_there = || missing("showing", partition, kept.position);
        let Shown { map, .. } = kept.value.as_ref().ok_or_else(not_there)?;
        let document = no_changes(showing, map.version, AsOf::one(partition, kept.position))?.body;
        let document = document.ok_or_else(not_there)?;
        Ok(SeatsAt { version: map.version, position: kept.position, document })
    }
}

impl Broadcaster {
    /// Tells what changes until nobody listens any more.
    pub(super) async fn run(self, parts: Weak<Parts>) {
        let begun =
            parts.upgrade().map(|parts| (parts.updates.stop.clone(), parts.rebuilds.epoch(self.partition)));
        let Some((stop, mut epoch)) = begun else { return };
        let (mut status, mut seats) = (Due::after(STATUS_EVERY), Due::after(SETTLE));
        let mut look_at = Instant::now() + LOOK_EVERY;
        loop {
            let wake_at = status.by(look_at).min(seats.by(look_at)).min(look_at);
            let noticed = tokio::select! {
                () = self.changed.notified() => true,
                () = tokio::time::sleep_until(wake_at) => false,
                () = stop.cancelled() => false,
            };
            let Some(state) = parts.upgrade().map(QueryState) else { return };
            if stop.is_cancelled() {
                return state.updates.end(&self.opening);
            }
            if noticed || Instant::now() >= look_at {
                (status.is, seats.is) = (true, true);
                look_at = Instant::now() + LOOK_EVERY;
            }
            if !self.follow_rebuild(&state, &mut epoch).await {
                (status.is, seats.is) = (false, false);
            }
            if seats.now() {
                self.tell_seats(&state).await;
                seats = Due::after(SETTLE);
            }
            if status.now() {
                let told = self.tell_status(&state).await;
                status = Due::after(if told { STATUS_EVERY } else { SETTLE });
            }
            if !state.updates.tidy(&self.opening) {
                return;
            }
        }
    }

    /// Resets the streams after a rebuild. Returns whether the views may be read.
    async fn follow_rebuild(&self, state: &QueryState, epoch: &mut u64) -> bool {
        if state.rebuilds.check(self.partition, Views::Both.projections()).is_err() {
            return false;
        }
        let current = state.rebuilds.epoch(self.partition);
        if current != *epoch && state.filled(self.partition, Views::Both).await.is_ok() {
            *epoch = current;
            for (topic, stream) in state.updates.streams(&self.opening) {
                self.begin_again(state, &topic, &stream).await;
            }
        }
        true
    }

    /// Tells the status where it says something else; whether it did. A view
    /// that cannot be read is looked at again soon.
    async fn tell_status(&self, state: &QueryState) -> bool {
        let kept = state.status(&self.opening, self.partition, Wanted::newest(0)).await;
        let Ok(kept) = kept else { return false };
        let Some(status) = &kept.value else { return false };
        let mut told = false;
        for (topic, stream) in state.updates.streams(&self.opening) {
            if kept.position < stream.at().position {
                told |= self.begin_again(state, &topic, &stream).await;
            } else if !stream.says(status.content)
                && let Ok(Some(document)) = status.ready(topic.compact).map(|ready| ready.body.clone())
            {
                stream.tell_status(Said { position: kept.position, content: status.content, document });
                told = true;
            }
        }
        told
    }

    /// Tells what changed in the seats of the showings that are watched. Only
    /// those are read of which a change is noted.
    async fn tell_seats(&self, state: &QueryState) {
        let streams = state.updates.streams(&self.opening);
        let watched =
            streams.iter().filter_map(|(topic, stream)| Some((topic, topic.showing.as_ref()?, stream)));
        let watched: Vec<_> = watched.collect();
        if watched.is_empty() {
            return;
        }
        let notes = state.notes(&self.opening, self.partition, Wanted::newest(0)).await.ok();
        for (topic, showing, stream) in watched {
            let is_as_at = |at| notes.as_ref().is_some_and(|notes| notes.value.seats_as_at(showing, at));
            if stream.knows_seats(is_as_at) {
                continue;
            }
            // What cannot be read now is looked at again soon, and so are the others.
            if self.tell_seats_of(state, topic, showing, stream).await.is_err() {
                return;
            }
        }
    }

    async fn tell_seats_of(
        &self,
        state: &QueryState,
        topic: &Topic,
        showing: &ShowingId,
        stream: &Stream,
    ) -> Result<(), Problem> {
        let Some(version) = stream.at().version else { return Ok(()) };
        let kept = state.seats(&self.opening, self.partition, showing, Wanted::newest(0)).await?;
        let Some(Shown { map, .. }) = &kept.value else { return Ok(()) };
        let as_of = || AsOf::one(self.partition, kept.position);
        match map.version.cmp(&version) {
            Ordering::Less => drop(self.begin_again(state, topic, stream).await),
            Ordering::Equal => stream.looked_at_seats(kept.position),
            Ordering::Greater => {
                let changes = changes_since(showing, map, version, as_of())?.body;
                let document = no_changes(showing, map.version, as_of())?.body;
                if let (Some(changes), Some(document)) = (changes, document) {
                    let seats_at = SeatsAt { version: map.version, position: kept.position, document };
                    stream.tell_seats(&changes, seats_at);
                }
            }
        }
        Ok(())
    }

    /// The views went back: they are rebuilt.
    async fn begin_again(&self, state: &QueryState, topic: &Topic, stream: &Stream) -> bool {
        let first = state.first(&self.opening, self.partition, topic).await;
        first.map(|first| stream.begin_again(first)).is_ok()
    }
}
