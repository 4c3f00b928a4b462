//! Authenticates commands between instances, with a key derived from the pass keys.
//!
//! The header is `DIGEST.TAG`: the body's SHA-256, and an HMAC of that digest. The owner can therefore reject
//! an unauthenticated request without reading its body.

use axum::extract::Request;
use axum::http::{HeaderName, HeaderValue};
use bytes::Bytes;
use hmac::{Hmac, KeyInit, Mac};
use sha2::{Digest, Sha256};
use usher_http::body;
use usher_http::key_ring::KeyRing;
use usher_http::problem::Problem;

pub(super) const SIGNATURE_HEADER: HeaderName = HeaderName::from_static("usher-batch-signature");
const KEY_DERIVATION_LABEL: &str = "usher command batch 1";

fn mac(key: &[u8; 32], digest: &[u8]) -> Option<Hmac<Sha256>> {
    Some(Hmac::new_from_slice(key).ok()?.chain_update(digest))
}

/// Returns the signature header for `body`, signed with the key ring's first key.
pub(super) fn sign(keys: &KeyRing, body: &[u8]) -> Option<HeaderValue> {
    let digest = Sha256::digest(body);
    let tag = mac(keys.derive(KEY_DERIVATION_LABEL).first()?, &digest)?.finalize().into_bytes();
    format!("{}.{}", const_hex::encode(digest), const_hex::encode(tag)).try_into().ok()
}

/// Returns the request's body if it was signed with any key in the key ring.
pub(super) async fn verified_body(
    keys: &KeyRing,
    request: Request,
    max_bytes: usize,
) -> Result<Bytes, Problem> {
    let refused =
        || Problem::unauthorized("only instances that share this one's `pass.keys` can send this request");
    let digest = request
        .headers()
        .get(SIGNATURE_HEADER)
        .and_then(|header| signed_digest(keys, header))
        .ok_or_else(refused)?;
    let body = body::read(request.into_body(), max_bytes).await?;
    if Sha256::digest(&body)[..] == digest { Ok(body) } else { Err(refused()) }
}

fn signed_digest(keys: &KeyRing, header: &HeaderValue) -> Option<Vec<u8>> {
    let (digest, tag) = header.to_str().ok()?.split_once('.')?;
    let digest = const_hex::decode(digest).ok()?;
    let tag = const_hex::decode(tag).ok()?;
    let is_valid = |key| mac(key, &digest).is_some_and(|mac| mac.verify_slice(&tag).is_ok());
    keys.derive(KEY_DERIVATION_LABEL).iter().any(is_valid).then_some(digest)
}
