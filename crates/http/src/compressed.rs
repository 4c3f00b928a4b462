//! Answers that many get are compressed once, for whoever takes them so: on a slow
//! line the plan of a hall comes in a tenth of the time.

use std::io::Write;
use std::sync::OnceLock;

use axum::http::{HeaderMap, HeaderValue, header};
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;

/// Fewer bytes fit into a packet or two as they are.
const WORTH: usize = 2_048;

/// A body in its compressed form, made when it is first asked for.
#[derive(Debug, Default)]
pub struct Compressed(OnceLock<Option<Bytes>>);

impl Compressed {
    /// `body`, as the caller takes it; says in `answer` which form that is.
    pub fn choose(&self, asked: &HeaderMap, body: &Bytes, answer: &mut HeaderMap) -> Bytes {
        if body.len() < WORTH {
            return body.clone();
        }
        answer.append(header::VARY, HeaderValue::from_static("accept-encoding"));
        let zipped = || self.0.get_or_init(|| gzip(body).ok());
        match takes_gzip(asked).then(zipped) {
            Some(Some(zipped)) => {
                answer.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
                zipped.clone()
            }
            _ => body.clone(),
        }
    }
}

fn gzip(body: &[u8]) -> std::io::Result<Bytes> {
    let mut zipped = GzEncoder::new(Vec::with_capacity(body.len() / 4), Compression::fast());
    zipped.write_all(body)?;
    zipped.finish().map(Bytes::from)
}

/// Whether `Accept-Encoding` has gzip, and not as what is refused (`q=0`).
fn takes_gzip(headers: &HeaderMap) -> bool {
    let listed = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    listed.flat_map(|list| list.split(',')).any(|coding| {
        let (name, weight) = coding.split_once(';').unwrap_or((coding, ""));
        let refused = weight.trim().strip_prefix("q=").is_some_and(|q| q.trim().parse() == Ok(0.0_f32));
        matches!(name.trim(), "gzip" | "*") && !refused
    })
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::read::GzDecoder;

    use super::*;

    fn sent(body: &Bytes, accepts: Option<&'static str>) -> (Bytes, HeaderMap) {
        let (mut asked, mut answer) = (HeaderMap::new(), HeaderMap::new());
        asked.extend(accepts.map(|accepts| (header::ACCEPT_ENCODING, HeaderValue::from_static(accepts))));
        let sent = Compressed::default().choose(&asked, body, &mut answer);
        (sent, answer)
    }

    #[test]
    fn a_large_answer_comes_compressed_to_who_takes_that_and_whole_to_others() {
        let seats = Bytes::from(r#"{"seat":"G7","state":"free"},"#.repeat(1_000));
        for accepts in ["gzip", "br, gzip;q=0.8", "deflate,*"] {
            let (zipped, answer) = sent(&seats, Some(accepts));
            assert_eq!(answer[header::CONTENT_ENCODING], "gzip", "{accepts}");
            assert!(zipped.len() * 10 < seats.len());
            let mut whole = Vec::new();
            GzDecoder::new(&zipped[..]).read_to_end(&mut whole).unwrap();
            assert_eq!(whole, seats);
        }
        for accepts in [None, Some("br"), Some("gzip;q=0"), Some("identity")] {
            let (whole, answer) = sent(&seats, accepts);
            assert!(whole == seats && !answer.contains_key(header::CONTENT_ENCODING), "{accepts:?}");
            assert_eq!(answer[header::VARY], "accept-encoding", "caches keep both");
        }
        let (small, answer) = sent(&Bytes::from_static(b"{}"), Some("gzip"));
        assert!(small == b"{}"[..] && answer.is_empty());
    }
}
