//! Replies that wait until the state that they describe is durable.

use std::collections::VecDeque;

use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_opening::{CommandResult, HallFindings, Refusal};

use crate::writer::partition::Submission;
use crate::writer::{HallAnswer, Reply};

/// A decided command's [`Reply`], without its log position.
#[derive(Debug)]
pub(crate) enum CommandOutcome {
    /// The command succeeded. `created` is whether this attempt caused the change.
    Done {
        created: bool,
        resource: Box<CommandResult>,
    },
    Refused(Box<Refusal>),
    /// The answer to a question.
    Found(Box<HallFindings>),
}

#[derive(Debug)]
struct PendingReply<T> {
    /// The sequence number, within the tenure, of the record that must be confirmed before replying.
    awaited_record: u64,
    /// The sequence number, within the tenure, of the last record that the outcome reflects.
    as_of_record: u64,
    submitted: Submission<T>,
    outcome: CommandOutcome,
}

/// The pending replies of one tenure. They are released in the order in which their commands were decided.
#[derive(Debug)]
pub(crate) struct PendingReplies<T> {
    pending: VecDeque<PendingReply<T>>,
}

impl<T> PendingReplies<T> {
    pub(crate) fn new() -> Self {
        Self { pending: VecDeque::new() }
    }

    /// Holds `outcome`, which describes the state after record `as_of_record`, until record `n` is confirmed
    /// and all earlier replies are released.
    pub(crate) fn push(
        &mut self,
        n: u64,
        as_of_record: u64,
        submitted: Submission<T>,
        outcome: CommandOutcome,
    ) {
        self.pending.push_back(PendingReply {
            awaited_record: n.max(self.last_awaited_record()),
            as_of_record,
            submitted,
            outcome,
        });
    }

    /// The highest record sequence number that a pending reply waits for, or 0 if none is pending.
    pub(super) fn last_awaited_record(&self) -> u64 {
        self.pending.back().map_or(0, |pending| pending.awaited_record)
    }

    pub(crate) fn len(&self) -> usize {
        self.pending.len()
    }

    /// Takes the oldest reply if the record that it waits for is at most `confirmed`. `epoch` is the offset
    /// of the tenure's takeover.
    pub(super) fn release(&mut self, confirmed: u64, epoch: Offset) -> Option<(Submission<T>, Reply)> {
        let PendingReply { as_of_record, submitted, outcome, .. } =
            self.pending.pop_front_if(|pending| pending.awaited_record <= confirmed)?;
        let position = epoch + as_of_record + 1;
        let reply = match outcome {
            CommandOutcome::Done { created, resource } => Reply::Done { created, resource, position },
            CommandOutcome::Refused(refusal) => Reply::Refused { refusal, position },
            CommandOutcome::Found(found) => Reply::Answered(Box::new(HallAnswer::Found(*found))),
        };
        Some((submitted, reply))
    }

    pub(crate) fn next_timeout(&self) -> Timestamp {
        self.pending.front().map_or(Timestamp::MAX, |pending| pending.submitted.patience_until())
    }

    pub(crate) fn pop_timed_out(&mut self, now: Timestamp) -> Option<Submission<T>> {
        let late = self.pending.pop_front_if(|pending| pending.submitted.patience_until() <= now)?;
        Some(late.submitted)
    }

    /// Drains the commands whose outcome is unknown.
    pub(crate) fn abandon(&mut self) -> impl Iterator<Item = Submission<T>> + '_ {
        self.pending.drain(..).map(|pending| pending.submitted)
    }
}
