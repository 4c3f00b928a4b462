//! One shard of an opening's tickets, with each ticket's heartbeat deadline.

use std::num::NonZeroU32;
use std::ops::Range;
use std::sync::Arc;

use hashbrown::HashTable;
use usher_events::event::TicketState;
use usher_events::state_codes::TICKET_STATES_BY_CODE;

/// The number of one-second ticks over which every ticket's heartbeat deadline is checked once.
const SWEEP_PERIOD_TICKS: u32 = 4;
/// Ticks after which a missed deadline is reported to the writer again, if the ticket is still not away.
const TIMEOUT_REPORT_RETRY_TICKS: u32 = 5;
/// Ticks after which an away visitor's return is reported to the writer again, if it is not yet logged.
const RETURN_REPORT_RETRY_TICKS: u32 = 2;

/// A ticket's state according to the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct TicketPresence {
    /// The ticket's index in the queue's list of tickets.
    pub(super) index: u32,
    /// The ticket's number, or 0 if it has none.
    pub(super) number: u32,
    pub(super) state: TicketState,
    pub(super) waitlisted: bool,
}

/// One ticket's presence state, packed into 16 bytes because there may be millions.
#[derive(Debug, Clone, Copy)]
pub(super) struct PackedTicket {
    index: u32,
    /// For a waiting ticket, the tick by which its next heartbeat must arrive. For an away ticket, the
    /// deadline that will apply once the log records the visitor's return.
    deadline_tick: u32,
    /// When the next heartbeat was asked for, if the last one was sent from the queue.
    heartbeat_due_tick: Option<NonZeroU32>,
    /// The ticket's number in the low 24 bits, then its state, then four flags.
    packed_bits: u32,
}

const NUMBER_MASK: u32 = 0xff_ffff;
const _: () = assert!(usher_events::policy::TICKET_CEILING <= NUMBER_MASK);
const STATE_SHIFT: u32 = 24;
/// Flag: the deadline is based on a heartbeat interval that was sent to the visitor.
const INTERVAL_SENT_FLAG: u32 = 1 << 27;
/// Flag: the writer was notified of a waiting visitor's missed deadline, or of an away visitor's return.
const WRITER_NOTIFIED_FLAG: u32 = 1 << 28;
/// Flag: the ticket is on the waitlist, so it stays present without heartbeats.
const WAITLISTED_FLAG: u32 = 1 << 29;
/// Flag: a waiting visitor has been active since the writer was notified of their missed deadline.
const ACTIVE_AGAIN_FLAG: u32 = 1 << 30;

fn is_waiting(state: TicketState) -> bool {
    matches!(state, TicketState::Lobby | TicketState::Waiting)
}

impl PackedTicket {
    /// The ticket's index in the queue's list of tickets.
    pub(super) fn index(&self) -> u32 {
        self.index
    }

    pub(super) fn number(&self) -> u32 {
        self.packed_bits & NUMBER_MASK
    }

    pub(super) fn state(&self) -> TicketState {
        TICKET_STATES_BY_CODE[(self.packed_bits >> STATE_SHIFT & 7) as usize]
    }

    fn set_state(&mut self, state: TicketState) {
        self.packed_bits = self.packed_bits & !(7 << STATE_SHIFT) | (state as u32) << STATE_SHIFT;
    }

    fn set_number(&mut self, number: u32) {
        self.packed_bits = self.packed_bits & !NUMBER_MASK | number & NUMBER_MASK;
        if number > 0 && self.state() == TicketState::Lobby {
            self.set_state(TicketState::Waiting);
        }
    }

    fn has_flag(&self, flag: u32) -> bool {
        self.packed_bits & flag != 0
    }

    fn set_flag(&mut self, flag: u32, on: bool) {
        self.packed_bits = if on { self.packed_bits | flag } else { self.packed_bits & !flag };
    }

