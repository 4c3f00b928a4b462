//! Taking connections, or sending them away at once.

use std::fmt::Write as _;
use std::io::{self, ErrorKind, Read, Write};
use std::net::SocketAddr;
use std::time::Duration;

use axum::response::IntoResponse;
use axum::serve::Listener;
use tokio::net::{TcpListener, TcpStream};

use super::connection_limit::{ConnectionLimit, Crowd, Stay};
use crate::operations::Readiness;
use crate::problem::Problem;
use crate::stall::Impatient;

/// How long to wait when the system gives no connection though somebody came.
const PAUSE: Duration = Duration::from_millis(100);
/// When who was sent away may come again.
const COME_AGAIN: Duration = Duration::from_secs(10);

const FULL: &str = "the open file limit is reached; raise it (`ulimit -Hn`, or LimitNOFILE in systemd)";

/// Takes connections as long as there is room for them.
#[derive(Debug)]
pub(super) struct Acceptor {
    listener: TcpListener,
    connection_limit: ConnectionLimit,
    crowd: Crowd,
}

impl Acceptor {
    pub(super) fn new(
        listener: TcpListener,
        connection_limit: ConnectionLimit,
        readiness: Readiness,
    ) -> Self {
        Self { listener, connection_limit, crowd: Crowd::new(readiness) }
    }

    /// Takes this one, unless there is no room for it.
    fn take(&mut self, stream: TcpStream) -> Option<Impatient<TcpStream>> {
        let stay = self.connection_limit.stay(&stream);
        if stay != Stay::Long {
            self.crowd.has_come(FULL);
        }
        if stay == Stay::None {
            // Whether they hear it is up to them.
            send_away(stream).ok();
            return None;
        }
        // Small answers go out at once.
        stream.set_nodelay(true).ok();
        Some(Impatient::new(stream, stay == Stay::Short))
    }
}

impl Listener for Acceptor {
    type Io = Impatient<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            let accepted = tokio::select! {
                accepted = self.listener.accept() => accepted,
                () = self.crowd.may_be_over() => {
                    self.crowd.look(self.connection_limit, &self.listener);
                    continue;
                }
            };
            match accepted {
                Ok((stream, address)) => {
                    if let Some(taken) = self.take(stream) {
                        return (taken, address);
                    }
                }
                Err(error) if has_gone(&error) => {}
                Err(error) => {
                    self.crowd.has_come(&format!("accept failed: {error}"));
                    tokio::time::sleep(PAUSE).await;
                }
            }
        }
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// Whether it is the connection that failed, before it was taken.
fn has_gone(error: &io::Error) -> bool {
    use ErrorKind::{ConnectionAborted, ConnectionRefused, ConnectionReset};
    matches!(error.kind(), ConnectionAborted | ConnectionRefused | ConnectionReset)
}

/// What is said where there is no room.
pub(super) fn too_many_connections() -> Problem {
    metrics::counter!("usher_connections_refused_total").increment(1);
    Problem::unavailable("too-many-connections", "too many connections; retry later").retry_after(COME_AGAIN)
}

/// Answers without having heard what is wanted, and ends the connection.
fn send_away(stream: TcpStream) -> io::Result<()> {
    let problem = too_many_connections();
    let body = serde_json::to_string(&problem)?;
    let answer = problem.into_response();
    let mut text =
        format!("HTTP/1.1 {}\r\nconnection: close\r\ncontent-length: {}\r\n", answer.status(), body.len());
    for (name, value) in answer.headers() {
        write!(text, "{name}: {}\r\n", value.to_str().unwrap_or_default()).ok();
    }
    text += "\r\n";
    text += &body;
    let mut stream = stream.into_std()?;
    stream.write_all(text.as_bytes())?;
    // What was sent to us and not read would take the answer back.
    stream.read(&mut [0; 8_192]).map(drop)
}
