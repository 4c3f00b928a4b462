//! End-to-end tests of the real binary against real servers.
//!
//! Run them through `compose/stack run -- cargo test`.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

mod failures;
mod recovery;
mod reference;
mod releases;
mod scaling;
mod security;
mod selling;
mod setup;
mod stream;
mod support;
