//! The key register: API keys that were created or revoked, and the public halves of signing
//! keys. It is kept in the log, and in a store that roles without Kafka can read.

mod commands;
mod register;
mod store;
mod sync;

pub(crate) use self::commands::{SigningKeysAct, logged, record_destroyed, seed_database, signing_keys};
pub(crate) use self::register::{Act, Register};
pub(crate) use self::store::{KeyStore, Unavailable};
pub(crate) use self::sync::{Registrar, Writing};
