//! Serves a body that never changes, compressing it at most once for each encoding.

use std::io;
use std::sync::Arc;

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use brotli::enc::BrotliEncoderParams;
use bytes::Bytes;
use flate2::Compression;
use futures::FutureExt;
use futures::future::{BoxFuture, Shared, ready};

use super::encoding::Encoding;
use super::gzip;
use crate::etag;
use crate::problem::Problem;

/// Compressing a smaller file saves about as much as the additional headers cost.
const MIN_COMPRESSED_BYTES: usize = 256;
/// A request waits for the result. The best quality would save a tenth, but takes 40 times as long.
const BROTLI_QUALITY: i32 = 5;
/// Up to this size, which covers the pages' HTML, that is still only milliseconds.
const MAX_BYTES_FOR_BEST_QUALITY: usize = 10_000;
const BEST_BROTLI_QUALITY: i32 = 11;

/// A compression that the first request starts and all requests share, even if the first is cancelled.
type SharedCompression = Shared<BoxFuture<'static, Result<Bytes, Arc<io::Error>>>>;

/// The content of a static file, with its ETag and its compressed forms.
pub struct StaticBody {
    plain: Bytes,
    etag: HeaderValue,
    brotli: SharedCompression,
    gzip: SharedCompression,
}

impl StaticBody {
    /// Compresses nothing yet, because most files are never requested in most encodings.
    pub fn new(plain: Bytes) -> Self {
        Self {
            // The ETag is weak, because all encodings share it.
            etag: etag::weak(&plain),
            brotli: compress_on_demand(plain.clone(), brotli),
            gzip: compress_on_demand(plain.clone(), |plain| gzip(plain, Compression::best())),
            plain,
        }
    }

    /// Supplies a Brotli form that was computed ahead of time.
    pub fn with_brotli(self, compressed: Bytes) -> Self {
        Self { brotli: ready(Ok(compressed)).boxed().shared(), ..self }
    }

    pub fn etag(&self) -> &HeaderValue {
        &self.etag
    }

    /// Responds with 304 or with the client's preferred encoding, and sets `ETag` and `Vary`.
    ///
    /// It waits for the compression, because a cache would keep a larger stand-in and send it to everyone.
    pub async fn respond(&self, request_headers: &HeaderMap) -> Result<Response, Problem> {
        let mut response = Response::new(Body::empty());
        response.headers_mut().insert(header::ETAG, self.etag.clone());
        let encoding = if self.plain.len() < MIN_COMPRESSED_BYTES {
            Encoding::Identity
        } else {
            response.headers_mut().insert(header::VARY, HeaderValue::from_static("accept-encoding"));
            Encoding::preferred(request_headers, &[Encoding::Brotli, Encoding::Gzip, Encoding::Identity])
        };

        if etag::matches(request_headers, &self.etag) {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
            return Ok(response);
        }

        let body = match encoding {
            Encoding::Brotli => self.brotli.clone().await,
            Encoding::Gzip => self.gzip.clone().await,
            Encoding::Identity => Ok(self.plain.clone()),
        };
        *response.body_mut() = body.map_err(Problem::internal)?.into();
        if encoding != Encoding::Identity {
            response
                .headers_mut()
                .insert(header::CONTENT_ENCODING, HeaderValue::from_static(encoding.name()));
        }
        Ok(response)
    }
}

fn compress_on_demand(
    plain: Bytes,
    compress: impl FnOnce(&[u8]) -> io::Result<Bytes> + Send + 'static,
) -> SharedCompression {
    let compressed = async move { tokio::task::spawn_blocking(move || compress(&plain)).await? };
    compressed.map(|result| result.map_err(Arc::new)).boxed().shared()
}

fn brotli(mut plain: &[u8]) -> io::Result<Bytes> {
    let quality =
        if plain.len() <= MAX_BYTES_FOR_BEST_QUALITY { BEST_BROTLI_QUALITY } else { BROTLI_QUALITY };
    let parameters = BrotliEncoderParams { quality, size_hint: plain.len(), ..Default::default() };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut plain, &mut compressed, &parameters)?;
    Ok(compressed.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn sent_bytes(body: &StaticBody, accepted: &'static str) -> Bytes {
        let headers = HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static(accepted))]);
        axum::body::to_bytes(body.respond(&headers).await.unwrap().into_body(), usize::MAX).await.unwrap()
    }

    #[tokio::test]
    async fn all_responses_in_one_encoding_share_one_buffer() {
        let body = StaticBody::new("seat ".repeat(100).into());
        for accepted in ["br", "gzip", "identity"] {
            let first = sent_bytes(&body, accepted).await;
            let second = sent_bytes(&body, accepted).await;
            assert_eq!(first.as_ptr(), second.as_ptr(), "{accepted}");
        }
    }

    #[tokio::test]
    async fn the_next_request_gets_the_compression_that_a_cancelled_request_started() {
        let (finish, result) = std::sync::mpsc::channel();
        let body = StaticBody {
            brotli: compress_on_demand(Bytes::new(), move |_| Ok(result.recv().unwrap())),
            ..StaticBody::new("seat ".repeat(100).into())
        };
        assert_eq!(sent_bytes(&body, "br").now_or_never(), None);
        finish.send(Bytes::from("compressed")).unwrap();
        assert_eq!(sent_bytes(&body, "br").await, "compressed");
    }
}
