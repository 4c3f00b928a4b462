//! Receipts: a visitor's signed proof of their place in the queue, so that it cannot be removed undetected.
//!
//! A receipt is a JWT with the place and the hash chain value of the opening's log at that time. It grants no
//! access: it has its own keys, and no audience or expiry, so pass verifiers reject it. Its keys stay
//! published permanently.

use std::sync::Arc;

use bytes::Bytes;
use jsonwebtoken::jwk::JwkSet;
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use secrecy::SecretString;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::time::Timestamp;

use crate::as_of::AsOf;
use crate::key_ring::{KeyRing, KeyRingError};
use crate::pass::unix_seconds;
use crate::problem::Problem;

/// The `typ` in a receipt's JWT header.
const JWT_TYPE: &str = "usher-receipt+jwt";
/// The maximum size of a receipt, in bytes; real ones are a third of this.
const MAX_RECEIPT_BYTES: usize = 2_048;

/// The claims of a receipt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    /// The deployment that signed the receipt.
    pub iss: String,
    /// The ticket's opening.
    pub opening: OpeningId,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's state when the receipt was signed.
    pub state: TicketState,
    /// The ticket's number; `None` in the lobby.
    pub number: Option<u32>,
    /// The log position that the receipt reflects.
    pub as_of: AsOf,
    /// The number of the opening's log records up to `as_of`.
    pub seq: u64,
    /// The hash chain value of the opening's last log record up to `as_of`.
    pub chain: Hash,
    /// When the receipt was signed, in seconds since 1970.
    pub iat: i64,
}

/// A place in the queue, from which a receipt is signed.
#[derive(Debug, Clone)]
pub struct QueuePosition<'a> {
    /// The ticket's opening.
    pub opening: &'a OpeningId,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's current state.
    pub state: TicketState,
    /// The ticket's number; `None` in the lobby.
    pub number: Option<u32>,
    /// The log position that these values reflect.
    pub as_of: AsOf,
    /// The number of the opening's log records up to `as_of`.
    pub seq: u64,
    /// The hash chain value of the opening's last log record up to `as_of`.
    pub chain: Hash,
}

/// The key ring that signs receipts and door codes.
#[derive(Debug)]
pub struct ReceiptKeys {
    issuer: Arc<str>,
    pub(crate) keys: KeyRing,
}

impl ReceiptKeys {
    /// Builds the key ring of the deployment `issuer` from `(id, secret)` pairs.
    pub fn new(issuer: &str, keys: Vec<(String, SecretString)>) -> Result<Self, KeyRingError> {
        Ok(Self { issuer: issuer.into(), keys: KeyRing::new(keys)? })
    }

    /// Replaces the signing keys with those of `keys`.
    pub fn replace(&self, keys: &Self) {
        self.keys.replace(&keys.keys);
    }

    /// Creates a key ring that cannot sign, and verifies only with the public halves of former keys.
    pub fn without_secrets(issuer: &str) -> Self {
        Self { issuer: issuer.into(), keys: KeyRing::empty() }
    }

    /// The underlying key ring.
    pub fn ring(&self) -> &KeyRing {
        &self.keys
    }

    /// The public keys, as a JSON Web Key Set (RFC 7517).
    pub fn published(&self) -> Bytes {
        self.keys.published()
    }

    /// Signs a receipt for `place`.
    pub fn sign(&self, place: QueuePosition<'_>, now: Timestamp) -> Result<String, Problem> {
        let QueuePosition { opening, ticket, state, number, as_of, seq, chain } = place;
        let iss = self.issuer.as_ref().to_owned();
        let opening = opening.clone();
        let iat = unix_seconds(now);
        self.keys.sign(JWT_TYPE, &Receipt { iss, opening, ticket, state, number, as_of, seq, chain, iat })
    }
}

/// The reason that a receipt or door code fails verification.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReceiptError {
    /// The text is not a token of the expected type, or is truncated.
    #[error("the receipt is malformed or truncated")]
    Malformed,
    /// None of the given public keys has the token's key id.
    #[error("it was signed with the key `{0}`, which is not among the given public keys")]
    UnknownKey(String),
    /// The signature does not verify with the named key.
    #[error("invalid signature: it was modified or forged")]
    Signature,
}

