//! Checks of what usher did, for whoever does not trust it: it shares no code
//! with the writer or with what draws, so that a fault there is not repeated
//! here. What it has in common with them is how events are written.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod draw;
pub mod halls;
pub mod history;
pub mod judge;
pub mod referee;
pub mod report;
pub mod tables;
pub mod told;
pub mod what_if;
pub mod why;
pub mod words;
