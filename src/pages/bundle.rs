//! Joins a page's modules into one script, and into parts that the script downloads when it needs them.
//!
//! The target of each `import()` starts a part. Every module is in exactly one file: in the script, if that imports it,
//! and otherwise in a file with the other modules that the same parts need. `web/shared/part-loader.js` loads those.
//!
//! A part's file name has a hash of its text, so a release with another text responds with 404, and never with its own.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hasher};

use super::module::{Bindings, BundleError, ExportArrays, Files, Import, Module, index_of};

const LOADER: &str = "shared/part-loader.js";

pub(super) struct Bundle {
    /// A module with no static imports.
    pub(super) script: String,
    /// Named `parts/TARGET.HASH.js`, or `parts/TARGET.TARGET.HASH.js` if two parts share the file.
    pub(super) parts: Files,
}

/// The entry, or the target of an `import()`.
struct Root {
    module: String,
    /// The root whose code imports this one.
    parent: Option<usize>,
    /// All modules that have run once this one has, including the parent's. Each comes after its imports.
    needs: Vec<String>,
}

pub(super) fn bundle(entry: &str, files: &Files) -> Result<Bundle, BundleError> {
    let mut graph = Graph { files, modules: BTreeMap::new() };
    let roots = graph.roots(entry)?;
    let blocks = graph.blocks(&roots)?;

    let mut parts = Files::new();
    let mut files_by_root = vec![Vec::new(); roots.len()];
    for (users, modules) in group_by_users(&roots) {
        let body: String = modules.iter().map(|module| blocks[module.as_str()].as_str()).collect();
        let text = format!("export default ($modules) => {{\n{body}}};\n");
        let file = file_name(&roots, &users, &text);
        for user in users {
            files_by_root[user].push(file.clone());
        }
        parts.insert(format!("parts/{file}"), text);
    }

    let mut table = String::new();
    for (root, names) in roots.iter().zip(files_by_root).skip(1) {
        table += &format!("{}: {names:?}, ", index_of(&root.module, files)?);
    }
    Ok(Bundle { script: graph.script(&roots[0], &blocks, &table)?, parts })
}

/// Groups the modules that the script lacks by the indexes of the roots that need them. A module's imports have at least
/// its own users, so groups with more users come first.
fn group_by_users(roots: &[Root]) -> Vec<(Vec<usize>, Vec<&String>)> {
    let mut groups: BTreeMap<Vec<usize>, Vec<&String>> = BTreeMap::new();
    for (index, root) in roots.iter().enumerate().skip(1) {
        for module in &root.needs {
            let users: Vec<_> = (0..roots.len()).filter(|&user| roots[user].needs.contains(module)).collect();
            if users.first() == Some(&index) {
                groups.entry(users).or_default().push(module);
            }
        }
    }

    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(users, _)| Reverse(users.len()));
    groups
}

/// Names a file after those of its `users` that do not get it from their parent.
fn file_name(roots: &[Root], users: &[usize], text: &str) -> String {
    let targets: String = users
        .iter()
        .map(|&user| &roots[user])
        .filter(|root| root.parent.is_none_or(|parent| !users.contains(&parent)))
        .filter_map(|root| root.module.rsplit('/').next()?.strip_suffix("js"))
        .collect();

    let mut hasher = DefaultHasher::new();
    hasher.write(text.as_bytes());
    format!("{targets}{:08x}.js", hasher.finish() >> 32)
}

struct Graph<'a> {
    files: &'a Files,
    modules: BTreeMap<String, Module>,
}

