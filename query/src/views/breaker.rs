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
use usher_http::problem::Problem;

use crate::state::Parts;

const PROBE_INTERVAL: Duration = Duration::from_millis(500);
/// A probe that takes longer opens the breaker.
const PROBE_TIMEOUT: Duration = Duration::from_millis(1_500);
/// A late probe may run on for this long, so that the pool can replace dead connections.
const RECONNECT_TIMEOUT: Duration = Duration::from_secs(4);

/// Open while the booking view's store does not respond.
#[derive(Debug, Default)]
pub(crate) struct Breaker {
    is_open: watch::Sender<bool>,
}

impl Breaker {
    pub(crate) fn is_open(&self) -> bool {
        *self.is_open.borrow()
    }

    /// Runs `read`, but fails with 503 if the breaker is open or opens meanwhile.
    pub(crate) async fn guard<T>(
        &self,
        read: impl Future<Output = Result<T, Problem>>,
    ) -> Result<T, Problem> {
        if self.is_open() {
            return Err(unavailable());
        }
        tokio::select! {
            // Most reads are cache hits, which need not subscribe.
            biased;
            result = read => result,
            () = self.reaches(true) => Err(unavailable()),
        }
    }

    /// Completes when the breaker is closed.
    pub(crate) async fn recovered(&self) {
        self.reaches(false).await;
    }

    async fn reaches(&self, wanted: bool) {
        drop(self.is_open.subscribe().wait_for(|is_open| *is_open == wanted).await);
    }

    fn set(&self, open: bool) {
        self.is_open.send_if_modified(|is_open| std::mem::replace(is_open, open) != open);
    }
}

pub(crate) fn unavailable() -> Problem {
    Problem::unavailable("view-unavailable", "the booking view cannot be read now")
}

/// Probes the booking view for as long as there are queries to answer.
pub(crate) async fn probe(parts: Weak<Parts>) {
    while let Some(parts) = parts.upgrade() {
        probe_once(&parts).await;
        drop(parts);
        sleep(PROBE_INTERVAL).await;
    }
}

async fn probe_once(parts: &Parts) {
    let mut probe = pin!(parts.bookings.reached(0));
    let outcome = timeout(PROBE_TIMEOUT, &mut probe).await;
    parts.breaker.set(!matches!(outcome, Ok(Ok(_))));
    if outcome.is_err() {
        drop(timeout(RECONNECT_TIMEOUT, probe).await);
    }
}
