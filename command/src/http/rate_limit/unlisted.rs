//! A proxy that nobody told us of: all who come through it share one limit.

use std::net::IpAddr;

use parking_lot::Mutex;
use tokio::sync::watch;
use tracing::warn;

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_command::http::rates::unlisted";

/// The first such proxy that was met, if one was.
#[derive(Debug, Default)]
pub(super) struct UnlistedProxyTracker {
    first: watch::Sender<Option<IpAddr>>,
    /// Through which one the last join was refused, and how many were in all.
    refusals: Mutex<Option<(IpAddr, u64)>>,
}

impl UnlistedProxyTracker {
    /// Joins come through this one. It is said once: a flood is not a line for
    /// each join.
    pub(super) fn record_proxy(&self, address: IpAddr) {
        let is_first = self.first.send_if_modified(|detected| {
            let is_first = detected.is_none();
            detected.get_or_insert(address);
            is_first
        });
        if is_first {
            warn!(target: LOG_TARGET, %address, "many joins through a suspected proxy share one rate limit; if it is yours, add it to \
                `limits.trusted_proxies`");
        }
    }

    /// A join through this one was refused.
    pub(super) fn record_refusal(&self, address: IpAddr) {
        let mut refusals = self.refusals.lock();
        *refusals = Some((address, refusals.map_or(0, |(_, count)| count) + 1));
    }

    pub(super) fn refusals(&self) -> Option<(IpAddr, u64)> {
        *self.refusals.lock()
    }

    /// Waits for one.
    pub(super) async fn first(&self) -> IpAddr {
        let mut detected = self.first.subscribe();
        loop {
            let first = *detected.borrow_and_update();
            if let Some(address) = first {
                return address;
            }
            // Its sender lives as long as this.
            drop(detected.changed().await);
        }
    }
}
