//! What a writer replies.

use usher_log::record::Offset;
use usher_opening::{CommandResult, Refusal};

use super::{HallAnswer, Owner, ReservedCommand};

/// The outcome of a submitted command.
#[derive(Debug, Clone)]
pub enum Reply {
    /// The command was accepted and is durable, now or from an earlier attempt.
    Done {
        /// Whether this attempt applied the command, rather than an earlier one with the same id.
        created: bool,
        /// The current state of the affected resource.
        resource: Box<CommandResult>,
        /// The log position at which this reply describes the opening's state.
        position: Offset,
    },
    /// The command was refused. The same command may be accepted later.
    Refused {
        /// The reason for the refusal.
        refusal: Box<Refusal>,
        /// The log position at which this reply describes the opening's state.
        position: Offset,
    },
    /// The command may or may not have been applied. Retry it with the same id.
    Unknown,
    /// Another instance owns the partition.
    Elsewhere(Owner),
    /// The command takes hall time, so the other partitions must be asked. [`Writers::decide`](super::Writers::decide)
    /// does that, and never returns this.
    Reserved(Box<ReservedCommand>),
    /// The reply to a question from another partition.
    Answered(Box<HallAnswer>),
}

impl Reply {
    /// A one-word label for the outcome, for traces and metrics.
    pub(crate) fn outcome(&self) -> &'static str {
        match self {
            Self::Done { .. } => "done",
            Self::Refused { refusal, .. } => refusal.kind(),
            Self::Unknown => "unknown",
            Self::Elsewhere(_) => "elsewhere",
            Self::Reserved(_) => "reserved",
            Self::Answered(_) => "answered",
        }
    }
}
