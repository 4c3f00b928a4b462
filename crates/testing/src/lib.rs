//! Support code for usher's tests and benchmarks. Use it only as a dev-dependency.
//!
//! Start with `wait.rs`, which polls for a condition, and `process.rs`, which starts child processes. `usher.rs`
//! runs the binary and `client.rs` calls its API, whose responses `description.rs` validates. `stack.rs`,
//! `servers.rs`, `databases.rs`, `nginx.rs` and `postgres_replica.rs` provide real servers, and `tcp_proxy.rs` injects
//! network faults. `router.rs` calls a router without a socket. `events.rs`, `halls.rs`, `simulated_sale.rs` and
//! `small_sale.rs` are fixtures. `history_checker.rs` checks the events of random histories.
//!
//! Helpers panic on failure, which fails the calling test.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

#[cfg(feature = "client")]
mod client;
#[cfg(feature = "servers")]
mod databases;
#[cfg(feature = "client")]
mod description;
pub mod events;
pub mod halls;
#[cfg(feature = "history-checker")]
mod history_checker;
#[cfg(feature = "servers")]
mod nginx;
#[cfg(feature = "servers")]
mod postgres_replica;
mod process;
#[cfg(feature = "router")]
pub mod router;
mod seeds;
#[cfg(feature = "servers")]
mod servers;
#[cfg(feature = "sale")]
pub mod simulated_sale;
#[cfg(feature = "sale")]
pub mod small_sale;
mod stack;
#[cfg(feature = "servers")]
mod tcp_proxy;
#[cfg(feature = "client")]
mod usher;
mod wait;

#[cfg(feature = "history-checker")]
pub use self::history_checker::HistoryChecker;
#[cfg(feature = "client")]
pub use self::{client::*, description::*, usher::*};
#[cfg(feature = "servers")]
pub use self::{databases::*, nginx::*, postgres_replica::*, servers::*, tcp_proxy::*};
pub use self::{process::*, seeds::*, stack::*, wait::*};
