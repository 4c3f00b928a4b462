//! Determines a join's client address from its connection and headers.

use std::net::{IpAddr, SocketAddr};
use std::sync::LazyLock;

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use serde::{Deserialize, Serialize};
use usher_http::peer::Proxies;

const FORWARDED_FOR_HEADER: HeaderName = HeaderName::from_static("x-forwarded-for");

/// Classifies a join's client for the rate limits. An unconfigured proxy must not make all its users
/// count as one visitor, and a visitor must not escape the limits by forging a header.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum JoinOrigin {
    /// The address of a single visitor.
    Visitor(IpAddr),
    /// An untrusted client that sends forwarding headers: either an unconfigured proxy or a visitor who
    /// forged them.
    Crowd(IpAddr),
    /// A local, private or trusted peer that names no client address: a rehearsal, or a proxy that omits
    /// `X-Forwarded-For`.
    Unnamed(IpAddr),
}

/// The client address details that the rate limits need. The instance with the client's connection determines
/// them, so they are the same on whichever instance counts the join.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::http) struct ClientAddress {
    /// The classified address, for the default limits and the policy's limit per source.
    pub(super) origin: JoinOrigin,
    /// The address in `origin`, which a configured rate limit uses. Instances of 0.9.0 need this field.
    pub(super) trusted: IpAddr,
    /// Whether the peer sends forwarding headers but they name no client that is trusted.
    pub(super) is_unlisted_proxy: bool,
}

impl ClientAddress {
    pub(super) fn from_request(proxies: &Proxies, peer: IpAddr, headers: &HeaderMap) -> Self {
        let origin = JoinOrigin::from_request(proxies, peer, headers);
        let (JoinOrigin::Visitor(trusted) | JoinOrigin::Crowd(trusted) | JoinOrigin::Unnamed(trusted)) =
            origin;
        let is_unlisted_proxy = trusted == peer.to_canonical() && has_forwarding_header(headers);
        Self { origin, trusted, is_unlisted_proxy }
    }
}

impl JoinOrigin {
    /// Walks `X-Forwarded-For` backwards from `peer`. It trusts the configured `proxies` and, until one of
    /// them is reached, also private addresses: those cannot be Internet clients, so they are a local proxy
    /// or another instance.
    pub(super) fn from_request(proxies: &Proxies, peer: IpAddr, headers: &HeaderMap) -> Self {
        let forwarded_for = headers.get_all(FORWARDED_FOR_HEADER).into_iter().rev();
        let mut forwarded_for =
            forwarded_for.flat_map(|value| value.to_str().unwrap_or_default().rsplit(',')).peekable();
        let mut at = peer.to_canonical();
        let mut is_peer = true;
        let mut seen_trusted_proxy = false;
        loop {
            let is_proxy = is_trusted_proxy(proxies, at);
            if !is_proxy && (seen_trusted_proxy || !is_private(at)) {
                break;
            }
            let Some(from) = forwarded_for.next().and_then(parse_address) else {
                return Self::Unnamed(at);
            };
            (at, is_peer, seen_trusted_proxy) = (from, false, seen_trusted_proxy || is_proxy);
        }
        // Check other forwarding headers only for a direct peer, because a trusted proxy may have added them
        // itself.
        let peer_is_proxy = is_peer && has_forwarding_header(headers);
        if peer_is_proxy || forwarded_for.peek().is_some() { Self::Crowd(at) } else { Self::Visitor(at) }
    }
}

/// Whether the request has a header that proxies add.
fn has_forwarding_header(headers: &HeaderMap) -> bool {
    [FORWARDED_FOR_HEADER, header::FORWARDED, header::VIA].iter().any(|name| headers.contains_key(name))
}

/// Parses an IP address with an optional port.
fn parse_address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let with_port = || text.parse::<SocketAddr>().ok().map(|address| address.ip());
    text.parse().ok().or_else(with_port).map(|address: IpAddr| address.to_canonical())
}

/// Whether `address` is one of the trusted `proxies`.
fn is_trusted_proxy(proxies: &Proxies, address: IpAddr) -> bool {
    static FORWARDED_HEADERS: LazyLock<HeaderMap> =
        LazyLock::new(|| HeaderMap::from_iter([(FORWARDED_FOR_HEADER, HeaderValue::from_static("::"))]));
    proxies.client(address, &FORWARDED_HEADERS) != address
}

