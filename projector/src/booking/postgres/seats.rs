//! Writes plans, showings and their seats to Postgres.
//!
//! A seat gets a row only when it first changes; until then it has its plan's initial state. So scheduling a
//! whole season costs only one row per showing.

use std::collections::BTreeMap;

use sqlx::types::Json;
use sqlx::{PgConnection, Row};
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::states::SeatState;

use super::super::hall::Hall;
use super::super::rows::{SeatHistoryRow, SeatRows};
use super::columns::Columns;
use super::halls::HallCache;
use super::write::{column_values, json_column, require_row_count};
use crate::checkpoints::to_bigint;
use crate::tables::TableWriteError;
use crate::view_queries::decode_id;

/// Returns the code under which a seat state is stored.
pub(super) fn seat_state_code(state: SeatState) -> i16 {
    match state {
        SeatState::Free => 0,
        SeatState::Held => 1,
        SeatState::Booked => 2,
        SeatState::Blocked => 3,
    }
}

pub(super) async fn add_plan(
    connection: &mut PgConnection,
    halls: &HallCache,
    opening: &OpeningId,
    name: &PlanName,
    plan: &Plan,
) -> Result<(), TableWriteError> {
    let hall = halls.insert((opening.clone(), name.clone()), Hall::from_plan(plan));
    let insert = sqlx::query(
        "INSERT INTO plans (opening, plan, body, seats, first) VALUES ($1, $2, $3::jsonb, $4, $5)",
    );
    let insert = insert
        .bind(opening.as_str())
        .bind(name.as_str())
        .bind(serde_json::to_string(plan)?)
        .bind(column_values(hall.seats(), |(seat, _)| seat.to_string()))
        .bind(column_values(hall.seats(), |(_, state)| seat_state_code(*state)));
    insert.execute(connection).await?;
    Ok(())
}

pub(super) async fn add_showings(
    connection: &mut PgConnection,
    halls: &HallCache,
    showings: &[(OpeningId, Showing)],
) -> Result<(), TableWriteError> {
    let mut rows = Vec::with_capacity(showings.len());
    for (opening, showing) in showings {
        rows.push((opening, showing, halls.get(connection, opening, &showing.plan).await?.counts()));
    }

    // The rows are inserted in this order, which gives them their `rank`.
    let columns = showing_columns(&rows, |(opening, showing, _)| (opening, showing))
        .with("free", |(.., counts)| to_bigint(counts.get(SeatState::Free)))
        .with("blocked", |(.., counts)| to_bigint(counts.get(SeatState::Blocked)));
    Ok(columns.insert(connection, "showings").await?)
}

/// Updates every column of distinct showings except their seat data.
pub(super) async fn change_showings(
    connection: &mut PgConnection,
    showings: &[(&OpeningId, &Showing)],
) -> Result<(), TableWriteError> {
    let columns = showing_columns(showings, |row| *row);
    let updated = columns.update(connection, "showings", &["opening", "showing"]).await?;
    require_row_count(updated, showings.len(), "showing")
}

