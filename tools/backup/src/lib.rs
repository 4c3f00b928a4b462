//! Backup and restore for usher, and extracts of single openings for auditors.
//!
//! Start with [`log_copy`], which implements `usher log copy`. [`inventory`] lists the state that the log
//! cannot rebuild, [`logs`] locates and opens logs, and [`extract`] defines the extract format.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

#[cfg_attr(not(feature = "servers"), path = "no_cluster.rs")]
mod cluster;
pub mod extract;
pub mod inventory;
pub mod log_copy;
pub mod logs;
pub mod ownership;
