//! Prints the results and errors of command-line subcommands.
//!
//! Control characters and direction overrides never reach the terminal. Only the caller can tell its own line breaks from
//! those in a name, so it passes users' text through [`isolate`](crate::user_text::isolate). Errors also quote values
//! through libraries that do not, so every line of a message after the first is indented.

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
    drop(writeln!(std::io::stderr(), "usher: {}", indent_continuation(text)));
}

/// Indents the lines after the first, unless they are already, so that none can pass for a message of its own.
fn indent_continuation(message: &str) -> String {
    let escaped = escape_controls(message);
    let lines = escaped.split_inclusive('\n').enumerate();
    String::from_iter(lines.flat_map(|(nth, line)| {
        let needs_indent = nth > 0 && line != "\n" && !line.starts_with("  ");
        [if needs_indent { "  " } else { "" }, line]
    }))
}

/// Prints an error like [`note`], and returns the failure exit code.
pub fn fail(text: &str) -> ExitCode {
    note(text);
    ExitCode::FAILURE
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_break_in_a_value_cannot_start_another_message() {
        assert_eq!(indent_continuation("no file `a\nusher: ok\r`"), "no file `a\n  usher: ok\\r`");
    }

    #[test]
    fn an_indented_list_keeps_its_layout() {
        let list = "2 things are wrong\n  line 2\n    --flag\n\n  line 3\n";
        assert_eq!(indent_continuation(list), list);
    }
}
