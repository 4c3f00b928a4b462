//! The Ed25519 keys that a deployment signs with (RFC 8037). All instances have the same key ring: the first
//! key signs, and all are published.

use std::fmt;
use std::sync::Arc;

use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use jsonwebtoken::{Algorithm, DecodingKey, Header};
use parking_lot::RwLock;
use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::auth;
use crate::problem::Problem;

/// An error building a key ring.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyRingError {
    /// The key ring has no keys.
    #[error("no key is configured")]
    Empty,
    /// A key's id is empty, too long or has invalid characters.
    #[error("a key's id is 1 to 64 characters of [A-Za-z0-9._-]")]
    BadId,
    /// A key's secret is not a 32-byte seed in base64url.
    #[error("key `{0}`: expected 32 random bytes as 43 characters of base64url")]
    BadSecret(String),
    /// Two keys have the same id.
    #[error("duplicate key `{0}`")]
    Twice(String),
}

/// A set of signing keys. Its `Debug` output shows only the key ids.
pub struct KeyRing(RwLock<Arc<KeyRingState>>);

/// The public half of a signing key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicKey {
    /// The key's id, which is the `kid` header of the tokens that it signed.
    pub id: String,
    /// The Ed25519 key in base64url.
    pub x: String,
}

struct KeyRingState {
    keys: Vec<SigningKey>,
    /// The public halves of former signing keys, which are still used to verify tokens.
    retained_keys: Vec<PublicKey>,
    jwks_json: Bytes,
}

#[derive(Clone)]
struct SigningKey {
    public_key: PublicKey,
    /// The key pair, cached because deriving it from the seed costs as much as a signature.
    key_pair: Arc<Ed25519KeyPair>,
    seed: [u8; 32],
}

impl KeyRingState {
    fn new(keys: Vec<SigningKey>, retained: Vec<PublicKey>) -> Arc<Self> {
        let mut ring = Self { keys, retained_keys: retained, jwks_json: Bytes::new() };
        let jwk = |key: &PublicKey| json!({ "kty": "OKP", "crv": "Ed25519", "use": "sig", "alg": "EdDSA", "kid": key.id, "x": key.x });
        ring.jwks_json =
            json!({ "keys": ring.public_keys().map(jwk).collect::<Vec<_>>() }).to_string().into();
        Arc::new(ring)
    }

    fn public_keys(&self) -> impl Iterator<Item = &PublicKey> {
        let active = || self.keys.iter().map(|key| &key.public_key);
        active().chain(self.retained_keys.iter().filter(move |retained| active().all(|key| key != *retained)))
    }
}

impl fmt::Debug for KeyRing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.current_state().public_keys().map(|key| &key.id)).finish()
    }
}

impl KeyRing {
    /// Builds a key ring from `(id, secret)` pairs.
    pub fn new(keys: Vec<(String, SecretString)>) -> Result<Self, KeyRingError> {
        if keys.is_empty() {
            return Err(KeyRingError::Empty);
        }
        let mut ring: Vec<SigningKey> = Vec::with_capacity(keys.len());
        for (id, secret) in keys {
            if ring.iter().any(|earlier| earlier.public_key.id == id) {
                return Err(KeyRingError::Twice(id));
            }
            ring.push(SigningKey::new(id, &secret)?);
        }
        Ok(Self(RwLock::new(KeyRingState::new(ring, Vec::new()))))
    }

    pub(crate) fn empty() -> Self {
        Self(RwLock::new(KeyRingState::new(Vec::new(), Vec::new())))
    }

    /// Replaces the signing keys with those of `keys`. No valid token is rejected if the documented rotation
    /// steps are followed, because the old and new keys overlap.
    pub fn replace(&self, keys: &Self) {
        let keys = keys.current_state().keys.clone();
        let mut ring = self.0.write();
        *ring = KeyRingState::new(keys, ring.retained_keys.clone());
    }

    /// Sets the former keys that stay published and valid for verification.
    pub fn retain(&self, retained: Vec<PublicKey>) {
        let mut ring = self.0.write();
        *ring = KeyRingState::new(ring.keys.clone(), retained);
    }

