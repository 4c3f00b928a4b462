//! usher: takes a crowd from "tickets open at 20:00" to "you have seats G7
//! and G8". One binary, its roles as subcommands.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod audit;
mod beacons;
mod cli;
mod config;
mod cores;
mod export;
mod inventory;
mod keys;
mod log_copy;
mod logging;
mod logs;
mod open_files;
mod pages;
mod plan;
mod rehearse;
mod roles;
mod sample;
mod secrets;
mod shutdown;
mod text_file;
mod verify_draw;

use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use mimalloc::MiMalloc;

/// Requests, commands and records are made in one thread and freed in another,
/// which costs the system's allocator much more.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

/// How long the process waits for Kafka clients that are being ended, e.g. while a broker
/// is away.
const KAFKA_ENDS_WITHIN: Duration = Duration::from_secs(5);

fn main() -> ExitCode {
    // Before anything that may speak TLS: several libraries panic without one.
    if rustls::crypto::aws_lc_rs::default_provider().install_default().is_err() {
        return cli::fail("another TLS provider was installed before ours");
    }
    open_files::raise_limit();
    let code = cli::Cli::parse().run();
    // Their threads use what the end of the process takes down.
    usher_log::kafka::wait_for_ended(KAFKA_ENDS_WITHIN);
    code
}
