//! Connections to Postgres, and waiting for it by our own clock. A server that
//! is gone without a word, as after a failover, ends no statement: its limits
//! went with it, and the connection stays open for as long as the kernel likes.

use std::collections::HashSet;
use std::io;
use std::time::Duration;

use sqlx::pool::PoolConnection;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgPoolOptions};
use sqlx::{Connection, Error, Postgres, Row};
use tokio::time::timeout;
use usher_reach::database::{Database, connect_options};
use usher_reach::rotation::Rotating;

/// How long one statement may take, a little more than the server allows.
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(35);
/// How long a connection may take to show that it works before it is used: so
/// short that several that are dead cost one caller nothing but time.
const ACQUIRE_PING_TIMEOUT: Duration = Duration::from_secs(2);
/// The same after it was used: the server may still undo a transaction.
const RELEASE_PING_TIMEOUT: Duration = Duration::from_secs(5);

/// How often two connections are asked for their session, to see whether it is
/// theirs: another client may come between them once.
const SESSION_PROBES: usize = 3;
const SESSION_PROBE_TIMEOUT: Duration = Duration::from_secs(10);

/// No statement takes longer than half a minute. A transaction whose client is
/// gone without a word holds up its successor no longer than a quarter of one.
const SET_TIMEOUTS_SQL: &str =
    "SET statement_timeout = '30s'; SET idle_in_transaction_session_timeout = '15s'";

/// At most `connections` to the database that is reached as `server` says;
/// connects when it is needed. A connection that does not answer is closed, and
/// another takes its place.
pub fn database(server: Rotating<PgConnectOptions>, connections: u32) -> Database {
    let pool = PgPoolOptions::new()
        .max_connections(connections)
        .acquire_timeout(Duration::from_secs(5))
        .after_connect(|connection, _| {
            Box::pin(async move { sqlx::raw_sql(SET_TIMEOUTS_SQL).execute(connection).await.map(drop) })
        })
        // The pool's own test waits for ever.
        .test_before_acquire(false)
        .before_acquire(|connection, _| Box::pin(responds_to_ping(connection, ACQUIRE_PING_TIMEOUT)))
        .after_release(|connection, _| Box::pin(responds_to_ping(connection, RELEASE_PING_TIMEOUT)));
    Database::new(server, pool)
}

/// The same for an address with everything in it.
pub fn pool(url: &str, connections: u32) -> Result<Database, Error> {
    Ok(database(Rotating::from(connect_options(url, "", "")?), connections))
}

/// Whether a pooler on the way gives several connections one session of the
/// server, a transaction each: what one of them sets or prepares is then gone for
/// it, and there for another. Takes two connections of the pool, since a pooler
/// may have no session for more.
pub async fn shares_sessions(database: &Database) -> Result<bool, Error> {
    if database.options().get_max_connections() < 2 {
        return Err(Error::Configuration("detecting a pooler requires two connections".into()));
    }
    let operation = async {
        let (mut one, mut other) = (database.acquire().await?, database.acquire().await?);
        let (mut first_pids, mut second_pids) = (HashSet::new(), HashSet::new());
        for _ in 0..SESSION_PROBES {
            first_pids.insert(backend_pid(&mut one).await?);
            second_pids.insert(backend_pid(&mut other).await?);
        }
        Ok(first_pids.len() > 1 || second_pids.len() > 1 || first_pids == second_pids)
    };
    timeout(SESSION_PROBE_TIMEOUT, operation)
        .await
        .unwrap_or_else(|_| Err(timeout_error(SESSION_PROBE_TIMEOUT)))
}

/// Which session of the server answers. Nothing is prepared: that may fail.
async fn backend_pid(connection: &mut PgConnection) -> Result<String, Error> {
    sqlx::raw_sql("SELECT pg_backend_pid()::text").fetch_one(connection).await?.try_get(0)
}

async fn responds_to_ping(connection: &mut PgConnection, within: Duration) -> Result<bool, Error> {
    Ok(matches!(timeout(within, connection.ping()).await, Ok(Ok(()))))
}

/// What is said of a server that did not answer within so long.
pub(crate) fn timeout_error(waited: Duration) -> Error {
    let message = format!("no response within {} s", waited.as_secs());
    Error::Io(io::Error::new(io::ErrorKind::TimedOut, message))
}

/// Waits for what one statement does, and gives it up when that takes too long.
pub(crate) async fn with_statement_timeout<T, E>(
    operation: impl Future<Output = Result<T, E>>,
    map_error: impl FnOnce(Error) -> E,
) -> Result<T, E> {
    timeout(STATEMENT_TIMEOUT, operation)
        .await
        .unwrap_or_else(|_| Err(map_error(timeout_error(STATEMENT_TIMEOUT))))
}

/// A connection for a transaction that may be cancelled halfway. It returns to
/// the pool only after [`Self::release`], so it cannot take an open transaction there.
pub(crate) struct CancellableConnection {
    pub(crate) connection: PoolConnection<Postgres>,
    released: bool,
}

impl CancellableConnection {
    pub(crate) async fn acquire(pool: &Database) -> Result<Self, Error> {
        Ok(Self { connection: pool.acquire().await?, released: false })
    }

    pub(crate) fn release(mut self) {
        self.released = true;
    }
}

impl Drop for CancellableConnection {
    fn drop(&mut self) {
        if !self.released {
            self.connection.close_on_drop();
        }
    }
}
