//! Postgres connection pools with client-side timeouts. A server that disappears silently, as in a failover,
//! cannot enforce its own timeouts, and the connection stays open until the kernel gives up.

use std::collections::HashSet;
use std::convert::identity;
use std::io;
use std::time::Duration;

use sqlx::pool::PoolConnectionMetadata;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgPool, PgPoolOptions};
use sqlx::{Connection, Error, Row};
use tokio::time::{Instant, sleep, timeout};
use usher_outbound::database::pooled_connection::PooledConnection;
use usher_outbound::database::{Database, connect_options, timeout_error, with_response_timeout};
use usher_outbound::rotation::Rotating;

/// Timeout for the check before a connection is used. It is short so that a caller can discard several dead
/// connections and still succeed.
const CHECK_TIMEOUT: Duration = Duration::from_secs(2);
/// sqlx pings a connection when it returns to the pool. It is pinged again only if it has been idle for this long.
const MAX_UNCHECKED_IDLE_TIME: Duration = Duration::from_millis(500);
/// How often a connection is asked whether its server is read-only. After a failover that server may be the demoted
/// primary, and only a new connection finds the promoted one. A new connection is not asked, because a process that
/// only reads may be given a replica on purpose.
const READ_ONLY_CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// How long a read-only check stays due, for a connection that was in use when it became due.
const READ_ONLY_CHECK_WINDOW: Duration = Duration::from_millis(250);

/// How many times two connections are asked for their backend process id to detect a pooler. Another client
/// can distort a single probe.
const SESSION_PROBE_COUNT: usize = 3;
const SESSION_PROBE_TIMEOUT: Duration = Duration::from_secs(10);

/// How often a session with long work is checked, and how long the server may be silent meanwhile.
const SESSION_CHECK_INTERVAL: Duration = Duration::from_secs(5);
const SESSION_SILENCE_LIMIT: Duration = Duration::from_secs(30);

/// Limits statements to 30 seconds. A transaction whose client has disappeared blocks other clients for at
/// most 15 seconds.
const SET_TIMEOUTS_SQL: &str =
    "SET statement_timeout = '30s'; SET idle_in_transaction_session_timeout = '15s'";

/// Creates a lazily connecting pool of at most `connections` connections to `server`. An unresponsive
/// or read-only connection is closed and replaced.
pub fn database(server: Rotating<PgConnectOptions>, connections: u32) -> Database {
    let pool = PgPoolOptions::new()
        .max_connections(connections)
        .acquire_timeout(Duration::from_secs(5))
        .after_connect(|connection, _| {
            Box::pin(async move { sqlx::raw_sql(SET_TIMEOUTS_SQL).execute(connection).await.map(drop) })
        })
        // Ping with our own timeout below, because the pool's built-in connection test has none.
        .test_before_acquire(false)
        .before_acquire(|connection, metadata| Box::pin(is_reusable(connection, metadata)));
    Database::new(server, pool)
}

/// Like [`database`], but takes all connection options from `url`.
pub fn pool(url: &str, connections: u32) -> Result<Database, Error> {
    Ok(database(Rotating::from(connect_options(url, "", "")?), connections))
}

/// Detects a transaction-mode pooler, which shares one server session between connections, so that settings
/// and prepared statements get lost or leak to others. Uses only two connections, because the pooler may have
/// no more sessions.
pub async fn shares_sessions(database: &Database) -> Result<bool, Error> {
    if database.options().get_max_connections() < 2 {
        return Err(Error::Configuration("detecting a pooler requires two connections".into()));
    }
    let operation = async {
        let mut one = PooledConnection::acquire(database).await?;
        let mut other = PooledConnection::acquire(database).await?;
        let mut first_pids = HashSet::new();
        let mut second_pids = HashSet::new();
        for _ in 0..SESSION_PROBE_COUNT {
            first_pids.insert(backend_pid(&mut one).await?);
            second_pids.insert(backend_pid(&mut other).await?);
        }
        Ok(first_pids.len() > 1 || second_pids.len() > 1 || first_pids == second_pids)
    };
    timeout(SESSION_PROBE_TIMEOUT, operation)
        .await
        .unwrap_or_else(|_| Err(timeout_error(SESSION_PROBE_TIMEOUT)))
}

/// Returns the session's backend process id. Avoids a prepared statement, which may fail behind a pooler.
async fn backend_pid(connection: &mut PgConnection) -> Result<String, Error> {
    sqlx::raw_sql("SELECT pg_backend_pid()::text").fetch_one(connection).await?.try_get(0)
}

