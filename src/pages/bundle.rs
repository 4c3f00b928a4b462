//! Joins an ES module and everything it imports into one module, so that a page loads one script.
//!
//! Each module becomes a block, numbered in the order in which a browser would run them. This is not a JavaScript parser. It
//! reads lines that start with `import` or `export`, and refuses all but these forms. A list of names may span lines.
//!
//! ```js
//! import { a, b as c } from "./file.js";
//! import * as all from "../folder/file.js";
//! import a from "./file.js";
//! export { a, b };
//! export default ...
//! export const a = ...      // one name; also `class`, `function` and `async function`
//! ```

use std::fmt;

/// Why a module cannot be bundled.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum BundleError {
    Missing { module: String },
    Cycle { module: String },
    Unsupported { module: String, line: String },
}

impl fmt::Display for BundleError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missing { module } => write!(f, "{module} is imported, but is not in web/"),
            Self::Cycle { module } => write!(f, "{module} imports itself indirectly; break the cycle"),
            Self::Unsupported { module, line } => {
                write!(f, "{module}: rewrite `{line}` in a form that src/pages/bundle.rs lists")
            }
        }
    }
}

impl std::error::Error for BundleError {}

/// Bundles `entry` into a module with the same exports and no static imports. Modules are named
/// `folder/file.js`.
pub(super) fn bundle<'a>(
    entry: &str,
    source: &dyn Fn(&str) -> Option<&'a str>,
) -> Result<String, BundleError> {
    let mut bundle = Bundle::new(source);
    let exports = bundle.add(entry)?;
    let index = bundle.added_modules.len() - 1;

    // Bind the entry's exports to `$`-prefixed aliases, so that other modules cannot see their names.
    let each = |form: fn(&str) -> String| exports.iter().map(|name| form(name)).collect::<String>();
    let locals = each(|name| format!("{name}: ${name}, "));
    let aliases = each(|name| format!("${name} as {name}, "));
    Ok(format!("{}const {{ {locals}}} = $modules[{index}];\nexport {{ {aliases}}};\n", bundle.text))
}

struct Bundle<'s, 'a> {
    load_source: &'s dyn Fn(&str) -> Option<&'a str>,
    text: String,
    /// The chain of imports that led to the current module.
    import_chain: Vec<String>,
    added_modules: Vec<String>,
}

impl<'s, 'a> Bundle<'s, 'a> {
    fn new(load_source: &'s dyn Fn(&str) -> Option<&'a str>) -> Self {
        let text = "const $modules = [];\n".to_owned();
        Self { load_source, text, import_chain: Vec::new(), added_modules: Vec::new() }
    }

    /// Makes `module` available in the bundle, and returns the statement that binds its exports to `pattern`.
    fn import(&mut self, pattern: &str, module: &str) -> Result<String, BundleError> {
        let index = match self.added_modules.iter().position(|added| added == module) {
            Some(index) => index,
            None => self.add(module).map(|_| self.added_modules.len() - 1)?,
        };
        Ok(format!("const {pattern} = $modules[{index}];"))
    }

    /// Appends `module` after its imports, and returns the names that it exports.
    fn add(&mut self, module: &str) -> Result<Vec<String>, BundleError> {
        if self.import_chain.iter().any(|importer| importer == module) {
            return Err(BundleError::Cycle { module: module.to_owned() });
        }
        let source =
            (self.load_source)(module).ok_or_else(|| BundleError::Missing { module: module.to_owned() })?;

        let folder = module.split('/').next().unwrap_or_default();
        let mut block = vec!["{".to_owned()];
        let mut exports = Vec::new();
        self.import_chain.push(module.to_owned());
        for line in logical_lines(source) {
            let line = line.as_str();
            let unsupported =
                || BundleError::Unsupported { module: module.to_owned(), line: line.to_owned() };
            // `var` and `import.meta` would change their meaning inside a block of a shared file.
            if line.starts_with("var ") || line.contains("import.meta") {
                return Err(unsupported());
            }

            if let Some(rest) = line.strip_prefix("import ") {
                let (pattern, imported) = parse_import(rest, folder).ok_or_else(unsupported)?;
                block.push(self.import(&pattern, &imported)?);
            } else if let Some(value) = line.strip_prefix("export default ") {
                exports.push("default".to_owned());
                block.push(format!("const $default = {value}"));
            } else if let Some(rest) = line.strip_prefix("export ") {
                let (names, declaration) = parse_export(rest).ok_or_else(unsupported)?;
                exports.extend(names.into_iter().map(str::to_owned));
                block.push(declaration.to_owned());
            } else {
                block.push(line.to_owned());
            }
        }
        let index = self.added_modules.len();
        self.added_modules.extend(self.import_chain.pop());

        let properties: Vec<_> =
            exports.iter().map(|name| if name == "default" { "default: $default" } else { name }).collect();
        block.push(format!("$modules[{index}] = {{ {} }};\n}}\n", properties.join(", ")));
        // Rewrite dynamic imports, because in the bundle they are relative to the entry's folder.
        self.text += &block.join("\n").replace("import(\"./", &format!("import(\"../{folder}/"));
        Ok(exports)
    }
}

