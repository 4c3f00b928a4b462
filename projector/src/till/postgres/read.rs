//! Reads the till from Postgres.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use async_trait::async_trait;
use sqlx::Row;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::till::TillLine;
use usher_events::venues::name_key;
use usher_log::Partition;
use usher_log::record::Offset;

use super::PostgresTill;
use super::rows::StoredLine;
use crate::checkpoints::view_error;
use crate::store::{AsOf, ViewError};
use crate::till::{TillReader, TillSource};
use crate::view_queries::{Query, decode_json, decode_rows, fetch_json, fetch_rows, with_checkpoint};

/// Lists every spelling of a venue, because SQL cannot compute their keys. It takes one index lookup for each, whereas
/// `DISTINCT` would read all rows.
const SPELLINGS_SQL: &str = "
    WITH RECURSIVE known AS (
        (SELECT venue, whole_venue FROM analytics.till ORDER BY venue LIMIT 1)
        UNION ALL
        SELECT next.* FROM known, LATERAL (
            SELECT venue, whole_venue FROM analytics.till WHERE venue > known.venue ORDER BY venue LIMIT 1
        ) next
    )
    SELECT to_json(coalesce(whole_venue, venue))::text FROM known";

const SOURCES_SQL: &str = "
    SELECT json_build_array(opening, venue)::text FROM (
        SELECT DISTINCT opening, coalesce(whole_venue, venue) AS venue FROM analytics.till
        WHERE day BETWEEN $1::date AND $2::date AND venue = ANY((SELECT analytics.short_keys($3))::text[])
    ) sources";

const LINES_SQL: &str = "
    SELECT json_build_array(opening, till)::text FROM analytics.till
    WHERE day BETWEEN $1::date AND $2::date AND venue = ANY((SELECT analytics.short_keys($3))::text[])";

/// Returns `sql` with the first and last of `days` as `$1` and `$2`.
pub(crate) fn query_on_days(sql: &'static str, days: &RangeInclusive<BusinessDay>) -> Query<'static> {
    /// Postgres cannot parse an earlier day in this notation.
    const FIRST_DAY: BusinessDay = BusinessDay::constant(1, 1, 1);

    let [first, last] = [*days.start(), *days.end()].map(|day| day.max(FIRST_DAY).to_string());
    sqlx::query(sql).bind(first).bind(last)
}

#[async_trait]
impl TillReader for PostgresTill {
    async fn till(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Vec<TillLine>>, ViewError> {
        let query = with_checkpoint!(
            "till",
            "SELECT true AS found, to_json(till)::text AS line FROM analytics.till WHERE opening = $2"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str());

        decode_rows(fetch_rows(&self.checkpoints.pool, query).await?, |rows| {
            rows.iter().map(|row| decode_json::<StoredLine>(row.try_get("line")?).map(Into::into)).collect()
        })
    }

    async fn till_positions(&self, partitions: u32) -> Result<Vec<Offset>, ViewError> {
        self.checkpoints.positions(partitions).await.map_err(view_error)
    }

    async fn till_sources(
        &self,
        days: &RangeInclusive<BusinessDay>,
        venue_key: Option<&str>,
    ) -> Result<BTreeSet<TillSource>, ViewError> {
        let pool = &self.checkpoints.pool;
        let mut spellings: Vec<String> = fetch_json(pool, sqlx::query(SPELLINGS_SQL)).await?;
        spellings.retain(|venue| venue_key.is_none_or(|key| key == name_key(venue)));

        let rows = fetch_json(pool, query_on_days(SOURCES_SQL, days).bind(spellings)).await?;
        Ok(rows.into_iter().map(|(opening, venue)| TillSource { opening, venue }).collect())
    }

    async fn till_lines(
        &self,
        days: &RangeInclusive<BusinessDay>,
        venues: &BTreeSet<String>,
    ) -> Result<Vec<(OpeningId, TillLine)>, ViewError> {
        let query = query_on_days(LINES_SQL, days).bind(Vec::from_iter(venues));
        let rows: Vec<(OpeningId, StoredLine)> = fetch_json(&self.checkpoints.pool, query).await?;
        Ok(rows.into_iter().map(|(opening, line)| (opening, line.into())).collect())
    }
}
