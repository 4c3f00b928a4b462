//! Reports a difference between this instance's clock and a broker's, long before it stops sales.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use tracing::warn;
use usher_http::server::Readiness;
use usher_log::kafka::KafkaLog;
use usher_log::kafka::broker_clocks::clock_skews;
use usher_telemetry::LogThrottle;

use crate::roles::health::CHECK_INTERVAL;

const READINESS_COMPONENT: &str = "clock-skew";
const TOLERANCE: Duration = Duration::from_secs(2);
/// A partition without new records is reported for this long.
const MAX_REPORTED_AGE: Duration = Duration::from_mins(1);
/// Even a bad clock drifts by less than the tolerance in this time.
const MAX_AGREEMENT_AGE: Duration = Duration::from_hours(1);
const WARNING_INTERVAL: Duration = Duration::from_mins(10);

pub(super) fn agrees_with_a_broker(log: &KafkaLog) -> bool {
    clock_skews(log, MAX_AGREEMENT_AGE).iter().any(|(_, skew)| *skew <= TOLERANCE)
}

pub(super) async fn report(log: Arc<KafkaLog>, readiness: Readiness) -> Infallible {
    let throttle = LogThrottle::default();
    loop {
        let largest = clock_skews(&log, MAX_REPORTED_AGE).into_iter().max_by_key(|(_, skew)| *skew);
        let (partition, skew) = largest.unwrap_or_default();
        metrics::gauge!("usher_clock_skew_seconds").set(skew);

        if skew > TOLERANCE {
            let why = format!(
                "this clock is {:.0} s from that of the broker that leads partition {partition}: check time \
                 synchronisation on both",
                skew.as_secs_f64()
            );
            if throttle.admit((), WARNING_INTERVAL).is_some() {
                warn!("{why}");
            }
            readiness.set_degraded(READINESS_COMPONENT, why);
        } else {
            readiness.set(READINESS_COMPONENT, Ok(()));
        }

        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}
