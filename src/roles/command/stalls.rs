//! Reports the partitions that make no progress, at `/health/ready` and as a metric.

use std::sync::Weak;
use std::time::Duration;

use tracing::{info, warn};
use usher_command::writer::{StallMonitor, WriterThreads};
use usher_http::server::Readiness;

use crate::roles::health::CHECK_INTERVAL;

const READINESS_COMPONENT: &str = "progress";
/// A shorter stall is an ordinary failover.
const STALL_THRESHOLD: Duration = Duration::from_secs(15);

/// Runs until the writers have stopped. A stall leaves the instance ready, because it still serves the other
/// partitions, and all instances see the same stall.
pub(super) async fn report_stalls(writers: Weak<WriterThreads>, readiness: Readiness) {
    let (mut monitor, mut was_stalled) = (StallMonitor::default(), false);
    while let Some(stalls) = writers.upgrade().map(|writers| monitor.check(&writers)) {
        let mut stalled = Vec::new();
        for (partition, duration) in stalls {
            metrics::gauge!("usher_partition_stalled_seconds", "partition" => partition.to_string())
                .set(duration.as_secs_f64());
            if duration >= STALL_THRESHOLD {
                stalled.push(format!("partition {partition} for {} s", duration.as_secs()));
            }
        }
        let is_stalled = !stalled.is_empty();
        if is_stalled {
            let why =
                format!("no command has succeeded in {}: check Kafka and the owner", stalled.join(", "));
            if !was_stalled {
                warn!(why, "sales have stalled");
            }
            readiness.set_degraded(READINESS_COMPONENT, why);
        } else {
            if was_stalled {
                info!("no partition is stalled any more");
            }
            readiness.set(READINESS_COMPONENT, Ok(()));
        }
        was_stalled = is_stalled;
        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}
