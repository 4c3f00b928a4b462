//! Validation and Unicode normalization of user-supplied text.

use unicode_normalization::{UnicodeNormalization, is_nfc};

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

#[cfg(test)]
mod tests {
    use super::*;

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
