//! Tests that usher detects Redis and Postgres configurations that would damage its data.

use std::str::FromStr;
use std::time::{Duration, Instant};

use sqlx::postgres::PgConnectOptions;
use sqlx::{Connection, PgConnection};
use usher_testing::{PgBouncer, Process, RedisServer, Visitor, Wait, succeeds};

use crate::failures::outages::{wait_for_component_error, wait_for_component_health};
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// How long refilling a small view may take.
const REFILL_TIMEOUT: Duration = Duration::from_secs(120);
const PGBOUNCER_DEFAULT_POOL_SIZE: usize = 20;

#[tokio::test]
async fn redis_eviction_policy_is_reported_with_a_remedy_until_it_is_fixed() {
    let _permit = machine::light_permit().await;
    let (mut deployment, redis) = (Deployment::new().await, RedisServer::start());
    redis.execute(&["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"]);
    deployment.environment.push(("USHER_REDIS__URL".to_owned(), format!("redis://{}", redis.address)));
    succeeds(&["migrate"], &deployment.environment).await;
    let projector = Process::start(&["projector"], &deployment.environment);
    let message = wait_for_component_error(&projector, "redis-memory").await;
    assert!(
        message.contains("allkeys-lru") && message.contains("`CONFIG SET maxmemory-policy noeviction`"),
        "{message}"
    );
    projector.logged(&message).await;
    projector.ready().await;
    redis.execute(&["CONFIG", "SET", "maxmemory-policy", "noeviction"]);
    wait_for_component_health(&projector, "redis-memory", true).await;
}

#[tokio::test]
async fn sharded_redis_cluster_is_reported_with_a_remedy() {
    let _permit = machine::light_permit().await;
    let (mut deployment, shards) = (Deployment::new().await, RedisServer::start_shards());
    deployment.configure(&[("USHER_REDIS__URL", format!("redis://{}", shards[0].address))]);
    succeeds(&["migrate"], &deployment.environment).await;
    let projector = Process::start(&["projector"], &deployment.environment);
    let message = wait_for_component_error(&projector, "redis-shards").await;
    assert!(
        message.contains("a cluster of 2 shards") && message.contains("set redis.url to a server"),
        "{message}"
    );
    projector.logged(&message).await;
}

#[tokio::test]
async fn transaction_pooler_fails_migration_and_makes_running_roles_unready() {
    let _permit = machine::light_permit().await;
    let (mut deployment, mut pooler) =
        (Deployment::with_empty_database().await, PgBouncer::start("transaction"));
    let database = deployment.setting("USHER_POSTGRES__URL").rsplit_once('/').unwrap().1.to_owned();
    deployment.configure(&[("USHER_POSTGRES__URL", pooler.url(&database))]);
    let mut migrate = Process::start(&["migrate"], &deployment.environment);
    assert_ne!(migrate.exited().await, Some(0), "{}", migrate.output());
    assert!(migrate.output().contains("`pool_mode = session`"), "{}", migrate.output());

    pooler.change_mode("transaction", "session");
    succeeds(&["migrate"], &deployment.environment).await;
    let roles = ["projector", "query"].map(|role| Process::start(&[role], &deployment.environment));
    for role in &roles {
        role.ready().await;
    }
    pooler.change_mode("session", "transaction");
    for role in &roles {
        let message = wait_for_component_error(role, "postgres-pooler").await;
        assert!(message.contains("`pool_mode = session`"), "{message}");
        assert_eq!(role.readiness().await.unwrap()["ready"], false, "{message}");
        role.logged(&message).await;
    }
    pooler.change_mode("transaction", "session");
    for role in &roles {
        role.ready().await;
    }
}

#[tokio::test]
async fn migrate_names_the_session_that_it_waits_for_and_a_pooler_that_may_be_full() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::with_empty_database().await;
    let url = deployment.setting("USHER_POSTGRES__URL").to_owned();
    let mut other = PgConnection::connect(&url).await.unwrap();
    let lock = "SELECT pg_backend_pid() FROM pg_advisory_lock(hashtext('usher migrate'))";
    let pid: i32 = sqlx::query_scalar(lock).fetch_one(&mut other).await.unwrap();

    let mut migrate = Process::start(&["migrate"], &deployment.environment);
    migrate.logged("waiting for another `usher migrate`").await;
    assert!(migrate.output().contains(&pid.to_string()), "{}", migrate.output());
    other.close().await.unwrap();
    assert_eq!(migrate.exited().await, Some(0), "{}", migrate.output());

    let pooler = PgBouncer::start("session");
    let pooled_url = pooler.url(url.rsplit_once('/').unwrap().1);
    let mut sessions = Vec::new();
    for _ in 0..PGBOUNCER_DEFAULT_POOL_SIZE {
        let options = PgConnectOptions::from_str(&pooled_url).unwrap().extra_float_digits(None);
        let mut session = PgConnection::connect_with(&options).await.unwrap();
        sqlx::raw_sql("SELECT 1").execute(&mut session).await.unwrap();
        sessions.push(session);
    }

    deployment.configure(&[("USHER_POSTGRES__URL", pooled_url)]);
    let mut migrate = Process::start(&["migrate"], &deployment.environment);
    assert_ne!(migrate.exited().await, Some(0), "{}", migrate.output());
    assert!(migrate.output().contains("raise `default_pool_size`"), "{}", migrate.output());
}

#[tokio::test]
async fn ticket_read_returns_503_and_never_404_while_an_emptied_redis_is_refilled() {
    let _permit = machine::light_permit().await;
    let (mut deployment, redis) = (Deployment::new().await, RedisServer::start());
    deployment.configure(&[("USHER_REDIS__URL", format!("redis://{}", redis.address))]);
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let client = roles.api_client("journey");
    client.schedule(40, 10).await;
    let visitor = Visitor::new();
    let joined = visitor.join(&client).await;
    client.caught_up(&joined.as_of()).await;
    let database = sqlx::PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    let (partition, position) =
        joined.as_of().split_once('.').map(|(a, b)| (a.to_owned(), b.to_owned())).unwrap();
    let log_end_query = "SELECT count(*) FROM log_ends WHERE partition = $1::int AND log_end >= $2::bigint";
    let stored = async || {
        let count = sqlx::query_scalar::<_, i64>(log_end_query).bind(&partition).bind(&position);
        count.fetch_one(&database).await.unwrap() > 0
    };
    Wait::up_to(REFILL_TIMEOUT).until("the log's end to be stored", stored).await;
    // Restart the query instance: even a fresh one must know the view's earlier checkpoint.
    roles.query.stop_and_restart().await;
    roles.query.ready().await;
    let path = format!("/tickets/{}", visitor.ticket);
    assert_eq!(client.query(&path, "").await.status, 200);

    roles.projector.signal("STOP");
    redis.execute(&["FLUSHALL"]);
    let started = Instant::now();
    loop {
        let response = client.query(&path, "").await;
        assert_eq!(response.status, 503, "{response:?}");
        assert!(response.retry_after.is_some(), "{response:?}");
        if response.body["type"] == "urn:usher:problem:view-filling" {
            break;
        }
        assert!(started.elapsed() < REFILL_TIMEOUT, "{response:?}");
    }
    roles.projector.signal("CONT");
    let refilled = async || {
        let response = client.query(&path, "").await;
        assert!(matches!(response.status, 200 | 503), "{response:?}");
        if response.status == 200 { Ok(()) } else { Err(response) }
    };
    Wait::up_to(REFILL_TIMEOUT).every_ms(20).until("the view to be refilled", refilled).await;
}
