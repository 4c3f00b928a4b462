//! Reads from an opening on its writer. A read waits in the same queues as a command, but appends nothing.

use std::fmt;

use tokio::sync::oneshot;
use usher_events::ids::OpeningId;
use usher_log::record::Offset;
use usher_opening::{Opening, Refusal};

use super::reply_to::{Caller, ReplyTo};
use super::{Overloaded, Priority, Reply, Writers};

/// How a partition runs the read of the caller `T`, who keeps the value until the reply.
pub(super) type Reader<T> = fn(&mut T, &Opening) -> Result<(), Refusal>;

/// A read whose value's type the writer does not know.
pub(super) trait AnyRead: Send {
    /// Reads the value. It runs again if the tenure ends before the reply.
    fn run(&mut self, opening: &Opening) -> Result<(), Refusal>;

    /// Sends the value if `reply` says that the state it came from is durable, and otherwise `reply`.
    fn finish(self: Box<Self>, reply: Reply);
}

impl fmt::Debug for dyn AnyRead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Read")
    }
}

struct TypedRead<V, F> {
    read: F,
    value: Option<V>,
    sender: oneshot::Sender<Result<(V, Offset), Reply>>,
}

impl<V: Send, F: Fn(&Opening) -> Result<V, Refusal> + Send> AnyRead for TypedRead<V, F> {
    fn run(&mut self, opening: &Opening) -> Result<(), Refusal> {
        self.value = Some((self.read)(opening)?);
        Ok(())
    }

    fn finish(self: Box<Self>, reply: Reply) {
        let result = match (reply, self.value) {
            (Reply::Done { position, .. }, Some(value)) => Ok((value, position)),
            (Reply::Done { .. }, None) => Err(Reply::Unknown),
            (failure, _) => Err(failure),
        };
        drop(self.sender.send(result));
    }
}

impl ReplyTo {
    pub(super) fn read(&mut self, opening: &Opening) -> Result<(), Refusal> {
        match &mut self.caller {
            Caller::Read(read) => read.run(opening),
            Caller::Command { .. } => Ok(()),
        }
    }
}

impl Writers {
    /// Runs `read` on the opening's writer, and returns its result once the state that it saw is durable. A failure
    /// is the reply that a command would have got.
    ///
    /// A read appends no record to prove ownership. Like a view's result, it holds at the returned position.
    pub(crate) async fn read<V: Send + 'static>(
        &self,
        opening: &OpeningId,
        priority: Priority,
        read: impl Fn(&Opening) -> Result<V, Refusal> + Send + 'static,
    ) -> Result<(V, Offset), Result<Reply, Overloaded>> {
        let (sender, receiver) = oneshot::channel();
        let read = Box::new(TypedRead { read, value: None, sender });

        self.submit_read(opening.clone(), priority, read).map_err(Err)?;
        receiver.await.unwrap_or(Err(Reply::Unknown)).map_err(Ok)
    }
}
