//! The key register: API keys that were created or revoked, and the public halves of signing
//! keys. It is kept in the log, and in a store that roles without Kafka can read.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod register;
mod store;
mod sync;

pub use self::register::{Act, Register};
pub use self::store::{FILE, KeyStore, LOCK_FILE, Unavailable};
pub use self::sync::{Registrar, Writing};
