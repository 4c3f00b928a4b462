//! Moves showings to other halls, with the same few statements however many one event moves.

use std::collections::HashMap;

use sqlx::{PgConnection, Row};
use usher_events::event::HallChanged;
use usher_events::ids::{OpeningId, PlanName};
use usher_events::states::SeatState;

use super::super::SeatView;
use super::super::counts::SeatStateCounts;
use super::columns::Columns;
use super::halls::HallCache;
use super::read::{changed_seats_from_row, plan_from_row};
use super::seats::{change_showings, seat_state_code};
use crate::checkpoints::to_bigint;
use crate::tables::TableWriteError;

/// A showing before its hall changes.
struct FormerShowing {
    plan: PlanName,
    version: i64,
    changed_seats: Vec<SeatView>,
}

/// Applies the `changes` of one event, which are of distinct showings.
pub(super) async fn write(
    connection: &mut PgConnection,
    halls: &HallCache,
    opening: &OpeningId,
    changes: &[HallChanged],
) -> Result<(), TableWriteError> {
    let former_showings = take_seats(connection, opening, changes).await?;
    // 0.9.0's `query` does not read `hall_version`, and may still run when a single showing changes its hall.
    let stores_every_seat = changes.len() == 1;

    let mut resets = Vec::new();
    let mut seats = Vec::new();
    let mut totals = Vec::new();
    for HallChanged { showing, fresh, .. } in changes {
        let id = showing.showing.as_str();
        let former = former_showings
            .get(id)
            .ok_or_else(|| TableWriteError::MissingRow(format!("there is no showing `{id}`")))?;
        let retained = if *fresh {
            resets.push((id, former.plan.as_str()));
            Vec::new()
        } else {
            let mut retained = halls.get(connection, opening, &former.plan).await?.initial_seat_views();
            retained.extend_from_slice(&former.changed_seats);
            retained
        };

        let hall = halls.get(connection, opening, &showing.plan).await?;
        let states = hall.states_carrying_over(&retained);
        let version = former.version + 1;
        for ((seat, initial), state) in hall.seats().iter().zip(&states) {
            if stores_every_seat || state != initial {
                seats.push((id, seat.clone(), seat_state_code(*state), version));
            }
        }
        totals.push((id, version, SeatStateCounts::from_iter(states)));
    }

    reset(connection, opening, &resets).await?;
    let seats = Columns::of(&seats)
        .with("opening", |_| opening.as_str())
        .with("showing", |(showing, ..)| *showing)
        .with("seat", |(_, seat, ..)| seat.as_str())
        .with("was", |(.., state, _)| *state)
        .with("state", |(.., state, _)| *state)
        .with("version", |(.., version)| *version);
    seats.insert(connection, "changed_seats").await?;

    let totals = Columns::of(&totals)
        .with("opening", |_| opening.as_str())
        .with("showing", |(showing, ..)| *showing)
        .with("version", |(_, version, _)| *version)
        .with("hall_version", |(_, version, _)| *version)
        .with("free", |(.., counts)| to_bigint(counts.get(SeatState::Free)))
        .with("held", |(.., counts)| to_bigint(counts.get(SeatState::Held)))
        .with("booked", |(.., counts)| to_bigint(counts.get(SeatState::Booked)))
        .with("blocked", |(.., counts)| to_bigint(counts.get(SeatState::Blocked)));
    totals.update(connection, "showings", &["opening", "showing"]).await?;

    change_showings(connection, &Vec::from_iter(changes.iter().map(|it| (opening, &it.showing)))).await
}

/// Deletes the showings' seat rows, and returns the showings as they were, by id.
async fn take_seats(
    connection: &mut PgConnection,
    opening: &OpeningId,
    changes: &[HallChanged],
) -> Result<HashMap<String, FormerShowing>, sqlx::Error> {
    // The select does not see the deletion. `LIMIT 1` makes Postgres look up each showing by index.
    let query = sqlx::query(
        "WITH gone AS (DELETE FROM changed_seats WHERE opening = $1 AND showing = ANY($2))
         SELECT id, former.*, changes.* FROM UNNEST($2::text[]) AS asked (id),
         LATERAL (SELECT plan, version FROM showings WHERE opening = $1 AND showing = id LIMIT 1) AS former,
         LATERAL (
             SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions
             FROM changed_seats WHERE opening = $1 AND showing = id
         ) AS changes",
    );
    let ids = Vec::from_iter(changes.iter().map(|it| it.showing.showing.as_str()));
    let rows = query.bind(opening.as_str()).bind(ids).persistent(false).fetch_all(connection).await?;

    let mut showings = HashMap::new();
    for row in &rows {
        let former = FormerShowing {
            plan: plan_from_row(row)?,
            version: row.try_get("version")?,
            changed_seats: changed_seats_from_row(row)?,
        };
        showings.insert(row.try_get("id")?, former);
    }
    Ok(showings)
}

/// Deletes the seat history of the `showings`, and records each one's former plan in its holds.
async fn reset(
    connection: &mut PgConnection,
    opening: &OpeningId,
    showings: &[(&str, &str)],
) -> Result<(), sqlx::Error> {
    let former_plans = HashMap::<_, _>::from_iter(showings.iter().copied());
    let reset = sqlx::query(
        "WITH forgotten AS (DELETE FROM seat_steps WHERE opening = $1 AND showing = ANY($2))
         UPDATE holds SET former_plan = $3 ->> showing WHERE opening = $1 AND showing = ANY($2) AND former_plan IS NULL",
    );
    let reset =
        reset.bind(opening.as_str()).bind(Vec::from_iter(showings.iter().map(|(showing, _)| *showing)));
    reset.bind(sqlx::types::Json(former_plans)).persistent(false).execute(connection).await.map(drop)
}
