//! The default join limits per address and network, used when none is configured.
//!
//! Without them, one client could send 27,000 joins a second and fill the lobby. They are far above what
//! people generate.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Once;

use governor::Quota;
use governor::clock::DefaultClock;
use tracing::warn;

use super::origin::JoinOrigin;
use super::rate::{RateLimit, RemainingQuota};
use super::unlisted::UnlistedProxyTracker;
use super::{RETRY_JITTER_S, address_key};

/// The hourly quota and burst of one address: enough for a school of 2,000 to join five times each within a
/// minute. The limit is hourly because a lobby may be open for days: at this rate, one client needs more than
/// a week to take two million places.
const JOINS_PER_ADDRESS_PER_HOUR: NonZeroU32 = NonZeroU32::new(10_000).unwrap();
/// The hourly quota of a network, whose owner has hundreds of addresses. It also applies to an untrusted
/// client with forwarding headers, which may be a proxy for many people. A client that forges them needs ten
/// hours to take two million places.
const JOINS_PER_NETWORK_PER_HOUR: NonZeroU32 = NonZeroU32::new(200_000).unwrap();
const SECONDS_PER_HOUR: u64 = 3_600;

/// The recent joins of each address and each network, under the default limits.
#[derive(Debug)]
pub(super) struct PerClientUsage {
    address_limit: RateLimit,
    network_limit: RateLimit,
    refusal_warning: Once,
    private_address_warning: Once,
}

impl PerClientUsage {
    pub(super) fn new() -> Self {
        let rate = |name, limit| {
            let rate =
                RateLimit::new(name, Quota::per_hour(limit), SECONDS_PER_HOUR, DefaultClock::default());
            rate.with_retry_jitter(RETRY_JITTER_S)
        };
        Self {
            address_limit: rate("address", JOINS_PER_ADDRESS_PER_HOUR),
            network_limit: rate("network", JOINS_PER_NETWORK_PER_HOUR),
            refusal_warning: Once::new(),
            private_address_warning: Once::new(),
        }
    }

    /// Counts a join, and returns the limit that applies, if any, with its remaining quota. Configuration
    /// hints are logged only once, so that a flood of joins does not flood the log.
    pub(super) fn take(
        &self,
        origin: JoinOrigin,
        unlisted: &UnlistedProxyTracker,
    ) -> Option<(&RateLimit, RemainingQuota)> {
        match origin {
            JoinOrigin::Visitor(address) => {
                let (rate, remaining) = self.take_for_visitor(address);
                if remaining.retry_after.is_some() {
                    self.refusal_warning.call_once(|| {
                        warn!(
                            "an address exceeded the join rate limit; if many people share it, set \
                            `limits.joins_per_address_per_minute`"
                        );
                    });
                }
                Some((rate, remaining))
            }
            JoinOrigin::Crowd(address) => {
                let remaining = self.network_limit.take(&network_key(address));
                if exceeds_single_address_quota(remaining) {
                    unlisted.record_proxy(address);
                }
                if remaining.retry_after.is_some() {
                    unlisted.record_refusal(address);
                }
                Some((&self.network_limit, remaining))
            }
            JoinOrigin::Unnamed(address) => {
                if !self.private_address_warning.is_completed()
                    && exceeds_single_address_quota(self.network_limit.take(&network_key(address)))
                {
                    self.private_address_warning.call_once(|| {
                        warn!(%address, "many joins from a private address that has no rate limit; if it is a \
                            proxy, configure it to send `X-Forwarded-For`");
                    });
                }
                None
            }
        }
    }

    /// Counts a visitor's join against the address and then the network. A join refused by the address limit
    /// does not use the network's quota.
    fn take_for_visitor(&self, address: IpAddr) -> (&RateLimit, RemainingQuota) {
        let own = self.address_limit.take(&address_key(address));
        if own.retry_after.is_none() {
            let shared = self.network_limit.take(&network_key(address));
            if shared.retry_after.is_some() {
                return (&self.network_limit, shared);
            }
        }
        (&self.address_limit, own)
    }
}

fn exceeds_single_address_quota(remaining: RemainingQuota) -> bool {
    JOINS_PER_NETWORK_PER_HOUR.get() - remaining.joins > JOINS_PER_ADDRESS_PER_HOUR.get()
}

/// Returns the rate limit key of an address's network, an IPv4 /24 or IPv6 /48, which typically belongs to
/// one provider or company.
fn network_key(address: IpAddr) -> [u8; 8] {
    let mut key = address_key(address);
    key[if address.is_ipv4() { 3 } else { 6 }..].fill(0);
    key
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sends up to `joins` joins from `address`. Returns how many were allowed, and the name of the limit
    /// that refused the next.
    fn count_allowed_joins(
        shares: &PerClientUsage,
        address: &str,
        joins: u32,
    ) -> (u32, Option<&'static str>) {
        let address = address.parse().unwrap();
        for taken in 0..joins {
            let (rate, remaining) = shares.take_for_visitor(address);
            if remaining.retry_after.is_some() {
                return (taken, Some(rate.name));
            }
        }
        (joins, None)
    }

    #[test]
    fn joins_refused_by_the_address_limit_do_not_use_the_network_quota() {
        let shares = PerClientUsage::new();
        assert_eq!(count_allowed_joins(&shares, "192.0.2.7", 10_000), (10_000, None));
        let (more, limit) = count_allowed_joins(&shares, "192.0.2.7", 300_000);
        assert!(more < 1_000 && limit == Some("address"), "{more}");
        assert_eq!(count_allowed_joins(&shares, "192.0.2.8", 10_000), (10_000, None));
    }

    #[test]
    fn many_addresses_in_one_network_are_capped_by_the_network_limit() {
        for network in ["192.0.2.", "2001:db8:7:"] {
            let shares = PerClientUsage::new();
            let address = |n: u32| {
                if network.contains(':') { format!("{network}{n}::1") } else { format!("{network}{n}") }
            };
            let all: Vec<_> = (0..21).map(|n| count_allowed_joins(&shares, &address(n), 10_000)).collect();
            assert_eq!(all[..20], [(10_000, None); 20], "{network}");
            assert_eq!(all[20].1, Some("network"), "{network}");
            assert_eq!(count_allowed_joins(&shares, "198.51.100.1", 100), (100, None));
        }
    }
}
