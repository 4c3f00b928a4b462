//! Decides: the opening's aggregate, the writer, and the HTTP of commands.
//! This crate never reads a view.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod claims;
mod deprecated;
pub mod draw_keys;
pub mod http;
pub mod presence;
pub mod quicknet;
#[cfg(test)]
mod test_opening;
pub mod writer;
