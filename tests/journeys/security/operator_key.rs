//! Tests of the operator key that `serve` generates.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

use serde_json::json;
use usher_testing::{OPERATOR_KEY, Process, binary, send_validated};

use crate::support::machine;

async fn serve(data: &Path, settings: &[(&str, &str)]) -> Process {
    let data = data.display().to_string();
    let common = [("USHER_DATA__DIR", data.as_str()), ("USHER_LOG__PARTITIONS", "1")];
    let settings = common.iter().chain(settings).map(|&(name, value)| (name.to_owned(), value.to_owned()));

    let usher = Process::start(&["serve"], &Vec::from_iter(settings));
    usher.ready().await;
    usher
}

fn printed_key(usher: &Process) -> Option<String> {
    usher.output().split_whitespace().find(|word| word.starts_with("usher_op_")).map(str::to_owned)
}

async fn signs_in(usher: &Process, key: &str) -> bool {
    let request = reqwest::Client::new().get(format!("{}/v1/keys", usher.url()));
    send_validated(request.bearer_auth(key)).await.0 == 200
}

fn copy_log(dir: &Path, options: &str) {
    let mut command = Command::new(binary());
    command.env_clear().current_dir(dir).args(["log", "copy"]).args(options.split(' '));
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[tokio::test]
async fn a_key_whose_hash_was_deleted_before_another_was_configured_stays_refused_after_a_restore() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let data = dir.path().join("data");
    let generated = printed_key(&serve(&data, &[]).await).unwrap();
    copy_log(dir.path(), "--from data --to backup.usher");

    fs::remove_file(data.join("operator.sha256")).unwrap();
    serve(&data, &[("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)]).await;
    copy_log(dir.path(), "--from data --to backup.usher");
    copy_log(dir.path(), "--from backup.usher --to restored");
    copy_log(dir.path(), "--from backup.usher --to data --state-only");

    for data in [data, dir.path().join("restored")] {
        let usher = serve(&data, &[]).await;
        assert!(!signs_in(&usher, &generated).await, "a replaced key must stay refused");
        assert!(signs_in(&usher, &printed_key(&usher).unwrap()).await);
    }
}

#[tokio::test]
async fn restoring_lost_files_from_an_older_backup_brings_back_the_newest_generated_key() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let data = dir.path().join("data");
    let first = printed_key(&serve(&data, &[]).await).unwrap();
    copy_log(dir.path(), "--from data --to backup.usher");

    fs::remove_file(data.join("operator.sha256")).unwrap();
    let mut usher = serve(&data, &[]).await;
    let second = printed_key(&usher).unwrap();
    usher.stop().await;

    for lost in [&["operator.sha256"][..], &["operator.sha256", "keys.json"]] {
        lost.iter().for_each(|file| fs::remove_file(data.join(file)).unwrap());
        copy_log(dir.path(), "--from backup.usher --to data --state-only");

        let usher = serve(&data, &[]).await;
        assert!(!signs_in(&usher, &first).await, "a replaced key must stay refused without {lost:?}");
        assert!(signs_in(&usher, &second).await, "its successor must work without {lost:?}");
    }
}

#[tokio::test]
async fn a_different_operator_key_in_the_settings_retires_the_generated_one_for_good() {
    let _permit = machine::light_permit().await;
    let data = tempfile::tempdir().unwrap();
    let data = data.path();
    let generated = printed_key(&serve(data, &[]).await).unwrap();
    let hash = fs::read(data.join("operator.sha256")).unwrap();

    let usher = serve(data, &[("USHER_AUTH__OPERATOR_KEY", &generated)]).await;
    assert!(signs_in(&usher, &generated).await, "copying the key into the settings must not retire it");
    drop(usher);

    let usher = serve(data, &[("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)]).await;
    assert!(signs_in(&usher, OPERATOR_KEY).await && !signs_in(&usher, &generated).await);
    drop(usher);

    // The second time, the old hash has come back from a backup.
    for _ in 0..2 {
        let usher = serve(data, &[]).await;
        assert!(!signs_in(&usher, &generated).await, "a retired key must stay refused");
        assert!(signs_in(&usher, &printed_key(&usher).unwrap()).await);
        fs::write(data.join("operator.sha256"), &hash).unwrap();
    }
}

#[tokio::test]
async fn a_generated_key_that_staff_revoked_gets_no_successor() {
    let _permit = machine::light_permit().await;
    let data = tempfile::tempdir().unwrap();
    let usher = serve(data.path(), &[]).await;
    let client = reqwest::Client::new();
    let keys = format!("{}/v1/keys", usher.url());

    let create = client.post(&keys).json(&json!({"name": "chief", "role": "operator"}));
    let (_, created) = send_validated(create.bearer_auth(printed_key(&usher).unwrap())).await;
    let chief = created["key"].as_str().unwrap();
    assert_eq!(send_validated(client.delete(format!("{keys}/operator")).bearer_auth(chief)).await.0, 200);
    drop(usher);

    let usher = serve(data.path(), &[]).await;
    assert_eq!(printed_key(&usher), None);
    assert!(signs_in(&usher, chief).await);
}

#[tokio::test]
async fn a_key_that_must_not_be_printed_is_in_a_private_file_until_it_is_replaced() {
    let _permit = machine::light_permit().await;
    let data = tempfile::tempdir().unwrap();
    let file = data.path().join("operator.key");
    let unprinted = ("USHER_AUTH__PRINT_GENERATED_KEY", "false");
    assert!(include_str!("../../../packaging/usher.service").contains(&format!("{}=false", unprinted.0)));

    for _ in 0..2 {
        let usher = serve(data.path(), &[unprinted]).await;
        usher.logged(&format!("key in {}", file.display())).await;
        assert_eq!(printed_key(&usher), None);
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
        assert!(signs_in(&usher, fs::read_to_string(&file).unwrap().trim()).await);
    }

    serve(data.path(), &[unprinted, ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)]).await;
    assert!(!file.exists(), "a retired key's file must be deleted");
}
