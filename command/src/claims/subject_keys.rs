//! Subject keys, which hash a person's identity into the subject stored in the log. Each opening has one key,
//! stored outside the log, so that destroying the key anonymises the opening's subjects.

use std::collections::HashMap;
use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use async_trait::async_trait;
use hmac::{Hmac, KeyInit, Mac};
use parking_lot::{Mutex, RwLock};
use secrecy::{ExposeSecret, SecretBox};
use sha2::Sha256;
use tracing::{error, warn};
use usher_events::ids::{Hash, OpeningId, Source};
use usher_telemetry::LogThrottle;

use super::verify::Person;

/// How long a cached key is used before it is checked against the store. A key destroyed by another instance
/// leaves the cache within this time.
const CACHE_TTL: Duration = Duration::from_secs(60);
/// How long a cached key may be used while the store is unavailable.
const MAX_STALE_AGE: Duration = Duration::from_secs(600);
/// How long a join waits for the key store before proceeding without hashing its address, and how long later
/// joins then skip the store.
const SOURCE_KEY_LOAD_TIMEOUT: Duration = Duration::from_secs(2);
const SOURCE_KEY_RETRY_DELAY: Duration = Duration::from_secs(10);
/// The cache size at which expired keys are removed.
const CACHE_PRUNE_THRESHOLD: usize = 1_024;

/// The secret key that hashes one opening's subjects and sources.
#[derive(Clone)]
pub struct SubjectKey(Arc<SecretBox<[u8; 32]>>);

impl fmt::Debug for SubjectKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SubjectKey")
    }
}

impl SubjectKey {
    /// Creates a subject key from its bytes.
    pub fn new(bytes: [u8; 32]) -> Self {
        Self(Arc::new(SecretBox::new(Box::new(bytes))))
    }

    /// Generates a random subject key.
    pub(super) fn random() -> Self {
        Self::new(rand::random())
    }

    /// Returns the secret bytes, for key stores to persist.
    pub fn bytes(&self) -> &[u8; 32] {
        self.0.expose_secret()
    }

    /// Returns the hash that identifies `person` in the log: HMAC-SHA-256 over issuer and subject, each
    /// preceded by its length as 8 bytes little-endian.
    pub(crate) fn subject_hash(&self, person: &Person) -> Option<Hash> {
        let mut mac = Hmac::<Sha256>::new_from_slice(self.bytes()).ok()?;
        for part in [person.issuer.as_bytes(), person.subject.as_bytes()] {
            mac.update(&(part.len() as u64).to_le_bytes());
            mac.update(part);
        }
        Some(Hash(mac.finalize().into_bytes().into()))
    }

    /// Returns the hash that identifies `address` in the log: the first 8 bytes of HMAC-SHA-256 over
    /// `source:` and the IPv4 address or IPv6 /64.
    pub(crate) fn source_hash(&self, address: IpAddr) -> Option<Source> {
        let mut mac = Hmac::<Sha256>::new_from_slice(self.bytes()).ok()?;
        mac.update(b"source:");
        match address {
            IpAddr::V4(address) => mac.update(&address.octets()),
            IpAddr::V6(address) => mac.update(&address.octets()[..8]),
        }
        mac.finalize().into_bytes().first_chunk().copied().map(Source)
    }
}

/// The stored state of an opening's subject key.
#[derive(Debug, Clone)]
pub enum StoredKey {
    /// The opening's subject key exists, and has this value.
    Key(SubjectKey),
    /// The key was permanently destroyed.
    Destroyed,
}

/// An operation on the subject key store failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("subject key store: {0}")]
pub struct KeyStoreError(pub String);

/// Persistent storage for subject keys. All instances of a deployment share one store.
#[async_trait]
pub trait SubjectKeyStore: fmt::Debug + Send + Sync {
    /// Returns the key of `opening`, and creates it if there never was one. Concurrent callers get the same
    /// key.
    async fn key(&self, opening: &OpeningId) -> Result<StoredKey, KeyStoreError>;

    /// Returns the key of `opening` without creating one.
    async fn find(&self, opening: &OpeningId) -> Result<Option<StoredKey>, KeyStoreError> {
        let exists = self.openings().await?.contains(opening) || self.destroyed().await?.contains(opening);
        if exists { self.key(opening).await.map(Some) } else { Ok(None) }
    }

    /// Permanently destroys the key of `opening`. Returns false if there is none.
    async fn destroy(&self, opening: &OpeningId) -> Result<bool, KeyStoreError>;

    /// Lists the openings that have a key.
    async fn openings(&self) -> Result<Vec<OpeningId>, KeyStoreError>;

    /// Lists the openings whose key was destroyed.
    async fn destroyed(&self) -> Result<Vec<OpeningId>, KeyStoreError>;

    /// Imports the key state of `opening` from another store. A key that was destroyed in this store stays
    /// destroyed.
    async fn keep(&self, opening: &OpeningId, stored_key: &StoredKey) -> Result<(), KeyStoreError>;
}

/// The reason that an opening's subject key is unavailable.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum SubjectKeyError {
    /// The opening's key was destroyed.
    #[error("the opening's subject key was destroyed")]
    Destroyed,
    /// The store has no key for the opening, and creating one would let people who already joined join again.
    #[error("the opening's subject key is missing")]
    Missing,
    /// The key store is unavailable.
    #[error(transparent)]
    Store(#[from] KeyStoreError),
}

