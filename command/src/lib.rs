//! The command role: it accepts commands over HTTP, decides them in each partition's writer, and appends the
//! resulting events to the log. It never reads a view.
//!
//! Start with [`writer`], then [`http`] for the endpoints and `presence` for heartbeats.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod claims;
pub mod draw_keys;
pub mod http;
mod presence;
pub mod quicknet;
#[cfg(test)]
mod test_opening;
pub mod writer;
