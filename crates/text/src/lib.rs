//! Text I/O shared by usher's commands. [`text_file`] reads files in common encodings and replaces them
//! atomically, and [`terminal`] prints a subcommand's output.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod bounded_file;
pub mod terminal;
pub mod text_file;

/// Items for usher's other crates. Any release may change them.
#[doc(hidden)]
pub mod internal {
    pub use crate::bounded_file::{MAX_FILE_BYTES, read_bounded, read_bounded_utf8};
}
