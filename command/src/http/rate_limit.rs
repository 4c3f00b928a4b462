//! Rate limits on joins, per client address and per opening. Joins need them because they require no
//! credentials.

mod default_limits;
mod lookups;
mod origin;
mod rate;
mod unlisted;
mod unnamed;

use std::convert::Infallible;
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::time::Instant;

use axum::extract::{ConnectInfo, FromRequestParts};
use axum::http::request::Parts;
use axum::http::{HeaderName, HeaderValue};
use axum::response::{IntoResponseParts, ResponseParts};
use default_limits::PerClientUsage;
use governor::Quota;
use governor::clock::DefaultClock;
use lookups::LookupLimits;
pub(super) use origin::ClientAddress;
use origin::JoinOrigin;
use rate::{RateLimit, RemainingQuota};
use unlisted::UnlistedProxyTracker;
use unnamed::UnnamedJoins;
use usher_events::ids::OpeningId;
use usher_http::peer::{Peer, Proxies};
use usher_http::problem::Problem;

use super::SharedState;

/// Joins over an opening's limit get up to this many extra seconds of `Retry-After`, so that they do not all
/// retry at once.
const RETRY_JITTER_S: u64 = 15;

/// The rate limits on joins and their recent usage.
#[derive(Debug, Default)]
pub struct JoinRateLimits {
    by_address: Option<AddressLimit>,
    by_opening: Option<RateLimit>,
    trusted_proxies: Proxies,
    unlisted_proxies: UnlistedProxyTracker,
    unnamed_joins: UnnamedJoins,
    exempt_networks: Proxies,
    lookups: LookupLimits,
}

#[derive(Debug)]
enum AddressLimit {
    /// A fixed limit from the settings.
    Configured(RateLimit),
    /// The default limits, which only automated clients should reach.
    Automatic(Box<PerClientUsage>),
}

impl JoinRateLimits {
    /// Creates limits that allow every join.
    pub fn unlimited() -> Self {
        Self::default()
    }

    /// Creates the join rate limits; 0 disables a limit. Without `per_address_per_minute`, default limits
    /// apply that only automated clients should reach. The client address reported by one of `proxies` is
    /// trusted.
    pub fn new(per_address_per_minute: Option<u32>, per_opening_per_second: u32, proxies: Proxies) -> Self {
        let clock = DefaultClock::default;
        let by_address = match per_address_per_minute.map(NonZeroU32::new) {
            None => Some(AddressLimit::Automatic(Box::new(PerClientUsage::new()))),
            Some(None) => None,
            Some(Some(limit)) => Some(AddressLimit::Configured(RateLimit::new(
                "address",
                Quota::per_minute(limit),
                60,
                clock(),
            ))),
        };

        Self {
            by_address,
            by_opening: NonZeroU32::new(per_opening_per_second).map(|limit| {
                RateLimit::new("opening", Quota::per_second(limit), 1, clock())
                    .with_retry_jitter(RETRY_JITTER_S)
            }),
            trusted_proxies: proxies,
            unlisted_proxies: UnlistedProxyTracker::default(),
            unnamed_joins: UnnamedJoins::default(),
            exempt_networks: Proxies::default(),
            lookups: LookupLimits::default(),
        }
    }

    /// Exempts `networks`: their joins have no source, so no policy limits them.
    pub fn with_exempt_networks(self, networks: Proxies) -> Self {
        Self { exempt_networks: networks, ..self }
    }

    /// Returns the address that a join from `client` counts against. Returns `None` if its network is exempt, or if its
    /// proxy sent no `X-Forwarded-For`: all of that proxy's visitors would otherwise share one limit.
    pub(super) fn source_address(&self, client: ClientAddress) -> Option<IpAddr> {
        let (JoinOrigin::Visitor(address) | JoinOrigin::Crowd(address)) = client.origin else { return None };
        Some(address).filter(|address| !self.exempt_networks.contains(*address))
    }

    /// Returns the address of `client`'s proxy if it sent no `X-Forwarded-For`, and this join should be sampled to find
    /// out whether the opening sets `max_per_source`.
    pub(super) fn unnamed_proxy_to_examine(&self, client: ClientAddress) -> Option<IpAddr> {
        let JoinOrigin::Unnamed(proxy) = client.origin else { return None };
        (!self.exempt_networks.contains(proxy) && self.unnamed_joins.needs_sample(Instant::now()))
            .then_some(proxy)
    }

    /// Records that `max_per_source` could not be applied to a join through `proxy`.
    pub(super) fn record_unnamed_join(&self, proxy: IpAddr) {
        self.unnamed_joins.record(proxy, Instant::now());
    }

    /// Returns the proxy through which joins have recently escaped a limit per source, because it sends no
    /// `X-Forwarded-For`.
    pub fn proxy_without_header(&self) -> Option<IpAddr> {
        self.unnamed_joins.reported_proxy(Instant::now())
    }

