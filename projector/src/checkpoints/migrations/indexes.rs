//! Builds a migration's indexes while the projectors keep writing.

use sqlx::migrate::{MigrateError, Migration};
use sqlx::{AssertSqlSafe, Executor, PgConnection};
use tracing::info;

/// Starts a migration that consists only of statements with [`CREATE_PREFIX`] or [`DROP_PREFIX`], one per line.
const MARKER: &str = "-- Concurrent indexes";
const CREATE_PREFIX: &str = "CREATE INDEX IF NOT EXISTS ";
const DROP_PREFIX: &str = "DROP INDEX IF EXISTS ";

/// A build waits for every older transaction, such as a backup's, but blocks neither reads nor writes meanwhile.
const TIMEOUTS_SQL: &str = "SET statement_timeout = 0; SET lock_timeout = '10min'";

/// Finds an index by its name and its table, with whether its build has finished.
const FIND_SQL: &str = "
    SELECT indexrelid::regclass::text, indisvalid FROM pg_index JOIN pg_class ON pg_class.oid = indexrelid
    WHERE relname = $1 AND indrelid = $2::regclass";

struct Index<'a> {
    name: &'a str,
    table: &'a str,
    /// The statement, from the index's name on.
    definition: &'a str,
}

impl<'a> Index<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let definition = line.strip_prefix(CREATE_PREFIX)?.strip_suffix(';')?;
        let (name, rest) = definition.split_once(" ON ")?;
        Some(Self { name, table: rest.split_once(' ')?.0, definition })
    }

    async fn build(&self, connection: &mut PgConnection) -> Result<(), sqlx::Error> {
        let find = sqlx::query_as::<_, (String, bool)>(FIND_SQL).bind(self.name).bind(self.table);
        match find.fetch_optional(&mut *connection).await? {
            Some((_, true)) => return Ok(()),
            // An interrupted build leaves an index that slows writes and serves no query.
            Some((unfinished, false)) => {
                connection.execute(AssertSqlSafe(format!("DROP INDEX CONCURRENTLY {unfinished}"))).await?;
            }
            None => {}
        }

        info!(index = self.name, "building an index; sales continue meanwhile");
        connection.execute(AssertSqlSafe(format!("CREATE INDEX CONCURRENTLY {}", self.definition))).await?;
        Ok(())
    }
}

pub(super) fn are_concurrent(migration: &Migration) -> bool {
    migration.sql.as_str().starts_with(MARKER)
}

/// Builds those of the migration's indexes that are missing or unfinished, and then drops those that they replace.
pub(super) async fn build(connection: &mut PgConnection, migration: &Migration) -> Result<(), MigrateError> {
    connection.execute(TIMEOUTS_SQL).await?;

    for index in migration.sql.as_str().lines().filter_map(Index::parse) {
        let built = index.build(connection).await;
        built.map_err(|error| MigrateError::ExecuteMigration(error, migration.version))?;
    }

    for index in migration.sql.as_str().lines().filter_map(|line| line.strip_prefix(DROP_PREFIX)) {
        let dropped =
            connection.execute(AssertSqlSafe(format!("DROP INDEX CONCURRENTLY IF EXISTS {index}"))).await;
        dropped.map_err(|error| MigrateError::ExecuteMigration(error, migration.version))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::MIGRATIONS;
    use super::*;

    #[test]
    fn a_migration_of_concurrent_indexes_has_no_other_statement() {
        let lines = MIGRATIONS.iter().filter(|it| are_concurrent(it)).flat_map(|it| it.sql.as_str().lines());
        let statements = Vec::from_iter(lines.filter(|line| !line.is_empty() && !line.starts_with("--")));

        assert!(!statements.is_empty());
        let is_unknown = |line: &&str| Index::parse(line).is_none() && !line.starts_with(DROP_PREFIX);
        assert_eq!(statements.into_iter().find(is_unknown), None);
    }
}
