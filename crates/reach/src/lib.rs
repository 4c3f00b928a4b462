//! How other servers are reached: whose certificates are trusted, and what is
//! shown to them.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod aws;
pub mod backoff;
#[cfg(feature = "servers")]
pub mod database;
mod deprecated;
pub mod fetch;
pub mod rotation;
pub mod token;
pub mod trust;

#[allow(deprecated)]
pub use crate::deprecated::renewed;
