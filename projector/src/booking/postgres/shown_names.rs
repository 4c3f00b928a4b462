//! Stores every name that an opening gave to a venue or a hall. The analytics views read them too.

use sqlx::{PgConnection, Row};
use usher_events::halls::{ShownName, ShownNames};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_outbound::database::Database;

use super::super::rows::ShownNameRow;
use super::columns::Columns;
use crate::checkpoints::to_bigint;
use crate::store::{AsOf, ViewError};
use crate::view_queries::{decode_rows, fetch_rows, sort_by_column, with_checkpoint};

/// The `hall_key` of a venue's own name.
const NO_HALL: &str = "-";

pub(super) async fn add(connection: &mut PgConnection, rows: &[ShownNameRow]) -> Result<(), sqlx::Error> {
    let columns = Columns::of(rows)
        .with("opening", |row| row.opening.as_str())
        .with("at_offset", |row| to_bigint(row.position.0))
        .with("nth", |row| row.position.1)
        .with("at", |row| row.at.0)
        .with("venue", |row| row.stated.venue.as_deref())
        .with("hall", |row| row.stated.hall.as_deref())
        .with("name", |row| row.stated.name.as_str())
        .with("venue_key", |row| row.stated.id_key().venue)
        .with("hall_key", |row| row.stated.id_key().hall.unwrap_or_else(|| NO_HALL.to_owned()));
    columns.insert(connection, "shown_names").await
}

pub(super) async fn read(
    pool: &Database,
    opening: &OpeningId,
    partition: Partition,
    before: Offset,
) -> Result<AsOf<ShownNames>, ViewError> {
    let query = with_checkpoint!(
        "SELECT true AS found, row_number() OVER (ORDER BY at_offset, nth) AS rank, at, venue, hall, name
         FROM shown_names WHERE opening = $2 AND at_offset < $3"
    );
    let before = i64::try_from(before).unwrap_or(i64::MAX);
    let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(before);

    decode_rows(fetch_rows(pool, query).await?, |rows| {
        let mut names = ShownNames::default();
        for row in sort_by_column(rows, "rank")? {
            let stated = ShownName {
                venue: row.try_get("venue")?,
                hall: row.try_get("hall")?,
                name: row.try_get("name")?,
            };
            names.set(&stated, Timestamp(row.try_get("at")?));
        }
        Ok(names)
    })
}