impl Graph<'_> {
    /// Finds the entry's root, which comes first, and those of its parts.
    fn roots(&mut self, entry: &str) -> Result<Vec<Root>, BundleError> {
        let mut needs = Vec::new();
        self.add(LOADER, &mut needs, &[])?;
        self.add(entry, &mut needs, &[])?;
        let mut roots = vec![Root { module: entry.to_owned(), parent: None, needs }];

        let mut parent = 0;
        while let Some(Root { needs: inherited, .. }) = roots.get(parent) {
            let inherited = inherited.clone();
            let targets: Vec<_> =
                inherited.iter().flat_map(|module| self.modules[module].lazy_imports.clone()).collect();

            for module in targets {
                if roots.iter().all(|root| root.module != module) {
                    let mut needs = inherited.clone();
                    self.add(&module, &mut needs, &[])?;
                    roots.push(Root { module, parent: Some(parent), needs });
                }
            }
            parent += 1;
        }
        Ok(roots)
    }

    /// Appends `name` to `order` after its imports. `importers` is the chain of imports that led to it.
    fn add(&mut self, name: &str, order: &mut Vec<String>, importers: &[&str]) -> Result<(), BundleError> {
        if importers.contains(&name) {
            return Err(BundleError::Cycle { module: name.to_owned() });
        }
        if order.iter().any(|added| added == name) {
            return Ok(());
        }

        let module = Module::read(name, self.files)?;
        for import in &module.imports {
            self.add(&import.module, order, &[importers, &[name]].concat())?;
        }
        order.push(name.to_owned());
        self.modules.insert(name.to_owned(), module);
        Ok(())
    }

    fn blocks(&self, roots: &[Root]) -> Result<BTreeMap<&str, String>, BundleError> {
        let arrays = self.export_arrays(roots)?;
        self.modules
            .iter()
            .map(|(name, module)| Ok((name.as_str(), module.block(&arrays, self.files)?)))
            .collect()
    }

    /// An array has only the exports that are imported, so that the minifier drops the others. Roots, the loader and
    /// the targets of `import *` need their names.
    fn export_arrays(&self, roots: &[Root]) -> Result<ExportArrays<'_>, BundleError> {
        let mut uses: BTreeMap<&str, BTreeMap<&str, usize>> = BTreeMap::new();
        let mut named: Vec<_> = roots.iter().map(|root| root.module.as_str()).chain([LOADER]).collect();

        for Import { module, bindings } in self.modules.values().flat_map(|module| &module.imports) {
            let Bindings::Named(names) = bindings else {
                named.push(module);
                continue;
            };
            for (name, _) in names {
                if !self.modules[module].exports.contains(name) {
                    return Err(BundleError::NotExported { module: module.clone(), name: name.clone() });
                }
                *uses.entry(module).or_default().entry(name).or_default() += 1;
            }
        }

        // The most used come first, so that patterns skip few elements.
        let mut arrays = ExportArrays::new();
        for (module, counts) in uses.into_iter().filter(|(module, _)| !named.contains(module)) {
            let mut names: Vec<_> = counts.keys().copied().collect();
            names.sort_by_key(|name| Reverse(counts[name]));
            arrays.insert(module, names);
        }
        Ok(arrays)
    }

    /// `table` lists the files of each part by its target's index.
    fn script(
        &self,
        entry: &Root,
        blocks: &BTreeMap<&str, String>,
        table: &str,
    ) -> Result<String, BundleError> {
        let mut text = "const $modules = [];\n".to_owned();
        for module in &entry.needs {
            text += &blocks[module.as_str()];
            if module == LOADER {
                let loader = format!("$modules[{}].partLoader", index_of(LOADER, self.files)?);
                text += &format!("$modules.load = {loader}($modules, {{ {table}}}, import.meta.url);\n");
            }
        }
        Ok(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Bundles modules that are given as their name, static imports and dynamic imports.
    fn bundle_of(modules: &[(&str, &[&str], &[&str])]) -> Result<Bundle, BundleError> {
        let mut files = Files::from([(LOADER.to_owned(), String::new())]);
        for (name, imports, lazy_imports) in modules {
            let imports =
                imports.iter().map(|import| format!("import * as {import} from \"./{import}.js\";\n"));
            let calls = lazy_imports.iter().map(|import| format!("f(import(\"./{import}.js\"));\n"));
            let text: String = imports.chain(calls).collect();
            files.insert(format!("a/{name}.js"), format!("{text}run_{name}();\nexport class Z {{}}"));
        }
        bundle("a/page.js", &files)
    }

    fn modules_in(text: &str) -> Vec<&str> {
        text.lines().filter_map(|line| line.strip_prefix("run_")?.strip_suffix("();")).collect()
    }

    fn shop() -> Bundle {
        bundle_of(&[
            ("page", &["words"], &["seats", "films"]),
            ("seats", &["words", "map", "search"], &["saved"]),
            ("films", &["search"], &[]),
            ("saved", &["map"], &[]),
            ("search", &["words"], &[]),
            ("map", &[], &[]),
            ("words", &[], &[]),
        ])
        .unwrap()
    }

    #[test]
    fn every_module_is_in_one_file_after_its_imports() {
        let Bundle { script, parts } = shop();
        let contents: Vec<_> = parts
            .iter()
            .map(|(name, text)| (name.rsplitn(3, '.').last().unwrap(), modules_in(text)))
            .collect();

        assert_eq!(modules_in(&script), ["words", "page"]);
        assert_eq!(
            contents,
            [
                ("parts/films", vec!["films"]),
                ("parts/saved", vec!["saved"]),
                ("parts/seats", vec!["map", "seats"]),
                ("parts/seats.films", vec!["search"]),
            ]
        );
    }

    #[test]
    fn a_part_lists_shared_files_before_its_own() {
        let Bundle { script, parts } = shop();
        let file = |module| {
            let (name, _) = parts.iter().find(|(_, text)| modules_in(text).contains(&module)).unwrap();
            name.strip_prefix("parts/").unwrap()
        };

        for modules in [&["search", "films"][..], &["search", "seats"], &["search", "seats", "saved"]] {
            let files: Vec<_> = modules.iter().copied().map(file).collect();
            assert!(script.contains(&format!(": {files:?},")), "expected {files:?} in {script}");
        }
    }

    #[test]
    fn a_part_with_another_text_has_another_name() {
        let names = |imports| {
            let modules =
                [("page", &["words"][..], &["seats"][..]), ("seats", imports, &[]), ("words", &[], &[])];
            bundle_of(&modules).unwrap().parts.into_keys().collect::<Vec<_>>()
        };

        assert_eq!(names(&[]), names(&[]));
        assert_ne!(names(&[]), names(&["words"]));
    }

    #[test]
    fn a_module_exports_only_what_is_imported_and_a_missing_export_is_rejected() {
        let with_import = |name| {
            let files = [
                (LOADER, String::new()),
                ("a/one.js", "export const x = 1;\nexport const y = 2;".to_owned()),
                ("a/page.js", format!("import {{ {name} }} from \"./one.js\";")),
            ];
            bundle("a/page.js", &files.map(|(name, text)| (name.to_owned(), text)).into())
        };

        let script = with_import("y").unwrap().script;
        assert!(script.contains("$modules[0] = [y];\n}\n{\nconst [y] = $modules[0];"), "{script}");
        assert!(matches!(with_import("z"), Err(BundleError::NotExported { .. })));
    }

    #[test]
    fn a_cycle_of_static_imports_is_rejected() {
        let result = bundle_of(&[("page", &["one"], &[]), ("one", &["page"], &[])]);
        assert!(matches!(result, Err(BundleError::Cycle { .. })));
    }
}
