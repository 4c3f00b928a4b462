//! Reads an opening's showings from Postgres.

use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_outbound::database::Database;

use super::read::{json_or_default, plan_from_row};
use crate::store::{AsOf, ViewError};
use crate::view_queries::{decode_id, decode_json, decode_rows, fetch_rows, sort_by_column, with_checkpoint};

macro_rules! showings_from {
    ($source:literal) => {
        with_checkpoint!(
            "booking",
            concat!(
                "SELECT true AS found, showing, title, titles::text AS titles, starts_at, time_zone, plan, cancelled, rank,
                        released::text AS released, ends_at, venue, region, external_id, prices::text AS prices,
                        shares_hall, sale_ended, film_code, age_rating, distributor, price_basis::text AS price_basis,
                        import_mark
                 FROM ",
                $source
            )
        )
    };
}

/// Returns all showings, or `only` some, in the order in which they were added.
pub(super) async fn read(
    pool: &Database,
    opening: &OpeningId,
    partition: Partition,
    only: Option<&[ShowingId]>,
) -> Result<AsOf<Vec<Showing>>, ViewError> {
    let partition = partition.cast_signed();
    let query = match only {
        // `LIMIT 1` makes Postgres look up each showing by index, even without statistics for a new opening.
        Some(ids) => showings_from!(
            "UNNEST($3::text[]) AS asked (id),
             LATERAL (SELECT * FROM showings WHERE opening = $2 AND showing = id LIMIT 1) AS showings"
        )
        .bind(partition)
        .bind(opening.as_str())
        .bind(Vec::from_iter(ids.iter().map(ShowingId::as_str))),
        None => showings_from!("showings WHERE opening = $2").bind(partition).bind(opening.as_str()),
    };

    decode_rows(fetch_rows(pool, query).await?, |rows| {
        sort_by_column(rows, "rank")?.iter().map(showing_from_row).collect()
    })
}

fn showing_from_row(row: &PgRow) -> Result<Showing, sqlx::Error> {
    Ok(Showing {
        showing: decode_id(ShowingId::new(row.try_get("showing")?))?,
        title: row.try_get("title")?,
        starts_at: Timestamp(row.try_get("starts_at")?),
        titles: decode_json(row.try_get("titles")?)?,
        time_zone: row.try_get("time_zone")?,
        cancelled: row.try_get("cancelled")?,
        plan: plan_from_row(row)?,
        released: decode_json(row.try_get("released")?)?,
        ends_at: row.try_get::<Option<i64>, _>("ends_at")?.map(Timestamp),
        venue: row.try_get("venue")?,
        region: row.try_get("region")?,
        external_id: row.try_get("external_id")?,
        prices: json_or_default(row, "prices")?,
        shares_hall: row.try_get("shares_hall")?,
        sale_ended: row.try_get("sale_ended")?,
        film_code: row.try_get("film_code")?,
        age_rating: row.try_get("age_rating")?,
        distributor: row.try_get("distributor")?,
        price_basis: json_or_default(row, "price_basis")?,
        import_mark: row.try_get("import_mark")?,
    })
}
