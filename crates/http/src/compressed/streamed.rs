//! Compresses a response that is sent in parts.

use std::io::{self, Write};

use axum::http::{HeaderMap, HeaderValue, header};
use flate2::Compression;
use flate2::write::GzEncoder;

use super::encoding::Encoding;

/// Encodes the parts of one body, with gzip if its request accepts that.
pub struct StreamEncoder(Option<GzEncoder<Vec<u8>>>);

impl StreamEncoder {
    /// Chooses the encoding, and sets the matching response headers.
    pub fn negotiate(request_headers: &HeaderMap, response_headers: &mut HeaderMap) -> Self {
        response_headers.append(header::VARY, HeaderValue::from_static("accept-encoding"));
        if Encoding::preferred(request_headers, &[Encoding::Gzip, Encoding::Identity]) != Encoding::Gzip {
            return Self(None);
        }

        response_headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
        Self(Some(GzEncoder::new(Vec::new(), Compression::fast())))
    }

    /// Returns the bytes to send for the next part.
    pub fn encode(&mut self, part: Vec<u8>, is_last: bool) -> io::Result<Vec<u8>> {
        let Some(gzip) = &mut self.0 else { return Ok(part) };
        gzip.write_all(&part)?;
        if is_last { gzip.try_finish() } else { gzip.flush() }?;
        Ok(std::mem::take(gzip.get_mut()))
    }
}

#[cfg(test)]
mod tests {
    use flate2::read::GzDecoder;

    use super::*;

    #[test]
    fn the_parts_form_one_gzip_stream() {
        let request = HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static("gzip"))]);
        let mut encoder = StreamEncoder::negotiate(&request, &mut HeaderMap::new());
        let parts = [("[1,", false), ("", false), ("2]", true)];
        let sent = parts.map(|(part, is_last)| encoder.encode(part.into(), is_last).unwrap()).concat();

        assert_eq!(io::read_to_string(GzDecoder::new(&sent[..])).unwrap(), "[1,2]");
    }
}
