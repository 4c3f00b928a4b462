//! Password rotation while views are in use: first on the server, and a moment later in usher's secret
//! source.

use sqlx::AssertSqlSafe;
use usher_outbound::database;
use usher_outbound::rotation::{Rotating, RotationListener};
use usher_projector::checkpoints;
use usher_projector::queue::redis::{self, RedisCredentials, RedisQueues};
use usher_testing::{RedisServer, stack_env};
use uuid::Uuid;

/// Replaces `server`'s credentials with `new` as soon as a reload is requested.
fn rotate_on_request<T: Send + Sync + 'static>(asking: RotationListener, server: Rotating<T>, new: T) {
    tokio::spawn(async move {
        asking.wait_for_request().await;
        server.replace(new);
    });
}

#[tokio::test]
async fn postgres_query_succeeds_after_waiting_for_a_rotated_password() {
    let (url, role) = (stack_env("USHER_POSTGRES__URL"), format!("test_{}", Uuid::new_v4().simple()));
    let operator = checkpoints::pool(&url, 1).unwrap();
    let execute = async |statement: String| {
        sqlx::query(AssertSqlSafe(statement)).execute(&operator).await.unwrap();
    };
    execute(format!("CREATE ROLE {role} LOGIN PASSWORD 'old'")).await;
    let options = |password| database::connect_options(&url, &role, password).unwrap();
    let asking = RotationListener::default();
    let server = Rotating::new(options("old"), asking.trigger());
    let database = checkpoints::database(server.clone(), 2);
    database.acquire().await.unwrap().close().await.unwrap();

    execute(format!("ALTER ROLE {role} PASSWORD 'n@w: 1'")).await;
    rotate_on_request(asking, server, options("n@w: 1"));
    assert_eq!(sqlx::query_scalar::<_, i32>("SELECT 1").fetch_one(&database).await.unwrap(), 1);
    database.close().await;
    execute(format!("DROP ROLE {role}")).await;
}

#[tokio::test]
async fn redis_request_succeeds_after_waiting_for_a_rotated_password() {
    let redis_server = RedisServer::start();
    redis_server.execute(&["ACL", "SETUSER", "usher", "on", ">n@w: 1", "~*", "&*", "+@all"]);
    let client = |password| {
        let login = RedisCredentials { username: "usher", password, identity: None };
        redis::client_with(&format!("redis://{}", redis_server.address), &login).unwrap()
    };
    let asking = RotationListener::default();
    let server = Rotating::new(client("old"), asking.trigger());
    let views = RedisQueues::new(server.clone(), "test").unwrap();
    rotate_on_request(asking, server, client("n@w: 1"));
    views.set_partition_count(1).await.unwrap();
    let fixed = RedisQueues::new(client("wrong"), "test").unwrap();
    let refused = fixed.set_partition_count(1).await.unwrap_err().to_string();
    assert!(refused.contains("WRONGPASS") && !refused.contains("wrong"), "{refused}");
}
