//! Text I/O shared by usher's commands. [`text_file`] reads Unicode files and replaces them
//! atomically, [`terminal`] prints a subcommand's output, and [`user_text`] makes names safe to show.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod bounded_file;
pub mod terminal;
pub mod text_file;
pub mod user_text;
