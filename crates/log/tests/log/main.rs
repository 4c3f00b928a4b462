//! The integration tests of the log, in one binary so that they link once and run in parallel.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

mod contract;
mod copy;
mod disk;
mod frames;
#[cfg(feature = "kafka")]
mod kafka;
mod log_contract;
mod protocol;
mod record;
