//! How a subcommand ends: its exit codes, their description in `--help`, and the style of its error message.

use std::fmt::Display;
use std::process::ExitCode;

use clap::{ArgMatches, Command};
use usher_config::TraceFormat;
use usher_text::terminal;

/// The exit code for invalid arguments, in every subcommand.
const USAGE: u8 = 2;

/// The meaning of a subcommand's exit codes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ExitCodes {
    /// 1 is any failure.
    General,
    /// The subcommand reads the log, and gives no verdict.
    LogReader,
    /// The subcommand gives a verdict on the log, so 1 must mean nothing but a violation.
    Audit,
    /// Like `Audit`, for published documents instead of the log.
    DrawVerification,
}

impl ExitCodes {
    /// Returns the exit codes of the subcommand with this path, such as `["audit", "check"]`.
    fn of(path: &[&str]) -> Self {
        match path {
            ["audit", "why" | "what-if" | "keys" | "extract"] | ["events" | "export"] => Self::LogReader,
            ["audit", ..] | ["rehearse"] => Self::Audit,
            ["verify-draw"] => Self::DrawVerification,
            _ => Self::General,
        }
    }

    /// Returns the exit codes of the subcommand that was called.
    pub(super) fn of_invocation(arguments: &ArgMatches) -> Self {
        let levels = std::iter::successors(arguments.subcommand(), |(_, inner)| inner.subcommand());
        Self::of(&levels.map(|(name, _)| name).collect::<Vec<_>>())
    }

    fn meanings(self) -> &'static [(u8, &'static str)] {
        const NOT_RUN: (u8, &str) = (2, "the command could not run, e.g. with invalid arguments or settings");
        const UNREADABLE: (u8, &str) = (3, "the log could not be read");
        match self {
            Self::General => &[
                (0, "success"),
                (1, "failure, e.g. with invalid settings or input files"),
                (USAGE, "the arguments are invalid"),
            ],
            Self::LogReader => &[(0, "success"), NOT_RUN, UNREADABLE],
            Self::Audit => &[(0, "every rule held"), (1, "a rule was violated"), NOT_RUN, UNREADABLE],
            Self::DrawVerification => &[
                (0, "every check passed"),
                (1, "a check failed"),
                (2, "the command could not run, e.g. with invalid arguments or an unreadable document"),
            ],
        }
    }

    /// The exit code of a subcommand that could not do its work.
    pub(super) fn failure(self) -> ExitCode {
        match self {
            Self::General => ExitCode::FAILURE,
            Self::LogReader | Self::Audit | Self::DrawVerification => USAGE.into(),
        }
    }

    /// Prints the error that ends the subcommand, and returns its exit code.
    pub(super) fn fail(self, error: impl Display) -> ExitCode {
        terminal::note(&error.to_string());
        self.failure()
    }

    /// Returns the exit code of a subcommand that ended with `code`. One whose output was lost has failed, whatever its
    /// result was.
    pub(super) fn finish(self, code: ExitCode) -> ExitCode {
        if terminal::is_output_lost() { self.failure() } else { code }
    }
}

/// Logs the error that ends a subcommand. A JSON log gets it as a record, because alarms match on its level.
pub(super) fn log_failure(format: TraceFormat, error: &str) {
    match format {
        TraceFormat::Text => terminal::note(error),
        TraceFormat::Json => tracing::error!(target: "usher::cli", error, "stopped"),
    }
}

/// Adds the exit codes to the help of every subcommand below `command`, whose own path is `path`.
pub(super) fn document_exit_codes(command: Command, path: &[&str]) -> Command {
    command.mut_subcommands(|subcommand| {
        let name = subcommand.get_name().to_owned();
        let path = [path, &[&name]].concat();
        let subcommand = document_exit_codes(subcommand, &path);
        if subcommand.is_subcommand_required_set() {
            return subcommand;
        }
        let meanings = ExitCodes::of(&path).meanings().iter();
        let lines: String = meanings.map(|(code, meaning)| format!("\n  {code}  {meaning}")).collect();
        subcommand.after_help(format!("Exit codes:{lines}"))
    })
}

/// Prints an argument error in the same style as usher's other errors. clap also reports `--help` and `--version` as
/// errors; those are printed unchanged.
pub(super) fn report_usage(error: &clap::Error) -> ExitCode {
    match error.to_string().strip_prefix("error: ") {
        Some(message) => terminal::note(message.trim_end()),
        // A closed pipe, as with `head`, is not an error.
        None => drop(error.print()),
    }
    if error.use_stderr() { USAGE.into() } else { ExitCode::SUCCESS }
}
