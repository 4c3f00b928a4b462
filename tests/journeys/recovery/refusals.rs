//! Tests that a restore from incomplete or damaged backups fails, names the cause, and changes nothing.

use std::fs;

use super::site::OperatorShell;
use crate::support::machine;

/// Creates a data directory `data`, a full backup `1.usher`, and incremental backups `2.usher` to `4.usher`.
/// Each backup but the last adds one opening, in a different partition.
async fn shell_with_backups() -> OperatorShell {
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    for (day, opening) in (1..).zip([Some("one"), Some("two"), Some("three"), None]) {
        if let Some(opening) = opening {
            usher.api_client(opening).schedule_in(3_000, 4, 4).await;
        }
        let since = if day == 1 { String::new() } else { format!("--since {}.usher", day - 1) };
        site.run(&format!("usher log copy --from data --to {day}.usher {since}"));
    }
    usher.stop().await;
    site
}

fn copy_command(from: &str, to: &str) -> String {
    format!("usher log copy --from {from} --to {to}")
}

#[tokio::test]
async fn restore_refuses_backups_that_are_missing_out_of_order_or_from_another_log() {
    let _permit = machine::light_permit().await;
    let (mut site, other) = (shell_with_backups().await, shell_with_backups().await);
    let foreign = |file| other.path(file).display().to_string();
    site.assert_refuses(&copy_command("0.usher", "new"), "No such file");
    site.assert_refuses(&copy_command("2.usher", "new"), "are missing");
    site.run(&copy_command("1.usher", "new"));
    for later in ["3.usher", "4.usher"] {
        site.assert_refuses(&copy_command(later, "new"), "are missing");
    }
    for file in ["1.usher", "2.usher"] {
        site.assert_refuses(&copy_command(&foreign(file), "new"), "different logs");
        site.assert_refuses(
            &copy_command("data", &format!("5.usher --since {}", foreign(file))),
            "different logs",
        );
    }
    site.assert_refuses(&copy_command(&foreign("data"), "1.usher"), "different logs");
    site.assert_refuses(&copy_command(&foreign("1.usher"), "data --state-only"), "has the same log");
    site.assert_refuses(&copy_command("data", "2.usher"), "is an incremental backup");
    site.run(&copy_command("2.usher", "new"));
    site.assert_refuses(&copy_command("1.usher", "new"), "oldest first");
    for file in ["2.usher", "3.usher"] {
        site.run(&copy_command(file, "new"));
    }
    assert!(site.run(&copy_command("4.usher", "new")).contains("verified openings: 3"));

    site.run("rm -r data");
    site.start_serve().await.stop().await;
    site.assert_refuses(&copy_command("1.usher", "data"), "already been started");
}

#[tokio::test]
async fn a_backup_that_is_truncated_or_damaged_anywhere_is_refused() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backups().await;
    site.run("rm -r data");
    for file in ["1.usher", "2.usher"] {
        let whole = fs::read(site.path(file)).unwrap();
        let frames = (0..whole.len()).filter(|at| whole[*at..].starts_with(b"ushr"));
        for at in frames.flat_map(|at| [at, at + 45]).chain([whole.len() - 1]) {
            fs::write(site.path("bad.usher"), &whole[..at]).unwrap();
            site.assert_refuses(&copy_command("bad.usher", "data"), "truncated");
            fs::write(site.path("bad.usher"), &whole).unwrap();
            site.corrupt_file("bad.usher", at);
            site.assert_refuses(&copy_command("bad.usher", "data"), "damaged");
        }
        site.run(&copy_command(file, "data"));
    }
}
