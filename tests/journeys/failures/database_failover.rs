//! A Postgres failover during which the database's address points to a read-only server for a while.

use std::time::{Duration, Instant};

use reqwest::StatusCode;
use serde_json::json;
use sqlx::PgPool;
use usher_testing::{OPERATOR_KEY, PostgresReplica, Stack, Visitor, Wait, send_validated, until};
use uuid::Uuid;

use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// How long the roles get to reconnect. It allows for a loaded machine, but is far below the 30 minutes after which the
/// pool would replace a connection anyway.
const RECOVERY: Wait = Wait::up_to(Duration::from_secs(60)).every_ms(200);

async fn create_api_key(base: &str) -> StatusCode {
    let body = json!({"name": format!("door-{}", Uuid::new_v4().simple()), "role": "door"});
    let request = reqwest::Client::new().post(format!("{base}/v1/keys")).bearer_auth(OPERATOR_KEY);
    StatusCode::from_u16(send_validated(request.json(&body)).await.0).unwrap()
}

#[tokio::test]
async fn every_role_reconnects_from_a_read_only_server_to_the_promoted_replica() {
    let _permit = machine::heavy_permit().await;
    let stack = Stack::postgres();
    let mut deployment = Deployment::on_servers(&stack.addresses()).await;
    let primary_url = deployment.setting("USHER_POSTGRES__URL").to_owned();
    let address = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let roles = RoleProcesses::start(&deployment, 1).await;
    let (client, visitor) = (roles.api_client("journey"), Visitor::new());
    client.schedule(40, 10).await;
    visitor.join(&client).await;
    client.caught_up(&visitor.enter(&client).await.as_of()).await;
    let (standby, successor) =
        (PostgresReplica::of(&primary_url).await, PostgresReplica::of(&primary_url).await);

    // Every pool reconnects to a server that stays read-only, as when DNS still names a demoted primary.
    address.redirect_to(&standby.address());
    stack.call(&["service", "kill", "postgres"]);
    let hold = Uuid::new_v4();
    let held = visitor.hold(&client, hold, &["S1"]).await.as_of();
    until("the projector to be refused", async || roles.projector.output().contains("read-only transaction"))
        .await;
    until("`query` to read from the standby", async || {
        client.query("/showings/evening/seats", "").await.status == 200
    })
    .await;
    assert!(create_api_key(&roles.commands[0].url()).await.is_server_error());

    // Promote another replica. Existing connections to the read-only standby stay open, so the pools must drop them.
    successor.promote().await;
    address.redirect_to(&successor.address());
    let promoted_at = Instant::now();
    let path = format!("/holds/{hold}?after={held}");
    let is_shown = async || client.query(&path, &visitor.secret).await.status == 200;
    RECOVERY.until("the hold to reach the booking view", is_shown).await;
    let is_writable = async || create_api_key(&roles.commands[0].url()).await.is_success();
    RECOVERY.until("`command` to store an API key", is_writable).await;
    println!("all roles had recovered after {:.1?}", promoted_at.elapsed());

    let primary = PgPool::connect(successor.url()).await.unwrap();
    let holds: i64 = sqlx::query_scalar("SELECT count(*) FROM holds").fetch_one(&primary).await.unwrap();
    assert_eq!(holds, 1);
}
