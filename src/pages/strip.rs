//! Removes indentation, blank lines and whole-line comments from scripts and style sheets.
//!
//! This is not a parser. It finds multi-line template literals by counting backticks, so an unpaired one in a string,
//! a regular expression or a trailing comment misleads it. `web/tests/served/same-program.test.mjs` fails if that
//! changes a program.

/// Strips `source`. Every line of code keeps its line break, which automatic semicolon insertion depends on.
pub(super) fn strip(source: &str) -> String {
    let mut stripped = String::with_capacity(source.len());
    let mut rest = source;
    let mut in_template = false;
    let mut in_continued_string = false;
    loop {
        if !in_template && !in_continued_string {
            rest = rest.trim_ascii_start();
            if let Some(after) = skip_comment(rest) {
                rest = after;
                continue;
            }
        }
        let Some(line) = rest.split_inclusive('\n').next() else {
            return stripped;
        };
        stripped.push_str(line);
        rest = &rest[line.len()..];
        in_template ^= line.matches('`').count() % 2 == 1;
        in_continued_string = line.trim_ascii_end().ends_with('\\');
    }
}

/// The text after the comment at the start of `text`, unless code follows on the comment's last line.
fn skip_comment(text: &str) -> Option<&str> {
    if text.starts_with("//") {
        return Some(text.split_once('\n').map_or("", |(_, after)| after));
    }
    let (_, after) = text.strip_prefix("/*")?.split_once("*/")?;
    after.lines().next().is_none_or(|line| line.trim_ascii().is_empty()).then_some(after)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indentation_blank_lines_and_whole_line_comments_are_removed() {
        let source = "// A ` sign.\nif (a) {\n\n  /**\n   * Why.\n   */\n  b\n    * c;\n}\n// The end.";
        assert_eq!(strip(source), "if (a) {\nb\n* c;\n}\n");
    }

    #[test]
    fn comments_that_share_a_line_with_code_are_kept() {
        let source = "/** @type {A} */ (a).b(); /* c */\nd(); // e\n/* f\n*/ g();";
        assert_eq!(strip(source), source);
    }

    #[test]
    fn multi_line_literals_are_unchanged() {
        for literal in ["`a\n\n  // b\n  /* c */\n  ${`d`}`", "\"a\\\n  // b\""] {
            assert_eq!(strip(&format!("  f({literal});\n  g();")), format!("f({literal});\ng();"));
        }
    }
}
