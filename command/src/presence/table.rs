//! The presence table of one opening's tickets.

use std::hash::{BuildHasher, RandomState};
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use parking_lot::{Mutex, MutexGuard};
use usher_events::event::{TAKEOVER_GRACE_S, TicketState};
use usher_events::ids::Ticket;
use usher_opening::presence::{PresenceRules, TicketSnapshot, max_heartbeat_interval_s};
use usher_opening::{Queue, Refusal};

use super::absence::Attendance;
use super::contact::Arrival;
use super::shard::{Shard, TicketPresence};
use super::visits::Visits;
use super::{OpeningLoad, PresenceChangeKind, PresentVisitor, heartbeat_interval};

/// The number of separately locked shards, which bounds an opening's concurrent heartbeats.
const SHARD_COUNT: usize = 16;
/// The heartbeat interval for an away visitor, in seconds; short, so that the client soon sees its return.
const AWAY_HEARTBEAT_INTERVAL_S: u32 = 2;
/// A heartbeat that arrives more than this many seconds after it was due is probably a retry.
const LATE_HEARTBEAT_S: u32 = 3;

/// The number of tickets that one step of loading adds to a table. A step takes a few milliseconds.
pub(super) const TICKETS_PER_LOAD_STEP: u32 = 8_192;

/// Tracks which visitors of one opening are present.
#[derive(Debug)]
pub(super) struct PresenceTable {
    /// The ticket hasher. It is randomly keyed, because untrusted clients choose the tickets.
    hasher: RandomState,
    shards: [Mutex<Shard>; SHARD_COUNT],
    /// The indexes of away tickets that have been active again.
    returned_indexes: Mutex<Vec<u32>>,
    /// How many tickets the queue had at the takeover.
    tickets_to_load: AtomicU32,
    /// How many of those tickets have been loaded. Every heartbeat reads it, so it is not behind a lock.
    loaded_count: AtomicU32,
    ticket_count: AtomicU32,
    away_after_s: AtomicU32,
    serving_number: AtomicU32,
    is_over: AtomicBool,
    is_sold_out: AtomicBool,
    pub(super) attendance: Mutex<Attendance>,
    pub(super) visits: Visits,
    load: Mutex<OpeningLoad>,
    has_seats: AtomicBool,
}

impl PresenceTable {
    pub(super) fn new(rules: PresenceRules) -> Self {
        let table = Self {
            hasher: RandomState::new(),
            shards: Default::default(),
            returned_indexes: Mutex::default(),
            tickets_to_load: AtomicU32::new(0),
            loaded_count: AtomicU32::new(0),
            ticket_count: AtomicU32::new(0),
            away_after_s: AtomicU32::new(0),
            serving_number: AtomicU32::new(0),
            is_over: AtomicBool::new(false),
            is_sold_out: AtomicBool::new(false),
            attendance: Mutex::default(),
            visits: Visits::default(),
            load: Mutex::default(),
            has_seats: AtomicBool::new(false),
        };
        table.set_rules(rules);
        table
    }

    /// Prepares to load `queue` in steps. The visitors in the seat window are loaded at once, because the gate would
    /// otherwise turn them away.
    pub(super) fn start_loading(&self, queue: &Queue, tick: u32) {
        let mut shards = self.lock_all_shards();
        shards.iter_mut().for_each(|shard| shard.reserve(queue.len() / SHARD_COUNT));
        let count = u32::try_from(queue.len()).unwrap_or(u32::MAX);
        self.ticket_count.store(count, Ordering::Relaxed);
        self.tickets_to_load.store(count, Ordering::Relaxed);
        queue.statuses_inside().for_each(|now| self.upsert_ticket(&mut shards, &now, tick));
    }

    /// Loads the next tickets of `queue`, and returns whether any remain. Tickets that an event has added to the table
    /// meanwhile keep their heartbeat deadlines.
    pub(super) fn load_step(&self, queue: &Queue, tick: u32) -> bool {
        let start = self.loaded_count.load(Ordering::Relaxed);
        let end = self.tickets_to_load.load(Ordering::Relaxed);
        let next = end.min(start + TICKETS_PER_LOAD_STEP);
        if start < next {
            let mut shards = self.lock_all_shards();
            queue.statuses_in(start..next).for_each(|now| self.upsert_ticket(&mut shards, &now, tick));
            self.loaded_count.store(next, Ordering::Release);
        }
        next < end
    }

