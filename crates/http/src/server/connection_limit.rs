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
const SHORT_LIVED_CONNECTIONS: u64 = 64;
/// What is said of them in the readiness.
const READINESS_COMPONENT: &str = "connections";
/// How long nobody may have been sent away before there is said to be room
/// again: a full process has a free place now and then.
const RECOVERY_DELAY: Duration = Duration::from_secs(5);

/// How many files this process may open for connections.
#[derive(Debug, Clone, Copy)]
pub struct ConnectionLimit {
    /// Connections with lower numbers may stay.
    pub(super) allowance: u64,
    /// Those with lower numbers than this are there for something short.
    pub(super) hard_limit: u64,
}

impl Default for ConnectionLimit {
    /// As much as anybody could want.
    fn default() -> Self {
        Self::new(u64::MAX, 0)
    }
}

/// How long a connection may be there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ConnectionAllowance {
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
    pub fn new(limit: u64, reserved: u64) -> Self {
        let any = limit - reserved.min(limit / 3);
        Self { allowance: any - SHORT_LIVED_CONNECTIONS.min(limit / 8), hard_limit: any }
    }

    /// How many files may be open before nobody may stay any more.
    pub fn soft_limit(self) -> u64 {
        self.allowance
    }

    /// How long the connection, or any other file that was just opened, may stay.
    pub(super) fn allowance(self, opened: &impl AsRawFd) -> ConnectionAllowance {
        match u64::try_from(opened.as_raw_fd()).unwrap_or_default() {
            number if number < self.allowance => ConnectionAllowance::Long,
            number if number < self.hard_limit => ConnectionAllowance::Short,
            _ => ConnectionAllowance::None,
        }
    }
}

/// The time in which connections are sent away, told when it begins and when
/// it is over.
#[derive(Debug)]
pub(super) struct OverloadState {
    readiness: Readiness,
    /// When somebody was sent away last, if it is not over.
    last_rejection: Option<Instant>,
}

impl OverloadState {
    pub(super) fn new(readiness: Readiness) -> Self {
        Self { readiness, last_rejection: None }
    }

    /// There was no room for somebody, for this reason.
    pub(super) fn record_rejection(&mut self, why: &str) {
        if self.last_rejection.replace(Instant::now()).is_some() {
            return;
        }
        warn!(target: LOG_TARGET, why, "connection limit reached; accepting only health checks and commands");
        // Whoever is connected goes on, and so do commands: a process that was
        // not ready would lose them, and its crowd would fill the next one.
        self.readiness
            .set_degraded(READINESS_COMPONENT, format!("accepting only health checks and commands: {why}"));
    }

    /// When to look whether it is over; never, if there is none.
    pub(super) async fn wait_for_recheck(&self) {
        match self.last_rejection {
            Some(last) => tokio::time::sleep_until(last + RECOVERY_DELAY).await,
            None => std::future::pending().await,
        }
    }

    /// Looks whether there is room again beside what is open.
    pub(super) fn check_recovery(&mut self, connection_limit: ConnectionLimit, open: &impl AsFd) {
        let free = open
            .as_fd()
            .try_clone_to_owned()
            .is_ok_and(|probe| connection_limit.allowance(&probe) == ConnectionAllowance::Long);
        if free {
            self.last_rejection = None;
            info!(target: LOG_TARGET, "accepting connections again");
            self.readiness.set(READINESS_COMPONENT, Ok(()));
        } else {
            self.last_rejection = Some(Instant::now());
        }
    }
}

#[cfg(test)]
mod tests {
    use axum::http::Request;
    use metrics_exporter_prometheus::PrometheusBuilder;
    use tower::ServiceExt;

    use super::*;
    use crate::operations::{OperationsState, operations};

    #[test]
    fn most_files_are_for_connections_that_may_stay_also_where_there_are_few() {
        for (limit, reserved, stay, any) in
            [(20_000, 96, 19_840, 19_904), (1_024, 96, 864, 928), (300, 200, 163, 200)]
        {
            let connection_limit = ConnectionLimit::new(limit, reserved);
            assert_eq!((connection_limit.allowance, connection_limit.hard_limit), (stay, any), "{limit}");
        }
    }

    /// What is said at `/health/ready`.
    async fn readiness_body(readiness: &Readiness) -> String {
        let metrics = PrometheusBuilder::new().build_recorder().handle();
        let operations =
            operations(OperationsState { readiness: readiness.clone(), metrics, openapi: "".into() });
        let request = Request::get("/health/ready").body(axum::body::Body::empty()).unwrap();
        let body = operations.oneshot(request).await.unwrap().into_body();
        String::from_utf8(axum::body::to_bytes(body, 10_000).await.unwrap().to_vec()).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn a_crowd_is_over_when_nobody_was_sent_away_for_a_while_and_there_is_room() {
        let readiness = Readiness::default();
        let mut crowd = OverloadState::new(readiness.clone());
        let open = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let started = Instant::now();
        crowd.record_rejection("it is full");
        tokio::time::sleep(Duration::from_secs(3)).await;
        crowd.record_rejection("it is full");
        crowd.wait_for_recheck().await;
        assert_eq!(started.elapsed().as_secs(), 8);

        crowd.check_recovery(ConnectionLimit { allowance: 0, hard_limit: 0 }, &open);
        let full = readiness_body(&readiness).await;
        assert!(full.starts_with(r#"{"ready":true"#) && full.contains("it is full"), "{full}");
        crowd.wait_for_recheck().await;
        crowd.check_recovery(ConnectionLimit::default(), &open);
        assert_eq!(readiness_body(&readiness).await, r#"{"ready":true,"parts":{"connections":null}}"#);
        let long = Duration::from_secs(3_600);
        assert!(tokio::time::timeout(long, crowd.wait_for_recheck()).await.is_err(), "there is none");
    }
}
