//! States in files instead of memory: parts that nobody asks for at the moment
//! ([`Shelf`]), and whole ones that a start begins with ([`snapshot`]).
//!
//! Nothing here is the truth: the log is. What cannot be read back is made anew
//! from it.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod deprecated;
#[cfg(feature = "packed")]
mod packed;
pub mod snapshot;
mod spill_file;

use std::io;

use serde::Serialize;
use serde::de::DeserializeOwned;

#[allow(deprecated)]
pub use crate::deprecated::Place;
pub use crate::deprecated::root::*;
#[cfg(feature = "packed")]
pub use packed::Packed;
pub use spill_file::{Extent, SpillFile, SpillHandle};

/// Why something cannot be put into a file or read back.
#[derive(Debug, thiserror::Error)]
pub enum SpillError {
    /// The file's.
    #[error(transparent)]
    File(#[from] io::Error),
    /// A value that has no encoded form.
    #[error("it cannot be encoded: {0}")]
    Encode(#[from] rmp_serde::encode::Error),
    /// What was read is no such value.
    #[error("it cannot be decoded: {0}")]
    Decode(#[from] rmp_serde::decode::Error),
    /// What was read is not what was written.
    #[error("it is damaged")]
    Damaged,
    /// Another version wrote it.
    #[error("another version of usher wrote it")]
    OtherVersion,
}

/// With the names of fields: types that leave some out, or have others flattened
/// into them, cannot be read back without.
fn encode(value: &impl Serialize) -> Result<Vec<u8>, SpillError> {
    Ok(rmp_serde::to_vec_named(value)?)
}

fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, SpillError> {
    Ok(rmp_serde::from_slice(bytes)?)
}
