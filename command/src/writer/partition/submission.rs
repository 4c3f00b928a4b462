//! What callers send to a partition and wait for: commands, reads and questions.

use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_opening::{Command, Request};

use crate::writer::reads::AnyRead;
use crate::writer::{HallClearance, HallQuestion, Priority, Read, ReadValue};

/// A command and its caller. It is passed in a box, because it is large and moves through several queues.
#[derive(Debug)]
pub struct SubmittedCommand<T> {
    /// The opening that the command targets.
    pub opening: OpeningId,
    /// The command with its id and actor.
    pub request: Request,
    /// The other partitions' answers, if the command was returned as [`Reserved`](crate::writer::Reply::Reserved).
    pub clearance: Option<Box<HallClearance>>,
    /// When the caller stops waiting.
    pub patience_until: Timestamp,
    /// Where to send the reply.
    pub reply_to: T,
}

/// A read of an opening's state, and its caller.
#[derive(Debug)]
pub struct SubmittedRead<T> {
    pub(super) opening: OpeningId,
    pub(in crate::writer) priority: Priority,
    pub(super) proves_ownership: bool,
    pub(super) read: Box<dyn AnyRead>,
    patience_until: Timestamp,
    pub(super) reply_to: T,
}

impl<T> SubmittedRead<T> {
    /// Prepares `read` for a caller who waits until `patience_until`, and returns where its value will be.
    pub fn new<V: Send + 'static>(
        opening: OpeningId,
        read: Read<V>,
        patience_until: Timestamp,
        reply_to: T,
    ) -> (Box<Self>, ReadValue<V>) {
        let Read { priority, proves_ownership, .. } = read;
        let (read, value) = read.erase();
        (Box::new(Self { opening, priority, proves_ownership, read, patience_until, reply_to }), value)
    }
}

/// Another partition's question, and its caller.
#[derive(Debug)]
pub struct SubmittedQuestion<T> {
    /// The question.
    pub question: HallQuestion,
    /// When the caller stops waiting.
    pub patience_until: Timestamp,
    /// Where to send the reply.
    pub reply_to: T,
}

/// All kinds wait for a takeover, for their turn and for durability in the same queues.
#[derive(Debug)]
pub(crate) enum Submission<T> {
    Command(Box<SubmittedCommand<T>>),
    Read(Box<SubmittedRead<T>>),
    Question(Box<SubmittedQuestion<T>>),
}

impl<T> Submission<T> {
    pub(super) fn opening(&self) -> &OpeningId {
        match self {
            Self::Command(command) => &command.opening,
            Self::Read(read) => &read.opening,
            Self::Question(asked) => &asked.question.opening,
        }
    }

    pub(super) fn priority(&self) -> Priority {
        match self {
            Self::Command(command) => Priority::for_command(&command.request.command),
            Self::Read(read) => read.priority,
            Self::Question(_) => Priority::High,
        }
    }

    pub(super) fn patience_until(&self) -> Timestamp {
        match self {
            Self::Command(command) => command.patience_until,
            Self::Read(read) => read.patience_until,
            Self::Question(asked) => asked.patience_until,
        }
    }

    pub(super) fn request(&self) -> Option<&Request> {
        match self {
            Self::Command(command) => Some(&command.request),
            Self::Read(_) | Self::Question(_) => None,
        }
    }

    pub(super) fn command(&self) -> Option<&Command> {
        self.request().map(|request| &request.command)
    }

    pub(super) fn reply_to(&self) -> &T {
        match self {
            Self::Command(command) => &command.reply_to,
            Self::Read(read) => &read.reply_to,
            Self::Question(asked) => &asked.reply_to,
        }
    }

    pub(super) fn into_reply_to(self) -> T {
        match self {
            Self::Command(command) => command.reply_to,
            Self::Read(read) => read.reply_to,
            Self::Question(asked) => asked.reply_to,
        }
    }
}
