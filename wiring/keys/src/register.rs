//! The key register, a set of changes that only grows. Copies of any age can therefore be merged in any
//! order, and no merge restores a revoked key.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use usher_events::event::{KeyAction, KeyChange, KeyPurpose, SalesPause};
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::auth::KeyConfig;
use usher_http::key_ring::PublicKey;

/// The name in the records of an operator key that `serve` generated. It is not `operator`, because the key that
/// replaces it often has that name.
const GENERATED_KEY_NAME: &str = "generated-operator";
/// No API key has this role, so the record of a generated key grants nothing, in any release.
const GENERATED_KEY_ROLE: &str = "generated";

/// When a key was changed, and the name of the API key that changed it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = KeyAct)]
pub struct KeyAuditEntry {
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime)]
    at: Timestamp,
    by: String,
}

#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[serde(from = "StoredRegister", into = "StoredRegister")]
pub struct KeyRegister(BTreeMap<KeyAction, KeyAuditEntry>);

impl KeyRegister {
    pub fn record(&mut self, action: KeyAction, by: &str) {
        self.add([KeyChange { at: Timestamp::now(), by: by.to_owned(), action }]);
    }

    pub fn add(&mut self, changes: impl IntoIterator<Item = KeyChange>) {
        for KeyChange { at, by, action } in changes {
            self.0.entry(action).or_insert(KeyAuditEntry { at, by });
        }
    }

    /// Lists all key changes, revocations first, so that applying only the first part of the list never makes
    /// a revoked key valid.
    pub fn changes(&self) -> impl Iterator<Item = KeyChange> {
        self.0.clone().into_iter().map(|(action, KeyAuditEntry { at, by })| KeyChange { at, by, action })
    }

    pub(super) fn actions(&self) -> impl Iterator<Item = &KeyAction> {
        self.0.keys()
    }

    pub fn includes(&self, other: &Self) -> bool {
        other.0.keys().all(|action| self.0.contains_key(action))
    }

    /// The API keys that were created, oldest first, including revoked ones.
    pub fn created(&self) -> Vec<(KeyConfig, &KeyAuditEntry)> {
        let keys = self.0.iter().filter_map(|(action, act)| {
            let KeyAction::Created { name, role, sha256, prefixes } = action.clone() else { return None };
            // Skip a key whose role only a newer release knows, so that it grants nothing.
            let kind = serde_json::from_value(role.into()).ok()?;
            Some((KeyConfig { name, kind, sha256, scopes: Vec::new(), prefixes }, act))
        });
        let mut keys: Vec<_> = keys.collect();
        keys.sort_by_key(|(_, act)| act.at);
        keys
    }

    /// The revoked keys by hash, so that a new key in the settings may reuse a revoked key's name.
    pub fn revoked(&self) -> BTreeMap<Hash, &KeyAuditEntry> {
        let revoked = self.0.iter().filter_map(|(action, act)| match action {
            KeyAction::Revoked { sha256, .. } => Some((*sha256, act)),
            _ => None,
        });
        revoked.collect()
    }

    /// The hashes of the operator keys that `serve` generated, oldest first, including revoked ones.
    pub fn generated_operator_keys(&self) -> Vec<Hash> {
        let keys = self.0.iter().filter_map(|(action, act)| match action {
            KeyAction::Created { role, sha256, .. } if role == GENERATED_KEY_ROLE => Some((act.at, *sha256)),
            _ => None,
        });
        BTreeSet::from_iter(keys).into_iter().map(|(_, sha256)| sha256).collect()
    }

    /// Remembers a generated operator key, so that it can be revoked after its hash file is gone.
    pub fn note_generated_operator_key(&mut self, sha256: Hash) {
        let name = GENERATED_KEY_NAME.to_owned();
        let role = GENERATED_KEY_ROLE.to_owned();
        self.record(KeyAction::Created { name, role, sha256, prefixes: Vec::new() }, "usher");
    }

    /// Revokes the generated operator keys that are not `in_use`.
    pub fn revoke_generated_operator_keys(&mut self, in_use: &[Hash]) {
        for sha256 in self.generated_operator_keys() {
            if !in_use.contains(&sha256) && !self.revoked().contains_key(&sha256) {
                self.record(KeyAction::Revoked { name: GENERATED_KEY_NAME.to_owned(), sha256 }, "usher");
            }
        }
    }

