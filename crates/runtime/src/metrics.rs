//! What is counted and measured, and what each of it means.

use std::time::Duration;

use metrics::{Unit, describe_counter, describe_gauge, describe_histogram};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};

use crate::RoleError;

/// Buckets of request times, in seconds.
const SECONDS: [f64; 12] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0];

/// All counters.
const COUNTERS: [(&str, &str); 14] = [
    ("usher_booking_view_reads_total", "Reads of halls and seats from the booking view, by what was read"),
    ("usher_connections_refused_total", "Connections that were refused because no more files may be open"),
    ("usher_heartbeats_total", "Visitors who said that they are there"),
    (
        "usher_log_foreign_records_total",
        "Records in the log's topic that usher did not write; they are ignored",
    ),
    ("usher_mailbox_full_total", "Commands that were refused because too many waited for their partition"),
    ("usher_problems_total", "Answers that were a problem, by its type"),
    ("usher_projected_events_total", "Events that were applied to a view"),
    (
        "usher_projection_refused_total",
        "Steps that another projector, or a store that went back, made obsolete",
    ),
    ("usher_rules_broken_total", "Breaks of a rule that `usher audit watch` found in the log"),
    ("usher_updates_dropped_total", "Listeners who were too slow, and come back for what they missed"),
    ("usher_void_records_total", "Records of writers that had lost their partition; they are ignored"),
    ("usher_webhooks_dead_total", "Webhooks that are not sent again by themselves"),
    ("usher_webhooks_delivered_total", "Webhooks that their receiver took"),
    ("usher_webhooks_failed_total", "Attempts to send a webhook that failed"),
];

/// All gauges.
const GAUGES: [(&str, &str); 9] = [
    ("usher_audit_lag", "How much of the log `usher audit watch` has not judged yet"),
    ("usher_beacons_overdue", "Openings whose draw waits for a beacon's round that is late"),
    ("usher_connections", "Open connections"),
    ("usher_projection_lag", "Records that the log has and the view has not"),
    ("usher_projection_still_seconds", "For how long the view has not moved though there is something to do"),
    ("usher_projection_stopped", "1 where the view has stopped until an operator acts"),
    ("usher_projector_partitions", "Partitions that this instance projects"),
    ("usher_webhooks_gone", "1 where a receiver says that it is gone for good"),
    ("usher_updates_connections", "Who listens to server-sent events"),
];

/// Starts collecting metrics.
pub fn start() -> Result<PrometheusHandle, RoleError> {
    let builder = PrometheusBuilder::new()
        .set_buckets_for_metric(Matcher::Suffix("_seconds".to_owned()), &SECONDS)
        .map_err(|error| RoleError::Other(error.to_string()))?;
    let handle = builder.install_recorder().map_err(|error| RoleError::Other(error.to_string()))?;
    describe();
    let upkeep = handle.clone();
    tokio::spawn(async move {
        let mut ticks = tokio::time::interval(Duration::from_secs(5));
        loop {
            ticks.tick().await;
            upkeep.run_upkeep();
        }
    });
    Ok(handle)
}

/// So many breaks of a rule were found.
pub fn broken(rule: String, times: u64) {
    metrics::counter!("usher_rules_broken_total", "rule" => rule).increment(times);
}

/// So much of the log is not judged yet.
pub fn unchecked(records: u64) {
    #[allow(clippy::cast_precision_loss, reason = "billions")]
    metrics::gauge!("usher_audit_lag").set(records as f64);
}

fn describe() {
    COUNTERS.into_iter().for_each(|(name, help)| describe_counter!(name, help));
    GAUGES.into_iter().for_each(|(name, help)| describe_gauge!(name, help));
    let of_requests = "How long requests took up to the head of their answer, by method, route and status";
    describe_histogram!("usher_http_request_seconds", Unit::Seconds, of_requests);
}
