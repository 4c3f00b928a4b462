//! Redis failover, where another server takes over at the same address.

use usher_projector::queue::redis::{self, RedisQueues};
use usher_testing::{RedisServer, TcpProxy};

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
