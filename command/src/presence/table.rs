//! The tickets of one opening.

use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use parking_lot::{Mutex, MutexGuard};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_opening::Refusal;
use usher_opening::presence::{Rules, TicketNow, slowest_s};

use super::shard::{Known, Shard};
use super::visits::Visits;
use super::{Here, Load, What, pace};

/// So many heartbeats of one opening may be taken at a time.
const SHARDS: usize = 16;
/// When a visitor who was away is to come again, to see that they are back.
const AGAIN_S: u32 = 2;

/// Who of one opening is there.
#[derive(Debug)]
pub(super) struct PresenceTable {
    /// Made anew in each process: tickets are chosen by strangers.
    hasher: RandomState,
    shards: [Mutex<Shard>; SHARDS],
    /// Tickets that are away and were heard of, by index.
    back: Mutex<Vec<u32>>,
    tickets: AtomicU32,
    away_after_s: AtomicU32,
    serving_number: AtomicU32,
    over: AtomicBool,
    pub(super) visits: Visits,
    load: Mutex<Load>,
    has_seats: AtomicBool,
}

impl PresenceTable {
    pub(super) fn new(rules: Rules) -> Self {
        let table = Self {
            hasher: RandomState::new(),
            shards: Default::default(),
            back: Mutex::default(),
            tickets: AtomicU32::new(0),
            away_after_s: AtomicU32::new(0),
            serving_number: AtomicU32::new(0),
            over: AtomicBool::new(false),
            visits: Visits::default(),
            load: Mutex::default(),
            has_seats: AtomicBool::new(false),
        };
        table.follow(rules);
        table
    }

    /// Makes room for `tickets` in all.
    pub(super) fn reserve(&self, tickets: usize) {
        for shard in &self.shards {
            shard.lock().reserve(tickets / SHARDS);
        }
    }

    pub(super) fn follow(&self, rules: Rules) {
        self.away_after_s.store(rules.away_after_s, Ordering::Relaxed);
        self.serving_number.store(rules.serving_number, Ordering::Relaxed);
        self.over.store(rules.over, Ordering::Relaxed);
    }

    /// A ticket's fingerprint, and in which shard it is.
    fn place(&self, ticket: &Ticket) -> (u64, usize) {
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
    pub(super) fn apply(&self, changes: &[What], tick: u32) {
        let mut shards = self.lock_all();
        for what in changes {
            match what {
                What::Ticket(now) => self.know(&mut shards, now, tick),
                What::Numbers(numbers) => shards.iter_mut().for_each(|shard| shard.number(numbers)),
                What::Rules(rules) => self.follow(*rules),
                What::Load(load) => *self.load.lock() = *load,
                #[allow(deprecated)]
                What::News(_) | What::Drawn(..) => {}
                What::HasSeats => self.has_seats.store(true, Ordering::Relaxed),
                // Then the whole room goes.
                What::Rests | What::Archived => {}
            }
        }
    }

    /// Takes note of what the log says of a ticket.
    pub(super) fn know(&self, shards: &mut [MutexGuard<'_, Shard>; SHARDS], now: &TicketNow, tick: u32) {
        let known =
            Known { index: now.index, number: now.number, state: now.state, waitlisted: now.waitlisted };
        let grace = tick + 1 + self.away_after_s.load(Ordering::Relaxed);
        let (fingerprint, shard) = self.place(&now.ticket);
        let is_back = shards[shard].know(fingerprint, known, grace);
        self.visits.follow(&now.ticket, now.state, tick);
        // Only ever written under the locks.
        if now.index >= self.tickets.load(Ordering::Relaxed) {
            self.tickets.store(now.index + 1, Ordering::Relaxed);
        }
        if is_back && !self.over.load(Ordering::Relaxed) {
            self.back.lock().push(now.index);
        }
    }

    /// The opening's load, and whether it sells seats.
    pub(super) fn load(&self) -> (Load, bool) {
        (*self.load.lock(), self.has_seats.load(Ordering::Relaxed))
    }

    fn ahead(&self, number: u32) -> u32 {
        match number {
            0 => self.tickets.load(Ordering::Relaxed),
            // Who of them has left or is away is not worth counting.
            number => number.saturating_sub(self.serving_number.load(Ordering::Relaxed) + 1),
        }
    }

    /// Heard of: by a heartbeat, that is `told` when to come again, or by a command.
    pub(super) fn heard(&self, ticket: &Ticket, tick: u32, told: bool) -> Result<Here, Refusal> {
        let away_after_s = self.away_after_s.load(Ordering::Relaxed);
        let over = self.over.load(Ordering::Relaxed);
        let silent_until = |interval| tick + 1 + pace::silence_s(interval, away_after_s);
        let (fingerprint, shard) = self.place(ticket);
        let mut shard = self.shards[shard].lock();
        let slot = shard.get(fingerprint).ok_or(Refusal::UnknownTicket)?;
        let state = slot.state();
        let next_in_s = match state {
            TicketState::Lobby | TicketState::Waiting if !over => {
                let interval = pace::interval_s(self.ahead(slot.number()), away_after_s);
                slot.heard(silent_until(interval), told);
                pace::spread_s(interval, fingerprint)
            }
            TicketState::Away if !over => {
                if slot.returns(silent_until(pace::FRONT_S)) {
                    let index = slot.index();
                    drop(shard);
                    self.back.lock().push(index);
                }
                AGAIN_S
            }
            state if state.is_final() => return Err(Refusal::Gone { state }),
            // A waiting room page that was left open does not keep a visit from going idle.
            TicketState::Inside if !told => {
                self.visits.touch(ticket, tick, false);
                slowest_s(away_after_s)
            }
            // Nobody is admitted or inside for their heartbeats.
            _ => slowest_s(away_after_s),
        };
        Ok(Here::new(state, next_in_s))
    }

    /// Takes at most `limit` of those who are away and were heard of.
    pub(super) fn take_back(&self, limit: usize) -> Vec<u32> {
        let mut back = self.back.lock();
        let left = back.len().saturating_sub(limit);
        back.split_off(left)
    }

    /// Who fell silent, at most `limit`; told again as long as the log does
    /// not say so.
    pub(super) fn silent(&self, tick: u32, limit: usize) -> Vec<u32> {
        let mut silent = Vec::new();
        if !self.over.load(Ordering::Relaxed) {
            for shard in &self.shards {
                shard.lock().sweep(tick, limit, &mut silent);
            }
        }
        silent
    }
}
