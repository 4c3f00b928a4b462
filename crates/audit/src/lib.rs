//! Checks of what usher did, for whoever does not trust it: it shares no code
//! with the writer or with what draws, so that a fault there is not repeated
//! here. What it has in common with them is how events are written.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod deprecated;
pub mod draw;
pub mod evidence;
pub mod halls;
pub mod history;
pub mod judge;
mod messages;
pub mod published_heads;
pub mod referee;
pub mod report;
pub mod tables;
pub mod what_if;
pub mod why;
pub mod words;

#[allow(deprecated)]
pub use crate::deprecated::told;
