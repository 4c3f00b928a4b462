//! Measures each request's latency from when it was first due until its definite response, including retries.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use tokio_util::sync::CancellationToken;

use super::request::RequestKind;

/// The timing of one request, including all of its retries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timing {
    /// The kind of request.
    pub kind: RequestKind,
    /// When the visitor first wanted to send the request.
    pub due: Instant,
    /// Time until the response, or until the load ended if there was none.
    pub took: Duration,
    /// The HTTP status, if there was a definite response.
    pub status: Option<u16>,
}

#[derive(Debug)]
pub(super) struct Timings {
    pending_requests: HashMap<(u32, RequestKind), Instant>,
    completed_timings: Vec<Timing>,
    unanswered_join_count: u32,
    /// Cancelled once every join has received its response.
    pub(super) all_joined: CancellationToken,
}

impl Timings {
    pub(super) fn new(visitors: u32) -> Self {
        let all_joined = CancellationToken::new();
        Self {
            pending_requests: HashMap::new(),
            completed_timings: Vec::new(),
            unanswered_join_count: visitors,
            all_joined,
        }
    }

    pub(super) fn record_sent(&mut self, visitor: u32, kind: RequestKind, due: Instant) {
        self.pending_requests.entry((visitor, kind)).or_insert(due);
    }

    pub(super) fn record_response(&mut self, visitor: u32, kind: RequestKind, status: u16, now: Instant) {
        let Some(due) = self.pending_requests.remove(&(visitor, kind)) else { return };
        self.completed_timings.push(Timing { kind, due, took: now - due, status: Some(status) });
        if kind == RequestKind::Join {
            self.unanswered_join_count = self.unanswered_join_count.saturating_sub(1);
            if self.unanswered_join_count == 0 {
                self.all_joined.cancel();
            }
        }
    }

    /// Returns all timings, including those of requests without a response, because omitting them would hide
    /// the slowest.
    pub(super) fn finish(mut self, now: Instant) -> Vec<Timing> {
        let unanswered = |((_, kind), due)| Timing { kind, due, took: now - due, status: None };
        self.completed_timings.extend(self.pending_requests.into_iter().map(unanswered));
        self.completed_timings
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn latency_runs_from_the_first_attempt_to_the_response_or_the_end_of_the_load() {
        let (start, seconds) = (Instant::now(), Duration::from_secs);
        let mut timings = Timings::new(2);
        timings.record_sent(0, RequestKind::Join, start);
        timings.record_sent(1, RequestKind::Join, start + seconds(1));
        timings.record_sent(0, RequestKind::Join, start + seconds(6));
        timings.record_response(0, RequestKind::Join, 201, start + seconds(7));
        assert!(!timings.all_joined.is_cancelled());
        let all = timings.finish(start + seconds(10));
        let all: Vec<_> = all.iter().map(|timing| (timing.took, timing.status)).collect();
        assert_eq!(all, [(seconds(7), Some(201)), (seconds(9), None)]);
    }
}
