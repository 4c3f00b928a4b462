//! Connections on which nothing moves are given up.
//!
//! Each has one slow clock for as long as it lasts. hyper would have a timer
//! for each request, which is an allocation and a lock for every join, and
//! none for who never sends a first byte.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Interval, MissedTickBehavior, interval_at};

/// How often a connection looks whether anything moves.
const CHECK_INTERVAL: Duration = Duration::from_secs(15);
/// The same for one that has to make room soon.
const SHORT_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// For how many looks a connection may be silent until its first request is
/// there whole.
const FIRST_REQUEST_TIMEOUT_TICKS: u32 = 2;
/// The same from an answer to the next request: longer than proxies keep
/// connections that they do not use (Caddy two minutes, others less), or one
/// would end under a request now and then. Streams of events send something
/// every 15 seconds.
const KEEP_ALIVE_TIMEOUT_TICKS: u32 = 10;
/// The same while there is something to send that the reader does not take.
const WRITE_TIMEOUT_TICKS: u32 = 4;
/// The same while we owe an answer: longer than `http.timeout_s` can be.
const RESPONSE_TIMEOUT_TICKS: u32 = 41;

/// Whether a request came whole and its answer has not begun.
#[derive(Debug, Clone, Default)]
pub(crate) struct PendingRequestFlag(Arc<AtomicBool>);

impl PendingRequestFlag {
    /// Notes that a request is there, or that an answer is on its way.
    pub(crate) fn set(&self, is_pending: bool) {
        self.0.store(is_pending, Ordering::Relaxed);
    }
}

/// A connection that is given up when nothing moves on it.
#[derive(Debug)]
pub(crate) struct IdleTimeoutStream<S> {
    stream: S,
    short_lived: bool,
    ticker: Interval,
    /// How many looks ago something was sent last.
    idle_ticks: u32,
    /// Whether anything was ever sent.
    has_sent: bool,
    /// Whether what is to be sent cannot be.
    is_write_blocked: bool,
    pending_request: PendingRequestFlag,
}

impl<S> IdleTimeoutStream<S> {
    /// Gives `stream` up in a few seconds if it is `hurried`, else in minutes.
    pub(crate) fn new(stream: S, short_lived: bool) -> Self {
        let interval = if short_lived { SHORT_CHECK_INTERVAL } else { CHECK_INTERVAL };
        let mut ticker = interval_at(Instant::now() + interval, interval);
        // Who could not answer while this process stood still was not silent.
        ticker.set_missed_tick_behavior(MissedTickBehavior::Delay);
        metrics::gauge!("usher_connections").increment(1.0);
        let pending_request = PendingRequestFlag::default();
        Self {
            stream,
            short_lived,
            ticker,
            idle_ticks: 0,
            has_sent: false,
            is_write_blocked: false,
            pending_request,
        }
    }

    pub(crate) fn is_short_lived(&self) -> bool {
        self.short_lived
    }

    /// Where to note when a request is there.
    pub(crate) fn pending_request(&self) -> &PendingRequestFlag {
        &self.pending_request
    }

    /// Whose turn it is, as a fault of theirs, and how long it may take them.
    fn current_timeout(&self) -> (&'static str, u32) {
        if self.is_write_blocked {
            ("timed out writing to the client", WRITE_TIMEOUT_TICKS)
        } else if self.pending_request.0.load(Ordering::Relaxed) {
            ("timed out waiting for the response", RESPONSE_TIMEOUT_TICKS)
        } else if self.has_sent {
            ("timed out waiting for the next request", KEEP_ALIVE_TIMEOUT_TICKS)
        } else {
            ("timed out waiting for a complete request", FIRST_REQUEST_TIMEOUT_TICKS)
        }
    }

    /// Waits on, or fails if that took too long.
    fn poll_timeout<T>(&mut self, context: &mut Context<'_>) -> Poll<io::Result<T>> {
        loop {
            ready!(self.ticker.poll_tick(context));
            self.idle_ticks += 1;
            let (fault, max_ticks) = self.current_timeout();
            if self.idle_ticks >= max_ticks {
                return Poll::Ready(Err(io::Error::new(io::ErrorKind::TimedOut, fault)));
            }
        }
    }

    /// Passes on what became of sending.
    fn track_write<T>(
        &mut self,
        context: &mut Context<'_>,
        sent: Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        // Now the reader is waited for, and not for what came before.
        if !self.is_write_blocked || sent.is_ready() {
            self.idle_ticks = 0;
        }
        self.is_write_blocked = sent.is_pending();
        if self.is_write_blocked {
            return self.poll_timeout(context);
        }
        self.has_sent = true;
        self.pending_request.set(false);
        sent
    }
}

