//! The id that finds a request in the logs of every instance that handles it.

use axum::http::{HeaderMap, HeaderName, HeaderValue};

pub(crate) const REQUEST_ID_HEADER: HeaderName = HeaderName::from_static("x-request-id");
const BATCH_IDS_HEADER: HeaderName = HeaderName::from_static("usher-request-ids");
/// The maximum length of a client-supplied request id, in bytes.
const MAX_REQUEST_ID_BYTES: usize = 64;
/// hyper refuses an HTTP/2 request with more than 16 KiB of headers. A full batch of UUIDs takes under 10 KiB.
const MAX_BATCH_IDS_BYTES: usize = 14 * 1024;

/// Returns the client's request id if it is short and safe, or else generates one and adds it to the request,
/// so that it is preserved when the request is forwarded.
pub(crate) fn request_id(headers: &mut HeaderMap) -> HeaderValue {
    if let Some(id) = headers.get(REQUEST_ID_HEADER).filter(|id| is_valid(id.as_bytes())) {
        return id.clone();
    }
    let id = const_hex::Buffer::<8>::new().const_format(&rand::random()).as_str().parse();
    let id = id.unwrap_or(HeaderValue::from_static("none"));
    headers.insert(REQUEST_ID_HEADER, id.clone());
    id
}

fn is_valid(id: &[u8]) -> bool {
    let is_allowed_byte = |b: &u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_' | b'.');
    !id.is_empty() && id.len() <= MAX_REQUEST_ID_BYTES && id.iter().all(is_allowed_byte)
}

/// The request ids of the commands in a forwarded batch, in order and each followed by a comma. They travel in a
/// header, because release 0.9.0 rejects a batch whose body has an unknown field.
#[derive(Debug, Default)]
pub struct BatchRequestIds(String);

impl BatchRequestIds {
    /// Keeps as many of `ids` as fit into the header.
    pub fn new<'a>(ids: impl IntoIterator<Item = Option<&'a str>>) -> Self {
        let mut list = String::new();
        for id in ids.into_iter().map(Option::unwrap_or_default) {
            if list.len() + id.len() >= MAX_BATCH_IDS_BYTES {
                break;
            }
            list.push_str(id);
            list.push(',');
        }
        Self(list)
    }

    pub fn from_headers(headers: &HeaderMap) -> Option<Self> {
        let list = headers.get(BATCH_IDS_HEADER).filter(|list| list.len() <= MAX_BATCH_IDS_BYTES)?;
        Some(Self(str::from_utf8(list.as_bytes()).ok()?.to_owned()))
    }

    pub fn add_to(self, headers: &mut HeaderMap) {
        headers.extend(HeaderValue::try_from(self.0).map(|list| (BATCH_IDS_HEADER, list)));
    }

    /// The id of each command, or `None` if it has no valid one.
    pub fn iter(&self) -> impl Iterator<Item = Option<&str>> {
        self.0.split_terminator(',').map(|id| is_valid(id.as_bytes()).then_some(id))
    }
}
