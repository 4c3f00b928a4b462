//! The documented backup and recovery procedures, extracted from the Markdown and executed.

mod added_partitions;
mod bad_record;
mod damage;
mod erasure;
mod incremental;
mod keys;
mod lost_records;
mod missing_views;
pub(crate) mod moving;
mod rebuild;
mod refusals;
pub(crate) mod restored_views;
mod resuming;
mod saved_positions;
pub(crate) mod second_region;
mod site;

use std::collections::BTreeSet;
use std::fs;

use usher_backup::inventory;
use usher_testing::until;

use self::site::{OperatorShell, shell_blocks};
use crate::failures::topic::TopicAdmin;
use crate::releases::released::{
    check_released_data_directory, released_dir, unpack_archive, unpack_data_directory,
};
use crate::support::machine;
use crate::support::servers::Deployment;

const BACKUP_DOC: &str = "docs/operate/backup.md";
const MOVING_DOC: &str = "docs/operate/moving.md";
const RECOVERY_DOC: &str = "docs/operate/recovery.md";
const TROUBLESHOOTING_DOC: &str = "docs/operate/troubleshooting.md";

/// Tables that need no backup, because `migrate`, the projector or `command_process` rebuilds them.
const CACHE_TABLES: &str = "
    _sqlx_migrations places stops acts log_ends rebuilds plans showings changed_seats holds bookings
    settlements seat_steps hall_steps hall_facts hall_upgrades refunds
    ticket_history operated archived_queues archived_tickets
    queue_summaries protected_partitions shown_names
    analytics.watermarks analytics.openings analytics.plans analytics.showings analytics.visitors
    analytics.holds analytics.sales analytics.refusals analytics.conflicts analytics.seat_events
    analytics.plan_seats analytics.changes analytics.marks analytics.outcome_marks analytics.statuses
    analytics.refunds analytics.check_ins analytics.halls analytics.withheld analytics.unpaid_bookings
    analytics.venue_payments analytics.exchanges analytics.till analytics.till_facts analytics.films analytics.key_till
    analytics.demand_venues analytics.demand_fans analytics.demand_showings analytics.demand_plans
    analytics.demand_policies analytics.demand_waits analytics.demand_calls
    directory_openings directory_halls directory_showings directory_payments directory_facts
    usher_snapshots.heads usher_snapshots.chunks";

