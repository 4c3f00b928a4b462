//! Checks of what usher did, for whoever does not trust it. It implements the rules and the draw again, so that
//! a bug in the writer is not repeated here. It shares event types, validators and pricing with the writer;
//! `docs/audit-rules.md` has the full list.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod deadlines;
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
