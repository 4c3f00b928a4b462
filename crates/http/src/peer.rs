//! Who is at the other end of a connection, and for whom they ask.

use std::net::{IpAddr, SocketAddr};

pub use crate::deprecated::peer::*;
use axum::http::{HeaderMap, HeaderName, HeaderValue};
use ipnet::IpNet;

const FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// The address at the other end of a request's connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Peer(pub IpAddr);

impl Peer {
    /// Who is at this address.
    pub(crate) fn from_socket_addr(address: SocketAddr) -> Self {
        Self(address.ip().to_canonical())
    }

    /// Notes in a request that is passed on who sent it here, as proxies do.
    pub fn append_forwarded_for(self, headers: &mut HeaderMap) {
        if let Ok(from) = HeaderValue::from_str(&self.0.to_string()) {
            headers.append(FORWARDED_FOR, from);
        }
    }
}

/// Those who are believed when they say for whom they ask.
#[derive(Debug, Clone, Default)]
pub struct Proxies(Vec<IpNet>);

/// The text is neither an IP address nor a network in CIDR notation.
#[derive(Debug, thiserror::Error)]
#[error("`{0}` is not an IP address or a network like 10.0.0.0/8 or fd00::/8")]
pub struct InvalidNetwork(String);

impl Proxies {
    /// Those in `networks`.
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

    /// Who asks, when `peer` sent a request with these headers: the nearest
    /// one who is no proxy of ours. What strangers say of others is not heard.
    pub fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let forwarded_for = headers.get_all(FORWARDED_FOR).into_iter().rev();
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

/// An address, with a port or without.
fn parse_address(text: &str) -> Option<IpAddr> {
    let with_port = || text.parse::<SocketAddr>().ok().map(|address| address.ip());
    text.parse().ok().or_else(with_port).map(|address: IpAddr| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROXY: &str = "10.0.0.1";

    /// Who asks, when `peer` says that it has this request from `said`.
    fn client(peer: &str, forwarded_for: &[&str]) -> String {
        let proxies = Proxies::new(&["10.0.0.0/8".to_owned(), "fd00::1".to_owned()]).unwrap();
        let mut headers = HeaderMap::new();
        for value in forwarded_for {
            headers.append(FORWARDED_FOR, value.parse().unwrap());
        }
        proxies.client(peer.parse().unwrap(), &headers).to_string()
    }

    #[test]
    fn a_proxy_of_ours_is_believed_and_nobody_else_is() {
        assert_eq!(client(PROXY, &["192.0.2.7"]), "192.0.2.7");
        assert_eq!(client("fd00::1", &["2001:db8::7"]), "2001:db8::7");
        assert_eq!(client("192.0.2.7", &["192.0.2.8"]), "192.0.2.7");
        assert_eq!(client("fd00::2", &["192.0.2.8"]), "fd00::2");
        assert_eq!(client(PROXY, &[]), PROXY);
    }

    #[test]
    fn what_a_client_made_up_before_it_reached_us_is_not_heard() {
        assert_eq!(client(PROXY, &["192.0.2.8, 192.0.2.7"]), "192.0.2.7");
        assert_eq!(client(PROXY, &["192.0.2.8", "192.0.2.7"]), "192.0.2.7");
        assert_eq!(client(PROXY, &["192.0.2.8, 192.0.2.7, 10.0.0.2"]), "192.0.2.7");
        assert_eq!(client(PROXY, &["192.0.2.8, no address"]), PROXY);
    }

    #[test]
    fn who_is_noted_by_one_of_ours_is_who_asks() {
        let proxies = Proxies::new(&["10.0.0.0/8".to_owned()]).unwrap();
        let mut headers = HeaderMap::new();
        headers.append(FORWARDED_FOR, "192.0.2.8".parse().unwrap());
        let client_address: IpAddr = "2001:db8::7".parse().unwrap();
        Peer(client_address).append_forwarded_for(&mut headers);
        assert_eq!(proxies.client(PROXY.parse().unwrap(), &headers), client_address);
    }

    #[test]
    fn an_address_is_the_same_however_it_is_written() {
        assert_eq!(client(PROXY, &["192.0.2.7:4711"]), "192.0.2.7");
        assert_eq!(client(PROXY, &["[2001:db8::7]:4711"]), "2001:db8::7");
        assert_eq!(client("::ffff:10.0.0.1", &["::ffff:192.0.2.7"]), "192.0.2.7");
    }

    #[test]
    fn what_is_no_network_is_an_error_that_names_it() {
        let error = Proxies::new(&["10.0.0.0/40".to_owned()]).unwrap_err();
        assert!(error.to_string().starts_with("`10.0.0.0/40`"), "{error}");
    }
}
