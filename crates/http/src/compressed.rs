//! Compresses shared responses once, for all clients that accept gzip. On a slow connection, a seating plan
//! then arrives in a tenth of the time.

mod encoding;
pub mod static_body;
pub mod streamed;

use std::io::Write;
use std::sync::OnceLock;

use axum::http::{HeaderMap, HeaderValue, header};
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;

use self::encoding::Encoding;

/// The minimum body size for compression. Smaller bodies already fit into a packet or two.
const MIN_COMPRESSED_BYTES: usize = 2_048;

/// The gzip form of a response body, computed on first use.
#[derive(Debug, Default)]
pub struct GzipCache(OnceLock<Option<Bytes>>);

impl GzipCache {
    /// Returns `body`, compressed if the request accepts gzip, and sets the matching response headers.
    pub fn negotiate(
        &self,
        request_headers: &HeaderMap,
        body: &Bytes,
        response_headers: &mut HeaderMap,
    ) -> Bytes {
        if body.len() < MIN_COMPRESSED_BYTES {
            return body.clone();
        }
        response_headers.append(header::VARY, HeaderValue::from_static("accept-encoding"));
        let zipped = || self.0.get_or_init(|| gzip(body, Compression::fast()).ok());
        let encoding = Encoding::preferred(request_headers, &[Encoding::Gzip, Encoding::Identity]);
        match (encoding == Encoding::Gzip).then(zipped) {
            Some(Some(zipped)) => {
                response_headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
                zipped.clone()
            }
            _ => body.clone(),
        }
    }
}

fn gzip(body: &[u8], level: Compression) -> std::io::Result<Bytes> {
    let mut zipped = GzEncoder::new(Vec::with_capacity(body.len() / 4), level);
    zipped.write_all(body)?;
    zipped.finish().map(Bytes::from)
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::read::GzDecoder;

    use super::*;

    fn negotiate_body(body: &Bytes, accepts: Option<&'static str>) -> (Bytes, HeaderMap) {
        let (mut request_headers, mut response_headers) = (HeaderMap::new(), HeaderMap::new());
        request_headers
            .extend(accepts.map(|accepts| (header::ACCEPT_ENCODING, HeaderValue::from_static(accepts))));
        let sent = GzipCache::default().negotiate(&request_headers, body, &mut response_headers);
        (sent, response_headers)
    }

    #[test]
    fn only_large_bodies_are_compressed_and_only_for_clients_that_accept_gzip() {
        let seats = Bytes::from(r#"{"seat":"G7","state":"free"},"#.repeat(1_000));
        for accepts in ["gzip", "br, gzip;q=0.8", "deflate,*"] {
            let (zipped, response_headers) = negotiate_body(&seats, Some(accepts));
            assert_eq!(response_headers[header::CONTENT_ENCODING], "gzip", "{accepts}");
            assert!(zipped.len() * 10 < seats.len());
            let mut plain = Vec::new();
            GzDecoder::new(&zipped[..]).read_to_end(&mut plain).unwrap();
            assert_eq!(plain, seats);
        }
        for accepts in [None, Some("br"), Some("gzip;q=0"), Some("identity")] {
            let (plain, response_headers) = negotiate_body(&seats, accepts);
            assert!(
                plain == seats && !response_headers.contains_key(header::CONTENT_ENCODING),
                "{accepts:?}"
            );
            assert_eq!(
                response_headers[header::VARY],
                "accept-encoding",
                "an uncompressed response must set `Vary` too"
            );
        }
        let (small, response_headers) = negotiate_body(&Bytes::from_static(b"{}"), Some("gzip"));
        assert!(small == b"{}"[..] && response_headers.is_empty());
    }
}