/// The lines of `source`, with each multi-line `import {` or `export {` joined into one.
fn logical_lines(source: &str) -> impl Iterator<Item = String> {
    let mut lines = source.lines();
    std::iter::from_fn(move || {
        let mut joined = lines.next()?.to_owned();
        if matches!(joined.as_str(), "import {" | "export {") {
            for line in lines.by_ref() {
                if line.starts_with('}') {
                    return Some(format!("{} {line}", joined.trim_end_matches(',')));
                }
                joined = format!("{joined} {}", line.trim());
            }
        }
        Some(joined)
    })
}

/// Parses an import statement into its binding pattern and the imported module's name.
fn parse_import(statement: &str, folder: &str) -> Option<(String, String)> {
    let (bindings, path) = statement.strip_suffix("\";")?.split_once(" from \"")?;
    let pattern = match bindings.strip_prefix("* as ") {
        Some(name) => name.to_owned(),
        // Refuse comments in an import list: once its lines are joined, `//` would hide the rest.
        None if bindings.starts_with('{') && !bindings.contains('/') => bindings.replace(" as ", ": "),
        None if bindings.chars().all(is_in_name) => format!("{{ default: {bindings} }}"),
        None => return None,
    };
    match path.split_once('/')? {
        (".", file) => Some((pattern, format!("{folder}/{file}"))),
        ("..", module) => Some((pattern, module.to_owned())),
        _ => None,
    }
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '$')
}

/// Parses an export statement into its exported names and the declaration without `export`.
fn parse_export(statement: &str) -> Option<(Vec<&str>, &str)> {
    let (names, declaration) = if let Some(list) = statement.strip_prefix('{') {
        (list.strip_suffix("};")?.split(',').map(str::trim).collect(), "")
    } else {
        let keywords = ["const ", "class ", "function ", "async function "];
        let declared = keywords.iter().find_map(|keyword| statement.strip_prefix(keyword))?;
        (vec![declared.split(|letter| !is_in_name(letter)).next()?], statement)
    };
    names.iter().all(|name| !name.is_empty() && name.chars().all(is_in_name)).then_some((names, declaration))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bundle_with_entry(entry: &'static str) -> Result<String, BundleError> {
        bundle("a/entry.js", &|name| match name {
            "a/entry.js" => Some(entry),
            "a/one.js" => Some("import * as two from \"../b/two.js\";\nconst x = two.later;\nexport { x };"),
            "b/two.js" => Some("export const later = () => import(\"./lazy.js\");"),
            _ => None,
        })
    }

    #[test]
    fn modules_appear_once_after_their_imports_and_the_entry_keeps_its_exports() {
        let entry =
            "import { x as y } from \"./one.js\";\nimport { later } from \"../b/two.js\";\nexport class Z {}";
        let expected = r#"const $modules = [];
{
const later = () => import("../b/lazy.js");
$modules[0] = { later };
}
{
const two = $modules[0];
const x = two.later;

$modules[1] = { x };
}
{
const { x: y } = $modules[1];
const { later } = $modules[0];
class Z {}
$modules[2] = { Z };
}
const { Z: $Z, } = $modules[2];
export { $Z as Z, };
"#;
        assert_eq!(bundle_with_entry(entry).unwrap(), expected);
    }

    #[test]
    fn a_default_export_is_bound_to_the_name_that_imports_it() {
        let source = |name: &str| match name {
            "a/entry.js" => Some("import texts from \"./en.js\";"),
            _ => Some("export default {\n};"),
        };
        let text = bundle("a/entry.js", &source).unwrap();
        assert!(text.contains("const $default = {\n};\n$modules[0] = { default: $default };"), "{text}");
        assert!(text.contains("const { default: texts } = $modules[0];"), "{text}");
    }

    #[test]
    fn import_and_export_lists_may_span_several_lines() {
        let wrapped = "import {\n  x as y,\n  z,\n} from \"./one.js\";\nexport {\n  y,\n  z,\n};";
        let unwrapped = "import { x as y, z } from \"./one.js\";\nexport { y, z };";
        assert_eq!(bundle_with_entry(wrapped).unwrap(), bundle_with_entry(unwrapped).unwrap());
    }

    #[test]
    fn unsupported_syntax_cycles_and_missing_modules_are_rejected() {
        for line in [
            "import one, { x } from \"./one.js\";",
            "import {",
            "import {\n  x, // a comment\n} from \"./one.js\";",
            "export let x = 1;",
            "export const { x } = y;",
            "export { x as y };",
            "export { x } from \"./one.js\";",
            "var x;",
            "const url = import.meta.url;",
        ] {
            assert!(matches!(bundle_with_entry(line), Err(BundleError::Unsupported { .. })), "{line}");
        }
        assert!(matches!(
            bundle_with_entry("import { x } from \"./entry.js\";"),
            Err(BundleError::Cycle { .. })
        ));
        assert!(matches!(
            bundle_with_entry("import { x } from \"./none.js\";"),
            Err(BundleError::Missing { .. })
        ));
    }
}
