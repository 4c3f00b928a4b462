//! When closed openings leave memory: once nothing happens to them any more,
//! and nobody asks for them.

use hashbrown::HashMap;
use tracing::{error, warn};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_shelf::Fault;

use super::partition::{Output, Partition};
use super::replies::Submitted;
use super::state::Chained;
use crate::presence::{Change, What};

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_command::writer::rest";

/// So long after its last event a closed opening rests, in milliseconds.
/// Payments of its last minutes are over by then, mostly.
const QUIET_MS: i64 = 60_000;
/// So long one stays that somebody asked for, in milliseconds: a crowd of a
/// million takes a moment to come back, and nobody shall bring it about often.
const AWAKE_MS: i64 = 3_600_000;
/// So many tickets and seats are put away between commands, or one opening.
const AT_ONCE: usize = 20_000;

/// What there is to put away.
#[derive(Debug, Default)]
pub(super) struct Eviction {
    /// When it was last looked which openings rest.
    looked_at: Timestamp,
    /// Those that shall.
    next: Vec<OpeningId>,
    /// When somebody asked for one that did.
    woken: HashMap<OpeningId, Timestamp>,
    /// The shelf has no room, and that was said.
    is_full: bool,
}

impl Eviction {
    /// Has it looked at once which openings rest.
    pub(super) fn look_again(&mut self) {
        self.looked_at = Timestamp(0);
    }
}

impl<T> Partition<T> {
    /// Puts closed openings that rest away, a few at a time. Of those that stay
    /// in memory, for want of a shelf, only the working copies go.
    pub fn evict(&mut self, now: Timestamp) {
        if now.ms_since(self.eviction.looked_at) >= QUIET_MS {
            self.eviction.looked_at = now;
            self.find_evictable(now);
        }
        let Some(shelf) = &self.config.shelf else { return };
        let (mut budget, mut changes) = (AT_ONCE, Vec::new());
        while budget > 0
            && let Some(opening) = self.eviction.next.pop()
        {
            // Somebody may have come meanwhile.
            let Some(chained) = self.confirmed.openings.get(&opening) else { continue };
            if self.working.contains_key(&opening) || !is_evictable(chained, now) {
                continue;
            }
            budget = budget.saturating_sub(1 + chained.opening.size());
            match self.confirmed.shelve(&opening, shelf) {
                Ok(()) => changes.push(Change { opening, what: vec![What::Rests] }),
                Err(fault) => {
                    if !std::mem::replace(&mut self.eviction.is_full, true) {
                        warn!(
                            target: LOG_TARGET, partition = self.id, %fault,
                            "cannot evict closed openings to disk; keeping them in memory"
                        );
                    }
                    return self.eviction.next.clear();
                }
            }
            self.eviction.is_full = false;
        }
        if !changes.is_empty() && self.serving() {
            self.outputs.push(Output::Changed(changes, self.confirmed.position));
        }
    }

    fn find_evictable(&mut self, now: Timestamp) {
        let confirmed = &self.confirmed.openings;
        self.working.retain(|opening, copy| {
            !is_evictable(copy, now)
                || confirmed.get(opening).is_none_or(|confirmed| confirmed.seq != copy.seq)
        });
        let Eviction { woken, next, .. } = &mut self.eviction;
        woken.retain(|_, at| now.ms_since(*at) < AWAKE_MS);
        let evictable = confirmed
            .iter()
            .filter(|(opening, chained)| is_evictable(chained, now) && !woken.contains_key(*opening));
        *next = evictable.map(|(opening, _)| opening.clone()).collect();
    }

    /// Has a command's opening in memory; none when the command waits until the
    /// log was read again.
    pub(super) fn with_opening(
        &mut self,
        submitted: Box<Submitted<T>>,
        now: Timestamp,
    ) -> Option<Box<Submitted<T>>> {
        if !self.confirmed.is_evicted(&submitted.opening) {
            return Some(submitted);
        }
        let opening = submitted.opening.clone();
        self.mailbox.push_front(submitted);
        if self.wake(&opening, now) { self.mailbox.pop_front() } else { None }
    }

    /// Has `opening` in memory. What cannot be read back is told by the log: then
    /// the partition begins anew, and this is false.
    pub(super) fn wake(&mut self, opening: &OpeningId, now: Timestamp) -> bool {
        match self.confirmed.wake(opening) {
            Ok(woken) => {
                if woken {
                    self.eviction.woken.insert(opening.clone(), now);
                }
                true
            }
            Err(fault) => {
                self.lost(opening, &fault, now);
                false
            }
        }
    }

    fn lost(&mut self, opening: &OpeningId, fault: &Fault, now: Timestamp) {
        error!(
            target: LOG_TARGET, partition = self.id, %opening, %fault,
            "failed to reload an evicted opening from disk; replaying the log"
        );
        self.over(now);
        self.start_over();
    }

    /// How many openings it keeps a second time, for its decisions.
    pub fn working_copies(&self) -> usize {
        self.working.len()
    }
}

/// Whether nothing happens to it any more, for all that is known.
fn is_evictable(chained: &Chained, now: Timestamp) -> bool {
    let Chained { opening, last_at, .. } = chained;
    opening.state() == OpeningState::Closed
        && opening.next_due(now).is_none()
        && now.ms_since(*last_at) >= QUIET_MS
}
