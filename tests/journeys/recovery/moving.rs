//! Copying a log to Kafka during a sale, and to and from a backup.

use std::fs;
use std::path::Path;

use serde_json::json;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, succeeds};
use uuid::Uuid;

use crate::releases::released::{assert_scenario_continues, claim_issuer_setting, record_scenario};
use crate::support::machine;
use crate::support::servers::Deployment;
use crate::support::shop::WebhookReceiver;

type Environment = Vec<(String, String)>;

/// Runs `usher log copy`. Returns its output and whether it succeeded.
async fn run_log_copy(environment: &Environment, from: &str, to: &str, more: &[&str]) -> (String, bool) {
    let words = [&["log", "copy", "--from", from, "--to", to], more].concat();
    let mut copying = Process::start(&words, environment);
    let code = copying.exited().await;
    (copying.output(), code == Some(0))
}

async fn copy_successfully(environment: &Environment, from: &str, to: &str) -> String {
    let (output, succeeded) = run_log_copy(environment, from, to, &[]).await;
    assert!(succeeded, "{output}");
    output
}

fn time_of_newest_record(output: &str) -> &str {
    let line = output.lines().find_map(|line| line.split_once("the newest record is from "));
    line.unwrap_or_else(|| panic!("the copy printed no time: {output}")).1
}

