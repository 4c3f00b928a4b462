//! Removes indentation, blank lines and whole-line comments from scripts and style sheets, and further
//! whitespace and type annotations from bundles.
//!
//! This is not a parser. It finds multi-line template literals by counting backticks, so an unpaired one in a string,
//! a regular expression or a trailing comment misleads it. `web/tests/served/same-program.test.mjs` fails if that
//! changes a program.

/// Strips `source`. Every line of code keeps its line break, which automatic semicolon insertion depends on.
pub(super) fn strip(source: &str) -> String {
    strip_with(source, |line, stripped| stripped.push_str(line))
}

/// Strips a script, and also removes the whitespace around its punctuation, and its inline type annotations.
pub(super) fn compact_script(source: &str) -> String {
    strip_with(source, push_compact_line)
}

/// Calls `push_line` for each line that starts outside a literal.
fn strip_with(source: &str, push_line: fn(&str, &mut String)) -> String {
    let mut stripped = String::with_capacity(source.len());
    let mut rest = source;
    let mut in_template = false;
    let mut in_continued_string = false;

    loop {
        let in_literal = in_template || in_continued_string;
        if !in_literal {
            rest = rest.trim_ascii_start();
            if let Some(after) = skip_comment(rest) {
                rest = after;
                continue;
            }
        }

        let Some(line) = rest.split_inclusive('\n').next() else {
            return stripped;
        };
        if in_literal {
            stripped.push_str(line);
        } else {
            push_line(line, &mut stripped);
        }

        rest = &rest[line.len()..];
        in_template ^= line.matches('`').count() % 2 == 1;
        in_continued_string = line.trim_ascii_end().ends_with('\\');
    }
}

/// Compacts `line` up to the first token that only a parser could find the end of, and copies the rest.
fn push_compact_line(line: &str, output: &mut String) {
    let is_punctuation = |letter| "{}()<>;,:=?&|!*+".contains(letter);
    let mut letters = line.chars();
    let mut in_string = false;

    while let Some(letter) = letters.next() {
        let rest = letters.as_str();
        let after_type = rest.strip_prefix("** @").and_then(|comment| comment.split_once("*/"));
        in_string ^= letter == '"';

        match (letter, after_type) {
            _ if in_string && letter != '\\' => output.push(letter),
            ('/', Some((_, after))) if after.starts_with(' ') => letters = after.chars(),
            ('`', _) if let Some((template, after)) = split_flat_template(rest) => {
                output.extend(["`", template, "`"]);
                letters = after.chars();
            }
            ('\\' | '\'' | '`' | '/', _) => {
                output.push(letter);
                return output.push_str(rest);
            }
            (' ', _) if output.ends_with(is_punctuation) || rest.starts_with(is_punctuation) => {}
            // No semicolon is inserted after these.
            ('\n', _) if output.ends_with([';', ',', '{', '(', '[']) => {}
            ('}', _) if output.ends_with([';', ',']) => {
                output.pop();
                output.push(letter);
            }
            _ => output.push(letter),
        }
    }
}

/// Splits the text after a backtick at the end of its template literal, unless that may contain another one.
fn split_flat_template(text: &str) -> Option<(&str, &str)> {
    let (template, after) = text.split_once('`')?;
    (template.matches('{').count() == template.matches('}').count()).then_some((template, after))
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
    fn a_compact_script_loses_types_and_the_whitespace_around_punctuation() {
        let source = "const f = (/** @type {A} */ a) => {\n  return\n  a - -1;\n};";
        assert_eq!(compact_script(source), "const f=(a)=>{return\na - -1};");
    }

    #[test]
    fn a_compact_script_keeps_literals_and_the_line_break_after_a_comment() {
        for text in [r#""a, /** @b */ c""#, r#""a\", b""#, "'a, b'", "/a, b/", "`a,\n b, c`", "// a,\nb"] {
            assert_eq!(compact_script(&format!("x = {text}")), format!("x={text}"));
        }
    }

    #[test]
    fn compacting_continues_after_a_template_literal_unless_it_contains_another() {
        assert_eq!(compact_script("f(`a, ${b}`, c)"), "f(`a, ${b}`,c)");
        assert_eq!(compact_script("f(`${a && `b, c`}, d`, e)"), "f(`${a && `b, c`}, d`, e)");
    }

    #[test]
    fn multi_line_literals_are_unchanged() {
        for literal in ["`a\n\n  // b\n  /* c */\n  ${`d`}`", "\"a\\\n  // b\""] {
            assert_eq!(strip(&format!("  f({literal});\n  g();")), format!("f({literal});\ng();"));
        }
    }
}
