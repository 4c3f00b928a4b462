//! Tests that losing stored keys does not weaken security, and that changing the signing keys does not
//! invalidate issued tickets.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{OPERATOR_KEY, Process, Visitor, free_port, send_validated, until};
use uuid::Uuid;

use super::site::{OperatorShell, RunningUsher, shell_blocks};
use crate::failures::outages::wait_for_component_health;
use crate::releases::released::{CLAIM_OF_ANN, claim_issuer_setting, record_scenario};
use crate::support::machine;
use crate::support::servers::Deployment;

async fn http_status_with_key(instance: &Process, key: &str) -> u16 {
    let request = reqwest::Client::new().get(format!("{}/v1/vitals", instance.url()));
    send_validated(request.bearer_auth(key)).await.0
}

/// Revokes the configured operator key, and returns a newly created one.
async fn replace_operator_key(instance: &Process) -> String {
    let (client, keys) = (reqwest::Client::new(), format!("{}/v1/keys", instance.url()));
    let create =
        client.post(&keys).bearer_auth(OPERATOR_KEY).json(&json!({"name": "chief", "role": "operator"}));
    let (_, created) = send_validated(create).await;
    let chief = created["key"].as_str().unwrap();
    assert_eq!(send_validated(client.delete(format!("{keys}/operator")).bearer_auth(chief)).await.0, 200);
    chief.to_owned()
}

#[tokio::test]
async fn key_revocation_survives_an_unreachable_or_replaced_database() {
    let _permit = machine::heavy_permit().await;
    let mut site = OperatorShell::for_deployment(&Deployment::new().await);
    site.run("usher migrate");
    let roles = site.start_roles().await;
    let chief = replace_operator_key(roles.command_process()).await;
    roles.stop().await;
    assert!(site.run("usher audit keys").contains("chief revoked the key `operator`"));

    let unreachable = format!("env USHER_POSTGRES__URL=postgres://127.0.0.1:{}/usher", free_port());
    for (role, expected) in [("command", [401, 200]), ("query", [503, 503])] {
        let mut instance = site.spawn(&format!("{unreachable} usher {role}"));
        if role == "command" {
            // It is not ready without Postgres, but reads the log and answers staff.
            instance.logged("cannot check whether Kafka has lost records").await;
            wait_for_component_health(&instance, "keys", true).await;
        } else {
            instance.ready().await;
        }
        assert_eq!(
            [
                http_status_with_key(&instance, OPERATOR_KEY).await,
                http_status_with_key(&instance, &chief).await
            ],
            expected,
            "{role}"
        );
        instance.stop().await;
    }

    site.replace_database();
    site.run("usher migrate");
    for role in ["query", "projector", "command"] {
        let instance = site.spawn(&format!("usher {role}"));
        instance.ready().await;
        assert_eq!(
            [
                http_status_with_key(&instance, OPERATOR_KEY).await,
                http_status_with_key(&instance, &chief).await
            ],
            [401, 200],
            "{role}"
        );
    }
}

#[tokio::test]
async fn key_revocation_survives_a_lost_or_outdated_key_file() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    site.run("cp data/keys.json outdated.json");
    let chief = replace_operator_key(usher.command_process()).await;
    drop(usher);
    for loss in ["rm data/keys.json", "cp outdated.json data/keys.json"] {
        site.run(loss);
        let usher = site.start_serve().await;
        assert_eq!(
            [
                http_status_with_key(usher.command_process(), OPERATOR_KEY).await,
                http_status_with_key(usher.command_process(), &chief).await
            ],
            [401, 200]
        );
    }
}

#[tokio::test]
async fn claims_are_refused_while_the_subject_key_is_lost() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    site.export_setting(claim_issuer_setting(&site.path("")));
    let usher = site.start_serve().await;
    record_scenario(|opening| usher.api_client(opening)).await;
    usher.stop().await;
    site.run("usher log copy --from data --to backup/usher.usher; rm -r data/subjects");
    assert!(site.run("usher log copy --from data --to late.usher").contains("no subject key"));
    let join = async |usher: &RunningUsher| {
        let (client, path) = (usher.api_client("claims"), format!("/tickets/{}", Visitor::new().ticket));
        client
            .once(&client.commands[0], Method::PUT, &path, "", Some(json!({"claim": CLAIM_OF_ANN})))
            .await
            .unwrap()
    };
    let usher = site.start_serve().await;
    assert_eq!(join(&usher).await.body["type"], "urn:usher:problem:claims-unavailable");
    usher.stop().await;

    // A routine backup taken after the subject key was lost must not remove the key from the backup.
    site.run("usher log copy --from data --to backup/usher.usher");
    let [repair] = shell_blocks(super::BACKUP_DOC, "Restoring lost keys");
    site.run(&repair);
    assert_eq!(join(&site.start_serve().await).await.status, 201);
    site.run("grep -q TicketMoved data/log.usher");

    // A subject key that was deliberately destroyed must stay destroyed after a restore.
    site.run("usher subjects destroy --opening claims --force");
    site.start_serve().await.stop().await;
    site.run("rm -r data/subjects data/keys.json");
    site.run(&repair);
    assert_eq!(join(&site.start_serve().await).await.body["type"], "urn:usher:problem:subjects-destroyed");
}

