//! Commands that the writer issues itself: the openings' timers and the refusal counts.

use tracing::error;
use usher_events::ids::OpeningId;
use usher_events::metadata::Metadata;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, DueTimer, Request};

use super::Partition;
use super::decide::AppendFailure;
use super::hashing::HashJobStatus;
use crate::writer::settled_time::DAY_MS;

/// The delay before retrying a timer whose event could not be appended.
const TIMER_RETRY_MS: i64 = 1_000;
/// The maximum number of one opening's timers that are decided in one pass.
const MAX_TIMERS_PER_PASS: usize = 1_024;
/// How often refusal counts are recorded.
const REFUSAL_INTERVAL_MS: i64 = 60_000;
/// How often refusal counts are recorded while giving up the partition. Counts not recorded before the
/// takeover are lost.
const RETIRING_REFUSAL_INTERVAL_MS: i64 = 500;

impl<T> Partition<T> {
    /// Decides the due timers of all openings.
    pub(super) fn run_timers(&mut self, now: Timestamp) {
        while self.has_capacity()
            && let Some((_, opening)) = self.working_set.first_timer().filter(|(due, _)| *due <= now).cloned()
        {
            if self.awaits_settled_time(&opening, now) {
                let settles_at = self.confirmed_state.settled_time.settles_at();
                let due = self.working_copy(&opening).opening.next_due(now);
                self.working_set.set_timer(&opening, due.and(settles_at));
            } else if !self.run_due_timers(&opening, now) {
                break;
            }
        }
        self.release_replies();
    }

    /// Whether `now` is in the day after a jump of the clock past a closed opening's last showing. Only a command may
    /// then write to the opening.
    ///
    /// If the clock is wrong, any event would keep its time in the opening, whose showings may be yet to come. If it is
    /// right, nobody needs the seats that a timer would free.
    pub(super) fn awaits_settled_time(&mut self, opening: &OpeningId, now: Timestamp) -> bool {
        let settled = self.confirmed_state.settled_time.at(now);
        let chained = self.working_copy(opening);

        settled <= chained.last_at
            && now.ms_since(chained.last_at) > DAY_MS
            && chained.opening.state() == OpeningState::Closed
            && chained.opening.over_at() <= now
    }

    /// Decides the due timers of `opening`, each as its own event. Returns false if it stopped at
    /// [`MAX_TIMERS_PER_PASS`]; the rest follow at the next tick.
    pub(super) fn run_due_timers(&mut self, opening: &OpeningId, now: Timestamp) -> bool {
        if self.backlog.is_hashing(opening) {
            self.working_set.set_timer(opening, None);
            return true;
        }

        // Fast path: skip the timer checks if the due time cached after the last event is still in the
        // future, as it nearly always is. A timer that awaits the settled time is due all the same.
        let at = now.max(self.working_copy(opening).last_at);
        if self.working_set.timer_due_at(opening).is_some_and(|due| due > at)
            && !self.awaits_settled_time(opening, now)
        {
            return true;
        }

        let withholds_calls = self.is_tenure_paused();
        let withholds_admissions = self.are_sales_paused();
        for _ in 0..MAX_TIMERS_PER_PASS {
            let chained = self.working_copy(opening);
            let at = now.max(chained.last_at);
            let is_withheld = |command: &Command| match command {
                Command::CallVisitors => withholds_calls,
                Command::AdmitNext => withholds_admissions && chained.opening.has_showings(),
                _ => false,
            };
            let command = match chained.opening.due(at) {
                None => {
                    let due = chained.opening.next_due(at);
                    self.working_set.set_timer(opening, due);
                    return true;
                }
                // Calling and admitting are the last timers, so no other is due.
                Some(DueTimer::Decide(command)) if is_withheld(&command) => {
                    let due = chained.opening.next_due_without_admissions(at);
                    self.working_set.set_timer(opening, due);
                    return true;
                }
                Some(DueTimer::Decide(command)) => command,
                Some(DueTimer::Random(command)) => command(rand::random()),
                Some(DueTimer::Hash(job)) => match self.start_hash_job(opening, job) {
                    HashJobStatus::Ready(command) => *command,
                    HashJobStatus::Pending | HashJobStatus::KeyMissing => {
                        self.working_set.set_timer(opening, None);
                        return true;
                    }
                },
            };
            if !self.decide_timer(opening, command, now) {
                return true;
            }
        }

        false
    }

    /// Decides one timer's command. Returns whether an event was appended.
    pub(super) fn decide_timer(&mut self, opening: &OpeningId, command: Command, now: Timestamp) -> bool {
        self.probe_unreachable_log();
        let chained = self.working_copy(opening);
        let now = now.max(chained.last_at);
        let due = chained.opening.due_at(&command, now).unwrap_or(now);
        let request = Request::for_timer(opening, command, due, now);

        match chained.opening.decide(&request) {
            Ok(Decision::Accepted(event)) => {
                match self.append(opening, &request, event, &Metadata::default()) {
                    Ok(()) => true,
                    Err(AppendFailure::Failed) => false,
                    Err(AppendFailure::TooLarge { .. } | AppendFailure::FormatTooNew) => {
                        self.working_set.set_timer(opening, Some(Timestamp(now.0 + TIMER_RETRY_MS)));
                        false
                    }
                }
            }
            other => {
                let timer = request.command.name();
                error!(
                    partition = self.id, tenure = self.tenure_id(), %opening, timer, outcome = ?other,
                    "a due timer did nothing"
                );
                self.working_set.set_timer(opening, None);
                false
            }
        }
    }

    pub(super) fn refusal_interval_ms(&self) -> i64 {
        if self.takeover_state.is_retiring() { RETIRING_REFUSAL_INTERVAL_MS } else { REFUSAL_INTERVAL_MS }
    }

    /// Appends an event with the refusal counts of each opening whose counting began at or before `cutoff`.
    pub(super) fn record_refusals(&mut self, cutoff: Timestamp, now: Timestamp) {
        while let Some((opening, command)) = self.refusal_counts.take(cutoff) {
            // The opening may have been archived since the refusals were counted. If a wrong clock only makes it seem
            // so, a record with that time would make it final.
            if self.has_opening(&opening)
                && self.reload_if_evicted(&opening, now)
                && !self.working_copy(&opening).opening.is_archived(now)
                && !self.awaits_settled_time(&opening, now)
            {
                self.decide_timer(&opening, command, now);
            }
        }
    }
}
