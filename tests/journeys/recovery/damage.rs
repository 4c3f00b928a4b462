//! Tests that a backup that succeeds can be restored, and that one that fails leaves the earlier backup usable.

use std::fs;

use super::site::OperatorShell;
use crate::support::machine;

pub(super) const BACK_UP: &str = "usher log copy --from data --to backup.usher";
/// The offset of a byte in the first frame of a log file.
const EARLY_BYTE: usize = 70;
/// Gives the opening `concert` a subject key, as a visitor's first claim would.
const CREATE_KEY: &str =
    "mkdir -p data/subjects; echo ConcertConcertConcertConcertConcertConcertA > data/subjects/concert.key";

/// Creates `data` and `backup.usher`. The first run copied `concert`, and the second its key. `gala` is not copied yet.
pub(super) async fn shell_with_backup() -> OperatorShell {
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    usher.api_client("concert").schedule_in(3_000, 4, 4).await;
    site.run(&format!("{BACK_UP}; {CREATE_KEY}; {BACK_UP}"));
    usher.api_client("gala").schedule_in(3_000, 4, 4).await;
    usher.stop().await;
    site
}

/// Restores `backup.usher` into a new directory `restored`, and returns what the restore printed.
pub(super) fn restore(site: &mut OperatorShell) -> String {
    site.run("rm -rf restored; usher log copy --from backup.usher --to restored")
}

pub(super) fn positions_of(bytes: &[u8], text: &str) -> Vec<usize> {
    (0..bytes.len()).filter(|at| bytes[*at..].starts_with(text.as_bytes())).collect()
}

#[tokio::test]
async fn a_backup_that_is_damaged_anywhere_is_repaired_by_the_next_run() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    let whole = fs::read(site.path("backup.usher")).unwrap();
    let in_each_frame = positions_of(&whole, "ushr").into_iter().map(|at| at + 45);

    for at in in_each_frame.chain([0, 16, 23, whole.len() - 1]) {
        fs::write(site.path("backup.usher"), &whole).unwrap();
        site.corrupt_file("backup.usher", at);
        assert!(site.run(BACK_UP).contains("check its disk"), "byte {at}");
        assert!(restore(&mut site).contains("verified openings: 2"), "byte {at}");
    }
}

#[tokio::test]
async fn a_backup_that_is_cut_within_its_header_is_replaced_but_an_unrelated_file_is_not() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;

    for length in [3, 15, 16] {
        site.run(&format!("truncate --size {length} backup.usher; {BACK_UP}"));
        assert!(restore(&mut site).contains("verified openings: 2"), "{length} bytes");
    }

    site.run("echo usher > backup.usher");
    site.assert_refuses(BACK_UP, "not an usher log");
}

#[tokio::test]
async fn a_damaged_generated_key_fails_the_backup_which_keeps_the_good_one() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::new();
    site.start_serve().await.stop().await;
    site.run(BACK_UP);

    for (file, text) in [("draw.key", ""), ("pass.key", "?"), ("receipt.key", "?"), ("operator.sha256", "?")]
    {
        site.run(&format!("mv data/{file} good; printf '{text}' > data/{file}"));
        for command in [BACK_UP, "timeout 30 usher serve --listen 127.0.0.1:0"] {
            let printed = site.run(&format!("{command} || echo \"exit code $?\""));
            assert!(
                printed.contains(&format!("data/{file}")) && printed.contains("exit code 1\n"),
                "{printed}"
            );
        }

        site.run(&format!("rm data/{file}; usher log copy --from backup.usher --to data --state-only"));
        site.run(&format!("cmp good data/{file}"));
    }
}

#[tokio::test]
async fn a_replaced_backup_keeps_its_link_its_permissions_and_a_key_that_the_source_has_lost() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    site.run("mv data/subjects lost; mv backup.usher disk.usher; ln -s disk.usher backup.usher; chmod 640 disk.usher");
    site.corrupt_file("disk.usher", EARLY_BYTE);

    assert!(site.run(BACK_UP).contains("replaced the damaged backup"));
    assert_eq!(site.run("test -L backup.usher; stat --format '%n %a' disk.usher*"), "disk.usher 640\n");
    assert!(site.run(BACK_UP).contains("checked for damage: 100%"));
    restore(&mut site);
    site.run("grep -qf lost/concert.key restored/subjects/concert.key");
}

