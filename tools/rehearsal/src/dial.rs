//! Opens the TCP and TLS connections of a rehearsal.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, LazyLock};

use rustix::io::Errno;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpSocket, TcpStream, lookup_host};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::rustls::{self, CertificateError, ClientConfig};
use usher_outbound::trust;

use super::address::Address;
use super::request::NoResponse;

/// Connects to `address`. If that is on the IPv4 loopback network, the connection comes from `loopback_source`.
pub(super) async fn connect_tcp(
    address: &Address,
    loopback_source: Option<Ipv4Addr>,
) -> Result<TcpStream, NoResponse> {
    let targets = lookup_host((address.host.as_str(), address.port)).await.map_err(classify_error)?;
    let mut failure = NoResponse::NoConnection;
    for target in targets {
        match connect_socket(target, loopback_source).await {
            Ok(stream) => return Ok(stream),
            Err(error) => failure = classify_error(error),
        }
    }
    Err(failure)
}

async fn connect_socket(target: SocketAddr, loopback_source: Option<Ipv4Addr>) -> io::Result<TcpStream> {
    let socket = if target.is_ipv4() { TcpSocket::new_v4()? } else { TcpSocket::new_v6()? };
    // Other systems have only 127.0.0.1 on their loopback interface.
    let can_choose_source = cfg!(target_os = "linux") && target.is_ipv4() && target.ip().is_loopback();
    if let Some(source) = loopback_source.filter(|_| can_choose_source) {
        socket.bind((source, 0).into())?;
    }
    socket.set_nodelay(true)?;
    socket.connect(target).await
}

fn classify_error(error: io::Error) -> NoResponse {
    match Errno::from_io_error(&error) {
        Some(Errno::MFILE | Errno::NFILE | Errno::ADDRNOTAVAIL) => NoResponse::NoLocalSocket,
        _ => NoResponse::NoConnection,
    }
}

pub(super) fn tls_config() -> Result<Arc<ClientConfig>, NoResponse> {
    static CONFIG: LazyLock<Option<Arc<ClientConfig>>> =
        LazyLock::new(|| trust::tls_client_config().ok().map(Arc::new));
    CONFIG.clone().ok_or(NoResponse::TlsFailed("no authority is trusted: set SSL_CERT_FILE"))
}

pub(super) async fn start_tls<S: AsyncRead + AsyncWrite + Unpin>(
    config: Arc<ClientConfig>,
    name: &ServerName<'static>,
    stream: S,
) -> Result<TlsStream<S>, NoResponse> {
    TlsConnector::from(config).connect(name.clone(), stream).await.map_err(|error| {
        let tls_error = error.get_ref().and_then(|cause| cause.downcast_ref());
        tls_error.map(describe_tls_error).map_or(NoResponse::NoConnection, NoResponse::TlsFailed)
    })
}

fn describe_tls_error(error: &rustls::Error) -> &'static str {
    match error {
        rustls::Error::InvalidCertificate(CertificateError::UnknownIssuer) => {
            "its certificate is from an unknown authority. To trust a private one, set SSL_CERT_FILE"
        }
        rustls::Error::InvalidCertificate(
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
        ) => "its certificate is for another name",
        rustls::Error::InvalidCertificate(_) => "its certificate is invalid or has expired",
        _ => "it does not serve HTTPS for that name on this port",
    }
}
