//! From whom a join comes, as far as its request tells.

use std::net::{IpAddr, SocketAddr};
use std::sync::LazyLock;

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use serde::{Deserialize, Serialize};
use usher_http::peer::Proxies;

const FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// Whose a join is where no limit is configured. A proxy that nobody told us
/// of must not make one visitor of a whole town, and a visitor must not make
/// themselves a town by a header.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum JoinOrigin {
    /// A visitor's address.
    Visitor(IpAddr),
    /// It says that it asks for others, and is no proxy that is believed: it is
    /// one that is not configured, or a visitor who made that up.
    Crowd(IpAddr),
    /// Our own machine or network, and nobody is named: a rehearsal, or a proxy
    /// that does not say for whom it asks.
    Unnamed(IpAddr),
}

/// What the rate limits need to know about a join's sender. The instance that has the client's connection
/// determines it, so that it is the same on whichever instance the join is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::http) struct ClientAddress {
    /// For the default limits, and for the policy's limit per source.
    pub(super) origin: JoinOrigin,
    /// For a configured limit, which believes only the configured proxies.
    pub(super) trusted: IpAddr,
    /// Whether the peer says that it is a proxy, but is not a configured one.
    pub(super) is_unlisted_proxy: bool,
}

impl ClientAddress {
    pub(super) fn from_request(proxies: &Proxies, peer: IpAddr, headers: &HeaderMap) -> Self {
        let trusted = proxies.client(peer, headers);
        let is_unlisted_proxy = trusted == peer && has_forwarding_header(headers);
        Self { origin: JoinOrigin::from_request(proxies, peer, headers), trusted, is_unlisted_proxy }
    }
}

impl JoinOrigin {
    /// Follows what each says of the one before, from `peer` on. Believed are
    /// `proxies`, and until one of them speaks also private addresses, which
    /// nobody has who comes from the Internet: a proxy beside us, or another
    /// instance.
    pub(super) fn from_request(proxies: &Proxies, peer: IpAddr, headers: &HeaderMap) -> Self {
        let forwarded_for = headers.get_all(FORWARDED_FOR).into_iter().rev();
        let mut forwarded_for =
            forwarded_for.flat_map(|value| value.to_str().unwrap_or_default().rsplit(',')).peekable();
        let (mut at, mut is_peer, mut seen_trusted_proxy) = (peer.to_canonical(), true, false);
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
        // What else a proxy of ours passes on may be its own.
        let peer_is_proxy = is_peer && has_forwarding_header(headers);
        if peer_is_proxy || forwarded_for.peek().is_some() { Self::Crowd(at) } else { Self::Visitor(at) }
    }
}

/// Whether a request says that it comes from somebody else than who sent it.
fn has_forwarding_header(headers: &HeaderMap) -> bool {
    [FORWARDED_FOR, header::FORWARDED, header::VIA].iter().any(|name| headers.contains_key(name))
}

/// An address, with a port or without.
fn parse_address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let with_port = || text.parse::<SocketAddr>().ok().map(|address| address.ip());
    text.parse().ok().or_else(with_port).map(|address: IpAddr| address.to_canonical())
}

/// Whether `address` is one of `proxies`: then it is believed that it asks for
/// somebody else.
fn is_trusted_proxy(proxies: &Proxies, address: IpAddr) -> bool {
    static FORWARDED_HEADERS: LazyLock<HeaderMap> =
        LazyLock::new(|| HeaderMap::from_iter([(FORWARDED_FOR, HeaderValue::from_static("::"))]));
    proxies.client(address, &FORWARDED_HEADERS) != address
}

/// Whether `address` is this machine's or a private network's.
pub(super) fn is_private(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => {
            // 100.64.0.0/10 is what clouds and carriers have inside.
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

    /// Whose a join is that `peer` sends with these headers, where `trusted`
    /// are configured.
    fn origin_with_headers(trusted: &[&str], peer: &str, headers: &[(HeaderName, &str)]) -> JoinOrigin {
        let trusted: Vec<String> = trusted.iter().map(|network| (*network).to_owned()).collect();
        let headers = headers.iter().map(|(name, value)| (name.clone(), value.parse().unwrap())).collect();
        JoinOrigin::from_request(&Proxies::new(&trusted).unwrap(), peer.parse().unwrap(), &headers)
    }

    /// The same where `peer` says that it asks for `said`.
    fn origin_forwarded_for(trusted: &[&str], peer: &str, forwarded_for: &str) -> JoinOrigin {
        origin_with_headers(trusted, peer, &[(FORWARDED_FOR, forwarded_for)])
    }

    fn ip(address: &str) -> IpAddr {
        address.parse().unwrap()
    }

    #[test]
    fn without_a_proxy_everybody_has_an_address() {
        assert_eq!(origin_with_headers(&[], "192.0.2.7", &[]), Visitor(ip("192.0.2.7")));
        assert_eq!(origin_with_headers(&[], "::ffff:192.0.2.7", &[]), Visitor(ip("192.0.2.7")));
        assert_eq!(origin_with_headers(&["192.0.2.1"], "2001:db8::7", &[]), Visitor(ip("2001:db8::7")));
    }

    #[test]
    fn a_proxy_that_is_configured_or_beside_us_says_who_asks() {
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
        let through = [(header::VIA, "1.1 caddy"), (FORWARDED_FOR, "192.0.2.7")];
        assert_eq!(origin_with_headers(&[], "127.0.0.1", &through), Visitor(ip("192.0.2.7")));
    }

    #[test]
    fn a_stranger_who_says_that_they_ask_for_others_may_be_a_proxy_or_not() {
        for header in [FORWARDED_FOR, header::FORWARDED, header::VIA] {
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
    fn another_instance_is_believed_like_a_proxy() {
        let trusted = ["10.0.0.1"];
        // The proxy says so to 10.0.0.7, and that to us.
        assert_eq!(
            origin_forwarded_for(&trusted, "10.0.0.7", "192.0.2.7, 10.0.0.1"),
            Visitor(ip("192.0.2.7"))
        );
        assert_eq!(origin_forwarded_for(&[], "10.0.0.7", "192.0.2.7, 127.0.0.1"), Visitor(ip("192.0.2.7")));
    }

    #[test]
    fn whom_a_configured_proxy_names_is_a_visitor_in_a_private_network_too() {
        let trusted = ["10.0.0.1"];
        assert_eq!(origin_forwarded_for(&trusted, "10.0.0.1", "10.5.5.5"), Visitor(ip("10.5.5.5")));
        assert_eq!(origin_forwarded_for(&trusted, "10.0.0.1", "192.0.2.8, 10.5.5.5"), Crowd(ip("10.5.5.5")));
        assert_eq!(origin_forwarded_for(&[], "10.0.0.1", "10.5.5.5"), Unnamed(ip("10.5.5.5")));
    }
}
