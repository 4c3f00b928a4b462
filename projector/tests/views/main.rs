//! Views against the log: whatever the store, the same log gives the same
//! answers, however often projectors are killed, doubled, or sent back.
//!
//! Redis and Postgres are real ones: run through `compose/stack run`.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod analytics;
mod contents;
mod failures;
mod storage;
mod support;
mod webhooks;
