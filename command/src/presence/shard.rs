//! A part of one opening's tickets, with until when each must be heard of.

use std::sync::Arc;

use hashbrown::HashTable;
use usher_events::event::TicketState;

/// Every ticket is looked at once in so many ticks.
const SWEEP_PERIOD_TICKS: u32 = 4;
/// After so many ticks silence is told again, if nothing came of it.
const SILENCE_RETRY_TICKS: u32 = 5;
/// After so many ticks a return is told again, if nothing came of it.
const RETURN_RETRY_TICKS: u32 = 2;

const STATES: [TicketState; 8] = [
    TicketState::Lobby,
    TicketState::Waiting,
    TicketState::Away,
    TicketState::Admitted,
    TicketState::Inside,
    TicketState::Done,
    TicketState::Left,
    TicketState::Spent,
];

/// A ticket as the log has it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct TicketPresence {
    /// Where it is in the queue's list of tickets.
    pub(super) index: u32,
    /// 0: none.
    pub(super) number: u32,
    pub(super) state: TicketState,
    pub(super) waitlisted: bool,
}

/// What is kept of one ticket, in 12 bytes: there may be two million.
#[derive(Debug, Clone, Copy)]
pub(super) struct TicketSlot {
    index: u32,
    /// The tick by which it must be heard of, while it waits. While it is
    /// away: until when a sign of life that was told on is good.
    deadline_tick: u32,
    /// The number in the low 24 bits, then the state, then three flags.
    packed: u32,
}

const NUMBER_MASK: u32 = 0xff_ffff;
const STATE_SHIFT: u32 = 24;
/// `due` follows from an interval that the visitor was told.
const INTERVAL_SENT: u32 = 1 << 27;
/// The writer was told: of the silence of who waits, of the return of who is away.
const WRITER_NOTIFIED: u32 = 1 << 28;
/// It stays present without heartbeats.
const WAITLISTED: u32 = 1 << 29;

fn is_waiting(state: TicketState) -> bool {
    matches!(state, TicketState::Lobby | TicketState::Waiting)
}

impl TicketSlot {
    /// Where it is in the queue's list of tickets.
    pub(super) fn index(&self) -> u32 {
        self.index
    }

    pub(super) fn number(&self) -> u32 {
        self.packed & NUMBER_MASK
    }

    pub(super) fn state(&self) -> TicketState {
        STATES[(self.packed >> STATE_SHIFT & 7) as usize]
    }

    fn set_state(&mut self, state: TicketState) {
        self.packed = self.packed & !(7 << STATE_SHIFT) | (state as u32) << STATE_SHIFT;
    }

    fn set_number(&mut self, number: u32) {
        self.packed = self.packed & !NUMBER_MASK | number & NUMBER_MASK;
        if number > 0 && self.state() == TicketState::Lobby {
            self.set_state(TicketState::Waiting);
        }
    }

    fn has_flag(&self, flag: u32) -> bool {
        self.packed & flag != 0
    }

    fn set_flag(&mut self, flag: u32, on: bool) {
        self.packed = if on { self.packed | flag } else { self.packed & !flag };
    }

    /// Heard of, while it waits: it may be silent until `due`. The visitor
    /// was `told` so, or sent a command. What another page of theirs was told
    /// is kept, too.
    pub(super) fn extend_deadline(&mut self, due: u32, is_heartbeat: bool) {
        self.deadline_tick =
            if self.has_flag(INTERVAL_SENT) || !is_heartbeat { self.deadline_tick.max(due) } else { due };
        self.set_flag(INTERVAL_SENT, is_heartbeat || self.has_flag(INTERVAL_SENT));
        self.set_flag(WRITER_NOTIFIED, false);
    }

    /// Heard of, while it is away; whether the writer must be told.
    pub(super) fn record_return(&mut self, due: u32) -> bool {
        let already_notified =
            self.has_flag(WRITER_NOTIFIED) && due < self.deadline_tick + RETURN_RETRY_TICKS;
        if !already_notified {
            self.deadline_tick = due;
            self.set_flag(WRITER_NOTIFIED, true);
        }
        !already_notified
    }

