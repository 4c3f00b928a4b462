//! Rebuilds the crate when a migration is added; by itself, Cargo tracks only the existing files.

fn main() {
    println!("cargo::rerun-if-changed=../migrations");
}
