//! Measures the clock of each partition's leader, from the append time in the acknowledgement of every batch.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use usher_events::time::Timestamp;
use usher_events::time::steady::SteadyClock;

use super::KafkaLog;
use crate::Partition;
use crate::clock_skew::clock_skew_ms;

#[derive(Debug, Default)]
pub(super) struct BrokerClocks {
    /// This instance's time and its adjustment when each partition's batch in flight was sent.
    sent: Mutex<BTreeMap<Partition, (Timestamp, i64)>>,
    latest: Mutex<BTreeMap<Partition, Measurement>>,
}

#[derive(Debug)]
struct Measurement {
    skew: Duration,
    taken_at: Timestamp,
    adjustment_ms: i64,
}

impl BrokerClocks {
    pub(super) fn record_sent(&self, partition: Partition) {
        self.sent.lock().insert(partition, SteadyClock::read());
    }

    pub(super) fn record_acknowledged(&self, partition: Partition, appended_at: Timestamp) {
        let Some((sent_at, adjustment_ms)) = self.sent.lock().remove(&partition) else { return };
        let taken_at = Timestamp::now();
        let skew = Duration::from_millis(clock_skew_ms(sent_at, appended_at, taken_at).cast_unsigned());

        self.latest.lock().insert(partition, Measurement { skew, taken_at, adjustment_ms });
    }
}

/// The latest skew of each partition that this instance has written to within `max_age`, and since its clock stepped.
pub fn clock_skews(log: &KafkaLog, max_age: Duration) -> Vec<(Partition, Duration)> {
    let (now, adjustment_ms) = SteadyClock::read();
    let is_current = |it: &Measurement| {
        now <= it.taken_at + max_age && (adjustment_ms - it.adjustment_ms).abs() <= SteadyClock::TOLERANCE_MS
    };

    let latest = log.broker_health.clocks().latest.lock();
    latest.iter().filter(|(_, it)| is_current(it)).map(|(partition, it)| (*partition, it.skew)).collect()
}
