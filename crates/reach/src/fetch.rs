//! Small documents from other servers.

use std::time::Duration;

use bytes::Bytes;
use http::{Request, StatusCode, Uri};
use http_body_util::{BodyExt, Full, Limited};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;

use crate::trust;

/// Why a document could not be read.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    /// There is nothing that could be asked.
    #[error("`{0}` is not a valid URL")]
    Address(String),
    /// Nobody answers there, or not in TLS.
    #[error("no connection: {}", error_chain(.0))]
    Connection(#[from] hyper_util::client::legacy::Error),
    /// The server says no.
    #[error("answered {0}")]
    Status(StatusCode),
    /// What came is not all, or too much.
    #[error("the response is truncated or too long: {0}")]
    Body(Box<dyn std::error::Error + Send + Sync>),
    /// Nothing came.
    #[error("no response within {0:?}")]
    Late(Duration),
}

/// An error with what caused it: the outermost one says only that there was one.
fn error_chain(error: &dyn std::error::Error) -> String {
    let causes = std::iter::successors(Some(error), |error| error.source());
    causes.map(ToString::to_string).collect::<Vec<_>>().join(": ")
}

/// A client for other servers, with and without TLS. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Fetcher {
    client: Client<HttpsConnector<HttpConnector>, Full<Bytes>>,
}

impl Fetcher {
    /// Trusts whom all of usher trusts.
    pub fn new() -> Result<Self, rustls::Error> {
        let tls = HttpsConnectorBuilder::new().with_tls_config(trust::tls_client_config()?);
        let connector = tls.https_or_http().enable_http1().enable_http2().build();
        Ok(Self { client: Client::builder(TokioExecutor::new()).build(connector) })
    }

    /// What stands at `url`: at most `most` bytes, within a time.
    pub async fn get(&self, url: &str, max_bytes: usize, timeout: Duration) -> Result<Bytes, FetchError> {
        let address: Uri = url.parse().map_err(|_| FetchError::Address(url.to_owned()))?;
        let mut request = Request::new(Full::default());
        *request.uri_mut() = address;
        match self.send(request, max_bytes, timeout).await? {
            (status, body) if status.is_success() => Ok(body),
            (status, _) => Err(FetchError::Status(status)),
        }
    }

    /// What is answered to `request`, whatever its status.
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
