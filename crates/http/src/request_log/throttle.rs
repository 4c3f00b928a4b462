//! How many failed requests are logged.

use std::sync::Arc;
use std::time::Duration;

use axum::http::StatusCode;
use tokio::time::Instant;
use usher_telemetry::LogThrottle;

const WINDOW: Duration = Duration::from_secs(10);
const MAX_LINES_PER_WINDOW: u32 = 10;
/// Buyers ask why their own purchase failed, so this covers every refusal in an ordinary sale.
const MAX_PURCHASE_LINES_PER_WINDOW: u32 = 200;

/// A group of failed requests with its own limit on log lines, so that a flood of one kind does not hide another.
/// No field holds text from the request, so the number of kinds is bounded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FailureKind {
    /// Whether the request was a command on a hold or a booking.
    pub(super) is_purchase: bool,
    /// `None` if the request was abandoned.
    pub(super) status: Option<StatusCode>,
    pub(super) problem: Option<&'static str>,
}

/// Counts the recent log lines of each kind of failure. Clones share the counts.
#[derive(Debug, Clone, Default)]
pub struct FailureThrottle(Arc<LogThrottle<FailureKind>>);

impl FailureThrottle {
    /// Counts a failure. If it may be logged, returns how many of its kind were held back since the last line.
    pub(super) fn admit(&self, kind: FailureKind) -> Option<u64> {
        let limit = if kind.is_purchase { MAX_PURCHASE_LINES_PER_WINDOW } else { MAX_LINES_PER_WINDOW };
        self.0.admit_up_to(limit, kind, WINDOW, Instant::now().into_std())
    }
}
