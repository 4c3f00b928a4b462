//! A connection that cannot keep its pool slot after it is dropped.

use std::ops::{Deref, DerefMut};
use std::time::Duration;

use sqlx::pool::PoolConnection;
use sqlx::{Error, PgConnection, Postgres};
use tokio::time::timeout;

use super::Database;

/// How long a connection may take to return to the pool, while the server may still be rolling back.
const RETURN_TIMEOUT: Duration = Duration::from_secs(5);

/// Use this instead of [`Database::acquire`] and [`Database::begin`]. sqlx pings a dropped connection without a
/// timeout (its issue 4349), so a server that falls silent at that moment would keep the slot for ever.
#[derive(Debug)]
pub struct PooledConnection {
    connection: PoolConnection<Postgres>,
    is_reusable: bool,
}

impl PooledConnection {
    /// Acquires a connection, and retries if the password was rejected and has since been rotated.
    pub async fn acquire(database: &Database) -> Result<Self, Error> {
        database.acquire_as().await
    }

    /// Closes the connection when it is dropped, instead of returning it to the pool.
    pub fn close_on_drop(&mut self) {
        self.is_reusable = false;
    }
}

impl From<PoolConnection<Postgres>> for PooledConnection {
    fn from(connection: PoolConnection<Postgres>) -> Self {
        Self { connection, is_reusable: true }
    }
}

impl Deref for PooledConnection {
    type Target = PgConnection;

    fn deref(&self) -> &PgConnection {
        &self.connection
    }
}

impl DerefMut for PooledConnection {
    fn deref_mut(&mut self) -> &mut PgConnection {
        &mut self.connection
    }
}

impl Drop for PooledConnection {
    fn drop(&mut self) {
        if self.is_reusable {
            // The future owns the socket and the slot, so the timeout frees both.
            tokio::spawn(timeout(RETURN_TIMEOUT, self.connection.return_to_pool()));
        } else {
            self.connection.close_on_drop();
        }
    }
}
