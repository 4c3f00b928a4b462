//! Shows a rehearsal's progress: as a bar on a terminal, and otherwise as periodic lines.

use std::io::IsTerminal;

use indicatif::{ProgressBar, ProgressStyle};
use serde::Serialize;
use serde_json::json;

use super::tally::RunStats;

/// Seconds between progress lines when standard error is not a terminal.
const PROGRESS_LINE_INTERVAL_S: u32 = 10;

/// The progress display of a rehearsal.
pub(super) struct Progress {
    bar: Option<ProgressBar>,
    visitor_count: usize,
    /// Whether to print machine-readable JSON Lines.
    json_lines: bool,
}

impl Progress {
    pub(super) fn new(visitors: usize, json_lines: bool) -> Self {
        let bar = std::io::stderr().is_terminal().then(|| {
            let bar = ProgressBar::new(visitors as u64);
            let style =
                ProgressStyle::with_template("{elapsed_precise} {wide_bar} {pos}/{len} through\n{msg}");
            bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
            bar
        });
        Self { bar, visitor_count: visitors, json_lines }
    }

    /// Updates the display. Call this once per second.
    pub(super) fn show(&mut self, second: u32, tally: &RunStats, finished: usize) {
        let last = tally.last_second();
        let now = last.gauges;
        if self.json_lines {
            let figures = json!({
                "second": second, "visitors": self.visitor_count, "through": finished, "booked": now.seats.booked,
                "waiting": now.lobby + now.waiting, "inside": now.admitted + now.inside,
            });
            return print_json_line("progress", &figures);
        }

        let text = format!(
            "{} waiting, {} away, {} in the window, {} seats booked; {} answers/s, p99 {:.0} ms",
            now.lobby + now.waiting,
            now.away,
            now.admitted + now.inside,
            now.seats.booked,
            last.answers,
            last.p99_ms,
        );
        if let Some(bar) = &self.bar {
            bar.set_position(finished as u64);
            bar.set_message(text);
        } else if second.is_multiple_of(PROGRESS_LINE_INTERVAL_S) {
            print_to_stderr(&format!("{second} s: {finished} of {} through; {text}", self.visitor_count));
        }
    }

    /// Prints a message above the progress bar.
    pub(super) fn print_message(&self, text: &str) {
        match &self.bar {
            Some(bar) => bar.suspend(|| print_to_stderr(text)),
            None => print_to_stderr(text),
        }
    }

    pub(super) fn finish(&self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}

/// Prints `{key: value}` as one JSON line on standard output.
pub(super) fn print_json_line(key: &str, value: &impl Serialize) {
    usher_text::terminal::show(&format!("{}\n", json!({key: value})));
}

#[allow(clippy::print_stderr, reason = "progress goes to stderr, to keep stdout for the report")]
pub(super) fn print_to_stderr(text: &str) {
    eprintln!("{}", usher_text::user_text::escape_controls(text));
}
