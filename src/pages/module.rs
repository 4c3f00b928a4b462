//! Rewrites an ES module as a block of a bundle. The block takes its imports from the array `$modules`, and puts its
//! exports there, as an array if it can, so that the minifier can shorten their names.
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
    NotExported { module: String, name: String },
    Cycle { module: String },
    Unsupported { module: String, line: String },
}

impl fmt::Display for BundleError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missing { module } => write!(f, "{module} is imported, but is not in web/"),
            Self::NotExported { module, name } => {
                write!(f, "{name} is imported from {module}, which does not export it")
            }
            Self::Cycle { module } => write!(f, "{module} imports itself indirectly; break the cycle"),
            Self::Unsupported { module, line } => {
                write!(f, "{module}: rewrite `{line}` in a form that src/pages/bundle.rs lists")
            }
        }
    }
}

impl std::error::Error for BundleError {}

/// The exports that each module's array has, in order. A module without an entry has an object of all its exports.
pub(super) type ExportArrays<'a> = BTreeMap<&'a str, Vec<&'a str>>;

pub(super) struct Import {
    pub(super) module: String,
    pub(super) bindings: Bindings,
}

pub(super) enum Bindings {
    /// `* as name`.
    All(String),
    /// Each exported name with its local one.
    Named(Vec<(String, String)>),
}

#[derive(Default)]
pub(super) struct Module {
    name: String,
    /// The lines without `import` and `export`.
    body: Vec<String>,
    pub(super) imports: Vec<Import>,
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
        let source = files.get(name).ok_or_else(|| BundleError::Missing { module: name.to_owned() })?;
        let folder = name.split('/').next().unwrap_or_default();
        let mut module = Self { name: name.to_owned(), ..Self::default() };

