//! Writes plans, showings and their seats to Postgres.
//!
//! A seat gets a row only when it first changes; until then it has its plan's initial state. So scheduling a
//! whole season costs only one row per showing.

use std::collections::BTreeMap;

use sqlx::{PgConnection, Row};
use usher_events::event::HallChanged;
use usher_events::ids::{OpeningId, PlanName, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::states::SeatState;

use super::super::counts::SeatStateCounts;
use super::super::hall::Hall;
use super::super::rows::{SeatHistoryRow, SeatRows};
use super::halls::HallCache;
use super::read::changed_seats_from_row;
use super::write::{column_values, json_column, require_row_count};
use crate::checkpoints::to_bigint;
use crate::tables::TableWriteError;
use crate::view_queries::decode_id;

/// Returns the code under which a seat state is stored.
fn seat_state_code(state: SeatState) -> i16 {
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
    let mut counts = Vec::with_capacity(showings.len());
    for (opening, showing) in showings {
        counts.push(halls.get(connection, opening, &showing.plan).await?.counts());
    }
    let count = |state: SeatState| column_values(&counts, |counts| to_bigint(counts.get(state)));

    let insert = sqlx::query(
        "INSERT INTO showings (opening, showing, title, starts_at, plan, free, blocked, time_zone, titles, cancelled,
                               released, ends_at, venue, region, prices, external_id)
         SELECT opening, showing, title, starts_at, plan, free, blocked, time_zone, titles::jsonb, cancelled,
                released::jsonb, ends_at, venue, region, prices::jsonb, external_id
         FROM UNNEST($1::text[], $2::text[], $3::text[], $4::bigint[], $5::text[], $6::bigint[], $7::bigint[],
                     $8::text[], $9::text[], $10::boolean[], $11::text[], $12::bigint[], $13::text[], $14::text[],
                     $15::text[], $16::text[])
              WITH ORDINALITY AS new (opening, showing, title, starts_at, plan, free, blocked, time_zone, titles,
                                      cancelled, released, ends_at, venue, region, prices, external_id, nth)
         ORDER BY nth",
    );

    let insert = insert
        .bind(column_values(showings, |(opening, _)| opening.to_string()))
        .bind(column_values(showings, |(_, showing)| showing.showing.to_string()))
        .bind(column_values(showings, |(_, showing)| showing.title.clone()))
        .bind(column_values(showings, |(_, showing)| showing.starts_at.0))
        .bind(column_values(showings, |(_, showing)| showing.plan.to_string()))
        .bind(count(SeatState::Free))
        .bind(count(SeatState::Blocked))
        .bind(column_values(showings, |(_, showing)| showing.time_zone.clone()))
        .bind(json_column(showings, |(_, showing)| &showing.titles)?)
        .bind(column_values(showings, |(_, showing)| showing.cancelled))
        .bind(json_column(showings, |(_, showing)| &showing.released)?)
        .bind(column_values(showings, |(_, showing)| showing.ends_at.map(|at| at.0)))
        .bind(column_values(showings, |(_, showing)| showing.venue.clone()))
        .bind(column_values(showings, |(_, showing)| showing.region.clone()))
        .bind(json_column(showings, |(_, showing)| &showing.prices)?)
        .bind(column_values(showings, |(_, showing)| showing.external_id.clone()));
    insert.execute(connection).await?;
    Ok(())
}

/// Updates every column of a showing except its id and its seat data.
pub(super) async fn change_showing(
    connection: &mut PgConnection,
    opening: &OpeningId,
    showing: &Showing,
) -> Result<(), TableWriteError> {
    let update = sqlx::query(
        "UPDATE showings SET title = $3, titles = $4::jsonb, starts_at = $5, time_zone = $6, cancelled = $7,
                             released = $8::jsonb, plan = $9, ends_at = $10, venue = $11, region = $12,
                             prices = $13::jsonb, external_id = $14
         WHERE opening = $1 AND showing = $2",
    );
    let update = update.bind(opening.as_str()).bind(showing.showing.as_str()).bind(&showing.title);
    let update = update.bind(serde_json::to_string(&showing.titles)?).bind(showing.starts_at.0);
    let update = update.bind(&showing.time_zone).bind(showing.cancelled);
    let update = update.bind(serde_json::to_string(&showing.released)?).bind(showing.plan.as_str());
    let update = update.bind(showing.ends_at.map(|at| at.0)).bind(&showing.venue).bind(&showing.region);
    let update = update.bind(serde_json::to_string(&showing.prices)?).bind(&showing.external_id);
    require_row_count(update.execute(connection).await?.rows_affected(), 1, "showing")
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
SET version = risen.version,
    free = showings.free + COALESCE(more.free, 0), held = showings.held + COALESCE(more.held, 0),
    booked = showings.booked + COALESCE(more.booked, 0), blocked = showings.blocked + COALESCE(more.blocked, 0)
FROM UNNEST($7::text[], $8::text[], $9::bigint[]) AS risen (opening, showing, version)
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

/// Changes a showing's hall. Writes a row for every seat, so that clients polling for changes receive the
/// whole hall.
pub(super) async fn change_hall(
    connection: &mut PgConnection,
    halls: &HallCache,
    opening: &OpeningId,
    HallChanged { showing, fresh, .. }: &HallChanged,
) -> Result<(), TableWriteError> {
    let of_showing =
        |sql: &'static str| sqlx::query(sql).bind(opening.as_str()).bind(showing.showing.as_str());

    let before = of_showing(
        "WITH gone AS (DELETE FROM changed_seats WHERE opening = $1 AND showing = $2 RETURNING seat, state, version)
         SELECT plan, changes.* FROM showings, (
             SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions FROM gone
         ) AS changes WHERE opening = $1 AND showing = $2",
    );
    let before = before.fetch_optional(&mut *connection).await?;
    let before = before
        .ok_or_else(|| TableWriteError::MissingRow(format!("there is no showing `{}`", showing.showing)))?;

    let former = decode_id(PlanName::new(before.try_get("plan")?))?;
    let retained = if *fresh {
        let reset = of_showing(
            "WITH forgotten AS (DELETE FROM seat_steps WHERE opening = $1 AND showing = $2)
             UPDATE holds SET former_plan = $3 WHERE opening = $1 AND showing = $2 AND former_plan IS NULL",
        );
        reset.bind(former.as_str()).execute(&mut *connection).await?;
        Vec::new()
    } else {
        [
            halls.get(connection, opening, &former).await?.initial_seat_views(),
            changed_seats_from_row(&before)?,
        ]
        .concat()
    };

    let hall = halls.get(connection, opening, &showing.plan).await?;
    let states = hall.states_carrying_over(&retained);
    let insert = of_showing(
        "WITH risen AS (
             UPDATE showings SET version = version + 1, free = $5[1], held = $5[2], booked = $5[3], blocked = $5[4]
             WHERE opening = $1 AND showing = $2 RETURNING version
         )
         INSERT INTO changed_seats (opening, showing, seat, was, state, version)
         SELECT $1, $2, seat, state, state, version
         FROM risen, UNNEST($3::text[], $4::smallint[]) AS new (seat, state)",
    );
    let insert = insert
        .bind(column_values(hall.seats(), |(seat, _)| seat.to_string()))
        .bind(column_values(&states, |state| seat_state_code(*state)))
        .bind(SeatStateCounts::from_iter(states).0.map(to_bigint));
    insert.execute(&mut *connection).await?;
    change_showing(connection, opening, showing).await
}
