//! Stores state on disk instead of in memory. [`SpillFile`] holds evicted values until they are needed, and
//! [`snapshot`] saves a whole state for the next start.
//!
//! The log remains the source of truth: anything that cannot be read back is rebuilt from it.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

#[cfg(feature = "packed")]
mod packed;
pub mod snapshot;
mod spill_file;

use std::io;

use serde::Serialize;
use serde::de::DeserializeOwned;

#[cfg(feature = "packed")]
pub use packed::Packed;
pub use spill_file::{Extent, SpillFile, SpillHandle};

/// Why a value could not be written to a file or read back.
#[derive(Debug, thiserror::Error)]
pub enum SpillError {
    /// An I/O error.
    #[error(transparent)]
    File(#[from] io::Error),
    /// The value could not be encoded.
    #[error("it cannot be encoded: {0}")]
    Encode(#[from] rmp_serde::encode::Error),
    /// The stored bytes are not a value of the expected type.
    #[error("it cannot be decoded: {0}")]
    Decode(#[from] rmp_serde::decode::Error),
    /// The stored bytes are truncated or fail their checksum.
    #[error("it is damaged")]
    Damaged,
    /// The snapshot was written by another version.
    #[error("another version of usher wrote it")]
    OtherVersion,
}

/// Encodes with field names, which types with skipped or flattened fields need in order to be decoded.
fn encode(value: &impl Serialize) -> Result<Vec<u8>, SpillError> {
    Ok(rmp_serde::to_vec_named(value)?)
}

fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, SpillError> {
    Ok(rmp_serde::from_slice(bytes)?)
}
