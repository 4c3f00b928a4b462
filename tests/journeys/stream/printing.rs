//! Tests `usher events` on each kind of log file.

use std::path::Path;
use std::process::Stdio;

use serde_json::Value;
use tokio::io::{AsyncBufReadExt, BufReader};
use usher_testing::{ApiClient, LONG_LOBBY_S, Process, Visitor};

use crate::selling::embedded::environment;
use crate::support::events::{by_opening, events_command, parse_event, printed_events};
use crate::support::machine;

const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released");

/// Unpacks an archive of `tests/released` into `dir`, and returns the path of its member `name`.
fn unpack(archive: &str, dir: &Path, name: &str) -> String {
    let mut tar = std::process::Command::new("tar");
    assert!(
        tar.arg("-xzf").arg(format!("{RELEASED}/{archive}")).arg("-C").arg(dir).status().unwrap().success()
    );
    dir.join(name).display().to_string()
}

#[tokio::test]
async fn events_printed_from_every_releases_log_include_bookings_and_ascend_by_sequence() {
    for release in std::fs::read_dir(RELEASED).unwrap() {
        let (dir, release) = (tempfile::tempdir().unwrap(), release.unwrap().file_name());
        let data = unpack(&format!("{}/serve.tar.gz", release.display()), dir.path(), "data");
        let events = printed_events(&["--log", &data], &[]).await;
        assert!(events.iter().any(|event| event["type"] == "booking.confirmed"), "{release:?}");
        for (opening, events) in by_opening(&events) {
            assert!(events.is_sorted_by(|a, b| a["sequence"].as_str() < b["sequence"].as_str()), "{opening}");
            let alone = printed_events(&["--log", &data, "--opening", opening], &[]).await;
            assert_eq!(alone.iter().collect::<Vec<_>>(), events);
        }
    }
}

#[tokio::test]
async fn a_backup_and_an_extract_have_the_same_events_as_their_log() {
    let dir = tempfile::tempdir().unwrap();
    let data = unpack("3b93b69/serve.tar.gz", dir.path(), "data");
    let all = printed_events(&["--log", &data], &[]).await;
    let [backup, extract] =
        ["backup.usher", "extract.usher"].map(|name| dir.path().join(name).display().to_string());
    usher_testing::succeeds(&["log", "copy", "--from", &data, "--to", &backup], &[]).await;
    usher_testing::succeeds(
        &[
            "audit",
            "extract",
            "--log",
            &data,
            "--opening",
            "fares",
            "--to",
            &extract,
            "--include-valid-references",
        ],
        &[],
    )
    .await;

    assert_eq!(by_opening(&printed_events(&["--log", &backup], &[]).await), by_opening(&all));
    let extracted = printed_events(&["--log", &extract], &[]).await;
    assert_eq!(extracted.iter().collect::<Vec<_>>(), by_opening(&all)["fares"]);
}

#[tokio::test]
async fn invalid_arguments_or_an_incomplete_log_fail_with_an_exit_code_and_the_cause() {
    let dir = tempfile::tempdir().unwrap();
    let data = unpack("3b93b69/serve.tar.gz", dir.path(), "data");
    let incremental = unpack("3b93b69/backups.tar.gz", dir.path(), "incremental.usher");
    let cut = dir.path().join("cut.usher").display().to_string();
    usher_testing::succeeds(&["log", "copy", "--from", &data, "--to", &cut], &[]).await;
    let backup = std::fs::read(&cut).unwrap();
    std::fs::write(&cut, &backup[..backup.len() / 2]).unwrap();
    for (arguments, code, cause) in [
        (["--log", &data, "--opening", "unknown"].as_slice(), 2, "no records of opening `unknown`"),
        (&["--log", &data, "--after", "0.1,99.1"], 2, "no partition 99"),
        (&["--log", &data, "--after", "0.999999", "--follow"], 2, "before --after"),
        (&["--log", &incremental], 3, ""),
        (&["--log", &cut], 3, "later events are missing"),
    ] {
        let output = events_command(arguments, &[]).output().await.unwrap();
        let message = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(code) && message.contains(cause), "{arguments:?}: {message}");
    }
}

/// Starts `serve` on `dir`, lets `count` visitors join, and stops it.
async fn serve_joins(dir: &tempfile::TempDir, schedules: bool, count: usize) {
    let mut usher = Process::start(&["serve"], &environment(dir));
    usher.ready().await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    if schedules {
        api.schedule_in(LONG_LOBBY_S, 4, 1).await;
    }
    for _ in 0..count {
        Visitor::new().join(&api).await;
    }
    usher.stop().await;
}

#[tokio::test]
async fn continuing_from_a_cursor_skips_nothing_and_fails_if_a_restore_has_lost_its_event() {
    let _permit = machine::light_permit().await;
    let (original, restored) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let [original_dir, restored_dir] = [&original, &restored].map(|dir| dir.path().to_str().unwrap());
    serve_joins(&original, true, 2).await;
    usher_testing::succeeds(&["log", "copy", "--from", original_dir, "--to", restored_dir], &[]).await;
    let kept = printed_events(&["--log", restored_dir], &[]).await.len();
    serve_joins(&original, false, 3).await;
    serve_joins(&restored, false, 7).await;

    let all = printed_events(&["--log", restored_dir], &[]).await;
    for (index, event) in printed_events(&["--log", original_dir], &[]).await.iter().enumerate() {
        let arguments = ["--log", restored_dir, "--after", event["cursor"].as_str().unwrap()];
        if index < kept {
            let continued = printed_events(&arguments, &[]).await;
            assert!(
                all.ends_with(&continued) && continued.ends_with(&all[index + 1..]),
                "after event {index}"
            );
        } else {
            let output = events_command(&arguments, &[]).output().await.unwrap();
            let message = String::from_utf8_lossy(&output.stderr);
            assert!(output.status.code() == Some(2) && message.contains("was restored"), "{message}");
            assert!(output.stdout.is_empty());
        }
    }
}

#[tokio::test]
async fn following_after_a_responses_position_prints_only_later_events_until_the_pipe_closes() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    api.schedule_in(LONG_LOBBY_S, 4, 1).await;
    let after = Visitor::new().join(&api).await.as_of();
    let mut command = events_command(&["--after", &after, "--follow"], &environment(&dir));
    let mut follower = command.stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(follower.stdout.take().unwrap()).lines();
    for visitor in [Visitor::new(), Visitor::new()] {
        let position = visitor.join(&api).await.as_of();
        let line = tokio::time::timeout(std::time::Duration::from_mins(2), lines.next_line()).await;
        let event: Value = parse_event(line.unwrap().unwrap().unwrap().as_bytes());
        assert_eq!(event["subject"], format!("tickets/{}", visitor.ticket));
        assert_eq!(event["position"], position);
    }
    drop(lines);
    let exit = tokio::time::timeout(std::time::Duration::from_mins(2), follower.wait()).await;
    assert!(exit.unwrap().unwrap().success());
}
