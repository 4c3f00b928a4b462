//! Rotating keys at runtime through the secret files named in the settings.

use std::path::Path;
use std::time::{Duration, Instant};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, Wait};
use uuid::Uuid;

use crate::support::machine;

/// How long a new key may take to come into effect.
const ROTATION_TIMEOUT: Duration = Duration::from_secs(120);
const NEW_OPERATOR_KEY: &str = "a-new-key-a-new-key-a-new-key-a-new-key";

/// Replaces a secret file atomically, as secret managers do.
fn write_secret(directory: &Path, name: &str, content: &str) {
    let new = directory.join("new");
    std::fs::write(&new, content).unwrap();
    std::fs::rename(new, directory.join(name)).unwrap();
}

/// A key ring for signing passes, with the given key ids.
fn pass_key_ring(ids: &[&str]) -> String {
    let secret = |id: &str| BASE64_URL_SAFE_NO_PAD.encode(id.repeat(32));
    json!(ids.iter().map(|id| json!({"id": id, "secret": secret(id)})).collect::<Vec<_>>()).to_string()
}

/// The id of the key that signed a pass.
fn signing_key_id(pass: &str) -> Value {
    let header = BASE64_URL_SAFE_NO_PAD.decode(pass.split('.').next().unwrap()).unwrap();
    serde_json::from_slice::<Value>(&header).unwrap()["kid"].clone()
}

#[tokio::test]
async fn keys_rotate_at_runtime_and_old_ones_work_while_in_the_key_ring() {
    let _permit = machine::light_permit().await;
    let secrets = tempfile::tempdir().unwrap();
    write_secret(secrets.path(), "operator", OPERATOR_KEY);
    write_secret(secrets.path(), "passes", &pass_key_ring(&["a"]));
    let file = |name: &str| format!("{{file = \"{}\"}}", secrets.path().join(name).display());
    let settings = [
        ("USHER_DATA__DIR", secrets.path().join("data").display().to_string()),
        ("USHER_AUTH__OPERATOR_KEY", file("operator")),
        ("USHER_PASS__KEYS", file("passes")),
        ("USHER_SECRETS__RENEW_EVERY_S", "1".to_owned()),
    ];
    let usher = Process::start(&["serve"], &settings.map(|(name, value)| (name.to_owned(), value)));
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    doors.schedule(10, 10).await;
    let visitor = Visitor::new();
    visitor.join(&doors).await;
    let early = visitor.enter(&doors).await.body["pass"].as_str().unwrap().to_owned();
    assert_eq!(signing_key_id(&early), "a");

    write_secret(secrets.path(), "passes", &pass_key_ring(&["b", "a"]));
    let begun = Instant::now();
    while signing_key_id(visitor.enter(&doors).await.body["pass"].as_str().unwrap()) != "b" {
        assert!(begun.elapsed() < ROTATION_TIMEOUT, "{}", usher.output());
    }
    let seat = json!({"showing": "evening", "seats": ["S1"]});
    let held = doors.command(Method::PUT, &format!("/holds/{}", Uuid::new_v4()), &early, Some(seat)).await;
    assert_eq!(held.status, 201, "{held:?}");

    write_secret(secrets.path(), "operator", NEW_OPERATOR_KEY);
    let policy = json!({"max_seats": 3});
    let accepted = async || {
        let response = doors.patch("/policy", NEW_OPERATOR_KEY, policy.clone()).await;
        if response.status == 200 { Ok(()) } else { Err(response) }
    };
    Wait::up_to(ROTATION_TIMEOUT).until("the new key to be accepted", accepted).await;
    assert_eq!(doors.patch("/policy", OPERATOR_KEY, policy.clone()).await.status, 401);
}
