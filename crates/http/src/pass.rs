//! Passes, which prove to a booking site that their bearer is inside an opening's seat window.
//!
//! A pass is a JWT signed with Ed25519 (RFC 8037). All instances of a deployment have the same key ring, and
//! the public keys are published, so a site can verify a pass by itself. A pass is valid for at most a
//! minute; a visitor who is still inside requests a new one.

#[cfg(test)]
mod tests;

use std::sync::Arc;

use bytes::Bytes;
use jsonwebtoken::{Algorithm, Validation};
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use uuid::Uuid;

use crate::key_ring::{KeyRing, KeyRingError};
use crate::problem::{Problem, ProblemType};

/// The maximum lifetime of a pass, in seconds.
pub(crate) const MAX_LIFETIME_S: i64 = 60;
/// The maximum size of a pass, in bytes; real ones are a quarter of this.
const MAX_PASS_BYTES: usize = 2_048;
/// The key ring that signs and verifies passes.
#[derive(Debug)]
pub struct PassKeys {
    issuer: Arc<str>,
    keys: KeyRing,
}

/// The claims of a pass.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassClaims {
    /// The deployment that issued the pass.
    pub iss: String,
    /// The opening that the pass is valid for.
    pub aud: OpeningId,
    /// The visitor's ticket.
    pub sub: Ticket,
    /// The maximum number of seats that the visitor may hold and book in total.
    pub max_seats: u32,
    /// When the pass was signed, in seconds since 1970.
    pub iat: i64,
    /// When the pass expires, in seconds since 1970.
    pub exp: i64,
    /// The pass's unique id.
    pub jti: Uuid,
}

/// A visit to the seat window, from which a pass is signed.
#[derive(Debug, Clone, Copy)]
pub struct Visit<'a> {
    /// The visit's opening.
    pub opening: &'a OpeningId,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// When the visit ends.
    pub leave_by: Timestamp,
    /// The maximum number of seats that the visitor may hold and book in total.
    pub max_seats: u32,
}

impl PassKeys {
    /// Builds the key ring of the deployment `issuer` from `(id, secret)` pairs.
    pub fn new(issuer: &str, keys: Vec<(String, SecretString)>) -> Result<Self, KeyRingError> {
        Ok(Self { issuer: issuer.into(), keys: KeyRing::new(keys)? })
    }

    /// Replaces the signing keys with those of `keys`.
    pub fn replace(&self, keys: &Self) {
        self.keys.replace(&keys.keys);
    }

    /// The underlying key ring.
    pub fn ring(&self) -> &KeyRing {
        &self.keys
    }

    /// The public keys, as a JSON Web Key Set (RFC 7517).
    pub fn published(&self) -> Bytes {
        self.keys.published()
    }

    /// Signs a pass for `visit`, valid for `MAX_LIFETIME_S` from `now` and never beyond the visit's end.
    pub fn sign(&self, visit: Visit<'_>, now: Timestamp) -> Result<String, Problem> {
        let iat = unix_seconds(now);
        let claims = PassClaims {
            iss: self.issuer.as_ref().to_owned(),
            aud: visit.opening.clone(),
            sub: visit.ticket,
            max_seats: visit.max_seats,
            iat,
            exp: unix_seconds(visit.leave_by).min(iat + MAX_LIFETIME_S),
            jti: Uuid::new_v4(),
        };
        self.keys.sign("JWT", &claims)
    }

    /// Verifies that `pass` was issued by this deployment for `opening` and has not expired, and returns its
    /// claims.
    pub fn verify(&self, pass: &str, opening: &OpeningId, now: Timestamp) -> Result<PassClaims, PassError> {
        if pass.len() > MAX_PASS_BYTES {
            return Err(PassError::Malformed);
        }
        let header = jsonwebtoken::decode_header(pass).map_err(|_| PassError::Malformed)?;
        if header.alg != Algorithm::EdDSA {
            return Err(PassError::Algorithm);
        }
        let kid = header.kid.ok_or(PassError::UnknownKey)?;
        let key = self.keys.verifying_key(&kid).ok_or(PassError::UnknownKey)?;
        let mut validation = Validation::new(Algorithm::EdDSA);
        validation.set_required_spec_claims(&["exp", "iss", "aud", "sub"]);
        validation.set_issuer(&[&self.issuer]);
        validation.set_audience(&[opening]);
        // Expiry is checked below, against `now` rather than the system clock.
        validation.validate_exp = false;
        let claims = jsonwebtoken::decode::<PassClaims>(pass, &key, &validation)?.claims;
        if claims.exp <= unix_seconds(now) {
            return Err(PassError::Expired);
        }
        Ok(claims)
    }
}

pub(crate) fn unix_seconds(at: Timestamp) -> i64 {
    at.0.div_euclid(1_000)
}

/// Whether a credential has the three dot-separated parts of a pass, which no secret has.
pub fn looks_like_pass(credential: &str) -> bool {
    credential.bytes().filter(|b| *b == b'.').count() == 2
}

/// The reason that a pass is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PassError {
    /// The text is not a well-formed pass.
    #[error("malformed")]
    Malformed,
    /// The pass is not signed with EdDSA.
    #[error("algorithm")]
    Algorithm,
    /// The key ring has no key with the pass's key id.
    #[error("unknown-key")]
    UnknownKey,
    /// The signature does not verify with the named key.
    #[error("signature")]
    Signature,
    /// Another deployment issued the pass.
    #[error("issuer")]
    Issuer,
    /// The pass is for another opening.
    #[error("audience")]
    Audience,
    /// The pass has expired.
    #[error("expired")]
    Expired,
}

impl From<jsonwebtoken::errors::Error> for PassError {
    fn from(error: jsonwebtoken::errors::Error) -> Self {
        use jsonwebtoken::errors::ErrorKind;
        match error.kind() {
            ErrorKind::InvalidSignature => Self::Signature,
            ErrorKind::InvalidIssuer => Self::Issuer,
            ErrorKind::InvalidAudience => Self::Audience,
            ErrorKind::InvalidAlgorithm => Self::Algorithm,
            _ => Self::Malformed,
        }
    }
}

impl From<PassError> for Problem {
    fn from(refused: PassError) -> Self {
        Problem::of(ProblemType::PassRefused)
            .detail("a visitor in the seat window can get a new pass with `PUT .../entry`")
            .with("reason", refused.to_string())
    }
}
