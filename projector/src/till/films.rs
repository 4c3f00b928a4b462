//! Stores each showing's film. SQL cannot derive it from the title, because its `lower` depends on the database's locale.

use std::collections::BTreeMap;

use serde_json::json;
use sqlx::PgConnection;
use usher_events::internal::{film_key, film_spelling};

use super::write_rows;
use crate::directory::showings_in;
use crate::store::Batch;

/// A showing keeps the position at which it was added, because a film is spelt as in its first showing.
const SET_FILMS_SQL: &str = "
    INSERT INTO analytics.films (opening, partition, showing, at_offset, nth, film_key, spelling)
    SELECT opening, $2, showing, at_offset, nth, film_key, spelling FROM jsonb_populate_recordset(NULL::analytics.films, $1)
    ON CONFLICT (opening, showing) DO UPDATE SET film_key = excluded.film_key, spelling = excluded.spelling";

pub(super) async fn write(connection: &mut PgConnection, batch: &Batch) -> Result<(), sqlx::Error> {
    let mut rows = BTreeMap::new();
    for located in &batch.events {
        for (nth, showing) in showings_in(&located.event).iter().enumerate() {
            let row = rows.entry((&located.opening, &showing.showing)).or_insert_with(|| {
                json!({"opening": located.opening, "showing": showing.showing, "at_offset": located.offset, "nth": nth})
            });
            row["film_key"] = film_key(&showing.title).into();
            row["spelling"] = film_spelling(&showing.title).into();
        }
    }
    let rows: Vec<_> = rows.into_values().collect();
    write_rows(connection, SET_FILMS_SQL, batch.partition.cast_signed(), &rows).await
}