#[tokio::test]
async fn a_damaged_backup_is_kept_unless_the_source_has_all_its_records() {
    let _permit = machine::light_permit().await;
    let (mut site, other) = (shell_with_backup().await, shell_with_backup().await);
    restore(&mut site);
    site.run(BACK_UP);
    site.corrupt_file("data/log.usher", EARLY_BYTE);
    let whole = fs::read(site.path("backup.usher")).unwrap();

    // The second damage is in the only record that `restored` lacks.
    for at in [EARLY_BYTE, positions_of(&whole, "gala")[0]] {
        fs::write(site.path("backup.usher"), &whole).unwrap();
        site.corrupt_file("backup.usher", at);
        for source in ["restored", "data", other.path("data").to_str().unwrap()] {
            let back_up = format!("usher log copy --from {source} --to backup.usher");
            site.assert_refuses(&back_up, "could not be replaced");
        }
    }
}

#[tokio::test]
async fn a_damaged_incremental_backup_is_replaced_but_a_damaged_predecessor_is_refused() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    let back_up = "usher log copy --from data --to tuesday.usher --since backup.usher";
    site.run(back_up);
    site.corrupt_file("tuesday.usher", EARLY_BYTE);

    assert!(site.run(back_up).contains("replaced the damaged backup"));
    restore(&mut site);
    assert!(site.run("usher log copy --from tuesday.usher --to restored").contains("verified openings: 2"));

    site.corrupt_file("backup.usher", EARLY_BYTE);
    site.assert_refuses(&back_up.replace("tuesday", "wednesday"), "take a new full backup");
}

#[tokio::test]
async fn a_full_disk_leaves_the_backup_as_it_was() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    let usher = site.start_serve().await;
    usher.api_client("festival").schedule_in(3_000, 2_000, 4).await;
    usher.stop().await;
    // The limit lets a part of the new records through.
    let limit_kib = fs::metadata(site.path("backup.usher")).unwrap().len().div_ceil(4_096) * 4 + 4;
    let on_full_disk = format!("trap '' XFSZ; ulimit -f {limit_kib}; {BACK_UP}");

    site.assert_refuses(&on_full_disk, "cannot be written");
    assert!(restore(&mut site).contains("verified openings: 1"));

    site.corrupt_file("backup.usher", EARLY_BYTE);
    site.assert_refuses(&on_full_disk, "could not be replaced");
    site.run(BACK_UP);
    assert!(restore(&mut site).contains("verified openings: 3"));
}

#[tokio::test]
async fn a_backup_that_cannot_read_keys_or_webhooks_copies_the_rest_and_fails() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    site.run("cp data/subjects/concert.key data/subjects/gala.key");

    for file in ["keys.json", "subjects/concert.key", "webhooks.redb"] {
        site.run(&format!(
            "rm -rf broken; cp -r data broken; echo '?' > broken/{file}; cp backup.usher before"
        ));
        let printed = site.run("usher log copy --from broken --to backup.usher || echo \"exit code $?\"");
        let name = file.trim_start_matches("subjects/");
        assert!(printed.contains(name) && printed.contains("exit code 1"), "{printed}");
        assert!(!printed.contains("has lost"), "{printed}");

        let restored = restore(&mut site);
        assert!(
            restored.contains("verified openings: 2") && restored.contains("subject keys: 2"),
            "{restored}"
        );
        site.run("mv before backup.usher");
        site.assert_refuses("usher log copy --from broken --to moved", name);
    }

    let printed = site.run("usher log copy --from data/log.usher --to bare.usher || echo \"exit code $?\"");
    assert!(printed.contains("is a bare log") && printed.contains("exit code 1"), "{printed}");
}
