//! The Prometheus metrics and their descriptions, from which `docs/site/reference` also generates the manual's list.

use std::time::Duration;

use metrics::{Unit, describe_counter, describe_gauge, describe_histogram};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};

use crate::RoleError;
use crate::log_queue::report_dropped_lines;

/// The histogram buckets for request durations, in seconds.
const LATENCY_BUCKETS_S: [f64; 12] =
    [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0];

/// The name and description of every counter.
const COUNTER_DESCRIPTIONS: [(&str, &str); 17] = [
    ("usher_booking_view_reads_total", "Reads of halls and seats from the booking view, by kind"),
    ("usher_clock_steps_total", "Steps of the system clock by more than a second"),
    ("usher_connections_refused_total", "Connections refused at the open file limit"),
    ("usher_events_published_total", "Public events that were committed to their topic"),
    ("usher_heartbeats_total", "Visitor heartbeats received"),
    (
        "usher_log_foreign_records_total",
        "Records in the log's topic that usher did not write; they are ignored",
    ),
    (
        "usher_log_lines_dropped_total",
        "Log lines that were dropped because standard error was not read, or could not be written",
    ),
    ("usher_mailbox_full_total", "Commands refused because their partition's queue was full"),
    ("usher_problems_total", "Error responses, by problem type"),
    ("usher_projected_events_total", "Events that were applied to a view"),
    ("usher_projection_refused_total", "View updates made obsolete by another projector or a store rollback"),
    ("usher_rules_broken_total", "Rule violations that `usher audit watch` found in the log"),
    ("usher_updates_dropped_total", "Slow subscribers that were disconnected and must reconnect to catch up"),
    ("usher_void_records_total", "Ignored records from fenced writers"),
    ("usher_webhooks_dead_total", "Dead-lettered webhooks, which are not retried automatically"),
    ("usher_webhooks_delivered_total", "Webhooks delivered"),
    ("usher_webhooks_failed_total", "Failed webhook delivery attempts"),
];

/// The name and description of every gauge.
const GAUGE_DESCRIPTIONS: [(&str, &str); 25] = [
    ("usher_audit_lag", "Records that `usher audit watch` has not checked yet"),
    ("usher_beacons_overdue", "Openings whose draw is waiting for an overdue beacon round"),
    (
        "usher_clock_skew_seconds",
        "How far this instance's clock was from a Kafka broker's in the last minute",
    ),
    ("usher_connections", "Open connections"),
    ("usher_events_blocked", "1 while a problem keeps public events from being published"),
    ("usher_events_lag_records", "Records whose public events are not published yet, by partition"),
    ("usher_gate_available", "0 while a protected site's `on_failure` applies"),
    ("usher_gate_bypass", "1 while the gate lets everybody through to a protected site"),
    ("usher_log_ahead_seconds", "How far the newest time in the log is ahead of this instance's clock"),
    (
        "usher_owner_unreachable_seconds",
        "Time for which requests that are forwarded to this owner have failed",
    ),
    (
        "usher_partition_stalled_seconds",
        "Time for which the partition has had no owner, a silent log, or only failing commands",
    ),
    (
        "usher_overlapping_showings",
        "Upcoming showings that sell the seats of another showing at the same time",
    ),
    ("usher_projection_deferred", "1 while the view deliberately waits for a stampede to pass"),
    ("usher_projection_lag", "Records in the log that the view has not applied yet"),
    (
        "usher_projection_still_seconds",
        "Time for which the view has made no progress despite pending records",
    ),
    ("usher_projection_stopped", "1 if the view has stopped until an operator intervenes"),
    ("usher_projector_partitions", "Partitions that this instance projects"),
    (
        "usher_visitors_cut_off",
        "Partitions whose waiting visitors are missing while hardly any request arrives",
    ),
    (
        "usher_visitors_missing",
        "Silent visitors in openings where most of the queue has just stopped sending heartbeats",
    ),
    ("usher_webhooks_gone", "1 if a receiver responded with 410 Gone"),
    ("usher_webhooks_oldest_pending_seconds", "Age of the oldest webhook that awaits delivery"),
    ("usher_webhooks_pending", "Webhooks that await delivery"),
    ("usher_webhooks_recently_dead", "Dead letters of the last 15 minutes that were not redriven"),
    ("usher_updates_connections", "Subscribers to server-sent events"),
    ("usher_writer_outside_group", "1 while this instance has given way, or cannot reach the writers' group"),
];

/// The name and description of every histogram. All are in seconds.
const HISTOGRAM_DESCRIPTIONS: [(&str, &str); 1] = [(
    "usher_http_request_seconds",
    "Request latency until the response headers, by method, route and status",
)];

/// Starts collecting metrics.
pub fn start() -> Result<PrometheusHandle, RoleError> {
    let builder = PrometheusBuilder::new()
        .set_buckets_for_metric(Matcher::Suffix("_seconds".to_owned()), &LATENCY_BUCKETS_S)
        .map_err(|error| RoleError::Other(error.to_string()))?;
    let handle = builder.install_recorder().map_err(|error| RoleError::Other(error.to_string()))?;
    describe_metrics();
    let upkeep = handle.clone();
    tokio::spawn(async move {
        let mut ticks = tokio::time::interval(Duration::from_secs(5));
        loop {
            ticks.tick().await;
            upkeep.run_upkeep();
            report_dropped_lines();
        }
    });
    Ok(handle)
}

/// Counts violations of `rule` that the audit found.
pub fn record_rule_violations(rule: String, count: u64) {
    metrics::counter!("usher_rules_broken_total", "rule" => rule).increment(count);
}

/// Sets the number of log records that the audit has not checked yet.
pub fn set_audit_lag(records: u64) {
    #[allow(clippy::cast_precision_loss, reason = "record counts stay far below 2^53")]
    metrics::gauge!("usher_audit_lag").set(records as f64);
}

fn describe_metrics() {
    COUNTER_DESCRIPTIONS.into_iter().for_each(|(name, help)| describe_counter!(name, help));
    GAUGE_DESCRIPTIONS.into_iter().for_each(|(name, help)| describe_gauge!(name, help));
    HISTOGRAM_DESCRIPTIONS
        .into_iter()
        .for_each(|(name, help)| describe_histogram!(name, Unit::Seconds, help));
}
