//! Sends many rows to Postgres as one JSON parameter.
//!
//! `jsonb_populate_recordset` ignores unknown keys, and fills missing ones with NULL. So statements select exactly the
//! fields of the row's type, and Postgres refuses a misspelt or missing field.

use serde::Serialize;
use serde_json::Value;
use sqlx::types::Json;
use sqlx::{AssertSqlSafe, PgConnection};

pub(crate) const MAX_ROWS_PER_STATEMENT: usize = 10_000;

/// A struct whose fields are columns of one table. It must serialise every field, even if that is `None`.
pub(crate) trait TableRow: Serialize + Sync {
    const TABLE: &'static str;
}

/// Inserts `rows` into their table, with `partition`. The table's other columns get their defaults.
pub(crate) async fn insert_rows<R: TableRow>(
    connection: &mut PgConnection,
    partition: i32,
    rows: &[R],
    on_conflict: &str,
) -> Result<(), sqlx::Error> {
    let Some(first) = rows.first() else { return Ok(()) };
    let columns = column_list(first)?;

    let table = R::TABLE;
    let statement = format!(
        "INSERT INTO {table} (partition, {columns})
         SELECT $2, {columns} FROM jsonb_populate_recordset(NULL::{table}, $1) ON CONFLICT {on_conflict}"
    );
    for chunk in rows.chunks(MAX_ROWS_PER_STATEMENT) {
        let insert = sqlx::query(AssertSqlSafe(statement.as_str())).bind(Json(chunk)).bind(partition);
        insert.execute(&mut *connection).await?;
    }
    Ok(())
}

/// Runs `statement`, which reads `rows` from the relation `given`.
pub(crate) async fn execute_with_rows<R: TableRow>(
    connection: &mut PgConnection,
    rows: &[R],
    statement: &str,
) -> Result<(), sqlx::Error> {
    let Some(first) = rows.first() else { return Ok(()) };
    let columns = column_list(first)?;

    let table = R::TABLE;
    let statement = format!(
        "WITH given AS (SELECT {columns} FROM jsonb_populate_recordset(NULL::{table}, $1)) {statement}"
    );
    for chunk in rows.chunks(MAX_ROWS_PER_STATEMENT) {
        sqlx::query(AssertSqlSafe(statement.as_str())).bind(Json(chunk)).execute(&mut *connection).await?;
    }
    Ok(())
}

fn column_list(row: &impl TableRow) -> Result<String, sqlx::Error> {
    match serde_json::to_value(row).map_err(|error| sqlx::Error::Encode(error.into()))? {
        Value::Object(fields) => Ok(Vec::from_iter(fields.keys().map(String::as_str)).join(", ")),
        _ => Err(sqlx::Error::Encode("a table's row must be a struct with named fields".into())),
    }
}

#[cfg(test)]
mod tests {
    use sqlx::Connection;

    use super::*;

    #[derive(Serialize)]
    struct SeatRow {
        seat: &'static str,
    }

    impl TableRow for SeatRow {
        const TABLE: &'static str = "seats";
    }

    async fn database_with_seats(columns: &str) -> PgConnection {
        let url = usher_testing::stack_env("USHER_POSTGRES__URL");
        let mut connection = PgConnection::connect(&url).await.unwrap();
        let create = format!("CREATE TEMPORARY TABLE seats (partition integer, {columns})");
        sqlx::query(AssertSqlSafe(create)).execute(&mut connection).await.unwrap();
        connection
    }

    #[tokio::test]
    async fn columns_that_a_later_migration_adds_get_their_defaults() {
        let mut connection = database_with_seats("seat text, note text NOT NULL DEFAULT 'none'").await;

        insert_rows(&mut connection, 3, &[SeatRow { seat: "G7" }], "DO NOTHING").await.unwrap();

        let query = sqlx::query_as("SELECT partition, seat, note FROM seats");
        let stored: (i32, String, String) = query.fetch_one(&mut connection).await.unwrap();
        assert_eq!(stored, (3, "G7".into(), "none".into()));
    }

    #[tokio::test]
    async fn a_field_that_the_table_lacks_is_refused_instead_of_becoming_null() {
        let mut connection = database_with_seats("seat_id text").await;

        let inserted = insert_rows(&mut connection, 3, &[SeatRow { seat: "G7" }], "DO NOTHING").await;

        let error = inserted.unwrap_err().to_string();
        assert!(error.contains(r#"column "seat""#), "the error must name the field: {error}");
    }

    #[tokio::test]
    async fn a_statement_that_reads_a_column_which_the_row_lacks_is_refused() {
        let mut connection = database_with_seats("seat text, note text").await;

        let update = "UPDATE seats SET note = given.note FROM given WHERE seats.seat = given.seat";
        let updated = execute_with_rows(&mut connection, &[SeatRow { seat: "G7" }], update).await;

        let error = updated.unwrap_err().to_string();
        assert!(error.contains("given.note"), "the error must name the column: {error}");
    }
}
