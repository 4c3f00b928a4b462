//! Closes idle connections.
//!
//! Each connection has one slow timer for its whole life. hyper's timeouts would need a timer per request,
//! which costs an allocation and a lock for every join, and would not cover a client that never sends a first
//! byte.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Interval, MissedTickBehavior, interval_at};

/// How often a connection checks whether it is idle.
const IDLE_CHECK_INTERVAL: Duration = Duration::from_secs(15);
/// The idle check interval for a connection accepted near the connection limit.
const SHORT_LIVED_IDLE_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The number of idle checks within which the first request must arrive completely.
const FIRST_REQUEST_TIMEOUT_TICKS: u32 = 2;
/// The number of idle checks allowed between a response and the next request. This is longer than proxies
/// keep idle connections (Caddy two minutes, others less), or a connection could close just as a request is
/// sent. Event streams send something every 15 seconds.
const KEEP_ALIVE_TIMEOUT_TICKS: u32 = 10;
/// The number of idle checks allowed while the client does not read pending output.
const WRITE_TIMEOUT_TICKS: u32 = 4;
/// The number of idle checks allowed while a response is pending; longer than the maximum `http.timeout_s`.
const RESPONSE_TIMEOUT_TICKS: u32 = 41;

/// Whether a connection has received a request whose response has not started.
#[derive(Debug, Clone, Default)]
pub(crate) struct PendingRequestFlag(Arc<AtomicBool>);

impl PendingRequestFlag {
    /// Sets the flag when a request arrives, and clears it when the response starts.
    pub(crate) fn set(&self, is_pending: bool) {
        self.0.store(is_pending, Ordering::Relaxed);
    }
}

/// A connection that fails with a timeout when it is idle for too long.
#[derive(Debug)]
pub(crate) struct IdleTimeoutStream<S> {
    stream: S,
    short_lived: bool,
    ticker: Interval,
    /// The number of idle checks since the last write.
    idle_ticks: u32,
    /// Whether anything has been written to this connection.
    has_written: bool,
    /// Whether a write is waiting for the client to read.
    is_write_blocked: bool,
    pending_request: PendingRequestFlag,
}

impl<S> IdleTimeoutStream<S> {
    /// Wraps `stream`, which times out within seconds if it is `short_lived`, and otherwise within minutes.
    pub(crate) fn new(stream: S, short_lived: bool) -> Self {
        let interval = if short_lived { SHORT_LIVED_IDLE_CHECK_INTERVAL } else { IDLE_CHECK_INTERVAL };
        let mut ticker = interval_at(Instant::now() + interval, interval);
        // Time during which this process was suspended must not count as the client being idle.
        ticker.set_missed_tick_behavior(MissedTickBehavior::Delay);
        metrics::gauge!("usher_connections").increment(1.0);
        let pending_request = PendingRequestFlag::default();
        Self {
            stream,
            short_lived,
            ticker,
            idle_ticks: 0,
            has_written: false,
            is_write_blocked: false,
            pending_request,
        }
    }

    pub(crate) fn is_short_lived(&self) -> bool {
        self.short_lived
    }

    /// The flag that the request handler sets when a request arrives.
    pub(crate) fn pending_request(&self) -> &PendingRequestFlag {
        &self.pending_request
    }

    /// Returns the error message and the limit, in idle checks, for whatever the connection is waiting for.
    fn current_timeout(&self) -> (&'static str, u32) {
        if self.is_write_blocked {
            ("timed out writing to the client", WRITE_TIMEOUT_TICKS)
        } else if self.pending_request.0.load(Ordering::Relaxed) {
            ("timed out waiting for the response", RESPONSE_TIMEOUT_TICKS)
        } else if self.has_written {
            ("timed out waiting for the next request", KEEP_ALIVE_TIMEOUT_TICKS)
        } else {
            ("timed out waiting for a complete request", FIRST_REQUEST_TIMEOUT_TICKS)
        }
    }

    /// Stays pending until the connection has been idle for too long, and then fails.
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

    /// Updates the idle state with the result of a write, and returns that result.
    fn track_write<T>(
        &mut self,
        context: &mut Context<'_>,
        sent: Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        // Reset the idle count, so that earlier idle time does not count towards a blocked write's timeout.
        if !self.is_write_blocked || sent.is_ready() {
            self.idle_ticks = 0;
        }
        self.is_write_blocked = sent.is_pending();
        if self.is_write_blocked {
            return self.poll_timeout(context);
        }
        self.has_written = true;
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

    /// Reads until the connection times out, and returns the elapsed seconds and the error message.
    async fn read_until_timeout(connection: &mut IdleTimeoutStream<DuplexStream>) -> (u64, String) {
        let started = Instant::now();
        loop {
            match connection.read(&mut [0; 100]).await {
                Ok(length) => assert_ne!(length, 0, "the peer must not close the connection"),
                Err(fault) => {
                    assert_eq!(fault.kind(), io::ErrorKind::TimedOut);
                    return (started.elapsed().as_secs(), fault.to_string());
                }
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_silent_connection_times_out_and_does_so_sooner_if_it_is_short_lived() {
        for (short_lived, after_s) in [(false, 30), (true, 2)] {
            let (mut connection, _theirs) = connection(short_lived);
            assert_eq!(
                read_until_timeout(&mut connection).await,
                (after_s, "timed out waiting for a complete request".to_owned())
            );
        }
    }

    #[tokio::test(start_paused = true)]
    async fn sending_a_request_byte_by_byte_does_not_extend_the_timeout() {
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
    async fn the_keep_alive_timeout_is_longer_than_that_of_proxies() {
        let (mut connection, _theirs) = connection(false);
        connection.write_all(b"an answer").await.unwrap();
        assert_eq!(
            read_until_timeout(&mut connection).await,
            (150, "timed out waiting for the next request".to_owned())
        );
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_does_not_time_out_while_its_response_is_pending() {
        let (mut connection, _theirs) = connection(false);
        connection.pending_request().set(true);
        let longest = Duration::from_secs(600);
        assert!(
            tokio::time::timeout(longest, connection.read(&mut [0; 100])).await.is_err(),
            "the read must stay pending"
        );
        connection.write_all(b"an answer").await.unwrap();
        assert_eq!(read_until_timeout(&mut connection).await.1, "timed out waiting for the next request");
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_with_periodic_writes_does_not_time_out() {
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
    async fn a_write_times_out_if_the_client_reads_nothing() {
        let (mut connection, _reader) = connection(false);
        // The time spent waiting for the response does not count towards the write timeout.
        connection.pending_request().set(true);
        tokio::time::timeout(Duration::from_secs(200), connection.read(&mut [0; 100])).await.unwrap_err();
        let started = Instant::now();
        let failed = connection.write_all(&[0; 1_001]).await.unwrap_err();
        assert_eq!(failed.kind(), io::ErrorKind::TimedOut);
        assert!((45..=60).contains(&started.elapsed().as_secs()), "{:?}", started.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn a_slow_reader_that_makes_progress_does_not_time_out() {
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
