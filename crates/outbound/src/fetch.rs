//! An HTTP client for fetching small documents from other servers.

use std::time::Duration;

use bytes::Bytes;
use http::{Request, StatusCode, Uri};
use http_body_util::{BodyExt, Full, Limited};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioTimer};

use crate::trust;

/// How long an HTTP/2 connection with an open request may be silent before it is pinged.
const PING_AFTER: Duration = Duration::from_secs(2);
/// How long an HTTP/2 ping may go unanswered before its connection is closed.
const PING_TIMEOUT: Duration = Duration::from_secs(5);

/// An error fetching a document.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    /// The URL is invalid.
    #[error("`{0}` is not a valid URL")]
    Address(String),
    /// The connection or the TLS handshake failed.
    #[error("no connection: {}", error_chain(.0))]
    Connection(#[from] hyper_util::client::legacy::Error),
    /// The server responded with an unsuccessful status.
    #[error("answered {0}")]
    Status(StatusCode),
    /// The response body is truncated or too large.
    #[error("the response is truncated or too long: {0}")]
    Body(Box<dyn std::error::Error + Send + Sync>),
    /// The request timed out.
    #[error("no response within {0:?}")]
    Late(Duration),
}

/// Formats an error with all its causes, because the outermost message alone is uninformative.
fn error_chain(error: &dyn std::error::Error) -> String {
    let causes = std::iter::successors(Some(error), |error| error.source());
    causes.map(ToString::to_string).collect::<Vec<_>>().join(": ")
}

/// An HTTP and HTTPS client. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Fetcher {
    client: Client<HttpsConnector<HttpConnector>, Full<Bytes>>,
}

impl Fetcher {
    /// Creates a client that trusts usher's shared set of certificate authorities.
    pub fn new() -> Result<Self, rustls::Error> {
        let tls = HttpsConnectorBuilder::new().with_tls_config(trust::tls_client_config()?);
        let connector = tls.https_or_http().enable_http1().enable_http2().build();
        let mut client = Client::builder(TokioExecutor::new());
        // A timeout closes an HTTP/1 connection, but not one of HTTP/2, which later requests would keep using.
        client
            .timer(TokioTimer::new())
            .http2_keep_alive_interval(PING_AFTER)
            .http2_keep_alive_timeout(PING_TIMEOUT);
        Ok(Self { client: client.build(connector) })
    }

    /// Fetches `url` and returns its body, of at most `max_bytes`, within `timeout`.
    pub async fn get(&self, url: &str, max_bytes: usize, timeout: Duration) -> Result<Bytes, FetchError> {
        let address: Uri = url.parse().map_err(|_| FetchError::Address(url.to_owned()))?;
        let mut request = Request::new(Full::default());
        *request.uri_mut() = address;
        match self.send(request, max_bytes, timeout).await? {
            (status, body) if status.is_success() => Ok(body),
            (status, _) => Err(FetchError::Status(status)),
        }
    }

    /// Sends `request` and returns the response's status and body, whatever the status.
    pub async fn send(
        &self,
        request: Request<Full<Bytes>>,
        max_bytes: usize,
        timeout: Duration,
    ) -> Result<(StatusCode, Bytes), FetchError> {
        let reading = async {
            let response = self.client.request(request).await?;
            let status = response.status();
            let body =
                Limited::new(response.into_body(), max_bytes).collect().await.map_err(FetchError::Body)?;
            Ok((status, body.to_bytes()))
        };
        tokio::time::timeout(timeout, reading).await.unwrap_or(Err(FetchError::Late(timeout)))
    }
}
