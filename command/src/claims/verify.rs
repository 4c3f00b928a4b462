//! Verifies an entry claim's signature, audience and validity period.
//!
//! `jsonwebtoken::decode` refuses a header whose `alg` is `Ed25519`, which issuers may send. The token is therefore
//! split here, and the library verifies only its signature.

#[cfg(test)]
mod tests;

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jsonwebtoken::{Algorithm, crypto};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::Value;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use super::key_set::{KeyLookupError, KeySet, KeySetError};

/// The maximum size of an entry claim, in bytes.
const MAX_CLAIM_BYTES: usize = 4_096;
/// The maximum length of a claim's subject, in bytes.
const MAX_SUBJECT_BYTES: usize = 256;
/// The tolerated clock skew between the issuer and usher, in seconds.
const MAX_CLOCK_SKEW_S: f64 = 30.0;

/// The settings of an issuer that signs entry claims.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct IssuerConfig {
    /// The issuer's name, as it appears in a claim's `iss`.
    pub issuer: String,
    /// The audience (`aud`) that claims must name. If empty, they must name the opening's id.
    #[serde(default)]
    pub audience: String,
    /// The file path or URL of the issuer's public keys. A URL is `https`, or `http` to a loopback address.
    pub jwks: String,
}

/// A person's identity from a verified entry claim. It is never logged or stored.
#[derive(Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct Person {
    pub(super) issuer: Arc<str>,
    pub(super) subject: String,
    pub(crate) groups: Vec<String>,
}

impl Person {
    /// What stays the same in all of a person's claims.
    pub(crate) fn identity(&self) -> (&str, &str) {
        (&self.issuer, &self.subject)
    }
}

impl std::fmt::Debug for Person {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Person").field("issuer", &self.issuer).finish_non_exhaustive()
    }
}

/// A valid entry claim.
#[derive(Debug)]
pub(crate) struct VerifiedClaim {
    pub(crate) person: Person,
    expires_in_s: f64,
}

impl VerifiedClaim {
    pub(crate) fn expires_within(&self, seconds: u32) -> bool {
        self.expires_in_s <= f64::from(seconds) + MAX_CLOCK_SKEW_S
    }
}

/// The reason that an entry claim is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ClaimError {
    /// The claim is not a well-formed token.
    #[error("malformed")]
    Malformed,
    /// The claim is longer than 4,096 bytes.
    #[error("too-large")]
    TooLarge,
    /// The signature algorithm is unsupported or does not match the key.
    #[error("algorithm")]
    Algorithm,
    /// The claim's issuer is not configured.
    #[error("issuer")]
    Issuer,
    /// The issuer has no key with the id that the claim names.
    #[error("unknown-key")]
    UnknownKey,
    /// The signature does not verify with the issuer's key.
    #[error("signature")]
    Signature,
    /// The claim's `aud` does not include the expected audience.
    #[error("audience")]
    Audience,
    /// The claim has expired.
    #[error("expired")]
    Expired,
    /// The claim's `nbf` time is in the future.
    #[error("not-yet-valid")]
    NotYetValid,
    /// The claim's subject is empty or too long.
    #[error("subject")]
    Subject,
    /// The issuer's keys cannot be loaded at present, so the claim may still be valid.
    #[error("keys-unreadable")]
    KeysUnreadable,
}

impl From<KeyLookupError> for ClaimError {
    fn from(missing: KeyLookupError) -> Self {
        match missing {
            KeyLookupError::Unknown => Self::UnknownKey,
            KeyLookupError::Unreadable => Self::KeysUnreadable,
        }
    }
}

#[derive(Deserialize)]
struct TokenHeader {
    alg: String,
    kid: Option<String>,
    crit: Option<IgnoredAny>,
}

#[derive(Deserialize)]
struct UnverifiedIssuer {
    iss: String,
}

#[derive(Deserialize)]
struct Claims {
    sub: String,
    aud: Option<Audience>,
    exp: f64,
    nbf: Option<f64>,
    /// The person's groups. Any JSON type is accepted, because issuers sent this field before usher read it.
    #[serde(default)]
    groups: Value,
}

/// The `aud` field of a token: one audience or a list.
#[derive(Deserialize)]
#[serde(untagged)]
enum Audience {
    One(String),
    Several(Vec<String>),
}

impl Audience {
    fn contains(&self, audience: &str) -> bool {
        match self {
            Self::One(one) => one == audience,
            Self::Several(several) => several.iter().any(|one| one == audience),
        }
    }
}

/// Parses the name of a signature algorithm. Ed25519 has two names (RFC 8037 and RFC 9864).
pub(super) fn parse_algorithm(name: &str) -> Option<Algorithm> {
    match name {
        "EdDSA" | "Ed25519" => Some(Algorithm::EdDSA),
        "ES256" => Some(Algorithm::ES256),
        "RS256" => Some(Algorithm::RS256),
        _ => None,
    }
}

