//! Entity tags, which avoid resending a response that the client already has.

use axum::http::{HeaderMap, HeaderValue, header};
use sha2::{Digest, Sha256};
use usher_events::ids::Hash;

/// Returns the strong entity tag of `body`.
pub fn strong(body: &[u8]) -> HeaderValue {
    let hash = Hash(Sha256::digest(body).into()).to_string();
    HeaderValue::from_str(&format!("\"{}\"", &hash[..32])).unwrap_or(HeaderValue::from_static("\"\""))
}

/// Returns a weak entity tag for `content`, the part shared by responses that differ only in unimportant
/// details such as their log position.
pub fn weak(content: &[u8]) -> HeaderValue {
    let tag = format!("W/{}", strong(content).to_str().unwrap_or_default());
    HeaderValue::from_str(&tag).unwrap_or(HeaderValue::from_static("W/\"\""))
}

/// Whether `If-None-Match` matches `etag`. It supports lists, `*`, and the weak comparison of RFC 9110,
/// section 13.1.2.
pub fn matches(headers: &HeaderMap, etag: &HeaderValue) -> bool {
    let listed = headers.get_all(header::IF_NONE_MATCH).iter().filter_map(|value| value.to_str().ok());
    let mut tags = listed.flat_map(|list| list.split(',')).map(str::trim);
    let wanted = strip_weak_prefix(etag.to_str().unwrap_or_default());
    tags.any(|tag| tag == "*" || strip_weak_prefix(tag) == wanted)
}

fn strip_weak_prefix(tag: &str) -> &str {
    tag.strip_prefix("W/").unwrap_or(tag)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn if_none_match_accepts_lists_weak_tags_and_the_wildcard() {
        let strong_tag = strong(b"the seats");
        let tag = strong_tag.to_str().unwrap();
        for etag in [strong_tag.clone(), weak(b"the seats")] {
            let is_match = |value: &str| {
                let mut headers = HeaderMap::new();
                headers.append(header::IF_NONE_MATCH, "\"first line\"".parse().unwrap());
                headers.append(header::IF_NONE_MATCH, value.parse().unwrap());
                matches(&headers, &etag)
            };
            assert!(is_match(tag) && is_match(&format!("W/{tag}")) && is_match("*"));
            assert!(is_match(&format!("\"other\" , {tag}")) && is_match(&format!("W/\"other\",W/{tag}")));
            assert!(!is_match("\"other\"") && !is_match("") && !is_match(&tag[1..]));
            assert!(!matches(&HeaderMap::new(), &etag));
        }
        assert!(weak(b"the seats").to_str().unwrap().starts_with("W/\""));
    }
}