fn showing_columns<'r, R>(rows: &'r [R], split: fn(&'r R) -> (&'r OpeningId, &'r Showing)) -> Columns<'r, R> {
    let showing = |row| split(row).1;
    Columns::of(rows)
        .with("opening", |row| split(row).0.as_str())
        .with("showing", |row| showing(row).showing.as_str())
        .with("title", |row| showing(row).title.as_str())
        .with("titles", |row| Json(&showing(row).titles))
        .with("starts_at", |row| showing(row).starts_at.0)
        .with("ends_at", |row| showing(row).ends_at.map(|at| at.0))
        .with("time_zone", |row| showing(row).time_zone.as_deref())
        .with("plan", |row| showing(row).plan.as_str())
        .with("cancelled", |row| showing(row).cancelled)
        .with("released", |row| Json(&showing(row).released))
        .with("venue", |row| showing(row).venue.as_deref())
        .with("region", |row| showing(row).region.as_deref())
        .with("prices", |row| Json(&showing(row).prices))
        .with("external_id", |row| showing(row).external_id.as_deref())
        .with("shares_hall", |row| showing(row).shares_hall)
        .with("sale_ended", |row| showing(row).sale_ended)
        .with("film_code", |row| showing(row).film_code.as_deref())
        .with("age_rating", |row| showing(row).age_rating.as_deref())
        .with("distributor", |row| showing(row).distributor.as_deref())
        .with("price_basis", |row| Json(&showing(row).price_basis))
        .with("import_mark", |row| showing(row).import_mark.as_deref())
}

/// Upserts the seats `$3` of the showings (`$1`, `$2`), and updates the versions and counts of the showings
/// (`$7`, `$8`). Each seat row stores its previous state in `was`, so the counts need no second lookup.
const UPDATE_SEATS_SQL: &str = "
WITH changed AS (
    INSERT INTO changed_seats AS seats (opening, showing, seat, was, state, version)
    SELECT * FROM UNNEST($1::text[], $2::text[], $3::text[], $4::smallint[], $5::smallint[], $6::bigint[])
    ON CONFLICT (opening, showing, seat) DO UPDATE
    SET was = seats.state, state = excluded.state, version = excluded.version
    RETURNING opening, showing, was, state
), more AS (
    SELECT opening, showing,
           count(*) FILTER (WHERE state = 0) - count(*) FILTER (WHERE was = 0) AS free,
           count(*) FILTER (WHERE state = 1) - count(*) FILTER (WHERE was = 1) AS held,
           count(*) FILTER (WHERE state = 2) - count(*) FILTER (WHERE was = 2) AS booked,
           count(*) FILTER (WHERE state = 3) - count(*) FILTER (WHERE was = 3) AS blocked
    FROM changed GROUP BY opening, showing
)
UPDATE showings
SET version = risen.version, set_aside = greatest(showings.set_aside + risen.set_aside_change, 0),
    free = showings.free + COALESCE(more.free, 0), held = showings.held + COALESCE(more.held, 0),
    booked = showings.booked + COALESCE(more.booked, 0), blocked = showings.blocked + COALESCE(more.blocked, 0)
FROM UNNEST($7::text[], $8::text[], $9::bigint[], $10::bigint[]) AS risen (opening, showing, version, set_aside_change)
LEFT JOIN more USING (opening, showing)
WHERE showings.opening = risen.opening AND showings.showing = risen.showing";

/// Sets the seats' states, and updates their showings' versions and counts.
pub(super) async fn update_seats(
    connection: &mut PgConnection,
    halls: &HallCache,
    rows: &BTreeMap<(OpeningId, ShowingId), SeatRows>,
) -> Result<(), TableWriteError> {
    let (of_openings, of_showings): (Vec<&str>, Vec<&str>) =
        rows.keys().map(|(opening, showing)| (opening.as_str(), showing.as_str())).unzip();
    // No row lock is needed: holding the checkpoint's lock excludes other writers.
    let query = sqlx::query(
        "SELECT plan, version FROM UNNEST($1::text[], $2::text[]) WITH ORDINALITY AS asked (opening, showing, nth)
         JOIN showings USING (opening, showing) ORDER BY nth",
    );
    let found = query.bind(&of_openings[..]).bind(&of_showings[..]).fetch_all(&mut *connection).await?;
    require_row_count(found.len() as u64, rows.len(), "showing")?;

    let mut openings = Vec::new();
    let mut showings = Vec::new();
    let mut seats = Vec::new();
    let mut first = Vec::new();
    let mut states = Vec::new();
    let mut versions = Vec::new();
    let mut new_versions = Vec::with_capacity(rows.len());
    for (((opening, showing), changed), row) in rows.iter().zip(found) {
        let hall = halls.get(connection, opening, &decode_id(PlanName::new(row.try_get("plan")?))?).await?;
        let version: i64 = row.try_get("version")?;
        for (seat, (state, increment)) in &changed.seats {
            let at = hall
                .index_of(seat)
                .ok_or_else(|| TableWriteError::MissingRow(format!("{showing} has no seat `{seat}`")))?;
            openings.push(opening.as_str());
            showings.push(showing.as_str());
            seats.push(seat.as_str());
            first.push(seat_state_code(hall.seats()[at].1));
            states.push(seat_state_code(*state));
            versions.push(version + to_bigint(*increment));
        }
        new_versions.push(version + to_bigint(changed.version_increments));
    }

    let update = sqlx::query(UPDATE_SEATS_SQL).bind(&openings[..]).bind(&showings[..]).bind(&seats[..]);
    let update = update.bind(&first[..]).bind(&states[..]).bind(&versions[..]);
    let update = update.bind(&of_openings[..]).bind(&of_showings[..]).bind(&new_versions[..]);
    let update = update.bind(Vec::from_iter(rows.values().map(|changed| changed.set_aside_change)));
    require_row_count(update.execute(connection).await?.rows_affected(), rows.len(), "showing")
}

pub(super) async fn add_seat_history(
    connection: &mut PgConnection,
    rows: &[SeatHistoryRow],
) -> Result<(), TableWriteError> {
    let insert = sqlx::query(
        "INSERT INTO seat_steps (opening, showing, at_offset, nth, seats, step)
         SELECT opening, showing, at_offset, nth, seats::jsonb, step
         FROM UNNEST($1::text[], $2::text[], $3::bigint[], $4::integer[], $5::text[], $6::text[])
              AS new (opening, showing, at_offset, nth, seats, step)",
    );
    let insert = insert
        .bind(column_values(rows, |row| row.opening.to_string()))
        .bind(column_values(rows, |row| row.showing.to_string()))
        .bind(column_values(rows, |row| to_bigint(row.position.0)))
        .bind(column_values(rows, |row| row.position.1))
        .bind(json_column(rows, |row| &row.seats)?)
        .bind(json_column(rows, |row| &row.entry)?);
    insert.execute(connection).await?;
    Ok(())
}
