//! Hashing lobbies and draws. Small jobs run inline. Large ones run on another thread while the partition continues.

use std::sync::Arc;

use tracing::error;
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_opening::{Command, HashJob};

use super::log_target::HASHING;
use super::{Output, Partition, Submitted};

/// What a hash job is for. Its result is valid for nothing else.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HashesFor {
    /// A writer's decision.
    Decision {
        /// The random number of the tenure's takeover.
        tenure: u64,
    },
    /// A follower's fold of a draw.
    Fold {
        /// The offset of the draw's record.
        offset: Offset,
    },
}

/// A hash job to run on another thread.
#[derive(Debug)]
pub struct HashOrder {
    /// What the result is for.
    pub purpose: HashesFor,
    /// The opening that waits for the result.
    pub opening: OpeningId,
    /// What to hash.
    pub job: HashJob,
    /// The draw's seed, if the job needs one.
    pub seed: Option<Hash>,
}

/// The result of starting a hash job.
pub(super) enum Hashes {
    /// The job ran inline and produced this command.
    Ready(Box<Command>),
    /// The result will arrive through [`Partition::hashed`].
    Pending,
    /// The job cannot run without its draw key.
    KeyMissing,
}

impl<T> Partition<T> {
    /// Runs `job` inline if it is small, and otherwise asks the driver to run it.
    pub(super) fn hash(&mut self, opening: &OpeningId, job: HashJob) -> Hashes {
        let keys = &self.config.draw_keys;
        let seed = job.needs_seed().map(|needs| keys.seed(&needs.draw_key_id, opening, needs.scheduled_by));
        let seed = match seed.transpose() {
            Ok(seed) => seed,
            Err(fault) => {
                error!(target: HASHING, %opening, %fault, "cannot run the draw: its key is missing");
                return Hashes::KeyMissing;
            }
        };
        if job.len() <= self.config.hash_inline {
            return Hashes::Ready(Box::new(job.run(seed)));
        }
        let closes_lobby = job.needs_seed().is_none();
        self.backlog.start_hashing(opening, closes_lobby);
        let (purpose, opening) = (HashesFor::Decision { tenure: self.reign.drawn() }, opening.clone());
        self.outputs.push(Output::Hash(Box::new(HashOrder { purpose, opening, job, seed })));
        Hashes::Pending
    }

    /// Adds the hashes that a caller's command needs. Returns `None` if the command was parked to wait for them.
    pub(super) fn with_hashes(&mut self, mut submitted: Box<Submitted<T>>) -> Option<Box<Submitted<T>>> {
        let (opening, command) = (&submitted.opening, &submitted.request.command);
        let Some(job) = self.working_copy(opening).opening.hashes_for(command) else {
            return Some(submitted);
        };
        let hashes = if self.backlog.is_hashing(opening) { Hashes::Pending } else { self.hash(opening, job) };
        match hashes {
            Hashes::Ready(command) => submitted.request.command = *command,
            Hashes::Pending => {
                self.backlog.park(submitted);
                return None;
            }
            // The opening refuses a command that lacks its hashes.
            Hashes::KeyMissing => {}
        }
        Some(submitted)
    }

    /// Handles the result of an [`Output::Hash`]: `made` is the command that the job produced.
    pub fn hashed(
        &mut self,
        purpose: HashesFor,
        opening: &OpeningId,
        made: Command,
        now: Timestamp,
        random: u64,
    ) {
        match purpose {
            HashesFor::Decision { tenure } if tenure == self.reign.drawn() => {
                self.decide_hashed(opening, made, now)
            }
            HashesFor::Fold { offset } if self.held_up() == Some(offset) => {
                let numbering = made.drawn().map(|drawn| Arc::clone(&drawn.numbering));
                self.fold_next(numbering, now, random);
                self.fold_queued(now, random);
            }
            _ => {}
        }
    }

    /// Resumes the timer or the parked commands that waited for `result`.
    fn decide_hashed(&mut self, opening: &OpeningId, result: Command, now: Timestamp) {
        if !self.backlog.finish_hashing(opening, &result) || !self.serving() {
            return;
        }
        // The opening may have been closed while the job ran.
        if self.working_copy(opening).opening.due_at(&result, now).is_some() {
            self.decide_timer(opening, result, now);
        }
        let due = self.working_copy(opening).opening.next_due(now);
        self.working.set_timer(opening, due);
        self.decide_waiting(now);
    }
}
