//! Roles that run without some of their capabilities: Postgres is down, or a setting is missing.

use std::time::Duration;

use serde_json::{Value, json};
use usher_testing::{ApiClient, Process, Stack, Visitor, Wait, send_validated};
use uuid::Uuid;

use crate::failures::outages::{wait_for_component_error, wait_for_component_health};
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const TIMEOUT: Duration = Duration::from_secs(120);

/// A server-sent event stream of status and seat changes, as the visitors' page opens it.
struct UpdatesStream(reqwest::Response);

impl UpdatesStream {
    async fn open(client: &ApiClient) -> Self {
        let url =
            format!("{}/v1/openings/{}/updates?compact=true&showing=evening", client.query, client.opening);
        Self(
            reqwest::Client::new()
                .get(url)
                .timeout(3 * TIMEOUT)
                .send()
                .await
                .unwrap()
                .error_for_status()
                .unwrap(),
        )
    }

    async fn wait_for_text(&mut self, text: &str) {
        let mut received = String::new();
        while !received.contains(text) {
            received += &String::from_utf8_lossy(
                &self.0.chunk().await.unwrap().expect("the stream ended before the expected text"),
            );
        }
    }
}

/// Polls the status until it meets `condition`. Every request must succeed.
async fn wait_for_status(client: &ApiClient, condition: impl Fn(&Value) -> bool) -> Value {
    let check = async || {
        let status = client.query("", "").await;
        assert_eq!(status.status, 200, "{status:?}");
        if condition(&status.body) { Ok(status.body) } else { Err(status) }
    };
    Wait::up_to(TIMEOUT).until("the expected opening status", check).await
}

async fn assert_waiting_room_survives_outage(
    deployment: &Deployment,
    begin_outage: impl FnOnce(),
    end_outage: impl FnOnce(),
) {
    let mut roles = RoleProcesses::start(deployment, 1).await;
    let (warm, buyer, next) = (roles.api_client("journey"), Visitor::new(), Visitor::new());
    warm.schedule(40, 1).await;
    buyer.join(&warm).await;
    warm.caught_up(&buyer.enter(&warm).await.as_of()).await;
    let mut old_stream = UpdatesStream::open(&warm).await;

    begin_outage();
    let hold = Uuid::new_v4();
    assert_eq!(buyer.hold(&warm, hold, &["S1"]).await.status, 201);
    let status = wait_for_status(&warm, |status| status["seats_stale"] == true).await;
    assert_eq!((&status["seats"]["free"], status.get("seats_unknown")), (&json!(40), None));
    assert_eq!(warm.query("/showings", "").await.body["showings"][0]["showing"], "evening");

    // The restarted projector and the new query instance have never reached the database.
    roles.projector.kill_and_restart();
    let query = Process::start(&["query"], &deployment.environment);
    query.ready().await;
    let cold = ApiClient::new(warm.commands.clone(), query.url(), "journey");
    let joined = next.join(&warm).await.as_of();
    for (client, query) in [(&warm, &roles.query), (&cold, &query)] {
        wait_for_component_error(query, "postgres").await;
        assert_eq!(query.readiness().await.unwrap()["ready"], true);
        client.caught_up(&joined).await;
        let status = client.query("", "").await.body;
        assert_eq!(
            json!([status["waiting"], status["seats_stale"], status["sold_out"]]),
            json!([1, true, false])
        );
        assert_eq!(client.query(&format!("/tickets/{}", next.ticket), "").await.body["position"], 1);
        let (_, listed) = send_validated(client.client.get(format!("{}/v1/openings", client.query))).await;
        assert_eq!(listed["openings"][0]["opening"], "journey", "{listed}");
    }
    assert_eq!(cold.query("", "").await.body["seats_unknown"], true);
    assert_eq!(
        cold.query("/showings", "").await.status,
        503,
        "unknown showings must not be served as an empty list"
    );
    let mut new_stream = UpdatesStream::open(&cold).await;
    assert_eq!(buyer.book(&warm, Uuid::new_v4(), hold).await.status, 201);
    for stream in [&mut old_stream, &mut new_stream] {
        stream.wait_for_text(r#""serving_number":2"#).await;
    }

    end_outage();
    for client in [&cold, &warm] {
        let status = wait_for_status(client, |status| status.get("seats_stale").is_none()).await;
        assert_eq!(status["seats"], json!({"free": 39, "held": 0, "booked": 1}));
    }
    wait_for_component_health(&query, "postgres", true).await;
    old_stream.wait_for_text(r#""seat":"S1""#).await;
    new_stream.0.bytes().await.expect("a stream without seats must end, so that its client reconnects");
    UpdatesStream::open(&cold).await.wait_for_text("event: seats").await;
}

#[tokio::test]
async fn the_waiting_room_works_while_postgres_refuses_connections() {
    let _permit = machine::light_permit().await;
    let stack = Stack::postgres();
    let postgres = |action| stack.call(&["service", action, "postgres"]);
    let deployment = Deployment::on_servers(&stack.addresses()).await.with_one_partition();
    assert_waiting_room_survives_outage(&deployment, || postgres("stop"), || postgres("start")).await;
}

#[tokio::test]
async fn the_waiting_room_works_while_postgres_hangs() {
    let _permit = machine::light_permit().await;
    // With several partitions, more views wait for Postgres than the pool has connections.
    let mut deployment = Deployment::new().await;
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let recover = || {
        proxy.stall_on(None);
        proxy.close_stalled();
    };
    // Every Postgres protocol message has a zero byte in its length, so this stalls all traffic.
    assert_waiting_room_survives_outage(&deployment, || proxy.stall_on(Some("\0")), recover).await;
}

#[tokio::test]
async fn each_role_warns_of_its_own_disabled_capabilities_and_names_the_setting() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await.with_one_partition();
    let roles = RoleProcesses::start(&deployment, 1).await;
    roles.commands[0].logged("claims.issuers").await;
    roles.projector.logged("webhooks.receivers").await;
    roles.query.logged("pages.payment_url").await;

    let warned = |setting: &str| {
        [&roles.commands[0], &roles.projector, &roles.query]
            .map(|role| role.output().lines().any(|line| line.contains("WARN") && line.contains(setting)))
    };
    assert_eq!(warned("claims.issuers (USHER_CLAIMS__ISSUERS)"), [true, false, false]);
    assert_eq!(warned("webhooks.receivers"), [false, true, false]);
    assert_eq!(warned("pages.payment_url"), [false, false, true]);
    assert_eq!(warned("auth.operator_key"), [false; 3], "a key that is set must not cause a warning");
}
