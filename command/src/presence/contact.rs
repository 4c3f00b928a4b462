//! Detects that visitors may be unable to reach this process, from the heartbeats that fail to arrive.
//!
//! All partitions are behind the same proxy, so they share one outage. A queue that empties leaves no heartbeat due,
//! and a client that has sent none owes none. Any visitor's request ends a silence, so a script cannot cause an outage
//! by stopping while others get through.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicI32, AtomicU32, Ordering};

use parking_lot::Mutex;
use tracing::{info, warn};
use usher_log::Partition as PartitionId;

use super::{PartitionPresence, Presence};
use crate::writer::Signal;

/// An outage needs this many visitors whose heartbeat became due during the silence.
const MIN_MISSING_VISITORS: usize = 10;
/// An outage needs this much silence: more than one heartbeat interval at the front of the queue, and less than the
/// grace period that follows an earlier outage.
const MIN_SILENCE_S: u32 = 15;
/// A shorter silence is not worth counting the missing visitors.
const SUSPICIOUS_SILENCE_S: u32 = 3;
/// An outage ends after this many seconds in which requests arrived on time.
const MIN_STEADY_S: u32 = 10;
/// After this long, the visitors are assumed to have left.
const MAX_OUTAGE_S: u32 = 600;
const MAX_GRACE_PER_HOUR_S: usize = 1_200;
const HOUR_S: u32 = 3_600;

/// What a request says about the path that it took.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrival {
    OnTime,
    /// An overdue heartbeat, so earlier attempts have probably failed.
    Late,
}

/// Whether visitors get through. All times are presence ticks.
#[derive(Debug, Default)]
pub(super) struct Contact {
    last_on_time_tick: AtomicU32,
    last_late_tick: AtomicU32,
    is_in_outage: AtomicBool,
    /// During an outage, this tick's requests that were on time, minus the late ones.
    arrival_balance: AtomicI32,
    /// Whether nobody may time out, because there is an outage or one is about to be detected.
    are_timeouts_paused: AtomicBool,
    detector: Mutex<Detector>,
}

#[derive(Debug, Default)]
struct Detector {
    outage: Option<Outage>,
    /// The last tick at which visitors were expected in a partition that had no owner.
    unowned_tick: u32,
    /// The ticks of the last hour at which deadlines were being extended.
    grace_ticks: VecDeque<u32>,
}

#[derive(Debug, Default)]
struct Outage {
    /// Heartbeats that were due from this tick count as missing.
    missing_since: u32,
    detected_at: u32,
    steady_s: u32,
    has_grace: bool,
    /// The partitions to alert the operator about.
    alerts: Vec<PartitionId>,
}

/// How many visitors owe a heartbeat. Counting stops at enough for an outage.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Missing {
    total: usize,
    /// Without those in sold-out sales, who have a reason to leave.
    unexplained: usize,
}

impl Contact {
    pub(super) fn record(&self, arrival: Arrival, tick: u32) {
        let (last_tick, weight) = match arrival {
            Arrival::OnTime => (&self.last_on_time_tick, 1),
            Arrival::Late => (&self.last_late_tick, -1),
        };

        // Every request comes here, so shared values are normally written only once per tick.
        if last_tick.load(Ordering::Relaxed) < tick {
            last_tick.fetch_max(tick, Ordering::Relaxed);
        }
        if self.is_in_outage() {
            self.arrival_balance.fetch_add(weight, Ordering::Relaxed);
        }
    }

    /// Returns the tick from which overdue heartbeats count as missing. It follows the last request that was on time,
    /// because one late heartbeat does not show that the other visitors can get through.
    fn missing_since(&self) -> u32 {
        let earliest = self.last_request_tick().saturating_sub(2 * MIN_SILENCE_S);
        self.last_on_time_tick.load(Ordering::Relaxed).max(earliest)
    }

    fn last_request_tick(&self) -> u32 {
        self.last_on_time_tick.load(Ordering::Relaxed).max(self.last_late_tick.load(Ordering::Relaxed))
    }

    pub(super) fn is_in_outage(&self) -> bool {
        self.is_in_outage.load(Ordering::Relaxed)
    }

    pub(super) fn are_timeouts_paused(&self) -> bool {
        self.are_timeouts_paused.load(Ordering::Relaxed)
    }
}

impl PartitionPresence {
    /// Counts the visitors whose next heartbeat is due in `ticks`, or was expected by tables that were dropped since.
    fn missing(&self, ticks: &Range<u32>) -> Missing {
        let dropped = self.missing_when_dropped.lock().filter(|(dropped_at, _)| *dropped_at >= ticks.start);
        let (_, mut missing) = dropped.unwrap_or_default();

        for (_, table) in self.tables() {
            let count = table.count_due(ticks, MIN_MISSING_VISITORS);
            missing.total += count;
            missing.unexplained += if table.is_sold_out() { 0 } else { count };
        }
        missing
    }
}

