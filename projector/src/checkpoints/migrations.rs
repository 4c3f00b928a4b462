//! Embeds the SQL files of `migrations/` in the binary, and applies them. It does not use `sqlx::migrate!`, because
//! Cargo would then build sqlx a second time, as a dependency of that macro.

mod indexes;

use std::io;
use std::sync::LazyLock;
use std::time::Duration;

use include_dir::{Dir, File, include_dir};
use sqlx::migrate::{Migrate, MigrateError, Migration, MigrationType, Migrator};
use sqlx::{Connection, Executor, PgConnection, PgPool, SqlSafeStr};
use tracing::{info, warn};
use usher_outbound::backoff::Backoff;

use crate::pool::Session;

/// A migration may read every row of a large table, so it must not inherit a timeout from the pool or the role.
const NO_TIMEOUTS_SQL: &str = "SET statement_timeout = 0; SET lock_timeout = 0";
/// The lock timeout of migrations that set none. A migration that waits for a table blocks all its other users.
const LOCK_TIMEOUT_SQL: &str = "SET lock_timeout = '30s'";

/// Lets one call at a time migrate. sqlx's own lock is not enough: a session that waits for it holds a snapshot, an index
/// build waits for that snapshot, and the two would deadlock.
const TRY_LOCK_SQL: &str = "SELECT pg_try_advisory_lock(hashtext('usher migrate'))";
const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(100);
const LOCK_HOLDER_SQL: &str = "
    SELECT pid FROM pg_locks JOIN pg_database ON pg_database.oid = database
    WHERE locktype = 'advisory' AND granted AND objid = hashtext('usher migrate')::oid AND datname = current_database()";

/// Postgres otherwise notices a closed connection only after the statement, so an interrupted index build would go on and
/// keep the lock.
const WATCH_CLIENT_SQL: &str = "SET client_connection_check_interval = '1s'";

const FULL_POOLER_REMEDY: &str = "check that Postgres is reachable. Behind PgBouncer, this command needs four free \
    sessions: raise `default_pool_size` (see docs/operate/databases.md)";

const DEADLOCK_SQLSTATE: &str = "40P01";
const MAX_DEADLOCK_RETRIES: u32 = 8;
const RETRY_BACKOFF: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(5));

static MIGRATION_FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../migrations");

/// The schema migrations that `usher migrate` applies.
pub static MIGRATIONS: LazyLock<Migrator> = LazyLock::new(|| {
    let mut migrator =
        Migrator::with_migrations(MIGRATION_FILES.files().filter_map(parse_migration).collect());
    // A rollback finds the next release's migrations applied. This release works with them, as in a rolling upgrade.
    migrator.set_ignore_missing(true);
    migrator
});

/// Creates or upgrades the views' tables. Concurrent calls are safe because they wait for each other.
///
/// A migration that alters several tables can deadlock with a running projector. Postgres then rolls it back, and it
/// is retried.
pub async fn migrate(pool: &PgPool) -> Result<(), MigrateError> {
    for failures in 0..MAX_DEADLOCK_RETRIES {
        match apply_pending(pool).await {
            Err(MigrateError::ExecuteMigration(error, version)) if is_deadlock(&error) => {
                warn!(version, "a migration deadlocked with a running instance; retrying");
                tokio::time::sleep(RETRY_BACKOFF.delay(failures)).await;
            }
            result => return result,
        }
    }
    apply_pending(pool).await
}

async fn apply_pending(pool: &PgPool) -> Result<(), MigrateError> {
    // The connection never returns to the pool, because it has other timeouts, and holds the lock until it closes.
    let mut connection = pool.acquire().await.map_err(explain_timeout)?.detach();
    let session = Session::of(&mut connection).await?;
    let migrating = async {
        stop_when_disconnected(&mut connection).await?;
        wait_for_lock(&mut connection).await?;

        for migration in pending_on_existing_tables(&mut connection).await? {
            if indexes::are_concurrent(migration) {
                run(&mut connection, Step::ApplyUpTo(migration.version - 1)).await?;
                indexes::build(&mut connection, migration).await?;
                run(&mut connection, Step::Record(migration.version)).await?;
            }
        }
        run(&mut connection, Step::ApplyUpTo(i64::MAX)).await
    };
    let result = session.watch(pool, migrating).await.map_err(explain_timeout)?;
    drop(connection.close().await);
    result
}

