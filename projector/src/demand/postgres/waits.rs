//! Stores the waits and calls that a batch started or ended.

use std::collections::HashSet;

use serde::Serialize;
use sqlx::PgConnection;
use usher_events::demand::{Call, Demand, DemandRecord, Wait, fan_steps};
use usher_events::ids::{OpeningId, ShowingId, Ticket};
use usher_events::time::Timestamp;

use super::venue_column;
use crate::json_rows::{TableRow, insert_rows};

const END_WAIT: &str =
    "(opening, wait) DO UPDATE SET ended_at = excluded.ended_at, outcome = excluded.outcome";
const END_CALL: &str =
    "(opening, at_offset, number) DO UPDATE SET ended_at = excluded.ended_at, outcome = excluded.outcome";
const MOVE_ROWS_SQL: &str = "
    WITH waits AS (UPDATE analytics.demand_waits SET ticket = $3 WHERE opening = $1 AND ticket = $2)
    UPDATE analytics.demand_calls SET ticket = $3 WHERE opening = $1 AND ticket = $2";

/// Gives the stored rows of each place that `records` move to its new queue ticket, which `visitors_v1` has too.
pub(super) async fn follow_moves(
    connection: &mut PgConnection,
    opening: &OpeningId,
    before: &Demand,
    records: &[DemandRecord<'_>],
) -> Result<(), sqlx::Error> {
    let have_waited = before.fans.iter().filter(|(_, fan)| fan.asked_to_wait_at().is_some());
    let mut with_rows: HashSet<Ticket> = have_waited.map(|(ticket, _)| *ticket).collect();
    if with_rows.is_empty() {
        return Ok(());
    }

    let steps = records.iter().flat_map(fan_steps).map(|(from, step)| (from, step.ticket_after(from)));
    let moves = Vec::from_iter(steps.filter(|(from, to)| from != to));

    // One at a time, because a place may move twice in a batch.
    for (from, to) in moves {
        if with_rows.remove(&from) {
            with_rows.insert(to);
            let update = sqlx::query(MOVE_ROWS_SQL).bind(opening.as_str()).bind(from.to_string());
            update.bind(to.to_string()).persistent(false).execute(&mut *connection).await?;
        }
    }
    Ok(())
}

pub(super) async fn save(
    connection: &mut PgConnection,
    opening: &OpeningId,
    partition: i32,
    after: &Demand,
) -> Result<(), sqlx::Error> {
    let mut waits = Vec::new();
    let mut calls = Vec::new();
    for (ticket, history) in &after.waits {
        waits.extend(history.waits.iter().map(|wait| WaitRow::new(opening, ticket, wait)));
        calls.extend(history.calls.iter().map(|call| CallRow::new(opening, ticket, call)));
    }

    insert_rows(connection, partition, &waits, END_WAIT).await?;
    insert_rows(connection, partition, &calls, END_CALL).await
}

#[derive(Serialize)]
struct WaitRow<'a> {
    opening: &'a OpeningId,
    wait: u64,
    ticket: &'a Ticket,
    venue_key: &'a str,
    seats: u32,
    wheelchair: bool,
    started_at: Timestamp,
    ended_at: Option<Timestamp>,
    outcome: Option<&'static str>,
}

impl TableRow for WaitRow<'_> {
    const TABLE: &'static str = "analytics.demand_waits";
}

impl<'a> WaitRow<'a> {
    fn new(opening: &'a OpeningId, ticket: &'a Ticket, wait: &'a Wait) -> Self {
        Self {
            opening,
            wait: wait.start.offset,
            ticket,
            venue_key: venue_column(&wait.venue),
            seats: wait.party().seats,
            wheelchair: wait.party().wheelchair,
            started_at: wait.start.at,
            ended_at: wait.end.map(|(time, _)| time.at),
            outcome: wait.end.map(|(_, outcome)| outcome.name()),
        }
    }
}

#[derive(Serialize)]
struct CallRow<'a> {
    opening: &'a OpeningId,
    at_offset: u64,
    number: u32,
    wait: u64,
    ticket: &'a Ticket,
    venue_key: &'a str,
    showing: &'a ShowingId,
    seats: u32,
    wheelchair: bool,
    called_at: Timestamp,
    enter_by: Timestamp,
    ended_at: Option<Timestamp>,
    outcome: Option<&'static str>,
}

impl TableRow for CallRow<'_> {
    const TABLE: &'static str = "analytics.demand_calls";
}

impl<'a> CallRow<'a> {
    fn new(opening: &'a OpeningId, ticket: &'a Ticket, call: &'a Call) -> Self {
        Self {
            opening,
            at_offset: call.start.offset,
            number: call.number,
            wait: call.wait,
            ticket,
            venue_key: venue_column(&call.venue),
            showing: &call.showing,
            seats: call.party.seats,
            wheelchair: call.party.wheelchair,
            called_at: call.start.at,
            enter_by: call.enter_by,
            ended_at: call.end.map(|(time, _)| time.at),
            outcome: call.end.map(|(_, outcome)| outcome.as_str()),
        }
    }
}