#[tokio::test]
async fn every_database_table_is_backed_up_or_listed_as_rebuildable() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::for_deployment(&Deployment::with_empty_database().await);
    site.run("usher migrate");
    let tables =
        site.run(r#"psql "$USHER_POSTGRES__URL" -Atc 'SELECT relid::regclass FROM pg_stat_user_tables'"#);
    let backed_up = inventory::STATE_ITEMS.iter().flat_map(|item| item.tables).copied();
    let known: BTreeSet<_> = backed_up.chain(CACHE_TABLES.split_whitespace()).collect();
    assert_eq!(
        tables.lines().collect::<BTreeSet<_>>(),
        known,
        "add a new table to tools/backup/src/inventory.rs or CACHE_TABLES"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_data_file_is_backed_up_or_listed_as_rebuildable() {
    let _permit = machine::light_permit().await;
    let (mut site, release) = (OperatorShell::new(), released_dir().join("128acf0"));
    // This data directory has used every feature that stores something, except a generated operator key.
    let data = unpack_data_directory(&release, &site.path(""));
    check_released_data_directory(&release, &data).await;
    site.run("export USHER_LOG__PARTITIONS=4");
    site.start_serve().await.stop().await;
    for name in site.run("ls -A data").lines() {
        assert!(inventory::files().any(|known| known == name), "add {name} to tools/backup/src/inventory.rs");
    }
    site.run("usher log copy --from data --to all.usher; usher log copy --from all.usher --to restored");
    for item in inventory::STATE_ITEMS {
        assert!(site.path("restored").join(item.file).exists(), "{} is not restored", item.file);
    }
}

#[test]
fn backup_docs_have_only_the_shell_blocks_that_these_tests_execute() {
    assert_eq!(include_str!("../../docs/operate/backup.md").matches("```sh").count(), 9);
    assert_eq!(include_str!("../../docs/operate/moving.md").matches("```sh").count(), 4);
}

#[tokio::test]
async fn a_full_backup_restores_tickets_and_keys_and_repairs_lost_key_files() {
    let _permit = machine::light_permit().await;
    let [back_up, restore] = shell_blocks(BACKUP_DOC, "Full backups");
    let mut site = OperatorShell::new();
    let usher = site.start_serve().await;
    site.run(&back_up);
    site.verify_earlier_sales_and_sell(&usher).await;
    let backed_up = site.run(&back_up);
    drop(usher);
    site.run("rm -r data");
    let restored = site.run(&restore);
    let head = backed_up.lines().find(|line| line.contains("smoke-")).unwrap();
    assert!(restored.contains(head) && !restored.contains("WARN"), "{restored}");
    let usher = site.start_serve().await;
    site.verify_earlier_sales_and_sell(&usher).await;
    usher.stop().await;

    let [repair] = shell_blocks(BACKUP_DOC, "Restoring lost keys");
    site.run("find data -mindepth 1 ! -name log.usher -delete");
    site.run(&repair);
    let usher = site.start_serve().await;
    site.verify_earlier_sales_and_sell(&usher).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lost_state_is_restored_even_after_usher_has_started_without_it() {
    let _permit = machine::light_permit().await;
    let (mut site, release) = (OperatorShell::with_operator_key(), released_dir().join("128acf0"));
    let ([back_up, _], [repair]) =
        (shell_blocks(BACKUP_DOC, "Full backups"), shell_blocks(BACKUP_DOC, "Restoring lost keys"));
    let data = unpack_data_directory(&release, &site.path(""));
    site.run(&back_up);
    site.run("export USHER_LOG__PARTITIONS=4; find data -mindepth 1 ! -name log.usher -delete");
    site.export_setting(crate::support::shop::WebhookReceiver::start().await.receiver_setting());
    site.start_serve().await.stop().await;
    site.assert_refuses(&repair, "draw.key, probably generated after the loss");
    site.run("rm data/draw.key");
    site.run(&repair);
    check_released_data_directory(&release, &data).await;
}

#[tokio::test]
async fn incremental_backups_restore_in_order() {
    let _permit = machine::light_permit().await;
    let [monday, tuesday, restore] = shell_blocks(BACKUP_DOC, "Incremental backups");
    let mut site = OperatorShell::new();
    let usher = site.start_serve().await;
    for back_up in [monday, tuesday] {
        site.verify_earlier_sales_and_sell(&usher).await;
        site.run(&back_up);
    }
    drop(usher);
    site.run("rm -r data");
    site.run(&restore);
    let usher = site.start_serve().await;
    site.verify_earlier_sales_and_sell(&usher).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_from_release_128acf0_restore_and_warn_of_the_missing_receipt_key() {
    let _permit = machine::light_permit().await;
    let (mut site, release) = (OperatorShell::new(), released_dir().join("128acf0"));
    unpack_archive(&release.join("backups.tar.gz"), &site.path(""));
    site.run("mv full.usher monday.usher; mv incremental.usher tuesday.usher");
    site.assert_refuses("usher log copy --from tuesday.usher --to data", "are missing");
    let [_, _, restore] = shell_blocks(BACKUP_DOC, "Incremental backups");
    assert!(
        site.run(&restore.replace("--to data", "--to data --no-pause"))
            .contains("the copy has no receipt key")
    );
    let original = tempfile::tempdir().unwrap();
    fs::copy(
        unpack_data_directory(&release, original.path()).join("receipt.key"),
        site.path("data/receipt.key"),
    )
    .unwrap();
    check_released_data_directory(&release, &site.path("data")).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_from_release_3b93b69_restore_with_all_keys() {
    let _permit = machine::light_permit().await;
    let (mut site, release) = (OperatorShell::new(), released_dir().join("3b93b69"));
    unpack_archive(&release.join("backups.tar.gz"), &site.path(""));
    site.run("mv full.usher monday.usher; mv incremental.usher tuesday.usher");
    let [_, _, restore] = shell_blocks(BACKUP_DOC, "Incremental backups");
    site.run(&restore.replace("--to data", "--to data --no-pause"));
    check_released_data_directory(&release, &site.path("data")).await;
}

#[tokio::test]
async fn server_starts_from_a_standby_copy_and_from_a_salvaged_torn_log() {
    let _permit = machine::light_permit().await;
    let ([follow], [salvage]) =
        (shell_blocks(MOVING_DOC, "Continuous copies"), shell_blocks(BACKUP_DOC, "Damaged files"));
    let mut site = OperatorShell::new();
    let usher = site.start_serve().await;
    let mut following = site.spawn(&follow);
    until("the first backup", async || following.output().contains("up to date")).await;
    site.verify_earlier_sales_and_sell(&usher).await;
    usher.stop().await;
    following.stop().await;
    site.run("rm -r data; mv standby data");
    let usher = site.start_serve().await;
    usher.command_process().logged("sales are paused").await;
    site.expect_sales_pause();
    site.verify_earlier_sales_and_sell(&usher).await;
    usher.stop().await;

    // Start the server once more, and corrupt the takeover records that it appends, so that no sale is lost.
    let intact = fs::read(site.path("data/log.usher")).unwrap().iter().rposition(|byte| *byte != 0).unwrap();
    site.start_serve().await.stop().await;
    site.run("mv data copied-by-hand");
    site.corrupt_file("copied-by-hand/log.usher", intact + 50);
    site.assert_refuses(&salvage.replace("--up-to-tear", ""), "damaged at byte");
    assert!(site.run(&salvage).contains("copied only in part"));
    let usher = site.start_serve().await;
    site.verify_earlier_sales_and_sell(&usher).await;
}

#[tokio::test]
async fn tickets_and_keys_move_from_serve_to_kafka_and_back() {
    let _permit = machine::heavy_permit().await;
    let [bulk, rest, back] = shell_blocks(MOVING_DOC, "Moving from `serve` to Kafka");
    let (mut site, deployment) = (OperatorShell::new(), Deployment::with_empty_database().await);
    let usher = site.start_serve().await;
    site.use_servers(&deployment);
    site.run(&bulk);
    site.verify_earlier_sales_and_sell(&usher).await;
    usher.stop().await;
    site.run(&rest);
    site.run("rm -r data");
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
    roles.stop().await;
    site.run(&back);
    site.run("unset USHER_RECEIPT__KEYS");
    let usher = site.start_serve().await;
    site.verify_earlier_sales_and_sell(&usher).await;
}

#[tokio::test]
async fn deleted_topic_is_restored_onto_existing_views_or_empty_servers() {
    let _permit = machine::heavy_permit().await;
    let [back_up, restore] = shell_blocks(BACKUP_DOC, "Backing up Kafka");
    let deployment = Deployment::with_empty_database().await;
    let mut site = OperatorShell::for_deployment(&deployment);
    site.run("usher migrate");
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
    // Without the database, a backup has the records and fails. A standby follows without it on purpose.
    let without_database = "env USHER_POSTGRES__URL= usher log copy --from kafka --to backup/usher.usher";
    let printed = site.run(&format!("{without_database} || echo \"exit code $?\""));
    assert!(printed.contains("verified openings") && printed.contains("exit code 1"), "{printed}");
    let mut standby = site.spawn(&format!("{without_database} --follow"));
    standby.logged("up to date").await;
    standby.stop().await;

    site.run(&back_up);
    roles.api_client("after-the-backup").schedule(4, 4).await;
    let is_listed =
        async |roles: &site::RunningUsher| roles.api_client("after-the-backup").query("", "").await.status;
    until("the view to be ahead of the backup", async || is_listed(&roles).await == 200).await;
    roles.stop().await;
    TopicAdmin::new(&deployment).delete_topic().await;
    site.run(&restore);
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
    assert_eq!(is_listed(&roles).await, 404);

    site.run(&back_up);
    roles.stop().await;
    site.use_servers(&Deployment::with_empty_database().await);
    site.assert_refuses("usher log copy --from backup/usher.usher --to kafka", "usher migrate");
    site.assert_refuses(
        "USHER_POSTGRES__URL= usher log copy --from backup/usher.usher --to kafka",
        "set postgres.url",
    );
    site.run(&restore);
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
}

#[tokio::test]
async fn the_roles_recover_from_a_misconfigured_topic_and_lost_views() {
    let _permit = machine::heavy_permit().await;
    let deployment = Deployment::with_empty_database().await;
    let mut site = OperatorShell::for_deployment(&deployment);
    site.run("usher migrate");
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
    let [back_up, _] = shell_blocks(BACKUP_DOC, "Backing up Kafka");
    site.run(&back_up);
    let [dump, restore_dump, rebuild] = shell_blocks(RECOVERY_DOC, "The database is lost");
    site.run(&dump);
    let generations = r#"psql "$USHER_POSTGRES__URL" -Atc 'SELECT * FROM rebuilds ORDER BY 1, 2'"#;
    let generations_at_dump = site.run(generations);
    TopicAdmin::new(&deployment).change_settings(&[("retention.ms", "604800000")]).await;
    crate::failures::outages::wait_for_component_error(roles.command_process(), "topic").await;
    let [repair] = shell_blocks(TROUBLESHOOTING_DOC, "503 `log-endangered`");
    site.run(&repair);
    // The API key changes made during this sale are in the log, but not in the backup.
    site.verify_earlier_sales_and_sell(&roles).await;
    roles.stop().await;

    site.replace_database();
    site.run(&restore_dump);
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
    assert_eq!(site.run(generations), generations_at_dump, "the views must catch up without a rebuild");
    roles.stop().await;

    let [redis] = shell_blocks(RECOVERY_DOC, "Redis has lost keys");
    let [history] = shell_blocks("CHANGELOG.md", "Upgrading from 0.1.0");
    site.run(&redis);
    site.run(&history);
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
    roles.stop().await;

    site.replace_database();
    site.run(&rebuild);
    let roles = site.start_roles().await;
    site.verify_earlier_sales_and_sell(&roles).await;
}