    /// The openings whose subject key an operator destroyed.
    pub fn destroyed(&self) -> impl Iterator<Item = &OpeningId> {
        self.0.keys().filter_map(|action| match action {
            KeyAction::Destroyed { opening } => Some(opening),
            _ => None,
        })
    }

    pub fn sales_pause(&self) -> SalesPause {
        let mut pause = SalesPause::default();
        self.pause_changes().for_each(|change| pause.apply(&change));
        pause
    }

    /// The beginnings and ends of pauses, which sort after all other changes.
    pub(super) fn pause_changes(&self) -> impl Iterator<Item = KeyChange> {
        let changes = self.0.range(KeyAction::SalesPaused { pause: 0 }..);
        changes.map(|(action, act)| KeyChange { at: act.at, by: act.by.clone(), action: action.clone() })
    }

    /// Stops sales to visitors and channels until an operator resumes them. If they are paused already, this still
    /// begins a new pause, which tells the readers of lists that more records may be lost.
    pub fn pause_sales(&mut self, by: &str) {
        self.record(self.sales_pause().action_to_begin(), by);
    }

    pub fn resume_sales(&mut self, by: &str) {
        if let Some(action) = self.sales_pause().action_to_end() {
            self.record(action, by);
        }
    }

    pub fn publish(&mut self, signs: KeyPurpose, PublicKey { id, x }: PublicKey) {
        self.record(KeyAction::Published { signs, id, public_key: x }, "usher");
    }

    pub fn has_removed(&self, key: &PublicKey) -> bool {
        self.0.contains_key(&KeyAction::Removed { id: key.id.clone(), public_key: key.x.clone() })
    }

    /// The signing keys that were published and not removed.
    pub fn verification_keys(&self, purpose: KeyPurpose) -> Vec<PublicKey> {
        let published = self.0.keys().filter_map(|action| match action {
            KeyAction::Published { signs, id, public_key } if *signs == purpose => {
                Some(PublicKey { id: id.clone(), x: public_key.clone() })
            }
            _ => None,
        });
        published.filter(|key| !self.has_removed(key)).collect()
    }
}

impl FromIterator<KeyChange> for KeyRegister {
    fn from_iter<T: IntoIterator<Item = KeyChange>>(changes: T) -> Self {
        let mut register = Self::default();
        register.add(changes);
        register
    }
}

/// The serialised form of the key register. `keys.json`, Postgres and backups hold it under these field names.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct StoredRegister {
    made: Vec<StoredCreatedKey>,
    withdrawn: Vec<StoredRevokedKey>,
    other: Vec<KeyChange>,
    /// Kept apart from `other`, in which 0.9.0 would fail on an unknown action.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pauses: Vec<KeyChange>,
}

#[derive(Serialize, Deserialize)]
struct StoredCreatedKey {
    name: String,
    kind: String,
    sha256: Hash,
    prefixes: Vec<String>,
    act: KeyAuditEntry,
}

#[derive(Serialize, Deserialize)]
struct StoredRevokedKey {
    #[serde(default)]
    name: String,
    sha256: Hash,
    act: KeyAuditEntry,
}

impl From<StoredRegister> for KeyRegister {
    fn from(stored: StoredRegister) -> Self {
        let mut register = Self::from_iter(stored.other.into_iter().chain(stored.pauses));
        for StoredCreatedKey { name, kind, sha256, prefixes, act } in stored.made {
            register.0.insert(KeyAction::Created { name, role: kind, sha256, prefixes }, act);
        }
        for StoredRevokedKey { name, sha256, act } in stored.withdrawn {
            register.0.insert(KeyAction::Revoked { name, sha256 }, act);
        }
        register
    }
}

impl From<KeyRegister> for StoredRegister {
    fn from(register: KeyRegister) -> Self {
        let mut stored = Self::default();
        for (action, act) in register.0 {
            match action {
                KeyAction::Created { name, role, sha256, prefixes } => {
                    stored.made.push(StoredCreatedKey { name, kind: role, sha256, prefixes, act })
                }
                KeyAction::Revoked { name, sha256 } => {
                    stored.withdrawn.push(StoredRevokedKey { name, sha256, act })
                }
                KeyAction::Published { .. } | KeyAction::Removed { .. } | KeyAction::Destroyed { .. } => {
                    stored.other.push(KeyChange { at: act.at, by: act.by, action })
                }
                KeyAction::SalesPaused { .. } | KeyAction::SalesResumed { .. } => {
                    stored.pauses.push(KeyChange { at: act.at, by: act.by, action })
                }
            }
        }
        stored
    }
}
