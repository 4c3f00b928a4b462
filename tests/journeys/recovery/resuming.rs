//! Tests the pause of sales after a restore.

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{
    ApiClient, ApiResponse, OPERATOR_KEY, Process, Visitor, send_validated, succeeds, until,
};
use uuid::Uuid;

use super::restored_views::sell_seat;
use super::site::OperatorShell;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// Asks the instance at `url` to resume sales, and returns the response's status.
pub(super) async fn resume_sales(url: &str, key: &str) -> u16 {
    send_validated(reqwest::Client::new().delete(format!("{url}/v1/sales-pause")).bearer_auth(key)).await.0
}

async fn create_key(client: &ApiClient, key: Value) -> String {
    let create = client.client.post(format!("{}/v1/keys", client.commands[0])).bearer_auth(OPERATOR_KEY);
    send_validated(create.json(&key)).await.1["key"].as_str().unwrap().to_owned()
}

async fn visitor_inside(client: &ApiClient) -> Visitor {
    let visitor = Visitor::new();
    visitor.join(client).await;
    visitor.enter(client).await;
    visitor
}

async fn hold_with_key(client: &ApiClient, key: &str, seat: &str) -> ApiResponse {
    let body = json!({"showing": "evening", "seats": [seat]});
    client.command(Method::PUT, &format!("/holds/{}", Uuid::new_v4()), key, Some(body)).await
}

#[track_caller]
fn assert_paused(response: &ApiResponse) {
    assert_eq!(response.body["type"], "urn:usher:problem:sales-paused", "{response:?}");
}

async fn wait_for_status(client: &ApiClient, sales_paused: Value) {
    until("the status", async || {
        let status = client.query("", "").await;
        status.status == 200 && status.body["sales_paused"] == sales_paused
    })
    .await;
}

#[tokio::test]
async fn a_restore_pauses_all_openings_across_restarts_until_an_operator_resumes() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    let usher = site.start_serve().await;
    let [gala, matinee] = ["gala", "matinee"].map(|opening| usher.api_client(opening));
    let kiosk = create_key(&gala, json!({"name": "kiosk-1", "role": "channel"})).await;
    let manager =
        create_key(&gala, json!({"name": "manager", "role": "operator", "prefixes": ["gala"]})).await;
    gala.schedule_in(0, 9, 5).await;
    site.run("usher log copy --from data --to full.usher");
    matinee.schedule_in(0, 9, 5).await;
    let fans = [visitor_inside(&gala).await, visitor_inside(&matinee).await];
    site.run("usher log copy --from data --to rest.usher --since full.usher");
    sell_seat(&gala, "S1").await;
    drop(usher);

    site.run("rm -r data; usher log copy --from full.usher --to data");
    let printed = site.run("usher log copy --from rest.usher --to data --no-pause");
    assert!(printed.contains("sales are paused") && printed.contains("kiosk-1 (channel)"), "{printed}");
    site.start_serve().await.stop().await;
    site.run("rm data/keys.json");

    let usher = site.start_serve().await;
    let clients = ["gala", "matinee"].map(|opening| usher.api_client(opening));
    for (fan, client) in fans.iter().zip(&clients) {
        assert_paused(&fan.hold(client, Uuid::new_v4(), &["S1"]).await);
        wait_for_status(client, json!(true)).await;
    }
    let gala = &clients[0];
    assert_paused(&hold_with_key(gala, &kiosk, "S1").await);
    let latecomer = Visitor::new();
    latecomer.join(gala).await;
    assert_eq!(hold_with_key(gala, OPERATOR_KEY, "S1").await.status, 201);
    let entry = format!("/tickets/{}/entry", latecomer.ticket);
    assert_eq!(gala.command(Method::PUT, &entry, &latecomer.secret, None).await.status, 403);

    for (key, status) in [(&*manager, 403), (OPERATOR_KEY, 200), (OPERATOR_KEY, 200)] {
        assert_eq!(resume_sales(&gala.commands[0], key).await, status);
    }
    for (fan, client) in fans.iter().zip(&clients) {
        assert_eq!(fan.hold(client, Uuid::new_v4(), &["S2"]).await.status, 201);
        wait_for_status(client, Value::Null).await;
    }
    assert_eq!(latecomer.enter(gala).await.body["state"], "inside");
    usher.stop().await;
    site.run("usher audit check --log data");
    assert!(site.run("usher audit keys --log data").contains("operator resumed sales"));

    site.run("usher log copy --from data --to later.usher");
    assert!(!site.run("usher log copy --from later.usher --to moved --no-pause").contains("paused"));
    assert!(site.run("usher log copy --from later.usher --to again").contains("sales are paused"));
}

