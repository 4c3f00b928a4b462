//! Integration tests of the event formats and the draw, in one binary to save link time.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod draw_vectors;
mod fixtures;
mod uniform_draw;
