//! How many joins are taken: from one address, and into one opening. Joining is
//! what anyone may do as often as they like.

mod default_limits;
mod origin;
mod rate;
mod unlisted;

use std::convert::Infallible;
use std::net::IpAddr;
use std::num::NonZeroU32;

use axum::extract::{ConnectInfo, FromRequestParts};
use axum::http::request::Parts;
use axum::http::{HeaderName, HeaderValue};
use axum::response::{IntoResponseParts, ResponseParts};
use default_limits::PerClientUsage;
use governor::Quota;
use governor::clock::DefaultClock;
pub(super) use origin::ClientAddress;
use origin::JoinOrigin;
use rate::{RateLimit, RemainingQuota};
use unlisted::UnlistedProxyTracker;
use usher_events::ids::OpeningId;
use usher_http::peer::{Peer, Proxies};
use usher_http::problem::Problem;

use super::SharedState;

/// Those who are too many are a crowd: over so many seconds
/// more they are told to come again, or they would be as many again.
const RETRY_JITTER_S: u64 = 15;

/// The limits of joining, and what was used of them lately.
#[derive(Debug, Default)]
pub struct JoinRateLimits {
    by_address: Option<AddressLimit>,
    by_opening: Option<RateLimit>,
    proxies: Proxies,
    unlisted: UnlistedProxyTracker,
    exempt: Proxies,
}

#[derive(Debug)]
enum AddressLimit {
    /// As the operator says, who knows who comes.
    Configured(RateLimit),
    /// What nobody notices who is no machine.
    Automatic(Box<PerClientUsage>),
}

impl JoinRateLimits {
    /// Without any limit.
    pub fn unlimited() -> Self {
        Self::default()
    }

    /// These limits, 0 for none; where none is said for an address, one that
    /// people do not notice. `proxies` are believed when they say for whom they
    /// ask.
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
            proxies,
            unlisted: UnlistedProxyTracker::default(),
            exempt: Proxies::default(),
        }
    }

    /// The same, where joins from `networks` have no source, so that no policy limits them.
    pub fn with_exempt_networks(self, networks: Proxies) -> Self {
        Self { exempt: networks, ..self }
    }

    /// The address that a join from `client` counts against; none if its network is exempt.
    pub(super) fn source(&self, client: ClientAddress) -> Option<IpAddr> {
        let (JoinOrigin::Visitor(address) | JoinOrigin::Crowd(address) | JoinOrigin::Unnamed(address)) =
            client.origin;
        Some(address).filter(|address| !self.exempt.contains(*address))
    }

    /// Waits until joins come through a proxy that is not among the trusted
    /// ones, so that all who come through it share one limit; which it is.
    pub async fn unlisted_proxy(&self) -> IpAddr {
        self.unlisted.first().await
    }

    /// How many joins were refused since the start because they share the address
    /// of what seems a proxy, with the last such address.
    pub fn refused_behind_proxy(&self) -> Option<(IpAddr, u64)> {
        self.unlisted.refusals()
    }

    /// Counts a join against its address, and then against its opening. The allowance belongs in the response
    /// even if the join is refused.
    pub(super) fn count(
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

    /// The limit that applies to a join from `client`, if any, and what is left of it afterwards.
    fn take_address_quota(&self, client: ClientAddress) -> Option<(&RateLimit, RemainingQuota)> {
        let ClientAddress { origin, trusted: address, is_unlisted_proxy } = client;
        let rate = match self.by_address.as_ref()? {
            AddressLimit::Automatic(shares) => return shares.take(origin, &self.unlisted),
            AddressLimit::Configured(rate) => rate,
        };
        let remaining = rate.take(&address_key(address));
        // Nobody comes from the Internet with a private address.
        if remaining.wait.is_some() && (is_unlisted_proxy || origin::is_private(address)) {
            self.unlisted.record_refusal(address);
        }
        // A stranger may say so, too, and harms nobody but themselves.
        if is_unlisted_proxy && (remaining.wait.is_some() || origin::is_private(address)) {
            self.unlisted.record_proxy(address);
        }
        Some((rate, remaining))
    }
}

/// What one household or machine has of its own: an IPv4 address, or the
/// first half of an IPv6 address.
fn address_key(address: IpAddr) -> [u8; 8] {
    let mut key = [0; 8];
    match address {
        IpAddr::V4(address) => key[..4].copy_from_slice(&address.octets()),
        IpAddr::V6(address) => key.copy_from_slice(&address.octets()[..8]),
    }
    key
}

/// What is left of the rate limits after a join. As part of a response, it adds their `RateLimit` headers.
///
/// Joins are counted where they are decided: each once, whichever instance it came to.
#[derive(Debug, Default)]
pub(super) struct RateLimitHeaders(Vec<[(HeaderName, HeaderValue); 2]>);

impl RateLimitHeaders {
    fn add(&mut self, rate: &RateLimit, remaining: RemainingQuota) -> Result<(), Problem> {
        self.0.extend(rate.headers(remaining));
        remaining.wait.map_or(Ok(()), |wait| Err(rate.refusal(wait)))
    }
}

/// Extracts the sender of a join; none if the request did not come over a connection.
pub(super) struct Client(pub(super) Option<ClientAddress>);

impl FromRequestParts<SharedState> for Client {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Infallible> {
        let peer = parts.extensions.get().map(|&ConnectInfo(Peer(peer))| peer);
        Ok(Self(
            peer.map(|peer| ClientAddress::from_request(&state.join_rates.proxies, peer, &parts.headers)),
        ))
    }
}

impl IntoResponseParts for RateLimitHeaders {
    type Error = Infallible;

    fn into_response_parts(self, mut response: ResponseParts) -> Result<ResponseParts, Infallible> {
        // The last limit comes first: it is the one that refused, if any did.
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
    fn no_limit_is_what_somebody_says_and_not_what_holds_when_nobody_does() {
        let limits = |per_minute| JoinRateLimits::new(per_minute, 0, Proxies::default()).by_address.is_some();
        assert_eq!([None, Some(0), Some(1)].map(limits), [true, false, true]);
    }

    #[test]
    fn a_household_with_many_addresses_is_one() {
        let of = |text: &str| address_key(text.parse().unwrap());
        assert_eq!(of("2001:db8:1:2::1"), of("2001:db8:1:2:ffff::9"));
        assert_ne!(of("2001:db8:1:2::1"), of("2001:db8:1:3::1"));
        assert_ne!(of("192.0.2.1"), of("192.0.2.2"));
    }
}
