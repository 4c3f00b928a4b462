//! A Postgres connection pool whose password can be rotated.

pub mod pooled_connection;
pub mod reservation;

use std::convert::identity;
use std::io;
use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::{self, BoxStream, StreamExt, TryStreamExt};
use parking_lot::Mutex;
use sqlx::pool::PoolConnection;
use sqlx::postgres::{
    PgConnectOptions, PgPool, PgPoolOptions, PgQueryResult, PgRow, PgStatement, PgTypeInfo,
};
use sqlx::{Acquire, Either, Error, Execute, Executor, Postgres, SqlStr, Transaction};
use tokio::sync::Semaphore;
use tokio::time::timeout;

use self::pooled_connection::PooledConnection;
use crate::rotation::Rotating;
use crate::trust;

/// The SQLSTATE codes for an invalid password or role.
const AUTH_ERROR_CODES: [&str; 2] = ["28P01", "28000"];

/// The maximum number of connections being opened at once. If a slow server, e.g. after a failover, were sent
/// many at once, all would time out and be retried indefinitely.
const MAX_CONCURRENT_CONNECTS: usize = 4;

/// How long a statement may go without a response: slightly longer than the timeout that usher sets on the server,
/// which a lost server cannot enforce.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(35);

/// Awaits a statement, or a short transaction, and fails if the server has not finished it within 35 seconds. Statements
/// that run directly on a [`Database`] have this timeout already.
pub async fn with_response_timeout<T, E>(
    operation: impl Future<Output = Result<T, E>>,
    map_error: impl FnOnce(Error) -> E,
) -> Result<T, E> {
    timeout(RESPONSE_TIMEOUT, operation)
        .await
        .unwrap_or_else(|_| Err(map_error(timeout_error(RESPONSE_TIMEOUT))))
}

/// Builds the error for a server that did not respond within `waited`.
pub fn timeout_error(waited: Duration) -> Error {
    Error::Io(io::Error::new(io::ErrorKind::TimedOut, format!("no response within {} s", waited.as_secs())))
}

/// A Postgres connection pool. If the server rejects the password, a statement that needs a new connection
/// waits briefly for a rotated one. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Database {
    pool: PgPool,
    rotating_options: Rotating<PgConnectOptions>,
    /// The options that the pool currently uses for new connections.
    current_options: Arc<Mutex<Arc<PgConnectOptions>>>,
    connect_permits: Arc<Semaphore>,
}

impl Database {
    /// Creates a pool that connects lazily.
    pub fn new(server: Rotating<PgConnectOptions>, pool: PgPoolOptions) -> Self {
        let current_options = server.get();
        let pool = pool.connect_lazy_with((*current_options).clone());
        Self::from_parts(pool, server, current_options)
    }

    fn from_parts(
        pool: PgPool,
        server: Rotating<PgConnectOptions>,
        current_options: Arc<PgConnectOptions>,
    ) -> Self {
        let connect_permits = Arc::new(Semaphore::new(MAX_CONCURRENT_CONNECTS));
        Self {
            pool,
            rotating_options: server,
            current_options: Arc::new(Mutex::new(current_options)),
            connect_permits,
        }
    }

    /// Applies the latest connection options to the pool if they have changed, and returns them.
    fn refresh_options(&self) -> Arc<PgConnectOptions> {
        let mut current_options = self.current_options.lock();
        if self.rotating_options.is_stale(&current_options) {
            *current_options = self.rotating_options.get();
            self.pool.set_connect_options((**current_options).clone());
        }
        Arc::clone(&current_options)
    }

    /// Acquires a connection, and retries if the password was rejected and has since been rotated.
    pub async fn acquire(&self) -> Result<PoolConnection<Postgres>, Error> {
        self.acquire_as().await
    }

    async fn acquire_as<C: From<PoolConnection<Postgres>> + Send + 'static>(&self) -> Result<C, Error> {
        loop {
            let current_options = self.refresh_options();
            match self.acquire_or_connect().await {
                Err(error)
                    if is_auth_error(&error)
                        && self.rotating_options.wait_for_replacement(&current_options).await => {}
                acquired => return acquired,
            }
        }
    }

    /// Acquires an idle connection, or opens one once fewer than `MAX_CONCURRENT_CONNECTS` are being opened.
    async fn acquire_or_connect<C: From<PoolConnection<Postgres>> + Send + 'static>(
        &self,
    ) -> Result<C, Error> {
        if self.pool.num_idle() > 0 || self.pool.size() >= self.pool.options().get_max_connections() {
            return acquire_boxed(&self.pool).await.map(C::from);
        }
        let throttled = async {
            let turn = Arc::clone(&self.connect_permits).acquire_owned().await;
            let pool = self.pool.clone();
            // Connect in a spawned task, so that the connection still reaches the pool if its caller times
            // out after a long wait. Otherwise a queue of such callers would cancel every connection attempt.
            let login = tokio::spawn(async move {
                let _turn = turn;
                acquire_boxed(&pool).await.map(C::from)
            });
            login.await.unwrap_or(Err(Error::WorkerCrashed))
        };
        let acquire_timeout = self.pool.options().get_acquire_timeout();
        timeout(acquire_timeout, throttled).await.unwrap_or(Err(Error::PoolTimedOut))
    }

    /// Begins a transaction.
    pub async fn begin(&self) -> Result<Transaction<'static, Postgres>, Error> {
        Transaction::begin(self.acquire().await?, None).await
    }
}

