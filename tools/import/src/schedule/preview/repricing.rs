//! The preview of new standard prices: the amounts, and the showings that get them or keep their own.

use std::fmt::Write as _;

use usher_text::user_text::escape_line;

use super::Preview;
use super::summary::{NEW_STANDARD_HEADING, changed_standards};
use crate::schedule::standard_changes::StandardChange;
use crate::schedule::standards::HallStandard;
use crate::schedule::{Programme, ScheduledShowing};

pub(in crate::schedule) fn describe_repricing(
    programme: &Programme,
    changes: &[(&HallStandard<'_>, StandardChange)],
    repriced: &[ScheduledShowing],
    kept: &[&ScheduledShowing],
) -> String {
    if changes.is_empty() && repriced.is_empty() {
        return "The halls have these prices already.\n".to_owned();
    }

    let preview = Preview::new(programme);
    let mut text = if changes.is_empty() { String::new() } else { format!("{NEW_STANDARD_HEADING}:\n") };
    for line in changed_standards(changes.iter().map(|(standard, change)| (standard.hall, change))) {
        let _ = writeln!(text, "  {}", escape_line(&line));
    }
    for showing in repriced {
        let _ = writeln!(text, "repriced: {}", preview.summary(showing));
        if showing.band.is_some() {
            let _ = writeln!(text, "  prices: {}", escape_line(preview.price_list(showing)));
        }
    }
    for showing in kept {
        let _ = writeln!(text, "kept: {}", preview.summary(showing));
        let _ = writeln!(text, "  prices: {}", escape_line(preview.price_list(showing)));
    }
    text
}
