//! How many joins are taken: from one address, and into one opening. Joining is
//! what anyone may do as often as they like.

mod origin;
mod rate;
mod shares;
mod unlisted;

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Arc;

use axum::extract::{ConnectInfo, MatchedPath, Request, State};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::Next;
use axum::response::Response;
use governor::Quota;
use governor::clock::DefaultClock;
use origin::Origin;
use rate::Rate;
use shares::Shares;
use unlisted::Unlisted;
use usher_http::peer::{Peer, Proxies};

use super::{forward, tickets};

/// Those who are too many are a crowd: over so many seconds
/// more they are told to come again, or they would be as many again.
const CROWD_SPREAD_S: u64 = 15;

/// The limits of joining, and what was used of them lately.
#[derive(Debug, Default)]
pub struct JoinRateLimits {
    by_address: Option<ByAddress>,
    by_opening: Option<Rate>,
    proxies: Proxies,
    unlisted: Unlisted,
    exempt: Proxies,
}

#[derive(Debug)]
enum ByAddress {
    /// As the operator says, who knows who comes.
    Configured(Rate),
    /// What nobody notices who is no machine.
    Usual(Box<Shares>),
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
            None => Some(ByAddress::Usual(Box::new(Shares::new()))),
            Some(None) => None,
            Some(Some(most)) => {
                Some(ByAddress::Configured(Rate::new("address", Quota::per_minute(most), 60, clock())))
            }
        };
        Self {
            by_address,
            by_opening: NonZeroU32::new(per_opening_per_second).map(|most| {
                Rate::new("opening", Quota::per_second(most), 1, clock()).spread_over(CROWD_SPREAD_S)
            }),
            proxies,
            unlisted: Unlisted::default(),
            exempt: Proxies::default(),
        }
    }

    /// The same, where joins from `networks` have no source, so that no policy limits them.
    pub fn exempting(self, networks: Proxies) -> Self {
        Self { exempt: networks, ..self }
    }

    /// The address that a join from `peer` counts against; none if its network is exempt.
    pub(super) fn source(&self, peer: IpAddr, headers: &HeaderMap) -> Option<IpAddr> {
        let (Origin::Visitor(address) | Origin::Crowd(address) | Origin::Unnamed(address)) =
            Origin::of(&self.proxies, peer, headers);
        Some(address).filter(|address| !self.exempt.contain(*address))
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

    pub(super) fn limit_addresses(&self) -> bool {
        self.by_address.is_some()
    }

    pub(super) fn limit_openings(&self) -> bool {
        self.by_opening.is_some()
    }
}

/// What one household or machine has of its own: an IPv4 address, or the
/// first half of an IPv6 address.
fn household(address: IpAddr) -> [u8; 8] {
    let mut kept = [0; 8];
    match address {
        IpAddr::V4(address) => kept[..4].copy_from_slice(&address.octets()),
        IpAddr::V6(address) => kept.copy_from_slice(&address.octets()[..8]),
    }
    kept
}

fn is_join(request: &Request) -> bool {
    let path = request.extensions().get::<MatchedPath>();
    *request.method() == Method::PUT && path.is_some_and(|path| path.as_str() == tickets::PATH)
}

/// Takes so many joins from one address. An instance that passed one on says
/// whose it is.
pub(super) async fn by_address(
    State(limits): State<Arc<JoinRateLimits>>,
    request: Request,
    next: Next,
) -> Response {
    let (Some(by_address), true) = (&limits.by_address, is_join(&request)) else {
        return next.run(request).await;
    };
    let Some(&ConnectInfo(Peer(peer))) = request.extensions().get() else { return next.run(request).await };
    match by_address {
        ByAddress::Configured(rate) => {
            let client = limits.proxies.client(peer, request.headers());
            let asks_for_others = client == peer && origin::asks_for_others(request.headers());
            let left = rate.take(&household(client));
            // Nobody comes from the Internet with a private address.
            if left.wait.is_some() && (asks_for_others || origin::is_private(client)) {
                limits.unlisted.refused(client);
            }
            let answer = rate.answer(left, request, next).await;
            // A stranger may say so, too, and harms nobody but themselves.
            let harms = origin::is_private(peer) || answer.status() == StatusCode::TOO_MANY_REQUESTS;
            if asks_for_others && harms {
                limits.unlisted.met(peer);
            }
            answer
        }
        ByAddress::Usual(shares) => {
            let origin = Origin::of(&limits.proxies, peer, request.headers());
            shares.pass(origin, &limits.unlisted, request, next).await
        }
    }
}

/// Takes so many joins into one opening.
pub(super) async fn by_opening(
    State(limits): State<Arc<JoinRateLimits>>,
    request: Request,
    next: Next,
) -> Response {
    match &limits.by_opening {
        Some(rate) if is_join(&request) => match forward::opening_of(request.uri()) {
            Some(opening) => rate.pass(&opening, request, next).await,
            None => next.run(request).await,
        },
        _ => next.run(request).await,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_limit_is_what_somebody_says_and_not_what_holds_when_nobody_does() {
        let limits = |said| JoinRateLimits::new(said, 0, Proxies::default()).limit_addresses();
        assert_eq!([None, Some(0), Some(1)].map(limits), [true, false, true]);
    }

    #[test]
    fn a_household_with_many_addresses_is_one() {
        let of = |text: &str| household(text.parse().unwrap());
        assert_eq!(of("2001:db8:1:2::1"), of("2001:db8:1:2:ffff::9"));
        assert_ne!(of("2001:db8:1:2::1"), of("2001:db8:1:3::1"));
        assert_ne!(of("192.0.2.1"), of("192.0.2.2"));
    }
}
