//! Maps source files in `web/` to URLs that stay the same when a file is moved or renamed.
//!
//! During a rolling release, any request of a page may reach an instance of the other release, so both must use the
//! same URLs. A URL has the file's top folder and its name, but no subfolder: `console/door/door-worker.js` is served as
//! `/web/console/door-worker.js`. A renamed file declares its published name in a comment in its first two lines:
//!
//! ```css
//! /* @served-as night.css */
//! ```
//!
//! Source files refer to each other by source path. [`UrlMap::rewrite`] replaces those paths with URLs.

use std::collections::HashMap;

/// The served name (`folder/file`) of each source path. Both are relative to `web/`.
pub(super) struct UrlMap<'a>(HashMap<&'a str, String>);

impl<'a> UrlMap<'a> {
    /// Builds the map from the path and text of every source file.
    pub(super) fn new(sources: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        Self(sources.into_iter().map(|(path, text)| (path, served_name(path, text))).collect())
    }

    /// Returns `text`, the content of the file at `path`, with references to source files replaced by their
    /// URLs. A reference is a double-quoted path that starts with `./`, `../` or `/web/`.
    pub(super) fn rewrite(&self, path: &str, text: &str) -> String {
        let parts =
            text.split('"').map(|part| self.url_for_reference(path, part).unwrap_or_else(|| part.to_owned()));
        parts.collect::<Vec<_>>().join("\"")
    }

    fn url_for_reference(&self, from: &str, reference: &str) -> Option<String> {
        if let Some(path) = reference.strip_prefix("/web/") {
            return Some(format!("/web/{}", self.0.get(path)?));
        }
        let name = self.0.get(resolve_relative_path(from, reference)?.as_str())?;
        // Relative URLs stay relative, so that they inherit `/web/v-{hash}/`.
        Some(match name.split_once('/') {
            Some((folder, file)) if folder == top_folder(from) => format!("./{file}"),
            _ => format!("../{name}"),
        })
    }
}

/// The URL of a source file, relative to `/web/`.
pub(super) fn served_name(path: &str, text: &str) -> String {
    let declared = text.lines().take(2).find_map(|line| line.split_once("@served-as ")?.1.split(' ').next());
    let file = declared.or_else(|| path.rsplit('/').next()).unwrap_or_default();
    format!("{}/{file}", top_folder(path))
}

fn top_folder(path: &str) -> &str {
    path.split('/').next().unwrap_or_default()
}

/// The source path that `reference` names in the file `from`, if it is a relative path inside `web/`.
fn resolve_relative_path(from: &str, reference: &str) -> Option<String> {
    if !reference.starts_with("./") && !reference.starts_with("../") {
        return None;
    }
    let mut segments: Vec<_> = from.rsplit_once('/')?.0.split('/').collect();
    for segment in reference.split('/') {
        match segment {
            "." => {}
            ".." => _ = segments.pop()?,
            name => segments.push(name),
        }
    }
    Some(segments.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rewrite_sample(text: &str) -> String {
        let sources = [("a/x/one.js", ""), ("a/y/new.js", "// @served-as old.js"), ("b/two.js", "")];
        UrlMap::new(sources).rewrite("a/x/entry.js", text)
    }

    #[test]
    fn a_moved_or_renamed_file_keeps_its_served_name() {
        assert_eq!(served_name("a/x/y/one.js", ""), "a/one.js");
        assert_eq!(served_name("a/x/new.js", "// @ts-check\n// @served-as old.js\n"), "a/old.js");
        assert_eq!(served_name("a/new.css", "/* @served-as old.css */\n"), "a/old.css");
    }

    #[test]
    fn source_paths_become_urls() {
        for (source, served) in [
            (r#"import { a } from "./one.js";"#, r#"import { a } from "./one.js";"#),
            (r#"import("../y/new.js")"#, r#"import("./old.js")"#),
            (r#"import { b } from "../../b/two.js";"#, r#"import { b } from "../b/two.js";"#),
            (r#"<script src="/web/a/y/new.js">"#, r#"<script src="/web/a/old.js">"#),
        ] {
            assert_eq!(rewrite_sample(source), served);
        }
    }

    #[test]
    fn strings_that_name_no_source_file_are_unchanged() {
        let text = r#"f("one.js", "./none.js", "../../../b/two.js", "/web/", "", '"')"#;
        assert_eq!(rewrite_sample(text), text);
    }
}
