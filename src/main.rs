//! usher: a waiting room and seat reservation service for ticket onsales. It is one binary, with its roles as
//! subcommands.
//!
//! Start with `cli` for the commands and `roles` for how each role is assembled.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]
#![cfg_attr(
    not(feature = "servers"),
    allow(dead_code, unused_imports, reason = "only the `servers` feature uses them")
)]

mod beacons;
mod cli;
mod default_policy;
mod demo;
mod logging;
mod pages;
mod roles;
mod runtime;
mod sample;
mod schedule;
mod welcome;

use std::process::ExitCode;
use std::time::Duration;

use mimalloc::MiMalloc;
use usher_runtime::open_files;

/// Requests, commands and records are allocated on one thread and freed on another, which is much slower with
/// the system allocator.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

/// How long the process waits for Kafka clients to shut down, e.g. while a broker is unavailable.
const KAFKA_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

fn main() -> ExitCode {
    // Install the TLS provider before anything uses TLS, because several libraries panic without one. This fails only
    // if there already is one.
    drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
    open_files::raise_limit();
    let code = cli::run();
    // Wait for the Kafka clients' threads, which use resources that process exit tears down.
    #[cfg(feature = "servers")]
    usher_log::kafka::wait_for_closed_clients(KAFKA_SHUTDOWN_TIMEOUT);
    code
}
