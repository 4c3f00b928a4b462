//! The files of `web/`, as `build.rs` has prepared them.

pub(super) const HTML_CONTENT_TYPE: &str = "text/html; charset=utf-8";
pub(super) const JS_CONTENT_TYPE: &str = "text/javascript; charset=utf-8";
const CSS_CONTENT_TYPE: &str = "text/css; charset=utf-8";
const SVG_CONTENT_TYPE: &str = "image/svg+xml";

pub(super) struct EmbeddedFile {
    /// The URL below `/web/`, which may differ from the source path.
    pub(super) name: &'static str,
    pub(super) content_type: &'static str,
    pub(super) text: &'static str,
    /// The text at Brotli's best quality, for the files that visitors download.
    pub(super) brotli: Option<&'static [u8]>,
}

/// The pages, their styles, and their scripts. A bundle has the name of its entry script.
pub(super) static FILES: &[EmbeddedFile] = include!(concat!(env!("OUT_DIR"), "/table.rs"));

pub(super) fn text(name: &str) -> Option<&'static str> {
    FILES.iter().find(|file| file.name == name).map(|file| file.text)
}
