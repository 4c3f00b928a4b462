//! Runs the example as docs/audit/rust.md does, on an extract that release 0.3.0 wrote.

#![allow(clippy::unwrap_used)]

mod sale;
mod supported_items;

use std::process::{Command, Output};

const EXTRACT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/samples/extract.usher");

fn run_example(opening: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_projection")).args([EXTRACT, opening]).output().unwrap()
}

#[test]
fn prints_the_counts_that_the_guide_shows() {
    let output = run_example("fares");
    assert!(output.status.success(), "{output:?}");
    let printed = String::from_utf8(output.stdout).unwrap();
    assert!(
        include_str!("../../../../docs/audit/rust.md").contains(&format!("```json\n{printed}```")),
        "{printed}"
    );
}

#[test]
fn fails_without_output_if_the_log_lacks_the_opening() {
    let output = run_example("other");
    assert!(!output.status.success() && output.stdout.is_empty(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("no events of opening `other`"), "{output:?}");
}
