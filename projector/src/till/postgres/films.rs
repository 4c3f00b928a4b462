//! Stores each showing's film. SQL cannot derive it from the title, because its `lower` depends on the database's locale.

use std::collections::BTreeMap;

use serde::Serialize;
use sqlx::PgConnection;
use usher_events::film::{film_key, film_spelling};
use usher_events::ids::{OpeningId, ShowingId};
use usher_log::record::Offset;

use crate::directory::showings_in;
use crate::json_rows::{TableRow, insert_rows};
use crate::store::Batch;

/// A showing keeps the position at which it was added, because a film is spelt as in its first showing.
const RENAME_FILM: &str =
    "(opening, showing) DO UPDATE SET film_key = excluded.film_key, spelling = excluded.spelling";

#[derive(Serialize)]
struct FilmRow<'a> {
    opening: &'a OpeningId,
    showing: &'a ShowingId,
    at_offset: Offset,
    nth: usize,
    film_key: String,
    spelling: String,
}

impl TableRow for FilmRow<'_> {
    const TABLE: &'static str = "analytics.films";
}

pub(super) async fn write(connection: &mut PgConnection, batch: &Batch) -> Result<(), sqlx::Error> {
    let mut rows = BTreeMap::<_, FilmRow<'_>>::new();
    for located in &batch.events {
        for (nth, showing) in showings_in(&located.event).iter().enumerate() {
            let opening = &located.opening;
            let key = (opening, &showing.showing);
            let (at_offset, nth) =
                rows.get(&key).map_or((located.offset, nth), |row| (row.at_offset, row.nth));

            let film_key = film_key(&showing.title);
            let spelling = film_spelling(&showing.title);
            rows.insert(
                key,
                FilmRow { opening, showing: &showing.showing, at_offset, nth, film_key, spelling },
            );
        }
    }
    let rows: Vec<_> = rows.into_values().collect();
    insert_rows(connection, batch.partition.cast_signed(), &rows, RENAME_FILM).await
}
