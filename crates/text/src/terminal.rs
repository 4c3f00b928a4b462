//! Output of subcommands.

pub use crate::deprecated::terminal::*;
use std::io::{ErrorKind, Write};
use std::process::ExitCode;

/// Prints what was asked for to standard output. Whoever has read enough of it
/// closes the pipe, as `head` does: then there is nobody to print for.
pub fn print(text: &str) -> ExitCode {
    let mut out = std::io::stdout().lock();
    match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) if error.kind() == ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(error) => fail(&format!("standard output: {error}")),
    }
}

/// Says on standard error what went wrong before there was a log.
#[allow(clippy::print_stderr, reason = "there is no log yet")]
pub fn fail(text: &str) -> ExitCode {
    eprintln!("usher: {text}");
    ExitCode::FAILURE
}
