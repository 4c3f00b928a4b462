//! Outbound connections to other servers: trusted certificates, credentials and their rotation.
//!
//! Start with [`trust`] for TLS, [`fetch`] for HTTP requests, and [`rotation`] for secrets that change at
//! runtime.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod aws;
pub mod backoff;
#[cfg(feature = "servers")]
pub mod database;
pub mod fetch;
pub mod rotation;
pub mod token;
pub mod trust;
