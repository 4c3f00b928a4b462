//! Prints the results and errors of command-line subcommands.
//!
//! Control characters and direction overrides never reach the terminal. Only the caller can tell its own line breaks from
//! those in a name, so it passes users' text through [`isolate`](crate::user_text::isolate).

use std::io::{ErrorKind, Write};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::user_text::escape_controls;

/// Global, like standard output itself.
static IS_OUTPUT_LOST: AtomicBool = AtomicBool::new(false);

/// Prints `text` to standard output. A closed pipe, as with `head`, counts as success.
pub fn show(text: &str) {
    let mut out = std::io::stdout().lock();
    if let Err(error) = out.write_all(escape_controls(text).as_bytes()).and_then(|()| out.flush())
        && error.kind() != ErrorKind::BrokenPipe
    {
        IS_OUTPUT_LOST.store(true, Ordering::Relaxed);
        note(&format!("standard output: {error}"));
    }
}

/// Prints a command's last output like [`show`], and returns its exit code.
pub fn print(text: &str) -> ExitCode {
    show(text);
    if is_output_lost() { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

/// Whether any call of [`show`] has failed, for example on a full disk.
pub fn is_output_lost() -> bool {
    IS_OUTPUT_LOST.load(Ordering::Relaxed)
}

/// Prints a message to standard error. For use before logging is set up.
pub fn note(text: &str) {
    // `eprintln!` would panic once the terminal has closed.
    drop(writeln!(std::io::stderr(), "usher: {}", escape_controls(text)));
}

/// Prints an error like [`note`], and returns the failure exit code.
pub fn fail(text: &str) -> ExitCode {
    note(text);
    ExitCode::FAILURE
}