#[tokio::test]
async fn log_copy_warns_of_a_lost_draw_key_and_an_incremental_backup_restores_it() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let mut usher = site.spawn("usher serve --sample");
    usher.ready().await;
    usher.stop().await;
    let warning = "lacks the draw key";
    assert!(!site.run("usher log copy --from data --to monday.usher").contains(warning));

    site.run("mv data/draw.key original.key");
    assert!(site.run("usher log copy --from data --to late.usher").contains(warning));
    assert!(site.run("usher log copy --from late.usher --to restored").contains(warning));
    site.run("usher key webhook > restored/draw.key");
    assert!(site.run("usher log copy --from restored --to other-key.usher").contains(warning));

    site.run("usher log copy --from data --to tuesday.usher --since monday.usher");
    assert!(!site.run("usher log copy --from tuesday.usher --to data --state-only").contains(warning));
    site.run("cmp data/draw.key original.key");
}

#[tokio::test]
async fn replaced_receipt_key_still_verifies_until_it_is_explicitly_removed() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    // Sell once with the generated receipt key, and then with each of two configured keys that share an id.
    for letter in ["a", "b"] {
        let usher = site.start_serve().await;
        site.verify_earlier_sales_and_sell(&usher).await;
        site.export_setting((
            "USHER_RECEIPT__KEYS".to_owned(),
            format!(r#"[{{id = "first", secret = "{}A"}}]"#, letter.repeat(42)),
        ));
    }
    let usher = site.start_serve().await;
    site.verify_earlier_sales_and_sell(&usher).await;
    let sales = [0, 1, 2].map(|sale| -> Value {
        serde_json::from_slice(&std::fs::read(site.path(&format!("sale-{sale}.json"))).unwrap()).unwrap()
    });
    std::fs::write(site.path("receipt"), sales[1]["used"]["receipt"].as_str().unwrap()).unwrap();
    site.run("usher audit receipt receipt");

    let [remove] = shell_blocks("docs/operate/keys.md", "Signing keys");
    site.run(&format!("LEAKED_ID=first\n{remove}"));
    let is_recognised = async |sale: &Value| {
        let client = usher.api_client(sale["used"]["opening"].as_str().unwrap());
        let (path, code) = (format!("/check-ins/{}", Uuid::new_v4()), json!({"code": sale["used"]["code"]}));
        client.command(Method::PUT, &path, OPERATOR_KEY, Some(code)).await.body["type"]
            == "urn:usher:problem:already-in"
    };
    until("the removed key to be refused", async || !is_recognised(&sales[1]).await).await;
    assert!(is_recognised(&sales[0]).await && is_recognised(&sales[2]).await);
    usher.stop().await;
    site.assert_refuses("usher signing-keys remove first", "is in use");
}

#[tokio::test]
async fn a_channel_keeps_its_key_and_its_sales_through_a_backup_and_restore() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    let client = usher.api_client("gala");
    let create = client.client.post(format!("{}/v1/keys", client.commands[0])).bearer_auth(OPERATOR_KEY);
    let (_, created) = send_validated(create.json(&json!({"name": "kiosk-1", "role": "channel"}))).await;
    let kiosk = created["key"].as_str().unwrap();
    client.schedule_in(0, 4, 4).await;
    let (hold, booking) = (Uuid::new_v4(), format!("/bookings/{}", Uuid::new_v4()));
    let seats = json!({"showing": "evening", "seats": ["S0", "S1"]});
    until("the sale to open", async || {
        client.command(Method::PUT, &format!("/holds/{hold}"), kiosk, Some(seats.clone())).await.status == 201
    })
    .await;
    let payment = json!({"hold": hold, "payment_reference": "receipt-1"});
    assert_eq!(client.command(Method::PUT, &booking, kiosk, Some(payment)).await.status, 201);
    usher.stop().await;

    site.run("usher log copy --from data --to backup/usher.usher; rm -r data");
    site.run("usher log copy --from backup/usher.usher --to data");
    let usher = site.start_serve().await;
    let client = usher.api_client("gala");
    let cancelled = client.command(Method::DELETE, &format!("{booking}/seats/S1"), kiosk, None).await;
    let listed = client.query(&format!("/bookings?after={}", cancelled.as_of()), kiosk).await.body;
    let sale = &listed["bookings"][0];
    assert_eq!((&sale["channel"], &sale["seats"]), (&json!("kiosk-1"), &json!(["S0"])), "{listed}");
}
