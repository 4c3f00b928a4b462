//! One partition's writer and follower, without I/O, threads or clocks.
//!
//! Inputs are method calls that carry the time. Outputs are queued until the driver takes them. The rules are in
//! `docs/contributing/writer.md`.
//!
//! [`Partition`] coordinates parts with private fields, and only it changes several at once. Each module is a feature:
//! its own file has its `impl Partition`, and each file in its folder has one part.

mod clock;
mod confirm;
mod decide;
mod eviction;
mod following;
mod halls;
mod hashing;
mod keys;
mod outages;
mod outputs;
mod ownership;
mod read;
mod sales_pause;
mod signals;
mod submission;
mod timers;

use std::sync::Arc;

use usher_events::event::SalesPause;
use usher_events::time::Timestamp;
use usher_log::Partition as PartitionId;
use usher_log::tenure::{Cursor, TenureState};
use usher_telemetry::LogContext;

pub use self::clock::ClockCheck;
use self::confirm::{Linger, PendingReplies, RecordPipeline};
use self::decide::{Backlog, RefusalCounts, WorkingSet};
use self::eviction::EvictionQueue;
use self::following::Replay;
use self::halls::Reservations;
pub use self::hashing::{HashPurpose, HashRequest};
use self::outages::{LogSilence, Recovery, Renewal};
pub use self::outputs::Output;
use self::outputs::Outputs;
use self::ownership::{Rivals, TakeoverState};
pub use self::signals::{PartitionHealth, Signal};
use self::submission::Submission;
pub use self::submission::{SubmittedCommand, SubmittedQuestion, SubmittedRead};
use super::config::WriterConfig;
use super::reply::Reply;
use super::start;
use super::state::PartitionState;

/// One partition's state machine: the writer while this instance owns the partition, and a follower otherwise.
#[derive(Debug)]
pub struct Partition<T> {
    id: PartitionId,
    config: Arc<WriterConfig>,
    /// The time of the latest input.
    now: Timestamp,
    confirmed_state: PartitionState,
    replay: Replay,
    takeover_state: TakeoverState,
    /// The fencing state of the current or latest tenure.
    tenure: TenureState,
    rivals: Rivals,
    clock_check: ClockCheck,
    recovery: Recovery,
    renewal: Renewal,
    log_silence: LogSilence,
    sales_pause: SalesPause,
    /// When this writer last looked for visitors whose turn the pause threatens.
    pause_checked_at: Timestamp,
    backlog: Backlog<T>,
    working_set: WorkingSet,
    reservations: Reservations,
    pipeline: RecordPipeline,
    linger: Linger,
    replies: PendingReplies<T>,
    refusal_counts: RefusalCounts,
    eviction_queue: EvictionQueue,
    outputs: Outputs<T>,
    /// Returns the log context of a command's caller.
    log_context_of: fn(&T) -> LogContext,
}

impl<T> Partition<T> {
    /// Creates a follower that reads partition `id` from its start.
    pub fn new(id: PartitionId, config: Arc<WriterConfig>) -> Self {
        let rules = config.rules;
        let cursor = Cursor::with_rules(start::cursor_rules(rules));
        Self {
            id,
            config,
            now: Timestamp(0),
            confirmed_state: PartitionState { cursor, ..PartitionState::default() },
            replay: Replay::default(),
            takeover_state: TakeoverState::new(),
            tenure: TenureState::with_rules(start::tenure_rules(rules)),
            rivals: Rivals::default(),
            clock_check: ClockCheck::default(),
            recovery: Recovery::default(),
            renewal: Renewal::default(),
            log_silence: LogSilence::default(),
            sales_pause: SalesPause::default(),
            pause_checked_at: Timestamp(0),
            backlog: Backlog::new(),
            working_set: WorkingSet::default(),
            reservations: Reservations::default(),
            pipeline: RecordPipeline::default(),
            linger: Linger::default(),
            replies: PendingReplies::new(),
            refusal_counts: RefusalCounts::default(),
            eviction_queue: EvictionQueue::default(),
            outputs: Outputs::new(),
            log_context_of: |_| LogContext::default(),
        }
    }

    pub(super) fn with_log_context(self, log_context_of: fn(&T) -> LogContext) -> Self {
        Self { log_context_of, ..self }
    }

    pub(super) fn id(&self) -> PartitionId {
        self.id
    }

    /// The state after all records that this instance knows to be durable and valid.
    pub fn state(&self) -> &PartitionState {
        &self.confirmed_state
    }

    /// Runs the takeovers, timers and timeouts that are due.
    pub fn tick(&mut self, now: Timestamp, random: u64) {
        self.extend_turns_during_pause(now);
        self.advance_ownership(now, random);
        if self.is_deciding() {
            self.run_timers(now);
            self.record_refusals(Timestamp(now.0 - self.refusal_interval_ms()), now);
        }
        self.time_out_commands(now);
    }

    /// When [`Partition::tick`] next has work to do.
    pub fn next_tick(&self) -> Timestamp {
        let mut next = self.backlog.next_timeout().min(self.replies.next_timeout());
        next = next.min(self.linger.deadline().unwrap_or(Timestamp::MAX));
        next = next.min(self.next_pause_check_at().unwrap_or(Timestamp::MAX));
        if self.is_serving() && self.pipeline.is_empty() {
            next = next.min(self.next_renewal_at().unwrap_or(Timestamp::MAX));
        }
        if self.is_deciding() {
            if self.has_capacity() {
                next = next.min(self.working_set.first_timer().map_or(Timestamp::MAX, |(due, _)| *due));
            }
            next = next.min(self.refusal_counts.next_due_at(self.refusal_interval_ms()));
        } else if let Some(at) = self.next_takeover_at() {
            next = next.min(at);
        }
        next
    }

    /// Takes the pending outputs, in order, for the writer thread or the simulator to execute.
    pub fn take_outputs(&mut self) -> Vec<Output<T>> {
        self.flush();
        self.outputs.take()
    }

    /// Replies [`Reply::Unknown`] to every command that has timed out, in any queue.
    fn time_out_commands(&mut self, now: Timestamp) {
        while let Some(late) = self.backlog.pop_timed_out(now).or_else(|| self.replies.pop_timed_out(now)) {
            self.outputs.push(Output::Reply(late.into_reply_to(), Reply::Unknown));
        }
    }

    /// Whether the limits on unconfirmed records and pending replies allow another decision.
    fn has_capacity(&self) -> bool {
        self.pipeline.len() < self.config.max_in_flight
            && self.replies.len() < self.config.mailbox.saturating_mul(2)
    }
}