impl<S> Drop for IdleTimeoutStream<S> {
    fn drop(&mut self) {
        metrics::gauge!("usher_connections").decrement(1.0);
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for IdleTimeoutStream<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        match Pin::new(&mut self.stream).poll_read(context, buffer) {
            Poll::Pending => self.poll_timeout(context),
            read => read,
        }
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for IdleTimeoutStream<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let sent = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.track_write(context, sent)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let sent = Pin::new(&mut self.stream).poll_write_vectored(context, slices);
        self.track_write(context, sent)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream, duplex};

    use super::*;

    fn connection(short_lived: bool) -> (IdleTimeoutStream<DuplexStream>, DuplexStream) {
        let (ours, theirs) = duplex(1_000);
        (IdleTimeoutStream::new(ours, short_lived), theirs)
    }

    /// Reads until the connection is given up; after how many seconds, and why.
    async fn read_until_timeout(connection: &mut IdleTimeoutStream<DuplexStream>) -> (u64, String) {
        let started = Instant::now();
        loop {
            match connection.read(&mut [0; 100]).await {
                Ok(length) => assert_ne!(length, 0, "they are still there"),
                Err(fault) => {
                    assert_eq!(fault.kind(), io::ErrorKind::TimedOut);
                    return (started.elapsed().as_secs(), fault.to_string());
                }
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn who_asks_for_nothing_is_given_up_soon_and_sooner_where_there_is_little_room() {
        for (short_lived, after_s) in [(false, 30), (true, 2)] {
            let (mut connection, _theirs) = connection(short_lived);
            assert_eq!(
                read_until_timeout(&mut connection).await,
                (after_s, "timed out waiting for a complete request".to_owned())
            );
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_request_that_comes_byte_by_byte_gains_no_time() {
        let (mut connection, mut theirs) = connection(false);
        let slow = tokio::spawn(async move {
            while theirs.write_all(b"x").await.is_ok() {
                tokio::time::sleep(Duration::from_secs(1)).await;
            }
        });
        assert_eq!(read_until_timeout(&mut connection).await.0, 30);
        drop(connection);
        slow.await.unwrap();
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_is_kept_for_a_next_request_longer_than_proxies_keep_it() {
        let (mut connection, _theirs) = connection(false);
        connection.write_all(b"an answer").await.unwrap();
        assert_eq!(
            read_until_timeout(&mut connection).await,
            (150, "timed out waiting for the next request".to_owned())
        );
    }

    #[tokio::test(start_paused = true)]
    async fn who_waits_for_our_answer_is_not_given_up_for_it() {
        let (mut connection, _theirs) = connection(false);
        connection.pending_request().set(true);
        let longest = Duration::from_secs(600);
        assert!(tokio::time::timeout(longest, connection.read(&mut [0; 100])).await.is_err(), "it lasts");
        connection.write_all(b"an answer").await.unwrap();
        assert_eq!(read_until_timeout(&mut connection).await.1, "timed out waiting for the next request");
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_that_sends_something_now_and_then_lasts() {
        let (connection, mut theirs) = connection(false);
        let (mut reading, mut writing) = tokio::io::split(connection);
        let ended = tokio::spawn(async move { reading.read(&mut [0; 100]).await });
        for _ in 0..1_000 {
            writing.write_all(b"beat").await.unwrap();
            theirs.read_exact(&mut [0; 4]).await.unwrap();
            tokio::time::sleep(Duration::from_secs(15)).await;
        }
        assert!(!ended.is_finished());
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_whose_reader_takes_nothing_fails_after_a_while() {
        let (mut connection, _reader) = connection(false);
        // However long the answer took before.
        connection.pending_request().set(true);
        tokio::time::timeout(Duration::from_secs(200), connection.read(&mut [0; 100])).await.unwrap_err();
        let started = Instant::now();
        let failed = connection.write_all(&[0; 1_001]).await.unwrap_err();
        assert_eq!(failed.kind(), io::ErrorKind::TimedOut);
        assert!((45..=60).contains(&started.elapsed().as_secs()), "{:?}", started.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn one_that_takes_a_little_now_and_then_goes_on() {
        let (mut connection, mut reader) = connection(false);
        let slow = tokio::spawn(async move {
            let mut taken = 0;
            while taken < 10_000 {
                tokio::time::sleep(Duration::from_secs(44)).await;
                taken += reader.read(&mut [0; 500]).await.unwrap();
            }
        });
        connection.write_all(&[0; 10_000]).await.unwrap();
        slow.await.unwrap();
    }
}