fn setting(name: &str, value: impl ToString) -> (String, String) {
    (name.to_owned(), value.to_string())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_opening_continues_after_migrating_from_serve_to_kafka() {
    let _permit = machine::light_permit().await;
    let (shop, dir) = (WebhookReceiver::start().await, tempfile::tempdir().unwrap());
    shop.refuse();
    let data = dir.path().join("data").display().to_string();
    let mut deployment = Deployment::with_empty_database().await;
    deployment.environment.extend([
        shop.receiver_setting(),
        claim_issuer_setting(dir.path()),
        setting("USHER_DATA__DIR", &data),
    ]);
    succeeds(&["migrate"], &deployment.environment).await;

    let mut one = Process::start(&["serve"], &deployment.environment);
    one.ready().await;
    let old_client = |opening: &str| ApiClient::new(vec![one.url()], one.url(), opening);
    let recorded = record_scenario(old_client).await;
    copy_successfully(&deployment.environment, &data, "kafka").await;
    // A visitor holds a seat before the migration and pays after it.
    let (visitor, hold, second) = (Visitor::new(), Uuid::new_v4(), old_client("second"));
    second.schedule(10, 5).await;
    visitor.join(&second).await;
    visitor.enter(&second).await;
    let held = visitor.hold(&second, hold, &["S3"]).await;
    assert_eq!(held.status, 201, "{held:?}");
    one.stop().await;
    let moved = copy_successfully(&deployment.environment, &data, "kafka").await;

    // Operators reconcile payments from this time, so the move itself must not count as the newest record.
    let backup = dir.path().join("backup.usher").display().to_string();
    let backed_up = copy_successfully(&deployment.environment, "kafka", &backup).await;
    assert_eq!(time_of_newest_record(&backed_up), time_of_newest_record(&moved));

    shop.accept();
    let roles =
        ["command", "projector", "query"].map(|role| Process::start(&[role], &deployment.environment));
    for role in &roles {
        role.ready().await;
    }
    let new_client = |opening: &str| ApiClient::new(vec![roles[0].url()], roles[2].url(), opening);
    new_client("second").caught_up(&held.as_of()).await;
    let booked = visitor.book(&new_client("second"), Uuid::new_v4(), hold).await;
    assert_eq!(booked.status, 201, "{booked:?}");
    assert_eq!(booked.body["seats"], json!(["S3"]), "{booked:?}");
    assert_scenario_continues(&recorded, new_client, &shop).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_restores_an_opening_after_disk_loss() {
    let _permit = machine::light_permit().await;
    let (shop, dir) = (WebhookReceiver::start().await, tempfile::tempdir().unwrap());
    shop.refuse();
    let [data, backup, again] =
        ["data", "backup.usher", "again"].map(|name| dir.path().join(name).display().to_string());
    let environment = |data: &str| -> Environment {
        vec![
            setting("USHER_DATA__DIR", data),
            setting("USHER_LOG__PARTITIONS", 4),
            setting("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY),
            shop.receiver_setting(),
            claim_issuer_setting(dir.path()),
        ]
    };
    let mut usher = Process::start(&["serve"], &environment(&data));
    usher.ready().await;
    let at = |usher: &Process, opening: &str| ApiClient::new(vec![usher.url()], usher.url(), opening);
    copy_successfully(&environment(&data), &data, &backup).await;
    let recorded = record_scenario(|opening| at(&usher, opening)).await;
    // Running the same command again copies only the new records.
    let output = copy_successfully(&environment(&data), &data, &backup).await;
    assert!(output.contains("records copied and verified"), "{output}");
    usher.kill();
    fs::remove_dir_all(&data).unwrap();

    copy_successfully(&environment(&again), &backup, &again).await;
    shop.accept();
    let usher = Process::start(&["serve"], &environment(&again));
    usher.ready().await;
    assert_eq!(super::resuming::resume_sales(&usher.url(), OPERATOR_KEY).await, 200);
    assert_scenario_continues(&recorded, |opening| at(&usher, opening), &shop).await;
}

#[tokio::test]
async fn a_following_copy_prints_the_time_of_its_last_record_when_it_stops() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let [data, standby, backup] =
        ["data", "standby", "backup.usher"].map(|name| dir.path().join(name).display().to_string());
    let environment = vec![
        setting("USHER_DATA__DIR", &data),
        setting("USHER_LOG__PARTITIONS", 4),
        setting("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY),
    ];
    let mut usher = Process::start(&["serve"], &environment);
    usher.ready().await;
    let mut following =
        Process::start(&["log", "copy", "--from", &data, "--to", &standby, "--follow"], &environment);
    following.logged("up to date").await;

    ApiClient::new(vec![usher.url()], usher.url(), "later").schedule(4, 4).await;
    usher.stop().await;
    following.stop().await;

    let followed = following.output();
    let (_, last_report) = followed.rsplit_once("records copied and verified").unwrap();
    let backed_up = copy_successfully(&environment, &standby, &backup).await;
    assert_eq!(time_of_newest_record(last_report), time_of_newest_record(&backed_up));
}

#[tokio::test]
async fn invalid_log_copy_prints_a_one_line_error_and_creates_no_files() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let [data, other] = ["data", "other"].map(|name| dir.path().join(name).display().to_string());
    let environment = |data: &str| -> Environment {
        vec![setting("USHER_DATA__DIR", data), setting("USHER_LOG__PARTITIONS", 4)]
    };
    let usher = [&data, &other].map(|data| Process::start(&["serve"], &environment(data)));
    for usher in &usher {
        usher.ready().await;
    }
    let picture = dir.path().join("picture.usher");
    fs::write(&picture, b"\x89PNG\r\n\x1a\n").unwrap();
    let picture = picture.display().to_string();
    for (from, to, more, output) in [
        (&*data, &*other, &[][..], "another process has"),
        ("nowhere", "copy.usher", &[], "nowhere/log.usher: No such file"),
        (&*picture, "copy.usher", &[], "not an usher log"),
        (&*data, &*picture, &[], "not an usher log"),
        (&*data, "kafka", &[], "kafka.brokers"),
        (&*data, "rest", &["--since", &*other], "--since writes a part of a log"),
    ] {
        let (log, succeeded) = run_log_copy(&environment(&data), from, to, more).await;
        assert!(!succeeded && log.contains(output), "{from} to {to}: {log}");
        assert_eq!(log.lines().count(), 1, "{log}");
    }
    drop(usher);
    let mut other = Process::start(&["serve"], &environment(&other));
    other.ready().await;
    other.stop().await;
    assert!(!Path::new("copy.usher").exists() && !Path::new("rest").exists());
}
