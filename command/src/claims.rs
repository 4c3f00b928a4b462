//! Entry claims, which authorise and identify a visitor when the opening's policy requires it.
//!
//! A claim is a token signed by the booking frontend that identifies a person. Only a keyed hash of the
//! identity (the subject) enters the log. The key is stored outside the log and can be destroyed.

mod expiry;
mod files;
mod key_set;
#[cfg(feature = "servers")]
mod postgres;
mod subject_keys;
mod verify;

use std::sync::Arc;

use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;

pub use expiry::{destroy_expired_keys, run_key_expiry};
pub use files::KeyFiles;
pub use key_set::KeySetError;
#[cfg(feature = "servers")]
pub use postgres::PostgresKeys;
pub(crate) use subject_keys::SubjectKeyError;
pub use subject_keys::{KeyStoreError, StoredKey, SubjectKey, SubjectKeyStore};
pub use verify::IssuerConfig;
pub(crate) use verify::{ClaimError, Person};

use subject_keys::SubjectKeys;
use verify::{Issuers, VerifiedClaim};

/// An entry claim issuer's keys could not be loaded at startup.
#[derive(Debug, thiserror::Error)]
#[error("issuer `{issuer}`: {error}")]
pub struct IssuerError {
    /// The issuer's name.
    pub issuer: String,
    /// Why the issuer's keys could not be loaded.
    pub error: KeySetError,
}

/// Verifies entry claims and derives subjects (keyed hashes of identities) from them.
#[derive(Debug)]
pub struct Claims {
    issuers: Issuers,
    /// The per-opening keys that hash identities, or `None` if no key store is configured.
    subject_keys: Option<SubjectKeys>,
    /// Whether a claim also gives the door codes of its member's bookings.
    pub(crate) gives_member_tickets: bool,
}

impl Claims {
    /// Creates a verifier with no issuers and no key store, which rejects every claim.
    pub fn none() -> Self {
        Self { issuers: Issuers::default(), subject_keys: None, gives_member_tickets: false }
    }

    /// Loads the keys of `issuers` and creates a verifier whose subject keys are in `store`.
    pub async fn start(
        issuers: Vec<IssuerConfig>,
        store: Arc<dyn SubjectKeyStore>,
        gives_member_tickets: bool,
    ) -> Result<Self, IssuerError> {
        let issuers = Issuers::start(issuers).await;
        let issuers = issuers.map_err(|(issuer, error)| IssuerError { issuer, error })?;
        Ok(Self { issuers, subject_keys: Some(SubjectKeys::new(store)), gives_member_tickets })
    }

    /// Whether any issuer is configured. A policy may require entry claims only if one is.
    pub(crate) fn has_issuers(&self) -> bool {
        !self.issuers.is_empty()
    }

    /// Verifies `claim` for `opening` at `now`.
    pub(crate) async fn verify(
        &self,
        claim: &str,
        opening: &OpeningId,
        now: Timestamp,
    ) -> Result<VerifiedClaim, ClaimError> {
        self.issuers.verify(claim, opening, now).await
    }

    /// Returns the subject hash of `person` in `opening`, if the opening's key is cached.
    pub(crate) fn cached_subject(&self, opening: &OpeningId, person: &Person) -> Option<Hash> {
        self.cached_subject_key(opening)?.subject_hash(person)
    }

    /// Returns the opening's subject key, if it is cached.
    pub(crate) fn cached_subject_key(&self, opening: &OpeningId) -> Option<SubjectKey> {
        self.subject_keys.as_ref()?.cached_key(opening)
    }

    /// Returns the opening's subject key. A missing key is created only if `is_unused` confirms that nobody
    /// has joined under an earlier one.
    pub(crate) async fn subject_key(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Result<SubjectKey, SubjectKeyError> {
        match &self.subject_keys {
            Some(keys) => keys.key(opening, is_unused).await,
            None => Err(KeyStoreError("not configured".to_owned()).into()),
        }
    }

    /// Returns the opening's subject key, or `None` if it is unavailable. Joins without a claim use it to
    /// hash their address.
    pub(crate) async fn key_for_source(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Option<SubjectKey> {
        self.subject_keys.as_ref()?.key_for_source(opening, is_unused).await
    }

    /// Whether a subject key store is configured. A policy may limit joins per source only if one is.
    pub(crate) fn has_key_store(&self) -> bool {
        self.subject_keys.is_some()
    }
}
