//! Isolated Redis and Postgres fixtures for each test.

use sqlx::postgres::PgPool;
use usher_outbound::database::Database;
use usher_projector::checkpoints;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_testing::{create_database, create_migrated_database, drop_database, stack_env};
use uuid::Uuid;

/// A unique Redis key prefix for one test. Its keys are deleted on drop.
pub(crate) struct RedisFixture {
    prefix: String,
    client: ::redis::Client,
}

impl RedisFixture {
    pub(crate) fn new() -> Self {
        Self::on(&stack_env("USHER_REDIS__URL"))
    }

    pub(crate) fn on(url: &str) -> Self {
        let client = redis::client(url).unwrap();
        Self { prefix: format!("test-{}", Uuid::new_v4().simple()), client }
    }

    /// Returns a new connection to the views, as a separate process would have.
    pub(crate) fn queues(&self) -> RedisQueues {
        RedisQueues::new(self.client(), &self.prefix).unwrap()
    }

    pub(crate) fn prefix(&self) -> &str {
        &self.prefix
    }

    pub(crate) fn client(&self) -> ::redis::Client {
        self.client.clone()
    }

    /// Returns the names of all of the test's keys.
    pub(crate) fn keys(&self, connection: &mut ::redis::Connection) -> Vec<Vec<u8>> {
        ::redis::cmd("KEYS").arg(format!("{}*", self.prefix)).query(connection).unwrap()
    }
}

impl Drop for RedisFixture {
    fn drop(&mut self) {
        let Ok(mut connection) = self.client().get_connection() else { return };
        for key in self.keys(&mut connection) {
            drop(::redis::cmd("UNLINK").arg(key).query::<()>(&mut connection));
        }
    }
}

fn server_url() -> String {
    stack_env("USHER_POSTGRES__URL")
}

fn unique_name() -> String {
    format!("test_{}", Uuid::new_v4().simple())
}

/// A Postgres schema other than `public`, dropped by [`PostgresFixture::remove`]. Each is migrated from scratch, so most
/// tests use the cheaper [`PostgresDatabase`]. It has a database of its own, because all schemas of one share `analytics`.
pub(crate) struct PostgresFixture {
    pub(crate) schema: String,
    url: String,
    pub(crate) pool: Database,
    pub(crate) database: PostgresDatabase,
}

impl PostgresFixture {
    /// Creates a migrated schema.
    pub(crate) async fn new() -> Self {
        let schema = unique_name();
        let database = PostgresDatabase::empty().await;
        sqlx::query(sqlx::AssertSqlSafe(format!("CREATE SCHEMA {schema}")))
            .execute(&database.pool)
            .await
            .unwrap();

        let url = format!("{}?options[search_path]={schema}", database.url);
        let pool = checkpoints::pool(&url, 4).unwrap();
        checkpoints::migrate(&pool).await.unwrap();
        Self { schema, url, pool, database }
    }

    /// Drops the schema and the views that depend on it, and returns the database.
    pub(crate) async fn into_database(self) -> PostgresDatabase {
        self.pool.close().await;
        let drop = format!("DROP SCHEMA {} CASCADE", self.schema);
        sqlx::query(sqlx::AssertSqlSafe(drop)).execute(&self.database.pool).await.unwrap();
        self.database
    }

    /// Returns a separate pool, as another process would have.
    pub(crate) fn other_pool(&self) -> Database {
        checkpoints::pool(&self.url, 2).unwrap()
    }

    pub(crate) async fn remove(self) {
        self.pool.close().await;
        self.database.remove().await;
    }
}

/// A database for one test, dropped by [`PostgresDatabase::remove`].
pub(crate) struct PostgresDatabase {
    pub(crate) name: String,
    url: String,
    pub(crate) pool: Database,
}

impl PostgresDatabase {
    /// Creates a migrated database.
    pub(crate) async fn new() -> Self {
        let name = unique_name();
        let url = create_migrated_database(&server_url(), &name, &checkpoints::MIGRATIONS).await;
        Self::open(name, url)
    }

    pub(crate) async fn empty() -> Self {
        let name = unique_name();
        let url = create_database(&server_url(), &name).await;
        Self::open(name, url)
    }

    fn open(name: String, url: String) -> Self {
        Self { name, pool: checkpoints::pool(&url, 4).unwrap(), url }
    }

    /// Returns a separate pool, as another process would have.
    pub(crate) fn other_pool(&self) -> Database {
        checkpoints::pool(&self.url, 2).unwrap()
    }

    /// Returns every row of every table, as text and in a stable order.
    pub(crate) async fn dump_rows(&self) -> Vec<String> {
        let tables = "SELECT relid::regclass::text FROM pg_stat_user_tables ORDER BY 1";
        let tables: Vec<String> = sqlx::query_scalar(tables).fetch_all(&self.pool).await.unwrap();
        let mut rows = Vec::new();
        for table in tables.iter().filter(|table| *table != "_sqlx_migrations") {
            // Exclude `due_at`, which is the database's time of the insert.
            let select =
                format!("SELECT '{table} ' || (to_jsonb(it) - 'due_at')::text FROM {table} it ORDER BY 1");
            let select = sqlx::query_scalar::<_, String>(sqlx::AssertSqlSafe(select));
            rows.extend(select.fetch_all(&self.pool).await.unwrap());
        }
        rows
    }

    /// Sets a password for `role` and connects as it.
    pub(crate) async fn connect_as_role(&self, role: &str) -> PgPool {
        let set_password = format!("ALTER ROLE {role} PASSWORD 'given'");
        sqlx::query(sqlx::AssertSqlSafe(set_password)).execute(&self.pool).await.unwrap();
        let options = sqlx::postgres::PgConnectOptions::new().username(role).password("given");
        let existing = self.pool.connect_options();
        let options = options.host(existing.get_host()).port(existing.get_port()).database(&self.name);
        sqlx::postgres::PgPoolOptions::new().max_connections(2).connect_with(options).await.unwrap()
    }

    pub(crate) async fn remove(self) {
        self.pool.close().await;
        drop_database(&server_url(), &self.name).await;
    }
}