/// Boxing compiles sqlx's login once, in this crate, which even debug builds optimise. Otherwise each calling crate
/// gets its own copy, and an unoptimised SCRAM login takes a tenth of a second.
#[inline(never)]
fn acquire_boxed(pool: &PgPool) -> BoxFuture<'static, Result<PoolConnection<Postgres>, Error>> {
    Box::pin(pool.acquire())
}

/// Builds the connection options for `url`. A non-empty `username` or `password` overrides the URL's, and may
/// contain any character.
pub fn connect_options(url: &str, username: &str, password: &str) -> Result<PgConnectOptions, Error> {
    // Omit `extra_float_digits`, because connection poolers reject unknown startup parameters.
    let mut options = url.parse::<PgConnectOptions>()?.extra_float_digits(None);
    if !username.is_empty() {
        options = options.username(username);
    }
    if !password.is_empty() {
        options = options.password(password);
    }
    let (_, parameters) = url.split_once('?').unwrap_or_default();
    let has_root_cert = form_urlencoded::parse(parameters.as_bytes())
        .any(|(name, _)| ["sslrootcert", "ssl-root-cert", "ssl-ca"].contains(&&*name));
    if has_root_cert || std::env::var_os("PGSSLROOTCERT").is_some() {
        return Ok(options);
    }
    Ok(options.ssl_root_cert_from_pem(trust::authorities_in_pem().into()))
}

fn is_auth_error(error: &Error) -> bool {
    let code = error.as_database_error().and_then(|error| error.code());
    code.is_some_and(|code| AUTH_ERROR_CODES.contains(&&*code))
}

impl From<PgPool> for Database {
    /// Wraps a pool whose password is never rotated.
    fn from(pool: PgPool) -> Self {
        let server = Rotating::from((*pool.connect_options()).clone());
        let current_options = server.get();
        Self::from_parts(pool, server, current_options)
    }
}

impl Deref for Database {
    type Target = PgPool;

    fn deref(&self) -> &PgPool {
        &self.pool
    }
}

impl<'p> Acquire<'p> for &'_ Database {
    type Database = Postgres;
    type Connection = PoolConnection<Postgres>;

    fn acquire(self) -> BoxFuture<'static, Result<PoolConnection<Postgres>, Error>> {
        let database = self.clone();
        Box::pin(async move { Database::acquire(&database).await })
    }

    fn begin(self) -> BoxFuture<'static, Result<Transaction<'p, Postgres>, Error>> {
        let database = self.clone();
        Box::pin(async move { Database::begin(&database).await })
    }
}

impl<'p> Executor<'p> for &'_ Database {
    type Database = Postgres;

    fn fetch_many<'e, 'q: 'e, E>(self, query: E) -> BoxStream<'e, Result<Either<PgQueryResult, PgRow>, Error>>
    where
        E: 'q + Execute<'q, Postgres>,
    {
        let database = self.clone();
        let fetching = async move {
            let mut connection = PooledConnection::acquire(&database).await?;
            // Collect all rows here: usher's result sets are bounded, and callers collect them anyway.
            let all: Vec<_> =
                with_response_timeout(connection.fetch_many(query).try_collect(), identity).await?;
            Ok::<_, Error>(stream::iter(all.into_iter().map(Ok)))
        };
        stream::once(fetching).try_flatten().boxed()
    }

    fn fetch_optional<'e, 'q: 'e, E>(self, query: E) -> BoxFuture<'e, Result<Option<PgRow>, Error>>
    where
        E: 'q + Execute<'q, Postgres>,
    {
        let database = self.clone();
        Box::pin(async move {
            with_response_timeout(PooledConnection::acquire(&database).await?.fetch_optional(query), identity)
                .await
        })
    }

    fn prepare_with<'e>(
        self,
        sql: SqlStr,
        parameters: &'e [PgTypeInfo],
    ) -> BoxFuture<'e, Result<PgStatement, Error>>
    where
        'p: 'e,
    {
        let database = self.clone();
        Box::pin(async move {
            with_response_timeout(
                PooledConnection::acquire(&database).await?.prepare_with(sql, parameters),
                identity,
            )
            .await
        })
    }
}

#[cfg(test)]
mod tests {
    use futures::stream::FuturesUnordered;
    use tokio::net::TcpListener;

    use super::*;

    #[tokio::test]
    async fn concurrent_connection_attempts_to_a_slow_server_are_limited() {
        let slow = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("postgres://usher@{}/usher", slow.local_addr().unwrap());
        let pool = PgPoolOptions::new().max_connections(16).acquire_timeout(Duration::from_millis(500));
        let database = Database::new(connect_options(&url, "", "").unwrap().into(), pool);
        // The server accepts connections but never responds.
        let mut taken = Vec::new();
        let mut attempts: FuturesUnordered<_> = (0..16).map(|_| database.acquire()).collect();
        let first_result = loop {
            tokio::select! {
                connection = slow.accept() => taken.push(connection.unwrap()),
                Some(result) = attempts.next() => break result,
            }
        };
        assert!(matches!(first_result, Err(Error::PoolTimedOut)));
        assert_eq!(taken.len(), MAX_CONCURRENT_CONNECTS);
    }
}
