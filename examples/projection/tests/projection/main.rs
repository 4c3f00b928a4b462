//! Runs the example as docs/audit/rust.md does, on an extract that release 0.3.0 wrote.

#![allow(clippy::unwrap_used)]

mod sale;
mod supported_items;

use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::sale::{OPENING, Sale};

const EXTRACT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/samples/extract.usher");

fn run_example(log: &str, opening: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_projection")).args([log, opening]).output().unwrap()
}

#[test]
fn prints_the_counts_that_the_guide_shows() {
    let output = run_example(EXTRACT, "fares");
    assert!(output.status.success(), "{output:?}");
    let printed = String::from_utf8(output.stdout).unwrap();
    assert!(
        include_str!("../../../../docs/audit/rust.md").contains(&format!("```json\n{printed}```")),
        "{printed}"
    );
}

#[test]
fn exchanged_seats_do_not_count_as_cancelled() {
    let output = run_example(Sale::with_exchange().directory(), OPENING);

    let counts: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(counts, json!({"evening": {"booked": 3, "cancelled": 0, "exchanged": 2, "abandoned": 0}}));
}

#[test]
fn fails_without_output_if_the_log_lacks_the_opening() {
    let output = run_example(EXTRACT, "other");
    assert!(!output.status.success() && output.stdout.is_empty(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("no events of opening `other`"), "{output:?}");
}