/// Checks a connection before it is used, in at most one round trip.
async fn is_reusable(connection: &mut PgConnection, metadata: PoolConnectionMetadata) -> Result<bool, Error> {
    match ConnectionCheck::due(metadata.age, metadata.idle_for) {
        None => Ok(true),
        Some(ConnectionCheck::Ping) => {
            Ok(matches!(timeout(CHECK_TIMEOUT, connection.ping()).await, Ok(Ok(()))))
        }
        Some(ConnectionCheck::ReadOnly) => {
            let setting = sqlx::raw_sql("SHOW transaction_read_only").fetch_all(connection);
            let Ok(Ok(rows)) = timeout(CHECK_TIMEOUT, setting).await else { return Ok(false) };
            Ok(rows.first().is_some_and(|row| matches!(row.try_get::<&str, _>(0), Ok("off"))))
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ConnectionCheck {
    Ping,
    ReadOnly,
}

impl ConnectionCheck {
    /// sqlx keeps no state of ours with a connection, so the read-only check is due whenever the connection's `age`
    /// reaches a multiple of the interval.
    fn due(age: Duration, idle_for: Duration) -> Option<Self> {
        let since_multiple_ms = age.as_millis() % READ_ONLY_CHECK_INTERVAL.as_millis();
        let is_read_only_due = since_multiple_ms < (idle_for + READ_ONLY_CHECK_WINDOW).as_millis();

        if age >= READ_ONLY_CHECK_INTERVAL && is_read_only_due {
            return Some(Self::ReadOnly);
        }
        (idle_for >= MAX_UNCHECKED_IDLE_TIME).then_some(Self::Ping)
    }
}

/// A connection's session on the server, for work that may take longer than any response timeout.
pub(crate) struct Session {
    pid: String,
}

impl Session {
    pub(crate) async fn of(connection: &mut PgConnection) -> Result<Self, Error> {
        Ok(Self { pid: with_response_timeout(backend_pid(connection), identity).await? })
    }

    /// Awaits `work` for as long as it takes, but fails once the server has lost the session or has been silent for
    /// `SESSION_SILENCE_LIMIT`. The caller must then close the connection.
    pub(crate) async fn watch<T>(&self, pool: &PgPool, work: impl Future<Output = T>) -> Result<T, Error> {
        tokio::select! {
            biased;
            output = work => Ok(output),
            error = session_lost(pool, &self.pid) => Err(error),
        }
    }
}

/// Completes when the session `pid` is lost. Each check opens its own connection, because the pool may have none to
/// spare, and only a new one reaches a promoted replica.
async fn session_lost(pool: &PgPool, pid: &str) -> Error {
    let exists = async || {
        let mut connection = PgConnection::connect_with(&pool.connect_options()).await?;
        let query = sqlx::query("SELECT FROM pg_stat_activity WHERE pid::text = $1").bind(pid);
        let exists = query.fetch_optional(&mut connection).await?.is_some();
        connection.close().await.map(|()| exists)
    };
    let mut heard_at = Instant::now();
    while heard_at.elapsed() < SESSION_SILENCE_LIMIT {
        sleep(SESSION_CHECK_INTERVAL).await;
        match timeout(SESSION_CHECK_INTERVAL, exists()).await {
            Ok(Ok(false)) => return Error::Io(io::Error::other("the server no longer has this session")),
            // A refusal, such as for too many connections, is a response too.
            Ok(Ok(true) | Err(Error::Database(_))) => heard_at = Instant::now(),
            Ok(Err(_)) | Err(_) => {}
        }
    }
    timeout_error(SESSION_SILENCE_LIMIT)
}

/// A connection for a transaction that may be cancelled halfway. It returns to
/// the pool only after [`Self::release`], so it cannot take an open transaction there.
pub(crate) struct CancellableConnection {
    pub(crate) connection: PooledConnection,
    is_released: bool,
}

impl CancellableConnection {
    pub(crate) async fn acquire(pool: &Database) -> Result<Self, Error> {
        Ok(Self { connection: PooledConnection::acquire(pool).await?, is_released: false })
    }

    pub(crate) fn release(mut self) {
        self.is_released = true;
    }
}

impl Drop for CancellableConnection {
    fn drop(&mut self) {
        if !self.is_released {
            self.connection.close_on_drop();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the checks, with their times, of a connection that is used for `busy_ms` after each `idle_ms`.
    fn checks_in_a_minute(busy_ms: u64, idle_ms: u64) -> Vec<(u64, Option<ConnectionCheck>)> {
        let times = (1..).map(|nth| nth * (busy_ms + idle_ms)).take_while(|at| *at <= 60_000);
        let check = |at| ConnectionCheck::due(Duration::from_millis(at), Duration::from_millis(idle_ms));
        times.map(|at| (at, check(at))).collect()
    }

    #[test]
    fn a_busy_connection_is_rarely_checked() {
        let checks = checks_in_a_minute(1, 9);
        let checked = checks.iter().filter(|(_, check)| check.is_some()).count();
        assert!(checked * 15 < checks.len(), "{checked} of {}", checks.len());
    }

    #[test]
    fn a_connection_that_has_been_idle_is_always_checked() {
        for idle_ms in [500, 1_000, 7_000] {
            assert!(checks_in_a_minute(1, idle_ms).iter().all(|(_, check)| check.is_some()), "{idle_ms}");
        }
    }

    #[test]
    fn every_connection_is_asked_about_a_demoted_primary_at_its_first_use_after_five_seconds() {
        for (busy_ms, idle_ms) in [(1, 0), (200, 0), (3, 94), (1, 999), (10, 3_000), (1, 7_000)] {
            let checks = checks_in_a_minute(busy_ms, idle_ms);
            for due_at in (5_000..50_000).step_by(5_000) {
                let (_, check) = checks.iter().find(|(at, _)| *at >= due_at).unwrap();
                assert_eq!(*check, Some(ConnectionCheck::ReadOnly), "{busy_ms} + {idle_ms} at {due_at}");
            }
        }
    }
}