    /// What the log says now; whether it was heard of after its silence was
    /// told, so that it is back already.
    fn apply_logged_state(&mut self, logged: TicketPresence, grace: u32) -> bool {
        let (before, writer_notified) = (self.state(), self.has_flag(WRITER_NOTIFIED));
        self.set_state(logged.state);
        self.set_number(logged.number);
        self.set_flag(WAITLISTED, logged.waitlisted);
        if before == logged.state || is_waiting(before) && is_waiting(logged.state) {
            return false;
        }
        if is_waiting(logged.state) {
            let has_returned = before == TicketState::Away && writer_notified;
            self.deadline_tick = if has_returned { self.deadline_tick } else { grace };
            self.set_flag(INTERVAL_SENT, has_returned);
        }
        let is_back = is_waiting(before) && logged.state == TicketState::Away && !writer_notified;
        self.set_flag(WRITER_NOTIFIED, is_back);
        is_back
    }
}

/// Tickets by fingerprint: 64 bits of a keyed hash, so that nobody can make
/// a ticket that is taken for another.
#[derive(Debug, Default)]
pub(super) struct Shard {
    table: HashTable<u32>,
    fingerprints: Vec<u64>,
    slots: Vec<TicketSlot>,
    /// What the draw gave, by index: a slot takes its number when somebody asks.
    drawn_numbers: Arc<[u32]>,
}

impl Shard {
    pub(super) fn get(&mut self, fingerprint: u64) -> Option<&mut TicketSlot> {
        let at = self.table.find(fingerprint, |at| self.fingerprints[*at as usize] == fingerprint)?;
        let slot = self.slots.get_mut(*at as usize)?;
        if slot.number() == 0
            && let Some(number) = self.drawn_numbers.get(slot.index as usize)
        {
            slot.set_number(*number);
        }
        Some(slot)
    }

    /// Makes room for `more` tickets.
    pub(super) fn reserve(&mut self, additional: usize) {
        let fingerprints = &self.fingerprints;
        self.table.reserve(additional, |at| fingerprints[*at as usize]);
        self.fingerprints.reserve(additional);
        self.slots.reserve(additional);
    }

    /// Takes note of what the log says of a ticket; who is new, or back by
    /// other ways than a sign of life, may be silent until `grace`. True when
    /// the ticket is away, and was heard of meanwhile.
    pub(super) fn upsert(&mut self, fingerprint: u64, logged: TicketPresence, grace: u32) -> bool {
        if let Some(slot) = self.get(fingerprint) {
            return slot.index == logged.index && slot.apply_logged_state(logged, grace);
        }
        let at = u32::try_from(self.slots.len()).unwrap_or(u32::MAX);
        let fingerprints = &self.fingerprints;
        self.table.insert_unique(fingerprint, at, |at| fingerprints[*at as usize]);
        self.fingerprints.push(fingerprint);
        let mut slot = TicketSlot { index: logged.index, deadline_tick: grace, packed: 0 };
        slot.set_state(logged.state);
        slot.set_number(logged.number);
        slot.set_flag(WAITLISTED, logged.waitlisted);
        self.slots.push(slot);
        false
    }

    /// Gives every ticket the number that `drawn` has at its index.
    pub(super) fn set_drawn_numbers(&mut self, drawn: &Arc<[u32]>) {
        self.drawn_numbers = Arc::clone(drawn);
    }

    /// Adds those who fell silent to `silent`, up to `limit` in all: a part
    /// of the tickets each tick, all of them within a few.
    pub(super) fn sweep(&mut self, tick: u32, limit: usize, silent: &mut Vec<u32>) {
        let offset = (tick % SWEEP_PERIOD_TICKS) as usize;
        for slot in self.slots.iter_mut().skip(offset).step_by(SWEEP_PERIOD_TICKS as usize) {
            if silent.len() >= limit {
                return;
            }
            if slot.deadline_tick <= tick && is_waiting(slot.state()) && !slot.has_flag(WAITLISTED) {
                slot.deadline_tick = tick + SILENCE_RETRY_TICKS;
                slot.set_flag(WRITER_NOTIFIED, true);
                silent.push(slot.index);
            }
        }
    }
}
