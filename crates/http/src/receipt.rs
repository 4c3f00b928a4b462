//! The receipt: what a visitor keeps of their place, so that nobody can take it
//! away unseen.
//!
//! A JWT that names the place and the chain value that the opening's log had then.
//! It opens nothing: it has keys of its own, no audience and no end, so that
//! whoever checks passes refuses it. Its keys stay published for good.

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

#[allow(deprecated)]
pub use crate::deprecated::Place;
pub use crate::deprecated::receipt::*;

/// What its header calls it.
const JWT_TYPE: &str = "usher-receipt+jwt";
/// The longest text that is looked at as a receipt, in bytes; ours are a third of it.
const MAX_BYTES: usize = 2_048;

/// What a receipt says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    /// The deployment that signed it.
    pub iss: String,
    /// In which opening.
    pub opening: OpeningId,
    /// Whose place.
    pub ticket: Ticket,
    /// What the ticket was.
    pub state: TicketState,
    /// Its number; none in the lobby.
    pub number: Option<u32>,
    /// The position of the log that this is true of.
    pub as_of: AsOf,
    /// How many records the opening had by then.
    pub seq: u64,
    /// The chain value of the last of them.
    pub chain: Hash,
    /// When it was signed, in seconds since 1970.
    pub iat: i64,
}

/// A place, as a receipt tells it.
#[derive(Debug, Clone)]
pub struct QueuePosition<'a> {
    /// In which opening.
    pub opening: &'a OpeningId,
    /// Whose.
    pub ticket: Ticket,
    /// What the ticket is.
    pub state: TicketState,
    /// Its number.
    pub number: Option<u32>,
    /// The position of the log that this is true of.
    pub as_of: AsOf,
    /// How many records the opening has.
    pub seq: u64,
    /// The chain value of the last of them.
    pub chain: Hash,
}

/// The key ring of receipts.
#[derive(Debug)]
pub struct ReceiptKeys {
    issuer: Arc<str>,
    pub(crate) keys: KeyRing,
}

impl ReceiptKeys {
    /// A ring of `keys`, each with its id, for the deployment called `issuer`.
    pub fn new(issuer: &str, keys: Vec<(String, SecretString)>) -> Result<Self, KeyRingError> {
        Ok(Self { issuer: issuer.into(), keys: KeyRing::new(keys)? })
    }

    /// From now on these are the keys.
    pub fn replace(&self, keys: &Self) {
        self.keys.replace(&keys.keys);
    }

    /// A ring that cannot sign, and verifies with the keys that it is told to retain.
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

    /// A receipt of `place`.
    pub fn sign(&self, place: QueuePosition<'_>, now: Timestamp) -> Result<String, Problem> {
        let QueuePosition { opening, ticket, state, number, as_of, seq, chain } = place;
        let (iss, opening, iat) = (self.issuer.as_ref().to_owned(), opening.clone(), unix_seconds(now));
        self.keys.sign(JWT_TYPE, &Receipt { iss, opening, ticket, state, number, as_of, seq, chain, iat })
    }
}

/// Why a text is no receipt.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReceiptError {
    /// It is something else, or was cut off.
    #[error("the receipt is malformed or truncated")]
    Malformed,
    /// No key that was given is called so.
    #[error("it was signed with the key `{0}`, which is not among the given public keys")]
    UnknownKey(String),
    /// Its signature is not its key's.
    #[error("invalid signature: it was modified or forged")]
    Signature,
}

impl Receipt {
    /// What `text` says, if one of the `published` keys signed it.
    pub fn verify(text: &str, published: &JwkSet) -> Result<Self, ReceiptError> {
        if text.len() > MAX_BYTES {
            return Err(ReceiptError::Malformed);
        }
        verify_signed(JWT_TYPE, text, published)
    }
}

/// What a text of this type says, if one of the `published` keys signed it.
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
    // An operator may have given a new key the id of a retained one.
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

    fn place(opening: &OpeningId) -> QueuePosition<'_> {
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

    fn published(keys: &ReceiptKeys) -> JwkSet {
        serde_json::from_slice(&keys.published()).unwrap()
    }

    #[test]
    fn a_receipt_says_what_was_so_to_whoever_has_the_published_keys() {
        let keys = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        let text = keys.sign(place(&opening()), Timestamp(1_790_000_000_250)).unwrap();
        let read = Receipt::verify(&text, &published(&keys)).unwrap();
        assert_eq!((read.ticket, read.number, read.seq), (Ticket([7; 32]), Some(12), 901));
        assert_eq!((read.as_of, read.chain, read.iat), (AsOf::one(3, 1_042), Hash([9; 32]), 1_790_000_000));
        let other = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        assert_eq!(Receipt::verify(&text, &published(&other)), Err(ReceiptError::Signature));
        let renamed = ReceiptKeys::new("usher", vec![("b".to_owned(), generate_secret().into())]).unwrap();
        assert_eq!(
            Receipt::verify(&text, &published(&renamed)),
            Err(ReceiptError::UnknownKey("a".to_owned()))
        );
        assert_eq!(Receipt::verify(&text[1..], &published(&keys)), Err(ReceiptError::Malformed));
    }

    #[test]
    fn a_receipt_is_no_pass_and_a_pass_no_receipt_even_where_they_have_one_key() {
        let secret = generate_secret();
        let ring = || vec![("a".to_owned(), SecretString::from(secret.clone()))];
        let (receipts, passes) =
            (ReceiptKeys::new("usher", ring()).unwrap(), PassKeys::new("usher", ring()).unwrap());
        let (opening, now) = (opening(), Timestamp(1_790_000_000_000));
        let receipt = receipts.sign(place(&opening), now).unwrap();
        assert_eq!(passes.verify(&receipt, &opening, now), Err(PassError::Malformed));
        let visit =
            crate::pass::Visit { opening: &opening, ticket: Ticket([7; 32]), leave_by: now, max_seats: 4 };
        let pass = passes.sign(visit, now).unwrap();
        assert_eq!(Receipt::verify(&pass, &published(&receipts)), Err(ReceiptError::Malformed));
    }
}
