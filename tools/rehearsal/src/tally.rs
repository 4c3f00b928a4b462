//! Statistics collected while a rehearsal runs.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use hdrhistogram::Histogram;
use serde::{Deserialize, Serialize};

use super::connections::CompletedRequest;
use super::error::RehearsalError;
use super::page_event::PageLoad;
use super::request::{NO_PROBLEM_DOCUMENT, RequestKind, RequestOutcome};

/// The histograms' upper bound, in microseconds. It exceeds every timeout.
const MAX_LATENCY_US: u64 = 120_000_000;
/// Maximum number of refusal reasons counted separately. Further ones are counted as "others".
const MAX_REFUSAL_REASONS: usize = 200;

/// A histogram of durations.
#[derive(Debug, Clone)]
pub(super) struct LatencyHistogram(Histogram<u64>);

impl LatencyHistogram {
    /// Creates an empty histogram with `digits` significant digits.
    pub(super) fn new(digits: u8) -> Result<Self, RehearsalError> {
        Ok(Self(Histogram::new_with_bounds(1, MAX_LATENCY_US, digits)?))
    }

    pub(super) fn record(&mut self, took: Duration) {
        self.0.saturating_record(u64::try_from(took.as_micros()).unwrap_or(MAX_LATENCY_US).max(1));
    }

    pub(super) fn count(&self) -> u64 {
        self.0.len()
    }

    pub(super) fn quantile_ms(&self, quantile: f64) -> f64 {
        micros_to_millis(self.0.value_at_quantile(quantile))
    }

    pub(super) fn summary(&self) -> Quantiles {
        if self.0.is_empty() {
            return Quantiles::default();
        }
        Quantiles {
            count: self.count(),
            p50_ms: self.quantile_ms(0.50),
            p95_ms: self.quantile_ms(0.95),
            p99_ms: self.quantile_ms(0.99),
            max_ms: micros_to_millis(self.0.max()),
        }
    }
}

#[allow(clippy::cast_precision_loss, reason = "latencies are far below 2^52 microseconds")]
fn micros_to_millis(us: u64) -> f64 {
    us as f64 / 1_000.0
}

/// The count and percentiles of a set of durations.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize)]
pub(super) struct Quantiles {
    pub(super) count: u64,
    pub(super) p50_ms: f64,
    pub(super) p95_ms: f64,
    pub(super) p99_ms: f64,
    pub(super) max_ms: f64,
}

/// The ticket and seat counts from the opening's status.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct QueueGauges {
    pub(super) lobby: u32,
    pub(super) waiting: u32,
    pub(super) away: u32,
    pub(super) admitted: u32,
    pub(super) inside: u32,
    pub(super) done: u32,
    #[serde(default)]
    pub(super) left: u32,
    #[serde(default)]
    pub(super) spent: u32,
    #[serde(default)]
    pub(super) seats: SeatGauges,
}

/// The seat counts from the opening's status.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct SeatGauges {
    pub(super) free: u64,
    pub(super) held: u64,
    pub(super) booked: u64,
}

/// The statistics of one second of a rehearsal.
#[derive(Debug, Clone, Copy, Default, Serialize)]
pub(super) struct SecondStats {
    /// Seconds since the start of the rehearsal.
    pub(super) at_s: u32,
    /// Number of responses, including those to commands.
    pub(super) answers: u32,
    pub(super) commands: u32,
    /// Number of requests that got 5xx, 429 or no response, excluding connections dropped on purpose.
    pub(super) failures: u32,
    pub(super) p50_ms: f64,
    pub(super) p99_ms: f64,
    pub(super) gauges: QueueGauges,
    /// Memory use, in MiB, of the usher instance that the rehearsal started.
    pub(super) memory_mib: Option<f64>,
}

/// All counters and latency histograms of a rehearsal.
#[derive(Debug)]
pub(super) struct RunStats {
    latencies_by_kind: HashMap<RequestKind, LatencyHistogram>,
    /// Time that requests waited for a free connection in the load generator.
    pub(super) connection_waits: LatencyHistogram,
    /// How long after their scheduled time the simulated visitors acted. Long delays mean that the load generator is
    /// overloaded.
    pub(super) wake_delays: LatencyHistogram,
    pub(super) refusals: BTreeMap<(String, u16), u64>,
    pub(super) unanswered_by_cause: BTreeMap<&'static str, u64>,
    pub(super) stats_per_second: Vec<SecondStats>,
    pub(super) gauges: QueueGauges,
    pub(super) response_count: u64,
    pub(super) command_count: u64,
    pub(super) failure_count: u64,
    pub(super) stream_event_count: u64,
    /// The highest number of concurrent event streams.
    pub(super) peak_listeners: usize,
    pub(super) refused_stream_count: u64,
    /// Number of error responses that did not come from usher.
    pub(super) proxy_refusal_count: u64,
    /// Number of times that `gauges` could not be updated.
    pub(super) failed_status_poll_count: u64,
    pub(super) page_loads: LatencyHistogram,
    total_page_bytes: u64,
    current_second: SecondStats,
    current_latencies: LatencyHistogram,
}

