//! Who gets a connection when few files are left to open.
//!
//! A connection is an open file of this process, and so are the log and each
//! connection to Redis, Postgres and Kafka. A new one always has the lowest
//! number that is free. So the number of a connection tells how many files are
//! open at least, whoever opened them, and nobody has to count.

use std::os::fd::{AsFd, AsRawFd};
use std::time::Duration;

use tokio::time::Instant;
use tracing::{info, warn};

use crate::operations::Readiness;

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_http::server::room";

/// How many connections may come for something short when the others are all
/// taken. Each is open for as long as one answer takes.
const SHORT: u64 = 64;
/// What is said of them in the readiness.
const PART: &str = "connections";
/// How long nobody may have been sent away before there is said to be room
/// again: a full process has a free place now and then.
const CALM: Duration = Duration::from_secs(5);

/// How many files this process may open for connections.
#[derive(Debug, Clone, Copy)]
pub struct ConnectionLimit {
    /// Connections with lower numbers may stay.
    pub(super) stay: u64,
    /// Those with lower numbers than this are there for something short.
    pub(super) any: u64,
}

impl Default for ConnectionLimit {
    /// As much as anybody could want.
    fn default() -> Self {
        Self::new(u64::MAX, 0)
    }
}

/// How long a connection may be there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stay {
    /// For as long as something moves on it.
    Long,
    /// For one health check or command.
    Short,
    /// Not at all.
    None,
}

impl ConnectionLimit {
    /// What a limit of open files leaves for connections, if the process needs
    /// `own` files more than it has now. None of them get all of a small limit.
    pub fn new(limit: u64, own: u64) -> Self {
        let any = limit - own.min(limit / 3);
        Self { stay: any - SHORT.min(limit / 8), any }
    }

    /// How many files may be open before nobody may stay any more.
    pub fn staying(self) -> u64 {
        self.stay
    }

    /// How long the connection, or any other file that was just opened, may stay.
    pub(super) fn stay(self, opened: &impl AsRawFd) -> Stay {
        match u64::try_from(opened.as_raw_fd()).unwrap_or_default() {
            number if number < self.stay => Stay::Long,
            number if number < self.any => Stay::Short,
            _ => Stay::None,
        }
    }
}

/// The time in which connections are sent away, told when it begins and when
/// it is over.
#[derive(Debug)]
pub(super) struct Crowd {
    readiness: Readiness,
    /// When somebody was sent away last, if it is not over.
    last: Option<Instant>,
}

impl Crowd {
    pub(super) fn new(readiness: Readiness) -> Self {
        Self { readiness, last: None }
    }

    /// There was no room for somebody, for this reason.
    pub(super) fn has_come(&mut self, why: &str) {
        if self.last.replace(Instant::now()).is_some() {
            return;
        }
        warn!(target: LOG_TARGET, why, "connection limit reached; accepting only health checks and commands");
        // Whoever is connected goes on, and so do commands: a process that was
        // not ready would lose them, and its crowd would fill the next one.
        self.readiness.set_in_part(PART, format!("accepting only health checks and commands: {why}"));
    }

    /// When to look whether it is over; never, if there is none.
    pub(super) async fn may_be_over(&self) {
        match self.last {
            Some(last) => tokio::time::sleep_until(last + CALM).await,
            None => std::future::pending().await,
        }
    }

    /// Looks whether there is room again beside what is open.
    pub(super) fn look(&mut self, connection_limit: ConnectionLimit, open: &impl AsFd) {
        let free =
            open.as_fd().try_clone_to_owned().is_ok_and(|probe| connection_limit.stay(&probe) == Stay::Long);
        if free {
            self.last = None;
            info!(target: LOG_TARGET, "accepting connections again");
            self.readiness.set(PART, Ok(()));
        } else {
            self.last = Some(Instant::now());
        }
    }
}

#[cfg(test)]
mod tests {
    use axum::http::Request;
    use metrics_exporter_prometheus::PrometheusBuilder;
    use tower::ServiceExt;

    use super::*;
    use crate::operations::{Operations, operations};

    #[test]
    fn most_files_are_for_connections_that_may_stay_also_where_there_are_few() {
        for (limit, own, stay, any) in
            [(20_000, 96, 19_840, 19_904), (1_024, 96, 864, 928), (300, 200, 163, 200)]
        {
            let connection_limit = ConnectionLimit::new(limit, own);
            assert_eq!((connection_limit.stay, connection_limit.any), (stay, any), "{limit}");
        }
    }

    /// What is said at `/health/ready`.
    async fn said(readiness: &Readiness) -> String {
        let metrics = PrometheusBuilder::new().build_recorder().handle();
        let operations = operations(Operations { readiness: readiness.clone(), metrics, openapi: "".into() });
        let asked = Request::get("/health/ready").body(axum::body::Body::empty()).unwrap();
        let body = operations.oneshot(asked).await.unwrap().into_body();
        String::from_utf8(axum::body::to_bytes(body, 10_000).await.unwrap().to_vec()).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn a_crowd_is_over_when_nobody_was_sent_away_for_a_while_and_there_is_room() {
        let readiness = Readiness::default();
        let mut crowd = Crowd::new(readiness.clone());
        let open = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let begun = Instant::now();
        crowd.has_come("it is full");
        tokio::time::sleep(Duration::from_secs(3)).await;
        crowd.has_come("it is full");
        crowd.may_be_over().await;
        assert_eq!(begun.elapsed().as_secs(), 8);

        crowd.look(ConnectionLimit { stay: 0, any: 0 }, &open);
        let full = said(&readiness).await;
        assert!(full.starts_with(r#"{"ready":true"#) && full.contains("it is full"), "{full}");
        crowd.may_be_over().await;
        crowd.look(ConnectionLimit::default(), &open);
        assert_eq!(said(&readiness).await, r#"{"ready":true,"parts":{"connections":null}}"#);
        let long = Duration::from_secs(3_600);
        assert!(tokio::time::timeout(long, crowd.may_be_over()).await.is_err(), "there is none");
    }
}
