//! `usher audit`: what a log proves, and why things went as they did.

mod check;
mod checkpoints;
mod keys;
mod reading;
mod receipt;
mod report;
mod screens;
mod watch;
mod what_if;
mod why;

use std::path::Path;
use std::process::ExitCode;

use clap::{Args, Subcommand};
use serde::Serialize;
use usher_audit::history::History;
use usher_audit::words::Clock;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;

use crate::cli;
use crate::config::Config;
use crate::logs::Place;

/// A rule was broken.
const BROKEN: u8 = 1;
/// It could not be done as it was asked for.
const FAILED: u8 = 2;
/// The log could not be read.
const NO_LOG: u8 = 3;

/// What is asked of a log.
#[derive(Debug, Subcommand)]
pub(crate) enum AuditAct {
    /// Checks every rule.
    ///
    /// Ends with 0 when every rule held, 1 when one was broken, 2 when it could not
    /// be done as asked for, and 3 when the log could not be read.
    Check(check::Options),
    /// Makes one page to hand over: what was promised, what happened, what proves it.
    ///
    /// Ends as `check` does. The same log, position, language and time zone give the
    /// same bytes.
    Report(report::Options),
    /// Judges the log while it is written, from its beginning on, until told to stop.
    ///
    /// /metrics counts what broke, and each break is an error in the log. Ends with 1 if
    /// there was one.
    Watch(watch::Options),
    /// Says whether the log kept what a visitor's receipt promises.
    ///
    /// Ends as `check` does.
    Receipt(receipt::Options),
    /// Tells what happened to a ticket, a seat or a payment, and why.
    Why(why::Options),
    /// Plays an opening again under other rules, with the same visitors.
    WhatIf(what_if::Options),
    /// List who created, revoked or removed which key, and when.
    Keys(keys::Options),
}

/// Which log.
#[derive(Debug, Args)]
pub(crate) struct Source {
    /// Where the log is: `serve`'s data directory, a file whose name ends in `.usher`,
    /// `kafka` as configured, or `kafka:FILE` with the settings in FILE. Usually `kafka`
    /// if brokers are configured, else the configured data directory.
    #[arg(long, value_name = "PLACE")]
    log: Option<Place>,
    /// Only what is before this position, as answers and reports name it.
    #[arg(long, value_name = "POSITION")]
    as_of: Option<AsOf>,
}

/// Which opening, and how times are told.
#[derive(Debug, Args)]
pub(crate) struct OfOpening {
    #[command(flatten)]
    source: Source,
    /// Which opening.
    #[arg(long, value_name = "ID")]
    opening: OpeningId,
    /// In which time zone times are told, e.g. `Asia/Seoul`.
    #[arg(long, value_name = "ZONE", default_value = "UTC", value_parser = Clock::new)]
    pub(crate) time_zone: Clock,
}

impl OfOpening {
    /// What a log has of an opening before a position, told in UTC.
    pub(crate) fn before(log: Place, as_of: AsOf, opening: OpeningId) -> Self {
        let source = Source { log: Some(log), as_of: Some(as_of) };
        Self { source, opening, time_zone: Clock::default() }
    }
}

/// Why there is no answer.
#[derive(Debug)]
pub(crate) enum Failure {
    /// What was asked for cannot be.
    Asked(String),
    /// The log cannot be read.
    Log(String),
}

impl Failure {
    pub(crate) fn asked(error: impl ToString) -> Self {
        Self::Asked(error.to_string())
    }

    pub(crate) fn log(error: impl ToString) -> Self {
        Self::Log(error.to_string())
    }
}

/// Answers; the exit code says how it ended.
pub(crate) async fn run(config: Config, act: AuditAct) -> ExitCode {
    exit(match act {
        AuditAct::Check(options) => check::run(&config, options).await,
        AuditAct::Report(options) => report::run(&config, options).await,
        AuditAct::Watch(options) => watch::run(&config, options).await,
        AuditAct::Receipt(options) => receipt::run(&config, options).await,
        AuditAct::Keys(options) => keys::run(&config, options).await,
        AuditAct::Why(options) => why::run(&config, options).await,
        AuditAct::WhatIf(options) => what_if::run(&config, options).await,
    })
}

/// The exit code of what was done, or why it was not.
pub(crate) fn exit(done: Result<ExitCode, Failure>) -> ExitCode {
    let (code, why) = match done {
        Ok(code) => return code,
        Err(Failure::Asked(why)) => (FAILED, why),
        Err(Failure::Log(why)) => (NO_LOG, why),
    };
    cli::fail(&why);
    code.into()
}

/// What happened in one opening.
pub(crate) async fn history(config: &Config, of: &OfOpening) -> Result<History, Failure> {
    reading::history(config, of).await.map(|(history, _)| history)
}

/// Writes what was found to `file` as JSON, if that is wanted; true where it went to
/// standard output, and no text shall.
fn write_json(found: &impl Serialize, file: Option<&Path>) -> Result<bool, Failure> {
    let Some(file) = file else { return Ok(false) };
    let json = serde_json::to_string_pretty(found).map_err(Failure::asked)? + "\n";
    if file == Path::new("-") {
        cli::say(&json);
        return Ok(true);
    }
    write(file, &json).map(|()| false)
}

fn write(file: &Path, text: &str) -> Result<(), Failure> {
    std::fs::write(file, text).map_err(|error| Failure::Asked(format!("{}: {error}", file.display())))
}
