//! A circuit breaker for the booking view, so that the waiting room does not
//! wait for a database that is down.
//!
//! A cheap probe opens and closes it. A timeout on the reads themselves would
//! also cancel the slow but healthy read of a very large hall, on every attempt.

use std::pin::pin;
use std::sync::Weak;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{sleep, timeout};
use usher_http::problem::{Problem, ProblemType};

use crate::state::QueryServices;

const PROBE_INTERVAL: Duration = Duration::from_millis(500);
/// The circuit breaker opens if a probe of the booking view takes longer than this.
const PROBE_TIMEOUT: Duration = Duration::from_millis(1_500);
/// How much longer a timed-out probe keeps running, so that the pool can replace dead connections.
const RECONNECT_TIMEOUT: Duration = Duration::from_secs(4);

/// A circuit breaker that is open while the booking view's store does not respond.
#[derive(Debug, Default)]
pub(crate) struct CircuitBreaker {
    is_open: watch::Sender<bool>,
}

impl CircuitBreaker {
    pub(crate) fn is_open(&self) -> bool {
        *self.is_open.borrow()
    }

    /// Runs `read`, but fails with 503 if the breaker is open or opens meanwhile.
    pub(crate) async fn guard<T>(
        &self,
        read: impl Future<Output = Result<T, Problem>>,
    ) -> Result<T, Problem> {
        if self.is_open() {
            return Err(booking_view_unavailable());
        }
        tokio::select! {
            // Poll the read first: most reads are cache hits, which then need not subscribe to the breaker's
            // state.
            biased;
            result = read => result,
            () = self.wait_for_state(true) => Err(booking_view_unavailable()),
        }
    }

    /// Completes when the breaker is closed.
    pub(crate) async fn wait_until_closed(&self) {
        self.wait_for_state(false).await;
    }

    async fn wait_for_state(&self, open: bool) {
        drop(self.is_open.subscribe().wait_for(|is_open| *is_open == open).await);
    }

    fn set_open(&self, open: bool) {
        self.is_open.send_if_modified(|is_open| std::mem::replace(is_open, open) != open);
    }
}

pub(crate) fn booking_view_unavailable() -> Problem {
    Problem::of(ProblemType::ViewUnavailable).detail("the booking view cannot be read now")
}

/// Probes the booking view until the query state is dropped.
pub(crate) async fn run_probes(services: Weak<QueryServices>) {
    while let Some(services) = services.upgrade() {
        probe_once(&services).await;
        drop(services);
        sleep(PROBE_INTERVAL).await;
    }
}

async fn probe_once(services: &QueryServices) {
    let mut probe = pin!(services.bookings.reached(0));
    let outcome = timeout(PROBE_TIMEOUT, &mut probe).await;
    services.booking_view_breaker.set_open(!matches!(outcome, Ok(Ok(_))));
    if outcome.is_err() {
        drop(timeout(RECONNECT_TIMEOUT, probe).await);
    }
}