/// An entry claim issuer and its public keys.
#[derive(Debug)]
struct Issuer {
    name: Arc<str>,
    audience: Option<String>,
    keys: Arc<KeySet>,
}

/// All configured issuers of entry claims.
#[derive(Debug, Default)]
pub(super) struct Issuers {
    issuers: Vec<Issuer>,
}

impl Issuers {
    /// Loads the keys of the configured issuers.
    pub(super) async fn start(configs: Vec<IssuerConfig>) -> Result<Self, (String, KeySetError)> {
        let mut issuers = Vec::with_capacity(configs.len());
        for config in configs {
            let failed = |error| (config.issuer.clone(), error);
            let keys = Arc::new(KeySet::new(&config.issuer, &config.jwks).map_err(failed)?);
            keys.start().await.map_err(failed)?;
            let audience = Some(config.audience).filter(|audience| !audience.is_empty());
            issuers.push(Issuer { name: config.issuer.into(), audience, keys });
        }
        Ok(Self { issuers })
    }

    pub(super) fn is_empty(&self) -> bool {
        self.issuers.is_empty()
    }

    /// Verifies `claim` for `opening` at `now`.
    pub(super) async fn verify(
        &self,
        claim: &str,
        opening: &OpeningId,
        now: Timestamp,
    ) -> Result<VerifiedClaim, ClaimError> {
        if claim.len() > MAX_CLAIM_BYTES {
            return Err(ClaimError::TooLarge);
        }

        let (signed, signature) = claim.rsplit_once('.').ok_or(ClaimError::Malformed)?;
        let (header, payload) = signed.split_once('.').ok_or(ClaimError::Malformed)?;
        let header: TokenHeader = decode_part(header)?;
        let algorithm = parse_algorithm(&header.alg).ok_or(ClaimError::Algorithm)?;
        if header.crit.is_some() {
            return Err(ClaimError::Malformed);
        }

        // The payload is not verified yet. Read the issuer only to select its keys.
        let UnverifiedIssuer { iss } = decode_part(payload)?;
        let issuer = self.issuers.iter().find(|known| *known.name == *iss).ok_or(ClaimError::Issuer)?;
        let key = issuer.keys.key(header.kid.as_deref()).await?;
        // The key determines the algorithm, because the token's header is untrusted.
        if key.algorithm != algorithm {
            return Err(ClaimError::Algorithm);
        }
        if !crypto::verify(signature, signed.as_bytes(), &key.key, algorithm).unwrap_or(false) {
            return Err(ClaimError::Signature);
        }

        let claims: Claims = decode_part(payload)?;
        let audience = issuer.audience.as_deref().unwrap_or(opening.as_str());
        if !claims.aud.is_some_and(|aud| aud.contains(audience)) {
            return Err(ClaimError::Audience);
        }
        check_validity_period((claims.exp, claims.nbf), now)?;
        if claims.sub.is_empty() || claims.sub.len() > MAX_SUBJECT_BYTES {
            return Err(ClaimError::Subject);
        }

        let person = Person {
            issuer: Arc::clone(&issuer.name),
            subject: claims.sub,
            groups: string_list(claims.groups),
        };
        Ok(VerifiedClaim { person, expires_in_s: claims.exp - unix_seconds(now) })
    }
}

/// Returns the strings in a JSON value that is either one string or a list.
fn string_list(value: Value) -> Vec<String> {
    let values = match value {
        Value::Array(values) => values,
        value => vec![value],
    };
    values.iter().filter_map(Value::as_str).map(ToOwned::to_owned).collect()
}

/// Decodes a token's header or payload from base64url JSON.
fn decode_part<T: DeserializeOwned>(text: &str) -> Result<T, ClaimError> {
    let json = URL_SAFE_NO_PAD.decode(text).map_err(|_| ClaimError::Malformed)?;
    serde_json::from_slice(&json).map_err(|_| ClaimError::Malformed)
}

#[allow(clippy::cast_precision_loss, reason = "times are far below 2^53 ms")]
fn unix_seconds(at: Timestamp) -> f64 {
    at.0 as f64 / 1_000.0
}

fn check_validity_period((exp, nbf): (f64, Option<f64>), now: Timestamp) -> Result<(), ClaimError> {
    let now = unix_seconds(now);
    if exp + MAX_CLOCK_SKEW_S <= now {
        return Err(ClaimError::Expired);
    }
    if nbf.is_some_and(|nbf| nbf - MAX_CLOCK_SKEW_S > now) {
        return Err(ClaimError::NotYetValid);
    }
    Ok(())
}
