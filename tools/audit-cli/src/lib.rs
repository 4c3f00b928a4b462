//! `usher audit`: what a log proves, and why things went as they did.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod check;
mod checkpoints;
mod evidence;
mod extract;
mod keys;
mod reading;
mod receipt;
mod receipts;
mod report;
mod screens;
pub mod several;
pub mod verify_draw;
mod watch;
mod what_if;
mod why;
mod witness_key;

use std::path::Path;
use std::process::ExitCode;

use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;
use usher_audit::history::History;
use usher_audit::words::{Clock, Language};
use usher_backup::logs::Location;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_text::terminal;

/// A rule was broken.
const BROKEN: u8 = 1;
/// It could not be done as it was asked for.
const FAILED: u8 = 2;
/// The log could not be read.
const NO_LOG: u8 = 3;

/// Audit subcommands.
#[derive(Debug, Subcommand)]
pub enum AuditAct {
    /// Verify the log against every rule.
    ///
    /// Exit codes: 0 if every rule held, 1 if a rule was violated, 2 if the command could not run as requested, 3
    /// if the log could not be read.
    Check(check::Options),
    /// Generate a single-page audit report: the guarantees, what happened, and the evidence.
    ///
    /// Exit codes are the same as for `check`. The same records, evidence and options produce
    /// byte-identical output.
    Report(report::Options),
    /// Verify the log from its start, then follow new records until stopped.
    ///
    /// Each violation is counted at /metrics and logged as an error. Exits with 1 if there was a violation.
    Watch(watch::Options),
    /// Verify a visitor's receipt against the log.
    ///
    /// Exit codes are the same as for `check`.
    Receipt(receipt::Options),
    /// Explain what happened to a queue ticket, a seat or a payment, and why.
    Why(why::Options),
    /// Replay an opening with the same visitors and a different policy.
    WhatIf(what_if::Options),
    /// List who created, revoked or removed which key, and when.
    Keys(keys::Options),
    /// Write one opening to a file for auditors, without private keys or other openings.
    ///
    /// Every `audit` and `export` command accepts the file as `--log`. It is not a backup.
    Extract(extract::Options),
}

/// The log to read.
#[derive(Debug, Args)]
pub struct Source {
    /// Log location: the data directory of `serve`, a backup or an extract (`.usher`), `kafka` for the
    /// configured brokers, or `kafka:FILE` to use the settings in FILE. Defaults to `kafka` if brokers are
    /// configured, otherwise to the configured data directory.
    #[arg(long, value_name = "PLACE")]
    log: Option<Location>,
    /// Read only records before this log position, as given in responses and reports.
    #[arg(long, value_name = "POSITION")]
    as_of: Option<AsOf>,
}

/// The opening to read, and the time zone of the output.
#[derive(Debug, Args)]
pub struct OfOpening {
    #[command(flatten)]
    source: Source,
    /// Opening id.
    #[arg(long, value_name = "ID")]
    opening: OpeningId,
    /// Time zone for displayed times, e.g. `Asia/Seoul`.
    #[arg(long, value_name = "ZONE", default_value = "UTC", value_parser = Clock::new)]
    pub time_zone: Clock,
}

impl OfOpening {
    /// What a log has of an opening before a position, told in UTC.
    pub fn before(log: Location, as_of: AsOf, opening: OpeningId) -> Self {
        let source = Source { log: Some(log), as_of: Some(as_of) };
        Self { source, opening, time_zone: Clock::default() }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Lang {
    En,
    Ko,
}

impl From<Lang> for Language {
    fn from(lang: Lang) -> Self {
        match lang {
            Lang::En => Self::English,
            Lang::Ko => Self::Korean,
        }
    }
}

/// Why there is no answer.
#[derive(Debug)]
pub enum Failure {
    /// What was asked for cannot be.
    Asked(String),
    /// The log cannot be read.
    Log(String),
}

impl Failure {
    pub fn asked(error: impl ToString) -> Self {
        Self::Asked(error.to_string())
    }

    pub fn log(error: impl ToString) -> Self {
        Self::Log(error.to_string())
    }
}

/// Answers; the exit code says how it ended.
pub async fn run(config: Config, act: AuditAct) -> ExitCode {
    exit(match act {
        AuditAct::Check(options) => check::run(&config, options).await,
        AuditAct::Report(options) => report::run(&config, options).await,
        AuditAct::Watch(options) => watch::run(&config, options).await,
        AuditAct::Receipt(options) => receipt::run(&config, options).await,
        AuditAct::Keys(options) => keys::run(&config, options).await,
        AuditAct::Extract(options) => extract::run(&config, options).await,
        AuditAct::Why(options) => why::run(&config, options).await,
        AuditAct::WhatIf(options) => what_if::run(&config, options).await,
    })
}

/// The exit code of what was done, or why it was not.
pub fn exit(done: Result<ExitCode, Failure>) -> ExitCode {
    let (code, why) = match done {
        Ok(code) => return code,
        Err(Failure::Asked(why)) => (FAILED, why),
        Err(Failure::Log(why)) => (NO_LOG, why),
    };
    terminal::fail(&why);
    code.into()
}

/// What happened in one opening.
pub async fn history(config: &Config, of: &OfOpening) -> Result<History, Failure> {
    reading::history(config, of).await.map(|(history, _)| history)
}

/// Writes what was found to `file` as JSON, if that is wanted; true where it went to
/// standard output, and no text shall.
fn write_json(found: &impl Serialize, file: Option<&Path>) -> Result<bool, Failure> {
    let Some(file) = file else { return Ok(false) };
    let json = serde_json::to_string_pretty(found).map_err(Failure::asked)? + "\n";
    if file == Path::new("-") {
        terminal::say(&json);
        return Ok(true);
    }
    write(file, &json).map(|()| false)
}

fn write(file: &Path, text: &str) -> Result<(), Failure> {
    std::fs::write(file, text).map_err(|error| Failure::Asked(format!("{}: {error}", file.display())))
}
