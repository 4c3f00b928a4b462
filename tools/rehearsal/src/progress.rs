//! How far the rehearsal is: a bar at a terminal, now and then a line else.

use std::io::IsTerminal;

use indicatif::{ProgressBar, ProgressStyle};
use serde::Serialize;
use serde_json::json;

use super::tally::RunStats;

/// Seconds between two lines.
const LINE_EVERY_S: u32 = 10;

/// Shows how far it is.
pub(super) struct Progress {
    bar: Option<ProgressBar>,
    visitors: usize,
    /// Whether a program reads it.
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
        Self { bar, visitors, json_lines }
    }

    /// A second has passed.
    pub(super) fn show(&mut self, second: u32, tally: &RunStats, finished: usize) {
        let last = tally.last_second();
        let now = last.gauges;
        if self.json_lines {
            let figures = json!({
                "second": second, "visitors": self.visitors, "through": finished, "booked": now.seats.booked,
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
        } else if second.is_multiple_of(LINE_EVERY_S) {
            say(&format!("{second} s: {finished} of {} through; {text}", self.visitors));
        }
    }

    /// Says something of its own, above the bar.
    pub(super) fn print_message(&self, text: &str) {
        match &self.bar {
            Some(bar) => bar.suspend(|| say(text)),
            None => say(text),
        }
    }

    pub(super) fn finish(&self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}

/// Tells a program one thing.
pub(super) fn print_json_line(key: &str, value: &impl Serialize) {
    usher_text::terminal::print(&format!("{}\n", json!({key: value})));
}

#[allow(clippy::print_stderr, reason = "the report goes to standard output, how far it is does not")]
fn say(text: &str) {
    eprintln!("{text}");
}
