//! Tracks the visitors inside one opening's seat window, and when each was last active.

use std::collections::HashMap;

use parking_lot::{Mutex, MutexGuard};
use usher_events::event::TicketState;
use usher_events::ids::Ticket;

const SHARDS: usize = 16;

/// The timeouts after which the gate ends a visit before its deadline.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VisitTimeouts {
    /// Seconds without activity.
    pub(crate) idle_s: u32,
    /// Seconds after the visitor reached a done path.
    pub(crate) done_s: u32,
}

/// The reason that the gate ends a visit early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OverdueCause {
    Idle,
    Done,
}

/// When a visitor was last active and first reached a done path, in presence ticks.
#[derive(Debug)]
struct Visit {
    active_at: u32,
    done_at: Option<u32>,
}

/// The live visits of one opening. Their number is bounded by the opening's capacity.
#[derive(Debug, Default)]
pub(super) struct Visits([Mutex<HashMap<Ticket, Visit>>; SHARDS]);

impl Visits {
    fn shard(&self, ticket: &Ticket) -> MutexGuard<'_, HashMap<Ticket, Visit>> {
        self.0[usize::from(ticket.0[0]) % SHARDS].lock()
    }

    /// Starts or stops tracking a visit according to the ticket's state in the log.
    pub(super) fn apply_logged_state(&self, ticket: &Ticket, state: TicketState, tick: u32) {
        if state == TicketState::Inside {
            self.shard(ticket).entry(*ticket).or_insert(Visit { active_at: tick, done_at: None });
        } else if state.is_final() {
            self.shard(ticket).remove(ticket);
        }
    }

    /// Records activity. Returns whether the visitor is inside.
    pub(super) fn touch(&self, ticket: &Ticket, tick: u32, is_done: bool) -> bool {
        let mut shard = self.shard(ticket);
        let Some(visit) = shard.get_mut(ticket) else { return false };
        visit.active_at = tick;
        visit.done_at = visit.done_at.or(is_done.then_some(tick));
        true
    }

    /// Returns at most `limit` visits that have exceeded a timeout.
    pub(super) fn overdue(
        &self,
        tick: u32,
        timeouts: VisitTimeouts,
        limit: usize,
    ) -> Vec<(Ticket, OverdueCause)> {
        let cause = |visit: &Visit| match visit.done_at {
            Some(done_at) if tick > done_at + timeouts.done_s => Some(OverdueCause::Done),
            _ => (tick > visit.active_at + timeouts.idle_s).then_some(OverdueCause::Idle),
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
