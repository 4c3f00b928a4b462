//! Stores each showing's film. SQL cannot derive it from the title, because its `lower` depends on the database's locale.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use sqlx::postgres::PgRow;
use sqlx::{FromRow, PgConnection, Row};
use usher_events::film::{OpeningFilms, StatedFilm, film_key, film_spelling};
use usher_events::ids::{OpeningId, ShowingId};
use usher_log::record::Offset;

use crate::directory::showings_in;
use crate::json_rows::{TableRow, execute_with_rows, insert_rows};
use crate::store::Batch;

/// A showing keeps the position at which it was added, because a film is spelt as in its first showing.
const REPLACE_FILM: &str = "
    (opening, showing) DO UPDATE
    SET film_key = excluded.film_key, spelling = excluded.spelling, stated_code = excluded.stated_code,
        stated_distributor = excluded.stated_distributor";

const SET_DETAILS: &str = "
    UPDATE analytics.films SET film_code = given.film_code, distributor = given.distributor
    FROM given WHERE films.opening = given.opening AND films.showing = given.showing";

#[derive(Serialize)]
struct FilmRow<'a> {
    opening: &'a OpeningId,
    showing: &'a ShowingId,
    at_offset: Offset,
    nth: usize,
    film_key: String,
    spelling: String,
    stated_code: Option<&'a str>,
    stated_distributor: Option<&'a str>,
}

impl TableRow for FilmRow<'_> {
    const TABLE: &'static str = "analytics.films";
}

#[derive(Serialize)]
struct DetailsRow<'a> {
    opening: &'a OpeningId,
    showing: &'a str,
    film_code: Option<&'a str>,
    distributor: Option<&'a str>,
}

impl TableRow for DetailsRow<'_> {
    const TABLE: &'static str = "analytics.films";
}

struct StoredFilm {
    showing: String,
    spelling: String,
    stated_code: Option<String>,
    stated_distributor: Option<String>,
    film_code: Option<String>,
    distributor: Option<String>,
}

impl FromRow<'_, PgRow> for StoredFilm {
    fn from_row(row: &PgRow) -> Result<Self, sqlx::Error> {
        Ok(Self {
            showing: row.try_get("showing")?,
            spelling: row.try_get("spelling")?,
            stated_code: row.try_get("stated_code")?,
            stated_distributor: row.try_get("stated_distributor")?,
            film_code: row.try_get("film_code")?,
            distributor: row.try_get("distributor")?,
        })
    }
}

impl<'a> From<&'a StoredFilm> for StatedFilm<'a> {
    fn from(row: &'a StoredFilm) -> Self {
        Self {
            title: &row.spelling,
            code: row.stated_code.as_deref(),
            distributor: row.stated_distributor.as_deref(),
        }
    }
}

pub(super) async fn write(connection: &mut PgConnection, batch: &Batch) -> Result<(), sqlx::Error> {
    let mut rows = BTreeMap::<_, FilmRow<'_>>::new();
    for located in &batch.events {
        for (nth, showing) in showings_in(&located.event).iter().enumerate() {
            let opening = &located.opening;
            let key = (opening, &showing.showing);
            let (at_offset, nth) =
                rows.get(&key).map_or((located.offset, nth), |row| (row.at_offset, row.nth));

            let row = FilmRow {
                opening,
                showing: &showing.showing,
                at_offset,
                nth,
                film_key: film_key(&showing.title),
                spelling: film_spelling(&showing.title),
                stated_code: showing.film_code.as_deref(),
                stated_distributor: showing.distributor.as_deref(),
            };
            rows.insert(key, row);
        }
    }
    let rows: Vec<_> = rows.into_values().collect();
    insert_rows(connection, batch.partition.cast_signed(), &rows, REPLACE_FILM).await?;

    for opening in BTreeSet::from_iter(rows.iter().map(|row| row.opening)) {
        update_details(connection, opening).await?;
    }
    Ok(())
}

/// Gives each of an opening's showings its film's code and distributor. A change of one showing can affect the others.
async fn update_details(connection: &mut PgConnection, opening: &OpeningId) -> Result<(), sqlx::Error> {
    let query = sqlx::query_as(
        "SELECT showing, spelling, stated_code, stated_distributor, film_code, distributor
         FROM analytics.films WHERE opening = $1",
    );
    let stored: Vec<StoredFilm> =
        query.bind(opening.as_str()).persistent(false).fetch_all(&mut *connection).await?;
    let films = OpeningFilms::new(&stored);

    let changed = stored.iter().filter_map(|row| {
        let film_code = films.film_of(row).code();
        let distributor = films.distributor_of(row);
        let is_stored = film_code == row.film_code.as_deref() && distributor == row.distributor.as_deref();
        (!is_stored).then_some(DetailsRow { opening, showing: &row.showing, film_code, distributor })
    });
    let changed = Vec::from_iter(changed);
    execute_with_rows(connection, &changed, SET_DETAILS).await
}
