//! Writes events to standard output as JSON lines. That takes almost as long as deriving them, so one batch is
//! written on another thread while the next is collected.

use std::io::{self, Write};
use std::mem;
use std::os::fd::AsFd;

use tokio::io::Interest;
use tokio::net::unix::pipe;
use tokio::task::{JoinHandle, spawn_blocking};
use usher_stream::cursor::ResumableEvent;

const BATCH_EVENTS: usize = 1024;
/// The number of events per write: roughly what fits into a pipe's buffer. Each write ends with a complete line.
const EVENTS_PER_WRITE: usize = 100;

#[derive(Default)]
pub(super) struct Output {
    batch: Vec<ResumableEvent>,
    writing: Option<JoinHandle<io::Result<()>>>,
}

impl Output {
    pub(super) fn add(&mut self, events: impl Iterator<Item = ResumableEvent>) {
        self.batch.extend(events);
    }

    /// Starts writing the batch if it is full. Waits for the previous one first, which bounds memory.
    pub(super) async fn write_if_full(&mut self) -> io::Result<()> {
        if self.batch.len() < BATCH_EVENTS { Ok(()) } else { self.start_writing().await }
    }

    /// Writes all events that were added.
    pub(super) async fn flush(&mut self) -> io::Result<()> {
        self.start_writing().await?;
        self.finish_writing().await
    }

    async fn start_writing(&mut self) -> io::Result<()> {
        // Take the batch before waiting, so that it is dropped if the previous write failed.
        let batch = mem::take(&mut self.batch);
        self.finish_writing().await?;
        self.writing = Some(spawn_blocking(move || write_lines(&batch)));
        Ok(())
    }

    async fn finish_writing(&mut self) -> io::Result<()> {
        match self.writing.take() {
            Some(writing) => writing.await?,
            None => Ok(()),
        }
    }
}

fn write_lines(events: &[ResumableEvent]) -> io::Result<()> {
    let mut lines = Vec::new();
    for chunk in events.chunks(EVENTS_PER_WRITE) {
        lines.clear();
        for event in chunk {
            serde_json::to_writer(&mut lines, event)?;
            lines.push(b'\n');
        }
        io::stdout().write_all(&lines)?;
    }
    io::stdout().flush()
}

/// Completes when standard output is a pipe and its reader has closed it, and never for a regular file. This lets
/// `--follow` exit while it has no events to print, when no write would fail.
pub(super) async fn closed() {
    // Use the unchecked constructor, because the checked one would make the pipe non-blocking for `write_lines` too.
    if let Ok(output) =
        io::stdout().as_fd().try_clone_to_owned().and_then(pipe::Sender::from_owned_fd_unchecked)
        && output.ready(Interest::ERROR).await.is_ok()
    {
        return;
    }
    std::future::pending::<()>().await;
}
