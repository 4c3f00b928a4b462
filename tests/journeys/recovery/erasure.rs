//! Tests that a backup erases a subject key that was destroyed, and keeps one that was lost.

use std::fs;

use usher_testing::{OPERATOR_KEY, send_validated, until};
use uuid::Uuid;

use super::damage::{BACK_UP, positions_of, restore, shell_with_backup};
use super::site::OperatorShell;
use crate::releases::released::{released_dir, unpack_archive};
use crate::support::machine;

/// The text of the subject key of `concert`, in its file and in a backup.
const KEY: &str = "ConcertConcertConcertConcertConcertConcertA";
const DESTROY: &str = "usher subjects destroy --opening concert";
/// Leaves what the expiry of the key leaves: unlike the command, it does not change the key register.
const EXPIRE: &str = "touch data/subjects/concert.destroyed; rm data/subjects/concert.key";

fn copies_in_backup(site: &OperatorShell, key: &str) -> usize {
    positions_of(&fs::read(site.path("backup.usher")).unwrap(), key).len()
}

async fn close_concert(site: &mut OperatorShell) {
    let usher = site.start_serve().await;
    let url = format!("{}/v1/openings/concert/close", usher.command_process().url());
    let close = reqwest::Client::new().post(url).bearer_auth(OPERATOR_KEY);
    assert_eq!(send_validated(close.header("Idempotency-Key", Uuid::new_v4().to_string())).await.0, 200);
    usher.stop().await;
}

#[tokio::test]
async fn the_next_backup_erases_a_destroyed_key_in_place_and_keeps_the_others() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    site.run(&format!(
        "sed s/Concert/Gallery/g data/subjects/concert.key > data/subjects/gala.key; {BACK_UP}"
    ));
    site.assert_refuses(DESTROY, "has not closed");
    close_concert(&mut site).await;
    // A crash while a damaged backup was being replaced leaves a partial file.
    site.run("ln backup.usher same-file; cp backup.usher backup.usher.partial");
    assert_eq!(copies_in_backup(&site, KEY), 2);

    assert!(site.run(&format!("{DESTROY}; {BACK_UP}")).contains("erased the destroyed subject keys"));
    site.run(&format!("test backup.usher -ef same-file; if grep -r {KEY} .; then false; fi"));
    let next_run = site.run(BACK_UP);
    assert!(!next_run.contains("erased") && !next_run.contains("WARN"), "{next_run}");
    restore(&mut site);
    assert_eq!(site.run("ls restored/subjects"), "concert.destroyed\ngala.key\n");
}

#[tokio::test]
async fn a_lost_key_stays_in_the_backup_until_it_is_destroyed() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    site.run("rm -r data/subjects");

    assert!(site.run(BACK_UP).contains("the source has lost this opening's subject key"));
    restore(&mut site);
    site.run(&format!("grep -q {KEY} restored/subjects/concert.key"));

    site.assert_refuses(DESTROY, "add --force");
    close_concert(&mut site).await;
    assert!(!site.run(&format!("{DESTROY}; {BACK_UP}")).contains("has lost"));
    assert_eq!(copies_in_backup(&site, KEY), 0);
}

#[tokio::test]
async fn force_erases_the_lost_key_of_an_open_sale_but_refuses_a_mistyped_id() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    site.run("rm data/subjects/concert.key");

    site.assert_refuses("usher subjects destroy --opening consert --force", "has no subject key");
    site.run(&format!("{DESTROY} --force; {BACK_UP}"));
    assert_eq!(copies_in_backup(&site, KEY), 0);
}

#[tokio::test]
async fn a_following_copy_erases_an_expired_key_and_continues() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    let mut following = site.spawn(&format!("{BACK_UP} --follow"));
    following.logged("up to date").await;

    site.run(EXPIRE);
    until("the key to be erased", async || copies_in_backup(&site, KEY) == 0).await;
    let usher = site.start_serve().await;
    usher.api_client("festival").schedule_in(3_000, 4, 4).await;
    usher.stop().await;
    following.stop().await;

    assert_eq!(copies_in_backup(&site, KEY), 0);
    assert!(restore(&mut site).contains("verified openings: 3"));
}

#[tokio::test]
async fn a_power_failure_during_an_erasure_leaves_a_restorable_backup_and_the_next_run_finishes() {
    let _permit = machine::light_permit().await;
    let mut site = shell_with_backup().await;
    site.run(&format!("{BACK_UP}; {BACK_UP}"));
    let before = fs::read(site.path("backup.usher")).unwrap();
    site.run(&format!("{EXPIRE}; {BACK_UP}"));
    let after = fs::read(site.path("backup.usher")).unwrap();
    // The last trailer is written once the erasure is durable.
    let unfinished = &after[..*positions_of(&after, "ushr").last().unwrap()];
    let changed: Vec<usize> = (0..before.len()).filter(|at| before[*at] != after[*at]).collect();

    // Any of the changed bytes may have reached the disk: none, the first ones, the last ones, or scattered ones.
    let scattered: Vec<usize> = changed.iter().copied().step_by(2).collect();
    for unwritten in [&changed[..], &changed[4..], &changed[..4], &scattered, &[]] {
        let mut torn = unfinished.to_vec();
        unwritten.iter().for_each(|at| torn[*at] = before[*at]);
        fs::write(site.path("backup.usher"), torn).unwrap();

        assert!(restore(&mut site).contains("verified openings: 2"));
        assert_eq!(site.run("ls restored/subjects"), "concert.destroyed\n");
        site.run(BACK_UP);
        assert_eq!(copies_in_backup(&site, KEY), 0);
        assert!(restore(&mut site).contains("verified openings: 2"));
    }
}

#[tokio::test]
async fn backups_of_every_release_are_continued_erased_and_repaired() {
    let _permit = machine::light_permit().await;
    let releases =
        fs::read_dir(released_dir()).unwrap().map(|entry| entry.unwrap().path().join("backups.tar.gz"));

    for archive in releases.filter(|archive| archive.exists()) {
        let mut site = OperatorShell::new();
        unpack_archive(&archive, &site.path(""));
        site.run("for file in full incremental; do usher log copy --from $file.usher --to data; done");
        let key = site.run("tr -- -_ +/ < data/subjects/claims.key");
        site.run("cp incremental.usher old.usher");

        site.run("usher subjects destroy --opening claims --force");
        site.run("usher log copy --from data --to incremental.usher --since full.usher");
        site.run(&format!(
            "grep -qF '{key}' old.usher; if grep -F '{key}' incremental.usher; then false; fi"
        ));
        site.run("for file in full incremental; do usher log copy --from $file.usher --to chain; done");

        site.run("mv full.usher backup.usher");
        site.corrupt_file("backup.usher", 70);
        assert!(site.run(BACK_UP).contains("replaced the damaged backup"), "{archive:?}");
        restore(&mut site);
        site.run("diff <(usher events --log restored | sort) <(usher events --log chain | sort)");
    }
}
