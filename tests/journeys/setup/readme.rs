//! Runs the documentation's shell commands exactly as written.

use std::process::{Command, Stdio};

use serde_json::Value;
use usher_testing::{OPERATOR_KEY, Process};

use crate::support::machine;

/// Returns the fenced shell blocks in a section of `page`.
pub(crate) fn shell_blocks(page: &str, section: &str) -> Vec<String> {
    let file = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(page);
    let page = std::fs::read_to_string(file).expect("cannot read the Markdown page");
    let begin =
        page.find(&format!("\n## {section}\n")).expect("the page must have the requested section") + 1;
    let text = &page[begin..];
    let text = &text[..text[1..].find("\n## ").map_or(text.len(), |end| end + 1)];
    let fenced = |part: &str| part.split_once("\n```").map(|(lines, _)| lines.to_owned());
    text.split("```sh\n").skip(1).map(|part| fenced(part).expect("every code fence must be closed")).collect()
}

/// Runs a shell script, and returns its stdout.
pub(crate) fn run_shell(lines: &str, environment: &[(&str, &str)]) -> String {
    let child = Command::new("bash")
        .args(["-euo", "pipefail", "-c", lines])
        .envs(environment.iter().copied())
        .stdin(Stdio::null())
        .output()
        .expect("cannot run bash");
    let (stdout, stderr) = (String::from_utf8_lossy(&child.stdout), String::from_utf8_lossy(&child.stderr));
    assert!(child.status.success(), "script failed:\n{lines}\n--- stdout: {stdout}\n--- stderr: {stderr}");
    stdout.into_owned()
}

/// The tutorial's section that needs only the API.
pub(crate) const TUTORIAL_PURCHASE: &str = "From the queue to two seats";

/// Runs `sections` of the tutorial against `url`, after the shell line `setup`. They must move up the
/// queue, and book G7 and G8.
pub(crate) fn run_tutorial(setup: &str, sections: &[&str], url: &str) -> String {
    let blocks = sections.iter().flat_map(|section| shell_blocks("docs/start/booking.md", section));
    let lines = Vec::from_iter(blocks).join("\n");
    let written = "URL=http://127.0.0.1:8080";
    assert!(lines.contains(written), "{lines}");

    let script = format!("{setup}\n{}", lines.replace(written, &format!("URL={url}")));
    let output = tokio::task::block_in_place(|| run_shell(&script, &[]));

    let documents: Vec<Value> = output.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    let positions = Vec::from_iter(documents.iter().filter_map(|document| document["position"].as_u64()));
    assert_eq!(positions, [3, 2, 1], "{output}");

    let g7 = documents.iter().filter(|document| document["seat"] == "G7");
    assert_eq!(Vec::from_iter(g7.map(|seat| &seat["state"])), ["free", "held", "booked"], "{output}");
    let booked = output.lines().find(|line| line.contains(r#""state":"booked""#));
    assert!(booked.is_some_and(|line| line.contains(r#""seats":["G7","G8"]"#)), "{output}");
    output
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tutorial_books_seats_g7_and_g8_on_serve() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let settings = [
        ("USHER_DATA__DIR".to_owned(), dir.path().display().to_string()),
        ("USHER_AUTH__OPERATOR_KEY".to_owned(), OPERATOR_KEY.to_owned()),
    ];
    let usher = Process::start(&["serve", "--sample"], &settings);
    usher.ready().await;
    run_tutorial(&format!("USHER_AUTH__OPERATOR_KEY={OPERATOR_KEY}"), &[TUTORIAL_PURCHASE], &usher.url());
}
