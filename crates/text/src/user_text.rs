//! Makes text that users typed safe to show to people: in a terminal, in a report, or in a spreadsheet.

use std::fmt::{Display, Write as _};

/// Unicode's FIRST STRONG ISOLATE and POP DIRECTIONAL ISOLATE. The text between them cannot reorder the text outside.
const START_ISOLATE: char = '\u{2068}';
const END_ISOLATE: char = '\u{2069}';

/// Returns `text` as one piece of a line, which can neither end that line nor change how the rest of it reads.
///
/// Line breaks, control characters and direction overrides become escapes, such as `\n` or `\u202e`. Right-to-left text
/// is put between isolation marks. No other text is, because some terminals display them. Isolating a sentence again
/// keeps the pieces that it was built from.
pub fn isolate(text: impl Display) -> String {
    let text = escape_line(text);
    let mut depth = 0_usize;
    let needs_marks = text.chars().any(|c| {
        depth = depth + usize::from(c == START_ISOLATE) - usize::from(c == END_ISOLATE);
        depth == 0 && is_right_to_left(c)
    });
    if needs_marks { format!("{START_ISOLATE}{text}{END_ISOLATE}") } else { text }
}

/// Escapes what [`isolate`] does, but adds no marks. It is for a whole line, and for text that people copy into a command.
pub fn escape_line(line: impl Display) -> String {
    escape(&line.to_string(), &[])
}

/// Escapes what [`isolate`] does in a whole document, but keeps its line breaks and tabs. The escapes are those of
/// JSON, so a JSON document keeps its exact values.
pub fn escape_controls(document: &str) -> String {
    document.split_inclusive('\n').map(|line| escape(line, &['\n', '\t'])).collect()
}

fn escape(text: &str, kept: &[char]) -> String {
    let unpaired = unpaired_isolates(text);
    let mut escaped = String::with_capacity(text.len());

    for (at, c) in text.char_indices() {
        match c {
            _ if kept.contains(&c) => escaped.push(c),
            '\n' | '\r' | '\t' => escaped.extend(c.escape_default()),
            _ if changes_layout(c) || unpaired.binary_search(&at).is_ok() => {
                let _ = write!(escaped, "\\u{:04x}", u32::from(c));
            }
            _ => escaped.push(c),
        }
    }
    escaped
}

/// Returns the byte offsets of the isolation marks that lack their counterpart, in ascending order.
fn unpaired_isolates(text: &str) -> Vec<usize> {
    let mut ends = Vec::new();
    let mut starts = Vec::new();

    for (at, c) in text.char_indices() {
        if c == START_ISOLATE {
            starts.push(at);
        } else if c == END_ISOLATE && starts.pop().is_none() {
            ends.push(at);
        }
    }
    [ends, starts].concat()
}

/// Whether `c` is a control character, separates lines or paragraphs, or forces a direction on what follows. Joiners
/// and direction marks do not count: Persian, Hebrew and emoji need them.
fn changes_layout(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}' | '\u{2067}')
}

/// Whether `c` is in a block that Unicode reserves for right-to-left scripts, or is the right-to-left mark.
fn is_right_to_left(c: char) -> bool {
    matches!(
        c,
        '\u{590}'..='\u{8ff}'
            | '\u{200f}'
            | '\u{fb1d}'..='\u{fdff}'
            | '\u{fe70}'..='\u{fefc}'
            | '\u{10800}'..='\u{10fff}'
            | '\u{1e800}'..='\u{1efff}'
    )
}

/// Returns the text of a CSV cell, after an apostrophe if a spreadsheet could run it as a formula.
pub fn guard_formula(cell: &str) -> String {
    if needs_guard(cell) { format!("'{cell}") } else { cell.to_owned() }
}

/// Reverses [`guard_formula`], for a file that usher wrote and reads again.
pub fn unguard_formula(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|rest| needs_guard(rest)).unwrap_or(cell)
}

/// Spreadsheets may skip blank characters before a formula, and East Asian ones accept full-width signs. Apostrophes are
/// skipped too, so that removing a guard never removes one that belongs to the text.
fn needs_guard(cell: &str) -> bool {
    let is_skipped = |c: char| {
        c.is_whitespace()
            || c.is_control()
            || matches!(c, '\'' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
    };
    cell.trim_start_matches(is_skipped).starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_in_left_to_right_scripts_and_emoji_are_unchanged() {
        for name in ["강남 1관", "Café \"Zoë\" \\ 2", "👩\u{200d}👩\u{200d}👧 ❤\u{fe0f}", "🇰🇷 東京", ""]
        {
            assert_eq!(isolate(name), name);
        }
    }

    #[test]
    fn right_to_left_names_keep_every_character_between_isolation_marks() {
        for name in ["قاعة 1", "אולם 2\u{200f}", "می\u{200c}خواهم", "Cinema סינמה"] {
            assert_eq!(isolate(name), format!("\u{2068}{name}\u{2069}"));
        }
    }

    #[test]
    fn line_breaks_controls_and_overrides_become_visible() {
        assert_eq!(isolate("a\r\n\tb\u{85}\u{2028}\u{2029}"), r"a\r\n\tb\u0085\u2028\u2029");
        assert_eq!(isolate("\u{1b}[2K\u{9b}\0\u{7f}"), r"\u001b[2K\u009b\u0000\u007f");
        assert_eq!(isolate("\u{202e}a\u{202b}\u{2067}b\u{2069}"), r"\u202ea\u202b\u2067b\u2069");
    }

    #[test]
    fn a_name_cannot_end_its_isolation_or_leave_one_open() {
        assert_eq!(isolate("\u{2069}א\u{2068}"), "\u{2068}\\u2069א\\u2068\u{2069}");
    }

    #[test]
    fn isolating_a_sentence_keeps_its_pieces() {
        let sentence = format!("{}, 3 seats, {}", isolate("قاعة"), isolate("a\nb"));
        assert_eq!(isolate(&sentence), sentence);
        assert_eq!(escape_controls(&sentence), sentence);
    }

    #[test]
    fn a_document_keeps_its_lines_but_no_isolation_spans_them() {
        assert_eq!(escape_controls("a\tא\u{2068}\n\u{2069}\r\u{202e}\n"), "a\tא\\u2068\n\\u2069\\r\\u202e\n");
    }

    #[test]
    fn a_formula_is_guarded_also_after_blank_characters_and_reads_back_unchanged() {
        for cell in ["=1+1", "  =1+1", "\t+1", "\r\n-1", "\u{a0}\u{3000}@A1", "\u{feff}=1", "＝1", "'=1"] {
            assert_eq!(guard_formula(cell), format!("'{cell}"));
            assert_eq!(unguard_formula(&guard_formula(cell)), cell);
        }
        for cell in ["", " ", "1+1", "A-1", "'71", " 기생충"] {
            assert_eq!([guard_formula(cell).as_str(), unguard_formula(cell)], [cell; 2]);
        }
    }
}
