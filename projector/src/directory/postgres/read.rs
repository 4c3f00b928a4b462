//! Reads the directory from Postgres.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;

use async_trait::async_trait;
use serde::de::DeserializeOwned;
use sqlx::Row;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::till::KeyTillLine;
use usher_log::Partition;

use super::super::{
    BookingSearch, DirectoryEntries, DirectoryProgress, DirectoryReader, OpeningSelection, SlotFilter,
    TimetableSlot,
};
use super::PostgresDirectory;
use crate::checkpoints::{to_bigint, view_error};
use crate::store::ViewError;
use crate::till::postgres::rows::StoredLine;
use crate::view_queries::{Query, decode_json, id_texts};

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
        WHERE opening = ANY($1) AND NOT cancelled AND ($2 IS NULL OR venue_key = ANY($2)) AND ($3 IS NULL OR hall_key = $3)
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

/// The days are compared as text, because Postgres cannot parse the earliest `BusinessDay`.
const KEY_TILL_SQL: &str = r#"
    SELECT json_build_array(key_name, key_till)::text
    FROM analytics.key_till WHERE opening = ANY($1) AND to_char(day, 'YYYY-MM-DD') COLLATE "C" BETWEEN $2 AND $3"#;

macro_rules! entries_where {
    ($condition:literal) => {
        sqlx::query(concat!(
            "SELECT json_build_array(opening, entry)::text FROM directory_openings WHERE ",
            $condition
        ))
    };
}

impl PostgresDirectory {
    /// Runs a query whose rows are JSON texts. It is planned each time, because a generic plan would use no index.
    async fn fetch<T: DeserializeOwned>(&self, query: Query<'_>) -> Result<Vec<T>, ViewError> {
        let rows = query.persistent(false).fetch_all(&self.checkpoints.pool).await.map_err(view_error)?;
        rows.iter().map(|row| row.try_get(0).and_then(decode_json).map_err(view_error)).collect()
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
            OpeningSelection::AtVenue(key) => entries_where!("venue_keys && ARRAY[$1, '']").bind(key),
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

    async fn key_till(
        &self,
        openings: &[OpeningId],
        days: &RangeInclusive<BusinessDay>,
    ) -> Result<Vec<KeyTillLine>, ViewError> {
        let query = sqlx::query(KEY_TILL_SQL).bind(id_texts(openings));
        let rows: Vec<(String, StoredLine)> =
            self.fetch(query.bind(days.start().to_string()).bind(days.end().to_string())).await?;
        Ok(rows.into_iter().map(|(key, line)| KeyTillLine { key, line: line.into() }).collect())
    }
}
