//! Validation, Unicode normalization and quoting of user-supplied text.

use std::fmt::{self, Write};

use unicode_normalization::{UnicodeNormalization, is_nfc};

/// An error message quotes at most this many characters of a value.
const MAX_QUOTED_CHARS: usize = 200;
/// Limits a whole message, because quotation marks inside a value hide where it ends.
const MAX_MESSAGE_CHARS: usize = 2_000;
/// Limits a field's path, and a value that a message has without quotation marks.
const MAX_WORD_CHARS: usize = 500;

/// Returns an error message if `text` contains a control character other than a tab or line break. Databases
/// reject NUL, and terminals interpret others.
pub fn validation_error(text: &str) -> Option<String> {
    let needless = |c: &char| c.is_control() && !matches!(c, '\t' | '\n' | '\r');
    text.chars().find(needless).map(|c| format!("has the control character U+{:04X}", u32::from(c)))
}

/// Normalizes `text` to Unicode NFC, because some systems decompose a character such as `석` into several code
/// points.
pub fn normalize(text: &mut String) {
    if !is_nfc(text) {
        *text = text.nfc().collect();
    }
}

/// Whether two names are equal after Unicode normalization.
pub fn eq_normalized(one: &str, other: &str) -> bool {
    one == other || one.nfc().eq(other.nfc())
}

/// Formats an error message, with only the start of each long word, and of each long value in backticks or double quotes.
pub fn shorten_quotes(message: impl fmt::Display) -> String {
    let mut short = ShortMessage::default();
    if write!(short, "{message}").is_err() {
        short.text.push('…');
    }
    short.text
}

/// Returns the start of a field's path, whose map keys can be of any length.
pub fn shorten_path(path: &str) -> String {
    match path.char_indices().nth(MAX_WORD_CHARS) {
        Some((end, _)) => format!("{}…", &path[..end]),
        None => path.to_owned(),
    }
}

/// Shortens a message while it is written, so that a huge value is not copied.
#[derive(Default)]
struct ShortMessage {
    text: String,
    char_count: usize,
    /// The mark that opened the current quotation, and the number of characters since.
    quotation: Option<(char, usize)>,
    is_escaped: bool,
    /// The number of characters since the last space or quotation.
    word_length: usize,
}

impl Write for ShortMessage {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        for c in text.chars() {
            self.quotation = match self.quotation {
                None => matches!(c, '`' | '"').then_some((c, 0)),
                Some((mark, _)) if c == mark && !self.is_escaped => None,
                Some((mark, count)) => Some((mark, count + 1)),
            };
            self.is_escaped = c == '\\' && !self.is_escaped && matches!(self.quotation, Some(('"', _)));

            self.word_length = if self.quotation.is_some() || c == ' ' { 0 } else { self.word_length + 1 };

            let excess = match self.quotation {
                Some((_, count)) => count.saturating_sub(MAX_QUOTED_CHARS),
                None => self.word_length.saturating_sub(MAX_WORD_CHARS),
            };
            if excess > 1 {
                continue;
            }
            if self.char_count == MAX_MESSAGE_CHARS {
                return Err(fmt::Error);
            }
            self.text.push(if excess == 1 { '…' } else { c });
            self.char_count += 1;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_long_quoted_values_are_shortened() {
        let fits = "가".repeat(MAX_QUOTED_CHARS);
        let whole = format!("`{fits}` is not \"{fits}\", {fits}{fits}");
        assert_eq!(shorten_quotes(&whole), whole);

        assert_eq!(shorten_quotes(format!("`{fits}나\\` is no zone")), format!("`{fits}…` is no zone"));
        assert_eq!(shorten_quotes(format!("{:?}, too", format!("{fits}\"나"))), format!("\"{fits}…\", too"));
    }

    #[test]
    fn a_long_value_without_quotation_marks_is_shortened_too() {
        let fits = "x".repeat(MAX_WORD_CHARS);
        assert_eq!(
            shorten_quotes(format!("listen: {fits}yz is invalid")),
            format!("listen: {fits}… is invalid")
        );
    }

    #[test]
    fn a_value_full_of_quotation_marks_cannot_make_a_message_long() {
        assert_eq!(shorten_quotes("`a".repeat(10_000)).chars().count(), MAX_MESSAGE_CHARS + 1);
    }

    #[test]
    fn text_may_contain_any_script_and_line_breaks_but_no_control_characters() {
        for text in ["", "Northern Lights\r\n\t북극광", "👩‍🚀 \u{202b}אורות\u{202c}"] {
            assert_eq!(validation_error(text), None, "{text}");
        }
        for (text, named) in [("a\0", "U+0000"), ("\u{1b}[2J", "U+001B"), ("\u{85}", "U+0085")] {
            assert!(validation_error(text).unwrap().ends_with(named), "{named}");
        }
    }

    #[test]
    fn composed_and_decomposed_unicode_names_are_equal() {
        let (whole, in_parts) = ("R석", "R\u{1109}\u{1165}\u{11a8}");
        assert!(eq_normalized(whole, in_parts) && !eq_normalized(whole, "S석"));
        let mut name = in_parts.to_owned();
        normalize(&mut name);
        assert_eq!(name, whole);
    }
}
