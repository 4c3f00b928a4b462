//! What a task is working for, such as a request. The binary's log format adds it to each of the task's lines.
//!
//! This is a task-local value rather than a `tracing` span. A subscriber formats a span's fields when the span is
//! created, which every join would pay for although it logs nothing, and a log filter can disable a span.

use std::sync::Arc;

use tokio::task::JoinHandle;
use usher_events::ids::OpeningId;

tokio::task_local! {
    static CURRENT: LogContext;
}

/// The fields that all log lines of a piece of work share. Cheap to clone. The default has none.
#[derive(Debug, Clone, Default)]
pub struct LogContext(Option<Arc<Work>>);

#[derive(Debug)]
enum Work {
    Request { id: Box<str>, opening: Box<str> },
    Opening(OpeningId),
    Partition(u32),
    Projection { name: &'static str, partition: u32 },
    Webhooks { receiver: Box<str> },
}

/// The value of a field in a [`LogContext`].
#[derive(Debug)]
pub enum LogValue<'a> {
    Text(&'a str),
    Number(u32),
    Opening(OpeningId),
}

impl LogContext {
    fn new(work: Work) -> Self {
        Self(Some(Arc::new(work)))
    }

    /// The context of a request. `opening` may be any text from its path: only a valid id is logged.
    pub fn request(id: &str, opening: &str) -> Self {
        Self::new(Work::Request { id: id.into(), opening: opening.into() })
    }

    pub fn opening(opening: &OpeningId) -> Self {
        Self::new(Work::Opening(opening.clone()))
    }

    pub fn partition(partition: u32) -> Self {
        Self::new(Work::Partition(partition))
    }

    pub fn projection(name: &'static str, partition: u32) -> Self {
        Self::new(Work::Projection { name, partition })
    }

    pub fn webhooks(receiver: &str) -> Self {
        Self::new(Work::Webhooks { receiver: receiver.into() })
    }

    /// The context of the innermost scope that the caller runs in.
    pub fn current() -> Self {
        CURRENT.try_with(Self::clone).unwrap_or_default()
    }

    /// Runs `future` in this context.
    pub fn scope<F: Future>(self, future: F) -> impl Future<Output = F::Output> {
        CURRENT.scope(self, future)
    }

    /// Calls `work` in this context.
    pub fn sync_scope<T>(self, work: impl FnOnce() -> T) -> T {
        CURRENT.sync_scope(self, work)
    }

    pub fn request_id(&self) -> Option<&str> {
        match self.0.as_deref()? {
            Work::Request { id, .. } => Some(id),
            _ => None,
        }
    }

    /// The names and values to add to a log line.
    pub fn fields(&self) -> Vec<(&'static str, LogValue<'_>)> {
        let Some(work) = self.0.as_deref() else { return Vec::new() };
        match work {
            Work::Request { id, opening } => {
                let mut fields = vec![("request", LogValue::Text(id))];
                fields.extend(OpeningId::new(opening).map(|opening| ("opening", LogValue::Opening(opening))));
                fields
            }
            Work::Opening(opening) => vec![("opening", LogValue::Opening(opening.clone()))],
            Work::Partition(partition) => vec![("partition", LogValue::Number(*partition))],
            Work::Projection { name, partition } => {
                vec![("projection", LogValue::Text(name)), ("partition", LogValue::Number(*partition))]
            }
            Work::Webhooks { receiver } => vec![("receiver", LogValue::Text(receiver))],
        }
    }
}

/// Like [`tokio::spawn`], but the task keeps the caller's [`LogContext`].
pub fn spawn_in_context<F>(future: F) -> JoinHandle<F::Output>
where
    F: Future + Send + 'static,
    F::Output: Send + 'static,
{
    tokio::spawn(LogContext::current().scope(future))
}

/// Like [`tokio::task::spawn_blocking`], but `work` keeps the caller's [`LogContext`].
pub fn spawn_blocking_in_context<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> JoinHandle<T> {
    let context = LogContext::current();
    tokio::task::spawn_blocking(move || context.sync_scope(work))
}
