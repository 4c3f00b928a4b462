//! How other servers are reached: whose certificates are trusted, and what is
//! shown to them.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod aws;
#[cfg(feature = "servers")]
pub mod database;
pub mod fetch;
pub mod renewed;
pub mod token;
pub mod trust;
