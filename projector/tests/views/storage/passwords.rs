//! Passwords that are changed while views are in use: on the server first, and
//! a moment later where we have them from.

use sqlx::AssertSqlSafe;
use usher_projector::checkpoints;
use usher_projector::queue::redis::{self, Login, RedisQueues};
use usher_reach::database;
use usher_reach::rotation::{Asking, Rotating};
use usher_testing::{RedisServer, stack_env};
use uuid::Uuid;

/// Has `server` replaced by `new` when somebody asks for it.
fn rotate_when_asked<T: Send + Sync + 'static>(asking: Asking, server: Rotating<T>, new: T) {
    tokio::spawn(async move {
        asking.asked().await;
        server.replace(new);
    });
}

#[tokio::test]
async fn a_statement_waits_for_the_password_that_postgres_takes_now() {
    let (url, role) = (stack_env("USHER_POSTGRES__URL"), format!("test_{}", Uuid::new_v4().simple()));
    let operator = checkpoints::pool(&url, 1).unwrap();
    let tell = async |statement: String| {
        sqlx::query(AssertSqlSafe(statement)).execute(&operator).await.unwrap();
    };
    tell(format!("CREATE ROLE {role} LOGIN PASSWORD 'old'")).await;
    let options = |password| database::options(&url, &role, password).unwrap();
    let asking = Asking::default();
    let server = Rotating::new(options("old"), asking.trigger());
    let database = checkpoints::database(server.clone(), 2);
    let ask = async || sqlx::query_scalar::<_, i32>("SELECT 1").fetch_one(&database).await;
    assert_eq!(ask().await.unwrap(), 1);

    tell(format!("ALTER ROLE {role} PASSWORD 'n@w: 1'")).await;
    tell(format!("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{role}'")).await;
    rotate_when_asked(asking, server, options("n@w: 1"));
    assert_eq!(ask().await.unwrap(), 1);
    database.close().await;
    tell(format!("DROP ROLE {role}")).await;
}

#[tokio::test]
async fn a_request_waits_for_the_password_that_redis_takes_now() {
    let own = RedisServer::start();
    own.execute(&["ACL", "SETUSER", "usher", "on", ">n@w: 1", "~*", "&*", "+@all"]);
    let client = |password| {
        let login = Login { username: "usher", password, identity: None };
        redis::client_with(&format!("redis://{}", own.address), &login).unwrap()
    };
    let asking = Asking::default();
    let server = Rotating::new(client("old"), asking.trigger());
    let views = RedisQueues::new(server.clone(), "test").unwrap();
    rotate_when_asked(asking, server, client("n@w: 1"));
    views.note_partitions(1).await.unwrap();
    let fixed = RedisQueues::new(client("wrong"), "test").unwrap();
    let refused = fixed.note_partitions(1).await.unwrap_err().to_string();
    assert!(refused.contains("authentication failed") && !refused.contains("wrong"), "{refused}");
}