/// Whether `address` is a loopback or private network address.
pub(super) fn is_private(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => {
            // 100.64.0.0/10 is the shared address space that clouds and carriers use internally.
            let [first, second, ..] = address.octets();
            let is_shared = first == 100 && second & 0b1100_0000 == 64;
            address.is_loopback() || address.is_private() || address.is_link_local() || is_shared
        }
        IpAddr::V6(address) => {
            address.is_loopback() || address.is_unique_local() || address.is_unicast_link_local()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::JoinOrigin::{Crowd, Unnamed, Visitor};
    use super::*;

    /// Classifies a join from `peer` with `headers`, given the `trusted` proxies.
    fn origin_with_headers(trusted: &[&str], peer: &str, headers: &[(HeaderName, &str)]) -> JoinOrigin {
        let trusted: Vec<String> = trusted.iter().map(|network| (*network).to_owned()).collect();
        let headers = headers.iter().map(|(name, value)| (name.clone(), value.parse().unwrap())).collect();
        JoinOrigin::from_request(&Proxies::new(&trusted).unwrap(), peer.parse().unwrap(), &headers)
    }

    /// Classifies a join from `peer` with the given `X-Forwarded-For` value.
    fn origin_forwarded_for(trusted: &[&str], peer: &str, forwarded_for: &str) -> JoinOrigin {
        origin_with_headers(trusted, peer, &[(FORWARDED_FOR_HEADER, forwarded_for)])
    }

    fn ip(address: &str) -> IpAddr {
        address.parse().unwrap()
    }

    #[test]
    fn without_a_proxy_the_peer_address_is_the_visitor() {
        assert_eq!(origin_with_headers(&[], "192.0.2.7", &[]), Visitor(ip("192.0.2.7")));
        assert_eq!(origin_with_headers(&[], "::ffff:192.0.2.7", &[]), Visitor(ip("192.0.2.7")));
        assert_eq!(origin_with_headers(&["192.0.2.1"], "2001:db8::7", &[]), Visitor(ip("2001:db8::7")));
    }

    #[test]
    fn forwarded_for_is_trusted_from_configured_or_private_proxies() {
        for peer in ["127.0.0.1", "10.0.0.1", "172.17.0.1", "100.64.0.1", "::1", "fd00::1", "fe80::1"] {
            assert_eq!(origin_forwarded_for(&[], peer, "192.0.2.7"), Visitor(ip("192.0.2.7")), "{peer}");
            assert_eq!(origin_with_headers(&[], peer, &[]), Unnamed(ip(peer)));
            assert_eq!(origin_forwarded_for(&[], peer, "unknown"), Unnamed(ip(peer)));
        }
        assert_eq!(
            origin_forwarded_for(&["192.0.2.1"], "192.0.2.1", "192.0.2.7:4711"),
            Visitor(ip("192.0.2.7"))
        );
        assert_eq!(origin_with_headers(&["192.0.2.1"], "192.0.2.1", &[]), Unnamed(ip("192.0.2.1")));
        let through = [(header::VIA, "1.1 caddy"), (FORWARDED_FOR_HEADER, "192.0.2.7")];
        assert_eq!(origin_with_headers(&[], "127.0.0.1", &through), Visitor(ip("192.0.2.7")));
    }

    #[test]
    fn an_untrusted_client_with_forwarding_headers_counts_as_a_possible_proxy() {
        for header in [FORWARDED_FOR_HEADER, header::FORWARDED, header::VIA] {
            assert_eq!(
                origin_with_headers(&[], "192.0.2.7", &[(header, "192.0.2.8")]),
                Crowd(ip("192.0.2.7"))
            );
        }
        for forged in ["192.0.2.8, 192.0.2.7", "10.0.0.1, 192.0.2.7", "unknown, 192.0.2.7"] {
            assert_eq!(origin_forwarded_for(&[], "127.0.0.1", forged), Crowd(ip("192.0.2.7")), "{forged}");
            assert_eq!(
                origin_forwarded_for(&["192.0.2.1"], "192.0.2.1", forged),
                Crowd(ip("192.0.2.7")),
                "{forged}"
            );
        }
    }

    #[test]
    fn another_usher_instance_is_trusted_like_a_proxy() {
        let trusted = ["10.0.0.1"];
        // The proxy forwards to the instance at 10.0.0.7, which forwards to this one.
        assert_eq!(
            origin_forwarded_for(&trusted, "10.0.0.7", "192.0.2.7, 10.0.0.1"),
            Visitor(ip("192.0.2.7"))
        );
        assert_eq!(origin_forwarded_for(&[], "10.0.0.7", "192.0.2.7, 127.0.0.1"), Visitor(ip("192.0.2.7")));
    }

    #[test]
    fn a_private_address_reported_by_a_trusted_proxy_is_a_visitor() {
        let trusted = ["10.0.0.1"];
        assert_eq!(origin_forwarded_for(&trusted, "10.0.0.1", "10.5.5.5"), Visitor(ip("10.5.5.5")));
        assert_eq!(origin_forwarded_for(&trusted, "10.0.0.1", "192.0.2.8, 10.5.5.5"), Crowd(ip("10.5.5.5")));
        assert_eq!(origin_forwarded_for(&[], "10.0.0.1", "10.5.5.5"), Unnamed(ip("10.5.5.5")));
    }
}