    /// Sets a waiting visitor's deadline after a heartbeat or a command. A later deadline that was already
    /// sent to the visitor, perhaps in another browser tab, is never shortened.
    pub(super) fn extend_deadline(&mut self, due: u32, is_heartbeat: bool) {
        self.deadline_tick = if self.has_flag(INTERVAL_SENT_FLAG) || !is_heartbeat {
            self.deadline_tick.max(due)
        } else {
            due
        };
        self.set_flag(INTERVAL_SENT_FLAG, is_heartbeat || self.has_flag(INTERVAL_SENT_FLAG));
        if self.has_flag(WRITER_NOTIFIED_FLAG) {
            self.set_flag(ACTIVE_AGAIN_FLAG, true);
            self.set_flag(WRITER_NOTIFIED_FLAG, false);
        }
    }

    /// Sets when the next heartbeat is due, and returns when this one was.
    pub(super) fn replace_heartbeat_due(&mut self, due: Option<u32>) -> Option<u32> {
        std::mem::replace(&mut self.heartbeat_due_tick, due.and_then(NonZeroU32::new)).map(NonZeroU32::get)
    }

    /// Whether a heartbeat is due in `ticks`. A visitor who has entered may be on the shop's pages, which send none.
    fn is_heartbeat_due_in(&self, ticks: &Range<u32>) -> bool {
        self.heartbeat_due_tick.is_some_and(|due| ticks.contains(&due.get()))
            && !(self.state() == TicketState::Inside
                || self.state().is_final()
                || self.has_flag(WAITLISTED_FLAG))
    }

    /// Records activity from an away visitor. Returns whether the writer must be notified.
    pub(super) fn record_return(&mut self, due: u32) -> bool {
        let already_notified =
            self.has_flag(WRITER_NOTIFIED_FLAG) && due < self.deadline_tick + RETURN_REPORT_RETRY_TICKS;
        if !already_notified {
            self.deadline_tick = due;
            self.set_flag(WRITER_NOTIFIED_FLAG, true);
        }
        !already_notified
    }

    /// Applies the ticket's state from the log. Returns true if the log marked the visitor away although they
    /// have been active since timing out, so that they must be returned to the queue at once.
    fn apply_logged_state(&mut self, logged: TicketPresence, grace: u32) -> bool {
        let before = self.state();
        let writer_notified = self.has_flag(WRITER_NOTIFIED_FLAG);
        self.set_state(logged.state);
        self.set_number(logged.number);
        self.set_flag(WAITLISTED_FLAG, logged.waitlisted);
        if logged.waitlisted {
            // The page may close now, so its silence is no sign of an outage, also once the visitor is admitted.
            self.heartbeat_due_tick = None;
        }
        if before == logged.state || is_waiting(before) && is_waiting(logged.state) {
            return false;
        }
        if is_waiting(logged.state) {
            let has_returned = before == TicketState::Away && writer_notified;
            self.deadline_tick = if has_returned { self.deadline_tick } else { grace };
            self.set_flag(INTERVAL_SENT_FLAG, has_returned);
        }

        let is_back = is_waiting(before)
            && logged.state == TicketState::Away
            && !writer_notified
            && self.has_flag(ACTIVE_AGAIN_FLAG);

        self.set_flag(ACTIVE_AGAIN_FLAG, false);
        self.set_flag(WRITER_NOTIFIED_FLAG, is_back);
        is_back
    }
}

/// Tickets by fingerprint. A fingerprint is 64 bits of a keyed hash, so that nobody can craft a ticket that
/// collides with another.
#[derive(Debug, Default)]
pub(super) struct Shard {
    index_by_fingerprint: HashTable<u32>,
    fingerprints: Vec<u64>,
    tickets: Vec<PackedTicket>,
    /// The numbers assigned by the draw, by ticket index. Each ticket copies its number when looked up.
    drawn_numbers: Arc<[u32]>,
}

