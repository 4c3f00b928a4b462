//! Reads the directory from Postgres.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;

use async_trait::async_trait;
use serde::de::DeserializeOwned;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::till::KeyTillLine;
use usher_log::Partition;

use super::super::{
    BookingSearch, DirectoryEntries, DirectoryProgress, DirectoryReader, KeyTillFilter, OpeningSelection,
    SlotFilter, TimetableSlot,
};
use super::PostgresDirectory;
use crate::checkpoints::to_bigint;
use crate::store::ViewError;
use crate::till::TillSource;
use crate::till::postgres::read::query_on_days;
use crate::till::postgres::rows::StoredLine;
use crate::view_queries::{Query, fetch_json, id_texts};

const PROGRESS_SQL: &str = "
    SELECT json_build_array(partition, coalesce(max(position) FILTER (WHERE projection = 'directory'), 0),
                            coalesce(max(position) FILTER (WHERE projection = 'booking'), 0))::text
    FROM places GROUP BY partition";

/// `LIMIT 1` makes Postgres start from the showings. From the halls, it would scan a national opening's showings once for
/// each hall.
const SLOTS_SQL: &str = "
    SELECT to_json(slot)::text FROM (
        SELECT opening, showing, title, plan, hall, venue, time_zone, starts_at, ends_at, external_id, shares_hall,
               sale_ended, film_code, age_rating, distributor
        FROM directory_showings shown, LATERAL (
            SELECT hall, hall_key FROM directory_halls WHERE opening = shown.opening AND plan = shown.plan LIMIT 1
        ) halls
        WHERE opening = ANY($1) AND NOT cancelled AND ($2::text[] IS NULL OR venue_key = ANY((SELECT analytics.short_keys($2))::text[]))
              AND ($3::text IS NULL OR hall_key = (SELECT analytics.short_key($3)))
              AND ($4 IS NULL OR external_id = ANY($4)) AND coalesce(ends_at, starts_at) >= $5 AND starts_at <= $6
        LIMIT $7
    ) slot";

/// Reads the booking view, whose indexes find a value without a lookup in each opening.
const SEARCH_SQL: &str = r#"
    SELECT to_json(opening)::text FROM (
        SELECT opening FROM bookings WHERE opening = ANY($1) AND booking = $2
        UNION SELECT opening FROM bookings WHERE opening = ANY($1) AND reference = $3
        UNION SELECT opening FROM bookings WHERE opening = ANY($1) AND former_references ? $3
        UNION SELECT opening FROM bookings WHERE opening = ANY($1) AND lower(payment_reference COLLATE "C") = $4
        UNION SELECT opening FROM refunds WHERE opening = ANY($1) AND lower(payment_reference COLLATE "C") = $4
    ) found"#;

/// The rows that match the parameters of [`key_till_query`].
macro_rules! matching_key_till {
    () => {
        "analytics.key_till WHERE day BETWEEN $1::date AND $2::date
         AND ($3::text[] IS NULL OR venue = ANY((SELECT analytics.short_keys($3))::text[])) AND ($4::text[] IS NULL OR key_name = ANY($4))"
    };
}

const KEY_TILL_SOURCES_SQL: &str = concat!(
    "SELECT json_build_array(opening, venue, key_name)::text
     FROM (SELECT DISTINCT opening, coalesce(whole_venue, venue) AS venue, key_name FROM ",
    matching_key_till!(),
    ") sources"
);
const KEY_TILL_SQL: &str =
    concat!("SELECT json_build_array(opening, key_name, key_till)::text FROM ", matching_key_till!());

fn key_till_query(
    sql: &'static str,
    days: &RangeInclusive<BusinessDay>,
    filter: &KeyTillFilter,
) -> Query<'static> {
    let (venues, keys) = match filter {
        KeyTillFilter::Venues(venues) => (Some(Vec::from_iter(venues)), None),
        KeyTillFilter::Keys(keys) => (None, Some(Vec::from_iter(keys))),
    };
    query_on_days(sql, days).bind(venues).bind(keys)
}

macro_rules! entries_where {
    ($condition:literal) => {
        sqlx::query(concat!(
            "SELECT json_build_array(opening, entry)::text FROM directory_openings WHERE ",
            $condition
        ))
    };
}

impl PostgresDirectory {
    async fn fetch<T: DeserializeOwned>(&self, query: Query<'_>) -> Result<Vec<T>, ViewError> {
        fetch_json(&self.checkpoints.pool, query).await
    }
}

#[async_trait]
impl DirectoryReader for PostgresDirectory {
    async fn progress(&self) -> Result<BTreeMap<Partition, DirectoryProgress>, ViewError> {
        let rows = self.fetch(sqlx::query(PROGRESS_SQL)).await?.into_iter();
        Ok(rows
            .map(|(partition, directory, booking)| (partition, DirectoryProgress { directory, booking }))
            .collect())
    }

    async fn entries(&self, selection: OpeningSelection<'_>) -> Result<DirectoryEntries, ViewError> {
        let query = match selection {
            OpeningSelection::CurrentAt(now) => entries_where!("current_until >= $1").bind(now.0),
            OpeningSelection::AtVenue(key) => {
                entries_where!("venue_keys && ARRAY[analytics.short_key($1), '']").bind(key)
            }
            OpeningSelection::Named(openings) => entries_where!("opening = ANY($1)").bind(id_texts(openings)),
        };
        Ok(self.fetch(query).await?.into_iter().map(|(opening, entry)| (opening, Arc::new(entry))).collect())
    }

    async fn slots(&self, filter: &SlotFilter) -> Result<Vec<TimetableSlot>, ViewError> {
        let query = sqlx::query(SLOTS_SQL)
            .bind(id_texts(&filter.openings))
            .bind(&filter.venue_keys)
            .bind(&filter.hall_key)
            .bind(filter.external_ids.clone().map(Vec::from_iter))
            .bind(filter.period.start().0)
            .bind(filter.period.end().0)
            .bind(to_bigint(filter.limit as u64));
        self.fetch(query).await
    }

    async fn openings_with(
        &self,
        openings: &[OpeningId],
        search: &BookingSearch,
    ) -> Result<BTreeSet<OpeningId>, ViewError> {
        let query = sqlx::query(SEARCH_SQL)
            .bind(id_texts(openings))
            .bind(search.booking.map(|booking| booking.0))
            .bind(search.reference.map(|reference| reference.to_string()))
            .bind(search.payment.as_ref().map(|payment| payment.as_str().to_ascii_lowercase()));
        self.fetch::<OpeningId>(query).await.map(BTreeSet::from_iter)
    }

    async fn key_till_sources(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
    ) -> Result<BTreeSet<(TillSource, String)>, ViewError> {
        let rows = self.fetch(key_till_query(KEY_TILL_SOURCES_SQL, days, filter)).await?;
        Ok(rows.into_iter().map(|(opening, venue, key)| (TillSource { opening, venue }, key)).collect())
    }

    async fn key_till(
        &self,
        days: &RangeInclusive<BusinessDay>,
        filter: &KeyTillFilter,
    ) -> Result<Vec<(OpeningId, KeyTillLine)>, ViewError> {
        let rows: Vec<(OpeningId, String, StoredLine)> =
            self.fetch(key_till_query(KEY_TILL_SQL, days, filter)).await?;
        Ok(rows
            .into_iter()
            .map(|(opening, key, line)| (opening, KeyTillLine { key, line: line.into() }))
            .collect())
    }
}
