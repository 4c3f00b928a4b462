//! The session cookie: `{opening}.{ticket}.{expiry}.{HMAC-SHA-256}`.
//!
//! Its keys are derived from the pass key ring, so every instance accepts it
//! without further settings and without a public-key operation.

use axum::http::{HeaderMap, header};
use hmac::{Hmac, KeyInit, Mac};
use parking_lot::RwLock;
use sha2::Sha256;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::key_ring::KeyRing;

/// The most cookies of one name that the gate reads from a request. After `cookie_domain` has changed, a browser can
/// have two: one for its host and one for the domain.
const MAX_COOKIES_PER_NAME: usize = 2;

/// A gate session: one visit to one protected site.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Session {
    pub(super) opening: OpeningId,
    pub(super) ticket: Ticket,
    pub(super) expires_at: Timestamp,
}

/// The keys that authenticate one site's session cookies. New cookies are signed with the first.
pub(super) struct SessionKeys {
    key_derivation_label: String,
    keys: RwLock<Vec<Hmac<Sha256>>>,
}

impl SessionKeys {
    pub(super) fn new(site: &str, ring: &KeyRing) -> Self {
        let keys = Self { key_derivation_label: format!("gate session of {site}"), keys: RwLock::default() };
        keys.reload(ring);
        keys
    }

    /// Derives the cookie keys again from `ring`, to pick up a key rotation.
    pub(super) fn reload(&self, ring: &KeyRing) {
        let derived = ring.derive(&self.key_derivation_label);
        let keys = derived.iter().filter_map(|key| Hmac::new_from_slice(key).ok()).collect();
        *self.keys.write() = keys;
    }

    /// Returns the signed cookie value, or `None` if the key ring is empty.
    pub(super) fn sign(&self, session: &Session) -> Option<String> {
        let text = format!("{}.{}.{}", session.opening, session.ticket, session.expires_at.0);
        let key = self.keys.read().first()?.clone();
        let tag = const_hex::encode(key.chain_update(&text).finalize().into_bytes());
        Some(format!("{text}.{tag}"))
    }

    /// Derives a visitor's secret that only this deployment can compute. The secret cannot be used as a cookie's
    /// signature, because its HMAC input contains a space and a cookie's text never does.
    pub(super) fn derive_secret(&self, seed: &str) -> Option<[u8; 32]> {
        let key = self.keys.read().first()?.clone();
        Some(key.chain_update("secret ").chain_update(seed).finalize().into_bytes().into())
    }

    /// The session, if the cookie is authentic and has not expired.
    pub(super) fn verify(&self, cookie: &str, now: Timestamp) -> Option<Session> {
        self.authenticate(cookie).filter(|session| now < session.expires_at)
    }

    /// The session, which may have expired, if the cookie is authentic.
    pub(super) fn authenticate(&self, cookie: &str) -> Option<Session> {
        let (text, tag) = cookie.rsplit_once('.')?;
        let tag: [u8; 32] = const_hex::decode_to_array(tag).ok()?;
        let keys = self.keys.read();
        keys.iter().find(|&key| key.clone().chain_update(text).verify_slice(&tag).is_ok())?;
        let mut parts = text.split('.');
        Some(Session {
            opening: parts.next()?.parse().ok()?,
            ticket: Ticket(const_hex::decode_to_array(parts.next()?).ok()?),
            expires_at: Timestamp(parts.next()?.parse().ok()?),
        })
    }
}

/// The values of the cookie `name`. Works on bytes, because the site's own cookies need not be ASCII.
pub(super) fn cookie_values<'a>(headers: &'a HeaderMap, name: &str) -> impl Iterator<Item = &'a str> {
    let lines = headers.get_all(header::COOKIE).into_iter();
    let pairs = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
    let values =
        pairs.filter_map(move |pair| pair.trim_ascii().strip_prefix(name.as_bytes())?.strip_prefix(b"="));
    values.take(MAX_COOKIES_PER_NAME).filter_map(|value| str::from_utf8(value).ok())
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn key_ring(letters: &str) -> KeyRing {
        let key = |letter: char| (letter.to_string(), format!("{}A", letter.to_string().repeat(42)).into());
        KeyRing::new(letters.chars().map(key).collect()).unwrap()
    }

    #[test]
    fn a_cookie_is_rejected_if_altered_expired_for_another_site_or_its_key_is_removed() {
        let (keys, now) = (SessionKeys::new("shop", &key_ring("a")), Timestamp(999));
        let session = Session {
            opening: "sale".parse().unwrap(),
            ticket: Ticket([7; 32]),
            expires_at: Timestamp(1_000),
        };
        let cookie = keys.sign(&session).unwrap();
        assert_eq!(keys.verify(&cookie, now), Some(session.clone()));
        assert_eq!(keys.verify(&cookie, session.expires_at), None);
        assert_eq!(SessionKeys::new("other", &key_ring("a")).verify(&cookie, now), None);
        for at in 0..cookie.len() {
            let mut forged = cookie.clone();
            forged.replace_range(at..=at, if &cookie[at..=at] == "2" { "3" } else { "2" });
            assert_eq!([keys.verify(&forged, now), keys.verify(&cookie[..at], now)], [None, None], "{at}");
        }
        keys.reload(&key_ring("ba"));
        assert_eq!(keys.verify(&cookie, now), Some(session));
        keys.reload(&key_ring("b"));
        assert_eq!(keys.verify(&cookie, now), None);
    }

    #[test]
    fn the_session_cookie_is_found_among_the_sites_own_cookies() {
        let mut headers = HeaderMap::new();
        for line in ["usher-shop-2=a", "name=영희; usher-shop=b; last=c"] {
            headers.append(header::COOKIE, HeaderValue::from_bytes(line.as_bytes()).unwrap());
        }
        let values = |name| cookie_values(&headers, name).collect::<Vec<_>>();
        assert_eq!([values("usher-shop"), values("usher")], [vec!["b"], vec![]]);
    }
}