#[tokio::test]
async fn a_standby_stays_paused_when_its_source_resumes_unless_the_move_is_planned() {
    let _permit = machine::light_permit().await;
    let mut site = OperatorShell::with_operator_key();
    site.start_serve().await.stop().await;
    site.run(
        "usher log copy --from data --to full.usher; rm -r data; usher log copy --from full.usher --to data",
    );
    let follow = async |site: &OperatorShell, options: &str| {
        let follower = site.spawn(&format!("usher log copy --follow {options}"));
        follower.logged("up to date").await;
        follower
    };

    // The first standby learns of the source's pause only from its keys, and the second only from its log.
    let early = follow(&site, "--from data --to early").await;
    site.start_serve().await.stop().await;
    let usher = site.start_serve().await;
    let bare = follow(&site, "--from data/log.usher --to bare").await;
    let planned = follow(&site, "--from data --to planned --no-pause").await;
    assert_eq!(resume_sales(&usher.command_process().url(), OPERATOR_KEY).await, 200);
    usher.stop().await;
    for mut follower in [early, bare, planned] {
        follower.stop().await;
    }

    for (place, is_paused) in [("early", true), ("bare", true), ("planned", false), ("data", false)] {
        let printed = site.run(&format!("usher log copy --from {place} --to copy-of-{place}"));
        assert_eq!(printed.contains("sales are paused"), is_paused, "{place}: {printed}");
    }
}

#[tokio::test]
async fn a_standby_topic_is_refused_if_its_pause_would_stop_the_sources_sales() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await.with_one_partition();
    let mut site = OperatorShell::for_deployment(&deployment);
    site.run(
        r#"export USHER_LOG__PARTITIONS=1; usher migrate
        printf 'log.partitions = 1\nkafka.brokers = "%s"\nkafka.topic = "%s-standby"\npostgres.url = "%s"\n' \
          "$USHER_KAFKA__BROKERS" "$USHER_KAFKA__TOPIC" "$USHER_POSTGRES__URL" > standby.toml"#,
    );
    site.assert_refuses(
        "timeout 60 usher log copy --from kafka --to kafka:standby.toml --follow",
        "which the source uses too",
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_command_instance_obeys_the_pause_and_one_request_resumes_them_all() {
    let _permit = machine::heavy_permit().await;
    let (mut deployment, dir) = (Deployment::new().await, tempfile::tempdir().unwrap());
    let backup = dir.path().join("backup.usher").display().to_string();
    let openings = ["one", "two", "three", "four", "five", "six"];
    let roles = RoleProcesses::start(&deployment, 1).await;
    let mut fans = Vec::new();
    for client in openings.map(|opening| roles.api_client(opening)) {
        client.schedule_in(0, 4, 4).await;
        fans.push(visitor_inside(&client).await);
    }
    succeeds(&["log", "copy", "--from", "kafka", "--to", &backup], &deployment.environment).await;
    drop(roles);

    deployment.topic += "-restored";
    deployment.configure(&[("USHER_KAFKA__TOPIC", deployment.topic.clone())]);
    succeeds(&["migrate"], &deployment.environment).await;
    let restore = ["log", "copy", "--from", &backup, "--to", "kafka"];
    let mut without_database = deployment.environment.clone();
    without_database.retain(|(name, _)| !name.starts_with("USHER_POSTGRES"));
    let mut refused = Process::start(&restore, &without_database);
    assert_eq!(refused.exited().await, Some(1));
    assert!(refused.output().contains("set postgres.url"), "{}", refused.output());
    succeeds(&restore, &deployment.environment).await;

    let roles = RoleProcesses::start(&deployment, 2).await;
    let clients = openings.map(|opening| roles.api_client(opening));
    for (fan, client) in fans.iter().zip(&clients) {
        assert_paused(&fan.hold(client, Uuid::new_v4(), &["S1"]).await);
    }
    wait_for_status(&clients[0], json!(true)).await;

    until("sales to resume", async || resume_sales(&roles.commands[1].url(), OPERATOR_KEY).await == 200)
        .await;
    for (fan, client) in fans.iter().zip(&clients) {
        until("a hold", async || fan.hold(client, Uuid::new_v4(), &["S1"]).await.status == 201).await;
    }
    wait_for_status(&clients[0], Value::Null).await;
    succeeds(&["audit", "check", "--log", "kafka"], &deployment.environment).await;
}