        for original in logical_lines(source) {
            let unsupported = || BundleError::Unsupported { module: name.to_owned(), line: original.clone() };
            let line = module.replace_lazy_imports(&original, folder, files)?;
            // `var` and `import.meta` would change their meaning inside a block of a shared file.
            if line.starts_with("var ") || line.contains("import.meta") {
                return Err(unsupported());
            }

            if let Some(rest) = line.strip_prefix("import ") {
                module.imports.push(parse_import(rest, folder).ok_or_else(unsupported)?);
            } else if let Some(value) = line.strip_prefix("export default ") {
                module.exports.push("default".to_owned());
                module.body.push(format!("const $default = {value}"));
            } else if let Some(rest) = line.strip_prefix("export ") {
                let (names, declaration) = parse_export(rest).ok_or_else(unsupported)?;
                module.exports.extend(names.into_iter().map(str::to_owned));
                module.body.push(declaration.to_owned());
            } else {
                module.body.push(line);
            }
        }
        Ok(module)
    }

    pub(super) fn block(&self, arrays: &ExportArrays, files: &Files) -> Result<String, BundleError> {
        let mut text = "{\n".to_owned();
        for Import { module, bindings } in &self.imports {
            let pattern = bindings.pattern(arrays.get(module.as_str()).map(Vec::as_slice));
            text += &format!("const {pattern} = $modules[{}];\n", index_of(module, files)?);
        }

        let local = |name: &str| if name == "default" { "$default" } else { name }.to_owned();
        let exports = match arrays.get(self.name.as_str()) {
            Some(names) => format!("[{}]", comma_list(names.iter().map(|name| local(name)))),
            None => format!(
                "{{ {} }}",
                comma_list(self.exports.iter().map(|name| format!("{name}: {}", local(name))))
            ),
        };
        let index = index_of(&self.name, files)?;
        Ok(format!("{text}{}\n$modules[{index}] = {exports};\n}}\n", self.body.join("\n")))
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

impl Bindings {
    /// The pattern that binds them, from `array` or else from an object.
    fn pattern(&self, array: Option<&[&str]>) -> String {
        match (self, array) {
            (Self::All(name), _) => name.clone(),
            (Self::Named(names), None) => {
                format!(
                    "{{ {} }}",
                    comma_list(names.iter().map(|(exported, local)| format!("{exported}: {local}")))
                )
            }
            (Self::Named(names), Some(array)) => {
                let local =
                    |name: &str| names.iter().find(|(exported, _)| exported == name).map(|(_, local)| local);
                let elements = comma_list(array.iter().map(|name| local(name).cloned().unwrap_or_default()));
                format!("[{}]", elements.trim_end_matches([',', ' ']))
            }
        }
    }
}

fn comma_list(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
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

fn parse_import(statement: &str, folder: &str) -> Option<Import> {
    let (list, path) = statement.strip_suffix("\";")?.split_once(" from \"")?;
    let bindings = if let Some(name) = list.strip_prefix("* as ") {
        Bindings::All(name.to_owned())
    } else if let Some(names) = list.strip_prefix('{') {
        Bindings::Named(parse_import_list(names.strip_suffix('}')?)?)
    } else {
        is_name(list).then(|| Bindings::Named(vec![("default".to_owned(), list.to_owned())]))?
    };
    Some(Import { module: module_name(path, folder)?, bindings })
}

/// Refuses comments, and a name that is imported twice, because an array pattern binds each element once.
fn parse_import_list(list: &str) -> Option<Vec<(String, String)>> {
    let mut names: Vec<(String, String)> = Vec::new();
    for item in list.split(',').map(str::trim) {
        let (exported, local) = item.split_once(" as ").unwrap_or((item, item));
        if !is_name(exported) || !is_name(local) || names.iter().any(|(other, _)| other == exported) {
            return None;
        }
        names.push((exported.to_owned(), local.to_owned()));
    }
    Some(names)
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

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_in_name)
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
    names.iter().all(|name| is_name(name)).then_some((names, declaration))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The block of `source`, which is the first of three modules. The second has an array.
    fn block_of(source: &str) -> Result<String, BundleError> {
        let files = [("a/entry.js", source), ("a/one.js", ""), ("b/two.js", "")];
        let files = files.map(|(name, text)| (name.to_owned(), text.to_owned())).into();
        let arrays = [("a/one.js", ["default", "w", "x", "z"].into())].into();
        Module::read("a/entry.js", &files)?.block(&arrays, &files)
    }

    #[test]
    fn a_block_takes_its_imports_from_the_array_and_puts_its_exports_there() {
        let source = r#"import { x as y } from "./one.js";
import texts from "./one.js";
import * as two from "../b/two.js";
import { u, v as w } from "../b/two.js";
export class Z {}
export { y };
export default 1;"#;
        let expected = "{
const [, , y] = $modules[1];
const [texts] = $modules[1];
const two = $modules[2];
const { u: u, v: w } = $modules[2];
class Z {}

const $default = 1;
$modules[0] = { Z: Z, y: y, default: $default };
}
";
        assert_eq!(block_of(source).unwrap(), expected);
    }

    #[test]
    fn a_dynamic_import_calls_the_loader_unless_it_is_in_a_comment() {
        let comments =
            "/**\n * @param {import(\"./one.js\").A} a\n */\n/** @type {import(\"./one.js\").A} */";
        let block = block_of(&format!("{comments} f(import(\"../b/two.js\"));")).unwrap();

        assert!(block.contains(&format!("{comments} f($modules.load(2));")), "{block}");
    }

    #[test]
    fn import_and_export_lists_may_span_several_lines() {
        let wrapped = "import {\n  x as y,\n  z,\n} from \"./one.js\";\nexport {\n  y,\n  z,\n};";
        let unwrapped = "import { x as y, z } from \"./one.js\";\nexport { y, z };";
        assert_eq!(block_of(wrapped).unwrap(), block_of(unwrapped).unwrap());
    }

    #[test]
    fn unsupported_syntax_and_missing_modules_are_rejected() {
        for line in [
            "import one, { x } from \"./one.js\";",
            "import { x, x as y } from \"./one.js\";",
            "import {",
            "import {\n  x, // a comment\n} from \"./one.js\";",
            "export let x = 1;",
            "export const { x } = y;",
            "export { x as y };",
            "export { x } from \"./one.js\";",
            "var x;",
            "const url = import.meta.url;",
        ] {
            assert!(matches!(block_of(line), Err(BundleError::Unsupported { .. })), "{line}");
        }
        for line in ["import { x } from \"./none.js\";", "f(import(\"./none.js\"));"] {
            assert!(matches!(block_of(line), Err(BundleError::Missing { .. })), "{line}");
        }
    }
}
