//! Detection of supported Redis and Postgres deployment modes, including poolers.

use usher_projector::checkpoints;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_projector::store::Store;
use usher_testing::{PgBouncer, RedisServer};

use crate::contents::every_event::every_event;
use crate::support::harness::WAIT;
use crate::support::history::{PARTITION, records, split_into_batches};
use crate::support::servers::PostgresDatabase;

#[tokio::test]
async fn session_pooler_works_and_preserves_the_timeouts() {
    let (database, pooler) = (PostgresDatabase::new().await, PgBouncer::start("session"));
    let url = pooler.url(&database.name);
    let pool = checkpoints::pool(&url, 2).unwrap();
    for (limit, expected) in [("statement_timeout", "30s"), ("idle_in_transaction_session_timeout", "15s")] {
        let show = sqlx::AssertSqlSafe(format!("SHOW {limit}"));
        let set: String = sqlx::query_scalar(show).fetch_one(&pool).await.unwrap();
        assert_eq!(set, expected, "{limit}");
    }
    assert!(!checkpoints::shares_sessions(&pool).await.unwrap());
    let history = PostgresHistory::new(pool.clone());
    let batch = &split_into_batches(&records(&every_event().0), &[7])[0];
    history.apply(batch).await.unwrap();
    assert_eq!(history.position(PARTITION).await, Ok(7));
    pool.close().await;
    database.remove().await;
}

#[tokio::test]
async fn only_a_transaction_pooler_is_detected_as_sharing_sessions() {
    let (database, mut pooler) = (PostgresDatabase::new().await, PgBouncer::start("transaction"));
    let pooled = checkpoints::pool(&pooler.url(&database.name), 2).unwrap();
    assert!(checkpoints::shares_sessions(&pooled).await.unwrap());
    pooler.change_mode("transaction", "session");
    assert!(!checkpoints::shares_sessions(&pooled).await.unwrap());
    assert!(!checkpoints::shares_sessions(&database.pool).await.unwrap());
    database.remove().await;
}

#[tokio::test]
async fn shard_count_distinguishes_a_redis_cluster_from_a_standalone_server() {
    let (alone, shards) = (RedisServer::start(), RedisServer::start_shards());
    let queues = |server: &RedisServer| {
        let client = redis::client(&format!("redis://{}", server.address)).unwrap();
        RedisQueues::new(client, "modes").unwrap()
    };
    assert_eq!(queues(&alone).shard_count().await, Ok(1));
    WAIT.until("the cluster to report two shards", async || queues(&shards[0]).shard_count().await == Ok(2))
        .await;
}
