//! Everything that usher stores. A backup contains the log and every entry of [`STATE`];
//! whatever else exists must be a cache, which `tests/journeys/recovery.rs` checks.

pub use crate::deprecated::inventory::*;

pub const LOG: &str = "log.usher";
pub const DRAW_KEY: &str = "draw.key";
pub const PASS_KEY: &str = "pass.key";
pub const RECEIPT_KEY: &str = "receipt.key";
pub const OPERATOR_HASH: &str = "operator.sha256";

/// How a piece of state is read and restored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StateKind {
    /// A text file that `serve` generates. The roles have its content in their settings.
    GeneratedKey,
    KeyRegister,
    SubjectKeys,
    Outbox,
}

/// A piece of state that the log cannot rebuild.
#[derive(Debug)]
pub struct StateItem {
    pub kind: StateKind,
    /// Its name in the data directory of `serve`.
    pub file: &'static str,
    /// Where the roles have it.
    pub tables: &'static [&'static str],
}

pub const STATE: &[StateItem] = &[
    StateItem {
        kind: StateKind::KeyRegister,
        file: usher_keys::REGISTER_FILE,
        tables: &["usher_staff.keys"],
    },
    StateItem { kind: StateKind::GeneratedKey, file: DRAW_KEY, tables: &[] },
    StateItem { kind: StateKind::GeneratedKey, file: PASS_KEY, tables: &[] },
    StateItem { kind: StateKind::GeneratedKey, file: RECEIPT_KEY, tables: &[] },
    StateItem { kind: StateKind::GeneratedKey, file: OPERATOR_HASH, tables: &[] },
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

/// What `serve` can recreate.
const CACHE_FILES: [&str; 3] = ["log.index", "snapshots", usher_keys::LOCK_FILE];

/// Every name that usher uses in a data directory.
pub fn files() -> impl Iterator<Item = &'static str> {
    STATE.iter().map(|item| item.file).chain([LOG]).chain(CACHE_FILES)
}
