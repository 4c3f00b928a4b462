//! Prepares the files in `web/` for `src/pages/embedded.rs`: rewrites their URLs, then bundles, minifies and compresses
//! them. Brotli's best quality takes seconds in an unoptimised build, which no start or request should wait for.

#[path = "src/pages/bundle.rs"]
mod bundle;
#[cfg(feature = "minify")]
#[path = "src/pages/minify.rs"]
mod minify;
#[path = "src/pages/module.rs"]
mod module;
#[path = "src/pages/styles.rs"]
mod styles;
#[path = "src/pages/urls.rs"]
mod urls;

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use brotli::enc::BrotliEncoderParams;

#[cfg(feature = "minify")]
use self::minify::minify;
use self::module::Files;

/// The folders of `web/`, except its tests.
const FOLDERS: [&str; 8] =
    ["console", "languages", "openings", "qr", "seats", "shared", "venues", "waiting-room"];
const PAGE_SCRIPTS: [&str; 3] = ["console/console.js", "openings/openings.js", WAITING_ROOM_SCRIPT];
const WAITING_ROOM_SCRIPT: &str = "waiting-room/waiting-room.js";
const WAITING_ROOM_PAGE: &str = "waiting-room/waiting-room.html";
/// The scripts that are not part of a bundle. They import nothing.
const STANDALONE_SCRIPTS: [&str; 5] = [
    "console/door-worker.js",
    "qr/decode.js",
    "seats/ticket-worker.js",
    "shared/file-retry.js",
    "waiting-room/notifier.js",
];
const BROTLI_QUALITY: i32 = 11;

fn main() -> Result<(), Box<dyn Error>> {
    let mut sources = Files::new();
    for folder in FOLDERS {
        println!("cargo::rerun-if-changed=web/{folder}");
        read_folder(folder, &mut sources)?;
    }
    let url_map = urls::UrlMap::new(sources.iter().map(|(path, text)| (path.as_str(), text.as_str())));
    let mut files = Files::new();
    for (path, text) in &sources {
        if files.insert(urls::served_name(path, text), url_map.rewrite(path, text)).is_some() {
            println!("cargo::error=web/{path} has the same URL as another file; rename one of them");
        }
    }

    let modules = files.clone();
    files.retain(|name, _| !name.ends_with(".js") || STANDALONE_SCRIPTS.contains(&name.as_str()));
    for entry in PAGE_SCRIPTS {
        match bundle::bundle(entry, &modules) {
            Ok(bundle::Bundle { script, parts }) => {
                if entry == WAITING_ROOM_SCRIPT {
                    files.entry(WAITING_ROOM_PAGE.to_owned()).and_modify(|html| list_parts(html, &parts));
                }
                files.insert(entry.to_owned(), script);
                files.extend(parts);
            }
            Err(error) => println!("cargo::error={error}"),
        }
    }

    for (name, text) in &mut files {
        if name.ends_with(".css") {
            *text = styles::compact(text);
        } else if name.ends_with(".html") {
            *text = text.lines().flat_map(|line| [line.trim_start(), "\n"]).collect();
        } else if name.ends_with(".js") {
            // The console labels some buttons with the names of their functions.
            match minify(text, name.starts_with("console/")) {
                Ok(minified) => *text = minified,
                Err(error) => println!("cargo::error={name}: {error}"),
            }
        }
    }

    Ok(write_table(&PathBuf::from(env::var("OUT_DIR")?), &files)?)
}

/// Only the files that a crowd downloads are worth the build time. The server compresses the others.
fn is_precompressed(name: &str) -> bool {
    !name.starts_with("console/")
        && (name.ends_with(".css") || name.starts_with("parts/") || PAGE_SCRIPTS.contains(&name))
}

/// `cargo usher` does not wait for the minifier to compile.
#[cfg(not(feature = "minify"))]
fn minify(source: &str, _keeps_function_names: bool) -> Result<String, String> {
    Ok(source.to_owned())
}

/// Links `parts` in a template, from which browsers download nothing. The ticket worker of every release stores what
/// the HTML links, so that a saved ticket opens offline.
fn list_parts(html: &mut String, parts: &Files) {
    let links: String = parts.keys().map(|name| format!("<link href=\"/web/{name}\">")).collect();
    *html = html.replace("</head>", &format!("<template>{links}</template>\n</head>"));
}

/// Adds the files in `folder` and its subfolders to `sources`, each under its path relative to `web/`.
fn read_folder(folder: &str, sources: &mut Files) -> io::Result<()> {
    for entry in fs::read_dir(Path::new("web").join(folder))? {
        let entry = entry?;
        let path = format!("{folder}/{}", entry.file_name().display());
        // Editors keep their locks and backups in hidden files.
        if path.contains("/.") {
            continue;
        }
        if entry.path().is_dir() {
            read_folder(&path, sources)?;
        } else if content_type(&path).is_some() {
            sources.insert(path, fs::read_to_string(entry.path())?);
        }
    }
    Ok(())
}

/// The name of the constant in `src/pages/embedded.rs` that holds a file's content type.
fn content_type(name: &str) -> Option<&'static str> {
    match name.rsplit('.').next()? {
        "html" => Some("HTML_CONTENT_TYPE"),
        "css" => Some("CSS_CONTENT_TYPE"),
        "js" => Some("JS_CONTENT_TYPE"),
        "svg" => Some("SVG_CONTENT_TYPE"),
        _ => None,
    }
}

/// Writes the served form of `files` into `folder`, and `table.rs`, a slice of `EmbeddedFile` that includes them.
fn write_table(folder: &Path, files: &Files) -> io::Result<()> {
    let mut rows = String::new();
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap_or(folder))?;
        fs::write(path, text)?;
        let brotli = if is_precompressed(name) {
            let compressed_name = format!("{name}.{BROTLI_QUALITY}.br");
            write_brotli(&folder.join(&compressed_name), text.as_bytes())?;
            format!("Some(include_bytes!({compressed_name:?}))")
        } else {
            "None".to_owned()
        };
        let content_type = content_type(name).unwrap_or_default();
        rows += &format!(
            "EmbeddedFile {{ name: {name:?}, content_type: {content_type}, text: include_str!({name:?}), \
             brotli: {brotli} }},\n"
        );
    }
    fs::write(folder.join("table.rs"), format!("&[\n{rows}]\n"))
}

/// Compresses `plain` into `path`, unless an earlier build already has, so that editing one file stays quick.
fn write_brotli(path: &Path, mut plain: &[u8]) -> io::Result<()> {
    let mut previous = Vec::new();
    let decoded =
        fs::File::open(path).and_then(|mut file| brotli::BrotliDecompress(&mut file, &mut previous));
    if decoded.is_ok() && previous == plain {
        return Ok(());
    }
    let parameters =
        BrotliEncoderParams { quality: BROTLI_QUALITY, size_hint: plain.len(), ..Default::default() };
    brotli::BrotliCompress(&mut plain, &mut fs::File::create(path)?, &parameters).map(drop)
}
