//! Redis and Postgres in modes that harm what usher keeps in them.

use std::time::{Duration, Instant};

use usher_testing::{PgBouncer, Process, RedisServer, Visitor, Wait, succeeds};

use crate::failures::outages::{complains, says};
use crate::support::machine;
use crate::support::roles::Roles;
use crate::support::servers::Deployment;

/// How long a small view may take to be filled again.
const FILLED_WITHIN: Duration = Duration::from_secs(120);

#[tokio::test]
async fn a_redis_that_may_delete_keys_is_named_with_the_remedy_until_it_does_not() {
    let _permit = machine::beside_others().await;
    let (mut place, redis) = (Deployment::new().await, RedisServer::start());
    redis.execute(&["CONFIG", "SET", "maxmemory-policy", "allkeys-lru"]);
    place.environment.push(("USHER_REDIS__URL".to_owned(), format!("redis://{}", redis.address)));
    succeeds(&["migrate"], &place.environment).await;
    let projector = Process::start(&["projector"], &place.environment);
    let said = complains(&projector, "redis-memory").await;
    assert!(
        said.contains("allkeys-lru") && said.contains("`CONFIG SET maxmemory-policy noeviction`"),
        "{said}"
    );
    assert!(projector.log().contains(&said), "{}", projector.log());
    projector.ready().await;
    redis.execute(&["CONFIG", "SET", "maxmemory-policy", "noeviction"]);
    says(&projector, "redis-memory", true).await;
}

#[tokio::test]
async fn a_redis_of_several_shards_is_named_with_the_remedy() {
    let _permit = machine::beside_others().await;
    let (mut place, shards) = (Deployment::new().await, RedisServer::start_shards());
    place.tell(&[("USHER_REDIS__URL", format!("redis://{}", shards[0].address))]);
    succeeds(&["migrate"], &place.environment).await;
    let projector = Process::start(&["projector"], &place.environment);
    let said = complains(&projector, "redis-shards").await;
    assert!(said.contains("a cluster of 2 shards") && said.contains("set redis.url to a server"), "{said}");
    assert!(projector.log().contains(&said), "{}", projector.log());
}

#[tokio::test]
async fn a_pooler_of_transactions_is_refused_at_the_start_and_named_later_until_it_pools_sessions() {
    let _permit = machine::beside_others().await;
    let (mut place, mut pooler) = (Deployment::new().await, PgBouncer::start("transaction"));
    let database = place.told("USHER_POSTGRES__URL").rsplit_once('/').unwrap().1.to_owned();
    place.tell(&[("USHER_POSTGRES__URL", pooler.url(&database))]);
    let mut migrate = Process::start(&["migrate"], &place.environment);
    assert_ne!(migrate.exited().await, Some(0), "{}", migrate.log());
    assert!(migrate.log().contains("`pool_mode = session`"), "{}", migrate.log());

    pooler.change_mode("transaction", "session");
    succeeds(&["migrate"], &place.environment).await;
    let roles = ["projector", "query"].map(|role| Process::start(&[role], &place.environment));
    for role in &roles {
        role.ready().await;
    }
    pooler.change_mode("session", "transaction");
    for role in &roles {
        let said = complains(role, "postgres-pooler").await;
        assert!(said.contains("`pool_mode = session`"), "{said}");
        assert_eq!(role.readiness().await.unwrap()["ready"], false, "{said}");
        assert!(role.log().contains(&said), "{}", role.log());
    }
    pooler.change_mode("transaction", "session");
    for role in &roles {
        role.ready().await;
    }
}

#[tokio::test]
async fn who_asks_an_emptied_redis_is_told_to_come_again_and_never_that_they_have_no_place() {
    let _permit = machine::beside_others().await;
    let (mut place, redis) = (Deployment::new().await, RedisServer::start());
    place.tell(&[("USHER_REDIS__URL", format!("redis://{}", redis.address))]);
    let mut roles = Roles::start(&place, 1).await;
    let doors = roles.doors("journey");
    doors.schedule(40, 10).await;
    let visitor = Visitor::new();
    let joined = visitor.join(&doors).await;
    doors.caught_up(&joined.as_of()).await;
    let database = sqlx::PgPool::connect(place.told("USHER_POSTGRES__URL")).await.unwrap();
    let (partition, position) =
        joined.as_of().split_once('.').map(|(a, b)| (a.to_owned(), b.to_owned())).unwrap();
    let kept = "SELECT count(*) FROM log_ends WHERE partition = $1::int AND log_end >= $2::bigint";
    let stored = async || {
        let count = sqlx::query_scalar::<_, i64>(kept).bind(&partition).bind(&position);
        count.fetch_one(&database).await.unwrap() > 0
    };
    Wait::up_to(FILLED_WITHIN).until("the log's end to be stored", stored).await;
    // Who has just begun to answer knows what there was, too.
    roles.query.stop_and_restart().await;
    roles.query.ready().await;
    let path = format!("/tickets/{}", visitor.ticket);
    assert_eq!(doors.query(&path, "").await.status, 200);

    roles.projector.signal("STOP");
    redis.execute(&["FLUSHALL"]);
    let begun = Instant::now();
    loop {
        let seen = doors.query(&path, "").await;
        assert_eq!(seen.status, 503, "{seen:?}");
        assert!(seen.retry_after.is_some(), "{seen:?}");
        if seen.body["type"] == "urn:usher:problem:view-filling" {
            break;
        }
        assert!(begun.elapsed() < FILLED_WITHIN, "{seen:?}");
    }
    roles.projector.signal("CONT");
    let refilled = async || {
        let seen = doors.query(&path, "").await;
        assert!(matches!(seen.status, 200 | 503), "{seen:?}");
        if seen.status == 200 { Ok(()) } else { Err(seen) }
    };
    Wait::up_to(FILLED_WITHIN).every_ms(20).until("the view to be refilled", refilled).await;
}
