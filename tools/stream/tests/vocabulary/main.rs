//! Tests the public events that logs produce, and their published schemas.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod exchanges;
mod halls;
mod schemas;
mod support;
mod translation;
mod venue_waits;
