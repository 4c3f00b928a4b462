//! Tests the runbook for a broker that has lost acknowledged records.

use reqwest::Method;
use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, OPERATOR_KEY, Stack, Visitor};
use uuid::Uuid;

use super::RECOVERY_DOC;
use super::restored_views::{assert_sold, sell_seat};
use super::resuming::resume_sales;
use super::site::{OperatorShell, shell_blocks};
use crate::failures::outages::wait_for_component_error;
use crate::support::machine;
use crate::support::roles::PARTITIONS;
use crate::support::servers::Deployment;

async fn book(client: &ApiClient, seat: &str) -> Uuid {
    let (visitor, hold, booking) = (Visitor::new(), Uuid::new_v4(), Uuid::new_v4());
    visitor.join(client).await;
    visitor.enter(client).await;
    visitor.hold(client, hold, &[seat]).await;
    assert_eq!(visitor.book(client, booking, hold).await.status, 201);
    booking
}

async fn assert_refuses_joins(client: &ApiClient) {
    let path = format!("/tickets/{}", Visitor::new().ticket);
    let refused = client.once(&client.commands[0], Method::PUT, &path, "", Some(json!({}))).await.unwrap();
    assert_eq!((refused.status, &refused.body["type"]), (503, &"urn:usher:problem:log-endangered".into()));
}

fn new_check_in_path() -> String {
    format!("/check-ins/{}", Uuid::new_v4())
}

/// Asserts that the door code is rejected as unknown by a lookup, an online check-in and an offline door's upload.
async fn assert_code_is_unknown(client: &ApiClient, code: &Value) {
    for (method, path, body) in [
        (Method::POST, "/codes".to_owned(), json!({"code": code})),
        (Method::PUT, new_check_in_path(), json!({"code": code})),
        (Method::PUT, new_check_in_path(), json!({"code": code, "at": Timestamp::now().to_string()})),
    ] {
        let refused = client.command(method, &path, OPERATOR_KEY, Some(body)).await;
        assert_eq!(refused.body["type"], "urn:usher:problem:unknown-booking", "{path}: {refused:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sales_stop_after_a_broker_loses_records_until_an_operator_has_the_list_of_lost_bookings() {
    let _permit = machine::heavy_permit().await;
    let [list, accept] = shell_blocks(RECOVERY_DOC, "Kafka has lost records");
    let stack = Stack::empty();
    stack.call(&["up", "--only", "kafka"]);
    let deployment = Deployment::on_servers(&stack.addresses()).await;
    let mut site = OperatorShell::for_deployment(&deployment);
    site.run(&format!("export USHER_LOG__PARTITIONS={PARTITIONS}; usher migrate"));
    let roles = site.start_roles().await;
    let client = roles.api_client("gala");
    client.schedule(10, 5).await;
    let cancelled = book(&client, "S1").await;
    sell_seat(&client, "S2").await;
    let partition = partition_of(&OpeningId::new("gala").unwrap(), PARTITIONS);
    let segment = stack.path().join(format!("kafka-1/data/{}-{partition}/{:020}.log", deployment.topic, 0));
    let durable_bytes = segment.metadata().unwrap().len();
    let lost = book(&client, "S3").await;
    let lost_code = client.command(Method::POST, &format!("/bookings/{lost}/code"), OPERATOR_KEY, None).await;
    let cancellation =
        client.command(Method::DELETE, &format!("/bookings/{cancelled}"), OPERATOR_KEY, None).await;
    assert_sold(&client, &cancellation.as_of(), &["S2", "S3"]).await;
    assert!(!site.run("usher projector lost-records").contains('{'));

    let mut follower = site.spawn("usher events --follow");
    usher_testing::until("the last event", async || follower.output().contains("booking.cancelled")).await;

    // As in a power cut, the broker loses what it had not flushed.
    stack.call(&["kill-broker", "1"]);
    std::fs::File::options().write(true).open(segment).unwrap().set_len(durable_bytes).unwrap();
    stack.call(&["start-broker", "1"]);
    let error = wait_for_component_error(roles.command_process(), "records").await;
    assert!(error.contains("usher projector lost-records"), "{error}");
    assert_eq!(follower.exited().await, Some(3));
    assert!(follower.output().contains("is no longer in the log"), "{}", follower.output());
    drop(roles);
    let [command, projector] = ["usher command", "usher projector"].map(|role| site.spawn(role));
    wait_for_component_error(&command, "records").await;
    usher_testing::until("the booking view to halt", async || {
        projector.readiness().await.unwrap_or_default()["parts"]["projections"]
            .to_string()
            .contains("lost-records")
    })
    .await;
    assert_refuses_joins(&ApiClient::new(vec![command.url()], String::new(), "gala")).await;

    site.run(&list);
    let listed = std::fs::read_to_string(site.path("lost-bookings.jsonl")).unwrap();
    let listed = listed.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    let listed: Vec<_> = listed.filter(|it| it["lost"] != "refund").collect();
    let summary: Vec<_> = listed.iter().map(|it| json!([it["lost"], it["booking"], it["seats"]])).collect();
    assert_eq!(summary, [json!(["booking", lost, ["S3"]]), json!(["change", cancelled, []])]);
    assert_refuses_joins(&ApiClient::new(vec![command.url()], String::new(), "gala")).await;

    site.run(&accept);
    drop((command, projector));
    let roles = site.start_roles().await;
    let client = roles.api_client("gala");
    usher_testing::until("the pause", async || client.query("", "").await.body["sales_paused"] == true).await;
    let url = roles.command_process().url();
    usher_testing::until("sales to resume", async || resume_sales(&url, OPERATOR_KEY).await == 200).await;
    assert_sold(&client, &sell_seat(&client, "S4").await, &["S1", "S2", "S4"]).await;
    assert_code_is_unknown(&client, &lost_code.body["code"]).await;
    let typed = Some(json!({"reference": listed[0]["reference"]}));
    let refused = client.command(Method::PUT, &new_check_in_path(), OPERATOR_KEY, typed).await;
    assert_eq!(refused.body["type"], "urn:usher:problem:unknown-booking", "{refused:?}");
    site.run("usher audit check --log kafka");
}
