//! Rewrites an ES module as a block of a bundle. The block takes its imports from the array `$modules`, and puts its
//! exports there.
//!
//! This is not a JavaScript parser. It reads lines that start with `import` or `export`, and refuses all but these forms.
//! A list of names may span lines.
//!
//! ```js
//! import { a, b as c } from "./file.js";
//! import * as all from "../folder/file.js";
//! import a from "./file.js";
//! export { a, b };
//! export default ...
//! export const a = ...      // one name; also `class`, `function` and `async function`
//! ... import("./file.js")   // anywhere in a line
//! ```

use std::collections::BTreeMap;
use std::fmt;

/// The text of each file by its name, `folder/file.js`. The order is fixed, so that equal sources get the same hashes.
pub(super) type Files = BTreeMap<String, String>;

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

#[derive(Default)]
pub(super) struct Module {
    pub(super) block: String,
    pub(super) imports: Vec<String>,
    /// The modules that it loads with `import()`.
    pub(super) lazy_imports: Vec<String>,
    pub(super) exports: Vec<String>,
}

/// A module's index in `$modules`. All pages use the same, so a part that they have in common is one file.
pub(super) fn index_of(module: &str, files: &Files) -> Result<usize, BundleError> {
    // The console's many modules come last, which keeps the visitors' indexes short.
    let (console, others): (Vec<_>, Vec<_>) = files.keys().partition(|name| name.starts_with("console/"));
    let index = others.into_iter().chain(console).position(|name| name == module);
    index.ok_or_else(|| BundleError::Missing { module: module.to_owned() })
}

impl Module {
    pub(super) fn read(name: &str, files: &Files) -> Result<Self, BundleError> {
        let index = index_of(name, files)?;
        let folder = name.split('/').next().unwrap_or_default();
        let mut module = Self::default();
        let mut block = vec!["{".to_owned()];

        for original in logical_lines(&files[name]) {
            let unsupported = || BundleError::Unsupported { module: name.to_owned(), line: original.clone() };
            let line = module.replace_lazy_imports(&original, folder, files)?;
            // `var` and `import.meta` would change their meaning inside a block of a shared file.
            if line.starts_with("var ") || line.contains("import.meta") {
                return Err(unsupported());
            }

            if let Some(rest) = line.strip_prefix("import ") {
                let (pattern, imported) = parse_import(rest, folder).ok_or_else(unsupported)?;
                block.push(format!("const {pattern} = $modules[{}];", index_of(&imported, files)?));
                module.imports.push(imported);
            } else if let Some(value) = line.strip_prefix("export default ") {
                module.exports.push("default".to_owned());
                block.push(format!("const $default = {value}"));
            } else if let Some(rest) = line.strip_prefix("export ") {
                let (names, declaration) = parse_export(rest).ok_or_else(unsupported)?;
                module.exports.extend(names.into_iter().map(str::to_owned));
                block.push(declaration.to_owned());
            } else {
                block.push(line);
            }
        }

        let properties: Vec<_> = module
            .exports
            .iter()
            .map(|name| if name == "default" { "default: $default" } else { name })
            .collect();
        block.push(format!("$modules[{index}] = {{ {} }};\n}}\n", properties.join(", ")));
        Ok(Self { block: block.join("\n"), ..module })
    }

    /// Turns each `import("./file.js")` of `line` into a call of the part loader.
    fn replace_lazy_imports(
        &mut self,
        line: &str,
        folder: &str,
        files: &Files,
    ) -> Result<String, BundleError> {
        const CALL: &str = "import(\"";
        let mut pieces = line.split(CALL);
        let mut replaced = pieces.next().unwrap_or_default().to_owned();

        for piece in pieces {
            let call = piece.split_once("\")").filter(|_| !is_in_comment(&replaced));
            match call.and_then(|(path, rest)| Some((module_name(path, folder)?, rest))) {
                Some((imported, rest)) => {
                    replaced += &format!("$modules.load({}){rest}", index_of(&imported, files)?);
                    self.lazy_imports.push(imported);
                }
                None => replaced.extend([CALL, piece]),
            }
        }
        Ok(replaced)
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
    Some((pattern, module_name(path, folder)?))
}

/// The name of the module to which the relative `path` leads from `folder`.
fn module_name(path: &str, folder: &str) -> Option<String> {
    match path.split_once('/')? {
        (".", file) => Some(format!("{folder}/{file}")),
        ("..", module) => Some(module.to_owned()),
        _ => None,
    }
}

/// Whether the text that follows `start`, the start of a line, is inside a comment.
fn is_in_comment(start: &str) -> bool {
    let start = start.trim_start();
    start.starts_with('*') || start.starts_with("//") || start.rfind("/*") > start.rfind("*/")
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

    fn read(source: &str) -> Result<Module, BundleError> {
        let files = [("a/entry.js", source), ("a/one.js", ""), ("b/two.js", "")];
        Module::read("a/entry.js", &files.map(|(name, text)| (name.to_owned(), text.to_owned())).into())
    }

    #[test]
    fn a_block_takes_its_imports_from_the_array_and_puts_its_exports_there() {
        let source = r#"import { x as y } from "./one.js";
import * as two from "../b/two.js";
import texts from "./one.js";
export class Z {}
export { y };
export default 1;"#;
        let expected = "{
const { x: y } = $modules[1];
const two = $modules[2];
const { default: texts } = $modules[1];
class Z {}

const $default = 1;
$modules[0] = { Z, y, default: $default };
}
";
        assert_eq!(read(source).unwrap().block, expected);
    }

    #[test]
    fn a_dynamic_import_calls_the_loader_unless_it_is_in_a_comment() {
        let comments =
            "/**\n * @param {import(\"./one.js\").A} a\n */\n/** @type {import(\"./one.js\").A} */";
        let module = read(&format!("{comments} f(import(\"../b/two.js\"));")).unwrap();

        assert_eq!(module.lazy_imports, ["b/two.js"]);
        assert!(module.block.contains(&format!("{comments} f($modules.load(2));")), "{}", module.block);
    }

    #[test]
    fn import_and_export_lists_may_span_several_lines() {
        let wrapped = "import {\n  x as y,\n  z,\n} from \"./one.js\";\nexport {\n  y,\n  z,\n};";
        let unwrapped = "import { x as y, z } from \"./one.js\";\nexport { y, z };";
        assert_eq!(read(wrapped).unwrap().block, read(unwrapped).unwrap().block);
    }

    #[test]
    fn unsupported_syntax_and_missing_modules_are_rejected() {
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
            assert!(matches!(read(line), Err(BundleError::Unsupported { .. })), "{line}");
        }
        for line in ["import { x } from \"./none.js\";", "f(import(\"./none.js\"));"] {
            assert!(matches!(read(line), Err(BundleError::Missing { .. })), "{line}");
        }
    }
}
