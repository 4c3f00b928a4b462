//! Sends many rows to Postgres as one array per column.
//!
//! Buyers wait for the booking view, and Postgres reads a large batch faster from arrays than from the JSON that
//! [`crate::json_rows`] sends.

use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArguments, PgHasArrayType};
use sqlx::{Arguments, AssertSqlSafe, Encode, PgConnection, Postgres, Type};

/// Some columns of `rows`, each with its name and values.
pub(super) struct Columns<'r, R> {
    rows: &'r [R],
    names: Vec<&'static str>,
    arrays: Result<PgArguments, BoxDynError>,
}

impl<'r, R> Columns<'r, R> {
    pub(super) fn of(rows: &'r [R]) -> Self {
        Self { rows, names: Vec::new(), arrays: Ok(PgArguments::default()) }
    }

    /// Adds the column `name`. Its SQL type follows from `T`.
    pub(super) fn with<T>(mut self, name: &'static str, value: impl Fn(&'r R) -> T) -> Self
    where
        T: Encode<'r, Postgres> + Type<Postgres> + PgHasArrayType,
    {
        let values = Vec::from_iter(self.rows.iter().map(value));
        self.arrays = self.arrays.and_then(|mut arrays| arrays.add(values).map(|()| arrays));
        self.names.push(name);
        self
    }

    /// Inserts the rows into `table`. Its other columns get their defaults.
    pub(super) async fn insert(
        self,
        connection: &mut PgConnection,
        table: &'static str,
    ) -> Result<(), sqlx::Error> {
        let statement =
            format!("INSERT INTO {table} ({}) SELECT * FROM {}", self.names.join(", "), self.relation());
        self.execute(connection, statement).await.map(drop)
    }

    /// Sets the columns in those rows of `table` that have the same values in the columns of `key`, and counts them.
    pub(super) async fn update(
        self,
        connection: &mut PgConnection,
        table: &'static str,
        key: &[&'static str],
    ) -> Result<u64, sqlx::Error> {
        let changed = self.names.iter().filter(|name| !key.contains(name));
        let assignments = Vec::from_iter(changed.map(|name| format!("{name} = new.{name}"))).join(", ");
        let conditions =
            Vec::from_iter(key.iter().map(|name| format!("{table}.{name} = new.{name}"))).join(" AND ");

        let statement =
            format!("UPDATE {table} SET {assignments} FROM {} WHERE {conditions}", self.relation());
        self.execute(connection, statement).await
    }

    /// Returns the SQL for the rows, as the relation `new`.
    fn relation(&self) -> String {
        let parameters = Vec::from_iter((1..=self.names.len()).map(|nth| format!("${nth}")));
        format!("UNNEST({}) AS new ({})", parameters.join(", "), self.names.join(", "))
    }

    async fn execute(self, connection: &mut PgConnection, statement: String) -> Result<u64, sqlx::Error> {
        let arrays = self.arrays.map_err(sqlx::Error::Encode)?;
        Ok(sqlx::query_with(AssertSqlSafe(statement), arrays).execute(connection).await?.rows_affected())
    }
}
