//! Text input and output: files as people save them, and the terminal.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod deprecated;
pub mod terminal;
pub mod text_file;
