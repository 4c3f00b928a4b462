//! Backup and restore: where logs are, the state that they cannot rebuild, verified copies of both, and
//! extracts for auditors.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

#[cfg_attr(not(feature = "servers"), path = "no_cluster.rs")]
mod cluster;
mod deprecated;
pub mod extract;
pub mod inventory;
pub mod log_copy;
pub mod logs;
