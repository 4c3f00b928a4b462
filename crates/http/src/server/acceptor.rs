//! Accepts connections, or rejects them immediately at the connection limit.

use std::fmt::Write as _;
use std::io::{self, ErrorKind, Read, Write};
use std::net::SocketAddr;
use std::time::Duration;

use axum::response::IntoResponse;
use axum::serve::Listener;
use tokio::net::{TcpListener, TcpStream};

use super::connection_limit::{ConnectionAllowance, ConnectionLimit, OverloadState};
use crate::cors::allow_any_origin;
use crate::idle_timeout::IdleTimeoutStream;
use crate::operations::Readiness;
use crate::problem::{Problem, ProblemType};

/// The delay before retrying a failed `accept`.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);
/// The `Retry-After` for a rejected connection.
const RETRY_AFTER: Duration = Duration::from_secs(10);

const FILE_LIMIT_MESSAGE: &str =
    "the open file limit is reached; raise it (`ulimit -Hn`, or LimitNOFILE in systemd)";

/// A listener that enforces the connection limit.
#[derive(Debug)]
pub(super) struct Acceptor {
    listener: TcpListener,
    connection_limit: ConnectionLimit,
    overload: OverloadState,
}

impl Acceptor {
    pub(super) fn new(
        listener: TcpListener,
        connection_limit: ConnectionLimit,
        readiness: Readiness,
    ) -> Self {
        Self { listener, connection_limit, overload: OverloadState::new(readiness) }
    }

    /// Accepts the connection, or rejects it if the limit is reached.
    fn admit_connection(&mut self, stream: TcpStream) -> Option<IdleTimeoutStream<TcpStream>> {
        let allowance = self.connection_limit.allowance(&stream);
        if allowance != ConnectionAllowance::LongLived {
            self.overload.record_rejection(FILE_LIMIT_MESSAGE);
        }
        if allowance == ConnectionAllowance::Rejected {
            // The rejection is best effort, so errors are ignored.
            reject_connection(stream).ok();
            return None;
        }
        // Disable Nagle's algorithm, so that small responses are sent immediately.
        stream.set_nodelay(true).ok();
        Some(IdleTimeoutStream::new(stream, allowance == ConnectionAllowance::SingleRequest))
    }
}

impl Listener for Acceptor {
    type Io = IdleTimeoutStream<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            let accepted = tokio::select! {
                accepted = self.listener.accept() => accepted,
                () = self.overload.wait_for_recheck() => {
                    self.overload.check_recovery(self.connection_limit, &self.listener);
                    continue;
                }
            };
            match accepted {
                Ok((stream, address)) => {
                    if let Some(taken) = self.admit_connection(stream) {
                        return (taken, address);
                    }
                }
                Err(error) if is_connection_error(&error) => {}
                Err(error) => {
                    self.overload.record_rejection(&format!("accept failed: {error}"));
                    tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
                }
            }
        }
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// Whether the error concerns only one connection, which failed before it was accepted.
fn is_connection_error(error: &io::Error) -> bool {
    use ErrorKind::{ConnectionAborted, ConnectionRefused, ConnectionReset};
    matches!(error.kind(), ConnectionAborted | ConnectionRefused | ConnectionReset)
}

/// Counts a rejected connection and returns its problem document.
pub(super) fn too_many_connections() -> Problem {
    metrics::counter!("usher_connections_refused_total").increment(1);
    Problem::of(ProblemType::TooManyConnections)
        .detail("too many connections; retry later")
        .retry_after(RETRY_AFTER)
}

/// Sends a 503 without waiting for the request, and closes the connection.
fn reject_connection(stream: TcpStream) -> io::Result<()> {
    let problem = too_many_connections();
    let body = serde_json::to_string(&problem)?;
    let response = allow_any_origin(problem.into_response());
    let mut text =
        format!("HTTP/1.1 {}\r\nconnection: close\r\ncontent-length: {}\r\n", response.status(), body.len());
    for (name, value) in response.headers() {
        write!(text, "{name}: {}\r\n", value.to_str().unwrap_or_default()).ok();
    }
    text += "\r\n";
    text += &body;
    let mut stream = stream.into_std()?;
    stream.write_all(text.as_bytes())?;
    // Drain any received bytes, because closing with unread data would reset the connection and discard the
    // response.
    stream.read(&mut [0; 8_192]).map(drop)
}