async fn stop_when_disconnected(connection: &mut PgConnection) -> Result<(), sqlx::Error> {
    match connection.execute(WATCH_CLIENT_SQL).await {
        // Postgres refuses the setting before version 14, and on Windows. It can migrate all the same.
        Ok(_) | Err(sqlx::Error::Database(_)) => Ok(()),
        Err(error) => Err(error),
    }
}

async fn wait_for_lock(connection: &mut PgConnection) -> Result<(), sqlx::Error> {
    let mut reported = None;
    while !sqlx::query_scalar::<_, bool>(TRY_LOCK_SQL).fetch_one(&mut *connection).await? {
        let holder = sqlx::query_scalar::<_, i32>(LOCK_HOLDER_SQL).fetch_optional(&mut *connection).await?;
        if let Some(postgres_pid) = holder.filter(|_| holder != reported) {
            info!(postgres_pid, "waiting for another `usher migrate` to finish");
            reported = holder;
        }

        tokio::time::sleep(LOCK_POLL_INTERVAL).await;
    }
    Ok(())
}

/// A full PgBouncer accepts a connection and then stays silent, which looks like an unreachable server.
fn explain_timeout(error: sqlx::Error) -> sqlx::Error {
    let cause = match &error {
        sqlx::Error::PoolTimedOut => error.to_string(),
        sqlx::Error::Io(cause) if cause.kind() == io::ErrorKind::TimedOut => cause.to_string(),
        _ => return error,
    };
    io::Error::new(io::ErrorKind::TimedOut, format!("{cause}; {FULL_POOLER_REMEDY}")).into()
}

/// Returns the migrations that have not been applied, or none if the database is new.
async fn pending_on_existing_tables(
    connection: &mut PgConnection,
) -> Result<Vec<&'static Migration>, MigrateError> {
    let exists = sqlx::query_scalar::<_, bool>("SELECT to_regclass($1) IS NOT NULL");
    if !exists.bind(&*MIGRATIONS.table_name).fetch_one(&mut *connection).await? {
        return Ok(Vec::new());
    }

    let applied = connection.list_applied_migrations(&MIGRATIONS.table_name).await?;
    Ok(MIGRATIONS.iter().filter(|it| applied.iter().all(|done| done.version != it.version)).collect())
}

#[derive(Debug, Clone, Copy)]
enum Step {
    ApplyUpTo(i64),
    /// Marks a migration as applied, without running it.
    Record(i64),
}

async fn run(connection: &mut PgConnection, step: Step) -> Result<(), MigrateError> {
    // Take sqlx's lock before the lock timeout applies, to wait for an earlier release's call however long it takes.
    connection.execute(NO_TIMEOUTS_SQL).await?;
    connection.lock().await?;
    connection.execute(LOCK_TIMEOUT_SQL).await?;

    match step {
        Step::ApplyUpTo(version) => MIGRATIONS.run_direct(Some(version), &mut *connection, false).await?,
        Step::Record(version) => MIGRATIONS.run_direct(Some(version), &mut *connection, true).await?,
    }
    connection.unlock().await
}

fn is_deadlock(error: &sqlx::Error) -> bool {
    error.as_database_error().and_then(|error| error.code()).is_some_and(|code| code == DEADLOCK_SQLSTATE)
}

/// Reads a file named `VERSION_DESCRIPTION.sql`.
fn parse_migration(file: &'static File<'static>) -> Option<Migration> {
    let (version, description) = file.path().to_str()?.strip_suffix(".sql")?.split_once('_')?;
    let description = description.replace('_', " ").into();
    let sql = file.contents_utf8()?;
    Some(Migration::new(version.parse().ok()?, description, MigrationType::Simple, sql.into_sql_str(), false))
}

#[cfg(test)]
mod tests {
    use sqlx::migrate::resolve_blocking;

    use super::*;

    #[test]
    fn embedded_migrations_match_those_that_sqlx_reads_from_disk() {
        let key = |it: &Migration| (it.version, it.description.to_string(), it.checksum.to_vec(), it.no_tx);
        let files = resolve_blocking(concat!(env!("CARGO_MANIFEST_DIR"), "/../migrations").as_ref()).unwrap();
        assert_eq!(files.len(), MIGRATION_FILES.files().count());
        assert!(MIGRATIONS.iter().map(key).eq(files.iter().map(|(migration, _)| key(migration))));
    }
}
