//! Texts that people write and read.

pub use crate::deprecated::text::*;
use unicode_normalization::{UnicodeNormalization, is_nfc};

/// What no text needs, where `text` has it: a control character that is no
/// tab and no line break. Databases refuse NUL, and terminals obey others.
pub fn validation_error(text: &str) -> Option<String> {
    let needless = |c: &char| c.is_control() && !matches!(c, '\t' | '\n' | '\r');
    text.chars().find(needless).map(|c| format!("has the control character U+{:04X}", u32::from(c)))
}

/// Puts letters together that came in parts: some systems save `석` as three.
pub fn normalize(text: &mut String) {
    if !is_nfc(text) {
        *text = text.nfc().collect();
    }
}

/// Whether two names read the same.
pub fn eq_normalized(one: &str, other: &str) -> bool {
    one == other || one.nfc().eq(other.nfc())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_and_every_script_are_texts_and_control_characters_are_not() {
        for text in ["", "Northern Lights\r\n\t북극광", "👩‍🚀 \u{202b}אורות\u{202c}"] {
            assert_eq!(validation_error(text), None, "{text}");
        }
        for (text, named) in [("a\0", "U+0000"), ("\u{1b}[2J", "U+001B"), ("\u{85}", "U+0085")] {
            assert!(validation_error(text).unwrap().ends_with(named), "{named}");
        }
    }

    #[test]
    fn a_name_is_the_same_whoever_saved_it() {
        let (whole, in_parts) = ("R석", "R\u{1109}\u{1165}\u{11a8}");
        assert!(eq_normalized(whole, in_parts) && !eq_normalized(whole, "S석"));
        let mut name = in_parts.to_owned();
        normalize(&mut name);
        assert_eq!(name, whole);
    }
}