impl Shard {
    pub(super) fn get(&mut self, fingerprint: u64) -> Option<&mut PackedTicket> {
        let at = self
            .index_by_fingerprint
            .find(fingerprint, |at| self.fingerprints[*at as usize] == fingerprint)?;
        let slot = self.tickets.get_mut(*at as usize)?;
        if slot.number() == 0
            && let Some(number) = self.drawn_numbers.get(slot.index as usize)
        {
            slot.set_number(*number);
        }
        Some(slot)
    }

    /// Reserves capacity for `additional` tickets.
    pub(super) fn reserve(&mut self, additional: usize) {
        let fingerprints = &self.fingerprints;
        self.index_by_fingerprint.reserve(additional, |at| fingerprints[*at as usize]);
        self.fingerprints.reserve(additional);
        self.tickets.reserve(additional);
    }

    /// Inserts or updates a ticket from the log. A new ticket, or one that returned without a heartbeat, gets
    /// the deadline `grace`. Returns true if the ticket became away but has been active since.
    pub(super) fn upsert(&mut self, fingerprint: u64, logged: TicketPresence, grace: u32) -> bool {
        if let Some(slot) = self.get(fingerprint) {
            return slot.index == logged.index && slot.apply_logged_state(logged, grace);
        }
        let at = u32::try_from(self.tickets.len()).unwrap_or(u32::MAX);
        let fingerprints = &self.fingerprints;
        self.index_by_fingerprint.insert_unique(fingerprint, at, |at| fingerprints[*at as usize]);
        self.fingerprints.push(fingerprint);
        let mut slot = PackedTicket {
            index: logged.index,
            deadline_tick: grace,
            heartbeat_due_tick: None,
            packed_bits: 0,
        };
        slot.set_state(logged.state);
        slot.set_number(logged.number);
        slot.set_flag(WAITLISTED_FLAG, logged.waitlisted);
        self.tickets.push(slot);
        false
    }

    /// Assigns each ticket the number at its index in `drawn`.
    pub(super) fn set_drawn_numbers(&mut self, drawn: &Arc<[u32]>) {
        self.drawn_numbers = Arc::clone(drawn);
    }

    /// Counts up to `limit` tickets whose next heartbeat is due in `ticks`.
    pub(super) fn count_due(&self, ticks: &Range<u32>, limit: usize) -> usize {
        self.tickets.iter().filter(|slot| slot.is_heartbeat_due_in(ticks)).take(limit).count()
    }

    /// Moves the deadlines of waiting visitors by `ticks`, and at least to `earliest`. Those who have already returned
    /// need no more time.
    pub(super) fn postpone_deadlines(&mut self, ticks: u32, now: u32, earliest: u32) {
        for slot in self.tickets.iter_mut().filter(|slot| is_waiting(slot.state())) {
            let ticks = if slot.is_heartbeat_due_in(&(now..u32::MAX)) { 0 } else { ticks };
            slot.deadline_tick = (slot.deadline_tick + ticks).max(earliest);
        }
    }

    /// Appends the tickets that missed their deadline to `silent`, up to `limit` in total. Each tick checks a
    /// fraction of the tickets, and all are checked within a few ticks.
    pub(super) fn collect_timed_out(&mut self, tick: u32, limit: usize, silent: &mut Vec<u32>) {
        let offset = (tick % SWEEP_PERIOD_TICKS) as usize;
        for slot in self.tickets.iter_mut().skip(offset).step_by(SWEEP_PERIOD_TICKS as usize) {
            if silent.len() >= limit {
                return;
            }
            if slot.deadline_tick <= tick && is_waiting(slot.state()) && !slot.has_flag(WAITLISTED_FLAG) {
                slot.deadline_tick = tick + TIMEOUT_REPORT_RETRY_TICKS;
                slot.set_flag(WRITER_NOTIFIED_FLAG, true);
                silent.push(slot.index);
            }
        }
    }
}