    /// Waits until joins arrive through an untrusted proxy, whose clients all share one limit, and returns
    /// its address.
    pub async fn unlisted_proxy(&self) -> IpAddr {
        self.unlisted_proxies.first_proxy().await
    }

    /// Returns the suspected untrusted proxy whose join was most recently refused, and the total number of
    /// joins refused at such proxies since startup.
    pub fn refused_behind_proxy(&self) -> Option<(IpAddr, u64)> {
        self.unlisted_proxies.refusals()
    }

    /// Counts a join against its address and then against its opening. The returned headers belong in the
    /// response even if the join is refused.
    pub(super) fn count_join(
        &self,
        client: Option<ClientAddress>,
        opening: Option<&OpeningId>,
    ) -> (RateLimitHeaders, Result<(), Problem>) {
        let mut allowance = RateLimitHeaders::default();
        let by_address = client.and_then(|client| self.take_address_quota(client));
        let mut counted = by_address.map_or(Ok(()), |(rate, remaining)| allowance.add(rate, remaining));
        if let (Ok(()), Some(rate), Some(opening)) = (&counted, &self.by_opening, opening) {
            counted = allowance.add(rate, rate.take(opening));
        }
        (allowance, counted)
    }

    /// Counts a join against the address limit for `client`, if any. Returns that limit and its remaining
    /// quota.
    fn take_address_quota(&self, client: ClientAddress) -> Option<(&RateLimit, RemainingQuota)> {
        let ClientAddress { origin, trusted: address, is_unlisted_proxy } = client;
        let rate = match self.by_address.as_ref()? {
            AddressLimit::Automatic(shares) => return shares.take(origin, &self.unlisted_proxies),
            AddressLimit::Configured(rate) => rate,
        };
        let remaining = rate.take(&address_key(address));
        // A private address cannot be a client on the Internet, so it is probably a proxy.
        if remaining.retry_after.is_some() && (is_unlisted_proxy || origin::is_private(address)) {
            self.unlisted_proxies.record_refusal(address);
        }
        // Any client can forge a forwarding header, but that only affects its own limit.
        if is_unlisted_proxy && (remaining.retry_after.is_some() || origin::is_private(address)) {
            self.unlisted_proxies.record_proxy(address);
        }
        Some((rate, remaining))
    }
}

/// Returns the rate limit key for one household or machine: its IPv4 address or IPv6 /64 prefix.
fn address_key(address: IpAddr) -> [u8; 8] {
    let mut key = [0; 8];
    match address {
        IpAddr::V4(address) => key[..4].copy_from_slice(&address.octets()),
        IpAddr::V6(address) => key.copy_from_slice(&address.octets()[..8]),
    }
    key
}

/// The `RateLimit` response headers that report the quota remaining after a join.
///
/// Joins are counted on the partition's owner, so each counts once whichever instance received it.
#[derive(Debug, Default)]
pub(super) struct RateLimitHeaders(Vec<[(HeaderName, HeaderValue); 2]>);

impl RateLimitHeaders {
    fn add(&mut self, rate: &RateLimit, remaining: RemainingQuota) -> Result<(), Problem> {
        self.0.extend(rate.headers(remaining));
        remaining.retry_after.map_or(Ok(()), |wait| Err(rate.refusal(wait)))
    }
}

/// Extracts the address of a join's client; `None` if the request did not come over a connection.
pub(super) struct JoinClient(pub(super) Option<ClientAddress>);

impl FromRequestParts<SharedState> for JoinClient {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Infallible> {
        let peer = parts.extensions.get().map(|&ConnectInfo(Peer(peer))| peer);
        Ok(Self(peer.map(|peer| {
            ClientAddress::from_request(&state.join_rates.trusted_proxies, peer, &parts.headers)
        })))
    }
}

impl IntoResponseParts for RateLimitHeaders {
    type Error = Infallible;

    fn into_response_parts(self, mut response: ResponseParts) -> Result<ResponseParts, Infallible> {
        // List the last limit first, because it is the one that refused the join, if any did.
        for (name, value) in self.0.into_iter().rev().flatten() {
            response.headers_mut().append(name, value);
        }
        Ok(response)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_limit_is_on_by_default_and_disabled_by_zero() {
        let limits = |per_minute| JoinRateLimits::new(per_minute, 0, Proxies::default()).by_address.is_some();
        assert_eq!([None, Some(0), Some(1)].map(limits), [true, false, true]);
    }

    #[test]
    fn ipv6_addresses_in_the_same_64_bit_prefix_share_a_rate_limit() {
        let of = |text: &str| address_key(text.parse().unwrap());
        assert_eq!(of("2001:db8:1:2::1"), of("2001:db8:1:2:ffff::9"));
        assert_ne!(of("2001:db8:1:2::1"), of("2001:db8:1:3::1"));
        assert_ne!(of("192.0.2.1"), of("192.0.2.2"));
    }
}
