//! Detects that visitors cannot reach a partition, from the heartbeats that fail to arrive.
//!
//! A queue that empties leaves no heartbeat due, and a client that has sent none owes none. Any visitor's request
//! ends the silence, so a script cannot cause an outage by stopping while others get through.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use parking_lot::Mutex;
use tracing::{info, warn};
use usher_events::event::TAKEOVER_GRACE_S;
use usher_log::Partition as PartitionId;

use super::{PartitionPresence, Presence};
use crate::writer::internal::Signal;

/// An outage needs this many visitors whose heartbeat became due during the silence.
const MIN_MISSING_VISITORS: usize = 10;
/// An outage needs this much silence: more than one heartbeat interval at the front of the queue, and less than the
/// grace period that follows an earlier outage.
const MIN_SILENCE_S: u32 = 15;
/// A shorter silence is not worth counting the missing visitors.
const SUSPICIOUS_SILENCE_S: u32 = 3;
/// After this long, the visitors are assumed to have left.
const MAX_OUTAGE_S: u32 = 600;
const MAX_GRACE_PER_HOUR_S: usize = 1_200;
const HOUR_S: u32 = 3_600;

/// Whether visitors get through to one partition. All times are presence ticks.
#[derive(Debug, Default)]
pub(super) struct Contact {
    last_request_tick: AtomicU32,
    /// Whether nobody may time out, because there is an outage or one is about to be detected.
    are_timeouts_paused: AtomicBool,
    detector: Mutex<Detector>,
}

#[derive(Debug, Default)]
struct Detector {
    outage: Option<Outage>,
    /// From which tick heartbeats were missing in the last outage, and when it ended.
    previous_outage: Option<Range<u32>>,
    /// The start of a silence that is no longer of interest.
    dismissed_silence: Option<u32>,
    /// The start of a silence during which tables that expected enough heartbeats were dropped.
    unfinished_silence: Option<u32>,
    /// The last tick at which this instance did not own the partition.
    unowned_tick: u32,
    /// The ticks of the last hour at which deadlines were being extended.
    grace_ticks: VecDeque<u32>,
}

#[derive(Debug, Clone, Copy)]
struct Outage {
    silent_since: u32,
    missing_since: u32,
    detected_at: u32,
    has_grace: bool,
}

impl Contact {
    pub(super) fn record_request(&self, tick: u32) {
        // Every request comes here, so write the shared value only once per tick.
        if self.last_request_tick() < tick {
            self.last_request_tick.fetch_max(tick, Ordering::Relaxed);
        }
    }

    fn last_request_tick(&self) -> u32 {
        self.last_request_tick.load(Ordering::Relaxed)
    }

    pub(super) fn are_timeouts_paused(&self) -> bool {
        self.are_timeouts_paused.load(Ordering::Relaxed)
    }
}

impl PartitionPresence {
    /// Whether enough visitors for an outage have their next heartbeat due in `ticks`.
    fn expects_crowd(&self, ticks: &Range<u32>) -> bool {
        let counts = self.tables().into_iter().map(|(_, table)| table.count_due(ticks, MIN_MISSING_VISITORS));
        counts.sum::<usize>() >= MIN_MISSING_VISITORS
    }

    /// Call this before dropping the tables: a network that fails also takes the log, and so ends the tenure.
    pub(super) fn remember_expected_heartbeats(&self) {
        let silent_since = self.contact.last_request_tick();
        if self.expects_crowd(&(silent_since..u32::MAX)) {
            self.contact.detector.lock().unfinished_silence = Some(silent_since);
        }
    }
}

impl Detector {
    /// The tick from which missing heartbeats count. If visitors have only begun to return from an outage, the others
    /// are still missing. A heartbeat that arrives on time is no such return.
    fn missing_since(&self, slot: &PartitionPresence, silent_since: u32) -> u32 {
        let is_relapse = |previous: &&Range<u32>| {
            silent_since < previous.end + MIN_SILENCE_S
                && slot.tables().iter().any(|(_, table)| table.last_late_heartbeat_tick() + 1 >= previous.end)
        };
        self.previous_outage.as_ref().filter(is_relapse).map_or(silent_since, |previous| previous.start)
    }