    /// Whether the table is still being loaded after a takeover. While it is, it may lack tickets that are in the
    /// queue.
    pub(super) fn is_loading(&self) -> bool {
        self.loaded_count.load(Ordering::Acquire) < self.tickets_to_load.load(Ordering::Relaxed)
    }

    pub(super) fn set_rules(&self, rules: PresenceRules) {
        self.away_after_s.store(rules.away_after_s, Ordering::Relaxed);
        self.serving_number.store(rules.serving_number, Ordering::Relaxed);
        self.is_over.store(rules.over, Ordering::Relaxed);
    }

    /// Returns a ticket's fingerprint and shard index.
    fn fingerprint_and_shard(&self, ticket: &Ticket) -> (u64, usize) {
        let fingerprint = self.hasher.hash_one(ticket);
        // Select the shard with the middle bits, because the hash table uses the lowest and highest.
        (fingerprint, (fingerprint >> 40) as usize % SHARD_COUNT)
    }

    /// Locks all shards for a bulk update, because locking per ticket would cost more than the update itself.
    fn lock_all_shards(&self) -> [MutexGuard<'_, Shard>; SHARD_COUNT] {
        self.shards.each_ref().map(Mutex::lock)
    }

    /// Updates the opening's queue tickets, rules and load with the `changes` that new events have caused.
    pub(super) fn apply(&self, changes: &[PresenceChangeKind], tick: u32) {
        let mut shards = self.lock_all_shards();
        for change in changes {
            match change {
                PresenceChangeKind::Ticket(now) => self.upsert_ticket(&mut shards, now, tick),
                PresenceChangeKind::Numbers(numbers) => {
                    shards.iter_mut().for_each(|shard| shard.set_drawn_numbers(numbers))
                }
                PresenceChangeKind::Rules(rules) => self.set_rules(*rules),
                PresenceChangeKind::Load(load) => *self.load.lock() = *load,
                PresenceChangeKind::HasSeats => self.has_seats.store(true, Ordering::Relaxed),
                // Nothing to do: the caller stores the gate flags, because they are still needed after this table is
                // dropped.
                PresenceChangeKind::Gate(_) => {}
                // Nothing to do: the caller drops the whole table of an evicted or archived opening.
                PresenceChangeKind::Rests | PresenceChangeKind::Archived => {}
            }
        }
    }

