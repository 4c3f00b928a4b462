//! Tests that an incremental backup reads only the source's new records, and completes an interrupted one.

use std::fs;

use super::BACKUP_DOC;
use super::site::{OperatorShell, shell_blocks};
use crate::support::machine;

/// The offset of a byte in the first frame of a log file.
const EARLY_BYTE: usize = 70;

#[tokio::test]
async fn a_backup_does_not_read_the_records_of_the_source_that_it_already_has() {
    let _permit = machine::light_permit().await;
    let [back_up, restore] = shell_blocks(BACKUP_DOC, "Full backups");
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    usher.api_client("old").schedule_in(3_000, 4, 4).await;
    site.run(&back_up);
    site.run("cp backup/usher.usher full.usher");
    usher.api_client("new").schedule_in(3_000, 4, 4).await;
    usher.stop().await;
    site.corrupt_file("data/log.usher", EARLY_BYTE);

    let since = "usher log copy --from data --to new.usher --since full.usher";
    assert!(site.run(&back_up).contains("verified openings: 1 (those that changed"));
    assert!(site.run(since).contains("verified openings: 1 (those that changed"));

    site.run("rm -r data; usher log copy --from full.usher --to chain");
    assert!(site.run(&restore).contains("verified openings: 2"));
    assert!(site.run("usher log copy --from new.usher --to chain").contains("verified openings: 2"));
}

#[tokio::test]
async fn a_backup_with_nothing_new_says_so_and_does_not_look_empty() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    assert!(site.run("usher log copy --from data --to empty.usher").contains("the log has no openings"));
    usher.api_client("concert").schedule_in(3_000, 4, 4).await;
    usher.stop().await;
    assert!(site.run("usher log copy --from data --to full.usher").contains("verified openings: 1\n"));

    for destination in ["full.usher", "1.usher --since full.usher", "2.usher --since 1.usher"] {
        let printed = site.run(&format!("usher log copy --from data --to {destination}"));
        assert!(printed.contains("no opening has changed since the earlier backup"), "{printed}");
        assert!(!printed.contains("verified openings"), "{printed}");
    }
}

#[tokio::test]
async fn a_backup_interrupted_at_any_point_is_completed_by_the_next_run() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let (usher, back_up) = (site.start_serve().await, "usher log copy --from data --to backup.usher");
    site.run(back_up);
    let first_run = fs::read(site.path("backup.usher")).unwrap().len();
    for opening in ["one", "two"] {
        usher.api_client(opening).schedule_in(3_000, 4, 4).await;
    }
    usher.stop().await;
    site.run(back_up);
    let expected = site.run("usher events --log data 2>/dev/null | sort");
    let whole = fs::read(site.path("backup.usher")).unwrap();
    let frames = (first_run..whole.len()).filter(|at| whole[*at..].starts_with(b"ushr"));
    for (end, is_inside_frame) in frames.flat_map(|at| [(at, false), (at + 45, true)]) {
        fs::write(site.path("backup.usher"), &whole[..end]).unwrap();
        let printed = site.run(back_up);
        assert!(
            !is_inside_frame || printed.contains("has been copied again"),
            "backup truncated at byte {end}: {printed}"
        );
        site.run("rm -rf restored; usher log copy --from backup.usher --to restored");
        assert_eq!(
            site.run("usher events --log restored 2>/dev/null | sort"),
            expected,
            "backup truncated at byte {end}"
        );
    }
}