    /// Starts an outage if the silence is one. Returns whether enough visitors are missing.
    fn examine_silence(&mut self, slot: &PartitionPresence, silent_since: u32, tick: u32) -> bool {
        if slot.tables.read().is_none() {
            self.unowned_tick = tick;
            return false;
        }
        if !(SUSPICIOUS_SILENCE_S..MAX_OUTAGE_S).contains(&(tick - silent_since))
            || self.dismissed_silence == Some(silent_since)
        {
            return false;
        }
        let missing_since = self.missing_since(slot, silent_since);
        let is_crowd_missing =
            self.unfinished_silence == Some(silent_since) || slot.expects_crowd(&(missing_since..tick));
        if is_crowd_missing && tick - silent_since.max(self.unowned_tick) > MIN_SILENCE_S {
            self.outage = Some(Outage { silent_since, missing_since, detected_at: tick, has_grace: true });
        }
        is_crowd_missing
    }

    /// Takes one second from the hour's budget, or returns false if none is left.
    fn spend_grace(&mut self, tick: u32) -> bool {
        while self.grace_ticks.pop_front_if(|spent| tick - *spent >= HOUR_S).is_some() {}
        let has_budget = self.grace_ticks.len() < MAX_GRACE_PER_HOUR_S;
        self.grace_ticks.extend(has_budget.then_some(tick));
        has_budget
    }

    /// Continues or ends the current outage.
    fn follow_outage(
        &mut self,
        partition: PartitionId,
        slot: &PartitionPresence,
        tick: u32,
    ) -> Option<Signal> {
        let outage = self.outage.take()?;
        let seconds = tick - outage.silent_since;
        if self.dismissed_silence == Some(outage.silent_since) {
            return Some(Signal::GraceExhausted);
        }
        if slot.contact.last_request_tick() != outage.silent_since {
            info!(partition, seconds, "visitors reach the partition again");
            self.previous_outage = Some(outage.missing_since..tick);
            return outage.has_grace.then(|| {
                for (_, table) in slot.tables() {
                    table.postpone_timeouts(seconds, tick + TAKEOVER_GRACE_S);
                }
                Signal::VisitorsBack
            });
        }
        if tick - outage.detected_at >= MAX_OUTAGE_S {
            warn!(partition, seconds, "the visitors have not come back; their deadlines run again");
            return Some(Signal::GraceExhausted);
        }
        let has_grace = outage.has_grace && self.spend_grace(tick);
        self.outage = Some(Outage { has_grace, ..outage });
        if has_grace != outage.has_grace {
            warn!(
                partition,
                seconds, "visitors are cut off, but this hour's grace is used up; their deadlines run"
            );
            return Some(Signal::GraceExhausted);
        }
        (tick == outage.detected_at).then(|| {
            warn!(partition, seconds, "no visitor reaches the partition; extending deadlines");
            Signal::VisitorsCutOff
        })
    }
}

impl Presence {
    /// Records that a visitor's request has reached the partition.
    pub(crate) fn record_request(&self, partition: PartitionId) {
        if let Some(slot) = self.partition(partition) {
            slot.contact.record_request(self.now_tick());
        }
    }

    /// Stops waiting for visitors, whose requests go to another owner now.
    pub(crate) fn dismiss_silence(&self, partition: PartitionId) {
        if let Some(PartitionPresence { contact, .. }) = self.partition(partition) {
            contact.detector.lock().dismissed_silence = Some(contact.last_request_tick());
        }
    }

    /// Returns what the writer must be told about an outage. Call this once per tick, before collecting timeouts.
    pub(crate) fn check_contact(&self, partition: PartitionId) -> Option<Signal> {
        let slot = self.partition(partition)?;
        let silent_since = slot.contact.last_request_tick();
        let tick = self.now_tick();
        let mut detector = slot.contact.detector.lock();
        let is_suspected = detector.outage.is_none() && detector.examine_silence(slot, silent_since, tick);
        let signal = detector.follow_outage(partition, slot, tick);
        let is_paused = detector.outage.map_or(is_suspected, |outage| outage.has_grace);
        slot.contact.are_timeouts_paused.store(is_paused, Ordering::Relaxed);
        signal
    }

    pub(crate) fn are_visitors_cut_off(&self, partition: PartitionId) -> bool {
        self.partition(partition).is_some_and(|slot| slot.contact.detector.lock().outage.is_some())
    }
}
