//! The return path from a writer to the caller of a command or a read.

use tokio::sync::{OwnedSemaphorePermit, oneshot};
use usher_events::ids::CommandId;
use usher_telemetry::LogContext;
use usher_telemetry::{Stage, Step};

use super::Reply;

/// The channel for a reply. It also holds the caller's mailbox permit.
#[derive(Debug)]
pub(super) struct ReplyTo {
    sender: oneshot::Sender<Reply>,
    /// The trace step for the writer's work, if the command is traced.
    trace_step: Option<Step>,
    pub(super) log_context: LogContext,
    _permit: OwnedSemaphorePermit,
}

impl ReplyTo {
    pub(super) fn new(sender: oneshot::Sender<Reply>, permit: OwnedSemaphorePermit) -> Self {
        Self { sender, trace_step: None, log_context: LogContext::current(), _permit: permit }
    }

    /// Starts the command's trace step for the writer. Called when the writer's thread takes the command.
    pub(super) fn begin_trace_step(&mut self, command: CommandId) {
        self.trace_step = Step::begin(command, Stage::Writer);
    }

    /// Sends the reply. It does not matter if the caller has gone, because the log holds the result.
    pub(super) fn send(self, reply: Reply) {
        if let Some(step) = self.trace_step {
            step.end(reply.outcome(), matches!(reply, Reply::Unknown));
        }

        drop(self.sender.send(reply));
    }
}
