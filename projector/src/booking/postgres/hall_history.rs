//! Writes and reads what staff did to an opening's showings and seats.

use std::collections::HashMap;

use async_trait::async_trait;
use sqlx::{PgConnection, Row};
use usher_events::event::Event;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::prices::Prices;
use usher_halls::{HallHistory, HallStep};
use usher_log::Partition;

use super::super::seat_history::RELEASE_EVENTS;
use super::super::{HallHistoryReader, SeatHistoryEntry};
use super::PostgresBookings;
use super::read::json_or_default;
use super::write::{column_values, json_column};
use crate::checkpoints::to_bigint;
use crate::directory::showings_in;
use crate::store::{AsOf, PositionedEvent, ViewError};
use crate::tables::TableWriteError;
use crate::view_queries::{decode_rows, fetch_rows, with_checkpoint};

/// Each showing's prices and whether it is cancelled, by opening and showing.
type ShowingStates = HashMap<(String, String), (Prices, bool)>;

/// Reads the showings that `events` change.
async fn stored_states(
    connection: &mut PgConnection,
    events: &[PositionedEvent],
) -> Result<ShowingStates, sqlx::Error> {
    let changed = events.iter().filter_map(|located| {
        let Event::ShowingChanged(event) = &*located.event else { return None };
        Some((located.opening.as_str(), event.showing.showing.as_str()))
    });
    let (openings, showings): (Vec<_>, Vec<_>) = changed.unzip();
    if showings.is_empty() {
        return Ok(ShowingStates::new());
    }

    let query = sqlx::query(
        "SELECT opening, showing, prices::text AS prices, cancelled
         FROM UNNEST($1::text[], $2::text[]) AS changed (opening, showing) JOIN showings USING (opening, showing)",
    );
    let rows = query.bind(openings).bind(showings).fetch_all(connection).await?;
    Result::from_iter(rows.iter().map(|row| {
        let key = (row.try_get("opening")?, row.try_get("showing")?);
        Ok((key, (json_or_default(row, "prices")?, row.try_get("cancelled")?)))
    }))
}

/// Stores the steps of `events`. Call this before their showings are written.
pub(super) async fn write_steps(
    connection: &mut PgConnection,
    events: &[PositionedEvent],
) -> Result<(), TableWriteError> {
    let mut states = stored_states(connection, events).await?;
    let mut steps = Vec::new();
    for located in events {
        let key = |showing: &ShowingId| (located.opening.to_string(), showing.to_string());
        let former = |id: &ShowingId| states.get(&key(id)).map(|(prices, cancelled)| (prices, *cancelled));
        steps.extend(HallStep::from_event(&located.event, former).map(|step| (located, step)));
        for showing in showings_in(&located.event) {
            states.insert(key(&showing.showing), (showing.prices.clone(), showing.cancelled));
        }
    }
    if steps.is_empty() {
        return Ok(());
    }

    // The migration may have written a step already, and releases before 0.7.0 do not clear this table in a rebuild.
    let insert = sqlx::query(
        "INSERT INTO hall_steps (opening, at_offset, step)
         SELECT opening, at_offset, step::jsonb
         FROM UNNEST($1::text[], $2::bigint[], $3::text[]) AS new (opening, at_offset, step)
         ON CONFLICT (opening, at_offset) DO UPDATE SET step = excluded.step",
    );
    let insert = insert
        .bind(column_values(&steps, |(located, _)| located.opening.to_string()))
        .bind(column_values(&steps, |(located, _)| to_bigint(located.offset)))
        .bind(json_column(&steps, |(_, step)| step)?);
    insert.execute(connection).await?;
    Ok(())
}

#[async_trait]
impl HallHistoryReader for PostgresBookings {
    async fn hall_history(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<HallHistory>, ViewError> {
        // Only a step by staff can be a statement. The patterns skip their sales without parsing them.
        let patterns =
            Vec::from_iter(RELEASE_EVENTS.iter().chain(&["blocked"]).map(|word| format!("%\"{word}\"%")));
        let query = with_checkpoint!(
            r#"SELECT true AS found,
                 (SELECT json_agg(plan ORDER BY plan COLLATE "C")::text FROM plans WHERE opening = $2) AS plans,
                 (SELECT json_agg(step ORDER BY at_offset)::text FROM hall_steps WHERE opening = $2) AS steps,
                 (SELECT json_agg(json_build_array(showing, seats, step::json) ORDER BY showing COLLATE "C", at_offset, nth)::text
                  FROM seat_steps WHERE opening = $2 AND step LIKE '%"by":%' AND step LIKE ANY($3)) AS entries"#
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(patterns);

        decode_rows(fetch_rows(&self.checkpoints.pool, query).await?, |rows| {
            let row = rows.first().ok_or(sqlx::Error::RowNotFound)?;
            let entries: Vec<(ShowingId, Vec<SeatId>, SeatHistoryEntry)> = json_or_default(row, "entries")?;
            Ok(HallHistory {
                plans: json_or_default(row, "plans")?,
                steps: json_or_default(row, "steps")?,
                statements: entries
                    .iter()
                    .filter_map(|(showing, seats, entry)| entry.statement(showing, seats))
                    .collect(),
            })
        })
    }
}
