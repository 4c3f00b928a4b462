//! Shortens the names of a module's private class members, which no other module can refer to.
//!
//! This is not a parser. A name is declared at the start of a line, and used after a dot.
//! `web/tests/served/same-program.test.mjs` fails if a string that looks like either is changed.

const MODIFIERS: [&str; 4] = ["static ", "async ", "get ", "set "];

pub(super) fn shorten(source: &str) -> String {
    let mut names = Vec::new();
    for name in source.lines().filter_map(declared_name) {
        if !names.contains(&name) {
            names.push(name);
        }
    }

    let mut parts = source.split('#');
    let mut shortened = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let line_start = shortened.rsplit('\n').next().unwrap_or_default();
        let is_member = line_start.ends_with('.') || without_modifiers(line_start).is_empty();
        let name = leading_name(part);

        shortened.push('#');
        match names.iter().position(|declared| is_member && *declared == name) {
            Some(index) => shortened += &(short_name(index) + &part[name.len()..]),
            None => shortened += part,
        }
    }
    shortened
}

fn declared_name(line: &str) -> Option<&str> {
    without_modifiers(line).strip_prefix('#').map(leading_name).filter(|name| !name.is_empty())
}

fn without_modifiers(line: &str) -> &str {
    MODIFIERS.iter().fold(line.trim_start(), |rest, modifier| rest.strip_prefix(modifier).unwrap_or(rest))
}

fn leading_name(text: &str) -> &str {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next().unwrap_or_default()
}

/// `a` to `z`, then `a1` to `z1`, and so on.
fn short_name(index: usize) -> String {
    let letter = ('a'..='z').cycle().nth(index).unwrap_or_default();
    if index < 26 { letter.to_string() } else { format!("{letter}{}", index / 26) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_are_renamed_but_selectors_with_the_same_name_are_not() {
        let source = "  #map = find(\"#map\");\n  static async #mapOf() { return this?.#map ?? A.#mapOf; }";
        assert_eq!(
            shorten(source),
            "  #a = find(\"#map\");\n  static async #b() { return this?.#a ?? A.#b; }"
        );
    }

    #[test]
    fn short_names_are_unique() {
        let names: std::collections::HashSet<_> = (0..100).map(short_name).collect();
        assert_eq!(names.len(), 100);
    }
}
