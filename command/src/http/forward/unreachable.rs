//! Tracks the instances that do not respond to this one. Such an owner cannot tell that from being idle.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

/// How long a failure counts. A client's retry fails again within this time.
const FAILURE_MEMORY: Duration = Duration::from_secs(30);

/// The first and the last failure since each address last responded.
#[derive(Debug, Default)]
pub(super) struct UnreachablePeers(Mutex<BTreeMap<String, Range<Instant>>>);

impl UnreachablePeers {
    pub(super) fn record(&self, address: &str, has_responded: bool, now: Instant) {
        let mut failures = self.0.lock();
        if has_responded {
            failures.remove(address);
        } else {
            failures.retain(|_, period| now - period.end < FAILURE_MEMORY);
            failures.entry(address.to_owned()).or_insert(now..now).end = now;
        }
    }

    /// For how long all requests to `address` have failed.
    pub(super) fn failing_for(&self, address: &str, now: Instant) -> Duration {
        let failures = self.0.lock();
        let recent = failures.get(address).filter(|period| now - period.end < FAILURE_MEMORY);
        recent.map_or(Duration::ZERO, |period| period.end - period.start)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_is_unreachable_until_it_responds_or_is_no_longer_asked() {
        let start = Instant::now();
        let at = |second| start + Duration::from_secs(second);
        let peers = UnreachablePeers::default();
        for second in [0, 20, 40] {
            peers.record("a", false, at(second));
            peers.record("b", second == 20, at(second));
        }
        assert_eq!(peers.failing_for("a", at(41)).as_secs(), 40);
        assert_eq!(peers.failing_for("b", at(41)), Duration::ZERO);
        assert_eq!(peers.failing_for("a", at(70)), Duration::ZERO);
    }
}
