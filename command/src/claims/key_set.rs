//! An issuer's public keys, loaded from a file or a URL and refreshed periodically.

use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use axum::http::Uri;
use jsonwebtoken::jwk::{AlgorithmParameters, EllipticCurve, Jwk, PublicKeyUse};
use jsonwebtoken::{Algorithm, DecodingKey};
use parking_lot::Mutex;
use serde::Deserialize;
use tracing::{info, warn};
use usher_outbound::backoff::Backoff;
use usher_outbound::fetch::Fetcher;

use super::verify;

/// The maximum size of a key set, in bytes and in keys.
const MAX_KEY_SET_BYTES: usize = 256 * 1024;
const MAX_KEYS: usize = 100;
/// The timeout for fetching a key set from a URL.
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);
/// The refresh intervals for key sets from a file and from a URL.
const FILE_REFRESH_INTERVAL: Duration = Duration::from_secs(30);
const URL_REFRESH_INTERVAL: Duration = Duration::from_secs(300);
/// Keys that could not be refreshed for this long are not trusted.
const MAX_KEY_AGE: Duration = Duration::from_secs(24 * 3600);
/// The minimum delay between key set reloads, however many unknown key ids are requested. It doubles with
/// each failure, up to five minutes.
const MIN_RELOAD_DELAY: Backoff =
    Backoff::new(Duration::from_secs(5), Duration::from_secs(300)).with_jitter(0.8, 1.0);

/// The reason that no issuer key is available to verify a claim.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(super) enum KeyLookupError {
    /// The issuer has no key with the id that the claim names.
    #[error("the issuer has no such key")]
    Unknown,
    /// The issuer's keys were never loaded, or are older than `MAX_KEY_AGE`.
    #[error("the issuer's keys cannot be read")]
    Unreadable,
}

