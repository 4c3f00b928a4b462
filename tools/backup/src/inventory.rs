//! Lists everything that usher stores. A backup contains the log and every entry of [`STATE_ITEMS`]; whatever
//! else exists must be a cache, which `tests/journeys/recovery.rs` checks.

use usher_command::draw_keys::DrawKeys;
use usher_events::ids::Hash;
use usher_http::key_ring;

pub const LOG_FILE: &str = "log.usher";
pub const DRAW_KEY_FILE: &str = "draw.key";
pub const PASS_KEY_FILE: &str = "pass.key";
pub const RECEIPT_KEY_FILE: &str = "receipt.key";
pub const OPERATOR_HASH_FILE: &str = "operator.sha256";
/// The generated operator key itself, until the operator has read and deleted it. A backup has only its hash.
pub const OPERATOR_KEY_FILE: &str = "operator.key";

/// The kind of data stored outside the log, which determines how a backup reads and restores it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StateKind {
    /// A key file that `serve` generates. When the roles run separately, the key is in their settings
    /// instead.
    GeneratedKey(KeyFormat),
    KeyRegister,
    SubjectKeys,
    Outbox,
}

/// What a generated key file contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyFormat {
    DrawKey,
    SigningKey,
    Hash,
}

impl KeyFormat {
    /// Whether `serve` can start with this `text`.
    pub fn accepts(self, text: &str) -> bool {
        match self {
            Self::DrawKey => DrawKeys::new(vec![(String::new(), text.into())]).is_ok(),
            Self::SigningKey => key_ring::public_key_of(&text.into()).is_ok(),
            Self::Hash => text.parse::<Hash>().is_ok(),
        }
    }
}

/// A piece of state that the log cannot rebuild.
#[derive(Debug)]
pub struct StateItem {
    pub kind: StateKind,
    /// The item's file name in the data directory of `serve`.
    pub file: &'static str,
    /// The Postgres tables that store the item when the roles run separately.
    pub tables: &'static [&'static str],
}

pub const STATE_ITEMS: &[StateItem] = &[
    StateItem {
        kind: StateKind::KeyRegister,
        file: usher_keys::REGISTER_FILE,
        tables: &["usher_staff.keys"],
    },
    StateItem { kind: StateKind::GeneratedKey(KeyFormat::DrawKey), file: DRAW_KEY_FILE, tables: &[] },
    StateItem { kind: StateKind::GeneratedKey(KeyFormat::SigningKey), file: PASS_KEY_FILE, tables: &[] },
    StateItem { kind: StateKind::GeneratedKey(KeyFormat::SigningKey), file: RECEIPT_KEY_FILE, tables: &[] },
    StateItem { kind: StateKind::GeneratedKey(KeyFormat::Hash), file: OPERATOR_HASH_FILE, tables: &[] },
    StateItem { kind: StateKind::SubjectKeys, file: "subjects", tables: &["usher_subjects.keys"] },
    StateItem {
        kind: StateKind::Outbox,
        file: "webhooks.redb",
        tables: &[
            "usher_webhooks.receivers",
            "usher_webhooks.lines",
            "usher_webhooks.messages",
            "usher_webhooks.checkpoints",
        ],
    },
];

/// Files that `serve` can recreate, and that a backup therefore omits.
const CACHE_FILES: [&str; 3] = ["log.index", "snapshots", usher_keys::LOCK_FILE];

/// Returns every file name that usher uses in a data directory.
pub fn files() -> impl Iterator<Item = &'static str> {
    STATE_ITEMS.iter().map(|item| item.file).chain([LOG_FILE, OPERATOR_KEY_FILE]).chain(CACHE_FILES)
}
