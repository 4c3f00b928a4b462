//! Detects the address at which other instances can reach this one.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs, UdpSocket};

/// Returns the address at which others can reach a server bound to `listening`. For a wildcard address, it
/// uses the local address of the route to `brokers`, which all instances share. No packet is sent to the
/// brokers.
pub(super) fn detect(listening: SocketAddr, brokers: &str) -> SocketAddr {
    if !listening.ip().is_unspecified() {
        return listening;
    }
    let brokers = brokers.split(',').map(str::trim).filter(|broker| !broker.is_empty());
    let own = brokers.filter_map(resolve_broker).flatten().find_map(local_address_towards);
    own.map_or(listening, |own| SocketAddr::new(own, listening.port()))
}

/// Resolves a broker's addresses. The port is optional.
fn resolve_broker(broker: &str) -> Option<std::vec::IntoIter<SocketAddr>> {
    if broker.contains(':') { broker.to_socket_addrs().ok() } else { (broker, 9_092).to_socket_addrs().ok() }
}

fn local_address_towards(broker: SocketAddr) -> Option<IpAddr> {
    let any: IpAddr =
        if broker.is_ipv4() { Ipv4Addr::UNSPECIFIED.into() } else { Ipv6Addr::UNSPECIFIED.into() };
    let socket = UdpSocket::bind((any, 0)).ok()?;
    socket.connect(broker).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wildcard_listen_address_resolves_to_the_interface_facing_the_brokers() {
        for (listening, brokers, reached) in [
            ("0.0.0.0:8081", "127.0.0.1:9092", "127.0.0.1:8081"),
            ("0.0.0.0:8081", " , 127.0.0.1", "127.0.0.1:8081"),
            ("10.0.0.7:8081", "127.0.0.1:9092", "10.0.0.7:8081"),
            ("0.0.0.0:8081", "", "0.0.0.0:8081"),
        ] {
            assert_eq!(detect(listening.parse().unwrap(), brokers), reached.parse().unwrap());
        }
    }
}
