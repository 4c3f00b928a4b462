//! The key register: API keys that were created or revoked, the public halves of signing keys, and the pauses of sales
//! after restores. It is stored in the log, and in a store that roles without Kafka can read.
//!
//! Start with [`KeyRegister`] for the data and [`Registrar`] for its synchronisation.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod register;
mod store;
mod sync;

pub use self::register::{KeyAuditEntry, KeyRegister};
pub use self::store::{KeyRegisterError, KeyStore, LOCK_FILE, REGISTER_FILE};
pub use self::sync::{LogWriterContext, POLL_INTERVAL, Registrar};
