//! Limits connections when the process is running out of file descriptors.
//!
//! Each connection uses a descriptor, as do the log and the connections to Redis, Postgres and Kafka. A new
//! descriptor always gets the lowest free number. A connection's descriptor number is therefore a lower bound
//! on the number of open files, whatever opened them, and no counting is needed.

use std::os::fd::{AsFd, AsRawFd};
use std::time::Duration;

use tokio::time::Instant;
use tracing::{info, warn};

use crate::operations::Readiness;

/// The number of descriptors reserved for short-lived connections, each of which serves a single request,
/// once all others are in use.
const MAX_SHORT_LIVED_CONNECTIONS: u64 = 64;
/// The component name under which the connection limit is reported in the readiness check.
const READINESS_COMPONENT: &str = "connections";
/// The overload can end only after this long without a rejected connection, because even an overloaded
/// process occasionally has a free descriptor.
const RECOVERY_DELAY: Duration = Duration::from_secs(5);

/// The number of file descriptors that this process may use for connections.
#[derive(Debug, Clone, Copy)]
pub struct ConnectionLimit {
    /// The soft limit: connections with a file descriptor number below this may stay open.
    pub(super) allowance: u64,
    /// Connections with a descriptor number at or above this are rejected. Those between the two limits serve
    /// one request.
    pub(super) hard_limit: u64,
}

impl Default for ConnectionLimit {
    /// Returns a limit that is never reached.
    fn default() -> Self {
        Self::new(u64::MAX, 0)
    }
}

/// How long a new connection may stay open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ConnectionAllowance {
    /// The connection stays open for as long as it is active.
    LongLived,
    /// The connection serves one health check or command.
    SingleRequest,
    /// The connection is rejected.
    Rejected,
}

impl ConnectionLimit {
    /// Derives the connection limit from the process's open file `limit`, leaving `reserved` descriptors for
    /// its other needs. The reserves are scaled down if the limit is small.
    pub fn new(limit: u64, reserved: u64) -> Self {
        let any = limit - reserved.min(limit / 3);
        Self { allowance: any - MAX_SHORT_LIVED_CONNECTIONS.min(limit / 8), hard_limit: any }
    }

    /// The number of open files above which no new long-lived connection is accepted.
    pub fn soft_limit(self) -> u64 {
        self.allowance
    }

    /// Classifies a connection, or any other newly opened file, by its descriptor number.
    pub(super) fn allowance(self, opened: &impl AsRawFd) -> ConnectionAllowance {
        match u64::try_from(opened.as_raw_fd()).unwrap_or_default() {
            number if number < self.allowance => ConnectionAllowance::LongLived,
            number if number < self.hard_limit => ConnectionAllowance::SingleRequest,
            _ => ConnectionAllowance::Rejected,
        }
    }
}

/// Tracks a period in which connections are rejected, and reports its start and end.
#[derive(Debug)]
pub(super) struct OverloadState {
    readiness: Readiness,
    /// When a connection was last rejected; `None` if there is no overload.
    last_rejected_at: Option<Instant>,
}

impl OverloadState {
    pub(super) fn new(readiness: Readiness) -> Self {
        Self { readiness, last_rejected_at: None }
    }

    /// Records that a connection was rejected or restricted, and reports the start of an overload.
    pub(super) fn record_rejection(&mut self, why: &str) {
        if self.last_rejected_at.replace(Instant::now()).is_some() {
            return;
        }
        warn!(why, "connection limit reached; accepting only health checks and commands");
        // Stay ready, because existing connections and commands still work. An unready process would lose
        // them, and its clients would overload the next instance.
        self.readiness
            .set_degraded(READINESS_COMPONENT, format!("accepting only health checks and commands: {why}"));
    }

    /// Waits until it is time to check whether the overload has ended. Never completes if there is no
    /// overload.
    pub(super) async fn wait_for_recheck(&self) {
        match self.last_rejected_at {
            Some(last) => tokio::time::sleep_until(last + RECOVERY_DELAY).await,
            None => std::future::pending().await,
        }
    }

    /// Ends the overload if a new descriptor, obtained by duplicating `open`, is below the limit.
    pub(super) fn check_recovery(&mut self, connection_limit: ConnectionLimit, open: &impl AsFd) {
        let free = open
            .as_fd()
            .try_clone_to_owned()
            .is_ok_and(|probe| connection_limit.allowance(&probe) == ConnectionAllowance::LongLived);
        if free {
            self.last_rejected_at = None;
            info!("accepting connections again");
            self.readiness.set(READINESS_COMPONENT, Ok(()));
        } else {
            self.last_rejected_at = Some(Instant::now());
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
    fn most_file_descriptors_go_to_long_lived_connections_even_with_a_low_limit() {
        for (limit, reserved, stay, any) in
            [(20_000, 96, 19_840, 19_904), (1_024, 96, 864, 928), (300, 200, 163, 200)]
        {
            let connection_limit = ConnectionLimit::new(limit, reserved);
            assert_eq!((connection_limit.allowance, connection_limit.hard_limit), (stay, any), "{limit}");
        }
    }

    /// Returns the body of `/health/ready`.
    async fn readiness_body(readiness: &Readiness) -> String {
        let metrics = PrometheusBuilder::new().build_recorder().handle();
        let operations =
            operations(OperationsState { readiness: readiness.clone(), metrics, openapi: "".into() });
        let request = Request::get("/health/ready").body(axum::body::Body::empty()).unwrap();
        let body = operations.oneshot(request).await.unwrap().into_body();
        String::from_utf8(axum::body::to_bytes(body, 10_000).await.unwrap().to_vec()).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn overload_ends_after_a_period_without_rejections_once_descriptors_are_free() {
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
        assert!(
            tokio::time::timeout(long, crowd.wait_for_recheck()).await.is_err(),
            "no recheck may be scheduled after recovery"
        );
    }
}
