//! Removes comments and needless whitespace from a style sheet.
//!
//! This is not a parser. `web/tests/served/styles.test.mjs` fails if it changes a rule.

/// No space is needed on either side of these. One before a colon separates selectors.
const SEPARATORS: [char; 4] = ['{', '}', ';', ','];

pub(super) fn compact(source: &str) -> String {
    let mut output = String::with_capacity(source.len());
    let mut rest = source;

    while let Some(letter) = rest.chars().next() {
        let mut length = letter.len_utf8();
        if rest.starts_with("/*") {
            length = rest.find("*/").map_or(rest.len(), |end| end + 2);
        } else if matches!(letter, '"' | '\'') {
            length = rest[1..].find(letter).map_or(rest.len(), |end| end + 2);
            output.push_str(&rest[..length]);
        } else if letter.is_ascii_whitespace() {
            if !output.is_empty() && !output.ends_with(SEPARATORS) && !output.ends_with([' ', ':']) {
                output.push(' ');
            }
        } else {
            if (SEPARATORS.contains(&letter) && output.ends_with(' '))
                || (letter == '}' && output.ends_with(';'))
            {
                output.pop();
            }
            output.push(letter);
        }
        rest = &rest[length..];
    }
    output
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_whitespace_go_but_strings_and_the_spaces_of_selectors_stay() {
        let source =
            "/* It's a. */\na :hover,\nb {\n  content: \"/* a,  b */\";\n  margin: 0\n    1px; /* c */\n}\n";
        assert_eq!(compact(source), "a :hover,b{content:\"/* a,  b */\";margin:0 1px}");
    }
}
