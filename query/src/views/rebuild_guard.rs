//! Views that are filled again, after their store lost them: what they say is of
//! long ago, and whoever is not in them yet may well have a place or seats.

use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::progress::Progress;

use crate::state::Parts;
use crate::views::after::Views;

/// How often to look how far the views are, and how often while one is filled.
const LOOK_EVERY: Duration = Duration::from_secs(1);
const LOOK_AGAIN: Duration = Duration::from_millis(100);
/// Answers that are kept, and looks that are under way, are no older than this.
const EARLIER: Duration = Duration::from_secs(3);
/// Who is refused has the view looked at again, unless somebody just did.
const JUST_NOW: Duration = Duration::from_millis(20);
/// How long such a look may take.
const SEEN_WITHIN: Duration = Duration::from_secs(1);
/// A view that has something and stands still for so long is not being filled:
/// its projection stopped, which operators are told of elsewhere.
const STANDS_STILL: Duration = Duration::from_secs(30);

/// How far one view of one partition is, and was.
#[derive(Debug, Clone, Copy)]
struct View {
    position: Offset,
    /// What it had already; at the first look, all that the log had.
    had: Offset,
    /// The same some seconds ago, and since when.
    earlier: (Offset, Instant),
    moved_at: Instant,
}

impl View {
    fn is_filled(&self) -> bool {
        self.position >= self.had
    }

    /// Takes note of a look; the log ended at `end` a moment ago.
    fn look(&mut self, position: Offset, end: Offset, now: Instant) {
        if position != self.position {
            self.moved_at = now;
        }
        let stands_still = position > 0 && now.duration_since(self.moved_at) >= STANDS_STILL;
        if now.duration_since(self.earlier.1) >= EARLIER {
            self.earlier = (self.had, now);
        }
        // A log that ends earlier is another one.
        self.had = if stands_still { position } else { self.had.max(position).min(end.max(position)) };
        self.earlier.0 = self.earlier.0.min(self.had);
        self.position = position;
    }
}

/// How far the views of one partition are.
#[derive(Debug, Default, Clone, Copy)]
struct Known {
    queue: Option<View>,
    booking: Option<View>,
    looked_at: Option<Instant>,
}

/// One partition, as of the last look.
#[derive(Debug, Default)]
struct Slot {
    known: Mutex<Known>,
    /// One looks for all who wait.
    looking: tokio::sync::Mutex<()>,
}

/// How far all views are.
#[derive(Debug)]
pub(crate) struct RebuildGuard(Vec<Slot>);

impl RebuildGuard {
    pub(crate) fn new(partitions: u32) -> Self {
        Self((0..partitions).map(|_| Slot::default()).collect())
    }

    fn slot(&self, partition: Partition) -> Option<&Slot> {
        self.0.get(partition as usize)
    }

    /// Refuses an answer from a view that is being filled, or was never looked at.
    fn check(&self, partition: Partition, views: Views) -> Result<(), Problem> {
        let Some(slot) = self.slot(partition) else { return Ok(()) };
        let known = *slot.known.lock();
        let queue = known.queue.filter(|_| views != Views::Booking);
        let booking = known.booking.filter(|_| views != Views::Queue);
        match queue.into_iter().chain(booking).find(|view| !view.is_filled()) {
            Some(view) => Err(being_filled(view.position, view.had)),
            None if known.looked_at.is_none() => Err(being_filled(0, 0)),
            None => Ok(()),
        }
    }

    /// The same for an answer that something is not there as of `position`: the
    /// view may have been lost since the last look.
    pub(crate) fn had(&self, partition: Partition, position: Offset) -> Result<(), Problem> {
        let Some(slot) = self.slot(partition) else { return Ok(()) };
        let Known { queue, booking, .. } = *slot.known.lock();
        // Nothing at all is too little for whoever had something, however short ago.
        let had = |view: View| if position == 0 { view.had } else { view.earlier.0 };
        let had = queue.into_iter().chain(booking).map(had).min().unwrap_or(0);
        if position < had { Err(being_filled(position, had)) } else { Ok(()) }
    }

    /// Takes note of how far the views of `partition` are; whether they are filled.
    fn look(&self, partition: Partition, progress: &[Progress], now: Instant) -> bool {
        let Some(slot) = self.slot(partition) else { return true };
        let mut known = slot.known.lock();
        let end = progress.iter().filter_map(|known| known.end).map(|end| end.offset).max().unwrap_or(0);
        let mut is_filled = true;
        known.looked_at = Some(now);
        let Known { queue, booking, .. } = &mut *known;
        for (name, view) in [("queue", queue), ("booking", booking)] {
            let Some(found) = progress.iter().find(|known| known.projection == name) else { continue };
            let position = found.position;
            let view = view.get_or_insert(View { position, had: end, earlier: (0, now), moved_at: now });
            view.look(position, end, now);
            is_filled &= view.is_filled();
        }
        is_filled
    }
}

