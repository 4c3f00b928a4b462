//! How far projections are behind the log, seen from outside of their loops:
//! one that hangs in a step says nothing of itself. A projection whose partition is
//! assigned to another instance is paused, and reports nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::future::join_all;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::Notify;
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;
use usher_log::record::Offset;
use usher_log::{Log, Partition};

use crate::deferral::Deferral;

/// How often to look where the log ends.
const END_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// A projection that has something to do stands still when it has not moved
/// for so long. Only the draw of a great lobby takes seconds.
const STALL_THRESHOLD: Duration = Duration::from_secs(15);

/// The standings of all projections of a process.
pub(crate) type LagTrackers = Arc<Mutex<Vec<Arc<LagTracker>>>>;

/// Where one projection of one partition is.
pub(crate) struct LagTracker {
    projection: &'static str,
    partition: Partition,
    progress: Mutex<TrackerState>,
    reassigned: Notify,
}

struct TrackerState {
    /// Whether this instance projects the partition.
    assigned: bool,
    /// Ends the projection's loop when the partition is revoked.
    revoked: CancellationToken,
    /// The next offset to apply; none before the checkpoint was read.
    position: Option<Offset>,
    /// Where the log ended when somebody looked; none when nobody has.
    end: Option<Offset>,
    /// Whether it has once had all that was in the log.
    has_caught_up: bool,
    /// When it moved, or had nothing to do, for the last time.
    moved_at: Instant,
    /// What keeps it from moving, if it knows.
    last_error: Option<String>,
    /// Why it stands still until somebody acts.
    halt_reason: Option<String>,
    deferral: Deferral,
    /// Whether its loop is waiting for a stampede to pass.
    deferred: bool,
}

impl TrackerState {
    fn new(assigned: bool) -> Self {
        let (revoked, moved_at) = (CancellationToken::new(), Instant::now());
        Self {
            assigned,
            revoked,
            position: None,
            end: None,
            has_caught_up: false,
            moved_at,
            last_error: None,
            halt_reason: None,
            deferral: Deferral::default(),
            deferred: false,
        }
    }

    /// How many records it is behind, if that is known.
    fn lag(&self) -> Option<u64> {
        Some(self.end?.saturating_sub(self.position?))
    }

    /// Its position, or the log's end, is another.
    fn update_caught_up(&mut self) {
        if self.lag() == Some(0) {
            self.has_caught_up = true;
            self.deferral.observe_caught_up(Instant::now());
        }
    }

    /// A deferral that is no longer renewed is a stall.
    fn is_deferred(&self) -> bool {
        self.deferred && self.moved_at.elapsed() < STALL_THRESHOLD
    }
}

/// Adds a projection to `standings`, assigned like the others of its partition.
pub(crate) fn register(
    trackers: &mut Vec<Arc<LagTracker>>,
    projection: &'static str,
    partition: Partition,
) -> Arc<LagTracker> {
    let tracker = Arc::new(LagTracker::new(projection, partition));
    let sibling = trackers.iter().find(|other| other.partition == partition);
    tracker.progress.lock().assigned = sibling.is_none_or(|sibling| sibling.progress.lock().assigned);
    trackers.push(Arc::clone(&tracker));
    tracker
}

impl LagTracker {
    fn new(projection: &'static str, partition: Partition) -> Self {
        Self {
            projection,
            partition,
            progress: Mutex::new(TrackerState::new(true)),
            reassigned: Notify::new(),
        }
    }

    /// Pauses the projection unless its partition is among `partitions`.
    pub(crate) fn assign(&self, partitions: &BTreeSet<Partition>) {
        let (mut progress, assigned) = (self.progress.lock(), partitions.contains(&self.partition));
        if progress.assigned != assigned {
            std::mem::replace(&mut *progress, TrackerState::new(assigned)).revoked.cancel();
            self.reassigned.notify_one();
        }
    }

    /// Waits until the partition is assigned; none after `shutdown`. The token is
    /// cancelled when the partition is revoked, and at shutdown.
    pub(crate) async fn next_assignment(&self, shutdown: &CancellationToken) -> Option<CancellationToken> {
        while !shutdown.is_cancelled() {
            if let Some(mut progress) = self.if_assigned() {
                progress.revoked = shutdown.child_token();
                return Some(progress.revoked.clone());
            }
            // Alerts take the maximum over instances, so a stale value would keep them firing.
            for gauge in [
                "usher_projection_deferred",
                "usher_projection_lag",
                "usher_projection_still_seconds",
                "usher_projection_stopped",
            ] {
                metrics::gauge!(gauge, &self.labels()).set(0.0);
            }
            shutdown.run_until_cancelled(self.reassigned.notified()).await;
        }
        None
    }

