//! The address that this machine has where others reach it.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs, UdpSocket};

/// Where others reach whoever listens at `listening`. If that is all addresses,
/// it is the one by which this machine reaches `brokers`, as all instances do.
/// Nothing is sent for it.
pub(super) fn detect(listening: SocketAddr, brokers: &str) -> SocketAddr {
    if !listening.ip().is_unspecified() {
        return listening;
    }
    let brokers = brokers.split(',').map(str::trim).filter(|broker| !broker.is_empty());
    let own = brokers.filter_map(resolve_broker).flatten().find_map(local_address_towards);
    own.map_or(listening, |own| SocketAddr::new(own, listening.port()))
}

/// A broker's addresses. Its port may be left out.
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
    fn who_listens_everywhere_is_reached_where_the_brokers_are() {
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