impl Outage {
    /// Whether requests get through steadily, or nearly everybody is back. A nearly dead proxy lets single requests
    /// through, and most of its heartbeats are late.
    fn check_recovery(&mut self, contact: &Contact, missing: &[Missing], tick: u32) -> bool {
        let balance = contact.arrival_balance.swap(0, Ordering::Relaxed);
        if tick - contact.last_request_tick() > MIN_SILENCE_S {
            self.steady_s = 0;
            return false;
        }

        self.steady_s = self.steady_s.saturating_add_signed(balance.signum());
        self.steady_s >= MIN_STEADY_S
            || missing.iter().map(|it| it.total).sum::<usize>() < MIN_MISSING_VISITORS / 2
    }

    fn update_alerts(&mut self, missing: &[Missing], seconds: u32) {
        if self.alerts.is_empty() {
            if missing.iter().map(|it| it.unexplained).sum::<usize>() < MIN_MISSING_VISITORS {
                return;
            }
            warn!(seconds, "waiting visitors have fallen silent: they have left, or cannot reach usher");
        }

        self.alerts = (0..).zip(missing).filter(|(_, it)| it.unexplained > 0).map(|(id, _)| id).collect();
    }
}

impl Detector {
    /// Starts an outage if the silence is one. Returns whether enough visitors are missing.
    fn examine_silence(&mut self, presence: &Presence, tick: u32) -> bool {
        let silent_since = presence.contact.last_request_tick();
        let missing_since = presence.contact.missing_since();
        if !(SUSPICIOUS_SILENCE_S..MAX_OUTAGE_S).contains(&(tick - silent_since)) {
            return false;
        }

        let mut total = 0;
        for slot in &presence.partitions {
            let count = slot.missing(&(missing_since..tick)).total;
            total += count;
            if count > 0 && slot.tables.read().is_none() {
                self.unowned_tick = tick;
            }
        }

        let is_crowd_missing = total >= MIN_MISSING_VISITORS;
        if is_crowd_missing && tick - silent_since.max(self.unowned_tick) > MIN_SILENCE_S {
            self.outage =
                Some(Outage { missing_since, detected_at: tick, has_grace: true, ..Outage::default() });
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
    fn follow_outage(&mut self, presence: &Presence, tick: u32) -> Option<Signal> {
        let mut outage = self.outage.take()?;
        let seconds = tick - outage.missing_since;
        let overdue = outage.missing_since..tick;
        let missing: Vec<_> = presence.partitions.iter().map(|slot| slot.missing(&overdue)).collect();

        if outage.check_recovery(&presence.contact, &missing, tick) {
            info!(seconds, "visitors' requests arrive again");
            presence.contact.record(Arrival::OnTime, tick);
            return outage.has_grace.then(|| {
                for (_, table) in presence.tables() {
                    table.postpone_timeouts(seconds, tick);
                }
                Signal::VisitorsBack
            });
        }
        if tick - outage.detected_at >= MAX_OUTAGE_S {
            info!(seconds, "the visitors have not come back; their deadlines run again");
            return Some(Signal::GraceExhausted);
        }

        outage.update_alerts(&missing, seconds);
        let signal = if outage.has_grace && !self.spend_grace(tick) {
            warn!(seconds, "visitors are silent, but this hour's grace is used up; their deadlines run");
            outage.has_grace = false;
            Some(Signal::GraceExhausted)
        } else if tick == outage.detected_at {
            info!(seconds, "no visitor's request has arrived; extending deadlines");
            Some(Signal::VisitorsCutOff)
        } else {
            None
        };

        self.outage = Some(outage);
        signal
    }
}

impl Presence {
    /// Records that a visitor's request, other than a heartbeat, has arrived.
    pub(crate) fn record_request(&self) {
        self.contact.record(Arrival::OnTime, self.now_tick());
    }

    /// Call this before dropping the tables: a network that fails also takes the log, and so ends the tenure.
    pub(super) fn remember_expected_heartbeats(&self, slot: &PartitionPresence) {
        let outage_start = self.contact.detector.lock().outage.as_ref().map(|outage| outage.missing_since);
        let missing = slot.missing(&(outage_start.unwrap_or(self.contact.missing_since())..u32::MAX));

        *slot.missing_when_dropped.lock() = Some((self.now_tick(), missing));
    }

    /// Stops waiting for a partition's visitors, whose requests go to another owner now.
    pub(crate) fn dismiss_silence(&self, partition: PartitionId) {
        if let Some(slot) = self.partition(partition) {
            *slot.missing_when_dropped.lock() = None;
        }
    }

    /// Returns what every writer must be told about an outage. Call this once per tick, before collecting timeouts.
    pub(crate) fn check_contact(&self) -> Option<Signal> {
        let tick = self.now_tick();
        let mut detector = self.contact.detector.lock();
        let is_suspected = detector.outage.is_none() && detector.examine_silence(self, tick);
        let signal = detector.follow_outage(self, tick);

        let is_paused = detector.outage.as_ref().map_or(is_suspected, |outage| outage.has_grace);
        self.contact.are_timeouts_paused.store(is_paused, Ordering::Relaxed);
        self.contact.is_in_outage.store(detector.outage.is_some(), Ordering::Relaxed);
        signal
    }

    pub(crate) fn are_visitors_cut_off(&self, partition: PartitionId) -> bool {
        self.contact.detector.lock().outage.as_ref().is_some_and(|outage| outage.alerts.contains(&partition))
    }
}