    fn labels(&self) -> [(&'static str, String); 2] {
        [("projection", self.projection.to_owned()), ("partition", self.partition.to_string())]
    }

    fn if_assigned(&self) -> Option<MutexGuard<'_, TrackerState>> {
        Some(self.progress.lock()).filter(|progress| progress.assigned)
    }

    /// Its checkpoint is there.
    pub(crate) fn set_position(&self, position: Offset) {
        let mut progress = self.progress.lock();
        if progress.position > Some(position) {
            progress.deferral.require_catch_up();
        }
        if progress.position != Some(position) {
            progress.position = Some(position);
            progress.moved_at = Instant::now();
            progress.update_caught_up();
        }
    }

    /// Nothing is wrong with it.
    pub(crate) fn clear_errors(&self) {
        let mut progress = self.progress.lock();
        (progress.last_error, progress.halt_reason) = (None, None);
    }

    /// Something is away, and it tries again.
    pub(crate) fn record_error(&self, reason: &str) {
        let mut progress = self.progress.lock();
        progress.last_error = Some(reason.to_owned());
        progress.deferral.require_catch_up();
    }

    /// It stands still until somebody acts.
    pub(crate) fn record_halt(&self, reason: String) {
        let mut progress = self.progress.lock();
        progress.halt_reason = Some(reason);
        progress.deferral.require_catch_up();
    }

    /// Whether a deferrable projection should wait for a stampede to pass.
    pub(crate) fn should_defer(&self) -> bool {
        let progress = self.progress.lock();
        progress.last_error.is_none()
            && progress.halt_reason.is_none()
            && progress.deferral.should_defer(Instant::now())
    }

    /// The projection is deferred and its store has just responded, which counts as progress.
    pub(crate) fn renew_deferral(&self) {
        let mut progress = self.progress.lock();
        (progress.deferred, progress.moved_at) = (true, Instant::now());
    }

    pub(crate) fn end_deferral(&self) {
        self.progress.lock().deferred = false;
    }

    /// Describes the deferral, if the projection is deferred.
    pub(crate) fn deferral_message(&self) -> Option<String> {
        let lag = self.if_assigned().filter(|progress| progress.is_deferred())?.lag()?;
        let Self { projection, partition, .. } = self;
        Some(format!(
            "{projection} of partition {partition} is deferred during a stampede, {lag} behind the log"
        ))
    }

    /// Why it stands still until somebody acts, if it does.
    pub(crate) fn halt_reason(&self) -> Option<String> {
        self.if_assigned()?.halt_reason.clone()
    }

    /// How many records it is behind the log, if that is known.
    pub(crate) fn lag(&self) -> Option<u64> {
        self.if_assigned()?.lag()
    }

    /// Whether it has once had all that was in the log. Each remembers it for itself: while
    /// people buy, there is no moment at which all of them have everything, least of all where
    /// another projector moves the same views, and this one sees them only now and then.
    pub(crate) fn has_caught_up(&self) -> bool {
        self.if_assigned().is_none_or(|progress| progress.has_caught_up)
    }

    /// Why it stands still, though there is something to do.
    pub(crate) fn stall_message(&self) -> Option<String> {
        let progress = self.if_assigned()?;
        let stalled = progress.moved_at.elapsed();
        if stalled < STALL_THRESHOLD || progress.lag() == Some(0) || progress.halt_reason.is_some() {
            return None;
        }
        let Self { projection, partition, .. } = self;
        let reason = progress.last_error.as_deref().unwrap_or("neither its store nor the log has responded");
        let lag = progress.lag().map_or_else(String::new, |lag| format!("is {lag} behind the log and "));
        Some(format!(
            "{projection} of partition {partition} {lag}has not moved for {} s: {reason}",
            stalled.as_secs()
        ))
    }

    /// The log ended at `end`.
    fn observe_log_end(&self, end: Offset) {
        let Some(mut progress) = self.if_assigned() else { return };
        progress.end = Some(end);
        progress.deferral.observe_end(end, Instant::now());
        progress.update_caught_up();
        let Some(lag) = progress.lag() else { return };
        if lag == 0 {
            progress.moved_at = Instant::now();
        }
        let labels = self.labels();
        #[allow(clippy::cast_precision_loss, reason = "a gauge")]
        metrics::gauge!("usher_projection_lag", &labels).set(lag as f64);
        metrics::gauge!("usher_projection_deferred", &labels).set(u8::from(progress.is_deferred()));
        metrics::gauge!("usher_projection_still_seconds", &labels)
            .set(progress.moved_at.elapsed().as_secs_f64());
    }
}

