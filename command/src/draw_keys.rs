//! The key ring from which draw seeds are derived.

use hmac::{Hmac, KeyInit, Mac};
use parking_lot::{RwLock, RwLockReadGuard};
use secrecy::{ExposeSecret, SecretString};
use sha2::Sha256;
use usher_events::draw::commitment;
use usher_events::ids::{CommandId, Hash, OpeningId};

/// The minimum length of a draw key, in bytes.
pub(crate) const MIN_KEY_BYTES: usize = 32;

/// An error building or rotating the draw key ring, or deriving a seed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DrawKeyError {
    /// The key ring has no keys.
    #[error("no draw key is configured")]
    Empty,
    /// A key is shorter than `MIN_KEY_BYTES`.
    #[error("draw key `{0}` is shorter than {MIN_KEY_BYTES} characters")]
    TooShort(String),
    /// Two keys have the same id.
    #[error("duplicate draw key `{0}`")]
    Twice(String),
    /// The secret of an existing key id changed, so openings scheduled with that key could not be drawn.
    #[error("the secret of draw key `{0}` has changed; give a new key a new id")]
    Changed(String),
    /// The key that an opening was scheduled with is not in the key ring.
    #[error("unknown draw key `{0}`")]
    Unknown(String),
}

/// The secret keys from which draw seeds are derived, by id. New openings use the first key.
#[derive(Debug)]
pub struct DrawKeys {
    keys: RwLock<Vec<(String, SecretString)>>,
}

impl DrawKeys {
    /// Builds a key ring from `(id, secret)` pairs.
    pub fn new(keys: Vec<(String, SecretString)>) -> Result<Self, DrawKeyError> {
        if keys.is_empty() {
            return Err(DrawKeyError::Empty);
        }
        for (i, (id, key)) in keys.iter().enumerate() {
            if key.expose_secret().len() < MIN_KEY_BYTES {
                return Err(DrawKeyError::TooShort(id.clone()));
            }
            if keys[..i].iter().any(|(earlier, _)| earlier == id) {
                return Err(DrawKeyError::Twice(id.clone()));
            }
        }
        Ok(Self { keys: RwLock::new(keys) })
    }

    /// Makes the first of `keys` the key for new openings. Keys missing from `keys` are retained for the
    /// openings that were scheduled with them.
    pub fn rotate(&self, keys: &Self) -> Result<(), DrawKeyError> {
        let mut keys = keys.read_keys().clone();
        let mut known = self.keys.write();
        for (id, key) in known.iter() {
            match keys.iter().find(|(new, _)| new == id) {
                Some((_, new)) if new.expose_secret() != key.expose_secret() => {
                    return Err(DrawKeyError::Changed(id.clone()));
                }
                Some(_) => {}
                None => keys.push((id.clone(), key.clone())),
            }
        }
        *known = keys;
        Ok(())
    }

    fn read_keys(&self) -> RwLockReadGuard<'_, Vec<(String, SecretString)>> {
        self.keys.read()
    }

    /// The seed of an opening's draw: HMAC-SHA-256 by the key over the
    /// opening and the scheduling command's id, each preceded by its length
    /// as 8 bytes little-endian.
    pub fn seed(
        &self,
        key_id: &str,
        opening: &OpeningId,
        scheduled_by: CommandId,
    ) -> Result<Hash, DrawKeyError> {
        let unknown = || DrawKeyError::Unknown(key_id.to_owned());
        let keys = self.read_keys();
        let (_, key) = keys.iter().find(|(id, _)| id == key_id).ok_or_else(unknown)?;
        let mut mac =
            Hmac::<Sha256>::new_from_slice(key.expose_secret().as_bytes()).map_err(|_| unknown())?;
        for part in [opening.as_str().as_bytes(), scheduled_by.0.as_bytes()] {
            mac.update(&(part.len() as u64).to_le_bytes());
            mac.update(part);
        }
        Ok(Hash(mac.finalize().into_bytes().into()))
    }

    /// Returns the draw commitment for a new opening: the key's id and the SHA-256 of the seed.
    pub fn commit(
        &self,
        opening: &OpeningId,
        scheduled_by: CommandId,
    ) -> Result<(String, Hash), DrawKeyError> {
        let id = self.read_keys().first().map(|(id, _)| id.clone()).ok_or(DrawKeyError::Empty)?;
        let seed = self.seed(&id, opening, scheduled_by)?;
        Ok((id, commitment(&seed)))
    }
}
