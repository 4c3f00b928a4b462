//! Tracks the visitors inside one opening's seat window, and when each was last active.

use std::collections::HashMap;

use parking_lot::{Mutex, MutexGuard};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;

const SHARD_COUNT: usize = 16;

/// The timeouts after which the gate ends a visit before its deadline.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VisitTimeouts {
    /// Seconds without activity after which a visit ends.
    pub(crate) idle_timeout_s: u32,
    /// Seconds that a visit continues after the visitor requests one of the site's `done_paths`.
    pub(crate) done_grace_s: u32,
}

/// The reason that the gate ends a visit early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OverdueCause {
    Idle,
    ReachedDonePath,
}

/// When a visitor was last active and first requested one of `done_paths`, in one-second ticks.
#[derive(Debug)]
struct Visit {
    last_active_tick: u32,
    done_path_tick: Option<u32>,
}

/// The live visits of one opening. Their number is bounded by the opening's capacity.
#[derive(Debug, Default)]
pub(super) struct Visits([Mutex<HashMap<Ticket, Visit>>; SHARD_COUNT]);

impl Visits {
    fn shard(&self, ticket: &Ticket) -> MutexGuard<'_, HashMap<Ticket, Visit>> {
        self.0[usize::from(ticket.0[0]) % SHARD_COUNT].lock()
    }

    /// Starts or stops tracking a visit according to the ticket's state in the log.
    pub(super) fn apply_logged_state(&self, ticket: &Ticket, state: TicketState, tick: u32) {
        if state == TicketState::Inside {
            self.shard(ticket)
                .entry(*ticket)
                .or_insert(Visit { last_active_tick: tick, done_path_tick: None });
        } else if state.is_final() {
            self.shard(ticket).remove(ticket);
        }
    }

    /// Records activity. Returns whether the visitor is inside.
    pub(super) fn record_activity(&self, ticket: &Ticket, tick: u32, is_done: bool) -> bool {
        let mut shard = self.shard(ticket);
        let Some(visit) = shard.get_mut(ticket) else { return false };
        visit.last_active_tick = tick;
        visit.done_path_tick = visit.done_path_tick.or(is_done.then_some(tick));
        true
    }

    /// Counts idle time only from `tick`, unless the visitor is active earlier.
    pub(super) fn postpone_idle_timeouts(&self, tick: u32) {
        for shard in &self.0 {
            shard.lock().values_mut().for_each(|visit| visit.last_active_tick = tick);
        }
    }

    /// Returns at most `limit` visits that have exceeded a timeout.
    pub(super) fn overdue_visits(
        &self,
        tick: u32,
        timeouts: VisitTimeouts,
        limit: usize,
    ) -> Vec<(Ticket, OverdueCause)> {
        let cause = |visit: &Visit| match visit.done_path_tick {
            Some(done_at) if tick > done_at + timeouts.done_grace_s => Some(OverdueCause::ReachedDonePath),
            _ => (tick > visit.last_active_tick + timeouts.idle_timeout_s).then_some(OverdueCause::Idle),
        };
        let mut overdue = Vec::new();
        for shard in &self.0 {
            let shard = shard.lock();
            let found = shard.iter().filter_map(|(ticket, visit)| Some((*ticket, cause(visit)?)));
            overdue.extend(found.take(limit - overdue.len()));
        }
        overdue
    }
}
