//! Tests the connection pool when Postgres is slow to accept a login.

use std::time::Duration;

use sqlx::postgres::PgPoolOptions;
use tokio::net::{TcpListener, TcpStream};
use usher_outbound::database::{self, Database};
use usher_testing::{stack_env, until};

#[tokio::test]
async fn login_completes_and_joins_the_pool_after_its_caller_is_cancelled() {
    let url = stack_env("USHER_POSTGRES__URL");
    let direct = database::connect_options(&url, "", "").unwrap();
    let postgres = format!("{}:{}", direct.get_host(), direct.get_port());
    let proxy = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let proxied = direct.host("127.0.0.1").port(proxy.local_addr().unwrap().port());
    let pool = PgPoolOptions::new().acquire_timeout(Duration::from_secs(3_600));
    let database = Database::new(proxied.into(), pool);

    // Drop the caller's future, as a timeout would, while the proxy stalls the Postgres login.
    let (mut client, _) = tokio::select! {
        acquired = database.acquire() => panic!("the proxy must stall the login: {acquired:?}"),
        accepted = proxy.accept() => accepted.unwrap(),
    };
    assert_eq!(database.num_idle(), 0);

    // The proxy forwards only this one connection.
    let mut server = TcpStream::connect(postgres).await.unwrap();
    tokio::spawn(async move { tokio::io::copy_bidirectional(&mut client, &mut server).await });
    until("the abandoned connection to reach the pool", async || database.num_idle() == 1).await;
    let one: i32 = sqlx::query_scalar("SELECT 1").fetch_one(&database).await.unwrap();
    assert_eq!(one, 1);
}
