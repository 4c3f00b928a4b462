//! Independent verification of usher's log, for people who do not trust usher. This crate reimplements the
//! rules and the draw, so that a bug in the writer is not repeated here. It shares event types, validators
//! and pricing with the writer; `docs/audit/limits.md` has the full list.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod deadlines;
pub mod draw;
pub mod evidence;
mod exchange_text;
pub mod formatting;
mod halls;
pub mod history;
mod messages;
pub mod published_heads;
pub mod report;
pub mod rule_checker;
mod setting_text;
mod settings;
pub mod tables;
pub mod validation;
pub mod what_if;
pub mod why;
