//! usher: takes a crowd from "tickets open at 20:00" to "you have seats G7
//! and G8". One binary, its roles as subcommands.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]
#![cfg_attr(not(feature = "servers"), allow(dead_code, unused_imports, reason = "the full build uses them"))]

mod beacons;
mod cli;
mod demo;
mod logging;
mod pages;
mod roles;
mod runtime;
mod sample;

use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use mimalloc::MiMalloc;
use usher_runtime::open_files;
use usher_text::terminal;

/// Requests, commands and records are made in one thread and freed in another,
/// which costs the system's allocator much more.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

/// How long the process waits for Kafka clients that are being ended, e.g. while a broker
/// is away.
const KAFKA_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

fn main() -> ExitCode {
    // Before anything that may speak TLS: several libraries panic without one.
    if rustls::crypto::aws_lc_rs::default_provider().install_default().is_err() {
        return terminal::fail("another TLS provider was installed before ours");
    }
    open_files::raise_limit();
    let code = cli::Cli::parse().run();
    // Their threads use what the end of the process takes down.
    #[cfg(feature = "servers")]
    usher_log::kafka::wait_for_closed_clients(KAFKA_SHUTDOWN_TIMEOUT);
    code
}
