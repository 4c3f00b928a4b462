//! Rebuilds when anything under `web/` changes. Cargo tracks the files that are already embedded, but would
//! not notice a new one.

fn main() -> std::io::Result<()> {
    for entry in std::fs::read_dir("web")? {
        let path = entry?.path();
        if !path.ends_with("tests") {
            println!("cargo::rerun-if-changed={}", path.display());
        }
    }
    Ok(())
}