/// Looks where the log ends, and tells each of `standings`, for ever.
pub(crate) async fn poll_log_ends(log: Arc<dyn Log>, trackers: LagTrackers) {
    let mut ticks = tokio::time::interval(END_POLL_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        let mut assigned = trackers.lock().clone();
        assigned.retain(|tracker| tracker.progress.lock().assigned);
        let partitions: BTreeSet<_> = assigned.iter().map(|tracker| tracker.partition).collect();
        let ends = join_all(partitions.iter().map(|partition| log.end(*partition))).await;
        let ends: BTreeMap<_, _> = partitions.into_iter().zip(ends).collect();
        for tracker in assigned {
            // Where the log is away, nobody knows whether there is something to do.
            if let Some(Ok(end)) = ends.get(&tracker.partition) {
                tracker.observe_log_end(*end);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A projection that moved so long ago.
    fn tracker(ago: Duration) -> LagTracker {
        let tracker = LagTracker::new("booking", 3);
        tracker.set_position(10);
        tracker.progress.lock().moved_at -= ago;
        tracker
    }

    #[test]
    fn who_has_something_to_do_and_does_not_move_stands_still_and_says_why() {
        let stalled = tracker(STALL_THRESHOLD);
        stalled.observe_log_end(12);
        let message = stalled.stall_message().unwrap();
        let expected = "booking of partition 3 is 2 behind the log and has not moved for 15 s: ";
        assert_eq!(message, format!("{expected}neither its store nor the log has responded"));
        stalled.record_error("Postgres: it is full");
        assert_eq!(stalled.stall_message().unwrap(), format!("{expected}Postgres: it is full"));
        stalled.set_position(11);
        assert_eq!(stalled.stall_message(), None);
    }

    /// A projection that was caught up a second ago, when a stampede began.
    fn tracker_during_stampede() -> LagTracker {
        let tracker = tracker(Duration::ZERO);
        tracker.progress.lock().deferral.observe_end(10, Instant::now() - END_POLL_INTERVAL);
        tracker.observe_log_end(1_000_010);
        tracker.progress.lock().deferral.observe_caught_up(Instant::now() - END_POLL_INTERVAL);
        assert!(tracker.should_defer());
        tracker
    }

    #[test]
    fn a_deferred_view_is_stalled_only_when_its_store_stops_responding() {
        let view = tracker_during_stampede();
        view.progress.lock().moved_at -= STALL_THRESHOLD;
        view.renew_deferral();
        let deferred = "booking of partition 3 is deferred during a stampede, 1000000 behind the log";
        assert_eq!((view.deferral_message().as_deref(), view.stall_message()), (Some(deferred), None));
        view.progress.lock().moved_at -= STALL_THRESHOLD;
        assert_eq!(view.deferral_message(), None);
        assert!(view.stall_message().is_some());
    }

    #[test]
    fn a_view_catches_up_first_after_an_outage_a_rebuild_or_a_rollback() {
        let setbacks: [fn(&LagTracker); 3] = [
            |view| view.record_error("Postgres is down"),
            |view| view.record_halt("rebuilding".to_owned()),
            |view| view.set_position(0),
        ];
        for setback in setbacks {
            let view = tracker_during_stampede();
            setback(&view);
            view.clear_errors();
            assert!(!view.should_defer());
            view.set_position(1_000_010);
            assert!(view.should_defer());
        }
    }

    #[test]
    fn a_projection_added_later_leaves_other_instances_partitions_alone() {
        let mut trackers = Vec::new();
        register(&mut trackers, "booking", 3).assign(&BTreeSet::from([2]));
        assert!(register(&mut trackers, "webhooks", 3).if_assigned().is_none());
    }

    #[test]
    fn who_has_nothing_to_do_does_not_stand_still() {
        let idle = tracker(STALL_THRESHOLD);
        idle.observe_log_end(10);
        assert_eq!((idle.stall_message(), idle.lag()), (None, Some(0)));
        idle.observe_log_end(11);
        assert_eq!((idle.stall_message(), idle.lag()), (None, Some(1)), "it has just come");
    }

    #[test]
    fn who_has_had_the_whole_log_is_caught_up_whatever_has_come_since() {
        let other_is_faster = tracker(Duration::ZERO);
        other_is_faster.observe_log_end(12);
        assert!(!other_is_faster.has_caught_up(), "two are missing");
        other_is_faster.set_position(13);
        other_is_faster.observe_log_end(20);
        assert!(other_is_faster.has_caught_up());
    }
}