/// A subject key store with an in-memory cache.
#[derive(Debug)]
pub(super) struct SubjectKeys {
    store: Arc<dyn SubjectKeyStore>,
    cache: RwLock<HashMap<OpeningId, (StoredKey, Instant)>>,
    missing_key_throttle: LogThrottle<OpeningId>,
    /// Held while loading from the store, so that concurrent joins share one request.
    load_lock: tokio::sync::Mutex<()>,
    /// When each opening's key last failed to load for hashing a join's address.
    load_failed_at: Mutex<HashMap<OpeningId, Instant>>,
}

impl SubjectKeys {
    pub(super) fn new(store: Arc<dyn SubjectKeyStore>) -> Self {
        Self {
            store,
            cache: RwLock::default(),
            missing_key_throttle: LogThrottle::default(),
            load_lock: Default::default(),
            load_failed_at: Mutex::default(),
        }
    }

    /// Returns the key of `opening`, if it is cached and fresh.
    pub(super) fn cached_key(&self, opening: &OpeningId) -> Option<SubjectKey> {
        match self.cached_within(opening, CACHE_TTL)? {
            StoredKey::Key(key) => Some(key),
            StoredKey::Destroyed => None,
        }
    }

    /// Returns the key of `opening`. A missing key is created only if `is_unused` confirms that nobody has
    /// joined under an earlier one.
    pub(super) async fn key(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Result<SubjectKey, SubjectKeyError> {
        let usable = |stored| match stored {
            StoredKey::Key(key) => Ok(key),
            StoredKey::Destroyed => Err(SubjectKeyError::Destroyed),
        };
        let _loading = match (self.load_lock.try_lock(), self.cached_within(opening, MAX_STALE_AGE)) {
            (Ok(loading), _) => loading,
            (Err(_), Some(cached)) => return usable(cached),
            (Err(_), None) => self.load_lock.lock().await,
        };
        match self.cached_within(opening, CACHE_TTL) {
            Some(fresh) => usable(fresh),
            None => usable(self.load(opening, is_unused).await?),
        }
    }

    /// Returns the key for hashing the source of a join without a claim. Such a join must not depend on the
    /// store, so if the store fails or is slow this returns the cached key or `None`.
    pub(super) async fn key_for_source(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Option<SubjectKey> {
        let failed = || self.load_failed_at.lock();
        let is_backing_off = failed().get(opening).is_some_and(|at| at.elapsed() < SOURCE_KEY_RETRY_DELAY);
        if !is_backing_off {
            let cause =
                match tokio::time::timeout(SOURCE_KEY_LOAD_TIMEOUT, self.key(opening, is_unused)).await {
                    Ok(Ok(key)) => return Some(key),
                    Ok(Err(cause)) => cause,
                    Err(_) => KeyStoreError("timed out".to_owned()).into(),
                };

            let mut failed = failed();
            failed.retain(|_, at| at.elapsed() < SOURCE_KEY_RETRY_DELAY);
            if failed.insert(opening.clone(), Instant::now()).is_none() {
                warn!(%opening, %cause, "cannot load the subject key; without a cached one, joins are not limited by source");
            }
        }

        match self.cached_within(opening, MAX_STALE_AGE)? {
            StoredKey::Key(key) => Some(key),
            StoredKey::Destroyed => None,
        }
    }

    async fn load(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Result<StoredKey, SubjectKeyError> {
        let loading = async {
            if let Some(stored_key) = self.store.find(opening).await? {
                return Ok(Some(stored_key));
            }
            if is_unused.await? {
                return self.store.key(opening).await.map(Some);
            }
            // A concurrent first join may have created the key.
            self.store.find(opening).await
        };

        match loading.await {
            Ok(None) => {
                if self.missing_key_throttle.admit(opening.clone(), CACHE_TTL).is_some() {
                    error!(
                        %opening,
                        "refusing claims: the subject key is missing; restore it with `usher log copy --state-only`"
                    );
                }
                Err(SubjectKeyError::Missing)
            }
            Ok(Some(stored_key)) => {
                self.insert_cached(opening, stored_key.clone());
                Ok(stored_key)
            }
            Err(fault) => {
                let old = self.cached_within(opening, MAX_STALE_AGE).ok_or_else(|| fault.clone())?;
                warn!(%opening, %fault, "failed to reload a subject key; using the cached key");
                Ok(old)
            }
        }
    }

    fn cached_within(&self, opening: &OpeningId, max_age: Duration) -> Option<StoredKey> {
        let read = self.cache.read();
        read.get(opening).filter(|(_, at)| at.elapsed() < max_age).map(|(stored_key, _)| stored_key.clone())
    }

    fn insert_cached(&self, opening: &OpeningId, stored_key: StoredKey) {
        let mut read = self.cache.write();
        if read.len() >= CACHE_PRUNE_THRESHOLD {
            read.retain(|_, (_, at)| at.elapsed() < CACHE_TTL);
        }
        read.insert(opening.clone(), (stored_key, Instant::now()));
    }
}
