//! The pass: shows a booking site, ours or another, that its bearer is inside
//! the seat window of an opening.
//!
//! A JWT, signed with Ed25519 (RFC 8037). All instances of a deployment have
//! the same key ring, and the public keys are published, so that a site checks
//! a pass by itself. It is good for a minute at most: a visitor who is still
//! inside asks for a fresh one.

#[cfg(test)]
mod tests;

use std::sync::Arc;

use axum::http::StatusCode;
use bytes::Bytes;
use jsonwebtoken::{Algorithm, Validation};
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use uuid::Uuid;

pub use crate::deprecated::pass::*;
use crate::key_ring::{KeyRing, KeyRingError};
use crate::problem::Problem;

/// The longest that a pass is good for, in seconds.
pub const MAX_LIFETIME_S: i64 = 60;
/// The longest text that is looked at as a pass, in bytes; ours are a quarter
/// of it.
const MAX_BYTES: usize = 2_048;
/// The key ring of passes.
#[derive(Debug)]
pub struct PassKeys {
    issuer: Arc<str>,
    keys: KeyRing,
}

/// What a pass says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassClaims {
    /// The deployment that let the visitor in.
    pub iss: String,
    /// The opening.
    pub aud: OpeningId,
    /// The visitor's ticket.
    pub sub: Ticket,
    /// The most seats that they may hold and have booked.
    pub max_seats: u32,
    /// When it was signed, in seconds since 1970.
    pub iat: i64,
    /// When it is over, in seconds since 1970.
    pub exp: i64,
    /// Names this pass and no other.
    pub jti: Uuid,
}

/// A visit, as a pass tells it.
#[derive(Debug, Clone, Copy)]
pub struct Visit<'a> {
    /// The opening whose seat window it is.
    pub opening: &'a OpeningId,
    /// Who is inside.
    pub ticket: Ticket,
    /// When the visit ends.
    pub leave_by: Timestamp,
    /// The most seats that the visitor may have.
    pub max_seats: u32,
}

impl PassKeys {
    /// A ring of `keys`, each with its id, for the deployment called `issuer`.
    pub fn new(issuer: &str, keys: Vec<(String, SecretString)>) -> Result<Self, KeyRingError> {
        Ok(Self { issuer: issuer.into(), keys: KeyRing::new(keys)? })
    }

    /// From now on these are the keys.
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

    /// A pass for `visit`, good for [`LASTS_S`] from `now` and never beyond
    /// the visit.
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

    /// What `pass` says, if it is one of ours for `opening` and not over.
    pub fn verify(&self, pass: &str, opening: &OpeningId, now: Timestamp) -> Result<PassClaims, PassError> {
        if pass.len() > MAX_BYTES {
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
        // By the caller's clock, below.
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

/// Whether a credential is meant as a pass: three parts, which no secret has.
pub fn looks_like_pass(credential: &str) -> bool {
    credential.bytes().filter(|b| *b == b'.').count() == 2
}

/// Why a pass is not taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PassError {
    /// It is no pass at all.
    #[error("malformed")]
    Malformed,
    /// It is signed in another way than ours are.
    #[error("algorithm")]
    Algorithm,
    /// No key of ours is called so.
    #[error("unknown-key")]
    UnknownKey,
    /// Its signature is not its key's.
    #[error("signature")]
    Signature,
    /// Another deployment signed it.
    #[error("issuer")]
    Issuer,
    /// It is for another opening.
    #[error("audience")]
    Audience,
    /// It is over.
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
        Problem::new(StatusCode::UNAUTHORIZED, "pass-refused", "Pass rejected")
            .detail("a visitor in the seat window can get a new pass with `PUT .../entry`")
            .with("reason", refused.to_string())
    }
}