fn being_filled(position: Offset, had: Offset) -> Problem {
    let percent = position.saturating_mul(100) / had.max(1);
    let detail = format!("the view was lost and is being rebuilt: {percent} % complete");
    Problem::unavailable("view-filling", detail)
}

impl Parts {
    /// Refuses an answer from views of `partition` that are being filled.
    pub(crate) async fn filled(&self, partition: Partition, views: Views) -> Result<(), Problem> {
        self.rebuilds.check(partition, views.projections())?;
        let Err(_) = self.rebuild_guard.check(partition, views) else { return Ok(()) };
        let Some(slot) = self.rebuild_guard.slot(partition) else { return Ok(()) };
        let _one_for_all = slot.looking.lock().await;
        let looked_at = slot.known.lock().looked_at;
        if looked_at.is_none_or(|at| at.elapsed() >= JUST_NOW) {
            Box::pin(self.look_at(partition)).await;
        }
        self.rebuild_guard.check(partition, views)
    }

    /// Looks how far the views of `partition` are; whether they are filled. That a
    /// store is away is told by whoever reads it, and holds up nobody else.
    async fn look_at(&self, partition: Partition) -> bool {
        let progress = match self.breaker.is_open() {
            true => self.progress.queue_progress(partition),
            false => self.progress.progress(partition),
        };
        let progress = tokio::time::timeout(SEEN_WITHIN, progress).await;
        let progress = progress.ok().and_then(Result::ok).unwrap_or_default();
        self.rebuild_guard.look(partition, &progress, Instant::now())
    }
}

/// Looks how far the views are, as long as there are queries to answer.
pub(crate) async fn watch(parts: Weak<Parts>) {
    while let Some(parts) = parts.upgrade() {
        let mut is_filled = true;
        for partition in 0..parts.config.partitions {
            is_filled &= parts.look_at(partition).await;
        }
        let wait = if is_filled { LOOK_EVERY } else { LOOK_AGAIN };
        drop::<Arc<Parts>>(parts);
        tokio::time::sleep(wait).await;
    }
}

#[cfg(test)]
mod tests {
    use usher_events::time::Timestamp;
    use usher_projector::progress::End;

    use super::*;

    /// What is answered after each look: at these positions of the queue view,
    /// when the log ends there, so many seconds after the first one.
    fn answered<const N: usize>(looks: [(Offset, Offset, u64); N]) -> [bool; N] {
        let (rebuild_guard, begun) = (RebuildGuard::new(1), Instant::now());
        looks.map(|(position, end, after_s)| {
            let end = Some(End { offset: end, at: Timestamp::default() });
            let progress = Progress { projection: "queue".to_owned(), position, end };
            rebuild_guard.look(0, &[progress], begun + Duration::from_secs(after_s));
            rebuild_guard.check(0, Views::Queue).is_ok()
        })
    }

    #[test]
    fn a_view_answers_again_when_it_has_what_it_had() {
        let looks = [(900, 900, 0), (1_000, 1_001, 1), (0, 1_010, 2), (999, 1_020, 3), (1_000, 1_030, 4)];
        assert_eq!(answered(looks), [true, true, false, false, true]);
    }

    #[test]
    fn a_view_that_is_new_answers_when_it_has_what_the_log_had_at_the_first_look() {
        assert_eq!(answered([(0, 500, 0), (400, 600, 1), (500, 700, 2)]), [false, false, true]);
        assert_eq!(answered([(0, 0, 0), (0, 5, 1), (3, 9, 2)]), [true, true, true], "nothing was lost");
    }

    #[test]
    fn a_view_whose_projection_stopped_answers_as_of_then() {
        assert_eq!(answered([(400, 500, 0), (400, 600, 29), (400, 700, 30)]), [false, false, true]);
        assert_eq!(answered([(0, 500, 0), (0, 500, 600)]), [false, false], "with nothing at all it cannot");
    }

    #[test]
    fn another_log_is_not_measured_by_the_one_before() {
        assert_eq!(answered([(900, 900, 0), (0, 20, 1), (20, 20, 2)]), [true, false, true]);
    }

    #[test]
    fn who_cannot_be_asked_how_far_the_views_are_keeps_no_answer_back() {
        let rebuild_guard = RebuildGuard::new(1);
        assert!(rebuild_guard.check(0, Views::Both).is_err(), "nobody looked yet");
        rebuild_guard.look(0, &[], Instant::now());
        assert!(rebuild_guard.check(0, Views::Both).is_ok());
    }
}
