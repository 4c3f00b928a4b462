//! The public event stream: the log's valid events as CloudEvents that other systems can use without knowing
//! the log. docs/integrate/events.md states the guarantees.
//!
//! Start with `vocabulary`, which defines the events, and [`translator`], which derives them from records.
//! `usher events` prints them, and `publisher` writes them to Kafka. [`description`] generates their schemas.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod cursor;
pub mod description;
#[cfg(feature = "kafka")]
pub mod publisher;
pub mod translator;
mod vocabulary;
