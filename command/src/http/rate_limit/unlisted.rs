//! Detects proxies missing from `limits.trusted_proxies`, whose clients all share one rate limit.

use std::net::IpAddr;

use parking_lot::Mutex;
use tokio::sync::watch;
use tracing::warn;

/// Tracks the first suspected unlisted proxy, and the joins refused at such addresses.
#[derive(Debug, Default)]
pub(super) struct UnlistedProxyTracker {
    first_proxy: watch::Sender<Option<IpAddr>>,
    /// The proxy through which the last join was refused, and the total number of such refusals.
    refusals: Mutex<Option<(IpAddr, u64)>>,
}

impl UnlistedProxyTracker {
    /// Records a suspected proxy. Only the first is logged, so that a flood of joins does not flood the log.
    pub(super) fn record_proxy(&self, address: IpAddr) {
        let is_first = self.first_proxy.send_if_modified(|detected| {
            let is_first = detected.is_none();
            detected.get_or_insert(address);
            is_first
        });
        if is_first {
            warn!(%address, "many joins through a suspected proxy share one rate limit; if it is yours, add it to \
                `limits.trusted_proxies`");
        }
    }

    /// Records that a join through the suspected proxy at `address` was refused.
    pub(super) fn record_refusal(&self, address: IpAddr) {
        let mut refusals = self.refusals.lock();
        *refusals = Some((address, refusals.map_or(0, |(_, count)| count) + 1));
    }

    pub(super) fn refusals(&self) -> Option<(IpAddr, u64)> {
        *self.refusals.lock()
    }

    /// Waits until a suspected proxy is detected, and returns its address.
    pub(super) async fn first_proxy(&self) -> IpAddr {
        let mut detected = self.first_proxy.subscribe();
        loop {
            let first = *detected.borrow_and_update();
            if let Some(address) = first {
                return address;
            }
            // Waiting for a change cannot fail, because `self` owns the channel's sender.
            drop(detected.changed().await);
        }
    }
}
