//! The peer address of a connection, and the client address behind trusted proxies.

use std::net::{IpAddr, SocketAddr};

use axum::http::{HeaderMap, HeaderName, HeaderValue};
use ipnet::IpNet;

const FORWARDED_FOR_HEADER: HeaderName = HeaderName::from_static("x-forwarded-for");

/// The address at the other end of a request's connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Peer(pub IpAddr);

impl Peer {
    /// Creates a peer from a socket address, converting an IPv4-mapped address to IPv4.
    pub(crate) fn from_socket_addr(address: SocketAddr) -> Self {
        Self(address.ip().to_canonical())
    }

    /// Appends this peer to `X-Forwarded-For` in a request that is being forwarded, as proxies do.
    pub fn append_forwarded_for(self, headers: &mut HeaderMap) {
        if let Ok(from) = HeaderValue::from_str(&self.0.to_string()) {
            headers.append(FORWARDED_FOR_HEADER, from);
        }
    }
}

/// The networks of the proxies whose `X-Forwarded-For` is trusted.
#[derive(Debug, Clone, Default)]
pub struct Proxies(Vec<IpNet>);

/// The text is neither an IP address nor a network in CIDR notation.
#[derive(Debug, thiserror::Error)]
#[error("`{0}` is not an IP address or a network like 10.0.0.0/8 or fd00::/8")]
pub struct InvalidNetwork(String);

impl Proxies {
    /// Parses a list of IP addresses and CIDR networks.
    pub fn new(networks: &[String]) -> Result<Self, InvalidNetwork> {
        let network = |text: &String| {
            let address = || text.parse::<IpAddr>().map(IpNet::from);
            text.parse::<IpNet>().or_else(|_| address()).map_err(|_| InvalidNetwork(text.clone()))
        };
        Ok(Self(networks.iter().map(network).collect::<Result<_, _>>()?))
    }

    /// Whether `address` is in one of the networks.
    pub fn contains(&self, address: IpAddr) -> bool {
        self.0.iter().any(|network| network.contains(&address))
    }

    /// Returns the client address of a request from `peer`: the nearest hop that is not a trusted proxy.
    /// Entries added by untrusted hops are ignored.
    pub fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let forwarded_for = headers.get_all(FORWARDED_FOR_HEADER).into_iter().rev();
        let forwarded_for = forwarded_for.flat_map(|value| value.to_str().unwrap_or_default().rsplit(','));
        let mut client = peer.to_canonical();
        for from in forwarded_for {
            match parse_address(from.trim()) {
                Some(from) if self.contains(client) => client = from,
                _ => break,
            }
        }
        client
    }
}

/// Parses an IP address with an optional port.
fn parse_address(text: &str) -> Option<IpAddr> {
    let with_port = || text.parse::<SocketAddr>().ok().map(|address| address.ip());
    text.parse().ok().or_else(with_port).map(|address: IpAddr| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROXY_ADDRESS: &str = "10.0.0.1";

    /// Returns the client address for a request from `peer` with these `X-Forwarded-For` values.
    fn resolve_client(peer: &str, forwarded_for: &[&str]) -> String {
        let proxies = Proxies::new(&["10.0.0.0/8".to_owned(), "fd00::1".to_owned()]).unwrap();
        let mut headers = HeaderMap::new();
        for value in forwarded_for {
            headers.append(FORWARDED_FOR_HEADER, value.parse().unwrap());
        }
        proxies.client(peer.parse().unwrap(), &headers).to_string()
    }

    #[test]
    fn forwarded_for_is_used_only_from_trusted_proxies() {
        assert_eq!(resolve_client(PROXY_ADDRESS, &["192.0.2.7"]), "192.0.2.7");
        assert_eq!(resolve_client("fd00::1", &["2001:db8::7"]), "2001:db8::7");
        assert_eq!(resolve_client("192.0.2.7", &["192.0.2.8"]), "192.0.2.7");
        assert_eq!(resolve_client("fd00::2", &["192.0.2.8"]), "fd00::2");
        assert_eq!(resolve_client(PROXY_ADDRESS, &[]), PROXY_ADDRESS);
    }

    #[test]
    fn forwarded_for_entries_forged_by_the_client_are_ignored() {
        assert_eq!(resolve_client(PROXY_ADDRESS, &["192.0.2.8, 192.0.2.7"]), "192.0.2.7");
        assert_eq!(resolve_client(PROXY_ADDRESS, &["192.0.2.8", "192.0.2.7"]), "192.0.2.7");
        assert_eq!(resolve_client(PROXY_ADDRESS, &["192.0.2.8, 192.0.2.7, 10.0.0.2"]), "192.0.2.7");
        assert_eq!(resolve_client(PROXY_ADDRESS, &["192.0.2.8, no address"]), PROXY_ADDRESS);
    }

    #[test]
    fn the_address_appended_by_a_forwarding_instance_is_the_client() {
        let proxies = Proxies::new(&["10.0.0.0/8".to_owned()]).unwrap();
        let mut headers = HeaderMap::new();
        headers.append(FORWARDED_FOR_HEADER, "192.0.2.8".parse().unwrap());
        let client_address: IpAddr = "2001:db8::7".parse().unwrap();
        Peer(client_address).append_forwarded_for(&mut headers);
        assert_eq!(proxies.client(PROXY_ADDRESS.parse().unwrap(), &headers), client_address);
    }

    #[test]
    fn ports_and_ipv4_mapped_addresses_are_normalised() {
        assert_eq!(resolve_client(PROXY_ADDRESS, &["192.0.2.7:4711"]), "192.0.2.7");
        assert_eq!(resolve_client(PROXY_ADDRESS, &["[2001:db8::7]:4711"]), "2001:db8::7");
        assert_eq!(resolve_client("::ffff:10.0.0.1", &["::ffff:192.0.2.7"]), "192.0.2.7");
    }

    #[test]
    fn an_invalid_network_is_named_in_the_error() {
        let error = Proxies::new(&["10.0.0.0/40".to_owned()]).unwrap_err();
        assert!(error.to_string().starts_with("`10.0.0.0/40`"), "{error}");
    }
}
