//! The projector role: builds the queue, booking and other read views from the log, and delivers webhooks.
//! Every view is a pure function of the log; this crate makes no business decisions.
//!
//! Start with [`projection`], the loop that follows a partition, and [`store`], the trait that each view's
//! storage implements. [`queue`] and [`booking`] define the two main views.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]
#![cfg_attr(not(feature = "servers"), allow(dead_code, unused_imports, reason = "used only with `servers`"))]

mod admin;
#[cfg(feature = "servers")]
pub mod analytics;
mod announcer;
pub mod booking;
#[cfg(feature = "servers")]
pub mod checkpoints;
pub mod dead_letter;
pub mod deferral;
pub mod demand;
pub mod directory;
mod halt_state;
pub mod history;
#[cfg(feature = "servers")]
mod json_rows;
mod lag;
pub mod lineage;
#[cfg(feature = "servers")]
pub mod lost_records;
pub mod memory_store;
pub mod page;
#[cfg(feature = "servers")]
mod pool;
mod prefetch;
pub mod progress;
pub mod projection;
pub mod queue;
pub mod repair;
pub mod store;
#[cfg(feature = "servers")]
mod tables;
pub mod till;
mod traced;
pub mod validation;
#[cfg(feature = "servers")]
mod view_queries;
#[cfg(feature = "servers")]
pub mod view_rebuild;
pub mod webhooks;

/// The default name of the analysts' database role.
pub const ANALYST: &str = "usher_analyst";
