//! Entry claims: who may join where the policy asks for one, and as whom.
//!
//! A claim is signed by the booking frontend and says who the person is. Only
//! a keyed hash of that enters the log; the key is kept outside of it, and can
//! be destroyed.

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

#[allow(deprecated)]
pub use crate::deprecated::Kept;
pub use expiry::{destroy_expired_keys, run_key_expiry};
pub use files::KeyFiles;
pub use key_set::KeySetError;
#[cfg(feature = "servers")]
pub use postgres::PostgresKeys;
pub use subject_keys::{KeyStoreError, StoredKey, SubjectKey, SubjectKeyError, SubjectKeyStore};
pub use verify::{ClaimError, IssuerConfig, Person};

pub use crate::deprecated::claims::*;
use subject_keys::SubjectKeys;
use verify::Issuers;

/// An issuer cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("issuer `{issuer}`: {error}")]
pub struct IssuerError {
    /// Which one.
    pub issuer: String,
    /// Why.
    pub error: KeySetError,
}

/// What checks claims and makes subjects of them.
#[derive(Debug)]
pub struct Claims {
    issuers: Issuers,
    /// None where no claim is ever taken.
    keys: Option<SubjectKeys>,
}

impl Claims {
    /// Where no claim is taken.
    pub fn none() -> Self {
        Self { issuers: Issuers::default(), keys: None }
    }

    /// Claims by these issuers, with subject keys in `store`.
    pub async fn start(
        issuers: Vec<IssuerConfig>,
        store: Arc<dyn SubjectKeyStore>,
    ) -> Result<Self, IssuerError> {
        let issuers = Issuers::start(issuers).await;
        let issuers = issuers.map_err(|(issuer, error)| IssuerError { issuer, error })?;
        Ok(Self { issuers, keys: Some(SubjectKeys::new(store)) })
    }

    /// Whether any claim may be taken: only then may a policy ask for one.
    pub fn has_issuers(&self) -> bool {
        !self.issuers.is_empty()
    }

    /// Who `claim` says that they are, if it is good for `opening` at `now`.
    pub async fn verify(
        &self,
        claim: &str,
        opening: &OpeningId,
        now: Timestamp,
    ) -> Result<Person, ClaimError> {
        self.issuers.verify(claim, opening, now).await
    }

    /// Who `person` is in `opening`, if that can be said without asking anyone.
    pub fn cached_subject(&self, opening: &OpeningId, person: &Person) -> Option<Hash> {
        self.cached_key(opening)?.subject(person)
    }

    /// Who `person` is in `opening`. Only for openings that ask for claims: it
    /// makes the opening's key.
    pub async fn subject(&self, opening: &OpeningId, person: &Person) -> Result<Hash, SubjectKeyError> {
        let key = self.key(opening, async { Ok(true) }).await?;
        key.subject(person).ok_or_else(|| KeyStoreError("invalid key length".to_owned()).into())
    }

    /// The opening's key, if it is in memory.
    pub(crate) fn cached_key(&self, opening: &OpeningId) -> Option<SubjectKey> {
        self.keys.as_ref()?.cached(opening)
    }

    /// The opening's key. It is created only if `is_unused` says that nobody has joined under an earlier one.
    pub(crate) async fn key(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Result<SubjectKey, SubjectKeyError> {
        match &self.keys {
            Some(keys) => keys.key(opening, is_unused).await,
            None => Err(KeyStoreError("not configured".to_owned()).into()),
        }
    }

    /// The same for a join without a claim; none if it is unavailable.
    pub(crate) async fn key_for_source(
        &self,
        opening: &OpeningId,
        is_unused: impl Future<Output = Result<bool, KeyStoreError>>,
    ) -> Option<SubjectKey> {
        self.keys.as_ref()?.key_for_source(opening, is_unused).await
    }

    /// Whether there is a store for keys: only then may a policy limit sources.
    pub(crate) fn has_store(&self) -> bool {
        self.keys.is_some()
    }
}