impl Receipt {
    /// Verifies the receipt `text` with the `published` keys and returns its claims.
    pub fn verify(text: &str, published: &JwkSet) -> Result<Self, ReceiptError> {
        if text.len() > MAX_RECEIPT_BYTES {
            return Err(ReceiptError::Malformed);
        }
        verify_signed(JWT_TYPE, text, published)
    }
}

/// Verifies a JWT of the given type with the `published` keys and returns its claims.
pub(crate) fn verify_signed<T: DeserializeOwned>(
    r#type: &str,
    text: &str,
    published: &JwkSet,
) -> Result<T, ReceiptError> {
    let header = jsonwebtoken::decode_header(text).map_err(|_| ReceiptError::Malformed)?;
    if header.typ.as_deref() != Some(r#type) || header.alg != Algorithm::EdDSA {
        return Err(ReceiptError::Malformed);
    }
    let kid = header.kid.ok_or(ReceiptError::Malformed)?;

    let mut validation = Validation::new(Algorithm::EdDSA);
    validation.required_spec_claims.clear();
    (validation.validate_exp, validation.validate_aud) = (false, false);

    let mut refusal = ReceiptError::UnknownKey(kid.clone());
    // Try every key with this id, because an operator may have given a new key the id of a former one.
    let named = published.keys.iter().filter(|key| key.common.key_id.as_ref() == Some(&kid));
    for key in named.filter_map(|key| DecodingKey::from_jwk(key).ok()) {
        match jsonwebtoken::decode::<T>(text, &key, &validation).map_err(|error| error.into_kind()) {
            Ok(read) => return Ok(read.claims),
            Err(jsonwebtoken::errors::ErrorKind::InvalidSignature) => refusal = ReceiptError::Signature,
            Err(_) => return Err(ReceiptError::Malformed),
        }
    }
    Err(refusal)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::auth::generate_secret;
    use crate::pass::{PassError, PassKeys};

    fn opening() -> OpeningId {
        OpeningId::new("concert").unwrap()
    }

    fn sample_queue_position(opening: &OpeningId) -> QueuePosition<'_> {
        let (ticket, chain) = (Ticket([7; 32]), Hash([9; 32]));
        let as_of = AsOf::one(3, 1_042);
        QueuePosition {
            opening,
            ticket,
            state: TicketState::Waiting,
            number: Some(12),
            as_of,
            seq: 901,
            chain,
        }
    }

    fn published_keys(keys: &ReceiptKeys) -> JwkSet {
        serde_json::from_slice(&keys.published()).unwrap()
    }

    #[test]
    fn a_receipt_verifies_only_with_the_published_signing_key() {
        let keys = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        let text = keys.sign(sample_queue_position(&opening()), Timestamp(1_790_000_000_250)).unwrap();
        let read = Receipt::verify(&text, &published_keys(&keys)).unwrap();
        assert_eq!((read.ticket, read.number, read.seq), (Ticket([7; 32]), Some(12), 901));
        assert_eq!((read.as_of, read.chain, read.iat), (AsOf::one(3, 1_042), Hash([9; 32]), 1_790_000_000));
        let other = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        assert_eq!(Receipt::verify(&text, &published_keys(&other)), Err(ReceiptError::Signature));
        let renamed = ReceiptKeys::new("usher", vec![("b".to_owned(), generate_secret().into())]).unwrap();
        assert_eq!(
            Receipt::verify(&text, &published_keys(&renamed)),
            Err(ReceiptError::UnknownKey("a".to_owned()))
        );
        assert_eq!(Receipt::verify(&text[1..], &published_keys(&keys)), Err(ReceiptError::Malformed));
    }

    #[test]
    fn receipts_and_passes_are_not_interchangeable_even_with_the_same_key() {
        let secret = generate_secret();
        let ring = || vec![("a".to_owned(), SecretString::from(secret.clone()))];
        let (receipts, passes) =
            (ReceiptKeys::new("usher", ring()).unwrap(), PassKeys::new("usher", ring()).unwrap());
        let (opening, now) = (opening(), Timestamp(1_790_000_000_000));
        let receipt = receipts.sign(sample_queue_position(&opening), now).unwrap();
        assert_eq!(passes.verify(&receipt, &opening, now), Err(PassError::Malformed));
        let visit =
            crate::pass::Visit { opening: &opening, ticket: Ticket([7; 32]), leave_by: now, max_seats: 4 };
        let pass = passes.sign(visit, now).unwrap();
        assert_eq!(Receipt::verify(&pass, &published_keys(&receipts)), Err(ReceiptError::Malformed));
    }
}
