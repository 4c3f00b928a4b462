//! Reserves one of a pool's connections for work that must not wait behind the pool's other users.

use super::Database;

/// Detecting a transaction-mode pooler takes two connections at once.
const MIN_SHARED_CONNECTIONS: u32 = 2;

/// Two pools that together stay within one connection limit.
#[derive(Debug)]
pub struct SplitPool {
    pub shared: Database,
    /// A single connection, or the shared pool if the limit leaves none to spare.
    pub reserved: Database,
}

impl SplitPool {
    /// Divides the limit of `database`, which nothing else may use.
    pub fn new(database: Database) -> Self {
        let limit = database.options().get_max_connections();
        if limit <= MIN_SHARED_CONNECTIONS {
            return Self { shared: database.clone(), reserved: database };
        }

        let with_limit = |connections| {
            let options = database.options().clone().max_connections(connections);
            Database::new(database.rotating_options.clone(), options)
        };
        Self { shared: with_limit(limit - 1), reserved: with_limit(1) }
    }
}

#[cfg(test)]
mod tests {
    use sqlx::postgres::{PgConnectOptions, PgPoolOptions};

    use super::*;

    fn split(limit: u32) -> SplitPool {
        let options = PgPoolOptions::new().max_connections(limit);
        SplitPool::new(Database::new(PgConnectOptions::new().into(), options))
    }

    #[tokio::test]
    async fn the_reserved_connection_counts_towards_the_limit() {
        let pools = split(16);
        assert_eq!(pools.shared.options().get_max_connections(), 15);
        assert_eq!(pools.reserved.options().get_max_connections(), 1);
    }

    #[tokio::test]
    async fn a_pool_of_one_or_two_connections_is_not_divided() {
        for limit in [1, 2] {
            let pools = split(limit);
            assert_eq!(pools.shared.options().get_max_connections(), limit);

            pools.shared.close().await;
            assert!(pools.reserved.is_closed(), "both handles must be of one pool");
        }
    }
}
