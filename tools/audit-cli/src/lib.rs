//! The `usher audit` and `usher verify-draw` commands, which verify a log or a draw and explain a sale's
//! outcomes.
//!
//! This crate handles options, reading the log and output; the checks are in `usher-audit`. Start with
//! [`run`], which dispatches each subcommand to its module.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod check;
mod checkpoints;
pub mod events;
mod evidence;
mod extract;
mod keys;
pub mod opening_state;
mod reading;
mod receipt;
mod receipts;
mod report;
pub mod several;
pub mod verify_draw;
mod views;
mod watch;
mod what_if;
mod why;
mod witness_key;

use std::path::Path;
use std::process::ExitCode;

use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::history::History;
use usher_backup::logs::Location;
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_text::terminal;

/// Exit code when a rule was violated.
const EXIT_VIOLATION: u8 = 1;
/// Exit code when the command's options or input files are invalid.
const EXIT_BAD_REQUEST: u8 = 2;
/// Exit code when the log could not be read.
const EXIT_LOG_UNREADABLE: u8 = 3;

/// Audit subcommands.
#[derive(Debug, Subcommand)]
pub enum AuditCommand {
    /// Verify the log against every rule.
    Check(check::Options),
    /// Generate an audit report: the guarantees, what happened, and the evidence.
    ///
    /// The same records, evidence and options produce byte-identical output.
    Report(report::Options),
    /// Verify the log from its start, then follow new records until stopped.
    ///
    /// Each violation is counted at /metrics and logged as an error.
    Watch(watch::Options),
    /// Verify a visitor's receipt against the log.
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
pub(crate) struct LogOptions {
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
pub struct OpeningOptions {
    #[command(flatten)]
    source: LogOptions,
    /// Opening id.
    #[arg(long, value_name = "ID")]
    opening: OpeningId,
    /// Time zone for displayed times, e.g. `Asia/Seoul`. Defaults to that of the opening's showings.
    #[arg(long, value_name = "ZONE", value_parser = TimeFormatter::new)]
    time_zone: Option<TimeFormatter>,
}

impl OpeningOptions {
    /// Creates options for reading an opening's records before the position `as_of`.
    pub fn before(log: Location, as_of: AsOf, opening: OpeningId) -> Self {
        let source = LogOptions { log: Some(log), as_of: Some(as_of) };
        Self { source, opening, time_zone: None }
    }

    fn clock(&self, history: &History) -> TimeFormatter {
        self.time_zone.clone().unwrap_or_else(|| history.clock())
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

/// An error that ends an audit command.
#[derive(Debug)]
pub enum AuditError {
    /// The command's options or input files are invalid.
    Asked(String),
    /// The log cannot be read.
    Log(String),
}

impl AuditError {
    pub fn bad_request(error: impl ToString) -> Self {
        Self::Asked(error.to_string())
    }

    pub fn log(error: impl ToString) -> Self {
        Self::Log(error.to_string())
    }
}

/// Runs an audit subcommand and returns its exit code.
pub async fn run(config: Config, command: AuditCommand) -> ExitCode {
    exit_code(match command {
        AuditCommand::Check(options) => check::run(&config, options).await,
        AuditCommand::Report(options) => report::run(&config, options).await,
        AuditCommand::Watch(options) => watch::run(&config, options).await,
        AuditCommand::Receipt(options) => receipt::run(&config, options).await,
        AuditCommand::Keys(options) => keys::run(&config, options).await,
        AuditCommand::Extract(options) => extract::run(&config, options).await,
        AuditCommand::Why(options) => why::run(&config, options).await,
        AuditCommand::WhatIf(options) => what_if::run(&config, options).await,
    })
}

/// Converts a command's result to an exit code, printing the error if there is one.
pub fn exit_code(result: Result<ExitCode, AuditError>) -> ExitCode {
    let (code, message) = match result {
        Ok(code) => return code,
        Err(AuditError::Asked(message)) => (EXIT_BAD_REQUEST, message),
        Err(AuditError::Log(message)) => (EXIT_LOG_UNREADABLE, message),
    };
    terminal::note(&message);
    code.into()
}

/// Writes `value` as JSON to `file`, if one is given. Returns true if it went to standard output, in which
/// case the caller must print no text.
fn write_json(value: &impl Serialize, file: Option<&Path>) -> Result<bool, AuditError> {
    let Some(file) = file else { return Ok(false) };
    let json = serde_json::to_string_pretty(value).map_err(AuditError::bad_request)? + "\n";
    if file == Path::new("-") {
        terminal::show(&json);
        return Ok(true);
    }
    write_file(file, &json).map(|()| false)
}

fn write_file(file: &Path, text: &str) -> Result<(), AuditError> {
    std::fs::write(file, text).map_err(|error| AuditError::Asked(format!("{}: {error}", file.display())))
}
