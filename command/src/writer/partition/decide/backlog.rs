//! Commands that have not been decided yet, and the reads among them.

use std::collections::VecDeque;

use hashbrown::HashMap;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_opening::Command;

use crate::writer::ByPriority;
use crate::writer::partition::Submission;

type CommandQueue<T> = VecDeque<Submission<T>>;

/// A partition's undecided commands: first in, first out within each priority. A command that had to wait for
/// a hash job goes back to the front.
#[derive(Debug)]
pub(crate) struct Backlog<T> {
    /// Commands that wait for the writer to catch up, take over or have capacity.
    ready_commands: ByPriority<CommandQueue<T>>,
    /// Openings with a hash job on another thread.
    hash_jobs: HashMap<OpeningId, RunningHashJob<T>>,
}

#[derive(Debug)]
struct RunningHashJob<T> {
    /// Whether the job hashes the lobby in order to close it. If so, all of the opening's commands wait,
    /// because they would change the lobby. Otherwise only commands that perform the draw wait.
    closes_lobby: bool,
    parked_commands: CommandQueue<T>,
}

impl<T> Backlog<T> {
    pub(crate) fn new() -> Self {
        Self { ready_commands: ByPriority::new(VecDeque::new), hash_jobs: HashMap::new() }
    }

    pub(super) fn push_back(&mut self, submitted: Submission<T>) {
        self.ready_commands.get_mut(submitted.priority()).push_back(submitted);
    }

    pub(crate) fn push_front(&mut self, submitted: Submission<T>) {
        self.ready_commands.get_mut(submitted.priority()).push_front(submitted);
    }

    pub(crate) fn pop_front(&mut self) -> Option<Submission<T>> {
        self.ready_commands.high.pop_front().or_else(|| self.ready_commands.low.pop_front())
    }

    pub(crate) fn start_hashing(&mut self, opening: &OpeningId, closes_lobby: bool) {
        self.hash_jobs
            .insert(opening.clone(), RunningHashJob { closes_lobby, parked_commands: VecDeque::new() });
    }

    pub(crate) fn is_hashing(&self, opening: &OpeningId) -> bool {
        self.hash_jobs.contains_key(opening)
    }

    pub(crate) fn is_closing_lobby(&self, opening: &OpeningId) -> bool {
        self.hash_jobs.get(opening).is_some_and(|job| job.closes_lobby)
    }

    /// Holds a command until its opening's hash job finishes.
    pub(crate) fn park(&mut self, submitted: Submission<T>) {
        match self.hash_jobs.get_mut(submitted.opening()) {
            Some(job) => job.parked_commands.push_back(submitted),
            None => self.push_back(submitted),
        }
    }

    /// Adds the hashes in `result` to the commands that waited for them, and requeues those at the front.
    /// Returns false if `opening` has no hash job.
    pub(crate) fn finish_hashing(&mut self, opening: &OpeningId, result: &Command) -> bool {
        let Some(job) = self.hash_jobs.remove(opening) else { return false };
        for mut submitted in job.parked_commands.into_iter().rev() {
            if let Submission::Command(command) = &mut submitted {
                command.request.command.take_hashes(result);
            }
            self.push_front(submitted);
        }
        true
    }

    /// Abandons the hash jobs and requeues all commands when a tenure ends. The `unconfirmed` commands go
    /// first, then those that waited for hashes.
    pub(crate) fn requeue(&mut self, unconfirmed: impl Iterator<Item = Submission<T>>) {
        let parked = std::mem::take(&mut self.hash_jobs).into_values().flat_map(|job| job.parked_commands);
        let ByPriority { high, low } = std::mem::take(&mut self.ready_commands);
        for mut submitted in unconfirmed.chain(parked).chain(high).chain(low) {
            // Discard the command's lobby hashes, because the lobby may change before the next tenure closes
            // it.
            if let Submission::Command(command) = &mut submitted {
                command.request.command.drop_hashes();
            }
            self.push_back(submitted);
        }
    }

    pub(crate) fn next_timeout(&self) -> Timestamp {
        let queues = self
            .hash_jobs
            .values()
            .map(|job| &job.parked_commands)
            .chain([&self.ready_commands.high, &self.ready_commands.low]);
        queues.filter_map(VecDeque::front).map(Submission::patience_until).min().unwrap_or(Timestamp::MAX)
    }

    pub(crate) fn pop_timed_out(&mut self, now: Timestamp) -> Option<Submission<T>> {
        let ByPriority { high, low } = &mut self.ready_commands;
        let mut queues = self.hash_jobs.values_mut().map(|job| &mut job.parked_commands).chain([high, low]);
        queues.find_map(|queue| queue.pop_front_if(|oldest| oldest.patience_until() <= now))
    }
}
