//! Tests that the same log produces the same query results in every store, however often projectors are
//! killed, duplicated or rewound.
//!
//! They need real Redis and Postgres servers: run them through `compose/stack run`.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod analytics;
mod contents;
mod failures;
mod storage;
mod support;
mod webhooks;
