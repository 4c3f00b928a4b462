//! Runs the documentation's shell commands exactly as written.

use std::process::{Command, Stdio};

use usher_testing::Process;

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

/// Runs the documented walkthrough from lobby to booking against the given addresses.
pub(crate) fn run_documented_walkthrough(commands: &str, queries: &str) -> String {
    let lines = shell_blocks("docs/integrate/http.md", "From the lobby to two seats").join("\n");
    let written = "COMMANDS=http://127.0.0.1:8080 QUERIES=http://127.0.0.1:8080";
    assert!(lines.contains(written), "{lines}");
    run_shell(&lines.replace(written, &format!("COMMANDS={commands} QUERIES={queries}")), &[])
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn documented_walkthrough_books_seats_g7_and_g8_on_serve() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let settings = [("USHER_DATA__DIR".to_owned(), dir.path().display().to_string())];
    let usher = Process::start(&["serve", "--sample"], &settings);
    usher.ready().await;
    let stdout = tokio::task::block_in_place(|| run_documented_walkthrough(&usher.url(), &usher.url()));
    assert!(stdout.lines().last().unwrap().contains(r#""state":"booked""#), "{stdout}");
    assert!(stdout.lines().last().unwrap().contains(r#""seats":["G7","G8"]"#), "{stdout}");
}
