//! Cargo tracks the embedded migration files, but would not notice a new one.

fn main() {
    println!("cargo::rerun-if-changed=../migrations");
}
