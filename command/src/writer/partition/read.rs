//! Runs a read, from the confirmed state if that is enough, and otherwise in turn with the commands.

use usher_events::time::Timestamp;
use usher_opening::{CommandResult, Refusal};

use super::confirm::CommandOutcome;
use super::{Output, Partition, Submission, SubmittedRead};
use crate::writer::Reply;

impl<T> Partition<T> {
    /// Accepts a read. Its [`Output::Reply`] follows now or later, and has no resource.
    pub fn submit_read(&mut self, submitted: Box<SubmittedRead<T>>, now: Timestamp) {
        let confirmed = self.confirmed_state.openings.get(&submitted.opening);
        if !(self.is_caught_up() && confirmed.is_some_and(|chained| submitted.read.run_if_final(chained))) {
            return self.enqueue(Submission::Read(submitted), now);
        }

        self.now = now;
        let position = self.confirmed_state.position;
        let reply = Reply::Done { created: false, resource: Box::new(CommandResult::Nothing {}), position };
        self.outputs.push(Output::Reply(submitted.reply_to, reply));
    }

    /// Runs a read that needs no working copy of its opening. Otherwise returns `submitted`.
    pub(super) fn read_from_state(&mut self, submitted: Submission<T>) -> Option<Submission<T>> {
        let Submission::Read(read) = submitted else { return Some(submitted) };
        if !read.read.run_on_state(&self.confirmed_state, &read.opening) {
            return Some(Submission::Read(read));
        }

        self.reply_to_read(read);
        None
    }

    /// Reads from the working copy.
    pub(super) fn read(&mut self, submitted: Box<SubmittedRead<T>>, now: Timestamp) {
        let chained = self.working_copy(&submitted.opening);
        let result = if chained.opening.is_archived(now.max(chained.last_at)) {
            Err(Refusal::Archived { over_at: chained.opening.over_at() })
        } else {
            submitted.read.run(chained)
        };

        match result {
            Ok(()) => self.reply_to_read(submitted),
            Err(refusal) => self.refuse(Submission::Read(submitted), refusal, now),
        }
    }

    /// The reply waits for the records in flight, which the value may reflect.
    fn reply_to_read(&mut self, submitted: Box<SubmittedRead<T>>) {
        let sent = self.tenure.sent();
        let awaited = sent + u64::from(submitted.proves_ownership);
        let outcome = CommandOutcome::Done { created: false, resource: Box::new(CommandResult::Nothing {}) };

        self.replies.push(awaited, sent, Submission::Read(submitted), outcome);
    }
}