    /// Inserts or updates a ticket with its state from the log.
    fn upsert_ticket(
        &self,
        shards: &mut [MutexGuard<'_, Shard>; SHARD_COUNT],
        now: &TicketSnapshot,
        tick: u32,
    ) {
        let logged = TicketPresence {
            index: now.index,
            number: now.number,
            state: now.state,
            waitlisted: now.waitlisted,
        };
        let grace = tick + 1 + self.away_after_s.load(Ordering::Relaxed);
        let (fingerprint, shard) = self.fingerprint_and_shard(&now.ticket);
        let has_returned = shards[shard].upsert(fingerprint, logged, grace);
        self.visits.apply_logged_state(&now.ticket, now.state, tick);
        // Reading and then writing the count is safe, because it is written only with all shards locked.
        if now.index >= self.ticket_count.load(Ordering::Relaxed) {
            self.ticket_count.store(now.index + 1, Ordering::Relaxed);
        }
        if has_returned && !self.is_over.load(Ordering::Relaxed) {
            self.returned_indexes.lock().push(now.index);
        }
    }

    /// The opening's state and visitor counts, and whether it sells seats.
    pub(super) fn load(&self) -> (OpeningLoad, bool) {
        (*self.load.lock(), self.has_seats.load(Ordering::Relaxed))
    }

    fn visitors_ahead(&self, number: u32) -> u32 {
        match number {
            0 => self.ticket_count.load(Ordering::Relaxed),
            // The count ahead is an estimate: it includes visitors who have left or are away.
            number => number.saturating_sub(self.serving_number.load(Ordering::Relaxed) + 1),
        }
    }

    /// Records a visitor's activity. `is_heartbeat` is true for a heartbeat, whose response carries the next
    /// interval, and false for a command.
    pub(super) fn record_heartbeat(
        &self,
        ticket: &Ticket,
        tick: u32,
        is_heartbeat: bool,
    ) -> Result<(PresentVisitor, Arrival), Refusal> {
        let away_after_s = self.away_after_s.load(Ordering::Relaxed);
        let over = self.is_over.load(Ordering::Relaxed);
        let silent_until = |interval| tick + 1 + heartbeat_interval::timeout_s(interval, away_after_s);

        let (fingerprint, shard) = self.fingerprint_and_shard(ticket);
        let mut shard = self.shards[shard].lock();
        let slot = shard.get(fingerprint).ok_or(Refusal::UnknownTicket)?;
        let state = slot.state();

        let next_in_s = match state {
            TicketState::Lobby | TicketState::Waiting if !over => {
                let interval =
                    heartbeat_interval::interval_s(self.visitors_ahead(slot.number()), away_after_s);
                slot.extend_deadline(silent_until(interval), is_heartbeat);
                heartbeat_interval::jittered_interval_s(interval, fingerprint)
            }
            TicketState::Away if !over => {
                if slot.record_return(silent_until(heartbeat_interval::FRONT_INTERVAL_S)) {
                    self.returned_indexes.lock().push(slot.index());
                }
                AWAY_HEARTBEAT_INTERVAL_S
            }
            state if state.is_final() => return Err(Refusal::Gone { state }),
            // Only commands count as activity here, so an open waiting room tab cannot keep a visit alive.
            TicketState::Inside if !is_heartbeat => {
                self.visits.record_activity(ticket, tick, false);
                max_heartbeat_interval_s(away_after_s)
            }
            // Admitted and inside visitors do not need heartbeats to keep their state.
            _ => max_heartbeat_interval_s(away_after_s),
        };

        let mut arrival = Arrival::OnTime;
        if is_heartbeat {
            let is_queued = matches!(state, TicketState::Lobby | TicketState::Waiting | TicketState::Away);
            let was_due = slot.replace_heartbeat_due(is_queued.then_some(tick + next_in_s));
            if was_due.is_some_and(|due| tick > due + LATE_HEARTBEAT_S) {
                arrival = Arrival::Late;
            }
        }
        Ok((PresentVisitor { state, next_in_s }, arrival))
    }

    pub(super) fn ticket_count(&self) -> usize {
        self.ticket_count.load(Ordering::Relaxed) as usize
    }

    pub(super) fn is_sold_out(&self) -> bool {
        self.is_sold_out.load(Ordering::Relaxed)
    }

    pub(super) fn set_sold_out(&self, is_sold_out: bool) {
        self.is_sold_out.store(is_sold_out, Ordering::Relaxed);
    }

    /// Counts up to `limit` visitors whose next heartbeat is due in `ticks`.
    pub(super) fn count_due(&self, ticks: &Range<u32>, limit: usize) -> usize {
        if self.is_over.load(Ordering::Relaxed) {
            return 0;
        }
        self.shards.iter().fold(0, |count, shard| count + shard.lock().count_due(ticks, limit - count))
    }

    /// Keeps an outage of `ticks` from counting towards any timeout. Nobody is marked away in the grace period.
    pub(super) fn postpone_timeouts(&self, ticks: u32, now: u32) {
        let earliest = now + TAKEOVER_GRACE_S;
        self.shards.iter().for_each(|shard| shard.lock().postpone_deadlines(ticks, now, earliest));
        self.visits.postpone_idle_timeouts(earliest);
    }

    /// Takes at most `limit` away tickets that have been active again.
    pub(super) fn take_returned(&self, limit: usize) -> Vec<u32> {
        let mut back = self.returned_indexes.lock();
        let remaining = back.len().saturating_sub(limit);
        back.split_off(remaining)
    }

    /// Returns at most `limit` tickets that missed their deadline. A ticket is reported repeatedly until the
    /// log marks it away.
    pub(super) fn take_timed_out(&self, tick: u32, limit: usize) -> Vec<u32> {
        let mut silent = Vec::new();
        if !self.is_over.load(Ordering::Relaxed) {
            for shard in &self.shards {
                shard.lock().collect_timed_out(tick, limit, &mut silent);
            }
        }
        silent
    }
}
