//! The tickets of one opening.

use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use parking_lot::{Mutex, MutexGuard};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_opening::Refusal;
use usher_opening::presence::{PresenceRules, TicketSnapshot, max_heartbeat_interval_s};

use super::shard::{Shard, TicketPresence};
use super::visits::Visits;
use super::{OpeningLoad, PresenceChangeKind, PresentVisitor, heartbeat_interval};

/// So many heartbeats of one opening may be taken at a time.
const SHARDS: usize = 16;
/// When a visitor who was away is to come again, to see that they are back.
const RETURN_POLL_INTERVAL_S: u32 = 2;

/// Who of one opening is there.
#[derive(Debug)]
pub(super) struct PresenceTable {
    /// Made anew in each process: tickets are chosen by strangers.
    hasher: RandomState,
    shards: [Mutex<Shard>; SHARDS],
    /// Tickets that are away and were heard of, by index.
    returned: Mutex<Vec<u32>>,
    ticket_count: AtomicU32,
    away_after_s: AtomicU32,
    serving_number: AtomicU32,
    is_over: AtomicBool,
    pub(super) visits: Visits,
    load: Mutex<OpeningLoad>,
    has_seats: AtomicBool,
}

impl PresenceTable {
    pub(super) fn new(rules: PresenceRules) -> Self {
        let table = Self {
            hasher: RandomState::new(),
            shards: Default::default(),
            returned: Mutex::default(),
            ticket_count: AtomicU32::new(0),
            away_after_s: AtomicU32::new(0),
            serving_number: AtomicU32::new(0),
            is_over: AtomicBool::new(false),
            visits: Visits::default(),
            load: Mutex::default(),
            has_seats: AtomicBool::new(false),
        };
        table.set_rules(rules);
        table
    }

    /// Makes room for `tickets` in all.
    pub(super) fn reserve(&self, tickets: usize) {
        for shard in &self.shards {
            shard.lock().reserve(tickets / SHARDS);
        }
    }

    pub(super) fn set_rules(&self, rules: PresenceRules) {
        self.away_after_s.store(rules.away_after_s, Ordering::Relaxed);
        self.serving_number.store(rules.serving_number, Ordering::Relaxed);
        self.is_over.store(rules.over, Ordering::Relaxed);
    }

    /// A ticket's fingerprint, and in which shard it is.
    fn locate(&self, ticket: &Ticket) -> (u64, usize) {
        let fingerprint = self.hasher.hash_one(ticket);
        // The table takes the lowest and the highest bits; these are others.
        (fingerprint, (fingerprint >> 40) as usize % SHARDS)
    }

    /// All shards at once, for many tickets: a lock for each would cost more
    /// than what is done under it.
    pub(super) fn lock_all(&self) -> [MutexGuard<'_, Shard>; SHARDS] {
        self.shards.each_ref().map(Mutex::lock)
    }

    /// Takes note of what is so from now on.
    pub(super) fn apply(&self, changes: &[PresenceChangeKind], tick: u32) {
        let mut shards = self.lock_all();
        for change in changes {
            match change {
                PresenceChangeKind::Ticket(now) => self.upsert_ticket(&mut shards, now, tick),
                PresenceChangeKind::Numbers(numbers) => {
                    shards.iter_mut().for_each(|shard| shard.set_drawn_numbers(numbers))
                }
                PresenceChangeKind::Rules(rules) => self.set_rules(*rules),
                PresenceChangeKind::Load(load) => *self.load.lock() = *load,
                #[allow(deprecated)]
                PresenceChangeKind::News(_) | PresenceChangeKind::Drawn(..) => {}
                PresenceChangeKind::HasSeats => self.has_seats.store(true, Ordering::Relaxed),
                // Then the whole room goes.
                PresenceChangeKind::Rests | PresenceChangeKind::Archived => {}
            }
        }
    }

    /// Takes note of what the log says of a ticket.
    pub(super) fn upsert_ticket(
        &self,
        shards: &mut [MutexGuard<'_, Shard>; SHARDS],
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
        let (fingerprint, shard) = self.locate(&now.ticket);
        let has_returned = shards[shard].upsert(fingerprint, logged, grace);
        self.visits.apply_logged_state(&now.ticket, now.state, tick);
        // Only ever written under the locks.
        if now.index >= self.ticket_count.load(Ordering::Relaxed) {
            self.ticket_count.store(now.index + 1, Ordering::Relaxed);
        }
        if has_returned && !self.is_over.load(Ordering::Relaxed) {
            self.returned.lock().push(now.index);
        }
    }

    /// The opening's load, and whether it sells seats.
    pub(super) fn load(&self) -> (OpeningLoad, bool) {
        (*self.load.lock(), self.has_seats.load(Ordering::Relaxed))
    }

    fn visitors_ahead(&self, number: u32) -> u32 {
        match number {
            0 => self.ticket_count.load(Ordering::Relaxed),
            // Who of them has left or is away is not worth counting.
            number => number.saturating_sub(self.serving_number.load(Ordering::Relaxed) + 1),
        }
    }

    /// Heard of: by a heartbeat, that is `told` when to come again, or by a command.
    pub(super) fn record_heartbeat(
        &self,
        ticket: &Ticket,
        tick: u32,
        is_heartbeat: bool,
    ) -> Result<PresentVisitor, Refusal> {
        let away_after_s = self.away_after_s.load(Ordering::Relaxed);
        let over = self.is_over.load(Ordering::Relaxed);
        let silent_until = |interval| tick + 1 + heartbeat_interval::timeout_s(interval, away_after_s);
        let (fingerprint, shard) = self.locate(ticket);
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
                    let index = slot.index();
                    drop(shard);
                    self.returned.lock().push(index);
                }
                RETURN_POLL_INTERVAL_S
            }
            state if state.is_final() => return Err(Refusal::Gone { state }),
            // A waiting room page that was left open does not keep a visit from going idle.
            TicketState::Inside if !is_heartbeat => {
                self.visits.touch(ticket, tick, false);
                max_heartbeat_interval_s(away_after_s)
            }
            // Nobody is admitted or inside for their heartbeats.
            _ => max_heartbeat_interval_s(away_after_s),
        };
        Ok(PresentVisitor::new(state, next_in_s))
    }

    /// Takes at most `limit` of those who are away and were heard of.
    pub(super) fn take_returned(&self, limit: usize) -> Vec<u32> {
        let mut back = self.returned.lock();
        let remaining = back.len().saturating_sub(limit);
        back.split_off(remaining)
    }

    /// Who fell silent, at most `limit`; told again as long as the log does
    /// not say so.
    pub(super) fn take_silent(&self, tick: u32, limit: usize) -> Vec<u32> {
        let mut silent = Vec::new();
        if !self.is_over.load(Ordering::Relaxed) {
            for shard in &self.shards {
                shard.lock().sweep(tick, limit, &mut silent);
            }
        }
        silent
    }
}
