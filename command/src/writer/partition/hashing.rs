//! Hashing lobbies and draws. Small jobs run inline. Large ones run on another thread while the partition continues.

use std::sync::Arc;

use tracing::error;
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_opening::{Command, HashJob};

use super::{Output, Partition, Submission, SubmittedCommand};

/// What a hash job was started for. The job's result must not be used for anything else.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HashPurpose {
    /// The job is needed for a writer's decision.
    Decision {
        /// The random id of the tenure in which the job started.
        tenure: u64,
    },
    /// The job is needed for a follower to fold a draw.
    Fold {
        /// The offset of the draw's record.
        offset: Offset,
    },
}

/// A hash job to run on another thread.
#[derive(Debug)]
pub struct HashRequest {
    /// The purpose of the job's result.
    pub purpose: HashPurpose,
    /// The opening that waits for the result.
    pub opening: OpeningId,
    /// The lobby or draw to hash.
    pub job: HashJob,
    /// The draw's seed, if the job needs one.
    pub seed: Option<Hash>,
}

/// The result of starting a hash job.
pub(super) enum HashJobStatus {
    /// The job ran inline and produced this command.
    Ready(Box<Command>),
    /// The result will arrive through [`Partition::on_hash_result`].
    Pending,
    /// The job cannot run without its draw key.
    KeyMissing,
}

impl<T> Partition<T> {
    /// Runs `job` inline if it is small, and otherwise emits an [`Output::Hash`] to run it on another thread.
    pub(super) fn start_hash_job(&mut self, opening: &OpeningId, job: HashJob) -> HashJobStatus {
        let keys = &self.config.draw_keys;
        let seed = job.needs_seed().map(|needs| keys.seed(&needs.draw_key_id, opening, needs.scheduled_by));
        let seed = match seed.transpose() {
            Ok(seed) => seed,
            Err(fault) => {
                error!(
                    partition = self.id, tenure = self.tenure_id(), %opening, %fault,
                    "cannot run the draw: its key is missing"
                );
                return HashJobStatus::KeyMissing;
            }
        };
        if job.len() <= self.config.hash_inline {
            return HashJobStatus::Ready(Box::new(job.run(seed)));
        }
        let closes_lobby = job.needs_seed().is_none();
        self.backlog.start_hashing(opening, closes_lobby);
        let purpose = HashPurpose::Decision { tenure: self.tenure.nonce() };
        let opening = opening.clone();
        self.outputs.push(Output::Hash(Box::new(HashRequest { purpose, opening, job, seed })));
        HashJobStatus::Pending
    }

    /// Adds the hashes that a caller's command needs. Returns `None` if the command was parked to wait for them.
    pub(super) fn with_hashes(
        &mut self,
        mut submitted: Box<SubmittedCommand<T>>,
    ) -> Option<Box<SubmittedCommand<T>>> {
        let opening = &submitted.opening;
        let command = &submitted.request.command;
        let Some(job) = self.working_copy(opening).opening.hashes_for(command) else {
            return Some(submitted);
        };

        let hashes = if self.backlog.is_hashing(opening) {
            HashJobStatus::Pending
        } else {
            self.start_hash_job(opening, job)
        };
        match hashes {
            HashJobStatus::Ready(command) => submitted.request.command = *command,
            HashJobStatus::Pending => {
                self.backlog.park(Submission::Command(submitted));
                return None;
            }
            // The opening refuses a command that lacks its hashes.
            HashJobStatus::KeyMissing => {}
        }
        Some(submitted)
    }

    /// Handles the result of an [`Output::Hash`]: `result` is the command that the job produced.
    pub fn on_hash_result(
        &mut self,
        purpose: HashPurpose,
        opening: &OpeningId,
        result: Command,
        now: Timestamp,
        random: u64,
    ) {
        self.now = now;
        match purpose {
            HashPurpose::Decision { tenure } if tenure == self.tenure.nonce() => {
                self.decide_hashed(opening, result, now)
            }
            HashPurpose::Fold { offset } if self.pending_draw_offset() == Some(offset) => {
                let numbering = result.drawn().map(|drawn| Arc::clone(&drawn.numbering));
                self.fold_next(numbering, now, random);
                self.fold_queued(now, random);
            }
            _ => {}
        }
    }

    /// Resumes the timer or the queued commands that waited for `result`, the output of a hash job.
    fn decide_hashed(&mut self, opening: &OpeningId, result: Command, now: Timestamp) {
        if !self.backlog.finish_hashing(opening, &result) || !self.is_serving() {
            return;
        }
        // The opening may have been closed while the job ran.
        if self.working_copy(opening).opening.due_at(&result, now).is_some() {
            self.decide_timer(opening, result, now);
        }
        let due = self.working_copy(opening).opening.next_due(now);
        self.working_set.set_timer(opening, due);
        self.decide_backlog(now);
    }
}