impl RunStats {
    pub(super) fn new() -> Result<Self, RehearsalError> {
        let by_kind = RequestKind::ALL.into_iter().map(|kind| Ok((kind, LatencyHistogram::new(3)?)));
        Ok(Self {
            latencies_by_kind: by_kind.collect::<Result<_, RehearsalError>>()?,
            connection_waits: LatencyHistogram::new(3)?,
            wake_delays: LatencyHistogram::new(3)?,
            refusals: BTreeMap::new(),
            unanswered_by_cause: BTreeMap::new(),
            stats_per_second: Vec::new(),
            gauges: QueueGauges::default(),
            response_count: 0,
            command_count: 0,
            failure_count: 0,
            stream_event_count: 0,
            peak_listeners: 0,
            refused_stream_count: 0,
            proxy_refusal_count: 0,
            failed_status_poll_count: 0,
            page_loads: LatencyHistogram::new(3)?,
            total_page_bytes: 0,
            current_second: SecondStats::default(),
            current_latencies: LatencyHistogram::new(2)?,
        })
    }

    pub(super) fn record_page_load(&mut self, load: PageLoad) {
        self.page_loads.record(load.latency);
        self.connection_waits.record(load.queue_wait);
        self.total_page_bytes += load.received_bytes;
    }

    pub(super) fn mean_page_bytes(&self) -> u64 {
        self.total_page_bytes / self.page_loads.count().max(1)
    }

    /// Counts a request's response, refusal or failure.
    pub(super) fn record_outcome(&mut self, outcome: &RequestOutcome) {
        let refused = match outcome {
            RequestOutcome::NoResponse(lost) => {
                *self.unanswered_by_cause.entry(lost.name()).or_default() += 1;
                let planned = *lost == super::request::NoResponse::DroppedOnPurpose;
                self.current_second.failures += u32::from(!planned);
                self.failure_count += u64::from(!planned);
                return;
            }
            RequestOutcome::Response { status, response } => {
                (*status >= 400).then(|| (response.reason(), *status))
            }
            RequestOutcome::RetryLater { status, problem, .. } => {
                self.current_second.failures += 1;
                self.failure_count += 1;
                Some((&**problem, *status))
            }
        };

        if let Some((reason, status)) = refused {
            self.proxy_refusal_count += u64::from(reason == NO_PROBLEM_DOCUMENT);
            let reason = if self.refusals.len() < MAX_REFUSAL_REASONS { reason } else { "others" };
            *self.refusals.entry((reason.to_owned(), status)).or_default() += 1;
        }

        self.response_count += 1;
        self.current_second.answers += 1;
    }

    /// Records the outcome and latency of a visitor's request.
    pub(super) fn record(&mut self, completed: &CompletedRequest) {
        self.record_outcome(&completed.outcome);
        if matches!(completed.outcome, RequestOutcome::NoResponse(_)) {
            return;
        }
        if completed.kind.is_command() {
            self.command_count += 1;
            self.current_second.commands += 1;
        }
        if let Some(times) = self.latencies_by_kind.get_mut(&completed.kind) {
            times.record(completed.latency);
        }
        self.current_latencies.record(completed.latency);
        self.connection_waits.record(completed.connection_wait);
    }

    /// Stores the current second's statistics and starts a new second.
    pub(super) fn finish_second(&mut self, at_s: u32, memory_mib: Option<f64>) {
        let Quantiles { p50_ms, p99_ms, .. } = self.current_latencies.summary();
        let gauges = self.gauges;
        self.stats_per_second.push(SecondStats {
            at_s,
            p50_ms,
            p99_ms,
            gauges,
            memory_mib,
            ..self.current_second
        });
        self.current_second = SecondStats::default();
        self.current_latencies.0.reset();
    }

    /// Returns the latency percentiles of one kind of request, or `None` if there were none.
    pub(super) fn latencies_of(&self, kind: RequestKind) -> Option<Quantiles> {
        self.latencies_by_kind.get(&kind).map(LatencyHistogram::summary).filter(|times| times.count > 0)
    }

    /// Returns the statistics of the last completed second.
    pub(super) fn last_second(&self) -> SecondStats {
        self.stats_per_second.last().copied().unwrap_or_default()
    }
}
