//! Changes to a deployment's keys, and the pause of its sales. They belong to no opening and contain no secret.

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
    /// Records may have been lost, so sales stopped. `pause` numbers the deployment's pauses from 1.
    SalesPaused { pause: u32 },
    /// An operator ended this pause and all earlier ones.
    SalesResumed { pause: u32 },
}

impl KeyAction {
    /// Whether this begins or ends a pause of sales.
    pub fn concerns_sales(&self) -> bool {
        matches!(self, Self::SalesPaused { .. } | Self::SalesResumed { .. })
    }
}

/// Whether sales are paused after a restore. Changes can be applied in any order, and any number of times.
///
/// The pause travels with the key changes, because a restore cannot append to the log: the next incremental backup
/// continues at the same offsets.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SalesPause {
    last_begun: u32,
    begun_at: Timestamp,
    last_ended: u32,
    ended_at: Timestamp,
}

impl SalesPause {
    /// Applies `change`, if it concerns the pause.
    pub fn apply(&mut self, change: &KeyChange) {
        match change.action {
            KeyAction::SalesPaused { pause } if pause > self.last_begun => {
                (self.last_begun, self.begun_at) = (pause, change.at);
            }
            KeyAction::SalesResumed { pause } if pause > self.last_ended => {
                (self.last_ended, self.ended_at) = (pause, change.at);
            }
            _ => {}
        }
    }

    /// Whether sales are paused.
    pub fn is_active(self) -> bool {
        self.last_begun > self.last_ended
    }

    /// When the last pause ended, or 0 if none has.
    pub fn ended_at(self) -> Timestamp {
        self.ended_at
    }

    /// When the last pause began, or 0 if none has.
    pub fn begun_at(self) -> Timestamp {
        self.begun_at
    }

    /// The number of the last pause, or 0 if there has been none.
    pub fn number(self) -> u32 {
        self.last_begun.max(self.last_ended)
    }

    /// The action that begins a new pause, even during another one.
    pub fn action_to_begin(self) -> KeyAction {
        KeyAction::SalesPaused { pause: self.number().saturating_add(1) }
    }

    /// The action that resumes sales, if they are paused.
    pub fn action_to_end(self) -> Option<KeyAction> {
        self.is_active().then_some(KeyAction::SalesResumed { pause: self.last_begun })
    }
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
