//! Detects a proxy that sends no `X-Forwarded-For`. Its visitors have no source, so `max_per_source` cannot limit them.

use std::net::IpAddr;
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use tracing::warn;

/// A proxy is reported only after more joins than this, so that trying usher on a local machine causes no warning.
const MAX_UNREPORTED_JOINS: u32 = 10;
/// How long a proxy stays reported after its last join without `X-Forwarded-For`. The report expires so that it
/// disappears without a restart once the proxy is fixed.
const REPORT_DURATION: Duration = Duration::from_secs(300);
/// While a proxy is reported, only one of its joins per interval is used to test whether the opening sets
/// `max_per_source`, because each test costs an extra command.
const SAMPLE_INTERVAL: Duration = Duration::from_secs(10);

/// Counts the recent joins to which `max_per_source` could not be applied, because the visitor's address was unknown.
#[derive(Debug, Default)]
pub(super) struct UnnamedJoins(Mutex<Option<RecentJoins>>);

#[derive(Debug, Clone, Copy)]
struct RecentJoins {
    proxy: IpAddr,
    count: u32,
    last_at: Instant,
}

impl RecentJoins {
    fn is_reported_within(&self, duration: Duration, now: Instant) -> bool {
        self.count > MAX_UNREPORTED_JOINS && now < self.last_at + duration
    }
}

impl UnnamedJoins {
    pub(super) fn record(&self, proxy: IpAddr, now: Instant) {
        let mut recent = self.0.lock();
        let earlier = recent.filter(|recent| now < recent.last_at + REPORT_DURATION);
        let count = earlier.map_or(0, |earlier| earlier.count).saturating_add(1);
        *recent = Some(RecentJoins { proxy, count, last_at: now });
        if count == MAX_UNREPORTED_JOINS + 1 {
            warn!(address = %proxy, "`max_per_source` does not apply to joins from a private address that names no \
                visitor; if it is a proxy, configure it to send `X-Forwarded-For`");
        }
    }

    pub(super) fn needs_sample(&self, now: Instant) -> bool {
        !self.0.lock().is_some_and(|recent| recent.is_reported_within(SAMPLE_INTERVAL, now))
    }

    pub(super) fn reported_proxy(&self, now: Instant) -> Option<IpAddr> {
        self.0
            .lock()
            .filter(|recent| recent.is_reported_within(REPORT_DURATION, now))
            .map(|recent| recent.proxy)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proxy_that_hides_client_addresses_is_reported_for_five_minutes_after_eleven_joins() {
        let (joins, proxy, start) = (UnnamedJoins::default(), IpAddr::from([10, 0, 0, 1]), Instant::now());
        let after_s = |seconds| start + Duration::from_secs(seconds);
        (0..10).for_each(|_| joins.record(proxy, start));
        assert_eq!((joins.reported_proxy(start), joins.needs_sample(start)), (None, true));
        joins.record(proxy, start);
        assert_eq!((joins.needs_sample(after_s(9)), joins.needs_sample(after_s(10))), (false, true));
        assert_eq!(
            (joins.reported_proxy(after_s(299)), joins.reported_proxy(after_s(300))),
            (Some(proxy), None)
        );
        joins.record(proxy, after_s(300));
        assert_eq!(joins.reported_proxy(after_s(300)), None, "the count must restart after five minutes");
    }
}
