//! Integration tests of the writer and its HTTP API, in one binary to save link time.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod draw;
mod http;
mod on_time;
mod simulation;
mod subject_keys;
mod writer;