/// An error loading an issuer's key set.
#[derive(Debug, thiserror::Error)]
pub enum KeySetError {
    /// The key set file cannot be read.
    #[error("{0}")]
    File(#[from] std::io::Error),
    /// Fetching the key set from its URL failed.
    #[error("{0}")]
    Fetch(String),
    /// The URL is plain HTTP to another host.
    #[error(
        "`jwks` is plain http to another host, so anybody on the path could join as any person: use an https URL or \
         a file"
    )]
    Unencrypted,
    /// The TLS client could not be initialised.
    #[error("TLS: {0}")]
    Tls(#[from] rustls::Error),
    /// The content is not a JSON Web Key Set.
    #[error("not a JSON Web Key Set: {0}")]
    Form(#[from] serde_json::Error),
    /// The key set exceeds the limit on bytes or keys.
    #[error("too large: more than {MAX_KEY_SET_BYTES} bytes or {MAX_KEYS} keys")]
    TooLarge,
    /// The key set has no signing key of a supported type.
    #[error("no key for EdDSA (Ed25519), ES256 or RS256 signatures")]
    Empty,
}

/// An issuer's public key and its signature algorithm.
#[derive(Debug)]
pub(super) struct IssuerKey {
    id: Option<String>,
    pub(super) algorithm: Algorithm,
    pub(super) key: DecodingKey,
}

/// A JSON Web Key as issuers publish it.
#[derive(Deserialize)]
struct PublishedJwk {
    /// Read here, because `Jwk` cannot tell the name `Ed25519` from an unknown one.
    alg: Option<String>,
    #[serde(flatten)]
    jwk: Jwk,
}

impl PublishedJwk {
    /// Returns `None` for a key with another algorithm or use.
    fn into_issuer_key(self) -> Option<IssuerKey> {
        let Self { alg, jwk } = self;
        let algorithm = match &jwk.algorithm {
            AlgorithmParameters::OctetKeyPair(key) if key.curve == EllipticCurve::Ed25519 => Algorithm::EdDSA,
            AlgorithmParameters::EllipticCurve(key) if key.curve == EllipticCurve::P256 => Algorithm::ES256,
            AlgorithmParameters::RSA(_) => Algorithm::RS256,
            _ => return None,
        };
        let key = DecodingKey::from_jwk(&jwk).ok()?;

        let fits = jwk.common.public_key_use.is_none_or(|usage| usage == PublicKeyUse::Signature)
            && alg.is_none_or(|name| verify::parse_algorithm(&name) == Some(algorithm));
        fits.then_some(IssuerKey { id: jwk.common.key_id, algorithm, key })
    }
}

fn parse_key_set(bytes: &[u8]) -> Result<Vec<Arc<IssuerKey>>, KeySetError> {
    /// Unlike the library's `JwkSet`, this does not let one malformed key invalidate the others.
    #[derive(Deserialize)]
    struct JwkSet {
        keys: Vec<serde_json::Value>,
    }

    if bytes.len() > MAX_KEY_SET_BYTES {
        return Err(KeySetError::TooLarge);
    }
    let JwkSet { keys } = serde_json::from_slice(bytes)?;
    if keys.len() > MAX_KEYS {
        return Err(KeySetError::TooLarge);
    }
    let usable = |key| serde_json::from_value::<PublishedJwk>(key).ok()?.into_issuer_key();
    let keys: Vec<_> = keys.into_iter().filter_map(usable).map(Arc::new).collect();
    if keys.is_empty() { Err(KeySetError::Empty) } else { Ok(keys) }
}

/// The file or URL that a key set is loaded from.
#[derive(Debug)]
enum KeySetSource {
    File(PathBuf),
    Url(String, Box<Fetcher>),
}

impl KeySetSource {
    async fn read(&self) -> Result<Vec<Arc<IssuerKey>>, KeySetError> {
        match self {
            Self::File(path) => parse_key_set(&tokio::fs::read(path).await?),
            Self::Url(url, client) => {
                let fetched = client.get(url, MAX_KEY_SET_BYTES, FETCH_TIMEOUT).await;
                parse_key_set(&fetched.map_err(|fault| KeySetError::Fetch(fault.to_string()))?)
            }
        }
    }
}

/// Whether `url` is plain HTTP to another host, so that the response could be read or altered in transit.
fn is_unencrypted_remote(url: &Uri) -> bool {
    let host = url.host().unwrap_or_default();
    let address = host.trim_start_matches('[').trim_end_matches(']').parse::<IpAddr>();
    let is_loopback =
        host.eq_ignore_ascii_case("localhost") || address.is_ok_and(|address| address.is_loopback());
    url.scheme_str() == Some("http") && !is_loopback
}

/// An issuer's cached keys and their refresh schedule.
#[derive(Debug)]
pub(super) struct KeySet {
    name: String,
    source: KeySetSource,
    refresh_interval: Duration,
    state: Mutex<KeySetState>,
    /// Held during a reload, so that only one runs at a time.
    reload_lock: tokio::sync::Mutex<()>,
}

#[derive(Debug, Default)]
struct KeySetState {
    keys: Vec<Arc<IssuerKey>>,
    loaded_at: Option<Instant>,
    load_attempt_count: u64,
    consecutive_failures: u32,
    next_reload_allowed_at: Option<Instant>,
}

impl KeySetState {
    fn find(&self, id: Option<&str>) -> Option<Arc<IssuerKey>> {
        match (id, self.keys.as_slice()) {
            // A token may omit the key id if the set has only one key.
            (None, [only]) => Some(Arc::clone(only)),
            (None, _) => None,
            (Some(id), keys) => keys.iter().find(|key| key.id.as_deref() == Some(id)).cloned(),
        }
    }
}

impl KeySet {
    /// Creates the key set of the issuer `name`, to be loaded from `location`, a path or a URL.
    pub(super) fn new(name: &str, location: &str) -> Result<Self, KeySetError> {
        let is_url = location.starts_with("https://") || location.starts_with("http://");
        let (source, refresh_interval) = if is_url {
            let url = location.parse().map_err(|fault| KeySetError::Fetch(format!("{location}: {fault}")))?;
            if is_unencrypted_remote(&url) {
                return Err(KeySetError::Unencrypted);
            }
            (KeySetSource::Url(location.to_owned(), Box::new(Fetcher::new()?)), URL_REFRESH_INTERVAL)
        } else {
            (KeySetSource::File(PathBuf::from(location)), FILE_REFRESH_INTERVAL)
        };
        let state = Mutex::default();
        let reload_lock = tokio::sync::Mutex::default();
        Ok(Self { name: name.to_owned(), source, refresh_interval, state, reload_lock })
    }

    /// Loads the keys and starts the background refresh. An unreadable file is an error; a URL that fails is
    /// retried later.
    pub(super) async fn start(self: &Arc<Self>) -> Result<(), KeySetError> {
        match (self.reload().await, &self.source) {
            (Err(error), KeySetSource::File(_)) => return Err(error),
            _ => tokio::spawn(refresh_periodically(Arc::downgrade(self))),
        };
        Ok(())
    }

    /// Returns the time until the next background refresh. Refreshes run even without lookups, so that a
    /// revoked key is dropped without waiting for the next claim.
    fn time_until_refresh(&self) -> Duration {
        let state = self.state.lock();
        let again_at = state.next_reload_allowed_at.filter(|_| state.consecutive_failures > 0);
        again_at.map_or(self.refresh_interval, |at| at.saturating_duration_since(Instant::now()))
    }

    /// Returns the key named `id`. An unknown id triggers a reload, at most every few seconds.
    pub(super) async fn key(&self, id: Option<&str>) -> Result<Arc<IssuerKey>, KeyLookupError> {
        let (found, age) = {
            let state = self.state.lock();
            (state.find(id), state.loaded_at.map(|at| at.elapsed()))
        };
        if let (Some(key), Some(age)) = (found, age)
            && age < MAX_KEY_AGE
        {
            return Ok(key);
        }
        self.reload_if_allowed().await;
        let state = self.state.lock();
        match state.loaded_at {
            Some(at) if at.elapsed() < MAX_KEY_AGE => state.find(id).ok_or(KeyLookupError::Unknown),
            _ => Err(KeyLookupError::Unreadable),
        }
    }

    /// Reloads the keys unless they were just loaded. Concurrent callers share one reload.
    async fn reload_if_allowed(&self) {
        let before = self.state.lock().load_attempt_count;
        if !self.can_reload() {
            return;
        }
        let _reading = self.reload_lock.lock().await;
        if self.state.lock().load_attempt_count == before {
            drop(self.reload().await);
        }
    }

    fn can_reload(&self) -> bool {
        self.state.lock().next_reload_allowed_at.is_none_or(|at| Instant::now() >= at)
    }

    async fn reload(&self) -> Result<(), KeySetError> {
        let read = self.source.read().await;
        let mut state = self.state.lock();
        state.load_attempt_count += 1;
        state.consecutive_failures =
            if read.is_ok() { 0 } else { state.consecutive_failures.saturating_add(1) };
        // Add jitter, so that instances do not all fetch at the same time.
        let pause = MIN_RELOAD_DELAY.jittered(state.consecutive_failures, rand::random());
        state.next_reload_allowed_at = Some(Instant::now() + pause);
        match read {
            Ok(keys) => {
                if state.loaded_at.is_none() {
                    info!(issuer = self.name, keys = keys.len(), "loaded the issuer's keys");
                }
                state.keys = keys;
                state.loaded_at = Some(Instant::now());
                Ok(())
            }
            Err(error) => {
                warn!(issuer = self.name, %error, "failed to load the issuer's keys; keeping the previous keys");
                Err(error)
            }
        }
    }
}

/// Refreshes the key set periodically until it is dropped.
async fn refresh_periodically(set: Weak<KeySet>) {
    while let Some(wait) = set.upgrade().map(|set| set.time_until_refresh()) {
        tokio::time::sleep(wait).await;
        if let Some(set) = set.upgrade() {
            let _reading = set.reload_lock.lock().await;
            drop(set.reload().await);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use serde_json::{Value, json};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    const PUBLIC_KEY_X: &str = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo";

    fn ed25519_jwk(id: &str) -> Value {
        json!({"kty": "OKP", "crv": "Ed25519", "kid": id, "x": PUBLIC_KEY_X})
    }

    fn key_set_json(keys: &[Value]) -> String {
        json!({ "keys": keys }).to_string()
    }

    /// Allows an immediate reload, as if the delay had passed.
    fn allow_reload(keys: &KeySet) {
        keys.state.lock().next_reload_allowed_at = None;
    }

    #[test]
    fn only_signing_keys_of_supported_types_are_loaded() {
        let rsa =
            json!({"kty": "RSA", "kid": "r", "n": PUBLIC_KEY_X, "e": "AQAB", "alg": "RS256", "use": "sig"});
        let others = [
            json!({"kty": "oct", "kid": "h", "k": PUBLIC_KEY_X, "alg": "HS256"}),
            json!({"kty": "EC", "crv": "P-384", "kid": "c", "x": PUBLIC_KEY_X, "y": PUBLIC_KEY_X}),
            json!({"kty": "OKP", "crv": "X25519", "kid": "x", "x": PUBLIC_KEY_X}),
            json!({"kty": "RSA", "kid": "e", "n": PUBLIC_KEY_X, "e": "AQAB", "use": "enc"}),
            json!({"kty": "RSA", "kid": "p", "n": PUBLIC_KEY_X, "e": "AQAB", "alg": "PS256"}),
            json!({"kty": "OKP", "crv": "Ed25519", "kid": "u", "x": PUBLIC_KEY_X, "alg": "Ed448"}),
            json!({"kty": "RSA", "kid": "m"}),
            json!("a key"),
        ];
        let mut newer = ed25519_jwk("n");
        newer["alg"] = json!("Ed25519");
        let ec = json!({"kty": "EC", "crv": "P-256", "kid": "s", "x": PUBLIC_KEY_X, "y": PUBLIC_KEY_X, "alg": "ES256"});
        let mut all = vec![rsa, ed25519_jwk("a"), newer, ec];
        all.extend(others.clone());
        let keys = parse_key_set(key_set_json(&all).as_bytes()).unwrap();
        let known: Vec<_> = keys.iter().map(|key| (key.id.as_deref().unwrap(), key.algorithm)).collect();
        assert_eq!(
            known,
            [
                ("r", Algorithm::RS256),
                ("a", Algorithm::EdDSA),
                ("n", Algorithm::EdDSA),
                ("s", Algorithm::ES256)
            ]
        );
        assert!(matches!(parse_key_set(key_set_json(&others).as_bytes()), Err(KeySetError::Empty)));
    }

    #[test]
    fn malformed_or_oversized_key_sets_are_rejected() {
        for bad in ["", "[]", "{}", "{\"keys\": 7}"] {
            assert!(matches!(parse_key_set(bad.as_bytes()), Err(KeySetError::Form(_))), "{bad}");
        }
        let many: Vec<_> = (0..=MAX_KEYS).map(|n| ed25519_jwk(&n.to_string())).collect();
        assert!(matches!(parse_key_set(key_set_json(&many).as_bytes()), Err(KeySetError::TooLarge)));
        let large = format!("{}{}", key_set_json(&[ed25519_jwk("a")]), " ".repeat(MAX_KEY_SET_BYTES));
        assert!(matches!(parse_key_set(large.as_bytes()), Err(KeySetError::TooLarge)));
    }

    #[test]
    fn plain_http_is_accepted_only_for_loopback_urls() {
        for url in
            ["http://shop.example/", "http://10.0.0.7/", "http://[2001:db8::7]/", "http://127.0.0.1.example/"]
        {
            assert!(matches!(KeySet::new("shop", url), Err(KeySetError::Unencrypted)), "{url}");
        }
        for url in
            ["https://shop.example/", "http://localhost:80/", "http://127.0.0.2/", "http://[::1]:8080/"]
        {
            assert!(KeySet::new("shop", url).is_ok(), "{url}");
        }
    }

    #[tokio::test]
    async fn an_unknown_key_id_reloads_the_file_at_a_limited_rate() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("jwks.json");
        std::fs::write(&file, key_set_json(&[ed25519_jwk("a")])).unwrap();
        let keys = Arc::new(KeySet::new("shop", file.to_str().unwrap()).unwrap());
        keys.start().await.unwrap();
        assert!(keys.key(Some("a")).await.is_ok());
        assert!(keys.key(None).await.is_ok(), "a set with one key must not require a key id");
        std::fs::write(&file, key_set_json(&[ed25519_jwk("a"), ed25519_jwk("b")])).unwrap();
        assert_eq!(
            keys.key(Some("b")).await.unwrap_err(),
            KeyLookupError::Unknown,
            "reloads must be rate-limited"
        );
        allow_reload(&keys);
        assert!(keys.key(Some("b")).await.is_ok());
        assert_eq!(keys.key(None).await.unwrap_err(), KeyLookupError::Unknown);
        let attempts = keys.state.lock().load_attempt_count;
        for _ in 0..10 {
            assert_eq!(keys.key(Some("c")).await.unwrap_err(), KeyLookupError::Unknown);
        }
        assert_eq!(keys.state.lock().load_attempt_count, attempts);
    }

    #[tokio::test]
    async fn previous_keys_are_retained_when_the_file_becomes_unreadable() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("jwks.json");
        assert!(Arc::new(KeySet::new("shop", file.to_str().unwrap()).unwrap()).start().await.is_err());
        std::fs::write(&file, key_set_json(&[ed25519_jwk("a")])).unwrap();
        let keys = Arc::new(KeySet::new("shop", file.to_str().unwrap()).unwrap());
        keys.start().await.unwrap();
        std::fs::write(&file, "{").unwrap();
        allow_reload(&keys);
        assert_eq!(keys.key(Some("b")).await.unwrap_err(), KeyLookupError::Unknown);
        assert!(keys.key(Some("a")).await.is_ok());
        assert_eq!(keys.state.lock().consecutive_failures, 1);
    }

    #[tokio::test]
    async fn background_refresh_drops_a_revoked_key() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("jwks.json");
        std::fs::write(&file, key_set_json(&[ed25519_jwk("a")])).unwrap();
        let keys = KeySet::new("shop", file.to_str().unwrap()).unwrap();
        let keys = Arc::new(KeySet { refresh_interval: Duration::from_millis(10), ..keys });
        keys.start().await.unwrap();
        std::fs::write(&file, key_set_json(&[ed25519_jwk("b")])).unwrap();
        let forgotten = async || keys.state.lock().find(Some("a")).is_none();
        let wait = usher_testing::Wait::DEFAULT.every_ms(5);
        wait.until("the revoked key to be dropped", forgotten).await;
    }

    /// Starts a server that sends `responses` in order and then repeats the last one. Returns its URL and a
    /// request counter.
    async fn start_key_server(responses: Vec<String>) -> (String, Arc<AtomicUsize>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/jwks.json", listener.local_addr().unwrap());
        let request_count = Arc::new(AtomicUsize::new(0));
        let counted = Arc::clone(&request_count);
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let n = counted.fetch_add(1, Ordering::SeqCst);
                let mut request = [0; 4_096];
                drop(stream.read(&mut request).await);
                let answer = &responses[n.min(responses.len() - 1)];
                drop(stream.write_all(answer.as_bytes()).await);
            }
        });
        (url, request_count)
    }

    fn http_response(status: &str, body: &str) -> String {
        format!("HTTP/1.1 {status}\r\ncontent-length: {}\r\nconnection: close\r\n\r\n{body}", body.len())
    }

    #[tokio::test]
    async fn a_failed_fetch_is_retried_once_for_all_concurrent_lookups() {
        let good = http_response("200 OK", &key_set_json(&[ed25519_jwk("a")]));
        let (url, request_count) =
            start_key_server(vec![http_response("503 Service Unavailable", ""), good]).await;
        let keys = Arc::new(KeySet::new("shop", &url).unwrap());
        keys.start().await.unwrap();
        assert_eq!(
            keys.key(Some("a")).await.unwrap_err(),
            KeyLookupError::Unreadable,
            "a failed fetch must not be retried at once"
        );
        assert_eq!(request_count.load(Ordering::SeqCst), 1);
        allow_reload(&keys);
        let many = (0..20).map(|_| {
            let keys = Arc::clone(&keys);
            tokio::spawn(async move { keys.key(Some("a")).await.map(drop) })
        });
        for one in many.collect::<Vec<_>>() {
            assert_eq!(one.await.unwrap(), Ok(()));
        }
        assert_eq!(request_count.load(Ordering::SeqCst), 2);
    }

    #[tokio::test]
    async fn key_fetch_rejects_redirects_and_oversized_responses() {
        let moved = "HTTP/1.1 302 Found\r\nlocation: http://127.0.0.1:1/\r\ncontent-length: 0\r\n\r\n";
        let endless = http_response("200 OK", &" ".repeat(MAX_KEY_SET_BYTES + 1));
        for bad in [moved.to_owned(), endless] {
            let (url, _) = start_key_server(vec![bad]).await;
            let keys = Arc::new(KeySet::new("shop", &url).unwrap());
            keys.start().await.unwrap();
            assert_eq!(keys.key(Some("a")).await.unwrap_err(), KeyLookupError::Unreadable);
        }
    }
}
