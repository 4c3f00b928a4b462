//! Redis and Postgres failover, where another server takes over at the same address.

use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use usher_outbound::database::Database;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_testing::{RedisServer, TcpProxy, stack_env};

use crate::support::harness::WAIT;

/// Connects views through the proxy and writes one value.
async fn connected_views(proxy: &TcpProxy) -> RedisQueues {
    let client = redis::client(&format!("redis://{}", proxy.address)).unwrap();
    let views = RedisQueues::new(client, "test").unwrap();
    views.set_partition_count(1).await.unwrap();
    views
}

#[tokio::test]
async fn reconnects_when_the_primary_becomes_a_replica_without_disconnecting() {
    let (old, new) = (RedisServer::start(), RedisServer::start());
    let proxy = TcpProxy::to(&old.address);
    let views = connected_views(&proxy).await;
    proxy.redirect_to(&new.address);
    let (host, port) = new.address.split_once(':').unwrap();
    old.execute(&["REPLICAOF", host, port]);
    WAIT.until("a write to succeed", async || views.set_partition_count(2).await.is_ok()).await;
    assert_eq!(views.partitions().await, Ok(Some(2)));
}

#[tokio::test]
async fn reconnects_when_a_replica_has_lost_its_primary() {
    let (old, new) = (RedisServer::start(), RedisServer::start());
    let proxy = TcpProxy::to(&old.address);
    let views = connected_views(&proxy).await;
    proxy.redirect_to(&new.address);
    old.execute(&["CONFIG", "SET", "replica-serve-stale-data", "no"]);
    old.execute(&["REPLICAOF", "127.0.0.1", "1"]);
    WAIT.until("a response from the new primary", async || views.partitions().await == Ok(None)).await;
}

#[tokio::test]
async fn reconnects_when_the_server_stops_responding() {
    let (old, new) = (RedisServer::start(), RedisServer::start());
    let proxy = TcpProxy::to(&old.address);
    let views = connected_views(&proxy).await;
    proxy.fail_over_to(&new.address);
    WAIT.until("a write to succeed", async || views.set_partition_count(2).await.is_ok()).await;
}

#[tokio::test]
async fn a_connection_that_falls_silent_on_its_return_to_the_pool_frees_its_slot() {
    const PING: &str = "S\0\0\0\x04";
    let server: PgConnectOptions = stack_env("USHER_POSTGRES__URL").parse().unwrap();
    let proxy = TcpProxy::to(&format!("{}:{}", server.get_host(), server.get_port()));
    let port = proxy.address.rsplit_once(':').unwrap().1.parse().unwrap();
    let database = Database::new(server.port(port).into(), PgPoolOptions::new().max_connections(1));

    proxy.stall_on(Some(PING));
    sqlx::raw_sql("SELECT").execute(&database).await.unwrap();
    WAIT.until("the ping to stall", async || proxy.stalled() == 1).await;

    sqlx::raw_sql("SELECT").execute(&database).await.expect("the only slot must become free");
}
