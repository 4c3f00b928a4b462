//! One visitor's HTTP client, which shares neither connections nor TLS sessions with other visitors.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use http_body_util::Full;
use hyper::body::Incoming;
use hyper::client::conn::http2;
use hyper::{Request, Response, Uri, header};
use hyper_util::rt::{TokioExecutor, TokioIo};
use tokio::sync::Mutex;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::client::Resumption;
use tokio_util::io::InspectReader;

use crate::address::Address;
use crate::connections::{Connection, start_http};
use crate::dial::{connect_tcp, start_tls, tls_config};
use crate::request::NoResponse;

/// The first visitor's address when the server is on this machine. With an address each, visitors neither share a
/// rate limit nor run out of ports.
const FIRST_LOOPBACK_SOURCE: Ipv4Addr = Ipv4Addr::new(127, 1, 0, 1);
/// rustls evicts a server's sessions at once from a much smaller cache.
const TLS_SESSION_CACHE_SIZE: usize = 32;

enum Sender {
    Http1(Connection),
    Http2(http2::SendRequest<Full<Bytes>>),
}

/// Keeps one connection open. HTTP/2 carries all requests on it, and HTTP/1.1 opens another while it is busy.
pub(super) struct BrowserClient {
    address: Address,
    loopback_source: Ipv4Addr,
    tls_sessions: Resumption,
    kept_connection: Mutex<Option<Sender>>,
    received_bytes: Arc<AtomicU64>,
}

impl BrowserClient {
    pub(super) fn new(address: Address, visitor: u32) -> Self {
        Self {
            address,
            loopback_source: Ipv4Addr::from_bits(FIRST_LOOPBACK_SOURCE.to_bits() + visitor),
            tls_sessions: Resumption::in_memory_sessions(TLS_SESSION_CACHE_SIZE),
            kept_connection: Mutex::default(),
            received_bytes: Arc::default(),
        }
    }

    /// The bytes that TCP has delivered so far, so including TLS and headers.
    pub(super) fn received_bytes(&self) -> u64 {
        self.received_bytes.load(Ordering::Relaxed)
    }

    /// Sends a request. A server may close an idle connection just as it is reused, so like a browser, this then
    /// repeats the request on a new one.
    pub(super) async fn send(&self, request: Request<Full<Bytes>>) -> Result<Response<Incoming>, NoResponse> {
        let mut kept = self.kept_connection.lock().await;
        if let Some(sender) = check_out(&mut kept) {
            drop(kept);
            if let Ok(response) = self.send_on(sender, request.clone()).await {
                return Ok(response);
            }
            kept = self.kept_connection.lock().await;
        }
        // Boxed, because a handshake's state would make every request's future several times as large.
        let sender = Box::pin(self.connect()).await?;
        if let Sender::Http2(shared) = &sender {
            *kept = Some(Sender::Http2(shared.clone()));
        }
        drop(kept);
        self.send_on(sender, request).await
    }

    async fn send_on(
        &self,
        sender: Sender,
        mut request: Request<Full<Bytes>>,
    ) -> Result<Response<Incoming>, NoResponse> {
        let response = match sender {
            Sender::Http2(mut sender) => {
                let uri = Uri::builder().scheme("https").authority(self.address.host_header.as_bytes());
                let uri = uri.path_and_query(request.uri().to_string()).build();
                *request.uri_mut() = uri.map_err(|_| NoResponse::ConnectionBroken)?;
                sender.send_request(request).await
            }
            Sender::Http1(mut sender) => {
                request.headers_mut().insert(header::HOST, self.address.host_header.clone());
                let response = sender.send_request(request).await;
                *self.kept_connection.lock().await = Some(Sender::Http1(sender));
                response
            }
        };
        response.map_err(|_| NoResponse::ConnectionBroken)
    }

    async fn connect(&self) -> Result<Sender, NoResponse> {
        let received_bytes = Arc::clone(&self.received_bytes);
        let stream = connect_tcp(&self.address, Some(self.loopback_source)).await?;
        let stream = InspectReader::new(stream, move |bytes| {
            received_bytes.fetch_add(bytes.len() as u64, Ordering::Relaxed);
        });
        let Some(name) = &self.address.tls_name else { return start_http(stream).await.map(Sender::Http1) };
        let mut config = ClientConfig::clone(&*tls_config()?);
        config.resumption = self.tls_sessions.clone();
        config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
        let stream = start_tls(Arc::new(config), name, stream).await?;
        if stream.get_ref().1.alpn_protocol() != Some(b"h2") {
            return start_http(stream).await.map(Sender::Http1);
        }
        let handshake = http2::handshake(TokioExecutor::new(), TokioIo::new(stream));
        let (sender, connection) = handshake.await.map_err(|_| NoResponse::NoConnection)?;
        tokio::spawn(connection);
        Ok(Sender::Http2(sender))
    }
}

/// Returns the kept connection if it can take a request now.
fn check_out(kept: &mut Option<Sender>) -> Option<Sender> {
    match kept {
        Some(Sender::Http2(sender)) if !sender.is_closed() => Some(Sender::Http2(sender.clone())),
        Some(Sender::Http1(sender)) if sender.is_ready() => kept.take(),
        _ => None,
    }
}