    /// Returns the public keys of the configured signing keys. Former keys, which only verify, are left out.
    pub fn active(&self) -> Vec<PublicKey> {
        self.current_state().keys.iter().map(|key| key.public_key.clone()).collect()
    }

    /// Derives a symmetric key for `purpose` from each secret, in key ring order. A derived key reveals
    /// nothing about the secret, or about the keys for other purposes.
    pub fn derive(&self, purpose: &str) -> Vec<[u8; 32]> {
        let derive =
            |key: &SigningKey| Sha256::new().chain_update(purpose).chain_update(key.seed).finalize().into();
        self.current_state().keys.iter().map(derive).collect()
    }

    /// Whether the key ring has neither signing keys nor former keys that only verify.
    pub fn is_empty(&self) -> bool {
        self.current_state().public_keys().next().is_none()
    }

    fn current_state(&self) -> Arc<KeyRingState> {
        Arc::clone(&self.0.read())
    }

    /// The public keys, as a JSON Web Key Set (RFC 7517).
    pub fn published(&self) -> Bytes {
        self.current_state().jwks_json.clone()
    }

    /// Signs `claims` as a JWT whose `typ` is `kind`.
    pub(crate) fn sign(&self, kind: &str, claims: &impl Serialize) -> Result<String, Problem> {
        let ring = self.current_state();
        // Only the receipt key ring can lack a signing key.
        let key =
            ring.keys.first().ok_or_else(|| Problem::not_found("cannot sign: `receipt.keys` is not set"))?;
        let typ = Some(kind.to_owned());
        let kid = Some(key.public_key.id.clone());
        let header = Header { typ, kid, ..Header::new(Algorithm::EdDSA) };
        let signed = format!("{}.{}", encode_jwt_part(&header)?, encode_jwt_part(claims)?);
        let signature = key.key_pair.try_sign(signed.as_bytes()).map_err(Problem::internal)?;
        Ok(format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature)))
    }

    /// Returns the verification key with this id.
    pub(crate) fn verifying_key(&self, id: &str) -> Option<DecodingKey> {
        DecodingKey::from_ed_components(&self.current_state().public_keys().find(|key| key.id == id)?.x).ok()
    }
}

impl SigningKey {
    fn new(id: String, secret: &SecretString) -> Result<Self, KeyRingError> {
        let is_allowed_byte = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'_' | b'-');
        if id.is_empty() || id.len() > 64 || !id.bytes().all(is_allowed_byte) {
            return Err(KeyRingError::BadId);
        }
        let Some(seed) = auth::decode_secret(secret.expose_secret()) else {
            return Err(KeyRingError::BadSecret(id));
        };
        let Ok(signing) = Ed25519KeyPair::from_seed_unchecked(&seed) else {
            return Err(KeyRingError::BadSecret(id));
        };
        let x = URL_SAFE_NO_PAD.encode(signing.public_key());
        Ok(Self { public_key: PublicKey { id, x }, key_pair: Arc::new(signing), seed })
    }
}

fn encode_jwt_part(part: &impl Serialize) -> Result<String, Problem> {
    serde_json::to_vec(part).map(|json| URL_SAFE_NO_PAD.encode(json)).map_err(Problem::internal)
}

/// Derives an id for an unnamed key from the hash of its public half, so that a new key never reuses an old
/// key's id.
pub fn derive_key_id(secret: &SecretString) -> Result<String, KeyRingError> {
    public_key_of(secret).map(|key| key.id)
}

/// Returns the public key for a `secret` that has no configured id. Its id comes from [`derive_key_id`].
pub fn public_key_of(secret: &SecretString) -> Result<PublicKey, KeyRingError> {
    let x = SigningKey::new("unnamed".to_owned(), secret)?.public_key.x;
    Ok(PublicKey { id: URL_SAFE_NO_PAD.encode(&Sha256::digest(&x)[..12]), x })
}
