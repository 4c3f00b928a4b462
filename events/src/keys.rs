//! Changes to a deployment's keys. They belong to no opening and contain no secret.

use serde::{Deserialize, Serialize};

use crate::ids::{Hash, OpeningId};
use crate::time::Timestamp;

/// Records key changes that were not yet in the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeysChanged {
    /// When the changes were recorded.
    pub at: Timestamp,
    /// The key changes. Order does not matter: a revocation or removal overrides other changes.
    pub changes: Vec<KeyChange>,
}

impl KeysChanged {
    /// The partition that holds these events.
    pub const PARTITION: u32 = 0;
}

/// One change to one key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyChange {
    /// When the change was made.
    pub at: Timestamp,
    /// The name of the API key or subcommand that made the change.
    pub by: String,
    /// What happened to the key. Two changes with the same action count as duplicates.
    pub action: KeyAction,
}

/// What happened to a key. `public_key` is an Ed25519 key in base64url, the `x` of a JWK.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "fields are named as in the settings")]
pub enum KeyAction {
    /// An API key was revoked. `name` is empty if an earlier release revoked it.
    Revoked { name: String, sha256: Hash },
    /// A signing key was removed, so its signatures are no longer accepted.
    Removed { id: String, public_key: String },
    /// An operator destroyed the key that hashes an opening's claim subjects and addresses.
    Destroyed { opening: OpeningId },
    /// An API key was created.
    Created { name: String, role: String, sha256: Hash, prefixes: Vec<String> },
    /// A signing key came into use.
    Published { signs: KeyPurpose, id: String, public_key: String },
}

/// What a signing key signs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyPurpose {
    /// The key signs admission passes.
    Passes,
    /// The key signs receipts, door codes and checkpoints.
    Receipts,
}
